//! The invariants of rolling updates and rollbacks. Each judges one updater by the settings with which it started.
pub(super) mod delay;
pub(super) mod failure_action;
pub(super) mod monitor;
pub(super) mod order;
pub(super) mod parallelism;
