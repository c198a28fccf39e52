//! The state of what a swarm depends on, as far as no component owns it: full disks, firewalls, the options of each swarm's
//! networks, and the tokens that registries have issued.
use std::collections::BTreeMap;

use super::Effects;
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::setup::{SwarmNetworking, by_image};
use crate::model::{
    ClusterId, ContainerSpec, Fact, FactId, Firewall, HostId, InfrastructureEvent, LogOnFullDisk, NetworkId,
    Packets, Place, Setup,
};

static DEFAULT_NETWORKING: SwarmNetworking = SwarmNetworking::DEFAULT;

/// All of it follows from the timeline, so the state hash leaves it out.
#[derive(Clone, Debug, Default)]
pub(crate) struct Infrastructure {
    full_disks: SortedMap<HostId, Vec<FullDisk>>,
    /// The last repair of each disk.
    freed_by: SortedMap<HostId, FactId>,
    /// By the direction of a link: each fault in force, and what it drops.
    firewalls: SortedMap<(Place, Place), Vec<(FactId, Packets)>>,
    /// The swarms that were created with options.
    swarms: SortedMap<ClusterId, SwarmNetworking>,
    /// How long tokens are valid, by image.
    token_lifetimes: BTreeMap<String, SimDuration>,
    /// When each token that expires was issued.
    tokens: SortedMap<String, SimTime>,
    /// The sources of bind mounts that hosts lack, as the lab shell has last reported them.
    pub(crate) missing_paths: SortedSet<(HostId, String)>,
    /// While an operation of an engine ends: the networks that its host is still joining, because a peer does not answer.
    pub(crate) stalled_joins: Vec<NetworkId>,
}

/// A disk without space.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FullDisk {
    /// The fault that has filled it.
    pub(crate) fact: FactId,
    pub(crate) log: LogOnFullDisk,
}

impl Infrastructure {
    pub(crate) fn of(setup: &Setup) -> Self {
        Infrastructure { token_lifetimes: setup.token_lifetimes.clone(), ..Self::default() }
    }

    pub(crate) fn fill_disk(&mut self, host: HostId, full: FullDisk) {
        self.full_disks.entry(host).or_default().push(full);
    }

    pub(crate) fn has_full_disk(&self) -> bool {
        self.full_disks.values().any(|faults| !faults.is_empty())
    }

    /// Ends one fault of a disk, or else all. `fact` records the repair.
    pub(crate) fn free_disk(&mut self, host: HostId, ends: Option<FactId>, fact: FactId) {
        self.full_disks.entry(host).or_default().retain(|full| ends.is_some_and(|ended| ended != full.fact));
        self.freed_by.insert(host, fact);
    }

    /// Adds the rule of a firewall, which a fact has recorded.
    pub(crate) fn close(&mut self, firewall: &Firewall, fact: FactId) {
        for way in directions(firewall) {
            self.firewalls.entry(way).or_default().push((fact, firewall.packets));
        }
    }

    /// Removes the rule of one fault, or else all for the same packets and links.
    pub(crate) fn open(&mut self, firewall: &Firewall, ends: Option<FactId>) {
        for way in directions(firewall) {
            let stays = |(fact, packets): &(FactId, Packets)| {
                *packets != firewall.packets || ends.is_some_and(|ended| ended != *fact)
            };
            self.firewalls.entry(way).or_default().retain(stays);
        }
    }

    /// The state of a disk, if it is full. Of several faults, the latest counts.
    #[inline]
    pub(crate) fn full_disk(&self, host: HostId) -> Option<FullDisk> {
        if self.full_disks.is_empty() {
            return None;
        }
        self.full_disks.get(&host)?.last().copied()
    }

    /// The last repair that has freed space on a disk.
    pub(crate) fn freed_by(&self, host: HostId) -> Option<FactId> {
        self.freed_by.get(&host).copied()
    }

    /// The host has got an empty disk.
    pub(crate) fn replace_disk(&mut self, host: HostId) {
        self.full_disks.remove(&host);
    }

    /// Removes all rules between two places. False if there were none.
    pub(crate) fn heal(&mut self, from: Place, to: Place, one_way: bool) -> bool {
        let mut remove = |way| self.firewalls.remove(&way).is_some_and(|blocks| !blocks.is_empty());
        remove((from, to)) | (!one_way && remove((to, from)))
    }

    /// True if the packets of all overlay networks go to port 4789, and no further rule has ever applied to them.
    #[inline]
    pub(crate) fn has_usual_data_path(&self) -> bool {
        self.firewalls.is_empty() && self.swarms.is_empty()
    }

    /// The fault that drops some packets between two hosts in either direction. Each is given with its zone.
    pub(crate) fn block(
        &self,
        near_end: [Place; 2],
        far_end: [Place; 2],
        drops: &dyn Fn(Packets) -> bool,
    ) -> Option<FactId> {
        let ways = near_end
            .into_iter()
            .flat_map(|near| far_end.into_iter().flat_map(move |far| [(near, far), (far, near)]));
        let blocks = ways.filter_map(|way| self.firewalls.get(&way)).flatten();
        blocks.filter(|(_, packets)| drops(*packets)).map(|(fact, _)| *fact).min()
    }

    /// The packets that the rules for one direction between two places drop.
    pub(crate) fn dropped(&self, way: (Place, Place)) -> Vec<Packets> {
        self.firewalls.get(&way).into_iter().flatten().map(|(_, packets)| *packets).collect()
    }

    /// The options with which a swarm was created.
    pub(crate) fn networking(&self, swarm: Option<ClusterId>) -> &SwarmNetworking {
        swarm.and_then(|swarm| self.swarms.get(&swarm)).unwrap_or(&DEFAULT_NETWORKING)
    }

    /// Replaces the credentials that a client has just sent with a token of this time, if those for the image expire.
    pub(crate) fn issue_token(&mut self, container: &mut ContainerSpec, now: SimTime) {
        if by_image(&self.token_lifetimes, &container.image).is_some() {
            let token = format!("token-{}", self.tokens.len() + 1);
            self.tokens.insert(token.clone(), now);
            container.pull_options = Some(token);
        }
    }

    /// When the token of a container was issued and when it expires, if it does. A token that no command of the run has sent
    /// for this image is as old as the run.
    pub(crate) fn token_validity(&self, container: &ContainerSpec) -> Option<(SimTime, SimTime)> {
        let lifetime = *by_image(&self.token_lifetimes, &container.image)?;
        let issued = self.tokens.get(container.pull_options.as_ref()?).copied().unwrap_or(SimTime::ZERO);
        Some((issued, issued + lifetime))
    }
}

fn directions(firewall: &Firewall) -> impl Iterator<Item = (Place, Place)> + '_ {
    let count = if firewall.one_way { 1 } else { 2 };
    firewall.links.iter().flat_map(move |(from, to)| [(*from, *to), (*to, *from)].into_iter().take(count))
}

impl Effects {
    /// Records what has happened to a disk, a firewall or a token.
    pub(crate) fn infrastructure_event(&mut self, event: InfrastructureEvent) {
        self.fact(Fact::Infrastructure(event));
    }

    /// Keeps the options of a swarm that a host has created.
    pub(crate) fn found_swarm(&mut self, swarm: ClusterId, host: HostId, networking: &SwarmNetworking) {
        if let Some(port) = networking.moved_port() {
            self.infrastructure_event(InfrastructureEvent::DataPathPort { host, port: port.into() });
        }
        if *networking != DEFAULT_NETWORKING {
            self.infrastructure.swarms.insert(swarm, networking.clone());
        }
    }
}
