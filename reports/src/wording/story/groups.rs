//! Groups facts. Each group becomes one line of the story.
use std::sync::Arc;

use rustc_hash::FxHashMap;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    CommandId, Fact, FactId, FactRecord, HostId, NoEffect, NodeId, Place, ServiceId, Subject, TaskId,
};

use super::narrator::Narrator;
use crate::analysis::crash_loops::{CrashLoops, is_end};
use crate::analysis::fact_kinds::{FactKind, Weight, is_mere_step};
use crate::analysis::story_facts::{
    ALLOCATION_LONG, LossKind, exits_for_missing_need, is_omitted, loss, lost_in_loop, merged_losses, span,
    unallocated, usual_gap,
};
use crate::analysis::task_names::Age;
use crate::wording::words::Wording;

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
    /// The earlier group that explains this one.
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
    pub(super) facts: SortedSet<FactId>,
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
    /// None while there is no answer.
    pub(super) answer: Option<CommandAnswer>,
}

/// The exit code, the duration and the output of a command.
#[derive(Clone, Debug)]
pub(super) struct CommandAnswer {
    pub(super) exit: u8,
    pub(super) took: SimDuration,
    pub(super) stdout: Arc<str>,
    pub(super) stderr: Arc<str>,
}

/// The properties that all facts of a group share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct GroupKey {
    kind: FactKind,
    age: Age,
    detail: String,
    /// For a fault without effect on a link: its near end, and whether it is one way.
    link: Option<(Place, bool)>,
    service: Option<ServiceId>,
    reason: Option<usize>,
}

/// How a story is shortened beyond its usual groups.
#[derive(Debug, Default)]
pub(super) struct Abridgement {
    /// Facts that get no line.
    pub(super) omitted: SortedSet<FactId>,
    /// True if tasks of several services share a line when they start for the same reason.
    pub(super) joins_services: bool,
}

/// All groups of a run, in the order of their first facts.
#[derive(Debug, Default)]
pub(super) struct StoryGroups {
    groups: Vec<Group>,
    /// The latest group of each key, which further facts can join.
    open: FxHashMap<GroupKey, usize>,
    /// The group of each fact that can be named as a reason.
    reasons: FxHashMap<FactId, usize>,
    /// The first group since the last fault, repair or change of leader. Candidacies in that time are one line, however long it is.
    campaign_start: usize,
    /// The group of each command, to which its answer is added.
    commands: SortedMap<CommandId, usize>,
    /// The group with the end of the first task of each loop.
    loops: SortedMap<TaskId, usize>,
    /// When each agent has last failed to reach a leader.
    failed_attempts: SortedMap<Subject, SimTime>,
    joins_services: bool,
}

impl StoryGroups {
    /// Groups all facts. Facts that are further apart than `window` belong to different groups. `None` if there are
    /// more groups than `groups_max`.
    pub(super) fn collect(
        narrator: &Narrator<'_>,
        loops: &CrashLoops,
        abridgement: &Abridgement,
        window: SimDuration,
        groups_max: usize,
    ) -> Option<Vec<Group>> {
        let recording = narrator.recording;
        let mut story_groups =
            StoryGroups { joins_services: abridgement.joins_services, ..StoryGroups::default() };
        let merged = merged_losses(recording);
        let exits = exits_for_missing_need(recording);
        for record in &recording.facts {
            if story_groups.groups.len() > groups_max {
                return None;
            }
            if !record.fact.is_detail()
                && !is_mere_step(&record.fact)
                && !is_omitted(record, &exits)
                && !abridgement.omitted.contains(&record.id)
            {
                story_groups.place(record, narrator, loops, &merged, window);
            }
        }
        story_groups.add_unallocated(narrator, window);
        Some(story_groups.groups).filter(|groups| groups.len() <= groups_max)
    }

    /// Puts a fact into its group, if it has one.
    fn place(
        &mut self,
        record: &FactRecord,
        narrator: &Narrator<'_>,
        loops: &CrashLoops,
        merged: &SortedSet<LossKind>,
        window: SimDuration,
    ) {
        let recording = narrator.recording;
        let reason = self.reason_of(record, narrator);
        let whole_run = recording.ended.since(SimTime::ZERO);
        let task = if let Subject::Task(task) = record.fact.subject() { Some(task) } else { None };
        let group = if let Some(first) = task.and_then(|task| loops.first(task)) {
            self.add_repetition(record, first, &recording.census)
        } else if let Some(lost) = lost_in_loop(record, loops, recording) {
            Some(self.join(narrator.describe_repeated(&lost), &lost, reason, &recording.census, whole_run))
        } else if !merged.is_empty() && loss(record).is_some_and(|loss| merged.contains(&loss)) {
            self.add(record, reason, narrator, whole_run)
        } else {
            self.add(record, reason, narrator, window.max(usual_gap(&record.fact)))
        };
        let Some(group) = group else { return };

        if let Some(task) = task
            && loops.is_first(task)
            && is_end(&record.fact)
        {
            self.loops.insert(task, group);
        }
        let kind = self.groups[group].kind;
        if kind.is_reason() {
            self.reasons.insert(record.id, group);
        }
        if kind.is_fault() || matches!(kind, FactKind::Elected | FactKind::LoopsStop) {
            self.campaign_start = self.groups.len();
        }
    }

