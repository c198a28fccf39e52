//! The facts of a run with their causes, and the story that groups them.
use rustc_hash::FxHashMap;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};
use sim_core::kernel::SimDuration;
use sim_core::model::{Fact, FactRecord, ObjectId, Subject};

use super::json::Table;
use super::spent::{actor, actor_name, spent};
use super::{Indices, micros};
use crate::analysis::fact_kinds::{FactKind, Weight, kind_of};
use crate::analysis::story_facts::span;
use crate::analysis::task_names::Age;
use crate::wording::locale::Locale;
use crate::wording::story::{Event, Narrator, events};
use crate::wording::words::{Wording, typed};
use crate::{Run, say};

/// Shorter delays need no reason.
const DELAY_MIN: SimDuration = SimDuration::from_millis(50);
/// Stands for the name of a subject. No name has it.
const NAME: &str = "\0";
/// The line number of a fact that no line of the story is about.
const NO_LINE: i64 = -1;

/// Facts, as the page has them. Their numbers are their indices in the list; those of load balancers are left out.
pub(super) struct FactTable {
    /// Time since the fact before, distance to the cause, subject, phrase, and the line of the story that tells it.
    pub(super) facts: Table,
    /// The words, whether the name of the subject stands before them, who acts, what the time was spent on, the symbol,
    /// whether it is only a step of something else, the words before the name (`the old `), and who acts in
    /// English, as a code.
    pub(super) phrases: Table,
    /// First and last time, symbol, and sentence.
    pub(super) story: Table,
    /// The faults that strike hosts: the number of the fact, and the hosts.
    pub(super) faults: Vec<Value>,
}

/// The symbol of a fact on the page.
fn symbol(record: &FactRecord) -> &'static str {
    if let Fact::Command { .. } = record.fact {
        return "command";
    }
    let Some(fault) = record.fact.fault() else { return "" };
    if fault.is_repair() { "repair" } else { "fault" }
}

impl FactTable {
    pub(super) fn of(run: &Run<'_>, indices: &Indices, locale: Locale) -> Self {
        let recording = run.recording;
        let narrator = Narrator::new(recording, locale);
        let story = events(&narrator);
        let mut line_of = vec![NO_LINE; recording.facts.len()];
        for (line, event) in (0..).zip(&story) {
            for index in event.facts.iter().filter_map(|fact| recording.place(*fact)) {
                line_of[index] = line;
            }
        }
        let mut phrases = Phrases::default();
        let mut numbers: Vec<usize> = Vec::with_capacity(recording.facts.len());
        let mut facts = Table::default();
        let mut faults = Vec::new();
        let mut previous_time = 0;
        for (record, line) in recording.facts.iter().zip(line_of) {
            let cause = recording.place(record.cause).and_then(|index| numbers.get(index));
            let cause = cause.copied().unwrap_or_default();
            if matches!(record.fact, Fact::Backends { .. }) || record.fact.is_detail() {
                numbers.push(cause);
                continue;
            }
            let number = facts.count();
            numbers.push(number);
            if let Some(fault) = record.fact.fault() {
                let hosts: Vec<usize> = fault.hosts().iter().map(|host| host.index()).collect();
                faults.push(json!([number, hosts]));
            }
            let subject = subject(record.fact.subject(), run, indices);
            let traits = Traits::of(record, run);
            let phrase = phrases.number(record, subject.0.is_some(), traits, &narrator);
            let (time, _) = span(record);
            let time = i64::try_from(micros(time)).unwrap_or(i64::MAX);
            let distance_to_cause = number - cause;
            match line {
                NO_LINE => facts.push(&(time - previous_time, distance_to_cause, subject, phrase)),
                _ => facts.push(&(time - previous_time, distance_to_cause, subject, phrase, line)),
            }
            previous_time = time;
        }
        FactTable {
            facts,
            phrases: phrases.table,
            story: story.iter().map(|event| line(event, run)).collect(),
            faults,
        }
    }
}

/// What the page shows of a fact besides its words.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Traits {
    /// The part of the system that acts.
    actor: &'static str,
    /// The key of what the time since the cause was spent on, or empty.
    delay_reason: &'static str,
    symbol: &'static str,
    /// True if the fact is only a step of something else.
    is_step: bool,
}

impl Traits {
    fn of(record: &FactRecord, run: &Run<'_>) -> Self {
        let recording = run.recording;
        let distant_cause = recording.fact(record.cause).filter(|cause| {
            record.time.since(cause.time) >= DELAY_MIN && !recording.repetitions().hides_cause_of(record.id)
        });
        Traits {
            actor: actor(&record.fact),
            delay_reason: distant_cause.map_or("", |cause| spent(cause, record)),
            symbol: symbol(record),
            is_step: kind_of(record, &recording.census).weight() == Weight::Step,
        }
    }
}

