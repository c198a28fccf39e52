//! The lasting harm of a run that no expectation names.
//!
//! An expectation names harm if it is about the same subject and the same property, and judges a time at which the harm was there.
//! It must also have failed, or describe the state at the end: a condition that a sound run meets too excuses nothing.
mod naming;

pub use naming::with_harm_named;
use reports::analysis::end_state::lasting_harms;
use reports::analysis::lasting::{HarmKind, LastingHarm};
use reports::analysis::sites::SiteList;
use reports::analysis::sites::availability::SiteMeter;
use sim_core::metrics::ObjectIndex;
use sim_core::model::setup::fault_plan::FaultPlan;
use sim_core::model::{ObjectId, ServiceMode, Setup, TaskState, UpdateState};

use crate::fault_plan::draw_failures;
use crate::runner::{RunOutcome, Verdict, objectives};
use crate::{
    Bounds, ClusterCondition, DataCondition, Expectation, ExpectationSubject, RequestCount, Scenario,
    ServiceCondition, TaskCondition, TrafficCondition, When,
};

impl RunOutcome {
    /// The harm that goes on at the end of this run of `scenario`, and that none of its expectations names, the most serious first.
    /// It does not affect [`RunOutcome::passed`].
    #[must_use]
    pub fn unexpected_harm(&self, scenario: &Scenario) -> Vec<LastingHarm> {
        let mut harms = lasting_harms(&self.recording, self.simulation.view());
        harms.retain(|harm| !self.is_named(harm, scenario));
        // Random failures go on up to the end, so the last ones may have had no time to be repaired.
        if has_open_failure(&scenario.setup, self.simulation.view().seed()) {
            harms.retain(|harm| matches!(harm.kind, HarmKind::LostData | HarmKind::TwoWriters));
        }
        harms.extend(self.missed_objectives(scenario));
        harms
    }

    fn is_named(&self, harm: &LastingHarm, scenario: &Scenario) -> bool {
        let end = EndState::of(harm, &self.recording.census);
        let mut judged = scenario.expectations.iter().zip(&self.judgements);
        judged
            .any(|(expectation, judgement)| end.is_named_by(expectation, judgement.verdict, &scenario.setup))
    }

    /// The sites without an expectation of their own that miss an objective which their service or their requests have met.
    fn missed_objectives(&self, scenario: &Scenario) -> Vec<LastingHarm> {
        let sites = SiteList::of(&scenario.setup).map_or(&[][..], |list| &list.sites);
        if sites.is_empty()
            || scenario.expectations.iter().all(|expectation| expectation.objectives().next().is_none())
        {
            return Vec::new();
        }
        let meter = SiteMeter::new(&self.recording, self.simulation.view());
        let mut harms = Vec::new();
        for site in sites {
            if scenario.expectations.iter().any(|expectation| expectation.site.as_deref() == Some(&site.name))
            {
                continue;
            }
            for (expectation, judgement) in scenario.expectations.iter().zip(&self.judgements) {
                let is_of_site = if let ExpectationSubject::Service { name, .. } = &expectation.subject {
                    expectation.site.as_deref().is_none() && (*name == site.service || name == site.entry())
                } else if let ExpectationSubject::Traffic { name, .. } = &expectation.subject {
                    site.traffic.as_ref() == Some(name)
                } else {
                    false
                };
                if !is_of_site || judgement.verdict != Verdict::Passed {
                    continue;
                }
                let mut period = objectives::period(expectation);
                period.end = expectation.when.last().unwrap_or(period.end);
                let impact = meter.impact(site, &period);
                if let Some(availability) = impact.availability()
                    && expectation.objectives().any(|objective| objectives::is_missed_by(objective, &impact))
                {
                    harms.push(LastingHarm::of_site(&site.name, availability));
                    break;
                }
            }
        }
        harms
    }
}

/// True if a run ends during an outage that a failure process has drawn, and that would be repaired later.
fn has_open_failure(setup: &Setup, seed: u64) -> bool {
    let Some(plan) = FaultPlan::of(setup) else { return false };
    draw_failures(plan, seed).iter().any(|(_, outage)| {
        outage.at <= setup.until && outage.lasts.is_some_and(|lasts| outage.at + lasts > setup.until)
    })
}

