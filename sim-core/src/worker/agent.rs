//! The agent of a host. Dispatches messages and timers to the session, the reporter and the executor.
use std::sync::Arc;

use super::executor::{Executor, HealthVerdict};
use super::reporter::{Delivery, Reporter};
use super::session::{AgentStreams, Session};
use crate::kernel::{Shared, SimDuration, SimTime, SortedSet, StateDigest};
use crate::model::RunInput;
use crate::model::{
    ContainerAction, HostId, Network, NetworkAttachment, Node, NodeDescription, NodeId, Task, TaskId,
    TransportProtocol,
};
use crate::protocol::{
    AgentTimer, Assignments, CallId, CallResult, Component, ContainerListing, DueHeartbeat, Effects,
    Response, RpcMessage, SessionId, StreamItem, Timer,
};

/// Everything needed to create an agent.
#[derive(Clone, Debug)]
pub(crate) struct AgentConfig {
    pub(crate) host: HostId,
    pub(crate) node: NodeId,
    pub(crate) description: Arc<NodeDescription>,
    /// True if a manager runs on the host. The agent then connects to that manager only.
    pub(crate) local_manager: bool,
    /// The managers known at first, from the join address or from the list on disk.
    pub(crate) managers: Arc<[HostId]>,
    pub(crate) setup: Arc<RunInput>,
    /// The seed of the run. Container names contain the texts of ids, which depend on it.
    pub(crate) seed: u64,
}

/// A session that is already open at time zero.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AgentAtStart {
    pub(crate) session: SessionId,
    pub(crate) manager: HostId,
    pub(crate) session_call: CallId,
    pub(crate) assignments_call: CallId,
    pub(crate) next_heartbeat: SimTime,
}

/// The agent of a host in the swarm. This object outlives the engine process, because it also holds what the disk and
/// the host keep.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Agent {
    session: Session,
    reporter: Reporter,
    /// An idle host only sends heartbeats and never touches the executor.
    executor: Shared<Executor>,
    /// When the agent process started, or `None` while it is not running.
    started_at: Option<SimTime>,
    /// True once the node is leaving the swarm or the agent is shutting down. It accepts no more tasks then.
    leaving: bool,
}

impl Agent {
    /// Creates an agent without tasks, whose engine is not running yet.
    pub(crate) fn new(config: AgentConfig, streams: AgentStreams) -> Self {
        let AgentConfig { host, node, description, local_manager, managers, setup, seed } = config;
        Agent {
            session: Session::new((host, node), local_manager, description, &managers, streams),
            reporter: Reporter::new(node),
            executor: Shared::new(Executor::new(host, setup, seed)),
            started_at: None,
            leaving: false,
        }
    }

    /// Chooses the manager for the next session at random.
    pub(crate) fn choose_manager(&mut self) -> HostId {
        self.session.choose_manager().expect("a cluster has a manager at the start")
    }

    /// See `Host::prefetch`.
    pub(crate) fn prefetch(&self) -> (NodeId, u64) {
        let (node, seen) = self.session.prefetch();
        (node, seen ^ self.started_at.map_or(0, SimTime::as_nanos) ^ u64::from(self.leaving))
    }

    /// The heartbeat that is due now, if any.
    pub(crate) fn due_heartbeat(&self, effects: &Effects) -> Option<DueHeartbeat> {
        self.session.due_heartbeat(effects)
    }

    /// The next heartbeat of an open session, unless one is under way.
    pub(crate) fn next_heartbeat(&self) -> Option<DueHeartbeat> {
        self.session.next_heartbeat().map(|(heartbeat, _)| heartbeat)
    }

    /// Treats the due heartbeat as sent and answered, and schedules the next one.
    pub(crate) fn heartbeat_elided(&mut self, next: SimTime, effects: &mut Effects) {
        self.session.heartbeat_elided(next, effects);
    }

    /// True while the agent process is running.
    pub(crate) fn is_running(&self) -> bool {
        self.started_at.is_some()
    }

    /// True while the agent has an open session.
    pub(crate) fn is_registered(&self) -> bool {
        self.session.route().is_some()
    }

    /// The managers that the agent knows, in host order.
    pub(crate) fn known_managers(&self) -> Vec<HostId> {
        self.session.known_managers()
    }

    /// True if the agent knows only the manager address that a user has given to join.
    pub(crate) fn knows_given_address_only(&self) -> bool {
        self.session.knows_given_address_only()
    }

    /// Ends the agent after its host has left the swarm. The random streams live on with the host.
    pub(crate) fn into_streams(self) -> AgentStreams {
        self.session.into_streams()
    }

    /// Chooses a manager on another host at random, weighted by experience.
    pub(crate) fn choose_other_manager(&mut self) -> Option<HostId> {
        self.session.choose_other_manager()
    }

    /// Puts the agent into its state at the start of a run: a session is open, and there are no tasks yet.
    pub(crate) fn set_up(&mut self, at_start: AgentAtStart, effects: &mut Effects) {
        let AgentAtStart { session, manager, session_call, assignments_call, next_heartbeat } = at_start;
        self.started_at = Some(effects.now());
        self.session.set_up((manager, session), (session_call, assignments_call), next_heartbeat, effects);
        let fresh = self.reporter.follow(self.session.route());
        assert!(fresh && self.executor.is_empty(), "an agent has nothing to report at the start");
    }

