//! The life of an agent's session with a dispatcher (spec control-plane 7.1).
//!
//! ```text
//!            delay over              first item within 5 s
//! Waiting ──────────────▶ Opening ─────────────────────────▶ Open
//!    ▲                       │ error, 5 s                      │ any of heartbeat, stream, assignments
//!    └──── back-off ─────────┴─────────────────────────────────┘ and reports failed
//! ```
//!
//! The manager is chosen before the delay begins. Except for the first attempt after a boot, a host with its own manager
//! never connects to another, even if its manager cannot reach a leader. Losing the session does not affect tasks.
mod errors;
mod phase;

use std::borrow::Cow;
use std::sync::Arc;

use self::errors::{NO_MANAGERS, OPENING_TIMED_OUT, heartbeat_error, stream_error};
use self::phase::{Gone, Heartbeat, Phase};
use super::alarm::Alarm;
use super::remotes::Remotes;
use super::reporter::Route;
use crate::kernel::{Ppm, Shared, SimDuration, SimTime, StateDigest, Stream, Streams};
use crate::model::{Fact, FactId, HostId, Node, NodeDescription, NodeId, SessionEvent};
use crate::protocol::{
    AgentTimer, CallError, CallId, CallResult, Component, DispatcherRequest, DueHeartbeat, Effects, Request,
    Response, RpcMessage, SessionId, SessionMessage,
};

/// Timeout for the first item of a session and for the answer to a heartbeat (spec control-plane 1.3).
pub(crate) const DISPATCHER_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// The back-off after the first failure. Each further failure in a row doubles the back-off and adds this value (spec
/// control-plane 1.3).
const BACKOFF_FIRST: SimDuration = SimDuration::from_millis(100);
/// The longest back-off (spec control-plane 1.3).
const BACKOFF_MAX: SimDuration = SimDuration::from_secs(8);
/// How often the end of an open session counts as two failures, because two of the goroutines that serve it report
/// the error before it is closed. This happened in 79 of 190 recorded cases, and never while a session was being
/// opened.
const SECOND_FAILURE: Ppm = Ppm(416_000);

/// The random streams of an agent.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct AgentStreams {
    pub(crate) backoff: Stream,
    pub(crate) manager_choice: Stream,
}

impl AgentStreams {
    /// The streams of the host with this name.
    pub(crate) fn of(streams: &mut Streams, host: &str) -> Self {
        AgentStreams {
            backoff: streams.of_host("backoff", host),
            manager_choice: streams.of_host("manager-choice", host),
        }
    }
}

/// A session with a dispatcher, or the attempts to open one.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Session {
    host: HostId,
    node: NodeId,
    local_manager: bool,
    /// Sent with the next attempt to open a session.
    #[digest(debug)]
    description: Arc<NodeDescription>,
    remotes: Remotes,
    /// The random streams. They are shared, because they are large and only needed when a session ends.
    streams: Shared<AgentStreams>,
    /// The last id that a dispatcher assigned. It is sent when the session is opened again.
    #[digest(value = id.map_or(0, |id| id.0))]
    id: Option<SessionId>,
    backoff: SimDuration,
    /// The node object that the dispatcher sent last.
    #[digest(value = node_object.as_ref().map(|node| node.meta.version))]
    node_object: Option<Arc<Node>>,
    phase: Phase,
    /// Why the agent wants a session: the process has started, or a manager has ended the last session. An
    /// unreachable manager is not such a reason: what lets the next session begin is a new leader, or a working path.
    wanted_by: FactId,
    /// The assignment stream of the session that failed last, and the time of that failure.
    #[digest(value = last_assignments.map_or(0, |(call, _)| call.hashed()))]
    last_assignments: Option<(CallId, SimTime)>,
}

impl Session {
    pub(super) fn new(
        (host, node): (HostId, NodeId),
        local_manager: bool,
        description: Arc<NodeDescription>,
        managers: &[HostId],
        streams: AgentStreams,
    ) -> Self {
        Session {
            host,
            node,
            local_manager,
            description,
            remotes: Remotes::new(managers),
            streams: Shared::new(streams),
            id: None,
            backoff: SimDuration::ZERO,
            phase: Phase::Closed,
            wanted_by: FactId::START,
            last_assignments: None,
            node_object: None,
        }
    }

    /// See `Host::prefetch`.
    pub(super) fn prefetch(&self) -> (NodeId, u64) {
        let route = self.phase.route().map_or(0, |route| route.session.0);
        (self.node, route ^ self.wanted_by.0 ^ self.backoff.as_nanos())
    }

