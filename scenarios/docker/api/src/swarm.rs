//! The swarm and its settings.
use crate::{Driver, Nanoseconds, Pairs, Version};

objects! {
    /// A swarm, as `GET /swarm` returns it.
    struct Swarm {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// Its settings.
        "Spec" spec: SwarmSpec,
        /// Its join tokens; empty in [`SwarmInfo`].
        "JoinTokens" join_tokens: JoinTokens,
    }

    /// The tokens with which nodes join.
    struct JoinTokens {
        /// For workers.
        "Worker" worker: String,
        /// For managers.
        "Manager" manager: String,
    }

    /// The field `Swarm` of `GET /info`.
    struct SwarmInfo {
        /// The ID of this node.
        "NodeID" node_id: String,
        /// Its IP address.
        "NodeAddr" node_addr: String,
        /// `inactive`, `pending`, `active`, `error` or `locked`.
        "LocalNodeState" local_node_state: String,
        /// True if it is a manager.
        "ControlAvailable" control_available: bool,
        /// Why it does not work, if it does not.
        "Error" error: String,
        /// The swarm; empty on a worker.
        "Cluster" cluster: Swarm,
    }

    /// The settings of a swarm, and the body of `POST /swarm/update`.
    struct SwarmSpec {
        /// Its name, which is always `default`.
        "Name" name: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Settings of the orchestrator.
        "Orchestration" orchestration: OrchestrationConfig,
        /// Settings of Raft.
        "Raft" raft: RaftConfig,
        /// Settings of the dispatcher.
        "Dispatcher" dispatcher: DispatcherConfig,
        /// Settings of the certificate authority.
        "CAConfig" ca_config: CaConfig,
        /// Defaults for new tasks.
        "TaskDefaults" task_defaults: TaskDefaults,
        /// Settings of encryption at rest.
        "EncryptionConfig" encryption_config: EncryptionConfig,
    }

    /// Settings of the orchestrator.
    struct OrchestrationConfig {
        /// The number of tasks that each slot keeps; negative for all.
        "TaskHistoryRetentionLimit" task_history_retention_limit: Option<i64>,
    }

    /// Settings of Raft.
    struct RaftConfig {
        /// The number of log entries between two snapshots.
        "SnapshotInterval" snapshot_interval: u64,
        /// The number of snapshots that are kept besides the current one.
        "KeepOldSnapshots" keep_old_snapshots: Option<u64>,
        /// The number of log entries that are kept after a snapshot.
        "LogEntriesForSlowFollowers" log_entries_for_slow_followers: u64,
        /// The election timeout, in ticks.
        "ElectionTick" election_tick: i64,
        /// The time between two heartbeats, in ticks.
        "HeartbeatTick" heartbeat_tick: i64,
    }

    /// Settings of the dispatcher.
    struct DispatcherConfig {
        /// The time between two heartbeats of an agent.
        "HeartbeatPeriod" heartbeat_period: Nanoseconds,
    }

    /// Settings of the certificate authority.
    struct CaConfig {
        /// The validity of node certificates.
        "NodeCertExpiry" node_cert_expiry: Nanoseconds,
        /// Raising this counter rotates the root certificate.
        "ForceRotate" force_rotate: u64,
        /// The root certificate that the swarm is to have, in PEM. An engine never shows it.
        "SigningCACert" signing_ca_cert: String,
        /// Its private key, in PEM. An engine never shows it.
        "SigningCAKey" signing_ca_key: String,
        /// Authorities that sign node certificates instead of the managers.
        "ExternalCAs" external_cas: Vec<ExternalCa>,
    }

    /// A certificate authority outside the swarm.
    struct ExternalCa {
        /// Its protocol: `cfssl`.
        "Protocol" protocol: String,
        /// Where signing requests go.
        "URL" url: String,
        /// Options of the protocol.
        "Options" options: Pairs,
        /// Its root certificate, in PEM.
        "CACert" ca_cert: String,
    }

    /// Defaults for new tasks.
    struct TaskDefaults {
        /// The log driver of services that name none.
        "LogDriver" log_driver: Option<Driver>,
    }

    /// Settings of encryption at rest.
    struct EncryptionConfig {
        /// True if a restarted manager needs the unlock key.
        "AutoLockManagers" auto_lock_managers: bool,
    }
}
