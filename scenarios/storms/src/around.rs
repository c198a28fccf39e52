//! Searches for the fewest faults and commands that break a scenario.
//!
//! A case is the scenario with some more steps. The run without steps offers the moments for single steps, and crash points. Then a guide
//! adds steps where runs have reached something new. Cases start from forks. Every finding is run from its text, so its file shows it.
mod aimed;
mod base;
mod budget;
mod case;
mod changes;
mod crash_points;
mod effects;
mod exercise;
mod forks;
mod guide;
mod hints;
mod interrupts;
mod kinds;
mod moments;
mod observer;
mod own_run;
mod search;
mod situations;
mod space;
mod states;
mod step;
mod survival;
mod tally;
mod untested;
mod window;

pub use self::aimed::{CONTROLLER_RUNS, ControllerReport, search_controllers};
pub use self::base::{Base, Parse, Properties};
pub use self::budget::Budget;
pub use self::case::{Case, ControllerOutcome, Outcome};
pub use self::changes::Changes;
pub use self::crash_points::{CrashPoints, PointCoverage, Share};
pub use self::exercise::{Ending, Exercise, PlannedStep, StepObserver, Target, expectation_lines};
pub use self::forks::{CaseFork, Forks};
pub use self::guide::{Guide, Moment, Space};
pub use self::interrupts::RECOVERY_TICKS;
pub use self::kinds::{CommandKind, FaultKind, Move, StepKind, host_fault};
pub use self::moments::{Aim, Moments};
pub use self::observer::{CaseObserver, ReferenceObserver};
pub use self::search::{Found, Level, Reference, Report, coverage, noun, search, simpler};
pub use self::situations::{Situation, Situations};
pub use self::step::{Bounds, Step, exact_seconds};
pub use self::survival::{JITTER, Need, STEADY_TIME, Survival};
pub use self::tally::{Exercised, Tally};
pub use self::untested::{is_vacuous, untested};
pub use self::window::Window;
