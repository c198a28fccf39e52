//! When each task reached each state, and when each job completed.
use crate::kernel::{SimTime, SortedMap};
use crate::metrics::ObjectIndex;
use crate::metrics::time_series::{JobRun, TaskTimes};
use crate::model::{ContainerEvent, Fact, FactRecord, IdMap, ServiceId, ServiceMode, TaskId, TaskState};
use crate::store::Store;

/// The tasks and jobs so far.
#[derive(Clone, Debug)]
pub(super) struct TaskLog {
    /// False if only the tasks of jobs are followed.
    has_all_tasks: bool,
    tasks: IdMap<TaskId, TaskTimes>,
    /// By service and iteration. Their completions are counted at the end.
    jobs: SortedMap<(ServiceId, u64), JobRun>,
}

impl TaskLog {
    pub(super) fn new(has_all_tasks: bool) -> Self {
        TaskLog { has_all_tasks, tasks: IdMap::new(), jobs: SortedMap::new() }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no task")]
    pub(super) fn learn<'a>(
        &mut self,
        record: &FactRecord,
        objects: &ObjectIndex,
        store: &dyn Fn() -> Option<&'a Store>,
    ) {
        let time = record.time;
        match record.fact {
            Fact::Start if self.has_all_tasks => {
                for (task, _) in objects.tasks() {
                    self.tasks.insert(task, TaskTimes::new(task));
                }
            }
            Fact::TaskCreated { task, service: Some(service), .. } if !self.tasks.contains(task) => {
                let job_mode = objects.service(service).map(|entry| entry.mode).filter(|mode| mode.is_job());
                if let Some(mode) = job_mode {
                    let iteration = store().and_then(|store| store.task(task)?.job_iteration).unwrap_or(0);
                    self.job(service, iteration, mode, time).tasks.push(task);
                }
                if self.has_all_tasks || job_mode.is_some() {
                    self.tasks.get_or_insert_with(task, || TaskTimes::new(task)).reach(TaskState::New, time);
                }
            }
            Fact::TaskAssigned { task, .. } => {
                self.change(task, |times| times.reach(TaskState::Assigned, time))
            }
            Fact::TaskState { task, from, to, .. } if from != to => {
                self.change(task, |times| times.reach(to, time))
            }
            Fact::Container { task, event: ContainerEvent::Started, .. } => {
                self.change(task, |times| times.container_started = times.container_started.or(Some(time)));
            }
            Fact::Container { task, event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. } => {
                self.change(task, |times| times.container_ended = times.container_ended.or(Some(time)));
            }
            _ => {}
        }
    }

    fn change(&mut self, task: TaskId, change: impl FnOnce(&mut TaskTimes)) {
        if let Some(times) = self.tasks.get_mut(task) {
            change(times);
        }
    }

    /// An execution of a job, which starts `now` if it is new.
    fn job(&mut self, service: ServiceId, iteration: u64, mode: ServiceMode, now: SimTime) -> &mut JobRun {
        let completions_wanted = if let ServiceMode::ReplicatedJob { total_completions, .. } = mode {
            total_completions
        } else {
            0
        };
        let new = JobRun {
            service,
            iteration,
            started: now,
            completed: None,
            completions_wanted,
            completions: 0,
            tasks: Vec::new(),
        };
        self.jobs.entry((service, iteration)).or_insert(new)
    }

    pub(super) fn finish(self, objects: &ObjectIndex) -> (IdMap<TaskId, TaskTimes>, Vec<JobRun>) {
        let mut jobs: Vec<JobRun> = self.jobs.into_values().collect();
        for job in &mut jobs {
            count_completions(job, &self.tasks, objects);
        }
        (self.tasks, jobs)
    }
}

fn count_completions(job: &mut JobRun, times: &IdMap<TaskId, TaskTimes>, objects: &ObjectIndex) {
    let is_global = objects.service(job.service).is_some_and(|service| service.mode.is_per_node());
    // When each slot has completed or, in a global job, each node.
    let mut replicas: SortedMap<u32, Option<SimTime>> = SortedMap::new();
    for id in &job.tasks {
        let Some(task) = objects.task(*id) else { continue };
        let replica = task.node.filter(|_| is_global).map_or(task.slot.0, |node| node.0);
        let completed = replicas.entry(replica).or_default();
        *completed = completed.or(times[*id].ended.filter(|_| task.state == TaskState::Complete));
    }
    if is_global {
        job.completions_wanted = replicas.len() as u64;
    }
    job.completions = replicas.values().flatten().count() as u64;
    job.completed =
        replicas.values().flatten().max().copied().filter(|_| job.completions >= job.completions_wanted);
}
