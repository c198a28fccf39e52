//! Two tasks write at once to data that does not allow for that.
use from_stack::specs::replicas;
use sim_core::DataNote;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

use crate::findings::data::first_harm;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Proof, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "data-damaged",
    level: Level::Problem,
    topic: Topic::Data,
    meaning: &[
        "two tasks write at once to data that [does not allow for that](../swarm/volumes.md#3-what-an-image-says-about-its-data)",
        "A warning for a cache",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let finding = first_harm(&KIND, service.plan, &service.outcomes, describe_harm, Proof::DataDamaged)?
        .at_keys(&["deploy"]);
    let lost_lock = service
        .outcomes
        .iter()
        .flat_map(|run| &run.data)
        .find(|(note, _)| note.fact.event == DataEvent::LockFileLost);
    let level = if service.is_cache() { Level::Warning } else { KIND.level };
    let may_replace_other = service.before.is_none()
        && deployed::earlier_services(service.prepared).next().is_some()
        && replicas(service.after) == Some(1);
    let stop_first =
        "If it takes the place of another service, scale that one to 0 and let it stop before you deploy.";
    Some(
        finding
            .because(may_replace_other.then_some(stop_first))
            .because(lost_lock.map(|(_, sentence)| format!("{sentence}.")))
            .at_level(level)
            .assumed_if(service.is_crowding_assumed()),
    )
}

/// The predicate of the finding, if `note` shows that a second writer has damaged data.
pub(super) fn describe_harm(note: &DataNote) -> Option<&'static str> {
    let damages =
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Damages), .. });
    damages.then_some("damages its data with two tasks that write at once")
}
