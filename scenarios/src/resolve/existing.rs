//! `cluster`: the networks, secrets, configs and services that a swarm has from the start.
use std::sync::Arc;

use docker_api::{FromJson, ReadError, Scalars};
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::initial_state::{
    FailureEnd, FailureScope, InitialIngress, InitialTask, TaskFailure, TaskFlag,
};
use sim_core::model::setup::{ExistingObjects, ExistingService, ExistingTask};
use sim_core::model::task::NonZeroExit;
use sim_core::model::{FileKind, FileSpec, NetworkSpec, ServiceMode, Slot, TaskState, UpdateState};
use sim_core::proxy::INGRESS;

use super::cluster::ResolvedCluster;
use super::names::{self, PlaceNames};
use super::reader::{HERE, Reader, number, word};
use crate::api::convert;
use crate::docker::ReplicaCount;
use crate::error::{Location, Problem};
use crate::file::{ClusterFile, FailureFile, ServiceFile, TaskFile, TextOrList, TextOrTable};
use crate::yaml::{YamlNode, YamlValue};

/// The hint for a spec that cannot be read.
const AS_INSPECTED: &str = "write it as `docker inspect` shows it, with the same names";

pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    file: &ClusterFile,
    cluster: &ResolvedCluster,
) -> ExistingObjects {
    let mut existing =
        ExistingObjects { networks: read_networks(reader, file), ..ExistingObjects::default() };
    for (kind, key, files) in
        [(FileKind::Secret, "secrets", &file.secrets), (FileKind::Config, "configs", &file.configs)]
    {
        let mut names = UniqueNames::default();
        for (index, file) in files.iter().enumerate() {
            let key = format!("{key}/{index}");
            let Some(spec) = read_file(reader, kind, file, &key) else { continue };
            names.add(&spec.annotations.name, reader.place(file.at, &key), reader);
            existing.files.push(spec);
        }
    }
    let mut names = UniqueNames::default();
    let mut replicas = ReplicaCount::new(cluster.names.all().count());
    for (index, service) in file.services.iter().enumerate() {
        let key = format!("services/{index}");
        let resolved = reader.within(&key, |reader| read_service(reader, &service.value, cluster));
        let Some(resolved) = resolved else { continue };
        let at = reader.place(service.value.spec.at, &format!("{key}/spec"));
        if resolved.create.spec.annotations.name.is_empty() {
            reader.fail(
                at.clone(),
                Problem::Contradiction("the service has no name"),
                "give its spec a `Name`",
            );
        }
        names.add(&resolved.create.spec.annotations.name, at.clone(), reader);
        // A rollback makes the previous spec the current one.
        let counted =
            resolved.previous.iter().try_for_each(|previous| ReplicaCount::new(1).insert(&previous.spec));
        if let Err(exceeded) = counted.and_then(|()| replicas.insert(&resolved.create.spec)) {
            reader.exceed(at, exceeded);
        }
        existing.services.push(resolved);
    }
    existing
}

/// The names of the objects of one kind, in lower case, as the store of a manager compares them.
#[derive(Default)]
struct UniqueNames(SortedSet<String>);

impl UniqueNames {
    /// Adds a name, and reports an error if it is taken.
    fn add(&mut self, name: &str, at: Location, reader: &mut Reader<'_>) {
        if !self.0.insert(name.to_lowercase()) {
            let problem = Problem::Refused(format!("the name `{}` is taken", name.escape_debug()));
            let help = "rename or remove one of the two. A swarm has the networks `bridge`, `host` and, unless `cluster.ingress` replaces it, `ingress`";
            reader.fail(at, problem, help);
        }
    }
}

