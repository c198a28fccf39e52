//! A deterministic discrete-event simulation of a Docker Swarm cluster.
//!
//! | to find | start at, below `src` |
//! |---|---|
//! | the virtual clock | [`kernel::SimTime`], [`kernel::EventQueue`], and the event loop of [`Simulation`] |
//! | nodes | `node.rs`, and their agents in `worker/agent.rs` |
//! | Raft | `raft.rs`, which replicates the [`Store`] |
//! | the scheduler | `manager/scheduler.rs`; [`policy`] extends it |
//! | the reconciler, which SwarmKit calls orchestrator | `manager/orchestrator/replicated.rs` |
//! | rolling updates | `manager/orchestrator/update.rs` |
//! | the routing mesh | `mesh.rs`, which `gossip.rs` keeps up to date |
//! | metrics | [`metrics`] |
//!
//! ARCHITECTURE.md in the repository explains how they work together.
//!
//! A run is a pure function of a cluster, a list of stimuli and a seed: equal inputs give equal bytes on every
//! machine. The crate reads neither clock nor files nor environment, and its state contains no floats.
//!
//! Most programs use the engine through `scenarios::Cluster`. What they read here is the [`model`] with its facts, the
//! [`metrics`], and the [`View`] of a run.
#![deny(clippy::float_arithmetic)]

pub mod bench;
#[doc(hidden)]
pub mod client;
mod cluster;
mod compat;
#[doc(hidden)]
pub mod gossip;
mod inject;
#[doc(hidden)]
pub mod internal;
mod invariants;
pub mod kernel;
mod manager;
mod mesh;
pub mod metrics;
pub mod model;
mod net;
mod node;
pub mod policy;
#[doc(hidden)]
pub mod progress;
mod protocol;
#[doc(hidden)]
pub mod proxy;
mod raft;
pub mod record;
pub mod run;
mod store;
#[cfg(test)]
mod text_test;
#[doc(hidden)]
pub mod traffic;
mod volumes;
mod worker;

pub use client::{EngineEvent, NetworkSummary, TaskContainer};
pub use cluster::{EngineQuery, EngineRefusal, EngineView, Membership, NamedAddress, RaftMember, View};
pub use manager::orchestrator::restart::{RestartRefusal, StartWaits};
pub use manager::orchestrator::update::{SlotWaits, UpdatePhase, UpdateWaits};
#[doc(hidden)]
pub use protocol::capture;
pub use record::{Keep, Recorder, Recording};
pub use run::{NoObserver, Observer, Simulation, Violation};
pub use store::{AddressUse, Store};
pub use volumes::{DataNote, ReplicaData, Volumes, cannot_hold_data};
