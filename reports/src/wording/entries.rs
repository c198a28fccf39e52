//! Commands, faults and starts of traffic as short clauses in the past tense, which can follow "after".
mod commands;
mod faults;

use sim_core::kernel::SortIndirect;
use sim_core::model::{Fact, FactId};

use crate::analysis::fault_groups::FaultIndex;
use crate::wording::locale::Locale;
use crate::{Run, say};

/// What happened at an entry of the timeline, without its time: `worker-1 crashed`. In Korean, `뒤` can follow it. None for
/// any other fact.
pub(crate) fn entry_clause(
    entry: FactId,
    run: &Run<'_>,
    faults: &FaultIndex,
    locale: Locale,
) -> Option<String> {
    if let Some(group) = faults.find(entry) {
        return Some(faults::clause(group, run.recording, locale));
    }
    let record = run.recording.fact(entry)?;
    if let Fact::Traffic { traffic } = record.fact {
        return Some(say!(locale, "entry-traffic", source = run.recording.census.names().traffic(traffic)));
    }
    commands::clause(record, run.recording, locale)
}

/// The clauses of all entries of a run in order, with one for each group of faults.
#[must_use]
pub fn entry_clauses(run: &Run<'_>, locale: Locale) -> Vec<(FactId, String)> {
    let faults = FaultIndex::of(run.recording);
    let mut entries: Vec<FactId> = faults.groups().iter().map(|group| group.facts[0]).collect();
    entries
        .extend(run.recording.facts.iter().map(|record| record.id).filter(|id| faults.find(*id).is_none()));
    entries.sort_indirect();
    entries
        .into_iter()
        .filter_map(|entry| Some((entry, entry_clause(entry, run, &faults, locale)?)))
        .collect()
}
