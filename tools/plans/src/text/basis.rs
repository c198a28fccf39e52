//! The last lines: the inputs and the assumptions.
use std::collections::BTreeSet;

use reports::counted;

use crate::report::PlanReport;
use crate::words::{list, plain};

/// What plans for one cluster rest on. Each sentence is there once.
pub(crate) fn sentences(reports: &[&PlanReport]) -> Vec<String> {
    let tried: Vec<&PlanReport> =
        reports.iter().copied().filter(|report| report.plan.basis.runs > 0).collect();
    let mut sentences: Vec<String> = inputs(&tried).into_iter().collect();
    if tried.iter().any(|report| report.plan.basis.assumes_pull) {
        let has_known_images = tried.iter().any(|report| !report.known_images.is_empty());
        let programs = if has_known_images { "unknown programs" } else { "programs" };
        sentences.push(format!("Assumed: a pull takes 5 s, and {programs} listen at once."));
    }
    let mut seen = BTreeSet::new();
    let texts = crate::inputs::shown::merged(reports).into_iter().map(|assumption| assumption.text);
    sentences.extend(texts.filter(|text| seen.insert(text.clone())));
    sentences
}

/// None if nothing was simulated.
fn inputs(reports: &[&PlanReport]) -> Option<String> {
    let bases = || reports.iter().map(|report| &report.plan.basis);
    let first = bases().next()?;
    let cluster = match (&first.cluster, first.age_seconds) {
        (Some(name), Some(age)) => format!("{} ({} old)", plain(name), format_age(age)),
        (Some(name), None) => plain(name),
        (None, _) => {
            let (managers, workers) = (first.nodes.0 as u64, first.nodes.1 as u64);
            let nodes = [counted(managers, "manager"), counted(workers, "worker")];
            format!("{} (assumed; --cluster reads yours)", nodes.join(" and "))
        }
    };
    let mut parts = vec![cluster, counted(bases().map(|basis| basis.runs as u64).sum(), "run")];
    let rates: BTreeSet<u64> = bases().flat_map(|basis| basis.load.iter().copied()).collect();
    if !rates.is_empty() {
        parts.push(format!("{} requests/s", list(&rates.iter().map(u64::to_string).collect::<Vec<_>>())));
    }
    if !first.has_requests {
        parts.push("no requests, because the cluster is large".to_owned());
    }
    Some(format!("Based on {}.", parts.join(", ")))
}

fn format_age(seconds: u64) -> String {
    match seconds {
        0..120 => "less than 2 minutes".to_owned(),
        120..7_200 => format!("{} minutes", seconds / 60),
        7_200..172_800 => format!("{} hours", seconds / 3_600),
        172_800..63_072_000 => format!("{} days", seconds / 86_400),
        _ => format!("{} years", seconds / 31_536_000),
    }
}
