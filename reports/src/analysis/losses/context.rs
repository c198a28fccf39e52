//! What lost requests had to do with networks and updates, beside their recorded reason.
use std::net::Ipv4Addr;

use sim_core::model::setup::Origin;
use sim_core::model::{Fact, FailureDetail, Subnet};

use super::{LossKey, Losses, LostRequests};
use crate::analysis::blame::NewIngress;
use crate::analysis::changes::changes_ports_at;
use crate::analysis::updates::ServiceUpdate;

impl Losses<'_> {
    /// True if the node had no address on an ingress network that was created anew.
    pub(crate) fn follows_new_ingress(&self, loss: &LostRequests) -> bool {
        let recording = self.run.recording;
        let last = recording.fact(loss.last).map(|record| &record.fact);
        matches!(last, Some(Fact::RequestsFailed(failed)) if NewIngress::of(recording).cause_of(failed).is_some())
    }

    /// The address of the client, with the name and subnet of the network that swallowed the answers to it, if that is the failure.
    pub(crate) fn client_in_overlay(
        &self,
        key: &LossKey,
        loss: &LostRequests,
    ) -> Option<(Ipv4Addr, &str, Subnet)> {
        let clients = self.run.view.setup().client_networks.get(&key.failing_source(self.run).name)?;
        let address = clients.address.filter(|_| key.detail == Some(FailureDetail::ClientInOverlay))?;
        // Networks that exist at the same time do not overlap, so it is the latest one.
        let networks = self.run.recording.allocated_networks().iter();
        let earlier = networks.filter(|known| known.created <= loss.last_sent);
        let containing = earlier.filter_map(|known| {
            let mut allocations = known.network.allocated.iter().flatten();
            let allocation = allocations.find(|allocation| allocation.subnet.contains(address))?;
            Some((known.created, known.network.name(), allocation.subnet))
        });
        let (_, name, subnet) = containing.max()?;
        Some((address, name, subnet))
    }

    /// True if requests from outside were lost in an update that changed the ports: the routing mesh then prefers the new tasks.
    pub(crate) fn follows_port_change(&self, key: &LossKey) -> bool {
        let Some(index) = key.reason.update else { return false };
        let ServiceUpdate { service, began, .. } = self.updates[index];
        let is_outside = matches!(key.failing_source(self.run).origin, Origin::Outside { .. });
        is_outside && changes_ports_at(service, began, self.run.recording)
    }
}
