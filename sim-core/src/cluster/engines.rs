//! The start and the end of engine processes, and the effects on the rest of the cluster.
use super::{Power, SimulatedCluster};
use crate::model::HostId;
use crate::node::Shutdown;
use crate::protocol::Effects;
use crate::worker::Agent;

impl SimulatedCluster {
    /// Ends the running engine process of a host, for the current cause. The operating system resets its connections.
    pub(crate) fn end_engine(
        &mut self,
        id: HostId,
        effects: &mut Effects,
        end: impl FnOnce(&mut Agent, &mut Effects),
    ) {
        let host = self.host_mut(id);
        if let Some(agent) = &mut host.node.agent {
            end(agent, effects);
        }
        host.end_process(Power::EngineStopped, effects.cause());
        self.with_clients(id, effects, |clients, engine_state, effects| {
            clients.cut_off(engine_state, effects)
        });
        effects.outages.host_unreachable(id, effects.cause());
        self.broadcast_reset(id, effects);
    }

    /// Ends an engine that was told to stop, as soon as its containers have ended. It leaves the swarm's networks
    /// first, which closes its ports. An engine that crashes leaves them open in the kernel instead. To managers,
    /// both look the same.
    pub(crate) fn end_stopped_engine(&mut self, id: HostId, effects: &mut Effects) {
        let Some(Shutdown { cause, panics, restart }) = self.host_mut(id).take_shutdown() else { return };
        effects.set_cause(cause);
        if panics {
            self.end_standalone_engine(id, Some(false), effects);
            self.note_open_ports(id);
            self.end_engine(id, effects, |agent, effects| agent.kill(false, effects));
        } else {
            // Let gossip notify the other nodes before the process ends.
            self.follow_orders(effects);
            self.end_engine(id, effects, Agent::stop);
        }
        self.finish_shutdown(id, effects);
        self.machine_changed(effects);
        if let Some(cause) = restart {
            let generations = self.host_mut(id).node.generations;
            effects.enter(id, generations, cause);
            self.start_engine(id, effects);
            self.machine_changed(effects);
        }
    }

    /// Cuts the power of a host whose engine has ended, if it was told to shut down.
    pub(crate) fn finish_shutdown(&mut self, id: HostId, effects: &mut Effects) {
        if self.shutting_down.contains(&id) {
            self.cut_power(id, effects);
        }
    }

    /// The host loses power: no other host is notified, containers are lost, the disk is kept.
    pub(crate) fn cut_power(&mut self, id: HostId, effects: &mut Effects) {
        self.shutting_down.remove(&id);
        let host = self.host_mut(id);
        if let Some(agent) = &mut host.node.agent {
            agent.power_off(effects);
        }
        host.end_process(Power::Off, effects.cause());
        self.lose_servers(id, effects);
        self.lose_programs(id, effects);
        self.lose_standalone(id, effects);
        self.forget_connections(id);
        self.with_clients(id, effects, |clients, site, effects| clients.cut_off(site, effects));
        effects.outages.host_unreachable(id, effects.cause());
    }

    /// Starts a new engine process. Its components follow at once, unless there are old containers to stop.
    pub(crate) fn start_engine(&mut self, id: HostId, effects: &mut Effects) {
        let boots = self.host(id).power == Power::Off;
        if let Some(log) = &mut effects.history.events {
            log.engine_started(id);
        }
        self.stall_connections_to(id, effects);
        self.host_mut(id).node.take_next_address(effects);
        self.host_mut(id).start_process(effects);
        self.begin_networks(id, effects);
        self.restore_standalone(id, effects);
        self.continue_start(id, effects);
        // Every real engine starts like this. It matters after a boot, when the own manager is the slower way to the leader.
        if boots && let Some(agent) = &mut self.host_mut(id).node.agent {
            agent.session.start_before_local_manager();
        }
    }

    /// Starts the components of a new engine process as soon as the containers of its predecessor have ended.
    pub(crate) fn continue_start(&mut self, id: HostId, effects: &mut Effects) {
        let Some(cause) = self.host_mut(id).take_start() else { return };
        effects.set_cause(cause);
        self.host_mut(id).node.begin_serving(effects);
        self.follow_manager(id);
        effects.outages.host_reachable(id, effects.cause());
    }

    /// Updates gossip and traffic after machines or engines have changed.
    pub(crate) fn machine_changed(&mut self, effects: &mut Effects) {
        self.route_all(effects);
        self.gossip_follows(effects);
        self.traffic_follows_machines(effects);
        self.programs_follow_machines(effects);
    }
}
