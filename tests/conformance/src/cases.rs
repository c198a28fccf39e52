//! Shared by all sets of cases: every case is replayed on its own, once per seed, on all processors.
use std::ops::Range;
use std::path::PathBuf;

use rayon::prelude::*;
use serde::de::DeserializeOwned;
use sim_core::bench::LoopSettings;

use crate::recordings::{self, RecordedLine, RecordingError};
use crate::report::{CaseReport, ClassReport, Difference, Report};

/// Options for a replay of cases.
#[derive(Clone, Debug, Default)]
pub struct CaseOptions {
    /// Seeds for breaking ties at random. Each case is replayed once per seed. Without seeds, ids break ties.
    pub seeds: Option<Range<u64>>,
}

impl CaseOptions {
    fn replays(&self) -> Vec<Option<u64>> {
        match &self.seeds {
            None => vec![None],
            Some(seeds) => seeds.clone().map(Some).collect(),
        }
    }
}

/// A recorded case.
pub(crate) trait RecordedCase: DeserializeOwned {
    /// Number of random orders in which a case is replayed again if facts differ, as recorded facts may have
    /// been stable by luck. A fact that matches in some order was the usual outcome or luck. One that matches
    /// in no order is an error.
    const ORDERS: u64;
    /// Rejects cases that cannot be replayed as intended.
    fn check(&self) -> Result<(), String>;
    /// Identifies the case in reports.
    fn id(&self) -> &str;
    /// The class of the case: reports count cases by class.
    fn class(&self) -> &str;
    /// Replays the case and compares.
    fn compare(&self, settings: LoopSettings) -> Result<Comparison, String>;
}

/// The result of comparing a replay with its case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Comparison {
    /// Number of facts that agree, if the set of cases counts them.
    pub(crate) agreed: usize,
    /// Facts that differ: broken rules.
    pub(crate) differences: Vec<Difference>,
    /// Facts that differ from the recorded runs, but that the real system does not guarantee.
    pub(crate) warnings: Vec<Difference>,
}

/// Replays all cases in these files, and in the `.jsonl` files of these folders.
pub(crate) fn run<C: RecordedCase>(
    paths: &[PathBuf],
    options: &CaseOptions,
) -> Result<Report, RecordingError> {
    let lines = recordings::lines(paths)?;
    let checked = lines.par_iter().map(|line| check::<C>(line, options));
    let mut report = Report::default();
    for (class, checked) in checked.collect::<Result<Vec<_>, _>>()? {
        report.classes.entry(class).or_default().add(checked);
    }
    report.sort();
    Ok(report)
}

/// Replays the case of one line. Returns its class, with this one case in it.
fn check<C: RecordedCase>(
    line: &RecordedLine,
    options: &CaseOptions,
) -> Result<(String, ClassReport), RecordingError> {
    let case: C = line.parse()?;
    case.check().map_err(|error| line.place.problem(&error))?;
    let mut class = ClassReport { cases: 1, ..ClassReport::default() };
    for seed in options.replays() {
        let settings =
            LoopSettings { seed: seed.unwrap_or(0), seeded_ties: seed.is_some(), ..LoopSettings::default() };
        let compared = case.compare(settings).map_err(|error| line.place.problem(&error))?;
        let compared = with_other_orders(&case, compared).map_err(|error| line.place.problem(&error))?;
        let Comparison { agreed, differences, warnings } = compared;
        class.facts += agreed;
        if class.warned.is_empty() {
            class.warned.extend(CaseReport::first_of(case.id(), seed, warnings));
        }
        class.failed.extend(CaseReport::first_of(case.id(), seed, differences));
        if !class.failed.is_empty() {
            // One failing seed is enough.
            break;
        }
    }
    Ok((case.class().to_owned(), class))
}

/// Replays a case in other random orders. Facts that match in one of them only lead to a warning.
fn with_other_orders<C: RecordedCase>(case: &C, compared: Comparison) -> Result<Comparison, String> {
    let Comparison { agreed, mut differences, mut warnings } = compared;
    for seed in 0..C::ORDERS {
        if differences.is_empty() {
            break;
        }
        let settings = LoopSettings { seed, seeded_ties: true, ..LoopSettings::default() };
        let again = case.compare(settings)?.differences;
        let is_missed = |difference: &Difference| again.iter().any(|again| again.what == difference.what);
        let (missed, met): (Vec<_>, Vec<_>) = differences.into_iter().partition(is_missed);
        differences = missed;
        warnings.extend(met);
    }
    Ok(Comparison { agreed, differences, warnings })
}
