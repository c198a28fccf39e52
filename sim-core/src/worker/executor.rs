//! Runs the tasks that are assigned to a host (spec control-plane 7.4 to 7.7).
//!
//! Each task has a [`TaskManager`](task_manager::TaskManager), which decides on the next step ([`transition`]). Below
//! it, a [`Controller`](controller::Controller) carries out that step with the engine's
//! [`Container`](container::Container) and the host's [`images`].
mod container;
mod controller;
mod data;
mod disk;
mod endpoints;
mod error;
mod event_log;
mod health;
mod images;
mod listing;
mod mounts;
mod networks;
mod own_events;
mod ports;
mod program;
pub(super) mod registry;
mod task_manager;
mod templates;
mod transition;

use std::sync::Arc;

use self::container::Owner;
pub(crate) use self::health::{CheckResult, CheckSeries, HealthMonitor, HealthVerdict, has_health_check};
use self::images::ImageStore;
use self::networks::LeftoverNetworks;
use self::ports::HostPorts;
use self::task_manager::TaskManager;
pub(crate) use self::templates::expanded;
use super::reporter::Reporter;
use crate::kernel::{SortedMap, SortedSet, StateDigest};
use crate::model::initial_state::TaskFailure;
use crate::model::setup::ImageProfile;
use crate::model::{
    AttachedNetwork, ContainerAction, FactId, FileId, FileKind, HostId, NetworkAttachment, NetworkId, Setup,
    Task, TaskId, TaskState, TransportProtocol,
};
use crate::protocol::{AgentTimer, Assignment, Assignments, Effects, FileAssignment, NetworkOrder};

/// The tasks of a host, with their containers and the images that they use.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Executor {
    #[digest(skip = "follows from the input")]
    site: ExecutorHost,
    tasks: Tasks,
    images: ImageStore,
    ports: HostPorts,
    /// What the node has from the manager.
    provided: Provided,
    /// True while the host's networks know the containers. Those networks belong to the engine and survive the agent.
    endpoints_published: bool,
    /// Why all tasks were last removed. It explains why tasks that are assigned again have no container. The real
    /// disk does not keep this.
    tasks_lost_because: Option<FactId>,
}

/// The tasks of a host. They are in boxes, so that looking for one of many reads little memory.
type Tasks = SortedMap<TaskId, Box<TaskManager>>;

/// What containers need and only the manager can give to a node.
#[derive(Clone, Debug, Default, StateDigest)]
struct Provided {
    /// The networks on which the node has an address for its load balancer.
    networks: SortedSet<NetworkId>,
    /// The objects of the networks in `networks`.
    #[digest(skip = "follows from `networks`")]
    attached: Vec<Arc<crate::model::Network>>,
    /// The removed networks that are in the way of these.
    #[digest(skip = "follows from `networks` and the tasks")]
    leftovers: LeftoverNetworks,
    /// The secrets and configs of its tasks. They are only in memory.
    #[digest(items)]
    files: SortedSet<FileId>,
}

impl Provided {
    fn add_files_of(&mut self, task: &Task) {
        let references = FileKind::ALL.into_iter().flat_map(|kind| task.spec.container.files(kind));
        self.files.extend(references.filter_map(|reference| reference.file));
    }
    /// Applies the changes of a message. A complete one replaces what was there.
    fn update_files(&mut self, assignments: &Assignments) {
        if assignments.complete {
            self.files.clear();
        }
        for file in &assignments.files {
            match file {
                FileAssignment::Keep(file) => self.files.insert(*file),
                FileAssignment::Remove(file) => self.files.remove(file),
            };
        }
    }
}

/// The parts of a task's environment that only the input changes.
#[derive(Clone, Debug)]
struct ExecutorHost {
    host: HostId,
    setup: Arc<Setup>,
    seed: u64,
}

impl ExecutorHost {
    /// How the task's container behaves on this host.
    fn profile(&self, task: &Task) -> &ImageProfile {
        self.setup.images.profile(&task.spec.container.image, self.host)
    }

