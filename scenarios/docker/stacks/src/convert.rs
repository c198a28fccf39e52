//! Turns the files of a stack into the objects that the docker client creates.
mod mounts;
mod service;

use std::collections::BTreeSet;

use docker_api::{ConfigSpec, Driver, Ipam, IpamPool, NetworkSpec, Pairs, SecretSpec, ServiceSpec};

use crate::client::{Client, FileError};
use crate::compose::{Compose, FileObject, Service};
use crate::error::ErrorKind;

/// The label that tells to which stack an object belongs.
pub const STACK_LABEL: &str = "com.docker.stack.namespace";
/// The label of a service with its image as the file names it.
pub const IMAGE_LABEL: &str = "com.docker.stack.image";

/// An error that only shows after the files are merged.
#[derive(Debug)]
pub(crate) struct Problem {
    pub(crate) kind: ErrorKind,
    pub(crate) message: String,
    /// The key path of the error.
    pub(crate) keys: Vec<String>,
    pub(crate) help: String,
}

impl Problem {
    pub(crate) fn new(kind: ErrorKind, message: impl Into<String>, keys: &[&str]) -> Self {
        let keys = keys.iter().map(|key| (*key).to_owned()).collect();
        Problem { kind, message: message.into(), keys, help: String::new() }
    }

    pub(crate) fn with_help(self, help: impl Into<String>) -> Self {
        Problem { help: help.into(), ..self }
    }

    /// The error with its context as a prefix.
    fn within(self, keys: &[&str]) -> Self {
        let keys = keys.iter().map(|key| (*key).to_owned()).chain(self.keys).collect();
        Problem { keys, ..self }
    }
}

/// The networks of a stack.
pub(crate) struct Networks {
    /// The networks that the stack creates, sorted by name.
    pub(crate) to_create: Vec<NetworkSpec>,
    /// The names of the networks that must exist already, without `host` and the like.
    pub(crate) external: Vec<String>,
}

/// Converts the files of one stack.
pub(crate) struct Converter<'a> {
    pub(crate) compose: &'a Compose,
    pub(crate) client: &'a Client<'a>,
    /// The name of the stack.
    pub(crate) stack: &'a str,
}

impl Converter<'_> {
    /// The name of an object: its own, or its key after the name of the stack.
    fn name(&self, explicit_name: &str, key: &str) -> String {
        if explicit_name.is_empty() { format!("{}_{key}", self.stack) } else { explicit_name.to_owned() }
    }

    fn labels(&self, labels: &Pairs) -> Pairs {
        let mut labels = labels.clone();
        labels.insert(STACK_LABEL.to_owned(), self.stack.to_owned());
        labels
    }

    /// The networks that some service uses.
    pub(crate) fn networks(&self) -> Networks {
        let mut used = BTreeSet::new();
        for service in self.compose.services.values() {
            match service.networks.is_empty() {
                true => drop(used.insert("default")),
                false => used.extend(service.networks.keys().map(String::as_str)),
            }
        }
        let mut networks = Networks { to_create: Vec::new(), external: Vec::new() };
        for key in used {
            let network = self.compose.networks.get(key).cloned().unwrap_or_default();
            if network.external.is_external {
                networks.external.extend(Some(network.name).filter(|name| !is_built_in(name)));
                continue;
            }
            let pools = network
                .ipam
                .config
                .into_iter()
                .map(|pool| IpamPool { subnet: pool.subnet, ..IpamPool::default() });
            let ipam = Ipam { driver: network.ipam.driver, config: pools.collect(), ..Ipam::default() };
            networks.to_create.push(NetworkSpec {
                name: self.name(&network.name, key),
                driver: if network.driver.is_empty() { "overlay".to_owned() } else { network.driver },
                options: network.driver_opts.0,
                labels: self.labels(&network.labels.0),
                ipam: (ipam != Ipam::default()).then_some(ipam),
                internal: network.internal,
                attachable: network.attachable,
                ..NetworkSpec::default()
            });
        }
        networks.to_create.sort_by(|left, right| left.name.cmp(&right.name));
        networks.to_create.dedup_by(|left, right| left.name == right.name);
        networks
    }

    pub(crate) fn secrets(&self) -> Result<Vec<SecretSpec>, Problem> {
        let to_create = self.compose.secrets.iter().filter(|(_, secret)| !secret.external.is_external);
        let convert = |(key, secret): (&String, &FileObject)| -> Result<SecretSpec, Problem> {
            let driver = (!secret.driver.is_empty())
                .then(|| Driver { name: secret.driver.clone(), options: secret.driver_opts.0.clone() });
            Ok(SecretSpec {
                name: self.name(&secret.name, key),
                labels: self.labels(&secret.labels.0),
                data: if driver.is_some() { Vec::new() } else { self.data("secrets", key, secret)? },
                driver,
                templating: templating(secret),
            })
        };
        let mut secrets: Vec<SecretSpec> = to_create.map(convert).collect::<Result<_, _>>()?;
        secrets.sort_by(|left, right| left.name.cmp(&right.name));
        Ok(secrets)
    }

    pub(crate) fn configs(&self) -> Result<Vec<ConfigSpec>, Problem> {
        let to_create = self.compose.configs.iter().filter(|(_, config)| !config.external.is_external);
        let convert = |(key, config): (&String, &FileObject)| -> Result<ConfigSpec, Problem> {
            Ok(ConfigSpec {
                name: self.name(&config.name, key),
                labels: self.labels(&config.labels.0),
                data: self.data("configs", key, config)?,
                templating: templating(config),
            })
        };
        let mut configs: Vec<ConfigSpec> = to_create.map(convert).collect::<Result<_, _>>()?;
        configs.sort_by(|left, right| left.name.cmp(&right.name));
        Ok(configs)
    }

    /// The content of a config or secret.
    fn data(&self, section: &str, key: &str, object: &FileObject) -> Result<Vec<u8>, Problem> {
        self.client.read(&object.file).map_err(|error| {
            let problem = Problem::new(ErrorKind::File, error.message(&object.file), &[section, key, "file"]);
            match error {
                FileError::IsFolder => {
                    problem.with_help("name the file with `file:`, or write `external: true`")
                }
                FileError::NotFound | FileError::Other(_) => problem,
            }
        })
    }

    /// The services, sorted by name.
    pub(crate) fn services(&self) -> Result<Vec<ServiceSpec>, Problem> {
        let convert = |(name, service): (&String, &Service)| {
            self.service(name, service).map_err(|problem| {
                let message = format!("service {name}: {}", problem.message);
                Problem { message, ..problem.within(&["services", name]) }
            })
        };
        self.compose.services.iter().map(convert).collect()
    }
}

/// True for predefined networks.
fn is_built_in(network: &str) -> bool {
    matches!(network, "default" | "bridge" | "host" | "none") || network.starts_with("container:")
}

fn templating(object: &FileObject) -> Option<Driver> {
    let name = &object.template_driver;
    (!name.is_empty()).then(|| Driver { name: name.clone(), options: Pairs::new() })
}
