//! Turns a fact or a group of facts into a sentence: the subjects, what happened to them, how often and until when.

use std::sync::OnceLock;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, FileKind, NoEffect, ServiceId, ServiceMode, ServiceSpec, Slot,
    Subject, TaskId,
};
use sim_core::record::Existence;

use super::groups::{Group, GroupMember};
use crate::analysis::causes::Causes;
use crate::analysis::changes::changes_at;
use crate::analysis::fact_kinds::FactKind;
use crate::analysis::fault_groups::{FaultGroup, FaultIndex};
use crate::analysis::request_reasons::main_reason;
use crate::analysis::task_names::Age;
use crate::say;
use crate::wording::changes::changes_text;
use crate::wording::fault_groups::{FaultWords, Links};
use crate::wording::locale::Locale;
use crate::wording::request_reasons::mistake;
use crate::wording::words::{
    Enumeration, TaskNames, Wording, describe_naming, in_context, requests_failed, subject_name,
};

/// Maximum number of tasks whose nodes are listed one by one.
const ASSIGNMENTS_MAX: usize = 8;
/// From this number on, a list of all nodes is replaced by their count.
const ALL_NODES_MIN: usize = 4;
/// How often the same thing must happen to one subject for its interval to be told.
const REPEATS_MIN: usize = 3;

/// What the story calls a subject. All tasks of a slot have the same name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum StoryName {
    Replica(ServiceId, Slot),
    Other(String),
}

impl StoryName {
    pub(super) fn of(subject: Subject, objects: &ObjectIndex) -> Self {
        let entry = if let Subject::Task(task) = subject { objects.task(task) } else { None };
        let replica = entry.and_then(|task| {
            let id = task.service?;
            let is_global = matches!(objects.service(id)?.mode, ServiceMode::Global | ServiceMode::GlobalJob);
            (!is_global).then_some(StoryName::Replica(id, task.slot))
        });
        replica.unwrap_or_else(|| StoryName::Other(subject_name(subject, objects, Locale::ENGLISH)))
    }
}

/// Puts the facts of a run into words.
pub(crate) struct Narrator<'a> {
    pub(crate) recording: &'a Recording,
    pub(crate) locale: Locale,
    pub(crate) causes: Causes<'a>,
    pub(crate) faults: FaultIndex,
    /// The words for each group of faults, by its first fact. They are made when they are first needed.
    fault_words: SortedMap<FactId, OnceLock<FaultWords>>,
    /// The exact names of tasks.
    pub(crate) tasks: TaskNames<'a>,
    /// True if tasks are called by their numbers. Otherwise they are old or new at the time of each fact.
    numbers_tasks: bool,
    /// When each task was created.
    creations: OnceLock<SortedMap<TaskId, SimTime>>,
}

#[expect(clippy::wildcard_enum_match_arm, reason = "most kinds are told by their phrase alone")]
impl<'a> Narrator<'a> {
    /// A narrator for sentences that span several times, in which `old` and `new` would be ambiguous.
    pub(crate) fn numbering_tasks(recording: &'a Recording, locale: Locale) -> Self {
        Narrator { numbers_tasks: true, ..Self::new(recording, locale) }
    }

    pub(crate) fn new(recording: &'a Recording, locale: Locale) -> Self {
        let faults = FaultIndex::of(recording);
        Narrator {
            recording,
            locale,
            causes: Causes::of(recording),
            fault_words: faults.groups().iter().map(|group| (group.facts[0], OnceLock::new())).collect(),
            faults,
            tasks: TaskNames::new(&recording.census),
            numbers_tasks: false,
            creations: OnceLock::new(),
        }
    }

