//! Reads the files of a stack in the order of the docker client, so that the first error is the same.
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::client::Client;
use crate::compose::{
    Compose, Environment, Extensions, External, FileObject, Mount, Network, Part, Reader, Service, Volume,
};
use crate::error::{ErrorDetail, ErrorKind, Help, StackError};
use crate::limits::{self, Budget};
use crate::placeholders::{Filler, Placeholders};
use crate::source::{Fault, Source};
use crate::value::{Node, Path, Sources};
use crate::{env_file, go, interpolate, paths, schema, yaml};

/// A file that `docker stack deploy -c` is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackFile {
    /// Its name, for errors.
    pub name: String,
    /// What it contains, in any encoding that the client reads.
    pub contents: Vec<u8>,
}

/// Reads and merges the files. Warnings are added to those that the client prints.
pub(crate) fn load(
    files: &[StackFile],
    client: &Client<'_>,
    placeholders: Option<&dyn Placeholders>,
    warnings: &mut Vec<String>,
) -> Result<(Compose, Sources), StackError> {
    let sources: Sources = files.iter().map(parse).collect::<Result<_, _>>()?;
    let Some((_, first)) = sources.first() else {
        let message = "Specify a Compose file (with --compose-file)".to_owned();
        return Err(StackError::new(ErrorKind::File, message, None, String::new()));
    };
    let first_version = version(first);
    let mut merged: Option<Compose> = None;
    for (source, file) in &sources {
        let minor = schema::minor(&first_version);
        let loader = Loader { client, placeholders, sources: &sources, version: &first_version, minor };
        let compose = loader.load(file, warnings).map_err(|fault| source.error(fault))?;
        match &mut merged {
            Some(merged) => merged.merge(compose),
            None => merged = Some(compose),
        }
    }
    Ok((merged.unwrap_or_default(), sources))
}

fn parse(file: &StackFile) -> Result<(Source, Node), StackError> {
    limits::STACK_FILE.check(file.contents.len() as u64).map_err(|exceeded| {
        StackError::new(
            ErrorKind::File,
            format!("{}: {exceeded}", file.name),
            None,
            exceeded.help().to_owned(),
        )
        .with(ErrorDetail::Limit(exceeded))
    })?;
    let source = Source::new(&file.name, &file.contents)?;
    let root = yaml::parse(&source.text).map_err(|fault| source.error(fault))?;
    if root.is_map() && root.odd_key().is_none() {
        return Ok((source, root));
    }
    let message = "top-level object must be a mapping".to_owned();
    let help = Help::new("root", "", "a stack file begins with a key such as `services:`");
    Err(source.error(Fault::new(ErrorKind::Yaml, message, root.at).with_help(help)))
}

/// The version of the format that a file asks for.
fn version(file: &Node) -> String {
    let newest = || format!("3.{}", schema::NEWEST);
    match file.get("version").map(|node| node.value.to_string()) {
        None => newest(),
        Some(version) if matches!(version.as_str(), "" | "3") => newest(),
        Some(version) => version,
    }
}

/// Keys that the client refuses, and what to use instead.
const FORBIDDEN: [(&str, &str); 8] = [
    ("cpu_quota", "Set resource limits using deploy.resources"),
    ("cpu_shares", "Set resource limits using deploy.resources"),
    ("cpuset", "Set resource limits using deploy.resources"),
    ("extends", "Support for `extends` is not implemented yet."),
    ("mem_limit", "Set resource limits using deploy.resources"),
    ("memswap_limit", "Set resource limits using deploy.resources"),
    (
        "volume_driver",
        "Instead of setting the volume driver on the service, define a volume using the top-level `volumes` option \
         and specify the driver there.",
    ),
    (
        "volumes_from",
        "To share a volume between services, define it using the top-level `volumes` option and reference it from \
         each service that shares it using the service-level `volumes` option.",
    ),
];

/// Reads one file.
struct Loader<'a> {
    client: &'a Client<'a>,
    placeholders: Option<&'a dyn Placeholders>,
    sources: &'a Sources,
    /// The version of the first file.
    version: &'a str,
    minor: Option<u8>,
}