    /// Starts a new process, which opens its first session at once.
    pub(super) fn start(&mut self, effects: &mut Effects) {
        self.remotes.restart();
        (self.id, self.backoff) = (None, SimDuration::ZERO);
        self.wanted_by = effects.cause();
        self.open_after(SimDuration::ZERO, effects);
    }

    /// Draws the manager for the first attempt of a process among all known ones, because the agent starts before the
    /// socket of its own manager is open.
    pub(crate) fn start_before_local_manager(&mut self) {
        if let Phase::Waiting { peer, .. } = &mut self.phase
            && self.local_manager
            && self.remotes.known().iter().any(|manager| *manager != self.host)
        {
            *peer = self.remotes.choose(None, &mut self.streams.manager_choice);
        }
    }

    /// Puts the session into its state at the start of a run: open.
    pub(super) fn set_up(
        &mut self,
        (peer, session): (HostId, SessionId),
        (opening, assignments): (CallId, CallId),
        next_heartbeat: SimTime,
        effects: &mut Effects,
    ) {
        self.remotes.set_up();
        self.id = Some(session);
        let heartbeat = Heartbeat::Due(Alarm::set(AgentTimer::Heartbeat, next_heartbeat, effects));
        self.phase = Phase::Open { peer, session, opening, assignments, heartbeat };
    }

    /// The process ends without notifying the dispatcher.
    pub(super) fn die(&mut self) {
        self.phase = Phase::Closed;
        self.node_object = None;
    }

    /// The process shuts down cleanly and closes its connection.
    pub(super) fn stop(&mut self, effects: &mut Effects) {
        self.phase.hang_up(Gone::Nothing, effects);
        self.die();
    }

    /// The route for reports, if the session is open.
    pub(super) fn route(&self) -> Option<Route> {
        self.phase.route()
    }

    /// The node object that the dispatcher sent last to this process.
    pub(crate) fn node_object(&self) -> Option<&Arc<Node>> {
        self.node_object.as_ref()
    }

    /// Sets whether the host has its own manager. This affects the next attempt to open a session.
    pub(crate) fn set_local_manager(&mut self, local: bool) {
        self.local_manager = local;
    }

    /// True if this call is the assignment stream of the open session. Assignments that arrive at the same instant as
    /// the end of the session still count, as happens after a thaw, when the process receives everything at once.
    pub(super) fn brings_assignments(&self, call: CallId, now: SimTime) -> bool {
        self.last_assignments == Some((call, now))
            || matches!(self.phase, Phase::Open { assignments, .. } if assignments == call)
    }

    /// Chooses the manager for the next session.
    pub(super) fn choose_manager(&mut self) -> Option<HostId> {
        if self.local_manager {
            return Some(self.host);
        }
        self.remotes.choose(None, &mut self.streams.manager_choice)
    }

    /// The manager with which the session is open.
    pub(crate) fn manager(&self) -> Option<HostId> {
        self.phase.route().map(|route| route.peer)
    }

    /// All known managers, in host order.
    pub(crate) fn known_managers(&self) -> Vec<HostId> {
        self.remotes.known()
    }

    /// True if the agent knows only the address that a user has given to join.
    pub(crate) fn knows_given_address_only(&self) -> bool {
        self.remotes.is_given()
    }

    /// Ends the session for good and returns the random streams.
    pub(super) fn into_streams(self) -> AgentStreams {
        self.streams.into_inner()
    }

    /// Chooses a manager on another host at random, weighted by experience.
    pub(crate) fn choose_other_manager(&mut self) -> Option<HostId> {
        self.remotes.choose(Some(self.host), &mut self.streams.manager_choice)
    }

    fn open_after(&mut self, delay: SimDuration, effects: &mut Effects) {
        let peer = self.choose_manager();
        let delay = Alarm::set(AgentTimer::OpenSession, effects.now() + delay, effects);
        self.phase = Phase::Waiting { peer, delay };
    }

    /// Opens a session, once the delay is over.
    pub(super) fn open(&mut self, effects: &mut Effects) {
        let Phase::Waiting { peer, delay } = self.phase else { return };
        if !delay.is_due(effects) {
            return;
        }
        effects.set_cause(self.wanted_by);
        let Some(peer) = peer else {
            self.fail(NO_MANAGERS.into(), Gone::Nothing, effects);
            return;
        };
        let call = effects.ids.mint_call(Component::Agent);
        let description = Arc::clone(&self.description);
        let request = DispatcherRequest::Session { node: self.node, session: self.id, description };
        effects.send(peer, RpcMessage::Request { call, request: Request::Dispatcher(request) });
        self.phase = Phase::Opening { peer, call, limit: limit(call, effects) };
    }

