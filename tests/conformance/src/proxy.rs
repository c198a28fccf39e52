//! Compares the recordings of a real proxy and of real stacks with the simulation. `data/proxy/README.md` describes them.
//!
//! There are several kinds of recordings, which are told apart by their content.
mod changes;
mod labels;
mod scenario;
mod stacks;
mod traefik;

use std::ops::Range;
use std::path::{Path, PathBuf};

use rayon::prelude::*;
use serde_json::Value;

pub use self::stacks::{StackRun, StepVerdict};
use crate::recordings::{self, RecordedLine, RecordingError};
use crate::report::Report;

/// The results of all recordings.
#[derive(Clone, Debug, Default)]
pub struct ProxyReport {
    /// The runs of commands on a single engine, and the dumps.
    pub stacks: Vec<StackRun>,
    /// The runs and cases with Traefik.
    pub traefik: Report,
}

/// Replays and compares all recordings in files or folders.
///
/// # Errors
/// If a file cannot be read or has no recording, or if a line is not a recording of this set.
pub fn run(paths: &[PathBuf]) -> Result<ProxyReport, RecordingError> {
    run_with_seeds(paths, &(0..1))
}

/// Replays and compares all recordings in files or folders, with `seeds` for the recordings of Traefik.
///
/// # Errors
/// As [`run`].
pub fn run_with_seeds(paths: &[PathBuf], seeds: &Range<u64>) -> Result<ProxyReport, RecordingError> {
    let (dumps, files) = stacks::compare_dumps(paths)?;
    let lines = recordings::lines(&files)?;
    let (mut of_stacks, mut of_traefik): (Vec<&RecordedLine>, _) = (Vec::new(), Vec::new());
    for line in &lines {
        let content: Value = line.parse()?;
        if stacks::is_run(&content) {
            of_stacks.push(line);
        } else if traefik::is_recording(&content) {
            of_traefik.push(line);
        } else {
            return Err(line.place.problem(&"this is not a recording of this set"));
        }
    }
    let runs: Vec<_> = of_stacks.into_par_iter().map(stacks::compare_run).collect();
    let stacks = runs.into_iter().chain(dumps.into_iter().map(Ok)).collect::<Result<_, _>>()?;
    Ok(ProxyReport { stacks, traefik: traefik::compare(&of_traefik, seeds)? })
}

impl ProxyReport {
    /// True if there are runs and all of them agree.
    #[must_use]
    pub fn passed(&self) -> bool {
        let traefik_agrees =
            if self.traefik.cases() == 0 { !self.stacks.is_empty() } else { self.traefik.passed() };
        traefik_agrees && self.stacks.iter().all(StackRun::agrees)
    }

    /// A table for each kind of recording, with the differences.
    #[must_use]
    pub fn text(&self) -> String {
        let traefik = (self.traefik.cases() > 0).then(|| self.traefik.to_string());
        let stacks = (!self.stacks.is_empty()).then(|| stacks::text(&self.stacks));
        traefik.into_iter().chain(stacks).collect::<Vec<_>>().join("\n")
    }
}

/// The folder with the project's recordings.
#[must_use]
pub fn data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("data/proxy")
}
