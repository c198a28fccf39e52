//! What stands beside the verdict of a run, and whether that fails the run.
use sim_core::Recording;
use sim_core::model::setup::UserData;

use crate::analysis::controllers::{ControllerDefect, ControllerLog};
use crate::analysis::lasting::LastingHarm;
use crate::analysis::untested::Untested;

/// The notes of a run. Its recording keeps them, because the released [`Run`](crate::Run) cannot get another field.
#[derive(Clone, Default)]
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
    /// The notes of a recording. They are empty unless the run was that of a scenario.
    #[must_use]
    pub fn of(recording: &Recording) -> &Self {
        static EMPTY: VerdictNotes = VerdictNotes {
            untested: Vec::new(),
            is_strict: false,
            unexpected: Vec::new(),
            fails_on_harm: false,
            controllers: Vec::new(),
        };
        recording.census.untested.get().unwrap_or(&EMPTY)
    }

    /// Replaces the notes of a recording.
    pub fn store_in(self, recording: &mut Recording) {
        recording.census.untested = UserData::new(self);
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
