//! The node of a host: its agent, its manager, and its life from the first contact with a swarm to the last.
//!
//! This is SwarmKit's `Node` together with the part of Docker Engine that owns it. The node keeps its certificate, and
//! runs a manager as long as the certificate says so. `Phase` says how far it has come, and `Activity` what the
//! engine does with it for a client.
mod activity;
mod addresses;
mod call;
mod certificate;
mod clients;
mod containers;
mod digest;
mod engine;
mod engine_state;
mod expiry;
mod failure;
mod info;
mod init;
mod join;
mod leave;
mod life;
mod lock;
mod manager;
mod own_networks;
mod phase;
mod requests;
mod resources;
mod stop;
mod torn_log;
mod volumes;

#[cfg(test)]
mod tests;

use std::sync::Arc;

pub(crate) use self::activity::Shutdown;
use self::activity::{Activity, Purpose, Stopping};
pub(crate) use self::clients::DockerClients;
pub(crate) use self::engine::Engine;
use self::engine::NO_SWARM;
pub(crate) use self::engine_state::EngineState;
pub(crate) use self::expiry::refused_handshake;
pub use self::failure::StartFailure;
use self::life::{Life, Startup};
use self::lock::LOCKED;
pub(crate) use self::own_networks::{add_removed_networks, answer as own_network_answer};
pub(crate) use self::phase::Identity;
use self::phase::{Components, Membership, Phase};
pub(crate) use self::requests::EngineAnswer;
use crate::kernel::{Shared, SimDuration, Streams};
use crate::manager::{Manager, ManagerDisk};
use crate::model::{Cluster, FactId, HostId, NodeDescription, NodeId, NodeRole, Setup};
use crate::protocol::{
    CallError, CallId, CallResult, Component, Effects, Generations, LocalState, LogId, NodeTimer,
    RaftRequest, ReplyTo, Request, Response, RpcMessage, Status, StatusCode, StoreEntry, Timer,
};
use crate::raft::{Disk, RaftId};
use crate::store::Store;
use crate::worker::Agent;

/// How long a starting engine waits for its node before it serves clients (spec control-plane 1.3).
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(20);

/// A manager's answer to Raft messages before it has joined the Raft cluster.
const NO_RAFT_MEMBER: &str = "raft: node is not yet part of a raft cluster";

/// The store of a manager as it was when that ended.
#[derive(Debug)]
pub(crate) struct FinalStore {
    pub(crate) log: LogId,
    pub(crate) applied: u64,
    pub(crate) store: Store,
}

impl FinalStore {
    fn of(manager: &Manager) -> Arc<Self> {
        let (log, applied) = (manager.log_id(), manager.raft().applied_index());
        Arc::new(FinalStore { log, applied, store: manager.store().clone() })
    }
}

/// The node of a host, whether it is in a swarm or not.
#[derive(Clone, Debug)]
pub(crate) struct SwarmNode {
    /// Count the engine processes, managers and agents. Timers and connections belong to one of them.
    pub(crate) generations: Generations,
    pub(crate) agent: Option<Agent>,
    /// Boxed, like the disk, because most nodes have none and every event accesses a node.
    pub(crate) manager: Option<Box<Manager>>,
    /// The data of a manager on disk, while its process is not running.
    pub(crate) manager_disk: Option<Box<ManagerDisk>>,
    /// The store of a manager that has just ended, until the cluster takes it.
    pub(crate) final_store: Option<Arc<FinalStore>>,
    /// True while the node is entering or leaving a swarm, so that any event may complete that.
    pub(crate) changes_swarm: bool,
    /// What last ended the engine process or its manager. It is the cause of refused connections.
    pub(crate) ended_by: Option<FactId>,
    /// Copies of a node share it, because it rarely changes.
    pub(crate) life: Shared<Life>,
}

impl SwarmNode {
    /// The node of a host outside a swarm.
    pub(crate) fn new(host: HostId, setup: &Arc<Setup>, streams: &mut Streams) -> Self {
        SwarmNode {
            generations: Generations::default(),
            agent: None,
            manager: None,
            manager_disk: None,
            final_store: None,
            changes_swarm: false,
            ended_by: None,
            life: Shared::new(Life::new(host, setup, streams)),
        }
    }

    /// Takes over a set-up that describes further images.
    pub(crate) fn use_setup(&mut self, setup: &Arc<Setup>) {
        self.life.setup = Arc::clone(setup);
        if let Some(agent) = &mut self.agent {
            agent.executor.use_setup(setup);
        }
    }

