//! What is behind a [`Cluster`](crate::Cluster): the event loop, the managers' store, and what a run records.
pub use sim_core::bench::{ManagerStatus, NodeListing, ServiceListing};
pub use sim_core::kernel::sorted::SetIter;
pub use sim_core::kernel::trace::{LogPlace, Record};
pub use sim_core::kernel::{Ppm, SortedSet};
pub use sim_core::metrics::{
    Label, METRICS, Measurement, MetricKind, Names, NodeEntry, ObjectIndex, ServiceEntry, TaskCounts,
    TaskEntry, keys,
};
pub use sim_core::run::HostState;
pub use sim_core::traffic::{Counts, Tally};
pub use sim_core::{
    DataNote, Keep, RaftMember, Recording, ReplicaData, Simulation, SlotWaits, Store, UpdatePhase,
    UpdateWaits, View, Violation, Volumes,
};
