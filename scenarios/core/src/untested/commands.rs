//! Docker commands that were refused, and that no expectation is about.
use reports::internal::UntestedKind;
use reports::phrases::shortened;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::CommandId;
use sim_core::model::details::ErrorKind;

use super::Finished;
use crate::declared::{Gap, Reason};
use crate::expect::ExpectationSubject;
use crate::words::{Words, words};

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let mut judged: SortedSet<CommandId> = SortedSet::new();
    for expectation in &run.scenario.expectations {
        if let ExpectationSubject::Command { commands, .. } = &expectation.subject {
            judged.extend(commands.iter().copied());
        }
    }
    // Each refused command by its first occurrence, with the number of its refusals and its gap.
    let mut refused: SortedMap<CommandId, (usize, Gap)> = SortedMap::new();
    let occurrences = occurrences(run);
    for (command, began) in run.usage.failed_commands.iter().filter(|(command, _)| !judged.contains(command))
    {
        let errors = &run.simulation.view().command_details(*command).errors;
        // A request without an answer may still take effect, and a script may handle an error.
        let Some((line, exit @ (None | Some(1..)))) = run.line_of(*command, *began) else { continue };
        if errors.iter().all(|error| error.kind == ErrorKind::TimedOut) {
            continue;
        }
        let printed: Vec<&str> = errors.iter().map(|error| error.printed.trim()).collect();
        let fix =
            if exit.is_some() { words!("untested-command.script") } else { words!("untested-command.fix") };
        let reason = Reason::new(words!("untested-command", error = shortened(&printed.join("; "))), fix);
        let first = occurrences.get(command).map_or(*command, |(first, _)| *first);
        refused.entry(first).or_insert((0, reason.about(UntestedKind::Command, "", line))).0 += 1;
    }
    // A command that repeats has had an effect unless it was refused every time.
    refused.retain(|first, (count, _)| occurrences.get(first).is_none_or(|(_, all)| count == all));
    refused.into_values().map(|(_, gap)| gap).collect()
}

/// For each command of the timeline, the first one with the same line and text, and how many of them there are.
fn occurrences(run: &Finished<'_>) -> SortedMap<CommandId, (CommandId, usize)> {
    if run.usage.failed_commands.is_empty() {
        return SortedMap::new();
    }
    let mut groups: SortedMap<(usize, &str), Vec<CommandId>> = SortedMap::new();
    for (_, command) in run.commands() {
        if let Some(line) = run.declared.commands.get(&command.id.0) {
            groups.entry((*line, &command.line)).or_default().push(command.id);
        }
    }
    let mut occurrences = SortedMap::new();
    for ids in groups.values() {
        occurrences.extend(ids.iter().map(|id| (*id, (ids[0], ids.len()))));
    }
    occurrences
}
