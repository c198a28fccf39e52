//! Requests of Engine API clients: JSON bodies that become commands of the simulated client.
pub mod convert;
mod network;
mod swarm;

use std::sync::Arc;

use docker_api::{FromJson, ReadError};
use sim_core::model::command::{
    FileCommand, NetworkCommand, NodeCommand, NodeReference, ServiceCommand, ServiceCreate, StackCommand,
    SwarmCommand,
};
use sim_core::model::spec::{ContainerBlocks, MountBlock};
use sim_core::model::{DockerCommand, NodeRole};

use crate::ReplicaCount;

/// Parses a request. `request` has the words that scenario files write after `api`, such as `service create web`. `body`
/// is its JSON.
///
/// # Errors
/// The message with which an engine rejects the request.
pub fn command(request: &str, body: &str) -> Result<DockerCommand, String> {
    let create_file = |spec| DockerCommand::File(FileCommand::Create(Box::new(spec)));
    let update_file = |spec| DockerCommand::File(FileCommand::Replace(Box::new(spec)));
    Ok(match request.split(' ').collect::<Vec<_>>()[..] {
        ["service", "create", ref words @ ..] => {
            DockerCommand::Service(ServiceCommand::Create(service(words, body)?))
        }
        ["service", "update", ref words @ ..] => {
            DockerCommand::Service(ServiceCommand::Replace(service(words, body)?))
        }
        ["network", "create", ..] => {
            let request: docker_api::NetworkSpec = read(body)?;
            let mut spec = convert::network(&request)?;
            network::add_extras(&request, &mut spec.extras)?;
            if spec.driver.is_empty() {
                "overlay".clone_into(&mut spec.driver);
            }
            DockerCommand::Network(NetworkCommand::Create { spec: Box::new(spec) })
        }
        ["secret", "create", ..] => create_file(convert::secret(&read(body)?)),
        ["config", "create", ..] => create_file(convert::config(&read(body)?)),
        ["secret", "update", ..] => update_file(convert::secret(&read(body)?)),
        ["config", "update", ..] => update_file(convert::config(&read(body)?)),
        ["node", "update", node] => {
            let node = NodeReference::Name(node.to_owned());
            DockerCommand::Node(NodeCommand::Replace { node, spec: convert::node(&read(body)?)? })
        }
        ["swarm", "update", ref flags @ ..] => update_swarm(flags, body)?,
        ["stack", "deploy", ref flags @ .., stack] => deploy_stack(stack, flags, body)?,
        _ => {
            return Err(format!(
                "unknown request `api {request}`: expected `create` or `update` of a `service`, `secret` or `config`, \
                 `network create`, `volume create`, `node update` or `stack deploy`, and a name; or `swarm init` or `swarm update`"
            ));
        }
    })
}

/// A `swarm init` with the settings in `body`.
pub(crate) fn init_swarm(mut init: SwarmCommand, body: &str) -> Result<SwarmCommand, String> {
    if let SwarmCommand::Init { change, settings, .. } = &mut init
        && *change == Default::default()
    {
        *settings = Some(Box::new(swarm::settings(&read(body)?)?));
        return Ok(init);
    }
    Err("`api swarm init` takes the settings of the swarm from its input, not from flags".to_owned())
}

/// All requests of `docker stack deploy`. The body has the objects of the stack.
fn deploy_stack(stack: &str, flags: &[&str], body: &str) -> Result<DockerCommand, String> {
    const KEYS: [&str; 5] = ["networks", "external_networks", "secrets", "configs", "services"];
    let invalid = |error: serde_json::Error| format!("invalid JSON: {error}");
    let lists: serde_json::Map<String, serde_json::Value> = serde_json::from_str(body).map_err(invalid)?;
    if let Some(key) = lists.keys().find(|key| !KEYS.contains(&key.as_str())) {
        return Err(format!("unknown key `{key}` in the input: expected one of {}", KEYS.join(", ")));
    }
    let mut deploy = convert::stack(stack, serde_json::from_value(lists.into()).map_err(invalid)?)?;
    for flag in flags {
        match flag.split_once('=') {
            None if *flag == "--prune" => deploy.prune = true,
            Some(("--resolve-image", word)) => deploy.resolve_image = convert::resolve_image(word)?,
            _ => {
                return Err(format!(
                    "unknown word `{flag}` after `api stack deploy`: expected `--prune` or `--resolve-image=WHEN`"
                ));
            }
        }
    }
    Ok(DockerCommand::Stack(StackCommand::Deploy(Box::new(deploy))))
}

