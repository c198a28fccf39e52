//! Rejects the invalid specs that the docker client would never send.
use std::net::IpAddr;

use docker_api::{CaConfig, NetworkSpec, ServiceSpec, TaskSpec};
use docker_commands::api::convert::address_range;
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
    task(&spec.task_template).map_err(|problem| Response::error(400, problem))?;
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

/// Refuses what SwarmKit's form of a task cannot hold.
fn task(spec: &TaskSpec) -> Result<(), &'static str> {
    let container = &spec.container_spec;
    let resources = &spec.resources;
    if resources.swap_bytes.is_some()
        && resources.limits.as_ref().is_none_or(|limits| limits.memory_bytes == 0)
    {
        return Err("memory swap provided, but no memory-limit was set");
    }
    if let Some(source) = &container.privileges.credential_spec
        && [&source.config, &source.file, &source.registry].iter().filter(|name| !name.is_empty()).count()
            != 1
    {
        return Err(r#"invalid CredentialSpec: must provide exactly one of "file", "registry", or "config""#);
    }
    container.configs.iter().try_for_each(|config| match (&config.file, &config.runtime) {
        (None, None) => Err("invalid Config: either File or Runtime should be set"),
        (Some(_), Some(_)) => Err("invalid Config: cannot specify both File and Runtime"),
        _ => Ok(()),
    })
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

/// A root certificate needs its key, or an authority that has it.
pub(super) fn authority(config: &CaConfig) -> Result<(), Response> {
    match (config.signing_ca_cert.is_empty(), config.signing_ca_key.is_empty()) {
        (true, false) => Err(invalid_argument(
            "if a signing CA key is provided, the signing CA cert must also be provided",
        )),
        (false, true) if config.external_cas.is_empty() => Err(invalid_argument(
            "there must be at least one valid, reachable external CA corresponding to the desired CA certificate",
        )),
        _ => Ok(()),
    }
}

/// Checks the address pools of a network of the swarm.
pub(super) fn network(spec: &NetworkSpec) -> Result<(), Response> {
    if spec.enable_ipv4 == Some(false) {
        return Err(Response::error(400, "IPv4 cannot be disabled in a Swarm scoped network"));
    }
    let invalid = |problem: String| invalid_argument(&format!("ipam configuration: {problem}"));
    for pool in spec.ipam.iter().flat_map(|ipam| &ipam.config).filter(|pool| !pool.subnet.is_empty()) {
        let subnet =
            address_range(&pool.subnet).ok_or_else(|| invalid(format!("invalid subnet {}", pool.subnet)))?;
        for (part, text, address) in [
            ("range", &pool.ip_range, address_range(&pool.ip_range).map(|(address, _)| address)),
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

fn contains((subnet, prefix_bits): (IpAddr, u8), address: IpAddr) -> bool {
    let host_bits = if subnet.is_ipv4() { 32 } else { 128 } - u32::from(prefix_bits);
    let prefix = |address: IpAddr| match address {
        IpAddr::V4(address) => u128::from(address.to_bits()).checked_shr(host_bits),
        IpAddr::V6(address) => address.to_bits().checked_shr(host_bits),
    };
    subnet.is_ipv4() == address.is_ipv4() && prefix(subnet) == prefix(address)
}
