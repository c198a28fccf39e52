//! Docker Swarm clusters that run in virtual time: as a value, and from scenario files.
//!
//! ```
//! use scenarios::cluster::{Cluster, secs};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mut swarm = Cluster::builder().managers(3).workers(3).seed(7).start();
//! swarm.docker("service create --name web --replicas 6 --publish 8080:80 nginx")?;
//! swarm.run_for(secs(30));
//! swarm.crash("worker-2");
//! swarm.run_until(|swarm| swarm.service("web").running() == 6, secs(60))?;
//! assert!(swarm.try_why("web.5")?.to_string().contains("worker-2"));
//! # Ok(())
//! # }
//! ```
//!
//! | to | use |
//! |---|---|
//! | drive a cluster call by call, copy it and look at it | [`Cluster`] |
//! | read a scenario file and run it with its expectations | [`Scenario`], [`runner::run`] |
//! | type what tutorials type | [`lab::Lab`] |
//! | search for runs that break an invariant | [`storm`] |
//!
//! A file is read in two steps. `file` mirrors the text, and `resolve` turns it into a [`Scenario`] with ids, integer
//! times and resolved names. Errors are reported as [`ScenarioError`]s with the place, the problem and a hint. Files are
//! only read for `docker stack deploy` and the like: by [`Cluster::docker`] from the working directory, and by
//! [`Scenario::parse_beside`] through its client.

#[doc(hidden)]
pub mod advice;
pub mod cluster;
mod compat;
pub mod dump;
pub mod edit;
mod error;
mod expect;
mod explain;
mod file;
pub mod known_images;
pub mod kubernetes;
pub mod lab;
pub mod lessons;
pub mod library;
pub mod missions;
mod parse;
mod prompt;
#[doc(hidden)]
pub mod reporting;
mod resolve;
pub mod runner;
mod scenario;
mod schema;
mod source;
pub mod storm;
#[doc(hidden)]
pub mod ties;
mod words;
mod yaml;
pub mod zones;

pub use cluster::Cluster;
pub use compat::root::*;
use docker_commands as docker;
pub use docker_commands::{api, deploy_of_objects, shell, stack_deploy};
#[doc(hidden)]
pub use docker_commands::{suggest, units};
pub use error::{CommandProblem, Location, NameKind, Problem, ScenarioError, ScenarioErrors};
pub use expect::{
    Bounds, ClusterCondition, CommandOutcome, DataCondition, Expectation, ExpectationSubject,
    ExtendedCondition, ManagerCondition, NodeCondition, Replica, RequestCount, ServiceCondition,
    TaskCondition, TaskName, TrafficCondition, When,
};
pub use explain::NoSuchTask;
pub use parse::{BYTES_MAX, is_stack_file, keys, text_of};
pub use scenario::{Scenario, ScenarioOptions};
pub use schema::json_schema;
pub use stacks::limits;
