//! The agent of a host. Dispatches messages and timers to the session, the reporter and the executor.
use std::sync::Arc;

use super::executor::Executor;
use super::reporter::{Delivery, Reporter};
use super::session::{AgentStreams, Session};
use crate::kernel::{Shared, SimTime, StateDigest};
use crate::model::{ContainerAction, HostId, NodeDescription, NodeId, Setup, TaskId};
use crate::protocol::{
    AgentTimer, Assignments, CallId, CallResult, Component, DueHeartbeat, Effects, Response, RpcMessage,
    SessionId, StreamItem, Timer,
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
    pub(crate) setup: Arc<Setup>,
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
/// the host keep. Whatever involves the reporter, or several parts, goes through its methods.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Agent {
    pub(crate) session: Session,
    reporter: Reporter,
    /// An idle host only sends heartbeats and never touches the executor.
    pub(crate) executor: Shared<Executor>,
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

    /// The next heartbeat of an open session, unless one is under way.
    pub(crate) fn next_heartbeat(&self) -> Option<DueHeartbeat> {
        self.session.next_heartbeat().map(|(heartbeat, _)| heartbeat)
    }

    /// True while the agent process is running.
    pub(crate) fn is_running(&self) -> bool {
        self.started_at.is_some()
    }

    /// True while the agent has an open session.
    pub(crate) fn is_registered(&self) -> bool {
        self.session.route().is_some()
    }

    /// Ends the agent after its host has left the swarm. The random streams live on with the host.
    pub(crate) fn into_streams(self) -> AgentStreams {
        self.session.into_streams()
    }

    /// Puts the agent into its state at the start of a run: a session is open, and there are no tasks yet.
    pub(crate) fn set_up(&mut self, at_start: AgentAtStart, effects: &mut Effects) {
        let AgentAtStart { session, manager, session_call, assignments_call, next_heartbeat } = at_start;
        self.started_at = Some(effects.now());
        self.session.set_up((manager, session), (session_call, assignments_call), next_heartbeat, effects);
        let fresh = self.reporter.follow(self.session.route());
        assert!(fresh && self.executor.is_empty(), "an agent has nothing to report at the start");
    }

    /// Begins with a task that was assigned before the run.
    pub(crate) fn assign_at_start(&mut self, task: &Arc<crate::model::Task>, effects: &mut Effects) {
        self.executor.assign_at_start(task, &mut self.reporter, effects);
        self.reporter.flush(effects);
    }

    /// The engine process starts. Tasks on disk resume from their last status and are reported once there is a
    /// session (spec control-plane 7.6).
    pub(crate) fn start(&mut self, effects: &mut Effects) {
        assert!(self.started_at.is_none(), "the agent is already running");
        self.started_at = Some(effects.now());
        self.session.start(effects);
        self.executor.start(&mut self.reporter, effects);
    }

    /// Handles a message from a manager.
    pub(crate) fn handle(&mut self, message: RpcMessage, effects: &mut Effects) {
        match message {
            RpcMessage::Item { call, item: StreamItem::Session(message) } => {
                if self.session.on_session_message(call, &message, effects) {
                    self.executor.configure(&message.node.attachments, effects);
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

    /// Removes the container of a task, and kills its process first if there is one.
    pub(crate) fn remove_container(&mut self, task: TaskId, effects: &mut Effects) {
        self.executor.remove_container(task, &mut self.reporter, effects);
        self.report(effects);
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

    /// The engine is about to end: closes the session and stops all containers without the usual delay.
    pub(crate) fn close(&mut self, effects: &mut Effects) {
        self.session.stop(effects);
        self.executor.stop_containers(&mut self.reporter, effects);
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
