//! Two tasks write at once to data that does not allow for that.
use sim_core::DataNote;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

use crate::findings::data::first_harm;
use crate::findings::{Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "data-damaged",
    level: Level::Problem,
    topic: Topic::Data,
    meaning: &[
        "two tasks write at once to data that [does not allow for that](reference/volumes.md#3-what-an-image-says-about-its-data)",
    ],
    find: |evidence| {
        evidence.each_service(|_, service, seen| {
            Some(first_harm(&KIND, service, seen, harm)?.at_keys(&["deploy"]))
        })
    },
};

pub(super) fn harm(note: &DataNote) -> Option<&'static str> {
    let damages =
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Damages), .. });
    damages.then_some("damages its data with two tasks that write at once")
}
