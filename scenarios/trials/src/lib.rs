//! Trials: what happens to each service if something is done to a cluster.
//!
//! A trial forks a cluster, applies actions, waits until nothing more is going to happen, and returns the impact on each service
//! beyond that of a run without the actions. The commands above this crate choose the actions and the words, so two of them that
//! try the same event report the same downtime.
mod action;
mod activity;
mod base;
mod goal;
mod impact;
mod patience;
mod progress;
mod specs;
mod trial;
mod wait;

pub use self::action::Action;
pub use self::activity::{is_under_way, serving_replicas};
pub use self::base::{Base, start_cluster, through_nodes};
pub use self::goal::{DELAY_MAX, Goal, STABLE_PERIOD, Unsettled};
pub use self::impact::{Impact, Recovery, impacts, remaining_obstacles, whole_seconds};
pub use self::patience::{BAD_NODES_MAX, LONG_PATIENCE, PATIENCE};
pub use self::progress::Progress;
pub use self::specs::{profiles, restart_delay, restart_policy, stop_grace_period, time_to_fail_check};
pub use self::trial::{Trial, Users};
pub use self::wait::{FINAL_WINDOW, Settled, bring_up};
