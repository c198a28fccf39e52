//! A source of requests: when the next one is due, which client sends it, and through which node.
use std::ops::Range;
use std::sync::Arc;

use super::client::{Client, ClientKey, FLOW_IDLE_MAX, IDLE_MAX};
use super::departures::BackendPath;
use super::entries::EntryNodes;
use super::reasons::ReasonCounts;
use super::request::List;
use super::sockets::Sockets;
use super::tally::Tally;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest, Stream};
use crate::mesh::RECORD_TTL;
use crate::model::setup::rate_curve::{RATE_UNIT, RateCurve};
use crate::model::setup::{ClientNetwork, Load, Origin, Traffic as Plan};
use crate::model::{FactId, HostId, Setup, TaskId};

/// A source and its state.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct RequestSource {
    #[digest(skip = "never changes")]
    pub(super) plan: Plan,
    #[digest(skip = "never changes")]
    pub(super) network: ClientNetwork,
    #[digest(skip = "follows from the plan")]
    pub(super) path: BackendPath,
    /// Its rate, if that varies.
    #[digest(skip = "never changes")]
    pub(super) curve: Option<Arc<RateCurve>>,
    #[digest(skip = "follows from the end and the plan")]
    pub(super) began: SimTime,
    pub(super) rng: Stream,
    /// The fact that recorded its start, and the time at which it ends.
    pub(super) begun: FactId,
    pub(super) ends: SimTime,
    /// The number of turns so far.
    turn: u64,
    pub(super) entries: EntryNodes,
    pub(super) sockets: Sockets,
    #[digest(items)]
    clients: SortedMap<ClientKey, Client>,
    /// The requests in flight, sorted by deadline.
    #[digest(skip = "follows from the requests")]
    pub(super) deadlines: List,
    /// True if a check of the first deadline is in the queue.
    pub(super) deadline_awaited: bool,
    pub(super) tally: Tally,
    /// The late answers that the record of reasons does not have yet.
    #[digest(skip = "reasons do not affect the run")]
    pub(super) late: ReasonCounts,
}

impl RequestSource {
    /// The name of its random stream.
    pub(super) fn stream_name(plan: &Plan) -> String {
        format!("traffic/{}", plan.name)
    }

    pub(super) fn new(plan: &Plan, setup: &Setup, rng: Stream) -> Self {
        let entries = match &plan.origin {
            Origin::Outside { through, check } => EntryNodes::new(through, *check),
            Origin::Tasks { .. } | Origin::Calls { .. } => EntryNodes::default(),
        };
        RequestSource {
            rng,
            plan: plan.clone(),
            network: setup.client_networks.get(&plan.name).copied().unwrap_or_default(),
            curve: setup.rate_curves.get(&plan.name).cloned(),
            began: SimTime::ZERO,
            sockets: Sockets::default(),
            path: BackendPath::of(plan),
            begun: FactId(0),
            ends: SimTime::ZERO,
            turn: 0,
            entries,
            clients: SortedMap::new(),
            deadlines: List::default(),
            deadline_awaited: false,
            tally: Tally::new(),
            late: ReasonCounts::default(),
        }
    }

    /// When a source with a rate that has just begun sends its first request.
    pub(super) fn first_arrival(&mut self) -> SimTime {
        match (&self.plan.load, &self.curve) {
            (Load::Constant(_), None) => self.began,
            (Load::Constant(_), Some(curve)) => self.arrival_on(curve, self.began, SimDuration::ZERO),
            _ => self.next_arrival(self.began),
        }
    }

    /// When a source with a rate sends the request after the one at `now`.
    #[inline]
    pub(super) fn next_arrival(&mut self, now: SimTime) -> SimTime {
        const SECOND: SimDuration = SimDuration::from_secs(1);
        match (&self.plan.load, &self.curve) {
            (Load::Constant(interval), None) => now + *interval,
            (Load::Poisson(mean), None) => now + self.rng.exponential(*mean),
            (Load::Constant(_), Some(curve)) => self.arrival_on(curve, now, SECOND),
            (Load::Poisson(_), Some(curve)) => {
                let gap = self.rng.exponential(SECOND);
                self.arrival_on(curve, now, gap)
            }
            (Load::Users { .. } | Load::OnDemand, _) => {
                unreachable!("only sources with a rate have arrivals")
            }
        }
    }

    /// See [`RateCurve::next_request`]. If the source sends no further request, it is its end.
    fn arrival_on(&self, curve: &RateCurve, now: SimTime, gap: SimDuration) -> SimTime {
        let next = curve.next_request(now.since(self.began), gap).map(|age| self.began + age);
        next.map_or(self.ends, |next| next.min(self.ends))
    }

