//! Writes the metrics of the engine: those with a history at every step, and the results of the whole run at its end.
use std::io;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::metrics::{Label, METRICS, Measurement, keys};
use sim_core::model::{Fact, TaskState};

use super::writer::{Family, Writer};
use crate::formats::data_tables::schema::Cell;

/// The times at which counters rose by one, by metric and label.
type Increments = SortedMap<(&'static str, Option<Label>), Vec<SimTime>>;

/// Writes all metrics that the tables have not provided.
pub(super) fn write_remaining(recording: &Recording, writer: &mut Writer<'_>) -> io::Result<()> {
    let periods = recording.series().into_iter().flat_map(|series| series.periods());
    let step_ends: Vec<SimTime> = periods.map(|period| period.end).collect();
    let mut increments = increments(recording);
    for (index, kind) in METRICS.iter().enumerate() {
        if writer.has_written(kind.name) {
            continue;
        }
        let family = Family::new(kind.name, kind.meaning);
        for measurement in recording.measurements.iter().filter(|measurement| measurement.metric == index) {
            let labels: Vec<_> = measurement.labels.iter().map(|label| named(*label, recording)).collect();
            let times =
                increments.remove(&(kind.name, measurement.labels.first().copied())).unwrap_or_default();
            // Times that do not add up to the total are incomplete, as in a recording without facts.
            let is_timed =
                family.is_counter() && !step_ends.is_empty() && measurement.value == Some(times.len() as u64);
            let values = if is_timed {
                counts(times, &step_ends)
            } else {
                values(measurement, recording.ended, &step_ends)
            };
            let samples: Vec<_> =
                values.into_iter().map(|(time, value)| (time, Cell::Integer(value))).collect();
            writer.series(&family, &labels, &samples)?;
        }
    }
    Ok(())
}

/// When tasks were listed as running or failed, and when leaders took over.
fn increments(recording: &Recording) -> Increments {
    let mut increments = Increments::new();
    for times in recording.series().into_iter().flat_map(|series| series.tasks()) {
        let Some(task) = recording.census.task(times.task) else { continue };
        let service = task.service.map(Label::Service);
        increments
            .entry(("task_starts_total", service))
            .or_default()
            .extend(times.reached(TaskState::Running));
        if matches!(task.state, TaskState::Failed | TaskState::Rejected) {
            increments.entry((keys::TASK_FAILURES_LISTED, service)).or_default().extend(times.ended);
        }
    }
    for record in &recording.facts {
        if matches!(record.fact, Fact::Leadership { active: true, .. }) {
            increments.entry(("leader_changes_total", None)).or_default().push(record.time);
        }
    }
    increments
}

/// The value of a counter at the start, and at the end of each step.
fn counts(mut increments: Vec<SimTime>, step_ends: &[SimTime]) -> Vec<(SimTime, u64)> {
    increments.sort_indirect();
    let count = |end: &SimTime| (*end, increments.partition_point(|time| time <= end) as u64);
    [(SimTime::ZERO, 0)].into_iter().chain(step_ends.iter().map(count)).collect()
}

/// The value of a metric at each change and at the end of each step or, without a history, at the end of the run.
fn values(measurement: &Measurement, ended: SimTime, step_ends: &[SimTime]) -> Vec<(SimTime, u64)> {
    let history = &measurement.history;
    if history.is_empty() {
        return measurement.value.iter().map(|value| (ended, *value)).collect();
    }
    let mut values = history.clone();
    for end in step_ends {
        let earlier = &history[..history.partition_point(|(changed, _)| changed <= end)];
        values.extend(earlier.last().map(|(_, value)| (*end, *value)));
    }
    values.sort_indirect_by_key(|(time, _)| *time);
    values
}

fn named(label: Label, recording: &Recording) -> (&'static str, String) {
    let names = recording.census.names();
    match label {
        Label::Service(id) => ("service", recording.census.unique_service_name(id)),
        Label::Node(id) => ("node", recording.census.node_name(id)),
        Label::Host(id) => ("host", names.host(id).to_owned()),
        Label::Fault(id) => ("fact", id.0.to_string()),
        Label::Traffic(id) => ("traffic", names.traffic(id).to_owned()),
        Label::Cause(cause) => ("cause", cause.name().to_owned()),
    }
}
