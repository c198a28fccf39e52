//! Names of earlier versions, kept at their old paths so that existing programs still compile.
//!
//! Each module here has the old names of the module with the same name, which re-exports them.
use reports::Text;
use sim_core::model::ExplainRequest;

use crate::{Cluster, NoSuchTask, Scenario};

/// Old names in the crate root.
pub mod root {
    /// The old name of [`CommandOutcome`](crate::CommandOutcome).
    #[deprecated(note = "renamed to CommandOutcome")]
    pub type Outcome = crate::CommandOutcome;

    /// The old name of [`ExpectationSubject`](crate::ExpectationSubject).
    #[deprecated(note = "renamed to ExpectationSubject")]
    pub type Subject = crate::ExpectationSubject;

    /// The old name of [`ManagerCondition`](crate::ManagerCondition).
    #[deprecated(note = "renamed to ManagerCondition")]
    pub type ManagerStatus = crate::ManagerCondition;
}

/// Old names in the module `runner`.
pub mod runner {
    pub use crate::runner::{NoRunObserver as NoSpectator, RunObserver as Spectator};

    /// The old name of [`RunOutcome`](crate::runner::RunOutcome).
    #[deprecated(note = "renamed to RunOutcome")]
    pub type Outcome = crate::runner::RunOutcome;
}

impl Scenario {
    /// The old name of [`Scenario::explain_request`].
    ///
    /// # Errors
    /// As for [`Scenario::explain_request`].
    #[deprecated(note = "renamed to explain_request")]
    pub fn explain_wish(&self, task: &str) -> Result<ExplainRequest, NoSuchTask> {
        self.explain_request(task)
    }
}

impl Cluster {
    /// Like [`Cluster::try_why`], but the error for an unknown name is returned as if it were the answer.
    #[deprecated(note = "use try_why, for which an unknown name is an error")]
    #[must_use]
    pub fn why(&self, name: &str) -> Text {
        self.try_why(name).unwrap_or_else(|error| {
            let mut text = Text::new();
            text.plain(error);
            text
        })
    }
}
