//! The one table from an obstacle to its repairs, for `run`, `why`, `plan`, `audit` and `doctor`.
//!
//! A row has rules, which a command tries before it advises them, and a sentence for what only the operator can do. Rules
//! take their values from the spec, and from the [`Evidence`](crate::evidence::Evidence) that their draft is given.
//!
//! Lost requests have no rows: each rule names the failures that it prevents, and the sentence for each recorded reason is in
//! `reports/src/wording/request_reasons/repairs.rs`.
use reports::analysis::absences::AbsenceReason;
use reports::analysis::profile::Role;
use reports::analysis::repairs::ManualRepair;
use sim_core::metrics::obstacles::UpdateReaction;
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter, Rejection};
use sim_core::model::{Absence, Fault, NeedReaction, OomScope};
use sim_core::node::StartFailure;

use crate::rules::{Rule, cluster, network, placement, programs, replicas, restarts, updates};

/// What the table has repairs for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    /// What a replica, an update or the managers wait for.
    Obstacle(Obstacle),
    /// What an updater has made of a failed task.
    FailedUpdate(UpdateReaction),
    /// An update has failed, and a later one has replaced the spec to which a rollback should return.
    FailedUpdateWithoutRollback,
    /// A program with this role has exited with 0 within the monitor period, which an update counts as a failure.
    FinishedInUpdate(Role),
    /// The scheduler no longer tries to place a task.
    StrandedTask,
    /// Harm that is no missing replica.
    Anomaly(AnomalyProblem),
    /// The managers have replaced the tasks of a node that was only silent for a while.
    Eviction,
    /// A drain has stopped a task before its replacement started, although the service has `start-first`.
    Drain,
    /// What keeps a node and the managers, or the managers themselves, apart.
    Host(HostProblem),
    /// The other nodes have no room, and one that would be eligible is down, drained or paused.
    MissingNode,
    /// So many managers have lost their state, or left, that the others are no majority.
    QuorumGone,
    /// All managers have left the swarm or lost their disks.
    SwarmGone,
    /// The quorum was lost, and has come back.
    QuorumGap,
    /// An update has left the service without a replica.
    Replacement,
    /// All replicas were on the one host that failed or was drained.
    Gathered,
    /// Services wait for each other.
    Deadlock,
    /// Services wait for each other's names, which only their health checks keep from resolving.
    DeadlockOfChecks,
    /// A routine step has taken unusually long.
    LongStep(ObstacleKind),
    /// A task has started without the data of its predecessor.
    DataLeftBehind,
    /// A task has started without the data of its predecessor, which was in no named volume or bind mount.
    DataNotMounted,
    /// A task has started in another folder of the volume that has the data of its predecessor.
    DataInOtherFolder,
    /// A program cannot read what another version has written.
    DataOfOtherVersion,
    /// A program lacks a variable that it needs to create its data.
    MissingVariable,
    /// Pulls fail because the registry token of the service has expired.
    ExpiredToken,
    /// A volume with data was removed, or its disk was lost.
    DataDestroyed,
}

/// The kinds of anomalies, as far as their repairs differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnomalyProblem {
    /// The only replica of a service ran twice, because its node was given up.
    SingleReplicaTwice,
    /// Another replica ran twice, and no setting prevents that.
    ReplicaTwice,
    /// A replica ran twice, because its old task took longer to stop than Swarm waits.
    SlowStop,
    /// The managers keep two tasks for one replica.
    SurplusTask,
    /// A container that was restarted by hand runs beside its replacement.
    UnmanagedContainer,
    /// A program was killed while it was shutting down.
    ShortGracePeriod,
    /// The same happened to a task that was created before the grace period was raised.
    OldGracePeriod,
    /// A program was killed because it ignores the stop signal.
    IgnoredSignal,
    /// Work was cut off, and began again.
    RepeatedWork,
    /// Work was cut off, and its restart policy allows no other task.
    UnfinishedWork,
    /// No task could begin the work, and its restart policy allows no other one.
    UnstartedWork,
    /// Work has failed, and its restart policy allows no other task.
    FailedWork,
    /// A server has exited with code 0, and is not started again.
    ExitedServer,
    /// A docker client waits for a program that has finished.
    WaitingClient,
    /// A docker client waits for a program that runs periodically.
    WaitingForPeriodic,
    /// A deployment has undone a scaling.
    UndoneScaling,
    /// The same, where the stack file has no replicas, as for a program that a scheduler starts.
    UndoneStart,
    /// Replicas get no request, because clients keep their connections.
    IdleReplicas,
    /// A name leads to several services.
    SharedName,
}

