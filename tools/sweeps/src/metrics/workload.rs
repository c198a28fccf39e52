//! The figures of utilization and of jobs, as in the summary of `run`. Only scenarios that can have them record time series.
use reports::analysis::workload::{JobTimes, Utilization};
use reports::{Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::runner::RunOutcome;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::command::{ServiceCommand, SpecChange, StackCommand};
use sim_core::model::setup::Stimulus;
use sim_core::model::{DockerCommand, ServiceSpec};

use super::{
    COMPLETIONS_WANTED, JOB_COMPLETION_TIME, JOB_UNFINISHED, JOB_WAIT_MAX, JOB_WAIT_P50, Metrics,
    NODES_IN_USE, RESERVED_CPU, RESERVED_MEMORY, TASKS_PENDING, seconds,
};

/// Adds the figures that a run has.
pub(super) fn measure(outcome: &RunOutcome, metrics: &mut Metrics) {
    let info = ScenarioInfo::default();
    let run = Run::new(&info, &outcome.recording, &outcome.simulation);
    let mut figures = Vec::new();
    if let Some(utilization) = Utilization::of(&run) {
        figures.push((NODES_IN_USE, utilization.nodes_in_use as f64));
        figures.push((RESERVED_CPU, super::stored_ratio(utilization.cpu)));
        figures.push((RESERVED_MEMORY, super::stored_ratio(utilization.memory)));
        figures.push((TASKS_PENDING, utilization.pending_tasks as f64));
    }
    if let Some(jobs) = JobTimes::of(&run) {
        figures.push((COMPLETIONS_WANTED, jobs.completions_wanted as f64));
        figures.push((JOB_UNFINISHED, f64::from(jobs.makespan.is_none())));
        figures.extend(jobs.makespan.map(|time| (JOB_COMPLETION_TIME, seconds(time))));
        if let Some([median, longest]) = jobs.waiting {
            figures.extend([(JOB_WAIT_P50, seconds(median)), (JOB_WAIT_MAX, seconds(longest))]);
        }
    }
    metrics.extend(figures.into_iter().map(|(name, value)| (name.to_owned(), value)));
}

/// The time series that the figures need, if a scenario has reservations or jobs. They are about its end, so one step is enough.
pub(crate) fn series(scenario: &Scenario) -> Option<SeriesOptions> {
    let setup = &scenario.setup;
    let existing = setup.initial.existing.services.iter().map(|service| &service.create.spec);
    let mut initial = setup.initial.services.iter().map(|service| &service.spec).chain(existing);
    let is_in_timeline = setup.timeline.iter().any(|entry| {
        let Stimulus::Commands { commands, .. } = &entry.stimulus else { return false };
        commands.iter().any(|command| adds_workload(&command.command))
    });
    if !is_in_timeline && !initial.any(is_job_or_reserves) {
        return None;
    }
    let step = SimDuration::from_secs(setup.until.since(SimTime::ZERO).as_secs() + 1);
    SeriesOptions::with_step(step, None, setup.hosts.len()).ok().map(SeriesOptions::without_task_table)
}

/// True if a command creates a job, or reserves CPU or memory.
fn adds_workload(command: &DockerCommand) -> bool {
    if let DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) = command
    {
        is_job_or_reserves(&create.spec)
    } else if let DockerCommand::Service(ServiceCommand::Update { changes, .. }) = command {
        changes
            .iter()
            .any(|change| matches!(change, SpecChange::ReserveCpu(_) | SpecChange::ReserveMemory(_)))
    } else if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
        deploy.services.iter().any(|create| is_job_or_reserves(&create.spec))
    } else {
        false
    }
}

fn is_job_or_reserves(spec: &ServiceSpec) -> bool {
    let reservations = spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
    spec.mode.is_job()
        || reservations.is_some_and(|amounts| amounts.nano_cpus > 0 || amounts.memory_bytes > 0)
}
