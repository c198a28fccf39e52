//! Replays the recordings of Traefik, and counts their results by the way in which they are compared.
use std::ops::Range;

use rayon::prelude::*;
use serde_json::Value;

use super::changes::{self, ChangeRun};
use super::labels::{self, LabelCase};
use crate::cases::Comparison;
use crate::recordings::{RecordedLine, RecordingError};
use crate::report::{CaseReport, ClassReport, Report};

/// True if a line is a recording of Traefik.
pub(super) fn is_recording(line: &Value) -> bool {
    changes::is_run(line) || labels::is_case(line)
}

/// Compares each line with each seed.
pub(super) fn compare(lines: &[&RecordedLine], seeds: &Range<u64>) -> Result<Report, RecordingError> {
    let compared: Vec<_> = lines.par_iter().map(|line| compare_line(line, seeds)).collect();
    let mut report = Report::default();
    for classes in compared {
        for (name, class) in classes? {
            report.classes.entry(name).or_default().add(class);
        }
    }
    report.sort();
    Ok(report)
}

fn compare_line(
    line: &RecordedLine,
    seeds: &Range<u64>,
) -> Result<Vec<(String, ClassReport)>, RecordingError> {
    let at_line = |problem: String| line.place.problem(&problem);
    let mut classes = Vec::new();
    if labels::is_case(&line.parse()?) {
        let case: LabelCase = line.parse()?;
        for seed in seeds.clone() {
            classes.push((
                "labels and networks".to_owned(),
                class(&case.case, seed, case.compare(seed).map_err(at_line)?),
            ));
        }
        return Ok(classes);
    }
    let run: ChangeRun = line.parse()?;
    let id = format!("{} run {}", run.case, run.run);
    for seed in seeds.clone() {
        for (name, comparison) in changes::compare(&run, seed).map_err(at_line)? {
            classes.push((format!("changes: {name}"), class(&format!("{id}, {name}"), seed, comparison)));
        }
    }
    Ok(classes)
}

fn class(id: &str, seed: u64, comparison: Comparison) -> ClassReport {
    let failed = CaseReport::first_of(id, Some(seed), comparison.differences).into_iter().collect();
    ClassReport { cases: 1, facts: comparison.agreed, failed, warned: Vec::new() }
}
