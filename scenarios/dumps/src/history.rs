//! What the tasks of a dump say about each replica at the moment of the dump. Imports and diagnoses both go by this.
use std::time::{Duration, SystemTime};

use docker_api as api;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use sim_core::model::task::NonZeroExit;
use sim_core::model::{TaskState, UpdateState};
use sim_core::record::restart_loops::{LOOP_LENGTH_MIN, RestartLoop};

use crate::Dump;
use crate::defaults::task_without_defaults;
use crate::errors::ErrorClass;
use crate::objects::time;

/// A task that has run for longer has worked, however it has ended.
const LIFETIME_MAX: Duration = Duration::from_secs(60 * 60);
/// A task that stays in a state before Preparing for longer is stuck: managers and agents need far less.
const STATE_CHANGE_TIME_MAX: Duration = Duration::from_secs(20);
/// A pull or a start that takes longer counts as stuck.
const START_TIME_MAX: Duration = Duration::from_secs(5 * 60);

/// A task with its states and times as values.
#[derive(Clone, Copy, Debug)]
pub struct TaskRecord<'a> {
    /// The task as the dump has it.
    pub task: &'a api::Task,
    /// Its current state.
    pub state: TaskState,
    /// Its desired state.
    pub desired: TaskState,
    /// The time since it has entered its state.
    pub age: Duration,
    /// The time from its creation until it entered its state.
    pub took: Duration,
    /// False if its service asks for something else now.
    pub is_current: bool,
    /// True if it has the previous spec of its service. Its placement may differ, which a task keeps.
    pub is_previous: bool,
    /// True if its node is Down or was removed.
    pub is_on_lost_node: bool,
}

impl<'a> TaskRecord<'a> {
    /// The error of the task. Before Docker 17.11, the scheduler's reasons were in the message.
    #[must_use]
    pub fn error(&self) -> &'a str {
        let status = &self.task.status;
        let is_in_message = status.err.is_empty()
            && self.state == TaskState::Pending
            && ErrorClass::of(&status.message).is_some();
        if is_in_message { &status.message } else { &status.err }
    }

    /// The class of its error.
    #[must_use]
    pub fn class(&self) -> Option<ErrorClass> {
        ErrorClass::of(self.error())
    }

    /// True if it has not ended and is still wanted.
    #[must_use]
    pub fn is_live(&self) -> bool {
        !self.state.is_terminal() && self.desired <= TaskState::Complete && !self.is_on_lost_node
    }

    /// True if a job still waits for this task, although its node is lost.
    fn is_stranded(&self) -> bool {
        self.is_on_lost_node && self.desired == TaskState::Complete && !self.state.is_terminal()
    }

    /// True if it runs and is meant to.
    #[must_use]
    pub fn runs(&self) -> bool {
        self.is_live() && self.state == TaskState::Running
    }

    /// True unless its program is known not to have started.
    #[must_use]
    pub fn may_have_run(&self) -> bool {
        !self.task.node_id.is_empty()
            && self.state >= TaskState::Starting
            && (self.state != TaskState::Rejected || self.class() == Some(ErrorClass::Evicted))
            && (self.state != TaskState::Failed
                || self.class().is_none_or(|class| class >= ErrorClass::Unhealthy))
    }

    /// The delay of its restart policy.
    #[must_use]
    pub fn restart_delay(&self) -> Duration {
        let configured = self.task.spec.restart_policy.as_ref().and_then(|policy| policy.delay);
        Duration::from_nanos(
            configured.map_or(DEFAULT_RESTART_DELAY.as_nanos(), |delay| delay.0.unsigned_abs()),
        )
    }

    /// About how long an ended task has run: the time from its creation to its end, less the restart delay.
    #[must_use]
    pub fn lifetime(&self) -> Duration {
        self.took.checked_sub(self.restart_delay()).unwrap_or(self.took)
    }

    /// True if it has not run for long enough to count as working, however it has ended.
    #[must_use]
    pub fn is_short_lived(&self) -> bool {
        self.lifetime() <= LIFETIME_MAX
    }

    /// True if it has ended as it does when its host restarts.
    #[must_use]
    pub fn may_have_rebooted(&self) -> bool {
        NonZeroExit::of(self.error()).is_some_and(|exit| exit.code == 255)
            && self.lifetime() > STATE_CHANGE_TIME_MAX
    }

    /// True if the task has been in its state for longer than that state should take. Ready waits for a delay, so it never
    /// is.
    fn is_overdue(&self) -> bool {
        let check =
            self.task.spec.container_spec.healthcheck.as_ref().filter(|_| self.state == TaskState::Starting);
        let grace =
            check.map_or(0, |check| check.start_period.0.saturating_add(check.interval.0).unsigned_abs());
        let limit = if self.state < TaskState::Preparing {
            STATE_CHANGE_TIME_MAX
        } else {
            START_TIME_MAX + Duration::from_nanos(grace)
        };
        self.state != TaskState::Ready && self.age > limit
    }
}

