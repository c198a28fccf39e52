//! What stands beside the verdict of a run, and whether that fails the run.

use crate::analysis::controllers::{ControllerDefect, ControllerLog};
use crate::analysis::lasting::LastingHarm;
use crate::analysis::untested::Untested;

/// What fails a run besides its expectations and invariants. A test has both gates, and exploring has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Gates {
    /// An input without effect, or a pass without evidence.
    pub untested: bool,
    /// Lasting harm that no expectation names.
    pub harm: bool,
}

/// The notes of a run.
#[derive(Clone, Debug, Default)]
pub struct VerdictNotes {
    /// What was not tested, in the order of the lines.
    pub untested: Vec<Untested>,
    /// The lasting harm that no expectation names.
    pub unexpected: Vec<LastingHarm>,
    /// Which of the two lists fail the run.
    pub gates: Gates,
    /// True if the run is no test although it has expectations, because the command line has moved its end. It cannot pass.
    pub is_exploration: bool,
    /// What the controllers have done.
    pub controllers: Vec<ControllerLog>,
}

impl VerdictNotes {
    /// The notes of a run that is no scenario's.
    pub(crate) fn none() -> &'static Self {
        static NONE: VerdictNotes = VerdictNotes {
            untested: Vec::new(),
            unexpected: Vec::new(),
            gates: Gates { untested: false, harm: false },
            is_exploration: false,
            controllers: Vec::new(),
        };
        &NONE
    }

    /// Why a controller could not be tested, if one could not.
    #[must_use]
    pub fn controller_defect(&self) -> Option<&ControllerDefect> {
        self.controllers.iter().find_map(|log| log.defect.as_ref())
    }

    /// True if the run fails because of them.
    #[must_use]
    pub fn fails(&self) -> bool {
        self.gates.untested && !self.untested.is_empty() || self.gates.harm && !self.unexpected.is_empty()
    }
}
