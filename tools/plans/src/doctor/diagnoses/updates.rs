//! Updates that are paused, stuck or rolled back. If tasks fail or wait now, their row says this.
use std::time::Duration;

use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord};
use dumps::objects::is_active;
use from_stack::words::age;
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{TaskState, UpdateState};
use sim_core::record::restart_loops::RestartLoop;

use super::{kinds, rollback};
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::doctor::group::image;
use crate::doctor::{Topic, whole_errors};
use crate::findings::Level;

pub(super) const PAUSED: Kind = Kind {
    code: "update-paused",
    topic: Topic::Updates,
    errors: &[ErrorClass::UpdatePaused],
    text: "The update of {services} is paused.",
    causes: &[(
        "A new task has ended within the monitoring period.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text("Remove the cause and resume it with `docker service update`, or go back."),
};

pub(super) const STUCK: Kind = Kind {
    code: "update-stuck",
    topic: Topic::Updates,
    errors: &[],
    text: "The update of {services} has made no progress for a long time.",
    causes: &[("It waits for a task, without a time limit.", "docker service ps --no-trunc {service}")],
    advice: Advice::Text("Replace that task with `docker service update --force`."),
};

pub(super) const ROLLED_BACK: Kind = Kind {
    code: "update-rolled-back",
    topic: Topic::Updates,
    errors: &[ErrorClass::RolledBack],
    text: "The last update of {services} was rolled back, so the earlier spec runs.",
    causes: &[(
        "A new task has ended within the monitoring period.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text("Correct what made it end, and deploy again."),
};

pub(super) const CONFLICT: Kind = Kind {
    code: "update-conflict",
    topic: Topic::Updates,
    errors: &[ErrorClass::OutOfSequence],
    text: "An update was refused.",
    causes: &[("The object has changed after the client read it, for example by a second deployment.", "")],
    advice: Advice::Text("Run the command again."),
};

/// How long an update may rest, besides its delay and its monitoring period.
const REST_MAX: Duration = Duration::from_secs(15 * 60);

/// The status of an update as docker shows it.
pub(super) fn evidence(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<String> {
    let status = service.service.update_status.as_ref()?;
    let began =
        case.age(&status.started_at).map(|time| format!(", started {} ago", age(time))).unwrap_or_default();
    Some(format!("Update of {}: {}{began}", service.name(), service.update?.name()))
}

/// True if an update is paused, but nothing is left to do: all tasks have the new spec, or have done their work.
pub(in crate::doctor) fn is_paused_at_end(service: &ServiceHistory<'_>) -> bool {
    service.is_paused()
        && !service.replicas.is_empty()
        && service.tasks().all(|task| task.is_current || !task.is_live())
}

/// The row for a service whose update is paused, has stalled, or was rolled back automatically.
pub(super) fn find<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<Draft> {
    let status = service.service.update_status.as_ref()?;
    let began = case.age(&status.started_at).unwrap_or_default();
    let config = service.service.spec.update_config.clone().unwrap_or_default();
    let rest =
        REST_MAX + Duration::from_nanos(config.delay.0.saturating_add(config.monitor.0).unsigned_abs());
    let kind = match service.update? {
        UpdateState::Paused | UpdateState::RollbackPaused => &PAUSED,
        // A rollback by hand keeps a previous spec.
        UpdateState::RollbackCompleted if service.service.previous_spec.is_none() => &ROLLED_BACK,
        _ if service.is_updating() && began > rest && service.tasks().all(|task| task.age > rest) => &STUCK,
        UpdateState::Updating
        | UpdateState::Completed
        | UpdateState::RollbackStarted
        | UpdateState::RollbackCompleted => return None,
    };
    if is_paused_at_end(service) {
        return None;
    }
    let mut draft =
        kind.draft(&vec![("services", case.with_count(service)), ("service", service.name().to_owned())]);
    draft.row.services.push(service.name().to_owned());
    draft.row.evidence.extend(evidence(case, service));
    let failed = service
        .tasks()
        .filter(|task| task.age <= began && RestartLoop::of_end(task.state).is_some())
        .filter(|task| task.is_current || service.update != Some(UpdateState::Paused))
        .max_by_key(|task| task.age);
    draft
        .row
        .evidence
        .extend(failed.map(|task| format!("{}, with {}", case.evidence(service, task), image(task))));
    draft.row.obstacle =
        if service.is_updating() { awaited(case, service) } else { failed.and_then(failure) };
    draft.row.whole_error = failed.and_then(|task| whole_errors::of_task(case, service, task));
    if failed.is_some_and(|task| {
        task.state == TaskState::Complete && task.obstacle() == Some(ObstacleKind::Unhealthy)
    }) {
        draft.row.causes[0].text += " One that is stopped as unhealthy and exits with code 0 is Complete.";
    }
    // The error of a task that has not started says more than the pause.
    let mut resume = "Go on with it.".to_owned();
    if let Some(task) = failed.filter(|task| !task.may_have_run() && task.class().is_some()) {
        let of_error = kinds::of_task(case, service, task);
        resume = format!("{} Then go on with the update.", of_error.advice);
        draft.row.causes = of_error.row.causes;
    }
    if service.update == Some(UpdateState::RollbackCompleted) {
        draft.row.level = Level::Warning;
    } else {
        rollback::offer(case, service, &mut draft);
        let flags: &[&str] = if service.is_paused() { &[] } else { &["--force"] };
        // Going on would give all replicas a spec that has failed more than once.
        if service.tasks().filter(|task| task.is_current && task.state == TaskState::Failed).count() < 2 {
            let resume = Candidate::new(resume, [case.update(service, flags)]);
            let name = service.name().to_owned();
            let resume = resume.changing(move |setup| drop(setup.initial_state.failures.remove(&name)));
            draft
                .candidates
                .insert(0, Candidate { assumes_success: true, ..resume.assuming("no further task fails") });
        }
        rollback::prefer(case, service, &mut draft);
    }
    Some(draft)
}

/// What a stalled update waits for, if its old tasks show that.
fn awaited(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<ObstacleKind> {
    let is_unavailable = |task: &TaskRecord<'_>| {
        task.is_on_lost_node || case.node(&task.task.node_id).is_some_and(|node| !is_active(node))
    };
    let mut old = service.tasks().filter(|task| !task.is_current && !task.state.is_terminal());
    if old.clone().any(|task| !task.is_live() && !task.is_on_lost_node) {
        return Some(ObstacleKind::OldTaskStopping);
    }
    (service.is_per_node() && old.any(is_unavailable)).then_some(ObstacleKind::NodeUnavailable)
}

/// How a task of an update has failed. None for a clean exit that a health check of its image may have caused.
fn failure(task: &TaskRecord<'_>) -> Option<ObstacleKind> {
    let may_be_unhealthy = task.state == TaskState::Complete && task.may_have_failed_check();
    task.obstacle().filter(|obstacle| *obstacle != ObstacleKind::Exits || !may_be_unhealthy)
}
