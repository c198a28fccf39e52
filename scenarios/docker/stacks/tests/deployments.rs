//! Deployments over existing objects agree with those of the docker client.
use std::collections::BTreeMap;

use docker_api::{ConfigSpec, NetworkSpec, SecretSpec, ServiceSpec};
use serde::Deserialize;
use serde_json::{Value, from_value, json};
use stacks::{Client, DeployOptions, Existing, FileError, ResolveImage, Stack, StackFile, remove};

/// A recorded deployment.
#[derive(Deserialize)]
struct Recording {
    name: String,
    files: Vec<String>,
    support_files: BTreeMap<String, String>,
    existing: Existing,
    options: Vec<String>,
    requests: Vec<Request>,
    /// How many images the client looked up in a registry.
    resolved_images: usize,
    stdout: String,
    #[serde(default)]
    error: String,
}

#[derive(Deserialize)]
struct Request {
    method: String,
    path: String,
    #[serde(default)]
    query: BTreeMap<String, String>,
    #[serde(default)]
    body: Value,
}

impl Request {
    /// The request with defaults left out, as the crate writes it.
    fn normalized(&self) -> (String, Value) {
        let version =
            self.query.get("version").map(|version| format!("?version={version}")).unwrap_or_default();
        let body = self.body.clone();
        let kind = self.path.split('/').nth(1).expect("a path names a kind");
        let body = match kind {
            _ if body.is_null() => body,
            "networks" => json!(from_value::<NetworkSpec>(body).expect("it is a network")),
            "secrets" => json!(from_value::<SecretSpec>(body).expect("it is a secret")),
            "configs" => json!(from_value::<ConfigSpec>(body).expect("it is a config")),
            _ => {
                let mut service: ServiceSpec = from_value(body).expect("it is a service");
                forget_new(&mut service);
                json!(service)
            }
        };
        (format!("{} {}{version}", self.method, self.path), body)
    }
}

/// Removes what only the registry and the manager know: digests, platforms, and IDs of objects created on the way.
fn forget_new(service: &mut ServiceSpec) {
    let container = &mut service.task_template.container_spec;
    if let Some(image) = container.image.strip_suffix(&format!("@sha256:{}", "d".repeat(64))) {
        container.image = image.to_owned();
        service.task_template.placement.platforms.clear();
    }
    for id in container.secrets.iter_mut().map(|secret| &mut secret.secret_id) {
        id.drain(if id.starts_with("new-") { 0.. } else { id.len().. });
    }
    for id in container.configs.iter_mut().map(|config| &mut config.config_id) {
        id.drain(if id.starts_with("new-") { 0.. } else { id.len().. });
    }
}

fn options(names: &[String]) -> DeployOptions {
    let has = |name: &str| names.iter().any(|option| option == name);
    let resolve_image = match () {
        () if has("never") => ResolveImage::Never,
        () if has("changed") => ResolveImage::Changed,
        () => ResolveImage::Always,
    };
    DeployOptions { prune: has("--prune"), resolve_image }
}

fn sorted<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items: Vec<T> = items.into_iter().collect();
    items.sort();
    items
}

fn recordings() -> Vec<Recording> {
    serde_json::from_str(include_str!("deployments.json")).expect("the recordings are valid")
}

#[test]
fn recorded_deployments_agree() {
    for recording in recordings() {
        let name = &recording.name;
        let files = |path: &str| {
            let inner = path.strip_prefix("/srv/stacks/demo/").unwrap_or(path);
            recording
                .support_files
                .get(inner)
                .map(|text| text.clone().into_bytes())
                .ok_or(FileError::NotFound)
        };
        let client =
            Client { folder: "/srv/stacks/demo".to_owned(), variables: BTreeMap::new(), files: &files };
        let file =
            |text: &String| StackFile { name: "stack.yml".to_owned(), contents: text.clone().into_bytes() };
        let files: Vec<StackFile> = recording.files.iter().map(file).collect();
        let stack = Stack::read(&files, &client).expect("the files are valid");
        let deployment = stack.deploy("demo", &client, &recording.existing, options(&recording.options));

        let found = deployment.steps.iter().map(|step| {
            let (method, path, body) = step.request.to_http();
            (format!("{method} {path}"), body)
        });
        // The client chooses any order within a kind.
        let key = |(request, body): &(String, Value)| (request.clone(), body["Name"].to_string());
        let (mut found, mut expected): (Vec<_>, Vec<_>) =
            (found.collect(), recording.requests.iter().map(Request::normalized).collect());
        found.sort_by_key(key);
        expected.sort_by_key(key);
        assert_eq!(found, expected, "{name}");

        let kinds = |paths: Vec<String>| {
            let mut kinds: Vec<String> =
                paths.iter().filter_map(|path| path.split('/').nth(1).map(str::to_owned)).collect();
            kinds.dedup();
            kinds
        };
        let found_kinds = kinds(deployment.steps.iter().map(|step| step.request.to_http().1).collect());
        assert_eq!(
            found_kinds,
            kinds(recording.requests.iter().map(|request| request.path.clone()).collect()),
            "{name}"
        );

        let resolved = deployment.steps.iter().filter(|step| step.resolves_image).count();
        assert_eq!(resolved, recording.resolved_images, "{name}");
        let messages =
            deployment.steps.iter().map(|step| step.message.as_str()).filter(|message| !message.is_empty());
        assert_eq!(sorted(messages), sorted(recording.stdout.lines()), "{name}");
        let error = deployment.error.map(|error| error.message).unwrap_or_default();
        assert_eq!(error.trim(), recording.error.trim(), "{name}");
    }
}

#[test]
fn a_stack_is_removed_in_the_order_of_the_client() {
    let recording = &recordings()[0];
    let messages: Vec<String> =
        remove("demo", &recording.existing).into_iter().map(|step| step.message).collect();
    let expected = [
        "Removing service demo_db",
        "Removing service demo_web",
        "Removing secret demo_key",
        "Removing config demo_app",
        "Removing network demo_default",
        "Removing network demo_front",
    ];
    assert_eq!(messages, expected);
    assert_eq!(remove("other", &recording.existing), []);
}
