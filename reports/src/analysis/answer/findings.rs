//! A finding: all the harm of a run that has one root cause.
use std::mem::discriminant;
use std::ops::Range;

use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::obstacle::{Obstacle, ObstacleKind, Rejection};
use sim_core::model::{FactId, HostId, NodeId, ObjectId, ServiceId, TaskId, TrafficId};

use super::claims::Claim;
use super::commands::{CommandRun, distinct_entries};
use super::expectations::Spread;
use crate::analysis::absences::{AbsenceReason, HostAbsence};
use crate::analysis::anomalies::{Anomaly, AnomalyKind};
use crate::analysis::blame::Attribution;
use crate::analysis::deadlocks::is_waiting_for_provider;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::incidents::{Cost, Exposure, Outcome, Reason, RequestLoss, RequestPart};
use crate::analysis::leadership::last_quorum_loss;
use crate::analysis::level::Level;
use crate::analysis::repairs::RepairSubject;
use crate::analysis::request_reasons::{ReasonShare, RequestReasonKind, merged};

/// A service that was down for this long is a problem, and so is the loss of one in so many of its requests.
const PROBLEM_DOWNTIME: SimDuration = SimDuration::from_secs(5);
const PROBLEM_ONE_IN: u64 = 20;
/// A further reason is told if it explains at least one in so many requests.
const TOLD_ONE_IN: u64 = 5;

/// Beside failed requests, a shorter downtime is not worth a word.
pub(super) const TOLD_DOWNTIME: SimDuration = SimDuration::from_secs(2);
/// Requests that were sent this long before a command or a fault can still be harmed by it.
const IN_FLIGHT_MAX: SimDuration = SimDuration::from_secs(10);
/// To a reader, a request that fails within this time has failed when it was sent.
const QUICK_FAILURE: SimDuration = SimDuration::from_secs(5);

/// All the harm that has one root cause.
pub(crate) struct Finding {
    pub(crate) root: RootCause,
    pub(crate) severity: Level,
    /// True if it goes on at the end of the run.
    pub(crate) is_lasting: bool,
    /// From the first harm to the last.
    pub(crate) period: Range<SimTime>,
    pub(crate) services: SortedSet<String>,
    pub(crate) sources: SortedSet<TrafficId>,
    pub(crate) cost: Cost,
    /// How its failed or late requests compare with the others.
    pub(crate) loss: Option<RequestLoss>,
    /// What it has cost besides requests, downtime and data, each with the name of its service.
    pub(crate) outcomes: Vec<(String, Outcome)>,
    pub(crate) anomalies: Vec<Anomaly>,
    pub(crate) failed_commands: Vec<CommandRun>,
    /// The commands and faults after which it began, in order. Those that further runs have cleared are left out.
    pub(crate) triggers: Vec<FactId>,
    /// What further runs show about its trigger, if it has only one.
    pub(crate) attribution: Option<Attribution>,
    /// Why it happened, the most important first.
    pub(crate) reasons: Vec<Reason>,
    /// The indices of the incidents of which it has a part, the worst first.
    pub(crate) incidents: Vec<usize>,
    pub(crate) requests: Vec<RequestPart>,
    /// The recorded reasons of its requests, most requests first.
    pub(crate) request_reasons: Vec<ReasonShare>,
    /// Its failed and late requests by the service at which they were harmed.
    pub(crate) requests_by_service: SortedMap<String, u64>,
    /// For each service that has lost replicas, how many and which. The worst come first.
    pub(crate) exposures: Vec<Exposure>,
    /// Where tasks were, if an expectation wants them elsewhere.
    pub(crate) spreads: Vec<Spread>,
    /// The tasks that docker counted against an expectation, although their nodes were down.
    pub(crate) still_counted: Vec<(TaskId, NodeId)>,
    /// What repairs can be for, each with the name of its service, the most important first.
    pub(crate) subjects: Vec<(String, RepairSubject)>,
}

