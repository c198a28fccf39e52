//! What a poll can see: the services and tasks that the managers list, and the names that the proxy can resolve.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::Destination;
use crate::model::{
    FactId, HostId, Labels, Network, NetworkId, ProxyProblem, ServiceId, ServiceSpec, Task, TaskId, TaskState,
};
use crate::store::Store;

/// The surroundings of a proxy at one poll.
pub(crate) struct Surroundings<'a> {
    /// Empty for a proxy that only looks up names.
    pub(crate) services: &'a [ListedService],
    /// True if the proxy is attached to a network.
    pub(crate) is_attached: &'a dyn Fn(NetworkId) -> bool,
    /// Looks a name up.
    pub(crate) resolve: &'a dyn Fn(&str) -> Resolved,
}

/// The addresses of a name, and the service that has them.
pub(crate) type Resolved = (Vec<Destination>, Option<Owner>);

/// The service of the swarm that a route leads to.
#[derive(Clone, Debug)]
pub(crate) struct Owner {
    pub(crate) id: ServiceId,
    pub(crate) spec: Arc<ServiceSpec>,
    /// The last change of its spec.
    pub(crate) changed_by: FactId,
}

/// A service, as the API lists it.
#[derive(Clone, Debug)]
pub(crate) struct ListedService {
    pub(crate) owner: Owner,
    pub(crate) virtual_ips: Vec<Address>,
    pub(crate) tasks: Vec<ListedTask>,
}

/// A task that has a node.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ListedTask {
    pub(crate) id: TaskId,
    pub(crate) host: HostId,
    pub(crate) state: TaskState,
    pub(crate) desired_state: TaskState,
    pub(crate) addresses: Vec<Address>,
}

/// An address on a network.
#[derive(Clone, Debug)]
pub(crate) struct Address {
    pub(crate) network: Arc<Network>,
    pub(crate) address: Ipv4Addr,
}

impl Surroundings<'_> {
    /// True if the proxy can open connections on the network of an address. The ingress network only carries those to
    /// published ports.
    pub(super) fn can_use(&self, address: &Address) -> bool {
        !address.network.spec.ingress && (self.is_attached)(address.network.id)
    }

    /// Where connections to an address go: to a task, or else through a virtual IP.
    pub(super) fn destination(&self, address: &Address, task: Option<&ListedTask>) -> Destination {
        let (network, task) = (address.network.id, task.map(|task| (task.id, task.host)));
        match task {
            _ if !self.can_use(address) => {
                Destination::Elsewhere { task, network, problem: ProxyProblem::OtherNetwork }
            }
            Some((task, host)) => Destination::Task { task, host, network, address: address.address },
            None => Destination::VirtualIp { network, address: address.address },
        }
    }
}

impl ListedService {
    pub(super) fn name(&self) -> &str {
        &self.owner.spec.annotations.name
    }

    pub(super) fn labels(&self) -> &Labels {
        &self.owner.spec.annotations.labels
    }

    pub(super) fn container_labels(&self) -> &Labels {
        &self.owner.spec.task.container.labels
    }

    /// The tasks that should run and do run. Only these get requests.
    pub(super) fn running_tasks(&self) -> impl Iterator<Item = &ListedTask> {
        let runs = |task: &&ListedTask| [task.state, task.desired_state] == [TaskState::Running; 2];
        self.tasks.iter().filter(runs)
    }
}

/// All services of a store. `changed_by` knows the last change of each.
pub(crate) fn catalog(store: &Store, changed_by: &dyn Fn(ServiceId) -> FactId) -> Vec<ListedService> {
    let mut services = Vec::new();
    for service in store.services() {
        let virtual_ips = service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
        let virtual_ips = virtual_ips.filter_map(|ip| {
            Some(Address { network: Arc::clone(store.network(ip.network)?), address: ip.address? })
        });
        let tasks = store.tasks_of_service(service.id).filter_map(|task| listed_task(task, store));
        let (id, spec) = (service.id, Arc::clone(&service.spec));
        services.push(ListedService {
            owner: Owner { id, spec, changed_by: changed_by(id) },
            virtual_ips: virtual_ips.collect(),
            tasks: tasks.collect(),
        });
    }
    services
}

fn listed_task(task: &Task, store: &Store) -> Option<ListedTask> {
    let addresses = task.networks.iter().filter_map(|attachment| {
        Some(Address { network: Arc::clone(&attachment.network), address: *attachment.addresses.first()? })
    });
    Some(ListedTask {
        id: task.id,
        host: store.node(task.node?)?.host,
        state: task.status.state,
        desired_state: task.desired_state,
        addresses: addresses.collect(),
    })
}
