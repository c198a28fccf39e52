//! The commands and faults that an experiment can leave out. The others set the cluster up.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::internal::{Events, Faults};
use sim_core::kernel::SimTime;
use sim_core::model::command::{NodeChange, NodeCommand, ServiceCommand, StackCommand, SwarmCommand};
use sim_core::model::{Availability, CommandId, DockerCommand, Fact, FactId, FactRecord, Subject, TaskState};
use sim_core::record::Existence;

use super::{Blame, Flaw, target};
use crate::fault_groups::fault_groups;
use crate::locale::Locale;
use crate::updates::command_behind;

/// A command, or faults that have happened together.
pub(super) struct Entry {
    pub(super) time: SimTime,
    pub(super) facts: Vec<FactId>,
    /// True if it only creates services.
    pub(super) is_creation: bool,
}

/// By their first facts.
pub(super) type Entries = BTreeMap<FactId, Entry>;

/// The faults, the commands that change what others have set up or are blamed, and those that add a neighbour to a cluster
/// that is in use.
pub(super) fn entries(recording: &Recording, blames: &[Blame]) -> Entries {
    let (mut changes, mut creations) = (BTreeSet::new(), BTreeMap::<FactId, BTreeSet<Subject>>::new());
    for record in &recording.facts {
        // A change that a fault has thwarted takes effect in a run without that fault. No fact shows one of the swarm.
        if let Fact::Command { command, .. } = record.fact
            && (!recording.census.faults().before(record.id).is_empty()
                && is_change(command, record.time, recording)
                || node_change(record, recording).is_some_and(|change| !change.labels.remove.is_empty())
                || matches!(
                    recording.census.names().command(command),
                    Some(DockerCommand::Swarm(SwarmCommand::Update { .. }))
                ))
        {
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
    changes
        .extend(blames.iter().filter_map(|blame| blame.entry).filter(|entry| !creations.contains_key(entry)));
    let command = |id: FactId, is_creation| {
        Some((id, Entry { time: recording.fact(id)?.time, facts: vec![id], is_creation }))
    };
    let faults = fault_groups(recording, Locale::ENGLISH).into_iter().filter(|group| !group.is_repair);
    let faults = faults
        .map(|group| (group.facts[0], Entry { time: group.time, facts: group.facts, is_creation: false }));
    let mut entries: Entries = changes.iter().filter_map(|id| command(*id, false)).chain(faults).collect();

    let first_traffic =
        recording.facts.iter().find(|record| matches!(record.fact.subject(), Subject::Traffic(_)));
    // A neighbour can take the memory of any task that runs.
    let lacks_memory = blames.iter().any(|blame| matches!(blame.flaw, Some(Flaw::HostMemory(_))));
    let first_task = recording
        .facts
        .iter()
        .find(|record| lacks_memory && matches!(record.fact, Fact::TaskState { to: TaskState::Running, .. }));
    let uses = first_traffic.into_iter().chain(first_task).map(|record| record.time);
    let in_use = entries.values().map(|entry| entry.time).chain(uses).min();
    let asked = asked_services(recording);
    let is_neighbour = |created: &BTreeSet<Subject>| {
        let mut services = created.iter().filter_map(|subject| {
            if let Subject::Service(service) = subject {
                Some(recording.census.service_name(*service))
            } else {
                None
            }
        });
        services.clone().next().is_some() && services.all(|name| !asked.contains(&name))
    };
    let neighbours = creations.iter().filter(|(id, created)| !changes.contains(id) && is_neighbour(created));
    let neighbours = neighbours.filter_map(|(id, _)| command(*id, true));
    entries.extend(neighbours.filter(|(_, entry)| in_use.is_some_and(|since| since < entry.time)));
    entries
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

/// The services without which requests would fail anyway.
fn asked_services(recording: &Recording) -> BTreeSet<String> {
    let behind_proxy = |record: &FactRecord| {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        Some(recording.census.service_name(target(record, failed, recording)?))
    };
    let sources = recording.setup().into_iter().flat_map(|setup| &setup.traffic);
    sources
        .map(|source| source.service.clone())
        .chain(recording.facts.iter().filter_map(behind_proxy))
        .collect()
}
