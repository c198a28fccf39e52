//! What no fact records and a picture of the cluster needs: Raft's messages, timers and logs, the state of hosts and links,
//! addresses, and the routes of proxies.
//!
//! Nothing is captured before `Simulation::start_capture`. Nothing in the cluster depends on the capture, and no hash
//! covers it. Each part keeps its latest items only.
mod raft;
mod rpc;
mod timeline;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

pub use self::raft::{
    EntryContent, Fate, LogEntry, LogState, ManagerState, MessageBody, Position, RaftCapture, RaftMessage,
    TimerRun,
};
pub use self::rpc::{RpcCapture, Transfer, TransferKind, TransferOutcome};
pub use self::timeline::Timeline;
use crate::kernel::{Ppm, SimDuration, SimTime, SortedMap};
use crate::model::{Endpoint, HostId, NetworkId, Packets, Place, Service, ServiceId, Task, TaskId};
pub use crate::proxy::{ListedRoute, ListedUpstream};
pub use crate::store::{ChangeSet, Delta, ObjectChange};

/// The number of tasks whose addresses are kept.
const TASKS_MAX: usize = 20_000;

/// All that was captured.
#[derive(Clone, Debug, Default)]
pub struct Capture {
    /// The managers.
    pub raft: RaftCapture,
    /// All messages between agents and managers. `None` unless an observer has asked for them.
    pub rpc: Option<RpcCapture>,
    /// The state of each host.
    pub hosts: Timeline<HostId, HostState>,
    /// The faults of each direction of a link.
    pub links: Timeline<(Place, Place), LinkFaults>,
    /// How each service is reached.
    pub services: Timeline<ServiceId, ServiceAccess>,
    /// The routes of each proxy.
    pub routes: Timeline<TaskId, Vec<ListedRoute>>,
    /// The addresses of the latest tasks.
    pub addresses: SortedMap<TaskId, Vec<(NetworkId, Ipv4Addr)>>,
}

/// Whether a host and its engine run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names explain themselves")]
pub enum HostCondition {
    Runs,
    NoPower,
    EngineDown,
    Frozen,
}

/// A host at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HostState {
    /// Whether it runs.
    pub condition: HostCondition,
    /// Changes with each engine process. A new one knows no backends.
    pub process: u32,
    /// Its address.
    pub address: IpAddr,
    /// True if it has a node in a swarm.
    pub is_member: bool,
    /// The port on which it expects packets for containers.
    pub data_port: u16,
}

/// The faults of one direction between two places.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkFaults {
    /// True if nothing passes.
    pub is_cut: bool,
    /// The closed ports of the receiver, in the order of `SwarmPort::ALL`.
    pub closed: [bool; 3],
    /// Added latency.
    pub slow: SimDuration,
    /// Loss of all packets.
    pub loss: Ppm,
    /// Loss of gossip datagrams.
    pub gossip_loss: Ppm,
    /// Other packets that a firewall drops.
    pub dropped: Vec<Packets>,
}

/// How a service is reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceAccess {
    /// Its published ports and virtual addresses, once they are allocated.
    pub endpoint: Option<Arc<Endpoint>>,
    /// The networks of its spec.
    pub networks: Vec<NetworkId>,
}

impl Capture {
    /// Learns the changes of a committed entry.
    #[cold]
    pub(crate) fn committed(&mut self, now: SimTime, changes: &ChangeSet) {
        for change in changes.iter() {
            match &change.object {
                ObjectChange::Service(delta) => self.service(now, delta.id(), delta.new.as_deref()),
                ObjectChange::Task(delta) => self.task(delta.object()),
                ObjectChange::Cluster(_)
                | ObjectChange::Node(_)
                | ObjectChange::Network(_)
                | ObjectChange::File(_) => {}
            }
        }
    }

    /// Learns a service, or its removal.
    pub(crate) fn service(&mut self, now: SimTime, id: ServiceId, service: Option<&Service>) {
        let access = service.map(|service| ServiceAccess {
            endpoint: service.endpoint.clone(),
            networks: service.spec.task.networks.iter().map(|wanted| wanted.network).collect(),
        });
        self.services.set(now, id, access);
    }

    /// Learns the addresses of a task, if it has any.
    pub(crate) fn task(&mut self, task: &Task) {
        if task.networks.is_empty() || self.addresses.contains_key(&task.id) {
            return;
        }
        let known = task.networks.iter().filter_map(|on| Some((on.network.id, *on.addresses.first()?)));
        let known: Vec<_> = known.collect();
        if !known.is_empty() {
            self.addresses.insert(task.id, known);
        }
        if self.addresses.len() > TASKS_MAX {
            self.addresses.pop_first();
        }
    }
}
