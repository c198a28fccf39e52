//! What a replica or an update can wait for. `docs/reference/causes.md` lists the kinds for users.
use super::fact::{Absence, NeedReaction, OomScope};
use super::{HostId, ServiceId};
use crate::kernel::SimDuration;

/// Defines each obstacle with its details, its kind and the name of that kind.
macro_rules! obstacles {
    ($(#[doc = $meaning:literal] $name:literal => $kind:ident $(($inner:ty))? $({ $($field:ident: $type:ty),* })?,)*) => {
        /// What keeps a replica from serving, or an update from going on.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[expect(missing_docs, reason = "the fields explain themselves")]
        pub enum Obstacle {
            $(#[doc = $meaning] $kind $(($inner))? $({ $($field: $type),* })?,)*
        }

        /// The kinds of what keeps a replica from serving, or an update from going on.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum ObstacleKind {
            $(#[doc = $meaning] $kind,)*
        }

        impl Obstacle {
            /// The obstacle without its details.
            #[must_use]
            pub fn kind(self) -> ObstacleKind {
                match self {
                    $(Obstacle::$kind { .. } => ObstacleKind::$kind,)*
                }
            }
        }

        impl ObstacleKind {
            /// All kinds, roughly in the order in which a replacement meets them.
            pub const ALL: &[ObstacleKind] = &[$(ObstacleKind::$kind),*];

            /// Its name in JSON and CSV, such as `restart-delay`.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(ObstacleKind::$kind => $name,)*
                }
            }
        }
    };
}

obstacles! {
    /// The task has ended, or its host is lost, and the managers have not noticed.
    "undetected-loss" => Undetected { host: HostId },
    /// A majority of the managers can reach each other, but has no leader.
    "no-leader" => NoLeader,
    /// No majority of the managers can reach each other.
    "no-quorum" => NoQuorum { reachable: u32, members: u32 },
    /// The node of the task has no session with a manager.
    "no-session" => NoSession { host: HostId },
    /// A replica of a global service, or an update, waits for a node that is down or paused.
    "node-unavailable" => NodeUnavailable { host: HostId },
    /// The task of a job is on a node that is down. Jobs ignore the loss of nodes.
    "stranded-job" => StrandedJob { host: HostId },
    /// The orchestrator has not created the next task.
    "no-task" => NoTask,
    /// The restart policy forbids another task.
    "restarts-given-up" => RestartsGivenUp(RestartRefusal),
    /// The next task waits until the managers know that its predecessor has stopped.
    "old-task-stopping" => OldTaskStopping,
    /// The next task waits for the delay of the restart policy.
    "restart-delay" => RestartDelay,
    /// The allocator has no address, subnet or port for the task, its service or its node.
    "no-address" => NoAddress,
    /// The scheduler has found no node.
    "no-suitable-node" => NoSuitableNode(PlacementRefusal),
    /// The managers allocate, place or release the task, and write that to the Raft log.
    "scheduling" => Scheduling,
    /// The node waits for an overlay network of the task.
    "network-join" => NetworkJoin,
    /// The node waits for the registry, or pulls the image.
    "pull" => Pull,
    /// The node receives the task, and creates and starts its container.
    "start" => Start,
    /// The program runs, and does not listen yet.
    "not-listening" => NotListening,
    /// The program listens, and has not passed its first health check.
    "health-check" => HealthCheck,
    /// The program or its health check does not reach a service that it needs.
    "needed-service" => NeededService { provider: Option<ServiceId>, reason: Absence, reaction: NeedReaction },
    /// Tasks are rejected, because their image cannot be pulled.
    "pull-fails" => PullFails,
    /// The node cannot create or start the container.
    "rejected" => Rejected(Rejection),
    /// The program exits by itself.
    "exits" => Exits { code: i32 },
    /// Tasks are stopped, because their health check fails.
    "unhealthy" => Unhealthy { was_healthy: bool, was_listening: bool },
    /// The kernel kills the program for lack of memory.
    "out-of-memory" => OutOfMemory { scope: OomScope, host: HostId, available_bytes: u64 },
    /// The program exits, because it cannot open its data or another task has locked it.
    "unusable-data" => UnusableData { is_locked: bool },
    /// The program hangs, and its task still counts as running.
    "hangs" => Hangs,
    /// An update pauses between two replicas.
    "update-delay" => UpdateDelay,
    /// An update has replaced all tasks, and watches them for the monitor period.
    "update-monitor" => UpdateMonitor,
}

