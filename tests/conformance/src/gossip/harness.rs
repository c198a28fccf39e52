//! A cluster of gossip peers alone, as in the recordings: formed within two seconds, with one network and two
//! records per node.
use std::collections::BTreeSet;

use sim_core::gossip::{Gossip, Links, Notice, Operation, Payload, PeerId, RecordKey, TableChange};
use sim_core::kernel::random::Stream;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, NetworkId};

/// The network that all nodes join.
const NETWORK: NetworkId = NetworkId(0);
/// Length of a record's value in the recordings.
const VALUE_BYTES: u32 = 110;
/// The keys of a node's records start at its number times this.
const KEYS: u32 = 1_000;
/// Latency of a packet between two processes.
const DATAGRAM: SimDuration = SimDuration::from_micros(100);
/// Latency of a packet on a connection, including the time that the recorded processes took to handle it.
const CONNECTION: SimDuration = SimDuration::from_micros(900);
/// Time that the machine of the recordings took to start a process.
pub(super) const PROCESS_START: SimDuration = SimDuration::from_millis(14);

/// The content of a record. It is never read, because the version shows what is new.
#[derive(Clone, Debug)]
pub(super) struct TestRecord;

impl Payload for TestRecord {
    fn size_bytes(&self) -> u32 {
        VALUE_BYTES
    }
}

/// The links of one machine, which can be cut between two groups of nodes.
#[derive(Default)]
struct Bridge {
    side_a: Option<BTreeSet<HostId>>,
}

impl Bridge {
    fn passes(&self, from: HostId, to: HostId) -> bool {
        self.side_a.as_ref().is_none_or(|side| side.contains(&from) == side.contains(&to))
    }
}

impl Links for Bridge {
    fn datagram(&mut self, _: SimTime, from: HostId, to: HostId) -> [Option<SimDuration>; 2] {
        [self.passes(from, to).then_some(DATAGRAM), None]
    }

    fn connection(&mut self, _: SimTime, from: HostId, to: HostId) -> Option<SimDuration> {
        self.passes(from, to).then_some(CONNECTION)
    }

    fn is_smooth(&self, from: HostId, to: HostId) -> bool {
        self.passes(from, to)
    }

    fn are_smooth(&self) -> bool {
        self.side_a.is_none()
    }
}

/// A change of a record, as one node observed it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Seen {
    pub(super) at: SimTime,
    pub(super) observer: u32,
    /// The node that owns the record. `number` tells which of its records it is.
    pub(super) owner: u32,
    pub(super) number: u32,
    pub(super) gone: bool,
}

/// The cluster of one run.
pub(super) struct GossipHarness {
    gossip: Gossip<TestRecord>,
    links: Bridge,
    random: Stream,
    nodes: u32,
    pub(super) now: SimTime,
    pub(super) seen: Vec<Seen>,
    pub(super) notices: Vec<(SimTime, Notice)>,
}

impl GossipHarness {
    /// Creates the hosts; no process is running yet.
    pub(super) fn new(nodes: u32, seed: u64) -> Self {
        let mut gossip = Gossip::new(seed);
        (0..nodes).for_each(|node| gossip.add_host(HostId(node), &format!("n{}", node + 1)));
        GossipHarness {
            gossip,
            links: Bridge::default(),
            random: Stream::named(seed, "lab"),
            nodes,
            now: SimTime::ZERO,
            seen: Vec::new(),
            notices: Vec::new(),
        }
    }

    /// A cluster of nodes that started at random times within two seconds, 6 to 12 s after they all know each other.
    pub(super) fn formed(nodes: u32, seed: u64) -> Self {
        let mut harness = GossipHarness::new(nodes, seed);
        let mut starts: Vec<SimTime> = (0..nodes).map(|_| harness.within(1_000, 3_000)).collect();
        starts[0] = SimTime::from_millis(900);
        harness.start_all(&starts);
        let wait = harness.within(6_000, 12_000).since(SimTime::ZERO);
        harness.run_until(SimTime::from_secs(4) + wait);
        harness.seen.clear();
        harness.notices.clear();
        harness
    }

    /// Starts every node at its time, and creates two records on each.
    pub(super) fn start_all(&mut self, starts: &[SimTime]) {
        let mut order: Vec<(SimTime, u32)> = starts.iter().copied().zip(0..).collect();
        order.sort();
        for (at, node) in order {
            self.run_until(at);
            self.start(node);
            self.join(node);
            (0..2).for_each(|number| self.write(node, number));
        }
    }

