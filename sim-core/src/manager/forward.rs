//! Forwards requests from a manager that does not lead to the leader (spec control-plane 3.6).
use std::collections::VecDeque;

use crate::kernel::{Renamed, SimDuration, SortIndirect, SortedMap, StateDigest};
use crate::model::{FactId, HostId, NodeId};
use crate::protocol::{CallId, Component, Effects, ManagerTimer, ReplyTo, Request, RpcMessage, Timer};

/// How often a waiting request checks whether there is a leader.
pub(crate) const LEADER_POLL: SimDuration = SimDuration::from_secs(1);
/// Delay before a request that did not reach the leader looks for one again.
pub(crate) const BROKEN_POLL: SimDuration = SimDuration::from_millis(500);
/// After this many ticks without a leader, requests fail at once.
pub(crate) const LOST_QUORUM_TICKS: u64 = 10;
/// The error of such requests.
pub(crate) const NO_LEADER: &str = "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";

/// Requests that were forwarded to a leader or wait for one.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct Forwarding {
    /// Requests of clients, and streams, by the call that this manager made to the leader.
    passed_on: SortedMap<CallId, PassedOn>,
    /// Heartbeats and reports, also by call. Their callers never hang up. They far outnumber all other
    /// requests, and are answered in the order in which they were forwarded, unless the leader changes.
    brief: VecDeque<(CallId, PassedOn)>,
    /// The calls on which callers may hang up.
    #[digest(skip = "follows from the calls")]
    call_of: SortedMap<ReplyTo, CallId>,
    /// Requests that wait for a leader, in order of arrival. Each has its own timer.
    #[digest(value = Renamed(waiting, &[("leader_wait: ", "patience: ")]))]
    waiting: SortedMap<u64, Waiting>,
    /// The places of the waiting requests that have no timer, because they wait for the removal of a peer.
    #[digest(skip = "they are among the waiting requests")]
    held: Vec<u64>,
    /// The last number that was given to a waiting request.
    next_place: u64,
}

/// A request that waits for a leader.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) reply: ReplyTo,
    pub(crate) request: Request,
    pub(crate) cause: FactId,
    /// What to do if there is still no leader.
    pub(crate) leader_wait: LeaderWait,
}

/// How long a request waits for a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaderWait {
    /// There was no leader. The request waits as long as its caller does.
    Endless,
    /// The leader's host refused the connection. The request is tried once more as if it were new.
    Once,
}

/// A request that was forwarded to the leader.
#[derive(Clone, Debug, StateDigest)]
struct PassedOn {
    reply: ReplyTo,
    leader: HostId,
    /// The request and its cause, if it is retried after the leader's host has refused the connection.
    #[digest(debug)]
    again: Option<Box<(Request, FactId)>>,
}

impl Forwarding {
    /// Forwards a request to the leader's host, on behalf of this manager's node.
    pub(crate) fn pass_on(
        &mut self,
        by: NodeId,
        (reply, request): (ReplyTo, Request),
        leader: HostId,
        effects: &mut Effects,
    ) {
        let call = effects.ids.mint_call(Component::Manager);
        if let Request::Dispatcher(request) = &request {
            // Agents do not need another attempt: they just start a new session.
            let passed_on = PassedOn { reply, leader, again: None };
            match request.is_stream() {
                true => self.insert(call, passed_on),
                false => self.brief.push_back((call, passed_on)),
            }
        } else {
            let again = Some(Box::new((request.clone(), effects.cause())));
            self.insert(call, PassedOn { reply, leader, again });
        }
        let request = Request::Forwarded { by, from: reply.host, request: Box::new(request) };
        effects.send(leader, RpcMessage::Request { call, request });
    }

    /// Adds a stream that was forwarded before the run began. Returns the call to the leader.
    pub(crate) fn at_start(&mut self, reply: ReplyTo, leader: HostId, effects: &mut Effects) -> CallId {
        let call = effects.ids.mint_call(Component::Manager);
        self.insert(call, PassedOn { reply, leader, again: None });
        call
    }

    fn insert(&mut self, call: CallId, passed_on: PassedOn) {
        self.call_of.insert(passed_on.reply, call);
        self.passed_on.insert(call, passed_on);
    }

    /// The position of a call among the brief ones.
    fn place(&self, call: CallId) -> Option<usize> {
        match self.brief.front() {
            Some((first, _)) if *first == call => Some(0),
            _ => self.brief.binary_search_by_key(&call, |(call, _)| *call).ok(),
        }
    }

