//! Properties of the orchestrators that hold in every life of a cluster: strategies and checks for proptest.
//!
//! With the feature `proptest`, other crates can write their own property tests. [`lives`] generates random
//! services, nodes, changes and faults. A [`Life`] plays one of them instant by instant, with all control
//! loops of a leader and simple agents. The assertions on every write apply here too: which loop may move a
//! task to which state, and that no state goes back.
//!
//! - [`states_move_forward`]: no state goes back, and no loop or agent moves a task to a state that it must not set.
//! - [`surplus_is_bounded`]: with stop-first, no slot ever has two running tasks. With start-first, a slot
//!   may have one surplus task, and one more for every change and every end of a task since it was last
//!   whole.
//! - [`history_is_bounded`]: the task history limit holds [`REAPER_INTERVAL`] after the last change of a slot
//!   that got a new task under this leader.
//! - [`updates_say_what_they_wait_for`]: an update whose status is not final has an updater that reports what
//!   it is waiting for, or every live task is up to date. (A rollback of a global service keeps its status if
//!   all its tasks were given up or are on paused nodes. So does a rollback to an equal spec, which
//!   does not replace an updater that is about to end.)
//! - [`services_recover`]: after a repair and without new faults, every service has its tasks within
//!   [`recovery_bound`]. The repair includes a scale-up if a scale-down has left slots that were given up.
//! - [`needless_commits_change_nothing`]: a commit that changes no task, node or service, made while nothing
//!   is pending or due within [`REAPER_INTERVAL`], does not affect the outcome.
mod agents;
mod life;
mod plan;

use std::collections::BTreeMap;

use proptest::prelude::*;

pub use self::agents::{PREPARE, START};
pub use self::life::{AFTERLIFE, Life, recovery_bound};
pub use self::plan::{ImageKind, LifePlan, PlannedChange, PlannedEvent, PlannedService, lives};
use crate::kernel::SimDuration;
use crate::model::{
    Availability, Service, ServiceId, ServiceMode, Slot, Task, TaskState, UpdateOrder, UpdateState,
};
use crate::policy::SharedPolicy;

/// Interval at which the task reaper runs (spec orchestration 13.2).
pub const REAPER_INTERVAL: SimDuration = SimDuration::from_millis(250);

/// Checks that every write during a life is permitted.
///
/// # Errors
/// The first task whose state goes back. A loop or an agent that makes a forbidden write panics.
pub fn states_move_forward(plan: &LifePlan) -> Result<(), TestCaseError> {
    Life::new(plan).play(|life| {
        for task in life.store().tasks() {
            let (state, desired) = life.seen(task.id).unwrap_or_default();
            let goes_on = state <= task.status.state && desired <= task.desired_state;
            prop_assert!(
                goes_on,
                "task {} in slot {} went back from {} (desired: {}) to {} (desired: {})",
                task.id.0,
                task.slot.0,
                state,
                desired,
                task.status.state,
                task.desired_state
            );
        }
        Ok(())
    })
}

/// Checks how many tasks of a slot run at the same time.
///
/// # Errors
/// The first slot with too many.
pub fn surplus_is_bounded(plan: &LifePlan) -> Result<(), TestCaseError> {
    let mut changes: BTreeMap<(ServiceId, Slot), u64> = BTreeMap::new();
    let mut ever_start_first: BTreeMap<ServiceId, bool> = BTreeMap::new();
    Life::new(plan).play(|life| {
        for service in life.store().services() {
            if !matches!(service.spec.mode, ServiceMode::Replicated { .. }) {
                continue;
            }
            let starts_first = [service.spec.update, service.spec.rollback]
                .iter()
                .flatten()
                .any(|config| config.order == UpdateOrder::StartFirst);
            *ever_start_first.entry(service.id).or_default() |= starts_first;
            for (slot, tasks) in slots(life, service) {
                let running = tasks.iter().filter(|task| is_running(task)).count() as u64;
                let count = changes.entry((service.id, slot)).or_default();
                *count = if is_whole(&tasks) { 0 } else { *count + life.changes_now(service.id) };
                let surplus = if ever_start_first[&service.id] { 1 + *count } else { 0 };
                prop_assert!(
                    running <= 1 + surplus,
                    "{} runs {} tasks for the replica {:?}, where {} are allowed",
                    service.name(),
                    running,
                    slot,
                    1 + surplus
                );
            }
        }
        Ok(())
    })
}