/// A state of a host that a restart does not cure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostProblem {
    /// A firewall closes a port of the swarm.
    ClosedPort,
    /// A link is cut, slow or lossy.
    Network,
    /// Its address has changed.
    NewAddress,
    /// The addresses of so many managers have changed that the swarm has no quorum.
    NewAddressesOfManagers,
    /// It is a worker that looks for the managers at their old addresses.
    ManagersMoved,
    /// Its disk is full.
    FullDisk,
    /// Its disk is slow.
    SlowDisk,
    /// It is a manager that waits for the unlock key.
    Locked,
    /// Its certificate has expired.
    ExpiredCertificate,
    /// Its Raft log cannot be repaired.
    DamagedLog,
    /// It lacks the address that it should listen on.
    ListenAddress,
    /// It has lost its identity.
    LostDisk,
}

/// A row of the table.
#[derive(Clone, Copy, Debug)]
pub struct Repairs {
    /// The rules that are worth a trial, the preferred one first. Some only help together.
    pub rules: &'static [Rule],
    /// What to do if no rule applies or helps. None for the steps that end by themselves.
    pub manual: Option<ManualRepair>,
}

/// The repairs for an [`Obstacle`], an [`UpdateReaction`] or another [`Problem`].
#[must_use]
pub fn repairs_for(problem: impl Into<Problem>) -> Repairs {
    match problem.into() {
        Problem::Obstacle(obstacle) => for_obstacle(obstacle),
        Problem::FailedUpdate(reaction) => for_failed_update(reaction),
        Problem::FailedUpdateWithoutRollback => row(&[], "repair-without-rollback"),
        Problem::FinishedInUpdate(Role::Periodic(_)) => row(&[], "repair-periodic-update"),
        Problem::FinishedInUpdate(_) => row(&[], "repair-as-job"),
        Problem::StrandedTask => freeing_row(&[restarts::FORCE_UPDATE], "repair-stranded-task"),
        Problem::Anomaly(problem) => for_anomaly(problem),
        Problem::Eviction => row(&[cluster::LONGER_HEARTBEAT], "repair-eviction"),
        Problem::Drain => row(&[placement::MOVE_BEFORE_DRAIN], "repair-drain"),
        Problem::Host(problem) => for_host(problem),
        Problem::MissingNode => row(&[cluster::ACTIVATE_NODE], "repair-missing-node"),
        Problem::QuorumGone => row(MANAGERS, "repair-quorum-gone"),
        Problem::SwarmGone => row(&[], "repair-swarm-gone"),
        Problem::QuorumGap => freeing_row(MANAGERS, "repair-quorum-gap"),
        Problem::Replacement => {
            only_rules(&[updates::START_FIRST, updates::ONE_AT_A_TIME, programs::HEALTH_CHECK])
        }
        Problem::Deadlock => row(&[], "repair-deadlock"),
        Problem::DeadlockOfChecks => row(&[], "repair-deadlock-of-checks"),
        Problem::Gathered => row(&[], "repair-gathered"),
        Problem::LongStep(ObstacleKind::OldTaskStopping) => {
            row(&[programs::SHORTER_GRACE_PERIOD], "repair-long-stop")
        }
        Problem::LongStep(ObstacleKind::Pull) => row(&[], "repair-long-pull"),
        Problem::LongStep(ObstacleKind::HealthCheck) => row(&[], "repair-long-check"),
        Problem::LongStep(_) => only_rules(&[]),
        Problem::DataLeftBehind => row(&[], "repair-data-left"),
        Problem::DataNotMounted => row(&[], "repair-data-mount"),
        Problem::DataInOtherFolder => row(&[], "repair-data-folder"),
        Problem::DataOfOtherVersion => row(&[], "repair-unreadable-data"),
        Problem::MissingVariable => row(&[], "repair-first-start"),
        Problem::ExpiredToken => row(&[], "repair-token"),
        Problem::DataDestroyed => row(&[], "repair-data-destroyed"),
    }
}