/// The table of phrases while it is filled.
#[derive(Default)]
struct Phrases {
    table: Table,
    /// By the words before the name of the subject, and those after it and a space.
    by_words: FxHashMap<(Option<String>, String, Traits), usize>,
    /// By kind, age and detail, which decide the words of most facts.
    by_wording: FxHashMap<(FactKind, Age, String, Traits), usize>,
}

impl Phrases {
    /// The number of a fact's phrase. The page puts the name of the subject back, so that many facts share a phrase. Other
    /// sentences come whole, and commands as they were typed.
    fn number(
        &mut self,
        record: &FactRecord,
        has_subject: bool,
        traits: Traits,
        narrator: &Narrator<'_>,
    ) -> usize {
        let locale = narrator.locale;
        if let Fact::Command { line, .. } = &record.fact {
            return self.of_words(None, typed(line), traits, locale);
        }
        let wording = has_subject.then(|| narrator.describe(record));
        // An older task is called by its number.
        if let Some(wording) =
            wording.filter(|wording| wording.kind.has_subject() && wording.age != Age::Older)
        {
            let Wording { kind, subject, age, detail } = wording;
            let key = (kind, age, detail, traits);
            if let Some(number) = self.by_wording.get(&key) {
                return *number;
            }
            let sentence =
                narrator.fact_about(Wording { kind, subject, age, detail: key.2.clone() }, record, NAME);
            if let Some((before, after)) = sentence.split_once(NAME)
                && let Some(after) = after.strip_prefix(' ')
            {
                let number = self.of_words(Some(before.to_owned()), after.to_owned(), traits, locale);
                // This kind names a node too.
                if kind != FactKind::TaskExitReported {
                    self.by_wording.insert(key, number);
                }
                return number;
            }
        }
        self.of_words(None, narrator.fact(record), traits, locale)
    }

    /// The number of the phrase with these words, which is added if it is new. `before` precedes the name of the
    /// subject; without it, `text` is a whole sentence.
    fn of_words(&mut self, before: Option<String>, text: String, traits: Traits, locale: Locale) -> usize {
        *self.by_words.entry((before, text, traits)).or_insert_with_key(|(before, text, _)| {
            let Traits { actor, delay_reason, symbol, is_step } = traits;
            let reason = if delay_reason.is_empty() { String::new() } else { say!(locale, delay_reason) };
            let who = actor_name(actor, locale);
            let words = before.as_deref().unwrap_or_default();
            self.table.push(&(text, before.is_some(), who, reason, symbol, is_step, words, actor));
            self.table.count() - 1
        })
    }
}

/// The object that a fact is about, as text: `t` and the number of a task, `h` of a host, `s` of a service, `r` of a source
/// of requests, `c` of a command. Empty for others.
struct SubjectCode(Option<(char, usize)>);

impl Serialize for SubjectCode {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Some((letter, number)) => serializer.collect_str(&format_args!("{letter}{number}")),
            None => serializer.serialize_str(""),
        }
    }
}

fn subject(subject: Subject, run: &Run<'_>, indices: &Indices) -> SubjectCode {
    SubjectCode(match subject {
        Subject::Task(task) => indices.tasks.get(&task).map(|index| ('t', *index)),
        Subject::Service(service) => indices.services.get(&service).map(|index| ('s', *index)),
        Subject::Host(host) => Some(('h', host.index())),
        Subject::Node(node) => run.recording.census.node(node).map(|node| ('h', node.host.index())),
        Subject::Traffic(traffic) => Some(('r', traffic.index())),
        Subject::Command(command) => Some(('c', command.0 as usize)),
        Subject::Run | Subject::Network(_) => None,
    })
}

/// A row of the story: first and last time in microseconds, symbol, and sentence.
fn line<'a>(event: &'a Event, run: &Run<'_>) -> (u64, u64, &'static str, &'a str) {
    let first = event.facts.first().and_then(|fact| run.recording.fact(*fact));
    let is_loss = |first| kind_of(first, &run.recording.census) == FactKind::RequestsFailed;
    let symbol = match first.map_or("", |first| symbol(first)) {
        "" if first.is_some_and(is_loss) => "loss",
        "" if event.is_headline => "turn",
        symbol => symbol,
    };
    (micros(event.first), micros(event.last), symbol, &event.sentence)
}
