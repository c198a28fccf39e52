//! The writes of a command as values.
use crate::model::details::{Action, ObjectChange, ObjectKind};
use crate::protocol::{ApiRequest, ApiResponse, ApiWrite, NodeQuery};

/// The change that a request asks for. `None` for reads, and for changes to the swarm's own settings.
pub(super) fn requested(request: &ApiRequest, seed: u64) -> Option<ObjectChange> {
    use Action::{Create, Remove, Update};
    use ObjectKind::{File, Network, Node, Service};
    let ApiRequest::Write(write) = request else { return None };
    let (action, kind, name) = match write {
        ApiWrite::CreateService(create) => (Create, Service, create.spec.annotations.name.clone()),
        ApiWrite::ReplaceService { create, .. } => (Update, Service, create.spec.annotations.name.clone()),
        ApiWrite::UpdateService { service, .. }
        | ApiWrite::ScaleService { service, .. }
        | ApiWrite::RollbackService { service } => (Update, Service, service.clone()),
        ApiWrite::RemoveService { service } => (Remove, Service, service.clone()),
        ApiWrite::UpdateNode { node, .. }
        | ApiWrite::ReplaceNode { node, .. }
        | ApiWrite::SetNodeRole { node, .. } => (Update, Node, node_text(node, seed)),
        ApiWrite::RemoveNode { node, .. } => (Remove, Node, node_text(node, seed)),
        ApiWrite::CreateNetwork(spec) => (Create, Network, spec.annotations.name.clone()),
        ApiWrite::RemoveNetwork { network } => (Remove, Network, network.clone()),
        ApiWrite::CreateFile(spec) => (Create, File(spec.kind), spec.annotations.name.clone()),
        ApiWrite::UpdateFile(spec) => (Update, File(spec.kind), spec.annotations.name.clone()),
        ApiWrite::RemoveFile { kind, file } => (Remove, File(*kind), file.clone()),
        ApiWrite::UpdateSwarm(_)
        | ApiWrite::ConfigureSwarm(_)
        | ApiWrite::ReplaceSwarm(_)
        | ApiWrite::RotateJoinToken(_)
        | ApiWrite::RotateUnlockKey => return None,
    };
    Some(ObjectChange { action, kind, name, id: None })
}

/// The change that a successful request has made.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other responses contain no new id")]
pub(super) fn completed(request: &ApiRequest, response: &ApiResponse, seed: u64) -> Option<ObjectChange> {
    let id = match response {
        ApiResponse::RoleUnchanged(_) => return None,
        ApiResponse::ServiceCreated(service) => Some(service.text(seed)),
        ApiResponse::NetworkCreated(network) => Some(network.text(seed)),
        ApiResponse::FileCreated(file) => Some(file.text(seed)),
        _ => None,
    };
    Some(ObjectChange { id, ..requested(request, seed)? })
}

/// The node as the user specified it.
pub(super) fn node_text(node: &NodeQuery, seed: u64) -> String {
    match node {
        NodeQuery::Id(node) => node.text(seed),
        NodeQuery::Text(text) => text.clone(),
    }
}
