//! Faults whose target is the manager that leads when they happen.
//!
//! They are read with a placeholder for it. A first run of the scenario finds out which host that is, so the timeline names hosts
//! like any other, and a run without one of its entries leaves the others as they are.
use std::sync::Arc;

use sim_core::internal::FaultKind;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, Place, Setup};
use sim_core::{Keep, Simulation};

use super::Outage;
use crate::Cluster;

/// Stands for the leader in a fault.
pub(crate) const LEADER: HostId = HostId(u32::MAX - 1);

/// True if one of the faults has the placeholder.
pub(crate) fn is_target(faults: &[FaultKind]) -> bool {
    let in_links = |(from, to, _): &(Place, Place, bool)| [*from, *to].contains(&Place::Host(LEADER));
    faults.iter().any(|fault| fault.hosts().contains(&LEADER) || fault.links().iter().any(in_links))
}

/// The faults with a host in place of the placeholder. Links of that host to itself are left out.
pub(crate) fn aimed_at(faults: &[FaultKind], leader: HostId) -> Vec<FaultKind> {
    faults.iter().filter_map(|fault| fault.replacing_host(LEADER, leader)).collect()
}

/// Runs a set-up, and aims each of the outages at the leader of its time. They must be in order of time. One that finds no
/// leader has no faults afterwards.
pub(super) fn aim(outages: &mut [Outage], setup: &Setup, seed: u64) {
    const INSTANT: SimDuration = SimDuration::from_nanos(1);
    let mut cluster = Cluster::around(Simulation::new(Arc::new(setup.clone()), seed), Keep::Nothing);
    cluster.allow_fast_forward();
    for outage in outages {
        let just_before = SimTime::ZERO + outage.at.since(SimTime::ZERO).saturating_sub(INSTANT);
        if just_before > cluster.now() {
            cluster.run_for(just_before.since(cluster.now()));
        }
        let leader = cluster.simulation().view().leader();
        outage.faults = leader.map(|leader| aimed_at(&outage.faults, leader)).unwrap_or_default().into();
        cluster.schedule_faults(outage.at.since(cluster.now()), outage.faults.to_vec(), outage.lasts);
    }
}
