//! Errors of commands.
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use scenarios::ScenarioErrors;
use scenarios::limits::Exceeded;

/// The exit code after an internal error. Rust uses it for a panic, so `swarm-sim-conform` has the same.
pub(crate) const INTERNAL_ERROR: u8 = 101;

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
        /// What to put into a bug report.
        help: String,
    },
}

/// Does work that simulates. A failed assertion becomes an error, which asks for a report with these inputs.
pub(crate) fn catch_bug<R>(inputs: &str, work: impl FnOnce() -> R) -> Result<R, CliError> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|_| CliError::bug(inputs))
}

/// Runs a whole command. A panic on any thread makes it an internal error, even if the command has caught the panic and
/// gone on: its verdict then lacks a run, or blames the user's input for our defect.
pub(crate) fn fail_on_any_panic<R>(command: impl FnOnce() -> Result<R, CliError>) -> Result<R, CliError> {
    const INPUTS: &str = "the command line and its input";
    static HAS_PANICKED: AtomicBool = AtomicBool::new(false);

    let print_panic = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        HAS_PANICKED.store(true, Ordering::SeqCst);
        print_panic(panic);
    }));
    let result = catch_bug(INPUTS, command)?;
    let is_reported = matches!(result, Err(CliError::Bug { .. }));
    if HAS_PANICKED.load(Ordering::SeqCst) && !is_reported {
        return Err(CliError::bug(INPUTS));
    }
    result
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

    fn bug(inputs: &str) -> Self {
        CliError::Bug { help: format!("please report this with {inputs}") }
    }

    /// A write to standard output failed.
    pub(crate) fn stdout(error: io::Error) -> Self {
        CliError::file(Path::new("standard output"), "write", error)
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            CliError::Scenarios(_) | CliError::File { .. } | CliError::Refused { .. } => 2,
            CliError::Bug { .. } => INTERNAL_ERROR,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_panic_is_an_internal_error() {
        let caught_on_other_thread = fail_on_any_panic(|| {
            assert!(std::thread::spawn(|| panic!("planted")).join().is_err());
            Ok(())
        });
        let reported = fail_on_any_panic(|| catch_bug("a file", || panic!("planted")));
        let uncaught = fail_on_any_panic(|| panic!("planted"));
        for result in [caught_on_other_thread, reported, uncaught] {
            assert_eq!(result.map_err(|failure| failure.exit_code()), Err(101));
        }
    }
}
