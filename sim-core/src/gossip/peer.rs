//! One process that takes part in gossip: its state, and its reactions to time and packets.
//!
//! Membership works as in memberlist, records and networks as in the engine's NetworkDB on top of it (spec networking
//! 8). All periodic work is due whole periods after the start of the process. Work that takes longer than its period
//! skips ticks, except that one missed tick is made up for at once.
mod exchanges;
mod probing;
mod receive;

pub(super) use self::exchanges::{Dialled, Exchange};
pub(super) use self::probing::{Probe, Relay};
use super::broadcasts::Broadcasts;
use super::group::Group;
use super::limits::{
    AWARENESS_MAX, GOSSIP_INTERVAL, GOSSIP_PEERS, NODE_REAP_INTERVAL, PACKET_BYTES, REAP_INTERVAL,
    retransmissions,
};
use super::members::{Members, PeerStatus};
use super::message::{Datagram, PacketBody, Purpose, Rumor, TableEvent};
use super::nodes::{NetworkNodeStatus, NetworkNodes};
use super::tables::Tables;
use super::versions::{Versions, VersionsInOrder};
use super::{Notice, Operation, Payload, PeerId, TableChange};
use crate::kernel::random::Stream;
use crate::kernel::{Digest, Renamed, SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::{HostId, NetworkId};

/// Bytes for each rumor that is combined with others in a packet.
const RUMOR_OVERHEAD: u32 = 2;
/// Bytes that a probe or its answer takes in a packet.
const PROBE_BYTES: u32 = 60;

/// Names in the state hash of a peer that have changed since.
const OLD_NAMES: [(&str, &str); 2] =
    [("Exchange { kind: ", "Errand { job: "), ("BroadcastLeave", "SayFarewell")];

/// The timers of a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PeerTimer {
    /// The next tick of gossip.
    Gossip,
    /// The next probe.
    Probe,
    /// A probe has not been answered yet, so others are asked to try.
    ProbeTimeout(u32),
    /// The time for the answer to a probe is over.
    ProbeDeadline(u32),
    /// A member that is probed for another peer has not answered.
    RelayTimeout(u32),
    /// The time to refute a suspicion may be over.
    Suspicion(PeerId),
    /// The next push-pull.
    PushPull,
    /// The next bulk sync.
    BulkSync,
    /// The next attempt to reach a failed node.
    Reconnect,
    /// The first nodes of the cluster are joined again.
    Rejoin,
    /// A step of an exchange may have reached its deadline.
    Exchange(u32),
    /// Tombstones are checked.
    Reap,
    /// Nodes that are gone are checked.
    ReapNodes,
}

/// A connection that a peer wants to open.
#[derive(Clone, Debug)]
pub(super) struct Dial {
    pub(super) host: HostId,
    pub(super) purpose: Purpose,
    pub(super) dialled: Dialled,
}

/// The random streams of a host's gossip, one per purpose.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct PeerRng {
    pub(super) members: Stream,
    pub(super) probes: Stream,
    pub(super) tables: Stream,
    pub(super) partners: Stream,
}

/// The hosts that receive a tick.
pub(super) type Recipients = [Option<HostId>; GOSSIP_PEERS];

/// One batch of records that is sent to several hosts.
#[derive(Clone, Debug)]
pub(super) struct Multicast<V> {
    pub(super) network: NetworkId,
    pub(super) records: Vec<TableEvent<V>>,
    pub(super) to: Recipients,
}

/// The effects of a step of a peer.
#[derive(Clone, Debug)]
pub(super) struct PeerEffects<V> {
    /// The time of the step.
    pub(super) now: SimTime,
    /// The versions of records that all peers share, for the time of the step.
    pub(super) versions: Versions<V>,
    pub(super) timers: Vec<(SimTime, PeerTimer)>,
    /// The next tick of gossip.
    pub(super) tick: Option<SimTime>,
    pub(super) datagrams: Vec<(HostId, Datagram<V>)>,
    pub(super) multicasts: Vec<Multicast<V>>,
    pub(super) dials: Vec<Dial>,
    pub(super) changes: Vec<TableChange<V>>,
    pub(super) notices: Vec<Notice>,
}

