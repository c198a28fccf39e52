//! The objects of the Docker Engine API as Rust types.
//!
//! Zero and empty stand for the default, unless a field is an [`Option`]: then zero is a value of its own, and only
//! `None` stands for the default. [`from_str`] and [`from_value`] read JSON as an engine does. `Serialize` leaves out
//! fields that have their default.
//!
//! The types have the fields that the simulator uses. A new one is a line in its struct.
#[macro_use]
mod objects;

mod certificate;
mod common;
mod container;
mod container_spec;
mod membership;
mod network;
mod node;
mod read;
mod secret;
mod service;
mod swarm;
mod task;
mod volume;

pub use certificate::*;
pub use common::*;
pub use container::*;
pub use container_spec::*;
pub use membership::*;
pub use network::*;
pub use node::*;
pub use read::{FromJson, ReadError, Scalars, from_str, from_value, from_value_with};
pub use secret::*;
pub use service::*;
pub use swarm::*;
pub use task::*;
pub use volume::*;
