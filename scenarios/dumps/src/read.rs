//! Reads the JSON documents of a dump and sorts them by what they describe.

use docker_api::{self as api, FromJson, Network, Node, SwarmInfo, Task};
use serde_json::{Map, Value};
use sim_core::kernel::{SortedMap, SortedSet};

use super::engine::LocalEngine;
use super::objects::time;
use super::syntax::{self, HOW_TO};
use super::{Dump, DumpError, DumpFile, kept};

/// The first key of the first object that `swarm-sim dump` writes. Its value is the version of the format.
pub const MARK: &str = "SwarmSimDump";

/// The state of reading the files of a dump.
#[derive(Default)]
struct Reading<'a> {
    dump: Dump,
    engine: LocalEngine,
    /// The indices of objects in their lists, by ID.
    indices: SortedMap<String, usize>,
    file: &'a str,
    unknown: SortedSet<String>,
    /// True if a file was written by `swarm-sim dump`.
    has_mark: bool,
    /// True if a file has the output of `docker info`.
    has_info: bool,
    /// True if a file has the output of `docker network inspect`.
    has_networks: bool,
}

impl Dump {
    /// Reads the files of a dump. They may overlap: the last description of an object counts.
    ///
    /// # Errors
    /// If a file is not JSON, or has nothing to do with a swarm.
    pub fn read(files: &[DumpFile]) -> Result<Self, DumpError> {
        let (dump, engine) = read_with_engine(files)?;
        if dump.nodes.is_empty() && dump.services.is_empty() {
            let help = if engine.is_manager || engine.state != "active" {
                "`swarm-sim doctor` reads it, and says what is wrong"
            } else {
                "it was made on a worker; make it on a manager"
            };
            return Err(without_objects(files, help));
        }
        Ok(dump)
    }
}

/// Like [`Dump::read`], but the output of `docker info` is enough.
///
/// # Errors
/// If a file is not JSON, or has nothing to do with a swarm.
pub fn read_with_engine(files: &[DumpFile]) -> Result<(Dump, LocalEngine), DumpError> {
    let mut reading = Reading::default();
    for file in files {
        reading.file = &file.name;
        for document in syntax::documents(file)? {
            reading.document(normalized(document))?;
        }
    }
    // Files with only some of the commands of `swarm-sim dump` often have only the networks of one stack.
    let is_whole = reading.has_mark || reading.has_info && reading.has_networks;
    reading.dump.has_all_networks = is_whole && !reading.dump.nodes.is_empty();
    let Reading { mut dump, engine, unknown, .. } = reading;
    dump.remarks.extend(unknown);
    super::unread::assume_files(&mut dump, &engine.unread);
    if dump.nodes.is_empty()
        && dump.services.is_empty()
        && engine.state.is_empty()
        && engine.unread.is_empty()
    {
        return Err(without_objects(files, HOW_TO));
    }
    Ok((dump, engine))
}

fn without_objects(files: &[DumpFile], help: &str) -> DumpError {
    let at = files.first().map_or_else(String::new, |file| file.name.clone());
    DumpError { at, problem: "it describes neither nodes nor services".to_owned(), help: help.to_owned() }
}

/// Removes nulls, which some engines write for absent fields, and reads `5e+09`, which Go writes for a large whole number
/// that has passed through a float, as a whole number.
fn normalized(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.into_iter().filter(|(_, value)| !value.is_null());
            Value::Object(fields.map(|(name, value)| (name, normalized(value))).collect())
        }
        Value::Array(items) => Value::Array(items.into_iter().map(normalized).collect()),
        Value::Number(number) => match number.as_f64().filter(|_| number.is_f64()) {
            Some(float) if float.fract() == 0.0 && float.abs() < i64::MAX as f64 => (float as i64).into(),
            Some(_) | None => Value::Number(number),
        },
        plain @ (Value::Null | Value::Bool(_) | Value::String(_)) => plain,
    }
}

