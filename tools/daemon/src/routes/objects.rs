//! Writes to services, nodes, secrets and configs.
use docker_api::{Annotations, NodeSpec, SecretSpec};
use docker_commands::shell::quote;
use sim_core::model::FileKind;

use super::pending::Success;
use super::{Call, Reply};
use crate::http::Response;

/// Creates a service, network, secret or config. The response has its id under `id_key`.
pub(super) fn create(mut call: Call<'_>, kind: &str, id_key: &'static str) -> Result<Reply, Response> {
    let request = call.request;
    // The name in the line is only a caption, and must not look like shell syntax in a saved scenario.
    let name = request.json::<Annotations>()?.name;
    let caption = name.replace(|c: char| !c.is_ascii_alphanumeric() && !"_.".contains(c), "-");
    let line = format!("api {kind} create {}", if caption.is_empty() { "-" } else { &caption });
    call.send(&line, Some(&request.body), Success::Created(id_key))
}

/// Sends a command such as `service rm`, which succeeds with `status`.
pub(super) fn remove(
    mut call: Call<'_>,
    command: &str,
    reference: &str,
    status: u16,
) -> Result<Reply, Response> {
    call.send(&format!("{command} {}", quote(reference)), None, Success::Empty(status))
}

pub(super) fn update_service(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let request = call.request;
    let wanted: Annotations = request.json()?;
    let service = call.engine()?.simulated.service(reference)?;
    call.check_version(service.meta.version)?;
    let name = service.name();
    if request.parameter("rollback") == Some("previous") {
        return call.send(&format!("service rollback --detach {name}"), None, Success::Updated);
    }
    if !wanted.name.is_empty() && wanted.name != name {
        return Err(Response::error(
            501,
            "rpc error: code = Unimplemented desc = renaming services is not supported",
        ));
    }
    call.send(&format!("api service update {name}"), Some(&request.body), Success::Updated)
}

/// The client sends the whole spec of a node. The difference becomes a command.
pub(super) fn update_node(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let wanted: NodeSpec = call.request.json()?;
    let node = call.engine()?.simulated.node(reference)?;
    call.check_version(node.meta.version)?;
    let mut flags = String::new();
    for (flag, wanted, current) in [
        ("--role", &wanted.role, node.spec.desired_role.name()),
        ("--availability", &wanted.availability, node.spec.availability.name()),
    ] {
        if !wanted.is_empty() && !wanted.eq_ignore_ascii_case(current) {
            flags += &format!(" {flag} {}", quote(&wanted.to_lowercase()));
        }
    }
    let labels = &node.spec.annotations.labels;
    for (name, value) in wanted.labels.iter().filter(|(name, value)| labels.get(*name) != Some(value)) {
        flags += &format!(" --label-add {}", quote(&format!("{name}={value}")));
    }
    for name in labels.keys().filter(|name| !wanted.labels.contains_key(*name)) {
        flags += &format!(" --label-rm {}", quote(name));
    }
    if flags.is_empty() {
        return Ok(Reply::Done(Response::empty(200)));
    }
    call.send(&format!("node update{flags} {}", quote(reference)), None, Success::Empty(200))
}

/// Docker allows only the labels of a secret or config to change, and no command of the simulated client does that. An
/// update that changes nothing succeeds: `docker stack deploy` sends one for each secret and config that exists.
pub(super) fn update_file(call: &Call<'_>, kind: FileKind, reference: &str) -> Result<Reply, Response> {
    // The spec of a config has a subset of these fields.
    let wanted: SecretSpec = call.request.json()?;
    let file = call.engine()?.simulated.file(kind, reference)?;
    call.check_version(file.meta.version)?;
    if wanted.name != file.name() || (!wanted.data.is_empty() && wanted.data != *file.spec.data) {
        let problem = "rpc error: code = InvalidArgument desc = only updates to Labels are allowed";
        return Err(Response::error(400, problem));
    }
    if wanted.labels != file.spec.annotations.labels {
        let problem = format!(
            "changing the labels of a {} is not simulated: remove it and create it again",
            kind.name()
        );
        return Err(Response::error(501, &problem));
    }
    Ok(Reply::Done(Response::empty(200)))
}
