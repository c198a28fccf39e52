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
//! Errors are reported as [`ScenarioError`]s with the place, the problem and a hint. Files are only read for `docker stack
//! deploy` and the like: by [`Cluster::docker`] from the working directory, and by [`Scenario::parse_beside`] through its
//! client.

pub use scenarios_core::*;
#[doc(inline)]
pub use storms as storm;
#[doc(hidden)]
pub use {advice, dumps as dump, missions};
