//! The commands and faults that an experiment can leave out. The others set the cluster up.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::impact::is_from_users;
use sim_core::model::command::{NodeChange, NodeCommand, ServiceCommand, StackCommand, SwarmCommand};
use sim_core::model::{
    Availability, CommandId, DockerCommand, Fact, FactId, FactRecord, ObjectId, Subject, TaskState, TrafficId,
};
use sim_core::record::Existence;

use super::target::target;
use super::{Blame, Flaw};
use crate::analysis::fault_groups::fault_groups;
use crate::analysis::updates::command_behind;

/// A command, or faults that have happened together.
pub(super) struct Entry {
    pub(super) time: SimTime,
    pub(super) facts: Vec<FactId>,
    /// True if it only creates services.
    pub(super) is_creation: bool,
}

/// The entries of a run, each under the id of its first fact.
pub(super) type Entries = SortedMap<FactId, Entry>;

/// The start of a source of users' requests.
#[derive(Clone, Copy)]
pub(super) struct TrafficStart {
    pub(super) fact: FactId,
    pub(super) time: SimTime,
    pub(super) source: TrafficId,
}

/// The objects that each command has created.
type Creations = SortedMap<FactId, SortedSet<Subject>>;

/// The entries that an experiment can leave out: faults, commands that change existing objects or are blamed, and
/// commands that add unrelated services ("neighbours") to a cluster that is in use.
pub(super) fn entries(recording: &Recording, blames: &[Blame]) -> Entries {
    let (mut changes, creations) = changes_and_creations(recording);
    let blamed =
        blames.iter().filter(|blame| blame.flaw != Some(Flaw::Overload)).filter_map(|blame| blame.entry);
    changes.extend(blamed.filter(|entry| !creations.contains_key(entry)));

    let mut entries = Entries::new();
    for &id in &changes {
        if let Some(record) = recording.fact(id) {
            entries.insert(id, Entry { time: record.time, facts: vec![id], is_creation: false });
        }
    }
    for group in fault_groups(recording) {
        if !group.is_repair {
            entries
                .insert(group.facts[0], Entry { time: group.time, facts: group.facts, is_creation: false });
        }
    }

    let Some(in_use_since) = first_use(&entries, blames, recording) else { return entries };
    let requested = requested_services(recording);
    for (id, created) in creations {
        if !changes.contains(&id)
            && are_neighbours(&created, &requested, recording)
            && let Some(record) = recording.fact(id)
            && in_use_since < record.time
        {
            entries.insert(id, Entry { time: record.time, facts: vec![id], is_creation: true });
        }
    }
    entries
}

/// The starts of users' traffic, in order. Of those at the same time, the one with the most requests is the last.
pub(super) fn traffic_starts(recording: &Recording) -> Vec<TrafficStart> {
    let mut starts = Vec::new();
    for record in &recording.facts {
        if let Fact::Traffic { traffic } = record.fact
            && is_from_users(&recording.setup.traffic[traffic.index()])
        {
            starts.push(TrafficStart { fact: record.id, time: record.time, source: traffic });
        }
    }
    starts.sort_indirect_by_key(|start| (start.time, recording.tallies[start.source.index()].total().sent));
    starts
}

/// The commands that change objects which they have not created, and what each command has created.
fn changes_and_creations(recording: &Recording) -> (SortedSet<FactId>, Creations) {
    let mut changes = SortedSet::new();
    let mut creations = Creations::new();
    for record in &recording.facts {
        if may_change_without_fact(record, recording) {
            changes.insert(record.id);
        }
        let Some(command) = record.commit.and_then(|_| command_behind(recording, record.id)) else {
            continue;
        };
        let is_creation = matches!(
            record.fact,
            Fact::ServiceCreated { .. } | Fact::NodeCreated { .. } | Fact::Network { created: true, .. }
        );
        let is_change = matches!(
            record.fact,
            Fact::ServiceUpdated { .. }
                | Fact::ServiceRemoved { .. }
                | Fact::NodeAvailability { to: Availability::Drain | Availability::Pause, .. }
                | Fact::NodeDesiredRole { .. }
                | Fact::NodeRemoved { .. }
                | Fact::Network { created: false, .. }
        );
        let subject = record.fact.subject();
        if is_creation {
            creations.entry(command).or_default().insert(subject);
        } else if is_change && creations.get(&command).is_none_or(|created| !created.contains(&subject)) {
            changes.insert(command);
        }
    }
    (changes, creations)
}

