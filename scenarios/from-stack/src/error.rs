//! The error of plans, audits and dumps.
use std::fmt;

use scenarios::ScenarioErrors;
use stacks::StackError;

/// Why there is no plan.
#[derive(Debug)]
pub enum PlanError {
    /// Docker refuses a file.
    Stack(StackError),
    /// The dump does not make a cluster.
    Cluster(ScenarioErrors),
    /// Anything else.
    Refused {
        /// What is wrong.
        problem: String,
        /// How to fix it.
        help: String,
    },
}

impl PlanError {
    pub fn refused(problem: impl Into<String>, help: impl Into<String>) -> Self {
        PlanError::Refused { problem: problem.into(), help: help.into() }
    }
}

impl fmt::Display for PlanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PlanError::Stack(error) => error.fmt(f),
            PlanError::Cluster(errors) => errors.fmt(f),
            PlanError::Refused { problem, .. } => f.write_str(problem),
        }
    }
}

impl std::error::Error for PlanError {}

impl From<StackError> for PlanError {
    fn from(error: StackError) -> Self {
        PlanError::Stack(error)
    }
}
