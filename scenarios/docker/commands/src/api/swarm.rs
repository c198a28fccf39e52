//! Converts the specs of the swarm and of its nodes.
use docker_api::{self as api, Nanoseconds};
use sim_core::kernel::SimDuration;
use sim_core::model::command::{SwarmChange, SwarmUpdate};
use sim_core::model::{Availability, ExternalCa, NodeRole, NodeSpec, RootCertificate};

use super::convert::{annotations, driver};

/// The settings of a swarm. Zero stands for an absent value, unless the API can tell them apart.
pub(super) fn settings(spec: &api::SwarmSpec) -> Result<SwarmUpdate, String> {
    if !["", "default"].contains(&spec.name.as_str()) {
        return Err(r#"swarm spec must be named "default""#.to_owned());
    }
    let unless_zero = |number: u64| (number != 0).then_some(number);
    let count = |field: &str, number: i64| {
        u64::try_from(number).map(unless_zero).map_err(|_| format!("{field} cannot be negative"))
    };
    let duration =
        |field, Nanoseconds(nanos)| count(field, nanos).map(|nanos| nanos.map(SimDuration::from_nanos));
    let raft = &spec.raft;
    let authority = &spec.ca_config;
    let change = SwarmChange {
        heartbeat_period: duration("Dispatcher.HeartbeatPeriod", spec.dispatcher.heartbeat_period)?,
        task_history_retention_limit: spec.orchestration.task_history_retention_limit,
        snapshot_interval: unless_zero(raft.snapshot_interval),
        certificate_validity: duration("CAConfig.NodeCertExpiry", authority.node_cert_expiry)?,
        auto_lock: spec.encryption_config.auto_lock_managers.then_some(true),
    };
    let mut update = SwarmUpdate { change, ..SwarmUpdate::default() };
    update.labels.clone_from(&spec.labels);
    update.log_entries_for_slow_followers = unless_zero(raft.log_entries_for_slow_followers);
    update.keep_old_snapshots = raft.keep_old_snapshots;
    update.election_tick = count("Raft.ElectionTick", raft.election_tick)?;
    update.heartbeat_tick = count("Raft.HeartbeatTick", raft.heartbeat_tick)?;
    update.log_driver = spec.task_defaults.log_driver.as_ref().map(driver);
    update.external_cas = authority.external_cas.iter().map(external_ca).collect::<Result<_, _>>()?;
    update.force_rotate = unless_zero(authority.force_rotate);
    update.root = Some(&*authority.signing_ca_cert).filter(|pem| !pem.is_empty()).map(root).transpose()?;
    Ok(update)
}

fn external_ca(spec: &api::ExternalCa) -> Result<ExternalCa, String> {
    if !spec.protocol.eq_ignore_ascii_case("cfssl") {
        return Err(format!("invalid protocol: {:?}", spec.protocol));
    }
    let mut ca = ExternalCa::default();
    ca.url.clone_from(&spec.url);
    ca.options.clone_from(&spec.options);
    ca.certificate.clone_from(&spec.ca_cert);
    Ok(ca)
}

fn root(pem: &str) -> Result<RootCertificate, String> {
    let info =
        api::TlsInfo::of_certificate(pem).ok_or("CAConfig.SigningCACert: expected one certificate in PEM")?;
    let mut root = RootCertificate::default();
    root.pem = info.trust_root;
    root.subject = info.cert_issuer_subject;
    root.public_key = info.cert_issuer_public_key;
    Ok(root)
}

/// The spec of a node.
///
/// # Errors
/// The message with which an engine rejects an unknown role or availability.
pub fn node(spec: &api::NodeSpec) -> Result<NodeSpec, String> {
    let mut roles = [NodeRole::Worker, NodeRole::Manager].into_iter();
    let mut availabilities = [Availability::Active, Availability::Pause, Availability::Drain].into_iter();
    Ok(NodeSpec {
        annotations: annotations(&spec.name, &spec.labels),
        desired_role: roles
            .find(|role| role.name().eq_ignore_ascii_case(&spec.role))
            .ok_or_else(|| format!("invalid Role: {:?}", spec.role))?,
        availability: availabilities
            .find(|availability| availability.name().eq_ignore_ascii_case(&spec.availability))
            .ok_or_else(|| format!("invalid Availability: {:?}", spec.availability))?,
    })
}
