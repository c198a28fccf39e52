//! How a host leaves its swarm (spec control-plane 8.5). The managers are not notified: its node becomes Down when
//! the heartbeats stop, and a manager remains a member of the Raft cluster.
use super::{Activity, Purpose, SwarmNode};
use crate::kernel::SimDuration;
use crate::protocol::{CallId, Effects, EngineResponse, NetworkOrder, NodeTimer, Timer};
use crate::worker::Agent;

/// How long a leaving host waits for its gossip to notify the others.
const LEAVE_TIMEOUT: SimDuration = SimDuration::from_secs(5);

impl SwarmNode {
    /// Starts to leave the swarm. First, all tasks are removed as if none were assigned.
    pub(super) fn leave(&mut self, client: CallId, effects: &mut Effects) {
        self.stop_components(Purpose::Leave(client), effects);
    }

    /// Leaves the swarm after the components have ended. Remaining containers are killed.
    pub(super) fn leave_now(&mut self, client: CallId, effects: &mut Effects) {
        self.clear_swarm_state(effects);
        let limit = effects.set_timer(Timer::Node(NodeTimer::LeaveTimeout), effects.now() + LEAVE_TIMEOUT);
        self.life.activity = Activity::Leave { client, limit };
    }

    /// Answers the client, because gossip has notified the others, was not running, or has reached its timeout.
    pub(crate) fn leave_sent(&mut self, effects: &mut Effects) {
        if let Activity::Leave { client, limit } = self.life.activity {
            effects.cancel_timer(limit);
            self.life.activity = Activity::Idle;
            self.life.clients.answer(client, Ok(EngineResponse::Left));
            self.next_request(effects);
        }
    }

    /// Removes everything on this host that belongs to the swarm.
    pub(super) fn clear_swarm_state(&mut self, effects: &mut Effects) {
        self.life.phase.give_up_join(effects);
        if let Some(member) = self.life.phase.member_mut() {
            member.components.cancel_restart(effects);
        }
        self.life.certificate.cancel(effects);
        self.drop_manager(effects);
        if let Some(mut agent) = self.agent.take() {
            agent.executor.kill_containers(effects);
            let now = effects.now();
            effects.volumes.forget_containers(self.life.host, now);
            if Agent::is_running(&agent) {
                agent.stop(effects);
                effects.outages.host_unreachable(self.life.host, effects.cause());
            }
            self.life.resources.agent = Some(agent.into_streams());
        }
        self.agent_ended(effects);
        self.forget_node(effects);
        effects.order(NetworkOrder::LeaveSwarm);
    }

    /// Forgets the host's node, which never returns.
    pub(super) fn forget_node(&mut self, effects: &mut Effects) {
        if let Some(identity) = self.identity() {
            effects.history.causes.node_left(identity.node, effects.cause());
        }
        self.life.forget_swarm();
        effects.addresses.list(self.life.host, None);
        effects.addresses.set_lost_in_gossip(self.life.host, false);
    }
}