impl Loader<'_> {
    fn load(&self, file: &Node, warnings: &mut Vec<String>) -> Result<Compose, Fault> {
        let own_version = version(file);
        let version_fault = |message: String, help: &str| {
            Fault::new(ErrorKind::Version, message, file.position_of("version")).with_help(help)
        };
        if own_version != self.version {
            let versions = format!("{} and {own_version}", self.version);
            let message = format!("version mismatched between two composefiles : {versions}");
            return Err(version_fault(message, "write the same `version` into all files, or into none"));
        }
        check_forbidden(file)?;
        let mut file = file.clone();
        self.interpolate(&mut file)?;
        let Some(minor) = self.minor else {
            let message = format!("unsupported Compose file version: {}", self.version);
            return Err(version_fault(message, "remove the line, or write a version from '3.0' to '3.13'"));
        };
        schema::check(&file, minor)?;
        let mut compose = Compose { version: own_version, ..Compose::default() };
        let mut reader = Reader::new(warnings);
        for (name, node) in section(&file, "services") {
            let service = self.service(node, &mut reader)?;
            compose.services.insert(name.to_owned(), service);
        }
        compose.networks = self.networks(&file, &mut reader)?;
        compose.volumes = self.volumes(&file, &mut reader)?;
        compose.secrets = self.file_objects(&file, "secret", &mut reader)?;
        compose.configs = self.file_objects(&file, "config", &mut reader)?;
        compose.extensions = Extensions::read(&file, &Path::Root, &mut reader);
        Ok(compose)
    }

    fn interpolate(&self, file: &mut Node) -> Result<(), Fault> {
        let budget = RefCell::new(Budget::new(&limits::EXPANDED_TEXT));
        let variable = |name: &str| {
            let value = self.client.variables.get(name)?;
            budget.borrow_mut().spend(value.len()).ok().map(|()| value.clone())
        };
        if let Some(placeholders) = self.placeholders {
            Filler { placeholders, variables: &variable, sources: self.sources }.fill(
                file,
                &mut Vec::new(),
                None,
            );
        }
        let result = interpolate::interpolate(file, &Path::Root, &variable);
        // Beyond the budget, variables look unset, so any other error may be a consequence.
        let spent = budget.borrow_mut().spend(0);
        spent.map_err(|exceeded| Fault::of_limit(ErrorKind::Interpolation, exceeded, file.at)).and(result)
    }

    fn service(&self, node: &Node, reader: &mut Reader<'_>) -> Result<Service, Fault> {
        let mut service = Service::read(node, &Path::Root, reader);
        reader.finish()?;
        service.environment = self.environment(node, &service)?;
        for mount in service.volumes.0.iter_mut().filter(|mount| mount.r#type == "bind") {
            self.resolve_source(node, mount, reader)?;
        }
        Ok(service)
    }

    /// The environment of a service: that of its env files, then its own. The client fills in empty ones.
    fn environment(&self, node: &Node, service: &Service) -> Result<Environment, Fault> {
        let mut environment = BTreeMap::new();
        let mut add = |variables: BTreeMap<String, Option<String>>| {
            for (name, value) in variables {
                let is_set = value.as_ref().is_some_and(|value| !value.is_empty());
                let value = if is_set { value } else { self.client.variable(&name).or(value) };
                environment.insert(name, value);
            }
        };
        let mut from_files = BTreeMap::new();
        for name in &service.env_file {
            let path = self.client.path_of(name);
            let variables = env_file::read(&path, self.client).map_err(|(message, detail)| Fault {
                detail,
                ..Fault::new(ErrorKind::File, message, node.position_of("env_file"))
            })?;
            from_files.extend(variables);
        }
        add(from_files);
        add(service.environment.0.clone());
        Ok(Environment(environment))
    }

    /// Makes the source of a bind mount absolute.
    fn resolve_source(&self, node: &Node, mount: &mut Mount, reader: &mut Reader<'_>) -> Result<(), Fault> {
        if mount.source.is_empty() {
            let message = "invalid mount config for type \"bind\": field Source must not be empty".to_owned();
            let at = node.position_of("volumes");
            return Err(Fault::new(ErrorKind::Conflict, message, at).with_help(Help::new(
                "add-key",
                "source",
                "add a `source`",
            )));
        }
        if mount.source.starts_with('~') {
            match self.client.variable("HOME") {
                Some(home) => mount.source = mount.source.replacen('~', &paths::in_cluster(&home), 1),
                None => {
                    reader.warnings.push("cannot expand '~', because the environment lacks HOME".to_owned());
                }
            }
        }
        if !go::is_absolute_on_windows(&mount.source) {
            mount.source = paths::in_cluster(&self.client.path_of(&mount.source));
        }
        Ok(())
    }

    fn networks(&self, file: &Node, reader: &mut Reader<'_>) -> Result<BTreeMap<String, Network>, Fault> {
        let mut networks: BTreeMap<String, Network> = read_section(file, "networks", reader)?;
        for (key, node) in section(file, "networks") {
            let Some(network) = networks.get_mut(key) else { continue };
            match network.external.is_external {
                true => {
                    self.move_name("network", key, node, (&mut network.name, &mut network.external), reader)?
                }
                false => network.extensions = Extensions::default(),
            }
        }
        Ok(networks)
    }

    fn volumes(&self, file: &Node, reader: &mut Reader<'_>) -> Result<BTreeMap<String, Volume>, Fault> {
        let mut volumes: BTreeMap<String, Volume> = read_section(file, "volumes", reader)?;
        for (key, node) in section(file, "volumes") {
            let Some(volume) = volumes.get_mut(key) else { continue };
            if !volume.external.is_external {
                volume.extensions = Extensions::default();
                continue;
            }
            let given = [
                ("driver", !volume.driver.is_empty()),
                ("driver_opts", !volume.driver_opts.is_empty()),
                ("labels", !volume.labels.is_empty()),
            ];
            if let Some((setting, _)) = given.iter().find(|(_, is_given)| *is_given) {
                let message = format!(
                    "conflicting parameters \"external\" and \"{setting}\" specified for volume \"{key}\""
                );
                let at = node.position_of(setting);
                let help = Help::new(
                    "remove-key",
                    setting,
                    format!("an external volume exists already: remove `{setting}`"),
                );
                return Err(Fault::new(ErrorKind::Conflict, message, at).with_help(help));
            }
            self.move_name("volume", key, node, (&mut volume.name, &mut volume.external), reader)?;
        }
        Ok(volumes)
    }

    /// Reads the configs or the secrets.
    fn file_objects(
        &self,
        file: &Node,
        kind: &str,
        reader: &mut Reader<'_>,
    ) -> Result<BTreeMap<String, FileObject>, Fault> {
        let section_name = format!("{kind}s");
        let mut objects: BTreeMap<String, FileObject> = read_section(file, &section_name, reader)?;
        for (key, node) in section(file, &section_name) {
            let Some(object) = objects.get_mut(key) else { continue };
            if object.external.is_external {
                self.move_name(kind, key, node, (&mut object.name, &mut object.external), reader)?;
            } else if object.driver.is_empty() {
                object.file = self.client.path_of(&object.file);
            } else if !object.file.is_empty() {
                let message =
                    format!("{kind} {key}: {kind}.driver and {kind}.file conflict; only use {kind}.driver");
                return Err(Fault::new(ErrorKind::Conflict, message, node.at));
            }
        }
        Ok(objects)
    }

    /// Moves the name of an external object from `external.name` to `name`, or takes the key as its name.
    fn move_name(
        &self,
        kind: &str,
        key: &str,
        node: &Node,
        (name, external): (&mut String, &mut External),
        reader: &mut Reader<'_>,
    ) -> Result<(), Fault> {
        let old = std::mem::take(&mut external.name);
        if old.is_empty() {
            if name.is_empty() {
                key.clone_into(name);
            }
            return Ok(());
        }
        if !name.is_empty() {
            let message =
                format!("{kind} {key}: {kind}.external.name and {kind}.name conflict; only use {kind}.name");
            return Err(Fault::new(ErrorKind::Conflict, message, node.at));
        }
        let deprecated_since = if kind == "volume" { 4 } else { 5 };
        if self.minor >= Some(deprecated_since) {
            let warning = format!("{kind} {key}: {kind}.external.name is deprecated in favor of {kind}.name");
            reader.warnings.push(warning);
        }
        *name = old;
        Ok(())
    }
}

