//! How the components of a node shut down cleanly: because the host leaves its swarm, because of
//! `--force-new-cluster`, or together with their engine.
//!
//! The agent first removes its tasks, as if none were assigned any more. The shutdown does not wait for their
//! containers to be removed, only for tasks whose shutdown had already begun, and for 15 s at most (spec
//! control-plane 7.6). An agent that starts again on the same host therefore receives its tasks from the managers
//! once more.
//!
//! The containers end in different ways. A host that leaves its swarm kills them. After `--force-new-cluster`, the
//! new agent finds and stops them. An engine that ends sends them their stop signals and waits for all of them.
use super::call::OpenCall;
use super::{Activity, Life, Purpose, Shutdown, Stopping, SwarmNode};
use crate::client::MANAGERS_LIMIT;
use crate::kernel::SimDuration;
use crate::manager::ManagerDisk;
use crate::model::ManagerEvent;
use crate::model::details::ErrorKind;
use crate::protocol::{ApiRead, CallId, CallResult, Effects, NetworkOrder, NodeTimer, Request, Timer};
use crate::worker::Agent;

/// Timeout for shutdowns in progress (spec control-plane 1.3).
const STOP_TIMEOUT: SimDuration = SimDuration::from_secs(15);
/// The error for the client if that takes longer.
const OVERDUE: &str = "context deadline exceeded";

impl SwarmNode {
    /// Starts to shut down the components.
    pub(super) fn stop_components(&mut self, purpose: Purpose, effects: &mut Effects) {
        if let Some(agent) = self.agent.as_mut().filter(|agent| agent.is_running()) {
            agent.leave(effects);
        }
        let (cause, until) = (effects.cause(), effects.now() + STOP_TIMEOUT);
        let limit = effects.set_timer(Timer::Node(NodeTimer::StopTimeout), until);
        self.life.activity = Activity::Stop(Stopping { until, purpose, cause, limit });
        self.changes_swarm = true;
        self.finish_stop(effects);
    }

    /// Requests the end of the engine process, for the current cause. Earlier requests are finished first.
    pub(crate) fn stop_engine(&mut self, effects: &mut Effects) {
        self.ended_by = Some(effects.cause());
        self.life.shutdown_request = Some(Shutdown { cause: effects.cause(), panics: false, restart: None });
        self.changes_swarm = true;
        self.next_request(effects);
    }

    /// Ends the engine if that was requested and it is idle. The engine of a manager first asks for the other
    /// managers, to log a warning if it takes the quorum with it.
    pub(super) fn end_engine_if_idle(&mut self, effects: &mut Effects) {
        if !self.life.activity.is_idle() {
            return;
        }
        let Some(end) = self.life.shutdown_request.take() else { return };
        effects.because(end.cause, |effects| self.end_engine(end, effects));
    }

    fn end_engine(&mut self, end: Shutdown, effects: &mut Effects) {
        if self.manager_serves() && !self.life.setup.settings.bare_swarmkit {
            let request = Request::Api(Box::new(ApiRead::ListNodes(Vec::new()).into()));
            let call = OpenCall::make(self.life.host, request, MANAGERS_LIMIT, effects);
            self.life.activity = Activity::AskForManagers { call, end };
        } else {
            self.stop_components(Purpose::EndEngine(end), effects);
        }
    }

    /// Handles the list of managers, which is the last answer that a stopping engine waits for.
    pub(super) fn managers_known(&mut self, call: CallId, answer: &CallResult, effects: &mut Effects) {
        if let Activity::AskForManagers { call: open, end } = self.life.activity
            && open.is(call)
        {
            open.close(answer, effects);
            effects.set_cause(end.cause);
            self.stop_components(Purpose::EndEngine(end), effects);
        }
    }

    /// Handles a fatal error of the manager, which ends the whole process.
    pub(super) fn engine_panics(&mut self, effects: &mut Effects) {
        let manager = self.manager.as_ref().expect("the manager has panicked");
        manager.record_process(ManagerEvent::Panicked, effects);
        let restart = self.shutdown().and_then(|end| end.restart);
        self.life.activity = Activity::End(Shutdown { cause: effects.cause(), panics: true, restart });
        self.changes_swarm = true;
    }

    /// The pending end of the engine, if there is one.
    fn shutdown(&mut self) -> Option<&mut Shutdown> {
        let Life { shutdown_request, activity, .. } = &mut *self.life;
        shutdown_request.as_mut().or(activity.shutdown())
    }

    /// True if the engine is about to end and no longer serves clients.
    pub(crate) fn engine_ends(&self) -> bool {
        self.life.shutdown_request.is_some() || self.life.activity.ends_engine()
    }

