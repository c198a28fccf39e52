//! A manager's work while it leads: it runs the control loops and proposes their writes (spec control-plane
//! 3.2, 5.1, 5.2).
use std::sync::Arc;

use super::Manager;
use super::clock::TICK;
use super::dispatcher::{Dispatcher, HeartbeatPeriods, SessionAtStart};
use super::loops::{LeaderLoops, WriteError};
use super::requests::PEER;
use super::scheduler::Scheduler;
use super::tie_breaker::TieBreaker;
use crate::kernel::{Shared, SimDuration, SimTime, StateDigest};
use crate::model::{Defect, Fact, FactId, ManagerEvent, NodeId};
use crate::protocol::{
    DueHeartbeat, Effects, Elided, LoopEntry, LoopKind, LoopTimer, ManagerTimer, StoreEntry, Timer,
};
use crate::raft::{Role, SoftState};
use crate::store::ChangeSet;

/// A store is wedged if its lock was held for longer than this (spec control-plane 5.5).
const WEDGE_TIMEOUT: SimDuration = SimDuration::from_secs(30);
/// A heartbeat with a longer delay may not be answered in time.
const HEARTBEAT_LONGEST: SimDuration = SimDuration::from_secs(1);
/// Time between two transfers of leadership because of a wedged store (spec control-plane 5.5).
const WEDGE_PAUSE: SimDuration = SimDuration::from_secs(60);

/// The control loops of one leadership.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Leadership {
    loops: Shared<LeaderLoops>,
    /// Index of the entry for which the holder of the store's lock waits, and since when it has the lock.
    proposal: Option<(u64, SimTime)>,
    /// True if a turn of the loops is scheduled for the current instant.
    turn_due: bool,
}

impl Leadership {
    /// True if no loop has anything to do or to write.
    pub(super) fn is_idle(&self) -> bool {
        self.proposal.is_none() && !self.turn_due && self.loops.is_idle()
    }

    /// The pending requests of the loops to remove members of the Raft cluster.
    pub(super) fn take_removals(&mut self) -> Vec<(NodeId, FactId)> {
        self.loops.take_removals()
    }

    pub(super) fn dispatcher(&self) -> Option<&Dispatcher> {
        self.loops.dispatcher()
    }

    /// The random streams of heartbeat periods, which outlive the leadership.
    pub(super) fn into_periods(self) -> Option<HeartbeatPeriods> {
        self.loops.into_inner().into_dispatcher().map(Dispatcher::into_periods)
    }
}

impl Manager {
    /// Starts the loops once every entry in the log is applied, which may be later than Raft's election.
    pub(super) fn maybe_lead(&mut self, effects: &mut Effects) {
        let complete = self.raft.applied_index() >= self.raft.last().index;
        if self.leadership.is_some() || self.raft.role() != Role::Leader || !complete {
            return;
        }
        if self.bootstrap_swarm(effects) {
            return;
        }
        if let Some(repair) = self.role_causes.repair.take() {
            effects.set_cause(repair);
        }
        let fact = effects.fact(Fact::Leadership { host: self.host, active: true });
        effects.set_cause(fact);
        self.run_loops(Dispatcher::new, effects);
    }

    /// Sets up loops that have been running for a while.
    pub(crate) fn lead_at_start(&mut self, effects: &mut Effects) {
        self.run_loops(Dispatcher::at_start, effects);
    }

    /// Starts the loops of a new leadership.
    fn run_loops(&mut self, make: fn(HeartbeatPeriods, TieBreaker) -> Dispatcher, effects: &mut Effects) {
        let periods = self.resources.periods.take().expect("a manager that does not lead holds its periods");
        let dispatcher = make(periods, self.resources.settings.tie_breaker("dispatcher"));
        self.epoch += 1;
        effects.set_epoch(self.epoch);
        let loops = LeaderLoops::of_kinds(&LoopKind::IN_A_CLUSTER, &self.resources.settings);
        self.resources.settings.leadership += 1;
        let loops = loops.with_earlier_jobs(self.epoch - 1, self.resources.settings.seed);
        let mut loops = loops.with_dispatcher(dispatcher);
        let members = self.member_list();
        loops.start(&members, &self.store, effects);
        loops.managers_changed(self.member_hosts(), &members, &self.store, effects);
        self.leadership = Some(Leadership { loops: Shared::new(loops), proposal: None, turn_due: false });
        self.schedule_turn(effects);
    }

