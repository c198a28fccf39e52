//! Controllers that run as processes on hosts: they die with their host, and see only what Docker answers.
//!
//! A controller is a function that runs once for each tick. It is straight-line code, whose requests take simulated time and return a
//! `Result`. What the closure owns is its memory, which a crash resets. [`Docker::save`] writes to its disk, which survives.
//!
//! This one drains a node for maintenance, and only its memory says that the drain has to end:
//!
//! ```
//! use swarm_sim::cases::ClusterCases;
//! use swarm_sim::controller::{self, Docker, Error};
//! use swarm_sim::Harness;
//!
//! fn set_availability(docker: &mut Docker, availability: &str) -> Result<(), Error> {
//!     let mut node = docker.node("worker-1")?;
//!     node.spec.availability = availability.to_owned();
//!     docker.update_node(&node)
//! }
//!
//! let mut has_drained = false;
//! let maintenance = controller::from_fn("maintenance", move |docker| {
//!     if std::mem::take(&mut has_drained) {
//!         set_availability(docker, "active")?;
//!     } else if docker.load("done").is_none() {
//!         docker.save("done", "yes");
//!         set_availability(docker, "drain")?;
//!         has_drained = true;
//!     }
//!     Ok(())
//! });
//! let cases = ClusterCases::around_text("
//! name: maintenance
//! cluster: { managers: 1, workers: 2 }
//! controllers: [{ name: maintenance, on: manager-1, every: 30s }]
//! timeline: [{ at: 0s, docker: service create -d --name web --replicas 3 nginx }]
//! expect: [{ at: 170s, node: worker-1, availability: active }]
//! ")?;
//! let found = cases.check(&Harness::new().process(maintenance)).expect_err("it forgets its drain");
//! assert!(found.scenario.is_some_and(|file| file.contains("interrupt: { controller: maintenance")));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Around a scenario, a search interrupts each request, and lets hosts and tasks fail shortly before each tick.
//! `docs/reference/controllers.md` has the faults, and when an expectation is judged. Generated cases have only their usual faults, and
//! need [`Controller::on`].
mod client;
mod thread;

use std::fmt;
use std::sync::Arc;

use scenarios::cluster::processes::seam::SharedProgram;

pub use self::client::Docker;
use crate::Controller;

/// The objects of the Docker Engine API.
#[doc(inline)]
pub use docker_api as api;

/// Why a request has not succeeded.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Error {
    /// The engine has answered with an error. After one with a status of 500 or more, a write may still take effect.
    #[non_exhaustive]
    Response {
        /// The HTTP status, such as 404 for an object that does not exist.
        status: u16,
        /// Docker's message.
        message: String,
    },
    /// No answer came. A write may or may not have taken effect.
    Connection,
}

impl Error {
    /// True if the engine has answered that there is no such object.
    #[must_use]
    pub fn is_not_found(&self) -> bool {
        matches!(self, Error::Response { status: 404, .. })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::Response { message, .. } => write!(f, "Error response from daemon: {message}"),
            Error::Connection => f.write_str("no answer from the Docker daemon"),
        }
    }
}

impl std::error::Error for Error {}

/// A controller for [`Harness::process`](crate::Harness::process) that calls a function in each tick.
///
/// Each run, and each start after a crash, gets a fresh clone of the closure. An `Err` only ends the tick, and a panic fails the test.
#[must_use]
pub fn from_fn(
    name: &str,
    tick: impl FnMut(&mut Docker) -> Result<(), Error> + Clone + Send + Sync + 'static,
) -> Controller {
    Controller::of_program(name, SharedProgram(Arc::new(thread::Function(tick))))
}
