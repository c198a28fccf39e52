//! The addresses that hosts have in the course of the timeline.
use std::net::Ipv4Addr;

use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::HostId;

use super::cluster::ResolvedCluster;
use super::reader::Reader;
use crate::error::{Location, Problem};

/// The hosts by name and by their present addresses.
#[derive(Debug)]
pub(super) struct Addresses {
    names: SortedMap<String, HostId>,
    owners: SortedMap<String, HostId>,
    /// The address that each host uses itself.
    primary: SortedMap<HostId, Ipv4Addr>,
    /// Each change: when, and of which host.
    changes: Vec<(SimTime, HostId)>,
    /// The addresses that were assigned while another host had them: the time, that other host, and the place in the file.
    taken: Vec<(SimTime, HostId, Location)>,
}

impl Addresses {
    /// The addresses at the start.
    pub(crate) fn of(cluster: &ResolvedCluster) -> Self {
        Addresses {
            names: cluster.names.hosts.clone(),
            owners: cluster.names.addresses.clone(),
            primary: cluster.hosts.iter().map(|(id, host)| (id, host.address)).collect(),
            changes: Vec::new(),
            taken: Vec::new(),
        }
    }

    /// The host that has this name or, at this point of the timeline, this address.
    pub(super) fn host_of(&self, text: &str) -> Option<HostId> {
        self.names.get(text).or_else(|| self.owners.get(text)).copied()
    }

    /// Gives a host another address, as the key at `place` says.
    pub(super) fn change(&mut self, time: SimTime, host: HostId, address: Ipv4Addr, place: Location) {
        let before = self.primary.insert(host, address).map(|before| before.to_string());
        if let Some(before) = before.filter(|before| self.owners.get(before) == Some(&host)) {
            self.owners.remove(&before);
        }
        if let Some(owner) = self.owners.insert(address.to_string(), host).filter(|owner| *owner != host) {
            self.taken.push((time, owner, place));
        }
        self.changes.push((time, host));
    }

    /// Reports addresses that two hosts have. Hosts can exchange theirs at the same time.
    pub(crate) fn check(&self, reader: &mut Reader<'_>) {
        for (time, owner, place) in &self.taken {
            if !self.changes.contains(&(*time, *owner)) {
                let problem = Problem::Contradiction("another host has this address");
                let help = "choose a free one, or give the other host a new address at the same time";
                reader.fail(place.clone(), problem, help);
            }
        }
    }
}
