//! Finds the values of stack files in the cluster of a dump, which has them as digests or with defaults filled in.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::kernel::SimDuration;
use sim_core::model::command::{ServiceCreate, StackDeploy};
use sim_core::model::setup::{ExistingObjects, ExistingService};
use sim_core::model::spec::{ContainerOptions, DEFAULT_RESTART_DELAY};
use sim_core::model::{FileSpec, Labels, NetworkSpec, RestartCondition, RestartPolicy, TaskSpec};
use stacks::api::ConfigSpec;

use super::digest::{self, Digests, KEY_VARIABLE};
use super::objects::CREDENTIAL_SPEC;
use crate::question::PlanError;

/// Gets a value with its name, and returns what replaces it.
type Visitor<'a> = dyn FnMut(&str, &str) -> Option<String> + 'a;

/// Replaces each digest in a cluster by its value, if the deployment has that value. The remaining digests differ from all
/// values of the deployment, as the values behind them do. `variables` may have the key.
///
/// # Errors
/// If the digests were made with a key, and that is missing or another one.
pub(crate) fn recognize(
    existing: &mut ExistingObjects,
    deploy: &StackDeploy,
    variables: &BTreeMap<String, String>,
) -> Result<(), PlanError> {
    let key = variables.get(KEY_VARIABLE).map(String::as_str).filter(|key| !key.is_empty());
    let mut dictionary = Dictionary { deploy, key, salts: BTreeMap::new() };
    for file in &mut existing.files {
        let Some((digest, salt)) = str::from_utf8(&file.data).ok().and_then(digest::find) else { continue };
        let Some(known) = dictionary.of(salt) else { continue };
        let name = &file.annotations.name;
        let mut own =
            deploy.files.iter().filter(|own| own.kind == file.kind && own.annotations.name == *name);
        if let Some(own) = own.find(|own| known.digests.of(name, &*own.data) == digest) {
            file.data.clone_from(&own.data);
        }
    }
    let services = existing.services.iter_mut().flat_map(|service| {
        let older = service.tasks.iter_mut().filter_map(|task| task.older.as_deref_mut());
        std::iter::once(&mut service.create).chain(&mut service.previous).chain(older)
    });
    visit(services, &mut existing.networks, &mut existing.files, &mut |_, value| {
        let (digest, salt) = digest::find(value)?;
        dictionary.of(salt)?.values.get(digest).cloned()
    });
    if dictionary.salts.values().any(Option::is_none) {
        let problem = match key {
            Some(_) => format!("the dump was made with another key than the one in {KEY_VARIABLE}"),
            None => "the dump was made with a key, without which its values cannot be compared".to_owned(),
        };
        let help = format!("set {KEY_VARIABLE} as it was set for `swarm-sim dump`");
        return Err(PlanError::Refused { problem, help });
    }
    existing.services.iter_mut().for_each(|service| adopt_defaults(service, deploy));
    Ok(())
}

/// True if a value of a dump is concealed, wholly or in part.
pub(crate) fn has_digest(value: &str) -> bool {
    digest::find(value).is_some()
}

/// True if a dump shows that a config has another content than this one. `variables` may have the key.
pub(crate) fn is_other_content(
    config: &ConfigSpec,
    content: &[u8],
    variables: &BTreeMap<String, String>,
) -> bool {
    let Some((digest, salt)) = str::from_utf8(&config.data).ok().and_then(digest::find) else {
        return !config.data.is_empty() && config.data != content;
    };
    let key = variables.get(KEY_VARIABLE).map(String::as_str).filter(|key| !key.is_empty());
    Digests::of_salt(salt, key).is_some_and(|digests| digests.of(&config.name, content) != digest)
}

/// The values of a deployment by their digests.
struct Dictionary<'a> {
    deploy: &'a StackDeploy,
    key: Option<&'a str>,
    /// None for a salt that needs another key.
    salts: BTreeMap<String, Option<Salted>>,
}

struct Salted {
    digests: Digests,
    values: BTreeMap<String, String>,
}

/// The most salts for which digests are computed. A dump has one.
const SALTS_MAX: usize = 16;

impl Dictionary<'_> {
    fn of(&mut self, salt: &str) -> Option<&Salted> {
        if !self.salts.contains_key(salt) && self.salts.len() < SALTS_MAX {
            let salted = Digests::of_salt(salt, self.key).map(|digests| {
                let (mut own, mut values) = (self.deploy.clone(), BTreeMap::new());
                visit(own.services.iter_mut(), &mut own.networks, &mut own.files, &mut |name, value| {
                    values.insert(digests.of(name, value), value.to_owned());
                    None
                });
                Salted { digests, values }
            });
            self.salts.insert(salt.to_owned(), salted);
        }
        self.salts.get(salt)?.as_ref()
    }
}

