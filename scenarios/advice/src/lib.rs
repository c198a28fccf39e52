//! Advice: changes that may prevent failed requests or a stuck deployment, each simulated before it is given.
//!
//! [`RULES`] is the one list. A [`Rule`] edits a [`Draft`] as its author would edit the files, and describes the edit as
//! a [`Change`]. No rule applies if it could harm the data of a service ([`DataRisk`]).
//!
//! [`search()`] chooses from the list for `run`. Plans and audits use the same algorithm with trials of their own.
mod causes;
mod change;
mod draft;
mod rules;
mod safety;
mod search;
mod trial;

pub use self::change::{Change, ServiceOption, Setting, SettingValue};
pub use self::draft::Draft;
pub use self::rules::{DataRisk, RULES, Rule, Symptom};
pub use self::safety::keeps_data;
pub use self::trial::{Trial, search};

/// What only the program, plans and audits need. It is not a part of the stable API.
#[doc(hidden)]
pub mod internal {
    pub use super::causes::check_causes;
    pub use super::rules::named;
    pub use super::safety::{
        data_notes, has_socket, has_word, is_harm, is_migration, is_proxy, must_run_once,
    };
    pub use super::search::{Candidate, Experiment, Measurement, Subject, Verdict, confirm, search};
}
