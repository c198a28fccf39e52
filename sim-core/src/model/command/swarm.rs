//! Commands of `docker swarm`.
use crate::kernel::SimDuration;
use crate::model::setup::SwarmNetworking;
use crate::model::spec::Driver;
use crate::model::{Availability, ExternalCa, HostId, Labels, NodeRole, RootCertificate};

/// A command of `docker swarm`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SwarmCommand {
    /// `init`.
    Init {
        /// `--advertise-addr`; absent: the host's own address.
        advertise: Option<Advertised>,
        /// `--listen-addr`; absent: all addresses of the host.
        listen: Option<Advertised>,
        /// `--availability` of the new node.
        availability: Availability,
        /// `--force-new-cluster`: keep the state, but drop the other managers.
        force_new_cluster: bool,
        /// Settings of the new swarm that differ from the default.
        change: SwarmChange,
        /// The flags for networks, if there are any.
        networking: Option<SwarmNetworking>,
        /// The settings of `POST /swarm/init`, which the engine writes next. What they lack stays as it is.
        settings: Option<Box<SwarmUpdate>>,
    },
    /// `join`.
    Join {
        /// `--token`.
        token: JoinToken,
        /// The manager to which the request is sent.
        remote: RemoteAddress,
        /// `--advertise-addr`; absent: the host's own address.
        advertise: Option<Advertised>,
        /// `--listen-addr`; absent: all addresses of the host.
        listen: Option<Advertised>,
        /// `--availability` of the new node.
        availability: Availability,
    },
    /// `leave`.
    Leave {
        /// `--force`: leave even if the node is a manager.
        force: bool,
    },
    /// `update`.
    Update(SwarmChange),
    /// `POST /swarm/update`: the whole spec of the swarm. What it lacks becomes zero.
    Replace(Box<SwarmUpdate>),
    /// `unlock-key`.
    UnlockKey {
        /// `--rotate`: create a new key first.
        rotate: bool,
        /// `--quiet`: print the key only.
        quiet: bool,
    },
    /// `unlock`.
    Unlock {
        /// What the user types at the prompt.
        key: UnlockKey,
    },
    /// `join-token`.
    JoinToken {
        /// The role that the token grants.
        role: NodeRole,
        /// `--rotate`: create a new token first.
        rotate: bool,
        /// `--quiet`: print the token only.
        quiet: bool,
    },
    /// `ca`.
    Ca {
        /// `--rotate`: create a new root certificate; otherwise print the present one.
        rotate: bool,
        /// `--detach`: the client does not wait until all nodes trust it.
        detach: bool,
    },
}

/// Settings of a swarm that a command changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SwarmChange {
    /// `--dispatcher-heartbeat`.
    pub heartbeat_period: Option<SimDuration>,
    /// `--task-history-limit`.
    pub task_history_retention_limit: Option<i64>,
    /// `--snapshot-interval`.
    pub snapshot_interval: Option<u64>,
    /// `--cert-expiry`.
    pub certificate_validity: Option<SimDuration>,
    /// `--autolock`.
    pub auto_lock: Option<bool>,
}

impl SwarmChange {
    /// The change as `swarm init` applies it, where zero means that a setting keeps its default.
    #[must_use]
    pub fn without_zeros(&self) -> Self {
        let SwarmChange {
            heartbeat_period,
            task_history_retention_limit,
            snapshot_interval,
            certificate_validity,
            auto_lock,
        } = *self;
        SwarmChange {
            heartbeat_period: heartbeat_period.filter(|period| !period.is_zero()),
            task_history_retention_limit,
            snapshot_interval: snapshot_interval.filter(|interval| *interval > 0),
            certificate_validity: certificate_validity.filter(|validity| !validity.is_zero()),
            auto_lock,
        }
    }
}

/// The address at which a node listens, or that it advertises to the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Advertised {
    /// What the user wrote.
    pub text: String,
    /// The host with this address; none if no host has it.
    pub host: Option<HostId>,
}

/// The address of another manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteAddress {
    /// What the user wrote.
    pub text: String,
    /// The host with this address; none if no host has it.
    pub host: Option<HostId>,
    /// The port. Managers listen only on 2377.
    pub port: u16,
}

/// A join token. Its text depends on the seed and on the number of rotations, so scenarios refer to it by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JoinToken {
    /// The token that is valid when the command runs, in the swarm of the manager that receives the request.
    Current(NodeRole),
    /// The token before the last rotation.
    Previous(NodeRole),
    /// A well-formed token of another swarm.
    Foreign(NodeRole),
    /// The text as written.
    Text(String),
}

/// The key that unlocks a manager. Like join tokens, scenarios refer to it by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum UnlockKey {
    /// The present key of the swarm.
    #[default]
    Current,
    /// The key before the last rotation.
    Previous,
    /// The text as written.
    Text(String),
}

/// The settings of a swarm in a request of the Engine API. `None` and empty values stand for absent ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SwarmUpdate {
    /// The settings that `docker swarm update` has flags for.
    pub change: SwarmChange,
    /// The labels of the swarm.
    pub labels: Labels,
    /// Log entries kept behind a snapshot.
    pub log_entries_for_slow_followers: Option<u64>,
    /// Snapshots kept besides the current one.
    pub keep_old_snapshots: Option<u64>,
    /// The election timeout, in ticks.
    pub election_tick: Option<u64>,
    /// The time between two heartbeats of Raft, in ticks.
    pub heartbeat_tick: Option<u64>,
    /// The log driver of tasks that specify none.
    pub log_driver: Option<Driver>,
    /// Authorities outside the swarm.
    pub external_cas: Vec<ExternalCa>,
    /// A counter whose every change replaces the root certificate.
    pub force_rotate: Option<u64>,
    /// The root certificate that the swarm is to have.
    pub root: Option<RootCertificate>,
    /// The roles that get a new join token.
    pub rotated_tokens: Vec<NodeRole>,
    /// True if locked managers get a new unlock key.
    pub rotates_unlock_key: bool,
}