    /// True while the agent removes its tasks for `swarm leave` or `--force-new-cluster`. Requests for information
    /// about the node have to wait.
    pub(crate) fn hides_node(&self) -> bool {
        let Activity::Stop(Stopping { purpose, .. }) = self.life.activity else { return false };
        matches!(purpose, Purpose::Leave(_) | Purpose::ForceNewCluster(_))
    }

    /// Requests a restart after the pending end of the engine. False if it is not about to end.
    pub(crate) fn restart_after_end(&mut self, effects: &Effects) -> bool {
        let end = self.shutdown();
        let ends = end.is_some();
        end.into_iter().for_each(|end| end.restart = Some(effects.cause()));
        ends
    }

    /// Withdraws an earlier request to restart the engine. False if there was none.
    pub(crate) fn withdraw_restart(&mut self) -> bool {
        self.shutdown().is_some_and(|end| end.restart.take().is_some())
    }

    /// Takes the end of the engine if it is due: its node's components and all containers have ended, and the engine
    /// is not frozen.
    pub(crate) fn take_shutdown(&mut self, is_frozen: bool) -> Option<Shutdown> {
        let Activity::End(end) = self.life.activity else { return None };
        let waits = is_frozen || self.agent.as_ref().is_some_and(|agent| agent.executor.has_processes());
        if waits && !end.panics {
            return None;
        }
        self.life.activity = Activity::Idle;
        Some(end)
    }

    /// Ends the components as soon as there is nothing left to wait for.
    pub(super) fn finish_stop(&mut self, effects: &mut Effects) {
        let waits = self.agent.as_ref().is_some_and(|agent| agent.is_running() && !agent.has_left());
        if let Activity::Stop(Stopping { purpose, cause, limit, .. }) = self.life.activity
            && !waits
        {
            self.life.activity = Activity::Idle;
            effects.cancel_timer(limit);
            effects.because(cause, |effects| match purpose {
                Purpose::Leave(client) => self.leave_now(client, effects),
                Purpose::ForceNewCluster(client) => self.restart_alone(client, effects),
                Purpose::EndEngine(end) => self.end_node(end, effects),
            });
        }
    }

    /// Handles a shutdown that has reached its timeout. A waiting client receives an error and has to repeat its
    /// request. The components end in any case.
    pub(super) fn stop_overdue(&mut self, effects: &mut Effects) {
        let Activity::Stop(Stopping { until, purpose, cause, .. }) = self.life.activity else { return };
        if until > effects.now() {
            return;
        }
        self.life.activity = Activity::Idle;
        effects.set_cause(cause);
        match purpose {
            Purpose::Leave(client) | Purpose::ForceNewCluster(client) => {
                self.end_components(effects);
                self.life.clients.refuse(client, ErrorKind::TimedOut, OVERDUE);
            }
            Purpose::EndEngine(end) => self.end_node(end, effects),
        }
    }

    /// Ends the components together with their engine, whose process keeps running until the last container has
    /// ended.
    fn end_node(&mut self, end: Shutdown, effects: &mut Effects) {
        self.end_manager(effects);
        if let Some(agent) = &mut self.agent {
            agent.close(effects);
        }
        effects.outages.host_unreachable(self.life.host, effects.cause());
        effects.order(NetworkOrder::LeaveSwarm);
        self.life.activity = Activity::End(end);
    }

    /// Ends the agent and the manager. Their data stays on disk, and pending container exits still happen.
    pub(super) fn end_components(&mut self, effects: &mut Effects) {
        self.end_manager(effects);
        if let Some(agent) = self.agent.as_mut().filter(|agent| agent.is_running()) {
            agent.end(effects);
            self.agent_ended(effects);
            effects.outages.host_unreachable(self.life.host, effects.cause());
        }
    }

    fn end_manager(&mut self, effects: &mut Effects) {
        if let Some(member) = self.life.phase.member_mut() {
            member.components.cancel_restart(effects);
        }
        self.life.manager.close(effects);
        self.life.end_renewal(effects);
        if let Some(disk) = self.shut_down_manager(effects) {
            self.manager_disk = Some(Box::new(disk));
        }
    }

    /// Ends the manager's process while the rest of the node keeps running.
    pub(super) fn shut_down_manager(&mut self, effects: &mut Effects) -> Option<ManagerDisk> {
        let manager = self.manager.take()?;
        self.final_store = Some(super::FinalStore::of(&manager));
        self.life.resources.written_swarm = manager.store().cluster().cloned();
        let disk = manager.shut_down(effects);
        self.manager_ended(effects);
        self.ended_by = Some(effects.cause());
        Some(disk)
    }

    /// True if neither the agent nor the manager is running.
    pub(crate) fn has_no_components(&self) -> bool {
        self.manager.is_none() && !self.agent.as_ref().is_some_and(Agent::is_running)
    }
}
