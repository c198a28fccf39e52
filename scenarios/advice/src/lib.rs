//! Advice: changes that may prevent failed requests or a stuck deployment, each simulated before it is given.
//!
//! [`RULES`] is the one list. A [`Rule`] edits a [`Draft`] as its author would edit the files, and describes the edit as
//! a [`Change`]. No rule applies if it could harm the data of a service ([`DataRisk`]).
//!
//! Two searches choose from the list, because they rank differently: [`search`] by the failed requests of a run, and
//! the crate `plans` by the worst of several deployments.
mod change;
mod draft;
mod rules;
mod search;

pub use self::change::{Change, ServiceOption, Setting, SettingValue};
pub use self::draft::{Draft, keeps_data};
pub use self::rules::{DataRisk, RULES, Rule, Symptom};
pub use self::search::{Trial, search};
