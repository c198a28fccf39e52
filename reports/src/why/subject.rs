//! Finds the subject that a name refers to.
use std::collections::BTreeSet;
use std::fmt;

use sim_core::model::{Fact, ObjectId, Subject, TrafficId};

use crate::Run;

/// Minimum length of the start of a task id.
const ID_LENGTH_MIN: usize = 4;

/// There is nothing with this name in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownSubject {
    /// The name.
    pub name: String,
    /// All known names of commands, services, nodes, hosts, traffic sources and tasks, each kind in order of creation.
    pub known: Vec<String>,
}

impl fmt::Display for UnknownSubject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "nothing is named `{}` in the run", self.name)
    }
}

impl std::error::Error for UnknownSubject {}

/// The subject of a name: a command, otherwise a service, a node, a host, a traffic source, or the newest task of that
/// name. Existing objects of the shown swarm take precedence over removed ones.
pub(super) fn find(run: &Run<'_>, name: &str) -> Result<Subject, UnknownSubject> {
    let objects = &run.recording.census;
    let kinds = subjects(run);
    let is_meant = |(subject, known): &&(Subject, String)| known == name || objects.subject(*subject) == name;
    let [commands, others @ ..] = &kinds;
    // Of several commands with one `id`, the first counts; of replaced objects with one name, the last.
    let last = |names: &Vec<(Subject, String)>| {
        let meant = || names.iter().rev().filter(is_meant).map(|(subject, _)| *subject);
        meant().find(|subject| objects.is_present(*subject)).or_else(|| meant().next())
    };
    let others = || others.iter().find_map(last);
    let command = commands.iter().find(is_meant).map(|(subject, _)| *subject);
    if let Some(subject) = command.or_else(others) {
        return Ok(subject);
    }
    task_by_id(run, name).ok_or_else(|| {
        let mut seen = BTreeSet::new();
        let known = kinds.into_iter().flatten().map(|(_, name)| name);
        UnknownSubject {
            name: name.to_owned(),
            known: known.filter(|name| seen.insert(name.clone())).collect(),
        }
    })
}

/// All subjects with their names, by kind and in order of precedence.
fn subjects(run: &Run<'_>) -> [Vec<(Subject, String)>; 6] {
    let objects = &run.recording.census;
    let names = &run.scenario.command_names;
    let commands = run.recording.facts.iter().filter_map(|record| {
        let Fact::Command { command, .. } = record.fact else { return None };
        let named = names.iter().find(|(id, _)| *id == command).map(|(_, name)| name.clone());
        Some((Subject::Command(command), named.unwrap_or_else(|| format!("command/{}", command.0))))
    });
    let hosts = objects.names().hosts().map(|(id, name)| (Subject::Host(id), name.to_owned()));
    let services = objects.services().map(|(id, entry)| (Subject::Service(id), entry.name.clone()));
    let nodes = objects.nodes().map(|(id, _)| (Subject::Node(id), objects.node_name(id)));
    let traffic = run.view.setup().traffic.iter().enumerate();
    let traffic =
        traffic.map(|(index, source)| (Subject::Traffic(TrafficId::from_index(index)), source.name.clone()));
    let tasks = objects.tasks().map(|(id, _)| (Subject::Task(id), objects.task_name(id)));
    [
        commands.collect(),
        services.collect(),
        nodes.collect(),
        hosts.collect(),
        traffic.collect(),
        tasks.collect(),
    ]
}

/// The task whose id starts with this text.
fn task_by_id(run: &Run<'_>, prefix: &str) -> Option<Subject> {
    let objects = &run.recording.census;
    let is_meant = |text: String| prefix.len() >= ID_LENGTH_MIN && text.starts_with(prefix);
    let mut tasks = objects.tasks().filter(|(id, _)| is_meant(id.text(objects.names().seed())));
    tasks.next().map(|(id, _)| Subject::Task(id))
}
