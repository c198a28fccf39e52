//! Selects the facts that belong to the history of a subject.
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactRecord, HostId, NodeId, Place, Subject};

use crate::Run;
use crate::analysis::backends::StaleBackends;
use crate::analysis::causes::Causes;
use crate::analysis::decisive_facts::{triggering_command, updates_of};
use crate::analysis::fact_kinds::{Weight, kind_of};
use crate::analysis::managers::concerns_managers;

/// The history of a subject, in order.
pub(crate) fn facts_about<'a>(subject: Subject, causes: &Causes<'a>) -> Vec<&'a FactRecord> {
    let recording = causes.recording;
    let traffic = if let Subject::Traffic(traffic) = subject { Some(traffic) } else { None };
    let stale = traffic.map(|traffic| StaleBackends::of(recording, Some(traffic)));
    let updates = matches!(subject, Subject::Command(_)).then(|| updates_of(subject, causes));
    let concerns = |record: &&FactRecord| {
        concerns(record, subject, causes)
            || stale.as_ref().is_some_and(|stale| stale.is_end(record))
            || updates.as_ref().is_some_and(|updates| updates.contains(&record.id))
    };
    // Facts of a separate swarm do not concern objects of the swarm that is shown.
    let elsewhere = recording.recorded_after_log_fork();
    let is_shown = recording.census.is_present(subject);
    let facts =
        recording.facts.iter().filter(|record| !(record.fact.is_detail() || is_shown && elsewhere(record)));
    facts.filter(concerns).collect()
}

/// True if a fact belongs to the history of the subject. The history of a node includes that of its host, and the tasks
/// that were assigned to it or ended there. The history of a command includes everything up to the next fact that
/// counts as a reason.
fn concerns(record: &FactRecord, subject: Subject, causes: &Causes<'_>) -> bool {
    let recording = causes.recording;
    if record.fact.subject() == subject && subject != Subject::Run {
        return true;
    }
    match subject {
        Subject::Host(host) => {
            let is_node = |node| recording.census.node(node).is_some_and(|entry| entry.host == host);
            concerns_host(record, host) || moves_task(&record.fact, &recording.census, is_node)
        }
        Subject::Node(node) => {
            let entry = recording.census.node(node);
            entry.is_some_and(|entry| concerns_host(record, entry.host))
                || moves_task(&record.fact, &recording.census, |other| other == node)
        }
        Subject::Command(_) => {
            let is_notable = kind_of(record, &recording.census).weight() != Weight::Step;
            is_notable && triggering_command(record, causes) == Some(subject)
        }
        Subject::Run => concerns_managers(record, recording),
        Subject::Service(_) | Subject::Task(_) | Subject::Network(_) | Subject::Traffic(_) => false,
    }
}

fn concerns_host(record: &FactRecord, host: HostId) -> bool {
    let is_hit = record.fact.fault().is_some_and(|fault| fault.hosts().contains(&host));
    is_hit || record.fact.subject() == Subject::Host(host)
}

/// True if a task was assigned to one of these nodes, or ended there.
fn moves_task(fact: &Fact, objects: &ObjectIndex, is_node: impl Fn(NodeId) -> bool) -> bool {
    let node = if let Fact::TaskAssigned { node, .. } = fact {
        Some(*node)
    } else if let Fact::TaskState { task, to, .. } = fact {
        objects.task(*task).and_then(|entry| entry.node).filter(|_| to.is_terminal())
    } else {
        None
    };
    node.is_some_and(is_node)
}

/// The faults and repairs of the links of a host or node, and of its zone. None for other subjects.
pub(crate) fn link_faults<'a>(subject: Subject, run: &Run<'a>) -> Option<Vec<&'a FactRecord>> {
    let objects = &run.recording.census;
    let (host, setup) = run.view.setup().hosts.iter().find(|(host, _)| {
        let is_its_node = |node| objects.node(node).is_some_and(|node| node.host == *host);
        subject == Subject::Host(*host) || matches!(subject, Subject::Node(node) if is_its_node(node))
    })?;
    let places = [Place::Host(host), Place::Zone(setup.zone)];
    let touches_host = |(from, to, _): &(Place, Place, bool)| places.contains(from) || places.contains(to);
    let faults = objects.faults().all().iter().filter(|fault| fault.kind.links().iter().any(touches_host));
    Some(faults.filter_map(|fault| run.recording.fact(fault.id)).collect())
}
