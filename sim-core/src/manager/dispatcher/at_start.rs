//! A dispatcher that has led for a while when the run begins (decisions: the world at t = 0).
use std::sync::Arc;

use super::assignment_streams::AssignmentStream;
use super::liveness::GRACE_PERIODS;
use super::nodes::RegisteredNode;
use super::sessions::SessionStream;
use super::updates::{BATCH_INTERVAL, UpdateQueue};
use super::{Dispatcher, HeartbeatAtStart, HeartbeatPeriods, Phase};
use crate::kernel::random::Stream;
use crate::kernel::{SimDuration, SimTime};
use crate::manager::loops::Context;
use crate::manager::tie_breaker::TieBreaker;
use crate::model::NodeId;
use crate::protocol::{LoopTimer, ReplyTo, SessionId};

/// A session that is older than the registration window. Its agent knows all of its tasks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SessionAtStart {
    pub(crate) node: NodeId,
    pub(crate) session: SessionId,
    /// The state of its heartbeats. Chosen at random if absent.
    pub(crate) heartbeat: Option<HeartbeatAtStart>,
    /// The receiver of session messages.
    pub(crate) session_reply: ReplyTo,
    /// The receiver of assignments.
    pub(crate) assignments_reply: ReplyTo,
}

impl Dispatcher {
    /// A dispatcher that leads already, so that its start writes nothing. Sessions are added after its start.
    pub(crate) fn at_start(periods: HeartbeatPeriods, tie_break: TieBreaker) -> Self {
        Dispatcher { phase: Phase::AtStart, ..Dispatcher::new(periods, tie_break) }
    }

    /// Continues the batch loop at a random point of its interval.
    pub(super) fn resume_passes(&mut self, context: &mut Context<'_>) {
        let name = format!("batch/{}", self.periods.manager());
        let phase = Stream::named(self.periods.seed, &name).span(SimDuration::ZERO, BATCH_INTERVAL);
        self.queue = UpdateQueue::new(context.now() + phase, self.periods.setup.settings.batch_lateness);
    }

    /// Adds an existing session. Returns when its next heartbeat is due.
    pub(crate) fn set_up_session(&mut self, at_start: SessionAtStart, context: &mut Context<'_>) -> SimTime {
        let SessionAtStart { node, session, heartbeat, session_reply, assignments_reply } = at_start;
        let object = Arc::clone(context.store.node(node).expect("a node with a session exists"));
        let heartbeat = heartbeat.unwrap_or_else(|| self.periods.choose_at_start(object.host));
        let HeartbeatAtStart { period, age } = heartbeat;
        let mut registered = RegisteredNode::new(Arc::clone(&object), Some(session), context.cause());
        let expiry = context.now() + period.times(GRACE_PERIODS).saturating_sub(age);
        registered.expiry.set(expiry, LoopTimer::HeartbeatExpiry { node }, context);
        self.nodes.insert(registered);
        self.sessions.open(node, session_reply, SessionStream { session, object });
        let assignments = AssignmentStream::at_start(node, session, context);
        self.assignments.open(node, assignments_reply, assignments);
        context.now() + period.saturating_sub(age)
    }
}
