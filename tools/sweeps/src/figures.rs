//! What is measured in a run.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::runner::RunOutcome;
use sim_core::metrics::{Label, Measurement};

/// Figures by name, such as `requests_failed_total{traffic=users}`. Times are in seconds.
pub type Figures = BTreeMap<String, f64>;

/// The figures of a run. Values that differ only in their fault, node or cause are added, and of times the longest counts.
/// If the run ended before one of these times was over, the figure is left out. `unhealed_total` counts the faults from which
/// a service had not recovered by then.
pub(crate) fn figures(outcome: &RunOutcome) -> Figures {
    let mut figures = Figures::new();
    let mut endless = BTreeSet::new();
    for measurement in &outcome.recording.measurements {
        let is_time = measurement.kind().is_time();
        let name = name(measurement, outcome);
        // Each service has lost some time, or none.
        let unhealed = |of: &str| name.strip_prefix(of).map(|service| format!("unhealed_total{service}"));
        if let Some(unhealed) = unhealed("replica_time_lost_seconds") {
            figures.entry(unhealed).or_insert(0.0);
        } else if let Some(unhealed) =
            unhealed("time_to_heal_seconds").filter(|_| measurement.value.is_none())
        {
            *figures.entry(unhealed).or_insert(0.0) += 1.0;
        }
        let Some(value) = measurement.value else {
            if is_time {
                endless.insert(name);
            }
            continue;
        };
        #[expect(clippy::cast_precision_loss, reason = "figures are far below 2^53 in their units")]
        let value = if is_time { value as f64 / 1e9 } else { value as f64 };
        let known = figures.entry(name).or_insert(0.0);
        *known = if is_time { known.max(value) } else { *known + value };
    }
    figures.retain(|name, _| !endless.contains(name));
    figures
}

fn name(measurement: &Measurement, outcome: &RunOutcome) -> String {
    let objects = &outcome.recording.census;
    let label = |label: &Label| match label {
        Label::Service(service) => Some(format!("service={}", objects.service_name(*service))),
        Label::Traffic(traffic) => Some(format!("traffic={}", objects.names().traffic(*traffic))),
        // These differ from run to run.
        Label::Node(_) | Label::Host(_) | Label::Fault(_) | Label::Cause(_) => None,
    };
    let labels: Vec<String> = measurement.labels.iter().filter_map(label).collect();
    let name = measurement.kind().name;
    let name = name.strip_suffix("_ns").map_or(name.to_owned(), |name| format!("{name}_seconds"));
    if labels.is_empty() { name } else { format!("{name}{{{}}}", labels.join(",")) }
}
