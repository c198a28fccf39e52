//! The Docker Engine API of a simulated cluster, without sockets: a request in, a response out.
//!
//! Reads are answered from the state of the cluster and leave no trace. Changes become commands of the simulated client, so
//! that they are part of the run: it can be told, explained, and saved as a scenario that repeats it.
mod changes;
mod clock;
mod containers;
mod control;
mod events;
mod exec;
mod filters;
mod http;
mod images;
mod logs;
mod networks;
mod own_containers;
mod places;
mod reads;
mod session;
mod swarm;
#[cfg(test)]
mod tests;

pub use control::CONTROL_HELP;
pub use events::Events;
pub use http::{Request, Response};
pub use logs::Logs;
pub use session::{Pending, Reply, Session, SessionError};
