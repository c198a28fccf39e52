//! Advice: changes that may remove an obstacle or prevent failed requests, each simulated before it is given.
//!
//! [`RULES`] is the one list. A [`Rule`] edits a [`Draft`] as its author would edit the files, and describes the edit as
//! a [`Change`]. `safety.rs` withholds a rule whose [`DataRisk`] the profile of the service does not rule out.
//!
//! `repairs.rs` is the table from an obstacle to its rules, which `setbacks.rs` tries for `run`. Against lost requests,
//! [`search()`] chooses from the list. Plans and audits use the same algorithm with trials of their own.
//! `fix.rs` turns what a trial has changed into edits of the user's files.
pub mod causes;
mod change;
mod draft;
pub mod evidence;
mod fix;
pub mod remedies;
pub mod repairs;
pub mod rules;
pub mod safety;
pub mod search;
pub mod setbacks;
mod trial;

pub use self::change::{Change, ServiceOption, Setting, SettingValue};
pub use self::draft::Draft;
pub use self::rules::{RULES, Rule, Symptom};
pub use self::safety::DataRisk;
pub use self::trial::{Trial, search};