/// How a replica is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    /// Its task runs.
    Running,
    /// Its task is on its way.
    Starting,
    /// The scheduler has found no node for its task.
    Unschedulable,
    /// Its task has been in one state before Running for too long, without an error.
    Stuck,
    /// Its tasks end and are replaced again and again. One may run just now.
    Looping,
    /// Its last task has ended or lost its node, and is not replaced.
    Ended,
    /// It is the unfinished task of a job, and its node is lost. Jobs ignore the loss of nodes.
    Stranded,
}

/// The tasks of one slot, or of a global service on one node.
#[derive(Clone, Debug)]
pub struct ReplicaHistory<'a> {
    /// The newest first. Never empty.
    pub tasks: Vec<TaskRecord<'a>>,
    /// The latest tasks with the current spec that have soon ended by themselves, in a row and in one way.
    pub ends: Vec<TaskRecord<'a>>,
    /// How it is doing.
    pub condition: Condition,
}

impl<'a> ReplicaHistory<'a> {
    /// The task that shows the condition: the last end of a restart loop, or else the live task, or else the newest.
    #[must_use]
    pub fn witness(&self) -> &TaskRecord<'a> {
        match self.condition {
            Condition::Looping => &self.ends[0],
            Condition::Stranded => &self.tasks[0],
            Condition::Running
            | Condition::Starting
            | Condition::Unschedulable
            | Condition::Stuck
            | Condition::Ended => self.tasks.iter().find(|task| task.is_live()).unwrap_or(&self.tasks[0]),
        }
    }

    /// True if it runs, and its earlier tasks have ended as they do when their host restarts.
    #[must_use]
    pub fn may_have_rebooted(&self) -> bool {
        self.tasks[0].runs() && !self.ends.is_empty() && self.ends.iter().all(TaskRecord::may_have_rebooted)
    }

    /// True if a further task would end like the last ones.
    #[must_use]
    pub fn keeps_failing(&self) -> bool {
        let will_repeat = |end: &TaskRecord<'_>| self.ends.len() > 1 || !end.may_have_run();
        self.condition == Condition::Looping && !self.may_have_rebooted()
            || self.condition == Condition::Ended
                && self.ends.first().is_some_and(|end| end.state != TaskState::Complete && will_repeat(end))
    }

    /// The task that runs, and is not just the next one to fail.
    #[must_use]
    pub fn working(&self) -> Option<&TaskRecord<'a>> {
        self.tasks
            .iter()
            .find(|task| task.runs() && !(task.is_current && self.condition == Condition::Looping))
    }

    /// The tasks that may have run properly, and so may have written data, the newest first.
    pub fn writers(&self) -> impl Iterator<Item = &TaskRecord<'a>> {
        let is_same = |left: &TaskRecord<'_>, right: &TaskRecord<'_>| std::ptr::eq(left.task, right.task);
        self.tasks.iter().filter(move |task| {
            // The first of a row of ends may have worked for a good while.
            let is_brief =
                |end: &TaskRecord<'_>| end.lifetime() <= self.ends[0].lifetime() * 2 + STATE_CHANGE_TIME_MAX;
            let is_failure = self.keeps_failing() && task.is_live() && task.is_current
                || (self.keeps_failing() || self.ends.len() > 2)
                    && self.ends.iter().any(|end| is_same(end, task) && is_brief(end));
            !is_failure && task.state >= TaskState::Running && task.may_have_run()
        })
    }

    /// Judges a replica by its tasks, the newest first. `loop_length` ends in a row make a restart loop. `is_stopping` says
    /// that a task of the service is about to free its node.
    fn of(tasks: Vec<TaskRecord<'a>>, loop_length: usize, is_stopping: bool) -> Self {
        let ends = recent_ends(&tasks);
        let repeats = ends.first().is_some_and(|end| {
            ends.len() >= loop_length
                || ends.len() > 1 && end.took > STATE_CHANGE_TIME_MAX
                || !end.may_have_run()
        });
        let longest = ends.iter().take(LOOP_LENGTH_MIN).map(TaskRecord::lifetime).max().unwrap_or_default();
        let is_due_to_fail = |task: &TaskRecord<'_>| task.age <= longest * 2 + Duration::from_secs(1);
        let newest = &tasks[0];
        let condition = match tasks.iter().find(|task| task.is_live()) {
            None if newest.is_stranded() => Condition::Stranded,
            // With start-first, an old task runs beside those that fail.
            _ if newest.state.is_terminal() && newest.desired <= TaskState::Running && repeats => {
                Condition::Looping
            }
            Some(task) if task.runs() => {
                match task.is_current
                    && ends.len() >= loop_length.max(2)
                    && ends[0].may_have_run()
                    && is_due_to_fail(task)
                {
                    true => Condition::Looping,
                    false => Condition::Running,
                }
            }
            Some(task) if task.state == TaskState::Pending && !task.error().is_empty() => {
                if is_stopping {
                    Condition::Starting
                } else {
                    Condition::Unschedulable
                }
            }
            Some(task) if task.is_overdue() => Condition::Stuck,
            // One that has come further than the last one may well run.
            Some(task)
                if repeats
                    && (ends[0].state != TaskState::Rejected || task.state < TaskState::Ready)
                    && (task.state != TaskState::Starting || is_due_to_fail(task)) =>
            {
                Condition::Looping
            }
            None if newest.desired > TaskState::Running => Condition::Ended,
            Some(_) | None => Condition::Starting,
        };
        ReplicaHistory { tasks, ends, condition }
    }
}

