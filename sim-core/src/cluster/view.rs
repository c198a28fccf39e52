//! An observer's view of the cluster between two events.
mod journal;
mod measures;
mod names;
mod obstacles;
mod raft;
mod tables;
mod volumes;

use std::sync::Arc;

use super::{LeaderAnswer, Power, SimulatedCluster};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::manager::Manager;
use crate::manager::loops::LeaderLoops;
use crate::manager::orchestrator::restart::StartWaits;
use crate::manager::orchestrator::update::UpdateWaits;
use crate::model::details::{CommandDetails, DetailsByCommand};
use crate::model::hindrance::Hindrance;
use crate::model::obstacle::RestartRefusal;
use crate::model::setup::Setup;
use crate::model::{
    CommandId, DockerCommand, Explanation, HostId, NodeId, ProxyProblem, ServiceId, Task, TaskId, TaskState,
    TrafficId, TransportProtocol,
};
use crate::policy::PolicyExplanation;
use crate::protocol::capture::Capture;
use crate::protocol::{Effects, LogId};
use crate::store::Store;
use crate::traffic::{Flows, Tally};
use crate::worker::expanded;
pub use names::NamedAddress;
pub use raft::RaftMember;

/// A read-only view of a cluster.
#[derive(Clone, Copy)]
pub struct View<'a> {
    cluster: &'a SimulatedCluster,
    /// Only observers get them. They have what all hosts share, such as the ledger of volumes.
    effects: Option<&'a Effects>,
}

/// True if a running proxy has found this problem at its last poll. The name is that of its router, network, label or flag.
#[must_use]
pub fn has_proxy_notice(view: View<'_>, notice: &(Option<ServiceId>, ProxyProblem, Arc<str>)) -> bool {
    view.cluster.traffic.proxies.values().any(|proxy| proxy.has_notice(notice))
}

/// The standalone containers of all hosts, also those that were removed last.
pub fn standalone_containers(
    view: View<'_>,
) -> impl Iterator<Item = &Arc<crate::model::standalone::Standalone>> {
    view.cluster.standalones.containers.values()
}

impl<'a> View<'a> {
    pub(crate) fn new(cluster: &'a SimulatedCluster) -> Self {
        View { cluster, effects: None }
    }

    pub(crate) fn of_observer(cluster: &'a SimulatedCluster, effects: &'a Effects) -> Self {
        View { cluster, effects: Some(effects) }
    }

    /// What was captured beside the facts, with the ways of requests. `None` unless the run is captured.
    #[doc(hidden)]
    #[must_use]
    pub fn capture(&self) -> Option<(&'a Capture, &'a Flows)> {
        Some((self.effects?.capture.as_deref()?, self.cluster.traffic.flows()?))
    }

