//! Finds out until when a quiet cluster stays quiet.
//!
//! A cluster is quiet while everything that happens is routine: ticks and heartbeats of Raft, and heartbeats of agents.
//! After two election timeouts of that, all managers follow one leader, which hears from all of them, and only
//! something else can change this. Whatever that will be, it is in the event queue or in the timeline already. So the
//! first such event ends the quiet time, and until then the heartbeats of an agent affect nothing else.
use super::SimulatedCluster;
use crate::kernel::{SimDuration, SimTime};
use crate::model::HostId;
use crate::protocol::{AgentTimer, Effects, Event, LoopTimer, ManagerTimer, Timer};

/// Two of the longest election timeouts.
const SETTLED: SimDuration = SimDuration::from_secs(40);

/// The quiet time of a cluster.
#[derive(Clone, Debug)]
pub(super) struct Quiet {
    /// When something else than routine happened last.
    since: SimTime,
    /// Nothing but routine happens before this time. Zero if that is not known.
    until: SimTime,
    /// When to search for the end again. A search looks at all pending events, so the pauses grow.
    next_search: SimTime,
    /// False if every heartbeat is an event of its own.
    pub(super) looks_ahead: bool,
    /// The end of a run that leaves out all routine once nothing else will happen.
    end: Option<SimTime>,
}

impl Default for Quiet {
    fn default() -> Self {
        let start = SimTime::ZERO;
        Quiet { since: start, until: start, next_search: start + SETTLED, looks_ahead: true, end: None }
    }
}

impl SimulatedCluster {
    /// Something comes from outside.
    pub(crate) fn end_quiet(&mut self, now: SimTime) {
        assert!(!self.has_settled(), "at {now}, the cluster should have settled for good");
        self.quiet = Quiet { since: now, until: SimTime::ZERO, next_search: now + SETTLED, ..self.quiet };
    }

    /// Promises that the run ends at this time, and that nothing is added to its timeline.
    pub(crate) fn promise_end(&mut self, end: SimTime) {
        self.quiet.end = Some(end);
    }

    /// True if nothing but routine happens until the promised end.
    pub(super) fn has_settled(&self) -> bool {
        self.quiet.end.is_some_and(|end| end < self.quiet.until)
    }

    /// An event is about to be handled that is not routine.
    pub(super) fn disturb(&mut self, now: SimTime) {
        assert!(now >= self.quiet.until, "at {now}, the cluster should be quiet until {}", self.quiet.until);
        self.end_quiet(now);
    }

    /// From now on, every heartbeat is an event of its own.
    #[cfg(test)]
    pub(crate) fn never_look_ahead(&mut self) {
        self.quiet.looks_ahead = false;
    }

    /// The end of the quiet time, or an earlier time if the cluster may be disturbed from outside.
    pub(super) fn quiet_until(&mut self, effects: &Effects) -> SimTime {
        let now = effects.now();
        if self.quiet.looks_ahead && self.quiet.until <= now && self.quiet.next_search <= now {
            self.quiet.until = self.first_disturbance(effects);
            self.quiet.next_search = now + now.since(self.quiet.since);
        }
        let next = self.awaited.first().map_or(SimTime::FAR_FUTURE, |(at, _)| *at);
        self.quiet.until.min(self.open_from).min(next)
    }

    fn first_disturbance(&self, effects: &Effects) -> SimTime {
        if !self.departing.is_empty() || !self.net.are_smooth() || !self.stalls.is_empty() {
            return SimTime::ZERO;
        }
        let disturbing = effects.queue.pending().filter(|(_, event)| !self.is_routine(event, effects));
        disturbing.map(|(at, _)| at).min().unwrap_or(SimTime::FAR_FUTURE)
    }

    /// True if a pending event will change nothing but counters and deadlines.
    fn is_routine(&self, event: &Event, effects: &Effects) -> bool {
        let Event::Fire { host, generation, timer, .. } = event else {
            return matches!(event, Event::Traffic | Event::Poll(_));
        };
        if !is_routine_timer(timer) {
            return false;
        }
        let node = &self.host(*host).node;
        let beats = |host| self.has_steady_heartbeats(host, effects);
        if node.generations.of(timer) != *generation {
            // It belongs to a process that has ended.
            return true;
        }
        match timer {
            Timer::Agent(_) => beats(*host),
            Timer::Loop(LoopTimer::HeartbeatExpiry { node: expiring }, _) => {
                let dispatcher = node.manager.as_ref().and_then(|manager| manager.dispatcher());
                dispatcher.and_then(|leading| leading.host_of_registered(*expiring)).is_some_and(beats)
            }
            Timer::Loop(..) | Timer::Manager(_) | Timer::Client(_) | Timer::Node(_) | Timer::Alarm(_) => true,
        }
    }

    fn has_steady_heartbeats(&self, id: HostId, effects: &Effects) -> bool {
        let agent = self.host(id).node.agent.as_ref();
        let heartbeat = agent.and_then(|agent| agent.next_heartbeat());
        heartbeat.is_some_and(|heartbeat| self.way_of_heartbeat(id, &heartbeat, effects).is_some())
    }
}

/// True for timers that fire all the time in a quiet cluster.
pub(super) fn is_routine_timer(timer: &Timer) -> bool {
    matches!(
        timer,
        Timer::Manager(ManagerTimer::RaftTick)
            | Timer::Agent(AgentTimer::Heartbeat)
            | Timer::Loop(LoopTimer::HeartbeatExpiry { .. }, _)
    )
}