    /// Writes the disk of a manager that has run for a while.
    pub(crate) fn write_disk(
        &mut self,
        node: NodeId,
        raft_id: RaftId,
        log_id: LogId,
        raft: Disk<StoreEntry>,
    ) {
        let disk = self.life.resources.fresh_disk(node, raft_id, log_id);
        self.manager_disk = Some(Box::new(ManagerDisk { raft, ..disk }));
    }

    /// Makes the host a member of a swarm that has existed for a while. Its components are not running yet.
    pub(crate) fn settle(
        &mut self,
        identity: Identity,
        description: Arc<NodeDescription>,
        managers: &[HostId],
    ) {
        let is_manager = identity.role == NodeRole::Manager;
        self.agent = Some(self.life.described_agent(identity.node, description, is_manager, managers));
        self.life.certify(identity);
    }

    /// The components of such a member are running at the start.
    pub(crate) fn ready_at_start(&mut self, effects: &mut Effects) {
        if let Some(member) = self.life.phase.member_mut() {
            member.components = Components::Ready;
        }
        self.schedule_renewal(effects);
    }

    /// Reads the memory that a heartbeat needs. Returns the id and a meaningless number that depends on the rest.
    pub(crate) fn prefetch(&self) -> Option<(NodeId, u64)> {
        let (node, seen) = self.agent.as_ref()?.prefetch();
        let bits = self.generations.process() ^ u32::from(self.changes_swarm);
        Some((node, seen ^ u64::from(bits) ^ self.ended_by.map_or(0, |fact| fact.0)))
    }

    pub(crate) fn identity(&self) -> Option<Identity> {
        self.life.identity()
    }

    /// The swarm's settings on the disk of the manager, while it is not running.
    pub(crate) fn written_swarm(&self) -> Option<&Arc<Cluster>> {
        self.life.resources.written_swarm.as_ref()
    }

    /// Slows down the manager's disk writes by this much, even if the manager is not running or does not exist yet.
    pub(crate) fn slow_disk(&mut self, by: SimDuration) {
        if let Some(manager) = &mut self.manager {
            manager.slow_disk(by);
        }
        if let Some(disk) = &mut self.manager_disk {
            disk.resources.disk_delay = by;
        }
        self.life.resources.slow_disk(by);
    }

    /// Deletes everything that the engine has stored: its swarm and its volumes.
    pub(crate) fn lose_disk(&mut self, effects: &mut Effects) {
        let now = effects.now();
        effects.change_volumes(|volumes| volumes.lose_disk(self.life.host, now));
        if let Some(disk) = self.manager_disk.take() {
            self.life.resources.wipe(*disk);
        }
        if let Some(agent) = self.agent.take() {
            self.life.resources.agent = Some(agent.into_streams());
        }
        self.forget_node(effects);
    }

    /// The engine process has ended. Of its manager, only the disk remains.
    pub(crate) fn end_process(&mut self, cause: FactId) {
        self.ended_by = Some(cause);
        self.generations.end_process();
        if let Some(manager) = self.manager.take() {
            self.final_store = Some(FinalStore::of(&manager));
            self.life.resources.written_swarm = manager.store().cluster().cloned();
            self.manager_disk = Some(Box::new(manager.into_disk()));
        }
        self.life.end_process();
        self.life.clients.cut_off();
    }

    /// A new engine process begins, with the data on disk. Before anything else, it stops the containers that its
    /// predecessor has left running (spec control-plane 7.7).
    pub(crate) fn start_process(&mut self, effects: &mut Effects) {
        self.life.startup = Startup::StopsContainers { because: effects.cause() };
        self.changes_swarm = true;
        if let Some(agent) = &mut self.agent {
            agent.executor.stop_old_containers(effects);
        }
    }

    /// Takes the start of the engine's components if it is due, because no old container is left. Returns the fact that
    /// started the engine.
    pub(crate) fn take_start(&mut self) -> Option<FactId> {
        match self.life.startup {
            Startup::StopsContainers { because }
                if !self.agent.as_ref().is_some_and(|agent| agent.executor.has_old_containers()) =>
            {
                self.life.startup = Startup::Done;
                Some(because)
            }
            Startup::StopsContainers { .. } | Startup::Connects { .. } | Startup::Done => None,
        }
    }

    /// Starts the components of a new engine process.
    pub(crate) fn begin_serving(&mut self, effects: &mut Effects) {
        self.start_components(effects);
        let is_pending = self.local_state() == LocalState::Pending && self.identity().is_some();
        if is_pending && !self.life.setup.settings.bare_swarmkit {
            let limit = Timer::Node(NodeTimer::ConnectTimeout);
            let limit = effects.set_timer(limit, effects.now() + CONNECT_TIMEOUT);
            self.life.startup = Startup::Connects { limit };
        }
    }