impl Reading<'_> {
    fn document(&mut self, document: Value) -> Result<(), DumpError> {
        match document {
            Value::Array(items) => items.into_iter().try_for_each(|item| self.document(item)),
            Value::Object(fields) => self.object(fields),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                self.unknown.insert("a value that is not an object was left out".to_owned());
                Ok(())
            }
        }
    }

    /// Adds an object to the dump. Docker does not name its kind, so its fields have to tell.
    fn object(&mut self, mut fields: Map<String, Value>) -> Result<(), DumpError> {
        self.note_time(&fields);
        let spec = fields.get("Spec").and_then(Value::as_object);
        let has = |name: &str| fields.contains_key(name);
        let spec_has = |name: &str| spec.is_some_and(|spec| spec.contains_key(name));
        if spec_has("TaskTemplate") {
            return self.service(fields);
        }
        if has("DesiredState") {
            let task: Task = self.typed(Value::Object(fields))?;
            self.note_predefined_networks(&task);
            self.dump.tasks.push(kept::task(task));
        } else if has("Description") && spec_has("Role") {
            let node: Node = self.typed(Value::Object(fields))?;
            put(&mut self.dump.nodes, &mut self.indices, kept::node(node), |node| &node.id);
        } else if has("Scope") && has("Driver") {
            self.has_networks = true;
            let object = Value::Object(fields);
            self.engine.read_peers(&object);
            let network = kept::network(self.typed(object)?);
            put(&mut self.dump.networks, &mut self.indices, network, |network| &network.id);
        } else if has("Swarm") && has("ServerVersion") {
            self.has_info = true;
            self.has_mark |= has(MARK);
            let mut object = Value::Object(fields);
            self.engine.read_info(&object);
            self.info(object["Swarm"].take())?;
        } else if let Some(Value::String(name)) = fields.get("Secret") {
            self.dump.secrets.push(api::SecretSpec { name: name.clone(), ..api::SecretSpec::default() });
        } else if let Some(Value::String(name)) = fields.get("Config") {
            self.dump.configs.push(api::ConfigSpec { name: name.clone(), ..api::ConfigSpec::default() });
        } else if spec_has("Data") {
            let config = self.typed(fields.remove("Spec").unwrap_or_default())?;
            self.dump.configs.push(config);
        } else if spec_has("Name") && has("Version") {
            let secret = self.typed(fields.remove("Spec").unwrap_or_default())?;
            self.dump.secrets.push(secret);
        } else {
            let names: Vec<&str> = fields.keys().take(3).map(String::as_str).collect();
            self.unknown.insert(format!(
                "an object with {} was left out: it is no part of a swarm",
                names.join(", ")
            ));
        }
        Ok(())
    }

    /// Adds a service, with a remark for each field that is not simulated. Older engines have its networks outside the task
    /// template.
    fn service(&mut self, mut fields: Map<String, Value>) -> Result<(), DumpError> {
        for spec in ["Spec", "PreviousSpec"] {
            let Some(spec) = fields.get_mut(spec).and_then(Value::as_object_mut) else { continue };
            let networks = spec.remove("Networks");
            let Some(template) = spec.get_mut("TaskTemplate").and_then(Value::as_object_mut) else {
                continue;
            };
            if let (Some(networks), false) = (networks, template.contains_key("Networks")) {
                template.insert("Networks".to_owned(), networks);
            }
        }
        let original = fields.get("Spec").cloned().unwrap_or_default();
        let updated = fields.get("UpdatedAt").and_then(Value::as_str).and_then(time);
        let service = kept::service(self.typed(Value::Object(fields))?);
        self.engine.updated.extend(updated.map(|time| (service.id.clone(), time)));
        let name = &service.spec.name;
        if original["TaskTemplate"].get("ContainerSpec").is_none() {
            let remark = format!("the service {name} was left out: it runs a plugin, not containers");
            self.unknown.insert(remark);
            return Ok(());
        }
        let known = serde_json::to_value(&service.spec).unwrap_or_default();
        let mut missing = Vec::new();
        unknown_fields("", &original, &known, &mut missing);
        for field in missing {
            self.unknown.insert(format!("{name}: `{field}` is not simulated and was left out"));
        }
        put(&mut self.dump.services, &mut self.indices, service, |service| &service.id);
        Ok(())
    }

    /// Adds the networks `host` and `bridge` if a task is on them. Services refer to them by IDs that `docker network ls`
    /// does not list.
    fn note_predefined_networks(&mut self, task: &Task) {
        for network in task.networks_attachments.iter().map(|attachment| &attachment.network) {
            let name = &network.spec.name;
            if matches!(name.as_str(), "host" | "bridge") && !self.indices.contains_key(&network.id) {
                let local = Network {
                    id: network.id.clone(),
                    name: name.clone(),
                    scope: "local".to_owned(),
                    driver: name.clone(),
                    ..Network::default()
                };
                put(&mut self.dump.networks, &mut self.indices, local, |network| &network.id);
            }
        }
    }

    /// Takes the task history limit and the heartbeat period from the `Swarm` part of `docker info`.
    fn info(&mut self, swarm: Value) -> Result<(), DumpError> {
        let SwarmInfo { cluster, .. } = self.typed(swarm)?;
        let settings = &mut self.dump.settings;
        if let Some(limit) = cluster.spec.orchestration.task_history_retention_limit {
            settings.insert("history".to_owned(), limit);
        }
        if cluster.spec.dispatcher.heartbeat_period.0 > 0 {
            settings.insert("heartbeat".to_owned(), cluster.spec.dispatcher.heartbeat_period.0);
        }
        Ok(())
    }

    /// Reads JSON as an object of the Engine API. An error names the file and the object.
    fn typed<T: FromJson + Default>(&self, value: Value) -> Result<T, DumpError> {
        let name =
            value["Spec"]["Name"].as_str().or(value["Name"].as_str()).unwrap_or("an object").to_owned();
        docker_api::from_value(&value).map_err(|error| DumpError {
            at: self.file.to_owned(),
            problem: format!("{name}: {error}"),
            help: "leave the output of docker as it is".to_owned(),
        })
    }

    /// Advances `taken_at` to the times in an object. The newest time in a dump is shortly before it was made.
    fn note_time(&mut self, fields: &Map<String, Value>) {
        let times = [fields.get("UpdatedAt"), fields.get("SystemTime")];
        let times = times.into_iter().flatten().filter_map(Value::as_str).filter_map(time);
        self.dump.taken_at = times.chain(self.dump.taken_at).max();
    }
}

