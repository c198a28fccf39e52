//! Dumps of real clusters: what `docker inspect` prints about nodes, services, tasks, networks, secrets and configs.
//!
//! [`Dump::read`] takes any number of files, each with one JSON document or several in a row. What the simulation does not
//! know is named in [`Dump::remarks`], never dropped in silence.
pub mod adjust;
mod defaults;
pub mod engine;
pub mod errors;
pub mod history;
mod ingress;
mod kept;
pub mod objects;
pub mod obstacles;
pub mod pasted;
pub mod read;
pub mod scenario;
pub mod secrets;
pub mod syntax;
pub mod unread;

use std::collections::BTreeMap;
use std::fmt;
use std::time::SystemTime;

use docker_api as api;

pub use self::scenario::Imported;
pub use self::secrets::remove::Values;

/// What a dump says about a cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dump {
    /// Its nodes.
    pub nodes: Vec<api::Node>,
    /// Its services.
    pub services: Vec<api::Service>,
    /// The tasks of its services, those that have ended included.
    pub tasks: Vec<api::Task>,
    /// Its networks.
    pub networks: Vec<api::Network>,
    /// Its secrets, without content.
    pub secrets: Vec<api::SecretSpec>,
    /// Its configs; the content is empty if the dump does not have it.
    pub configs: Vec<api::ConfigSpec>,
    /// The heartbeat period in nanoseconds and the number of ended tasks that each slot keeps, if the dump has them.
    pub settings: BTreeMap<String, i64>,
    /// True if it lists all networks of its swarm, so that an ingress network that it lacks does not exist.
    pub has_all_networks: bool,
    /// When it was made, as far as its newest object tells.
    pub taken_at: Option<SystemTime>,
    /// What it contains that the simulation does not have.
    pub remarks: Vec<String>,
}

/// A file of a dump.
#[derive(Clone, Debug)]
pub struct DumpFile {
    /// Its name, for errors.
    pub name: String,
    /// Its contents, in UTF-8 or UTF-16.
    pub contents: Vec<u8>,
}

/// Why a dump cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DumpError {
    /// The file, and the line if one is to blame.
    pub at: String,
    /// What is wrong.
    pub problem: String,
    /// How to fix it.
    pub help: String,
}

impl fmt::Display for DumpError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.at, self.problem)
    }
}

impl std::error::Error for DumpError {}
