//! Gossip between the nodes of a swarm: which nodes are alive, and which endpoints of containers each network has
//! (spec networking 8). Behaves like the engine's NetworkDB on top of memberlist.
//!
//! Each `Peer` is one process and knows only what it has received. [`Gossip`] owns all peers, their common clock and
//! the packets between them. An implementation of [`Links`] decides what happens to packets on the way.
//!
//! **What is omitted because it changes nothing.** Versions of records are not sent over a healthy link to a peer that
//! has them, and ticks that would send nothing else are made up for later. The random draws that lead there still take
//! place, so later events do not depend on the omission.
//!
//! **What is decided when it begins.** A probe over healthy links between two processes with nothing to spread is
//! answered without packets, and two peers with the same state do not list it to each other. News that arises within
//! that round trip travels with a later packet (decisions: messages and faults).
//!
//! [`Gossip::leave_nothing_out`] disables all of this for tests.
//!
//! **What is shared.** Peers that have run for a while have nearly the same state. Each version of a record is kept once,
//! with the table of a peer as a set of versions. Lists of members share each page until one of them changes it.
//!
//! Deliberately absent: encryption, the encoding of packets (only their sizes matter), and versions of the protocol.
mod broadcasts;
mod connections;
mod digest;
mod events;
mod group;
mod limits;
mod members;
mod message;
mod nodes;
mod peer;
mod reap_timers;
mod shortcuts;
mod skipped_ticks;
mod tables;
mod versions;

#[cfg(test)]
mod tests;
use std::fmt;

use self::events::GossipEvent;
use self::group::Group;
use self::limits::PUSH_PULL_INTERVAL;
use self::peer::{KnownAtStart, Peer, PeerEffects, PeerRng};
use self::reap_timers::ReapTimers;
use self::versions::Versions;
use crate::kernel::queue::EventQueue;
use crate::kernel::random::Streams;
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet, StateDigest};
use crate::model::{HostId, IdMap, NetworkId, ObjectId};
pub use message::RecordKey;

/// The value of a record. Gossip only needs to know its size.
pub trait Payload: Clone + fmt::Debug {
    /// The encoded length in bytes.
    fn size_bytes(&self) -> u32;
}

/// A process that takes part in gossip. An engine that restarts is another peer at the same address.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, StateDigest)]
pub struct PeerId(pub u32);

impl ObjectId for PeerId {
    fn from_index(index: usize) -> Self {
        PeerId(u32::try_from(index).expect("fewer than four billion processes"))
    }

    fn index(self) -> usize {
        self.0 as usize
    }
}

/// The behaviour of the links between hosts.
pub trait Links {
    /// The delay of each copy of a datagram that is sent now; none: it is lost.
    fn datagram(&mut self, now: SimTime, from: HostId, to: HostId) -> [Option<SimDuration>; 2];

    /// The delay of a packet that is sent now, by the host that opened the connection. None: no packets get through.
    fn connection(&mut self, now: SimTime, from: HostId, to: HostId) -> Option<SimDuration>;

    /// The delay of a packet in the opposite direction, which also passes a closed port.
    fn answer(&mut self, now: SimTime, from: HostId, to: HostId) -> Option<SimDuration> {
        self.connection(now, from, to)
    }

    /// True if every packet gets through, with a constant delay.
    fn is_smooth(&self, from: HostId, to: HostId) -> bool;

    /// True if that holds between all hosts.
    fn are_smooth(&self) -> bool;
}

/// An action of a node on its networks and records.
#[derive(Clone, Debug)]
pub enum Operation<V> {
    /// It joins a network.
    Join(NetworkId),
    /// It leaves a network.
    Leave(NetworkId),
    /// It publishes a new or changed record of its own.
    Publish {
        /// The network of the record.
        network: NetworkId,
        /// Name of the record.
        key: RecordKey,
        /// The new value.
        value: V,
    },
    /// It deletes a record of its own.
    Withdraw {
        /// The network of the record.
        network: NetworkId,
        /// Name of the record.
        key: RecordKey,
    },
    /// It notifies the others that it leaves, and ends.
    LeaveCluster,
}

/// A change of another node's record, as one node learns of it. At least one of the two values is present.
#[derive(Clone, Debug)]
pub struct TableChange<V> {
    /// The network of the record.
    pub network: NetworkId,
    /// Name of the record.
    pub key: RecordKey,
    /// The value before; none: the record was unknown.
    pub previous: Option<V>,
    /// The value now; none: the record is gone.
    pub current: Option<V>,
}