    /// All calls in order.
    fn all(&self) -> Vec<(CallId, &PassedOn)> {
        let lasting = self.passed_on.iter().map(|(call, passed_on)| (*call, passed_on));
        let brief = self.brief.iter().map(|(call, passed_on)| (*call, passed_on));
        let mut all: Vec<_> = lasting.chain(brief).collect();
        all.sort_indirect_by_key(|(call, _)| *call);
        all
    }

    /// Keeps a request until it looks for a leader again.
    pub(crate) fn wait(
        &mut self,
        reply: ReplyTo,
        request: Request,
        leader_wait: LeaderWait,
        effects: &mut Effects,
    ) {
        let pause = match leader_wait {
            LeaderWait::Endless => LEADER_POLL,
            LeaderWait::Once => BROKEN_POLL,
        };
        self.next_place += 1;
        let place = self.next_place;
        effects.set_timer(Timer::Manager(ManagerTimer::LeaderPoll(place)), effects.now() + pause);
        self.waiting.insert(place, Waiting { reply, request, cause: effects.cause(), leader_wait });
    }

    /// Keeps a request until the removal of a peer is over. Then it is tried as if it were new.
    pub(crate) fn hold(&mut self, reply: ReplyTo, request: Request, effects: &Effects) {
        self.next_place += 1;
        self.held.push(self.next_place);
        let waiting = Waiting { reply, request, cause: effects.cause(), leader_wait: LeaderWait::Once };
        self.waiting.insert(self.next_place, waiting);
    }

    /// Takes the places of the requests that [`Self::hold`] has kept.
    pub(crate) fn take_held(&mut self) -> Vec<u64> {
        std::mem::take(&mut self.held)
    }

    /// Takes a request that looks for a leader again, if its caller still waits.
    pub(crate) fn take_waiting(&mut self, place: u64) -> Option<Waiting> {
        self.waiting.remove(&place)
    }

    /// The caller on whose behalf this manager made a call.
    pub(crate) fn origin(&self, call: CallId) -> Option<ReplyTo> {
        let brief = || self.place(call).map(|place| &self.brief[place].1);
        self.passed_on.get(&call).or_else(brief).map(|passed_on| passed_on.reply)
    }

    /// Ends a forwarded call. Returns its caller, and the request if it can be retried.
    pub(crate) fn finish(&mut self, call: CallId) -> Option<(ReplyTo, Option<(Request, FactId)>)> {
        if let Some(place) = self.place(call) {
            let (_, PassedOn { reply, .. }) = self.brief.remove(place)?;
            return Some((reply, None));
        }
        let PassedOn { reply, again, .. } = self.passed_on.remove(&call)?;
        self.call_of.remove(&reply);
        Some((reply, again.map(|again| *again)))
    }

    /// Forgets a request whose caller has hung up. Returns the call to hang up, and its host.
    pub(crate) fn hang_up(&mut self, reply: ReplyTo) -> Option<(CallId, HostId)> {
        self.waiting.retain(|_, waiting| waiting.reply != reply);
        let call = self.call_of.remove(&reply)?;
        let PassedOn { leader, .. } = self.passed_on.remove(&call)?;
        Some((call, leader))
    }

    /// Calls that wait for an answer from a host.
    pub(crate) fn calls_to(&self, leader: HostId) -> Vec<CallId> {
        let theirs = self.all().into_iter().filter(|(_, passed_on)| passed_on.leader == leader);
        theirs.map(|(call, _)| call).collect()
    }

    /// All forwarded calls, each with the host that must answer.
    pub(crate) fn calls(&self) -> impl Iterator<Item = (CallId, HostId)> {
        self.all().into_iter().map(|(call, passed_on)| (call, passed_on.leader))
    }

    /// Forgets all requests. Returns their callers.
    pub(crate) fn close(&mut self) -> Vec<ReplyTo> {
        let closed = std::mem::take(self);
        self.next_place = closed.next_place;
        let passed_on = closed.all().into_iter().map(|(_, passed_on)| passed_on.reply);
        passed_on.chain(closed.waiting.values().map(|waiting| waiting.reply)).collect()
    }

    /// Forgets the requests of a host whose process has died. Returns the calls to hang up, with their hosts.
    pub(crate) fn forget(&mut self, host: HostId) -> Vec<(CallId, HostId)> {
        self.waiting.retain(|_, waiting| waiting.reply.host != host);
        let theirs = self.all().into_iter().filter(|(_, passed_on)| passed_on.reply.host == host);
        let theirs: Vec<(CallId, HostId)> =
            theirs.map(|(call, passed_on)| (call, passed_on.leader)).collect();
        for (call, _) in &theirs {
            self.finish(*call);
        }
        theirs
    }
}
