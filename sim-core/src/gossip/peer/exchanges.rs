//! The work of a peer that takes several steps over connections: joining, leaving, push-pulls, bulk syncs, and
//! attempts to reach failed nodes (spec networking 8.1 and 8.4).
//!
//! An exchange has one step under way: it opens a connection, sends an event of this peer until all others should
//! know it, or waits for records. Each step has a deadline.
mod bulk_sync;

use std::collections::VecDeque;

use super::super::limits::{
    BROADCAST_TIMEOUT, BULK_SYNC_ACK, BULK_SYNC_INTERVAL, CONNECT_TIMEOUT, RECONNECT_INTERVAL,
    REJOIN_DURATION, REJOIN_INTERVAL, push_pull_interval,
};
use super::super::members::PeerStatus;
use super::super::message::{Purpose, Rumor};
use super::super::{Notice, Operation, Payload, PeerId};
use super::{Dial, NetworkNodeStatus, Peer, PeerEffects, PeerRng, PeerTimer};
use crate::kernel::{Ppm, SimDuration, SimTime};
use crate::model::{HostId, NetworkId};

/// How long a leaving peer waits until the others have been notified.
const LEAVE_TIMEOUT: SimDuration = SimDuration::from_secs(1);

/// How often an exchange that waits for a transmission wins the race against the next packet of the same tick.
const QUICK_ENOUGH: Ppm = Ppm(500_000);

/// What a connection belongs to on the peer that opened it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialled {
    /// The exchange with this number.
    Exchange(u32),
    /// A probe.
    Probe { number: u32, target: PeerId },
    /// The answer to a bulk sync. No exchange waits for it.
    Answer,
}

/// The purpose of an exchange.
#[derive(Clone, Debug)]
enum ExchangeKind {
    /// The periodic push-pull.
    PushPull,
    /// The periodic bulk sync: the remaining networks, and the partners to ask about the first of them.
    BulkSync { networks: VecDeque<NetworkId>, partners: VecDeque<PeerId> },
    /// An attempt to reach a failed node. Once this peer has announced itself again, the two compare their records.
    Reconnect { peer: PeerId, announced: bool },
    /// Joins the first nodes of the cluster, either at the start of the process or again until this time.
    Join { hosts: VecDeque<HostId>, joined: bool, anew_until: Option<SimTime> },
    /// Joins a network, and compares records with each of its members.
    JoinNetwork { network: NetworkId, partners: VecDeque<PeerId> },
    /// Leaves the cluster.
    Leave,
}

/// The present step of an exchange.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Step {
    /// A connection is being opened; for a push-pull, it must also be answered.
    Connect,
    /// An event of this peer is being sent.
    Announce { version: u64 },
    /// The announcement that this peer has left is being sent.
    BroadcastLeave,
    /// The exchange waits for the records of the other side.
    Records { from: PeerId },
    /// A pause before the next attempt.
    Pause,
}

/// An exchange under way.
#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    kind: ExchangeKind,
    step: Step,
    began: SimTime,
    deadline: SimTime,
}

impl<V: Payload> Peer<V> {
    /// Starts the process: sets its timers, and joins the cluster through the given hosts.
    pub(crate) fn start(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        self.members.set_self(now, self.host, self.incarnation, &mut rng.probes);
        self.nodes.set(now, self.id, self.host, NetworkNodeStatus::Active);
        self.arm_periodic(false, rng, effects);
        if self.bootstrap.is_empty() {
            effects.notices.push(Notice::JoinedCluster { peer: self.id });
            return;
        }
        let hosts = self.bootstrap.iter().copied().collect();
        let exchange = self.begin(now, ExchangeKind::Join { hosts, joined: false, anew_until: None });
        self.join_next(exchange, effects);
    }