    /// True if this manager leads, and its loops have handled every commit and have nothing to write.
    pub(crate) fn has_idle_loops(&self) -> bool {
        self.leadership.as_ref().is_some_and(Leadership::is_idle)
    }

    /// The loops of this manager, if it leads.
    pub(crate) fn loops(&self) -> Option<&LeaderLoops> {
        self.leadership.as_ref().map(|leadership| &*leadership.loops)
    }

    /// Ends the loops: pending writes fail, and the dispatcher disconnects its agents.
    pub(super) fn stop_leading(&mut self, effects: &mut Effects) {
        let Some(mut leadership) = self.leadership.take() else { return };
        effects.set_epoch(self.epoch);
        let cause = effects.cause();
        effects.because(cause, |effects| {
            if leadership.proposal.take().is_some() {
                leadership.loops.failed(WriteError::LostLeadership, &self.store, effects);
            }
            leadership.loops.fail_clients(&mut self.store, effects, self.raft.commit_index());
        });
        effects.because(cause, |effects| {
            leadership.loops.stop(&self.store, effects);
            self.resources.periods = leadership.into_periods();
            self.abandon_membership(effects);
        });
        effects.fact(Fact::Leadership { host: self.host, active: false });
    }

    /// Proposes the change of the next writer in the queue for the lock.
    pub(super) fn propose_next(&mut self, effects: &mut Effects) {
        let Some(leadership) = &self.leadership else { return };
        if leadership.proposal.is_some() || !leadership.loops.want_to_write() {
            return self.schedule_turn(effects);
        }
        // A demotion is checked against the members at the time when its write gets the lock.
        let members = self.member_list();
        let leadership = self.leadership.as_mut().expect("checked above");
        effects.set_epoch(self.epoch);
        leadership.loops.set_members(&members);
        while leadership.proposal.is_none() {
            let version = self.raft.commit_index();
            let Some(changes) = leadership.loops.next_proposal(&mut self.store, effects, version) else {
                break;
            };
            match self.raft.propose(StoreEntry(changes)) {
                Ok(index) => leadership.proposal = Some((index, effects.now())),
                Err(_) => leadership.loops.failed(WriteError::Dropped, &self.store, effects),
            }
        }
        self.schedule_turn(effects);
    }

    /// Publishes an applied entry to the loops. If it was their own proposal, its writer continues.
    pub(super) fn publish_applied(
        &mut self,
        index: u64,
        changes: &Arc<ChangeSet>,
        causes: Vec<FactId>,
        effects: &mut Effects,
    ) {
        let Some(leadership) = &mut self.leadership else { return };
        effects.set_epoch(self.epoch);
        effects.log_loop(|| LoopEntry::Committed(Arc::clone(changes)));
        let is_own_proposal = leadership.proposal.is_some_and(|(proposed, _)| proposed == index);
        if is_own_proposal && !self.resources.sabotage.is(Defect::KeepLock) {
            leadership.proposal = None;
            leadership.loops.committed(changes, causes, &self.store, effects);
        } else {
            leadership.loops.publish(changes, causes);
        }
    }

    /// Transfers the leadership if the lock of the store was held for too long, which frees the lock (spec
    /// control-plane 5.5). Checked whenever Raft hands something out, before messages are sent.
    pub(super) fn break_wedge(&mut self, soft_state: Option<SoftState>, effects: &mut Effects) {
        let now = effects.now();
        let leads = soft_state.is_none_or(|state| state.role == Role::Leader);
        let proposal = self.leadership.as_ref().filter(|_| leads).and_then(|leadership| leadership.proposal);
        let wedged = proposal.is_some_and(|(_, since)| now.since(since) > WEDGE_TIMEOUT);
        let allowed = self.wedge_broken.is_none_or(|last| now.since(last) >= WEDGE_PAUSE);
        if wedged
            && allowed
            && let Some(target) = self.active_peer()
        {
            self.wedge_broken = Some(now);
            self.record_process(ManagerEvent::Wedged, effects);
            self.transfer_leader(target, effects);
        }
    }

