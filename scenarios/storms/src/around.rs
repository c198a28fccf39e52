//! Searches for the fewest faults and commands that break a scenario.
//!
//! A case is the scenario with some more steps. It is always run from its text, so the file of a failure shows that failure.
//! Each run offers the moments at which a further step is aimed.
mod base;
mod kinds;
mod moments;
mod observer;
mod own_run;
mod search;
mod step;
mod survival;

pub use self::base::{Base, Case, Outcome, Parse, Properties};
pub use self::kinds::{CommandKind, FaultKind, host_fault};
pub use self::moments::{Aim, Moment, Moments};
pub use self::search::{Found, Level, Report, coverage, noun, search, simpler};
pub use self::step::{Bounds, Step};
pub use self::survival::{Need, Survival};