/// True for a command that counts as a change even if no later fact shows that it has changed anything.
fn may_change_without_fact(record: &FactRecord, recording: &Recording) -> bool {
    let Fact::Command { command, .. } = record.fact else { return false };
    let objects = &recording.census;
    // A change that a fault has thwarted takes effect in a run without that fault.
    let may_be_thwarted =
        !objects.faults().before(record.id).is_empty() && is_change(command, record.time, recording);
    let removes_labels =
        node_change(record, recording).is_some_and(|change| !change.labels.remove.is_empty());
    let updates_swarm = matches!(
        objects.names().command(command),
        Some(DockerCommand::Swarm(SwarmCommand::Update(_) | SwarmCommand::Replace(_)))
    );
    may_be_thwarted || removes_labels || updates_swarm
}

/// When the set-up of the cluster is over: at the first of `entries`, or at the first traffic.
fn first_use(entries: &Entries, blames: &[Blame], recording: &Recording) -> Option<SimTime> {
    let first_traffic =
        recording.facts.iter().find(|record| matches!(record.fact.subject(), Subject::Traffic(_)));
    // A neighbour can take the memory of any task that runs.
    let lacks_memory = blames.iter().any(|blame| matches!(blame.flaw, Some(Flaw::HostMemory(_))));
    let first_task = recording
        .facts
        .iter()
        .find(|record| lacks_memory && matches!(record.fact, Fact::TaskState { to: TaskState::Running, .. }));
    let uses = first_traffic.into_iter().chain(first_task).map(|record| record.time);
    entries.values().map(|entry| entry.time).chain(uses).min()
}

/// True if the `created` objects include services, and none of these is `requested` by traffic.
fn are_neighbours(
    created: &SortedSet<Subject>,
    requested: &SortedSet<String>,
    recording: &Recording,
) -> bool {
    let mut services = Vec::new();
    for subject in created {
        if let Subject::Service(service) = subject {
            services.push(recording.census.service_name(*service));
        }
    }
    !services.is_empty() && services.iter().all(|name| !requested.contains(name))
}

/// True if a command is meant to change or remove services, or to take a node out of service.
fn is_change(command: CommandId, time: SimTime, recording: &Recording) -> bool {
    use ServiceCommand::{Remove, Replace, Scale, Update};
    let names = recording.census.names();
    let existed = |name: &String| matches!(recording.specs.at(name, time), Existence::Present(_));
    match names.command(command) {
        Some(DockerCommand::Service(Update { .. } | Replace(_) | Scale { .. } | Remove { .. })) => true,
        Some(DockerCommand::Stack(StackCommand::Deploy(_))) => names.services_of(command).iter().any(existed),
        Some(DockerCommand::Node(NodeCommand::Update { change, .. })) => {
            change.availability.is_some_and(|to| to != Availability::Active)
        }
        _ => false,
    }
}

/// What a command changes of a node, if it is a `node update`.
pub(super) fn node_change<'a>(record: &FactRecord, recording: &'a Recording) -> Option<&'a NodeChange> {
    let Fact::Command { command, .. } = record.fact else { return None };
    let DockerCommand::Node(NodeCommand::Update { change, .. }) =
        recording.census.names().command(command)?
    else {
        return None;
    };
    Some(change)
}

/// The names of the services that requests are meant for. Without these, requests would fail anyway.
fn requested_services(recording: &Recording) -> SortedSet<String> {
    let behind_proxy = |record: &FactRecord| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        Some(recording.census.service_name(target(record, failed, recording)?))
    };
    let sources = recording.setup.traffic.iter();
    sources
        .map(|source| source.service.clone())
        .chain(recording.facts.iter().filter_map(behind_proxy))
        .collect()
}