    /// Adds a task that is already running at the start of a run, and whose status the dispatcher already has.
    pub(crate) fn set_up_task(&mut self, task: Arc<Task>, effects: &mut Effects) {
        self.executor.set_up(task, effects);
    }

    /// The engine process starts. Tasks on disk resume from their last status and are reported once there is a
    /// session (spec control-plane 7.6).
    pub(crate) fn start(&mut self, effects: &mut Effects) {
        assert!(self.started_at.is_none(), "the agent is already running");
        self.started_at = Some(effects.now());
        self.session.start(effects);
        self.executor.start(&mut self.reporter, effects);
    }

    /// Sets the networks on which the node has addresses.
    pub(crate) fn configure(&mut self, attachments: &[NetworkAttachment], effects: &mut Effects) {
        self.executor.configure(attachments, effects);
    }

    /// Handles a message from a manager.
    pub(crate) fn handle(&mut self, message: RpcMessage, effects: &mut Effects) {
        match message {
            RpcMessage::Item { call, item: StreamItem::Session(message) } => {
                if self.session.told(call, &message, effects) {
                    self.configure(&message.node.attachments, effects);
                }
            }
            RpcMessage::Item { call, item: StreamItem::Assignments(assignments) } => {
                self.assign(call, &assignments, effects);
            }
            // Most messages are heartbeat answers, and they never change what there is to report.
            RpcMessage::Answer { call, answer: answer @ Ok(Response::Heartbeat { .. }) } => {
                return self.session.answered(call, &answer, effects);
            }
            RpcMessage::Answer { call, answer } => self.answered(call, &answer, effects),
            RpcMessage::Request { .. } | RpcMessage::HangUp { .. } => {
                unreachable!("agents serve no requests")
            }
            RpcMessage::Reset => unreachable!("a closed connection arrives through `reset`"),
        }
        self.report(effects);
    }

    /// Sets the ports on which the engine listens for the routing mesh. A container that starts cannot bind them.
    pub(crate) fn set_mesh_ports(&mut self, ports: SortedSet<(TransportProtocol, u16)>) {
        self.executor.set_mesh_ports(ports);
    }

    /// Handles an expired timer of this process.
    pub(crate) fn fire(&mut self, timer: AgentTimer, effects: &mut Effects) {
        match timer {
            AgentTimer::OpenSession => self.session.open(effects),
            AgentTimer::Heartbeat => return self.session.heartbeat_due(effects),
            AgentTimer::CallTimeout(call) => self.session.timed_out(call, effects),
            AgentTimer::Operation(_)
            | AgentTimer::Engine(_)
            | AgentTimer::Retry(_)
            | AgentTimer::Exit(_)
            | AgentTimer::HealthCheck(_)
            | AgentTimer::Pulled(_) => self.executor.fire(timer, &mut self.reporter, effects),
        }
        self.report(effects);
    }

    /// Handles the loss of all connections to `peer`, whose process has died.
    pub(crate) fn reset(&mut self, peer: HostId, effects: &mut Effects) {
        self.session.reset(peer, effects);
        self.report(effects);
    }

    /// The host loses power, and with it all running containers. Tasks and their last status stay on disk.
    pub(crate) fn power_off(&mut self, effects: &mut Effects) {
        self.process_ended();
        self.executor.lose_power(effects);
    }

    /// The engine process dies. Its containers keep running, either until the next one stops them or beyond that.
    pub(crate) fn kill(&mut self, containers_survive: bool, effects: &mut Effects) {
        self.process_ended();
        self.executor.engine_died(containers_survive, effects);
    }

    /// A new engine process stops the containers that its predecessor has left running. The agent starts when they have
    /// ended (spec control-plane 7.7).
    pub(crate) fn stop_old_containers(&mut self, effects: &mut Effects) {
        self.executor.stop_old_containers(effects);
    }

    /// True while a new engine process waits for the end of such containers.
    pub(crate) fn has_old_containers(&self) -> bool {
        self.executor.has_old_containers()
    }

    /// The agent fails while the engine keeps running, with its containers and networks.
    pub(crate) fn fail(&mut self, effects: &mut Effects) {
        self.process_ended();
        self.executor.agent_failed(effects);
    }

    /// The agent shuts down cleanly while the engine keeps running. Pending container exits still happen.
    pub(crate) fn end(&mut self, effects: &mut Effects) {
        self.session.stop(effects);
        self.fail(effects);
    }

    /// The agent shuts down cleanly, and all remaining containers stop with it.
    pub(crate) fn stop(&mut self, effects: &mut Effects) {
        self.session.stop(effects);
        self.process_ended();
        self.executor.engine_stopped(effects);
    }

    fn process_ended(&mut self) {
        self.session.die();
        self.reporter.forget();
        (self.started_at, self.leaving) = (None, false);
    }

