//! Repairs that cannot be simulated, and what they are for.
use sim_core::kernel::SimTime;
use sim_core::model::FactId;

use crate::analysis::anomalies::Anomaly;
use crate::analysis::setbacks::{Setback, SetbackKind};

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

/// A repair that cannot be simulated. Whoever shows it says that it was not tested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ManualRepair {
    /// The key of its message.
    pub message: &'static str,
    /// True if tasks can afterwards start on nodes on which they could not before.
    pub frees_tasks: bool,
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
