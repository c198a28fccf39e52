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
//!
//! # Example
//!
//! The leader of three managers crashes, and the other two elect a new one.
//!
//! ```
//! use std::net::Ipv4Addr;
//! use std::sync::Arc;
//!
//! use sim_core::kernel::SimTime;
//! use sim_core::model::setup::{HostSetup, Stimulus, SwarmPart};
//! use sim_core::model::{Fault, HostId, Setup, ZoneId};
//! use sim_core::{NoObserver, Simulation};
//!
//! let end = SimTime::from_secs(60);
//! let mut setup = Setup { until: end, ..Setup::default() };
//! setup.zones.insert(ZoneId(0), "default".to_owned());
//! for number in 0..3 {
//!     let address = Ipv4Addr::new(192, 168, 0, number + 1);
//!     let mut host = HostSetup::new(&format!("m{number}"), ZoneId(0), address);
//!     host.part = SwarmPart::Manager;
//!     setup.hosts.insert(HostId(number.into()), host);
//! }
//!
//! let seed = 42;
//! let mut simulation = Simulation::new(Arc::new(setup), seed);
//! simulation.check_invariants();
//! simulation.run_until(SimTime::from_secs(10), &mut NoObserver);
//! let old_leader = simulation.view().leader().expect("the swarm starts with a leader");
//!
//! let crash = Fault::Crash { hosts: vec![old_leader] };
//! simulation.stimulate(Stimulus::Fault(Arc::new(crash)), &mut NoObserver);
//! simulation.run_until(end, &mut NoObserver);
//!
//! let new_leader = simulation.view().leader().expect("two of three managers are a quorum");
//! assert_ne!(new_leader, old_leader);
//! assert_eq!(simulation.violations(), []);
//! ```
#![deny(clippy::float_arithmetic)]

pub mod bench;
pub mod client;
pub mod cluster;
pub mod gossip;
mod inject;
pub mod invariants;
pub mod kernel;
pub mod manager;
mod mesh;
pub mod metrics;
pub mod model;
mod net;
pub mod node;
pub mod policy;
pub mod progress;
pub mod protocol;
pub mod proxy;
mod raft;
pub mod record;
pub mod run;
mod store;
#[cfg(test)]
mod text_test;
pub mod traffic;
mod volumes;
mod worker;

pub use client::{EngineEvent, NetworkSummary, TaskContainer};
pub use cluster::{EngineQuery, EngineRefusal, EngineView, Membership, NamedAddress, RaftMember, View};
pub use manager::orchestrator::restart::StartWaits;
pub use manager::orchestrator::update::{SlotWaits, UpdatePhase, UpdateWaits};
pub use model::obstacle::RestartRefusal;
pub use protocol::capture;
pub use record::{Keep, Recorder, Recording};
pub use run::{NoObserver, Observer, Simulation, Violation};
pub use store::{AddressUse, Store};
pub use volumes::{DataNote, ReplicaData, Volumes, cannot_hold_data};
