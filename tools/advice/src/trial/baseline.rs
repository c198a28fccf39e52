//! What the first run of a scenario has shown, and the ways in which a trial must not be worse.
use std::mem::{Discriminant, discriminant};
use std::ops::Range;
use std::sync::OnceLock;

use reports::analysis::blame::series_for_further_runs;
use reports::analysis::data_notes::{data_notes, is_harm};
use reports::analysis::losses::depends_on_polls;
use reports::{LossCounts, Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::budget::work;
use scenarios::profile::Profiles;
use scenarios::runner::RunOutcome;
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::counterfactual::Counterfactual;
use sim_core::metrics::impact::{LatencyRise, RequestOutcomes, ServiceImpact};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{
    DataEvent, Fact, NodeId, ObjectId, OomScope, ServiceSpec, Setup, TaskSpec, TrafficId, UpdateState,
};
use sim_core::record::Existence;
use sim_core::traffic::Tally;

use super::POLL_SHIFTS;
use crate::draft::Placement;

/// How much more unavailable time a trial may have by chance, beside a tenth of that of the first run.
const UNAVAILABLE_TOLERANCE: SimDuration = SimDuration::from_secs(5);

/// A service, and what has happened to its data.
type DataHarm = (String, Discriminant<DataEvent>);

/// What the first run has shown.
#[derive(Debug)]
pub(crate) struct Baseline {
    /// The services that had all their tasks and no update under way at its end. A trial only counts if they still do:
    /// an update that never ends would lose no requests either.
    complete: SortedMap<String, Completed>,
    /// Its [`stuck_services`]. A trial with another one does not count.
    stuck: SortedSet<String>,
    /// Its failed requests.
    failed: u64,
    /// Its requests that were [`overdue`] at its end.
    overdue: u64,
    /// What has happened to the data of services. A trial with any further harm does not count.
    pub(super) data_harms: Vec<DataHarm>,
    /// True if a proxy has lost requests.
    has_proxy: bool,
    /// Its events and requests.
    pub(super) work: u64,
    /// The number of runs that have checked its causes.
    pub(super) experiments: usize,
    /// All specs of each service to which requests failed.
    pub(super) specs: SortedMap<String, Vec<ServiceSpec>>,
    /// The nodes of each of these services.
    pub(super) placements: SortedMap<String, Placement>,
    /// Its requests that were not answered in time, or slowly.
    pub(super) harm: u64,
    /// The time series that trials must record.
    pub(super) series: Option<SeriesOptions>,
    /// For each service, the periods in which more replicas would only hide an obstacle.
    pub(super) blocked: SortedMap<String, Vec<Range<SimTime>>>,
    /// The profile of each service.
    pub(super) profiles: Profiles,
    /// The losses of its requests.
    pub(super) losses: LossCounts,
    /// The set-up without any change, if it has faults.
    pub(super) with_faults: Option<Setup>,
    /// The harm of that set-up if its faults come a little later, once that run is made.
    pub(super) harm_with_later_faults: OnceLock<Option<u64>>,
    impact: Vec<ServiceImpact>,
    /// The sources whose users got all answers in time.
    unharmed: Vec<(TrafficId, Tally)>,
}

/// The state of a service that has all its tasks and no update under way.
#[derive(Debug)]
struct Completed {
    /// The outcome of the last update.
    update: Option<UpdateState>,
    /// The latest spec of its tasks.
    task: Option<TaskSpec>,
}

impl Baseline {
    pub(crate) fn new<'a>(
        scenario: &Scenario,
        outcome: &RunOutcome,
        services: impl Iterator<Item = &'a str> + Clone,
    ) -> Self {
        let recording = &outcome.recording;
        // A name can have belonged to several services, so each is looked up at the time of its removal as well.
        let removals =
            recording.facts.iter().filter(|record| matches!(record.fact, Fact::ServiceRemoved { .. }));
        let times: Vec<_> = removals.map(|record| record.time).chain([recording.ended]).collect();
        let specs = |service: &str| {
            let specs = times.iter().flat_map(|time| recording.specs.until(service, *time));
            (service.to_owned(), specs.cloned().collect())
        };
        let nodes = nodes_by_service(recording);
        let exhausted = nodes_out_of_memory(recording);
        let placement = |service: &str| {
            let own = nodes.get(service).cloned().unwrap_or_default();
            let shared: SortedSet<NodeId> = own.intersection(&exhausted).copied().collect();
            let neighbours = nodes.iter().filter(|(_, theirs)| !theirs.is_disjoint(&shared));
            let short_of_memory = neighbours.map(|(name, _)| specs(name)).collect();
            (service.to_owned(), Placement { nodes: own.len() as u64, short_of_memory })
        };
        let losses = LossCounts::of(&Run::new(&ScenarioInfo::default(), recording, &outcome.simulation));
        let impact = recording.impact();
        let unharmed =
            impact.iter().flat_map(|service| &service.sources).filter(|(_, outcomes)| outcomes.harmed() == 0);
        Baseline {
            placements: services.clone().map(placement).collect(),
            harm: losses.harm(&losses),
            losses,
            profiles: Profiles::of_scenario(&scenario.setup, []),
            with_faults: (!recording.census.faults().all().is_empty()).then(|| scenario.setup.clone()),
            harm_with_later_faults: OnceLock::new(),
            series: series_for_further_runs(recording),
            unharmed: unharmed
                .map(|(source, _)| (*source, recording.tallies[source.index()].clone()))
                .collect(),
            impact,
            blocked: blocked_periods(recording),
            complete: complete_services(recording, false),
            stuck: stuck_services(recording),
            failed: failed(recording),
            overdue: overdue(recording),
            data_harms: data_harms(recording).collect(),
            has_proxy: depends_on_polls(recording),
            work: work(&outcome.simulation).max(1),
            experiments: Counterfactual::all(recording).map_or(0, <[_]>::len),
            specs: services.map(specs).collect(),
        }
    }

    /// The shifts of the polls for the further runs of each trial. Empty unless a proxy has lost requests.
    pub(super) fn poll_shifts(&self) -> &'static [u8] {
        if self.has_proxy { &POLL_SHIFTS } else { &[] }
    }

    /// True if nearly all requests that some sources have lost in the `first` run fall into the blocked periods of a service.
    pub(super) fn is_always_blocked(&self, service: &str, sources: &[TrafficId], first: &Recording) -> bool {
        let (mut blocked, mut all) = (0, 0);
        for tally in sources.iter().map(|source| &first.tallies[source.index()]) {
            all += tally.total().failed();
            for period in self.blocked.get(service).into_iter().flatten() {
                blocked += tally.between(period.start, period.end).failed();
            }
        }
        blocked * 10 > all * 9
    }

    /// True if each service but `exempt` gets as far in a trial as in the first run. Replicas that wait for a node are the price of a
    /// trial that `restricts_placement`, which its advice names.
    pub(super) fn is_reached_by(
        &self,
        trial: &Recording,
        restricts_placement: bool,
        exempt: Option<&str>,
    ) -> bool {
        let complete = complete_services(trial, restricts_placement);
        // An update can be superfluous if the service is right from the beginning.
        let is_reached = |(service, wanted): (&String, &Completed)| {
            exempt == Some(service)
                || complete
                    .get(service)
                    .is_some_and(|now| now.update == wanted.update || now.task == wanted.task)
        };
        stuck_services(trial).is_subset(&self.stuck) && self.complete.iter().all(is_reached)
    }

    /// True if a trial slows down users who had no trouble, or costs other services more uptime than it gains for `helped`.
    pub(super) fn harms_others(&self, trial: &Recording, helped: &str) -> bool {
        let impact = trial.impact();
        let grows = |is_counted: &dyn Fn(&&ServiceImpact) -> bool| {
            let [before, after] = [&self.impact, &impact].map(|services| {
                services
                    .iter()
                    .filter(is_counted)
                    .map(|service| service.unavailable_time().as_millis())
                    .sum::<u64>()
            });
            after > before + before / 10 + UNAVAILABLE_TOLERANCE.as_millis()
        };
        let is_slower = |(source, usual): &(TrafficId, Tally)| {
            LatencyRise::between(usual, &trial.tallies[source.index()]).is_some()
        };
        grows(&|_| true) && grows(&|service| service.name != helped) || self.unharmed.iter().any(is_slower)
    }

    /// True if most of what a trial saves are requests that users have not sent, because they waited for late answers.
    pub(super) fn holds_users_back(&self, trial: &Recording) -> bool {
        let [before, after] = [requests(&self.impact), requests(&trial.impact())];
        let unsent = before.total().saturating_sub(after.total());
        after.harmed() > 0 && 2 * unsent > before.harmed().saturating_sub(after.harmed())
    }

    /// True if the run of a trial harms data in a way that the first run did not, or more often.
    pub(super) fn has_new_data_harm(&self, trial: &Recording) -> bool {
        let mut unmatched = self.data_harms.clone();
        for harm in data_harms(trial) {
            let Some(index) = unmatched.iter().position(|known| *known == harm) else { return true };
            unmatched.swap_remove(index);
        }
        false
    }

    /// True if so many more requests still wait at the end of a trial that their failure would change its figure much.
    pub(super) fn postpones_failures(&self, trial: &Recording) -> bool {
        let still_failing = failed(trial);
        let saved = self.failed.saturating_sub(still_failing);
        let tolerance = (saved / 10).min(still_failing / 4);
        overdue(trial) > self.overdue + tolerance
    }
}

