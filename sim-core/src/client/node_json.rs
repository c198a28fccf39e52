//! `docker node inspect`: the node object.
use super::DisplayContext;
use super::node::manager_address;
use super::service_json::{generic_json, labels_json, meta, platform_json};
use crate::model::json::{Json, Object};
use crate::model::{EngineDescription, NodeDescription, NodeSpec, NodeStatus, Resources, RootCertificate};
use crate::protocol::{ManagerStatus, NodeListing};

/// A node as the engine's API returns it.
pub(super) fn node_json(listed: &NodeListing, root: &RootCertificate, view: DisplayContext) -> Json {
    let NodeListing { node, manager } = listed;
    let NodeSpec { annotations, desired_role, availability } = &*node.spec;
    let spec = Object::new()
        .set_unless_empty("Name", &annotations.name)
        .set("Labels", labels_json(&annotations.labels))
        .set("Role", desired_role.name().to_lowercase())
        .set("Availability", availability.name().to_lowercase());
    let NodeStatus { state, message, address } = &node.status;
    let status = Object::new()
        .set("State", state.name().to_lowercase())
        .set_unless_empty("Message", message.as_ref())
        .set_unless_empty("Addr", address.map(|address| address.to_string()).unwrap_or_default());
    let manager = manager.map(|ManagerStatus { leader, reachable }| {
        Object::new()
            .set_unless_empty("Leader", leader)
            .set("Reachability", if reachable { "reachable" } else { "unreachable" })
            .set_unless_empty("Addr", manager_address(node))
    });
    meta(node.id.text(view.seed), node.meta)
        .set("Spec", spec)
        .set(
            "Description",
            node.description
                .as_deref()
                .map_or(Object::new(), |description| description_json(description, root)),
        )
        .set("Status", status)
        .set_some("ManagerStatus", manager)
        .into()
}

fn description_json(description: &NodeDescription, root: &RootCertificate) -> Object {
    let NodeDescription { hostname, platform, resources, engine } = description;
    let Resources { nano_cpus, memory_bytes, generic } = resources.clone().unwrap_or_default();
    let EngineDescription { version, labels, plugins } = engine.clone().unwrap_or_default();
    let resources = Object::new()
        .set_unless_empty("NanoCPUs", nano_cpus)
        .set_unless_empty("MemoryBytes", memory_bytes)
        .set_list("GenericResources", generic.iter().map(generic_json));
    let plugins: Json =
        plugins.iter().map(|(kind, name)| Object::new().set("Type", kind).set("Name", name)).collect();
    let engine = Object::new()
        .set_unless_empty("EngineVersion", &version)
        .set_unless_empty("Labels", labels_json(&labels))
        .set_unless_empty("Plugins", plugins);
    Object::new()
        .set_unless_empty("Hostname", hostname)
        .set("Platform", platform_json(&platform.clone().unwrap_or_default()))
        .set("Resources", resources)
        .set("Engine", engine)
        .set("TLSInfo", authority_json(root))
}

/// The authority of a swarm, which all its nodes trust.
pub(super) fn authority_json(root: &RootCertificate) -> Object {
    Object::new()
        .set("TrustRoot", &root.pem)
        .set("CertIssuerSubject", &root.subject)
        .set("CertIssuerPublicKey", &root.public_key)
}
