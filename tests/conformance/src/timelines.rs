//! Compares recordings of real managers with Raft, dispatcher and agents, as distributions of times.
//!
//! Every recorded run is replayed from its own initial state (heartbeat phases, placement) with many seeds.
//! The same functions derive figures from recorded and from simulated events, so a figure means the same on
//! both sides.
#![allow(clippy::wildcard_enum_match_arm)] // Each figure uses only a few kinds of events.
mod derived;
mod figures;
mod given;
mod history;
mod kind;
mod known;
mod probes;
mod recording;
mod replay;
mod writer;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};

use rayon::prelude::*;

use self::figures::Figures;
pub use self::known::KNOWN_DIFFERENCES;
use self::recording::TimelineRecording;
use crate::distributions::{self, FigureRow, RunGroup};
pub use crate::distributions::{DistributionReport, KnownDifference};
use crate::recordings::RecordingError;

/// Figures that depend on the machine of the recordings, not on a rule of the system: the last of many tasks
/// reaches its agent 10 ms late because all processes shared two busy cores.
const OPERATING_SYSTEM: [&str; 1] = ["assigned_to_agent_max_ms"];

/// Options for the comparison of timelines.
#[derive(Clone, Debug)]
pub struct TimelineOptions {
    /// Seeds with which every recorded run is replayed.
    pub seeds: Range<u64>,
}

impl Default for TimelineOptions {
    /// A hundred seeds. The project's published results use this number.
    fn default() -> Self {
        TimelineOptions { seeds: 0..100 }
    }
}

/// Compares all recordings in files or folders. An unknown action is an error that names it.
///
/// # Errors
/// If a file cannot be read, has no recording, or has one that cannot be replayed.
pub fn run(paths: &[PathBuf], options: &TimelineOptions) -> Result<DistributionReport, RecordingError> {
    let mut by_variant: BTreeMap<(String, String), Vec<TimelineRecording>> = BTreeMap::new();
    for recording in recording::read(paths)? {
        let key = (recording.experiment.clone(), recording.variant.clone());
        by_variant.entry(key).or_default().push(recording);
    }
    let groups: Vec<_> = by_variant.into_iter().collect();
    let compared: Result<Vec<Vec<FigureRow>>, RecordingError> =
        groups.par_iter().map(|(_, recordings)| compare(recordings, options)).collect();
    let mut report = DistributionReport::new(KNOWN_DIFFERENCES);
    for (_, recordings) in &groups {
        let unknown: BTreeSet<&String> = recordings.iter().flat_map(|run| &run.unknown_figures).collect();
        for name in unknown {
            let TimelineRecording { experiment, variant, .. } = &recordings[0];
            report.note(format!("not compared: {experiment}, {variant}: {name}: unknown figure"));
        }
    }
    for (((experiment, variant), recordings), rows) in groups.into_iter().zip(compared?) {
        report.add(format!("{experiment}, {variant}"), recordings.len(), rows);
    }
    Ok(report)
}

fn compare(
    recordings: &[TimelineRecording],
    options: &TimelineOptions,
) -> Result<Vec<FigureRow>, RecordingError> {
    let recorded: Vec<Figures> = recordings.iter().map(figures::recorded).collect();
    let mut rounds: Vec<Vec<Figures>> = Vec::new();
    for seed in options.seeds.clone() {
        // Every run has its own seed: a random value that all runs of a round share would shift its median.
        let runs = recordings.len() as u64;
        let replayed = recordings.iter().zip(0..).map(|(recording, number)| {
            let history = replay::run(recording, seed * runs + number)
                .map_err(|error| recording.place.problem(&error))?;
            Ok(figures::simulated(&history, recording))
        });
        rounds.push(replayed.collect::<Result<_, RecordingError>>()?);
    }
    let all = recorded.iter().chain(rounds.iter().flatten());
    let names: BTreeSet<&String> = all
        .flat_map(|figures| figures.keys())
        .filter(|name| !OPERATING_SYSTEM.contains(&name.as_str()))
        .collect();
    let of = |figures: &[Figures], name: &str| figures.iter().filter_map(|f| f.get(name).cloned()).collect();
    let rows = names.into_iter().filter_map(|name| {
        let simulated: Vec<Vec<_>> = rounds.iter().map(|round| of(round, name)).collect();
        let simulated_runs = simulated.iter().map(Vec::len).sum();
        let group = RunGroup { runs: recordings.len(), simulated_runs, every_run: true };
        distributions::row(name, group, of(&recorded, name), simulated)
    });
    Ok(rows.collect())
}

/// The folder with the project's recordings.
#[must_use]
pub fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/timelines")
}