/// Visits each text that a dump may have as a digest.
fn visit<'a>(
    services: impl Iterator<Item = &'a mut ServiceCreate>,
    networks: &mut [NetworkSpec],
    files: &mut [FileSpec],
    visitor: &mut Visitor<'_>,
) {
    services.for_each(|create| visit_service(create, visitor));
    for network in networks {
        visit_pairs(&mut network.annotations.labels, visitor);
        visit_pairs(&mut network.options, visitor);
    }
    for file in files {
        visit_pairs(&mut file.annotations.labels, visitor);
        for driver in file.driver.iter_mut().chain(&mut file.templating) {
            visit_pairs(&mut driver.options, visitor);
        }
    }
}

fn visit_service(create: &mut ServiceCreate, visitor: &mut Visitor<'_>) {
    visit_pairs(&mut create.spec.annotations.labels, visitor);
    create.networks.iter_mut().for_each(|network| visit_pairs(&mut network.driver_options, visitor));
    let task = Arc::make_mut(&mut create.spec.task);
    task.log_driver.iter_mut().for_each(|driver| visit_pairs(&mut driver.options, visitor));
    let mut options = ContainerOptions::of(&task.container);
    visit_pairs(&mut options.sysctls, visitor);
    options.credential_spec.iter_mut().for_each(|(_, source)| visit_value(CREDENTIAL_SPEC, source, visitor));
    let container = &mut task.container;
    container.other = options.to_text();
    visit_pairs(&mut container.labels, visitor);
    for entry in &mut container.env {
        if let Some((name, value)) = entry.split_once('=')
            && let Some(value) = visitor(name, value)
        {
            *entry = format!("{name}={value}");
        }
    }
    let check = container.health.iter_mut().flat_map(|check| &mut check.test);
    for argument in container.command.iter_mut().chain(&mut container.args).chain(check) {
        visit_value("", argument, visitor);
    }
    for mount in &mut container.mounts {
        visit_pairs(&mut mount.options.labels, visitor);
        visit_pairs(&mut mount.options.driver, visitor);
    }
}

fn visit_pairs(pairs: &mut Labels, visitor: &mut Visitor<'_>) {
    pairs.iter_mut().for_each(|(name, value)| visit_value(name, value, visitor));
}

fn visit_value(name: &str, value: &mut String, visitor: &mut Visitor<'_>) {
    if let Some(other) = visitor(name, value) {
        *value = other;
    }
}

/// `docker service inspect` fills in defaults, and only tasks show whether they were written out. Without a task, they
/// are taken to be written as in the deployment.
fn adopt_defaults(service: &mut ExistingService, deploy: &StackDeploy) {
    let name = &service.create.spec.annotations.name;
    let own = deploy.services.iter().find(|own| own.spec.annotations.name == *name);
    let Some(own) = own.filter(|_| service.tasks.is_empty()).map(|own| &*own.spec.task) else { return };
    let grace = |task: &TaskSpec| task.container.stop_grace_period.unwrap_or(SimDuration::from_secs(10));
    let restart = |task: &TaskSpec| {
        let always = RestartPolicy { condition: RestartCondition::Any, ..RestartPolicy::default() };
        let RestartPolicy { condition, delay, max_attempts, window } = task.restart.unwrap_or(always);
        (condition, delay.unwrap_or(DEFAULT_RESTART_DELAY), max_attempts, window.unwrap_or_default())
    };
    let amounts = |task: &TaskSpec| {
        let resources = task.resources.clone().unwrap_or_default();
        (resources.limits.unwrap_or_default(), resources.reservations.unwrap_or_default())
    };
    let task = Arc::make_mut(&mut service.create.spec.task);
    if grace(task) == grace(own) {
        task.container.stop_grace_period = own.container.stop_grace_period;
    }
    if restart(task) == restart(own) {
        task.restart = own.restart;
    }
    if amounts(task) == amounts(own) {
        task.resources.clone_from(&own.resources);
    }
    let mut options = ContainerOptions::of(&task.container);
    options.init = options.init.or(ContainerOptions::of(&own.container).init.filter(|init| !init));
    task.container.other = options.to_text();
}
