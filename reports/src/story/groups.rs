//! Groups facts. Each group becomes one line of the story.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use sim_core::Recording;
use sim_core::internal::{Event, EventRecord, Events};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    CommandId, Fact, FactId, FactRecord, Failure, HostId, NeedFact, NeedReaction, NoEffect, NodeId, ObjectId,
    Place, ServiceId, Subject, TaskId, TaskState, TrafficId,
};

use super::loops::{CrashLoops, is_end, latest_end};
use super::narrator::Narrator;
use crate::blame::misleads;
use crate::words::{Age, FactKind, Weight, Wording, is_mere_step};

/// How long a task can be NEW before the story mentions it: usually it takes some milliseconds.
const ALLOCATION_LONG: SimDuration = SimDuration::from_secs(5);

/// One kind of event that happened to one or more subjects for one reason.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    pub(crate) kind: FactKind,
    pub(crate) age: Age,
    pub(crate) detail: String,
    pub(crate) first: SimTime,
    pub(crate) last: SimTime,
    /// All events of the group, in order. Empty for a command.
    pub(crate) members: Vec<GroupMember>,
    /// Its reason.
    pub(crate) reason: Option<Reason>,
    /// The command, if it is one.
    pub(crate) command: Option<CommandLine>,
}

/// One event of a group.
#[derive(Clone, Debug)]
pub(crate) struct GroupMember {
    pub(crate) fact: FactId,
    pub(super) time: SimTime,
    pub(super) subject: Subject,
    /// The node that the task was assigned to, if that is the event.
    pub(super) node: Option<NodeId>,
    /// Failed requests.
    pub(super) requests: u64,
}

/// The reason of a group: the members of another group that led to it. Other members can be later.
#[derive(Clone, Debug)]
pub(crate) struct Reason {
    pub(super) group: usize,
    pub(super) facts: BTreeSet<FactId>,
}

/// A fact that can be named as a reason, and its group.
#[derive(Clone, Copy, Debug)]
struct GroupRef {
    group: usize,
    fact: FactId,
}

/// A command and its result.
#[derive(Clone, Debug)]
pub(crate) struct CommandLine {
    pub(super) id: CommandId,
    pub(super) fact: FactId,
    pub(super) host: HostId,
    pub(super) line: Arc<str>,
    /// Exit code, duration, and output; absent while there is no answer.
    pub(super) answer: Option<(u8, SimDuration, Arc<str>, Arc<str>)>,
}

/// The properties that all facts of a group share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Key {
    kind: FactKind,
    age: Age,
    detail: String,
    /// For a fault without effect on a link: its near end, and whether it is one way.
    link: Option<(Place, bool)>,
    service: Option<ServiceId>,
    reason: Option<usize>,
}

/// All groups of a run, in the order of their first facts.
#[derive(Debug, Default)]
pub(super) struct StoryGroups {
    groups: Vec<Group>,
    open: FxHashMap<Key, usize>,
    /// For every kept fact, the reason of the facts that it leads to.
    explanations: Vec<Option<GroupRef>>,
    commands: BTreeMap<CommandId, usize>,
    /// The group with the end of the first task of each loop.
    loops: BTreeMap<TaskId, usize>,
}

