//! What clients expect of an engine but the simulation does not know: standalone containers, local networks, images
//! and `docker exec`.
//!
//! Stubs read the simulation and never change it. They have no timers, faults do not affect them, and a saved session does
//! not contain them. Their purpose is that clients which use such routes on the side keep working, so do not extend them:
//! behaviour that matters belongs in the engine.
pub(crate) mod containers;
pub(crate) mod endpoints;
pub(crate) mod execs;
pub(crate) mod fixed;
pub(crate) mod images;
pub(crate) mod networks;
pub(crate) mod shell;

use sim_core::client::with_digest;

/// The state of all stubs, on all hosts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stubs {
    pub(crate) containers: containers::StandaloneContainers,
    pub(crate) execs: execs::Execs,
    pub(crate) images: images::PulledImages,
    pub(crate) networks: networks::LocalNetworks,
}

/// A deterministic id of 64 hex digits.
fn hex_id(seed: &str) -> String {
    with_digest(seed, 0).rsplit_once(':').map_or(String::new(), |(_, digits)| digits.to_owned())
}

/// The only item, if there is exactly one.
fn unique<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}
