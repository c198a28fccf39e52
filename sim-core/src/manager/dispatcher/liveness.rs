//! Tracks which nodes are alive: marks after a change of leadership, heartbeats, and what happens when they
//! stop (spec control-plane 6.2, 6.3, 6.7).
use super::deadline::Deadline;
use super::steps::{DispatcherStep, may_run};
use super::{BATCH_ROUTINE, Dispatcher, FIRST_ORPHAN_ROUTINE, Phase};
use crate::kernel::{SimDuration, SimTime};
use crate::manager::loops::{Context, Step};
use crate::model::journal::{Wait, WaitKind};
use crate::model::node::NodeMessage;
use crate::model::{Fact, FactId, HostId, NodeId, SessionEvent};
use crate::protocol::{DueHeartbeat, Elided, LoopTimer, SessionId, Status};

/// Heartbeat periods without a heartbeat after which a node is down (spec control-plane 1.2).
pub(super) const GRACE_PERIODS: u64 = 3;
/// Heartbeat periods within which a node must register after a change of leadership (spec control-plane 1.2).
pub(super) const UNKNOWN_PERIODS: u64 = 2 * GRACE_PERIODS;
/// A heartbeat counts as overdue once it is late by this part of a period.
const LATE_BY_ONE_IN: u64 = 10;
/// How long a node must be down until its tasks are orphaned (spec control-plane 1.2).
pub(super) const NODE_DOWN_PERIOD: SimDuration = SimDuration::from_secs(24 * 60 * 60);

impl Dispatcher {
    /// Marks nodes as unknown: each one that is not down must register with this leader.
    pub(super) fn mark_nodes_unknown(&mut self, context: &mut Context<'_>) {
        let cause = context.cause();
        let steps: Vec<(Step, FactId)> =
            context.store.nodes().map(|node| (DispatcherStep::MarkUnknown(node.id).into(), cause)).collect();
        context.batch(BATCH_ROUTINE, steps);
    }

    /// Starts the deadlines once the marks are written, or have failed.
    pub(super) fn arm_marked_nodes(&mut self, context: &mut Context<'_>) {
        for node in self.nodes.iter_mut() {
            node.expiry.arm(LoopTimer::HeartbeatExpiry { node: node.object.id }, context);
        }
        for (node, period) in &mut self.down {
            period.arm(LoopTimer::NodeDownPeriod { node: *node }, context);
        }
    }

    /// The host of a node, if the node is registered.
    pub(crate) fn host_of_registered(&self, node: NodeId) -> Option<HostId> {
        self.nodes.get(node).map(|registered| registered.host)
    }

    /// When the registration of the node on a host expires. This searches all nodes.
    pub(crate) fn deadline_of(&self, host: HostId) -> Option<SimTime> {
        self.nodes.iter().find(|node| node.host == host)?.expiry.due()
    }

    /// The wait for the next sign of life of a registered node. It begins when that is overdue, whatever period the node got.
    pub(crate) fn wait_for(&self, node: NodeId, leader: HostId) -> Option<Wait> {
        let registered = self.nodes.get(node)?;
        let (kind, periods) = match registered.session {
            Some(_) => (WaitKind::Heartbeat(node), GRACE_PERIODS),
            None => (WaitKind::Registration(node), UNKNOWN_PERIODS),
        };
        let (due, period) = (registered.expiry.due()?, self.periods.shortest());
        let left = period.times(periods - 1).as_nanos().saturating_sub(period.as_nanos() / LATE_BY_ONE_IN);
        let since = SimTime::from_nanos(due.as_nanos().saturating_sub(left));
        Some(Wait { kind, leader, since, due, cancelled: None })
    }

    /// Notes in the journal that a node is heard of after a while, or that its time is up, if it was overdue.
    pub(super) fn end_wait(&self, node: NodeId, after: SimDuration, context: &mut Context<'_>) {
        let (leader, end) = (context.effects.host(), context.now() + after);
        if let Some(journal) = &mut context.effects.explanations.journal
            && let Some(wait) = self.wait_for(node, leader).filter(|wait| wait.since < end)
        {
            journal.wait(Wait { cancelled: (end < wait.due).then_some(end), ..wait }, None);
        }
    }

    /// Moves the end of each session along with its timer, which the caller postpones.
    pub(crate) fn postpone_expiries(&mut self, by: SimDuration) {
        self.nodes.iter_mut().for_each(|node| node.expiry.postpone(by));
    }

    /// True if the heartbeat belongs to a valid session.
    pub(crate) fn serves(&self, heartbeat: &DueHeartbeat) -> bool {
        let registered = self.nodes.get(heartbeat.node);
        matches!(self.phase, Phase::Running)
            && registered.is_some_and(|node| node.session == Some(heartbeat.session))
    }

