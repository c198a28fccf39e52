//! What goes into the scenarios of plans and audits: objects with numbers in place of values that may be secret.
use docker_api::Service;
use docker_commands::api::convert::RESOLVE_IMAGE;
use dumps::Dump;
use scenarios::edit::{self, yaml};
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::command::{ResolveImage, ServiceCreate, StackDeploy};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::Exit;
use sim_core::model::{ContainerSpec, Setup};
use stacks::Objects;

use super::assumed::dump::network;
use crate::dump::{Digests, with_digests};

/// Replaces values that may be secret by numbers. Equal values get equal numbers.
pub struct Concealer<'a> {
    digests: Digests,
    setup: &'a Setup,
}

impl<'a> Concealer<'a> {
    pub fn new(setup: &'a Setup) -> Self {
        Concealer { digests: Digests::numbered(), setup }
    }

    /// Conceals a dump. Commands that end by themselves still do so, and health checks that always or never pass.
    /// `originals` are the services with their real command lines.
    pub fn dump<'b>(&self, dump: Dump, originals: impl Iterator<Item = &'b ServiceCreate>) -> Dump {
        let mut dump = with_digests(dump, &self.digests);
        let originals: SortedMap<&str, _> =
            originals.map(|create| (&*create.spec.annotations.name, &create.spec.task.container)).collect();
        for service in &mut dump.services {
            let concealed = &mut service.spec.task_template.container_spec;
            let Some(original) = originals.get(&*service.spec.name) else { continue };
            if (&concealed.command, &concealed.args) != (&original.command, &original.args)
                && let Some(Exit { code, after }) = self.setup.images.natural_end(original)
            {
                let script = format!("{}; exit {code}", sleep(after));
                concealed.command = Vec::new();
                concealed.args = vec!["sh".to_owned(), "-c".to_owned(), script];
            }
            let Some(test) = concealed.healthcheck.as_ref().map(|check| check.test.clone()) else { continue };
            let Some(stand_in) = self.stand_in_for_check(original, &test) else { continue };
            let tasks = dump.tasks.iter_mut().filter(|task| task.service_id == service.id);
            let specs = [&mut service.spec].into_iter().chain(&mut service.previous_spec);
            let templates = specs.map(|spec| &mut spec.task_template).chain(tasks.map(|task| &mut task.spec));
            let checks = templates.filter_map(|template| template.container_spec.healthcheck.as_mut());
            checks.filter(|check| check.test == test).for_each(|check| check.test.clone_from(&stand_in));
        }
        dump
    }

    /// A test that ends as the health check of `original` does. None if its `concealed` test does that already.
    fn stand_in_for_check(&self, original: &ContainerSpec, concealed: &[String]) -> Option<Vec<String>> {
        original.health.as_ref().filter(|check| check.test != concealed)?;
        let script = match CheckVerdict::on_usual_host(original, self.setup)? {
            CheckVerdict::NeverPasses { .. } => "exit 1".to_owned(),
            CheckVerdict::AlwaysPasses { takes } if takes.is_zero() => "true".to_owned(),
            CheckVerdict::AlwaysPasses { takes } => sleep(takes),
            CheckVerdict::Described | CheckVerdict::AsksProgram { .. } | CheckVerdict::Unknown => {
                return None;
            }
        };
        // The comment keeps different checks different, so that a change from one to another still replaces tasks.
        let comment = reports::on_one_line(&concealed.join(" "));
        Some(vec!["CMD-SHELL".to_owned(), format!("{script} # {comment}")])
    }

    /// Conceals the objects of a stack, by the rules of [`Self::dump`].
    pub fn objects(&self, mut objects: Objects, originals: &[ServiceCreate]) -> Objects {
        let service =
            |spec: docker_api::ServiceSpec| Service { id: spec.name.clone(), spec, ..Default::default() };
        let dump = Dump {
            services: objects.services.into_iter().map(service).collect(),
            networks: objects.networks.iter().cloned().map(network).collect(),
            secrets: objects.secrets,
            configs: objects.configs,
            ..Dump::default()
        };
        let Dump { services, networks, mut secrets, configs, .. } = self.dump(dump, originals.iter());
        for (spec, concealed) in objects.networks.iter_mut().zip(networks) {
            spec.options = concealed.options;
            spec.labels = concealed.labels;
            spec.ipam = spec.ipam.take().and(Some(concealed.ipam));
        }
        // Docker refuses an empty secret.
        secrets.iter_mut().for_each(|secret| secret.data = b"(hidden)".to_vec());
        Objects {
            services: services.into_iter().map(|dumped| dumped.spec).collect(),
            secrets,
            configs,
            ..objects
        }
    }

    /// The keys `docker` and `input` of a timeline entry that deploys these objects, concealed. Each is on lines of its own.
    pub fn deployment(&self, objects: Objects, deploy: &StackDeploy) -> String {
        let objects = json!(self.objects(objects, &deploy.services));
        let lists = objects.as_object().into_iter().flatten().filter_map(|(key, list)| {
            let items: Vec<String> = list.as_array()?.iter().map(|item| format!("        {item}")).collect();
            (!items.is_empty()).then(|| format!("\"{key}\": [\n{}\n      ]", items.join(",\n")))
        });
        let resolve = RESOLVE_IMAGE
            .iter()
            .find(|(_, mode)| *mode == deploy.resolve_image && *mode != ResolveImage::Always);
        let flags = resolve.map(|(word, _)| format!("--resolve-image={word} ")).unwrap_or_default();
        let line =
            format!("api stack deploy {}{flags}{}", if deploy.prune { "--prune " } else { "" }, deploy.stack);
        format!(
            "    docker: {}\n    input: |\n      {{{}}}\n",
            yaml::scalar(&line),
            lists.collect::<Vec<_>>().join(", ")
        )
    }
}

/// The command that waits for this long.
fn sleep(time: SimDuration) -> String {
    format!("sleep {}.{:03}", time.as_secs(), time.as_millis() % 1_000)
}

/// The keys of the scenario of a dump.
pub fn scenario_of(dump: &Dump) -> Value {
    with_single_dollars(edit::value(&dump.to_bare_scenario()).unwrap_or_default())
}

/// The texts of a scenario as they are meant. Writing them doubles the dollar signs again.
pub fn with_single_dollars(value: Value) -> Value {
    match value {
        Value::String(text) => text.replace("$$", "$").into(),
        Value::Array(items) => items.into_iter().map(with_single_dollars).collect(),
        Value::Object(fields) => {
            Value::Object(fields.into_iter().map(|(key, value)| (key, with_single_dollars(value))).collect())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value,
    }
}