    /// Sets the timers of all periodic work. `at_start`: the process has run for a while.
    pub(crate) fn arm_periodic(&mut self, at_start: bool, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        use super::super::limits::{PROBE_INTERVAL, PUSH_PULL_INTERVAL};
        effects.timers.push((self.tick_after(now, PROBE_INTERVAL), PeerTimer::Probe));
        effects.timers.push((self.tick_after(now, BULK_SYNC_INTERVAL), PeerTimer::BulkSync));
        // The first push-pull comes after a random pause and one period. Peers that have run since before the run
        // began are somewhere within a period.
        let pause = rng.partners.span(SimDuration::ZERO, PUSH_PULL_INTERVAL);
        let period = push_pull_interval(self.members.len());
        let first = if at_start { pause } else { pause + period };
        effects.timers.push((now + first, PeerTimer::PushPull));
        if !self.bootstrap.is_empty() {
            effects.timers.push((self.tick_after(now, REJOIN_INTERVAL), PeerTimer::Rejoin));
        }
    }

    /// Performs an operation on networks or records. Until the cluster has been joined, operations wait.
    pub(crate) fn operate(&mut self, operation: Operation<V>, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        let joining =
            |exchange: &Exchange| matches!(exchange.kind, ExchangeKind::Join { anew_until: None, .. });
        if self.exchanges.values().any(joining) {
            self.waiting.push(operation);
            return;
        }
        match operation {
            Operation::Join(network) => self.join_network(network, effects),
            Operation::Leave(network) => {
                let version = self.tables.leave(now, network, &mut effects.versions);
                self.announce_part(network, version, true);
            }
            Operation::Publish { network, key, value } => {
                self.tables.publish(network, key, value, &mut effects.versions);
            }
            Operation::Withdraw { network, key } => {
                self.tables.withdraw(now, network, key, &mut effects.versions);
            }
            Operation::LeaveCluster => {
                let exchange = self.begin(now, ExchangeKind::Leave);
                self.announce(exchange, true, effects);
            }
        }
        self.arm(effects);
    }

    /// True as soon as it was told to leave.
    pub(crate) fn is_leaving(&self) -> bool {
        let waits = self.waiting.iter().any(|operation| matches!(operation, Operation::LeaveCluster));
        waits || self.exchanges.values().any(|exchange| matches!(exchange.kind, ExchangeKind::Leave))
    }

    /// Handles the success or failure of a connection that this peer opened. A bulk sync is complete only once the
    /// other side has answered.
    pub(crate) fn dialled(
        &mut self,
        dialled: Dialled,
        succeeded: bool,
        rng: &mut PeerRng,
        effects: &mut PeerEffects<V>,
    ) {
        match dialled {
            Dialled::Exchange(exchange) => {
                if self.exchanges.get(&exchange).is_some_and(|exchange| exchange.step == Step::Connect) {
                    self.connected(exchange, succeeded, rng, effects);
                }
            }
            Dialled::Probe { number, .. } if succeeded => self.reached_by_connection(number),
            Dialled::Probe { .. } | Dialled::Answer => {}
        }
        self.arm(effects);
    }

    /// Handles the answer of another peer to a bulk sync.
    pub(crate) fn records_came(&mut self, from: PeerId, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let waits = |exchange: &Exchange| exchange.step == Step::Records { from };
        let waiting: Vec<u32> =
            self.exchanges.iter().filter(|(_, exchange)| waits(exchange)).map(|(id, _)| *id).collect();
        for exchange in waiting {
            self.compared(exchange, true, rng, effects);
        }
    }

    /// Sends records to a peer that has sent its own and asked for these.
    pub(crate) fn answer_records(
        &mut self,
        to: PeerId,
        networks: &[NetworkId],
        effects: &mut PeerEffects<V>,
    ) {
        let Some(node) = self.nodes.active(to) else { return };
        let purpose = Purpose::BulkSync { networks: networks.to_vec(), unsolicited: false };
        effects.dials.push(Dial { host: node.host, purpose, dialled: Dialled::Answer });
    }

    /// Handles the deadline of a step.
    pub(super) fn exchange_timeout(&mut self, id: u32, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let Some(exchange) = self.exchanges.get(&id).filter(|exchange| exchange.deadline <= effects.now)
        else {
            return;
        };
        match exchange.step {
            Step::Connect => self.connected(id, false, rng, effects),
            Step::Announce { version } => {
                let sent = self.is_alone() || !self.node_rumors.contains((self.id, version));
                self.announced(id, sent, rng, effects);
            }
            Step::BroadcastLeave => self.gone(id, effects),
            // A bulk sync without an answer counts as a success: the other side may have received the records.
            Step::Records { .. } => self.compared(id, true, rng, effects),
            Step::Pause => self.rejoin(id, effects),
        }
    }