    /// How the task ends, if its service has been failing since before the run.
    fn failure(&self, task: &Task) -> Option<&TaskFailure> {
        self.setup.initial_state.failure(task, self.host, &self.setup)
    }
}

/// The shared state that task managers and controllers work on.
struct Context<'a> {
    site: &'a ExecutorHost,
    images: &'a mut ImageStore,
    ports: &'a mut HostPorts,
    provided: &'a Provided,
    reporter: &'a mut Reporter,
    effects: &'a mut Effects,
}

impl Context<'_> {
    /// See [`Effects::because`].
    fn because<T>(&mut self, cause: FactId, act: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.effects.set_cause(cause);
        let result = act(self);
        self.effects.set_cause(before);
        result
    }
}

impl Executor {
    pub(super) fn new(host: HostId, setup: Arc<Setup>, seed: u64) -> Self {
        Executor {
            site: ExecutorHost { host, setup, seed },
            tasks: SortedMap::new(),
            images: ImageStore::default(),
            ports: HostPorts::default(),
            provided: Provided::default(),
            endpoints_published: true,
            tasks_lost_because: None,
        }
    }

    /// Takes over a set-up that describes further images.
    pub(crate) fn use_setup(&mut self, setup: &Arc<Setup>) {
        self.site.setup = Arc::clone(setup);
    }

