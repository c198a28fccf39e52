//! One machine: its power, its engine process with the node inside, its networks and its docker clients.
use std::collections::VecDeque;

use crate::kernel::{Digest, Shared, StateDigest};
use crate::mesh::Mesh;
use crate::model::{FactId, NodeId};
use crate::node::{DockerClients, Shutdown, SwarmNode};
use crate::protocol::{Effects, Event};

/// Whether a host and its engine are running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(crate) enum Power {
    /// No power: nothing answers.
    Off,
    /// The machine runs, but not its engine: connections are refused.
    EngineStopped,
    /// The engine runs.
    On,
}

/// A machine of the cluster.
#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub(crate) power: Power,
    /// The events that a frozen engine has not handled yet. `None` if it is not frozen.
    pub(crate) frozen: Option<VecDeque<Event>>,
    /// The host's part in a swarm.
    pub(crate) node: SwarmNode,
    /// The networks of the machine, which survive the engine process. Heartbeats do not need them.
    pub(crate) mesh: Shared<Mesh>,
    pub(crate) clients: Shared<DockerClients>,
    /// True if the cluster has the host in its list of running managers.
    pub(crate) listed_as_manager: bool,
}

impl Host {
    /// Reads the memory that a heartbeat needs. Returns the node and a meaningless number that depends on the rest.
    pub(crate) fn prefetch(&self) -> Option<(NodeId, u64)> {
        let (node, seen) = self.node.prefetch()?;
        let flags = [
            self.frozen.is_some(),
            self.clients.are_held(),
            self.listed_as_manager,
            self.node.manager.is_some(),
        ];
        Some((node, flags.into_iter().fold(seen, |seen, flag| seen ^ u64::from(flag))))
    }

    /// Ends the engine process, or the whole machine.
    pub(crate) fn end_process(&mut self, power: Power, cause: FactId) {
        self.power = power;
        if power == Power::Off {
            self.mesh.forget();
        }
        self.frozen = None;
        self.node.end_process(cause);
    }

    /// Starts a new engine process with the data on disk.
    pub(crate) fn start_process(&mut self, effects: &mut Effects) {
        self.power = Power::On;
        self.mesh.forget();
        self.node.start_process(effects);
    }

    /// True if the engine does not respond to clients, because it is frozen or still starting.
    pub(crate) fn is_silent(&self) -> bool {
        self.frozen.is_some() || self.node.is_connecting()
    }

    /// Takes the start of the node if it is due. Returns the fact that started the engine.
    pub(crate) fn take_start(&mut self) -> Option<FactId> {
        if self.frozen.is_some() { None } else { self.node.take_start() }
    }

    /// Takes the end of the engine process if it is due.
    pub(crate) fn take_shutdown(&mut self) -> Option<Shutdown> {
        self.node.take_shutdown(self.frozen.is_some())
    }
}

impl StateDigest for Host {
    fn digest(&self, digest: &mut Digest) {
        // The list of managers follows from them.
        let Host { power, frozen, node, mesh, clients, listed_as_manager: _ } = self;
        let SwarmNode {
            generations,
            agent,
            manager,
            manager_disk,
            changes_swarm,
            ended_by,
            life,
            final_store: _,
        } = node;
        power.digest(digest);
        generations.digest(digest);
        frozen.as_ref().map_or(0, |backlog| backlog.len() + 1).digest(digest);
        agent.digest(digest);
        manager.digest(digest);
        manager_disk.digest(digest);
        mesh.digest(digest);
        life.digest(digest);
        changes_swarm.digest(digest);
        clients.digest(digest);
        ended_by.digest(digest);
    }
}
