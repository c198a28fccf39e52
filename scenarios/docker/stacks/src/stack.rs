//! The files of a stack, and the objects that they describe.
use std::collections::BTreeMap;

use docker_api::{ConfigSpec, NetworkSpec, SecretSpec, ServiceSpec};
use serde::{Deserialize, Serialize};

use crate::client::Client;
use crate::compose::Compose;
use crate::convert::{Converter, Problem};
use crate::error::{ErrorKind, Location, StackError};
use crate::load::{self, StackFile};
use crate::placeholders::Placeholders;
use crate::source::Position;
use crate::value::{Node, Sources, Value};
use crate::{image, preprocessed, printer};

/// The files of a stack, read and merged.
#[derive(Debug)]
pub struct Stack {
    pub(crate) compose: Compose,
    sources: Sources,
    warnings: Vec<String>,
}

/// The objects that `docker stack deploy` creates in an empty cluster, each kind sorted by name.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Objects {
    /// Networks to create.
    pub networks: Vec<NetworkSpec>,
    /// Names of networks that must exist.
    pub external_networks: Vec<String>,
    /// Secrets to create.
    pub secrets: Vec<SecretSpec>,
    /// Configs to create.
    pub configs: Vec<ConfigSpec>,
    /// Services to create.
    pub services: Vec<ServiceSpec>,
}

impl Stack {
    /// Reads the files. Later ones override and extend earlier ones.
    ///
    /// # Errors
    /// If the client refuses a file.
    pub fn read(files: &[StackFile], client: &Client<'_>) -> Result<Self, StackError> {
        Stack::read_with(files, client, None)
    }

    /// Like [`Stack::read`], with placeholders for what the client does not know, and details of its error.
    ///
    /// # Errors
    /// If the client refuses a file.
    pub fn read_with(
        files: &[StackFile],
        client: &Client<'_>,
        placeholders: Option<&dyn Placeholders>,
    ) -> Result<Self, StackError> {
        let mut warnings = Vec::new();
        let loaded = client.with_file_budget(|client| load::load(files, client, placeholders, &mut warnings));
        let content_of =
            |name: &str| files.iter().find(|file| file.name == name).map(|file| &file.contents[..]);
        let (compose, sources) = loaded.map_err(|error| preprocessed::explain(error, content_of))?;
        Ok(Stack { compose, sources, warnings })
    }

    /// The merged file, as `docker stack config` prints it.
    #[must_use]
    pub fn to_yaml(&self) -> String {
        printer::print(&self.compose.print())
    }

