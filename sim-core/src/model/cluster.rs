//! The cluster object (spec control-plane 5.1).
use std::collections::BTreeSet;
use std::sync::Arc;

use super::spec::Driver;
use super::{ClusterId, Labels, Meta, NodeId, RootCertificate};
use crate::kernel::{SimDuration, StateDigest};

/// The heartbeat period of an agent differs from the cluster's by up to this much (spec control-plane 6.3).
pub const HEARTBEAT_EPSILON: SimDuration = SimDuration::from_millis(500);

/// Raft settings that the store carries (spec control-plane 1.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RaftConfig {
    /// Entries between two snapshots; 0: no snapshots. Default 10 000.
    pub snapshot_interval: u64,
    /// Entries kept behind a snapshot for followers that lag. Default 500.
    pub log_entries_for_slow_followers: u64,
}

impl Default for RaftConfig {
    fn default() -> Self {
        RaftConfig { snapshot_interval: 10_000, log_entries_for_slow_followers: 500 }
    }
}

/// The cluster as the user wants it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterSpec {
    /// Time between heartbeats of an agent. Default 5 s. Zero means unset: the present leader keeps its period, and
    /// the next one uses the default.
    pub heartbeat_period: SimDuration,
    /// Tasks kept per slot, the live one included; negative: all. Default 5.
    pub task_history_retention_limit: i64,
    /// Raft settings.
    pub raft: RaftConfig,
    /// How long new certificates of nodes are valid. Default 90 days, also if it is zero.
    pub certificate_validity: SimDuration,
    /// Log driver of tasks that specify none.
    pub default_log_driver: Option<Driver>,
    /// Whether a manager needs the unlock key after a restart.
    pub auto_lock: bool,

    // The rest is kept and shown, but has no effect in the simulation.
    /// The labels of the swarm.
    pub labels: Labels,
    /// Snapshots kept besides the current one.
    pub keep_old_snapshots: u64,
    /// The election timeout, in ticks.
    pub election_tick: u64,
    /// The time between two heartbeats of Raft, in ticks.
    pub heartbeat_tick: u64,
    /// The heartbeat period that a client has set, if it is too short to be simulated.
    pub short_heartbeat_period: Option<SimDuration>,
    /// A counter whose every change replaces the root certificate.
    pub force_rotate: u64,
    /// The root certificate.
    pub root: RootCertificate,
    /// Authorities outside the swarm.
    pub external_cas: Vec<ExternalCa>,
}

/// A certificate authority outside the swarm, with the protocol `cfssl`. It is never asked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExternalCa {
    /// Where signing requests would go.
    pub url: String,
    /// Options of the protocol.
    pub options: Labels,
    /// Its root certificate in PEM; empty for that of the swarm.
    pub certificate: String,
}

impl RootCertificate {
    /// The certificate of the swarm with these settings.
    pub(crate) fn of(spec: Option<&ClusterSpec>) -> Self {
        spec.map_or_else(RootCertificate::default, |spec| spec.root.clone())
    }
}

impl Default for ClusterSpec {
    fn default() -> Self {
        ClusterSpec {
            heartbeat_period: SimDuration::from_secs(5),
            task_history_retention_limit: 5,
            raft: RaftConfig::default(),
            certificate_validity: SimDuration::from_secs(90 * 86_400),
            default_log_driver: None,
            auto_lock: false,
            labels: Labels::new(),
            keep_old_snapshots: 0,
            election_tick: 10,
            heartbeat_tick: 1,
            short_heartbeat_period: None,
            force_rotate: 0,
            root: RootCertificate::default(),
            external_cas: Vec::new(),
        }
    }
}

/// How often the join token of each role was rotated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TokenGenerations {
    /// The token of workers.
    pub worker: u32,
    /// The token of managers.
    pub manager: u32,
}

/// The swarm itself, as an object of its store.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct Cluster {
    /// Its id.
    pub id: ClusterId,
    /// Version and times.
    pub meta: Meta,
    /// What the user wants.
    #[digest(debug = (spec, (token_generations.worker, token_generations.manager)))]
    pub spec: Arc<ClusterSpec>,
    /// How often the join tokens were rotated.
    #[digest(skip = "added with `spec`")]
    pub token_generations: TokenGenerations,
    /// The number of unlock keys that were created. The last one is valid while managers lock themselves.
    pub unlock_keys: u32,
    /// Nodes that were removed, and whose certificates are no longer accepted. SwarmKit deletes these entries 7 days
    /// after the certificate would have expired, later than any run ends.
    pub blacklisted_certificates: BTreeSet<NodeId>,
}

impl Cluster {
    /// A swarm in which nothing has happened yet.
    #[doc(hidden)]
    #[must_use]
    pub fn new(id: ClusterId, spec: Arc<ClusterSpec>) -> Self {
        Cluster {
            id,
            meta: Meta::default(),
            spec,
            token_generations: TokenGenerations::default(),
            unlock_keys: 0,
            blacklisted_certificates: BTreeSet::new(),
        }
    }
}
