//! What a run has recorded about the data of its services.
use sim_core::DataNote;
use sim_core::metrics::ObjectIndex;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

/// Each note about data, with the name of the service whose task it concerns.
pub fn data_notes<'a>(
    notes: &'a [DataNote],
    objects: &'a ObjectIndex,
) -> impl Iterator<Item = (&'a str, &'a DataNote)> {
    notes.iter().filter_map(|note| {
        Some((objects.service(objects.task(note.fact.task)?.service?)?.name.as_str(), note))
    })
}

/// True if a task starts without its data, cannot read it, or opens it beside another task that does not expect that.
#[must_use]
pub fn is_harm(note: &DataNote) -> bool {
    let event = &note.fact.event;
    event.left().is_some()
        || matches!(event, DataEvent::Unreadable { .. })
        || matches!(event, DataEvent::SecondWriter { outcome, .. } if *outcome != Some(SecondWriter::Shares))
}