/// The latest tasks of a replica that have the current spec and have soon ended by themselves, in a row and in one way.
/// Both lists have the newest task first.
fn recent_ends<'a>(tasks: &[TaskRecord<'a>]) -> Vec<TaskRecord<'a>> {
    // A node that has rejected a task of a crash loop, which then went elsewhere, does not end that loop.
    let crashes =
        |task: &&TaskRecord<'_>| task.is_current && task.state == TaskState::Failed && task.may_have_run();
    let has_crashes = tasks.iter().filter(crashes).count() > 1;
    let is_detour = |index: usize| {
        let task = &tasks[index];
        let next = &tasks[index.saturating_sub(1)];
        has_crashes
            && task.state == TaskState::Rejected
            && !task.may_have_run()
            && next.task.node_id != task.task.node_id
            && next.state != TaskState::Rejected
    };
    let ended = (0..tasks.len()).filter(|index| !is_detour(*index)).map(|index| &tasks[index]);
    let ended = ended.skip_while(|task| task.is_live() && task.is_current);
    let kind = ended.clone().next().and_then(|task| RestartLoop::of_end(task.state));
    let is_alike = |task: &&TaskRecord<'_>| {
        task.is_current
            && kind.is_some()
            && RestartLoop::of_end(task.state) == kind
            && task.is_short_lived()
            && !matches!(task.class(), Some(ErrorClass::Evicted | ErrorClass::NoContainer))
    };
    ended.take_while(is_alike).copied().collect()
}

