//! Connects gossip to the hosts: it takes the changes of their endpoint records and applies what other hosts have
//! spread (spec networking 6.3, 8).
//!
//! Gossip is simulated from the first published record on. Before that it has no visible effect.
use std::sync::Arc;

use super::{Power, SimulatedCluster, networks};
use crate::gossip::{Gossip, Links, Operation, Payload, PeerId, RecordKey, TableChange};
use crate::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet, StateDigest};
use crate::model::{
    BackendChange, Defect, EndpointId, EndpointRecord, FactId, Heading, HostId, NetworkId, RecordChange,
    RecordEvent, SwarmPort, TaskId,
};
use crate::net::{Net, OnPacketLoss, Transmission};
use crate::protocol::Effects;

/// The size of a record without its names, and the size of each published port.
const RECORD_BYTES: u32 = 70;
const PORT_BYTES: u32 = 12;

/// The port for datagrams and new connections of gossip.
const GOSSIP: Heading = Heading::To(SwarmPort::Gossip);

/// The gossip of a cluster, once it is needed.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct GossipBridge {
    #[digest(items)]
    gossip: Option<Gossip<GossipRecord>>,
    /// The networks of each host, until gossip is running and keeps track of them.
    #[digest(skip = "before gossip runs, its state follows from the networks of the hosts")]
    joined: SortedMap<HostId, SortedSet<NetworkId>>,
    /// Why records were withdrawn.
    #[digest(skip = "causes do not affect the run")]
    withdrawn: SortedMap<EndpointId, FactId>,
    /// Why hosts have left.
    #[digest(skip = "causes do not affect the run")]
    left: SortedMap<HostId, FactId>,
    /// The latest fault that blocked gossip from or to each host.
    #[digest(skip = "causes do not affect the run")]
    disturbed: SortedMap<HostId, FactId>,
    /// An empty list, kept for the next news.
    #[digest(skip = "empty between events")]
    spare: Vec<News>,
    /// The number of changes that nodes have learned, and of the events of gossip that has ended.
    #[digest(skip = "it only measures work")]
    steps: u64,
}

/// A change of a record, and the host that has learned of it.
type News = (SimTime, HostId, TableChange<GossipRecord>);

/// A record in the shared table, with the fact that led to its content.
#[derive(Clone, Debug)]
struct GossipRecord(Arc<EndpointRecord>, FactId);

impl Payload for GossipRecord {
    fn size_bytes(&self) -> u32 {
        let record = &self.0;
        let names = record.aliases.iter().map(String::len).sum::<usize>() + record.name.len();
        let service = record.service.as_ref().map_or(0, |service| {
            let aliases = service.aliases.iter().map(String::len).sum::<usize>();
            service.name.len() + aliases + PORT_BYTES as usize * service.ingress_ports.len()
        });
        RECORD_BYTES + (names + service) as u32
    }
}

/// The links of the cluster as gossip uses them. It also records which faults affect which hosts.
struct GossipLinks<'a>(&'a mut Net, &'a mut SortedMap<HostId, FactId>);

impl GossipLinks<'_> {
    /// Records that a message between two hosts was lost.
    fn lost(&mut self, from: HostId, to: HostId) {
        if let Some(fault) = self.0.fault_between(from, to, GOSSIP) {
            self.1.extend([(from, fault), (to, fault)]);
        }
    }
}

impl Links for GossipLinks<'_> {
    fn datagram(&mut self, now: SimTime, from: HostId, to: HostId) -> [Option<SimDuration>; 2] {
        match self.0.transmit(now, from, to, GOSSIP, OnPacketLoss::Once) {
            Transmission::Arrives(at) => [Some(at.since(now)), None],
            Transmission::Lost | Transmission::Blocked => {
                self.lost(from, to);
                [None, None]
            }
        }
    }

    fn connection(&mut self, _: SimTime, from: HostId, to: HostId) -> Option<SimDuration> {
        let delay = self.0.connection_delay(from, to, GOSSIP);
        if delay.is_none() {
            self.lost(from, to);
        }
        delay
    }

    fn answer(&mut self, _: SimTime, from: HostId, to: HostId) -> Option<SimDuration> {
        self.0.connection_delay(from, to, Heading::Back)
    }

    fn is_smooth(&self, from: HostId, to: HostId) -> bool {
        self.0.is_smooth(from, to)
    }

    fn are_smooth(&self) -> bool {
        self.0.are_smooth()
    }
}