fn read_section<T: Part>(
    file: &Node,
    name: &str,
    reader: &mut Reader<'_>,
) -> Result<BTreeMap<String, T>, Fault> {
    let section = file.get(name).map(|node| BTreeMap::read(node, &Path::Root, reader));
    reader.finish()?;
    Ok(section.unwrap_or_default())
}

/// The entries of a part of the file.
fn section<'a>(file: &'a Node, name: &str) -> impl Iterator<Item = (&'a str, &'a Node)> {
    let entries = file.get(name).map(Node::entries).unwrap_or_default();
    entries.iter().map(|(key, node)| (key.text.as_str(), node))
}

fn check_forbidden(file: &Node) -> Result<(), Fault> {
    let mut found = BTreeSet::new();
    let mut at = None;
    for (_, service) in section(file, "services") {
        for (key, _) in service.entries() {
            if let Some((name, advice)) = FORBIDDEN.iter().find(|(name, _)| *name == key.text) {
                found.insert(format!("{name}: {advice}"));
                at.get_or_insert(key.at);
            }
        }
    }
    let Some(at) = at else { return Ok(()) };
    let found: Vec<String> = found.into_iter().collect();
    let message = format!("Compose file contains unsupported options:\n\n{}\n", found.join("\n\n"));
    Err(Fault::new(ErrorKind::Schema, message, at))
}
