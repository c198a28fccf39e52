//! Draws the faults of a scenario that depend on the seed.
mod distribution;
pub mod leader;

use std::sync::Arc;

use sim_core::kernel::{SimTime, SortIndirect, Stream};
use sim_core::model::Setup;
pub use sim_core::model::setup::fault_plan::{Distribution, FailureProcess, FaultPlan, Generated, Outage};

use self::distribution::{draw, draw_first};

/// False for a set-up with `failures`, `maintain` or fast-forward. Its run is not known while a script is played.
#[must_use]
pub fn takes_scripts(setup: &Setup) -> bool {
    FaultPlan::of(setup).is_none_or(|plan| plan.processes.is_empty() && plan.rounds.is_empty())
        && setup.fast_forward.is_none()
}

/// True if no entry of a timeline is worked out before the run.
pub(crate) fn has_fixed_timeline(setup: &Setup) -> bool {
    setup.generated.is_none() && setup.fast_forward.is_none() && setup.shell.is_none()
}

/// The failures of one process before a time, in order.
pub(crate) fn draw_process(
    process: &FailureProcess,
    seed: u64,
    end: SimTime,
) -> impl Iterator<Item = Outage> {
    // With a stream of their own, other times to repair leave the times between failures as they are.
    let mut failures = Stream::named(seed, &format!("failures/{}", process.stream));
    let mut repairs = Stream::named(seed, &format!("repairs/{}", process.stream));

    let mut at = SimTime::ZERO + draw_first(process.between, &mut failures);
    std::iter::from_fn(move || {
        if at >= end {
            return None;
        }
        let lasts = process.repair.map(|repair| draw(repair, &mut repairs));
        let outage = Outage { at, lasts, faults: Arc::clone(&process.faults), task: None };
        at = at + lasts.unwrap_or_default() + draw(process.between, &mut failures);
        Some(outage)
    })
}

/// The failures of all processes of a plan, in order of time.
pub(crate) fn draw_failures(plan: &FaultPlan, seed: u64) -> Vec<(&FailureProcess, Outage)> {
    let mut failures = Vec::new();
    for process in &plan.processes {
        failures.extend(draw_process(process, seed, plan.end).map(|outage| (process, outage)));
    }
    failures.sort_indirect_by_key(|(_, outage)| outage.at);
    failures
}

/// All outages of a plan that are not omitted, in order of time.
pub(crate) fn draw_outages(plan: &FaultPlan, seed: u64) -> Vec<Outage> {
    let mut outages = Vec::new();
    for (index, (process, outage)) in (plan.entry_count()..).zip(draw_failures(plan, seed)) {
        if !plan.omitted.contains(&index) && !plan.omitted.contains(&process.entry) {
            outages.push(outage);
        }
    }
    with_faults_of_leader(plan, outages)
}

/// These failures, and the faults of the leader that a plan has, in order of time.
pub(crate) fn with_faults_of_leader(plan: &FaultPlan, failures: Vec<Outage>) -> Vec<Outage> {
    let mut outages = [plan.of_leader.clone(), failures].concat();
    outages.sort_indirect_by_key(|outage| outage.at);
    outages
}