/// Adds an object, in place of an earlier description of it.
fn put<T>(list: &mut Vec<T>, indices: &mut SortedMap<String, usize>, object: T, id: impl Fn(&T) -> &String) {
    let index = indices.entry(id(&object).clone()).or_insert(list.len());
    match list.get_mut(*index) {
        Some(known) => *known = object,
        None => list.push(object),
    }
}

/// Fields that engines always fill in, which are not worth a remark.
const NOISE: [&str; 3] = ["Runtime", "SELinuxContext", "Isolation"];

/// Lists the fields that have a value and were not understood.
fn unknown_fields(path: &str, original: &Value, known: &Value, found: &mut Vec<String>) {
    match (original, known) {
        (Value::Object(original), _) => {
            for (name, value) in original {
                let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                match known.get(name) {
                    Some(known) => unknown_fields(&path, value, known, found),
                    None if is_empty(value) || NOISE.contains(&name.as_str()) => {}
                    None => found.push(path),
                }
            }
        }
        (Value::Array(original), Value::Array(known)) => {
            for (original, known) in original.iter().zip(known) {
                unknown_fields(path, original, known, found);
            }
        }
        _ => {}
    }
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(value) => !value,
        Value::Number(number) => number.as_f64() == Some(0.0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_empty),
    }
}