    /// Handles a heartbeat ahead of time, and all further ones of the node that are answered before `quiet_until`. Each
    /// arrives after `takes`, and its answer after the same time again. None if the first one comes too late.
    pub(crate) fn elide_heartbeats(
        &mut self,
        heartbeat: &DueHeartbeat,
        takes: SimDuration,
        quiet_until: SimTime,
        context: &mut Context<'_>,
    ) -> Option<Elided> {
        let DueHeartbeat { node, session, manager } = *heartbeat;
        if self.nodes.get_mut(node)?.expiry.is_due_by(context.now() + takes) {
            return None;
        }
        let round_trip = takes.times(2);
        let first = self.heartbeat(node, session, (manager, takes), context).ok()?;
        let next = context.now() + round_trip + first;
        if next + round_trip >= quiet_until {
            return Some(Elided { next, further_events: 0 });
        }
        let registered = self.nodes.get_mut(node)?;
        let (host, periods, mut heartbeats) = (registered.host, &mut self.periods, 0);
        let timer = LoopTimer::HeartbeatExpiry { node };
        // An idle cluster does little else than this, so it counts in nanoseconds.
        let [takes, round_trip] = [takes, round_trip].map(SimDuration::as_nanos);
        let [mut next, quiet_until] = [next, quiet_until].map(SimTime::as_nanos);
        let early_timers = registered.expiry.run_ahead(timer, context, |expiry| {
            let is_in_time = |sent: u64, due: u64| sent + round_trip < quiet_until && sent + takes < due;
            if is_in_time(next, expiry.due) {
                periods.choose_while(
                    host,
                    #[inline(always)]
                    |period| {
                        heartbeats += 1;
                        expiry.set(next, next + takes + period * GRACE_PERIODS);
                        next += round_trip + period;
                        is_in_time(next, expiry.due)
                    },
                );
            }
        });
        Some(Elided { next: SimTime::from_nanos(next), further_events: heartbeats + early_timers })
    }

    /// Handles a heartbeat that arrives after a while through the host `via`, and postpones the end of the
    /// session. Returns the time until the next heartbeat.
    pub(super) fn heartbeat(
        &mut self,
        node: NodeId,
        session: SessionId,
        (via, after): (HostId, SimDuration),
        context: &mut Context<'_>,
    ) -> Result<SimDuration, Status> {
        if context.effects.explanations.journal.is_some() && self.nodes.with_session(node, session).is_ok() {
            self.end_wait(node, after, context);
        }
        let registered = self.nodes.with_session(node, session)?;
        let period = self.periods.choose(registered.host);
        (registered.last_message, registered.via) = (context.cause(), via);
        let expiry = context.now() + after + period.times(GRACE_PERIODS);
        registered.expiry.set(expiry, LoopTimer::HeartbeatExpiry { node }, context);
        Ok(period)
    }

    /// Handles a missing heartbeat: the node is marked down in the next pass. A removed node has no object to
    /// mark and stays registered.
    pub(super) fn expire(&mut self, node: NodeId, context: &mut Context<'_>) {
        let timer = LoopTimer::HeartbeatExpiry { node };
        let wait = self.wait_for(node, context.effects.host());
        let Some(registered) = self.nodes.get_mut(node) else { return };
        if !registered.expiry.is_reached(timer, context) || context.store.node(node).is_none() {
            return;
        }
        let registered = self.nodes.remove(node).expect("found above");
        let effects = &mut *context.effects;
        if let (Some(journal), Some(wait)) = (&mut effects.explanations.journal, wait) {
            journal.wait(wait, None);
        }
        let (leader, host, via) = (effects.host(), registered.host, registered.via);
        let end =
            effects.history.causes.departure(node).into_iter().chain(effects.outages.of_host(host)).min();
        let ways = [(leader, host), (via, host), (leader, via)];
        let outage =
            || ways.into_iter().find_map(|(here, there)| effects.outages.cause(here, there, effects.now()));
        let cause = end.or_else(outage).unwrap_or(registered.last_message);
        effects.set_cause(cause);
        let message = match registered.session {
            Some(_) => NodeMessage::HeartbeatFailure.text(),
            None => NodeMessage::NotRegistered.text(),
        };
        if self.queue.registers(node) {
            let host = registered.object.host;
            context.effects.fact(Fact::Session { host, event: SessionEvent::Overtaken });
        }
        self.queue.mark_down(node, message, context.cause());
        self.queue.schedule(&mut self.tie_break, context);
        let mut period = Deadline::default();
        let end = context.now() + NODE_DOWN_PERIOD;
        period.set(end, LoopTimer::NodeDownPeriod { node }, context);
        if let Some(earlier) = self.down.insert(node, period) {
            earlier.cancel(context);
        }
    }

    /// Keeps the tasks of a node that is back.
    pub(super) fn forget_down(&mut self, node: NodeId, context: &mut Context<'_>) {
        if let Some(period) = self.down.remove(&node) {
            period.cancel(context);
        }
    }

    /// Orphans the tasks of a node that has been down for a day, which releases their resources.
    pub(super) fn orphan_tasks(&mut self, node: NodeId, context: &mut Context<'_>) {
        let timer = LoopTimer::NodeDownPeriod { node };
        // While a manager is paused, a timer can run out that was cancelled meanwhile.
        if !self.down.get_mut(&node).is_some_and(|period| period.is_reached(timer, context)) {
            return;
        }
        self.down.remove(&node);
        let cause = context.cause();
        let steps: Vec<(Step, FactId)> = context
            .store
            .tasks_of_node(node)
            .filter(|task| may_run(task))
            .map(|task| (DispatcherStep::Orphan(task.id).into(), cause))
            .collect();
        context.batch(FIRST_ORPHAN_ROUTINE + node.0, steps);
    }
}
