//! Why docker has refused a command, beyond what its error says.
use sim_core::Recording;
use sim_core::kernel::SortIndirect;
use sim_core::metrics::ObjectIndex;
use sim_core::model::details::{Action, DockerError, ErrorKind, ErrorReason, ObjectKind};
use sim_core::model::{CommandId, Fact, FactId, FactRecord};

use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;
use crate::wording::words::typed;

/// The most hosts or tasks that are named.
const NAMED_MAX: usize = 3;

/// The commands of a run in order, each with its fact and its line.
pub(crate) fn commands(
    recording: &Recording,
) -> impl DoubleEndedIterator<Item = (CommandId, &FactRecord, &str)> {
    recording.facts.iter().filter_map(|record| {
        let Fact::Command { command, line, .. } = &record.fact else { return None };
        Some((*command, record, &**line))
    })
}

/// What an error means. `command` is the fact of its command.
pub(crate) fn explanation(
    error: &DockerError,
    command: FactId,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    if let Some(ErrorReason::Missing { kind, name }) = &error.reason {
        let object = say!(locale, "why-object", kind = kind.to_string(), name);
        return removal(&object, *kind, |typed| typed == name, Some(command), recording, locale)
            .or_else(|| later_creation(&object, *kind, name, command, recording, locale));
    }
    if let Some(sentence) =
        error.reason.as_ref().and_then(|reason| of_volume(reason, &recording.census, locale))
    {
        return Some(sentence);
    }
    // Managers refuse the update of a secret or config for one reason only.
    let attempt = error.attempt.as_ref().filter(|attempt| attempt.action == Action::Update)?;
    let kind = attempt.kind;
    let name = &attempt.name;
    (matches!(kind, ObjectKind::File(_)) && error.kind == ErrorKind::Invalid)
        .then(|| say!(locale, "why-immutable", kind = kind.to_string(), name))
}

/// A sentence that names the last command that removed an object, before the fact `before` or in the whole run.
/// `object` is its description, such as `the secret key`. `is_meant` is given the name or id that a command has used.
pub(crate) fn removal(
    object: &str,
    kind: ObjectKind,
    is_meant: impl Fn(&str) -> bool,
    before: Option<FactId>,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let (_, record, line) = commands(recording).rfind(|(command, record, _)| {
        let mut changes = recording.command_details(*command).changes.iter();
        before.is_none_or(|before| record.id < before)
            && changes.any(|change| {
                change.action == Action::Remove && change.kind == kind && is_meant(&change.name)
            })
    })?;
    Some(say!(locale, "why-removed-by", object, line = typed(line), at = locale.time(record.time)))
}

/// `the secret key did not exist yet: ...`, if a command that started no earlier than another one created an object.
fn later_creation(
    object: &str,
    kind: ObjectKind,
    name: &str,
    after: FactId,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let since = recording.fact(after)?.time;
    let (_, record, line) = commands(recording).find(|(command, record, _)| {
        let mut changes = recording.command_details(*command).changes.iter();
        record.time >= since
            && changes
                .any(|change| change.action == Action::Create && change.kind == kind && change.name == name)
    })?;
    Some(say!(locale, "why-created-later", object, line = typed(line), at = locale.time(record.time)))
}

/// What an error about a volume means. None for other errors.
#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
fn of_volume(reason: &ErrorReason, objects: &ObjectIndex, locale: Locale) -> Option<String> {
    let sentence = match reason {
        ErrorReason::VolumeMissing { elsewhere, .. } if elsewhere.is_empty() => {
            say!(locale, "why-own-volumes")
        }
        ErrorReason::VolumeMissing { name, elsewhere } => {
            let hosts = first_names(
                elsewhere.iter().map(|host| objects.names().host(*host).to_string()).collect(),
                locale,
            );
            say!(locale, "why-volume-elsewhere", name, hosts)
        }
        ErrorReason::VolumeInUse { name, tasks } => {
            let tasks =
                first_names(tasks.iter().map(|task| objects.task_name(*task).to_string()).collect(), locale);
            say!(locale, "why-volume-in-use", name, tasks)
        }
        _ => return None,
    };
    Some(on_one_line(&sentence).to_string())
}

/// The first few names, each of them once.
fn first_names(mut names: Vec<String>, locale: Locale) -> String {
    names.sort_indirect();
    names.dedup();
    let more = names.split_off(NAMED_MAX.min(names.len())).len();
    locale.conjoin_with_more(&names, more as u64)
}
