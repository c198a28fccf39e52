//! Reads a table with fixed keys, and explains its unknown keys, its missing keys and its values of the wrong type.
use super::fault_kinds::{FaultSyntax, Targets};
use super::shapes::{EXTENSION_PREFIX, FromNode, Mistakes, Outer, TableShape};
use super::subjects::EXPECTATION_TIMES;
use super::unknown_keys::{KeyHints, fault_meant_by};
use super::{ClusterFile, ExpectationFile, FaultFile};
use crate::error::Problem;
use crate::yaml::{self, YamlEntries, YamlNode, YamlPosition, YamlValue};

/// After this many errors, unknown keys get no hint: hints can be long, and only the first errors are shown.
const HINTS_MAX: usize = 1_000;

/// The entries of a table with fixed keys.
#[derive(Debug)]
pub struct Fields {
    table: &'static TableShape,
    entries: YamlEntries,
    /// The position at which a missing key is reported: the first key, or the table if it is empty. None if there is an
    /// unknown key, because that can be a misspelling of the missing one.
    at: Option<YamlPosition>,
    /// An example of the whole table, until an error has shown it. Empty if there is none.
    example: &'static str,
}

impl Fields {
    /// Records all unknown keys.
    pub fn of(
        node: YamlNode,
        table: &'static TableShape,
        example: &'static str,
        mistakes: &mut Mistakes<'_>,
    ) -> Option<Self> {
        let YamlValue::Table(entries) = node.value else {
            let hint = yaml::hints::of_text(mistakes.source.written(node.at), |key| table.key(key).is_some());
            let help = if hint.is_empty() { as_table(&node.value, table, example) } else { hint.to_owned() };
            mistakes.add(node.at, Problem::WrongShape { expected: "a table".to_owned() }, help);
            return None;
        };
        let mut at = Some(entries.first().map_or(node.at, |(key, _)| key.at));
        let mut hints = None;
        for (key, value) in &entries {
            if table.key(&key.value).is_some() || key.value.starts_with(EXTENSION_PREFIX) {
                continue;
            }
            let mut help = String::new();
            if mistakes.errors.len() < HINTS_MAX {
                let hints = hints.get_or_insert_with(|| KeyHints::new(table, &entries, mistakes.outer));
                help = hints.help(&key.value, &value.value);
            }
            mistakes.add(key.at, Problem::UnknownKey(key.value.clone()), help);
            at = None;
        }
        Some(Fields { table, entries, at, example })
    }

    /// The value of a key. `None` if it is invalid, or missing although required; both are recorded.
    pub fn take<T: FromNode>(&mut self, key: &'static str, mistakes: &mut Mistakes<'_>) -> Option<T> {
        let Some(index) = self.entries.iter().position(|(found, _)| found.value == key) else {
            if T::MISSING.is_none() {
                self.report_missing(key, mistakes);
            }
            return T::MISSING.map(|default| default());
        };
        let node = std::mem::take(&mut self.entries[index].1);
        let help = self.wrong_type_help(key, &node.value);
        let outer = T::SHAPE.table().map(|_| Outer { table: self.table, key });
        let previous = std::mem::replace(&mut mistakes.outer, outer);
        let value = T::read(node, mistakes);
        mistakes.outer = previous;
        if let (None, Some(help), Some(error)) = (&value, help, mistakes.errors.last_mut()) {
            error.help = help;
        }
        value
    }

    /// The hint in case a value has the wrong type, where its key tells more than its type does.
    fn wrong_type_help(&self, key: &str, value: &YamlValue) -> Option<String> {
        let is_list = matches!(value, YamlValue::List(_));
        let is_table = matches!(value, YamlValue::Table(_));
        if self.table.is(FaultFile::SHAPE) {
            let kind = FaultSyntax::named(key)?;
            let given: Vec<&str> = self.entries.iter().map(|(key, _)| key.value.as_str()).collect();
            let takes_list = matches!(kind.targets, Targets::Hosts | Targets::Sides);
            let reason = if is_list && !takes_list { "each target needs its own entry, " } else { "" };
            Some(format!("{reason}{}", kind.correction(value, &given)))
        } else if self.table.is(ExpectationFile::SHAPE) && EXPECTATION_TIMES.contains(&key) {
            Some(match key {
                "at" | "by" => {
                    format!("give one time, such as `{key}: 60s`, or a period, such as `always: [30s, 60s]`")
                }
                _ => format!("give the first and the last time, such as `{key}: [30s, 60s]`"),
            })
        } else if self.table.is(ClusterFile::SHAPE) && is_table && matches!(key, "managers" | "workers") {
            Some(format!(
                "give a number, such as `{key}: 3`, or a list, such as `{key}: [a, {{ name: b, cpus: 2 }}]`"
            ))
        } else {
            None
        }
    }

    fn report_missing(&mut self, key: &'static str, mistakes: &mut Mistakes<'_>) {
        let Some(at) = self.at else { return };
        let example = std::mem::take(&mut self.example);
        let help = match key {
            "name" if example.is_empty() => "add a name, such as `name: worker-failure`",
            "cluster" => "add a cluster, such as `cluster: { managers: 3, workers: 3 }`",
            "at" => "add a time, such as `at: 30s`",
            "between" if example.is_empty() => "add the two zones of the link, such as `between: [az1, az2]`",
            _ if example.is_empty() => "",
            _ => &format!("for example `{example}`"),
        };
        mistakes.add(at, Problem::MissingKey(key), help);
    }
}

/// How to write a value as the table that it should be: the fault `crash worker-1` as `{ crash: worker-1 }`. Otherwise the
/// example, or the keys.
fn as_table(value: &YamlValue, table: &TableShape, example: &str) -> String {
    if table.is(FaultFile::SHAPE) {
        if matches!(value, YamlValue::List(_)) {
            return "an entry has one fault, which can have several targets: `{ crash: [worker-1, worker-2] }`".to_owned();
        }
        let (word, targets) = value.text().split_once(' ').unwrap_or((value.text(), ""));
        if let Some(kind) = fault_meant_by(word, table) {
            return format!("write `{{ {} }}`", kind.example(targets, &[]));
        }
    }
    if example.is_empty() {
        format!("its keys: {}", table.names().join(", "))
    } else {
        format!("for example `{example}`")
    }
}