/// What a finding comes down to. Harm with equal values is one finding.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RootCause {
    NoQuorum,
    NodesOut(Vec<HostId>),
    /// This obstacle holds up the replicas or the update of a service. The name can also be that of a host or a network
    /// that several services share. Without one, it concerns all services alike.
    Obstacle(String, ObstacleKind),
    /// No replica served during a replacement that went as usual, and this step took the longest. The flag says whether requests
    /// of users were harmed: a service that none of them passed through has no part in their finding.
    Replacement(ObstacleKind, bool),
    /// Running tasks were replaced, because the managers did not hear their node.
    MissedHeartbeats,
    Data(SortedSet<String>),
    /// Requests fail or wait for this reason at a service, although it has replicas.
    Requests(Option<String>, RequestReasonKind),
    /// The name of a kind of anomaly, and its trigger or else its service.
    Anomaly(&'static str, Result<FactId, String>),
    /// The first of the commands that were refused alike.
    Command(FactId),
    /// The expectation on this line has failed without any harm.
    Expectation(usize),
    /// Nothing is known beyond the trigger of the incident with this index.
    Trigger(usize),
}

/// What a warning of the story is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WarningTopic {
    Infrastructure,
    Proxies,
    Data,
    Memory,
    Other,
}

impl Finding {
    pub(super) fn new(root: RootCause, period: Range<SimTime>) -> Self {
        Finding {
            root,
            period,
            severity: Level::Warning,
            is_lasting: false,
            services: SortedSet::new(),
            sources: SortedSet::new(),
            cost: Cost::default(),
            loss: None,
            outcomes: Vec::new(),
            anomalies: Vec::new(),
            failed_commands: Vec::new(),
            triggers: Vec::new(),
            attribution: None,
            reasons: Vec::new(),
            incidents: Vec::new(),
            requests: Vec::new(),
            request_reasons: Vec::new(),
            requests_by_service: SortedMap::new(),
            exposures: Vec::new(),
            spreads: Vec::new(),
            still_counted: Vec::new(),
            subjects: Vec::new(),
        }
    }

    pub(super) fn add_outcomes(&mut self, outcomes: impl IntoIterator<Item = (String, Outcome)>) {
        for (service, outcome) in outcomes {
            let is_alike = |(name, known): &(String, Outcome)| {
                *name == service && discriminant(known) == discriminant(&outcome)
            };
            if !self.outcomes.iter().any(is_alike) {
                self.outcomes.push((service, outcome));
            }
        }
    }

    /// Adds harm with the same root cause that is no worse.
    pub(super) fn join(&mut self, other: Finding) {
        self.is_lasting |= other.is_lasting;
        self.period = self.period.start.min(other.period.start)..self.period.end.max(other.period.end);
        self.services.extend(other.services);
        self.sources.extend(other.sources);
        self.cost.add(&other.cost);
        match (&mut self.loss, other.loss) {
            (Some(known), Some(more)) => known.add(&more),
            (known, more) => *known = known.take().or(more),
        }
        self.add_outcomes(other.outcomes);
        // Those of the worst service stand for all that were replaced alike.
        if !matches!(self.root, RootCause::Replacement(..)) || self.reasons.is_empty() {
            Reason::add_new(&mut self.reasons, other.reasons);
        }
        self.anomalies.extend(other.anomalies);
        self.triggers.extend(other.triggers);
        self.incidents.extend(other.incidents);
        self.requests.extend(other.requests);
        self.request_reasons.extend(other.request_reasons);
        self.subjects.extend(other.subjects);
        self.exposures.extend(other.exposures);
        for (service, count) in other.requests_by_service {
            *self.requests_by_service.entry(service).or_default() += count;
        }
    }

