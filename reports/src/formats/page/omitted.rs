//! What the page lacks of a long crash loop, and how it is told so.
use std::ops::Range;

use serde_json::{Value, json};
use sim_core::kernel::{SimTime, SortIndirect, SortedSet};
use sim_core::metrics::TaskEntry;
use sim_core::model::{ServiceId, TaskId};

use super::json::{Json, Table};
use super::micros;
use super::rows::{number, time};
use crate::Run;

/// The tasks on the page, in order: all whose facts the recording has.
pub(super) fn shown_tasks<'a>(run: &Run<'a>) -> impl Iterator<Item = (TaskId, &'a TaskEntry)> {
    let recording = run.recording;
    recording.census.tasks().filter(|(task, _)| !recording.repetitions().has_task(*task))
}

/// Adds the key `omitted` to the object of a track, with the start and the end of each span that it lacks, if there are any.
pub(super) fn with_omitted(track: Json, spans: impl Iterator<Item = Range<SimTime>>) -> Json {
    let spans: Vec<Value> = spans.map(|span| json!([micros(span.start), micros(span.end)])).collect();
    if spans.is_empty() { track } else { track.with("omitted", spans) }
}

/// The times from which and until which tasks of a service are left out. No fact need remain of them.
pub(super) fn edges_of_loops(run: &Run<'_>) -> SortedSet<SimTime> {
    let repetitions = run.recording.repetitions();
    let spans = repetitions.services().flat_map(|service| repetitions.spans(service));
    spans.flat_map(|span| [span.start, span.end]).collect()
}

/// The spans in which tasks of any service are left out, in order and without overlaps.
pub(super) fn omitted_loops(run: &Run<'_>) -> Vec<Range<SimTime>> {
    let repetitions = run.recording.repetitions();
    let mut spans: Vec<_> = repetitions.services().flat_map(|service| repetitions.spans(service)).collect();
    spans.sort_indirect_by_key(|span| span.start);
    spans.dedup_by(|later, earlier| {
        let overlaps = later.start <= earlier.end;
        if overlaps {
            earlier.end = earlier.end.max(later.end);
        }
        overlaps
    });
    spans
}

/// The history of a metric of a service as times and values. Of a span in which its tasks are left out, only the last change
/// remains, which holds after it.
pub(super) fn shown_history(history: &[(SimTime, u64)], service: ServiceId, run: &Run<'_>) -> Table {
    let repetitions = run.recording.repetitions();
    let is_omitted =
        |index: usize| history.get(index).is_some_and(|(time, _)| repetitions.covers(service, *time));
    let shown = (0..history.len()).filter(|index| !(is_omitted(*index) && is_omitted(index + 1)));
    Table::of_numbers(shown.map(|index| [time(history[index].0), number(history[index].1)]))
}