    /// The spec that the service of a task had when the task was created.
    pub(crate) fn spec_of(&self, task: TaskId) -> Option<&'a ServiceSpec> {
        let creations = self.creations.get_or_init(|| {
            let creation = |record: &FactRecord| match record.fact {
                Fact::TaskCreated { task, .. } => Some((task, record.time)),
                _ => None,
            };
            self.recording.facts.iter().filter_map(creation).collect()
        });
        let service = self.objects().service(self.objects().task(task)?.service?)?;
        match self.recording.specs.at(&service.name, creations.get(&task).copied().unwrap_or_default()) {
            Existence::Present(spec) => Some(spec),
            Existence::NotYet | Existence::Removed => None,
        }
    }

    /// ` (the secret key_v1)`, for an error that has only the id of a secret or config of the task.
    fn file_name(&self, task: TaskId, error: &str) -> Option<String> {
        let container = &self.spec_of(task)?.task.container;
        let seed = self.objects().names().seed();
        FileKind::ALL.into_iter().find_map(|kind| {
            let mut files = container.files(kind).iter();
            let file = files.find(|file| file.file.is_some_and(|id| error.contains(&id.text(seed))))?;
            Some(format!(" ({})", say!(self.locale, "story-file", kind = kind.name(), name = file.name)))
        })
    }

    /// The name of a subject, without an article.
    pub(crate) fn name(&self, subject: Subject) -> String {
        match subject {
            Subject::Task(task) if self.numbers_tasks => self.tasks.name(task),
            _ => subject_name(subject, self.objects(), self.locale),
        }
    }

    pub(super) fn objects(&self) -> &'a ObjectIndex {
        &self.recording.census
    }

    /// The task that this one replaced.
    pub(crate) fn predecessor(&self, task: TaskId) -> Option<TaskId> {
        self.causes.replacements.predecessor(task)
    }

    /// The group of a fault.
    pub(crate) fn fault(&self, fact: FactId) -> &FaultGroup {
        self.faults.group(fact)
    }

    /// The words for the group of a fault.
    pub(crate) fn fault_words(&self, fact: FactId) -> &FaultWords {
        let group = self.fault(fact);
        self.fault_words[&group.facts[0]].get_or_init(|| group.words(self.recording, self.locale))
    }

    /// A fact in words, with what only other facts can tell.
    pub(crate) fn describe(&self, record: &FactRecord) -> Wording {
        if self.recording.repetitions().merged_into(record.id).is_some() {
            return self.describe_repeated(record);
        }
        let mut wording = describe_naming(
            record,
            self.recording,
            &|tasks| self.task_list(tasks, record, Age::Older),
            self.locale,
        );
        match (wording.kind, wording.subject) {
            (FactKind::Fault | FactKind::Repair, _) => {
                wording.detail.clone_from(&self.fault_words(record.id).headline)
            }
            (FactKind::UpdateStarts | FactKind::ServiceUpdated, Subject::Service(service)) => {
                wording.detail = changes_text(&changes_at(service, record.time, self.recording), self.locale)
                    .unwrap_or_default();
            }
            _ if let Some(words) = self.mistake_of_requests(record) => wording.detail = words,
            (kind, Subject::Task(task)) => {
                let age = self.causes.replacements.age(task, record.id, self.objects());
                if kind == FactKind::TaskExited && matches!(age, Age::Old | Age::Older) {
                    wording.kind = FactKind::TaskExitReported;
                }
                if kind == FactKind::TaskToldToStart && self.causes.replacements.is_timeout(record.id) {
                    wording.kind = FactKind::TaskStartsAnyway;
                }
                if kind == FactKind::TaskFailed {
                    let name = self.file_name(task, &wording.detail);
                    wording.detail.extend(name);
                }
                wording.age = if self.numbers_tasks { Age::Current } else { age };
            }
            _ => {}
        }
        wording
    }

    /// The detail of requests that have failed because of a mistake in the set-up.
    fn mistake_of_requests(&self, record: &FactRecord) -> Option<String> {
        let Fact::RequestsFailed(failed) = &record.fact else { return None };
        let main = main_reason(&[record.id], self.recording).filter(|_| failed.detail().is_none())?;
        let what = mistake(&main, self.recording, self.locale)?;
        let list = |tasks: &[TaskId]| self.task_list(tasks, record, Age::Old);
        Some(in_context((record.id, failed), what, false, self.recording, &list, self.locale))
    }

    /// A fact about requests that fail in a restart loop, in words that hold for each task of the loop.
    pub(super) fn describe_repeated(&self, record: &FactRecord) -> Wording {
        let list = |tasks: &[TaskId]| self.task_list(tasks, record, Age::Old);
        let mut wording = describe_naming(record, self.recording, &list, self.locale);
        if let Fact::RequestsFailed(failed) = &record.fact {
            wording.detail = requests_failed((record.id, failed), true, self.recording, &list, self.locale);
        }
        wording
    }

    /// The tasks that a fact about something else mentions: `the old web.1`. `oldest` is the age of those that were replaced
    /// more than once.
    fn task_list(&self, tasks: &[TaskId], record: &FactRecord, oldest: Age) -> String {
        if self.numbers_tasks {
            return self.tasks.list(tasks.iter().copied(), self.locale).text;
        }
        // A task that does not listen yet is still new to its clients.
        let is_starting =
            matches!(&record.fact, Fact::RequestsFailed(failed) if failed.failure == Failure::NotListening);
        let mut by_age = SortedMap::<Age, Vec<TaskId>>::new();
        for task in tasks {
            let age = match self.causes.replacements.age(*task, record.id, self.objects()) {
                Age::Current if is_starting && self.causes.replacements.is_successor(*task) => Age::New,
                Age::Older => oldest,
                age => age,
            };
            by_age.entry(age).or_default().push(*task);
        }
        let list = |(age, tasks): (Age, Vec<TaskId>)| {
            let names = match age {
                Age::Older => self.tasks.list(tasks, self.locale),
                _ => self.locale.enumerate(tasks.into_iter().map(|task| self.objects().task_name(task))),
            };
            age.of(&names.text, self.locale)
        };
        self.locale.conjoin(&by_age.into_iter().map(list).collect::<Vec<_>>())
    }

    /// The group as seen from a later fact, by which its tasks may have become old.
    pub(super) fn seen_from(&self, group: Group, later: FactId) -> Group {
        let ages = group.tasks().map(|task| self.causes.replacements.age(task, later, self.objects()));
        // Readers take an old task for one that has served.
        let has_run = group.tasks().any(|task| self.objects().task(task).is_some_and(|task| task.has_run));
        let age = common_value(ages)
            .filter(|age| has_run && matches!(age, Age::Old | Age::Older))
            .unwrap_or(group.age);
        Group { age, ..group }
    }

    /// A single fact as a sentence. A command or a fault is a noun phrase: `crash of w1`.
    pub(crate) fn fact(&self, record: &FactRecord) -> String {
        if record.fact.fault().is_some() {
            return self.fault_words(record.id).noun.clone();
        }
        let group = Group::alone(self.describe(record), record);
        self.sentence(&group, &self.names(&group))
    }

    /// The sentence for a fact in which `name` stands for its subject.
    pub(crate) fn fact_about(&self, wording: Wording, record: &FactRecord, name: &str) -> String {
        self.about(&Group::alone(wording, record), name, 1)
    }

    /// What happened, and how often and until when: `web.1 has failed`,
    /// ` (3 times, about every 7 s, the last at 19.870 s)`.
    pub(crate) fn line(&self, group: &Group) -> (String, String) {
        let names = self.names(group);
        let sentence = self.sentence(group, &names);
        let locale = self.locale;
        let line = match group.kind {
            FactKind::Fault => say!(locale, "story-fault", sentence),
            FactKind::Repair => say!(locale, "story-repair", sentence),
            FactKind::Note => say!(locale, "story-note", sentence),
            _ => sentence,
        };
        (line, self.extent(group, &names))
    }

    /// Both parts of [`line`](Self::line), joined.
    pub(crate) fn whole_line(&self, group: &Group) -> String {
        let (sentence, extent) = self.line(group);
        sentence + &extent
    }

    /// A group as the clause after "because", without its explanation: `worker-2 is Down`.
    pub(super) fn clause(&self, group: &Group) -> String {
        let Enumeration { text, distinct, .. } = self.names(group);
        group.kind.brief_sentence(&group.age.of(&text, self.locale), distinct, &group.detail, self.locale)
    }

    /// How often and until when, if it happened more than once.
    fn extent(&self, group: &Group, names: &Enumeration) -> String {
        let distinct = names.distinct;
        let total =
            names.total + group.members.iter().map(|member| self.omitted_after(member)).sum::<usize>();
        // These lines have numbers of their own, or stand for one event of the timeline.
        let is_counted =
            matches!(group.kind, FactKind::RequestsFailed | FactKind::WithoutEffect | FactKind::Note)
                || group.kind.is_fault()
                || group.kind == FactKind::TaskAssigned && total > ASSIGNMENTS_MAX;
        let key = if group.kind.is_session_failure() { "story-attempts" } else { "story-times" };
        let times = (total > distinct && !is_counted).then(|| say!(self.locale, key, count = total));
        let interval = group.kind.end_of_task().and_then(|_| self.interval(group));
        let millis = |time: SimTime| time.as_nanos() / 1_000_000;
        let last = || self.locale.exact_time(group.last);
        let end = (millis(group.last) != millis(group.first)).then(|| match group.kind {
            FactKind::RequestsFailed => say!(self.locale, "story-sent-until", last = last()),
            FactKind::TaskRuns | FactKind::NodeState | FactKind::NodeDown => {
                say!(self.locale, "story-last-since", last = last())
            }
            _ => say!(self.locale, "story-last-at", last = last()),
        });
        let parts: Vec<String> = times.into_iter().chain(interval).chain(end).collect();
        if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) }
    }

    /// The mean time between repetitions for the first subject: `about every 7 s`.
    fn interval(&self, group: &Group) -> Option<String> {
        let name = StoryName::of(group.members.first()?.subject, self.objects());
        let repetitions =
            group.members.iter().filter(|member| StoryName::of(member.subject, self.objects()) == name);
        let repetitions: Vec<&GroupMember> = repetitions.collect();
        let [first, .., last] = repetitions[..] else { return None };
        let times: usize = repetitions.iter().map(|member| 1 + self.omitted_after(member)).sum();
        let mean = last.time.since(first.time).as_nanos() / (times as u64 - 1);
        let seconds = (mean + 500_000_000) / 1_000_000_000;
        (times >= REPEATS_MIN && seconds > 0).then(|| say!(self.locale, "story-interval", seconds))
    }

    /// For the end of a task, how many more like it have followed that the recording leaves out.
    fn omitted_after(&self, member: &GroupMember) -> usize {
        let Subject::Task(task) = member.subject else { return 0 };
        let count = self.recording.repetitions().after(task);
        let is_end = || self.objects().task(task).is_some_and(|entry| entry.ended == Some(member.fact));
        if count > 0 && is_end() { count as usize } else { 0 }
    }

    /// The subjects of a group. What happened to one task of a slot after the other is said of the slot.
    pub(crate) fn names(&self, group: &Group) -> Enumeration {
        let names = self.names_without_numbers(group);
        let is_numbered = (self.numbers_tasks || group.age == Age::Older) && group.tasks().next().is_some();
        let numbered = is_numbered.then(|| self.tasks.list(group.tasks(), self.locale));
        numbered.filter(|numbered| numbered.distinct == names.distinct).unwrap_or(names)
    }

    fn names_without_numbers(&self, group: &Group) -> Enumeration {
        if let Some((service, mut slots)) = self.replicas(group) {
            let prefix = format!("{}.", self.objects().service_name(service));
            slots.sort_indirect();
            return self
                .locale
                .enumerate_split(slots.into_iter().map(|slot| (&*prefix, Some(slot))).collect());
        }
        let mut names = self.locale.enumerate(
            group.members.iter().map(|member| subject_name(member.subject, self.objects(), self.locale)),
        );
        let is_of_nodes = group.kind.is_session_failure()
            || matches!(group.kind, FactKind::NodeAwaited | FactKind::NodeState);
        if is_of_nodes && names.distinct >= ALL_NODES_MIN && names.distinct == self.objects().nodes().count()
        {
            names.text = say!(self.locale, "name-all-nodes", count = names.distinct);
        }
        names
    }

    /// The slots of all members, if they are replicas of one service: there may be a million of them.
    fn replicas(&self, group: &Group) -> Option<(ServiceId, Vec<u64>)> {
        let replica = |member: &GroupMember| match StoryName::of(member.subject, self.objects()) {
            StoryName::Replica(service, slot) => Some((service, u64::from(slot.0))),
            StoryName::Other(_) => None,
        };
        let (service, _) = replica(group.members.first()?)?;
        let slots = group.members.iter().map(|member| replica(member).filter(|(owner, _)| *owner == service));
        Some((service, slots.map(|replica| Some(replica?.1)).collect::<Option<_>>()?))
    }

    /// The event and its subjects.
    fn sentence(&self, group: &Group, names: &Enumeration) -> String {
        let locale = self.locale;
        let sources = &names.text;
        match group.kind {
            FactKind::Command | FactKind::Fault | FactKind::Repair | FactKind::Note => group.detail.clone(),
            FactKind::WithoutEffect => say!(locale, "story-no-effect", reason = self.no_effect(group)),
            FactKind::TrafficStarts => {
                say!(locale, "story-traffic-starts", sources, service = self.destination(group))
            }
            FactKind::RequestsFailed => {
                let count: u64 = group.members.iter().map(|member| member.requests).sum();
                say!(
                    locale,
                    "story-requests-fail",
                    count,
                    sources,
                    service = self.destination(group),
                    why = group.detail
                )
            }
            FactKind::TaskAssigned if group.members.len() <= ASSIGNMENTS_MAX => {
                self.single_assignments(group)
            }
            FactKind::TaskAssigned => {
                let tasks = group.age.of(&names.text, locale);
                group.kind.sentence(&tasks, names.distinct, &self.tasks_per_node(group), locale)
            }
            kind if kind.is_election()
                && let Some((first, last)) = self.terms(group) =>
            {
                let key = if kind == FactKind::Elected { "story-elections" } else { "story-candidacies" };
                say!(
                    locale,
                    key,
                    names = names.text,
                    count = names.distinct,
                    first = first.to_string(),
                    last = last.to_string()
                )
            }
            _ => self.about(group, &names.text, names.distinct),
        }
    }

    /// The lowest and the highest term of a group of elections, if they differ.
    fn terms(&self, group: &Group) -> Option<(u64, u64)> {
        let terms = group.members.iter().filter_map(|member| match self.recording.fact(member.fact)?.fact {
            Fact::RaftRole { term, .. } => Some(term),
            _ => None,
        });
        terms.clone().min().zip(terms.max()).filter(|(first, last)| first < last)
    }

    /// The sentence of the group's kind about `count` names.
    fn about(&self, group: &Group, names: &str, count: usize) -> String {
        let mut names = group.age.of(names, self.locale);
        if group.kind == FactKind::TaskExitReported
            && let Some(node) = self.common_node(group)
        {
            names = say!(self.locale, "name-on-node", names, node);
        }
        group.kind.sentence(&names, count, &group.detail, self.locale)
    }

    /// Why faults had no effect. A fault between one place and all others is one fault per link.
    fn no_effect(&self, group: &Group) -> String {
        let links = group.members.iter().filter_map(|member| match self.recording.fact(member.fact)?.fact {
            Fact::WithoutEffect(NoEffect::SameLink { from, to, one_way }) => Some((from, to, one_way)),
            _ => None,
        });
        let links = Links::of(links, self.objects().names(), self.locale);
        links.map_or_else(
            || group.detail.clone(),
            |links| say!(self.locale, "fault-in-vain-link", links = links.words()),
        )
    }

    /// The service to which all traffic sources of a group send, if it is one.
    fn destination(&self, group: &Group) -> Option<&'a str> {
        let services = group.members.iter().filter_map(|member| match member.subject {
            Subject::Traffic(traffic) => Some(self.objects().names().traffic_service(traffic)),
            _ => None,
        });
        common_value(services)
    }

    /// The node that has all tasks of a group, if their names do not say so.
    fn common_node(&self, group: &Group) -> Option<String> {
        let nodes = group.members.iter().filter_map(|member| match member.subject {
            Subject::Task(task) => self.objects().task(task)?.node,
            _ => None,
        });
        let node = common_value(nodes).filter(|_| self.replicas(group).is_some());
        node.map(|node| self.objects().node_name(node))
    }
}

/// The value that all items have, if there is one.
fn common_value<T: Ord>(items: impl Iterator<Item = T>) -> Option<T> {
    let mut distinct: SortedSet<T> = items.collect();
    distinct.pop_first().filter(|_| distinct.is_empty())
}
