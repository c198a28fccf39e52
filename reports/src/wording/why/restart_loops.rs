//! Explains replicas whose tasks keep ending at the end of the run.

use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use sim_core::model::{ContainerEvent, Fact, FactRecord, RestartPolicy, Service, Subject, TaskId};
use sim_core::record::restart_loops::{RestartLoop, tasks_by_replica};

use crate::analysis::task_ends::{TaskError, kind_of_end, task_failures};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::describe;

/// A sentence about the replicas of a service that are in a restart loop, or about that of one task. Crash loops come first.
pub(super) fn restart_loops(
    service: &Service,
    only_task: Option<TaskId>,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    // The tasks of a job are meant to complete.
    let completions = || {
        of_kind(RestartLoop::Completion, service, only_task, recording, locale)
            .filter(|_| !service.spec.mode.is_job())
    };
    of_kind(RestartLoop::Crash, service, only_task, recording, locale).or_else(completions)
}

/// A sentence about the replicas that are in a loop of one kind: how often they have ended, why, and what the restart
/// policy does. None if there are none.
fn of_kind(
    kind: RestartLoop,
    service: &Service,
    only_task: Option<TaskId>,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let objects = &recording.census;
    let mut loops = SortedMap::new();
    for tasks in tasks_by_replica(service.id, objects) {
        if let Some((loop_kind, first)) =
            RestartLoop::ongoing(&tasks, &recording.facts, objects, recording.ended)
            && loop_kind == kind
            && only_task.is_none_or(|task| tasks.contains(&task))
        {
            loops.insert(objects.task_name(tasks[0]), (first, tasks));
        }
    }
    let first = loops.values().map(|(first, _)| *first).min_by_key(|end| end.id)?;
    // A task that ends in another way interrupts the series of its replica. The failures before it count too.
    let ends_in_loops = loops
        .values()
        .flat_map(|(_, tasks)| tasks)
        .filter_map(|task| recording.fact(objects.task(*task)?.ended?));
    let failures: Vec<&FactRecord> =
        ends_in_loops.filter(|end| end.id >= first.id && kind_of_end(&end.fact) == Some(kind)).collect();
    let last = *failures.iter().max_by_key(|end| end.id)?;
    let replicas = locale.enumerate(loops.into_keys());
    let policy = service.spec.task.restart.unwrap_or_default();
    let limit = attempt_limit(policy, locale);
    let since = locale.time(first.time);
    let delay = policy.delay.unwrap_or(DEFAULT_RESTART_DELAY).to_string();
    if kind == RestartLoop::Completion {
        let names = replicas.text;
        let count = replicas.distinct;
        let ended = failures.len();
        let unhealthy = became_unhealthy(last.fact.subject(), recording);
        return Some(say!(locale, "why-restart-loop", names, count, ended, since, unhealthy, delay, limit));
    }
    let detail = describe(last, recording, locale).detail;
    let is_uniform = failures.iter().all(|end| TaskError::of(&end.fact) == TaskError::of(&last.fact));
    let detail = if is_uniform { detail } else { say!(locale, "why-last-error", detail) };
    let total = match task_failures(service.id, recording).count() {
        total if total == failures.len() => String::new(),
        total => {
            format!("; {}", say!(locale, "why-failures-in-all", total, name = service.spec.annotations.name))
        }
    };
    Some(say!(
        locale,
        "why-crash-loop",
        names = replicas.text,
        count = replicas.distinct,
        failed = failures.len(),
        since,
        detail,
        delay,
        limit,
        total
    ))
}

/// A clause that says after how many attempts a restart policy gives up, if ever.
fn attempt_limit(policy: RestartPolicy, locale: Locale) -> String {
    if policy.max_attempts == 0 {
        return say!(locale, "why-no-attempt-limit");
    }
    let window = policy.window.filter(|window| !window.is_zero()).map(|window| window.to_string());
    say!(locale, "why-attempt-limit", attempts = policy.max_attempts, window)
}

fn became_unhealthy(task: Subject, recording: &Recording) -> bool {
    recording.facts.iter().rev().any(|record| {
        matches!(record.fact, Fact::Container { event: ContainerEvent::Unhealthy, .. })
            && record.fact.subject() == task
    })
}