    /// Handles a session message from the dispatcher. The first one confirms the registration. False if the message
    /// belongs to an earlier session.
    pub(super) fn on_session_message(
        &mut self,
        call: CallId,
        message: &SessionMessage,
        effects: &mut Effects,
    ) -> bool {
        match self.phase {
            Phase::Opening { peer, call: opening, limit } if opening == call => {
                limit.cancel(effects);
                self.registered(peer, opening, message.session, effects);
            }
            Phase::Open { opening, .. } if opening == call => {}
            Phase::Closed | Phase::Waiting { .. } | Phase::Opening { .. } | Phase::Open { .. } => {
                return false;
            }
        }
        self.remotes.list(&message.managers);
        self.node_object = Some(Arc::clone(&message.node));
        true
    }

    fn registered(&mut self, peer: HostId, opening: CallId, session: SessionId, effects: &mut Effects) {
        let fact = effects.fact(Fact::Session { host: self.host, event: SessionEvent::Registered });
        effects.set_cause(fact);
        (self.id, self.backoff) = (Some(session), SimDuration::ZERO);
        let heartbeat = self.send_heartbeat(peer, session, effects);
        let assignments = effects.ids.mint_call(Component::Agent);
        let request = Request::Dispatcher(DispatcherRequest::Assignments { node: self.node, session });
        effects.send(peer, RpcMessage::Request { call: assignments, request });
        self.phase = Phase::Open { peer, session, opening, assignments, heartbeat };
    }

    /// The heartbeat that is due now, if any.
    pub(crate) fn due_heartbeat(&self, effects: &Effects) -> Option<DueHeartbeat> {
        self.next_heartbeat().filter(|(_, due)| due.is_due(effects)).map(|(heartbeat, _)| heartbeat)
    }

    /// The next heartbeat with its timer, unless one is under way.
    pub(super) fn next_heartbeat(&self) -> Option<(DueHeartbeat, Alarm)> {
        match self.phase {
            Phase::Open { peer, session, heartbeat: Heartbeat::Due(due), .. } => {
                Some((DueHeartbeat { node: self.node, session, manager: peer }, due))
            }
            Phase::Closed | Phase::Waiting { .. } | Phase::Opening { .. } | Phase::Open { .. } => None,
        }
    }

    /// Treats the due heartbeat as sent and answered, and schedules the next one.
    pub(crate) fn heartbeat_elided(&mut self, next: SimTime, effects: &mut Effects) {
        if let Phase::Open { heartbeat, .. } = &mut self.phase {
            *heartbeat = Heartbeat::Due(Alarm::set(AgentTimer::Heartbeat, next, effects));
        }
    }

    /// Sends the next heartbeat, if it is due.
    pub(super) fn heartbeat_due(&mut self, effects: &mut Effects) {
        if let Phase::Open { peer, session, heartbeat: Heartbeat::Due(due), .. } = self.phase
            && due.is_due(effects)
        {
            let sent = self.send_heartbeat(peer, session, effects);
            if let Phase::Open { heartbeat, .. } = &mut self.phase {
                *heartbeat = sent;
            }
        }
    }

    fn send_heartbeat(&self, peer: HostId, session: SessionId, effects: &mut Effects) -> Heartbeat {
        let call = effects.ids.mint_call(Component::Agent);
        let request = Request::Dispatcher(DispatcherRequest::Heartbeat { node: self.node, session });
        effects.send(peer, RpcMessage::Request { call, request });
        Heartbeat::Sent { call, limit: limit(call, effects) }
    }