/// A service with its replicas.
#[derive(Clone, Debug)]
pub struct ServiceHistory<'a> {
    /// The service as the dump has it.
    pub service: &'a api::Service,
    /// The state of its last update.
    pub update: Option<UpdateState>,
    /// By slot or node. Those that are being removed are left out.
    pub replicas: Vec<ReplicaHistory<'a>>,
}

impl<'a> ServiceHistory<'a> {
    /// Its name.
    #[must_use]
    pub fn name(&self) -> &'a str {
        &self.service.spec.name
    }

    /// All its tasks.
    pub fn tasks(&self) -> impl Iterator<Item = &TaskRecord<'a>> + Clone {
        self.replicas.iter().flat_map(|replica| &replica.tasks)
    }

    /// True for a global service or job.
    #[must_use]
    pub fn is_per_node(&self) -> bool {
        self.service.spec.mode.global.is_some() || self.service.spec.mode.global_job.is_some()
    }

    /// True for both kinds of job.
    #[must_use]
    pub fn is_job(&self) -> bool {
        self.service.spec.mode.replicated_job.is_some() || self.service.spec.mode.global_job.is_some()
    }

    /// True while an update or a rollback is in progress.
    #[must_use]
    pub fn is_updating(&self) -> bool {
        matches!(self.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
    }

    /// True if an update or a rollback is paused.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        matches!(self.update, Some(UpdateState::Paused | UpdateState::RollbackPaused))
    }

    /// True if its last update is paused, or has gone on although its tasks fail.
    #[must_use]
    pub fn has_failed_update(&self) -> bool {
        let goes_on = self
            .service
            .spec
            .update_config
            .as_ref()
            .is_some_and(|config| config.failure_action == "continue");
        self.update == Some(UpdateState::Paused)
            || goes_on
                && self.update == Some(UpdateState::Completed)
                && self
                    .replicas
                    .iter()
                    .all(|replica| replica.keeps_failing() && replica.writers().all(|task| !task.is_current))
    }

    /// The ID of the node on which a replica has probably run its previous spec, if the failures of an update have pushed that
    /// task out of the history. The scheduler moves a failing replica only after several failures.
    #[must_use]
    pub fn node_before_update(&self, replica: &ReplicaHistory<'a>) -> Option<&'a str> {
        let nodes: SortedSet<&str> = replica.ends.iter().map(|end| &*end.task.node_id).collect();
        let is_hidden = self.has_failed_update()
            && self.service.previous_spec.is_some()
            && replica.tasks.iter().all(|task| task.is_current);
        nodes.first().copied().filter(|node| {
            is_hidden && nodes.len() == 1 && replica.writers().all(|writer| writer.task.node_id != *node)
        })
    }
}

/// True for a node that the managers do not hear from.
#[must_use]
pub fn is_away(node: &api::Node) -> bool {
    let manager = node.manager_status.clone().unwrap_or_default();
    !manager.leader
        && (node.status.state == "down"
            || node.status.state != "ready" && manager.reachability == "unreachable")
}

/// The services of a dump with their replicas, sorted by name.
#[must_use]
pub fn histories(dump: &Dump) -> Vec<ServiceHistory<'_>> {
    let nodes_up: SortedSet<&String> =
        dump.nodes.iter().filter(|node| !is_away(node)).map(|node| &node.id).collect();
    let mut tasks: SortedMap<&String, Vec<&api::Task>> = SortedMap::new();
    for task in dump.tasks.iter().filter(|task| task.desired_state != "remove") {
        tasks.entry(&task.service_id).or_default().push(task);
    }
    let mut services = Vec::new();
    for service in &dump.services {
        let records = task_records(dump, service, &tasks.remove(&service.id).unwrap_or_default(), &nodes_up);
        services.push(service_history(dump, service, records));
    }
    services.sort_indirect_by_key(ServiceHistory::name);
    services
}