    /// When a source with a rate sends next, if a request was `due` when a pause began that ends `now`.
    pub(super) fn arrival_after_pause(&mut self, due: SimTime, now: SimTime) -> SimTime {
        match (&self.plan.load, &self.curve) {
            _ if due >= now => due,
            (Load::Constant(interval), None) => due.repeated_until(now, *interval),
            (Load::Constant(_), Some(curve)) => self.arrival_on(curve, now, SimDuration::from_millis(500)),
            _ => self.next_arrival(now),
        }
    }

    /// The number of requests that a source with a rate is expected to have sent before a time. None for other sources.
    pub(super) fn expected_requests(&self, before: SimTime) -> Option<u64> {
        let age = before.since(self.began);
        match (&self.plan.load, &self.curve) {
            (Load::Users { .. } | Load::OnDemand, _) => None,
            (_, Some(curve)) => Some(curve.requests(SimDuration::ZERO, age)),
            (Load::Constant(interval) | Load::Poisson(interval), None) => {
                Some(age.as_nanos().div_ceil(interval.as_nanos().max(1)))
            }
        }
    }

    /// The rate at which it sends by itself, in the unit of curves. For users, that is only an estimate.
    pub(super) fn rate_at(&self, time: SimTime) -> u64 {
        let of_interval = |interval: SimDuration| RATE_UNIT * 1_000_000_000 / interval.as_nanos().max(1);
        match (&self.plan.load, &self.curve) {
            _ if time >= self.ends => 0,
            (Load::OnDemand, _) => 0,
            (Load::Users { users, think }, _) => {
                u64::from(*users) * of_interval(think.mean() + SimDuration::from_millis(100))
            }
            (_, Some(curve)) => curve.steps_from(time.since(self.began)).next().map_or(0, |(_, rate)| rate),
            (Load::Constant(interval) | Load::Poisson(interval), None) => of_interval(*interval),
        }
    }

    /// The mean of its curve in a period. Zero without a curve.
    pub(super) fn mean_rate(&self, period: &Range<SimTime>) -> u64 {
        let curve = self.curve.as_ref().filter(|_| period.start < self.ends);
        curve.map_or(0, |curve| curve.mean(period.start.since(self.began), period.end.since(self.began)))
    }

    /// The number of requests with which each entry node, and each client that keeps a connection, has had a turn.
    pub(super) fn turns(&self) -> u64 {
        let clients = match (&self.plan.load, self.plan.client.kept_connections) {
            (Load::Users { users, .. }, 1..) => *users,
            (_, kept) => kept,
        };
        u64::from(clients).max(self.entries.hosts().count() as u64)
    }

    /// The service whose tasks are its clients.
    pub(super) fn sends_from(&self) -> Option<&str> {
        if let Origin::Tasks { service } = &self.plan.origin { Some(service) } else { None }
    }

    /// How long a load balancer remembers its idle connections or flows.
    pub(super) fn idle_max(&self) -> SimDuration {
        if self.plan.sends_datagrams() { FLOW_IDLE_MAX } else { IDLE_MAX }
    }

    /// The number of its requests that have failed or were late.
    pub(super) fn lost(&self) -> u64 {
        self.tally.total().failed() + self.tally.total().late()
    }

    /// Treats its clients as if they had gone on during a pause. Addresses from before the `last_change` expire as they are.
    pub(super) fn postpone_clients(&mut self, pause: Range<SimTime>, last_change: SimTime) {
        let by = pause.end.since(pause.start);
        self.sockets.postpone(by);
        for client in self.clients.values_mut() {
            client.connection.iter_mut().for_each(|connection| connection.used += by);
            client.untranslated.iter_mut().for_each(|(_, used)| *used += by);
            for known in client.addresses.iter_mut().filter(|known| known.asked > last_change) {
                known.asked = (known.asked + RECORD_TTL).repeated_until(pause.end, RECORD_TTL) - RECORD_TTL;
            }
        }
    }

    /// The think time of a user before the next request.
    pub(super) fn think(&mut self) -> Option<SimDuration> {
        match self.plan.load {
            Load::Users { think, .. } => Some(think.draw(&mut self.rng)),
            Load::Constant(_) | Load::Poisson(_) | Load::OnDemand => None,
        }
    }

    /// Takes the next turn. Turns are counted from zero.
    pub(super) fn next_turn(&mut self) -> u64 {
        self.turn += 1;
        self.turn - 1
    }

    /// The state of a client, which is created if needed.
    pub(super) fn client(&mut self, key: ClientKey) -> &mut Client {
        self.clients.entry(key).or_default()
    }

    /// The last connection of each client: the task that the client runs in, if any, and the task that it is connected to.
    pub(super) fn connections(&self) -> impl Iterator<Item = (Option<TaskId>, TaskId)> {
        self.clients.iter().filter_map(|(key, client)| Some((key.task, client.connection?.target.task)))
    }

    /// Forgets the flows that a machine without power no longer remembers.
    pub(super) fn forget_flows(&mut self, host: HostId) {
        self.sockets.forget(host);
        for client in self.clients.values_mut() {
            client.untranslated = client.untranslated.filter(|(entry, _)| *entry != host);
        }
    }
}
