//! After a quiet period, every node knows exactly the backends that accept connections (spec networking 11, I5).

use super::Invariant;
use crate::cluster::{Host, Power, SimulatedCluster};
use crate::gossip::PeerId;
use crate::kernel::SortedSet;
use crate::mesh::KnownBackend;
use crate::model::{BackendEvent, Fact, FactRecord, HostId, NetworkId, TaskId};
use crate::protocol::LogId;

/// Sweeps after the last change of hosts, links or gossip processes. A node that was briefly gone has its
/// records back after 64 s in the worst case (spec networking 8.4).
const HEALTHY: u32 = 120;
/// Sweeps after the last change of a record or of a network's members. A node that missed a join learns of it
/// with the next full exchange, and gets the records with the next comparison, 30 s each (spec networking
/// 8.2, 8.4).
const SPREAD: u32 = 75;
/// Sweeps between two checks.
const PERIOD: u32 = 5;

/// Backends that accept connections, by network.
type Enabled = SortedSet<(NetworkId, TaskId)>;

/// Compares the backends that nodes know with the real ones.
#[derive(Clone, Debug, Default)]
pub(super) struct KnownBackends {
    /// Power state and gossip process of each host.
    powers: Vec<(Power, Option<PeerId>)>,
    healthy_for: u32,
    truth: Enabled,
    /// The networks that each host has joined.
    joined: SortedSet<(HostId, NetworkId)>,
    unchanged_for: u32,
    /// The log of the first swarm.
    first_log_id: Option<LogId>,
    /// True once there was a swarm with another log. A manager that continued alone also starts its gossip
    /// alone. Only nodes that knew it as a manager when their own gossip started can find it.
    has_split: bool,
}

impl Invariant for KnownBackends {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        // A backend can come and go between two sweeps.
        if let Fact::Backends { event: BackendEvent::Added, .. } = &record.fact {
            self.unchanged_for = 0;
        }
        Ok(())
    }

    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        let power = |(id, host): (HostId, &Host)| (host.power, cluster.gossip_process(id));
        let powers: Vec<_> = cluster.hosts.iter().map(power).collect();
        for (_, manager) in cluster.managers() {
            let first = *self.first_log_id.get_or_insert(manager.log_id());
            self.has_split |= manager.log_id() != first;
        }
        let is_healthy = powers == self.powers
            && cluster.net.are_smooth()
            && cluster.hosts.values().all(|host| host.frozen.is_none())
            && is_one_swarm(cluster)
            && (!self.has_split || know_each_other(cluster));
        self.healthy_for = if is_healthy { self.healthy_for + 1 } else { 0 };
        self.powers = powers;
        if self.healthy_for < HEALTHY - SPREAD {
            // What changes now has spread before the next check.
            self.unchanged_for = 0;
            return Ok(());
        }
        let (truth, joined) = (enabled(cluster), joined(cluster));
        let is_unchanged = truth == self.truth && joined == self.joined;
        self.unchanged_for = if is_unchanged { self.unchanged_for + 1 } else { 0 };
        (self.truth, self.joined) = (truth, joined);
        let is_due = self.unchanged_for.is_multiple_of(PERIOD);
        if self.healthy_for < HEALTHY || self.unchanged_for < SPREAD || !is_due {
            return Ok(());
        }
        let given_up = given_up(cluster);
        // The others send no news to a node that has declared itself gone.
        running(cluster)
            .filter(|(id, _)| !cluster.has_given_itself_up(*id))
            .try_for_each(|(id, _)| self.compare(cluster, id, &given_up))
    }
}

impl KnownBackends {
    fn compare(
        &self,
        cluster: &SimulatedCluster,
        id: HostId,
        given_up: &SortedSet<TaskId>,
    ) -> Result<(), String> {
        let mesh = &cluster.hosts.get(id).expect("the host runs").mesh;
        for network in mesh.joined() {
            let enabled = || mesh.backends(network).filter(|backend| !backend.disabled);
            let known: SortedSet<TaskId> = enabled().map(|backend| backend.task).collect();
            let all = (network, TaskId(0))..=(network, TaskId(u32::MAX));
            let right: SortedSet<TaskId> = self.truth.range(all).map(|(_, task)| *task).collect();
            let missed = right.difference(&known).any(|task| !given_up.contains(task));
            let is_stale = |backend: KnownBackend| {
                !right.contains(&backend.task) && !cluster.has_given_itself_up(backend.host)
            };
            if missed || enabled().any(is_stale) {
                return Err(format!(
                    "{id:?} knows {known:?} on {network:?}, but {right:?} accept connections"
                ));
            }
        }
        Ok(())
    }
}

/// Tasks of nodes that consider themselves gone and have given up their own records. Such a node neither
/// announces nor withdraws these records again: peers that already have them keep them for good, and the node
/// itself never has them (spec networking 8.4).
fn given_up(cluster: &SimulatedCluster) -> SortedSet<TaskId> {
    let nodes = running(cluster).filter(|(id, _)| cluster.has_given_itself_up(*id));
    nodes.flat_map(|(_, host)| host.mesh.own_records()).map(|record| record.id.task).collect()
}

/// Backends that accept connections, according to the nodes that own them.
fn enabled(cluster: &SimulatedCluster) -> Enabled {
    let records = running(cluster).flat_map(|(_, host)| host.mesh.own_records());
    let enabled = records.filter(|record| !record.disabled && record.service.is_some());
    enabled.map(|record| (record.id.network, record.id.task)).collect()
}

fn joined(cluster: &SimulatedCluster) -> SortedSet<(HostId, NetworkId)> {
    running(cluster).flat_map(|(id, host)| host.mesh.joined().map(move |network| (id, network))).collect()
}

fn running(cluster: &SimulatedCluster) -> impl Iterator<Item = (HostId, &Host)> {
    cluster.hosts.iter().filter(|(_, host)| host.power == Power::On)
}

/// True if all nodes with networks know each other by gossip.
fn know_each_other(cluster: &SimulatedCluster) -> bool {
    let nodes = || running(cluster).filter(|(_, host)| host.mesh.joined().next().is_some()).map(|(id, _)| id);
    nodes().all(|id| nodes().all(|other| id == other || cluster.knows_by_gossip(id, other)))
}

/// True if all managers have the same log. Nodes of two swarms know nothing of each other.
fn is_one_swarm(cluster: &SimulatedCluster) -> bool {
    let mut log_ids = cluster.managers().map(|(_, manager)| manager.log_id());
    let first = log_ids.next();
    log_ids.all(|log_id| Some(log_id) == first)
}