/// The common state of all processes that have run for a while.
#[derive(Debug)]
pub(super) struct KnownAtStart {
    members: Members,
    nodes: NetworkNodes,
    groups: Vec<Group>,
}

/// One process.
#[derive(Clone, Debug)]
pub(super) struct Peer<V> {
    pub(super) id: PeerId,
    pub(super) host: HostId,
    /// Ticks are due at this time and whole periods later.
    phase: SimTime,
    incarnation: u32,
    pub(super) members: Members,
    nodes: NetworkNodes,
    pub(super) tables: Tables<V>,
    /// How badly this peer itself seems to be connected: its probes may take this many times longer, plus one.
    awareness: u8,
    probe: Option<Probe>,
    relays: SortedMap<u32, Relay>,
    numbers: u32,
    rumors: Broadcasts<PeerId, Rumor>,
    network_rumors: Broadcasts<(PeerId, NetworkId), Rumor>,
    node_rumors: Broadcasts<(PeerId, u64), Rumor>,
    exchanges: SortedMap<u32, Exchange>,
    /// The hosts through which it joined the cluster.
    bootstrap: Vec<HostId>,
    /// Operations that wait until it has joined the cluster.
    waiting: Vec<Operation<V>>,
    pub(super) gossip_armed: bool,
    /// The first postponed tick. Its packets would contain no news.
    pub(super) deferred: Option<SimTime>,
    reap_armed: Option<SimTime>,
    leaving: bool,
}

impl<V> Default for PeerEffects<V> {
    fn default() -> Self {
        PeerEffects {
            now: SimTime::ZERO,
            versions: Versions::default(),
            timers: Vec::new(),
            tick: None,
            datagrams: Vec::new(),
            multicasts: Vec::new(),
            dials: Vec::new(),
            changes: Vec::new(),
            notices: Vec::new(),
        }
    }
}

impl KnownAtStart {
    pub(super) fn new(peers: &[(PeerId, HostId)], groups: Vec<Group>) -> Self {
        KnownAtStart { members: Members::at_start(peers), nodes: NetworkNodes::at_start(peers), groups }
    }
}

impl<V: Payload> Peer<V> {
    pub(super) fn new(id: PeerId, host: HostId, phase: SimTime, bootstrap: Vec<HostId>) -> Self {
        Peer {
            id,
            host,
            phase,
            incarnation: 1,
            members: Members::new(id),
            nodes: NetworkNodes::default(),
            tables: Tables::new(id),
            awareness: 0,
            probe: None,
            relays: SortedMap::new(),
            numbers: 0,
            rumors: Broadcasts::new(),
            network_rumors: Broadcasts::new(),
            node_rumors: Broadcasts::new(),
            exchanges: SortedMap::new(),
            bootstrap,
            waiting: Vec::new(),
            gossip_armed: false,
            deferred: None,
            reap_armed: None,
            leaving: false,
        }
    }

    /// Sets the state of a process that has run for a while.
    pub(super) fn set_up(&mut self, known: &KnownAtStart, rng: &mut PeerRng, versions: &mut Versions<V>) {
        self.members = known.members.known_to(self.id, &mut rng.probes);
        self.nodes = known.nodes.clone();
        known.groups.iter().for_each(|group| self.tables.set_up(group, versions));
    }

    /// The first tick of a period after a time.
    pub(super) fn tick_after(&self, time: SimTime, period: SimDuration) -> SimTime {
        let period = period.as_nanos();
        let phase = self.phase.as_nanos() % period;
        let passed = (time.as_nanos() + period - phase) % period;
        time + SimDuration::from_nanos(period - passed)
    }

    /// When periodic work is due again that began at a tick and has just ended.
    fn turn_after(&self, began: SimTime, now: SimTime, period: SimDuration) -> SimTime {
        self.tick_after(began, period).max(now)
    }

