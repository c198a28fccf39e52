//! Who holds the addresses of a network (spec networking 4.2).
use super::Store;
use crate::model::{Network, NetworkAttachment};

/// The addresses of a network, and their holders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AddressUse {
    /// The addresses that can be given out: all but the gateway, and the first and the last one of each subnet.
    pub usable: u64,
    /// The addresses held by the load balancers of nodes.
    pub nodes: u64,
    /// The addresses held by services as virtual IPs.
    pub virtual_ips: u64,
    /// The addresses held by tasks that have not ended.
    pub tasks: u64,
}

impl AddressUse {
    /// True if no address is left.
    #[must_use]
    pub fn is_full(self) -> bool {
        self.nodes + self.virtual_ips + self.tasks >= self.usable
    }
}

impl Store {
    /// Counts the addresses of a network. None if it has no subnet.
    #[doc(hidden)]
    #[must_use]
    pub fn address_use(&self, network: &Network) -> Option<AddressUse> {
        let subnets = network.allocated.as_ref().filter(|subnets| !subnets.is_empty())?;
        let usable = subnets.iter().map(|allocated| {
            let subnet = allocated.subnet;
            let all = u64::from(subnet.last().to_bits() - subnet.address.to_bits()) + 1;
            all - if subnet.reserves(subnet.address) { 3 } else { 1 }
        });
        let held = |attachments: &[NetworkAttachment]| {
            let here = attachments.iter().filter(|attachment| attachment.network.id == network.id);
            here.map(|attachment| attachment.addresses.len() as u64).sum::<u64>()
        };
        let endpoints = self.services().flat_map(|service| service.endpoint.iter());
        let virtual_ips = endpoints.flat_map(|endpoint| &endpoint.virtual_ips);
        let alive = self.tasks().filter(|task| !task.status.state.is_terminal());
        Some(AddressUse {
            usable: usable.sum(),
            nodes: self.nodes().map(|node| held(&node.attachments)).sum(),
            virtual_ips: virtual_ips.filter(|ip| ip.network == network.id && ip.address.is_some()).count()
                as u64,
            tasks: alive.map(|task| held(&task.networks)).sum(),
        })
    }
}
