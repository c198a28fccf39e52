//! What stands beside the verdict of a run, and whether that fails the run.

use crate::analysis::controllers::{ControllerDefect, ControllerLog};
use crate::analysis::lasting::LastingHarm;
use crate::analysis::untested::Untested;

/// The notes of a run.
#[derive(Clone, Debug, Default)]
pub struct VerdictNotes {
    /// What was not tested, in the order of the lines.
    pub untested: Vec<Untested>,
    /// True if anything untested fails the run.
    pub is_strict: bool,
    /// The lasting harm that no expectation names.
    pub unexpected: Vec<LastingHarm>,
    /// True if such harm fails the run.
    pub fails_on_harm: bool,
    /// What the controllers have done.
    pub controllers: Vec<ControllerLog>,
}

impl VerdictNotes {
    /// The notes of a run that is no scenario's.
    pub(crate) fn none() -> &'static Self {
        static NONE: VerdictNotes = VerdictNotes {
            untested: Vec::new(),
            is_strict: false,
            unexpected: Vec::new(),
            fails_on_harm: false,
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
        self.is_strict && !self.untested.is_empty() || self.fails_on_harm && !self.unexpected.is_empty()
    }
}
