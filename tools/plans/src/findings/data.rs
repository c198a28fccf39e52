//! What the runs have shown about the data of a service.
use sim_core::DataNote;
use sim_core::model::DataCertainty;

use super::{Kind, ReportedFinding, how_often};
use crate::plan::ServicePlan;
use crate::trial::ServiceOutcome;

/// What the new tasks have found in their volumes, in all runs.
fn notes<'a>(seen: &'a [&'a ServiceOutcome]) -> impl Iterator<Item = &'a DataNote> {
    seen.iter().flat_map(|run| &run.data).map(|(note, _)| note).filter(|note| is_about_data(note))
}

fn is_about_data(note: &DataNote) -> bool {
    note.certainty != DataCertainty::Possible
}

/// True if a run has shown this harm.
pub(super) fn has_shown(seen: &[&ServiceOutcome], harm: fn(&DataNote) -> Option<&'static str>) -> bool {
    notes(seen).any(|note| harm(note).is_some())
}

/// A finding for a harm that a run has shown. The first such run gives the details. `harm` says what the service does.
pub(super) fn first_harm(
    kind: &'static Kind,
    service: &ServicePlan,
    seen: &[&ServiceOutcome],
    harm: fn(&DataNote) -> Option<&'static str>,
) -> Option<ReportedFinding> {
    let first_of = |run: &&ServiceOutcome| {
        let mut notes = run.data.iter().filter(|(note, _)| is_about_data(note));
        notes.find_map(|(note, sentence)| Some((harm(note)?, sentence.clone())))
    };
    let shown: Vec<(&str, String)> = seen.iter().filter_map(first_of).collect();
    let (predicate, sentence) = shown.first()?;
    let (name, often) = (&service.name, how_often(shown.len(), seen.len()));
    let mut finding = kind.finding(Some(name), format!("{name} {predicate}{often}."));
    finding.reasons.push(format!("{sentence}."));
    Some(finding)
}