/// Returns the networks under `networks`, and puts the one under `ingress` into the set-up.
fn read_networks(reader: &mut Reader<'_>, file: &ClusterFile) -> Vec<NetworkSpec> {
    let mut names = UniqueNames(["bridge", "host"].map(str::to_owned).into());
    match &file.ingress {
        None => {
            names.0.insert(INGRESS.to_owned());
        }
        Some(YamlNode { value: YamlValue::Text(text), .. }) if text == "none" => {
            reader.setup.initial_state.ingress = InitialIngress::Absent;
        }
        Some(node) => {
            if let Some(mut network) = read_network(reader, node, "ingress") {
                network.ingress = true;
                if network.annotations.name.is_empty() {
                    INGRESS.clone_into(&mut network.annotations.name);
                }
                let at = reader.place(node.at, "ingress");
                if network.driver() != "overlay" {
                    reader.fail(
                        at.clone(),
                        Problem::Contradiction("the ingress network must be an overlay"),
                        "leave out `Driver`",
                    );
                }
                names.add(&network.annotations.name, at, reader);
                reader.setup.initial_state.ingress = InitialIngress::Custom(Box::new(network));
            }
        }
    }
    let mut networks = Vec::new();
    for (index, node) in file.networks.iter().enumerate() {
        let key = format!("networks/{index}");
        let Some(network) = read_network(reader, node, &key) else { continue };
        names.add(&network.annotations.name, reader.place(node.at, &key), reader);
        networks.push(network);
    }
    networks
}