    /// Settles what depends on all its pieces.
    pub(super) fn finish(&mut self, faults: &FaultIndex, recording: &Recording) {
        if self.root == RootCause::NoQuorum {
            self.triggers = self.lost_managers(recording);
        }
        self.triggers = distinct_entries(self.triggers.iter().copied(), faults, recording);
        // Harm that was there before does not come after a trigger.
        let first = self.triggers.first().and_then(|entry| recording.fact(*entry));
        let onset = self.late_cut_off().unwrap_or_default().max(self.period.start + IN_FLIGHT_MAX);
        if self.root != RootCause::NoQuorum && first.is_some_and(|first| first.time > onset) {
            self.triggers.clear();
        }
        // Nor does an anomaly that is over, if it makes the headline.
        let last_anomaly = self.anomalies.iter().map(|anomaly| anomaly.period.end).max();
        if let Some(end) = last_anomaly.filter(|_| self.loss.is_none() && self.cost.lost_data.is_empty()) {
            self.triggers.retain(|entry| recording.fact(*entry).is_some_and(|record| record.time <= end));
        }
        if let Some(loss) = &mut self.loss {
            loss.count_all_sources(self.cost.requests.overdue, recording);
        }
        self.incidents.dedup();
        if self.incidents.len() > 1 {
            self.attribution = None;
        }
        self.request_reasons = merged(std::mem::take(&mut self.request_reasons));
        let harmed = self.cost.requests.harmed();
        let is_main = matches!(self.root, RootCause::Requests(..));
        for (rank, share) in self.request_reasons.iter().enumerate() {
            if is_main && rank == 0 || share.count * TOLD_ONE_IN >= harmed {
                Reason::add_new(&mut self.reasons, [Reason::Requests(share.clone())]);
            }
        }
        self.drop_what_anomalies_tell();
        self.drop_harmless_stranding();
        Reason::fold_alike(&mut self.reasons);
        self.add_exposure();
        if self.is_problem(recording) {
            self.severity = Level::Problem;
        }
    }

    /// Puts first what the trigger took of the service with the most harm. Tasks that fail by themselves are the deeper reason, and so
    /// are lost data and a mistake of configuration.
    fn add_exposure(&mut self) {
        let harm = |exposure: &&Exposure| {
            let requests = self.requests_by_service.get(&exposure.service).copied().unwrap_or(0);
            (
                requests,
                self.cost.downtime.get(&exposure.service).copied(),
                (exposure.taken + exposure.earlier.as_ref().map_or(0, |earlier| earlier.replicas)) * 100
                    / exposure.wanted,
            )
        };
        let Some(worst) = self.exposures.iter().rev().max_by_key(harm) else { return };

        let has_own_reason = matches!(self.root, RootCause::Requests(..))
            && self.request_reasons.first().is_some_and(ReasonShare::is_misconfiguration);
        let position = self
            .reasons
            .iter()
            .take_while(|reason| {
                matches!(reason, Reason::Failure { .. } | Reason::Anomaly(_))
                    || self.root == RootCause::NoQuorum
                    || has_own_reason
                    || !self.cost.lost_data.is_empty()
            })
            .count();
        self.reasons.insert(position, Reason::Exposure(worst.clone()));
    }

    /// True if it says why an expectation has failed.
    pub(crate) fn explains(&self, claim: &Claim, recording: &Recording) -> bool {
        if let RootCause::Expectation(line) = self.root {
            line == claim.line
        } else {
            claim.is_touched_by(self, recording)
        }
    }

    /// True if the managers have lost their quorum in it, for a while or for good.
    pub(crate) fn has_lost_quorum(&self) -> bool {
        matches!(self.root, RootCause::NoQuorum | RootCause::Obstacle(_, ObstacleKind::NoQuorum))
    }

    /// When its first request failed, if slow requests were cut off long after they were sent. Its period, which has the times
    /// of sending, then says nothing about when things went wrong.
    pub(crate) fn late_cut_off(&self) -> Option<SimTime> {
        let loss = self.loss.as_ref()?;
        let is_cut_off = self.request_reasons.iter().max_by_key(|share| share.count)?.kind()
            == RequestReasonKind::EndedMidRequest;
        loss.first_failure.filter(|time| is_cut_off && time.since(loss.period.start) > QUICK_FAILURE)
    }

    /// True if this reason of its requests is among those that it gives.
    pub(super) fn tells(&self, share: &ReasonShare) -> bool {
        let is_same = |told: &ReasonShare| told.service == share.service && told.reason() == share.reason();
        self.reasons.iter().any(|reason| matches!(reason, Reason::Requests(told) if is_same(told)))
    }