    pub(super) fn begin_push_pull(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let drawn = self.members.draw(1, &mut rng.partners, |_, member| member.status == PeerStatus::Alive);
        match drawn.first().and_then(|partner| self.members.get(*partner)).map(|partner| partner.host) {
            Some(host) => {
                let exchange = self.begin(effects.now, ExchangeKind::PushPull);
                self.connect(exchange, host, Purpose::PushPull, effects);
            }
            None => self.arm_push_pull(effects),
        }
    }

    fn arm_push_pull(&self, effects: &mut PeerEffects<V>) {
        effects.timers.push((effects.now + push_pull_interval(self.members.len()), PeerTimer::PushPull));
    }

    pub(super) fn begin_bulk_sync(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let networks = self.tables.networks().collect();
        let exchange =
            self.begin(effects.now, ExchangeKind::BulkSync { networks, partners: VecDeque::new() });
        self.sync_next(exchange, rng, effects);
    }

    pub(super) fn begin_reconnect(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let failed = self.nodes.failed();
        if failed.is_empty() {
            return;
        }
        let drawn = rng.partners.below(failed.len() as u64) as usize;
        let peer = *failed.iter().nth(drawn).expect("one of the failed was drawn");
        let host = self.nodes.host(peer).expect("failed nodes are known");
        let exchange = self.begin(effects.now, ExchangeKind::Reconnect { peer, announced: false });
        self.connect(exchange, host, Purpose::PushPull, effects);
    }

    /// Schedules attempts to reach failed nodes from the next tick on, unless one is under way.
    pub(super) fn arm_reconnect(&mut self, effects: &mut PeerEffects<V>) {
        let reconnects = |exchange: &Exchange| matches!(exchange.kind, ExchangeKind::Reconnect { .. });
        if !self.exchanges.values().any(reconnects) {
            effects.timers.push((self.tick_after(effects.now, RECONNECT_INTERVAL), PeerTimer::Reconnect));
        }
    }

    pub(super) fn begin_rejoin(&mut self, effects: &mut PeerEffects<V>) {
        let anew_until = Some(effects.now + REJOIN_DURATION);
        let exchange =
            self.begin(effects.now, ExchangeKind::Join { hosts: VecDeque::new(), joined: false, anew_until });
        self.step(exchange, Step::Pause, RECONNECT_INTERVAL, effects);
    }

    fn rejoin(&mut self, id: u32, effects: &mut PeerEffects<V>) {
        let all: VecDeque<HostId> = self.bootstrap.iter().copied().collect();
        if let Some(Exchange { kind: ExchangeKind::Join { hosts, .. }, .. }) = self.exchanges.get_mut(&id) {
            *hosts = all;
        }
        self.join_next(id, effects);
    }

    fn join_network(&mut self, network: NetworkId, effects: &mut PeerEffects<V>) {
        let version = self.tables.join(effects.now, network, &mut effects.versions);
        self.announce_part(network, version, false);
        let own_id = self.id;
        let partners = self.tables.group(network).iter().copied().filter(|peer| *peer != own_id).collect();
        let exchange = self.begin(effects.now, ExchangeKind::JoinNetwork { network, partners });
        self.compare_next(exchange, effects);
    }

    fn announce_part(&mut self, network: NetworkId, version: u64, leaves: bool) {
        let rumor = Rumor::Network { peer: self.id, network, version, leaves };
        self.network_rumors.push((self.id, network), rumor.size_bytes(), rumor);
    }

    fn begin(&mut self, now: SimTime, kind: ExchangeKind) -> u32 {
        self.numbers += 1;
        self.exchanges.insert(
            self.numbers,
            Exchange { kind, step: Step::Pause, began: now, deadline: SimTime::FAR_FUTURE },
        );
        self.numbers
    }