/// What a condition about the harmed property describes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Describes {
    Harm,
    SoundState,
    /// It holds in both states, or in neither.
    Neither,
}

impl Describes {
    /// A list of states names a harm that is among them, whatever the others are.
    fn of_list(has_harm: bool, has_sound_state: bool) -> Self {
        Describes::of(has_harm, has_sound_state && !has_harm)
    }

    fn of(is_harm: bool, is_sound: bool) -> Self {
        match (is_harm, is_sound) {
            (true, false) => Describes::Harm,
            (false, true) => Describes::SoundState,
            (true, true) | (false, false) => Describes::Neither,
        }
    }
}

/// Some harm, and the state in which its service ends, if it has one.
struct EndState<'a> {
    harm: &'a LastingHarm,
    /// The replicas, or the completions of a job. At least 1.
    desired: u64,
    alive: u64,
    update: Option<UpdateState>,
}

impl<'a> EndState<'a> {
    fn of(harm: &'a LastingHarm, objects: &ObjectIndex) -> Self {
        let service = objects.services().filter(|(_, service)| service.name == harm.subject).last();
        let Some((id, service)) = service else {
            return EndState { harm, desired: 1, alive: 0, update: None };
        };
        let desired = match service.mode {
            ServiceMode::ReplicatedJob { total_completions, .. } => total_completions,
            ServiceMode::Replicated { .. } | ServiceMode::Global | ServiceMode::GlobalJob => {
                service.desired()
            }
        };
        EndState {
            harm,
            desired: desired.max(1),
            alive: objects.alive_of_service(id),
            update: service.update,
        }
    }

    fn is_named_by(&self, expectation: &Expectation, verdict: Verdict, setup: &Setup) -> bool {
        let ends_earlier = expectation.when.last().is_some_and(|last| last < self.harm.since());
        if verdict == Verdict::NotReached || ends_earlier {
            return false;
        }

        // `never` describes harm by ruling out the sound state.
        let wanted =
            if matches!(expectation.when, When::Never(..)) { Describes::SoundState } else { Describes::Harm };
        let conditions = self.conditions(expectation, setup);
        conditions.contains(&wanted) || !conditions.is_empty() && verdict == Verdict::Failed
    }

    /// What the conditions of an expectation describe, as far as they are about the subject and the property of the harm.
    fn conditions(&self, expectation: &Expectation, setup: &Setup) -> Vec<Describes> {
        let (kind, is_harmed) = (self.harm.kind, |name: &str| name == self.harm.subject);
        let of_objectives =
            || expectation.objectives().map(|objective| Describes::of(objective.requires_harm(), false));
        match &expectation.subject {
            ExpectationSubject::Service { name, .. } if kind == HarmKind::FailingRequests => {
                let gets_them =
                    setup.traffic.iter().any(|source| is_harmed(&source.name) && source.service == *name);
                of_objectives().filter(|_| gets_them).collect()
            }
            ExpectationSubject::Service { name, conditions }
                if is_harmed(name) && expectation.site.as_deref().is_none() =>
            {
                conditions
                    .iter()
                    .filter_map(|condition| self.of_service(condition, expectation.when))
                    .collect()
            }
            ExpectationSubject::Task { task, conditions }
                if is_harmed(&task.service) && kind == HarmKind::ShortOfSpec =>
            {
                conditions.iter().filter_map(of_task).collect()
            }
            ExpectationSubject::Cluster { conditions } if kind == HarmKind::LostQuorum => {
                let of_leader = |condition: &ClusterCondition| match condition {
                    ClusterCondition::Leader(hosts) => {
                        Some(Describes::of(hosts.is_empty(), !hosts.is_empty()))
                    }
                    ClusterCondition::Ready(_) | ClusterCondition::Containers(_) => None,
                };
                conditions.iter().filter_map(of_leader).collect()
            }
            ExpectationSubject::Traffic { traffic, conditions, .. }
                if kind == HarmKind::FailingRequests && is_harmed(&setup.traffic[traffic.index()].name) =>
            {
                conditions.iter().filter_map(of_traffic).chain(of_objectives()).collect()
            }
            ExpectationSubject::Service { .. }
            | ExpectationSubject::Task { .. }
            | ExpectationSubject::Node { .. }
            | ExpectationSubject::Cluster { .. }
            | ExpectationSubject::Traffic { .. }
            | ExpectationSubject::Command { .. } => Vec::new(),
        }
    }