    /// True while the engine is still starting and does not respond to clients.
    pub(crate) fn is_connecting(&self) -> bool {
        !matches!(self.life.startup, Startup::Done)
    }

    /// Starts the agent and the manager, as far as the data on disk says so.
    fn start_components(&mut self, effects: &mut Effects) {
        if let Some(member) = self.life.phase.member_mut() {
            member.components.start();
        }
        self.changes_swarm = true;
        if self.lacks_key() {
            return self.fail(LOCKED, effects);
        }
        if let Some(error) = self.life.certificate_error(effects.now()) {
            return self.fail(&error, effects);
        }
        if let Some(error) = self.repair_log(effects) {
            return self.fail(error, effects);
        }
        self.schedule_renewal(effects);
        self.follow_role(effects);
        if self.life.phase.member().is_some_and(|member| member.components.await_restart()) {
            return;
        }
        if let Some(agent) = &mut self.agent {
            effects.outages.host_reachable(self.life.host, effects.cause());
            agent.start(effects);
        }
    }

    /// Handles a message for the node, its agent or its manager.
    pub(crate) fn handle(&mut self, from: HostId, message: RpcMessage, effects: &mut Effects) {
        match message {
            RpcMessage::Reset => self.reset(from, effects),
            RpcMessage::Answer { call, answer } if call.caller == Component::Node => {
                self.answered(call, answer, effects);
                self.next_request(effects);
            }
            RpcMessage::Answer { call, .. } | RpcMessage::Item { call, .. }
                if call.caller == Component::Agent =>
            {
                if let Some(agent) = &mut self.agent {
                    let is_news = matches!(message, RpcMessage::Item { .. });
                    agent.handle(message, effects);
                    self.follow(is_news, effects);
                }
            }
            RpcMessage::Request { .. }
            | RpcMessage::HangUp { .. }
            | RpcMessage::Answer { .. }
            | RpcMessage::Item { .. } => self.serve(from, message, effects),
        }
    }

    /// Passes a message to the manager, or answers for it if it is not running.
    fn serve(&mut self, from: HostId, message: RpcMessage, effects: &mut Effects) {
        if let Some(manager) = &mut self.manager {
            manager.handle(from, message, effects);
            self.follow_manager(effects);
        } else if self.manager_joins() {
            self.answer_while_joining(from, message, effects);
        } else if from != self.life.host || !self.manager_ends(effects.now()) {
            self.refuse_connection(from, message, effects);
        }
    }

    /// Answers for a manager that has not joined the Raft cluster yet. It only responds to health checks.
    fn answer_while_joining(&self, from: HostId, message: RpcMessage, effects: &mut Effects) {
        let RpcMessage::Request { call, request: Request::Raft { request, .. } } = &message else {
            return self.refuse_connection(from, message, effects);
        };
        let reply = ReplyTo { host: from, call: *call };
        match request {
            RaftRequest::Health | RaftRequest::Connect => reply.answer(Ok(Response::Alive), effects),
            RaftRequest::Message(_) => {
                reply.refuse(Status::new(StatusCode::FailedPrecondition, NO_RAFT_MEMBER), effects);
            }
            RaftRequest::ResolveAddress(_) => self.refuse_connection(from, message, effects),
        }
    }

    /// Refuses a message because no process listens. Only a request gets an answer. Its cause is the fact that ended the
    /// process, or else the cause of the request.
    pub(crate) fn refuse_connection(&self, from: HostId, message: RpcMessage, effects: &mut Effects) {
        if let RpcMessage::Request { call, .. } = message {
            effects.set_cause(self.ended_by.unwrap_or(effects.cause()));
            effects.send(from, RpcMessage::Answer { call, answer: Err(CallError::Refused) });
        }
    }

    /// Handles an expired timer of the node, its agent or its manager. The engine may have been frozen when it expired,
    /// so it may no longer apply.
    pub(crate) fn fire(&mut self, timer: Timer, effects: &mut Effects) {
        match timer {
            Timer::Loop(..) | Timer::Manager(_) => {
                if let Some(manager) = &mut self.manager {
                    manager.fire(timer, effects);
                    self.follow_manager(effects);
                }
            }
            Timer::Agent(timer) => {
                if let Some(agent) = &mut self.agent {
                    agent.fire(timer, effects);
                    self.follow(false, effects);
                }
            }
            Timer::Node(timer) => {
                self.node_timer(timer, effects);
                self.next_request(effects);
            }
            Timer::Client(_) | Timer::Alarm(_) => unreachable!("{timer:?} does not belong to a node"),
        }
    }

