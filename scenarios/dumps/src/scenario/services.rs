//! Writes a service with its tasks, so that it goes on as it was.

use std::collections::BTreeMap;

use docker_api as api;
use serde_json::{Map, Value, json};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::initial_state::{FailureScope, TaskFlag};
use sim_core::model::{Platform, Slot, TaskState};

use super::with_node_reference;
use crate::defaults::{task_without_defaults, without_defaults};
use crate::errors::ErrorClass;
use crate::history::{Condition, ReplicaHistory, ServiceHistory, TaskRecord};
use crate::secrets::proxies::LabelReaders;
use crate::secrets::remove;

/// Writes the entries of `cluster.services`.
pub(super) struct ServiceWriter<'a> {
    /// The names of nodes in the scenario, by their IDs.
    pub(super) nodes: BTreeMap<&'a str, String>,
    /// The names of networks, by their IDs.
    pub(super) networks: SortedMap<&'a str, &'a str>,
    /// The platforms of all nodes.
    pub(super) platforms: Vec<Platform>,
    /// If set, specs lose the values that may be secret.
    pub(super) readers: Option<&'a LabelReaders>,
    /// The replicas that wait although nothing that is simulated is in their way.
    pub(super) stuck: &'a SortedSet<(String, Slot)>,
    /// The tasks of all services that run.
    pub(super) running: Vec<&'a TaskRecord<'a>>,
}

