//! Changes as clients of the Engine API send them: JSON that becomes a command of the simulated client.
pub mod convert;

use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use sim_core::client::with_digest;
use sim_core::model::command::{FileCommand, NetworkCommand, ServiceCommand, ServiceCreate};
use sim_core::model::{DockerCommand, FileKind, GenericResource};
use stacks::api;

/// Images that can have been pushed under one tag in a run.
const PUSHES_MAX: u32 = 100;

/// Fields whose keys are data.
const MAPS: [&str; 5] = ["Labels", "Options", "DriverOpts", "Sysctls", "ExtraHosts"];

/// The names of all fields. Clients written in other languages than Go write them in any case.
const FIELDS: &str = "Name Labels TaskTemplate Mode UpdateConfig RollbackConfig EndpointSpec ContainerSpec Resources \
    RestartPolicy Placement Networks LogDriver ForceUpdate Runtime Image Command Args Hostname Env Dir User Groups Init \
    StopSignal TTY OpenStdin ReadOnly Mounts StopGracePeriod Healthcheck Hosts DNSConfig Secrets Configs Isolation \
    Sysctls CapabilityAdd CapabilityDrop Ulimits Privileges Test Interval Timeout StartPeriod StartInterval Retries \
    Nameservers Search Options File UID GID SecretID SecretName ConfigID ConfigName Type Source Target Consistency \
    BindOptions VolumeOptions TmpfsOptions Propagation NonRecursive NoCopy DriverConfig Subpath SizeBytes Limits \
    Reservations NanoCPUs MemoryBytes Pids GenericResources DiscreteResourceSpec NamedResourceSpec Kind Value Condition \
    Delay MaxAttempts Window Constraints Preferences Spread SpreadDescriptor MaxReplicas Platforms Architecture OS \
    Aliases DriverOpts Replicated Replicas Global ReplicatedJob GlobalJob MaxConcurrent TotalCompletions Parallelism \
    FailureAction Monitor MaxFailureRatio Order Ports Protocol TargetPort PublishedPort PublishMode Driver IPAM Config \
    Subnet Gateway Internal Attachable Ingress Data Templating CredentialSpec Registry Hard Soft SELinuxContext \
    Disable Role Level NoNewPrivileges";

/// What a client of the API sends, by the words that scenario files have for it after `api`: `service create web`,
/// `service update web`, `network create back`, `secret create key` or `config create site`.
///
/// # Errors
/// What the engine says about the request.
pub fn command(request: &str, body: &str) -> Result<DockerCommand, String> {
    let mut words = request.split(' ');
    match (words.next(), words.next()) {
        (Some("service"), Some("create")) => create_service(body),
        (Some("service"), Some("update")) => replace_service(body),
        (Some("network"), Some("create")) => create_network(body),
        (Some("secret"), Some("create")) => create_file(FileKind::Secret, body),
        (Some("config"), Some("create")) => create_file(FileKind::Config, body),
        _ => Err(format!(
            "unknown request `api {request}`: expected `service create`, `service update`, \
                          `network create`, `secret create` or `config create`, and a name"
        )),
    }
}

/// A new service.
///
/// # Errors
/// What the engine says about the request.
fn create_service(body: &str) -> Result<DockerCommand, String> {
    Ok(DockerCommand::Service(ServiceCommand::Create(Box::new(service(body)?))))
}

/// Another spec for the service of this name.
///
/// # Errors
/// As for [`create_service`].
fn replace_service(body: &str) -> Result<DockerCommand, String> {
    Ok(DockerCommand::Service(ServiceCommand::Replace(Box::new(service(body)?))))
}

/// A new network.
///
/// # Errors
/// As for [`create_service`].
fn create_network(body: &str) -> Result<DockerCommand, String> {
    let value = object(body)?;
    let mut spec: api::NetworkSpec = typed(value.clone())?;
    if spec.driver.is_empty() {
        spec.driver = "overlay".to_owned();
    }
    let mut network = convert::network(&spec)?;
    // Stack files have no words for these.
    network.ingress = value["Ingress"] == true;
    for (place, subnet) in network.subnets.iter_mut().enumerate() {
        subnet.gateway = match value["IPAM"]["Config"][place]["Gateway"].as_str() {
            None | Some("") => None,
            Some(text) => Some(text.parse().map_err(|_| format!("invalid gateway {text}"))?),
        };
    }
    Ok(DockerCommand::Network(NetworkCommand::Create { spec: Box::new(network) }))
}

/// A new secret or config.
///
/// # Errors
/// As for [`create_service`].
fn create_file(kind: FileKind, body: &str) -> Result<DockerCommand, String> {
    let spec = match kind {
        FileKind::Secret => convert::secret(&read(body)?),
        FileKind::Config => convert::config(&read(body)?),
    };
    Ok(DockerCommand::File(FileCommand::Create(Box::new(spec))))
}

