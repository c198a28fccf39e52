//! The requests of `docker stack deploy` and `docker stack rm`, in the order of the client and with its messages.
use std::collections::{BTreeMap, BTreeSet};

use docker_api::{ConfigSpec, NetworkSpec, Pairs, SecretSpec, ServiceSpec, Version};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::client::Client;
use crate::convert::{Converter, IMAGE_LABEL, Problem, STACK_LABEL};
use crate::error::{ErrorKind, StackError};
use crate::stack::Stack;

/// The objects that a manager has already, as the Docker Engine API lists them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Existing {
    /// What `GET /networks` answers.
    pub networks: Vec<ExistingNetwork>,
    /// What `GET /secrets` answers.
    pub secrets: Vec<ExistingObject<SecretSpec>>,
    /// What `GET /configs` answers.
    pub configs: Vec<ExistingObject<ConfigSpec>>,
    /// What `GET /services` answers.
    pub services: Vec<ExistingObject<ServiceSpec>>,
}

/// A network that exists.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct ExistingNetwork {
    /// Its ID.
    pub id: String,
    /// Its name.
    pub name: String,
    /// `swarm` for networks that span the cluster.
    pub scope: String,
    /// Its labels.
    pub labels: Pairs,
}

/// A secret, config or service that exists.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct ExistingObject<T: Default> {
    /// Its ID.
    #[serde(rename = "ID")]
    pub id: String,
    /// Its version, which an update must name.
    pub version: Version,
    /// Its spec.
    pub spec: T,
}

/// Options of `docker stack deploy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeployOptions {
    /// `--prune`: remove services that the files no longer have.
    pub prune: bool,
    /// `--resolve-image`
    pub resolve_image: ResolveImage,
}

/// When the client asks a registry for the digest of an image.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ResolveImage {
    /// For each service.
    #[default]
    Always,
    /// For services that are new or have another image.
    Changed,
    /// Never.
    Never,
}

/// What a client does, up to the end or to its first error.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Deployment {
    /// The changes that it asks for, in order.
    pub steps: Vec<Step>,
    /// Why it aborts; earlier steps are not undone.
    pub error: Option<StackError>,
}

/// A change that the client asks for.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// What the client prints before; empty for updates of secrets and configs.
    pub message: String,
    /// The request.
    pub request: Request,
    /// True if the client first asks a registry for the digest of the image, and adds it to the request.
    pub resolves_image: bool,
}

/// A request to a manager. Updates name the ID and the version of the object.
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "the names say it all")]
pub enum Request {
    CreateNetwork(NetworkSpec),
    CreateSecret(SecretSpec),
    UpdateSecret(String, Version, SecretSpec),
    CreateConfig(ConfigSpec),
    UpdateConfig(String, Version, ConfigSpec),
    CreateService(Box<ServiceSpec>),
    UpdateService(String, Version, Box<ServiceSpec>),
    RemoveService(String),
    RemoveSecret(String),
    RemoveConfig(String),
    RemoveNetwork(String),
}

impl Request {
    /// The method, the path without the version of the API, and the body.
    #[must_use]
    pub fn to_http(&self) -> (&'static str, String, Value) {
        let update = |kind: &str, id: &str, version: &Version| {
            format!("/{kind}/{id}/update?version={}", version.index)
        };
        match self {
            Request::CreateNetwork(spec) => ("POST", "/networks/create".to_owned(), json!(spec)),
            Request::CreateSecret(spec) => ("POST", "/secrets/create".to_owned(), json!(spec)),
            Request::UpdateSecret(id, version, spec) => ("POST", update("secrets", id, version), json!(spec)),
            Request::CreateConfig(spec) => ("POST", "/configs/create".to_owned(), json!(spec)),
            Request::UpdateConfig(id, version, spec) => ("POST", update("configs", id, version), json!(spec)),
            Request::CreateService(spec) => ("POST", "/services/create".to_owned(), json!(spec)),
            Request::UpdateService(id, version, spec) => {
                ("POST", update("services", id, version), json!(spec))
            }
            Request::RemoveService(id) => ("DELETE", format!("/services/{id}"), Value::Null),
            Request::RemoveSecret(id) => ("DELETE", format!("/secrets/{id}"), Value::Null),
            Request::RemoveConfig(id) => ("DELETE", format!("/configs/{id}"), Value::Null),
            Request::RemoveNetwork(id) => ("DELETE", format!("/networks/{id}"), Value::Null),
        }
    }
}