impl SimulatedCluster {
    /// Passes the changes of records and networks to gossip.
    pub(super) fn spread(&mut self, effects: &mut Effects) {
        let changes = self.take_record_changes();
        if self.setup.without_gossip {
            return;
        }
        for (host, cause, change) in changes {
            if self.gossip_bridge.gossip.is_none() {
                self.gossip_bridge.note(host, &change);
                if !matches!(change, RecordChange::Publish(_)) {
                    continue;
                }
                self.start_gossip(effects);
            }
            self.update_gossip(host, cause, change, effects);
        }
    }

    /// False until the first endpoint is published. No node has a load balancer before that.
    pub(super) fn may_have_endpoints(&self) -> bool {
        self.gossip_bridge.gossip.is_some() || self.setup.without_gossip
    }

    /// The gossip, once it runs.
    #[cfg(test)]
    pub(crate) fn gossip_mut(&mut self) -> Option<&mut Gossip<impl Payload + use<>>> {
        self.gossip_bridge.gossip.as_mut()
    }

    /// Runs gossip until just before `before`, or until a node learns something new. Returns the time of the latter.
    pub(crate) fn gossip_until(&mut self, before: SimTime) -> Option<SimTime> {
        let GossipBridge { gossip, disturbed, .. } = &mut self.gossip_bridge;
        gossip.as_mut()?.run_to_news(before, &mut GossipLinks(&mut self.net, disturbed))
    }

    /// True unless gossip runs, and two of its processes know different things.
    pub(super) fn is_gossip_agreed(&self) -> bool {
        self.gossip_bridge.gossip.as_ref().is_none_or(Gossip::is_agreed)
    }

    /// The number of gossip's events, and of the changes that nodes have learned from them.
    pub(crate) fn gossip_steps(&self) -> u64 {
        self.gossip_bridge.gossip.as_ref().map_or(0, Gossip::events) + self.gossip_bridge.steps
    }

    /// Drops all gossip. Nodes keep what they know.
    pub(crate) fn end_gossip(&mut self) {
        self.gossip_bridge.steps = self.gossip_steps();
        self.gossip_bridge.gossip = None;
    }

    /// Lets gossip pause for a jump of fast-forward.
    pub(super) fn postpone_gossip(&mut self, by: SimDuration) {
        self.gossip_bridge.gossip.iter_mut().for_each(|gossip| gossip.postpone(by));
    }

    /// Applies the news that gossip has delivered to the nodes.
    pub(crate) fn apply_gossip(&mut self, effects: &mut Effects) {
        let Some(gossip) = &mut self.gossip_bridge.gossip else { return };
        gossip.take_notices();
        let mut news = std::mem::take(&mut self.gossip_bridge.spare);
        gossip.swap_changes(&mut news);
        self.gossip_bridge.steps += news.len() as u64;
        let mut backend_changes: Vec<BackendChange> = Vec::new();
        let mut changes = news.drain(..).peekable();
        while let Some((_, host, change)) = changes.next() {
            let cause = self.cause_of(host, &change, effects);
            let record = |shared: GossipRecord| shared.0;
            let event =
                RecordEvent { previous: change.previous.map(record), current: change.current.map(record) };
            if let Some(fast_forward) = &mut self.fast_forward {
                fast_forward.observe_gossip(effects.now());
                for record in event.previous.iter().chain(&event.current) {
                    self.traffic.before_change_of(effects.now(), record.id.task);
                }
            }
            let mesh = &mut *self.hosts.get_mut(host).expect("peers run on hosts").mesh;
            if event.current.is_some() || !self.setup.sabotage.is(Defect::KeepBackends) {
                mesh.handle(&event);
            }
            if self.setup.sabotage.is(Defect::ReviveBackends) {
                mesh.handle(&RecordEvent { previous: event.current, current: event.previous });
            }
            mesh.move_backend_changes(&mut backend_changes);
            // Changes that one node receives for one reason become one fact.
            let is_continued = changes.peek().is_some_and(|(_, next, change)| {
                *next == host && self.cause_of(*next, change, effects) == cause
            });
            if !is_continued {
                self.update_traffic(host, cause, &backend_changes, effects.now());
                networks::record_backends(host, cause, &backend_changes, effects);
                backend_changes.clear();
            }
        }
        drop(changes);
        self.gossip_bridge.spare = news;
        self.route_all(effects);
    }