    /// The sentence of an anomaly has its exception, and that of a second copy says why the first was replaced.
    fn drop_what_anomalies_tell(&mut self) {
        let told: Vec<Exception> = self.anomalies.iter().filter_map(Anomaly::exception).collect();
        self.reasons.retain(|reason| {
            if let Reason::Exception { exception, .. } = reason {
                return !told.contains(exception);
            }
            !matches!(reason, Reason::MissedHeartbeats) || !told.contains(&Exception::LostOldTask)
        });
    }

    /// That the scheduler has dropped a task explains nothing while another task of the service finds no node either.
    fn drop_harmless_stranding(&mut self) {
        let mut without_node = SortedSet::new();
        for reason in &self.reasons {
            if let Reason::Obstacle { service, part, is_lasting: true, .. } = reason
                && matches!(part.obstacle, Obstacle::NoSuitableNode(refusal) if !refusal.is_final)
            {
                without_node.insert(service.clone());
            }
        }
        self.reasons.retain(|reason| {
            !matches!(reason, Reason::Exception { service, exception: Exception::StrandedTask } if without_node.contains(service))
        });
    }

    /// The faults and commands that keep managers away at the end of the run, or else the triggers that it has.
    fn lost_managers(&self, recording: &Recording) -> Vec<FactId> {
        let mut facts = Vec::new();
        for reason in &self.reasons {
            if let Reason::Absent { hosts, .. } = reason {
                let is_entry = |absence: &&HostAbsence| {
                    absence.reason == AbsenceReason::Left
                        || recording.census.faults().get(absence.fact).is_some()
                };
                facts.extend(hosts.iter().filter(is_entry).map(|absence| absence.fact));
            }
        }
        let loss = last_quorum_loss(recording);
        let is_before_loss =
            |entry: &FactId| recording.fact(*entry).is_some_and(|record| Some(record.time) <= loss);
        facts.retain(is_before_loss);
        if facts.is_empty() { self.triggers.iter().copied().filter(is_before_loss).collect() } else { facts }
    }

    fn is_problem(&self, recording: &Recording) -> bool {
        let loses_many = self
            .loss
            .as_ref()
            .is_some_and(|loss| self.cost.requests.harmed() * PROBLEM_ONE_IN >= loss.sent_in_run(recording));
        let is_only_anomaly = matches!(self.root, RootCause::Anomaly(..));
        self.is_lasting && !is_only_anomaly
            || loses_many
            || self.has_lost_quorum()
            || self.cost.longest_outage() >= PROBLEM_DOWNTIME
            || self.failed_commands.iter().any(|command| !command.met_no_leader)
            || self.anomalies.iter().any(Anomaly::is_problem)
            || self.outcomes.iter().any(|(_, outcome)| {
                !matches!(outcome, Outcome::NeedlessRestart | Outcome::Delayed(_) | Outcome::QuorumGap(_))
            })
    }

    /// The downtime that is worth a word beside its requests.
    pub(crate) fn told_downtime(&self) -> SortedMap<String, SimDuration> {
        let mut downtime = self.cost.downtime.clone();
        if self.cost.requests.failed > 0 && !self.is_lasting || matches!(self.root, RootCause::Requests(..)) {
            downtime.retain(|_, time| *time >= TOLD_DOWNTIME);
        }
        downtime.retain(|service, _| !self.has_lost_work(service) && !self.only_reruns(service));
        downtime
    }

    /// True if a program keeps finishing, and no request shows that it should have served in between.
    fn only_reruns(&self, service: &str) -> bool {
        self.cost.requests.failed == 0
            && self
                .outcomes
                .iter()
                .any(|(name, outcome)| name == service && matches!(outcome, Outcome::Rerun))
    }