/// The requests of the users of all services.
pub(super) fn requests(impact: &[ServiceImpact]) -> RequestOutcomes {
    let mut sum = RequestOutcomes::default();
    impact.iter().for_each(|service| sum.add(&service.requests()));
    sum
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

/// The nodes whose kernel has killed a program because the host had no memory left.
fn nodes_out_of_memory(recording: &Recording) -> SortedSet<NodeId> {
    let mut nodes = SortedSet::new();
    for record in recording.details() {
        if let Fact::OutOfMemory(kill) = &record.fact
            && kill.scope == OomScope::Host
        {
            nodes.extend(recording.census.task(kill.task).and_then(|task| task.node));
        }
    }
    nodes
}

fn data_harms(recording: &Recording) -> impl Iterator<Item = DataHarm> {
    let notes = data_notes(recording.volumes().notes(), &recording.census).filter(|(_, note)| is_harm(note));
    notes.map(|(service, note)| (service.to_owned(), discriminant(&note.fact.event)))
}

/// The number of failed requests in a run.
fn failed(recording: &Recording) -> u64 {
    recording.tallies.iter().map(|tally| tally.total().failed()).sum()
}

/// The requests that have waited for more than a second at the end of a run. They may yet fail.
fn overdue(recording: &Recording) -> u64 {
    let recent = SimTime::from_secs((recording.ended.as_nanos() / 1_000_000_000).saturating_sub(1));
    recording.tallies.iter().map(|tally| tally.between(SimTime::ZERO, recent).under_way()).sum()
}

/// The services whose update waits for a task without a node at the end of a run.
fn stuck_services(recording: &Recording) -> SortedSet<String> {
    let services = recording.census.services().map(|(_, service)| service);
    let stuck = services.filter(|service| {
        service.counts.pending > 0
            && matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
    });
    stuck.map(|service| service.name.clone()).collect()
}

/// The services that have all their tasks and no update under way at the end of a run. With `may_wait`, all but one of
/// the tasks may still wait for a node.
fn complete_services(recording: &Recording, may_wait: bool) -> SortedMap<String, Completed> {
    let is_over =
        |update| matches!(update, None | Some(UpdateState::Completed | UpdateState::RollbackCompleted));
    let services = recording.census.services().map(|(_, service)| service);
    let complete = services.filter(|service| {
        let waiting = if may_wait && service.counts.running > 0 { service.counts.pending } else { 0 };
        !service.removed && service.counts.running + waiting >= service.desired() && is_over(service.update)
    });
    let completed = |name: &str, update| {
        let task = match recording.specs.at(name, recording.ended) {
            Existence::Present(spec) => Some(TaskSpec::clone(&spec.task)),
            Existence::NotYet | Existence::Removed => None,
        };
        Completed { update, task }
    };
    complete.map(|service| (service.name.clone(), completed(&service.name, service.update))).collect()
}

/// For each service, the periods in which its tasks kept failing or could not be replaced. More replicas only hide that.
fn blocked_periods(recording: &Recording) -> SortedMap<String, Vec<Range<SimTime>>> {
    let mut periods = SortedMap::<String, Vec<_>>::new();
    for recovery in recording.recoveries() {
        let main = recovery.remaining.or(recovery.breakdown.main()).map(|main| main.kind);
        if recovery.failure.is_some_and(|failure| failure.count > 1)
            || matches!(main, Some(ObstacleKind::NoQuorum | ObstacleKind::RestartsGivenUp))
        {
            periods.entry(recovery.service).or_default().push(recovery.period);
        }
    }
    periods
}
