//! Advice: changes that may remove an obstacle or prevent failed requests, each simulated before it is given.
//!
//! [`RULES`] is the one list. A [`Rule`] edits a [`Draft`] as its author would edit the files, and describes the edit as
//! a [`Change`]. `safety.rs` withholds a rule whose [`DataRisk`] the profile of the service does not rule out.
//!
//! For `run`, `candidates.rs` applies every rule to every harmed service, `experiments.rs` tries the results, and `judge.rs`
//! compares the `harm` of the runs. Plans and audits use the same `search.rs` with trials of their own. `repairs.rs` is the table
//! from an obstacle to the rules that are tried first, and to a sentence. `fix.rs` turns what a trial has changed into edits.
mod candidates;
pub mod causes;
mod change;
mod draft;
pub mod evidence;
mod experiments;
mod fix;
mod harm;
mod judge;
pub mod remedies;
pub mod repairs;
pub mod rules;
mod safe_pause;
pub mod safety;
pub mod search;
mod setbacks;
mod trial;

pub use self::candidates::Candidates;
pub use self::change::{Change, ServiceOption, Setting, SettingValue};
pub use self::draft::Draft;
pub use self::experiments::Runner;
pub use self::harm::RunHarm;
pub use self::rules::{RULES, Rule, Symptom};
pub use self::safety::DataRisk;
pub use self::trial::{Trial, TrialRun};
