//! The entries of a timeline as its file has them, so that users can name those that a run leaves out.
use std::ops::RangeInclusive;

use sim_core::kernel::SimTime;
use sim_core::model::CommandId;
use sim_core::model::setup::Stimulus;

use crate::{Scenario, edit, units};

/// Maximum length of [`WrittenEntry::text`], in characters.
const TEXT_MAX: usize = 90;

/// An item of the list `timeline`.
#[derive(Clone, Debug)]
pub struct WrittenEntry {
    /// Its place in the list.
    pub index: usize,
    /// Its lines in the file, counted from 1.
    pub lines: RangeInclusive<usize>,
    /// Its time.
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
        let mut file = edit::value(text).unwrap_or_default();
        let read = |(index, lines)| {
            let value = file.get_mut("timeline")?.get_mut(index)?;
            let mut at = value.as_object_mut()?.shift_remove("at")?.as_str()?.to_owned();
            for (name, value) in &scenario.parameters {
                at = at.replace(&format!("${{{name}}}"), value);
            }
            let at = SimTime::ZERO + units::duration(&at).ok()?;
            let text = shortened(&edit::yaml::inline(value));
            let is_fault = !value["fault"].is_null();
            let entry = WrittenEntry { index, lines, at, text, is_fault, commands: Vec::new() };
            Some((entry, !value["docker"].is_null()))
        };
        let mut entries: Vec<_> = edit::entry_lines(text).into_iter().enumerate().filter_map(read).collect();
        entries.sort_by_key(|(entry, _)| entry.at);
        // Commands are numbered in this order, and those of scripts after them.
        let mut command_lists = Vec::new();
        for entry in &scenario.setup.timeline {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                command_lists.push(commands.iter().map(|command| command.id).collect::<Vec<_>>());
            }
        }
        command_lists.sort();
        for ((entry, _), list) in entries.iter_mut().filter(|(_, has_docker)| *has_docker).zip(command_lists)
        {
            entry.commands = list;
        }
        entries.into_iter().map(|(entry, _)| entry).collect()
    }
}

/// The beginning of what a table has between its braces.
fn shortened(table: &str) -> String {
    let inside = table.strip_prefix("{ ").and_then(|rest| rest.strip_suffix(" }")).unwrap_or(table);
    match inside.char_indices().nth(TEXT_MAX) {
        Some((end, _)) => format!("{} ...", &inside[..end]),
        None => inside.to_owned(),
    }
}