    /// What the client prints on its standard error before it deploys the stack.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = self.warnings.clone();
        warnings.extend(ignored_keys(self.services().map(|(_, service)| service).collect()));
        warnings
    }

    /// The image of each service, with its variables replaced.
    #[must_use]
    pub fn images(&self) -> Vec<String> {
        self.compose.services.values().map(|service| service.image.clone()).collect()
    }

    /// The keys of all services as the files have them, each with its service: `("web", "depends_on")`.
    #[must_use]
    pub fn service_keys(&self) -> Vec<(String, String)> {
        let mut keys = Vec::new();
        for (service, node) in self.services() {
            for (key, _) in node.entries() {
                let pair = (service.to_owned(), key.text.clone());
                if !keys.contains(&pair) {
                    keys.push(pair);
                }
            }
        }
        keys
    }

    /// The keys of services that have no effect in a swarm, each with its service. One that is `false` or empty asks for
    /// nothing, and is left out.
    #[must_use]
    pub fn ignored_keys(&self) -> Vec<(String, String)> {
        let mut last = BTreeMap::new();
        for (service, node) in self.services() {
            let known = UNSUPPORTED.into_iter().chain(DEPRECATED.map(|(key, _)| key)).chain(DROPPED);
            last.extend(known.filter_map(|key| Some(((service, key), &node.get(key)?.value))));
        }
        let is_empty = |value: &Value| {
            matches!(value, Value::Null | Value::Bool(false))
                || matches!(value, Value::List(items) if items.is_empty())
        };
        let set = last.into_iter().filter(|(_, value)| !is_empty(value));
        set.map(|((service, key), _)| (service.to_owned(), key.to_owned())).collect()
    }

    /// The words of a list in a service, which later files replace. Empty if no file has it.
    #[must_use]
    pub fn service_words(&self, service: &str, keys: &[&str]) -> Vec<String> {
        last_words(self.definitions_of(service), keys)
    }

    /// The words of the list at a key path from the top of the files. Later files replace it. Empty if no file has it.
    #[must_use]
    pub fn words(&self, keys: &[&str]) -> Vec<String> {
        last_words(self.sources.iter().map(|(_, root)| root), keys)
    }

    /// The entries of a table at the top of the files, with all scalars as text. Those of later files replace the others.
    #[must_use]
    pub fn extension(&self, key: &str) -> serde_json::Map<String, serde_json::Value> {
        let entries = self.sources.iter().filter_map(|(_, root)| root.get(key)).flat_map(Node::entries);
        entries.map(|(key, node)| (key.text.clone(), to_json(node))).collect()
    }

    /// Like [`Self::extension`], for a table in a service.
    #[must_use]
    pub fn service_extension(&self, service: &str, key: &str) -> serde_json::Map<String, serde_json::Value> {
        let tables = self.definitions_of(service).filter_map(|node| node.get(key));
        tables.flat_map(Node::entries).map(|(key, node)| (key.text.clone(), to_json(node))).collect()
    }

    /// The source and the target of each mount of a service, as the files have them. Variables are not replaced.
    #[must_use]
    pub fn written_mounts(&self, service: &str) -> Vec<(&str, &str)> {
        let mut mounts = Vec::new();
        for item in self.definitions_of(service).filter_map(|node| node.get("volumes")).flat_map(Node::items)
        {
            let field = |key| item.get(key).and_then(Node::text);
            let mount = match item.text() {
                Some(line) => {
                    line.split_once(':').and_then(|(source, rest)| Some((source, rest.split(':').next()?)))
                }
                None => field("source").zip(field("target")),
            };
            // A later file replaces the mount with the same target.
            mounts.retain(|(_, earlier)| mount.is_none_or(|(_, target)| target != *earlier));
            mounts.extend(mount);
        }
        mounts
    }

    /// True if the version of the files allows keys that begin with `x-` in a service.
    #[must_use]
    pub fn allows_extensions_in_services(&self) -> bool {
        crate::schema::minor(&self.compose.version)
            .is_none_or(|minor| minor >= crate::schema::INNER_EXTENSIONS_SINCE)
    }

    /// True if one of the files has a value at a key path, also through an anchor.
    #[must_use]
    pub fn has_value(&self, keys: &[&str]) -> bool {
        self.sources
            .iter()
            .any(|(_, root)| keys.iter().try_fold(root, |node, key| Some(step(node, key)?.1)).is_some())
    }

    /// True if a service has a variable from an env file that gives it to another service too.
    #[must_use]
    pub fn is_from_shared_env_file(&self, service: &str, variable: &str) -> bool {
        let Some(own) = self.compose.services.get(service) else { return false };
        let Some(value) = own.environment.0.get(variable) else { return false };
        let is_own_file = |file: &String| {
            own.env_file.iter().any(|path| path.trim_start_matches("./") == file.trim_start_matches("./"))
        };
        let mut others = self.compose.services.iter().filter(|(name, _)| *name != service);
        !self.has_value(&["services", service, "environment", variable])
            && others.any(|(_, other)| {
                other.env_file.iter().any(is_own_file) && other.environment.0.get(variable) == Some(value)
            })
    }

    /// The entry of a service in each file that has one.
    fn definitions_of<'a>(&'a self, service: &str) -> impl Iterator<Item = &'a Node> + use<'a> {
        let tables = self.sources.iter().filter_map(|(_, root)| root.get("services"));
        Vec::from_iter(tables.filter_map(|services| services.get(service))).into_iter()
    }

    fn services(&self) -> impl Iterator<Item = (&str, &Node)> {
        let services =
            self.sources.iter().filter_map(|(_, root)| root.get("services")).flat_map(Node::entries);
        services.map(|(key, node)| (key.text.as_str(), node))
    }

    /// The objects that the client creates for a stack of this name.
    ///
    /// # Errors
    /// If the client refuses the stack, at the latest when it has created a part of it.
    pub fn objects(&self, name: &str, client: &Client<'_>) -> Result<Objects, StackError> {
        self.check_images()?;
        client.with_file_budget(|client| self.convert(name, client))
    }

    /// An error that points at a value of the files, such as `["services", "web", "image"]`, or at the nearest value
    /// above it that exists.
    #[must_use]
    pub fn error_at(&self, keys: &[&str], message: String, help: &str) -> StackError {
        self.error(Problem::new(ErrorKind::Decode, message, keys).with_help(help))
    }

    fn convert(&self, name: &str, client: &Client<'_>) -> Result<Objects, StackError> {
        let converter = Converter { compose: &self.compose, client, stack: name };
        let error = |problem| self.error(problem);
        let networks = converter.networks();
        Ok(Objects {
            networks: networks.to_create,
            external_networks: networks.external,
            secrets: converter.secrets().map_err(error)?,
            configs: converter.configs().map_err(error)?,
            services: converter.services().map_err(error)?,
        })
    }

    pub(crate) fn check_images(&self) -> Result<(), StackError> {
        for (name, service) in &self.compose.services {
            let problem = match service.image.as_str() {
                "" => "no image specified".to_owned(),
                image => match image::check(image) {
                    Ok(()) => continue,
                    Err(problem) => problem,
                },
            };
            let message = format!("invalid image reference for service {name}: {problem}");
            let keys = ["services", name, "image"].map(str::to_owned).to_vec();
            let help = match service.build.0.context.is_empty() {
                true => "write an image such as `nginx:1.27`; is a variable in it not set?",
                false => "a stack cannot build images: build and push it first, and name it with `image`",
            };
            return Err(self.error(Problem { kind: ErrorKind::Image, message, keys, help: help.to_owned() }));
        }
        Ok(())
    }

    pub(crate) fn error(&self, problem: Problem) -> StackError {
        let Problem { kind, message, keys, help } = problem;
        StackError::new(kind, message, self.location(&keys).map(Box::new), help)
    }

    /// The location of a key path such as `["services", "web", "image"]`, or of its longest existing prefix. Later files
    /// take precedence. None if no file has its first key.
    #[must_use]
    pub fn location(&self, keys: &[String]) -> Option<Location> {
        let mut best: Option<(usize, Location)> = None;
        for (source, root) in self.sources.iter().rev() {
            let mut place = (0, root.at);
            let mut node = Some(root);
            for (depth, key) in keys.iter().enumerate() {
                let Some((at, next)) = node.and_then(|node| step(node, key)) else { break };
                place = (depth + 1, at);
                node = Some(next);
            }
            if best.as_ref().is_none_or(|(depth, _)| place.0 > *depth) {
                best = Some((place.0, source.location(place.1)));
            }
        }
        best.filter(|(depth, _)| *depth > 0).map(|(_, location)| location)
    }
}

