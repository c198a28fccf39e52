//! How a host creates a swarm, or continues one alone (spec control-plane 5.6, 8.2).
use super::requests::NO_MANAGER;
use super::{Activity, Identity, LOCKED, Purpose, SwarmNode};
use crate::kernel::SimDuration;
use crate::manager::Manager;
use crate::manager::bootstrap::Bootstrap;
use crate::model::details::ErrorKind;
use crate::model::setup::SwarmNetworking;
use crate::model::{Availability, NodeRole};
use crate::protocol::{CallId, Effects, EngineResponse, Member, NetworkOrder, Validity};
use crate::worker::Agent;

/// The error of an engine that keeps its containers running while it is down (recorded).
pub(super) const LIVE_RESTORE: &str = "--live-restore daemon configuration is incompatible with swarm mode";

impl SwarmNode {
    /// Creates a swarm with this host as its first manager. The agent starts as soon as the manager serves requests.
    pub(super) fn init(
        &mut self,
        client: CallId,
        availability: Availability,
        networking: &SwarmNetworking,
        effects: &mut Effects,
    ) {
        if let Some(error) = self.life.addresses.cannot_listen.take() {
            self.forget_node(effects);
            return self.life.clients.refuse(client, ErrorKind::Other, error);
        }
        let (node, cluster) = (effects.ids.objects.mint_node(), effects.ids.mint_cluster());
        effects.found_swarm(cluster, self.life.host, networking);
        let (raft_id, log_id) = (effects.ids.mint_raft_id(), effects.ids.mint_log_id());
        // The first manager signs its own certificate, before there are any settings.
        let validity = Validity::of(effects.now(), SimDuration::ZERO);
        self.life.certify(Identity { cluster, node, role: NodeRole::Manager, validity });
        let mut disk = self.life.resources.fresh_disk(node, raft_id, log_id);
        let spec = self.life.setup.settings.cluster.clone();
        disk.resources.bootstrap = Some(Bootstrap { cluster, spec, availability });
        self.manager = Some(Box::new(Manager::bootstrap(disk, effects)));
        self.agent = Some(self.life.new_agent(node, true, &[]));
        self.schedule_renewal(effects);
        self.await_init(client, effects);
    }

    fn await_init(&mut self, client: CallId, effects: &mut Effects) {
        self.life.activity = Activity::Init { client };
        self.await_ready(effects);
    }

    /// Handles `--force-new-cluster`: the manager becomes the only member of a new Raft cluster, after the node's
    /// components have ended. A host outside a swarm creates a new one.
    pub(super) fn force_new_cluster(
        &mut self,
        client: CallId,
        availability: Availability,
        effects: &mut Effects,
    ) {
        if self.life.live_restores() {
            self.life.clients.refuse(client, ErrorKind::Other, LIVE_RESTORE);
        } else if self.identity().is_none() {
            self.life.phase.give_up_join(effects);
            let networking = self.life.setup.networking.clone();
            self.init(client, availability, &networking, effects);
        } else if self.manager.is_none() {
            self.life.clients.refuse(client, ErrorKind::Unavailable, NO_MANAGER);
        } else {
            self.stop_components(Purpose::ForceNewCluster(client), effects);
        }
    }

    /// Restarts the manager as the only member, with everything that it has committed (spec control-plane 5.6). If it
    /// has been removed in the meantime, its data is gone, and the command fails.
    pub(super) fn restart_alone(&mut self, client: CallId, effects: &mut Effects) {
        effects.because(effects.cause(), |effects| self.end_components(effects));
        effects.order(NetworkOrder::LeaveSwarm);
        self.life.phase.give_up_join(effects);
        if self.lacks_key() {
            self.life.clients.refuse(client, ErrorKind::Unavailable, LOCKED);
            return self.fail(LOCKED, effects);
        }
        let identity = self.identity().expect("a manager has a node");
        let Some(mut disk) = self.manager_disk.take() else {
            self.life.clients.refuse(client, ErrorKind::Unavailable, NO_MANAGER);
            return self.start_components(effects);
        };
        let log_id = effects.ids.mint_log_id();
        self.life.resources.abandon_log(&disk);
        effects.history.skip_facts_through(log_id, disk.raft.hard_state().commit);
        disk.resources.log_id = log_id;
        disk.raft.force_new_cluster(disk.raft_id, Member { node: identity.node, host: self.life.host });
        self.life.end_process();
        if let Some(agent) = &mut self.agent {
            agent.session.set_local_manager(true);
        }
        self.manager = Some(Box::new(Manager::start(*disk, effects)));
        self.schedule_renewal(effects);
        self.await_init(client, effects);
    }

    /// Starts the agent of the first manager, which now serves requests.
    pub(super) fn continue_init(&mut self, effects: &mut Effects) {
        if let Some(agent) = self.agent.as_mut().filter(|agent| !agent.is_running()) {
            effects.outages.host_reachable(self.life.host, effects.cause());
            agent.start(effects);
        }
    }

    /// Answers the client that created the swarm, as soon as the node has a session.
    pub(super) fn finish_init(&mut self) {
        if let Activity::Init { client } = self.life.activity
            && self.agent.as_ref().is_some_and(Agent::is_registered)
        {
            let node = self.identity().expect("the first manager has a node").node;
            self.life.activity = Activity::Idle;
            self.life.clients.answer(client, Ok(EngineResponse::Initialized(node)));
        }
    }
}
