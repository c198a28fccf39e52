//! A proxy only connects to an upstream for a request that it has, and only while its own process runs.
use super::Invariant;
use crate::cluster::SimulatedCluster;

/// Checks the proxies and their attempts in flight.
#[derive(Clone, Debug)]
pub(super) struct Forwarding;

impl Invariant for Forwarding {
    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        if cluster.setup.proxies.values().next().is_none() {
            return Ok(());
        }
        if let Some(task) = cluster.traffic.proxies.keys().find(|task| !cluster.traffic.runs(**task)) {
            return Err(format!("{task:?} still polls as a proxy, but its process has ended"));
        }
        match cluster.traffic.orphaned_hops() {
            0 => Ok(()),
            orphans => {
                Err(format!("{orphans} attempts of proxies do not match a request that waits for them"))
            }
        }
    }
}
