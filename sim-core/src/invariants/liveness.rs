//! Once disturbances end, each service reaches its spec and stays there.
//!
//! No single deadline could say that, because delays, pulls and health checks take as long as users like. So each step has
//! its own: slots are filled and waiting tasks are released (`reconciliation`), tasks get nodes (`placement`), and the rest
//! is here.
pub(super) mod containers;
pub(super) mod convergence;
pub(super) mod progress;
pub(super) mod stability;
