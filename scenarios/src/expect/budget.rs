//! The error budgets of objectives: which lost requests they limit, and what share of all requests they allow for them.
use sim_core::kernel::Ppm;
use sim_core::traffic::tally::ByLoss;

use super::RequestCount;
use super::objective::{ANY_SHARE, Objective};

pub(crate) const FAILED: ByLoss<bool> = ByLoss { failed: true, late: false };
pub(crate) const LATE: ByLoss<bool> = ByLoss { failed: false, late: true };
pub(crate) const LOST: ByLoss<bool> = ByLoss { failed: true, late: true };

/// The budgets for which fast-forward samples. No number of samples can confirm a budget of zero.
pub(crate) fn error_budgets<'a>(objectives: impl Iterator<Item = &'a Objective>) -> Vec<Ppm> {
    objectives.filter_map(error_budget).map(|(_, budget)| budget).filter(|budget| *budget > Ppm(0)).collect()
}

/// None if the objective does not limit lost requests.
pub(crate) fn error_budget(objective: &Objective) -> Option<(ByLoss<bool>, Ppm)> {
    let (kinds, budget) = match objective {
        Objective::Availability(allowed) => (LOST, complement(*allowed.start())),
        Objective::Share(RequestCount::Answered, allowed) => (FAILED, complement(*allowed.start())),
        Objective::Share(_, allowed) => (FAILED, *allowed.end()),
        Objective::LateShare(allowed) => (LATE, *allowed.end()),
        Objective::Latency(..) | Objective::Downtime(_) => return None,
    };
    (budget < *ANY_SHARE.end()).then_some((kinds, budget))
}

pub(crate) fn complement(share: Ppm) -> Ppm {
    Ppm(ANY_SHARE.end().0.saturating_sub(share.0))
}