impl Stack {
    /// What `docker stack deploy` asks of a manager that has these objects.
    #[must_use]
    pub fn deploy(
        &self,
        name: &str,
        client: &Client<'_>,
        existing: &Existing,
        options: DeployOptions,
    ) -> Deployment {
        let converter = Converter { compose: &self.compose, client, stack: name };
        let mut deployer = Deployer { converter, existing, options, steps: Vec::new() };
        let result =
            self.check_images().and_then(|()| deployer.deploy().map_err(|problem| self.error(problem)));
        Deployment { steps: deployer.steps, error: result.err() }
    }
}

/// What `docker stack rm` asks of a manager that has these objects. The client prints `Nothing found in stack: NAME` if
/// that is nothing.
#[must_use]
pub fn remove(stack: &str, existing: &Existing) -> Vec<Step> {
    let is_own = |labels: &Pairs| labels.get(STACK_LABEL).is_some_and(|owner| owner == stack);
    let secrets = existing.secrets.iter().filter(|secret| is_own(&secret.spec.labels));
    let secrets =
        secrets.map(|secret| removal("secret", &secret.spec.name, Request::RemoveSecret(secret.id.clone())));
    let configs = existing.configs.iter().filter(|config| is_own(&config.spec.labels));
    let configs =
        configs.map(|config| removal("config", &config.spec.name, Request::RemoveConfig(config.id.clone())));
    let networks = existing.networks.iter().filter(|network| is_own(&network.labels));
    let networks =
        networks.map(|network| removal("network", &network.name, Request::RemoveNetwork(network.id.clone())));
    remove_services(stack, existing, |_| true)
        .into_iter()
        .chain(secrets)
        .chain(configs)
        .chain(networks)
        .collect()
}

/// The steps that remove some services of a stack, in the order of their names.
fn remove_services(stack: &str, existing: &Existing, is_meant: impl Fn(&str) -> bool) -> Vec<Step> {
    let mut services: Vec<_> =
        existing.services.iter().filter(|service| is_meant(&service.spec.name)).collect();
    services.retain(|service| service.spec.labels.get(STACK_LABEL).is_some_and(|owner| owner == stack));
    services.sort_by(|left, right| left.spec.name.cmp(&right.spec.name));
    services
        .iter()
        .map(|service| removal("service", &service.spec.name, Request::RemoveService(service.id.clone())))
        .collect()
}

fn removal(kind: &str, name: &str, request: Request) -> Step {
    Step { message: format!("Removing {kind} {name}"), request, resolves_image: false }
}

struct Deployer<'a> {
    converter: Converter<'a>,
    existing: &'a Existing,
    options: DeployOptions,
    steps: Vec<Step>,
}

