//! Utilization and fragmentation at the end of a run: how much is reserved, and how large a task could still be placed.
use sim_core::kernel::Ratio;
use sim_core::metrics::time_series::NodeSample;
use sim_core::model::{Task, TaskState};

use crate::Run;
use crate::analysis::available_nodes::obstacle;

/// The reservations on the nodes that can take tasks.
#[derive(Default)]
pub(crate) struct Reservations {
    pub(crate) nano_cpus: Resource,
    pub(crate) memory_bytes: Resource,
    pub(crate) nodes: u64,
    pub(crate) nodes_in_use: u64,
    pub(crate) pending_tasks: u64,
}

/// CPU or memory, over all nodes.
#[derive(Default)]
pub(crate) struct Resource {
    pub(crate) capacity: u64,
    pub(crate) reserved: u64,
    /// The most that is free on one node.
    pub(crate) largest_free: u64,
}

impl Reservations {
    /// `None` if no task has or waits for a reservation at the end, or without time series.
    pub(crate) fn of(run: &Run<'_>) -> Option<Self> {
        let series = run.recording.series()?;
        if !run.view.store()?.tasks().any(|task| reserves(task)) {
            return None;
        }
        let pending_tasks = run.recording.census.services().map(|(_, service)| service.counts.pending).sum();
        let mut sum = Reservations { pending_tasks, ..Reservations::default() };
        for node in run.view.setup().hosts.ids().filter_map(|host| series.node(host).last()) {
            if obstacle(&node).is_none() {
                sum.add(&node);
            }
        }
        Some(sum)
    }

    fn add(&mut self, node: &NodeSample) {
        self.nano_cpus.add(node.nano_cpus, node.reserved_nano_cpus);
        self.memory_bytes.add(node.memory_bytes, node.reserved_memory_bytes);
        self.nodes += 1;
        self.nodes_in_use +=
            u64::from(node.tasks_listed > 0 || node.reserved_nano_cpus > 0 || node.reserved_memory_bytes > 0);
    }
}

impl Resource {
    fn add(&mut self, capacity: u64, reserved: u64) {
        self.capacity = self.capacity.saturating_add(capacity);
        self.reserved = self.reserved.saturating_add(reserved);
        self.largest_free = self.largest_free.max(capacity.saturating_sub(reserved));
    }

    pub(crate) fn share(&self) -> Ratio {
        Ratio::of(self.reserved, self.capacity).unwrap_or_default()
    }
}

/// True if a task has not ended, and asks for CPU or memory.
fn reserves(task: &Task) -> bool {
    let reservations = task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
    task.status.state <= TaskState::Running
        && reservations.is_some_and(|amounts| amounts.nano_cpus > 0 || amounts.memory_bytes > 0)
}
