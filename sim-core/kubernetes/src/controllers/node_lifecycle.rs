//! The node lifecycle controller: it notices lost nodes and taints them, unless too many are lost.
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimDuration, SimTime, Stream};

use crate::agenda::{Agenda, ControllerWork, Ticker, Work};
use crate::fact::{Brake, Fact};
use crate::hosts::Hosts;
use crate::setup::ZONE;
use crate::store::{Node, NodeId, Store};

const MONITOR_PERIOD: SimDuration = SimDuration::from_secs(5);
/// A node is lost when its lease has not changed for this long.
const GRACE_PERIOD: SimDuration = SimDuration::from_secs(50);
/// The time between two taints in a zone.
const TAINT_PERIOD: SimDuration = SimDuration::from_secs(10);
const SLOW_TAINT_PERIOD: SimDuration = SimDuration::from_secs(100);
/// A zone with more nodes is only slowed down by the brake.
const SMALL_ZONE_MAX: usize = 50;

#[derive(Debug)]
pub(super) struct NodeLifecycle {
    looks: Ticker,
    /// When this controller began. It knows of no earlier renewal.
    since: SimTime,
    /// The nodes about which a look could find something, each with its latest change, and whether it is one look late.
    watched: BTreeMap<NodeId, (FactId, bool)>,
    /// The nodes that it knows to be lost, each with the fact that says so.
    lost: BTreeMap<NodeId, FactId>,
    zones: BTreeMap<Arc<str>, Zone>,
}

#[derive(Debug, Default)]
struct Zone {
    brake: Brake,
    /// The lost nodes that wait for their taint.
    waiting: VecDeque<NodeId>,
    next_turn: SimTime,
}

impl Zone {
    fn period(&self) -> Option<SimDuration> {
        match self.brake {
            Brake::Released => Some(TAINT_PERIOD),
            Brake::Slowed => Some(SLOW_TAINT_PERIOD),
            Brake::MostLost | Brake::AllLost => None,
        }
    }
}

fn zone_of(node: &Node) -> &str {
    node.spec.labels.get(ZONE).map_or("", String::as_str)
}

impl NodeLifecycle {
    /// A controller that has run for long at time zero, or one that starts now.
    pub(super) fn new(since: SimTime, rng: &mut Stream) -> Self {
        let random = Ticker::random(MONITOR_PERIOD, rng);
        let looks = if since == SimTime::ZERO { random } else { Ticker::new(since, MONITOR_PERIOD) };
        NodeLifecycle {
            looks,
            since,
            watched: BTreeMap::new(),
            lost: BTreeMap::new(),
            zones: BTreeMap::new(),
        }
    }

    pub(super) fn watch(&mut self, store: &Store, agenda: &mut Agenda, node: NodeId) {
        self.watched.insert(node, (store.cause, agenda.misses_turn(MONITOR_PERIOD)));
        agenda.at(self.looks.next(store.now), store.cause, Work::Controller(ControllerWork::MonitorNodes));
    }

    /// One look at the leases.
    pub(super) fn monitor(&mut self, store: &mut Store, agenda: &mut Agenda, hosts: &Hosts) {
        let mut change = None;
        for (node, (changed, is_late)) in std::mem::take(&mut self.watched) {
            let silence = hosts[node].silence.filter(|_| store[node].exists);
            if let Some((renewal, cause)) = silence.filter(|_| store[node].is_ready) {
                let seen = self.looks.next(renewal.max(self.since)) + MONITOR_PERIOD.times(is_late.into());
                if store.now >= seen + GRACE_PERIOD {
                    change = Some(store.because(cause, |store| self.lose(store, agenda, node)));
                } else {
                    self.watched.insert(node, (changed, is_late));
                }
            }
            if store[node].is_ready || !store[node].exists {
                if self.lost.remove(&node).is_some() {
                    self.zones.values_mut().for_each(|zone| zone.waiting.retain(|other| *other != node));
                    store.because(changed, |store| store.set_no_execute(node, false));
                    change = change.or(Some(changed));
                }
            } else if !self.lost.contains_key(&node) {
                change = Some(store.because(changed, |store| self.lose(store, agenda, node)));
            }
        }
        // These two race, which decides how many nodes are tainted before a brake acts.
        if let Some(cause) = change {
            agenda.after(store.now, cause, Work::Controller(ControllerWork::TaintNodes));
            agenda.after(store.now, cause, Work::Controller(ControllerWork::SetBrakes));
        }
        if !self.watched.is_empty() {
            agenda.at(
                self.looks.after(store.now),
                store.cause,
                Work::Controller(ControllerWork::MonitorNodes),
            );
        }
    }

    fn lose(&mut self, store: &mut Store, agenda: &mut Agenda, node: NodeId) -> FactId {
        let lost = store.set_node_ready(node, false);
        for pod in store[node].pods.clone() {
            store.because(lost, |store| store.set_pod_ready(pod, false));
        }
        if self.lost.insert(node, lost).is_none() {
            let zone = self.zones.entry(zone_of(&store[node]).into()).or_default();
            if zone.next_turn == SimTime::ZERO && agenda.misses_turn(TAINT_PERIOD) {
                zone.next_turn = store.now + TAINT_PERIOD;
            }
            zone.waiting.push_back(node);
        }
        lost
    }

    pub(super) fn set_brakes(&mut self, store: &mut Store, agenda: &mut Agenda) {
        let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        for (id, node) in store.nodes().filter(|(_, node)| node.exists) {
            let (all, lost) = counts.entry(zone_of(node)).or_default();
            *all += 1;
            *lost += usize::from(self.lost.contains_key(&id));
        }
        let are_all_lost = counts.values().all(|(all, lost)| all == lost);
        let brake = |(all, lost): (usize, usize)| match lost >= 3 && lost < all && 100 * lost >= 55 * all {
            _ if are_all_lost => Brake::AllLost,
            true if all <= SMALL_ZONE_MAX => Brake::MostLost,
            true => Brake::Slowed,
            false => Brake::Released,
        };
        let brakes: Vec<(Arc<str>, Brake)> =
            counts.into_iter().map(|(name, counts)| (name.into(), brake(counts))).collect();
        for (name, brake) in brakes {
            let zone = self.zones.entry(Arc::clone(&name)).or_default();
            if std::mem::replace(&mut zone.brake, brake) == brake {
                continue;
            }
            let fact = store.record(Fact::Brake(Arc::clone(&name), brake));
            if let Some(period) = zone.period() {
                zone.next_turn = store.now + period;
                agenda.at(zone.next_turn, fact, Work::Controller(ControllerWork::TaintNodes));
            }
            for node in self.lost.keys().copied().filter(|_| brake == Brake::AllLost) {
                if store[node].no_execute.is_some() && zone_of(&store[node]) == &*name {
                    store.because(fact, |store| store.set_no_execute(node, false));
                    zone.waiting.push_back(node);
                }
            }
        }
    }

    /// Taints the nodes whose turn it is. Returns the next turn.
    pub(super) fn taint(&mut self, store: &mut Store) -> Option<SimTime> {
        let turn = |zone: &mut Zone| {
            let period = zone.period()?;
            if zone.next_turn <= store.now {
                // A node that is back needs no turn, even if no look has found it yet.
                zone.waiting.retain(|node| !store[*node].is_ready);
                let node = zone.waiting.pop_front()?;
                zone.next_turn = store.now + period;
                store.because(self.lost[&node], |store| store.set_no_execute(node, true));
            }
            (!zone.waiting.is_empty()).then_some(zone.next_turn)
        };
        self.zones.values_mut().filter_map(turn).min()
    }
}
