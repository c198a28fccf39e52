//! Delta debugging: shrinks a failing storm to the steps that make it fail.
use sim_core::kernel::SimDuration;
use sim_core::model::Sabotage;

use super::{Finding, StormPlan, first_finding};

/// Removes steps, as many at a time as possible, as long as the storm fails in the same way.
pub(super) fn minimise(mut plan: StormPlan, finding: &Finding, sabotage: Sabotage) -> StormPlan {
    let fails = |plan: &StormPlan| first_finding(plan, sabotage).is_some_and(|found| found.is_like(finding));
    if let Some(time) = finding.time() {
        let end = time + SimDuration::from_millis(1);
        let mut shorter = StormPlan { cut_short: Some(end), ..plan.clone() };
        shorter.steps.retain(|step| step.at <= end);
        if fails(&shorter) {
            plan = shorter;
        }
    }
    let mut size = plan.steps.len().div_ceil(2);
    while size > 0 {
        let mut first = 0;
        while first < plan.steps.len() {
            let mut without = plan.clone();
            without.steps.drain(first..(first + size).min(plan.steps.len()));
            if fails(&without) {
                plan = without;
            } else {
                first += size;
            }
        }
        size /= 2;
    }
    plan
}
