//! What clients of older API versions send and expect.
use serde_json::Value;
use sim_core::EngineQuery;
use sim_core::model::FileKind;
use sim_core::model::image::ImageReference;

use super::{Call, Engine};
use crate::http::{Request, Response, field_mut};

/// Fields of a service's spec, each with the minor version that introduced it. Engines ignore it in older requests.
const INTRODUCED: [(u32, &str); 17] = [
    (40, "TaskTemplate.ContainerSpec.Sysctls"),
    (40, "TaskTemplate.ContainerSpec.Privileges.CredentialSpec.Config"),
    (40, "TaskTemplate.Placement.MaxReplicas"),
    (41, "TaskTemplate.ContainerSpec.CapabilityAdd"),
    (41, "TaskTemplate.ContainerSpec.CapabilityDrop"),
    (41, "TaskTemplate.ContainerSpec.Ulimits"),
    (41, "TaskTemplate.Resources.Limits.Pids"),
    (41, "Mode.ReplicatedJob"),
    (41, "Mode.GlobalJob"),
    (44, "TaskTemplate.ContainerSpec.Privileges.Seccomp"),
    (44, "TaskTemplate.ContainerSpec.Privileges.AppArmor"),
    (44, "TaskTemplate.ContainerSpec.Privileges.NoNewPrivileges"),
    (44, "TaskTemplate.ContainerSpec.Healthcheck.StartInterval"),
    (46, "TaskTemplate.ContainerSpec.OomScoreAdj"),
    (46, "TaskTemplate.ContainerSpec.Mounts.TmpfsOptions.Options"),
    (52, "TaskTemplate.Resources.SwapBytes"),
    (52, "TaskTemplate.Resources.MemorySwappiness"),
];

/// The body of a request that has the spec of a service, as the current version writes it.
pub(super) fn service_spec(call: &Call<'_>) -> Result<String, Response> {
    let request = call.request;
    let sent: Value = request.json()?;
    let mut spec = sent.clone();
    for (_, path) in INTRODUCED.iter().filter(|(minor, _)| request.predates(*minor)) {
        clear(&mut spec, path);
    }
    if request.predates(44)
        && let Some(networks) = field_mut(&mut spec, "Networks").map(Value::take)
        && let Some(Value::Object(task)) = field_mut(&mut spec, "TaskTemplate")
        && !networks.is_null()
    {
        let is_empty = |list: &Value| list.is_null() || list.as_array().is_some_and(Vec::is_empty);
        task.retain(|name, list| !(name.eq_ignore_ascii_case("Networks") && is_empty(list)));
        if !task.keys().any(|name| name.eq_ignore_ascii_case("Networks")) {
            task.insert("Networks".to_owned(), networks);
        }
    }
    if request.predates(30) {
        pin_image(call.engine()?, &mut spec);
    }
    Ok(if spec == sent { request.body.clone() } else { spec.to_string() })
}

/// Adds the digest to the image of a spec, unless it has one or the registry lacks it. Newer clients do that themselves.
fn pin_image(engine: Engine<'_>, spec: &mut Value) -> Option<()> {
    let image = ["TaskTemplate", "ContainerSpec", "Image"].into_iter().try_fold(spec, field_mut)?;
    let tagged =
        ImageReference::parse(image.as_str()?).filter(|image| !image.has_digest())?.tagged().to_string();
    let found = engine.document(&EngineQuery::Distribution(tagged.clone())).ok()?;
    *image = format!("{tagged}@{}", found["Descriptor"]["digest"].as_str()?).into();
    Some(())
}

/// Sets the field at a path to `null`, in each item of the lists on the way.
fn clear(value: &mut Value, path: &str) {
    if let Value::Array(items) = value {
        return items.iter_mut().for_each(|item| clear(item, path));
    }
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    match field_mut(value, name) {
        Some(field) if rest.is_empty() => *field = Value::Null,
        Some(field) => clear(field, rest),
        None => {}
    }
}

/// Refuses a new secret or config that the version of its request cannot describe.
pub(super) fn check_file(request: &Request, kind: FileKind) -> Result<(), Response> {
    if request.predates(37)
        && field_mut(&mut request.json()?, "Templating").is_some_and(|driver| !driver.is_null())
    {
        let problem = format!("{} templating is not supported before API version 1.37", kind.name());
        return Err(Response::error(400, &problem));
    }
    Ok(())
}

/// A service or a list of services in version 1.24, which has the networks at the top of a spec.
pub(super) fn oldest_services(mut services: Value) -> Value {
    if let Value::Array(list) = services {
        return list.into_iter().map(oldest_services).collect();
    }
    for spec in ["Spec", "PreviousSpec"] {
        if let Some(networks) = services[spec]["TaskTemplate"].get("Networks").cloned() {
            services[spec]["Networks"] = networks;
        }
    }
    services
}

/// The details of a container in the version of a request.
pub(super) fn container(request: &Request, mut details: Value) -> Value {
    const OF_BRIDGE: [&str; 8] = [
        "EndpointID",
        "Gateway",
        "GlobalIPv6Address",
        "GlobalIPv6PrefixLen",
        "IPAddress",
        "IPPrefixLen",
        "IPv6Gateway",
        "MacAddress",
    ];
    let settings = &mut details["NetworkSettings"];
    if let Some(bridge) = settings["Networks"].get("bridge").filter(|_| request.predates(52)).cloned() {
        for field in OF_BRIDGE {
            settings[field] = bridge[field].clone();
        }
    }
    details
}

/// An image or a list of images in the version of a request.
pub(super) fn images(request: &Request, mut images: Value) -> Value {
    if let Value::Array(list) = images {
        return list.into_iter().map(|image| self::images(request, image)).collect();
    }
    if request.predates(44) {
        images["VirtualSize"] = images["Size"].clone();
    }
    images
}
