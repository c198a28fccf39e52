//! The tables that cover the whole run: a row for each task, each execution of a job, each service, and each obstacle of a recovery.
use std::iter;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::metrics::obstacles::{ObstacleTime, Recovery};
use sim_core::metrics::time_series::{JobRun, TaskTimes};
use sim_core::model::{ServiceMode, TaskId, TaskState};

use super::schema::{Rows, Schema};
use crate::wording::obstacles::filter_name;

pub(super) struct TaskRow {
    id: String,
    name: String,
    service: Option<String>,
    slot: Option<u64>,
    node: Option<String>,
    state: TaskState,
    times: TaskTimes,
    answered: u64,
}

pub(super) struct JobRow {
    service: String,
    job: JobRun,
    /// Of the tasks that have started.
    waiting_times: Vec<SimDuration>,
}

pub(super) struct RecoveryRow {
    number: u64,
    recovery: Recovery,
    part: ObstacleTime,
}

pub(super) fn tasks() -> Schema<TaskRow> {
    let mut table = Schema::new("tasks", task_rows)
        .column("id", "The ID of the task.", |row| row.id.clone())
        .column("task", "Its name, which its replacements share.", |row| row.name.clone())
        .column("service", "Its service.", |row| row.service.clone())
        .column("slot", "Its slot, unless the service is global.", |row| row.slot)
        .column("node", "The name of its host.", |row| row.node.clone())
        .column("state", "The last state that the managers recorded.", |row| row.state.name());
    for state in TaskTimes::STATES {
        let name = format!("{}_ns", state.name().to_lowercase());
        table = table.column(&name, "When they recorded this state.", move |row| row.times.reached(state));
    }
    table
        .column("ended_ns", "When they recorded a state after RUNNING.", |row| row.times.ended)
        .column("container_started_ns", "When its container started.", |row| row.times.container_started)
        .column("container_ended_ns", "When its container ended.", |row| row.times.container_ended)
        .column("waiting_time_ns", "From its creation until its container started.", |row| {
            row.times.waiting_time()
        })
        .column("answered", "Requests that it answered.", |row| row.answered)
}

pub(super) fn jobs() -> Schema<JobRow> {
    Schema::new("jobs", job_rows)
        .column("service", "The job.", |row| row.service.clone())
        .column("iteration", "The number of this execution.", |row| row.job.iteration)
        .column("started_ns", "When its first task was created.", |row| row.job.started)
        .column("completed_ns", "When its last completion was recorded.", |row| row.job.completed)
        .column("completion_time_ns", "The time between both: its makespan.", |row| row.job.completion_time())
        .column("completions", "The completions that it has.", |row| row.job.completions)
        .column("completions_wanted", "Those that it needs.", |row| row.job.completions_wanted)
        .column("tasks", "Its tasks, including failed ones.", |row| row.job.tasks.len() as u64)
        .column("tasks_started", "Those whose containers started.", |row| row.waiting_times.len() as u64)
        .column("waiting_time_mean_ns", "Their mean waiting time.", |row| mean(&row.waiting_times))
        .column("waiting_time_max_ns", "The longest one.", |row| row.waiting_times.iter().max().copied())
}

pub(super) fn impact() -> Schema<ServiceImpact> {
    Schema::new("impact", |recording| Box::new(recording.impact().into_iter()))
        .column("service", "The service.", |row| row.name.clone())
        .column("availability", "Its availability, from 0 to 1.", ServiceImpact::availability)
        .column("availability_of", "What that is a share of: requests or time.", availability_basis)
        .column("uptime_ns", "Time with a serving replica.", |row| row.uptime)
        .column("downtime_ns", "Time in which it was down.", ServiceImpact::downtime)
        .column("failed_start_ns", "Its wait for a first replica that never came.", |row| row.failed_start)
        .column("in_time", "Users' requests that were answered in time.", |row| row.requests().in_time)
        .column("late", "Those answered late.", |row| row.requests().late)
        .column("failed", "Those that failed.", |row| row.requests().failed)
        .column("overdue", "Those in flight at the end, and already late.", |row| row.requests().overdue)
}

pub(super) fn recoveries() -> Schema<RecoveryRow> {
    Schema::new("recoveries", recovery_rows)
        .column("recovery", "The number of the recovery, from 1.", |row| row.number)
        .column("service", "Its service.", |row| row.recovery.service.clone())
        .column("trigger", "How its replicas came to be missing.", |row| row.recovery.trigger_name())
        .column("began_ns", "When the first one was missing.", |row| row.recovery.period.start)
        .column("ended_ns", "When the last one served, or the run ended.", |row| row.recovery.period.end)
        .column("healed", "Whether all of them served again.", |row| row.recovery.is_healed())
        .column("obstacle", "What was waited for.", |row| row.part.kind.name())
        .column("filter", "The scheduler's filter, if no node was suitable.", |row| filter_name(&row.part))
        .column("time_ns", "The time that went to this obstacle.", |row| row.part.time)
}

fn recovery_rows(recording: &Recording) -> Rows<'_, RecoveryRow> {
    Box::new((1..).zip(recording.recoveries()).flat_map(|(number, mut recovery)| {
        let parts = std::mem::take(&mut recovery.breakdown.parts);
        parts.into_iter().map(move |part| RecoveryRow { number, recovery: recovery.clone(), part })
    }))
}

fn task_rows(recording: &Recording) -> Rows<'_, TaskRow> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    let objects = &recording.census;
    let mut answered: SortedMap<TaskId, u64> = SortedMap::new();
    for (task, count) in recording.tallies.iter().flat_map(|tally| tally.answered_by()) {
        *answered.entry(task).or_default() += count;
    }
    Box::new(series.tasks().filter_map(move |times| {
        let task = objects.task(times.task)?;
        let service = task.service.and_then(|id| objects.service(id));
        let node = task.node.and_then(|id| objects.node(id));
        Some(TaskRow {
            id: times.task.text(objects.names().seed()),
            name: objects.task_name(times.task),
            service: service.map(|service| service.name.clone()),
            slot: service
                .is_some_and(|service| !matches!(service.mode, ServiceMode::Global | ServiceMode::GlobalJob))
                .then_some(task.slot.0.into()),
            node: node.map(|node| objects.names().host(node.host).to_owned()),
            state: task.state,
            times: *times,
            answered: answered.get(&times.task).copied().unwrap_or(0),
        })
    }))
}

fn job_rows(recording: &Recording) -> Rows<'_, JobRow> {
    let Some(series) = recording.series() else { return Box::new(iter::empty()) };
    Box::new(series.jobs().iter().map(move |job| JobRow {
        service: recording.census.service_name(job.service),
        job: job.clone(),
        waiting_times: job.tasks.iter().filter_map(|task| series.task(*task)?.waiting_time()).collect(),
    }))
}

fn mean(spans: &[SimDuration]) -> Option<u64> {
    let sum: u128 = spans.iter().map(|span| u128::from(span.as_nanos())).sum();
    sum.checked_div(spans.len() as u128)?.try_into().ok()
}

fn availability_basis(impact: &ServiceImpact) -> Option<&'static str> {
    impact.availability().map(|_| if impact.requests().total() > 0 { "requests" } else { "time" })
}
