//! The running loops. The dispatcher is kept by its own type, because only it has sessions and needs the
//! hosts of the managers, and because its random streams outlive the leadership.
use std::sync::Arc;

use super::{Context, ControlLoop, LeaderLoops, MAIN_ROUTINE, Routine};
use crate::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, StateDigest};
use crate::manager::dispatcher::{Dispatcher, SessionAtStart};
use crate::manager::orchestrator::jobs;
use crate::model::HostId;
use crate::protocol::{DueHeartbeat, Effects, Elided, LoopKind, MemberList};
use crate::store::Store;

/// The loops of one leadership by kind.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct LoopSet {
    #[digest(items)]
    others: SortedMap<LoopKind, Box<dyn ControlLoop>>,
    dispatcher: Option<Dispatcher>,
}

impl LoopSet {
    pub(super) fn of(loops: Vec<(LoopKind, Box<dyn ControlLoop>)>) -> Self {
        LoopSet { others: loops.into_iter().collect(), dispatcher: None }
    }

    /// All running kinds in order, with the dispatcher last.
    pub(super) fn kinds(&self) -> Vec<LoopKind> {
        let dispatcher = self.dispatcher.iter().map(|_| LoopKind::Dispatcher);
        self.others.keys().copied().chain(dispatcher).collect()
    }

    /// The main routines of all loops that watch the store.
    pub(super) fn watching(&self) -> impl Iterator<Item = Routine> {
        let others = self.others.iter().filter(|(kind, _)| **kind != LoopKind::Api);
        let dispatcher = self.dispatcher.iter().map(|_| (LoopKind::Dispatcher, 1));
        others.map(|(kind, control_loop)| (*kind, control_loop.copies())).chain(dispatcher).flat_map(
            |(owner, copies)| {
                (0..copies).map(move |copy| Routine { owner, number: Routine::number_in(copy, MAIN_ROUTINE) })
            },
        )
    }

    /// Replaces a loop.
    pub(super) fn replace(&mut self, kind: LoopKind, by: Box<dyn ControlLoop>) {
        self.others.insert(kind, by);
    }

    /// The kinds of the loops in the order of starting and stopping, with the dispatcher first (spec control-plane
    /// 5.1, 5.2).
    pub(super) fn dispatcher_first(&self) -> Vec<LoopKind> {
        let mut kinds = self.kinds();
        kinds.sort_indirect_by_key(|kind| *kind != LoopKind::Dispatcher);
        kinds
    }

    pub(super) fn get(&self, kind: LoopKind) -> Option<&dyn ControlLoop> {
        match (kind, &self.dispatcher) {
            (LoopKind::Dispatcher, Some(dispatcher)) => Some(dispatcher),
            _ => Some(self.others.get(&kind)?.as_ref()),
        }
    }

    pub(super) fn get_mut(&mut self, kind: LoopKind) -> Option<&mut dyn ControlLoop> {
        match (kind, &mut self.dispatcher) {
            (LoopKind::Dispatcher, Some(dispatcher)) => Some(dispatcher),
            _ => Some(self.others.get_mut(&kind)?.as_mut()),
        }
    }
}

impl LeaderLoops {
    /// Adds the dispatcher.
    #[must_use]
    pub(crate) fn with_dispatcher(mut self, dispatcher: Dispatcher) -> Self {
        self.loops.dispatcher = Some(dispatcher);
        self
    }

    /// Adds the jobs orchestrators of earlier leaderships of the same process, which were never stopped (spec
    /// orchestration 11.4).
    #[must_use]
    pub(crate) fn with_earlier_jobs(mut self, earlier: u32, seed: u64) -> Self {
        if earlier > 0 {
            let copies = earlier.saturating_add(1).min(Routine::COPIES_MAX);
            self.loops.replace(LoopKind::Jobs, Box::new(jobs::Unstopped::new(copies, seed)));
        }
        self
    }

    pub(crate) fn dispatcher(&self) -> Option<&Dispatcher> {
        self.loops.dispatcher.as_ref()
    }

    /// See [`Dispatcher::postpone_expiries`].
    pub(crate) fn postpone_expiries(&mut self, by: SimDuration) {
        self.loops.dispatcher.iter_mut().for_each(|dispatcher| dispatcher.postpone_expiries(by));
    }

    /// The dispatcher, for use after the leadership.
    pub(crate) fn into_dispatcher(self) -> Option<Dispatcher> {
        self.loops.dispatcher
    }

    /// Adds a session that was open before the run began. Returns when its next heartbeat is due.
    pub(crate) fn set_up_session(
        &mut self,
        session: SessionAtStart,
        store: &Store,
        effects: &mut Effects,
    ) -> SimTime {
        self.on_dispatcher(store, effects, |dispatcher, context| dispatcher.set_up_session(session, context))
    }

    /// See [`Dispatcher::elide_heartbeats`].
    pub(crate) fn elide_heartbeats(
        &mut self,
        heartbeat: &DueHeartbeat,
        takes: SimDuration,
        quiet_until: SimTime,
        store: &Store,
        effects: &mut Effects,
    ) -> Option<Elided> {
        self.on_dispatcher(store, effects, |dispatcher, context| {
            dispatcher.elide_heartbeats(heartbeat, takes, quiet_until, context)
        })
    }

    /// Updates the Raft members, to which agents can connect.
    pub(crate) fn managers_changed(
        &mut self,
        managers: Arc<[HostId]>,
        members: &MemberList,
        store: &Store,
        effects: &mut Effects,
    ) {
        self.members_changed(members);
        self.on_dispatcher(store, effects, |dispatcher, context| {
            dispatcher.managers_changed(managers, context)
        });
    }

    /// Updates the role manager's list of Raft members.
    pub(crate) fn members_changed(&mut self, members: &MemberList) {
        if let Some(role_manager) = self.loops.get_mut(LoopKind::RoleManager) {
            role_manager.members(members);
        }
    }

    fn on_dispatcher<R>(
        &mut self,
        store: &Store,
        effects: &mut Effects,
        act: impl FnOnce(&mut Dispatcher, &mut Context<'_>) -> R,
    ) -> R {
        let dispatcher = self.loops.dispatcher.as_mut().expect("the dispatcher runs");
        let owner = LoopKind::Dispatcher;
        act(dispatcher, &mut Context { store, effects, requests: &mut self.requests, owner, copy: 0 })
    }
}
