//! Errors of commands.
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

use scenarios::ScenarioErrors;
use scenarios::limits::Exceeded;

/// Errors of commands.
#[derive(Debug)]
pub(crate) enum CliError {
    /// Errors in scenario files.
    Scenarios(Vec<ScenarioErrors>),
    /// A file that cannot be read or written.
    File {
        /// The file.
        path: PathBuf,
        /// The attempted action: `read`, `write`.
        action: &'static str,
        /// The cause.
        error: io::Error,
    },
    /// Invalid arguments.
    Refused {
        /// The problem.
        problem: String,
        /// How to fix it.
        help: String,
    },
    /// An assertion in the simulator failed.
    Bug {
        /// How to reproduce it.
        run: String,
    },
}

/// Does work that simulates. A failed assertion becomes an error, which asks for a report with these inputs.
pub(crate) fn catch_bug<R>(inputs: &str, work: impl FnOnce() -> R) -> Result<R, CliError> {
    let bug = |_| CliError::Bug { run: format!("please report this with {inputs}") };
    catch_unwind(AssertUnwindSafe(work)).map_err(bug)
}

impl From<Exceeded> for CliError {
    fn from(exceeded: Exceeded) -> Self {
        CliError::refused(exceeded.to_string(), exceeded.help())
    }
}

impl From<ScenarioErrors> for CliError {
    fn from(errors: ScenarioErrors) -> Self {
        CliError::Scenarios(vec![errors])
    }
}

impl CliError {
    pub(crate) fn file(path: &Path, action: &'static str, error: io::Error) -> Self {
        CliError::File { path: path.to_owned(), action, error }
    }

    pub(crate) fn refused(problem: impl Into<String>, help: impl Into<String>) -> Self {
        CliError::Refused { problem: problem.into(), help: help.into() }
    }

    /// A write to standard output failed.
    pub(crate) fn stdout(error: io::Error) -> Self {
        CliError::file(Path::new("standard output"), "write", error)
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            CliError::Scenarios(_) | CliError::File { .. } | CliError::Refused { .. } => 2,
            CliError::Bug { .. } => 1,
        }
    }
}
