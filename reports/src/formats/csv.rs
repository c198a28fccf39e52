//! All metrics as one long table: one line per value, with its time.
//!
//! A sampled metric has a line for every change, any other metric one line at the end of the run. Each label has its
//! own column, empty if a metric does not have it, so that a spreadsheet can filter by it. A fault has two columns, as
//! in JSON: its description, and the id of its fact, which distinguishes equal faults.
use std::io::{self, Write};

use sim_core::Recording;
use sim_core::metrics::{Label, Measurement};

use crate::wording::text::written;

/// The table with a header line.
#[must_use]
pub fn metrics_csv(recording: &Recording) -> String {
    written(|out| write_metrics_csv(recording, out))
}

/// Writes the table of [`metrics_csv`] piece by piece, which saves memory after a long run.
///
/// # Errors
/// If writing to `out` fails.
pub fn write_metrics_csv(recording: &Recording, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "metric,service,node,host,fault,fact,traffic,cause,time_ns,value")?;
    for measurement in &recording.measurements {
        let prefix = prefix(measurement, recording);
        for (time, value) in &measurement.history {
            writeln!(out, "{prefix},{},{value}", time.as_nanos())?;
        }
        if measurement.history.is_empty() {
            let value = measurement.value.map_or_else(String::new, |value| value.to_string());
            writeln!(out, "{prefix},{},{value}", recording.ended.as_nanos())?;
        }
    }
    Ok(())
}

/// The cells of a line before its time: the name of the metric, and its labels.
fn prefix(measurement: &Measurement, recording: &Recording) -> String {
    let [mut service, mut node, mut host, mut fault, mut fact, mut traffic, mut cause] =
        [const { String::new() }; 7];
    for label in &measurement.labels {
        match label {
            Label::Service(id) => service = recording.census.unique_service_name(*id),
            Label::Node(id) => node = recording.census.node_name(*id),
            Label::Host(id) => host = recording.census.names().host(*id).to_owned(),
            Label::Fault(id) => {
                let applied = recording.census.faults().get(*id).expect("labels name faults that struck");
                fault = recording.census.names().fault(&applied.kind);
                fact = id.0.to_string();
            }
            Label::Traffic(id) => traffic = recording.census.names().traffic(*id).to_owned(),
            Label::Cause(failure) => cause = failure.name().to_owned(),
        }
    }
    let cells = [service, node, host, fault, fact, traffic, cause].map(|cell| csv_cell(&cell));
    format!("{},{}", measurement.kind().name, cells.join(","))
}

/// A text as a CSV cell, quoted as in RFC 4180 where necessary.
///
/// Against CSV injection, text that a spreadsheet would evaluate as a formula gets a leading `'`. Numbers such as `-1.5`
/// stay as they are.
#[must_use]
pub fn csv_cell(text: &str) -> String {
    let is_number = text.parse::<f64>().is_ok_and(f64::is_finite);
    let is_formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']) && !is_number;
    let text = if is_formula { format!("'{text}") } else { text.to_owned() };
    if text.contains([',', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_never_formulas_and_numbers_stay_numbers() {
        let cells = ["web", "a,\"b\"", "=1+1", "@sum", "-2+3", "-inf", "\r=1", "-1.5", "+2"].map(csv_cell);
        assert_eq!(
            cells,
            ["web", "\"a,\"\"b\"\"\"", "'=1+1", "'@sum", "'-2+3", "'-inf", "\"'\r=1\"", "-1.5", "+2"]
        );
    }
}
