//! The plan of a storm: a small cluster, disturbing steps, and expectations for the end.
use sim_core::kernel::{SimDuration, SimTime};

use super::around::PlannedStep;
use crate::Excuse;

/// The time within which a repaired cluster must be healthy, if it has a leader after 40 s.
///
/// An election can take several rounds of 10 to 19 s. After it, agents need new sessions, with up to 8 s between
/// attempts, nodes that lost tasks need the restart delay of 5 s, and a stop takes up to 13 s.
pub const CONVERGENCE_BOUND: SimDuration = SimDuration::from_secs(180);
/// Additional time for a storm whose managers did not elect a leader soon enough. If only one of three managers can
/// win, each round fails with a probability of two thirds.
const LONG_ELECTION: SimDuration = SimDuration::from_secs(15 * 60);

/// Times at which hosts that lost their disks try to join again, after the repairs.
pub(super) const RETURNS: [SimDuration; 3] =
    [SimDuration::from_secs(40), SimDuration::from_secs(80), SimDuration::from_secs(110)];

/// What a storm expects of the end, in the order in which it is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Expected {
    /// All nodes are Ready.
    Ready,
    /// There is a leader.
    Leader,
    /// The service has as many running tasks as desired.
    Running,
    /// Every request is answered.
    Answers,
    /// The last command succeeds.
    Command,
}

impl Expected {
    pub(super) const ALL: [Expected; 5] =
        [Expected::Ready, Expected::Leader, Expected::Running, Expected::Answers, Expected::Command];
}

/// The plan of a storm.
#[derive(Clone, Debug)]
pub struct StormPlan {
    pub(super) seed: u64,
    pub(super) managers: u32,
    pub(super) workers: u32,
    /// The entries of `cluster.settings`.
    pub(super) settings: String,
    /// A host that keeps its disk and accepts tasks.
    pub(super) anchor: String,
    /// The desired replicas of the service at the end.
    pub(super) replicas: u64,
    pub(super) steps: Vec<Step>,
    /// The outages of zones among the steps, if any were asked for.
    pub(super) zone_outages: Option<Vec<PlannedStep>>,
    /// When everything is repaired.
    pub(super) healed: SimTime,
    /// True if managers may continue alone, leave by force and start new swarms. Several swarms or none can remain, so
    /// only invariants are checked.
    pub(super) falls_apart: bool,
    /// True if the cluster also runs a stack, jobs and what they need.
    pub(super) has_application: bool,
    /// The entry of each host in `cluster`, managers first, if the storm has work for the scheduler. Otherwise all are equal.
    pub(super) host_entries: Option<Vec<String>>,
    /// How long the repaired cluster is left alone before the final commands.
    pub(super) rest: SimDuration,
    /// How much longer than usual the final update may take.
    pub(super) update_delay: SimDuration,
    /// The end of a reduced storm, after its failure. It has no expectations.
    pub(super) cut_short: Option<SimTime>,
}

/// One step of a storm.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) at: SimTime,
    /// The action, as in its timeline entry.
    pub(super) what: String,
    /// The host that has to join again, because it loses its disk or leaves.
    pub(super) loses: Option<String>,
}

impl StormPlan {
    /// `storm-44`.
    #[must_use]
    pub fn name(&self) -> String {
        format!("storm-{}", self.seed)
    }

    /// When hosts that lost their disks first need a leader.
    pub(super) fn leader_needed(&self) -> SimTime {
        self.healed + self.rest + RETURNS[0]
    }

    /// A copy of this storm with more time for an election. None if it had that time already.
    pub(super) fn with_rest(&self, excuse: Excuse) -> Option<StormPlan> {
        // An update waits for a minute if the report that its old task has ended was lost, however long ago.
        let update_delay = SimDuration::from_secs(if excuse == Excuse::LostReports { 60 } else { 0 });
        self.rest.is_zero().then(|| StormPlan { rest: LONG_ELECTION, update_delay, ..self.clone() })
    }

    /// All hosts by name, managers first.
    pub(super) fn hosts(&self) -> Vec<String> {
        let managers = (1..=self.managers).map(|number| format!("manager-{number}"));
        managers.chain((1..=self.workers).map(|number| format!("worker-{number}"))).collect()
    }
}
