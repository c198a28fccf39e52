//! Connects the docker clients of a host with its engine.
use std::collections::VecDeque;
use std::sync::Arc;

use super::host::{Host, Power};
use super::{SimulatedCluster, View};
use crate::client::ClientError;
use crate::model::setup::ClientCommand;
use crate::model::{Cluster, FactId, Heading, HostId, SwarmPort};
use crate::node::{DockerClients, Engine, EngineState};
use crate::protocol::{ClientTimer, Effects, EngineResponse};
use crate::store::Store;

/// What would happen to a client's request to the swarm if it were sent now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LeaderAnswer {
    /// It would be answered at once.
    Answered,
    /// The manager would look for a leader until the engine gives up.
    Leaderless,
    /// The engine is currently unresponsive.
    Silent,
    /// The engine would refuse it.
    Refused(ClientError),
}

impl Host {
    /// The state of the engine, as a client finds it.
    pub(super) fn engine(&self) -> Engine {
        if self.power == Power::On { self.node.engine() } else { Engine::Down }
    }
}

impl SimulatedCluster {
    /// The host on which a client runs by default: the first running manager in the file, else the first host with a
    /// running engine, else the first host, whose client then reports the missing engine.
    pub(crate) fn default_client_host(&self) -> HostId {
        let first = |fits: fn(&Host) -> bool| {
            let mut hosts = self.hosts.iter();
            hosts.find(|(_, host)| fits(host)).map(|(id, _)| id)
        };
        let serves = |id: &&HostId| !self.hosts.get(**id).is_some_and(|host| host.node.is_connecting());
        let manager = self.running_managers.iter().find(serves).or(self.running_managers.first()).copied();
        manager
            .or_else(|| first(|host| host.power == Power::On))
            .or_else(|| first(|_| true))
            .expect("a cluster has hosts")
    }

    /// Runs commands one after the other, on a host or else on the default host.
    pub(crate) fn run_commands(
        &mut self,
        host: Option<HostId>,
        commands: VecDeque<ClientCommand>,
        effects: &mut Effects,
    ) {
        let host = host.unwrap_or_else(|| self.default_client_host());
        let generations = self.host(host).node.generations;
        effects.enter(host, generations, FactId::START);
        self.with_clients(host, effects, |clients, engine_state, effects| {
            clients.run(commands, engine_state, effects)
        });
    }

    /// Handles an expired timer of the clients of a host. A list of commands may continue on another host.
    pub(super) fn fire_client_timer(&mut self, id: HostId, timer: ClientTimer, effects: &mut Effects) {
        if let ClientTimer::Next(command) = timer
            && let Some(host) = self.host(id).clients.next_host(command)
        {
            let commands = self.host_mut(id).clients.take_commands(command);
            return self.run_commands(host, commands, effects);
        }
        self.with_clients(id, effects, |clients, engine_state, effects| {
            clients.fire(timer, engine_state, effects)
        });
    }

    /// Lets the clients of a host act on the state of their engine. They have causes of their own.
    pub(crate) fn with_clients(
        &mut self,
        id: HostId,
        effects: &mut Effects,
        act: impl FnOnce(&mut DockerClients, &EngineState, &mut Effects),
    ) {
        self.follow_registries(id, effects);
        let engine_state = self.engine_state(id, effects);
        effects.because(effects.cause(), |effects| {
            let host = self.host_mut(id);
            act(&mut host.clients, &engine_state, effects);
            for image in engine_state.looked_up.take() {
                effects.image_usage.add_use(&image, None);
            }
            // A frozen engine handles requests after it resumes.
            let asked = if host.frozen.is_none() { host.clients.take_asked() } else { Vec::new() };
            for (call, request) in asked {
                if let Some(request) = self.local_request(id, call, request, effects) {
                    self.host_mut(id).node.requested(call, request, effects);
                }
            }
            for (command, details) in self.host_mut(id).clients.take_finished() {
                if command.is_probe {
                    self.command_details.insert_even_if_empty(command.id, details);
                } else {
                    self.command_details.insert(command.id, details);
                }
            }
            self.follow_manager(id);
            self.deliver_answers(id, effects);
        });
    }

    /// Delivers the engine's answers to the clients of a host.
    pub(crate) fn deliver_answers(&mut self, id: HostId, effects: &mut Effects) {
        for (call, mut answer) in self.host_mut(id).node.take_answers() {
            if let Ok(EngineResponse::Networks(networks)) = &mut answer {
                self.add_networks(id, networks, effects);
            } else if let Ok(EngineResponse::Containers(containers)) = &mut answer {
                containers.extend(self.standalone_listings(id));
            } else if let Ok(EngineResponse::Info(info)) = &mut answer {
                self.count_standalone(id, info);
            }
            self.with_clients(id, effects, |clients, engine_state, effects| {
                clients.engine_answered(call, answer, engine_state, effects)
            });
        }
    }

    /// The answer that a client on this host would get if it sent a request to a manager now.
    pub(super) fn reach(&self, id: HostId) -> LeaderAnswer {
        let host = self.host(id);
        if host.is_silent() {
            return LeaderAnswer::Silent;
        }
        if let Some(error) = host.engine().refusal() {
            return LeaderAnswer::Refused(error);
        }
        let leader = host.node.manager.as_ref().and_then(|manager| manager.answering_host());
        let answers = leader.is_some_and(|leader| {
            let there = self.host(leader);
            let is_cut = |from, to, heading| leader != id && self.net.is_cut(from, to, heading);
            there.frozen.is_none()
                && there.node.manager.is_some()
                && !is_cut(id, leader, Heading::To(SwarmPort::Management))
                && !is_cut(leader, id, Heading::Back)
        });
        if answers { LeaderAnswer::Answered } else { LeaderAnswer::Leaderless }
    }

    pub(super) fn engine_state(&self, id: HostId, effects: &Effects) -> EngineState {
        let view = View::new(self);
        let host = self.host(id);
        let engine = host.engine();
        let own = host.node.identity().map(|identity| identity.node);
        let swarm = view.store().and_then(Store::cluster).cloned().or_else(|| self.written_swarm());
        let joined = host.mesh.joined().filter_map(|id| view.store()?.network(id));
        let networks = joined.cloned().collect();
        let mut state = EngineState {
            services: Vec::new(),
            standalone: Vec::new(),
            files: Vec::new(),
            host: id,
            bridges: self.standalones.bridges_on(id).cloned().collect(),
            attached: self.attached_networks(),
            engine,
            is_silent: host.is_silent(),
            hides_node: host.node.hides_node(),
            own,
            nodes: effects.history.nodes().to_vec(),
            networks,
            removed_networks: self.removed_networks(id),
            setup: Arc::clone(&self.setup),
            swarm,
            networking: effects
                .infrastructure
                .networking(host.node.identity().map(|identity| identity.cluster))
                .clone(),
            registries: Arc::clone(&effects.registries),
            looked_up: Default::default(),
        };
        if host.clients.reads_logs() {
            self.add_for_logs(&mut state);
        }
        state
    }

    /// Adds what the programs in containers see.
    pub(super) fn add_for_logs(&self, state: &mut EngineState) {
        state.standalone = self.standalones.on(state.host).cloned().collect();
        if let Some(store) = View::new(self).store() {
            state.services = store.services().cloned().collect();
            state.files = store.files().cloned().collect();
        }
    }

    /// The swarm as the managers knew it that are not running.
    fn written_swarm(&self) -> Option<Arc<Cluster>> {
        let written = self.hosts.iter().filter_map(|(_, host)| host.node.written_swarm());
        written.max_by_key(|swarm| swarm.meta.version).cloned()
    }
}
