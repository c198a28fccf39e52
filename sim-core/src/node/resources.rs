//! What a host keeps of its agent and its manager while they do not exist.
use std::sync::Arc;

use crate::kernel::{SimDuration, SortedSet, StateDigest, Stream, Streams};
use crate::manager::bootstrap::Bootstrap;
use crate::manager::dispatcher::HeartbeatPeriods;
use crate::manager::{DiskSpeed, LoopSettings, ManagerDisk, ManagerResources, ManagerStreams};
use crate::model::{Availability, Cluster, ClusterSpec, HEARTBEAT_EPSILON, HostId, NodeId, Setup};
use crate::protocol::{JoinResponse, LogId};
use crate::raft::{Disk, RaftId};
use crate::worker::AgentStreams;

/// What outlasts the components of a node.
#[derive(Clone, Debug)]
pub(super) struct Resources {
    /// The resources of the agent, while the host has none.
    pub(super) agent: Option<AgentStreams>,
    /// The resources of the manager, while the host has none.
    pub(super) manager: Option<IdleManager>,
    /// The swarm's settings on the disk of the manager, while it is not running.
    pub(super) written_swarm: Option<Arc<Cluster>>,
    /// The Raft members that this host has been and whose logs it has deleted.
    pub(super) forgotten: SortedSet<(LogId, RaftId)>,
    /// Set if the last write to the manager's log has failed halfway.
    pub(super) torn_log: Option<super::torn_log::TornLog>,
}

/// The resources of a manager that belong to its host and outlast the manager.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct IdleManager {
    election: Stream,
    resources: ManagerResources,
}

impl IdleManager {
    fn new(host: HostId, setup: &Arc<Setup>, streams: &mut Streams) -> Self {
        let name = &setup.hosts[host].name;
        let settings = &setup.settings;
        let resources = ManagerResources {
            node: NodeId::default(),
            log_id: LogId::default(),
            has_forgotten: false,
            bootstrap: None,
            streams: ManagerStreams {
                tick: streams.of_host("tick", name),
                disk: streams.of_host("disk", name),
                redial: streams.of_host("redial", name),
            },
            disk_delay: SimDuration::ZERO,
            sabotage: setup.sabotage,
            disk_speed: DiskSpeed { shortest: settings.persist_min, longest: settings.persist_max },
            settings: LoopSettings::of(setup, streams.seed(), name),
            periods: Some(HeartbeatPeriods::new(Arc::clone(setup), streams.seed(), host, HEARTBEAT_EPSILON)),
        };
        IdleManager { election: streams.of_host("election", name), resources }
    }
}

impl Resources {
    pub(super) fn new(host: HostId, setup: &Arc<Setup>, streams: &mut Streams) -> Self {
        let name = &setup.hosts[host].name;
        Resources {
            agent: Some(AgentStreams::of(streams, name)),
            manager: Some(IdleManager::new(host, setup, streams)),
            written_swarm: None,
            forgotten: SortedSet::new(),
            torn_log: None,
        }
    }

    /// The disk of a manager that has not written anything yet.
    pub(super) fn fresh_disk(&mut self, node: NodeId, raft_id: RaftId, log_id: LogId) -> ManagerDisk {
        let IdleManager { election, mut resources } = self.manager.take().expect("a host has one manager");
        (resources.node, resources.log_id, resources.bootstrap) = (node, log_id, None);
        resources.has_forgotten = self.forgotten.contains(&(log_id, raft_id));
        ManagerDisk { raft_id, raft: Disk::empty(), election, resources }
    }

    /// The disk of a manager that has joined a Raft cluster.
    pub(super) fn joined_disk(&mut self, node: NodeId, join_response: &JoinResponse) -> ManagerDisk {
        let mut disk = self.fresh_disk(node, join_response.id, join_response.log_id);
        disk.resources.bootstrap = Some(Bootstrap {
            cluster: join_response.cluster,
            spec: ClusterSpec::default(),
            availability: Availability::Active,
        });
        disk
    }

    /// Deletes the data of a manager.
    pub(super) fn wipe(&mut self, disk: ManagerDisk) {
        self.abandon_log(&disk);
        (self.written_swarm, self.torn_log) = (None, None);
        self.manager = Some(IdleManager { election: disk.election, resources: disk.resources });
    }

    /// Marks the log of a manager as deleted. It may continue under another log id.
    pub(super) fn abandon_log(&mut self, disk: &ManagerDisk) {
        self.forgotten.insert((disk.resources.log_id, disk.raft_id));
    }

    pub(super) fn slow_disk(&mut self, by: SimDuration) {
        if let Some(manager) = &mut self.manager {
            manager.resources.disk_delay = by;
        }
    }
}
