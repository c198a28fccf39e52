//! What the last update of a service did about tasks that failed, and why it did no more.
use sim_core::model::spec::DEFAULT_MONITOR;
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, FailureAction, ServiceId, Subject, TaskId, TaskState, UpdateConfig,
    UpdateState,
};
use sim_core::record::Existence;
use sim_core::{Recording, UpdatePhase, UpdateWaits};

use super::history::task_failures;
use super::reasons::clause;
use crate::blame::misleads;
use crate::causes::is_fault_cause;
use crate::locale::Locale;
use crate::story::Narrator;
use crate::updates::origin;
use crate::{Run, say};

/// The first task of an update that ended by itself.
struct FailedTask<'a> {
    task: TaskId,
    /// Its terminal state.
    end: &'a FactRecord,
    /// What went wrong: it became unhealthy, or else its end.
    symptom: &'a FactRecord,
    /// The fact with which it became Running.
    running: Option<&'a FactRecord>,
}

/// What the last update of a service did when one of its new tasks failed. With `asked`, only if that was a task of the
/// same slot.
pub(super) fn failure_action(
    service: ServiceId,
    asked: Option<TaskId>,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let locale = narrator.locale;
    let recording = run.recording;
    let objects = &run.recording.census;
    // The outer option is None for other facts, the inner one if the status was cleared.
    let status = |record: &FactRecord| {
        let Fact::ServiceUpdateStatus { service: updated, to, .. } = record.fact else { return None };
        (updated == service).then_some(to)
    };
    let start =
        recording.facts.iter().rposition(|record| status(record) == Some(Some(UpdateState::Updating)))?;
    let facts = &recording.facts[start..];
    let end = facts[1..].iter().find_map(|record| Some((record, status(record)?)));
    let failed = first_failure(service, facts, end.map(|(end, _)| end), recording)?;
    if asked.is_some_and(|asked| objects.task_name(asked) != objects.task_name(failed.task)) {
        return None;
    }
    // A user has rolled the paused update back.
    let was_paused = end.is_some_and(|(_, to)| to == Some(UpdateState::Paused));
    if asked.is_none() && was_paused && objects.service(service)?.update != Some(UpdateState::Paused) {
        return None;
    }
    let name = objects.service_name(service);
    let Existence::Present(spec) = recording.specs.at(&name, facts[0].time) else { return None };
    let config = spec.update.unwrap_or_default();
    let mut completed_earlier = None;
    if let Some((end, state)) = end {
        let is_completed = state == Some(UpdateState::Completed);
        if end.id > failed.end.id && !is_completed {
            return reaction(&name, end, state?, &failed, narrator);
        }
        completed_earlier = (is_completed && end.id < failed.end.id).then_some(end);
    }
    let failure = clause(failed.symptom, narrator);
    let successor = new_leadership(&failed, facts, completed_earlier)
        .filter(|_| config.failure_action != FailureAction::Continue);
    let excuse = match successor {
        Some(leadership) => say!(locale, "why-leader-changed", at = locale.time(leadership.time)),
        None => tolerance(&failed, config, completed_earlier, locale)?,
    };
    let rollback = config.failure_action == FailureAction::Rollback;
    Some(say!(locale, "why-update-went-on", name, rollback, failure, excuse))
}

/// Says that the update of the service `name` was paused or rolled back at the fact `end`, and which task's end has
/// triggered that. None if no task has, as when a user rolls it back.
fn reaction(
    name: &str,
    end: &FactRecord,
    state: UpdateState,
    first_failed: &FailedTask<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let locale = narrator.locale;
    // An update can tolerate the first failures.
    let task_end = narrator.recording.causes(end.id).find(|cause| is_task_end(cause))?;
    let symptom = if task_end.id == first_failed.end.id { first_failed.symptom } else { task_end };
    let trigger = clause(symptom, narrator);
    let at = locale.time(end.time);
    match state {
        UpdateState::Paused => Some(say!(locale, "why-update-was-paused", name, at, trigger)),
        UpdateState::RollbackStarted => Some(say!(locale, "why-update-rolled-back", name, at, trigger)),
        UpdateState::Updating
        | UpdateState::Completed
        | UpdateState::RollbackPaused
        | UpdateState::RollbackCompleted => None,
    }
}

