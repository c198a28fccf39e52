//! Unless an update is under way, each slot has at most one live task, which has the present spec, and the service does not
//! claim to be updating (spec orchestration 9.7, 19).
use crate::invariants::Exception;
use crate::invariants::ledger::{
    Ledger, Rollout, ServiceSlots, has_only_old_placement, is_live, is_outdated, update_state,
};
use crate::invariants::rule::{Rule, Tally, Verdict};
use crate::model::{ServiceMode, UpdateState};

#[derive(Clone, Debug, Default)]
pub(crate) struct Convergence;

impl Rule for Convergence {
    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let (service, state) = (slots.service, update_state(slots.service));
        let is_global = service.spec.mode == ServiceMode::Global;
        // A global service without tasks to update keeps the updater of its previous spec.
        let rollout = slots.rollout.filter(|rollout| is_global || rollout.service.spec == service.spec);
        if rollout.is_some_and(Rollout::is_under_way) {
            return Ok(());
        }
        tally.exercise();
        let stopped_because = match rollout {
            _ if matches!(state, Some(UpdateState::Paused | UpdateState::RollbackPaused)) => {
                Exception::PausedUpdate
            }
            Some(rollout) if rollout.is_imported => Exception::ImportedState,
            Some(rollout) if rollout.has_failed || rollout.has_completed && state.is_none() => {
                Exception::UnrecordedOutcome
            }
            Some(_) | None => return difference(slots, ledger, tally).map_or(Ok(()), Err),
        };
        tally.excuses(stopped_because, difference(slots, ledger, &mut Tally::default()).is_some());
        Ok(())
    }
}

/// The first difference between a service and its spec.
fn difference(slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Option<String> {
    let service = slots.service;
    let is_global = service.spec.mode == ServiceMode::Global;
    for (key, tasks) in &slots.slots {
        let mut live = tasks.iter().filter(|task| is_live(task));
        let Some(task) = live.next() else { continue };
        let node = ledger.node_of(task);
        // If only the placement has changed, a later change of the node is the job of the constraint enforcer.
        let has_moved = || {
            node.is_some_and(|node| node.meta.version > service.meta.version)
                && has_only_old_placement(task, service)
        };
        let problem = match live.next() {
            Some(_) => "shares its slot with another live task",
            None if is_outdated(task, service, node, ledger.settings.seed) && !has_moved() => {
                "keeps an old spec"
            }
            None => continue,
        };
        let is_excused = tally.excuses(
            Exception::SkippedNode,
            is_global && !node.is_some_and(|node| ledger.is_eligible(service, node)),
        ) || tally
            .excuses(Exception::UnseenReplacement, slots.unreconciled.unseen.contains(key));
        if !is_excused {
            return Some(format!("{} {problem}, and no update is under way", ledger.name(task)));
        }
    }
    let state = update_state(service)
        .filter(|state| matches!(state, UpdateState::Updating | UpdateState::RollbackStarted))?;
    let had_no_updater =
        is_global && slots.rollout.is_none_or(|rollout| rollout.service.meta.version < service.meta.version);
    (!tally.excuses(Exception::SkippedNode, had_no_updater))
        .then(|| format!("{} stays in the state {}", service.name(), state.name()))
}
