//! The swarm itself: its settings, tokens and unlock key, and how engines join and leave it.
use docker_api::{InitRequest, JoinRequest, SwarmSpec, UnlockRequest};
use docker_commands::shell::quote;
use scenarios::lab::adopted_address;
use serde_json::{Value, json};

use super::pending::Success;
use super::{Call, Engine, Reply, validation, with_force};
use crate::http::{Response, field_mut};
use crate::session::parse_command;

/// The parameters of an update that rotate a secret, each with its flag.
const ROTATIONS: [(&str, &str); 3] = [
    ("rotateWorkerToken", " --rotate-worker-token"),
    ("rotateManagerToken", " --rotate-manager-token"),
    ("rotateManagerUnlockKey", " --rotate-unlock-key"),
];

/// The key is empty without autolock.
pub(super) fn unlock_key(engine: Engine<'_>) -> Result<Response, Response> {
    let key = engine.simulated.swarm()?.unlock_key(engine.view.seed());
    Ok(Response::json(200, &json!({ "UnlockKey": key.unwrap_or_default() })))
}

pub(super) fn init(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: InitRequest = call.request.json()?;
    let mut line = "api swarm init".to_owned();
    // Outside a swarm it makes no difference.
    let is_outside = call.engine().is_ok_and(|engine| engine.simulated.membership().state == "inactive");
    if request.force_new_cluster && !is_outside {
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
    call.send(&line, Some(&settings(request.spec)?), Success::NodeId)
}

pub(super) fn join(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: JoinRequest = call.request.json()?;
    let remote = request.remote_addrs.first();
    let remote = remote.ok_or_else(|| Response::error(400, "at least 1 RemoteAddr is required to join"))?;
    let availability = availability_flag(&request.availability);
    let rest = format!("{availability} --token {} {}", quote(&request.join_token), quote(remote));
    // The engine needs an advertised address only if the host adopts it.
    let mut body: Value = call.request.json()?;
    let address =
        field_mut(&mut body, "AdvertiseAddr").and_then(|address| address.as_str()).unwrap_or_default();
    let advertising = format!("swarm join --advertise-addr {}{rest}", quote(address));
    let parsed = parse_command(call.state.cluster(), &advertising, None).ok();
    let adopted = parsed.and_then(|parsed| adopted_address(call.state.cluster(), call.host, &parsed));
    let line = if adopted.is_some() { advertising } else { format!("swarm join{rest}") };
    call.send(&line, None, Success::Empty(200))
}

pub(super) fn leave(mut call: Call<'_>) -> Result<Reply, Response> {
    call.send(&with_force("swarm leave", call.request), None, Success::Empty(200))
}

pub(super) fn unlock(mut call: Call<'_>) -> Result<Reply, Response> {
    let request: UnlockRequest = call.request.json()?;
    call.send("swarm unlock", Some(&request.unlock_key), Success::Empty(200))
}

pub(super) fn update(mut call: Call<'_>) -> Result<Reply, Response> {
    let wanted = settings(call.request.json()?)?;
    call.check_version(call.engine()?.simulated.swarm()?.meta.version)?;
    let mut line = "api swarm update".to_owned();
    for (parameter, flag) in ROTATIONS {
        if call.request.boolean(parameter)? {
            line += flag;
        }
    }
    call.send(&line, Some(&wanted), Success::Empty(200))
}

fn availability_flag(availability: &str) -> String {
    if availability.is_empty() { String::new() } else { format!(" --availability {}", quote(availability)) }
}

/// A spec as the input of a command. The private key of a root certificate is left out, so that no session saves it.
fn settings(mut spec: SwarmSpec) -> Result<String, Response> {
    validation::authority(&spec.ca_config)?;
    spec.ca_config.signing_ca_key.clear();
    Ok(json!(spec).to_string())
}
