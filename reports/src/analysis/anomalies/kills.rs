//! Containers that were killed because they had not ended within the stop grace period of their service.
use sim_core::kernel::SimDuration;
use sim_core::model::{TaskId, TaskState};

use super::{Anomaly, AnomalyKind, has_data};
use crate::Run;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::roles::{Role, Roles};

/// The stop grace period of a service that sets none.
pub const DEFAULT_GRACE_PERIOD: SimDuration = SimDuration::from_secs(10);

/// A kill at the end of the grace period.
#[derive(Clone, Copy, Debug)]
pub struct GraceKill {
    /// The time from the stop signal to the kill.
    pub grace: SimDuration,
    /// The time that the program needs to stop. None if it ignores the signal.
    pub needs: Option<SimDuration>,
    /// True if the service had a grace period that suffices by then, which only newer tasks get.
    pub was_raised: bool,
}

pub(super) fn cases(lifetimes: &Lifetimes<'_>, roles: &Roles, run: &Run<'_>) -> Vec<Anomaly> {
    // The end of an unhealthy task is told as its failure, and that of a program that is meant to end as work that was cut off.
    let killed = lifetimes.all().filter(|(_, life)| life.kill.is_some() && !life.is_unhealthy);
    let cases = killed.filter_map(|(task, _)| case(task, lifetimes, run));
    cases.filter(|case| roles.get(&case.service) == Role::Serves).collect()
}

/// None if the time was not set by the service, as when an engine shuts down, or if the kill costs nothing.
fn case(task: TaskId, lifetimes: &Lifetimes<'_>, run: &Run<'_>) -> Option<Anomaly> {
    let (life, spec) = (lifetimes.get(task), lifetimes.spec(task)?);
    let period = life.signal?.time..life.kill?.time;
    let (container, grace) = (&spec.task.container, period.end.since(period.start));
    if grace.as_secs() != container.stop_grace_period.unwrap_or(DEFAULT_GRACE_PERIOD).as_secs() {
        return None;
    }
    let program = run.view.setup().images.profile(&container.image, lifetimes.host(task)?);
    let ignores_stop = run.view.setup().ignores_stop(container, lifetimes.host(task)?);
    // Such a program loses nothing, and no replacement waits for it.
    let is_removed = run.recording.census.task(task)?.desired == TaskState::Remove;
    if ignores_stop && is_removed && !has_data(spec, run.recording, run.view.setup()) {
        return None;
    }
    let present = run.recording.specs.until(&spec.annotations.name, period.start).next_back();
    let was_raised = present
        .and_then(|present| present.task.container.stop_grace_period)
        .is_some_and(|longer| !ignores_stop && longer > program.stop);
    let kill = GraceKill { grace, needs: (!ignores_stop).then_some(program.stop), was_raised };
    Some(Anomaly::new(
        AnomalyKind::Killed(kill),
        spec.annotations.name.clone(),
        period,
        lifetimes.stopped_by(task),
    ))
}
