//! `swarm-sim why`: explains the state of a task, node, service, command or traffic source.
use reports::{Run, why};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::suggest;
use sim_core::record::Keep;

use super::{describe, load, simulate};
use crate::arguments::{Format, WhyArguments};
use crate::failure::CliError;
use crate::{ExitStatus, advice, output};

/// The run ends at the time in question, so that the answer is about its end.
pub(crate) fn run(arguments: &WhyArguments) -> Result<ExitStatus, CliError> {
    let (source, mut scenario) = load(&arguments.selection)?;
    let until = scenario.setup.until;
    let at = arguments.at.unwrap_or(until);
    if at > until {
        let problem = format!("{at} is after the end of the run at {until}");
        return Err(CliError::refused(problem, "use --until to extend the run"));
    }
    scenario.setup.until = at;
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = simulate(&scenario, &source.label, || runner::run(&scenario, options, &mut NoRunObserver))?;
    let run = Run {
        scenario: &describe(&scenario, &source.label),
        recording: &outcome.recording,
        view: outcome.simulation.view(),
        trace_hash: outcome.simulation.trace_hash(),
        state_hashes: &outcome.state_hashes,
        expectations: &[],
        violations: outcome.simulation.violations(),
        placement: None,
        raft: None,
    };
    let answer = why(&run, &arguments.subject).map_err(|unknown| {
        let known = unknown.known.iter().map(String::as_str);
        let help = suggest::help(&unknown.name, known, "known subjects");
        CliError::refused(format!("{unknown} up to {at}"), help)
    })?;
    let remedies = match arguments.format {
        Format::Text if answer.lists_losses() && !arguments.no_advice => {
            advice::remedies(&scenario, &outcome)
        }
        Format::Text | Format::Json => Vec::new(),
    };
    let answer = answer.with_remedies(&remedies);
    match arguments.format {
        Format::Text => output::print(&answer.text())?,
        Format::Json => output::print_plain(&answer.json())?,
    }
    Ok(ExitStatus::Passed)
}