    /// Handles a timer. `Gossip` starts probes and opens connections, see [`Peer::turn_to_probe`].
    pub(super) fn fire(&mut self, timer: PeerTimer, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        match timer {
            PeerTimer::Gossip => self.gossip(rng, effects),
            PeerTimer::Probe => unreachable!("`Gossip` starts probes"),
            PeerTimer::ProbeTimeout(number) => self.ask_others(number, rng, effects),
            PeerTimer::ProbeDeadline(number) => self.probe_deadline(number, rng, effects),
            PeerTimer::RelayTimeout(number) => self.relay_timeout(number, effects),
            PeerTimer::Suspicion(peer) => {
                if let Some(verdict) = self.members.verdict(effects.now, peer) {
                    self.receive_rumor(verdict, rng, effects);
                }
            }
            PeerTimer::PushPull => self.begin_push_pull(rng, effects),
            PeerTimer::BulkSync => self.begin_bulk_sync(rng, effects),
            PeerTimer::Reconnect => self.begin_reconnect(rng, effects),
            PeerTimer::Rejoin => self.begin_rejoin(effects),
            PeerTimer::Exchange(exchange) => self.exchange_timeout(exchange, rng, effects),
            PeerTimer::Reap => {
                self.reap_armed = None;
                self.tables.reap(effects.now, &mut effects.versions);
            }
            PeerTimer::ReapNodes => {
                self.nodes.reap(effects.now);
                self.arm_node_reaper(effects);
            }
        }
        self.arm(effects);
    }

    /// Handles a tick: sends rumors to some members, and records to some members of each network.
    fn gossip(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        self.gossip_armed = false;
        if self.has_rumors() {
            for peer in self.members.draw_listeners(effects.now, GOSSIP_PEERS, &mut rng.members) {
                let rumors = self.take_rumors(PACKET_BYTES, effects);
                if rumors.is_empty() {
                    break;
                }
                // An exchange that waited for the last transmission of its event can continue before the packet leaves,
                // so the next packet may already announce a leave.
                self.go_on_announced(rng, effects);
                let host = self.members.get(peer).expect("members were drawn").host;
                self.send(host, PacketBody::Gossip, rumors, effects);
            }
        }
        self.tables.take_packets(&mut effects.multicasts);
        for multicast in &mut effects.multicasts {
            let drawn = self.draw_recipients(multicast.network, rng);
            for (recipient, peer) in multicast.to.iter_mut().zip(drawn.into_iter().flatten()) {
                let Some(node) = self.nodes.active(peer) else { break };
                *recipient = Some(node.host);
            }
        }
    }

    /// Chooses the peers that receive a tick in a network.
    pub(super) fn draw_recipients(
        &self,
        network: NetworkId,
        rng: &mut PeerRng,
    ) -> [Option<PeerId>; GOSSIP_PEERS] {
        self.draw_from_group(network, GOSSIP_PEERS, &mut rng.tables)
    }

    /// Chooses some of the other members of a network.
    fn draw_from_group(
        &self,
        network: NetworkId,
        count: usize,
        rng: &mut Stream,
    ) -> [Option<PeerId>; GOSSIP_PEERS] {
        let group = self.tables.group(network);
        // This peer is missing in its own group if it has mistaken its predecessor for its successor.
        let others = group.len() - usize::from(self.tables.takes_part(self.id, network));
        let mut drawn = [None; GOSSIP_PEERS];
        let mut found = 0;
        while found < count.min(others) {
            let peer = group[rng.below(group.len() as u64) as usize];
            if peer != self.id && !drawn.contains(&Some(peer)) {
                drawn[found] = Some(peer);
                found += 1;
            }
        }
        drawn
    }

    /// Takes rumors for a packet with this much room.
    fn take_rumors(&mut self, mut room: u32, effects: &mut PeerEffects<V>) -> Vec<Rumor> {
        let mut taken = Vec::new();
        if !self.has_rumors() {
            return taken;
        }
        let members = retransmissions(self.members.len());
        let nodes = retransmissions(self.nodes.active_count());
        self.rumors.take(&mut room, RUMOR_OVERHEAD, members, &mut taken);
        self.network_rumors.take(&mut room, RUMOR_OVERHEAD, nodes, &mut taken);
        self.node_rumors.take(&mut room, RUMOR_OVERHEAD, nodes, &mut taken);
        self.look_for_announced(effects);
        taken
    }

