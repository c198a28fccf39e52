//! Requests of Engine API clients: JSON bodies that become commands of the simulated client.
pub mod convert;

use std::sync::Arc;

use docker_api::{FromJson, ReadError};
use sim_core::model::DockerCommand;
use sim_core::model::command::{FileCommand, NetworkCommand, ServiceCommand};

use crate::ReplicaCount;

/// Parses a request. `request` has the words that scenario files write after `api`: `service create web`,
/// `service update web`, `network create back`, `secret create key` or `config create site`. `body` is its JSON.
///
/// # Errors
/// The message with which an engine rejects the request.
pub fn command(request: &str, body: &str) -> Result<DockerCommand, String> {
    let service = || -> Result<_, String> {
        let mut create = convert::service(&read(body)?)?;
        Arc::make_mut(&mut create.spec.task).container.keep_init_absent();
        ReplicaCount::new(1).insert(&create.spec).map_err(|exceeded| exceeded.to_string())?;
        Ok(Box::new(create))
    };
    let file = |spec| DockerCommand::File(FileCommand::Create(Box::new(spec)));
    let mut words = request.split(' ');
    Ok(match (words.next(), words.next()) {
        (Some("service"), Some("create")) => DockerCommand::Service(ServiceCommand::Create(service()?)),
        (Some("service"), Some("update")) => DockerCommand::Service(ServiceCommand::Replace(service()?)),
        (Some("network"), Some("create")) => {
            let request: docker_api::NetworkSpec = read(body)?;
            let mut spec = convert::network(&request)?;
            convert::network_extras(&request)?.add_to(&mut spec);
            if spec.driver.is_empty() {
                "overlay".clone_into(&mut spec.driver);
            }
            DockerCommand::Network(NetworkCommand::Create { spec: Box::new(spec) })
        }
        (Some("secret"), Some("create")) => file(convert::secret(&read(body)?)),
        (Some("config"), Some("create")) => file(convert::config(&read(body)?)),
        _ => {
            return Err(format!(
                "unknown request `api {request}`: expected `service create`, `service update`, \
                 `network create`, `volume create`, `secret create` or `config create`, and a name"
            ));
        }
    })
}

pub(crate) fn read<T: FromJson + Default>(body: &str) -> Result<T, String> {
    let invalid = |error: ReadError| format!("invalid JSON: {error}");
    docker_api::from_str::<Option<T>>(body)
        .map_err(invalid)?
        .ok_or("invalid JSON: expected an object".to_owned())
}

#[cfg(test)]
mod tests {
    use sim_core::model::command::ServiceCreate;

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
        let Ok(DockerCommand::Network(NetworkCommand::Create { spec })) = command("network create", body)
        else {
            panic!("the network is valid")
        };
        assert!(spec.ingress);
        assert_eq!(spec.subnets[0].gateway.map(|gateway| gateway.to_string()), Some("10.7.0.9".to_owned()));
    }

    #[test]
    fn a_body_that_is_not_a_spec_is_refused() {
        for body in ["", "null", "[]", r#"{"Mode": {"Global": {}, "Replicated": {}}}"#, r#"{"Name": 7}"#] {
            assert!(command("service create", body).is_err(), "{body}");
        }
    }
}
