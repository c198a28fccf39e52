//! A new task cannot open its data.
use from_stack::trial::End;
use sim_core::DataNote;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

use crate::findings::data::{first_harm, has_shown};
use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::Place;
use crate::findings::versions::{is_same_repository, printable_image};
use crate::findings::{Finding, Kind, Level, Proof, Topic, Witness};

pub(crate) const KIND: Kind = Kind {
    code: "data-unusable",
    level: Level::Problem,
    topic: Topic::Data,
    meaning: &[
        "a new task exits because another one has locked its data, or because its version cannot read it",
    ],
    find: |evidence| deployed::each(evidence, find),
};

pub(super) fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let mut finding = match service.images().zip(unreadable_place(service)) {
        Some(((old, new), place)) => {
            version_finding(service, &printable_image(old), &printable_image(new), &place)
        }
        None => first_harm(&KIND, service.plan, &service.outcomes, describe_harm, Proof::Ending)?
            .at_keys(&["deploy"])
            .assumed_if(service.is_crowding_assumed()),
    };
    let harmed_run = service.outcomes.iter().find(|run| has_shown(&[run], describe_harm));
    finding.witness = harmed_run.map(|run| Witness::of(run, Proof::Ending));
    if service.outcomes.iter().all(|run| run.end == End::Paused) {
        finding.text.push_str(" The update pauses.");
    } else if service.outcomes.iter().all(|run| run.end == End::RolledBack) {
        finding.text.push_str(" The update is rolled back.");
    }
    Some(finding)
}

/// Reports that the image `new` cannot read what the image `old` has written to `place`. It is only a warning if the
/// data may have been converted, or never written.
fn version_finding(service: &DeployedService<'_>, old: &str, new: &str, place: &Place) -> Finding {
    let name = service.name;
    let finding = if service.is_resumed() {
        let text =
            format!("{name} cannot read the data of its earlier version, unless you have converted that.");
        let reason = format!("{new} exits on files that {old} has written to {place}.");
        service.finding(&KIND, text, &[&reason]).at_level(Level::Warning)
    } else if has_never_worked(service) {
        let text = format!("{name} cannot read its data if {old} has ever worked on that.");
        let reason = format!(
            "The dump shows no such task. {new} would exit on files that {old} has written to {place}."
        );
        service.finding(&KIND, text, &[&reason]).at_level(Level::Warning)
    } else {
        let text = format!("{name} cannot read the data of its earlier version.");
        let reason = format!("{new} exits on the files that {old} has written to {place}.");
        let remedy = "Export the data with the old version, and import it into an empty volume.";
        service.finding(&KIND, text, &[&reason, remedy])
    };
    finding.at_keys(&["image"]).about("version")
}

/// True for a downgrade from an image with which no task of the dump has worked. That image may have refused the
/// data, which then still has the format of the older version.
fn has_never_worked(service: &DeployedService<'_>) -> bool {
    let history = service.prepared.data_nodes.get(&service.after.annotations.name);
    history.is_some_and(|history| !history.has_writers())
        && service.prepared.was.is_none()
        && service.is_downgraded()
}

/// The place whose data the new version gets and cannot read. A run only shows that if the task stays on its node.
fn unreadable_place(service: &DeployedService<'_>) -> Option<Place> {
    let before = service.before?;
    let (old, new) = service.images().filter(|(old, new)| is_same_repository(old, new))?;
    let written = service.data_behaviour(before)?.version_of(old)?;
    let data_behaviour = service.data_behaviour(service.after)?;
    let run = service.outcomes[0];
    let is_left_behind = |place: &Place| !run.nodes_before.is_subset(&run.allowed) && place.is_local();
    if !service.may_have_data() || data_behaviour.reads.allows(data_behaviour.version_of(new)?, written) {
        return None;
    }
    let places = |spec| service.data_paths(spec).into_iter().filter_map(|path| Some(path.data_mount?.place));
    places(service.after).find(|place| !is_left_behind(place) && places(before).any(|old| old == *place))
}

/// The predicate of the finding, if `note` shows that a task has found its data unreadable or locked.
pub(super) fn describe_harm(note: &DataNote) -> Option<&'static str> {
    if matches!(note.fact.event, DataEvent::Unreadable { .. }) {
        return Some("cannot read the data of its earlier version");
    }
    let is_locked =
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Fails), .. });
    is_locked.then_some("finds its data locked by another task")
}
