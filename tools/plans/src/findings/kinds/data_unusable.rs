//! A new task cannot open its data.
use sim_core::DataNote;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

use crate::findings::data::first_harm;
use crate::findings::{Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "data-unusable",
    level: Level::Problem,
    topic: Topic::Data,
    meaning: "a new task exits because another one has locked its data, or because its version cannot read it",
    find: |evidence| evidence.each_service(|_, service, seen| first_harm(&KIND, service, seen, harm)),
};

pub(super) fn harm(note: &DataNote) -> Option<&'static str> {
    if matches!(note.fact.event, DataEvent::Unreadable { .. }) {
        return Some("cannot read the data of its earlier version");
    }
    let is_locked =
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Fails), .. });
    is_locked.then_some("finds its data locked by another task")
}