fn for_obstacle(obstacle: Obstacle) -> Repairs {
    match obstacle {
        Obstacle::Undetected { .. } => only_rules(&[cluster::DEFAULT_HEARTBEAT]),
        Obstacle::NoLeader => row(&[], "repair-no-leader"),
        Obstacle::NoQuorum { reachable: 0, .. } => row(MANAGERS, "repair-no-manager"),
        Obstacle::NoQuorum { .. } => row(MANAGERS, "repair-no-quorum"),
        Obstacle::NoSession { .. } => row(&[], "repair-no-session"),
        Obstacle::NodeUnavailable { .. } => row(&[cluster::ACTIVATE_NODE], "repair-node-unavailable"),
        Obstacle::StrandedJob { .. } => row(&[restarts::RUN_JOB_AGAIN], "repair-stranded-job"),
        Obstacle::RestartsGivenUp(_) => {
            row(&[restarts::RESTART_ALWAYS, restarts::UNLIMITED_RESTARTS], "repair-restarts")
        }
        Obstacle::OldTaskStopping => only_rules(&[programs::SHORTER_GRACE_PERIOD]),
        Obstacle::RestartDelay => only_rules(&[restarts::SHORTER_RESTART_DELAY]),
        Obstacle::NoAddress => row(&[network::LARGER_SUBNET], "repair-no-address"),
        Obstacle::NoSuitableNode(refusal) => for_filter(refusal.filter),
        Obstacle::NeededService { reason, reaction, .. } => for_need(reason, reaction),
        Obstacle::PullFails => row(&[programs::REGISTRY_AUTH], "repair-pull"),
        Obstacle::Rejected(rejection) => for_rejection(rejection),
        Obstacle::Exits { code: 0 } => row(&[], "repair-completes"),
        Obstacle::Exits { .. } => row(&[], "repair-exits"),
        Obstacle::Unhealthy { was_healthy: true, .. } => row(&[], "repair-turns-unhealthy"),
        Obstacle::Unhealthy { was_listening: true, .. } => row(&[programs::START_PERIOD], "repair-check"),
        Obstacle::Unhealthy { .. } => row(&[programs::START_PERIOD], "repair-slow-start"),
        Obstacle::OutOfMemory { scope: OomScope::Host, .. } => {
            row(&[placement::RESERVE_MEMORY], "repair-host-memory")
        }
        Obstacle::OutOfMemory { .. } => row(&[replicas::HIGHER_MEMORY_LIMIT], "repair-memory-limit"),
        Obstacle::UnusableData { is_locked: true } => row(&[updates::STOP_FIRST], "repair-locked-data"),
        Obstacle::UnusableData { is_locked: false } => row(&[], "repair-unusable-data"),
        Obstacle::Hangs => only_rules(&[programs::HEALTH_CHECK, programs::QUICKER_CHECK]),
        Obstacle::NoTask
        | Obstacle::Scheduling
        | Obstacle::NetworkJoin
        | Obstacle::Pull
        | Obstacle::Start
        | Obstacle::NotListening
        | Obstacle::HealthCheck
        | Obstacle::UpdateDelay
        | Obstacle::UpdateMonitor => only_rules(&[]),
    }
}

fn for_anomaly(problem: AnomalyProblem) -> Repairs {
    match problem {
        AnomalyProblem::SingleReplicaTwice => row(&[placement::PIN_TO_NODE], "repair-single-twice"),
        AnomalyProblem::ReplicaTwice => row(&[], "repair-twice"),
        AnomalyProblem::SlowStop => row(&[], "repair-slow-stop"),
        AnomalyProblem::SurplusTask => freeing_row(&[restarts::FORCE_UPDATE], "repair-surplus"),
        AnomalyProblem::UnmanagedContainer => row(&[], "repair-unmanaged"),
        AnomalyProblem::ShortGracePeriod => row(&[programs::STOP_GRACE_PERIOD], "repair-grace-period"),
        AnomalyProblem::OldGracePeriod => row(&[], "repair-old-grace-period"),
        AnomalyProblem::IgnoredSignal => row(&[], "repair-stop-signal"),
        AnomalyProblem::RepeatedWork => row(&[], "repair-repeated-work"),
        AnomalyProblem::UnfinishedWork => row(&[restarts::RESTART_ON_FAILURE], "repair-unfinished-work"),
        AnomalyProblem::UnstartedWork => row(&[], "repair-unstarted-work"),
        AnomalyProblem::FailedWork => row(&[], "repair-failed-work"),
        AnomalyProblem::ExitedServer => row(&[restarts::RESTART_ALWAYS], "repair-restarts"),
        AnomalyProblem::WaitingClient => row(&[], "repair-waiting-client"),
        AnomalyProblem::WaitingForPeriodic => row(&[], "repair-detach"),
        AnomalyProblem::UndoneScaling => row(&[replicas::SCALED_REPLICAS], "repair-scaling"),
        AnomalyProblem::UndoneStart => row(&[replicas::SCALED_REPLICAS], "repair-scaling-from-zero"),
        AnomalyProblem::IdleReplicas => row(&[], "repair-idle-replicas"),
        AnomalyProblem::SharedName => row(&[], "repair-shared-name"),
    }
}

