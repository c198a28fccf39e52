//! The networks of an engine that are in the way of a task's networks (spec control-plane 7.7).
//!
//! An engine keeps the subnets of all its networks in one address space, and their names are unique. The managers know
//! neither its bridges nor the removed networks that its containers still use.
use std::sync::Arc;

use super::endpoints::overlays;
use super::{Executor, ExecutorHost};
use crate::kernel::SortedMap;
use crate::model::initial_state::InitialIngress;
use crate::model::network::{BRIDGE_SUBNET, GATEWAY_SUBNET};
use crate::model::{Network, NetworkAttachment, NetworkId, Subnet, Task, TaskId, TaskState};

/// The removed networks whose name or subnet the swarm has given to a new one, each with a task whose container keeps it
/// on the engine.
#[derive(Clone, Debug, Default)]
pub(super) struct LeftoverNetworks(Vec<(TaskId, Arc<Network>)>);

impl LeftoverNetworks {
    /// True if a network of the task cannot be created because of its subnet. The engine looks at the name first.
    pub(super) fn overlap(&self, task: &Task) -> bool {
        let is_blocked = |wanted: &Network| {
            self.others(wanted).any(|network| share_addresses(network, wanted))
                && !self.have_the_name_of(wanted)
        };
        overlays(task).any(|attachment| is_blocked(&attachment.network))
    }

    /// True if a network of the task cannot be created because of its name. The task does not fail: the agent tries to start
    /// the container again and again.
    pub(super) fn have_a_name_of(&self, task: &Task) -> bool {
        !self.0.is_empty() && overlays(task).any(|attachment| self.have_the_name_of(&attachment.network))
    }

    /// Forgets the networks of tasks without a process.
    pub(super) fn retain(&mut self, has_process: impl Fn(TaskId) -> bool) {
        self.0.retain(|(task, _)| has_process(*task));
    }

    fn have_the_name_of(&self, wanted: &Network) -> bool {
        self.others(wanted).any(|network| network.name() == wanted.name())
    }

    fn others(&self, wanted: &Network) -> impl Iterator<Item = &Network> {
        let id = wanted.id;
        self.0.iter().map(|(_, network)| &**network).filter(move |network| network.id != id)
    }
}

impl Executor {
    /// The overlay networks of the containers that have a process, in the order of their ids.
    pub(crate) fn networks_in_use(&self) -> Vec<Arc<Network>> {
        let mut networks: SortedMap<NetworkId, &Arc<Network>> = SortedMap::new();
        for (_, network) in self.endpoints() {
            networks.insert(network.id, network);
        }
        networks.values().map(|network| Arc::clone(network)).collect()
    }

    /// The network of the node whose subnet has an address.
    pub(crate) fn network_with(&self, address: std::net::Ipv4Addr) -> Option<&Network> {
        let mut attached = self.provided.attached.iter().map(|network| &**network);
        attached.find(|network| network.subnets().any(|subnet| subnet.contains(address)))
    }

    /// The leftover networks after a change of the node's attachments. The attachment to a removed network stays until its
    /// tasks have ended, so such a network is recognized by the name or subnet that a new one has taken from it.
    pub(super) fn leftover_networks(&self, attachments: &[NetworkAttachment]) -> LeftoverNetworks {
        let attached = attachments.iter().map(|attachment| &*attachment.network);
        let added: Vec<&Network> =
            attached.filter(|network| !self.provided.networks.contains(&network.id)).collect();
        let is_in_the_way = |old: &Network| {
            added
                .iter()
                .any(|new| new.id != old.id && (new.name() == old.name() || share_addresses(old, new)))
        };
        let left = self.endpoints().filter(|(_, network)| is_in_the_way(network));
        let left = left.map(|(task, network)| (task, Arc::clone(network)));
        LeftoverNetworks(self.provided.leftovers.0.iter().cloned().chain(left).collect())
    }

    /// Each task that has a process, with each of its overlay networks.
    fn endpoints(&self) -> impl Iterator<Item = (TaskId, &Arc<Network>)> {
        let alive = self.tasks.values().filter(|manager| manager.has_process());
        let tasks = alive.filter_map(|manager| manager.container()).map(|(task, _)| task);
        tasks.flat_map(|task| overlays(task).map(|attachment| (task.id, &attachment.network)))
    }
}

impl ExecutorHost {
    /// True if a subnet of the task overlaps that of `docker0` or `docker_gwbridge`.
    pub(super) fn overlaps_a_bridge(&self, task: &Task) -> bool {
        overlays(task).flat_map(|attachment| attachment.network.subnets()).any(|subnet| {
            let mut bridges = [BRIDGE_SUBNET, GATEWAY_SUBNET].into_iter();
            bridges.any(|bridge| bridge.overlaps(subnet) && !self.is_in_use_from_the_start(bridge))
        })
    }

    /// True if tasks or the routing mesh use this range at the start. The bridges of such a cluster must have other subnets.
    fn is_in_use_from_the_start(&self, range: Subnet) -> bool {
        if let InitialIngress::Custom(ingress) = &self.setup.initial_state.ingress
            && ingress.subnets.iter().any(|request| request.subnet.overlaps(range))
        {
            return true;
        }
        let existing = &self.setup.initial.existing;
        let running = existing
            .services
            .iter()
            .filter(|service| service.tasks.iter().any(|task| task.state == TaskState::Running));
        running.flat_map(|service| &service.create.networks).any(|reference| {
            let named = existing.networks.iter().filter(|spec| spec.annotations.name == reference.network);
            named.flat_map(|spec| &spec.subnets).any(|request| request.subnet.overlaps(range))
        })
    }
}

fn share_addresses(left: &Network, right: &Network) -> bool {
    left.subnets().any(|subnet| right.subnets().any(|other| subnet.overlaps(other)))
}
