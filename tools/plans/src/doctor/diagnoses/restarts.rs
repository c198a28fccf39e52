//! Tasks that have ended, and that the restart policy does not replace.
use advice::evidence::Evidence;
use dumps::errors::ErrorClass;
use from_stack::words::age;
use reports::counted;
use scenarios::profile::Profile;
use sim_core::RestartRefusal;
use sim_core::model::TaskState;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};

use crate::doctor::case::{Case, DAY};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::{Group, Member};
use crate::doctor::{Cause, Topic, settings, shell};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "not-restarted",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NoContainer],
    text: "Tasks of {services} have ended, and are not replaced.",
    causes: &[(
        "The restart condition is `none`, or `on-failure` after the exit code 0, or the attempts are used up. For a task that is to run once, that is as it should be.",
        "docker service inspect --format '{{json .Spec.TaskTemplate.RestartPolicy}}' {service}",
    )],
    advice: Advice::Table(Obstacle::RestartsGivenUp(RestartRefusal::Never)),
};

pub(super) const DELAYED: Kind = Kind {
    code: "restart-delayed",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "Tasks of {services} have ended, and their replacements wait for the restart delay.",
    causes: &[("The restart policy has a long delay.", "")],
    advice: Advice::Text("Shorten `--restart-delay`, unless the service is meant to run periodically."),
};

/// True if a replica that has not just done periodic work still has more than a minute to wait.
pub(super) fn is_delayed(case: &Case<'_>, (service, replica): Member<'_, '_>) -> bool {
    let [next, last, ..] = &replica.tasks[..] else { return false };
    next.desired == TaskState::Ready
        && last.is_current
        && last.restart_delay().saturating_sub(next.age).as_secs() > 60
        && (last.state == TaskState::Failed || case.is_server(service))
}

/// Names the restart delay that a replica sits out, and offers to start it now.
pub(super) fn explain_delay(group: &Group<'_, '_>, draft: &mut Draft) {
    let last = &group.replica().tasks[1];
    draft.row.evidence.push(group.case.evidence(group.service(), last));
    draft.set_cause(format!("Its restart delay is {}.", age(last.restart_delay())));
    draft.candidates.push(
        group
            .updates("Start it now, and keep the delay for next time.", &["--force"])
            .assuming("it does not end again"),
    );
    draft.candidates.extend(settings::candidates(group, Obstacle::RestartDelay, &Evidence::default()));
}

/// Why the last task of a replica is not replaced. None if its restart policy does not explain that, or is not known.
pub(super) fn reason(group: &Group<'_, '_>) -> Option<String> {
    Some(match group.task().restart_refusal()? {
        RestartRefusal::Never => "Its restart condition is `none`.".to_owned(),
        RestartRefusal::OnlyFailures | RestartRefusal::JobDone => {
            "It has exited with code 0, and its restart condition is `on-failure`.".to_owned()
        }
        RestartRefusal::AttemptsUsed { allowed, .. } => {
            format!("Its restart policy has given up after {}.", counted(allowed, "attempt"))
        }
    })
}

/// Says why the restart policy does not replace a task, and offers to start it again or to change the policy.
pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let service = group.service();
    let task = group.task();
    let is_server = case.is_server(service);
    if !is_server && (task.state == TaskState::Complete || task.age > DAY && case.pasted.is_none()) {
        draft.row.level = Level::Warning;
    }
    if case.pasted.is_some() {
        return;
    }
    let (Some(text), Some(refusal)) = (reason(group), task.restart_refusal()) else {
        return explain_missing_task(group, draft);
    };
    let check = (task.state != TaskState::Shutdown && !task.is_on_lost_node)
        .then(|| format!("docker service logs --tail 30 {}", shell::operand(service.name(), "SERVICE")));
    draft.row.causes = vec![Cause {
        text: if check.is_some() { text + " Its log may say why it has ended." } else { text },
        check,
    }];
    if !is_server {
        draft.candidates.push(
            group
                .updates("Start it again, if it is safe to repeat its work.", &["--force"])
                .assuming("it works this time"),
        );
    }
    if !service.is_job() && !case.profile(service.name()).is_some_and(Profile::is_migration) {
        let evidence = Evidence { has_users: true, ..Evidence::default() };
        for mut candidate in settings::candidates(group, Obstacle::RestartsGivenUp(refusal), &evidence) {
            if !is_server {
                candidate.repair.text += " Only do that if it is meant to keep running.";
            }
            draft.candidates.push(candidate);
        }
    }
}

/// Explains a replica without a task whose restart policy allows one.
fn explain_missing_task(group: &Group<'_, '_>, draft: &mut Draft) {
    draft.row.obstacle = Some(ObstacleKind::NoTask);
    draft.row.causes = vec![Cause {
        text: "Its restart policy allows another task, but the input has none. The managers may not have created it yet.".to_owned(),
        check: Some(format!("docker service ps {}", shell::operand(group.service().name(), "SERVICE"))),
    }];
    "If none appears, start it again with `docker service update --force`, provided that it is safe to repeat its work."
        .clone_into(&mut draft.advice);
}
