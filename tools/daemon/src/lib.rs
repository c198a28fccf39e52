//! The Docker Engine API of a simulated cluster, without sockets: a request in, a response out.
//!
//! Reads are answered from the state of the cluster and leave no trace. Writes become commands of the simulated client, so
//! they are part of the run: it can be explained, and saved as a scenario that repeats it.
//!
//! A module uses only those to its left, which a test checks:
//!
//! ```text
//! {clock, http} > {container, filters} > {session, stubs} > {routes, control, clients, measures} > {server, controller}
//! ```
//!
//! - `session` has the cluster and the commands so far, and can go back in time.
//! - `stubs` has what clients expect of an engine but the simulation does not know: exec instances and fixed answers.
//! - `routes` answers requests from both, and `control` runs the commands of `swarm-sim ctl` and of the lab shell.
//! - `server` serves a session, and `controller` the controllers of a run.
//! - `clients` puts requests into words for the terminal of the page, and `measures` answers with metrics and time series.
mod clients;
mod clock;
mod container;
mod control;
mod controller;
mod filters;
mod http;
mod measures;
mod routes;
mod server;
mod session;
mod stubs;
#[cfg(test)]
mod tests;

pub use {
    clients::Caller,
    control::{CONTROL_HELP, CONTROL_WORDS, ControlAnswer},
    controller::ControllerApi,
    http::{Request, Response},
    routes::{Events, Logs, Pending, Reply},
    server::Session,
    session::SessionError,
};
