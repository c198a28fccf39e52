//! All advice for a run: the changes that further runs have tried, the repairs that cannot be simulated, and what is withheld.
use reports::analysis::answer::RunAnswer;
use reports::analysis::remedy::Goal;
use reports::analysis::run::is_long_run;
use reports::{Remedy, ScenarioInfo};
use scenarios::Scenario;
use scenarios::budget::{Share, work};
use scenarios::profile::Profiles;
use scenarios::reporting::{answer_input, finished_run};
use scenarios::runner::RunOutcome;
use scenarios::runner::further::Purpose;
use sim_core::metrics::counterfactual::Counterfactual;

use crate::candidates::Candidates;
use crate::experiments::{Experiments, Runner};
use crate::harm::RunHarm;
use crate::safe_pause::PauseSearch;
use crate::safety::{DataRisk, Situation, withheld};
use crate::setbacks::{cases, manual_fixes};

/// Where runs are expensive, each goal gets so many. They go to the changes that the record suggests most.
const RUNS_PER_GOAL: usize = 12;

/// The advice for a run that has kept its facts. A scenario with controllers gets none, because each further run would run their
/// commands again from the start. Nothing is tried for a long run.
pub fn remedies(scenario: &Scenario, outcome: &RunOutcome, runner: Runner<'_>) -> Vec<Remedy> {
    if !scenario.controllers.is_empty() {
        return Vec::new();
    }
    let (cases, profiles) = (cases(outcome), Profiles::of_scenario(&scenario.setup, []));
    let mut remedies = manual_fixes(&cases, outcome, &profiles);
    remedies.extend(withheld_tasks(outcome, &profiles));

    let work = work(&outcome.simulation).max(1);
    let runs_left = Purpose::Advice
        .runs(work)
        .saturating_sub(Counterfactual::all(&outcome.recording).map_or(0, <[_]>::len));
    let goals =
        if runs_left == 0 || is_long_run(&scenario.setup) { Vec::new() } else { goals(scenario, outcome) };
    if !goals.is_empty() {
        let first = RunHarm::of(outcome);
        let mut pauses = PauseSearch { scenario, first: &first, work, runner: &mut *runner, runs_left };
        remedies.extend(pauses.fixes(&goals).into_iter().map(Remedy::Tried));

        let wanted = (Share::QuickFixes.runs(work) as usize).max(RUNS_PER_GOAL * goals.len());
        let runs_left = pauses.runs_left.min(wanted);
        let candidates = Candidates::new(scenario, outcome, &goals, &cases);
        let experiments = Experiments::new(&candidates, runner, first, work, runs_left);
        remedies.extend(experiments.fixes(&goals).into_iter().map(Remedy::Tried));
    }
    remedies
}

/// The changes that the search would try for a run, without any budget.
#[must_use]
pub fn candidates<'a>(scenario: &'a Scenario, outcome: &RunOutcome) -> Candidates<'a> {
    Candidates::new(scenario, outcome, &goals(scenario, outcome), &cases(outcome))
}

fn goals(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Goal> {
    let info = ScenarioInfo::default();
    RunAnswer::new(&finished_run(&info, outcome, &[]), answer_input(scenario, outcome)).goals()
}

/// Why a further task is not advised, for each service that was down or has lost requests.
fn withheld_tasks(outcome: &RunOutcome, profiles: &Profiles) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    for service in outcome.recording.impact() {
        let is_harmed = !service.outages.is_empty() || service.requests().harmed() > 0;
        let profile = profiles.get(&service.name).filter(|_| is_harmed);
        let why = profile.and_then(|profile| withheld(DataRisk::Concurrency, profile, Situation::default()));
        remedies.extend(why.map(|why| Remedy::Withheld { service: service.name, why }));
    }
    remedies
}