    /// A random time in a range of milliseconds.
    pub(super) fn within(&mut self, from_ms: u64, to_ms: u64) -> SimTime {
        self.between(SimTime::from_millis(from_ms), SimTime::from_millis(to_ms))
    }

    /// A random time between two others.
    pub(super) fn between(&mut self, from: SimTime, to: SimTime) -> SimTime {
        SimTime::ZERO + self.random.span(from.since(SimTime::ZERO), to.since(SimTime::ZERO))
    }

    /// Starts a process. It joins through the first three nodes; the first node starts alone.
    pub(super) fn start(&mut self, node: u32) {
        let first = self.gossip.process(HostId(0)).is_none() && node == 0 && self.now < SimTime::from_secs(4);
        let bootstrap: Vec<HostId> =
            if first { Vec::new() } else { (0..self.nodes.min(3)).map(HostId).collect() };
        self.gossip.start(self.now, HostId(node), &bootstrap, &mut self.links);
    }

    /// Lets a node join the network, as soon as it has joined the cluster.
    pub(super) fn join(&mut self, node: u32) {
        self.operate(node, Operation::Join(NETWORK));
    }

    /// Lets a node leave the network.
    pub(super) fn leave_network(&mut self, node: u32) {
        self.operate(node, Operation::Leave(NETWORK));
    }

    /// Lets a node leave the cluster.
    pub(super) fn leave_cluster(&mut self, node: u32) {
        self.operate(node, Operation::LeaveCluster);
    }

    /// Creates or updates a record of a node.
    pub(super) fn write(&mut self, node: u32, number: u32) {
        let key = RecordKey(node * KEYS + number);
        self.operate(node, Operation::Publish { network: NETWORK, key, value: TestRecord });
    }

    /// Deletes a record of a node.
    pub(super) fn delete(&mut self, node: u32, number: u32) {
        self.operate(node, Operation::Withdraw { network: NETWORK, key: RecordKey(node * KEYS + number) });
    }

    /// Kills a process. If `silent`, its host does not refuse connections, but does not answer.
    pub(super) fn kill(&mut self, node: u32, silent: bool) {
        self.gossip.stop(self.now, HostId(node), !silent);
    }

    /// Cuts the links between these nodes and the others.
    pub(super) fn cut(&mut self, side_a: &[u32]) {
        self.links.side_a = Some(side_a.iter().map(|node| HostId(*node)).collect());
    }

    /// Repairs all links.
    pub(super) fn heal(&mut self) {
        self.links.side_a = None;
    }

    /// Runs until a time.
    pub(super) fn run_until(&mut self, end: SimTime) {
        self.gossip.run_until(end, &mut self.links);
        self.now = end;
        self.collect();
    }

    /// Runs until a matching notice, but at most until `end`.
    pub(super) fn run_until_notice(
        &mut self,
        end: SimTime,
        wanted: impl Fn(&Notice) -> bool,
    ) -> Option<SimTime> {
        let mut checked = self.notices.len();
        while let Some(due) = self.gossip.next_time().filter(|due| *due <= end) {
            self.run_until(due);
            let found = self.notices[checked..].iter().find(|(_, notice)| wanted(notice));
            if let Some((at, _)) = found {
                return Some(*at);
            }
            checked = self.notices.len();
        }
        None
    }

    /// The process of a node.
    pub(super) fn process(&self, node: u32) -> Option<PeerId> {
        self.gossip.process(HostId(node))
    }

    /// Number of records that a node knows.
    pub(super) fn known(&self, node: u32) -> usize {
        self.gossip.records(HostId(node), NETWORK).count()
    }

    fn operate(&mut self, node: u32, operation: Operation<TestRecord>) {
        self.gossip.operate(self.now, HostId(node), operation, &mut self.links);
        self.collect();
    }

    fn collect(&mut self) {
        for (at, observer, change) in self.gossip.take_changes() {
            let TableChange { key, current, .. } = change;
            self.seen.push(Seen {
                at,
                observer: observer.0,
                owner: key.0 / KEYS,
                number: key.0 % KEYS,
                gone: current.is_none(),
            });
        }
        self.notices.extend(self.gossip.take_notices());
    }
}
