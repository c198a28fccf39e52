//! `cluster`: the networks, secrets, configs and services that a swarm has from the start.
use docker_api::{FromJson, ReadError, Scalars};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ExistingObjects, ExistingService, ExistingTask};
use sim_core::model::{FileKind, FileSpec, ServiceMode, Slot, TaskState, UpdateState};

use super::names::{self, PlaceNames};
use super::reader::{Pointer, Reader, number, word};
use crate::api::convert;
use crate::docker::ReplicaCount;
use crate::error::Problem;
use crate::file::{ClusterFile, ServiceFile, TaskFile, TextOrTable};
use crate::yaml::{YamlNode, YamlValue};

/// The hint for a spec that cannot be read.
const AS_INSPECTED: &str = "write it as `docker inspect` shows it, with the same names";

pub(super) fn resolve(reader: &mut Reader<'_>, file: &ClusterFile, names: &PlaceNames) -> ExistingObjects {
    let pointer = Pointer::default().key("cluster");
    let mut existing = ExistingObjects::default();
    for (index, node) in file.networks.iter().enumerate() {
        let pointer = pointer.key("networks").index(index);
        if let Some(mut network) = read::<docker_api::NetworkSpec>(reader, node, &pointer) {
            // The swarm starts with its own ingress network, and allocates gateways itself.
            network.ingress = false;
            network.ipam.iter_mut().flat_map(|ipam| &mut ipam.config).for_each(|pool| pool.gateway.clear());
            existing.networks.extend(converted(reader, node, &pointer, convert::network(&network)));
        }
    }
    for (kind, files) in [(FileKind::Secret, &file.secrets), (FileKind::Config, &file.configs)] {
        for (index, file) in files.iter().enumerate() {
            let pointer =
                pointer.key(if kind == FileKind::Secret { "secrets" } else { "configs" }).index(index);
            existing.files.extend(read_file(reader, kind, file, &pointer));
        }
    }
    let mut replicas = ReplicaCount::new(names.all().count());
    for (index, service) in file.services.iter().enumerate() {
        let pointer = pointer.key("services").index(index);
        let Some(resolved) = read_service(reader, &service.value, names, &pointer) else { continue };
        // A rollback makes the previous spec the current one.
        let counted =
            resolved.previous.iter().try_for_each(|previous| ReplicaCount::new(1).insert(&previous.spec));
        if let Err(exceeded) = counted.and_then(|()| replicas.insert(&resolved.create.spec)) {
            reader.exceed(reader.place(service.value.spec.at, &pointer.key("spec")), exceeded);
        }
        existing.services.push(resolved);
    }
    existing
}

/// Reads a value of the Docker Engine API.
fn read<T: FromJson + Default>(reader: &mut Reader<'_>, node: &YamlNode, pointer: &Pointer) -> Option<T> {
    let json = crate::yaml::to_json(filled(reader, node, pointer)?);
    let error = match docker_api::from_value_with(&json, Scalars::Strings) {
        Ok(value) => return Some(value),
        Err(error) => error,
    };
    let (wrong, expected) = if let ReadError::WrongType { path, expected } = &error {
        (path.iter().try_fold(node, |node, key| child(node, key)), (*expected).to_owned())
    } else {
        (None, error.to_string())
    };
    reader.reject(
        &reader.place(wrong.unwrap_or(node).at, pointer),
        Problem::WrongShape { expected },
        AS_INSPECTED,
    )
}

/// The value of a key in a table, or the item at an index of a list.
fn child<'a>(node: &'a YamlNode, key: &str) -> Option<&'a YamlNode> {
    match &node.value {
        YamlValue::Table(entries) => {
            entries.iter().find(|(name, _)| name.value == key).map(|(_, value)| value)
        }
        YamlValue::List(items) => items.get(key.parse::<usize>().ok()?),
        YamlValue::Empty | YamlValue::Text(_) => None,
    }
}

