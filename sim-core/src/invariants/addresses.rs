//! No address and no port of the routing mesh has two holders, and no task gets past NEW without its
//! addresses (spec networking 11, I1 to I3).
//!
//! There is one exception, as in SwarmKit: a service whose allocation has failed still lists the virtual IPs that the
//! allocator has released (decisions: addresses of a service that cannot be allocated).
use std::net::Ipv4Addr;

use super::Invariant;
use crate::cluster::SimulatedCluster;
use crate::kernel::SortedSet;
use crate::model::{EndpointMode, NetworkAttachment, NetworkId, PublishMode, Service, ServiceId, TaskState};
use crate::store::Store;

/// Checks stores in sweeps. Managers with equal chains have equal stores, and a store that has not changed
/// since the last sweep is still in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Addresses {
    /// Chains of the stores that were in order when one had last changed.
    in_order: SortedSet<u64>,
    /// The virtual IPs that were given away while their service waited for its allocation. A rollback keeps them.
    released: ReleasedAddresses,
}

type ReleasedAddresses = SortedSet<(ServiceId, NetworkId, u32)>;

impl Invariant for Addresses {
    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        if cluster.managers().all(|(_, manager)| self.in_order.contains(&manager.store().chain())) {
            return Ok(());
        }
        let mut in_order = SortedSet::new();
        for store in cluster.managers().map(|(_, manager)| manager.store()) {
            if in_order.insert(store.chain()) && !self.in_order.contains(&store.chain()) {
                check(store, &mut self.released)?;
            }
        }
        self.in_order = in_order;
        Ok(())
    }
}

/// True if the spec of a service asks for a virtual IP that it does not have.
fn lacks_virtual_ip(service: &Service, store: &Store) -> bool {
    let given = || service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
    let lacks = |network: NetworkId| given().all(|entry| entry.network != network);
    let is_round_robin =
        service.spec.endpoint.as_ref().is_some_and(|spec| spec.mode == EndpointMode::DnsRoundRobin);
    let lacks_ingress = || store.networks().any(|network| network.spec.ingress && lacks(network.id));
    !is_round_robin
        && (service.spec.task.networks.iter().any(|request| lacks(request.network))
            || service.spec.publishes_ingress_port() && lacks_ingress())
}

/// The virtual IPs that the store lists for a service.
fn virtual_ips(service: &Service) -> impl Iterator<Item = (NetworkId, Ipv4Addr)> {
    let entries = service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
    entries.filter_map(|entry| Some((entry.network, entry.address?)))
}

fn check(store: &Store, released: &mut ReleasedAddresses) -> Result<(), String> {
    let alive = || store.tasks().filter(|task| !task.status.state.is_terminal());
    let of_tasks = alive().flat_map(|task| &task.networks);
    let of_nodes = store.nodes().flat_map(|node| &node.attachments);
    let attached = of_tasks
        .chain(of_nodes)
        .flat_map(|attachment| attachment.addresses.iter().map(|address| (attachment.network.id, *address)));
    let endpoints = || store.services().filter_map(|service| service.endpoint.as_ref());
    let of_services = store.services().flat_map(|service| virtual_ips(service));
    let gateways = store.networks().flat_map(|network| {
        network.allocated.iter().flatten().map(|allocated| (network.id, allocated.gateway))
    });
    let held = attached.chain(of_services).chain(gateways);
    let mut held: Vec<_> = held.map(|(network, address)| (network, address.to_bits())).collect();
    held.sort_unstable();
    for holders in held.chunk_by(|left, right| left == right).filter(|holders| holders.len() > 1) {
        let (network, bits) = holders[0];
        let address = Ipv4Addr::from_bits(bits);
        let mut former_holders = 0;
        for service in store.services() {
            let entry = (service.id, network, bits);
            if virtual_ips(service).any(|listed| listed == (network, address))
                && (released.contains(&entry) || lacks_virtual_ip(service, store))
            {
                released.insert(entry);
                former_holders += 1;
            }
        }
        if holders.len() > former_holders + 1 {
            return Err(format!("{address} is held twice on {network:?}"));
        }
    }
    let mut ports = SortedSet::new();
    for port in endpoints().flat_map(|endpoint| &endpoint.ports) {
        let mesh = port.publish_mode == PublishMode::Ingress;
        if mesh && !ports.insert((port.protocol, port.published_port)) {
            return Err(format!("port {} is held twice", port.published_port));
        }
    }
    let beyond_new = alive().filter(|task| task.status.state >= TaskState::Pending);
    for task in beyond_new {
        let lacks = |attachment: &&NetworkAttachment| {
            attachment.network.is_overlay() && attachment.addresses.is_empty()
        };
        if let Some(attachment) = task.networks.iter().find(lacks) {
            return Err(format!("{:?} has no address on {:?}", task.id, attachment.network.id));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::kernel::SimTime;
    use crate::model::{FactId, Network, NetworkId, NetworkSpec, Task, TaskId, TaskSpec};
    use crate::store::{Ids, Transaction};

    /// Checks a store with two tasks in these states and with these addresses on one network.
    fn judged(first: (TaskState, Option<u8>), second: (TaskState, Option<u8>)) -> Result<(), String> {
        let (mut store, mut ids) = (Store::default(), Ids::default());
        let mut transaction = Transaction::new(&mut store, &mut ids, SimTime::ZERO, 1, FactId(0));
        let network = Arc::new(Network::new(NetworkId(0), NetworkSpec::default()));
        for (number, (state, address)) in [first, second].into_iter().enumerate() {
            let id = TaskId(u32::try_from(number).expect("two tasks"));
            let mut task = Task::new(id, Arc::new(TaskSpec::default()), SimTime::ZERO);
            task.status.state = state;
            task.networks.push(NetworkAttachment {
                addresses: address.map(|last| [10, 0, 0, last].into()).into_iter().collect(),
                ..NetworkAttachment::to(Arc::clone(&network))
            });
            transaction.create_task(task).expect("the ids differ");
        }
        check(transaction.store(), &mut SortedSet::new())
    }

    #[test]
    fn an_address_that_two_living_tasks_have_is_noticed() {
        let running = TaskState::Running;
        assert_eq!(judged((running, Some(2)), (running, Some(3))), Ok(()));
        assert_eq!(judged((TaskState::Failed, Some(2)), (running, Some(2))), Ok(()));
        assert!(judged((running, Some(2)), (running, Some(2))).is_err());
    }

    #[test]
    fn a_task_that_goes_on_without_an_address_is_noticed() {
        assert_eq!(judged((TaskState::New, None), (TaskState::Failed, None)), Ok(()));
        assert!(judged((TaskState::Pending, None), (TaskState::New, None)).is_err());
    }
}