/// An observation of a peer that is not about records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A member has appeared: it is new, or has returned.
    Joined {
        /// The peer that noticed it.
        seen_by: PeerId,
        /// The member.
        peer: PeerId,
        /// Its host.
        host: HostId,
    },
    /// A member is gone.
    Gone {
        /// The peer that noticed it.
        seen_by: PeerId,
        /// The member.
        peer: PeerId,
        /// Its host.
        host: HostId,
        /// True if it announced that it leaves.
        left: bool,
    },
    /// A probe was answered neither directly nor through other peers.
    ProbeFailed {
        /// The peer that sent the probe.
        by: PeerId,
        /// The peer that was probed.
        target: PeerId,
    },
    /// A new peer has joined the cluster, or has tried all hosts through which it could.
    JoinedCluster {
        /// The peer.
        peer: PeerId,
    },
    /// A peer has synchronized its records after joining a network.
    JoinedNetwork {
        /// The peer.
        peer: PeerId,
        /// The network.
        network: NetworkId,
    },
    /// A peer has left the cluster, and its process has ended.
    LeftCluster {
        /// The peer.
        peer: PeerId,
    },
}

/// The gossip of all nodes.
#[derive(Clone, Debug)]
pub struct Gossip<V> {
    streams: Streams,
    now: SimTime,
    peers: IdMap<PeerId, Peer<V>>,
    peer_count: u32,
    sites: IdMap<HostId, GossipHost<V>>,
    versions: Versions<V>,
    /// Peers that postpone their ticks.
    deferring: SortedSet<PeerId>,
    queue: EventQueue<GossipEvent<V>>,
    reap_timers: ReapTimers,
    changes: Vec<(SimTime, HostId, TableChange<V>)>,
    notices: Vec<(SimTime, Notice)>,
    /// True if ticks and packets without news are omitted.
    leaves_out: bool,
    /// True if probes and exchanges without news are decided when they begin.
    decides_early: bool,
    packets: u64,
    /// The number of events handled.
    events: u64,
    /// An empty buffer, kept for the next step.
    spare: Option<Box<PeerEffects<V>>>,
}

/// A host as the network sees it.
#[derive(Clone, Debug, StateDigest)]
struct GossipHost<V> {
    powered: bool,
    process: Option<PeerId>,
    /// The events that wait for a suspended process; none: it is not suspended.
    #[digest(value = frozen.as_ref().map_or(0, |backlog| backlog.len() + 1))]
    frozen: Option<Vec<GossipEvent<V>>>,
    rng: PeerRng,
}

