//! Rounds of maintenance, before and after they are entries of the timeline. The crate `scenarios` works out their steps.
use crate::kernel::{SimDuration, SimTime};
use crate::model::{CommandId, HostId};

/// An entry that drains and reboots hosts, one after the other.
#[derive(Clone, Debug, PartialEq)]
pub struct MaintenanceRound {
    /// When it begins.
    pub at: SimTime,
    /// The line of its entry.
    pub line: usize,
    /// The hosts in their order, except that the leader waits until it is the last one.
    pub hosts: Vec<HostId>,
    /// The time from the shutdown of a host to its start.
    pub down: SimDuration,
    /// What comes between one host and the next.
    pub pause: Pause,
    /// False if it need not finish.
    pub expects_effect: bool,
}

/// What a round waits for after each host.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pause {
    /// This long.
    Fixed(SimDuration),
    /// Until all services have their replicas again.
    UntilHealed,
}

/// What a round has done with one seed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlayedRound {
    /// The commands that it has sent.
    pub commands: Vec<CommandId>,
    /// When it has shut down which host.
    pub reboots: Vec<(SimTime, HostId)>,
    /// When it was over, if it was before the end of the run.
    pub ended: Option<SimTime>,
    /// What it was waiting for at the end of the run.
    pub stall: Option<Stall>,
}

/// A step of a round that has not ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    /// The host whose turn it is.
    pub host: HostId,
    /// The step.
    pub step: MaintenanceStep,
    /// When the step began.
    pub since: SimTime,
    /// The services that lack replicas, if the round waits for those.
    pub services: Vec<String>,
}

/// What a round waits for during the turn of one host, in order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MaintenanceStep {
    /// The swarm has a leader, and the node is ready.
    Ready,
    /// The node is drained.
    Drained,
    /// No container of a task runs on the host.
    Empty,
    /// The host has rebooted, and its node is ready again.
    Back,
    /// The node has its earlier availability again.
    Active,
    /// The pause is over.
    Paused,
}