impl ServiceWriter<'_> {
    /// The entry of a service: its specs, the state of its update, its tasks, and how new ones fail.
    pub(super) fn service(&self, history: &ServiceHistory<'_>, remarks: &mut Vec<String>) -> Value {
        let service = history.service;
        let name = history.name();
        let mut spec = service.spec.clone();
        without_defaults(&mut spec);
        if let Some(stored) = stored_template(
            &spec.task_template,
            &history.tasks().map(|record| record.task).collect::<Vec<_>>(),
        ) {
            spec.task_template = stored;
        }
        let mut table = json!({ "spec": self.spec(&spec) });
        if let Some(previous) = &service.previous_spec {
            table["previous"] = self.spec(previous);
        }
        if let Some(update) = history.update {
            table["update"] = update.name().into();
        }
        table["tasks"] = self.tasks(history, &spec).into();
        let failures = self.failures(history);
        if !failures.is_empty() {
            table["failures"] = failures.into();
        }
        if history
            .tasks()
            .any(|record| record.task.is_running() && !self.nodes.contains_key(&*record.task.node_id))
        {
            remarks.push(format!(
                "{name}: the dump lacks the nodes of some tasks; the simulated swarm places them anew"
            ));
        }
        table
    }

    /// A spec for the scenario: with names in place of IDs, and without platforms if they exclude no node.
    fn spec(&self, spec: &api::ServiceSpec) -> Value {
        let mut spec = spec.clone();
        for network in &mut spec.task_template.networks {
            if let Some(name) = self.networks.get(network.target.as_str()) {
                (*name).clone_into(&mut network.target);
            }
        }
        let placement = &mut spec.task_template.placement;
        placement
            .constraints
            .iter_mut()
            .for_each(|constraint| *constraint = with_node_reference(constraint, &self.nodes));
        if self.platforms.iter().all(|node_platform| {
            placement.platforms.iter().any(|wanted| node_platform.runs(&platform(wanted)))
        }) {
            placement.platforms.clear();
        }
        if let Some(readers) = self.readers {
            remove::from_service(&mut spec, readers);
        }
        without_ids(&mut spec);
        json!(spec)
    }

    /// The entries of `tasks`. An ordinary running task in the next slot is only the name of its node; any other is a
    /// table.
    fn tasks(&self, history: &ServiceHistory<'_>, spec: &api::ServiceSpec) -> Vec<Value> {
        let previous = history.service.previous_spec.as_ref().map(|spec| &spec.task_template);
        let records = history
            .replicas
            .iter()
            .flat_map(|replica| replica.tasks.iter().rev().map(move |task| (replica, task)));
        let mut records: Vec<_> = records.collect();
        records
            .sort_indirect_by_key(|(_, record)| (!record.runs(), record.task.slot, &record.task.created_at));
        let mut written = self.forgotten_writers(history);
        for (replica, record) in records {
            let task = record.task;
            let state = state_at_start(record);
            let flags = self.flags(history, replica, record);
            let mut entry = Map::new();
            let mut set = |key: &str, value: Value| drop(entry.insert(key.to_owned(), value));
            if state > TaskState::Pending || history.is_per_node() {
                let Some(node) = self.nodes.get(&*task.node_id) else { continue };
                let next = if spec.mode.replicated.is_some() { written.len() as u32 + 1 } else { 0 };
                if record.runs() && task.slot == next && record.is_current && flags.is_empty() {
                    written.push(node.as_str().into());
                    continue;
                }
                set("node", node.as_str().into());
            }
            set("slot", task.slot.into());
            if !record.runs() {
                set("state", state.name().to_lowercase().into());
            }
            if !record.error().is_empty() && !record.runs() {
                set("error", record.error().into());
            }
            let awaits_restart = record.state.is_terminal() && record.desired <= TaskState::Running;
            if awaits_restart
                || record.is_live() && record.desired == TaskState::Ready
                || history.is_job() && record.desired == TaskState::Shutdown
            {
                set("desired", record.desired.name().to_lowercase().into());
            }
            // Only restart attempts are counted from the rest of the history.
            let has_limit = spec
                .task_template
                .restart_policy
                .as_ref()
                .is_some_and(|policy| policy.max_attempts > Some(0));
            if !record.is_current
                && (record.is_live()
                    || !flags.is_empty()
                    || has_limit
                    || replica.condition != Condition::Running)
            {
                let older =
                    || self.spec(&api::ServiceSpec { task_template: task.spec.clone(), ..spec.clone() });
                set("older", if previous == Some(&task.spec) { "previous".into() } else { older() });
            }
            if !flags.is_empty() {
                set("flags", flags.into());
            }
            written.push(entry.into());
        }
        written
    }

    /// Entries for the tasks that have written data before a failed update, and that the dump no longer lists.
    fn forgotten_writers(&self, history: &ServiceHistory<'_>) -> Vec<Value> {
        let mut written = Vec::new();
        for replica in history.replicas.iter().filter(|replica| has_mounts(&replica.tasks[0])) {
            if let Some(node) = history.node_before_update(replica).and_then(|node| self.nodes.get(node)) {
                let flag = replica.writers().next().map_or(TaskFlag::LastWriter, |_| TaskFlag::EarlierWriter);
                let slot = replica.tasks[0].task.slot;
                let flags = [flag.name()];
                written.push(json!({ "node": node, "slot": slot, "state": "shutdown", "older": "previous", "flags": flags }));
            }
        }
        written
    }

    /// The names of the [`TaskFlag`]s that apply to a task: what the managers know about it besides its state.
    fn flags(
        &self,
        history: &ServiceHistory<'_>,
        replica: &ReplicaHistory<'_>,
        record: &TaskRecord<'_>,
    ) -> Vec<&'static str> {
        let is_same_task = |other: &TaskRecord<'_>| std::ptr::eq(other, record);
        let waits = record.is_live() && !record.runs();
        let applies = |flag: &TaskFlag| match flag {
            // An update does not wait for the replacements of its tasks.
            TaskFlag::Awaited => {
                waits
                    && record.is_current
                    && history.is_updating()
                    && replica.tasks.get(1).is_some_and(|before| !before.is_current)
            }
            // A pending task that has no error after a while is one that the scheduler has dropped.
            TaskFlag::Stuck
                if record.state > TaskState::Pending
                    || record.state == TaskState::Pending
                        && record.error().is_empty()
                        && replica.condition == Condition::Stuck =>
            {
                waits && replica.condition == Condition::Stuck
            }
            TaskFlag::Stuck => {
                waits && self.stuck.contains(&(history.name().to_owned(), Slot(record.task.slot)))
            }
            TaskFlag::Failing => {
                record.runs()
                    && !replica.working().is_some_and(is_same_task)
                    && replica.condition == Condition::Looping
            }
            TaskFlag::LastAttempt => {
                let has_limit = record
                    .task
                    .spec
                    .restart_policy
                    .as_ref()
                    .is_some_and(|policy| policy.max_attempts > Some(0));
                has_limit
                    && replica.condition == Condition::Ended
                    && is_same_task(replica.witness())
                    && (!history.is_per_node() || record.state == TaskState::Failed)
            }
            TaskFlag::EarlierWriter => {
                let last_there = replica
                    .writers()
                    .enumerate()
                    .find(|(_, other)| other.task.node_id == record.task.node_id);
                !record.runs()
                    && has_mounts(record)
                    && history.replicas.len() == 1
                    && last_there.is_some_and(|(index, other)| index > 0 && is_same_task(other))
            }
            TaskFlag::LastWriter => {
                !record.runs()
                    && has_mounts(record)
                    && replica.working().is_none()
                    && replica.writers().next().is_some_and(is_same_task)
            }
        };
        TaskFlag::ALL.into_iter().filter(applies).map(TaskFlag::name).collect()
    }

    /// The IDs of the nodes that have shown that they do not cause the failures in `ends`.
    fn working_nodes<'h>(
        &'h self,
        history: &'h ServiceHistory<'h>,
        ends: &[&TaskRecord<'_>],
    ) -> SortedSet<&'h str> {
        let working =
            history.replicas.iter().filter_map(ReplicaHistory::working).filter(|task| task.is_current);
        // A node that has started this spec before has what it needs.
        let earlier = history
            .replicas
            .iter()
            .flat_map(ReplicaHistory::writers)
            .filter(|task| task.is_current && ends.iter().all(|end| !end.may_have_run()));
        let others = self
            .running
            .iter()
            .copied()
            .filter(|other| !ends.is_empty() && ends.iter().all(|end| disproves_rejection(other, end)));
        working.chain(earlier).chain(others).map(|record| &*record.task.node_id).collect()
    }

    /// The entries of `failures`. New tasks fail on a node as the last one there did. The latest failure of all is assumed
    /// for nodes that have not shown that they work.
    fn failures(&self, history: &ServiceHistory<'_>) -> Vec<Value> {
        let failing = || history.replicas.iter().filter(|replica| replica.keeps_failing());
        let mut ends: Vec<_> = failing().flat_map(|replica| &replica.ends).collect();
        ends.sort_indirect_by_key(|end| end.age);
        let working = self.working_nodes(history, &ends);
        let mut by_class: SortedMap<_, (&TaskRecord<'_>, Vec<&String>)> = SortedMap::new();
        for (id, name) in &self.nodes {
            if let Some(end) = ends
                .iter()
                .find(|end| end.task.node_id == *id)
                .or(ends.first().filter(|_| !working.contains(id)))
            {
                by_class.entry((end.state, end.class())).or_insert((end, Vec::new())).1.push(name);
            }
        }
        // What has paused an update is still on its node, although the replica has found another one.
        let moved = history.replicas.iter().filter(|replica| history.is_paused() && !replica.keeps_failing());
        for end in moved.flat_map(|replica| &replica.ends).filter(|end| !end.may_have_run()) {
            let id = &*end.task.node_id;
            let has_no_failure = |name: &&String| by_class.values().all(|(_, nodes)| !nodes.contains(name));
            if let Some(name) = self.nodes.get(id).filter(has_no_failure).filter(|_| !working.contains(id)) {
                by_class.entry((end.state, end.class())).or_insert((end, Vec::new())).1.push(name);
            }
        }
        let has_run = failing().any(|replica| replica.tasks[0].runs());
        let table = |(end, nodes): (&TaskRecord<'_>, Vec<&String>)| {
            let mut table = json!({ "state": end.state.name().to_lowercase(), "error": end.error() });
            table["depends_on"] =
                end.class().map_or(FailureScope::Container, ErrorClass::scope).name().into();
            if end.may_have_run() {
                table["after"] =
                    format!("{}ms", end.lifetime().as_millis().saturating_sub(START_MS).max(100)).into();
                if !has_run && end.task.spec.container_spec.healthcheck.is_some() {
                    table["healthy"] = false.into();
                }
            }
            if nodes.len() < self.nodes.len() {
                table["nodes"] = json!(nodes);
            }
            table
        };
        by_class.into_values().map(table).collect()
    }
}

