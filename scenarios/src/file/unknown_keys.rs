//! The hint for a key that a table does not have. It offers only keys that fit the subject of the table, such as the kind of a
//! fault.
//!
//! Hints have fixed forms, which the tests follow: "use" and "did you mean" replace the key, "write" replaces the key and its
//! value, and "move" puts both into another table.
mod recipes;
mod synonyms;

use super::fault_kinds::{FAULT_KINDS, FaultSyntax};
use super::shapes::{FromNode, Outer, Shape, TableShape};
use super::subjects::{ACTIONS, CONDITIONS, ENTRY_TIMES, EXPECTATION_TIMES, Subjects, conditions_help};
use super::{EntryFile, ExpectationFile, FaultFile};
use crate::suggest;
use crate::yaml::{YamlEntries, YamlValue};

const ENTRY: Shape = EntryFile::SHAPE;
const EXPECTATION: Shape = ExpectationFile::SHAPE;
const FAULT: Shape = FaultFile::SHAPE;

/// The hints for the unknown keys of one table of a file.
pub(super) struct KeyHints<'a> {
    table: &'static TableShape,
    outer: Option<Outer>,
    /// The valid keys that the author has written, or has meant by a synonym.
    given: Vec<&'static str>,
    /// The valid keys that the author has written.
    written: Vec<&'static str>,
    /// The keys that fit the subject.
    fitting: Vec<&'static str>,
    /// The hint that lists them.
    list: String,
    /// The key that stands for the kind of a fault, and that kind.
    fault: Option<(&'a str, &'static FaultSyntax)>,
}

impl<'a> KeyHints<'a> {
    pub(super) fn new(table: &'static TableShape, entries: &'a YamlEntries, outer: Option<Outer>) -> Self {
        let fitting = table.names();
        let written: Vec<_> =
            entries.iter().filter_map(|(key, _)| Some(table.key(&key.value)?.name)).collect();
        let mut given = written.clone();
        for (key, _) in entries.iter().filter(|(key, _)| table.key(&key.value).is_none()) {
            let meant = synonyms::key_for(&normalized(&key.value), table, &fitting);
            given.extend(meant.filter(|meant| !given.contains(meant)));
        }
        let list = format!("valid keys: {}", fitting.join(", "));
        let mut hints = KeyHints { table, outer, given, written, fitting, list, fault: None };
        if table.is(FAULT) {
            hints.narrow_to_fault(entries);
        } else if table.is(ENTRY) {
            hints.narrow_to_action();
        } else if table.is(EXPECTATION) {
            hints.narrow_to_subject();
        }
        hints
    }

    fn narrow_to_fault(&mut self, entries: &'a YamlEntries) {
        let keys = || entries.iter().map(|(key, _)| key.value.as_str());
        let exact = keys().find_map(|key| Some((key, FaultSyntax::named(key)?)));
        self.fault = exact.or_else(|| keys().find_map(|key| Some((key, fault_meant_by(key, self.table)?))));
        (self.fitting, self.list) = match self.fault {
            Some((_, kind)) => (kind.options(), kind.options_help()),
            None => (vec!["for"], FaultSyntax::overview()),
        };
    }

    fn narrow_to_action(&mut self) {
        if let Some((action, keys)) = self.subject(ACTIONS) {
            self.fitting = [&[action], keys].concat();
            self.list = format!("keys beside `{action}`: {}", keys.join(", "));
        } else {
            self.list = format!("an entry has the time `at` and one of: {}", listed(ACTIONS));
        }
    }

    fn narrow_to_subject(&mut self) {
        if let Some((subject, conditions)) = self.subject(CONDITIONS) {
            self.fitting = [&[subject, "because"], conditions, EXPECTATION_TIMES].concat();
            // The conditions of the cluster are in a table of their own.
            self.fitting.retain(|key| self.table.key(key).is_some());
            self.list = conditions_help(subject);
        } else {
            self.list = format!("subjects: {}", listed(CONDITIONS));
        }
        if !EXPECTATION_TIMES.iter().any(|time| self.written.contains(time)) {
            self.list.push_str(&format!("; times: {}", EXPECTATION_TIMES.join(", ")));
        }
    }