    fn step(&mut self, id: u32, step: Step, limit: SimDuration, effects: &mut PeerEffects<V>) {
        let exchange = self.exchanges.get_mut(&id).expect("the exchange is under way");
        exchange.step = step;
        exchange.deadline = effects.now + limit;
        effects.timers.push((exchange.deadline, PeerTimer::Exchange(id)));
    }

    fn connect(&mut self, id: u32, host: HostId, purpose: Purpose, effects: &mut PeerEffects<V>) {
        self.step(id, Step::Connect, CONNECT_TIMEOUT, effects);
        effects.dials.push(Dial { host, purpose, dialled: Dialled::Exchange(id) });
    }

    /// Sends an event about this node, and waits until it has been sent often enough.
    fn announce(&mut self, id: u32, leaves: bool, effects: &mut PeerEffects<V>) {
        self.tables.network_clock += 1;
        let version = self.tables.network_clock;
        let rumor = Rumor::Node { peer: self.id, version, leaves };
        self.node_rumors.push((self.id, version), rumor.size_bytes(), rumor);
        let limit = if self.is_alone() { SimDuration::ZERO } else { BROADCAST_TIMEOUT };
        self.step(id, Step::Announce { version }, limit, effects);
    }

    fn is_alone(&self) -> bool {
        self.nodes.active_count() <= 1
    }

    /// Called after a transmission, for which an exchange may have waited.
    pub(super) fn look_for_announced(&mut self, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        let own_id = self.id;
        for exchange in self.exchanges.values_mut() {
            let sent = match exchange.step {
                Step::Announce { version } => !self.node_rumors.contains((own_id, version)),
                Step::BroadcastLeave => !self.rumors.contains(own_id),
                Step::Connect | Step::Records { .. } | Step::Pause => false,
            };
            if sent && exchange.deadline > now {
                // The immediate deadline finds that the event was sent.
                exchange.deadline = now;
            }
        }
        let due = self.exchanges.iter().filter(|(_, exchange)| exchange.deadline == now);
        effects.timers.extend(due.map(|(id, _)| (now, PeerTimer::Exchange(*id))));
    }

    /// Continues exchanges whose event was sent often enough before the next packet leaves, if they win the race: in
    /// the real system, a goroutine waits for the transmission while the next packet is being sent.
    pub(super) fn go_on_announced(&mut self, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let own_id = self.id;
        let is_sent = |exchange: &Exchange| match exchange.step {
            Step::Announce { version } => !self.node_rumors.contains((own_id, version)),
            Step::BroadcastLeave | Step::Connect | Step::Records { .. } | Step::Pause => false,
        };
        let sent: Vec<u32> =
            self.exchanges.iter().filter(|(_, exchange)| is_sent(exchange)).map(|(id, _)| *id).collect();
        for id in sent {
            if rng.members.chance(QUICK_ENOUGH) {
                self.announced(id, true, rng, effects);
            }
        }
    }

    fn connected(&mut self, id: u32, succeeded: bool, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let exchange = self.exchanges.get_mut(&id).expect("the exchange is under way");
        match &mut exchange.kind {
            ExchangeKind::PushPull => self.finish(id, effects),
            ExchangeKind::Reconnect { announced, .. } if succeeded && !*announced => {
                *announced = true;
                self.announce(id, false, effects);
            }
            ExchangeKind::Reconnect { peer, .. } if succeeded => {
                let from = *peer;
                self.step(id, Step::Records { from }, BULK_SYNC_ACK, effects);
            }
            ExchangeKind::Reconnect { .. } => self.finish(id, effects),
            ExchangeKind::Join { joined, .. } => {
                *joined |= succeeded;
                self.join_next(id, effects);
            }
            ExchangeKind::BulkSync { partners, .. } | ExchangeKind::JoinNetwork { partners, .. } => {
                let partner = partners.front().copied().expect("a partner was asked");
                if succeeded {
                    self.step(id, Step::Records { from: partner }, BULK_SYNC_ACK, effects);
                } else {
                    self.compared(id, false, rng, effects);
                }
            }
            ExchangeKind::Leave => unreachable!("leaving opens no connection"),
        }
    }