    /// The nearest reason of a fact that has a line.
    fn reason_of(&self, record: &FactRecord, narrator: &Narrator<'_>) -> Option<GroupRef> {
        let mut reason = narrator.causes.reason(record)?;
        loop {
            match self.reasons.get(&reason.id) {
                Some(&group) => return Some(GroupRef { group, fact: reason.id }),
                None => reason = narrator.causes.reason(reason)?,
            }
        }
    }

    /// Adds tasks that stay NEW for long, which no fact records.
    fn add_unallocated(&mut self, narrator: &Narrator<'_>, window: SimDuration) {
        let recording = narrator.recording;
        for created in unallocated(recording) {
            let wording = Wording {
                kind: FactKind::TaskUnallocated,
                subject: created.fact.subject(),
                age: Age::Current,
                detail: String::new(),
            };
            let overdue = FactRecord { time: created.time + ALLOCATION_LONG, ..created.clone() };
            self.join(wording, &overdue, self.reason_of(created, narrator), &recording.census, window);
        }
    }

    /// Adds the end of a later task of a loop to that of the first one. Nothing else about such a task is mentioned.
    fn add_repetition(&mut self, record: &FactRecord, first: TaskId, objects: &ObjectIndex) -> Option<usize> {
        let Subject::Task(task) = record.fact.subject() else { return None };
        let index = *self.loops.get(&first).filter(|_| is_end(&record.fact))?;
        let is_end_of_task = objects.task(task).is_some_and(|task| task.ended == Some(record.id));
        let group = self.groups.get_mut(index).filter(|_| is_end_of_task)?;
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
        let objects = &narrator.recording.census;
        let replacements = &narrator.causes.replacements;
        if let Fact::Command { command, host, line } = &record.fact {
            let id = *command;
            let host = *host;
            let line = Arc::clone(line);
            let command = Some(CommandLine { id, fact: record.id, host, line, answer: None });
            self.commands.insert(id, self.groups.len());
            self.groups.push(Group { command, ..Group::new(FactKind::Command, record, explanation) });
            return Some(self.groups.len() - 1);
        }
        if let Fact::Answer { command, exit, took, stdout, stderr } = &record.fact {
            let group = self.commands.get(command)?;
            let answer = Some(CommandAnswer {
                exit: *exit,
                took: *took,
                stdout: Arc::clone(stdout),
                stderr: Arc::clone(stderr),
            });
            self.groups[*group].command.as_mut()?.answer = answer;
            return None;
        }
        let mut wording = narrator.describe(record);
        if let Fact::TaskCreated { task, .. } = record.fact
            && replacements.is_successor(task)
        {
            wording.kind = FactKind::TaskReplaced;
            wording.age = Age::Current;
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
        let is_start = matches!(
            kind,
            FactKind::TaskCreated | FactKind::TaskReplaced | FactKind::TaskAssigned | FactKind::TaskRuns
        );
        let is_shared = self.joins_services && is_start && explanation.is_some();
        let service = task.and_then(|task| task.service).filter(|_| !is_shared);
        let (shared_detail, term) =
            if kind.is_election() { (String::new(), Some(detail)) } else { (detail, None) };
        let key = GroupKey {
            kind,
            age,
            detail: shared_detail,
            link,
            service,
            reason: explanation.map(|found| found.group),
        };
        let merge_window = merge_window(kind, window);
        let open = self.open.get(&key).copied();
        // The retries of one agent keep a group open, but must not backdate the first failure of another one.
        let is_first_failure = kind == FactKind::LeaderUnreachable
            && self
                .failed_attempts
                .insert(subject, record.time)
                .is_none_or(|last| record.time.since(last) > merge_window);
        let open = open.filter(|group| {
            let since =
                if is_first_failure { self.groups[*group].first } else { self.groups[*group].latest() };
            record.time.since(since) <= merge_window
                || kind == FactKind::AsksForVotes && *group >= self.campaign_start
        });
        let index = open.unwrap_or_else(|| {
            let detail = term.unwrap_or_else(|| key.detail.clone());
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
        self.first = self.first.min(first);
        self.last = self.last.max(last);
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
    pub(super) fn only(&self, facts: &SortedSet<FactId>) -> Group {
        let members: Vec<GroupMember> =
            self.members.iter().filter(|member| facts.contains(&member.fact)).cloned().collect();
        let first = members.first().map_or(self.first, |member| member.time);
        let last = members.last().map_or(self.last, |member| member.time);
        Group {
            kind: self.kind,
            age: self.age,
            detail: self.detail.clone(),
            first,
            last,
            members,
            reason: self.reason.clone(),
            command: self.command.clone(),
        }
    }
}
