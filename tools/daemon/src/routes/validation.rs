//! What an engine refuses in a spec, as far as the docker client could never send it.
use std::net::IpAddr;

use docker_api::{NetworkSpec, NodeSpec, ServiceSpec};
use serde_json::Value;
use sim_core::model::FileKind;

use super::Call;
use crate::http::{Response, field_mut};

pub(super) fn invalid_argument(problem: &str) -> Response {
    Response::error(400, &format!("rpc error: code = InvalidArgument desc = {problem}"))
}

pub(super) fn service(call: &Call<'_>) -> Result<(), Response> {
    let spec: ServiceSpec = call.request.json()?;
    runtime(call.request.json()?)?;
    let mut configs = spec.update_config.iter().chain(&spec.rollback_config);
    if configs.any(|config| !(0.0..=1.0).contains(&config.max_failure_ratio)) {
        return Err(invalid_argument(
            "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1",
        ));
    }
    let container = &spec.task_template.container_spec;
    references(
        call,
        FileKind::Secret,
        container.secrets.iter().map(|file| (&file.secret_id, &file.secret_name)),
    )?;
    references(
        call,
        FileKind::Config,
        container.configs.iter().map(|file| (&file.config_id, &file.config_name)),
    )
}

fn runtime(mut spec: Value) -> Result<(), Response> {
    let runtime = field_mut(&mut spec, "TaskTemplate").and_then(|task| field_mut(task, "Runtime"));
    let Some(runtime) = runtime.filter(|runtime| !runtime.is_null()) else { return Ok(()) };
    match runtime.as_str() {
        Some("" | "container") => Ok(()),
        Some("plugin") => Err(Response::error(501, "services of plugins are not simulated")),
        _ => Err(Response::error(400, &format!("error creating service; unsupported runtime {runtime}"))),
    }
}

/// Each reference needs the full id and the name of the same secret or config.
fn references<'a>(
    call: &Call<'_>,
    kind: FileKind,
    references: impl Iterator<Item = (&'a String, &'a String)>,
) -> Result<(), Response> {
    // Without an engine or a leader, the command waits or fails.
    let Ok(engine) = call.engine() else { return Ok(()) };
    let mut missing = Vec::new();
    for (id, name) in references {
        if id.is_empty() || name.is_empty() {
            return Err(invalid_argument(&format!("malformed {} reference", kind.name())));
        }
        match engine.simulated.file(kind, id) {
            Ok(file) if file.name() == name && file.id.text(engine.view.seed()) == *id => {}
            Err(refusal) if refusal.status >= 500 => return Ok(()),
            Ok(_) | Err(_) => missing.push(name.as_str()),
        }
    }
    if missing.is_empty() {
        return Ok(());
    }
    let plural = if missing.len() > 1 { "s" } else { "" };
    Err(invalid_argument(&format!("{}{plural} not found: {}", kind.name(), missing.join(", "))))
}

pub(super) fn node(spec: &NodeSpec) -> Result<(), Response> {
    for (field, value, known) in [
        ("Role", &spec.role, &["worker", "manager"][..]),
        ("Availability", &spec.availability, &["active", "pause", "drain"][..]),
    ] {
        if !known.iter().any(|known| known.eq_ignore_ascii_case(value)) {
            return Err(Response::error(400, &format!("invalid {field}: {value:?}")));
        }
    }
    Ok(())
}

/// Checks the address pools of a network of the swarm.
pub(super) fn network(spec: &NetworkSpec) -> Result<(), Response> {
    let invalid = |problem: String| invalid_argument(&format!("ipam configuration: {problem}"));
    for pool in spec.ipam.iter().flat_map(|ipam| &ipam.config).filter(|pool| !pool.subnet.is_empty()) {
        let subnet =
            parse_cidr(&pool.subnet).ok_or_else(|| invalid(format!("invalid subnet {}", pool.subnet)))?;
        for (part, text, address) in [
            ("range", &pool.ip_range, parse_cidr(&pool.ip_range).map(|(address, _)| address)),
            ("gateway", &pool.gateway, pool.gateway.parse().ok()),
        ] {
            match address {
                None if !text.is_empty() => return Err(invalid(format!("invalid {part} {text}"))),
                Some(address) if !contains(subnet, address) => {
                    return Err(invalid(format!("subnet {} does not contain {part} {text}", pool.subnet)));
                }
                Some(_) | None => {}
            }
        }
    }
    Ok(())
}

/// The address of `ADDRESS/BITS`, and the number of bits after its prefix.
fn parse_cidr(text: &str) -> Option<(IpAddr, u32)> {
    let (address, prefix) = text.split_once('/')?;
    let address: IpAddr = address.parse().ok()?;
    let bits: u32 = if address.is_ipv4() { 32 } else { 128 };
    Some((address, bits.checked_sub(prefix.parse().ok()?)?))
}

fn contains((subnet, host_bits): (IpAddr, u32), address: IpAddr) -> bool {
    let prefix = |address: IpAddr| match address {
        IpAddr::V4(address) => u128::from(address.to_bits()).checked_shr(host_bits),
        IpAddr::V6(address) => address.to_bits().checked_shr(host_bits),
    };
    subnet.is_ipv4() == address.is_ipv4() && prefix(subnet) == prefix(address)
}
