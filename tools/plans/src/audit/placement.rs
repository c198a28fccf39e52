//! Other places for the tasks of an assumed cluster.
//!
//! Which service the scheduler puts on the leader only depends on their names, and the loss of the leader costs most. So an audit
//! keeps single tasks off the leader, and then [tries each service there](super::leader).
use scenarios::Cluster;
use scenarios::dump::DumpedTask;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{PublishMode, ServiceMode, ServiceSpec};

use crate::inputs::users::label_proxy;
use crate::trial::eligible_nodes;

/// Knows which nodes can take which tasks. Tasks name their service and their node by name.
#[derive(Clone, Debug)]
pub(super) struct Placer {
    leader: String,
    capacities: SortedMap<String, Amount>,
    demands: SortedMap<String, Demand>,
}

/// Processors in billionths, and memory in bytes.
#[derive(Clone, Copy, Debug, Default)]
struct Amount {
    nano_cpus: i64,
    memory_bytes: i64,
}

/// What each task of a service asks of its node.
#[derive(Clone, Debug)]
struct Demand {
    /// The nodes to which a task may be moved. Empty if its tasks have to stay where the scheduler has put them.
    nodes: Vec<String>,
    reserved: Amount,
    host_ports: Vec<u16>,
    is_proxy: bool,
}

/// The tasks of a cluster, with some of them moved to the leader.
pub(super) struct Placement {
    pub(super) tasks: Vec<DumpedTask>,
    /// The services of these.
    pub(super) moved: SortedSet<String>,
}

impl Placer {
    /// For the services and nodes of a cluster. None if it has no leader.
    pub(super) fn of(cluster: &Cluster) -> Option<Self> {
        let view = cluster.simulation().view();
        let store = cluster.store()?;
        let setup = view.setup();
        let mut capacities = SortedMap::new();
        for host in setup.hosts.values() {
            let amount =
                Amount { nano_cpus: host.resources.nano_cpus, memory_bytes: host.resources.memory_bytes };
            capacities.insert(host.name.clone(), amount);
        }
        let mut demands = SortedMap::new();
        for service in store.services() {
            let eligible = eligible_nodes(service, store, view.seed());
            let nodes = eligible.map(|node| view.host_name(node.host).to_owned()).collect();
            let is_proxy = label_proxy(&service.spec, setup).is_some();
            demands.insert(service.name().to_owned(), Demand::of(&service.spec, nodes, is_proxy));
        }
        Some(Placer { leader: cluster.leader()?.to_owned(), capacities, demands })
    }

    /// Moves each service that has its only task on the leader to the emptiest other node that can take it.
    pub(super) fn move_off_leader(&self, tasks: &mut [DumpedTask]) {
        for index in 0..tasks.len() {
            let service = &tasks[index].service_id;
            let is_alone = || tasks.iter().filter(|task| task.service_id == *service).count() == 1;
            if tasks[index].node_id != self.leader || !is_alone() {
                continue;
            }
            let candidates =
                self.demands[service].nodes.iter().filter(|node| self.fits(service, node, tasks));
            let load = |node: &&String| tasks.iter().filter(|task| task.node_id == **node).count();
            if let Some(node) = candidates.min_by_key(load) {
                tasks[index].node_id.clone_from(node);
            }
        }
    }

    /// The services that the leader may get a task of, and has none of.
    pub(super) fn candidates_for_leader(&self, tasks: &[DumpedTask]) -> SortedSet<String> {
        let mut services: SortedSet<String> = tasks.iter().map(|task| task.service_id.clone()).collect();
        services.retain(|service| {
            let is_eligible =
                self.demands.get(service).is_some_and(|demand| demand.nodes.contains(&self.leader));
            is_eligible
                && self.fits(service, &self.leader, &[])
                && tasks.iter().all(|task| task.service_id != *service || task.node_id != self.leader)
        });
        services
    }

    /// Gives the leader a task of as many of these services as it has room for. A proxy that is lost hides what happens behind it,
    /// so proxies and other services are not moved together.
    pub(super) fn move_to_leader(&self, tasks: &[DumpedTask], services: &SortedSet<String>) -> Placement {
        let mut placement = Placement { tasks: tasks.to_vec(), moved: SortedSet::new() };
        for service in services {
            let is_alike = |other: &String| self.demands[other].is_proxy == self.demands[service].is_proxy;
            if placement.moved.iter().all(is_alike) && self.move_one(service, &mut placement) {
                placement.moved.insert(service.clone());
            }
        }
        placement
    }

    /// Moves a task of a service to the leader. If that is full, other tasks leave it first. False if they cannot make room.
    fn move_one(&self, service: &str, placement: &mut Placement) -> bool {
        let mut tasks = placement.tasks.clone();
        let Some(moving) = tasks.iter().position(|task| task.service_id == service) else { return false };
        tasks[moving].node_id.clear();
        for index in 0..tasks.len() {
            let other = &tasks[index].service_id;
            if tasks[index].node_id != self.leader
                || placement.moved.contains(other)
                || self.fits(service, &self.leader, &tasks)
            {
                continue;
            }
            let mut nodes = self.demands.get(other).into_iter().flat_map(|demand| &demand.nodes);
            if let Some(node) = nodes.find(|node| self.fits(other, node, &tasks)) {
                tasks[index].node_id.clone_from(node);
            }
        }
        if !self.fits(service, &self.leader, &tasks) {
            return false;
        }
        tasks[moving].node_id.clone_from(&self.leader);
        placement.tasks = tasks;
        true
    }

    /// True if a node has no task of a service yet, and has the resources and the ports for one beside its `tasks`.
    fn fits(&self, service: &str, node: &str, tasks: &[DumpedTask]) -> bool {
        let demand = &self.demands[service];
        let mut total = demand.reserved;
        for task in tasks.iter().filter(|task| task.node_id == node) {
            let Some(other) = self.demands.get(&task.service_id) else { continue };
            if task.service_id == service
                || other.host_ports.iter().any(|port| demand.host_ports.contains(port))
            {
                return false;
            }
            total.nano_cpus = total.nano_cpus.saturating_add(other.reserved.nano_cpus);
            total.memory_bytes = total.memory_bytes.saturating_add(other.reserved.memory_bytes);
        }
        let capacity = self.capacities[node];
        total.nano_cpus <= capacity.nano_cpus && total.memory_bytes <= capacity.memory_bytes
    }
}

impl Demand {
    /// The demand of a service whose constraints admit the `eligible` nodes.
    fn of(spec: &ServiceSpec, eligible: Vec<String>, is_proxy: bool) -> Self {
        let reservations = spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
        // Only the scheduler knows which nodes have generic resources to spare.
        let is_movable = matches!(spec.mode, ServiceMode::Replicated { .. })
            && reservations.is_none_or(|reserved| reserved.generic.is_empty());
        let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let host_ports =
            ports.filter(|port| port.publish_mode == PublishMode::Host && port.published_port > 0);
        Demand {
            nodes: if is_movable { eligible } else { Vec::new() },
            reserved: reservations.map_or_else(Amount::default, |reserved| Amount {
                nano_cpus: reserved.nano_cpus,
                memory_bytes: reserved.memory_bytes,
            }),
            host_ports: host_ports.map(|port| port.published_port).collect(),
            is_proxy,
        }
    }
}
