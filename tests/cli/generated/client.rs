//! What `docker stack deploy` and `docker inspect` ask of the API, without the simulated client that plans use.
use serde_json::{Value, json};
use stacks::{Client, Stack, StackFile};

use super::items;
use crate::serve::Served;

pub(super) const STACK: &str = "s";

pub(super) fn get(served: &Served, path: &str) -> Value {
    serde_json::from_str(&served.ask(&format!("GET {path}"), "").1).expect("the API answers in JSON")
}

/// False if the engine refuses a service. It stops there.
pub(super) fn deploy(served: &Served, text: &str, prunes: bool) -> bool {
    let (file, client) =
        (StackFile { name: "stack.yml".to_owned(), contents: text.into() }, Client::without_files());
    let objects = Stack::read(&[file], &client).and_then(|stack| stack.objects(STACK, &client));
    let (objects, services) = (objects.expect("the client accepts the file"), get(served, "/services"));
    let is_gone = |service: &&Value| {
        prunes && objects.services.iter().all(|spec| service["Spec"]["Name"] != *spec.name)
    };
    for service in items(&services).filter(is_gone) {
        served.ask(&format!("DELETE /services/{}", service["ID"].as_str().unwrap_or_default()), "");
    }
    for network in objects.networks.iter().filter(|_| items(&services).next().is_none()) {
        let mut spec = json!(network);
        spec["Driver"] = "overlay".into();
        assert_eq!(served.ask("POST /networks/create", &spec.to_string()).0, 201);
    }
    objects.services.iter().all(|service| {
        let (mut spec, image) = (json!(service), &service.task_template.container_spec.image);
        if let Some(digest) =
            get(served, &format!("/distribution/{image}/json"))["Descriptor"]["digest"].as_str()
        {
            spec["TaskTemplate"]["ContainerSpec"]["Image"] = format!("{image}@{digest}").into();
        }
        let line = match get(served, &format!("/services/{}", service.name))["Version"]["Index"].as_u64() {
            Some(version) => format!("POST /services/{}/update?version={version}", service.name),
            None => "POST /services/create".to_owned(),
        };
        served.ask(&line, &spec.to_string()).0 < 300
    })
}

/// The text of a plain dump.
pub(super) fn dump(served: &Served) -> String {
    ["info", "nodes", "services", "tasks", "networks"]
        .map(|list| served.ask(&format!("GET /{list}"), "").1)
        .join("\n")
}