    /// Continues an exchange whose event was sent often enough, or has reached its deadline.
    fn announced(&mut self, id: u32, sent: bool, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        match self.exchanges[&id].kind {
            ExchangeKind::Reconnect { peer, .. } if sent => self.compare_after_reconnect(id, peer, effects),
            ExchangeKind::Leave => self.broadcast_leave(id, rng, effects),
            ExchangeKind::Reconnect { .. }
            | ExchangeKind::Join { .. }
            | ExchangeKind::PushPull
            | ExchangeKind::BulkSync { .. }
            | ExchangeKind::JoinNetwork { .. } => self.finish(id, effects),
        }
    }

    fn compare_after_reconnect(&mut self, id: u32, peer: PeerId, effects: &mut PeerEffects<V>) {
        let networks = self.tables.common_networks(peer);
        match self.nodes.active(peer) {
            Some(node) if !networks.is_empty() => {
                let host = node.host;
                self.connect(id, host, Purpose::BulkSync { networks, unsolicited: true }, effects);
            }
            Some(_) | None => self.finish(id, effects),
        }
    }

    fn broadcast_leave(&mut self, id: u32, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        self.leaving = true;
        let alone = self.is_alone();
        let dead = Rumor::Dead { peer: self.id, incarnation: self.incarnation, from: self.id };
        self.receive_rumor(dead, rng, effects);
        let limit = if alone { SimDuration::ZERO } else { LEAVE_TIMEOUT };
        self.step(id, Step::BroadcastLeave, limit, effects);
    }

    fn gone(&mut self, id: u32, effects: &mut PeerEffects<V>) {
        self.exchanges.remove(&id);
        effects.notices.push(Notice::LeftCluster { peer: self.id });
    }

    /// Joins the cluster through the next of the given hosts. After the last one, this node announces itself.
    fn join_next(&mut self, id: u32, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        let exchange = self.exchanges.get_mut(&id).expect("the exchange is under way");
        let ExchangeKind::Join { hosts, joined, anew_until } = &mut exchange.kind else {
            unreachable!("only joining goes through a list of hosts")
        };
        if let Some(host) = hosts.pop_front() {
            return self.connect(id, host, Purpose::PushPull, effects);
        }
        let (joined, anew_until) = (*joined, *anew_until);
        match anew_until {
            _ if joined => self.announce(id, false, effects),
            Some(until) if now + RECONNECT_INTERVAL < until => {
                let pause = self.tick_after(now, RECONNECT_INTERVAL).since(now);
                self.step(id, Step::Pause, pause, effects);
            }
            Some(_) | None => self.finish(id, effects),
        }
    }

    /// Ends an exchange: schedules the next one of its kind, or starts the operations that waited for it.
    fn finish(&mut self, id: u32, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        let Exchange { kind, began, .. } = self.exchanges.remove(&id).expect("the exchange is under way");
        match kind {
            ExchangeKind::PushPull => self.arm_push_pull(effects),
            ExchangeKind::BulkSync { .. } => {
                effects.timers.push((self.turn_after(began, now, BULK_SYNC_INTERVAL), PeerTimer::BulkSync));
            }
            ExchangeKind::Reconnect { .. } => {
                effects.timers.push((self.turn_after(began, now, RECONNECT_INTERVAL), PeerTimer::Reconnect));
            }
            ExchangeKind::Join { anew_until: Some(_), .. } => {
                effects.timers.push((self.turn_after(began, now, REJOIN_INTERVAL), PeerTimer::Rejoin));
            }
            ExchangeKind::Join { anew_until: None, .. } => {
                effects.notices.push(Notice::JoinedCluster { peer: self.id });
                for operation in std::mem::take(&mut self.waiting) {
                    self.operate(operation, effects);
                }
            }
            ExchangeKind::JoinNetwork { network, .. } => {
                self.tables.set_in_sync(network);
                effects.notices.push(Notice::JoinedNetwork { peer: self.id, network });
            }
            ExchangeKind::Leave => unreachable!("a peer that has left is gone"),
        }
    }
}