    /// Handles the answer to a call. Calls of earlier sessions and of other components are ignored.
    pub(super) fn answered(&mut self, call: CallId, answer: &CallResult, effects: &mut Effects) {
        match &mut self.phase {
            Phase::Opening { call: opening, limit, .. } if *opening == call => {
                limit.cancel(effects);
                self.fail(stream_error(answer), Gone::Stream(call), effects);
            }
            Phase::Open { opening, assignments, .. } if *opening == call || *assignments == call => {
                let fact = self.fail(stream_error(answer), Gone::Stream(call), effects);
                self.ended_by(answer.as_ref().err(), fact);
            }
            Phase::Open { heartbeat, .. } => {
                let Heartbeat::Sent { call: sent, limit } = *heartbeat else { return };
                if sent != call {
                    return;
                }
                limit.cancel(effects);
                match answer {
                    Ok(Response::Heartbeat { period }) => {
                        let due = effects.now() + *period;
                        *heartbeat = Heartbeat::Due(Alarm::set(AgentTimer::Heartbeat, due, effects));
                    }
                    Ok(response) => unreachable!("a heartbeat is answered with a period, not {response:?}"),
                    Err(error) => {
                        let fact = self.fail(heartbeat_error(error), Gone::Nothing, effects);
                        self.ended_by(Some(error), fact);
                    }
                }
            }
            Phase::Closed | Phase::Waiting { .. } | Phase::Opening { .. } => {}
        }
    }

    /// Handles a call that was not answered in time.
    pub(super) fn timed_out(&mut self, call: CallId, effects: &mut Effects) {
        let (peer, error) = match self.phase {
            Phase::Opening { peer, call: opening, .. } if opening == call => (peer, OPENING_TIMED_OUT.into()),
            Phase::Open { peer, heartbeat: Heartbeat::Sent { call: sent, .. }, .. } if sent == call => {
                (peer, heartbeat_error(&CallError::TimedOut))
            }
            Phase::Closed | Phase::Waiting { .. } | Phase::Opening { .. } | Phase::Open { .. } => return,
        };
        // The cause is the fault that cut the path, if there is one, or else the reason for the call.
        let fault = effects.outages.of_manager(self.host, peer, effects.now());
        effects.set_cause(fault.unwrap_or(effects.cause()));
        let fact = self.fail(error, Gone::Nothing, effects);
        if fault > Some(self.wanted_by) {
            self.wanted_by = fact;
        }
    }

    /// Handles the loss of all connections to `peer`, whose process has died.
    pub(super) fn reset(&mut self, peer: HostId, effects: &mut Effects) {
        if self.phase.peer() == Some(peer) {
            let fact = self.fail(CallError::Reset.to_string().into(), Gone::Connection, effects);
            self.ended_by(Some(&CallError::Reset), fact);
        }
    }

    /// Ends the session because a report has failed.
    pub(super) fn report_failed(&mut self, error: &CallError, effects: &mut Effects) {
        let fact = self.fail(error.to_string().into(), Gone::Nothing, effects);
        self.ended_by(Some(error), fact);
    }

    /// Handles the end of an open session, which `fact` records. If the manager ended it, or its process died, that
    /// is why the agent wants the next session.
    fn ended_by(&mut self, error: Option<&CallError>, fact: FactId) {
        if matches!(error, None | Some(CallError::Status(_) | CallError::Reset)) {
            self.wanted_by = fact;
        }
    }

    /// Records the failure of the session and schedules the next attempt after a back-off.
    fn fail(&mut self, error: Cow<'static, str>, gone: Gone, effects: &mut Effects) -> FactId {
        let was_open = matches!(self.phase, Phase::Open { .. });
        if let Phase::Open { assignments, .. } = self.phase {
            self.last_assignments = Some((assignments, effects.now()));
        }
        self.close(gone, effects);
        let twice = was_open && self.streams.backoff.chance(SECOND_FAILURE);
        for _ in 0..1 + u32::from(twice) {
            self.backoff = (BACKOFF_FIRST + self.backoff.times(2)).min(BACKOFF_MAX);
        }
        let delay = self.streams.backoff.span(SimDuration::ZERO, self.backoff);
        let event = SessionEvent::Failed { error, backoff: self.backoff, retry_in: delay };
        let fact = effects.fact(Fact::Session { host: self.host, event });
        effects.set_cause(fact);
        self.open_after(delay, effects);
        fact
    }

    /// Closes the session. Every closed connection, even a cleanly closed one, lowers the weight of the manager,
    /// unless it was the local socket of the host's own manager.
    fn close(&mut self, gone: Gone, effects: &mut Effects) {
        self.phase.hang_up(gone, effects);
        if let Some(peer) = self.phase.peer().filter(|peer| *peer != self.host || !self.local_manager) {
            self.remotes.disconnected(peer);
        }
    }
}

fn limit(call: CallId, effects: &mut Effects) -> Alarm {
    Alarm::set(AgentTimer::CallTimeout(call), effects.now() + DISPATCHER_TIMEOUT, effects)
}
