//! Compares recordings of the gossip between real engines with the simulation, as distributions of times.
//!
//! A run is replayed with gossip peers alone, without managers and tasks. The number of nodes and the actions
//! come from the recording, and so do the start times of processes if they were recorded. Everything else
//! depends on the seed. The same figures are derived from recorded and from simulated runs. The time that a
//! process takes to handle a connection depended on the machine of the recordings, and is an input.
//!
//! The reference is the released engine. A later version keeps the records of failed nodes. It is compared
//! only in experiments in which both versions behave alike.
mod fields;
mod harness;
mod known;
mod recording;
mod replay;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};

pub use self::known::KNOWN_DIFFERENCES;
use self::recording::GossipRecording;
use crate::distributions::{self, Figure, FigureRow, RunGroup};
pub use crate::distributions::{DistributionReport, KnownDifference};
use crate::recordings::RecordingError;

/// Options for the comparison of gossip.
#[derive(Clone, Debug)]
pub struct GossipOptions {
    /// Seeds with which every recorded run is replayed.
    pub seeds: Range<u64>,
    /// Runs with more nodes are skipped.
    pub nodes_max: u32,
}

impl GossipOptions {
    /// All runs, each with fifty seeds.
    #[must_use]
    pub fn all() -> Self {
        GossipOptions { seeds: 0..50, nodes_max: u32::MAX }
    }
}

/// All values of a figure in one run, by its name.
pub(crate) type Figures = BTreeMap<&'static str, Vec<Figure>>;

/// Compares all recordings in files or folders.
///
/// # Errors
/// If a file cannot be read, has no recording, or has one that cannot be replayed.
pub fn run(paths: &[PathBuf], options: &GossipOptions) -> Result<DistributionReport, RecordingError> {
    let mut groups: BTreeMap<(String, u32), Vec<GossipRecording>> = BTreeMap::new();
    let all = recording::read(paths)?;
    let (comparable, other): (Vec<_>, Vec<_>) = all.into_iter().partition(GossipRecording::is_comparable);
    let (small, large): (Vec<_>, Vec<_>) =
        comparable.into_iter().partition(|recording| recording.nodes <= options.nodes_max);
    for recording in small {
        groups.entry((recording.group(), recording.nodes)).or_default().push(recording);
    }
    let mut report = DistributionReport::new(KNOWN_DIFFERENCES);
    for (left_out, reason) in [
        (other.len(), "of the later version, which treats returning nodes differently"),
        (large.len(), "of larger clusters than requested"),
    ] {
        if left_out > 0 {
            report.note(format!("not compared: {left_out} runs {reason}"));
        }
    }
    for ((name, nodes), recordings) in groups {
        let rows = compare(&recordings, options);
        report.add(format!("{name}, {nodes} nodes"), recordings.len(), rows);
    }
    Ok(report)
}

fn compare(recordings: &[GossipRecording], options: &GossipOptions) -> Vec<FigureRow> {
    let mut rounds: Vec<Vec<Figures>> = Vec::new();
    for seed in options.seeds.clone() {
        let runs = recordings.len() as u64;
        let replayed = recordings.iter().zip(0..).map(|(run, number)| replay::run(run, seed * runs + number));
        rounds.push(replayed.collect());
    }
    let recorded = || recordings.iter().map(|recording| &recording.figures);
    let names: BTreeSet<&'static str> =
        recorded().chain(rounds.iter().flatten()).flat_map(|figures| figures.keys().copied()).collect();
    let of = |runs: &mut dyn Iterator<Item = &Figures>, name: &str| -> Vec<Figure> {
        runs.filter_map(|figures| figures.get(name)).flatten().cloned().collect()
    };
    let row = |name: &'static str| {
        let simulated_runs = rounds.iter().flatten().filter(|figures| figures.contains_key(name)).count();
        let recorded = of(&mut recorded(), name);
        let simulated = rounds.iter().map(|round| of(&mut round.iter(), name)).collect();
        // The number of node pairs that lose each other varies between runs, and is a figure of its own.
        let group = RunGroup { runs: recordings.len(), simulated_runs, every_run: false };
        distributions::row(name, group, recorded, simulated)
    };
    names.into_iter().filter_map(row).collect()
}

/// The folder with the project's recordings.
#[must_use]
pub fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/gossip")
}
