//! Advice on when a task is replaced.
use reports::analysis::profile::{Clue, Role};
use sim_core::kernel::SimDuration;
use sim_core::model::command::SpecChange;
use sim_core::model::{RestartCondition, RestartPolicy};

use super::{DataRisk, Rule};
use crate::change::{Change, ServiceOption, Setting};
use crate::draft::Draft;
use crate::draft::timeline::When;

const DEFAULT_DELAY_SECONDS: u64 = 5;

/// The restart condition `any`.
pub const RESTART_ALWAYS: Rule = Rule {
    name: "restart condition",
    explanation: "A task is replaced however it ends, also if it exits with 0 because its engine shuts down.",
    options: &[ServiceOption::RestartCondition],
    repeats_program: true,
    ..Rule::new(DataRisk::Rescheduling, restart_always)
};

fn restart_always(draft: &mut Draft) -> Option<Change> {
    if is_meant_to_end(draft) {
        return None;
    }
    let is_wrong = |policy: RestartPolicy| policy.condition != RestartCondition::Any;
    let setting = ServiceOption::RestartCondition.set_to("any");
    change_policy(draft, &SpecChange::RestartCondition(RestartCondition::Any), setting, is_wrong)
}

pub(crate) const RESTART_ON_FAILURE: Rule = Rule {
    name: "restart condition",
    explanation: "A program that runs once is started again if it fails or loses its node before it has finished.",
    options: &[ServiceOption::RestartCondition],
    caveat: Some("repair-caveat-repeats-work"),
    repeats_program: true,
    ..Rule::new(DataRisk::Rescheduling, restart_on_failure)
};

fn restart_on_failure(draft: &mut Draft) -> Option<Change> {
    if !is_meant_to_end(draft) {
        return None;
    }
    let is_wrong = |policy: RestartPolicy| policy.condition == RestartCondition::None;
    let setting = ServiceOption::RestartCondition.set_to("on-failure");
    change_policy(draft, &SpecChange::RestartCondition(RestartCondition::OnFailure), setting, is_wrong)
}

/// No limit on the number of restarts.
pub const UNLIMITED_RESTARTS: Rule = Rule {
    name: "restart attempts",
    explanation: "Swarm never gives up on a replica, so that it comes back once the cause of its failures is gone.",
    options: &[ServiceOption::RestartMaxAttempts],
    repeats_program: true,
    ..Rule::new(DataRisk::Rescheduling, unlimited_restarts)
};

fn unlimited_restarts(draft: &mut Draft) -> Option<Change> {
    let setting = ServiceOption::RestartMaxAttempts.set_to(0);
    change_policy(draft, &SpecChange::RestartMaxAttempts(0), setting, |policy| policy.max_attempts > 0)
}

/// The default restart delay instead of a longer one.
pub const SHORTER_RESTART_DELAY: Rule = Rule {
    name: "restart delay",
    explanation: "A replacement waits for the default of 5 s instead of a longer restart delay.",
    options: &[ServiceOption::RestartDelay],
    repeats_program: true,
    ..Rule::new(DataRisk::Rescheduling, shorter_restart_delay)
};

fn shorter_restart_delay(draft: &mut Draft) -> Option<Change> {
    let delay = SimDuration::from_secs(DEFAULT_DELAY_SECONDS);
    // For a program that ends by itself, the delay is a schedule.
    if is_meant_to_end(draft) {
        return None;
    }
    let setting = ServiceOption::RestartDelay.set_to(format!("{DEFAULT_DELAY_SECONDS}s"));
    change_policy(draft, &SpecChange::RestartDelay(delay), setting, |policy| policy.delay > Some(delay))
}

pub(crate) const RUN_JOB_AGAIN: Rule = Rule {
    name: "forced update",
    explanation: "`service update --force` runs a job again whose task is on a lost node. That repeats the work that was done.",
    caveat: Some("repair-caveat-repeats-work"),
    repeats_program: true,
    weight: 2,
    ..Rule::new(DataRisk::Relocation, |draft| force_update(draft, true))
};

pub(crate) const FORCE_UPDATE: Rule = Rule {
    name: "forced update",
    explanation: "`service update --force` replaces a task that the scheduler no longer tries to place, one too many, or tasks that are spread unevenly. It restarts the other tasks too.",
    repeats_program: true,
    weight: 2,
    ..Rule::new(DataRisk::Relocation, |draft| force_update(draft, false))
};

/// A forced update only ends a state that would last. `is_for_work` says whether it is for a program that is meant to end.
fn force_update(draft: &mut Draft, is_for_work: bool) -> Option<Change> {
    if !draft.evidence.is_lasting
        || draft.versions().next().is_none()
        || is_meant_to_end(draft) != is_for_work
    {
        return None;
    }
    draft.add_update(When::After, &["--force"], SpecChange::Force)
}

/// True for a job, for a service that is stated to end, and for a program without users that exits with 0 by itself.
fn is_meant_to_end(draft: &Draft) -> bool {
    let completes = draft.programs().any(|program| program.exit.as_ref().is_some_and(|exit| exit.code == 0));
    match draft
        .profile()
        .map(|profile| &profile.role)
        .filter(|role| matches!(role.clue, Clue::Job | Clue::Stated))
    {
        Some(role) => role.value != Role::Serves,
        None => completes && !draft.evidence.has_users,
    }
}

/// Sets a flag in each restart policy that is wrong.
fn change_policy(
    draft: &mut Draft,
    flag: &SpecChange,
    setting: Setting,
    is_wrong: impl Fn(RestartPolicy) -> bool,
) -> Option<Change> {
    draft.correct(flag, setting, |spec| spec.task.restart.is_some_and(&is_wrong))
}