    /// The set-up of the run.
    #[doc(hidden)]
    #[must_use]
    pub fn setup(&self) -> &'a Setup {
        &self.cluster.setup
    }

    pub(crate) fn shared_setup(&self) -> &'a Arc<Setup> {
        &self.cluster.setup
    }

    /// The faults and repairs so far.
    pub(crate) fn faults(&self) -> &'a crate::model::FaultLog {
        &self.cluster.faults
    }

    /// The data path port and the address pools of the swarm that is shown, if there is one.
    #[must_use]
    pub fn networking(&self) -> Option<&'a crate::model::setup::SwarmNetworking> {
        Some(self.effects?.infrastructure.networking(Some(self.store()?.cluster()?.id)))
    }

    /// A command that was added during the run.
    pub(crate) fn command(&self, id: CommandId) -> Option<&'a Arc<DockerCommand>> {
        self.cluster.added_commands.get(&id)
    }

    /// The errors, changes and log lines of a command. Empty until it has been answered.
    #[must_use]
    pub fn command_details(&self, command: CommandId) -> &'a CommandDetails {
        self.cluster.command_details.get(command)
    }

    pub(crate) fn all_command_details(&self) -> &'a DetailsByCommand {
        &self.cluster.command_details
    }

    /// The seed of the run, which determines the texts of ids.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.cluster.seed
    }

    /// The store of the running manager that has applied the most entries in the shown swarm. `None` if no manager
    /// runs.
    ///
    /// A cluster can split into several swarms, by `swarm init` on another host or by `--force-new-cluster`. The one
    /// shown is a swarm with a leader, if there is one. Among several, it is the one with the most managers, then the
    /// latest.
    #[must_use]
    pub fn store(&self) -> Option<&'a Store> {
        self.store_of(self.log()?)
    }

    /// The last state that the managers have committed. Unlike [`View::store`], it stays while no manager runs, and does not go back
    /// while one reads its log from disk. `None` if there has never been a manager.
    #[must_use]
    pub fn committed_store(&self) -> Option<&'a Store> {
        let Some(last) = self.cluster.last_store.as_deref() else { return self.store() };
        let has_caught_up = |(_, manager): (HostId, &Manager)| {
            manager.log_id() != last.log || manager.raft().applied_index() >= last.applied
        };
        if self.managers().any(has_caught_up) { self.store() } else { Some(&last.store) }
    }

    /// The Raft log of the shown swarm. `None` if no manager runs.
    #[must_use]
    pub fn log(&self) -> Option<u32> {
        self.shown_swarm().map(|swarm| swarm.0)
    }

    /// The store of the running manager that has applied the most entries of a Raft log.
    #[must_use]
    pub fn store_of(&self, log: u32) -> Option<&'a Store> {
        let applied = |manager: &&Manager| (manager.raft().applied_index(), manager.leads());
        let managers = self.cluster.managers().map(|(_, manager)| manager);
        managers.filter(|manager| manager.log_id().0 == log).max_by_key(applied).map(Manager::store)
    }

    /// The host whose control loops run in the shown swarm. After a partition, two managers may believe that they
    /// lead; this is the one with the later term.
    #[must_use]
    pub fn leader(&self) -> Option<HostId> {
        let leading = self.managers().filter(|(_, manager)| manager.leads());
        leading.max_by_key(|(_, manager)| manager.raft().term()).map(|(id, _)| id)
    }

    /// The time that fast-forward has jumped over up to `now`. None if the run is exact.
    #[doc(hidden)]
    #[must_use]
    pub fn skipped_time(&self, now: SimTime) -> Option<SimDuration> {
        self.cluster.fast_forward.as_ref().map(|fast_forward| fast_forward.skipped_until(now))
    }

    /// What has made fast-forward simulate the cluster, and what the requests, for the longest time so far. Each comes with that time.
    #[doc(hidden)]
    #[must_use]
    pub fn hindrances(&self) -> Vec<(Hindrance, SimDuration)> {
        let of_cluster = self.cluster.fast_forward.as_ref().and_then(|fast_forward| fast_forward.hindrance());
        of_cluster.into_iter().chain(self.cluster.traffic.hindrance()).collect()
    }

    /// The running managers outside the shown swarm, grouped by swarm.
    #[must_use]
    pub fn managers_of_other_swarms(&self) -> Vec<Vec<HostId>> {
        let shown = self.shown_swarm();
        let mut others: SortedMap<LogId, Vec<HostId>> = SortedMap::new();
        for (host, manager) in self.cluster.managers().filter(|(_, manager)| Some(manager.log_id()) != shown)
        {
            others.entry(manager.log_id()).or_default().push(host);
        }
        others.into_values().collect()
    }

    /// The running managers of the shown swarm.
    fn managers(&self) -> impl Iterator<Item = (HostId, &'a Manager)> + use<'a> {
        let shown = self.shown_swarm();
        self.cluster.managers().filter(move |(_, manager)| Some(manager.log_id()) == shown)
    }

    fn shown_swarm(&self) -> Option<LogId> {
        let mut managers = self.cluster.managers().map(|(_, manager)| manager);
        let first = managers.next()?.log_id();
        if managers.all(|manager| manager.log_id() == first) {
            return Some(first);
        }
        let mut swarms: SortedMap<LogId, (bool, usize)> = SortedMap::new();
        for (_, manager) in self.cluster.managers() {
            let (is_led, managers) = swarms.entry(manager.log_id()).or_default();
            *is_led |= manager.leads();
            *managers += 1;
        }
        swarms.into_iter().max_by_key(|(log_id, claim)| (*claim, *log_id)).map(|(log_id, _)| log_id)
    }

    /// The tasks behind a published TCP port of a host, as far as that host knows.
    #[must_use]
    pub fn backends_of_port(&self, host: HostId, port: u16) -> Vec<TaskId> {
        let Some(host) = self.cluster.hosts.get(host) else { return Vec::new() };
        let backends = host.mesh.backends_of_port(TransportProtocol::Tcp, port);
        backends.into_iter().map(|backend| backend.task).collect()
    }

    /// True if a host has no power, or its engine is frozen or still starting, so that clients get no refusal either.
    #[must_use]
    pub fn is_silent(&self, host: HostId) -> bool {
        let host = self.cluster.host(host);
        host.power == Power::Off || host.is_silent()
    }

    /// True if an engine has mistaken its previous process for a newer one, after a restart (spec networking 8.4). It
    /// then considers itself gone, and cannot withdraw what the other nodes know of its tasks.
    #[must_use]
    pub fn considers_itself_gone(&self, host: HostId) -> bool {
        self.cluster.has_given_itself_up(host)
    }

    /// True while the container process of a task is running or starting on a host, whatever the managers know.
    #[must_use]
    pub fn runs_task(&self, host: HostId, task: TaskId) -> bool {
        let host = self.cluster.hosts.get(host).filter(|host| host.power != Power::Off);
        host.and_then(|host| host.node.agent.as_ref()).is_some_and(|agent| agent.executor.has_process(task))
    }

    /// True while a host is frozen, with its engine and its programs.
    pub(crate) fn is_frozen(&self, host: HostId) -> bool {
        self.cluster.hosts.get(host).is_some_and(|host| host.frozen.is_some())
    }

    /// A text of a task's spec, such as a variable, as its container on a host gets it.
    #[must_use]
    pub fn expanded(&self, host: HostId, task: &Task, text: &str) -> String {
        expanded(task, text, (&self.cluster.setup, host, self.seed())).into_owned()
    }

    /// The request counts of each source so far.
    pub fn tallies(&self) -> impl Iterator<Item = (TrafficId, &'a Tally)> + use<'a> {
        self.cluster.traffic.tallies()
    }

    /// The reasons of the requests that have failed or were late so far.
    pub(crate) fn request_reasons(&self) -> crate::traffic::reasons::RequestReasons {
        self.cluster.traffic.reasons()
    }

    /// Where the leader's scheduler would place this task now if no other task were waiting. `None` if there is no
    /// leader, if the task or its service no longer exists, or if a placement policy decides.
    #[must_use]
    pub fn explain_now(&self, task: TaskId, now: SimTime) -> Option<Explanation> {
        let manager = self.leading_manager()?;
        manager.scheduler()?.explain_now(manager.store().task(task)?, now, manager.store())
    }

    /// Where the placement policy would place this task now if no other task were waiting. `None` without a policy,
    /// a leader or the task.
    #[must_use]
    pub fn explain_policy_now(&self, task: TaskId, now: SimTime) -> Option<PolicyExplanation> {
        let manager = self.leading_manager()?;
        manager.scheduler()?.explain_policy_now(manager.store().task(task)?, now, manager.store())
    }

    /// True if the leader's scheduler no longer considers a waiting task. That happens if it found no node while the
    /// service was newer than the task; only a change of the task makes the scheduler try again.
    #[must_use]
    pub fn has_given_up(&self, task: TaskId) -> bool {
        let has_given_up = |manager: &Manager| {
            Some(manager.scheduler()?.has_given_up(manager.store().task(task)?, manager.store()))
        };
        self.leading_manager().and_then(has_given_up).unwrap_or(false)
    }

    /// What the update of a service currently waits for, if the leader is working on one.
    #[must_use]
    pub fn update_waits(&self, service: ServiceId) -> Option<UpdateWaits> {
        self.leading_loops()?.update_waits(service)
    }

    /// What a task waits for, if the leader delays its start.
    #[doc(hidden)]
    #[must_use]
    pub fn start_waits(&self, task: TaskId) -> Option<StartWaits> {
        self.leading_loops()?.start_waits(task)
    }

    /// The rule of the restart policy by which the leader would not replace this task after its end. `None` if it would,
    /// or if there is no leader.
    #[doc(hidden)]
    #[must_use]
    pub fn restart_refusal(&self, task: TaskId) -> Option<RestartRefusal> {
        let manager = self.leading_manager()?;
        let task = manager.store().task(task)?;
        manager.loops()?.restart_refusal(manager.store().service(task.service?)?, task)
    }

    /// What would happen if a client on this host sent a request to the swarm now.
    pub(crate) fn reach(&self, host: HostId) -> LeaderAnswer {
        self.cluster.reach(host)
    }

    fn leading_manager(&self) -> Option<&'a Manager> {
        self.cluster.host(self.leader()?).node.manager.as_deref()
    }

    fn leading_loops(&self) -> Option<&'a LeaderLoops> {
        self.leading_manager()?.loops()
    }

    /// The number of running managers.
    #[must_use]
    pub fn running_managers(&self) -> usize {
        self.cluster.managers().count()
    }

    /// The current node of a host, if it has one in the swarm.
    #[must_use]
    pub fn node_of_host(&self, host: HostId) -> Option<NodeId> {
        let nodes = self.store()?.nodes().filter(|node| node.host == host);
        nodes.map(|node| node.id).last()
    }

    /// The name of a host.
    #[must_use]
    pub fn host_name(&self, host: HostId) -> &'a str {
        &self.cluster.setup.hosts[host].name
    }

    /// The number of tasks of a service that run as desired: observed RUNNING and desired RUNNING, or COMPLETE for
    /// jobs.
    #[must_use]
    pub fn running_of_service(&self, service: ServiceId) -> usize {
        let Some(store) = self.store() else { return 0 };
        store.tasks_of_service(service).filter(|task| is_running(task)).count()
    }

    /// The number of tasks on a node that run as desired.
    #[must_use]
    pub fn running_of_node(&self, node: NodeId) -> usize {
        let Some(store) = self.store() else { return 0 };
        store.tasks_of_node(node).filter(|task| is_running(task)).count()
    }

    /// The docker name of a task: `web.2`, or `web.w1` for a global service.
    #[must_use]
    pub fn task_name(&self, task: TaskId) -> Option<String> {
        let task = self.store()?.task(task)?;
        let place = match (task.service.and_then(|id| self.store()?.service(id)), task.node) {
            (Some(service), Some(node)) if service.spec.mode.is_per_node() => {
                self.host_name(self.store()?.node(node)?.host).to_owned()
            }
            _ => task.slot.0.to_string(),
        };
        Some(format!("{}.{place}", task.service_annotations.name))
    }

    /// The index of the last committed entry.
    #[must_use]
    pub fn commit_index(&self) -> u64 {
        self.managers().map(|(_, manager)| manager.raft().commit_index()).max().unwrap_or(0)
    }

    /// The index of the last applied entry of each running manager, in host order.
    #[must_use]
    pub fn applied_indexes(&self) -> Vec<u64> {
        self.cluster.managers().map(|(_, manager)| manager.raft().applied_index()).collect()
    }

    /// The number of messages delivered so far, not counting periodic ones such as heartbeats.
    #[must_use]
    pub fn messages(&self) -> u64 {
        self.cluster.messages
    }
}

fn is_running(task: &Task) -> bool {
    let wanted = if task.job_iteration.is_some() { TaskState::Complete } else { TaskState::Running };
    task.status.state == TaskState::Running && task.desired_state == wanted
}
