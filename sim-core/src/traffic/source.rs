//! A source of requests: when the next one is due, which client sends it, and through which node.

use super::client::{Client, ClientKey};
use super::departures::BackendPath;
use super::entries::EntryNodes;
use super::request::List;
use super::sockets::Sockets;
use super::tally::Tally;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest, Stream};
use crate::model::RunInput;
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

    /// The time until the next request, for sources whose rate does not depend on the answers.
    pub(super) fn interval(&mut self) -> Option<SimDuration> {
        match self.plan.load {
            Load::Constant(interval) => Some(interval),
            Load::Poisson(mean) => Some(self.rng.exponential(mean)),
            Load::Users { .. } | Load::OnDemand => None,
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
