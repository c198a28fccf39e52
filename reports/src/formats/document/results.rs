//! The content of the blocks that only runs and sweeps have.
use std::ops::Range;

use sim_core::kernel::SimTime;

use crate::wording::display::Finding;
use crate::wording::obstacles::Segment;
use crate::wording::text::Tone;

/// Whether a run or a sweep has met its expectations.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// Good, bad, or plain if there is nothing to judge.
    pub tone: Tone,
    /// The word that begins it, such as `passed`. A sweep has only a sentence.
    pub word: Option<String>,
    /// The rest of the sentence.
    pub text: String,
    /// What a reader must know even if all has passed, such as lost data.
    pub remarks: Vec<(Tone, String)>,
}

/// An expectation with its result.
#[derive(Clone, Debug)]
pub struct Check {
    /// The result as a word, with its tone.
    pub(crate) result: (Tone, String),
    pub(crate) expected: String,
    /// What was observed. May be empty.
    pub(crate) seen: String,
    /// Where it is written, if it has failed.
    pub(crate) failed_at: Option<String>,
    /// The explanation of its author.
    pub(crate) because: Option<String>,
}

/// A finding of a run, with its time and its recoveries.
#[derive(Clone, Debug)]
pub struct Incident {
    pub(crate) period: Range<SimTime>,
    /// Its start in words.
    pub(crate) began: String,
    /// Its cause and its cost, each as a cell of a table.
    pub(crate) cause: String,
    pub(crate) cost: String,
    pub(crate) finding: Finding,
    /// The recoveries that a page shows with it.
    pub(crate) recoveries: Vec<RecoveryEntry>,
    /// True if it is among the worst, which a page shows in full.
    pub(crate) is_major: bool,
}

/// A recovery in words.
#[derive(Clone, Debug)]
pub struct RecoveryEntry {
    pub(crate) service: String,
    pub(crate) period: Range<SimTime>,
    /// `web healed in 15.9 s`
    pub(crate) heading: String,
    /// A sentence about the fault or command before it, for a page on which no incident names that.
    pub(crate) cause: Option<String>,
    pub(crate) breakdown: Vec<Segment>,
}

impl RecoveryEntry {
    /// `web healed in 15.9 s: 10.5 s until the loss was noticed, 5.0 s restart delay, 0.4 s start`
    pub(crate) fn sentence(&self) -> String {
        let parts: Vec<&str> = self.breakdown.iter().map(|segment| segment.words.as_str()).collect();
        format!("{}: {}", self.heading, parts.join(", "))
    }
}

/// A figure with its name.
#[derive(Clone, Debug)]
pub struct Figure {
    /// What is measured: `availability`.
    pub(crate) label: String,
    /// The service or site. None for a figure of the whole run.
    pub(crate) subject: Option<String>,
    /// The figure and its tone.
    pub(crate) value: (Tone, String),
}
