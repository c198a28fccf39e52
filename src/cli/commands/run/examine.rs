//! The third step of `run`: further runs that check causes, try fixes, break ties otherwise and compare with Kubernetes.

use reports::Remedy;
use reports::analysis::sites::fixes::SiteFixes;
use scenarios::kubernetes::{self, Comparison};
use scenarios::runner::RunOutcome;
use scenarios::ties::{Scope, TieCheck, TieEffects};
use scenarios::{Scenario, ScenarioOptions};

use super::load::Loaded;
use super::print::{print_story_early, shows_whole_report, writes_json};
use crate::arguments::RunArguments;
use crate::commands::{end_of_comparison, simulate, stack_for_both};
use crate::failure::CliError;
use crate::source::ScenarioSource;
use crate::ties;
use crate::{advice, progress};

/// What further runs have shown about a run.
pub(super) struct Examined {
    pub(super) remedies: Vec<Remedy>,
    /// What helps the sites in the year of a stack or a dump.
    pub(super) site_fixes: SiteFixes,
    pub(super) ties: TieEffects,
    pub(super) comparison: Option<Comparison>,
    /// The scenario of the comparison, if it has more steps than that of the run.
    pub(super) extended: Option<Scenario>,
}

pub(super) fn examine(
    arguments: &RunArguments,
    loaded: &Loaded,
    outcome: &mut RunOutcome,
) -> Result<Examined, CliError> {
    let Loaded { scenario, source, .. } = loaded;
    advice::check_causes(scenario, outcome);
    let outcome = &*outcome;
    let site_fixes = site_fixes(arguments, loaded, outcome)?;

    let (mut comparison, mut extended) = (None, None);
    if arguments.also.has_kubernetes() {
        let compared = compare(arguments, scenario, source, outcome)?;
        (comparison, extended) = (Some(compared.0), compared.1);
    }

    // Beside Kubernetes, the terminal has no room for the advice about Swarm.
    let shows_advice = comparison.is_none()
        || shows_whole_report(arguments, outcome)
        || writes_json(arguments)
        || arguments.report.is_some();
    let wants_advice = shows_advice && !arguments.no_advice;

    // The check of ties runs beside the search for advice. Both can take seconds, in which the user can read the story.
    let tie_check = (!arguments.no_tie_check).then(|| TieCheck::new(scenario, outcome, Scope::Run));

    let (ties, remedies) = ties::effects_beside(tie_check, || {
        print_story_early(arguments, loaded, outcome)?;
        Ok::<_, CliError>(if wants_advice { advice::remedies(scenario, outcome) } else { Vec::new() })
    });

    Ok(Examined { remedies: remedies?, site_fixes, ties, comparison, extended })
}

/// Tries fixes for the sites of a stack or a dump, if the run is its year.
fn site_fixes(
    arguments: &RunArguments,
    loaded: &Loaded,
    outcome: &RunOutcome,
) -> Result<SiteFixes, CliError> {
    let Loaded { scenario, source, .. } = loaded;
    let Some(year) = source.year.as_ref().filter(|_| !arguments.no_advice) else {
        return Ok(SiteFixes::default());
    };

    let options = ScenarioOptions {
        seed: Some(scenario.seed),
        sets: Vec::from_iter(scenario.parameters.clone()),
        until: arguments.selection.until,
    };
    let bar = progress::growing_bar("runs that look for fixes");
    let fixes = simulate(scenario, &source.label, || {
        progress::metered(&bar, |meter| year.fixes(outcome, &options, meter))
    });
    bar.finish_and_clear();
    fixes
}

/// Runs the scenario under Kubernetes. For a stack file, also returns the longer scenario that both systems get.
fn compare(
    arguments: &RunArguments,
    scenario: &Scenario,
    source: &ScenarioSource,
    outcome: &RunOutcome,
) -> Result<(Comparison, Option<Scenario>), CliError> {
    progress::counting("comparing with Kubernetes", progress::Unit::VirtualSeconds, || {
        let extended = stack_for_both(source, scenario, arguments.selection.until)?;
        let end = end_of_comparison(&arguments.selection);
        let comparison = simulate(scenario, &source.label, || {
            let comparison = match &extended {
                Some(extended) => kubernetes::compare(extended, end),
                None => kubernetes::compare_run(scenario, &outcome.recording, end),
            };
            if arguments.no_advice { comparison } else { comparison.with_trials() }
        })?;
        Ok((comparison.with_details(arguments.also.details), extended))
    })
}
