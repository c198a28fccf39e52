//! A volume exists, and keeps the options with which it was created.
use sim_core::DataNote;
use sim_core::model::DataEvent;

use crate::findings::data::first_harm;
use crate::findings::{Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "volume-options-ignored",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: "`driver_opts` have changed, but the volume exists and keeps its old ones",
    find: |evidence| evidence.each_service(|_, service, seen| first_harm(&KIND, service, seen, harm)),
};

fn harm(note: &DataNote) -> Option<&'static str> {
    matches!(note.fact.event, DataEvent::OptionsIgnored { .. })
        .then_some("does not get the new options of its volume")
}
