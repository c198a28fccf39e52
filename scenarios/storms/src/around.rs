//! Searches for the fewest faults and commands that break a scenario.
//!
//! A case is the scenario with some more steps. Each run offers the moments at which a further step is aimed, and the run
//! without steps also offers crash points. Their cases start from forks. Every finding is run from its text, so its file shows it.
mod aimed;
mod base;
mod case;
mod changes;
mod crash_points;
mod exercise;
mod forks;
mod interrupts;
mod kinds;
mod moments;
mod observer;
mod own_run;
mod search;
mod step;
mod survival;
mod tally;
mod untested;
mod window;

pub use self::aimed::{CONTROLLER_RUNS, ControllerReport, search_controllers};
pub use self::base::{Base, Parse, Properties};
pub use self::case::{Case, ControllerOutcome, Outcome};
pub use self::changes::Changes;
pub use self::crash_points::{CrashPoints, PointCoverage, Share};
pub use self::exercise::{Ending, Exercise, PlannedStep, StepObserver, Target, expectation_lines};
pub use self::forks::{CaseFork, Forks};
pub use self::interrupts::RECOVERY_TICKS;
pub use self::kinds::{CommandKind, FaultKind, StepKind, host_fault};
pub use self::moments::{Aim, Moment, Moments};
pub use self::search::{Found, Level, Report, coverage, noun, search, simpler};
pub use self::step::{Bounds, Step, exact_seconds};
pub use self::survival::{JITTER, Need, STEADY_TIME, Survival};
pub use self::tally::{Exercised, Tally};
pub use self::untested::{is_vacuous, untested};
pub use self::window::Window;
