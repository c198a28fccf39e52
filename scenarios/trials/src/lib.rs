//! Trials: what happens to each service if something is done to a cluster.
//!
//! A trial forks a cluster, applies actions, waits until nothing more is going to happen, and returns the impact on each service
//! beyond that of a run without the actions. The commands above this crate choose the actions and the words, so two of them that
//! try the same event report the same downtime.
mod action;
mod activity;
mod base;
mod impact;
mod settle;
mod specs;
mod trial;
mod wait;

/// What only the other crates of swarm-sim use. Nothing here is promised to programs.
#[doc(hidden)]
pub mod internal {
    pub use crate::action::Action;
    pub use crate::activity::{Activity, is_under_way, serving_replicas};
    pub use crate::base::{Base, start_cluster, through_nodes};
    pub use crate::impact::{Impact, Recovery, impacts, whole_seconds};
    pub use crate::settle::{STABLE_PERIOD, Sample, Unsettled, settle};
    pub use crate::specs::{restart_delay, restart_policy};
    pub use crate::trial::{Trial, Users};
    pub use crate::wait::{BAD_NODES_MAX, DELAY_MAX, FINAL_WINDOW, LONG_PATIENCE, PATIENCE, bring_up};
}