fn slots<'a>(life: &'a Life<'_>, service: &Service) -> BTreeMap<Slot, Vec<&'a Task>> {
    let mut slots: BTreeMap<Slot, Vec<&Task>> = BTreeMap::new();
    for task in life.store().tasks_of_service(service.id) {
        slots.entry(task.slot).or_default().push(task);
    }
    slots
}

fn is_running(task: &Task) -> bool {
    task.status.state == TaskState::Running && task.desired_state == TaskState::Running
}

/// True if the slot has exactly one desired task, and this task runs.
fn is_whole(tasks: &[&Task]) -> bool {
    let wanted: Vec<_> = tasks.iter().filter(|task| task.desired_state <= TaskState::Running).collect();
    wanted.len() == 1 && is_running(wanted[0])
}

/// Checks how many tasks are kept per slot.
///
/// # Errors
/// The first slot with too many.
pub fn history_is_bounded(plan: &LifePlan) -> Result<(), TestCaseError> {
    Life::new(plan).play(|life| {
        for service in life.store().services() {
            if !matches!(service.spec.mode, ServiceMode::Replicated { .. }) {
                continue;
            }
            let attempts = service.spec.task.restart.map_or(0, |restart| restart.max_attempts);
            let limit = if attempts > 0 { attempts + 1 } else { plan.history };
            for (slot, tasks) in slots(life, service) {
                let created = tasks.iter().map(|task| task.meta.created_at).max();
                let touched = tasks.iter().map(|task| task.meta.updated_at).max();
                // A task created at the very instant of the change may be the work of the previous leader.
                let is_looked_at = created > Some(life.leads_since());
                let is_settled = touched.is_some_and(|touched| touched + REAPER_INTERVAL < life.now());
                if is_looked_at && is_settled {
                    let kept = tasks.iter().filter(|task| !is_deletable(task)).count() as u64;
                    // The reaper does not check a task again that was live at the last check and has ended since.
                    let most = limit.max(kept).max(1);
                    prop_assert!(
                        tasks.len() as u64 <= most,
                        "{} keeps {} tasks of the replica {:?}, where {} are allowed",
                        service.name(),
                        tasks.len(),
                        slot,
                        most
                    );
                }
            }
        }
        Ok(())
    })
}

/// True if the reaper may delete the task as history (spec orchestration 13.4).
fn is_deletable(task: &Task) -> bool {
    let was_never_placed = task.status.state < TaskState::Assigned && task.desired_state > TaskState::Running;
    task.status.state.is_terminal() || was_never_placed
}

/// Checks that every update in progress can report what it is waiting for.
///
/// # Errors
/// The first update that no updater works on.
pub fn updates_say_what_they_wait_for(plan: &LifePlan) -> Result<(), TestCaseError> {
    Life::new(plan).play(|life| {
        for service in life.store().services() {
            let state = service.update_status.as_ref().map(|status| status.state);
            if matches!(state, Some(UpdateState::Updating | UpdateState::RollbackStarted)) {
                let mut tasks = life.store().tasks_of_service(service.id);
                let is_old = tasks.any(|task| needs_update(life, service, task));
                let is_worked_on = life.update_waits(service.id).is_some();
                prop_assert!(
                    is_worked_on || !is_old || life.cannot_roll_back(service),
                    "{}: {:?}, but no updater works on it",
                    service.name(),
                    state
                );
            }
        }
        Ok(())
    })
}

