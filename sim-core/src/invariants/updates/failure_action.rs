//! An update pauses or rolls back, as its spec says, exactly if more new tasks than the ratio allows end within their
//! monitor period. It then takes no further slot (spec orchestration 9.5, 9.8).
use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, NewTask, Rollout, ServiceSlots, UpdaterWrite, update_state};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::{SimDuration, SimTime};
use crate::model::{FailureAction, Service, UpdateState};
use crate::protocol::UpdaterAction;

/// SwarmKit compares ratios in single precision, so it may overlook an excess of this many billionths.
const ROUNDING_PPB: u64 = 120;

#[derive(Clone, Debug, Default)]
pub(crate) struct Action;

impl Rule for Action {
    fn update(
        &mut self,
        write: &UpdaterWrite<'_>,
        rollout: &Rollout,
        _ledger: &Ledger,
        tally: &mut Tally,
    ) -> Verdict {
        match write.action {
            UpdaterAction::Begin | UpdaterAction::StopOld => Ok(()),
            UpdaterAction::Replace | UpdaterAction::Keep => ensure(!rollout.has_failed, || {
                format!("{} takes another slot after it has failed", rollout.name())
            }),
            UpdaterAction::Pause | UpdaterAction::RollBack => {
                tally.exercise();
                let failures = failures(rollout, rollout.final_monitor()).count();
                ensure(exceeds(failures, rollout, 0), || {
                    format!(
                        "{} stops after only {failures} failures in {} slots",
                        rollout.name(),
                        rollout.outdated.len()
                    )
                })?;
                ensure(is_as_specified(write, rollout), || {
                    format!(
                        "{} does not {} after its failures",
                        rollout.name(),
                        rollout.config.failure_action.name()
                    )
                })
            }
            UpdaterAction::Complete => {
                // Failures during the last slots are looked at when the final monitor period begins, and may be too old then.
                let period = rollout.final_monitor();
                let is_noticed = |ran: SimTime, ended: SimTime| {
                    ended <= rollout.dispatching_until
                        || Some(ended) < rollout.earliest_end() && write.at.since(ran) <= period + period
                };
                may_go_on(rollout, is_noticed)?;
                tally.excuses(Exception::LateFailure, may_go_on(rollout, |_, _| true).is_err());
                Ok(())
            }
        }
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        let Some(rollout) = slots.rollout.filter(|rollout| rollout.is_under_way()) else { return Ok(()) };
        may_go_on(rollout, |_, ended| ended <= rollout.dispatching_until)
    }
}

/// The start and end of each new task that has run no longer than a period. One that never ran starts at its end.
fn failures(rollout: &Rollout, period: SimDuration) -> impl Iterator<Item = (SimTime, SimTime)> {
    let span = |task: &NewTask| task.ended_at.map(|ended| (task.ran_at.unwrap_or(ended), ended));
    rollout.new_tasks.values().filter_map(span).filter(move |(ran, ended)| ended.since(*ran) <= period)
}

fn exceeds(failures: usize, rollout: &Rollout, margin_ppb: u64) -> bool {
    let allowed_ppb = u64::from(rollout.config.max_failure_ratio_ppb) + margin_ppb;
    failures as u64 * 1_000_000_000 > allowed_ppb * rollout.outdated.len() as u64
}

/// Checks that the failures that the updater must have noticed do not call for an action.
fn may_go_on(rollout: &Rollout, is_noticed: impl Fn(SimTime, SimTime) -> bool) -> Verdict {
    if rollout.has_failed || rollout.config.failure_action == FailureAction::Continue {
        return Ok(());
    }
    let failures =
        failures(rollout, rollout.monitor()).filter(|(ran, ended)| is_noticed(*ran, *ended)).count();
    ensure(!exceeds(failures, rollout, ROUNDING_PPB), || {
        format!("{} goes on after {failures} failures in {} slots", rollout.name(), rollout.outdated.len())
    })
}

fn is_as_specified(write: &UpdaterWrite<'_>, rollout: &Rollout) -> bool {
    match rollout.config.failure_action {
        FailureAction::Continue => false,
        FailureAction::Rollback if !rollout.is_rollback() => {
            let restores = |(old, new): (&Service, &Service)| {
                (old.previous_spec.as_ref(), old.previous_spec_version) == (Some(&new.spec), new.spec_version)
                    && update_state(new) == Some(UpdateState::RollbackStarted)
            };
            write.action == UpdaterAction::RollBack && write.service().is_none_or(restores)
        }
        FailureAction::Pause | FailureAction::Rollback => {
            let pauses = |(old, new): (&Service, &Service)| {
                let was_rollback = update_state(old) == Some(UpdateState::RollbackStarted);
                update_state(new)
                    == Some(if was_rollback { UpdateState::RollbackPaused } else { UpdateState::Paused })
            };
            write.action == UpdaterAction::Pause && write.service().is_none_or(pauses)
        }
    }
}
