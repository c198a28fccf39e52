//! The recorded test program as images of a scenario.
//!
//! The real program takes its behaviour from its environment and its arguments, a simulated one from its image. So each
//! behaviour gets a tag of its own, which is removed again from all output.
use std::sync::Arc;

use scenarios::Cluster;
use serde_json::{Map, Value, json};
use sim_core::model::command::{STACK_IMAGE_LABEL, ServiceCommand, SpecChange, StackCommand};
use sim_core::model::{ContainerSpec, DockerCommand, ServiceSpec};

use super::recording::StackRecording;

/// What stands between an image and the number of a behaviour.
const MARK: &str = "-behaviour";

/// The behaviours that a run has used so far.
#[derive(Debug, Default)]
pub(super) struct Programs(Vec<Program>);

/// An image with the keys that describe one of its behaviours.
#[derive(Debug, PartialEq)]
struct Program {
    image: String,
    keys: Map<String, Value>,
}

impl Programs {
    pub(super) fn count(&self) -> usize {
        self.0.len()
    }

    /// The key `images` of the scenario. The engine had all images, and no registry.
    pub(super) fn images(&self, recording: &StackRecording) -> Value {
        let entry = |(index, program): (usize, &Program)| {
            let mut keys = program.keys.clone();
            keys.insert("cached".to_owned(), "all".into());
            keys.insert("missing".to_owned(), true.into());
            let volumes = recording.volumes_of(&program.image);
            if !volumes.is_empty() {
                keys.insert("data".to_owned(), json!({ "volumes": volumes }));
            }
            (self.reference(index), Value::Object(keys))
        };
        self.0.iter().enumerate().map(entry).collect()
    }

    /// Gives the containers of a command the images of their behaviours.
    pub(super) fn assign(&mut self, command: &mut DockerCommand, cluster: &Cluster) {
        if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            deploy.services.iter_mut().for_each(|create| self.assign_to(&mut create.spec));
        } else if let DockerCommand::Service(
            ServiceCommand::Create(create) | ServiceCommand::Replace(create),
        ) = command
        {
            self.assign_to(&mut create.spec);
        } else if let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command
            && let Some(service) = cluster.store().and_then(|store| store.service_by_name(service))
        {
            let mut spec = ServiceSpec::clone(&service.spec);
            for change in changes.iter() {
                // The command reports a change that is refused.
                let _ = change.apply(&mut spec, &|_| None);
            }
            let image = self.image_of(&spec.task.container);
            if image != spec.task.container.image {
                changes.push(SpecChange::Image(image));
            }
        }
    }

    fn assign_to(&mut self, spec: &mut ServiceSpec) {
        let image = self.image_of(&spec.task.container);
        if let Some(label) = spec.annotations.labels.get_mut(STACK_IMAGE_LABEL) {
            label.clone_from(&image);
        }
        Arc::make_mut(&mut spec.task).container.image = image;
    }

    fn image_of(&mut self, container: &ContainerSpec) -> String {
        let program = Program { image: without_marks(&container.image), keys: behaviour(container) };
        let index = self.0.iter().position(|known| *known == program).unwrap_or_else(|| {
            self.0.push(program);
            self.0.len() - 1
        });
        self.reference(index)
    }

    fn reference(&self, index: usize) -> String {
        let Program { image, keys } = &self.0[index];
        if keys.is_empty() { image.clone() } else { format!("{image}{MARK}{index}") }
    }
}

/// A text with the images as they were recorded.
pub(super) fn without_marks(text: &str) -> String {
    let mut parts = text.split(MARK);
    let first = parts.next().unwrap_or_default();
    std::iter::once(first)
        .chain(parts.map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit())))
        .collect()
}

/// The keys of an image for what a container tells the program to do.
fn behaviour(container: &ContainerSpec) -> Map<String, Value> {
    let mut keys = Map::new();
    let time = |name: &str| {
        let value =
            container.env.iter().find_map(|variable| variable.strip_prefix(name)?.strip_prefix('='))?;
        Some(format!("{}ms", value.parse::<u32>().ok()?))
    };
    if let Some(time) = time("LISTEN_MS") {
        keys.insert("server".to_owned(), json!({ "listens_after": time }));
    }
    if let Some(time) = time("SERVE_MS") {
        keys.insert("stop".to_owned(), time.into());
    }
    let command: Vec<&str> =
        container.command.iter().chain(&container.args).flat_map(|part| words(part)).collect();
    if let Some(at) = command.iter().position(|word| *word == "eat")
        && let Some(megabytes) = command.get(at + 1).and_then(|number| number.parse::<u32>().ok())
    {
        // A shell that has more to do runs the program as its child.
        let is_child = command[0].ends_with("sh") && command.len() > at + 2;
        keys.insert("memory".to_owned(), json!({ "start": format!("{megabytes}M"), "in_child": is_child }));
    }
    let check: Vec<&str> =
        container.health.iter().flat_map(|check| &check.test).flat_map(|part| words(part)).collect();
    let lookups = check.split(|word| *word == "nslookup").skip(1);
    let names = lookups.filter_map(|arguments| arguments.iter().find(|word| !word.starts_with('-')));
    let names: Vec<&str> = names.map(|name| name.trim_end_matches('.')).collect();
    if !names.is_empty() {
        keys.insert("health".to_owned(), json!({ "needs": names }));
    }
    keys
}

/// The words of a shell script.
fn words(script: &str) -> impl Iterator<Item = &str> {
    script.split([' ', ';', '|', '&']).filter(|word| !word.is_empty())
}
