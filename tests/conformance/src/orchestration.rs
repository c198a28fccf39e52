//! Compares recordings of the real orchestrators: what happens to services over a timeline of changes.
//!
//! A case contains nodes, the times of a model agent and a timeline, and the facts that were the same in all
//! of several runs. The simulation must reproduce them to the millisecond.
mod agents;
mod case;
mod compare;
mod facts;
mod journal;
mod replay;

use std::path::PathBuf;

use sim_core::bench::LoopSettings;

use self::case::Case;
pub use crate::cases::CaseOptions;
use crate::cases::{self, Comparison};
use crate::recordings::RecordingError;
use crate::report::Report;

/// Replays all cases in these files, and in the `.jsonl` files of these folders.
///
/// # Errors
/// If a file cannot be read or has no case, or if a line is not a valid case.
pub fn run(paths: &[PathBuf], options: &CaseOptions) -> Result<Report, RecordingError> {
    cases::run::<Case>(paths, options)
}

impl cases::RecordedCase for Case {
    /// The number that the recordings require.
    const ORDERS: u64 = 20;

    fn check(&self) -> Result<(), String> {
        self.check()
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn class(&self) -> &str {
        &self.class
    }

    /// The recorded managers did not allocate ports.
    fn compare(&self, settings: LoopSettings) -> Result<Comparison, String> {
        let observed = replay::replay(&self.given, &LoopSettings { without_ports: true, ..settings });
        Ok(compare::compare(self, &observed))
    }
}
