//! The addresses at which nodes are found (spec control-plane 8.2, networking 6.3).
use std::net::{IpAddr, Ipv4Addr};

use crate::kernel::{SortedMap, SortedSet};
use crate::model::HostId;
use crate::model::setup::HostSetup;

/// An address that is known for a node although its host has another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ForeignAddress {
    pub(crate) address: IpAddr,
    /// The host that it leads to. `None` if nothing listens there.
    pub(crate) leads_to: Option<HostId>,
}

/// What the nodes of a swarm know of each other's addresses, as far as it is wrong, and the addresses that hosts got
/// during the run.
#[derive(Clone, Debug, Default)]
pub(crate) struct AddressBook {
    /// The present addresses of the hosts that did not keep their first one.
    moved: SortedMap<HostId, Ipv4Addr>,
    /// The addresses that hosts will have when their engines start the next time.
    next: SortedMap<HostId, Ipv4Addr>,
    /// The hosts that the managers' list of members has at a foreign address.
    listed: SortedMap<HostId, ForeignAddress>,
    /// The hosts that gossip looks for at a foreign address.
    lost_in_gossip: SortedSet<HostId>,
}

impl AddressBook {
    /// The present address of a host: the first one, if it has several.
    pub(crate) fn of(&self, id: HostId, host: &HostSetup) -> IpAddr {
        IpAddr::V4(self.moved.get(&id).copied().unwrap_or(host.address))
    }

    /// True if one of the interfaces of a host has the address.
    pub(crate) fn has(&self, id: HostId, host: &HostSetup, address: IpAddr) -> bool {
        self.of(id, host) == address || host.other_addresses.iter().any(|other| IpAddr::V4(*other) == address)
    }

    /// Sets the address that a host will have when its engine starts the next time.
    pub(crate) fn set_next(&mut self, host: HostId, address: Ipv4Addr) {
        self.next.insert(host, address);
    }

    /// Gives a starting host its next address. Returns it if there is one. Connections to this address
    /// reach this host from now on, and those to its old address do not.
    pub(crate) fn take_next(&mut self, host: HostId) -> Option<Ipv4Addr> {
        let address = self.next.remove(&host)?;
        self.moved.insert(host, address);
        for foreign in self.listed.values_mut() {
            if foreign.address == IpAddr::V4(address) {
                foreign.leads_to = Some(host);
            } else if foreign.leads_to == Some(host) {
                foreign.leads_to = None;
            }
        }
        Some(address)
    }

    /// True if every node is found by gossip.
    pub(crate) fn all_gossip(&self) -> bool {
        self.lost_in_gossip.is_empty()
    }

    /// True if a node advertises an address where gossip does not find it.
    pub(crate) fn is_lost_in_gossip(&self, host: HostId) -> bool {
        self.lost_in_gossip.contains(&host)
    }

    /// The foreign address at which other nodes look for the manager of a host, if they do.
    pub(crate) fn listed(&self, host: HostId) -> Option<ForeignAddress> {
        self.listed.get(&host).copied()
    }

    /// Sets where other nodes look for the manager of a host from now on; `None`: at its own address.
    pub(crate) fn list(&mut self, host: HostId, address: Option<ForeignAddress>) {
        match address {
            Some(address) => self.listed.insert(host, address),
            None => self.listed.remove(&host),
        };
    }

    /// Sets whether a node tells gossip a foreign address.
    pub(crate) fn set_lost_in_gossip(&mut self, host: HostId, is_lost: bool) {
        if is_lost {
            self.lost_in_gossip.insert(host);
        } else {
            self.lost_in_gossip.remove(&host);
        }
    }
}