/// True if a live task is outdated. A global service leaves paused nodes alone (spec orchestration 8.1).
fn needs_update(life: &Life<'_>, service: &Service, task: &Task) -> bool {
    let node = task.node.and_then(|node| life.store().node(node));
    let is_paused = node.is_some_and(|node| node.spec.availability == Availability::Pause);
    let is_left_alone = is_paused && service.spec.mode == ServiceMode::Global;
    task.desired_state <= TaskState::Running && task.spec != service.spec.task && !is_left_alone
}

/// Checks that every service has its tasks within the bound once all faults are repaired.
///
/// # Errors
/// The first service that does not.
pub fn services_recover(plan: &LifePlan) -> Result<(), TestCaseError> {
    recovers(Life::new(plan))
}

/// Checks that every service recovers under a placement policy, like [`services_recover`]. A policy fails this
/// check if it leaves a task without a node in a healthy cluster.
///
/// # Errors
/// The first service that does not recover.
pub fn services_recover_with_policy(
    plan: &LifePlan,
    policy: impl Into<SharedPolicy>,
) -> Result<(), TestCaseError> {
    recovers(Life::with_policy(plan, policy))
}

fn recovers(mut life: Life<'_>) -> Result<(), TestCaseError> {
    life.play(|_| Ok(()))?;
    scale_to_given_up_slots(&mut life);
    life.heal();
    let bound = recovery_bound(&life);
    life.pass(bound);
    for service in life.store().services() {
        let tasks: Vec<&Task> = life.store().tasks_of_service(service.id).map(|task| &**task).collect();
        let running = tasks.iter().filter(|task| is_running(task)).count();
        let wanted = match service.spec.mode {
            ServiceMode::Replicated { replicas } => replicas as usize,
            ServiceMode::Global => life.store().nodes().count(),
            ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => continue,
        };
        prop_assert!(
            running == wanted,
            "{} runs {} of {} tasks {} after the repair",
            service.name(),
            running,
            wanted,
            bound
        );
        let alive = tasks.iter().filter(|task| task.desired_state <= TaskState::Running).count();
        prop_assert!(
            alive == wanted,
            "{} has {} tasks that should run, instead of {}",
            service.name(),
            alive,
            wanted
        );
        let state = service.update_status.as_ref().map(|status| status.state);
        // An update that failed before the repair may have ended with the previous spec.
        let is_over = matches!(state, None | Some(UpdateState::Completed | UpdateState::RollbackCompleted));
        prop_assert!(is_over, "the update of {} is not over: {:?}", service.name(), state);
        prop_assert!(life.update_waits(service.id).is_none());
    }
    Ok(())
}

/// Slots without attempts left count as replicas even after a scale-down, and can displace those that run (spec
/// orchestration 7.3). A service that may have such a surplus is scaled to all its slots.
fn scale_to_given_up_slots(life: &mut Life<'_>) {
    let services: Vec<_> = life.store().services().cloned().collect();
    for (number, service) in services.iter().enumerate() {
        let ServiceMode::Replicated { replicas } = service.spec.mode else { continue };
        let gives_up = service.spec.task.restart.is_some_and(|restart| restart.max_attempts > 0);
        let slots = slots(life, service).len() as u64;
        if gives_up && slots > replicas {
            let wish = PlannedChange::Scale { service: number, replicas: slots };
            life.happens(&PlannedEvent { after_ms: 0, wish });
        }
    }
}

/// Checks that commits without any change do not affect the outcome.
///
/// # Errors
/// The first event after which the two lives differ.
pub fn needless_commits_change_nothing(plan: &LifePlan) -> Result<(), TestCaseError> {
    let (mut plain, mut noisy) = (Life::new(plan), Life::new(plan));
    for happening in &plan.happenings {
        plain.wait_for(happening);
        noisy.wait_noisily_for(happening);
        for life in [&mut plain, &mut noisy] {
            life.happens(happening);
        }
        prop_assert_eq!(plain.outcome(), noisy.outcome(), "at {}", plain.now());
    }
    for life in [&mut plain, &mut noisy] {
        life.pass(AFTERLIFE);
    }
    prop_assert_eq!(plain.outcome(), noisy.outcome(), "at the end");
    Ok(())
}

#[cfg(test)]
mod tests;