fn update_swarm(flags: &[&str], body: &str) -> Result<DockerCommand, String> {
    let mut update = swarm::settings(&read(body)?)?;
    for flag in flags {
        match *flag {
            "--rotate-worker-token" => update.rotated_tokens.push(NodeRole::Worker),
            "--rotate-manager-token" => update.rotated_tokens.push(NodeRole::Manager),
            "--rotate-unlock-key" => update.rotates_unlock_key = true,
            _ => {
                return Err(format!(
                    "unknown word `{flag}` after `api swarm update`: expected `--rotate-worker-token`, \
                     `--rotate-manager-token` or `--rotate-unlock-key`"
                ));
            }
        }
    }
    Ok(DockerCommand::Swarm(SwarmCommand::Replace(Box::new(update))))
}

/// A service in the form in which it was sent: an absent block stays absent, and an empty one stays.
/// `words` are those of the request, where `--with-registry-auth` stands for the header `X-Registry-Auth`.
fn service(words: &[&str], body: &str) -> Result<Box<ServiceCreate>, String> {
    let (spec, sent): (docker_api::ServiceSpec, docker_api::ServiceBlocks) = (read(body)?, read(body)?);
    let mut create = convert::service(&spec)?;
    ReplicaCount::new(1).insert(&create.spec).map_err(|exceeded| exceeded.to_string())?;
    let container = &spec.task_template.container_spec;
    let sent_task = &sent.task_template;
    let task = Arc::make_mut(&mut create.spec.task);
    create.spec.endpoint.take_if(|_| sent.endpoint_spec.is_none());
    task.resources.take_if(|_| sent_task.resources.is_none());
    task.placement.take_if(|_| sent_task.placement.is_none());
    task.container.keep_init_absent();
    for (mount, sent) in task.container.mounts.iter_mut().zip(&container.mounts) {
        let driver = sent.volume_options.as_ref().and_then(|volume| volume.driver_config.clone());
        let blocks = [
            (MountBlock::Volume, sent.volume_options == Some(Default::default())),
            (MountBlock::Driver, driver == Some(Default::default())),
            (MountBlock::Tmpfs, sent.tmpfs_options == Some(Default::default())),
        ];
        for (block, _) in blocks.into_iter().filter(|(_, is_empty)| *is_empty) {
            mount.options.add_empty_block(block);
        }
    }
    let blocks = ContainerBlocks {
        dns: sent_task.container_spec.dns_config.is_some(),
        privileges: sent_task.container_spec.privileges.is_some(),
        selinux_context: container.privileges.selinux_context.is_some(),
    };
    create.spec.keep_form(blocks);
    if words.contains(&"--with-registry-auth") {
        create.send_credentials();
    }
    Ok(Box::new(create))
}

pub(crate) fn read<T: FromJson + Default>(body: &str) -> Result<T, String> {
    let invalid = |error: ReadError| format!("invalid JSON: {error}");
    docker_api::from_str::<Option<T>>(body)
        .map_err(invalid)?
        .ok_or("invalid JSON: expected an object".to_owned())
}

#[cfg(test)]
mod tests {
    use sim_core::model::spec::ContainerOptions;

    use super::*;

    fn created(body: &str) -> ServiceCreate {
        match command("service create", body) {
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
    fn fields_that_stack_files_lack_are_kept() {
        let create = created(
            r#"{"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "nginx:1", "Groups": ["staff", "www,data"]},
                "Placement": {"Platforms": [{"Architecture": "arm64", "OS": "linux"}]}},
                "UpdateConfig": {"MaxFailureRatio": 0.7}}"#,
        );
        let task = &create.spec.task;
        assert_eq!(ContainerOptions::of(&task.container).groups, ["staff", "www,data"]);
        assert_eq!(task.placement.as_ref().map(|placement| placement.platforms.len()), Some(1));
        assert_eq!(create.spec.update.map(|update| update.max_failure_ratio_ppb), Some(700_000_000));
        let body = r#"{"Name": "in", "Ingress": true,
            "IPAM": {"Config": [{"Subnet": "10.7.0.0/24", "Gateway": "10.7.0.9"}]}}"#;
        let Ok(DockerCommand::Network(NetworkCommand::Create { spec })) = command("network create", body)
        else {
            panic!("the network is valid")
        };
        assert!(spec.ingress);
        assert_eq!(spec.subnets[0].gateway.map(|gateway| gateway.to_string()), Some("10.7.0.9".to_owned()));
    }

    #[test]
    fn a_misspelt_list_of_a_stack_is_refused() {
        assert!(command("stack deploy s", r#"{"services": []}"#).is_ok());
        let refusal = command("stack deploy --prune s", r#"{"service": []}"#).unwrap_err();
        assert!(refusal.starts_with("unknown key `service`"), "{refusal}");
    }

    #[test]
    fn a_body_that_is_not_a_spec_is_refused() {
        for body in ["", "null", "[]", r#"{"Mode": {"Global": {}, "Replicated": {}}}"#, r#"{"Name": 7}"#] {
            assert!(command("service create", body).is_err(), "{body}");
        }
    }
}
