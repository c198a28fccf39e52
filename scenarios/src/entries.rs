//! The entries of a timeline as its file has them, so that users can name those that a run leaves out.
use std::ops::RangeInclusive;

use reports::analysis::places::line_label;
use serde_json::Value;
use sim_core::kernel::{SimTime, SortIndirect, SortedSet};
use sim_core::model::CommandId;
use sim_core::model::setup::Stimulus;

use crate::fault_plan::FaultPlan;
use crate::yaml::{YamlValue, to_json};
use crate::{Scenario, edit, units};

/// Maximum length of [`WrittenEntry::text`], in characters.
const TEXT_MAX: usize = 90;

/// Where an entry comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryKind {
    /// An item of the list `timeline`.
    Timeline,
    /// An item of the list `failures`. It has no time.
    Process,
    /// One failure of a process. Its line is that of the process.
    Failure,
}

/// Something that a run can leave out.
#[derive(Clone, Debug)]
pub struct WrittenEntry {
    /// Where it comes from.
    pub kind: EntryKind,
    /// Its place in the timeline of the file. Processes and then their failures are numbered after that.
    pub index: usize,
    /// Its lines in the file, counted from 1.
    pub lines: RangeInclusive<usize>,
    /// The file that has these lines, if it is a base of the scenario. Only the first line is given then.
    pub base: Option<String>,
    /// Its time; the first one if it repeats.
    pub at: SimTime,
    /// Its beginning, on one line and without `at`: `fault: { crash: worker-2 }`.
    pub text: String,
    /// True for a fault or a repair.
    pub is_fault: bool,
    /// The commands of its key `docker`.
    pub commands: Vec<CommandId>,
}

impl WrittenEntry {
    /// The entries of the text from which a scenario was read, in the order of their times.
    #[must_use]
    pub fn all(text: &str, scenario: &Scenario) -> Vec<WrittenEntry> {
        let merged = scenario.declared.bases().map(|bases| to_json(bases.root.clone()));
        let mut file = merged.or_else(|| edit::value(&edit::with_absolute_times(text))).unwrap_or_default();
        let written = file["timeline"].as_array().map_or(0, Vec::len);
        let duration = |value: &Value| {
            let mut text = value.as_str()?.to_owned();
            for (name, value) in &scenario.parameters {
                text = text.replace(&format!("${{{name}}}"), value);
            }
            units::duration(&text).ok()
        };
        let read = |(index, (lines, base))| {
            let value = file.get_mut("timeline")?.get_mut(index)?;
            let at = SimTime::ZERO + duration(&value.as_object_mut()?.shift_remove("at")?)?;
            value.as_object_mut()?.shift_remove("folder");
            let text = shortened(&masking::mask(&edit::yaml::inline(value)));
            let is_fault = !value["fault"].is_null();
            let kind = EntryKind::Timeline;
            let entry = WrittenEntry { kind, index, lines, base, at, text, is_fault, commands: Vec::new() };
            Some((entry, !value["docker"].is_null(), duration(&value["every"])))
        };
        let mut entries: Vec<_> =
            lines_of_timeline(text, scenario).into_iter().enumerate().filter_map(read).collect();
        // The next time of each entry with commands. Commands are numbered in this order, and those of scripts after them.
        let with_commands = entries.iter().enumerate().filter(|(_, (_, has_docker, _))| *has_docker);
        let mut due: SortedSet<_> = with_commands.map(|(place, (entry, ..))| (entry.at, place)).collect();
        for list in command_lists(scenario) {
            let Some((time, place)) = due.pop_first() else { break };
            let (entry, _, every) = &mut entries[place];
            entry.commands.extend(list);
            let next = every.map(|every| time + every).filter(|next| *next < scenario.setup.until);
            due.extend(next.map(|next| (next, place)));
        }
        let mut entries: Vec<_> = entries.into_iter().map(|(entry, ..)| entry).collect();
        entries.extend(of_processes(scenario, written));
        entries.sort_indirect_by_key(|entry| entry.at);
        entries
    }

    /// Its first line as it follows the word "line".
    #[must_use]
    pub fn line_label(&self) -> String {
        line_label(*self.lines.start(), self.base.as_deref())
    }
}

/// The lines of each entry of the timeline, and their file if it is a base.
fn lines_of_timeline(text: &str, scenario: &Scenario) -> Vec<(RangeInclusive<usize>, Option<String>)> {
    let mut own = edit::entry_lines(text).into_iter().map(|lines| (lines, None));
    let merged = scenario.declared.bases().and_then(|bases| bases.root.get("timeline"));
    let Some(YamlValue::List(merged)) = merged.map(|timeline| &timeline.value) else { return own.collect() };

    let mut all = Vec::new();
    for entry in merged {
        let (line, base) = in_own_file(entry.at.line, scenario);
        all.extend(if base.is_some() { Some((line..=line, base)) } else { own.next() });
    }
    all
}

/// A line of the joined text as one of its own file, and that file if it is a base.
fn in_own_file(line: usize, scenario: &Scenario) -> (usize, Option<String>) {
    let base = scenario.declared.base_of(line);
    base.map_or((line, None), |base| (line - base.lines_before, Some(base.name.clone())))
}

/// The commands of each entry that has some, in the order of their numbers.
fn command_lists(scenario: &Scenario) -> Vec<Vec<CommandId>> {
    let mut lists = Vec::new();
    for entry in &scenario.setup.timeline {
        if let Stimulus::Commands { commands, .. } = &entry.stimulus {
            lists.push(commands.iter().map(|command| command.id).collect::<Vec<_>>());
        }
    }
    lists.sort_indirect();
    lists
}

/// The failure processes of a scenario and their failures, numbered from `first_index`.
fn of_processes(scenario: &Scenario, first_index: usize) -> Vec<WrittenEntry> {
    let Some(plan) = FaultPlan::of(&scenario.setup) else { return Vec::new() };
    let mut entries = Vec::new();
    let mut add = |kind, line, at, text: String| {
        let (index, text) = (first_index + entries.len(), shortened(&text));
        let (line, base) = in_own_file(line, scenario);
        entries.push(WrittenEntry {
            kind,
            index,
            lines: line..=line,
            base,
            at,
            text,
            is_fault: true,
            commands: Vec::new(),
        });
    };
    for targets in plan.processes.chunk_by(|left, right| left.entry == right.entry) {
        let labels: Vec<&str> = targets.iter().map(|process| process.label.as_str()).collect();
        add(EntryKind::Process, targets[0].line, SimTime::ZERO, format!("failures: {}", labels.join(", ")));
    }
    for (process, outage) in crate::fault_plan::draw_failures(plan, scenario.seed) {
        let lasts = outage.lasts.map(|lasts| format!(", for: {lasts}")).unwrap_or_default();
        add(EntryKind::Failure, process.line, outage.at, format!("fault: {{ {}{lasts} }}", process.label));
    }
    entries
}

/// The beginning of what a table has between its braces.
fn shortened(table: &str) -> String {
    let inside = table.strip_prefix("{ ").and_then(|rest| rest.strip_suffix(" }")).unwrap_or(table);
    match inside.char_indices().nth(TEXT_MAX) {
        Some((end, _)) => format!("{} ...", &inside[..end]),
        None => inside.to_owned(),
    }
}
