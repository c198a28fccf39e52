//! The entries of the timeline that a trial has moved to a later time.
use reports::analysis::fix::FixAction;
use reports::wording::time::time_as_written;

use super::{Comparison, Steps, key_of};

/// None if an entry has no time of its own in the user's file.
pub(super) fn compare(comparison: &Comparison<'_>, steps: &mut Steps) -> Option<()> {
    let Some((first, first_time)) = comparison.draft.moved.first() else { return Some(()) };
    let mut edits = Vec::new();
    for (entry, time) in &comparison.draft.moved {
        edits.push(key_of(comparison.map.timed_entry(entry)?, "at", &time_as_written(*time)));
    }
    steps.add(FixAction::Wait(first_time.since(first.at)), edits);
    Some(())
}