fn to_json(node: &Node) -> serde_json::Value {
    match &node.value {
        Value::Null | Value::Time(_) => serde_json::Value::Null,
        Value::Bool(value) => value.to_string().into(),
        Value::Int(value) => value.to_string().into(),
        Value::Float(value) => value.to_string().into(),
        Value::Text(text) => text.as_str().into(),
        Value::List(items) => items.iter().map(to_json).collect(),
        Value::Map(entries) => entries.iter().map(|(key, node)| (key.text.clone(), to_json(node))).collect(),
    }
}

/// The words under these keys in the last of the nodes that has them.
fn last_words<'a>(nodes: impl Iterator<Item = &'a Node>, keys: &[&str]) -> Vec<String> {
    let found = nodes.filter_map(|node| keys.iter().try_fold(node, |node, key| node.get(key))).last();
    let items =
        found.iter().flat_map(|node| node.items().iter().chain(node.items().is_empty().then_some(*node)));
    items.filter_map(Node::text).map(str::to_owned).collect()
}

/// The value of a key, or the item of a list that is about it.
fn step<'a>(node: &'a Node, key: &str) -> Option<(Position, &'a Node)> {
    let is_about = |item: &&Node| match item.text() {
        Some(text) => text.split(':').any(|part| part == key) || text.split('=').next() == Some(key),
        None => ["source", "target"].iter().any(|name| item.get(name).and_then(Node::text) == Some(key)),
    };
    let entry = node.entries().iter().find(|(entry_key, _)| entry_key.text == key);
    let entry = entry.map(|(entry_key, value)| match value.value {
        Value::Map(_) | Value::List(_) | Value::Null => (entry_key.at, value),
        Value::Bool(_) | Value::Int(_) | Value::Float(_) | Value::Text(_) | Value::Time(_) => {
            (value.at, value)
        }
    });
    entry.or_else(|| node.items().iter().find(is_about).map(|item| (item.at, item)))
}

/// Keys that the client names and ignores.
const UNSUPPORTED: [&str; 16] = [
    "build",
    "cgroup_parent",
    "cgroupns_mode",
    "devices",
    "domainname",
    "external_links",
    "ipc",
    "links",
    "mac_address",
    "network_mode",
    "pid",
    "privileged",
    "restart",
    "security_opt",
    "shm_size",
    "userns_mode",
];

/// Keys that the client ignores without a warning.
const DROPPED: [&str; 2] = ["depends_on", "tmpfs"];

const DEPRECATED: [(&str, &str); 2] = [
    ("container_name", "Setting the container name is not supported."),
    (
        "expose",
        "Exposing ports is unnecessary - services on the same network can access each other's containers on any port.",
    ),
];

fn ignored_keys(services: Vec<&Node>) -> Vec<String> {
    let is_used = |key: &str| services.iter().any(|service| service.get(key).is_some());
    let unsupported: Vec<&str> = UNSUPPORTED.into_iter().filter(|key| is_used(key)).collect();
    let deprecated = DEPRECATED.iter().filter(|(key, _)| is_used(key));
    let deprecated: Vec<String> = deprecated.map(|(key, advice)| format!("{key}: {advice}")).collect();
    let mut messages = Vec::new();
    if !unsupported.is_empty() {
        messages.push(format!("Ignoring unsupported options: {}", unsupported.join(", ")));
    }
    if !deprecated.is_empty() {
        messages.push(format!("Ignoring deprecated options:\n\n{}", deprecated.join("\n\n")));
    }
    messages
}