impl StoryGroups {
    /// Groups all facts. Facts that are further apart than `window` belong to different groups. `None` if there
    /// are more groups than `most`.
    pub(super) fn collect(
        narrator: &Narrator<'_>,
        loops: &CrashLoops,
        window: SimDuration,
        most: usize,
    ) -> Option<Vec<Group>> {
        let (recording, replacements) = (narrator.recording, &narrator.replacements);
        let mut story_groups = StoryGroups::default();
        let (merged, ever) = (merged_losses(recording), recording.ended.since(SimTime::ZERO));
        story_groups.explanations.reserve_exact(recording.facts.len());
        let exits = exits_for_lack(recording);
        for record in &recording.facts {
            if story_groups.groups.len() > most {
                return None;
            }
            let mut explanation = story_groups.explanation_of(record, recording);
            // No story mentions these. There can be one for each backend on each host.
            if let Fact::Backends { .. } = record.fact {
                story_groups.explanations.push(explanation);
                continue;
            }
            if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact
                && exits.get(&task).is_some_and(|exit| *exit <= record.time)
            {
                // The managers only hear of the start after the program has given up.
                story_groups.explanations.push(explanation);
                continue;
            }
            if let Fact::TaskCreated { task, .. } = record.fact
                && let Some(named) = explanation
                && let Some(end) = latest_end((task, record.id), named.fact, recording, replacements)
            {
                explanation = recording.place(end).and_then(|place| story_groups.explanations[place]);
            }
            let correction = narrator.correction(record);
            if let Some(cause) = correction {
                explanation =
                    cause.and_then(|cause| *story_groups.explanations.get(recording.place(cause.id)?)?);
            }
            let own =
                explanation.filter(|found| correction.is_some() || !misleads(record, found.fact, recording));
            let task = if let Subject::Task(task) = record.fact.subject() { Some(task) } else { None };
            let group = match task.and_then(|task| loops.first(task)) {
                Some(first) => story_groups.add_repetition(record, first, &recording.census),
                None => match lost_in_loop(record, loops, recording) {
                    Some(lost) => Some(story_groups.join(
                        narrator.describe_repeated(&lost),
                        &lost,
                        own,
                        &recording.census,
                        ever,
                    )),
                    None if !merged.is_empty() && loss(record).is_some_and(|loss| merged.contains(&loss)) => {
                        story_groups.add(record, own, narrator, ever)
                    }
                    None => story_groups.add(record, own, narrator, window),
                },
            };
            if let Some(task) = task.filter(|task| loops.is_first(*task))
                && let Some(group) = group.filter(|_| is_end(&record.fact))
            {
                story_groups.loops.insert(task, group);
            }
            let explains = group.filter(|group| story_groups.groups[*group].kind.is_reason());
            let explains = explains.map(|group| GroupRef { group, fact: record.id });
            story_groups.explanations.push(explains.or(explanation));
        }
        story_groups.add_unallocated(recording, window);
        Some(story_groups.groups).filter(|groups| groups.len() <= most)
    }

    /// Adds tasks that stay NEW for long, which no fact records.
    fn add_unallocated(&mut self, recording: &Recording, window: SimDuration) {
        for created in unallocated(recording) {
            let wording = Wording {
                kind: FactKind::TaskUnallocated,
                subject: created.fact.subject(),
                age: Age::Current,
                detail: String::new(),
            };
            let told = FactRecord { time: created.time + ALLOCATION_LONG, ..created.clone() };
            self.join(wording, &told, self.explanation_of(created, recording), &recording.census, window);
        }
    }

    fn explanation_of(&self, record: &FactRecord, recording: &Recording) -> Option<GroupRef> {
        if record.cause == record.id {
            None
        } else {
            *self.explanations.get(recording.place(record.cause)?)?
        }
    }

    /// Adds the end of a later task of a loop to that of the first one. Nothing else about such a task is mentioned.
    fn add_repetition(&mut self, record: &FactRecord, first: TaskId, objects: &ObjectIndex) -> Option<usize> {
        let Subject::Task(task) = record.fact.subject() else { return None };
        let index = *self.loops.get(&first).filter(|_| is_end(&record.fact))?;
        let is_own = objects.task(task).is_some_and(|task| task.ended == Some(record.id));
        let group = self.groups.get_mut(index).filter(|_| is_own)?;
        group.add(record);
        Some(index)
    }

    /// Adds a fact to its group, if the story mentions it.
    fn add(
        &mut self,
        record: &FactRecord,
        explanation: Option<GroupRef>,
        narrator: &Narrator<'_>,
        window: SimDuration,
    ) -> Option<usize> {
        let (objects, replacements) = (&narrator.recording.census, &narrator.replacements);
        if let Fact::Command { command, host, line } = &record.fact {
            let (id, host, line) = (*command, *host, Arc::clone(line));
            let command = Some(CommandLine { id, fact: record.id, host, line, answer: None });
            self.commands.insert(id, self.groups.len());
            self.groups.push(Group { command, ..Group::new(FactKind::Command, record, explanation) });
            return Some(self.groups.len() - 1);
        }
        if let Fact::Answer { command, exit, took, stdout, stderr } = &record.fact {
            let group = self.commands.get(command)?;
            let answer = Some((*exit, *took, Arc::clone(stdout), Arc::clone(stderr)));
            self.groups[*group].command.as_mut()?.answer = answer;
            return None;
        }
        if is_mere_step(&record.fact) {
            return None;
        }
        let mut wording = narrator.describe(record);
        if let Fact::TaskCreated { task, .. } = record.fact
            && replacements.is_successor(task)
        {
            (wording.kind, wording.age) = (FactKind::TaskReplaced, Age::Current);
        }
        let is_implied = matches!(record.fact, Fact::TaskDesired { task, .. }
            if replacements.is_replaced_at(task, record.time));
        if is_implied || wording.kind.weight() == Weight::Step {
            return None;
        }
        Some(self.join(wording, record, explanation, objects, window))
    }

