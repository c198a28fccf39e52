//! A new task gets another volume than its predecessor.
use sim_core::DataNote;
use sim_core::model::DataCertainty;

use crate::findings::data::{first_harm, notes};
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::plan::ServicePlan;
use crate::trial::ServiceOutcome;

pub(crate) const KIND: Kind = Kind {
    code: "starts-without-data",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: "a new task gets another volume than its predecessor: a renamed or an anonymous one. A problem if its image declares its data",
    find: |evidence| evidence.each_service(|_, service, seen| find(service, seen)),
};

fn find(service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<ReportedFinding> {
    let mut finding = first_harm(&KIND, service, seen, harm)?;
    if notes(seen).any(|note| harm(note).is_some() && note.certainty == DataCertainty::Declared) {
        finding.level = Level::Problem;
        let accept =
            "If the data is not needed, write `x-swarm-sim: {accept: [starts-without-data]}` in the service.";
        finding.reasons.push(accept.to_owned());
    }
    Some(finding)
}

pub(super) fn harm(note: &DataNote) -> Option<&'static str> {
    // A move to another node is the finding `volume-left-behind`.
    let (own, left) = (&note.fact.copy, &note.fact.event.left()?.copy);
    (left.source != own.source || left.folder != own.folder).then_some("starts without the data that it had")
}