fn for_filter(filter: PlacementFilter) -> Repairs {
    match filter {
        PlacementFilter::Constraints => row(
            &[placement::CORRECT_CONSTRAINT, cluster::LABEL_NODE, placement::REMOVE_CONSTRAINT],
            "repair-constraints",
        ),
        PlacementFilter::Platform => row(&[], "repair-platform"),
        PlacementFilter::Plugins => freeing_row(&[], "repair-plugins"),
        PlacementFilter::Ready => {
            row(&[cluster::ACTIVATE_NODE, placement::REMOVE_CONSTRAINT], "repair-no-ready-node")
        }
        PlacementFilter::Volumes => row(&[], "repair-volumes"),
        PlacementFilter::Resources => freeing_row(
            &[updates::STOP_FIRST, replicas::SMALLER_RESERVATION, replicas::SMALLER_CPU_RESERVATION],
            "repair-resources",
        ),
        PlacementFilter::HostPorts => {
            freeing_row(&[updates::STOP_FIRST, network::INGRESS_MODE], "repair-host-ports")
        }
        PlacementFilter::MaxReplicas => {
            freeing_row(&[updates::STOP_FIRST, placement::MORE_PER_NODE], "repair-max-replicas")
        }
        PlacementFilter::Policy => freeing_row(&[], "repair-policy"),
    }
}

fn for_need(reason: Absence, reaction: NeedReaction) -> Repairs {
    match (reason, reaction) {
        (Absence::NoService, _) => row(&[], "repair-need-name"),
        (Absence::NoSharedNetwork, _) => row(&[network::NETWORK_OF_PROVIDER], "repair-need-network"),
        (Absence::WrongPort, _) => row(&[], "repair-need-port"),
        (Absence::Unreachable | Absence::NotAnnounced, _) => row(FIREWALL, "repair-need-path"),
        (_, NeedReaction::FailsCheck) => row(&[], "repair-need-check"),
        (_, NeedReaction::Waits) => row(&[], "repair-need-provider"),
        (_, _) => row(&[], "repair-need-retry"),
    }
}

fn for_rejection(rejection: Rejection) -> Repairs {
    let message = match rejection {
        Rejection::DiskFull => "repair-full-disk",
        Rejection::Limits => "repair-limits",
        Rejection::Mount => "repair-mount",
        Rejection::MissingFile => "repair-missing-file",
        Rejection::Networks => "repair-networks",
        Rejection::PortTaken => "repair-port-taken",
        Rejection::Command => "repair-command",
        Rejection::Imported => "repair-imported",
    };
    row(&[], message)
}

fn for_failed_update(reaction: UpdateReaction) -> Repairs {
    match reaction {
        UpdateReaction::AfterMonitor { .. } | UpdateReaction::NotCounted => {
            row(&[updates::LONGER_MONITOR, updates::ROLL_BACK_ON_FAILURE], "repair-late-failure")
        }
        UpdateReaction::Ignored => {
            row(&[updates::ROLL_BACK_ON_FAILURE, updates::LONGER_MONITOR], "repair-failed-update")
        }
        UpdateReaction::Acted => row(&[updates::ROLL_BACK_ON_FAILURE], "repair-failed-update"),
        UpdateReaction::Tolerated => {
            row(&[updates::TOLERATE_NO_FAILURE, updates::ROLL_BACK_ON_FAILURE], "repair-failed-update")
        }
        UpdateReaction::NewLeader => row(&[], "repair-failed-update"),
    }
}

