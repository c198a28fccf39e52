//! Finds the subject that a name refers to.
use std::fmt;

use sim_core::kernel::SortedSet;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactRecord, ObjectId, Subject, TaskId, TaskState, TrafficId};

use super::{commands, quorum};
use crate::Run;
use crate::analysis::task_names::{Age, namesakes};
use crate::wording::locale::Locale;
use crate::wording::words::TaskNames;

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
    let subject = listed_subject(&kinds, name, objects)
        .or_else(|| exact_task(objects, name).map(Subject::Task))
        .or_else(|| first_node(objects, name))
        // A user who asks for a service that could not be created wants to know why not.
        .or_else(|| commands::failed_creation(name, run.recording).map(Subject::Command))
        .or_else(|| quorum::NAMES.contains(&name).then_some(Subject::Run))
        .or_else(|| host_of_standalone_container(run, name));
    subject.ok_or_else(|| {
        let mut seen = SortedSet::new();
        let mut known: Vec<String> = kinds.into_iter().flatten().map(|(_, name)| name).collect();
        known.retain(|name| seen.insert(name.clone()));
        UnknownSubject { name: name.to_owned(), known }
    })
}

/// Looks a name up in the lists of [`subjects`]. Of several commands with one `id`, the first counts; of replaced
/// objects with one name, the last.
fn listed_subject(kinds: &[Vec<(Subject, String)>], name: &str, objects: &ObjectIndex) -> Option<Subject> {
    let is_meant = |(subject, known): &&(Subject, String)| known == name || objects.subject(*subject) == name;
    let (commands, other_kinds) = kinds.split_first()?;
    if let Some((command, _)) = commands.iter().find(is_meant) {
        return Some(*command);
    }
    // Old tasks stay in the history when the newest one of their slot is scaled away.
    let is_scaled_away = |subject: Subject| {
        let Subject::Task(task) = subject else { return false };
        objects.task(task).is_some_and(|task| task.desired == TaskState::Remove)
    };
    other_kinds.iter().find_map(|names| {
        let newest_first = || names.iter().rev().filter(is_meant).map(|(subject, _)| *subject);
        let current = newest_first().find(|subject| objects.is_present(*subject) || is_scaled_away(*subject));
        current.or_else(|| newest_first().next())
    })
}

/// The first node of a host, for a name like `w1#1`. That node is printed without its number.
fn first_node(objects: &ObjectIndex, name: &str) -> Option<Subject> {
    let printed_name = name.strip_suffix("#1")?;
    let (node, _) = objects.nodes().find(|(node, _)| objects.node_name(*node) == printed_name)?;
    Some(Subject::Node(node))
}

/// The host of the last container of this name outside the swarm. All that happens to it is reported with its host.
fn host_of_standalone_container(run: &Run<'_>, name: &str) -> Option<Subject> {
    let host = |record: &FactRecord| {
        let Fact::Standalone(fact) = &record.fact else { return None };
        (*fact.container == *name).then_some(Subject::Host(fact.host))
    };
    run.recording.details().filter_map(host).next_back()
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
    // The name of a host stands for its latest node.
    let nodes = objects.nodes().flat_map(|(id, node)| {
        [objects.names().host(node.host).to_owned(), objects.node_name(id)]
            .map(|name| (Subject::Node(id), name))
    });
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

/// A task as sentences call it, `web.2#1` or `the old web.2`, or by the start of its id.
fn exact_task(objects: &ObjectIndex, name: &str) -> Option<TaskId> {
    let without_prefix = |age: Age| {
        let article = age.of("", Locale::ENGLISH);
        name.strip_prefix(&article).or_else(|| name.strip_prefix(article.strip_prefix("the ")?))
    };
    let name = without_prefix(Age::Old).or_else(|| without_prefix(Age::New)).unwrap_or(name);
    let named = |name: &str| {
        let first = objects.tasks().find(|(task, _)| objects.task_name(*task) == name);
        first.map_or_else(Vec::new, |(task, _)| namesakes(task, objects))
    };
    let names = TaskNames::new(objects);
    let numbered = || objects.tasks().map(|(task, _)| task).find(|task| names.name(*task) == name);
    // The only task of a slot is printed without its number.
    let first = || named(name.strip_suffix("#1")?).first().copied();
    match named(name)[..] {
        [] => numbered().or_else(first).or_else(|| task_by_id(objects, name)),
        [.., old, _] if without_prefix(Age::Old).is_some() => Some(old),
        [.., newest] => without_prefix(Age::Old).is_none().then_some(newest),
    }
}

/// The task whose id starts with this text. Its name may stand in front, as in the name of its container.
fn task_by_id(objects: &ObjectIndex, text: &str) -> Option<TaskId> {
    let (name, prefix) = text.rsplit_once('.').map_or((None, text), |(name, prefix)| (Some(name), prefix));
    let is_meant = |task: &TaskId| {
        task.text(objects.names().seed()).starts_with(prefix)
            && name.is_none_or(|name| objects.task_name(*task) == name)
    };
    objects.tasks().map(|(task, _)| task).find(is_meant).filter(|_| prefix.len() >= ID_LENGTH_MIN)
}
