//! The swarm itself: its settings, tokens and unlock key, and how engines join and leave it.
use docker_api::{InitRequest, JoinRequest, Nanoseconds, SwarmSpec, UnlockRequest};
use docker_commands::shell::quote;
use serde_json::json;
use sim_core::EngineQuery;
use sim_core::kernel::SimDuration;
use sim_core::model::ClusterSpec;

use super::pending::Success;
use super::{Call, Engine, Reply, with_force};
use crate::http::Response;
use crate::stubs::swarm::InertSettings;

/// The parameters of an update that rotate a secret, each with its command.
const ROTATIONS: [(&str, &str); 3] = [
    ("rotateWorkerToken", "swarm join-token --rotate --quiet worker"),
    ("rotateManagerToken", "swarm join-token --rotate --quiet manager"),
    ("rotateManagerUnlockKey", "swarm unlock-key --rotate --quiet"),
];

pub(super) fn inspect(engine: Engine<'_>) -> Result<Response, Response> {
    let mut swarm = engine.document(&EngineQuery::Swarm)?;
    engine.stubs.swarm.apply(&mut swarm);
    Ok(Response::json(200, &swarm))
}

/// The key is empty without autolock.
pub(super) fn unlock_key(engine: Engine<'_>) -> Result<Response, Response> {
    let key = engine.simulated.swarm()?.unlock_key(engine.view.seed());
    Ok(Response::json(200, &json!({ "UnlockKey": key.unwrap_or_default() })))
}

pub(super) fn init(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: InitRequest = call.request.json()?;
    let mut line = "swarm init".to_owned();
    if request.force_new_cluster {
        line += " --force-new-cluster";
    }
    // The name of an interface leads to the host's own address, which is the default.
    if request.advertise_addr.starts_with(|c: char| c.is_ascii_digit()) {
        line += &format!(" --advertise-addr {}", quote(&request.advertise_addr));
    }
    if request.data_path_port != 0 {
        line += &format!(" --data-path-port {}", request.data_path_port);
    }
    for pool in &request.default_addr_pool {
        line += &format!(" --default-addr-pool {}", quote(pool));
    }
    if !request.default_addr_pool.is_empty() && request.subnet_size != 0 {
        line += &format!(" --default-addr-pool-mask-length {}", request.subnet_size);
    }
    line += &availability_flag(&request.availability);
    line += &setting_flags(&request.spec, &ClusterSpec::default());
    let reply = call.send(&line, None, Success::NodeId)?;
    call.stubs().swarm = InertSettings::of(&request.spec);
    Ok(reply)
}

pub(super) fn join(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: JoinRequest = call.request.json()?;
    let remote = request.remote_addrs.first();
    let remote = remote.ok_or_else(|| Response::error(400, "at least 1 RemoteAddr is required to join"))?;
    let availability = availability_flag(&request.availability);
    let line = format!("swarm join{availability} --token {} {}", quote(&request.join_token), quote(remote));
    call.send(&line, None, Success::Empty(200))
}

pub(super) fn leave(mut call: Call<'_>) -> Result<Reply, Response> {
    call.send(&with_force("swarm leave", call.request), None, Success::Empty(200))
}

pub(super) fn unlock(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: UnlockRequest = call.request.json()?;
    call.send("swarm unlock", Some(&request.unlock_key), Success::Empty(200))
}

/// The client sends the whole spec of the swarm. The difference becomes a command, and so does each rotation.
pub(super) fn update(mut call: Call<'_>) -> Result<Reply, Response> {
    let engine = call.engine()?;
    let swarm = engine.simulated.swarm()?;
    // Autolock stays as it is if the request does not mention it.
    let mut unchanged = SwarmSpec::default();
    unchanged.encryption_config.auto_lock_managers = swarm.spec.auto_lock;
    let wanted = call.request.json_over(unchanged)?;
    call.check_version(swarm.meta.version)?;
    if ![0, engine.stubs.swarm.force_rotate].contains(&wanted.ca_config.force_rotate) {
        return Err(Response::error(501, "replacing the swarm's root CA is not simulated"));
    }
    let mut lines = Vec::new();
    let flags = setting_flags(&wanted, &swarm.spec);
    if !flags.is_empty() {
        lines.push(format!("swarm update{flags}"));
    }
    for (parameter, line) in ROTATIONS {
        if call.request.boolean(parameter)? {
            lines.push(line.to_owned());
        }
    }
    let mut reply = Reply::Done(Response::empty(200));
    for line in lines {
        reply = call.send(&line, None, Success::Empty(200))?;
    }
    call.stubs().swarm.update(&wanted);
    Ok(reply)
}

fn availability_flag(availability: &str) -> String {
    if availability.is_empty() { String::new() } else { format!(" --availability {}", quote(availability)) }
}

/// The flags of `swarm init` and `swarm update` for a spec, omitting unset and unchanged settings.
fn setting_flags(wanted: &SwarmSpec, current: &ClusterSpec) -> String {
    let duration = |Nanoseconds(wanted): Nanoseconds, current: SimDuration| {
        (wanted != 0 && u64::try_from(wanted) != Ok(current.as_nanos())).then(|| format!("{wanted}ns"))
    };
    let history = wanted.orchestration.task_history_retention_limit;
    let history = history.filter(|limit| *limit != current.task_history_retention_limit);
    let snapshots = Some(wanted.raft.snapshot_interval);
    let snapshots = snapshots.filter(|interval| ![0, current.raft.snapshot_interval].contains(interval));
    let auto_lock = Some(wanted.encryption_config.auto_lock_managers).filter(|on| *on != current.auto_lock);
    let flags = [
        ("--task-history-limit", history.map(|limit| limit.to_string())),
        ("--snapshot-interval", snapshots.map(|interval| interval.to_string())),
        ("--dispatcher-heartbeat", duration(wanted.dispatcher.heartbeat_period, current.heartbeat_period)),
        ("--cert-expiry", duration(wanted.ca_config.node_cert_expiry, current.certificate_validity)),
        ("--autolock", auto_lock.map(|on| on.to_string())),
    ];
    flags.into_iter().filter_map(|(flag, value)| Some(format!(" {flag}={}", value?))).collect()
}
