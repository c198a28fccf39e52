//! Where the data of services is at the end of a run, if they do not have all of it.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::setup::SecondWriter;
use sim_core::model::{DataCertainty, DataCopy, DataEvent, DataState, Storage};
use sim_core::{DataNote, Recording, ReplicaData};

use crate::locale::Locale;
use crate::say;
use crate::text::on_one_line;

/// Maximum number of replicas of a service, and of copies of a replica, that are named.
const NAMED_MAX: usize = 3;
/// The length of an id as docker shortens it.
const SHORT_ID: usize = 12;

/// A service that ends a run without all of its data.
pub(crate) struct DataTrouble<'a> {
    pub(crate) service: &'a str,
    /// The worst state among its replicas.
    state: DataState,
    replicas: Vec<ReplicaData<'a>>,
}

/// The services that exist at the end of a run and lack data, by name.
pub(crate) fn troubles(recording: &Recording) -> Vec<DataTrouble<'_>> {
    let objects = &recording.census;
    // An anonymous volume ends with a replica that is no longer wanted.
    let is_given_up = |replica: &ReplicaData<'_>| {
        replica.state == DataState::Destroyed && objects.task(replica.task).is_none_or(|task| task.removed)
    };
    let mut by_service = BTreeMap::<&str, Vec<ReplicaData<'_>>>::new();
    for replica in recording.volumes().replicas() {
        if replica.state != DataState::Kept
            && replica.certainty > DataCertainty::Possible
            && !is_given_up(&replica)
        {
            by_service.entry(replica.service).or_default().push(replica);
        }
    }
    let present = objects.services().filter(|(_, service)| !service.removed);
    let present: BTreeSet<&str> = present.map(|(_, service)| service.name.as_str()).collect();
    by_service.retain(|service, _| present.contains(service));
    let mut troubles = Vec::new();
    for (service, replicas) in by_service {
        let state = replicas.iter().map(|replica| replica.state).max().unwrap_or(DataState::Kept);
        troubles.push(DataTrouble { service, state, replicas });
    }
    troubles
}

impl DataTrouble<'_> {
    /// `db is without its earlier data`, or `Service db ...` as a sentence of its own.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    pub(crate) fn verdict(&self, is_sentence: bool, locale: Locale) -> String {
        let key = match self.state {
            DataState::Damaged => "data-damaged",
            DataState::Destroyed => "data-destroyed",
            _ => "data-missing",
        };
        let verdict = say!(locale, key, service = self.service);
        if is_sentence { say!(locale, "summary-data", verdict) } else { verdict }
    }

    /// The time from which the verdict is true.
    pub(crate) fn since(&self, recording: &Recording) -> SimTime {
        self.beginning(recording).map_or(recording.ended, |note| note.time)
    }

    /// What has happened to the data at that time.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    pub(crate) fn beginning<'r>(&self, recording: &'r Recording) -> Option<&'r DataNote> {
        let objects = &recording.census;
        let is_cause = |note: &&DataNote| {
            let service = objects.task(note.fact.task).and_then(|task| objects.service(task.service?));
            let event = &note.fact.event;
            service.is_some_and(|service| service.name == self.service)
                && match self.state {
                    DataState::Damaged => {
                        matches!(event, DataEvent::SecondWriter { outcome: Some(SecondWriter::Damages), .. })
                    }
                    DataState::Destroyed => is_destruction(note),
                    _ => event.left().is_some(),
                }
        };
        let notes = recording.volumes().notes();
        let first = notes.iter().position(|note| is_cause(&note))?;
        // A task that starts without a copy only shows its loss.
        let missed = notes[first].fact.event.left().map(|left| &left.copy);
        let is_loss = |note: &&DataNote| is_destruction(note) && Some(&note.fact.copy) == missed;
        notes[..first].iter().rfind(is_loss).or(notes.get(first))
    }

    /// Its state, unless a task has started anew after its data was destroyed.
    pub(crate) fn fate(&self, recording: &Recording) -> DataState {
        let was_destroyed = self.beginning(recording).is_some_and(is_destruction);
        if was_destroyed { self.state.max(DataState::Destroyed) } else { self.state }
    }

    /// Where the data of each replica is.
    pub(crate) fn whereabouts(&self, objects: &ObjectIndex, locale: Locale) -> Vec<String> {
        let mut lines: Vec<String> =
            self.replicas.iter().take(NAMED_MAX).map(|data| whereabouts(data, objects, locale)).collect();
        if self.replicas.len() > NAMED_MAX {
            lines.push(say!(
                locale,
                "data-more-sets",
                service = self.service,
                count = self.replicas.len() - NAMED_MAX
            ));
        }
        lines
    }
}