    /// Why the record changes on this host.
    fn cause_of(&self, host: HostId, change: &TableChange<GossipRecord>, effects: &Effects) -> FactId {
        if let Some(GossipRecord(_, cause)) = &change.current {
            return *cause;
        }
        let GossipRecord(record, last) = change.previous.as_ref().expect("a change has a value");
        // A record that was not withdrawn disappears together with its owner.
        let GossipBridge { withdrawn, left, disturbed, .. } = &self.gossip_bridge;
        let owner = record.host;
        let withdrawn = withdrawn.get(&record.id).copied();
        let cut = |from, to| self.net.fault_between(from, to, GOSSIP);
        let outage = || {
            effects
                .outages
                .cause(host, owner, effects.now())
                .or_else(|| cut(owner, host))
                .or_else(|| cut(host, owner))
        };
        // The news may have come through another node, and a suspicion can outlast the fault that raised it.
        let earlier = || {
            let ended = self.hosts.get(owner).and_then(|host| host.node.ended_by);
            left.get(&owner).copied().max(disturbed.get(&owner).copied()).max(ended)
        };
        withdrawn.or_else(outage).or_else(earlier).unwrap_or(*last)
    }

    /// Stops, freezes and resumes gossip processes together with their engines.
    pub(crate) fn gossip_follows(&mut self, effects: &mut Effects) {
        let Some(gossip) = &mut self.gossip_bridge.gossip else {
            // An engine that has ended will restart without networks.
            let hosts = &self.hosts;
            let runs = |id: HostId| hosts.get(id).is_some_and(|host| host.power == Power::On);
            return self.gossip_bridge.joined.retain(|id, _| runs(*id));
        };
        for (id, host) in self.hosts.iter() {
            if gossip.process(id).is_none() {
                gossip.set_power(id, host.power != Power::Off);
                continue;
            }
            match (host.power, &host.frozen) {
                (Power::Off, _) => gossip.stop(effects.now(), id, false),
                // An engine that was told to stop has already notified the others through gossip.
                (Power::EngineStopped, _) if gossip.is_leaving(id) => {}
                (Power::EngineStopped, _) => gossip.stop(effects.now(), id, true),
                (Power::On, Some(_)) => gossip.freeze(effects.now(), id),
                (Power::On, None) => gossip.thaw(effects.now(), id),
            }
        }
    }

    /// The networks whose creation on a host waits for a bulk sync that may get no answer.
    pub(super) fn stalled_joins(&mut self, host: HostId) -> Vec<NetworkId> {
        let GossipBridge { gossip, disturbed, .. } = &mut self.gossip_bridge;
        let links = GossipLinks(&mut self.net, disturbed);
        gossip.as_ref().map(|gossip| gossip.stalled_joins(host, &links)).unwrap_or_default()
    }

    /// The current gossip process of a host. After leaving and joining again, a host has a new one.
    pub(crate) fn gossip_process(&self, host: HostId) -> Option<PeerId> {
        self.gossip_bridge.gossip.as_ref()?.process(host)
    }

    /// Finishes the leave of a host whose gossip has notified the others. False if there is none.
    pub(super) fn finish_leave(&mut self, effects: &mut Effects) -> bool {
        let still_leaving = |(host, _): &(HostId, FactId)| self.is_leaving_gossip(*host);
        let Some(place) = self.departing.iter().position(|departing| !still_leaving(departing)) else {
            return false;
        };
        let (id, cause) = self.departing.remove(place);
        let host = self.host_mut(id);
        effects.enter(id, host.node.generations, cause);
        host.node.leave_sent(effects);
        self.deliver_answers(id, effects);
        self.capture_host(id, effects);
        true
    }

    /// True while the gossip of a host notifies the others that it is leaving.
    fn is_leaving_gossip(&self, host: HostId) -> bool {
        self.gossip_bridge.gossip.as_ref().is_some_and(|gossip| gossip.is_leaving(host))
    }

