//! Checks the blame for outages and lost data, and lists the runs that all checks still need.
use sim_core::Recording;
use sim_core::metrics::counterfactual::Omitted;

use super::delays::checked_delays;
use super::experiment::{Checked, Experiments, Wanted, wanted_for_requests};
use super::harms::{Harm, Selection};
use super::{Blame, harms};
use crate::analysis::fault_groups::FaultIndex;

/// The next runs that are needed to check the causes of a run, as far as `is_granted` allows them, each as what it lacks.
/// More may be needed once `Counterfactual::add` has added them. Failures come before delays.
pub fn wanted_experiments(
    recording: &Recording,
    mut is_granted: impl FnMut(&Vec<Omitted>) -> bool,
) -> Vec<Vec<Omitted>> {
    let mut wanted = [wanted_for_requests(recording), checked_harms(recording, Selection::Listed).1].concat();
    wanted.retain(&mut is_granted);
    if wanted.is_empty() {
        wanted = [checked_delays(recording).1, checked_harms(recording, Selection::Unlisted).1].concat();
        wanted.retain(is_granted);
    }
    wanted
}

/// Outages and lost data, each with what the runs show, and the runs that are missing.
pub(crate) fn checked_harms(recording: &Recording, selection: Selection) -> (Vec<CheckedHarm>, Wanted) {
    let mut harms = harms::by_rules(recording, selection);
    if !harms.is_empty() {
        let faults = FaultIndex::of(recording);
        for harm in &mut harms {
            harm.blame = harm.blame.grouped(&faults);
        }
    }
    let blames: Vec<Blame> = harms.iter().map(|harm| harm.blame).collect();
    let Some(experiments) = Experiments::of(recording, &blames) else {
        return (harms.into_iter().map(|harm| (harm, None)).collect(), Vec::new());
    };
    experiments.request_runs_without(blames.iter().filter_map(|blame| blame.entry));
    for harm in &mut harms {
        harm.blame = experiments.corrected(harm.blame, harm).unwrap_or(harm.blame);
    }
    harms.dedup_by(|next, harm| harm.absorbs(next));
    let check = |harm: Harm| {
        let checked = experiments.checked(harm.blame, &harm);
        (harm, Some(checked))
    };
    let checked = harms.into_iter().map(check).collect();
    (checked, experiments.into_wanted())
}

/// A harm with the evidence for its blame, if the causes of the run are checked.
type CheckedHarm = (Harm, Option<Checked>);
