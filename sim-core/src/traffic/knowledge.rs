//! Explains why the backends that a node knows are out of date: which fault kept gossip from reaching it.

use super::TrafficEngine;
use super::cluster_view::ClusterView;
use super::departures::BackendPath;
use super::request::TrafficRequest;
use super::server::{AnnouncedState, End};
use super::source::RequestSource;
use crate::kernel::SortedSet;
use crate::mesh::Target;
use crate::model::{FactId, HostId, NetworkId, ObjectId, TaskId, TrafficId};

/// How many tasks of a service are checked to find out why a node does not know them.
const TASKS_LOOKED_AT: usize = 8;

impl TrafficEngine {
    /// The fact that ended the engine of a node, if the port was open until then.
    pub(super) fn closed_with_engine(
        &self,
        source: TrafficId,
        entry: HostId,
        cluster: &impl ClusterView,
    ) -> Option<FactId> {
        let plan = &self.sources[source.index()].plan;
        let was_open = |open: &SortedSet<_>| open.contains(&(plan.protocol, plan.port));
        cluster.stopped(entry).filter(|_| self.ports_at_end.get(&entry).is_some_and(was_open))
    }

    /// Why a node does not know the running tasks of a service: its engine is down, it has restarted and received no
    /// news since, or a fault blocks gossip. `client` is the sending task, if the client runs in one. Checking a few
    /// tasks is enough. `None` if there is no such task or its record is still on the way.
    pub(super) fn unknown_since(
        &self,
        source: TrafficId,
        client: Option<TaskId>,
        entry: HostId,
        cluster: &impl ClusterView,
    ) -> Option<FactId> {
        let RequestSource { plan, path, .. } = &self.sources[source.index()];
        let announced = |task: &TaskId| {
            let server = self.servers.get(*task)?;
            let AnnouncedState::Ready(because) = server.announced else { return None };
            // A client only resolves names on its own networks.
            let leads = |(network, known_path): &&(NetworkId, BackendPath)| {
                known_path == path && client.is_none_or(|client| cluster.is_attached(entry, client, *network))
            };
            let (network, _) = server.paths.iter().find(leads)?;
            (!cluster.knows_backend_on(entry, *network, *task)).then_some((server.host, because))
        };
        let running = self.servers.running(&plan.service).iter();
        let unknown: Vec<(HostId, FactId)> = running.filter_map(announced).take(TASKS_LOOKED_AT).collect();
        let forgot = self.forgot_networks.get(&entry).map(|(_, fact)| *fact);
        if unknown.is_empty() {
            // A node that has not joined the networks would not know any tasks either.
            return forgot.filter(|_| !cluster.takes_part(entry));
        }
        // While a fault blocks all gossip, it does not matter when the task started.
        let never = || unknown.iter().find_map(|(host, _)| cluster.gossip_outage(*host, entry));
        let later = || {
            unknown.iter().find_map(|(host, announced)| {
                let outage_since = cluster.outage_since(*host, entry, *announced);
                outage_since.max(forgot.filter(|forgot| forgot > announced || !cluster.takes_part(entry)))
            })
        };
        cluster.stopped(entry).or_else(never).or_else(later)
    }

    /// Why a node still sends requests to a backend that has ended: the fault that blocks the news, or has blocked it
    /// for a while. `None` if the news is still on the way, or no other node could send it.
    pub(super) fn stale_since(
        &self,
        request: &TrafficRequest,
        target: Target,
        end: End,
        cluster: &impl ClusterView,
    ) -> Option<FactId> {
        let (entry, End::Ended(ended)) = (request.entry?, end) else { return None };
        // A proxy that has the address of a task needs no news to send there.
        let is_listed = request.hop.is_some() && !request.balanced;
        if is_listed || request.connected || self.sources[request.source.index()].plan.client.keeps_addresses
        {
            return None;
        }
        let never = || cluster.gossip_outage(target.host, entry);
        cluster.stopped(entry).or_else(never).or_else(|| cluster.outage_since(target.host, entry, ended))
    }
}
