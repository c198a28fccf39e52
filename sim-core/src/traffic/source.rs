//! A source of requests: when the next one is due, which client sends it, and through which node.
use std::sync::Arc;

use super::client::{Client, ClientKey};
use super::departures::BackendPath;
use super::entries::EntryNodes;
use super::request::List;
use super::sockets::Sockets;
use super::tally::Tally;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest, Stream};
use crate::model::RunInput;
use crate::model::setup::rate_curve::RateCurve;
use crate::model::setup::{ClientNetwork, Load, Origin, Traffic as Plan};
use crate::model::{FactId, HostId, TaskId};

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
}

impl RequestSource {
    /// The name of its random stream.
    pub(super) fn stream_name(plan: &Plan) -> String {
        format!("traffic/{}", plan.name)
    }

    pub(super) fn new(plan: &Plan, setup: &RunInput, rng: Stream) -> Self {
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

    /// The number of requests that a source with a rate is expected to send in a period. None for other sources.
    pub(super) fn expected_requests(&self, from: SimTime, to: SimTime) -> Option<u64> {
        match (&self.plan.load, &self.curve) {
            (Load::Users { .. } | Load::OnDemand, _) => None,
            (_, Some(curve)) => Some(curve.requests(from.since(self.began), to.since(self.began))),
            (Load::Constant(interval) | Load::Poisson(interval), None) => {
                Some(to.since(from).as_nanos() / interval.as_nanos().max(1))
            }
        }
    }

    /// Treats the connections of its clients as if they had been used so much later.
    pub(super) fn postpone_connections(&mut self, by: SimDuration) {
        for client in self.clients.values_mut() {
            client.connection.iter_mut().for_each(|connection| connection.used += by);
            client.untranslated.iter_mut().for_each(|(_, used)| *used += by);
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