    fn of_service(&self, condition: &ServiceCondition, when: When) -> Option<Describes> {
        match (condition, self.harm.kind) {
            (ServiceCondition::Running(bounds) | ServiceCondition::Alive(bounds), HarmKind::ShortOfSpec) => {
                Some(self.of_replicas(*bounds))
            }
            (ServiceCondition::Alive(bounds), HarmKind::TwoWriters) => {
                Some(Describes::of(bounds.min > self.desired, false))
            }
            (ServiceCondition::Data(states), HarmKind::LostData) => {
                Some(Describes::of_list(states.iter().any(|state| *state != DataCondition::Kept), true))
            }
            (ServiceCondition::Data(states), HarmKind::TwoWriters) => {
                Some(Describes::of_list(states.contains(&DataCondition::Damaged), false))
            }
            (ServiceCondition::Objective(objective), HarmKind::ShortOfSpec) => {
                Some(Describes::of(objective.requires_harm(), false))
            }
            (ServiceCondition::Replicas { running, desired }, HarmKind::ShortOfSpec) => {
                Some(if running < desired || *running == 0 {
                    self.of_replicas(Bounds::exactly(*running))
                } else {
                    Describes::SoundState
                })
            }
            (ServiceCondition::Completed(bounds), HarmKind::ShortOfSpec) => {
                Some(Describes::of(bounds.max < self.desired, bounds.min >= self.desired))
            }
            (ServiceCondition::Pending(bounds), HarmKind::ShortOfSpec) => {
                Some(Describes::of(bounds.min > 0, bounds.max == 0))
            }
            (ServiceCondition::Update(state), HarmKind::StuckUpdate) => {
                // Every update is under way at some moment.
                let is_passing = matches!(when, When::Sometimes(..) | When::Between(..))
                    && matches!(self.update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
                let is_over = state.iter().any(|state| {
                    matches!(state, Some(UpdateState::Completed | UpdateState::RollbackCompleted))
                });
                Some(Describes::of_list(state.contains(&self.update) && !is_passing, is_over))
            }
            _ => None,
        }
    }

    /// A count of replicas describes a shortfall that is no worse than its minimum. A mere maximum describes none.
    fn of_replicas(&self, bounds: Bounds) -> Describes {
        if self.harm.is_of_work() {
            return Describes::Neither;
        }
        let is_tolerated = bounds.min < self.desired && bounds.min <= self.alive;
        let is_harm = is_tolerated && (bounds.min > 0 || bounds.max < self.desired);
        Describes::of(is_harm, !is_tolerated && bounds.contain(self.desired))
    }
}

fn of_task(condition: &TaskCondition) -> Option<Describes> {
    match condition {
        TaskCondition::State(state) | TaskCondition::Desired(state) => {
            let is_sound = |state: &TaskState| matches!(state, TaskState::Running | TaskState::Complete);
            Some(Describes::of_list(!state.iter().all(is_sound), true))
        }
        TaskCondition::Error(_) => Some(Describes::Harm),
        TaskCondition::Node(_) => None,
    }
}

fn of_traffic(condition: &TrafficCondition) -> Option<Describes> {
    let TrafficCondition::Count(count, bounds) = condition else { return None };
    match count {
        RequestCount::Failed | RequestCount::FailedBy(_) => Some(Describes::of(bounds.min > 0, false)),
        RequestCount::Answered => Some(Describes::of(bounds.max == 0, bounds.min > 0)),
        RequestCount::Sent | RequestCount::Retries | RequestCount::Tasks => None,
    }
}
