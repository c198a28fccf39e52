//! What a node remembers besides its agent and its manager.
use std::sync::Arc;

use super::activity::{Activity, Shutdown};
use super::addresses::OwnAddresses;
use super::certificate::Renewal;
use super::failure::RESTART_FIRST;
use super::manager::ManagerPhase;
use super::phase::{Identity, Membership, Phase};
use super::requests::WaitingClients;
use super::resources::Resources;
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, Stream, Streams};
use crate::model::setup::HostSetup;
use crate::model::{FactId, HostId, NodeDescription, NodeId, Setup};
use crate::protocol::Effects;
use crate::worker::{Agent, AgentConfig, describe};

/// The life of a node.
#[derive(Clone, Debug)]
pub(crate) struct Life {
    pub(super) host: HostId,
    pub(super) setup: Arc<Setup>,
    pub(super) seed: u64,
    pub(super) phase: Phase,
    pub(super) activity: Activity,
    /// The end of the engine, requested while it was busy.
    pub(super) shutdown_request: Option<Shutdown>,
    pub(super) startup: Startup,
    pub(super) certificate: Renewal,
    pub(super) manager: ManagerPhase,
    /// The time until which a stopped manager is still shutting down.
    pub(super) manager_ends: SimTime,
    /// Random numbers for the duration of a manager's shutdown.
    pub(super) ending: Stream,
    pub(super) addresses: OwnAddresses,
    /// The key with which a user has unlocked the manager of this engine process.
    pub(super) typed_key: Option<String>,
    /// Delay before failed components restart the next time.
    pub(super) restart_delay: SimDuration,
    pub(super) clients: WaitingClients,
    pub(super) resources: Resources,
}

/// How far a new engine process is. It serves clients when it is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Startup {
    /// It stops the containers of its predecessor, which has to happen before anything else. The fact has started it.
    StopsContainers {
        because: FactId,
    },
    /// It waits until the components of its node are ready or have failed, or for this timer.
    Connects {
        limit: TimerId,
    },
    Done,
}

impl Life {
    /// The life of a node that has not been in a swarm.
    pub(super) fn new(host: HostId, setup: &Arc<Setup>, streams: &mut Streams) -> Self {
        let name = &setup.hosts[host].name;
        Life {
            host,
            setup: Arc::clone(setup),
            seed: streams.seed(),
            phase: Phase::Outside { error: None },
            activity: Activity::Idle,
            shutdown_request: None,
            startup: Startup::Done,
            certificate: Renewal::new(streams.of_host("renewal", name)),
            manager: ManagerPhase::Settled,
            manager_ends: SimTime::ZERO,
            ending: streams.of_host("manager-end", name),
            addresses: OwnAddresses::default(),
            typed_key: None,
            restart_delay: RESTART_FIRST,
            clients: WaitingClients::default(),
            resources: Resources::new(host, setup, streams),
        }
    }

    pub(super) fn identity(&self) -> Option<Identity> {
        self.phase.member().map(|member| member.identity)
    }

    /// Starts the life as the node of a certificate.
    pub(super) fn certify(&mut self, identity: Identity) -> &mut Membership {
        self.certificate.expect(identity.role);
        self.phase.certify(identity)
    }

    /// Makes the role of the certificate the desired one. A renewal starts again when another role is received.
    fn expect_own_role(&mut self) {
        if let Some(identity) = self.identity() {
            self.certificate.expect(identity.role);
        }
    }

    /// Cancels the renewal of the certificate until the node receives a new desired role.
    pub(super) fn end_renewal(&mut self, effects: &mut Effects) {
        self.certificate.cancel(effects);
        self.expect_own_role();
    }

    /// Forgets what belongs to the engine process.
    pub(super) fn end_process(&mut self) {
        self.certificate.end_process();
        self.expect_own_role();
        self.phase.end_process();
        self.manager = ManagerPhase::Settled;
        (self.activity, self.shutdown_request, self.startup) = (Activity::Idle, None, Startup::Done);
        (self.typed_key, self.restart_delay) = (None, RESTART_FIRST);
    }

    /// Removes all traces of the swarm that the host was in.
    pub(super) fn forget_swarm(&mut self) {
        self.end_process();
        self.phase = Phase::Outside { error: None };
        self.addresses = OwnAddresses::default();
    }

    /// True while the host is entering or leaving a swarm, or has not told its client that it has done so. The same
    /// holds while a client waits for a container.
    pub(super) fn changes_swarm(&self) -> bool {
        let becomes_ready = self.phase.member().is_some_and(|member| !member.components.were_ready());
        let starts = matches!(self.startup, Startup::StopsContainers { .. });
        let joins = self.phase.join().is_some();
        joins || starts || becomes_ready || !self.activity.is_idle() || self.clients.are_waiting()
    }

    /// Starts to serve clients, because the components are ready or have failed.
    pub(super) fn serve_clients(&mut self, effects: &mut Effects) {
        if let Startup::Connects { limit } = self.startup {
            effects.cancel_timer(limit);
            self.startup = Startup::Done;
        }
    }

    pub(super) fn new_agent(&mut self, node: NodeId, local_manager: bool, managers: &[HostId]) -> Agent {
        self.described_agent(node, Arc::new(describe(self.host_setup(self.host))), local_manager, managers)
    }

    /// A new agent with the given description of its host, which it shares with the store.
    pub(super) fn described_agent(
        &mut self,
        node: NodeId,
        description: Arc<NodeDescription>,
        local_manager: bool,
        managers: &[HostId],
    ) -> Agent {
        let config = AgentConfig {
            host: self.host,
            node,
            description,
            local_manager,
            managers: managers.into(),
            setup: Arc::clone(&self.setup),
            seed: self.seed,
        };
        Agent::new(config, self.resources.agent.take().expect("a host has one agent"))
    }

    /// True if the engine keeps its containers running while it is down.
    pub(super) fn live_restores(&self) -> bool {
        self.host_setup(self.host).live_restore
    }

    pub(super) fn host_setup(&self, host: HostId) -> &HostSetup {
        &self.setup.hosts[host]
    }
}
