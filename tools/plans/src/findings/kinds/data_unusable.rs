//! A new task cannot open its data.
use sim_core::DataNote;
use sim_core::model::DataEvent;
use sim_core::model::setup::SecondWriter;

use crate::findings::data::{first_harm, has_shown};
use crate::findings::deployed::{self, Deployed};
use crate::findings::places::Place;
use crate::findings::versions::{is_same_repository, shown};
use crate::findings::{Kind, Level, Proof, ReportedFinding, Topic, Witness};
use crate::trial::End;

pub(crate) const KIND: Kind = Kind {
    code: "data-unusable",
    level: Level::Problem,
    topic: Topic::Data,
    meaning: &[
        "a new task exits because another one has locked its data, or because its version cannot read it",
    ],
    find: |evidence| deployed::each(evidence, find),
};

pub(super) fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let name = service.name;
    let mut finding = match service.images().zip(unreadable(service)) {
        Some(((old, new), place)) if service.is_resumed() => {
            let text = format!(
                "{name} cannot read the data of its earlier version, unless you have converted that."
            );
            let why = format!("{} exits on files that {} has written to {place}.", shown(new), shown(old));
            service
                .finding(&KIND, text, &[&why])
                .at_keys(&["image"])
                .about("version")
                .at_level(Level::Warning)
        }
        Some(((old, new), place)) if has_never_worked(service) => {
            let text = format!("{name} cannot read its data if {} has ever worked on that.", shown(old));
            let why = format!(
                "The dump shows no such task. {} would exit on files that {} has written to {place}.",
                shown(new),
                shown(old)
            );
            service
                .finding(&KIND, text, &[&why])
                .at_keys(&["image"])
                .about("version")
                .at_level(Level::Warning)
        }
        Some(((old, new), place)) => {
            let text = format!("{name} cannot read the data of its earlier version.");
            let why =
                format!("{} exits on the files that {} has written to {place}.", shown(new), shown(old));
            let remedy = "Export the data with the old version, and import it into an empty volume.";
            service.finding(&KIND, text, &[&why, remedy]).at_keys(&["image"]).about("version")
        }
        None => first_harm(&KIND, service.plan, &service.seen, (harm, Proof::Ending))?
            .at_keys(&["deploy"])
            .assumed_if(service.is_crowding_assumed()),
    };
    let shown = service.seen.iter().find(|run| has_shown(&[run], harm));
    finding.witness = shown.map(|run| Witness::of(run, Proof::Ending));
    if service.seen.iter().all(|run| run.end == End::Paused) {
        finding.text.push_str(" The update pauses.");
    } else if service.seen.iter().all(|run| run.end == End::RolledBack) {
        finding.text.push_str(" The update is rolled back.");
    }
    Some(finding)
}

/// True if a dump has no task that has worked with the old image, which may then have refused the data of the one that comes back.
fn has_never_worked(service: &Deployed<'_>) -> bool {
    let history = service.prepared.data_nodes.get(&service.after.annotations.name);
    history.is_some_and(|own| !own.has_writers()) && service.prepared.was.is_none() && service.is_downgraded()
}

/// The place whose data the new version gets and cannot read. A run only shows that if the task stays on its node.
fn unreadable(service: &Deployed<'_>) -> Option<Place> {
    let (before, (old, new)) =
        (service.before?, service.images().filter(|(old, new)| is_same_repository(old, new))?);
    let (written, behaviour) =
        (service.behaviour(before)?.version_of(old)?, service.behaviour(service.after)?);
    let run = service.seen[0];
    let is_left = |place: &Place| !run.nodes_before.is_subset(&run.allowed) && place.is_local();
    if !service.may_have_data() || behaviour.reads.allows(behaviour.version_of(new)?, written) {
        return None;
    }
    let places = |spec| service.data_paths(spec).into_iter().filter_map(|path| Some(path.kept?.place));
    places(service.after).find(|place| !is_left(place) && places(before).any(|old| old == *place))
}

pub(super) fn harm(note: &DataNote) -> Option<&'static str> {
    if matches!(note.fact.event, DataEvent::Unreadable { .. }) {
        return Some("cannot read the data of its earlier version");
    }
    let is_locked =
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Fails), .. });
    is_locked.then_some("finds its data locked by another task")
}