impl Deployer<'_> {
    fn deploy(&mut self) -> Result<(), Problem> {
        let stack = self.converter.stack;
        let existing = self.existing;
        if self.options.prune {
            self.prune();
        }
        let networks = self.converter.networks();
        self.check_external_networks(&networks.external)?;
        let is_own = |labels: &Pairs| labels.get(STACK_LABEL).is_some_and(|owner| owner == stack);
        let known = existing.networks.iter().filter(|network| is_own(&network.labels));
        let known: BTreeSet<&str> = known.map(|network| network.name.as_str()).collect();
        for network in networks.to_create.into_iter().filter(|network| !known.contains(network.name.as_str()))
        {
            self.add(format!("Creating network {}", network.name), Request::CreateNetwork(network));
        }
        let secrets = self.converter.secrets()?;
        let secret_ids = ids(&existing.secrets, &secrets, |spec| &spec.name);
        for secret in secrets {
            match existing.secrets.iter().find(|known| known.spec.name == secret.name) {
                Some(known) => {
                    self.add(String::new(), Request::UpdateSecret(known.id.clone(), known.version, secret));
                }
                None => self.add(format!("Creating secret {}", secret.name), Request::CreateSecret(secret)),
            }
        }
        let configs = self.converter.configs()?;
        let config_ids = ids(&existing.configs, &configs, |spec| &spec.name);
        for config in configs {
            match existing.configs.iter().find(|known| known.spec.name == config.name) {
                Some(known) => {
                    self.add(String::new(), Request::UpdateConfig(known.id.clone(), known.version, config));
                }
                None => self.add(format!("Creating config {}", config.name), Request::CreateConfig(config)),
            }
        }
        let mut services = self.converter.services()?;
        for service in &mut services {
            fill_in_ids(stack, service, &secret_ids, &config_ids)?;
        }
        services.into_iter().for_each(|service| self.deploy_service(service));
        Ok(())
    }

    fn add(&mut self, message: String, request: Request) {
        self.steps.push(Step { message, request, resolves_image: false });
    }

    /// Removes services that the files no longer have.
    fn prune(&mut self) {
        let stack = self.converter.stack;
        let kept = &self.converter.compose.services;
        let prefix = format!("{stack}_");
        let is_gone = |name: &str| !kept.contains_key(name.strip_prefix(&prefix).unwrap_or(name));
        self.steps.extend(remove_services(stack, self.existing, is_gone));
    }

    fn check_external_networks(&self, names: &[String]) -> Result<(), Problem> {
        for name in names {
            let known =
                self.existing.networks.iter().find(|network| network.name == *name || network.id == *name);
            let problem = match known {
                Some(network) if network.scope == "swarm" => continue,
                Some(network) => {
                    format!("it is not in the right scope: \"{}\" instead of \"swarm\"", network.scope)
                }
                None => "could not be found. You need to create a swarm-scoped network before the stack is deployed"
                    .to_owned(),
            };
            let message = format!("network \"{name}\" is declared as external, but {problem}");
            return Err(Problem::new(ErrorKind::Reference, message, &["networks", name])
                .with_help(format!("run `docker network create --driver overlay {name}` first")));
        }
        Ok(())
    }

    fn deploy_service(&mut self, mut service: ServiceSpec) {
        let stack = self.converter.stack;
        let existing = self.existing;
        let is_own = |spec: &ServiceSpec| spec.labels.get(STACK_LABEL).is_some_and(|owner| owner == stack);
        let mut known = existing.services.iter().filter(|known| is_own(&known.spec));
        let resolve_image = self.options.resolve_image;
        let Some(known) = known.find(|known| known.spec.name == service.name) else {
            let message = format!("Creating service {}", service.name);
            let request = Request::CreateService(Box::new(service));
            self.steps.push(Step { message, request, resolves_image: resolve_image != ResolveImage::Never });
            return;
        };
        let has_same_image = service.labels.get(IMAGE_LABEL) == known.spec.labels.get(IMAGE_LABEL);
        if has_same_image && resolve_image != ResolveImage::Always {
            // The digest from the last deployment stays; without it, the service would be updated for nothing.
            service
                .task_template
                .container_spec
                .image
                .clone_from(&known.spec.task_template.container_spec.image);
        }
        service.task_template.force_update = known.spec.task_template.force_update;
        self.steps.push(Step {
            message: format!("Updating service {} (id: {})", service.name, known.id),
            request: Request::UpdateService(known.id.clone(), known.version, Box::new(service)),
            resolves_image: match resolve_image {
                ResolveImage::Always => true,
                ResolveImage::Changed => !has_same_image,
                ResolveImage::Never => false,
            },
        });
    }
}

/// The IDs of all secrets or configs by name. Those of new ones are empty.
fn ids<T: Default>(
    existing: &[ExistingObject<T>],
    new: &[T],
    name: fn(&T) -> &String,
) -> BTreeMap<String, String> {
    let new = new.iter().map(|spec| (name(spec).clone(), String::new()));
    new.chain(existing.iter().map(|known| (name(&known.spec).clone(), known.id.clone()))).collect()
}

/// Fills in the IDs of secrets and configs. External ones must exist.
fn fill_in_ids(
    stack: &str,
    service: &mut ServiceSpec,
    secrets: &BTreeMap<String, String>,
    configs: &BTreeMap<String, String>,
) -> Result<(), Problem> {
    let key = service.name.strip_prefix(&format!("{stack}_")).unwrap_or_default().to_owned();
    let id = |kind: &str, ids: &BTreeMap<String, String>, name: &str| {
        ids.get(name).cloned().ok_or_else(|| {
            let message = format!("service {key}: {kind} not found: {name}");
            Problem::new(ErrorKind::Reference, message, &["services", &key, &format!("{kind}s"), name])
                .with_help(format!("run `docker {kind} create {name} FILE` first"))
        })
    };
    let container = &mut service.task_template.container_spec;
    for secret in &mut container.secrets {
        secret.secret_id = id("secret", secrets, &secret.secret_name)?;
    }
    for config in &mut container.configs {
        config.config_id = id("config", configs, &config.config_name)?;
        if let Some(credentials) = &mut container.privileges.credential_spec
            && credentials.config == config.config_name
            && !config.config_id.is_empty()
        {
            credentials.config.clone_from(&config.config_id);
        }
    }
    Ok(())
}