    fn subject(&self, subjects: Subjects) -> Option<(&'static str, &'static [&'static str])> {
        subjects.iter().copied().find(|(key, _)| self.written.contains(key))
    }

    /// The hint for an unknown key with this value.
    pub(super) fn help(&self, key: &str, value: &YamlValue) -> String {
        if let Some(help) = self.syntax_help(key) {
            return help;
        }
        if let Some((_, kind)) = self.fault.filter(|(written, _)| *written == key) {
            return if matches!(value, YamlValue::List(_)) {
                format!("use `{}` ({})", kind.key, kind.meaning)
            } else {
                format!("{} ({})", kind.correction(value, &self.given), kind.meaning)
            };
        }
        let word = normalized(key);
        let unused: Vec<_> = self.fitting.iter().copied().filter(|key| !self.written.contains(key)).collect();
        if let Some(key) = synonyms::key_for(&word, self.table, &unused) {
            return format!("use `{key}`");
        }
        if let Some(help) = recipes::help(&word, value.text(), self.table).or_else(|| self.misplaced(&word)) {
            return help;
        }
        match misspelt(&word, &unused) {
            Some(key) => format!("did you mean `{key}`? {}", self.list),
            None => self.list.clone(),
        }
    }

    /// The hint for a text that was not meant as a key.
    fn syntax_help(&self, key: &str) -> Option<String> {
        if key.starts_with("//") {
            Some("comments begin with `#`".to_owned())
        } else if key.contains([' ', '=', '/', '"']) {
            Some("if this belongs to the text before it, put that text in quotes".to_owned())
        } else if self.table.key("at").is_some() && key.starts_with(|c: char| c.is_ascii_digit()) {
            Some(format!("a time needs its own key: `at: {key}`"))
        } else {
            None
        }
    }

    /// The hint for a key of the table around this one, or of exactly one table inside it.
    fn misplaced(&self, word: &str) -> Option<String> {
        if let Some(outer) = self.outer.filter(|outer| fits_beside(word, *outer)) {
            return Some(format!("move it out of `{}`, one level up", outer.key));
        }
        let mut hints = Vec::new();
        for parent in self.table.keys.iter().filter(|key| self.fitting.contains(&key.name)) {
            let Some(inner) = parent.shape.table() else { continue };
            if let Some(key) = synonyms::key_for(word, inner, &inner.names()) {
                hints.push(format!("move it into `{0}`: `{0}: {{ {key}: ... }}`", parent.name));
            }
        }
        hints.pop().filter(|_| hints.is_empty())
    }
}

/// The kind of fault that a word names, is a synonym of, or misspells. `table` is that of faults.
pub(super) fn fault_meant_by(word: &str, table: &TableShape) -> Option<&'static FaultSyntax> {
    let word = normalized(word);
    let kinds: Vec<_> = FAULT_KINDS.iter().map(|kind| kind.key).collect();
    if let Some(key) = synonyms::key_for(&word, table, &kinds) {
        return FaultSyntax::named(key);
    }
    let has_other_meaning = table.key(&word).is_some() || recipes::help(&word, "", table).is_some();
    FaultSyntax::named(misspelt(&word, &kinds).filter(|_| !has_other_meaning)?)
}

/// True if a word can be a key of the outer table, beside the key that holds the inner one.
fn fits_beside(word: &str, outer: Outer) -> bool {
    if outer.table.is(ENTRY) {
        ENTRY_TIMES.contains(&word)
    } else if outer.table.is(EXPECTATION) {
        EXPECTATION_TIMES.contains(&word)
    } else {
        outer.table.key(word).is_some()
    }
}

/// The key of which a word is a misspelling. Typos rarely change the first letter, whereas other words do: `clock` is not
/// `block`, and `unblock` is its opposite.
fn misspelt(word: &str, keys: &[&'static str]) -> Option<&'static str> {
    let first = word.chars().next()?;
    // The first letter may be left out, or swapped with the second.
    let begins_alike = |key: &&str| key.chars().take(2).any(|letter| letter == first);
    let candidates: Vec<_> = keys.iter().copied().filter(begins_alike).collect();
    suggest::closest(word, &candidates)
}

fn normalized(key: &str) -> String {
    key.to_lowercase().replace('-', "_")
}

fn listed(subjects: Subjects) -> String {
    subjects.iter().map(|(key, _)| *key).collect::<Vec<_>>().join(", ")
}