impl ObstacleKind {
    /// True for the steps that every new task goes through, and that end by themselves.
    #[must_use]
    pub fn is_routine(self) -> bool {
        self.is_part_of_start()
            || matches!(
                self,
                Self::NoTask
                    | Self::OldTaskStopping
                    | Self::RestartDelay
                    | Self::UpdateDelay
                    | Self::UpdateMonitor
            )
    }

    /// True for the usual steps from the loss of a replica until its successor serves. They end by themselves.
    #[must_use]
    pub fn is_part_of_replacement(self) -> bool {
        let is_detection = matches!(self, Self::Undetected | Self::NoLeader | Self::NoSession);
        let is_restart = matches!(self, Self::NoTask | Self::OldTaskStopping | Self::RestartDelay);
        is_detection || is_restart || self.is_part_of_start()
    }

    /// True for the steps from the placement of a task until it serves.
    pub(crate) fn is_part_of_start(self) -> bool {
        matches!(
            self,
            Self::Scheduling
                | Self::NetworkJoin
                | Self::Pull
                | Self::Start
                | Self::NotListening
                | Self::HealthCheck
        )
    }
}

/// The rule of a restart policy that forbids to replace a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestartRefusal {
    /// The restart condition is `none`.
    Never,
    /// The restart condition is `on-failure`, and the task has completed.
    OnlyFailures,
    /// The task has completed its part of a job.
    JobDone,
    /// The slot has had all its replacements.
    AttemptsUsed {
        /// The replacements that count.
        used: u64,
        /// How many the policy allows.
        allowed: u64,
        /// Only replacements within this time before the end of the task count. None: all count.
        window: Option<SimDuration>,
    },
}

/// Why the scheduler has found no node for a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlacementRefusal {
    /// The filter that removes the last nodes, if all are applied in the order of [`PlacementFilter`].
    pub filter: PlacementFilter,
    /// The number of those last nodes.
    pub nodes: u32,
    /// The host of the last node, if there is only one.
    pub only_host: Option<HostId>,
    /// True if the constraints of the task exclude some node.
    pub is_constrained: bool,
    /// True if a node that is eligible otherwise is not Ready or not active.
    pub has_unavailable_node: bool,
    /// True if the scheduler will not try again, because the service has changed since the task was created.
    pub is_final: bool,
}

/// A filter of the scheduler. The filters for what a node is come before those for its present state and load.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the names are those of the filters")]
pub enum PlacementFilter {
    Constraints,
    Platform,
    Plugins,
    Ready,
    Volumes,
    Resources,
    HostPorts,
    MaxReplicas,
    /// A user's placement policy has decided.
    Policy,
}

impl PlacementFilter {
    /// True if the other tasks on a node decide whether it passes.
    #[must_use]
    pub fn counts_tasks(self) -> bool {
        matches!(self, Self::Resources | Self::HostPorts | Self::MaxReplicas)
    }

    /// Its name in JSON and CSV.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Constraints => "constraints",
            Self::Platform => "platform",
            Self::Plugins => "plugins",
            Self::Ready => "ready",
            Self::Volumes => "volumes",
            Self::Resources => "resources",
            Self::HostPorts => "host-ports",
            Self::MaxReplicas => "max-replicas",
            Self::Policy => "policy",
        }
    }
}

/// Why a node cannot create or start a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    /// Its disk is full.
    DiskFull,
    /// The engine refuses a CPU or memory limit.
    Limits,
    /// A mount is invalid, or the source of a bind mount is missing.
    Mount,
    /// A secret or config is missing.
    MissingFile,
    /// The networks of the task conflict with each other, or with one of the node.
    Networks,
    /// A port of the host is taken.
    PortTaken,
    /// The command cannot be executed.
    Command,
    /// The tasks of an imported cluster have reported an error, and the simulation repeats it.
    Imported,
}