fn service(body: &str) -> Result<ServiceCreate, String> {
    let value = object(body)?;
    let mut create = convert::service(&typed(value.clone())?)?;
    let given = create.spec.task.container.image.clone();
    let platforms = create.spec.task.placement.clone().unwrap_or_default().platforms;
    convert::unpin(&mut create);
    let task = std::sync::Arc::make_mut(&mut create.spec.task);
    if let Some(placement) = task.placement.as_mut().filter(|_| !given.contains('@')) {
        placement.platforms = platforms;
    }
    let container = &mut task.container;
    if container.digest.is_some() {
        // Clients ask for the digest of an image themselves. Another image may have got its tag since.
        let image = container.image.clone();
        container.digest = (0..PUSHES_MAX).find(|pushes| with_digest(&image, *pushes) == given).or(Some(0));
    }
    // Stack files have no words for these.
    let template = &value["TaskTemplate"];
    let groups = template["ContainerSpec"]["Groups"].as_array().into_iter().flatten();
    let groups: Vec<&str> = groups.filter_map(Value::as_str).collect();
    if !groups.is_empty() {
        container.other.insert("group".to_owned(), groups.join(","));
    }
    if let Some(reserved) = task.resources.as_mut().and_then(|resources| resources.reservations.as_mut()) {
        let named = template["Resources"]["Reservations"]["GenericResources"].as_array();
        let named = named.into_iter().flatten().map(|resource| &resource["NamedResourceSpec"]);
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let named = named.filter(|resource| resource.is_object());
        // No node has enough of them: the engine accepts such a service, and its tasks wait.
        reserved.generic.extend(named.map(|resource| GenericResource::Named {
            kind: text(&resource["Kind"]),
            value: text(&resource["Value"]),
        }));
    }
    Ok(create)
}

fn read<T: DeserializeOwned>(body: &str) -> Result<T, String> {
    typed(object(body)?)
}

fn object(body: &str) -> Result<Value, String> {
    match serde_json::from_str(body) {
        Ok(value @ Value::Object(_)) => Ok(named_as_in_go(value)),
        Ok(_) => Err("invalid JSON: expected an object".to_owned()),
        Err(error) => Err(format!("invalid JSON: {error}")),
    }
}

fn typed<T: DeserializeOwned>(value: Value) -> Result<T, String> {
    serde_json::from_value(value).map_err(|error| format!("invalid JSON: {error}"))
}

/// The same with the names of fields as the API documents them, and without nulls, which stand for the default.
fn named_as_in_go(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.into_iter().filter(|(_, value)| !value.is_null()).map(|(name, value)| {
                let known = FIELDS.split_whitespace().find(|known| known.eq_ignore_ascii_case(&name));
                let name = known.map_or(name, str::to_owned);
                let value = if MAPS.contains(&&*name) { value } else { named_as_in_go(value) };
                (name, value)
            });
            Value::Object(fields.collect::<Map<_, _>>())
        }
        Value::Array(items) => items.into_iter().map(named_as_in_go).collect(),
        value @ (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_)) => value,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn created(body: &str) -> ServiceCreate {
        match create_service(body) {
            Ok(DockerCommand::Service(ServiceCommand::Create(create))) => *create,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn names_of_fields_may_have_any_case_but_labels_stay() {
        let body = r#"{"name": "web", "Labels": {"name": "x"}, "taskTemplate": {"containerSpec": {"image": "nginx:1"}},
            "mode": {"replicated": {"replicas": 3}}, "UpdateConfig": null}"#;
        let create = created(body);
        assert_eq!(create.spec.annotations.labels.get("name").map(String::as_str), Some("x"));
        assert_eq!(format!("{:?}", create.spec.mode), "Replicated { replicas: 3 }");
        assert_eq!(create.spec.task.container.image, "nginx:1");
    }

    #[test]
    fn a_digest_that_the_client_asked_for_is_recognized() {
        for pushes in [0, 3] {
            let image = with_digest("nginx:1", pushes);
            let body =
                format!(r#"{{"Name": "web", "TaskTemplate": {{"ContainerSpec": {{"Image": "{image}"}}}}}}"#);
            let container = created(&body).spec.task.container.clone();
            assert_eq!((container.image.as_str(), container.digest), ("nginx:1", Some(pushes)));
        }
    }

    #[test]
    fn what_stack_files_have_no_words_for_is_kept() {
        let create = created(
            r#"{"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx:1", "Groups": ["staff", "www"]},
                "Placement": {"Platforms": [{"Architecture": "arm64", "OS": "linux"}]}},
                "UpdateConfig": {"MaxFailureRatio": 0.7}}"#,
        );
        let task = &create.spec.task;
        assert_eq!(task.container.other.get("group").map(String::as_str), Some("staff,www"));
        assert_eq!(task.placement.as_ref().map(|placement| placement.platforms.len()), Some(1));
        assert_eq!(create.spec.update.map(|update| update.max_failure_ratio_ppb), Some(700_000_000));
        let body = r#"{"Name": "in", "Ingress": true,
            "IPAM": {"Config": [{"Subnet": "10.7.0.0/24", "Gateway": "10.7.0.9"}]}}"#;
        let Ok(DockerCommand::Network(NetworkCommand::Create { spec })) = create_network(body) else {
            panic!("the network is valid")
        };
        assert!(spec.ingress);
        assert_eq!(spec.subnets[0].gateway.map(|gateway| gateway.to_string()), Some("10.7.0.9".to_owned()));
    }

    #[test]
    fn what_is_no_spec_is_refused() {
        for body in ["", "[]", r#"{"Mode": {"Global": {}, "Replicated": {}}}"#, r#"{"Name": 7}"#] {
            assert!(create_service(body).is_err(), "{body}");
        }
    }
}
