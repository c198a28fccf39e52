//! A compact model of Kubernetes 1.34 with default settings, for comparisons with Swarm.
//!
//! [`run`] is a pure function of a [`Setup`], a seed and an end. Of the Swarm engine it uses only the kernel: the clock, the
//! queue, random streams and the trace. `docs/swarm/kubernetes.md` has the rules.
//!
//! Controllers never call each other. Each writes to the [`Store`], which stands for the API server and etcd. Every write is
//! a [`Fact`], and `watches` says whom it wakes.
mod agenda;
pub mod cluster;
pub mod controllers;
pub mod fact;
mod hosts;
mod ids;
mod kube_proxy;
mod kubectl;
mod kubelet;
mod leader_election;
pub mod scheduler;
pub mod setup;
pub mod store;
pub mod traffic;
mod watches;

pub use cluster::{Outcome, run};
pub use fact::{Fact, FactRecord};
pub use setup::Setup;
pub use store::{NodeId, PodId, SetId, Store, WorkloadId};

/// The version whose rules are simulated.
pub const VERSION: &str = "1.34";