    pub(super) fn fire_loop(&mut self, timer: LoopTimer, epoch: u32, effects: &mut Effects) {
        let Some(leadership) = self.leadership.as_mut().filter(|_| epoch == self.epoch) else { return };
        effects.set_epoch(epoch);
        leadership.loops.fire(timer, &self.store, effects);
    }

    /// Runs the turns of the loops after all timers of this instant.
    pub(super) fn loops_turn(&mut self, effects: &mut Effects) {
        let Some(leadership) = &mut self.leadership else { return };
        effects.set_epoch(self.epoch);
        leadership.turn_due = false;
        while leadership.loops.turn(&self.store, effects) {}
    }

    /// Runs a function on the loops, if this manager leads.
    pub(super) fn with_loops(
        &mut self,
        effects: &mut Effects,
        act: impl FnOnce(&mut LeaderLoops, &crate::store::Store, &mut Effects),
    ) {
        if let Some(leadership) = &mut self.leadership {
            effects.set_epoch(self.epoch);
            act(&mut leadership.loops, &self.store, effects);
        }
    }

    /// Loops handle events after all timers of the instant (spec orchestration 20.1).
    fn schedule_turn(&mut self, effects: &mut Effects) {
        let Some(leadership) = &mut self.leadership else { return };
        if leadership.loops.has_events() && !leadership.turn_due {
            leadership.turn_due = true;
            effects.set_timer(Timer::Manager(ManagerTimer::LoopsTurn), effects.now());
        }
    }

    /// The scheduler, while this manager leads.
    pub(crate) fn scheduler(&self) -> Option<&Scheduler> {
        self.leadership.as_ref()?.loops.scheduler()
    }

    /// Adds a session that was open before the run began. Returns when its next heartbeat is due.
    pub(crate) fn set_up_session(&mut self, at_start: SessionAtStart, effects: &mut Effects) -> SimTime {
        let leadership = self.leadership.as_mut().expect("sessions are set up on the leader");
        effects.set_epoch(self.epoch);
        leadership.loops.set_up_session(at_start, &self.store, effects)
    }

    /// True if a heartbeat that arrives after `takes` needs only a simple answer, and no write can be committed before.
    /// `sender` is the node whose certificate it carries.
    pub(crate) fn expects_heartbeat(
        &self,
        heartbeat: &DueHeartbeat,
        sender: NodeId,
        takes: SimDuration,
    ) -> bool {
        let is_caught_up = !self.is_held_up() && self.raft.applied_index() == self.raft.last().index;
        let next_write = self.resources.disk_speed.shortest.min(HEARTBEAT_LONGEST);
        is_caught_up
            && takes < next_write
            && self.dispatcher().is_some_and(|dispatcher| dispatcher.serves(heartbeat))
            && self.refusal(sender, PEER).is_none()
    }

    /// Moves the times that belong to its periodic timers, which a jump of fast-forward postpones. A candidate's term
    /// rises as if it had campaigned meanwhile.
    pub(crate) fn skip_time(&mut self, by: SimDuration) {
        self.next_tick += by;
        self.raft.skip_campaigns(by.as_secs() / TICK.as_secs());
        if let Some(leadership) = &mut self.leadership {
            leadership.loops.postpone_expiries(by);
        }
    }

    /// Handles a heartbeat ahead of time, and all further ones of its agent that are answered before `quiet_until`.
    /// `None` if the first one comes too late.
    pub(crate) fn elide_heartbeats(
        &mut self,
        heartbeat: &DueHeartbeat,
        takes: SimDuration,
        quiet_until: SimTime,
        effects: &mut Effects,
    ) -> Option<Elided> {
        let leadership = self.leadership.as_mut()?;
        effects.set_epoch(self.epoch);
        leadership.loops.elide_heartbeats(heartbeat, takes, quiet_until, &self.store, effects)
    }
}
