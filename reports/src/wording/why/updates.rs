//! What the last update of a service did about tasks that failed, and why it did no more.
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::{Fact, FailureAction, ServiceId, TaskId, UpdateConfig, UpdateState};
use sim_core::{Recording, UpdatePhase, UpdateWaits};

use crate::analysis::task_ends::task_failures;
use crate::wording::locale::Locale;
use crate::wording::obstacles::ObstacleWords;
use crate::wording::story::Narrator;
use crate::{Run, say};

/// The outcome of the last update of a service, if one of its tasks has failed. With `asked`, only if that was a task of the
/// same replica.
pub(super) fn failure(
    service: ServiceId,
    asked: Option<TaskId>,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let (objects, locale) = (&run.recording.census, narrator.locale);
    let update = run.recording.obstacles().updates(service).last()?;
    let failed = update.failure?;
    if asked.is_some_and(|asked| objects.task_name(asked) != objects.task_name(failed.task)) {
        return None;
    }
    let (name, words) = (objects.service_name(service), ObstacleWords::of(run, locale));
    let mut clauses = vec![words.update_outcome(&name, update)];
    if let Some(failure) = failed.failure {
        let sentence = words.clause(&name, failure.obstacle, Some(failure.task));
        clauses.push(say!(
            locale,
            "why-task-of-update",
            name = narrator.tasks.name(failed.task),
            at = locale.time(failed.time),
            sentence
        ));
    }
    clauses.extend(words.update_reaction(update));
    let action = narrator.spec_of(failed.task).map(|spec| spec.update.unwrap_or_default().failure_action);
    if update.outcome == UpdateOutcome::Paused && action == Some(FailureAction::Pause) {
        clauses.push(say!(locale, "why-action-pause"));
    } else if update.outcome == UpdateOutcome::Completed
        && action == Some(FailureAction::Rollback)
        && !update.is_manual_rollback
    {
        clauses.push(say!(locale, "why-no-rollback"));
    }
    Some(clauses.join("; "))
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
