//! Faults whose target is the manager that leads when they happen, or the host on which a task then runs.
//!
//! They are read with a placeholder for it. A first run of the scenario finds out which host that is, so the timeline names hosts
//! like any other, and a run without one of its entries leaves the others as they are.
use sim_core::Simulation;
use sim_core::model::{Fault, HostId, Place};

/// Stands for the leader in a fault, or for the host of the task that its outage names.
pub const LEADER: HostId = HostId(u32::MAX - 1);

/// True if one of the faults has the placeholder.
pub(crate) fn is_target(faults: &[Fault]) -> bool {
    let in_links = |(from, to, _): &(Place, Place, bool)| [*from, *to].contains(&Place::Host(LEADER));
    faults.iter().any(|fault| fault.hosts().contains(&LEADER) || fault.links().iter().any(in_links))
}

/// The faults with a host in place of the placeholder. Links of that host to itself are left out.
pub(crate) fn aimed_at(faults: &[Fault], leader: HostId) -> Vec<Fault> {
    faults.iter().filter_map(|fault| fault.replacing_host(LEADER, leader)).collect()
}

/// The host for which the placeholder stands now: that of a task, or else the leader.
pub(crate) fn host_in(simulation: &Simulation, task: Option<&str>) -> Option<HostId> {
    task.map_or_else(|| simulation.view().leader(), |task| simulation.host_of_task(task))
}