/// What has become of the data of the services that lack some at the end of a run, by their names.
#[must_use]
pub fn fates_of_data(recording: &Recording) -> BTreeMap<String, DataState> {
    troubles(recording).iter().map(|trouble| (trouble.service.to_owned(), trouble.fate(recording))).collect()
}

fn is_destruction(note: &DataNote) -> bool {
    matches!(note.fact.event, DataEvent::DiskLost | DataEvent::Removed)
}

/// The verdicts on all services in one clause. `None` if all have their data.
pub(crate) fn verdicts(troubles: &[DataTrouble<'_>], locale: Locale) -> Option<String> {
    match troubles.len() {
        0 => None,
        count if count > NAMED_MAX => Some(say!(locale, "data-many", count)),
        _ => Some(
            locale
                .conjoin(&troubles.iter().map(|trouble| trouble.verdict(false, locale)).collect::<Vec<_>>()),
        ),
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
fn whereabouts(data: &ReplicaData<'_>, objects: &ObjectIndex, locale: Locale) -> String {
    let (task, copy) = (objects.task_name(data.task), located(data.copy, objects, locale));
    let left: Vec<String> =
        data.left.iter().take(NAMED_MAX).map(|left| located(left, objects, locale)).collect();
    let more = data.left.len().saturating_sub(NAMED_MAX) as u64;
    let rest = (!left.is_empty()).then(|| locale.conjoin_with_more(&left, more));
    let sentence = match data.state {
        DataState::Damaged => say!(locale, "data-copy-damaged", task, copy),
        DataState::Destroyed if left.is_empty() => {
            say!(locale, "data-copy-gone", task, copy)
        }
        DataState::Destroyed => {
            say!(locale, "data-only-older-copy", task, copy, rest)
        }
        DataState::Older => {
            say!(locale, "data-back-on-older", task, copy, rest)
        }
        _ => say!(locale, "data-other-copy", task, copy, rest),
    };
    on_one_line(&sentence).to_string()
}

/// A copy without its host: `the volume data`.
#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
pub(crate) fn copy_name(copy: &DataCopy, locale: Locale) -> String {
    let DataCopy { source, folder, .. } = copy;
    let id = source.get(..SHORT_ID).unwrap_or(source);
    let whole = match copy.storage {
        Storage::AnonymousVolume => say!(locale, "data-anonymous-volume", id),
        Storage::Container => return say!(locale, "data-container", id),
        Storage::HostPath => say!(locale, "data-folder", source = **source),
        Storage::NetworkShare => say!(locale, "data-share", source = **source),
        Storage::SharedFolder => say!(locale, "data-shared-folder", source = **source),
        _ => say!(locale, "mount-volume", source = **source),
    };
    if folder.is_empty() { whole } else { say!(locale, "data-subfolder", folder = **folder, whole) }
}

/// A copy with its host, if it has one: `the volume data on w1`.
pub(crate) fn located(copy: &DataCopy, objects: &ObjectIndex, locale: Locale) -> String {
    let name = copy_name(copy, locale);
    copy.host
        .map(|host| say!(locale, "name-on-node", names = name, node = objects.names().host(host)))
        .unwrap_or(name)
}