const MANAGERS: &[Rule] = &[cluster::DEMOTE_DEAD_MANAGERS, cluster::MORE_MANAGERS];
const FIREWALL: &[Rule] = &[
    network::OPEN_ALL_PORTS,
    network::OPEN_MANAGEMENT_PORT,
    network::OPEN_GOSSIP_PORT,
    network::OPEN_DATA_PORT,
    network::OPEN_OWN_DATA_PORT,
    network::OPEN_ESP,
];

fn for_host(problem: HostProblem) -> Repairs {
    match problem {
        HostProblem::ClosedPort => row(FIREWALL, "repair-firewall"),
        HostProblem::Network => only_rules(&[]),
        HostProblem::NewAddress => row(&[], "repair-new-address"),
        HostProblem::NewAddressesOfManagers => row(&[], "repair-new-addresses-of-managers"),
        HostProblem::ManagersMoved => row(&[], "repair-managers-moved"),
        HostProblem::FullDisk => row(&[], "repair-full-disk"),
        HostProblem::SlowDisk => row(&[], "repair-slow-disk"),
        HostProblem::Locked => row(&[], "repair-locked"),
        HostProblem::ExpiredCertificate => row(&[], "repair-certificate"),
        HostProblem::DamagedLog => row(&[], "repair-damaged-log"),
        HostProblem::ListenAddress => row(&[], "repair-listen-address"),
        HostProblem::LostDisk => row(&[], "repair-rejoin"),
    }
}

fn row(rules: &'static [Rule], message: &'static str) -> Repairs {
    Repairs { rules, manual: Some(ManualRepair { message, frees_tasks: false }) }
}

/// A row whose sentence lets tasks start on further nodes.
fn freeing_row(rules: &'static [Rule], message: &'static str) -> Repairs {
    Repairs { rules, manual: Some(ManualRepair { message, frees_tasks: true }) }
}

fn only_rules(rules: &'static [Rule]) -> Repairs {
    Repairs { rules, manual: None }
}

impl From<Obstacle> for Problem {
    fn from(obstacle: Obstacle) -> Self {
        Problem::Obstacle(obstacle)
    }
}

impl From<UpdateReaction> for Problem {
    fn from(reaction: UpdateReaction) -> Self {
        Problem::FailedUpdate(reaction)
    }
}

impl HostProblem {
    /// None if the host only has to be started, has left, or has an unknown error.
    pub(crate) fn of_absence(reason: AbsenceReason) -> Option<Self> {
        Some(match reason {
            AbsenceReason::Down | AbsenceReason::Left | AbsenceReason::Failed(None) => return None,
            AbsenceReason::LostDisk => Self::LostDisk,
            AbsenceReason::NewAddress => Self::NewAddress,
            AbsenceReason::ManagersMoved => Self::ManagersMoved,
            AbsenceReason::Failed(Some(StartFailure::Locked)) => Self::Locked,
            AbsenceReason::Failed(Some(StartFailure::ExpiredCertificate)) => Self::ExpiredCertificate,
            AbsenceReason::Failed(Some(StartFailure::DamagedLog)) => Self::DamagedLog,
            AbsenceReason::Failed(Some(StartFailure::FullDisk)) => Self::FullDisk,
            AbsenceReason::Failed(Some(StartFailure::ListenAddress)) => Self::ListenAddress,
        })
    }

    /// The state in which a fault leaves its hosts. None if they only have to be started again.
    #[must_use]
    #[expect(clippy::wildcard_enum_match_arm, reason = "other faults leave no such state")]
    pub fn of_fault(fault: &Fault) -> Option<Self> {
        match fault {
            Fault::Block { port, .. } => {
                (*port == sim_core::model::SwarmPort::Management).then_some(Self::ClosedPort)
            }
            Fault::Cut { .. } | Fault::Slow { .. } | Fault::Loss { .. } => Some(Self::Network),
            Fault::Readdress { .. } => Some(Self::NewAddress),
            Fault::DiskFull { .. } => Some(Self::FullDisk),
            Fault::SlowDisk { .. } => Some(Self::SlowDisk),
            _ => None,
        }
    }
}
