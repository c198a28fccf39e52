//! The facts that have decided the state of a subject, and their causes.
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    ContainerEvent, Fact, FactId, FactRecord, NodeState, ServiceId, Subject, TaskId, UpdateState,
};

use crate::analysis::causes::Causes;
use crate::analysis::fact_kinds::{Aspect, kind_of};
use crate::analysis::no_effect::Unaffected;
use crate::analysis::task_ends::is_failure;

/// Maximum number of reasons for the replacement of tasks of one service.
const REPLACEMENTS_MAX: usize = 3;

/// For each aspect of the subject, the last of `facts` that has decided it, in order of time.
pub(crate) fn decisive_facts<'a>(
    subject: Subject,
    facts: &[&'a FactRecord],
    unaffected: &Unaffected<'_>,
    objects: &ObjectIndex,
) -> Vec<&'a FactRecord> {
    let mut decisive = Vec::new();
    let mut decided = SortedSet::new();
    for &record in facts.iter().rev() {
        if is_side_issue(record, subject) || unaffected.had_no_effect(record, subject) {
            continue;
        }
        let Some(aspect) = aspect(record, subject, objects) else { continue };
        // One command can update several services.
        let affected = matches!(subject, Subject::Command(_)).then(|| record.fact.subject());
        if decided.insert((aspect, affected)) {
            decisive.push(record);
        }
    }
    decisive.reverse();
    decisive
}

/// True for a fact in the history of the subject that does not explain its state.
fn is_side_issue(record: &FactRecord, subject: Subject) -> bool {
    match (subject, record.fact.subject()) {
        // Of the effects of a command, only the end of an update tells how it went.
        (Subject::Command(_), affected) => {
            affected != subject && !matches!(record.fact, Fact::ServiceUpdateStatus { .. })
        }
        (Subject::Node(_) | Subject::Host(_), affected) => matches!(affected, Subject::Task(_)),
        (Subject::Service(_), _) => matches!(record.fact, Fact::ServiceCreated { .. }),
        _ => false,
    }
}

/// The aspect of the subject that a fact decides.
fn aspect(record: &FactRecord, subject: Subject, objects: &ObjectIndex) -> Option<Aspect> {
    let kind = kind_of(record, objects);
    // Sessions explain the state of a host, not that of its node.
    let is_relevant = !matches!(record.fact, Fact::Session { .. }) || matches!(subject, Subject::Host(_));
    kind.aspect().filter(|_| is_relevant)
}

/// The states of the updates that a command began, and of the rollbacks that followed by themselves.
pub(crate) fn updates_of(command: Subject, causes: &Causes<'_>) -> SortedSet<FactId> {
    let mut latest = SortedMap::new();
    let mut found = SortedSet::new();
    for record in &causes.recording.facts {
        let Fact::ServiceUpdateStatus { service, to: Some(to), .. } = record.fact else { continue };
        let begun_by = triggering_command(record, causes);
        if to == UpdateState::Updating || to == UpdateState::RollbackStarted && begun_by.is_some() {
            latest.insert(service, begun_by);
        }
        if latest.get(&service) == Some(&Some(command)) {
            found.insert(record.id);
        }
    }
    found
}

/// Tasks of a service that were lost and replaced for one reason.
pub(crate) struct Replaced<'a> {
    /// The creation of the last new task.
    pub(crate) fact: &'a FactRecord,
    /// When the first new task was created.
    pub(crate) since: SimTime,
    pub(crate) links: Vec<&'a FactRecord>,
    /// The old tasks.
    pub(crate) tasks: Vec<TaskId>,
}

impl Replaced<'_> {
    /// True if a task of this name was replaced because it failed by itself.
    fn is_crash_of(&self, name: &str, objects: &ObjectIndex) -> bool {
        matches!(self.tasks[..], [task] if objects.task_name(task) == name)
            && self.links.last().is_some_and(|origin| is_crash(origin))
    }
}

/// The tasks of a service that were replaced other than by an update, the most recent reason first.
pub(crate) fn replaced_tasks<'a>(service: ServiceId, causes: &Causes<'a>) -> Vec<Replaced<'a>> {
    let recording = causes.recording;
    let objects = &recording.census;
    let mut found: Vec<Replaced<'_>> = Vec::new();
    for fact in recording.facts.iter().rev() {
        let Fact::TaskCreated { task, service: owner, .. } = fact.fact else { continue };
        // The first task of a slot, or of a node, replaces none: a job creates it when others have completed.
        let Some(old) = causes.replacements.predecessor(task).filter(|_| owner == Some(service)) else {
            continue;
        };
        let links = links(fact, causes);
        let Some((first, last)) = links.first().zip(links.last()).filter(|(first, _)| is_loss(&first.fact))
        else {
            continue;
        };
        let name = objects.task_name(task);
        // A slot can have several tasks at once.
        let ended = if let Subject::Task(ended) = first.fact.subject() { Some(ended) } else { None };
        let old = ended.filter(|ended| objects.task_name(*ended) == name).unwrap_or(old);
        let is_same = |known: &&mut Replaced<'_>| known.links.last().is_some_and(|other| other.id == last.id);
        let is_full = found.len() == REPLACEMENTS_MAX;
        // Of a crash loop, the last replacement is enough.
        let repeats = is_crash(last) && found.iter().any(|known| known.is_crash_of(&name, objects));
        match found.iter_mut().find(is_same) {
            Some(same) => {
                same.tasks.push(old);
                same.since = fact.time;
                // What only one of the tasks went through does not explain the others.
                if same.links.first().is_some_and(|other| other.id != first.id) {
                    same.links = vec![last];
                }
            }
            None if is_full || repeats => {}
            None => found.push(Replaced { fact, since: fact.time, links, tasks: vec![old] }),
        }
    }
    found
}

fn is_crash(origin: &FactRecord) -> bool {
    is_failure(&origin.fact)
        || matches!(origin.fact, Fact::Container { event: ContainerEvent::Unhealthy, .. })
}

/// True if a fact costs a service a task that it still wants.
fn is_loss(fact: &Fact) -> bool {
    matches!(fact, Fact::NodeStatus { to: NodeState::Down, .. } | Fact::NodeAvailability { .. })
        || matches!(fact, Fact::NodeRemoved { .. } | Fact::Container { .. })
        || fact.fault().is_some()
        || matches!(fact, Fact::TaskState { to, .. } if to.is_terminal())
}

/// The reasons of a fact, nearest first.
pub(crate) fn links<'a>(fact: &FactRecord, causes: &Causes<'a>) -> Vec<&'a FactRecord> {
    causes.reasons(fact).filter(|reason| !goes_without_saying(reason)).collect()
}

/// The command that has triggered a fact with nothing notable in between, if one has.
pub(crate) fn triggering_command(record: &FactRecord, causes: &Causes<'_>) -> Option<Subject> {
    let trigger = causes.triggers(record).find(|trigger| !goes_without_saying(trigger))?;
    matches!(trigger.fact, Fact::Command { .. }).then(|| trigger.fact.subject())
}

/// True for what a command is meant to do. An answer names the command instead.
fn goes_without_saying(record: &FactRecord) -> bool {
    matches!(
        record.fact,
        Fact::ServiceUpdateStatus { to: Some(UpdateState::Updating), .. } | Fact::RaftMember { .. }
    )
}
