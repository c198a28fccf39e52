//! Properties that hold at every moment of every run, whatever fails (spec control-plane 10).
//!
//! Invariants only observe: they run between events, never through the queue, and check the manager that the
//! last event touched. A run therefore has the same hashes with and without them. Checked runs also sweep the
//! whole cluster after each virtual second.
//!
//! The invariants in `placement`, `reconciliation`, `updates`, `liveness` and `jobs` judge the work of a leader's control
//! loops. `scheduling` lists and runs them, and `ledger` has what they read.
mod acknowledged;
mod activated;
mod addresses;
mod applied_state;
mod attachments;
mod backends;
mod causes;
mod commit;
mod committed;
mod data;
mod election_safety;
mod exception;
mod forwarding;
mod full_disks;
mod jobs;
mod leader_completeness;
mod ledger;
mod liveness;
mod log_matching;
mod names;
mod placement;
mod programs;
mod reasons;
mod reconciliation;
mod requests;
mod round_robin;
mod rule;
mod sampled;
mod scheduling;
mod seen;
mod store_sum;
mod task_states;
mod updates;

use std::fmt;

pub use self::exception::Exception;
use self::scheduling::SchedulingChecks;
pub use self::scheduling::{Coverage, scheduling_invariants};
use self::seen::Seen;
use crate::cluster::SimulatedCluster;
use crate::kernel::{SimTime, SortedMap};
use crate::manager::Manager;
use crate::model::{FactRecord, HostId, IdMap, Setup};
use crate::protocol::{Effects, LogId};

/// Log indexes kept for comparison. A member that lags further behind is compared again once it has caught up.
const REMEMBERED: usize = 20_000;

/// The invariant that is checked on the recording of a run, by `metrics/obstacles/coverage.rs`.
const OBSTACLES: &str = "missing replicas have an obstacle";

/// A broken invariant, which means a defect in the simulator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Name of the invariant.
    pub invariant: &'static str,
    /// When it was detected.
    pub time: SimTime,
    /// Number of events handled until then.
    pub event: u64,
    /// The objects involved, and how they break the invariant.
    pub what: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { invariant, time, event, what } = self;
        write!(f, "{invariant} does not hold at {time} (event {event}): {what}")
    }
}

crate::kernel::clone_boxed!(pub(crate) CloneInvariant for Invariant);

/// One invariant, with the state that it needs to follow a run.
pub(crate) trait Invariant: fmt::Debug + Send + CloneInvariant {
    /// Checks the manager that the last event touched. Called only if its [`Seen`] has changed.
    fn after_event(&mut self, _host: HostId, _manager: &Manager) -> Result<(), String> {
        Ok(())
    }

    /// Checks what has just been recorded.
    fn after_fact(&mut self, _record: &FactRecord) -> Result<(), String> {
        Ok(())
    }

    /// Checks the whole cluster.
    fn sweep(&mut self, _cluster: &SimulatedCluster) -> Result<(), String> {
        Ok(())
    }
}

/// An invariant with its name in reports.
type Named = (&'static str, Box<dyn Invariant>);

/// Invariants that apply to each log history separately, in the order of the checks. Managers with different
/// histories guarantee each other nothing: they belong to different swarms, or one of them continued alone.
fn of_history() -> Vec<Named> {
    vec![
        ("election safety", Box::new(election_safety::ElectionSafety::default())),
        ("monotone term and commit", Box::new(commit::CommitMonotone::default())),
        ("log matching", Box::new(log_matching::LogMatching::default())),
        ("committed entries never change", Box::new(committed::CommittedEntries::default())),
        ("equal applied state", Box::new(applied_state::EqualAppliedState::default())),
        ("leader completeness", Box::new(leader_completeness::LeaderCompleteness::default())),
        ("no acknowledged write is lost", Box::new(acknowledged::AcknowledgedWrites::default())),
    ]
}

/// Invariants that apply to the whole run, in the order of the checks.
fn of_run(setup: &Setup) -> Vec<Named> {
    vec![
        ("chains of causes have a root", Box::new(causes::CauseChains::of(setup))),
        ("full disks take no writes", Box::new(full_disks::FullDisks::default())),
        ("task states move forward", Box::new(task_states::TaskStates)),
        ("addresses and ports have one holder", Box::new(addresses::Addresses::default())),
        ("nodes are attached to the routing mesh", Box::new(attachments::IngressAttachments::default())),
        ("backends were activated by their owners", Box::new(activated::ActivatedBackends::default())),
        ("quiet nodes know all backends", Box::new(backends::KnownBackends::default())),
        ("load balancers take turns", Box::new(sampled::SampledMeshes::new(round_robin::check))),
        ("backends have names", Box::new(sampled::SampledMeshes::new(names::check))),
        ("requests are conserved", Box::new(requests::Requests::default())),
        ("failed and late requests have a reason", Box::new(reasons::Reasons::default())),
        ("proxies forward for open requests", Box::new(forwarding::Forwarding)),
        ("programs follow their needs and their memory", Box::new(programs::Programs::new(setup))),
        ("only running programs have data open", Box::new(data::OpenData::default())),
        ("store sum", Box::new(store_sum::StoreSum::default())),
    ]
}

/// The names of all invariants.
#[must_use]
pub fn invariant_names(setup: &Setup) -> Vec<&'static str> {
    let others = of_history().into_iter().chain(of_run(setup)).map(|(name, _)| name);
    scheduling_invariants().chain(others).chain([OBSTACLES]).collect()
}