impl<V: Payload> Gossip<V> {
    /// Gossip without hosts or peers.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Gossip {
            streams: Streams::new(seed),
            now: SimTime::ZERO,
            peers: IdMap::new(),
            peer_count: 0,
            sites: IdMap::new(),
            versions: Versions::default(),
            deferring: SortedSet::new(),
            queue: EventQueue::new(),
            reap_timers: ReapTimers::default(),
            changes: Vec::new(),
            notices: Vec::new(),
            leaves_out: true,
            decides_early: true,
            packets: 0,
            events: 0,
            spare: None,
        }
    }

    /// From now on, also does the work that changes nothing.
    pub fn leave_nothing_out(&mut self) {
        self.leaves_out = false;
        self.never_decide_early();
    }

    /// From now on, probes and exchanges send all their packets.
    pub(crate) fn never_decide_early(&mut self) {
        self.decides_early = false;
    }

    /// Adds a host without a process. The names of its random streams contain its name.
    pub fn add_host(&mut self, host: HostId, name: &str) {
        let mut stream = |purpose: &str| self.streams.stream(&format!("gossip-{purpose}/{name}"));
        let rng = PeerRng {
            members: stream("members"),
            probes: stream("probes"),
            tables: stream("tables"),
            partners: stream("partners"),
        };
        self.sites.insert(host, GossipHost { powered: true, process: None, frozen: None, rng });
    }

    /// Creates processes that have run on these hosts for a while. All know each other and take part in their
    /// networks, which have no records yet.
    pub fn form(
        &mut self,
        now: SimTime,
        hosts: &SortedMap<HostId, SortedSet<NetworkId>>,
        bootstrap: &[HostId],
    ) {
        self.now = now;
        let peers: Vec<(PeerId, HostId)> = hosts.keys().map(|host| (self.mint(), *host)).collect();
        let networks: SortedSet<NetworkId> = hosts.values().flatten().copied().collect();
        let takes_part = |network: NetworkId| -> Vec<PeerId> {
            peers.iter().filter(|(_, host)| hosts[host].contains(&network)).map(|(peer, _)| *peer).collect()
        };
        let groups = networks.into_iter().map(|network| Group::at_start(network, &takes_part(network)));
        let known = KnownAtStart::new(&peers, groups.collect());
        for (id, host) in &peers {
            let site = self.sites.get_mut(*host).expect("the host was added");
            let phase =
                SimTime::ZERO + site.rng.partners.span(SimDuration::ZERO, PUSH_PULL_INTERVAL.times(2));
            let others = bootstrap.iter().copied().filter(|other| other != host).collect();
            let mut peer = Peer::new(*id, *host, phase, others);
            peer.set_up(&known, &mut site.rng, &mut self.versions);
            let mut effects = PeerEffects { now, ..PeerEffects::default() };
            peer.arm_periodic(true, &mut site.rng, &mut effects);
            site.process = Some(*id);
            self.peers.insert(*id, peer);
            for (at, timer) in effects.timers {
                self.queue.push(at, GossipEvent::Timer { peer: *id, timer });
            }
        }
    }

    /// Starts a process on a host. It joins the cluster through the `bootstrap` hosts.
    pub fn start(&mut self, now: SimTime, host: HostId, bootstrap: &[HostId], links: &mut impl Links) {
        self.now = now;
        let id = self.mint();
        let site = self.sites.get_mut(host).expect("the host was added");
        site.powered = true;
        site.frozen = None;
        if let Some(earlier) = site.process.replace(id) {
            self.end(earlier);
        }
        self.peers.insert(id, Peer::new(id, host, now, bootstrap.to_vec()));
        self.step(id, links, |peer, rng, effects| peer.start(rng, effects));
    }

    /// Ends the process of a host without notice. A machine without power does not even refuse connections.
    pub fn stop(&mut self, now: SimTime, host: HostId, powered: bool) {
        self.now = now;
        let site = self.sites.get_mut(host).expect("the host was added");
        site.powered = powered;
        site.frozen = None;
        if let Some(peer) = site.process.take() {
            self.end(peer);
        }
    }

    /// Removes a process that has ended.
    fn end(&mut self, id: PeerId) {
        self.peers.get_mut(id).expect("it runs").tables.leave_all(&mut self.versions);
        self.stop_missed_deferring();
        self.deferring.remove(&id);
        self.peers.remove(id);
    }

    /// Sets whether a host has power. If it has, but runs no process, it refuses connections; without power, it does
    /// not answer.
    pub fn set_power(&mut self, host: HostId, powered: bool) {
        self.sites.get_mut(host).expect("the host was added").powered = powered;
    }

    /// Suspends the process of a host. It does not react to anything until it is thawed.
    pub fn freeze(&mut self, now: SimTime, host: HostId) {
        self.now = now;
        let site = self.sites.get_mut(host).expect("the host was added");
        let Some(process) = site.process.filter(|_| site.frozen.is_none()) else { return };
        site.frozen = Some(Vec::new());
        self.stop_deferring_of(process);
    }

    /// Resumes the process, which then handles everything that has arrived.
    pub fn thaw(&mut self, now: SimTime, host: HostId) {
        let site = self.sites.get_mut(host).expect("the host was added");
        for event in site.frozen.take().into_iter().flatten() {
            self.queue.push(now, event);
        }
    }

    /// Performs an action of a node on its networks or records.
    pub fn operate(&mut self, now: SimTime, host: HostId, operation: Operation<V>, links: &mut impl Links) {
        self.now = now;
        if let Some(peer) = self.sites.get(host).and_then(|site| site.process) {
            self.step(peer, links, |peer, _, effects| peer.operate(operation, effects));
        }
    }

    /// The time of the next event.
    pub fn next_time(&mut self) -> Option<SimTime> {
        self.queue.peek_time()
    }

    /// Handles all events up to and including a time.
    pub fn run_until(&mut self, end: SimTime, links: &mut impl Links) {
        if !self.deferring.is_empty() && !links.are_smooth() {
            self.stop_deferring();
        }
        while self.queue.peek_time().is_some_and(|due| due <= end) {
            let (now, event) = self.queue.pop().expect("an event is due");
            self.now = now;
            self.events += 1;
            self.handle(event, links);
        }
    }

    /// The number of events handled so far.
    pub(crate) fn events(&self) -> u64 {
        self.events
    }

    /// Handles all events before a time, but stops after the first instant at which a peer has learned something, and
    /// returns this instant. [`Gossip::take_changes`] and [`Gossip::take_notices`] return what was learned.
    pub fn run_to_news(&mut self, before: SimTime, links: &mut impl Links) -> Option<SimTime> {
        while let Some(due) = self.queue.peek_time().filter(|due| *due < before) {
            self.run_until(due, links);
            if !(self.changes.is_empty() && self.notices.is_empty()) {
                return Some(due);
            }
        }
        None
    }

    /// The changes of other nodes' records since the last call, in order, each with the node that learned of it.
    pub fn take_changes(&mut self) -> Vec<(SimTime, HostId, TableChange<V>)> {
        std::mem::take(&mut self.changes)
    }

    /// Hands over these changes in exchange for an empty list, whose memory is reused.
    pub fn swap_changes(&mut self, room: &mut Vec<(SimTime, HostId, TableChange<V>)>) {
        room.clear();
        std::mem::swap(&mut self.changes, room);
    }

    /// Takes the [`Notice`]s that peers have made since the last call.
    pub fn take_notices(&mut self) -> Vec<(SimTime, Notice)> {
        std::mem::take(&mut self.notices)
    }

    /// The live records of a network, as the process of a host knows them.
    pub fn records(&self, host: HostId, network: NetworkId) -> impl Iterator<Item = (RecordKey, &V)> {
        self.peer_at(host).into_iter().flat_map(move |peer| peer.tables.records(network, &self.versions))
    }

    /// The hosts that take part in a network, as the process of a host knows them.
    pub fn members(&self, host: HostId, network: NetworkId) -> impl Iterator<Item = HostId> {
        let members = self.peer_at(host).map_or(&[][..], |peer| peer.tables.group(network));
        members.iter().filter_map(|peer| self.host_of(*peer))
    }

    /// The number of packets sent.
    #[must_use]
    pub fn packets(&self) -> u64 {
        self.packets
    }

    /// The host of a peer; none: the peer has ended.
    #[must_use]
    pub fn host_of(&self, peer: PeerId) -> Option<HostId> {
        self.peers.get(peer).map(|peer| peer.host)
    }

    /// The process of a host.
    #[must_use]
    pub fn process(&self, host: HostId) -> Option<PeerId> {
        self.sites.get(host)?.process
    }

    /// True if the process of a host is leaving the cluster.
    #[must_use]
    pub fn is_leaving(&self, host: HostId) -> bool {
        self.peer_at(host).is_some_and(Peer::is_leaving)
    }

    /// True if the process of a host has mistaken its predecessor for its successor. It then considers itself gone,
    /// and has dropped the records that it had until then.
    #[must_use]
    pub fn has_given_itself_up(&self, host: HostId) -> bool {
        self.peer_at(host).is_some_and(Peer::has_given_itself_up)
    }

    /// True if the process of a host considers the process of another one a member of its cluster.
    #[must_use]
    pub fn knows(&self, host: HostId, other: HostId) -> bool {
        let other = self.process(other);
        self.peer_at(host).is_some_and(|peer| other.is_some_and(|other| peer.knows(other)))
    }

    /// The networks that a host is joining, while a bulk sync is ahead whose partner has ended, is frozen or is behind a faulty link.
    pub(crate) fn stalled_joins(&self, host: HostId, links: &impl Links) -> Vec<NetworkId> {
        let answers = |partner: PeerId| {
            self.host_of(partner).is_some_and(|other| {
                self.ready_peer(other).is_some()
                    && links.is_smooth(host, other)
                    && links.is_smooth(other, host)
            })
        };
        let awaited = self.peer_at(host).map(Peer::awaited_partners).unwrap_or_default();
        awaited.into_iter().filter(|(_, partner)| !answers(*partner)).map(|(network, _)| network).collect()
    }

    fn mint(&mut self) -> PeerId {
        self.peer_count += 1;
        PeerId(self.peer_count - 1)
    }

    fn peer_at(&self, host: HostId) -> Option<&Peer<V>> {
        self.peers.get(self.process(host)?)
    }

    /// The process of a host, if it can react at once.
    fn ready_peer(&self, host: HostId) -> Option<&Peer<V>> {
        self.sites.get(host).filter(|site| site.frozen.is_none())?;
        self.peer_at(host)
    }
}