/// The value with the parameters of the scenario substituted.
fn filled(reader: &mut Reader<'_>, node: &YamlNode, pointer: &Pointer) -> Option<YamlNode> {
    let value = match &node.value {
        YamlValue::Empty => YamlValue::Empty,
        YamlValue::Text(text) if text.contains('$') => {
            let at = reader.place(node.at, pointer);
            YamlValue::Text(reader.filled(text, &at)?)
        }
        YamlValue::Text(text) => YamlValue::Text(text.clone()),
        YamlValue::List(items) => {
            let items = items.iter().map(|item| filled(reader, item, pointer));
            YamlValue::List(items.collect::<Option<_>>()?)
        }
        YamlValue::Table(entries) => {
            let entries =
                entries.iter().map(|(key, value)| Some((key.clone(), filled(reader, value, pointer)?)));
            YamlValue::Table(entries.collect::<Option<_>>()?)
        }
    };
    Some(YamlNode { value, at: node.at })
}

fn converted<T>(
    reader: &mut Reader<'_>,
    node: &YamlNode,
    pointer: &Pointer,
    result: Result<T, String>,
) -> Option<T> {
    match result {
        Ok(value) => Some(value),
        Err(error) => reader.reject(&reader.place(node.at, pointer), Problem::Refused(error), AS_INSPECTED),
    }
}

/// A secret or config: its name, or a table with its labels. Its content can be left out.
fn read_file(
    reader: &mut Reader<'_>,
    kind: FileKind,
    node: &YamlNode,
    pointer: &Pointer,
) -> Option<FileSpec> {
    if let YamlValue::Text(name) = &node.value {
        return Some(FileSpec::new(kind, name, &[]));
    }
    match kind {
        FileKind::Secret => read(reader, node, pointer).map(|spec| convert::secret(&spec)),
        FileKind::Config => read(reader, node, pointer).map(|spec| convert::config(&spec)),
    }
}

fn read_spec(reader: &mut Reader<'_>, node: &YamlNode, pointer: &Pointer) -> Option<ServiceCreate> {
    let spec: docker_api::ServiceSpec = read(reader, node, pointer)?;
    let mut create = converted(reader, node, pointer, convert::service(&spec))?;
    convert::unpin(&mut create);
    Some(create)
}

fn read_service(
    reader: &mut Reader<'_>,
    file: &ServiceFile,
    names: &PlaceNames,
    pointer: &Pointer,
) -> Option<ExistingService> {
    let ServiceFile { spec, previous, update, tasks } = file;
    let create = read_spec(reader, spec, &pointer.key("spec"))?;
    let previous = previous.as_ref().and_then(|spec| read_spec(reader, spec, &pointer.key("previous")));
    let states = UpdateState::ALL.map(|state| (state.name(), state));
    let update = reader.given(update, &pointer.key("update"), word("update state", &states));
    let is_numbered = matches!(create.spec.mode, ServiceMode::Replicated { .. });
    let mut existing = Vec::new();
    for (index, task) in tasks.iter().enumerate() {
        let pointer = pointer.key("tasks").index(index);
        let next = Slot(if is_numbered { index as u32 + 1 } else { 0 });
        existing.extend(read_task(reader, task, next, names, &pointer));
    }
    Some(ExistingService { create, previous, update, tasks: existing })
}

/// A task: the node on which the next replica runs, or a table.
fn read_task(
    reader: &mut Reader<'_>,
    file: &TextOrTable<TaskFile>,
    next: Slot,
    names: &PlaceNames,
    pointer: &Pointer,
) -> Option<ExistingTask> {
    let TaskFile { node, slot, state, error, older } = match file {
        TextOrTable::Text(node) => {
            let host = reader.given(node, pointer, names::host(names))?;
            return Some(ExistingTask { slot: next, host, state: TaskState::Running, ..Default::default() });
        }
        TextOrTable::Table(table) => &table.value,
    };
    let slot = reader.given(slot, &pointer.key("slot"), number("slot", u64::from(u32::MAX)));
    let states = [
        TaskState::Running,
        TaskState::Complete,
        TaskState::Shutdown,
        TaskState::Failed,
        TaskState::Rejected,
    ];
    let states = states.map(|state| (state.name(), state));
    let state = reader.given(state, &pointer.key("state"), word("task state", &states));
    let error = reader.given(error, &pointer.key("error"), Reader::text);
    let older = older.as_ref().and_then(|spec| read_spec(reader, spec, &pointer.key("older")));
    Some(ExistingTask {
        slot: slot.map_or(next, |slot| Slot(slot as u32)),
        host: reader.given(node, &pointer.key("node"), names::host(names))?,
        state: state.unwrap_or(TaskState::Running),
        error: error.unwrap_or_default(),
        older: older.map(Box::new),
    })
}
