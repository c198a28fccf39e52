//! Judges the notes of a run about the data of a service.
use reports::analysis::mounts::MountUse;
use sim_core::DataNote;
use sim_core::model::setup::SecondWriter;
use sim_core::model::{DataCertainty, DataEvent, Storage};

use super::harm::{Cause, Harm};
use super::model::{Model, Service};
use super::sharing;
use super::trial::Outcome;

/// Harm to the data of a service, with the note of the run that shows it.
pub(super) struct DataHarm<'a> {
    pub(super) harm: Harm,
    pub(super) cause: Cause,
    pub(super) note: &'a DataNote,
}

/// The worst that has happened to the data of a service.
pub(super) fn data_harm<'a>(
    model: &Model,
    name: &str,
    service: &Service,
    outcome: &'a Outcome,
) -> Option<DataHarm<'a>> {
    let harms =
        outcome.impacts.get(name)?.data.iter().filter_map(|note| judge_data_note(model, service, note));
    harms.max_by_key(|data| (data.harm, data.note.certainty, std::cmp::Reverse(data.cause)))
}

/// All volumes and paths of a service that have come to the same harm as `worst`, for the same cause. That of `worst` is first.
pub(super) fn harmed_places(
    model: &Model,
    name: &str,
    outcome: &Outcome,
    worst: &DataHarm<'_>,
) -> Vec<String> {
    let mut places = vec![worst.note.fact.copy.source.to_string()];
    for note in outcome.impacts.get(name).into_iter().flat_map(|impact| &impact.data) {
        let harm = judge_data_note(model, &model.services[name], note);
        let place = note.fact.copy.source.to_string();
        if harm.is_some_and(|data| (data.harm, data.cause) == (worst.harm, worst.cause))
            && !places.contains(&place)
        {
            places.push(place);
        }
    }
    places
}

/// The harm that one note about the data of a service shows. None if the note is harmless.
fn judge_data_note<'a>(model: &Model, service: &Service, note: &'a DataNote) -> Option<DataHarm<'a>> {
    let opened = &note.fact.copy;
    let mut mounts = service.spec.task.container.mounts.iter().filter(|mount| mount.source == *opened.source);
    if !service.has_data || note.certainty != DataCertainty::Declared && mounts.any(MountUse::is_expendable) {
        return None;
    }
    if let DataEvent::SecondWriter { outcome, .. } = &note.fact.event {
        let harm = match outcome {
            Some(SecondWriter::Damages) => Harm::DataDamaged,
            Some(_) => return None,
            None => Harm::TwoWriters,
        };
        let cause = second_writer_cause(model, service, harm, &opened.source)?;
        return Some(DataHarm { harm, cause, note });
    }
    let left_behind = &note.fact.event.left()?.copy;
    let cause = match left_behind.storage {
        Storage::AnonymousVolume | Storage::Container => Cause::InContainer,
        _ if left_behind.folder != opened.folder || left_behind.host == opened.host => {
            Cause::FolderPerHostname
        }
        Storage::HostPath => Cause::HostPath,
        Storage::NamedVolume | Storage::NetworkShare | Storage::SharedFolder | Storage::Plugin | _ => {
            Cause::LocalVolume
        }
    };
    Some(DataHarm { harm: Harm::DataLost, cause, note })
}

/// Why two tasks of a service write to the volume or path `source` at once. None if that is not worth reporting.
fn second_writer_cause(model: &Model, service: &Service, harm: Harm, source: &str) -> Option<Cause> {
    let has_one_task_per_host = service.hosts.windows(2).all(|pair| pair[0] != pair[1]);
    let is_update = service.starts_first() && has_one_task_per_host;
    let is_shared = sharing::is_shared_by_replicas(&model.setup, service, source);
    // An update adds nothing where several tasks write all the time.
    if is_update
        && harm == Harm::TwoWriters
        && (is_shared || sharing::has_other_writer(model, service, source))
    {
        return None;
    }
    Some(if is_update && !is_shared {
        Cause::StartFirst
    } else if service.hosts.len() > 1 {
        Cause::SharedByReplicas
    } else {
        Cause::OtherWriter
    })
}