    /// Kills the container process of a task, which exits with code 137. This needs no engine; a frozen engine
    /// notices the exit when it resumes. False if no process was running.
    pub(crate) fn kill_task(&mut self, task: TaskId, is_frozen: bool, effects: &mut Effects) -> bool {
        let handles = self.is_running() && !is_frozen;
        let is_killed = self.executor.kill_task(task, handles, &mut self.reporter, effects);
        if is_frozen {
            effects.set_timer(Timer::Agent(AgentTimer::Exit(task)), effects.now());
        } else {
            self.report(effects);
        }
        is_killed
    }

    /// The process of a task ends with an exit code, by itself or through the kernel. This needs no engine.
    pub(crate) fn end_process(&mut self, task: TaskId, code: i32, effects: &mut Effects) {
        let notices = self.is_running();
        self.executor.end_process(task, code, notices, &mut self.reporter, effects);
        self.report(effects);
    }

    /// The health checks of a task, which depend on other services, come to a verdict after this time.
    pub(crate) fn change_health(
        &mut self,
        task: TaskId,
        verdict: HealthVerdict,
        after: SimDuration,
        effects: &mut Effects,
    ) {
        self.executor.change_health(task, verdict, after, effects);
    }

    /// A task that has a container on the host.
    pub(crate) fn task_of_container(&self, task: TaskId) -> Option<&Arc<Task>> {
        self.executor.task_of_container(task)
    }

    /// Stops, restarts or signals the container of a task, as a docker client on this host does. False if there is no
    /// process.
    pub(crate) fn act_on_container(
        &mut self,
        task: TaskId,
        action: ContainerAction,
        effects: &mut Effects,
    ) -> bool {
        self.executor.act_on_container(task, action, effects)
    }

    /// True while a container is stopping, whether or not it comes back.
    pub(crate) fn is_acted_on(&self, task: TaskId) -> bool {
        self.executor.is_acted_on(task)
    }

    /// Removes the container of a task, and kills its process first if there is one.
    pub(crate) fn remove_container(&mut self, task: TaskId, effects: &mut Effects) {
        self.executor.remove_container(task, &mut self.reporter, effects);
        self.report(effects);
    }

    /// The containers of the host.
    pub(crate) fn containers(&self, effects: &Effects) -> Vec<ContainerListing> {
        self.executor.containers(effects)
    }

    /// The overlay networks of the containers that have a process.
    pub(crate) fn networks_in_use(&self) -> Vec<Arc<Network>> {
        self.executor.networks_in_use()
    }

    /// The network of the node whose subnet has an address.
    pub(crate) fn network_with(&self, address: std::net::Ipv4Addr) -> Option<&Network> {
        self.executor.network_with(address)
    }

    /// Sets whether a manager runs on the host. This affects the next session, not the current one.
    pub(crate) fn set_local_manager(&mut self, local: bool) {
        self.session.set_local_manager(local);
    }

    /// The node object that the dispatcher sent last.
    pub(crate) fn node_object(&self) -> Option<&Arc<Node>> {
        self.session.node_object()
    }

    /// Prepares the agent for its end by removing all tasks, as if none were assigned (spec control-plane 7.6).
    pub(crate) fn leave(&mut self, effects: &mut Effects) {
        self.leaving = true;
        self.executor.empty(&mut self.reporter, effects);
    }

    /// True once an agent that is leaving may end. It does not wait for containers to be removed, only for shutdowns
    /// that had already begun (spec control-plane 7.6).
    pub(crate) fn has_left(&self) -> bool {
        self.leaving && !self.executor.finishes_shutdown()
    }

    /// True while the container process of a task is running or starting.
    pub(crate) fn runs_task(&self, task: TaskId) -> bool {
        self.executor.has_process(task)
    }

    /// True while any container process is running or starting.
    pub(crate) fn runs_containers(&self) -> bool {
        self.executor.has_processes()
    }

    /// The engine is about to end: closes the session and stops all containers without the usual delay.
    pub(crate) fn close(&mut self, effects: &mut Effects) {
        self.session.stop(effects);
        self.executor.stop_containers(&mut self.reporter, effects);
    }

    /// Kills the container processes that are still running.
    pub(crate) fn kill_containers(&mut self, effects: &mut Effects) {
        self.executor.kill_containers(effects);
    }

    fn assign(&mut self, call: CallId, assignments: &Assignments, effects: &mut Effects) {
        if self.session.brings_assignments(call, effects.now()) && !self.leaving {
            self.executor.assign(assignments, &mut self.reporter, effects);
        }
    }

    fn answered(&mut self, call: CallId, answer: &CallResult, effects: &mut Effects) {
        assert_eq!(call.caller, Component::Agent, "the answer belongs to another component");
        match self.reporter.answered(call, answer) {
            Delivery::NotOurs => self.session.answered(call, answer, effects),
            Delivery::Delivered => {}
            Delivery::Failed(error) => self.session.report_failed(&error, effects),
        }
    }

    /// Runs after every input: points the reporter at the current session and sends pending reports.
    fn report(&mut self, effects: &mut Effects) {
        if self.reporter.follow(self.session.route()) {
            self.executor.report_all(&mut self.reporter);
        }
        self.reporter.flush(effects);
    }
}
