//! What the runs have shown about the data of a service.
use from_stack::specs::starts_first;
use from_stack::trial::{Runs, ServiceOutcome, ServicePlan, full_name};
use sim_core::DataNote;
use sim_core::model::setup::SecondWriter;
use sim_core::model::{DataCertainty, DataEvent};

use super::kinds::{data_damaged, data_unusable, two_on_one_volume};
use super::{Finding, Kind, Proof, Witness, how_often};

/// Describes the harm that a note shows as the predicate of a sentence, such as `damages its data`. `None` for other
/// notes.
type DescribeHarm = fn(&DataNote) -> Option<&'static str>;

/// The notes of all runs about what tasks have found in their volumes.
fn notes<'a>(outcomes: &'a [&'a ServiceOutcome]) -> impl Iterator<Item = &'a DataNote> {
    outcomes.iter().flat_map(|run| &run.data).map(|(note, _)| note).filter(|note| is_about_data(note))
}

/// False for a note about a mount that only possibly holds data.
fn is_about_data(note: &DataNote) -> bool {
    note.certainty != DataCertainty::Possible
}

/// True if `describe_harm` recognizes a data note of any run.
pub(super) fn has_shown(outcomes: &[&ServiceOutcome], describe_harm: DescribeHarm) -> bool {
    notes(outcomes).any(|note| describe_harm(note).is_some())
}

/// True for a finding about several tasks that have the same data open.
pub(crate) fn is_overlap(finding: &Finding, runs: &Runs<'_>) -> bool {
    let is_locked = |note: &DataNote| {
        matches!(note.fact.event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Fails), .. })
    };
    let has_met_lock = |name: &String| {
        runs.of(&full_name(runs, name)).flat_map(|run| &run.data).any(|(note, _)| is_locked(note))
    };
    [two_on_one_volume::KIND.code, data_damaged::KIND.code].contains(&finding.code)
        || finding.code == data_unusable::KIND.code && finding.service.as_ref().is_some_and(has_met_lock)
}

/// True for a finding about tasks that have the same data open, or may have, because of `start-first`.
pub(crate) fn is_overlap_in_update(finding: &Finding, runs: &Runs<'_>) -> bool {
    let name = full_name(runs, finding.service.as_deref().unwrap_or_default());
    let specs = runs.prepared.deploy.services.iter().map(|create| &create.spec);
    let mut service_specs = specs.filter(|spec| spec.annotations.name == name);
    is_overlap(finding, runs)
        && finding.subject != two_on_one_volume::REPLICAS
        && service_specs.any(starts_first)
}

/// A finding for a harm that a run has shown. The first such run gives the details.
pub(super) fn first_harm(
    kind: &'static Kind,
    service: &ServicePlan,
    outcomes: &[&ServiceOutcome],
    describe_harm: DescribeHarm,
    proof: Proof,
) -> Option<Finding> {
    let mut harmed_runs = outcomes.iter().filter_map(|run| {
        let mut notes = run.data.iter().filter(|(note, _)| is_about_data(note));
        notes.find_map(|(note, sentence)| Some((run, describe_harm(note)?, sentence)))
    });
    let (first_run, predicate, sentence) = harmed_runs.next()?;
    let name = &service.name;
    let frequency = how_often(1 + harmed_runs.count(), outcomes.len());
    let mut finding = kind.finding(Some(name), format!("{name} {predicate}{frequency}."));
    finding.reasons.push(format!("{sentence}."));
    finding.witness = Some(Witness::of(first_run, proof));
    Some(finding)
}