    /// True if there are rumors to send.
    pub(super) fn has_rumors(&self) -> bool {
        !(self.rumors.is_empty() && self.network_rumors.is_empty() && self.node_rumors.is_empty())
    }

    fn send(&self, to: HostId, body: PacketBody<V>, rumors: Vec<Rumor>, effects: &mut PeerEffects<V>) {
        effects.datagrams.push((to, Datagram { from_host: self.host, body, rumors }));
    }

    /// Sends a probe or the answer to one, with rumors if there is room.
    fn send_with_rumors(&mut self, to: HostId, body: PacketBody<V>, effects: &mut PeerEffects<V>) {
        let rumors = self.take_rumors(PACKET_BYTES - PROBE_BYTES, effects);
        self.send(to, body, rumors, effects);
    }

    /// True if it considers a member alive, without suspicion.
    pub(super) fn holds_for_alive(&self, peer: PeerId) -> bool {
        self.members.get(peer).is_some_and(|member| member.status == PeerStatus::Alive)
    }

    /// True if a push-pull with another peer would tell neither of them anything new. If there is a suspicion, even
    /// known state is news, because it confirms the suspicion.
    pub(super) fn sees_the_same(&self, other: &Self) -> bool {
        let known = |peer: &Self| (peer.members.sum(), peer.tables.parts_sum(), peer.members.has_suspects());
        !self.members.has_suspects() && known(self) == known(other)
    }

    /// The number of processes that it considers members of its cluster, itself included.
    pub(super) fn active_count(&self) -> usize {
        self.nodes.active_count()
    }

    /// True if it considers itself gone.
    pub(super) fn has_given_itself_up(&self) -> bool {
        self.nodes.contains(self.id) && self.nodes.active(self.id).is_none()
    }

    /// True if it considers another process a member of its cluster.
    pub(super) fn knows(&self, other: PeerId) -> bool {
        self.nodes.active(other).is_some()
    }

    /// Sets the timers for the work that is now pending.
    pub(super) fn arm(&mut self, effects: &mut PeerEffects<V>) {
        if !self.gossip_armed && (self.has_rumors() || self.tables.has_queued()) {
            self.gossip_armed = true;
            effects.tick = Some(self.tick_after(effects.now, GOSSIP_INTERVAL));
        }
        if let Some(expiry) = self.tables.first_expiry()
            && self.reap_armed.is_none_or(|armed| armed > expiry)
        {
            self.reap_armed = Some(expiry);
            let margin = REAP_INTERVAL + SimDuration::from_secs(1);
            effects
                .timers
                .push((self.tick_after((expiry - margin).max(effects.now), REAP_INTERVAL), PeerTimer::Reap));
        }
    }

    fn arm_node_reaper(&self, effects: &mut PeerEffects<V>) {
        if self.nodes.lacks_some() {
            effects.timers.push((self.tick_after(effects.now, NODE_REAP_INTERVAL), PeerTimer::ReapNodes));
        }
    }

    fn worse(&mut self, points: u8) {
        self.awareness = (self.awareness + points).min(AWARENESS_MAX - 1);
    }

    /// Adds the peer to the state hash.
    pub(super) fn digest(&self, versions: &VersionsInOrder<'_, V>, digest: &mut Digest) {
        let Self {
            id,
            host,
            phase,
            incarnation,
            members,
            nodes,
            tables,
            awareness,
            probe,
            relays,
            numbers,
            rumors,
            network_rumors,
            node_rumors,
            exchanges,
            bootstrap,
            waiting,
            gossip_armed,
            deferred,
            reap_armed,
            leaving,
        } = self;
        (id, host).digest(digest);
        (phase, incarnation).digest(digest);
        (members, nodes).digest(digest);
        tables.digest(versions, digest);
        awareness.digest(digest);
        Renamed((probe, relays, exchanges), &OLD_NAMES).digest(digest);
        numbers.digest(digest);
        (rumors, (network_rumors, node_rumors)).digest(digest);
        (bootstrap, waiting.len()).digest(digest);
        (gossip_armed, deferred).digest(digest);
        (reap_armed, leaving).digest(digest);
    }
}
