//! `cluster`: the networks, secrets, configs and services that a swarm has from the start.
use docker_api::{FromJson, ReadError, Scalars};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ExistingObjects, ExistingService, ExistingTask};
use sim_core::model::{FileKind, FileSpec, ServiceMode, Slot, TaskState, UpdateState};

use super::names::{self, PlaceNames};
use super::reader::{HERE, Reader, number, word};
use crate::api::convert;
use crate::docker::ReplicaCount;
use crate::error::Problem;
use crate::file::{ClusterFile, ServiceFile, TaskFile, TextOrTable};
use crate::yaml::{YamlNode, YamlValue};

/// The hint for a spec that cannot be read.
const AS_INSPECTED: &str = "write it as `docker inspect` shows it, with the same names";

pub(super) fn resolve(reader: &mut Reader<'_>, file: &ClusterFile, names: &PlaceNames) -> ExistingObjects {
    let mut existing = ExistingObjects::default();
    for (index, node) in file.networks.iter().enumerate() {
        let key = format!("networks/{index}");
        if let Some(mut network) = read::<docker_api::NetworkSpec>(reader, node, &key) {
            // The swarm starts with its own ingress network, and allocates gateways itself.
            network.ingress = false;
            network.ipam.iter_mut().flat_map(|ipam| &mut ipam.config).for_each(|pool| pool.gateway.clear());
            existing.networks.extend(converted(reader, node, &key, convert::network(&network)));
        }
    }
    for (kind, key, files) in
        [(FileKind::Secret, "secrets", &file.secrets), (FileKind::Config, "configs", &file.configs)]
    {
        for (index, file) in files.iter().enumerate() {
            existing.files.extend(read_file(reader, kind, file, &format!("{key}/{index}")));
        }
    }
    let mut replicas = ReplicaCount::new(names.all().count());
    for (index, service) in file.services.iter().enumerate() {
        let key = format!("services/{index}");
        let resolved = reader.within(&key, |reader| read_service(reader, &service.value, names));
        let Some(resolved) = resolved else { continue };
        // A rollback makes the previous spec the current one.
        let counted =
            resolved.previous.iter().try_for_each(|previous| ReplicaCount::new(1).insert(&previous.spec));
        if let Err(exceeded) = counted.and_then(|()| replicas.insert(&resolved.create.spec)) {
            reader.exceed(reader.place(service.value.spec.at, &format!("{key}/spec")), exceeded);
        }
        existing.services.push(resolved);
    }
    existing
}

/// Reads a value of the Docker Engine API.
fn read<T: FromJson + Default>(reader: &mut Reader<'_>, node: &YamlNode, key: &str) -> Option<T> {
    let json = crate::yaml::to_json(filled(reader, node, key)?);
    let error = match docker_api::from_value_with(&json, Scalars::Strings) {
        Ok(value) => return Some(value),
        Err(error) => error,
    };
    let (wrong, expected) = if let ReadError::WrongType { path, expected } = &error {
        (path.iter().try_fold(node, |node, step| node.child(step)), (*expected).to_owned())
    } else {
        (None, error.to_string())
    };
    reader.reject(
        &reader.place(wrong.unwrap_or(node).at, key),
        Problem::WrongShape { expected },
        AS_INSPECTED,
    )
}

/// The value with the parameters of the scenario substituted.
fn filled(reader: &mut Reader<'_>, node: &YamlNode, key: &str) -> Option<YamlNode> {
    let value = match &node.value {
        YamlValue::Empty => YamlValue::Empty,
        YamlValue::Text(text) if text.contains('$') => {
            let at = reader.place(node.at, key);
            YamlValue::Text(reader.filled(text, &at)?)
        }
        YamlValue::Text(text) => YamlValue::Text(text.clone()),
        YamlValue::List(items) => {
            let items = items.iter().map(|item| filled(reader, item, key));
            YamlValue::List(items.collect::<Option<_>>()?)
        }
        YamlValue::Table(entries) => {
            let entries =
                entries.iter().map(|(name, value)| Some((name.clone(), filled(reader, value, key)?)));
            YamlValue::Table(entries.collect::<Option<_>>()?)
        }
    };
    Some(YamlNode { value, at: node.at })
}

fn converted<T>(reader: &mut Reader<'_>, node: &YamlNode, key: &str, result: Result<T, String>) -> Option<T> {
    match result {
        Ok(value) => Some(value),
        Err(error) => reader.reject(&reader.place(node.at, key), Problem::Refused(error), AS_INSPECTED),
    }
}

/// A secret or config: its name, or a table with its labels. Its content can be left out.
fn read_file(reader: &mut Reader<'_>, kind: FileKind, node: &YamlNode, key: &str) -> Option<FileSpec> {
    if let YamlValue::Text(name) = &node.value {
        return Some(FileSpec::new(kind, name, &[]));
    }
    match kind {
        FileKind::Secret => read(reader, node, key).map(|spec| convert::secret(&spec)),
        FileKind::Config => read(reader, node, key).map(|spec| convert::config(&spec)),
    }
}

fn read_spec(reader: &mut Reader<'_>, node: &YamlNode, key: &str) -> Option<ServiceCreate> {
    let spec: docker_api::ServiceSpec = read(reader, node, key)?;
    let mut create = converted(reader, node, key, convert::service(&spec))?;
    convert::unpin(&mut create);
    Some(create)
}

fn read_service(reader: &mut Reader<'_>, file: &ServiceFile, names: &PlaceNames) -> Option<ExistingService> {
    let ServiceFile { spec, previous, update, tasks } = file;
    let create = read_spec(reader, spec, "spec")?;
    let previous = previous.as_ref().and_then(|spec| read_spec(reader, spec, "previous"));
    let states = UpdateState::ALL.map(|state| (state.name(), state));
    let update = reader.given(update, "update", word("update state", &states));
    let is_numbered = matches!(create.spec.mode, ServiceMode::Replicated { .. });
    let mut existing = Vec::new();
    for (index, task) in tasks.iter().enumerate() {
        let next = Slot(if is_numbered { index as u32 + 1 } else { 0 });
        let task = reader.within(format!("tasks/{index}"), |reader| read_task(reader, task, next, names));
        existing.extend(task);
    }
    Some(ExistingService { create, previous, update, tasks: existing })
}

/// A task: the node on which the next replica runs, or a table.
fn read_task(
    reader: &mut Reader<'_>,
    file: &TextOrTable<TaskFile>,
    next: Slot,
    names: &PlaceNames,
) -> Option<ExistingTask> {
    let TaskFile { node, slot, state, error, older } = match file {
        TextOrTable::Text(node) => {
            let host = reader.given(node, HERE, names::host(names))?;
            return Some(ExistingTask { slot: next, host, state: TaskState::Running, ..Default::default() });
        }
        TextOrTable::Table(table) => &table.value,
    };
    let slot = reader.given(slot, "slot", number("slot", u64::from(u32::MAX)));
    let states = [
        TaskState::Running,
        TaskState::Complete,
        TaskState::Shutdown,
        TaskState::Failed,
        TaskState::Rejected,
    ];
    let states = states.map(|state| (state.name(), state));
    let state = reader.given(state, "state", word("task state", &states));
    let error = reader.given(error, "error", Reader::text);
    let older = older.as_ref().and_then(|spec| read_spec(reader, spec, "older"));
    Some(ExistingTask {
        slot: slot.map_or(next, |slot| Slot(slot as u32)),
        host: reader.given(node, "node", names::host(names))?,
        state: state.unwrap_or(TaskState::Running),
        error: error.unwrap_or_default(),
        older: older.map(Box::new),
    })
}