    /// The tasks, and what they work on.
    fn split<'a>(
        &'a mut self,
        reporter: &'a mut Reporter,
        effects: &'a mut Effects,
    ) -> (&'a mut Tasks, Context<'a>) {
        let Executor { site, tasks, images, ports, provided, .. } = self;
        (tasks, Context { site, images, ports, provided, reporter, effects })
    }

    /// True if there are no tasks and no containers left to remove.
    pub(super) fn is_empty(&self) -> bool {
        self.tasks.is_empty()
    }

    /// True while the container process of a task is running or starting.
    pub(crate) fn has_process(&self, task: TaskId) -> bool {
        self.tasks.get(&task).is_some_and(|manager| manager.has_process())
    }

    /// True if a task has ended, and its container was started again by hand.
    pub(crate) fn is_unmanaged(&self, task: TaskId) -> bool {
        self.tasks.get(&task).is_some_and(|manager| manager.is_unmanaged())
    }

    /// The tasks whose container processes are running or starting.
    pub(crate) fn tasks_with_process(&self) -> impl Iterator<Item = &Task> {
        self.tasks.values().filter_map(|manager| manager.task_with_process())
    }

    /// True while any container process is running or starting.
    pub(crate) fn has_processes(&self) -> bool {
        self.tasks.values().any(|manager| manager.has_process())
    }

    /// True while a task that is no longer assigned is still being shut down.
    pub(super) fn finishes_shutdown(&self) -> bool {
        self.tasks.values().any(|manager| manager.finishes_shutdown())
    }

    /// Sets the networks on which the node has addresses, as received from the manager. Tasks that wait for an
    /// address poll for it themselves.
    pub(crate) fn configure(&mut self, attachments: &[NetworkAttachment], effects: &mut Effects) {
        let attached = attachments.iter().map(|attachment| attachment.network.id).collect();
        if self.provided.networks != attached {
            self.provided.leftovers = self.leftover_networks(attachments);
            self.provided.networks = attached;
            self.provided.attached =
                attachments.iter().map(|attachment| Arc::clone(&attachment.network)).collect();
            let networks = attachments.iter().map(AttachedNetwork::of).collect();
            effects.order(NetworkOrder::Configure(networks));
        }
    }

    /// Adds a task that is already running at the start of a run and needs no report.
    pub(crate) fn set_up(&mut self, task: Arc<Task>, effects: &mut Effects) {
        self.provided.add_files_of(&task);
        self.images.has_been_pulled(&task);
        let manager = TaskManager::at_start(Arc::clone(&task), &self.site, &mut self.ports, effects);
        self.tasks.insert(task.id, Box::new(manager));
    }

    /// Adds the image and the data of a task that has ended before the run.
    pub(crate) fn set_up_data(&mut self, task: &Task, is_last: bool, effects: &mut Effects) {
        self.images.has_been_pulled(task);
        let (owner, now) = (Owner { task, site: &self.site }, effects.now());
        owner.mount_volumes(effects);
        if is_last {
            owner.open_data(true, effects);
        } else {
            effects.volumes.fill(task, &self.site.setup);
        }
        effects.volumes.close(task.id, now);
        owner.unmount_volumes(false, effects);
    }

    pub(super) fn assign_at_start(
        &mut self,
        task: &Arc<Task>,
        reporter: &mut Reporter,
        effects: &mut Effects,
    ) {
        self.provided.add_files_of(task);
        let changes = vec![Assignment::Update { task: Arc::clone(task), cause: FactId::START }];
        self.assign(&Assignments { complete: false, changes, files: Vec::new() }, reporter, effects);
    }

    /// Removes all tasks, as if none were assigned any more.
    pub(super) fn empty(&mut self, reporter: &mut Reporter, effects: &mut Effects) {
        self.tasks_lost_because = Some(effects.cause());
        let none = Assignments { complete: true, changes: Vec::new(), files: Vec::new() };
        self.assign(&none, reporter, effects);
    }

    /// Stops all containers because the engine is about to end.
    pub(super) fn stop_containers(&mut self, reporter: &mut Reporter, effects: &mut Effects) {
        let cause = effects.cause();
        let (tasks, mut context) = self.split(reporter, effects);
        for task in tasks.values_mut() {
            context.because(cause, |context| task.stop_with_engine(context));
        }
        tasks.retain(|_, task| !task.is_gone());
    }

    /// Kills all running container processes.
    pub(crate) fn kill_containers(&mut self, effects: &mut Effects) {
        each(&mut self.tasks, effects, |task, effects| task.kill_at_once(&self.site, effects));
    }

    /// Applies assignments (spec control-plane 7.6). A complete set removes every task that it does not list.
    pub(super) fn assign(
        &mut self,
        assignments: &Assignments,
        reporter: &mut Reporter,
        effects: &mut Effects,
    ) {
        self.provided.update_files(assignments);
        let mut listed = SortedSet::new();
        let mut fresh = Vec::new();
        let tasks_lost_because = self.tasks_lost_because;
        let (tasks, mut context) = self.split(reporter, effects);
        for change in &assignments.changes {
            match change {
                Assignment::Update { task, cause } => {
                    if assignments.complete {
                        listed.insert(task.id);
                    }
                    if context.because(*cause, |context| update_or_accept(tasks, task, context)) {
                        let had_container = task.status.state >= TaskState::Starting;
                        fresh.push((task.id, tasks_lost_because.filter(|_| had_container).unwrap_or(*cause)));
                    }
                }
                Assignment::Remove { task, cause } => {
                    context.because(*cause, |context| remove(tasks, *task, context));
                }
            }
        }
        context.because(context.effects.cause(), |context| {
            if assignments.complete {
                let unlisted: Vec<TaskId> = tasks.keys().copied().filter(|id| !listed.contains(id)).collect();
                unlisted.into_iter().for_each(|task| remove(tasks, task, context));
            }
            // Send the acceptance before the first operation begins.
            context.reporter.flush(context.effects);
        });
        for (task, cause) in fresh {
            let task = tasks.get_mut(&task).expect("accepted above");
            context.because(cause, |context| task.run(context));
        }
        self.free_resources();
    }

    /// The engine process starts and resumes the tasks on disk.
    pub(super) fn start(&mut self, reporter: &mut Reporter, effects: &mut Effects) {
        let cause = effects.cause();
        let new_process = !std::mem::replace(&mut self.endpoints_published, true);
        let (tasks, mut context) = self.split(reporter, effects);
        for task in tasks.values_mut() {
            context.because(cause, |context| task.resume(new_process, context));
        }
        tasks.retain(|_, task| !task.is_gone());
        self.free_resources();
    }

    /// Sets the ports on which the engine listens for the routing mesh. A container that starts cannot bind them.
    pub(crate) fn set_mesh_ports(&mut self, ports: SortedSet<(TransportProtocol, u16)>) {
        self.ports.set_mesh(ports);
    }

    /// The images that tasks have brought to the host, each with its digest.
    pub(crate) fn used_images(&self) -> impl Iterator<Item = (&String, &u32)> {
        self.images.used.iter()
    }

    /// Removes the images from the host whose name `is_meant` accepts.
    pub(crate) fn remove_images(&mut self, is_meant: impl Fn(&str) -> bool) {
        self.images.remove(is_meant);
    }

    /// Sets the ports that lead to standalone containers. A container that starts cannot bind them either.
    pub(crate) fn set_standalone_ports(&mut self, ports: SortedSet<(TransportProtocol, u16)>) {
        self.ports.standalone = ports;
    }

    /// Handles an expired timer.
    pub(super) fn fire(&mut self, timer: AgentTimer, reporter: &mut Reporter, effects: &mut Effects) {
        let (tasks, mut context) = self.split(reporter, effects);
        let id = match timer {
            AgentTimer::Pulled(number) => return pulled(number, tasks, &mut context),
            AgentTimer::Operation(task)
            | AgentTimer::Engine(task)
            | AgentTimer::Retry(task)
            | AgentTimer::Exit(task)
            | AgentTimer::HealthCheck(task) => task,
            AgentTimer::OpenSession | AgentTimer::Heartbeat | AgentTimer::CallTimeout(_) => {
                unreachable!("{timer:?} belongs to the session")
            }
        };
        act_on(tasks, id, |task| task.fire(timer, &mut context));
        self.free_resources();
    }

    /// Kills the container process of a task, which exits with code 137. False if there is none.
    pub(super) fn kill_task(
        &mut self,
        task: TaskId,
        engine_notices: bool,
        reporter: &mut Reporter,
        effects: &mut Effects,
    ) -> bool {
        let (tasks, mut context) = self.split(reporter, effects);
        let mut is_killed = false;
        act_on(tasks, task, |task| is_killed = task.kill_container(engine_notices, &mut context));
        self.free_resources();
        is_killed
    }

    /// Stops, restarts or signals the container process of a task by hand. False if there is none.
    pub(super) fn act_on_container(
        &mut self,
        task: TaskId,
        action: ContainerAction,
        effects: &mut Effects,
    ) -> bool {
        let found = self.tasks.get_mut(&task).and_then(|manager| manager.container_mut());
        found
            .is_some_and(|(task, container)| container.act(action, Owner { task, site: &self.site }, effects))
    }

    /// True while the container of a task is stopping, whether or not it comes back.
    pub(crate) fn is_acted_on(&self, task: TaskId) -> bool {
        let container = self.tasks.get(&task).and_then(|manager| manager.container());
        container.is_some_and(|(_, container)| container.is_stopping())
    }

    /// Removes the container of a task, and kills its process first if there is one.
    pub(super) fn remove_container(&mut self, task: TaskId, reporter: &mut Reporter, effects: &mut Effects) {
        let (tasks, mut context) = self.split(reporter, effects);
        act_on(tasks, task, |task| task.remove_container(&mut context));
        self.free_resources();
    }

    /// The host loses power.
    pub(super) fn lose_power(&mut self, effects: &mut Effects) {
        self.engine_ended();
        each(&mut self.tasks, effects, |task, effects| task.lose_power(&self.site, effects));
        self.free_resources();
    }

    /// The engine process dies.
    pub(super) fn engine_died(&mut self, containers_survive: bool, effects: &mut Effects) {
        self.engine_ended();
        each(&mut self.tasks, effects, |task, effects| task.engine_died(containers_survive, effects));
        self.free_resources();
    }

    /// A new engine process stops the containers that its predecessor has left running. The agent starts when they have
    /// ended (spec control-plane 7.7).
    pub(crate) fn stop_old_containers(&mut self, effects: &mut Effects) {
        each(&mut self.tasks, effects, |manager, effects| {
            if let Some((task, container)) = manager.container_mut() {
                container.stop_for_next_engine(Owner { task, site: &self.site }, effects);
            }
        });
        self.free_resources();
    }

    /// True while a new engine process waits for the end of such containers.
    pub(crate) fn has_old_containers(&self) -> bool {
        self.tasks
            .values()
            .filter_map(|manager| manager.container())
            .any(|(_, container)| container.is_doomed())
    }

    /// Only the agent has ended, not the engine. Containers keep running, or exit as already scheduled.
    pub(super) fn agent_failed(&mut self, effects: &mut Effects) {
        self.provided = Provided::default();
        self.images.engine_ended();
        each(&mut self.tasks, effects, TaskManager::agent_ended);
    }

    fn engine_ended(&mut self) {
        self.provided = Provided::default();
        self.endpoints_published = false;
        self.images.engine_ended();
    }

    /// The engine has shut down cleanly.
    pub(super) fn engine_stopped(&mut self, effects: &mut Effects) {
        self.engine_ended();
        each(&mut self.tasks, effects, |task, effects| task.engine_stopped(&self.site, effects));
        self.free_resources();
    }

    /// Frees the host ports and the leftover networks of containers that have no process any more.
    fn free_resources(&mut self) {
        let Executor { tasks, ports, provided, .. } = self;
        let has_process = |task: TaskId| tasks.get(&task).is_some_and(|manager| manager.has_process());
        ports.keep(has_process);
        provided.leftovers.retain(has_process);
    }

    /// Reports the last status of every assigned task.
    pub(super) fn report_all(&self, reporter: &mut Reporter) {
        self.tasks.values().for_each(|task| task.report(reporter));
    }
}

