//! Failed requests in words.
use sim_core::Recording;
use sim_core::model::{FactId, Failure, FailureCause, HostId, RequestsFailed, TaskId};

use crate::say;
use crate::wording::locale::Locale;
use crate::wording::proxy_words::{self, LostAt};

/// The name of a cause in sentences and tables.
pub(crate) fn cause_name(cause: FailureCause, locale: Locale) -> String {
    match cause {
        FailureCause::Refused => say!(locale, "cause-refused"),
        FailureCause::BlackHole => say!(locale, "cause-black-hole"),
        FailureCause::Reset => say!(locale, "cause-reset"),
        FailureCause::Timeout => say!(locale, "cause-timeout"),
        FailureCause::EntryDown => say!(locale, "cause-entry-down"),
        FailureCause::Unresolved => say!(locale, "cause-unresolved"),
    }
}

/// The failure of requests, and the tasks and nodes involved. If it `repeats`, the words hold for each repetition: they
/// have no times.
pub(crate) fn requests_failed(
    (id, failed): (FactId, &RequestsFailed),
    repeats: bool,
    recording: &Recording,
    list: &dyn Fn(&[TaskId]) -> String,
    locale: Locale,
) -> String {
    let objects = &recording.census;
    let host = |host: Option<HostId>| {
        host.map_or_else(|| say!(locale, "failure-some-node"), |host| objects.names().host(host).to_owned())
    };
    let entry = host(failed.entry);
    let task = failed.task.map_or_else(|| say!(locale, "failure-some-task"), |task| list(&[task]));
    let address = failed.address.filter(|address| !address.is_unspecified());
    let addressed = || {
        address.map_or_else(
            || task.clone(),
            |address| say!(locale, "failure-task-at", task, address = address.to_string()),
        )
    };
    let what = match failed.failure {
        Failure::PortClosed => say!(locale, "failure-port-closed", entry),
        Failure::EntryStopped => say!(locale, "failure-entry-stopped", entry),
        Failure::NoBackend => say!(locale, "failure-no-backend", entry),
        Failure::NotListening => say!(locale, "failure-not-listening", task),
        Failure::WrongPort => say!(locale, "failure-wrong-port", task),
        Failure::Gone => say!(locale, "failure-gone", task = addressed(), entry),
        Failure::NoAddress => say!(locale, "failure-no-address", entry),
        Failure::Unreachable => {
            say!(locale, "failure-unreachable", task = addressed(), host = host(failed.host), entry)
        }
        Failure::DatagramLost => say!(locale, "failure-datagram-lost", entry, task),
        Failure::FlowExpired => say!(locale, "failure-flow-expired", entry, task = addressed()),
        Failure::FlowTooOld => {
            say!(locale, "failure-flow-too-old", entry)
        }
        Failure::Unanswered => say!(locale, "failure-unanswered", task),
        Failure::Ended => say!(locale, "failure-ended", task),
        Failure::Expired => say!(locale, "failure-expired", task, entry),
        Failure::Idle => say!(locale, "failure-idle", entry, task),
        Failure::ClientGone => say!(locale, "failure-client-gone", task),
        Failure::TooSlow => say!(locale, "failure-too-slow", task),
        Failure::SlowWay => say!(locale, "failure-slow-way", entry, task),
        Failure::Hangs => say!(locale, "failure-hangs", task),
        Failure::QueueFull => say!(locale, "failure-queue-full", task),
        Failure::EntrySilent => say!(locale, "failure-entry-silent", entry),
        Failure::NoEntry => say!(locale, "failure-no-entry"),
        Failure::NoName => say!(locale, "failure-no-name", entry),
    };
    let what = failed.detail().map_or(what, |detail| {
        crate::wording::failure_details::failure_detail(detail, &entry, &task, locale)
    });
    in_context((id, failed), what, repeats, recording, list, locale)
}

/// Adds the cause, the proxy and the call to the words for `what` has happened to requests.
pub(crate) fn in_context(
    (id, failed): (FactId, &RequestsFailed),
    what: String,
    repeats: bool,
    recording: &Recording,
    list: &dyn Fn(&[TaskId]) -> String,
    locale: Locale,
) -> String {
    let objects = &recording.census;
    let what = match recording.proxy_failure(id) {
        Some(at_proxy) => {
            let task = failed.task.map_or_else(|| say!(locale, "failure-some-task"), |task| list(&[task]));
            let tasks = if repeats { LostAt::Loop(&task) } else { LostAt::Tasks(&task, 1) };
            proxy_words::failure(at_proxy, &what, tasks, objects, locale)
        }
        None => what,
    };
    let cause = cause_name(failed.failure.cause(), locale);
    match failed.via {
        Some(call) => say!(locale, "failure-in-call", cause, call = objects.names().traffic(call), what),
        None => format!("{cause}, {what}"),
    }
}