/// The part of the life of a task that the simulation spends on starting it and on its reports.
const START_MS: u128 = 400;

pub(super) fn platform(given: &api::Platform) -> Platform {
    Platform { os: given.os.clone(), architecture: given.architecture.clone() }
}

/// True if a task that runs shows that its node has the image or the host paths for lack of which another was rejected.
fn disproves_rejection(running: &TaskRecord<'_>, rejected: &TaskRecord<'_>) -> bool {
    let has = &running.task.spec.container_spec;
    let needs = &rejected.task.spec.container_spec;
    match rejected.class().map(ErrorClass::scope) {
        Some(FailureScope::Image) => has.image == needs.image,
        Some(FailureScope::Sources) => {
            let mut paths = needs.mounts.iter().filter(|mount| mount.r#type == "bind");
            paths.all(|path| has.mounts.iter().any(|mount| mount.source == path.source))
        }
        _ => false,
    }
}

fn has_mounts(record: &TaskRecord<'_>) -> bool {
    !record.task.spec.container_spec.mounts.is_empty()
}

/// The state of a task in the scenario. One that is starting begins again as Assigned, and one that is stopping has
/// stopped.
fn state_at_start(task: &TaskRecord<'_>) -> TaskState {
    match task.is_live() {
        true if task.state <= TaskState::Pending || task.runs() => task.state,
        true => TaskState::Assigned,
        false if task.task.has_ended() => task.state,
        false => TaskState::Shutdown,
    }
}

/// The template as the manager has stored it, which decides if a deployment replaces tasks. Only tasks show it without
/// defaults. They keep their placement when that of the service changes.
fn stored_template(shown: &api::TaskSpec, tasks: &[&api::Task]) -> Option<api::TaskSpec> {
    let wanted = task_without_defaults(shown);
    let running_first = tasks.iter().filter(|task| task.is_running()).chain(tasks);
    running_first
        .map(|task| api::TaskSpec { placement: shown.placement.clone(), ..task.spec.clone() })
        .find(|task| task_without_defaults(task) == wanted)
}

/// Removes the IDs, which only the real cluster can use.
fn without_ids(spec: &mut api::ServiceSpec) {
    let task = &mut spec.task_template;
    let container = &mut task.container_spec;
    if let Some(source) = &mut container.privileges.credential_spec
        && let Some(config) = container.configs.iter().find(|config| config.config_id == source.config)
        && !source.config.is_empty()
    {
        source.config.clone_from(&config.config_name);
    }
    task.container_spec.secrets.iter_mut().for_each(|reference| reference.secret_id.clear());
    task.container_spec.configs.iter_mut().for_each(|reference| reference.config_id.clear());
    if task.container_spec.isolation == "default" {
        task.container_spec.isolation.clear();
    }
}
