//! Reports task status to the dispatcher (spec control-plane 7.3).
//!
//! At most one status per task is pending, and one call is in flight. A call carries everything that is pending when
//! it is sent. SwarmKit's reporter makes one call per task; that makes no difference, because the dispatcher batches
//! reports for 100 ms anyway.
use std::sync::Arc;

use crate::kernel::{DebugText, SortedMap, StateDigest};
use crate::model::{FactId, HostId, NodeId, TaskId, TaskStatus};
use crate::protocol::{
    CallError, CallId, CallResult, Component, DispatcherRequest, Effects, Request, RpcMessage, SessionId,
    StatusCode, StatusUpdate,
};

/// The open session to which reports are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(super) struct Route {
    pub(super) peer: HostId,
    pub(super) session: SessionId,
    /// The call that opened the session. It tells apart two openings with the same session id.
    #[digest(value = opening.hashed())]
    pub(super) opening: CallId,
}

/// The reports that have not reached the dispatcher yet.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Reporter {
    node: NodeId,
    route: Option<Route>,
    pending: SortedMap<TaskId, StatusReport>,
    #[digest(items = outstanding.iter().map(|(call, updates)| (call.hashed(), DebugText(updates))))]
    outstanding: Option<(CallId, Arc<[StatusUpdate]>)>,
}

/// The latest status of a task, and the fact that caused it.
#[derive(Clone, Debug, StateDigest)]
struct StatusReport {
    #[digest(debug)]
    status: Arc<TaskStatus>,
    cause: FactId,
}

/// What the answer to a call means for the reporter.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Delivery {
    /// The call was not a report.
    NotOurs,
    /// The reports count as delivered.
    Delivered,
    /// The session is over. The reports will be sent again.
    Failed(CallError),
}

impl Reporter {
    pub(super) fn new(node: NodeId) -> Self {
        Reporter { node, route: None, pending: SortedMap::new(), outstanding: None }
    }

    /// Follows the session. True if a session has just been opened, so that every task must be reported again.
    pub(super) fn follow(&mut self, route: Option<Route>) -> bool {
        if self.route == route {
            return false;
        }
        self.route = route;
        self.take_back();
        route.is_some()
    }

    /// The process has ended. Everything pending will be reported from disk after the next registration.
    pub(super) fn forget(&mut self) {
        *self = Reporter::new(self.node);
    }

    /// Queues a status. It replaces a pending one, unless its state is lower.
    pub(super) fn report(&mut self, task: TaskId, status: &Arc<TaskStatus>, cause: FactId) {
        let older = self.pending.get(&task).filter(|pending| pending.status.state > status.state);
        if older.is_none() {
            self.pending.insert(task, StatusReport { status: Arc::clone(status), cause });
        }
    }

    /// Sends the pending reports if there is a session and no call is in flight.
    pub(super) fn flush(&mut self, effects: &mut Effects) {
        let Some(route) = self.route else { return };
        if self.outstanding.is_some() || self.pending.is_empty() {
            return;
        }
        let updates: Arc<[StatusUpdate]> = self
            .pending
            .drain()
            .map(|(task, StatusReport { status, cause })| StatusUpdate { task, status, cause })
            .collect();
        let call = effects.ids.mint_call(Component::Agent);
        self.outstanding = Some((call, Arc::clone(&updates)));
        let request =
            DispatcherRequest::UpdateTaskStatus { node: self.node, session: route.session, updates };
        effects.send(route.peer, RpcMessage::Request { call, request: Request::Dispatcher(request) });
    }

    /// Handles the answer to a call. `NotFound` counts as delivered: the full report after the next registration
    /// makes up for it.
    pub(super) fn answered(&mut self, call: CallId, answer: &CallResult) -> Delivery {
        if self.outstanding.as_ref().is_none_or(|(outstanding, _)| *outstanding != call) {
            return Delivery::NotOurs;
        }
        match answer {
            Ok(_) => {}
            Err(CallError::Status(status)) if status.code == StatusCode::NotFound => {}
            Err(error) => {
                self.take_back();
                return Delivery::Failed(error.clone());
            }
        }
        self.outstanding = None;
        Delivery::Delivered
    }

    /// Makes unanswered reports pending again, unless there is a newer status.
    fn take_back(&mut self) {
        let Some((_, updates)) = self.outstanding.take() else { return };
        for StatusUpdate { task, status, cause } in updates.iter() {
            let report = || StatusReport { status: Arc::clone(status), cause: *cause };
            self.pending.entry(*task).or_insert_with(report);
        }
    }
}