    /// Adds a fact to an open group, or opens a new one.
    fn join(
        &mut self,
        wording: Wording,
        record: &FactRecord,
        explanation: Option<GroupRef>,
        objects: &ObjectIndex,
        window: SimDuration,
    ) -> usize {
        let Wording { kind, subject, age, detail } = wording;
        let link = if let Fact::WithoutEffect(NoEffect::SameLink { from, one_way, .. }) = record.fact {
            Some((from, one_way))
        } else {
            None
        };
        // Each member has its own link or node; the line lists them.
        let detail = if link.is_some() || kind == FactKind::TaskAssigned { String::new() } else { detail };
        let task = if let Subject::Task(task) = subject { objects.task(task) } else { None };
        let service = task.and_then(|task| task.service);
        let key = Key { kind, age, detail, link, service, reason: explanation.map(|found| found.group) };
        let merge_window = merge_window(kind, window);
        let open = self.open.get(&key).copied();
        let open = open.filter(|group| record.time.since(self.groups[*group].latest()) <= merge_window);
        let index = open.unwrap_or_else(|| {
            let detail = key.detail.clone();
            self.groups.push(Group { age, detail, ..Group::new(kind, record, explanation) });
            self.open.insert(key, self.groups.len() - 1);
            self.groups.len() - 1
        });
        let group = &mut self.groups[index];
        group.add(record);
        if let Some((reason, found)) = group.reason.as_mut().zip(explanation) {
            reason.facts.insert(found.fact);
        }
        index
    }
}

/// Requests that failed at a task of a loop or for want of one, without an address: they share one line, however far apart
/// they are.
fn lost_in_loop(record: &FactRecord, loops: &CrashLoops, recording: &Recording) -> Option<FactRecord> {
    let Fact::RequestsFailed(lost) = &record.fact else { return None };
    let in_loop = |task: &TaskId| loops.first(*task).is_some();
    let is_caused_by_loop = || {
        recording.fact(record.cause).is_some_and(|cause| {
            matches!(&cause.fact, Fact::Backends { tasks, .. } if !tasks.is_empty() && tasks.iter().all(in_loop))
                || matches!(cause.fact.subject(), Subject::Task(task) if in_loop(&task))
        })
    };
    let is_repeated = lost.task.as_ref().map_or_else(is_caused_by_loop, in_loop);
    if !is_repeated && recording.repetitions().merged_into(record.id).is_none() {
        return None;
    }
    let mut lost = lost.clone();
    lost.address = lost.address.filter(|_| !is_repeated);
    Some(FactRecord { fact: Fact::RequestsFailed(lost), ..record.clone() })
}

/// The cause, source and failure of lost requests.
fn loss(record: &FactRecord) -> Option<(FactId, TrafficId, Failure)> {
    let Fact::RequestsFailed(lost) = &record.fact else { return None };
    Some((record.cause, lost.traffic, lost.failure))
}

/// The losses of which the recording has merged facts. The distance between these is no longer known, so they share one line.
fn merged_losses(recording: &Recording) -> BTreeSet<(FactId, TrafficId, Failure)> {
    let repetitions = recording.repetitions();
    let facts = if repetitions.is_empty() { &[] } else { &recording.facts[..] };
    facts.iter().filter(|record| repetitions.merged_into(record.id).is_some()).filter_map(loss).collect()
}

/// The creation facts of tasks that stay NEW for long.
fn unallocated(recording: &Recording) -> Vec<&FactRecord> {
    // By the index of the task.
    let (mut fresh, mut found) = (Vec::<Option<&FactRecord>>::new(), Vec::new());
    let is_long = |created: &&FactRecord, until: SimTime| until > created.time + ALLOCATION_LONG;
    for record in &recording.facts {
        let Subject::Task(task) = record.fact.subject() else { continue };
        let index = task.index();
        if matches!(record.fact, Fact::TaskCreated { .. }) {
            fresh.resize(fresh.len().max(index + 1), None);
            fresh[index] = Some(record);
        } else if let Some(Some(created)) = fresh.get(index)
            && !matches!(record.fact, Fact::TaskDesired { to: TaskState::Running, .. })
        {
            found.extend(Some(*created).filter(|created| is_long(created, record.time)));
            fresh[index] = None;
        }
    }
    found.extend(fresh.into_iter().flatten().filter(|created| is_long(created, recording.ended)));
    found.sort_by_key(|created| created.id);
    found
}