    /// Handles a tick of the manager together with the answers of these members to its heartbeats. Leaves only those
    /// that it has sent a heartbeat.
    pub(crate) fn tick_answered(&mut self, by: &mut Vec<(RaftId, HostId)>, effects: &mut Effects) {
        if let Some(manager) = &mut self.manager {
            manager.tick_answered(by, effects);
            self.follow_manager(effects);
        }
    }

    fn node_timer(&mut self, timer: NodeTimer, effects: &mut Effects) {
        match timer {
            NodeTimer::CallTimeout(call) => self.answered(call, Err(CallError::TimedOut), effects),
            NodeTimer::Renew => self.renew(effects),
            NodeTimer::CertificateAged => self.certificate_aged(effects),
            NodeTimer::RoleTimeout => self.role_overdue(effects),
            NodeTimer::ManagerWritten => self.begin_manager(effects),
            NodeTimer::ManagerReady => self.manager_ready(effects),
            NodeTimer::Restart => self.restart_components(effects),
            NodeTimer::JoinRetry => self.retry_join(effects),
            NodeTimer::JoinTimeout => self.join_takes_long(),
            NodeTimer::ConnectTimeout => self.life.startup = Startup::Done,
            NodeTimer::StopTimeout => self.stop_overdue(effects),
            NodeTimer::LeaveTimeout => self.leave_sent(effects),
            NodeTimer::Standalone => unreachable!("the cluster keeps these containers"),
        }
    }

    /// Handles the answer to a call of the node itself.
    fn answered(&mut self, call: CallId, answer: CallResult, effects: &mut Effects) {
        if self.life.certificate.is_for(call) {
            self.certificate_answered(answer, effects);
        } else if self.life.manager.open_call().is_some_and(|open| open.is(call)) {
            self.raft_join_answered(answer, effects);
        } else if self.life.phase.open_call().is_some_and(|open| open.is(call)) {
            self.join_step_answered(answer, effects);
        } else {
            self.managers_known(call, &answer, effects);
        }
    }

    /// Handles the loss of all connections with a host, whose process has died.
    fn reset(&mut self, from: HostId, effects: &mut Effects) {
        if let Some(manager) = &mut self.manager {
            manager.handle(from, RpcMessage::Reset, effects);
        }
        if let Some(agent) = &mut self.agent {
            agent.reset(from, effects);
        }
        let Life { certificate, manager, phase, .. } = &*self.life;
        let open = [certificate.open_call(), manager.open_call(), phase.open_call()];
        for call in open.map(|call| call.and_then(|call| call.to(from))).into_iter().flatten() {
            self.answered(call, Err(CallError::Reset), effects);
        }
        self.follow_components(effects);
    }

    /// Reacts to news from the agent or the manager that concerns the node.
    fn follow_components(&mut self, effects: &mut Effects) {
        if self.manager.as_deref().is_some_and(Manager::has_lost_membership) {
            self.manager_removed(effects);
        }
        self.observe_node(effects);
        self.answer_container_waits();
        self.finish_init();
        self.finish_start(effects);
        self.finish_stop(effects);
        self.next_request(effects);
        self.changes_swarm = self.life.changes_swarm();
    }

    /// Runs after each action of the manager.
    fn follow_manager(&mut self, effects: &mut Effects) {
        let Some(manager) = &self.manager else { return };
        if manager.panics() {
            return self.engine_panics(effects);
        }
        if let Some(full) = manager.failed_write {
            return self.log_write_failed(full, effects);
        }
        let is_news = manager.has_lost_membership();
        self.follow(is_news, effects);
    }

    /// Runs after each action of the agent or the manager. Most of these are heartbeats, which have no further
    /// effect.
    pub(crate) fn follow(&mut self, is_news: bool, effects: &mut Effects) {
        if is_news || self.changes_swarm {
            self.follow_components(effects);
        }
    }

    /// The manager has ended while the engine process keeps running.
    fn manager_ended(&mut self, effects: &mut Effects) {
        self.generations.end_manager();
        effects.set_generations(self.generations);
    }

    /// The agent has ended while the engine process keeps running.
    fn agent_ended(&mut self, effects: &mut Effects) {
        self.generations.end_agent();
        effects.set_generations(self.generations);
    }

    /// The manager that the node connects to: its own, or another one that the agent knows.
    fn contact(&mut self, remote: bool) -> Option<HostId> {
        if self.manager.is_some() && !remote {
            return Some(self.life.host);
        }
        self.agent.as_mut()?.session.choose_other_manager()
    }
}
