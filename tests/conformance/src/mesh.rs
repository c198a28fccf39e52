//! Compares requests through the routing mesh of real engines with simulated ones: how many are lost, how, and when.
//!
//! A recorded run is one sample, since the order of slots and the phases of gossip are random. It agrees if the replay
//! with at least one seed matches it in every respect. `data/mesh/README.md` states the tolerances.
mod compare;
mod recording;
mod replay;
mod scenario;

use std::fmt::Write as _;
use std::ops::{Range, RangeInclusive};
use std::path::{Path, PathBuf};

use rayon::prelude::*;
use reports::Table;

use self::compare::Losses;
use self::recording::MeshRecording;
use crate::recordings::{self, RecordedLine, RecordingError};

/// Options for the comparison of requests.
#[derive(Clone, Debug)]
pub struct MeshOptions {
    /// Seeds with which each run is replayed. Default: 40.
    pub seeds: Range<u64>,
}

impl Default for MeshOptions {
    fn default() -> Self {
        MeshOptions { seeds: 0..40 }
    }
}

/// The result of one recorded run.
#[derive(Clone, Debug)]
pub struct RunReport {
    /// Experiment and variant: `05-power-loss worker`.
    pub variant: String,
    /// The number of the run within its variant.
    pub run: u32,
    /// Requests that the real engines lost.
    pub lost: u64,
    /// Requests that they answered late.
    pub late: u64,
    /// The least and the most lost requests of all seeds. `None` if there was no replay.
    pub simulated_lost: Option<RangeInclusive<u64>>,
    /// The least and the most late requests of all seeds. `None` if there was no replay.
    pub simulated_late: Option<RangeInclusive<u64>>,
    /// The number of seeds that match the recording.
    pub matching_seeds: u64,
    /// The differences of the closest seed. Empty if the run agrees.
    pub differences: Vec<String>,
}

/// The results of all runs.
#[derive(Clone, Debug)]
pub struct MeshReport {
    /// In the order of the recordings.
    pub runs: Vec<RunReport>,
}

/// Replays and compares all recordings in files or folders.
///
/// # Errors
/// If a file cannot be read or has no recording, or if a line has a key, step or command that cannot be replayed.
pub fn run(paths: &[PathBuf], options: &MeshOptions) -> Result<MeshReport, RecordingError> {
    let lines = recordings::lines(paths)?;
    let runs: Vec<_> = lines.par_iter().map(|line| compare_run(line, options)).collect();
    Ok(MeshReport { runs: runs.into_iter().collect::<Result<_, _>>()? })
}

fn compare_run(line: &RecordedLine, options: &MeshOptions) -> Result<RunReport, RecordingError> {
    let recording: MeshRecording = line.parse()?;
    recording.check().map_err(|problem| line.place.problem(&problem))?;
    let scenario = scenario::of(&recording).map_err(|problem| line.place.problem(&problem))?;
    let recorded: Vec<Losses> =
        recording.traffic.iter().map(|source| Losses::recorded(&recording, source)).collect();
    let mut report = RunReport {
        variant: format!("{} {}", recording.experiment, recording.variant),
        run: recording.run,
        lost: recorded.iter().map(Losses::lost).sum(),
        late: recorded.iter().map(Losses::late).sum(),
        simulated_lost: None,
        simulated_late: None,
        matching_seeds: 0,
        differences: recording.contradictions(),
    };
    if !report.differences.is_empty() {
        return Ok(report);
    }
    let mut closest: Option<Vec<String>> = None;
    for seed in options.seeds.clone() {
        let Some(replay) = replay::run(&scenario, &recording, seed) else { break };
        if let Some(failed) = replay.failed_command {
            return Err(line.place.problem(&format!("a command fails in the simulation: {failed}")));
        }
        widen(&mut report.simulated_lost, replay.sources.iter().map(Losses::lost).sum());
        widen(&mut report.simulated_late, replay.sources.iter().map(Losses::late).sum());
        let pairs = recorded.iter().zip(&replay.sources).zip(&recording.traffic);
        let differences: Vec<String> = pairs
            .flat_map(|((recorded, simulated), source)| {
                compare::differences(recorded, simulated, source, &recording)
            })
            .collect();
        report.matching_seeds += u64::from(differences.is_empty());
        if closest.as_ref().is_none_or(|closest| differences.len() < closest.len()) {
            closest = Some(differences);
        }
    }
    report.differences = closest.unwrap_or_else(|| vec!["no seed places the tasks as recorded".to_owned()]);
    Ok(report)
}

fn widen(range: &mut Option<RangeInclusive<u64>>, value: u64) {
    let (least, most) = range.take().map_or((value, value), RangeInclusive::into_inner);
    *range = Some(least.min(value)..=most.max(value));
}

impl RunReport {
    /// True if at least one seed matches the recording.
    #[must_use]
    pub fn agrees(&self) -> bool {
        self.differences.is_empty()
    }
}

impl MeshReport {
    /// True if there are runs and all of them agree.
    #[must_use]
    pub fn passed(&self) -> bool {
        !self.runs.is_empty() && self.runs.iter().all(RunReport::agrees)
    }

    /// A row per run, the differences of those that do not agree, and the totals.
    #[must_use]
    pub fn text(&self) -> String {
        let header =
            ["variant", "run", "lost", "simulated", "late", "simulated", "matching seeds", "verdict"];
        let mut table = Table::with_header(header).align_right(1..7);
        for run in &self.runs {
            table.row([
                run.variant.clone(),
                run.run.to_string(),
                run.lost.to_string(),
                range_text(run.simulated_lost.as_ref()),
                run.late.to_string(),
                range_text(run.simulated_late.as_ref()),
                run.matching_seeds.to_string(),
                if run.agrees() { "agrees" } else { "differs" }.to_owned(),
            ]);
        }
        let mut text = table.to_string();
        let differing: Vec<&RunReport> = self.runs.iter().filter(|run| !run.agrees()).collect();
        for run in &differing {
            let _ = writeln!(text, "\n{}, run {}:\n  {}", run.variant, run.run, run.differences.join("\n  "));
        }
        let (variants, runs) = (count_variants(self.runs.iter()), self.runs.len());
        let agreeing_variants = variants - count_variants(differing.iter().copied());
        let agreeing_runs = runs - differing.len();
        let _ = writeln!(
            text,
            "\n{agreeing_variants} of {variants} variants agree ({agreeing_runs} of {runs} runs)"
        );
        text
    }
}

fn count_variants<'a>(runs: impl Iterator<Item = &'a RunReport>) -> usize {
    runs.map(|run| &run.variant).collect::<std::collections::BTreeSet<_>>().len()
}

fn range_text(range: Option<&RangeInclusive<u64>>) -> String {
    match range {
        None => "-".to_owned(),
        Some(range) if range.start() == range.end() => range.start().to_string(),
        Some(range) => format!("{} to {}", range.start(), range.end()),
    }
}

/// The folder with the project's recordings.
#[must_use]
pub fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/mesh")
}