/// When the program of each task has given up for lack of what it needs.
fn exits_for_lack(recording: &Recording) -> BTreeMap<TaskId, SimTime> {
    let exit = |record: EventRecord<'_>| {
        let Event::Need(NeedFact::Missing(need)) = record.fact else { return None };
        (need.reaction == NeedReaction::Exits).then_some((need.task, record.time))
    };
    recording.further_events().filter_map(exit).collect()
}

/// The first and the last time that a fact is about. Lost requests count when they were sent, as in the tallies, and not
/// when their clients gave up.
pub(crate) fn span(record: &FactRecord) -> (SimTime, SimTime) {
    if let Fact::RequestsFailed(lost) = &record.fact {
        (lost.first_sent, lost.last_sent)
    } else {
        (record.time, record.time)
    }
}

/// Maximum distance between two events of a kind in one line.
pub(crate) fn merge_window(kind: FactKind, window: SimDuration) -> SimDuration {
    const RETRIES: u64 = 20;
    if kind.is_fault() || kind == FactKind::Note || kind.update_reason().is_some() {
        // Simultaneous events belong together; a later one is news.
        return SimDuration::ZERO;
    }
    if kind == FactKind::NodeFails {
        // A node that cannot start tries again every 30 s at most.
        return window.max(SimDuration::from_secs(31));
    }
    // Failed attempts are repeated every few seconds and need no line each.
    if kind.is_session_failure() {
        SimDuration::from_nanos(window.as_nanos().saturating_mul(RETRIES))
    } else {
        window
    }
}

impl Group {
    /// A group without a reason that begins with this fact.
    pub(crate) fn alone(wording: Wording, record: &FactRecord) -> Self {
        let Wording { kind, age, detail, .. } = wording;
        let mut group = Group { age, detail, ..Group::new(kind, record, None) };
        group.add(record);
        group
    }

    /// When its latest fact was recorded.
    pub(crate) fn latest(&self) -> SimTime {
        self.members.last().map_or(self.last, |member| member.time)
    }

    /// The fact, if there is only one.
    pub(crate) fn single(&self) -> Option<FactId> {
        if let [member] = &self.members[..] { Some(member.fact) } else { None }
    }

    /// The tasks that it is about.
    pub(super) fn tasks(&self) -> impl Iterator<Item = TaskId> {
        let task =
            |member: &GroupMember| if let Subject::Task(task) = member.subject { Some(task) } else { None };
        self.members.iter().filter_map(task)
    }

    /// Adds a fact.
    pub(crate) fn add(&mut self, record: &FactRecord) {
        let (first, last) = span(record);
        (self.first, self.last) = (self.first.min(first), self.last.max(last));
        let node = if let Fact::TaskAssigned { node, .. } = record.fact { Some(node) } else { None };
        let requests = if let Fact::RequestsFailed(failed) = &record.fact { failed.count } else { 0 };
        let subject = record.fact.subject();
        self.members.push(GroupMember { fact: record.id, time: record.time, subject, node, requests });
    }

    fn new(kind: FactKind, record: &FactRecord, explanation: Option<GroupRef>) -> Self {
        let (first, last) = span(record);
        let reason = |found: GroupRef| Reason { group: found.group, facts: [found.fact].into() };
        Group {
            kind,
            age: Age::Current,
            detail: String::new(),
            first,
            last,
            members: Vec::new(),
            reason: explanation.map(reason),
            command: None,
        }
    }

    /// The group reduced to these facts.
    pub(super) fn only(&self, facts: &BTreeSet<FactId>) -> Group {
        let members: Vec<GroupMember> =
            self.members.iter().filter(|member| facts.contains(&member.fact)).cloned().collect();
        let first = members.first().map_or(self.first, |member| member.time);
        let last = members.last().map_or(self.last, |member| member.time);
        let (kind, detail, reason, command) =
            (self.kind, self.detail.clone(), self.reason.clone(), self.command.clone());
        Group { kind, age: self.age, detail, first, last, members, reason, command }
    }
}
