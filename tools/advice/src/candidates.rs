//! All changes that may help against the findings of a run: each rule of the table, for each harmed service.
//!
//! What the run has recorded only gives the rules their values and their order. No rule is left out for the kind of the harm.
use std::cmp::Reverse;

use reports::analysis::data_notes::{data_notes, is_harm};
use reports::analysis::remedy::Goal;
use reports::analysis::repairs::ManualRepair;
use scenarios::Scenario;
use scenarios::profile::Profiles;
use scenarios::runner::RunOutcome;
use sim_core::Recording;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::{Fact, Failure, NodeId, ObjectId, OomScope, ServiceSpec, TrafficId};

use crate::draft::{Draft, Placement};
use crate::evidence::Evidence;
use crate::repairs::repairs_for;
use crate::rules::{RULES, Rule};
use crate::setbacks::{Case, evidence};
use crate::trial::{Relevance, Step, Trial};

/// The most setbacks and anomalies of one service from which rules take their values.
const CASES_MAX: usize = 3;

/// The harmed services of a run, and what rules need to know about them.
pub struct Candidates<'a> {
    pub(crate) scenario: &'a Scenario,
    profiles: Profiles,
    has_harmed_data: bool,
    /// In the order of their goals. The empty name stands for the cluster.
    services: Vec<HarmedService>,
}

struct HarmedService {
    name: String,
    specs: Vec<ServiceSpec>,
    placement: Placement,
    /// Never empty.
    evidence: Vec<Evidence>,
    rows: Vec<Row>,
    requests: HarmedRequests,
}

/// The row of the table of repairs for a recorded obstacle.
struct Row {
    /// The index of the evidence about the obstacle.
    evidence: usize,
    rules: &'static [Rule],
    manual: Option<ManualRepair>,
}

/// The requests that have failed at a service, or were not fast enough.
#[derive(Default)]
struct HarmedRequests {
    sources: SortedSet<TrafficId>,
    failures: SortedSet<Failure>,
}

impl<'a> Candidates<'a> {
    pub(crate) fn new(scenario: &'a Scenario, outcome: &RunOutcome, goals: &[Goal], cases: &[Case]) -> Self {
        let recording = &outcome.recording;
        let nodes = nodes_by_service(recording);
        let mut requests = harmed_requests(recording);

        let mut services: Vec<HarmedService> = Vec::new();
        for goal in goals {
            if services.iter().any(|known| known.name == goal.service) {
                continue;
            }
            let mut service = HarmedService {
                name: goal.service.clone(),
                specs: specs_of(&goal.service, recording),
                placement: placement_of(&goal.service, &nodes, recording),
                evidence: Vec::new(),
                rows: Vec::new(),
                requests: requests.remove(goal.service.as_str()).unwrap_or_default(),
            };
            for case in cases.iter().filter(|case| case.service == goal.service).take(CASES_MAX) {
                for repairs in case.problems.iter().map(|problem| repairs_for(*problem)) {
                    service.rows.push(Row {
                        evidence: service.evidence.len(),
                        rules: repairs.rules,
                        manual: repairs.manual,
                    });
                }
                service.evidence.push(case.evidence(outcome));
            }
            if service.evidence.is_empty() {
                service.evidence.push(evidence::of_goal(goal, outcome));
            }
            services.push(service);
        }

        let has_harmed_data =
            data_notes(recording.volumes().notes(), &recording.census).any(|(_, note)| is_harm(note));
        Candidates {
            scenario,
            profiles: Profiles::of_scenario(&scenario.setup, []),
            has_harmed_data,
            services,
        }
    }

    /// The names of the services.
    pub(crate) fn services(&self) -> impl Iterator<Item = &str> {
        self.services.iter().map(|service| service.name.as_str())
    }

    /// The steps to try, those that the record suggests first. Most do not apply. Steps in one list are tried together.
    pub(crate) fn steps(&self) -> Vec<Vec<Step>> {
        let mut ranked = Vec::new();
        for service in &self.services {
            for step in service.single_steps() {
                ranked.push((Reverse(step.relevance), vec![step]));
            }

            // The rules of one row may only help together.
            for Row { evidence, rules: row, .. } in service.rows.iter().filter(|row| row.rules.len() > 1) {
                let mut steps = service.single_steps();
                steps.retain(|step| {
                    (step.evidence, step.variant) == (*evidence, 0) && row.contains(&RULES[step.rule])
                });
                steps.retain(|step| self.trial(std::slice::from_ref(step)).is_some());
                ranked.extend((steps.len() > 1).then_some((Reverse(Relevance::Failure), steps)));
            }
        }
        ranked.sort_indirect_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, steps)| steps).collect()
    }

    /// A trial for each of the steps that applies, and is different from those before it.
    #[must_use]
    pub fn trials(&self) -> Vec<Trial> {
        let mut seen = SortedSet::new();
        let trials = self.steps().into_iter().filter_map(|steps| self.trial(&steps));
        trials.filter(|trial| seen.insert(trial.with.clone())).collect()
    }

    /// An unedited draft for a service.
    fn draft(&self, name: &str) -> Draft {
        let service = self.service(name);
        let draft = Draft::of_run(self.scenario.setup.clone(), name, service.specs.clone());
        let mut draft = draft.with_profile(self.profiles.get(name));
        draft.has_harmed_data = self.has_harmed_data;
        draft.placement.clone_from(&service.placement);
        draft
    }

    /// The scenario with these steps. None if one of them does not apply, may be unsafe, or cannot be written into the files.
    pub(crate) fn trial(&self, steps: &[Step]) -> Option<Trial> {
        let service = self.service(&steps.first()?.service);
        let mut draft = self.draft(&service.name);

        let mut changes = Vec::new();
        for step in steps {
            draft.evidence.clone_from(&service.evidence[step.evidence]);
            (draft.sources, draft.variant) = (step.sources.clone(), step.variant);
            let change = RULES[step.rule].apply(&mut draft)?;
            changes.push((draft.syntax_of(change.named_service().unwrap_or(&service.name)), change));
        }
        Trial::new(self.scenario, steps, draft, &changes)
    }

    /// The sentences of the rows of the table of repairs from which a trial has a rule.
    pub(crate) fn repairs_replaced_by(&self, trial: &Trial) -> Vec<ManualRepair> {
        let rows = self
            .service(&trial.service)
            .rows
            .iter()
            .filter(|row| trial.rules().any(|rule| row.rules.contains(rule)));
        rows.filter_map(|row| row.manual).collect()
    }

    fn service(&self, name: &str) -> &HarmedService {
        self.services.iter().find(|service| service.name == name).expect("steps are for the harmed services")
    }
}