/// Checks all invariants during a run.
#[derive(Clone, Debug)]
pub(crate) struct Checks {
    histories: SortedMap<LogId, Vec<Named>>,
    /// State of each host's manager at the last check.
    seen: IdMap<HostId, Seen>,
    run: Vec<Named>,
    pub(crate) scheduling: SchedulingChecks,
    violations: Vec<Violation>,
}

impl Checks {
    pub(crate) fn new(cluster: &SimulatedCluster, effects: &Effects) -> Self {
        Checks {
            histories: SortedMap::new(),
            seen: IdMap::new(),
            run: of_run(&cluster.setup),
            scheduling: SchedulingChecks::new(cluster, effects),
            violations: Vec::new(),
        }
    }

    /// Checks what the control loops have done in the last event.
    pub(crate) fn after_loops(&mut self, cluster: &SimulatedCluster, effects: &mut Effects, event: u64) {
        for (invariant, what) in self.scheduling.after_event(cluster, effects) {
            self.violations.push(Violation { invariant, time: effects.now(), event, what });
        }
    }

    pub(crate) fn after_event(
        &mut self,
        cluster: &SimulatedCluster,
        host: HostId,
        time: SimTime,
        event: u64,
    ) {
        let Some(manager) = cluster.hosts.get(host).and_then(|host| host.node.manager.as_ref()) else {
            return;
        };
        let seen = Seen::of(manager);
        if self.seen.get(host) == Some(&seen) {
            return;
        }
        self.seen.insert(host, seen);
        let invariants = self.histories.entry(manager.log_id()).or_insert_with(of_history);
        if manager.has_forgotten() {
            // A member without its log votes and acknowledges as if it were new. Raft guarantees nothing then.
            invariants.clear();
        }
        let check = |invariant: &mut dyn Invariant| invariant.after_event(host, manager);
        each(&mut self.run, &mut self.violations, (time, event), check);
        each(invariants, &mut self.violations, (time, event), check);
    }

    pub(crate) fn after_fact(&mut self, record: &FactRecord, event: u64) {
        for invariants in self.histories.values_mut().chain([&mut self.run]) {
            let check = |invariant: &mut dyn Invariant| invariant.after_fact(record);
            each(invariants, &mut self.violations, (record.time, event), check);
        }
    }

    pub(crate) fn sweep(&mut self, cluster: &SimulatedCluster, time: SimTime, event: u64) {
        for invariants in self.histories.values_mut().chain([&mut self.run]) {
            let check = |invariant: &mut dyn Invariant| invariant.sweep(cluster);
            each(invariants, &mut self.violations, (time, event), check);
        }
    }

    /// Notes a time that the record of obstacles does not cover, or covers twice.
    pub(crate) fn add_uncovered_time(&mut self, time: SimTime, event: u64, what: String) {
        self.violations.push(Violation { invariant: OBSTACLES, time, event, what });
    }

    pub(crate) fn violations(&self) -> &[Violation] {
        &self.violations
    }
}

/// Runs a check on all invariants. A broken one is dropped, because further violations would only be noise.
fn each(
    invariants: &mut Vec<Named>,
    violations: &mut Vec<Violation>,
    (time, event): (SimTime, u64),
    mut check: impl FnMut(&mut dyn Invariant) -> Result<(), String>,
) {
    invariants.retain_mut(|(name, invariant)| {
        let Err(what) = check(invariant.as_mut()) else { return true };
        violations.push(Violation { invariant: name, time, event, what });
        false
    });
}
