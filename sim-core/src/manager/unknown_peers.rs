//! Messages to members of the Raft cluster that this manager does not know (spec control-plane 3.5).
//!
//! A manager that was down while others joined can receive messages from a leader that is not on its list. It
//! asks another member for the leader's address and sends its answer there. Only then does the leader know
//! what the manager is missing. One such message is under way at a time; all others to unknown members are
//! dropped.
use super::Manager;
use super::transport::call_manager;
use crate::kernel::StateDigest;
use crate::kernel::queue::TimerId;
use crate::model::{FactId, HostId};
use crate::protocol::{CallId, CallResult, Effects, RAFT_SEND_TIMEOUT, RaftRequest, Response, StoreEntry};
use crate::raft;

/// A message to an unknown member.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct PendingSend {
    call: CallId,
    #[digest(skip = "it is in the event queue")]
    timeout: TimerId,
    /// The host that resolves the address or, after that, receives the message.
    host: HostId,
    /// The message and its cause, until the address is known.
    #[digest(value = payload.as_ref().map(|(message, _)| message))]
    payload: Option<(Box<raft::Message<StoreEntry>>, FactId)>,
}

impl Manager {
    /// Sends a message to a peer that is not on the list of members.
    pub(super) fn send_to_unknown(&mut self, message: raft::Message<StoreEntry>, effects: &mut Effects) {
        if self.pending_send.is_some() || self.removed.contains(&message.to) {
            return;
        }
        let Some(host) = self.active_peer().and_then(|peer| self.transport.host(peer)) else { return };
        let request = RaftRequest::ResolveAddress(message.to);
        self.start_send(host, request, Some((Box::new(message), effects.cause())), effects);
    }

    fn start_send(
        &mut self,
        host: HostId,
        request: RaftRequest,
        payload: Option<(Box<raft::Message<StoreEntry>>, FactId)>,
        effects: &mut Effects,
    ) {
        let (call, timeout) = call_manager(host, self.resources.node, request, RAFT_SEND_TIMEOUT, effects);
        self.pending_send = Some(PendingSend { call, timeout, host, payload });
    }

    /// Handles the answer to such a call, or its failure. False if the call is another one.
    pub(super) fn send_finished(&mut self, call: CallId, result: &CallResult, effects: &mut Effects) -> bool {
        let Some(PendingSend { timeout, payload, .. }) =
            self.pending_send.take_if(|pending| pending.call == call)
        else {
            return false;
        };
        effects.cancel_timer(timeout);
        if let (Ok(Response::Address(host)), Some((message, cause))) = (result, payload) {
            effects.set_cause(cause);
            self.start_send(*host, RaftRequest::Message(message), None, effects);
        }
        true
    }

    /// The call that waits for an answer from this host, if there is one.
    pub(super) fn pending_send_to(&self, host: HostId) -> Option<CallId> {
        self.pending_send.as_ref().filter(|pending| pending.host == host).map(|pending| pending.call)
    }
}