/// Why an update in progress has counted fewer failures than its service has had since it began, if it has.
pub(super) fn uncounted_failures(
    waits: &UpdateWaits,
    config: UpdateConfig,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let start = recording.facts.iter().rfind(|record| {
        let Fact::ServiceUpdateStatus { service, to, .. } = record.fact else { return false };
        service == waits.service && matches!(to, Some(UpdateState::Updating | UpdateState::RollbackStarted))
    })?;
    let failed = task_failures(waits.service, recording).filter(|end| end.id > start.id).count() as u64;
    let rule = if config.failure_action == FailureAction::Continue {
        say!(locale, "why-counts-none")
    } else if waits.phase == UpdatePhase::Draining {
        say!(locale, "why-counts-later")
    } else {
        say!(locale, "why-counts-own")
    };
    (failed > waits.failures).then(|| say!(locale, "why-uncounted", failed, rule))
}

fn is_task_end(record: &FactRecord) -> bool {
    matches!(
        record.fact,
        Fact::TaskState { to: TaskState::Complete | TaskState::Failed | TaskState::Rejected, .. }
    )
}

/// The leadership that began after a task was created, and before the task failed or its update completed.
fn new_leadership<'a>(
    failed: &FailedTask<'_>,
    facts: &'a [FactRecord],
    completed: Option<&FactRecord>,
) -> Option<&'a FactRecord> {
    let end = completed.unwrap_or(failed.end).id;
    let since_creation =
        facts.iter().skip_while(|record| record.fact.subject() != Subject::Task(failed.task));
    since_creation
        .take_while(|record| record.id < end)
        .find(|record| matches!(record.fact, Fact::Leadership { active: true, .. }))
}

/// Why an update did not react to a failure. `completed` is its end, if that came first.
fn tolerance(
    failed: &FailedTask<'_>,
    config: UpdateConfig,
    completed: Option<&FactRecord>,
    locale: Locale,
) -> Option<String> {
    if config.failure_action == FailureAction::Continue {
        return Some(say!(locale, "why-action-continue"));
    }
    let monitor = config.monitor.unwrap_or(DEFAULT_MONITOR);
    let age = failed.running.map(|running| failed.end.time.since(running.time));
    // A long delay between slots extends the monitoring period.
    let age_after_monitoring =
        age.filter(|age| *age > monitor && (config.delay < monitor || completed.is_some()));
    let completion = completed.map(|end| say!(locale, "why-had-completed", at = locale.time(end.time)));
    if let Some(age) = age_after_monitoring {
        return Some(say!(
            locale,
            "why-monitor-over",
            age = locale.span(age.as_nanos()),
            monitor = monitor.to_string(),
            completion
        ));
    }
    let percent = f64::from(config.max_failure_ratio_ppb / 100_000) / 100.0;
    completion.or_else(|| {
        (config.max_failure_ratio_ppb > 0)
            .then(|| say!(locale, "why-tolerates", percent = percent.to_string()))
    })
}

/// The first task that was created during an update and ended by itself. `facts` begin with the update.
fn first_failure<'a>(
    service: ServiceId,
    facts: &'a [FactRecord],
    end_of_update: Option<&FactRecord>,
    recording: &'a Recording,
) -> Option<FailedTask<'a>> {
    let during = facts.iter().take_while(|record| end_of_update.is_none_or(|end| record.id < end.id));
    let ends = during.filter_map(|record| {
        let Fact::TaskCreated { task, service: owner, .. } = record.fact else { return None };
        let end = recording.fact(recording.census.task(task).filter(|_| owner == Some(service))?.ended?)?;
        // A fault that strikes after the update has nothing to do with it.
        let is_later = end_of_update.is_some_and(|update| update.id < end.id);
        let is_unrelated = is_later && is_caused_by_fault(end, recording);
        (is_task_end(end) && !is_unrelated).then_some((task, end))
    });
    let (task, end) = ends.min_by_key(|(_, end)| end.id)?;
    let facts_of_task = || {
        facts
            .iter()
            .take_while(|record| record.id < end.id)
            .filter(|record| record.fact.subject() == Subject::Task(task))
    };
    let unhealthy = facts_of_task()
        .find(|record| matches!(record.fact, Fact::Container { event: ContainerEvent::Unhealthy, .. }));
    let running =
        facts_of_task().find(|record| matches!(record.fact, Fact::TaskState { to: TaskState::Running, .. }));
    let was_stopped = facts_of_task()
        .any(|record| matches!(record.fact, Fact::TaskDesired { to, .. } if to > TaskState::Complete));
    (!was_stopped).then_some(FailedTask { task, end, symptom: unhealthy.unwrap_or(end), running })
}

/// True if a fault has ended a task, and has not merely led to its start.
fn is_caused_by_fault(end: &FactRecord, recording: &Recording) -> bool {
    origin(recording, end.id)
        .is_some_and(|origin| is_fault_cause(&origin.fact) && !misleads(end, origin.id, recording))
}