/// The records of the tasks of a service, the newest first. `nodes_up` are the IDs of the nodes that the managers hear from.
fn task_records<'a>(
    dump: &Dump,
    service: &api::Service,
    tasks: &[&'a api::Task],
    nodes_up: &SortedSet<&String>,
) -> Vec<TaskRecord<'a>> {
    let between = |from: Option<SystemTime>, to: Option<SystemTime>| to?.duration_since(from?).ok();
    let unplaced = |spec: &api::TaskSpec| api::TaskSpec {
        placement: api::Placement::default(),
        ..task_without_defaults(spec)
    };
    let wanted = task_without_defaults(&service.spec.task_template);
    let previous = service.previous_spec.as_ref().map(|spec| unplaced(&spec.task_template));
    let mut records = Vec::new();
    for &task in tasks {
        let changed = time(&task.status.timestamp);
        records.push(TaskRecord {
            task,
            state: TaskState::from_name(&task.status.state).unwrap_or_default(),
            desired: TaskState::from_name(&task.desired_state).unwrap_or(TaskState::Running),
            age: between(changed, dump.taken_at).unwrap_or_default(),
            took: between(time(&task.created_at), changed).unwrap_or_default(),
            is_current: task_without_defaults(&task.spec) == wanted,
            is_previous: previous.as_ref().is_some_and(|spec| *spec == unplaced(&task.spec)),
            is_on_lost_node: !task.node_id.is_empty()
                && !dump.nodes.is_empty()
                && !nodes_up.contains(&task.node_id),
        });
    }
    // The tasks of an imported cluster were all created at once, so their states break the tie.
    records.sort_by_cached_key(|&TaskRecord { task, is_current, .. }| {
        std::cmp::Reverse((
            time(&task.created_at),
            !task.has_ended(),
            !task.is_running(),
            is_current,
            task.status.state != "shutdown",
        ))
    });
    records
}

/// Groups the tasks of a service by slot, or by node if they have no slots, and judges each replica.
fn service_history<'a>(
    dump: &Dump,
    service: &'a api::Service,
    records: Vec<TaskRecord<'a>>,
) -> ServiceHistory<'a> {
    let update = service
        .update_status
        .as_ref()
        .and_then(|status| UpdateState::ALL.into_iter().find(|state| state.name() == status.state));
    let is_stopping = !dump.nodes.is_empty()
        && records
            .iter()
            .any(|task| task.state == TaskState::Running && !task.is_live() && !task.is_on_lost_node);
    let loop_length = loop_length(dump, update, &records);
    let mut by_replica: SortedMap<_, Vec<TaskRecord<'a>>> = SortedMap::new();
    for record in records {
        let task = record.task;
        let is_per_node = task.slot == 0 && service.spec.mode.replicated_job.is_none();
        by_replica.entry((task.slot, is_per_node.then_some(&task.node_id))).or_default().push(record);
    }
    let replicas =
        by_replica.into_values().map(|tasks| ReplicaHistory::of(tasks, loop_length, is_stopping)).collect();
    ServiceHistory { service, update, replicas }
}

/// How many tasks of one replica must have ended in a row to count as a restart loop. `records` are all tasks of its service.
fn loop_length(dump: &Dump, update: Option<UpdateState>, records: &[TaskRecord<'_>]) -> usize {
    let history_limit = dump.settings.get("history").and_then(|limit| usize::try_from(*limit).ok());
    let failures = records.iter().filter(|task| task.state == TaskState::Failed).count();
    match history_limit {
        _ if update == Some(UpdateState::Paused) => 1,
        // With room for one end only, several replicas together show a loop.
        Some(2) if failures > 1 => 1,
        // A short history has no room for a whole loop.
        Some(limit) => limit.saturating_sub(1).clamp(2, LOOP_LENGTH_MIN),
        None => LOOP_LENGTH_MIN,
    }
}