/// Updates a known task, or accepts a new one without starting on it. True if the task is new.
fn update_or_accept(tasks: &mut Tasks, task: &Arc<Task>, context: &mut Context<'_>) -> bool {
    match tasks.get_mut(&task.id) {
        Some(known) if known.is_assigned() => {
            known.update(task, context);
            return false;
        }
        Some(removed) => {
            removed.take_back(task, context);
            return true;
        }
        None => {}
    }
    tasks.insert(task.id, Box::new(TaskManager::accept(Arc::clone(task), context)));
    true
}

/// Handles a task that is no longer assigned. Unknown tasks are ignored.
fn remove(tasks: &mut Tasks, id: TaskId, context: &mut Context<'_>) {
    act_on(tasks, id, |task| task.unassign(context));
}

/// Applies `act` to a task if the host has it, and drops the task if nothing of it remains.
fn act_on(tasks: &mut Tasks, id: TaskId, act: impl FnOnce(&mut TaskManager)) {
    let Some(task) = tasks.get_mut(&id) else { return };
    act(task);
    if task.is_gone() {
        tasks.remove(&id);
    }
}

/// Completes a pull and lets the tasks that waited for the image continue.
fn pulled(number: u32, tasks: &mut Tasks, context: &mut Context<'_>) {
    for (id, cause) in context.images.pulled(number) {
        context.effects.set_cause(cause);
        tasks.get_mut(&id).expect("a removed task has given up its pull").pulled(context);
    }
}

/// Applies `act` to every task, each with the current cause.
fn each(tasks: &mut Tasks, effects: &mut Effects, mut act: impl FnMut(&mut TaskManager, &mut Effects)) {
    let cause = effects.cause();
    for task in tasks.values_mut() {
        effects.because(cause, |effects| act(task, effects));
    }
}