    /// True if the gossip process of a host considers itself dead.
    pub(crate) fn has_given_itself_up(&self, host: HostId) -> bool {
        self.gossip_bridge.gossip.as_ref().is_some_and(|gossip| gossip.has_given_itself_up(host))
    }

    /// True if the gossip process of a host considers another host a member of the cluster.
    pub(crate) fn knows_by_gossip(&self, host: HostId, other: HostId) -> bool {
        self.gossip_bridge.gossip.as_ref().is_some_and(|gossip| gossip.knows(host, other))
    }

    fn start_gossip(&mut self, effects: &Effects) {
        let now = effects.now();
        let mut gossip = Gossip::new(self.seed);
        for (id, host) in self.setup.hosts.iter() {
            gossip.add_host(id, &host.name);
        }
        let joined = std::mem::take(&mut self.gossip_bridge.joined);
        let runs = |host: HostId| self.hosts.get(host).is_some_and(|host| host.power == Power::On);
        let joined: SortedMap<_, _> = joined.into_iter().filter(|(host, _)| runs(*host)).collect();
        let (alone, together): (SortedMap<_, _>, SortedMap<_, _>) =
            joined.into_iter().partition(|(host, _)| self.is_alone_in_gossip(*host, effects));
        gossip.form(now, &together, &self.manager_hosts());
        let links = &mut GossipLinks(&mut self.net, &mut self.gossip_bridge.disturbed);
        for (host, networks) in alone {
            gossip.start(now, host, &[], links);
            for network in networks {
                gossip.operate(now, host, Operation::Join(network), links);
            }
        }
        for (id, host) in self.hosts.iter() {
            gossip.set_power(id, host.power != Power::Off);
        }
        self.gossip_bridge.gossip = Some(gossip);
    }

    fn update_gossip(&mut self, host: HostId, cause: FactId, change: RecordChange, effects: &Effects) {
        let now = effects.now();
        let gossip = self.gossip_bridge.gossip.as_ref().expect("gossip runs");
        // A host that joins again while its old process is still leaving gets a new one.
        let leaves = gossip.is_leaving(host);
        let runs = gossip.process(host).is_some() && !(leaves && matches!(change, RecordChange::Join(_)));
        let bootstrap = if runs { Vec::new() } else { self.gossip_seeds(host, effects) };
        let GossipBridge { gossip, withdrawn, left, disturbed, .. } = &mut self.gossip_bridge;
        let key = |task: TaskId| RecordKey(task.0);
        let operation = match change {
            RecordChange::LeaveCluster if leaves || !runs => return,
            RecordChange::LeaveCluster => {
                left.insert(host, cause);
                Operation::LeaveCluster
            }
            RecordChange::Join(network) => Operation::Join(network),
            RecordChange::Leave(network) => Operation::Leave(network),
            RecordChange::Publish(record) => Operation::Publish {
                network: record.id.network,
                key: key(record.id.task),
                value: GossipRecord(record, cause),
            },
            RecordChange::Withdraw(id) => {
                withdrawn.insert(id, cause);
                Operation::Withdraw { network: id.network, key: key(id.task) }
            }
        };
        let (gossip, links) =
            (gossip.as_mut().expect("gossip runs"), &mut GossipLinks(&mut self.net, disturbed));
        if !runs {
            gossip.start(now, host, &bootstrap, links);
        }
        gossip.operate(now, host, operation, links);
    }
}

impl GossipBridge {
    /// The hosts that take part in a network, as one of them knows them. Until gossip runs, that is all of them.
    pub(super) fn members(&self, host: HostId, network: NetworkId) -> Vec<HostId> {
        let mut members: Vec<HostId> = match &self.gossip {
            Some(gossip) => gossip.members(host, network).collect(),
            None => {
                let joined = self.joined.iter().filter(|(_, networks)| networks.contains(&network));
                joined.map(|(host, _)| *host).collect()
            }
        };
        members.sort_indirect();
        members
    }

    fn note(&mut self, host: HostId, change: &RecordChange) {
        match change {
            RecordChange::Join(network) => {
                self.joined.entry(host).or_default().insert(*network);
            }
            RecordChange::Leave(network) => {
                self.joined.entry(host).or_default().remove(network);
            }
            RecordChange::LeaveCluster => {
                self.joined.remove(&host);
            }
            RecordChange::Publish(_) | RecordChange::Withdraw(_) => {}
        }
    }
}
