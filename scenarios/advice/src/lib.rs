//! Advice: changes that may remove an obstacle or prevent failed requests, each simulated before it is given.
//!
//! [`RULES`] is the one list. A [`Rule`] edits a [`Draft`] as its author would edit the files, and describes the edit as
//! a [`Change`]. `safety.rs` withholds a rule whose [`DataRisk`] the profile of the service does not rule out.
//!
//! `repairs.rs` is the table from an obstacle to its rules, which `setbacks.rs` tries for `run`. Against lost requests,
//! [`search()`] chooses from the list. Plans and audits use the same algorithm with trials of their own.
//! `fix.rs` turns what a trial has changed into edits of the user's files.
mod causes;
mod change;
mod data_notes;
mod draft;
mod evidence;
mod fix;
mod remedies;
mod repairs;
mod rules;
mod safety;
mod search;
mod setbacks;
mod trial;

pub use self::change::{Change, ServiceOption, Setting, SettingValue};
pub use self::draft::Draft;
pub use self::rules::{RULES, Rule, Symptom};
pub use self::safety::{DataRisk, keeps_data};
pub use self::trial::{Trial, search};

/// What only the program, plans and audits need. It is not a part of the stable API.
#[doc(hidden)]
pub mod internal {
    pub use super::causes::check_causes;
    pub use super::data_notes::{data_notes, is_harm};
    pub use super::evidence::{Evidence, NodeLabel};
    pub use super::remedies::{Runner, remedies};
    pub use super::repairs::{AnomalyProblem, HostProblem, Problem, Repairs, repairs_for};
    pub use super::rules::named;
    pub use super::safety::{Situation, withheld};
    pub use super::search::{Candidate, Experiment, Measurement, Subject, Verdict, confirm, search};
    pub use super::setbacks::{RepairResult, RepairTrial, find_repairs};
}
