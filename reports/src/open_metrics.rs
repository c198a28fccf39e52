//! All metrics in the text format of OpenMetrics, with virtual times: Prometheus can import them.
//!
//! Durations are in seconds, as is usual there. A sampled metric has a sample for every change.
use std::io::{self, Write};

use sim_core::Recording;
use sim_core::internal::decimal;
use sim_core::kernel::SimTime;
use sim_core::metrics::{Label, METRICS, Measurement};

use crate::text::written;

/// All metrics in the text format of OpenMetrics. Times count from the beginning of the run.
#[must_use]
pub fn open_metrics(recording: &Recording) -> String {
    written(|out| write_open_metrics(recording, out))
}

/// Writes the text of [`open_metrics`] piece by piece, which saves memory after a long run.
///
/// # Errors
/// If writing to `out` fails.
pub fn write_open_metrics(recording: &Recording, out: &mut dyn Write) -> io::Result<()> {
    for (index, kind) in METRICS.iter().enumerate() {
        let measurements = recording.measurements.iter().filter(|measurement| measurement.metric == index);
        let measurements: Vec<&Measurement> = measurements.collect();
        if measurements.is_empty() {
            continue;
        }
        let counter_name = kind.name.strip_suffix("_total");
        let family = match (counter_name, kind.name.strip_suffix("_ns")) {
            (Some(name), _) => format!("swarm_sim_{name}"),
            (None, Some(name)) => format!("swarm_sim_{name}_seconds"),
            (None, None) => format!("swarm_sim_{}", kind.name),
        };
        let (kind_name, suffix) = if counter_name.is_some() { ("counter", "_total") } else { ("gauge", "") };
        writeln!(out, "# TYPE {family} {kind_name}")?;
        if kind.is_time() {
            writeln!(out, "# UNIT {family} seconds")?;
        }
        writeln!(out, "# HELP {family} {}", kind.meaning)?;
        for measurement in measurements {
            let labels = labels(measurement, recording);
            let mut sample = |time: SimTime, value: u64| {
                let value = if kind.is_time() { decimal(value, 9) } else { value.to_string() };
                writeln!(out, "{family}{suffix}{labels} {value} {}", decimal(time.as_nanos(), 9))
            };
            measurement.history.iter().try_for_each(|(time, value)| sample(*time, *value))?;
            if let Some(value) = measurement.value.filter(|_| measurement.history.is_empty()) {
                sample(recording.ended, value)?;
            }
        }
    }
    writeln!(out, "# EOF")
}

fn labels(measurement: &Measurement, recording: &Recording) -> String {
    let names = recording.census.names();
    let label = |label: &Label| {
        let (key, value) = match label {
            Label::Service(id) => ("service", recording.census.unique_service_name(*id)),
            Label::Node(id) => ("node", recording.census.node_name(*id)),
            Label::Host(id) => ("host", names.host(*id).to_owned()),
            Label::Fault(id) => ("fact", id.0.to_string()),
            Label::Traffic(id) => ("traffic", names.traffic(*id).to_owned()),
            Label::Cause(cause) => ("cause", cause.name().to_owned()),
        };
        let value = value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        format!("{key}=\"{value}\"")
    };
    let labels: Vec<String> = measurement.labels.iter().map(label).collect();
    if labels.is_empty() { String::new() } else { format!("{{{}}}", labels.join(",")) }
}