impl HarmedService {
    fn single_steps(&self) -> Vec<Step> {
        let sources = Vec::from_iter(self.requests.sources.iter().copied());
        let mut steps = Vec::new();
        for (index, rule) in RULES.iter().enumerate() {
            let groups: Vec<&[TrafficId]> =
                if rule.is_per_source { sources.chunks(1).collect() } else { vec![&sources] };
            for evidence in 0..self.evidence.len() {
                let relevance = self.relevance(rule, evidence);
                if rule.needs_obstacle && relevance < Relevance::Obstacle {
                    continue;
                }
                for variant in 0..rule.variants {
                    let step = |sources: &&[TrafficId]| Step {
                        rule: index,
                        variant,
                        service: self.name.clone(),
                        evidence,
                        sources: sources.to_vec(),
                        relevance,
                    };
                    steps.extend(groups.iter().map(step));
                }
            }
        }
        steps
    }

    fn relevance(&self, rule: &Rule, evidence: usize) -> Relevance {
        let is_only_slow = self.requests.failures.is_empty() && !self.requests.sources.is_empty();
        let saves_requests = rule.prevents.iter().any(|failure| self.requests.failures.contains(failure));
        if self.rows.iter().any(|row| row.evidence == evidence && row.rules.contains(rule)) {
            Relevance::Obstacle
        } else if saves_requests || is_only_slow && rule.prevents_delays {
            Relevance::Failure
        } else {
            Relevance::None
        }
    }
}

/// By service. A request that failed because of a call is saved by whatever saves the call.
fn harmed_requests(recording: &Recording) -> SortedMap<&str, HarmedRequests> {
    let traffic = &recording.setup.traffic;
    let mut services = SortedMap::<&str, HarmedRequests>::new();
    for record in &recording.facts {
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        let behind_proxy =
            recording.proxy_failure(record.id).and_then(|failure| recording.census.service(failure.service?));
        let service = behind_proxy.map_or(&traffic[failed.traffic.index()].service, |service| &service.name);
        if failed.via.is_none() {
            let requests = services.entry(service).or_default();
            requests.sources.insert(failed.traffic);
            requests.failures.insert(failed.failure);
        }
    }

    // A service at which nothing has failed can have a finding for its late or slow responses.
    let has_failures: SortedSet<&str> = services.keys().copied().collect();
    for (index, (source, tally)) in traffic.iter().zip(&recording.tallies).enumerate() {
        if tally.total().late() > 0 || !has_failures.contains(source.service.as_str()) {
            services.entry(&source.service).or_default().sources.insert(TrafficId::from_index(index));
        }
    }
    services
}

/// All specs that a name has had. It can have belonged to several services, so it is also looked up when one was removed.
fn specs_of(service: &str, recording: &Recording) -> Vec<ServiceSpec> {
    let removals = recording.facts.iter().filter(|record| matches!(record.fact, Fact::ServiceRemoved { .. }));
    let times = removals.map(|record| record.time).chain([recording.ended]);
    times.flat_map(|time| recording.specs.until(service, time)).cloned().collect()
}

/// The nodes that have had a task of each service.
fn nodes_by_service(recording: &Recording) -> SortedMap<&str, SortedSet<NodeId>> {
    let mut nodes = SortedMap::<&str, SortedSet<NodeId>>::new();
    for (_, task) in recording.census.tasks() {
        if let Some(service) = task.service.and_then(|id| recording.census.service(id)) {
            nodes.entry(&service.name).or_default().extend(task.node);
        }
    }
    nodes
}

fn placement_of(
    service: &str,
    nodes: &SortedMap<&str, SortedSet<NodeId>>,
    recording: &Recording,
) -> Placement {
    let Some(own) = nodes.get(service) else { return Placement::default() };

    // Its nodes whose kernel has killed a program because the host had no memory left.
    let mut exhausted = SortedSet::new();
    for record in recording.details() {
        if let Fact::OutOfMemory(kill) = &record.fact
            && kill.scope == OomScope::Host
        {
            exhausted.extend(
                recording.census.task(kill.task).and_then(|task| task.node).filter(|node| own.contains(node)),
            );
        }
    }

    let neighbours = nodes.iter().filter(|(_, theirs)| !theirs.is_disjoint(&exhausted));
    let short_of_memory =
        neighbours.map(|(name, _)| ((*name).to_owned(), specs_of(name, recording))).collect();
    Placement { nodes: own.len() as u64, short_of_memory }
}
