//! Changes the role of each node to the desired one (spec control-plane 5.4).
//!
//! A promotion is written at once; the node then joins the Raft cluster by itself. A demotion takes two
//! passes: the first removes the member, and a later one writes the role when the node is no longer a member.
//! Failed attempts are repeated every 5 s. The manager removes members one at a time; until that is done,
//! this loop only collects events and handles them afterwards.
//!
//! The first reading of the store takes its lock, like a write. Earlier changes are ignored when their events
//! arrive, even if a dispatcher has just marked all nodes at its start.
#[cfg(test)]
mod tests;

use super::loops::{Context, ControlLoop, MAIN_ROUTINE, Step, StoreEvent, WriteOutcome};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SortedMap, SortedSet, StateDigest};
use crate::model::{FactId, Node, NodeId, NodeRole};
use crate::protocol::{LoopTimer, MemberList};
use crate::store::{ObjectChange, StoreError, Transaction};

/// Time between two attempts (spec control-plane 1.1).
const RECONCILE_INTERVAL: SimDuration = SimDuration::from_secs(5);

/// The role manager of one leadership.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct RoleManager {
    members: MemberList,
    /// Nodes without their desired role, each with the fact that requested it.
    pending: SortedMap<NodeId, FactId>,
    /// Members of the Raft cluster whose node was deleted or never existed.
    pending_removal: SortedMap<NodeId, FactId>,
    /// Nodes to check next.
    due: SortedSet<NodeId>,
    /// True while a write or the removal of a member is under way.
    busy: bool,
    #[digest(value = ticker.is_some())]
    ticker: Option<TimerId>,
    /// True if the nodes are being checked because of the ticker.
    on_tick: bool,
    /// The version of the store when it was first read. None before that.
    first_read: Option<u64>,
}

/// A step that the role manager runs with the store's lock held.
#[derive(Clone, Copy, Debug)]
pub(crate) enum RoleStep {
    /// Reads the whole store for the first time.
    Look,
    /// Sets the role of a node to the desired one.
    Change(NodeId),
}

impl RoleManager {
    fn look(&mut self, context: &mut Context<'_>) {
        let cause = context.cause();
        for node in context.store.nodes() {
            self.observe(node, context.effects.history.causes.desired_role(node.id).unwrap_or(cause));
        }
        let unknown =
            self.members.iter().map(|(node, _)| node).filter(|id| context.store.node(*id).is_none());
        for id in unknown {
            self.pending_removal.insert(id, cause);
            self.due.insert(id);
        }
        self.proceed(context);
    }

    /// Notes whether a node has its desired role. Later changes of a pending node do not replace the cause.
    fn observe(&mut self, node: &Node, cause: FactId) {
        if node.role == node.spec.desired_role {
            self.pending.remove(&node.id);
        } else {
            self.pending.entry(node.id).or_insert(cause);
            self.due.insert(node.id);
        }
    }

    /// Checks the nodes that are due, up to the first one that needs a write or a removal.
    fn proceed(&mut self, context: &mut Context<'_>) {
        while !self.busy {
            let Some(id) = self.due.pop_first() else { break };
            let is_member = self.members.get(id).is_some();
            if let Some(cause) = self.pending_removal.get(&id).copied() {
                context.effects.set_cause(cause);
                if is_member {
                    self.remove(id, context);
                } else {
                    self.pending_removal.remove(&id);
                }
            } else if let Some(cause) = self.pending.get(&id).copied() {
                context.effects.set_cause(cause);
                let Some(node) = context.store.node(id) else { continue };
                if node.spec.desired_role == NodeRole::Worker && is_member {
                    self.remove(id, context);
                } else {
                    self.busy = true;
                    context.update(MAIN_ROUTINE, Step::RoleManager(RoleStep::Change(id)));
                }
            }
        }
        if !self.busy {
            self.keep_ticking(context);
        }
    }

    fn remove(&mut self, node: NodeId, context: &mut Context<'_>) {
        self.busy = true;
        context.remove_member(node);
    }

    /// Starts the ticker when something is pending. It stops only at a tick that finds nothing, not when the
    /// last pending node is done between two ticks.
    fn keep_ticking(&mut self, context: &mut Context<'_>) {
        let needed = !self.pending.is_empty() || !self.pending_removal.is_empty();
        let on_tick = std::mem::take(&mut self.on_tick);
        match (needed, self.ticker) {
            (true, None) => self.tick_later(context),
            (false, Some(timer)) if on_tick => {
                context.cancel_timer(timer);
                self.ticker = None;
            }
            (_, Some(_)) | (false, None) => {}
        }
    }

    fn tick_later(&mut self, context: &mut Context<'_>) {
        let at = context.now() + RECONCILE_INTERVAL;
        self.ticker = Some(context.set_timer(LoopTimer::RoleReconcile, at));
    }
}

impl ControlLoop for RoleManager {
    fn start(&mut self, context: &mut Context<'_>) {
        context.update(MAIN_ROUTINE, Step::RoleManager(RoleStep::Look));
    }

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let StoreEvent::Change(ObjectChange::Node(delta)) = event else { return };
        let cause = context.cause();
        match &delta.new {
            Some(node) if self.first_read.is_none_or(|version| node.meta.version < version) => return,
            Some(node) => self.observe(node, cause),
            None => {
                let id = delta.id();
                self.pending.remove(&id);
                self.pending_removal.insert(id, cause);
                self.due.insert(id);
            }
        }
        self.proceed(context);
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::RoleManager(step) = step else { unreachable!("the role manager's own step") };
        let RoleStep::Change(id) = step else {
            self.first_read = Some(transaction.version());
            return Ok(());
        };
        let Some(node) = transaction.store().node(*id) else { return Ok(()) };
        if node.role == node.spec.desired_role {
            return Ok(());
        }
        let role = node.spec.desired_role;
        transaction.update_node(Node { role, ..Node::clone(node) })
    }

    /// After a failure, the role stays pending. If the first reading failed, the leadership is over.
    fn write_done(&mut self, _routine: u32, _outcome: WriteOutcome, context: &mut Context<'_>) {
        match (self.busy, self.first_read) {
            (false, Some(_)) => self.look(context),
            (false, None) => {}
            (true, _) => {
                self.busy = false;
                self.proceed(context);
            }
        }
    }

    fn fire(&mut self, timer: LoopTimer, context: &mut Context<'_>) {
        assert_eq!(timer, LoopTimer::RoleReconcile, "the only timer of the role manager");
        self.tick_later(context);
        self.on_tick = true;
        self.due.extend(self.pending.keys().chain(self.pending_removal.keys()).copied());
        self.proceed(context);
    }

    fn members(&mut self, members: &MemberList) {
        self.members.clone_from(members);
    }

    /// Continues with the next node. The removed one is checked again at its next event or after 5 s, not before.
    fn membership_done(&mut self, context: &mut Context<'_>) {
        self.busy = false;
        self.proceed(context);
    }
}