fn read_network(reader: &mut Reader<'_>, node: &YamlNode, key: &str) -> Option<NetworkSpec> {
    let mut network: docker_api::NetworkSpec = read(reader, node, key)?;
    // Only the key `ingress` makes an ingress network, and the swarm allocates gateways itself.
    network.ingress = false;
    network.ipam.iter_mut().flat_map(|ipam| &mut ipam.config).for_each(|pool| pool.gateway.clear());
    converted(reader, node, key, convert::network(&network))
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

/// Reads the spec of a service. Its platforms are only kept if they exclude a host.
fn read_spec(
    reader: &mut Reader<'_>,
    node: &YamlNode,
    key: &str,
    cluster: &ResolvedCluster,
) -> Option<ServiceCreate> {
    let spec: docker_api::ServiceSpec = read(reader, node, key)?;
    let mut create = converted(reader, node, key, convert::service(&spec))?;
    let placement = create.spec.task.placement.clone();
    convert::unpin(&mut create);
    let platforms = || placement.iter().flat_map(|placement| &placement.platforms);
    if cluster.hosts.values().any(|host| !platforms().any(|wanted| host.platform.runs(wanted))) {
        Arc::make_mut(&mut create.spec.task).placement = placement;
    }
    Some(create)
}

fn read_service(
    reader: &mut Reader<'_>,
    file: &ServiceFile,
    cluster: &ResolvedCluster,
) -> Option<ExistingService> {
    let ServiceFile { spec, previous, update, tasks, failures } = file;
    let create = read_spec(reader, spec, "spec", cluster)?;
    let previous = previous.as_ref().and_then(|spec| read_spec(reader, spec, "previous", cluster));
    let states = UpdateState::ALL.map(|state| (state.name(), state));
    let update = reader.given(update, "update", word("update state", &states));
    let name = create.spec.annotations.name.clone();
    let mut service = ExistingService { create, previous, update, tasks: Vec::new() };
    for (index, task) in tasks.iter().enumerate() {
        let task =
            reader.within(format!("tasks/{index}"), |reader| read_task(reader, task, &service, cluster));
        service.tasks.extend(task);
    }
    for (index, failure) in failures.iter().enumerate() {
        let failure = reader
            .within(format!("failures/{index}"), |reader| read_failure(reader, failure, &cluster.names));
        reader.setup.initial_state.failures.entry(name.clone()).or_default().extend(failure);
    }
    let down = &reader.setup.initial_state.down;
    if service.tasks.iter().any(|task| {
        (TaskState::Assigned..=TaskState::Running).contains(&task.state) && down.contains(&task.host)
    }) {
        let problem = Problem::Contradiction("a task runs on a node that is Down");
        reader.fail(reader.place(spec.at, "tasks"), problem, "give it `state: shutdown`, or another node");
    }
    Some(service)
}

/// The next task of a service: the node on which the next replica runs, or a table.
fn read_task(
    reader: &mut Reader<'_>,
    file: &TextOrTable<TaskFile>,
    service: &ExistingService,
    cluster: &ResolvedCluster,
) -> Option<ExistingTask> {
    use TaskState::{Assigned, Complete, Failed, New, Pending, Ready, Rejected, Running, Shutdown};
    let (spec, index) = (&service.create.spec, service.tasks.len());
    let next = Slot(if matches!(spec.mode, ServiceMode::Replicated { .. }) { index as u32 + 1 } else { 0 });
    let (TaskFile { node, slot, state, error, older, desired, flags }, at) = match file {
        TextOrTable::Text(node) => {
            let host = reader.given(node, HERE, names::host(&cluster.names))?;
            return Some(ExistingTask { slot: next, host, state: Running, ..Default::default() });
        }
        TextOrTable::Table(table) => (&table.value, table.at),
    };
    let slot = reader.given(slot, "slot", number("slot", u64::from(u32::MAX)));
    let states = [New, Pending, Assigned, Running, Complete, Shutdown, Failed, Rejected]
        .map(|state| (state.name(), state));
    let state = reader.given(state, "state", word("task state", &states)).unwrap_or(Running);
    if node.is_some()
        != (state > Pending || matches!(spec.mode, ServiceMode::Global | ServiceMode::GlobalJob))
    {
        let problem =
            if node.is_some() { "this task cannot have a node yet" } else { "this task has no node" };
        let help = "every task has a `node`, except a replica that is `new` or `pending`";
        return reader.reject(&reader.place(at, HERE), Problem::Contradiction(problem), help);
    }
    let desired = reader.given(
        desired,
        "desired",
        word("desired state", &[Ready, Running, Shutdown].map(|state| (state.name(), state))),
    );
    let all = TaskFlag::ALL.map(|flag| (flag.name(), flag));
    let flags = reader.each(flags.iter().flat_map(TextOrList::texts), "flags", word("flag", &all));
    if desired.is_some() || !flags.is_empty() {
        reader
            .setup
            .initial_state
            .tasks
            .insert((spec.annotations.name.clone(), index), InitialTask { desired, flags });
    }
    let older = older.as_ref().and_then(|spec| match (&spec.value, &service.previous) {
        (YamlValue::Text(text), Some(previous)) if text == "previous" => Some(previous.clone()),
        _ => read_spec(reader, spec, "older", cluster),
    });
    Some(ExistingTask {
        slot: slot.map_or(next, |slot| Slot(slot as u32)),
        host: reader.given(node, "node", names::host(&cluster.names)).unwrap_or_default(),
        state,
        error: reader.given(error, "error", Reader::text).unwrap_or_default(),
        older: older.map(Box::new),
    })
}

fn read_failure(reader: &mut Reader<'_>, file: &FailureFile, names: &PlaceNames) -> Option<TaskFailure> {
    let FailureFile { state, error, after, healthy, depends_on, nodes } = file;
    let states =
        [TaskState::Rejected, TaskState::Failed, TaskState::Complete].map(|state| (state.name(), state));
    let error = reader.given(error, "error", Reader::text).unwrap_or_default();
    let after = reader.given(after, "after", Reader::duration).unwrap_or(SimDuration::from_secs(1));
    let becomes_healthy = reader.given(healthy, "healthy", Reader::boolean).unwrap_or(true);
    let exit = |code, is_unhealthy| FailureEnd::Exit { code, after, is_unhealthy, becomes_healthy };
    let end = match (reader.given(state, "state", word("task state", &states))?, NonZeroExit::of(&error)) {
        (TaskState::Rejected, _) => FailureEnd::Rejected(error),
        (TaskState::Complete, _) => exit(0, false),
        (_, Some(status)) => exit(status.code, status.unhealthy),
        (_, None) => FailureEnd::NotStarted(error),
    };
    let scopes = FailureScope::ALL.map(|scope| (scope.name(), scope));
    let depends_on = reader
        .given(depends_on, "depends_on", word("part of a spec", &scopes))
        .unwrap_or(FailureScope::Container);
    let hosts = nodes.as_ref().map(|nodes| reader.hosts(names, nodes, "nodes")).unwrap_or_default();
    Some(TaskFailure { end, depends_on, hosts: hosts.into_iter().collect() })
}