    /// True if sources that it has not harmed sent requests to the same services in a period.
    pub(crate) fn spares_other_sources(&self, period: &Range<SimTime>, recording: &Recording) -> bool {
        let names = recording.census.names();
        let mut others = (0..recording.tallies.len()).map(TrafficId::from_index);
        others.any(|other| {
            !self.sources.contains(&other)
                && self
                    .sources
                    .iter()
                    .any(|harmed| names.traffic_service(*harmed) == names.traffic_service(other))
                && recording.tallies[other.index()].between(period.start, period.end).sent > 0
        })
    }

    /// True if it leaves a service without a replica at the end of the run.
    pub(crate) fn ends_down(&self, service: &str) -> bool {
        let has_none = |(name, outcome): &(String, Outcome)| {
            name == service && matches!(outcome, Outcome::Short { serving: 0, .. })
        };
        self.outcomes.iter().any(has_none)
    }

    /// True if the tasks of a service still end and are restarted at the end of the run.
    pub(crate) fn ends_in_loop(&self, service: &str) -> bool {
        let goes_on =
            |outcome: &Outcome| matches!(outcome, Outcome::Rerun | Outcome::Failing { is_lasting: true });
        self.is_lasting && self.outcomes.iter().any(|(name, outcome)| name == service && goes_on(outcome))
    }

    /// The service for which its tasks wait at the end of the run, if that is its root cause.
    pub(super) fn awaited_service(&self) -> Option<ServiceId> {
        if !self.is_lasting || !matches!(self.root, RootCause::Obstacle(_, ObstacleKind::NeededService)) {
            return None;
        }
        self.reasons.iter().find_map(|reason| {
            let Obstacle::NeededService { provider, reason, .. } = reason.obstacle()? else { return None };
            provider.filter(|_| is_waiting_for_provider(reason))
        })
    }

    /// True if the work of a service was cut off or has failed, which says all about its missing tasks.
    pub(crate) fn has_lost_work(&self, service: &str) -> bool {
        let mut own = self.anomalies.iter().filter(|anomaly| anomaly.service == service);
        own.any(|anomaly| matches!(anomaly.kind, AnomalyKind::CutOff(_) | AnomalyKind::Failed(_)))
    }

    /// True if it tells of a name that several services have.
    pub(crate) fn has_shared_name(&self) -> bool {
        self.anomalies.iter().any(|anomaly| matches!(anomaly.kind, AnomalyKind::SharedName(_)))
    }

    pub(super) fn has_exception(&self, wanted: Exception) -> bool {
        self.reasons
            .iter()
            .any(|reason| matches!(reason, Reason::Exception { exception, .. } if *exception == wanted))
    }

    /// True if tasks of a service have exited or were killed.
    pub(super) fn has_failures_of(&self, name: &str) -> bool {
        self.reasons.iter().any(|reason| matches!(reason, Reason::Failure { service, .. } if service == name))
    }

    /// True if a warning of this topic, about one of its services, tells of the same cause.
    pub(crate) fn has_topic(&self, topic: WarningTopic) -> bool {
        use RequestReasonKind::{NoSharedNetwork, Proxy, UnknownName};
        self.reasons.iter().any(|reason| {
            if let Reason::Failure { failure, .. } = reason {
                return match topic {
                    WarningTopic::Memory => failure.obstacle.kind() == ObstacleKind::OutOfMemory,
                    WarningTopic::Data => failure.obstacle.kind() == ObstacleKind::UnusableData,
                    WarningTopic::Infrastructure => failure.obstacle == Obstacle::Rejected(Rejection::DiskFull),
                    WarningTopic::Proxies | WarningTopic::Other => false,
                };
            }
            topic == WarningTopic::Proxies && matches!(reason, Reason::ProxyRejectsFlag { .. }) ||
            matches!(reason, Reason::Requests(share) if topic == WarningTopic::Proxies && matches!(share.kind(), Proxy | NoSharedNetwork | UnknownName))
        })
    }

    /// True if it tells what the ledger of volumes has noted at a time.
    pub(crate) fn has_data_note(&self, time: SimTime, recording: &Recording) -> bool {
        let notes = recording.volumes().notes();
        self.reasons
            .iter()
            .any(|reason| matches!(reason, Reason::DataNote(index) if notes[*index].time == time))
    }
}
