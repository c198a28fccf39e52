//! Skips heartbeats and their answers if nothing can interfere with them (spec control-plane 6.3).
//!
//! An idle cluster does little else than exchange heartbeats: from an agent to its manager, on to the leader, and
//! back. If every message has a fixed latency, and neither a fault nor a committed write can occur before the
//! heartbeat arrives, the whole exchange becomes one event. Its times, random numbers and causes are the same as
//! those of the messages. While the cluster is quiet, all further heartbeats of the agent belong to the same event.
//!
//! In the same way, the heartbeat of a Raft leader to a follower and its answer belong to the leader's tick, if nothing
//! else happens until the answer has arrived.
//!
//! Nothing is skipped in a run that captures its messages.
use super::{Power, SimulatedCluster};
use crate::kernel::{SimDuration, SimTime};
use crate::manager::Manager;
use crate::model::{Heading, HostId, SwarmPort};
use crate::net::Direction;
use crate::protocol::{DueHeartbeat, Effects, Elided};
use crate::raft::RaftId;

/// The way of a heartbeat.
pub(super) struct Way {
    leader: HostId,
    /// How long it takes to get there.
    takes: SimDuration,
}

impl SimulatedCluster {
    /// Skips the heartbeat that the agent of a host is about to send. `None` if it has to be sent.
    pub(super) fn elide_heartbeat(&mut self, id: HostId, effects: &mut Effects) -> Option<()> {
        if effects.captures_messages() {
            return None;
        }
        let host = self.hosts.get(id)?;
        let (heartbeat, generations) =
            (host.node.agent.as_ref()?.session.due_heartbeat(effects)?, host.node.generations);
        let Way { leader, takes } = self.way_of_heartbeat(id, &heartbeat, effects)?;
        let answered = effects.now() + takes.times(2);
        let next = self.awaited.first().map(|(at, _)| *at);
        if answered >= self.open_from || next.is_some_and(|at| at <= answered) {
            return None;
        }
        let quiet_until = self.quiet_until(effects);
        let (there, cause) = (self.host_mut(leader), effects.cause());
        effects.enter(leader, there.node.generations, cause);
        let leading = there.node.manager.as_mut()?;
        let elided = leading.elide_heartbeats(&heartbeat, takes, quiet_until, effects);
        effects.enter(id, generations, cause);
        let Elided { next, further_events } = elided?;
        self.skipped_events += further_events;
        self.host_mut(id).node.agent.as_mut()?.session.heartbeat_elided(next, effects);
        Some(())
    }

    /// Handles a tick of a manager together with the heartbeats that it sends, if it leads and others do nothing but
    /// follow it. `None` if there are no such members.
    pub(super) fn elide_raft_heartbeats(&mut self, id: HostId, effects: &mut Effects) -> Option<()> {
        if effects.captures_messages() {
            return None;
        }
        let next = effects.queue.peek_time().map_or(self.open_from, |next| next.min(self.open_from));
        let mut answering = self.answering_followers(id, next, effects);
        if answering.is_empty() {
            return None;
        }
        self.host_mut(id).node.tick_answered(&mut answering, effects);
        for (_, to) in &answering {
            self.host_mut(*to).node.manager.as_mut()?.heartbeat_answered();
            self.capture_host(*to, effects);
        }
        // The follower's answer is a request of its own, and both requests are confirmed.
        self.skipped_events += 4 * answering.len() as u64;
        Some(())
    }

    /// The followers of a leader that answer its next heartbeat before this time.
    fn answering_followers(&self, id: HostId, next: SimTime, effects: &Effects) -> Vec<(RaftId, HostId)> {
        let leader = self.undisturbed_manager(id).filter(|manager| self.quiet.looks_ahead && manager.leads());
        let Some(leader) = leader.filter(|_| effects.addresses.listed(id).is_none()) else {
            return Vec::new();
        };
        let answers = |to: HostId| {
            let follows = self.undisturbed_manager(to)?.follows_steadily(leader);
            let (there, back) = (self.steady_delay(id, to, effects)?, self.steady_delay(to, id, effects)?);
            let answered = effects.now() + there.times(2) + back;
            let is_valid = |host: HostId| !self.host(host).node.has_expired_certificate(answered);
            let is_listed = effects.addresses.listed(to).is_some();
            (follows && answered < next && !is_listed && is_valid(id) && is_valid(to)).then_some(())
        };
        leader.steady_followers().filter(|(_, to)| answers(*to).is_some()).collect()
    }

    /// The way of a heartbeat to the leader. `None` if anything may happen to it, or if the answer may be an error.
    pub(super) fn way_of_heartbeat(
        &self,
        id: HostId,
        heartbeat: &DueHeartbeat,
        effects: &Effects,
    ) -> Option<Way> {
        self.hosts.get(id).filter(|host| host.frozen.is_none() && !host.node.changes_swarm)?;
        if self.half_open_connections.contains(&(heartbeat.manager, id)) {
            return None;
        }
        let manager = self.undisturbed_manager(heartbeat.manager)?;
        let leader = manager.answering_host()?;
        // The leader checks the certificate of the node that connects to it.
        let sender = if leader == heartbeat.manager { heartbeat.node } else { manager.node() };
        let leading = self.undisturbed_manager(leader)?;
        let to_manager = self.steady_delay(id, heartbeat.manager, effects)?;
        let takes = to_manager + self.steady_delay(heartbeat.manager, leader, effects)?;
        leading.expects_heartbeat(heartbeat, sender, takes).then_some(Way { leader, takes })
    }

    /// The manager of a host, if it can answer at once and the host is not entering or leaving a swarm.
    fn undisturbed_manager(&self, id: HostId) -> Option<&Manager> {
        let host = self.hosts.get(id)?;
        let is_disturbed = host.power != Power::On || host.frozen.is_some() || host.node.changes_swarm;
        host.node.manager.as_deref().filter(|_| !is_disturbed)
    }

    /// The latency of a request to a manager, and of its answer, if it is known in advance.
    fn steady_delay(&self, from: HostId, to: HostId, effects: &Effects) -> Option<SimDuration> {
        let is_open = effects.outages.is_open(from, to, Heading::To(SwarmPort::Management))
            && effects.outages.is_open(to, from, Heading::Back);
        let direction = Direction { from, to, heading: Heading::To(SwarmPort::Management) };
        let is_stalled = || self.stalls.contains(direction) || self.stalls.contains(direction.reversed());
        self.net.steady_delay(from, to).filter(|_| is_open && (self.stalls.is_empty() || !is_stalled()))
    }
}
