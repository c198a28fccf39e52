//! A deterministic simulator of Docker Swarm clusters.

pub use scenarios::{Cluster, Scenario};
