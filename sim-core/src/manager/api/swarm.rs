//! Changes of the cluster object: the swarm's settings, join tokens and unlock key.
use std::sync::Arc;

use crate::kernel::SimDuration;
use crate::model::command::{SwarmChange, SwarmUpdate};
use crate::model::spec::Driver;
use crate::model::{Cluster, ClusterSpec, HEARTBEAT_EPSILON, NodeRole, RaftConfig};
use crate::protocol::{ApiError, SpecError, VALIDITY_MIN};
use crate::store::Transaction;

/// The heartbeat period that stands for those that are too short to be simulated.
const SHORT_HEARTBEAT_PERIOD: SimDuration = SimDuration::from_secs(1);

/// Applies a user's changes to the settings. A heartbeat period or validity of zero is kept, and means that
/// there is none.
///
/// # Errors
/// If certificates would be valid for less than an hour.
pub(super) fn changed_cluster_spec(
    spec: &ClusterSpec,
    change: &SwarmChange,
) -> Result<ClusterSpec, ApiError> {
    let mut spec = spec.clone();
    let SwarmChange {
        heartbeat_period,
        task_history_retention_limit,
        snapshot_interval,
        certificate_validity,
        auto_lock,
    } = change;
    if let Some(period) = heartbeat_period {
        spec.heartbeat_period = *period;
        spec.short_heartbeat_period = None;
    }
    if let Some(validity) = certificate_validity {
        spec.certificate_validity = *validity;
    }
    if let Some(auto_lock) = auto_lock {
        spec.auto_lock = *auto_lock;
    }
    if let Some(limit) = task_history_retention_limit {
        spec.task_history_retention_limit = *limit;
    }
    if let Some(interval) = snapshot_interval {
        spec.raft.snapshot_interval = *interval;
    }
    if !spec.certificate_validity.is_zero() && spec.certificate_validity < VALIDITY_MIN {
        return Err(SpecError::CertificateValidityTooShort.into());
    }
    Ok(spec)
}

/// The spec of an update that sets nothing.
pub(super) fn zero_spec() -> ClusterSpec {
    ClusterSpec {
        heartbeat_period: SimDuration::ZERO,
        task_history_retention_limit: 0,
        raft: RaftConfig { snapshot_interval: 0, log_entries_for_slow_followers: 0 },
        certificate_validity: SimDuration::ZERO,
        election_tick: 0,
        heartbeat_tick: 0,
        ..ClusterSpec::default()
    }
}

/// The cluster object after a request of the Engine API, whose settings are laid over `base`. A new root certificate is
/// in place at once.
///
/// # Errors
/// As for [`changed_cluster_spec`].
pub(super) fn updated_cluster(
    stored: &Cluster,
    base: &ClusterSpec,
    update: &SwarmUpdate,
) -> Result<Cluster, ApiError> {
    let mut spec = changed_cluster_spec(base, &update.change)?;
    let before = &stored.spec;
    for (setting, wanted) in [
        (&mut spec.raft.log_entries_for_slow_followers, update.log_entries_for_slow_followers),
        (&mut spec.keep_old_snapshots, update.keep_old_snapshots),
        (&mut spec.election_tick, update.election_tick),
        (&mut spec.heartbeat_tick, update.heartbeat_tick),
        (&mut spec.force_rotate, update.force_rotate),
    ] {
        *setting = wanted.unwrap_or(*setting);
    }
    if !update.labels.is_empty() {
        spec.labels.clone_from(&update.labels);
    }
    spec.external_cas.extend_from_slice(&update.external_cas);
    if !spec.heartbeat_period.is_zero() && spec.heartbeat_period <= HEARTBEAT_EPSILON {
        spec.short_heartbeat_period =
            Some(std::mem::replace(&mut spec.heartbeat_period, SHORT_HEARTBEAT_PERIOD));
    }
    spec.root = match &update.root {
        Some(root) => root.clone(),
        None if spec.force_rotate != before.force_rotate => before.root.successor(stored.meta.version),
        None => before.root.clone(),
    };
    if let Some(driver) = &update.log_driver {
        spec.default_log_driver = (*driver != Driver::default()).then(|| driver.clone());
    }

    let mut cluster = stored.clone();
    for role in [NodeRole::Worker, NodeRole::Manager] {
        if update.rotated_tokens.contains(&role) || spec.root != before.root {
            cluster.rotate_join_token(role);
        }
    }
    cluster.unlock_keys += u32::from(spec.auto_lock && (update.rotates_unlock_key || !stored.spec.auto_lock));
    cluster.spec = Arc::new(spec);
    Ok(cluster)
}

/// Changes the cluster object. `version` is the one that the user read.
///
/// # Errors
/// If there is no cluster object, or it has changed since then.
pub(super) fn change_cluster(
    transaction: &mut Transaction<'_>,
    version: u64,
    change: impl FnOnce(&mut Cluster),
) -> Result<(), ApiError> {
    let mut cluster = Cluster::clone(transaction.store().cluster().ok_or(ApiError::NoCluster)?);
    cluster.meta.version = version;
    change(&mut cluster);
    Ok(transaction.update_cluster(cluster)?)
}
