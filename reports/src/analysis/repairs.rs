//! What the search for repairs has found out about a setback.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::FactId;
use sim_core::model::obstacle::ObstacleKind;

use crate::analysis::anomalies::Anomaly;
use crate::analysis::setbacks::{Setback, SetbackKind};

/// Makes a [`Remedy`](crate::Remedy) the repair of an obstacle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RepairNote {
    /// What it repairs.
    pub subject: RepairSubject,
    /// What is known about it.
    pub verdict: RepairVerdict,
    /// True if it also competes with the advice against lost requests.
    pub counts_requests: bool,
}

/// What a repair is for, among all that concerns its service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairSubject {
    /// The recovery with this first fact.
    Recovery(FactId),
    /// The update with this first fact.
    Update(FactId),
    /// The loss of the quorum at this time.
    Quorum(SimTime),
    /// The absence of nodes, with the fact about the first one.
    Nodes(FactId),
    /// The anomaly with this name of its kind, which has begun at this time.
    Anomaly(&'static str, SimTime),
    /// Harm to the data of the service.
    Data,
}

/// Whether a repair was simulated. Texts are given as keys of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum RepairVerdict {
    /// Its trials have shown `effect`. The `caveat` says what they do not show.
    Tested { effect: RepairEffect, caveat: Option<&'static str> },
    /// The `repair` is only a sentence, which has another form if the service `has_data`.
    Untested { repair: ManualRepair, has_data: bool },
}

/// A repair that cannot be simulated. Whoever shows it says that it was not tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ManualRepair {
    /// The key of its message.
    pub message: &'static str,
    /// True if tasks can afterwards start on nodes on which they could not before.
    pub frees_tasks: bool,
}

/// What has become of an obstacle in the trials of a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variant explains its fields")]
pub enum RepairEffect {
    /// Replicas start that never did.
    Starts,
    /// The service ends with all its replicas.
    Recovers,
    /// An update completes that was stuck, paused or rolled back.
    CompletesUpdate,
    /// A failed update is rolled back.
    RollsBack,
    /// The quorum is not lost.
    KeepsQuorum,
    /// No replica is missing.
    KeepsReplicas,
    /// No replica runs on two nodes at once.
    RunsOneCopy,
    /// The second task of a replica is stopped.
    StopsSurplus,
    /// No task is killed at the end of its grace period.
    StopsInTime,
    /// A deployment leaves the number of replicas as it is.
    KeepsScaling,
    /// A program that has exited with code 0 is started again.
    Restarts,
    /// The obstacle does not occur.
    Removes(ObstacleKind),
    /// The obstacle of this `kind` stays, and takes the time `after` instead of `before`.
    Shortens { kind: ObstacleKind, before: SimDuration, after: SimDuration },
}

impl RepairSubject {
    /// The subject of the repairs of an anomaly.
    #[must_use]
    pub fn of_anomaly(anomaly: &Anomaly) -> Self {
        Self::Anomaly(anomaly.kind.name(), anomaly.period.start)
    }

    /// The subject of the repairs of a setback.
    #[must_use]
    pub fn of(setback: &Setback) -> Self {
        match &setback.kind {
            SetbackKind::Replicas(recovery) | SetbackKind::NeedlessRestart(recovery) => {
                Self::Recovery(recovery.fact)
            }
            SetbackKind::Update(update) => Self::Update(update.fact),
            SetbackKind::Quorum => Self::Quorum(setback.period.start),
            SetbackKind::Nodes(absent) => Self::Nodes(absent[0].fact),
        }
    }
}

impl RepairEffect {
    /// False if it only softens the obstacle.
    #[must_use]
    pub fn removes_obstacle(self) -> bool {
        !matches!(self, Self::Shortens { .. })
    }
}
