//! The run that shows a finding, and what to look at in it.
use from_stack::specs::check_never_passes;
use from_stack::trial::{End, Runs, ServiceOutcome, full_name};
use sim_core::model::setup::SecondWriter;
use sim_core::model::{DataEvent, Setup, TrafficId};
use sim_core::record::restart_loops::RestartLoop;

use super::{Finding, kinds};

/// A run in which a finding comes true, and what shows it there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Witness {
    pub(crate) seed: u64,
    pub(crate) proof: Proof,
}

/// What happens to the service of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Proof {
    /// This many requests of a source fail.
    Requests(TrafficId, u64),
    /// For a while, none of its tasks runs.
    NoTask,
    /// Its update or its tasks end badly.
    Ending,
    DataLost,
    DataDamaged,
    TwoWriters,
}

impl Witness {
    pub(crate) fn of(run: &ServiceOutcome, proof: Proof) -> Self {
        Witness { seed: run.seed, proof }
    }
}

impl Proof {
    /// The proof of downtime in `run`: the failed requests on the worst way or, without requests, the lack of a task.
    pub(crate) fn of_users(run: &ServiceOutcome) -> Self {
        run.worst_way().map_or(Proof::NoTask, |way| Proof::Requests(way.traffic, way.loss.lost))
    }
}

/// Gives a finding that follows from the files the first run in which it comes true, if there is one.
pub(super) fn attach_if_missing(finding: &mut Finding, runs: &Runs<'_>) {
    let Some(name) = finding.service.as_ref().filter(|_| finding.witness.is_none()) else { return };
    let witness_in =
        |run: &ServiceOutcome| Some(Witness::of(run, proof_in(run, finding.code, &runs.prepared.setup)?));
    finding.witness = runs.of(&full_name(runs, name)).find_map(witness_in);
}

/// What confirms a finding of the kind `code` in `run`. Only kinds about data and health checks can be confirmed.
fn proof_in(run: &ServiceOutcome, code: &str, setup: &Setup) -> Option<Proof> {
    let is_among = |kinds: &[&super::Kind]| kinds.iter().any(|kind| kind.code == code);
    let has_event =
        |is_match: fn(&DataEvent) -> bool| run.data.iter().any(|(note, _)| is_match(&note.fact.event));
    if is_among(&[
        &kinds::starts_without_data::KIND,
        &kinds::data_not_kept::KIND,
        &kinds::volume_left_behind::KIND,
    ]) {
        // Damage hides the loss from the expectations of a scenario.
        let is_damaged = has_event(|event| {
            matches!(event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Damages), .. })
        });
        (has_event(|event| event.left().is_some()) && !is_damaged).then_some(Proof::DataLost)
    } else if is_among(&[&kinds::two_on_one_volume::KIND]) {
        has_event(|event| matches!(event, DataEvent::SecondWriter { .. })).then_some(Proof::TwoWriters)
    } else if is_among(&[&kinds::placeholder_check::KIND, &kinds::check_fails::KIND]) {
        let is_unhealthy = matches!(
            run.end,
            End::Paused | End::RolledBack | End::Exits(None | Some(RestartLoop::Completion), _)
        );
        let cannot_pass = run.after.as_ref().is_some_and(|spec| check_never_passes(setup, spec));
        (is_unhealthy && cannot_pass).then_some(Proof::Ending)
    } else {
        None
    }
}
