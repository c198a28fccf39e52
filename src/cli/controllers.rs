//! `--controller NAME=COMMAND`: matches commands with the controllers that a scenario declares. Only this option names a command, so
//! reading a scenario never executes anything.
#[cfg(unix)]
mod child;
#[cfg(unix)]
mod command;
#[cfg(unix)]
mod isolation;
#[cfg(unix)]
mod sockets;

use reports::analysis::controllers::{ControllerDefect, TickEnd};
use reports::wording::time::time_as_written;
use scenarios::cluster::processes::seam::SharedProgram;
use scenarios::controllers::DeclaredController;
use scenarios::runner::RunOutcome;
use scenarios::{Problem, Scenario, ScenarioError, ScenarioErrors, suggest};

use crate::arguments::ControllerArguments;
use crate::failure::CliError;
use crate::output;

/// The programs of a command line, by the names of their controllers.
#[derive(Clone, Default)]
pub(crate) struct Programs(Vec<(String, SharedProgram)>);

impl Programs {
    pub(crate) fn of(arguments: &ControllerArguments) -> Result<Self, CliError> {
        let mut programs: Vec<(String, SharedProgram)> = Vec::new();
        for (name, line) in &arguments.controllers {
            if programs.iter().any(|(known, _)| known == name) {
                return Err(CliError::refused(
                    format!("--controller names {name} twice"),
                    "give each controller one command",
                ));
            }
            programs.push((name.clone(), program(line)?));
        }
        Ok(Programs(programs))
    }

    /// Gives each controller of a scenario its program. It is an error if one has none.
    pub(crate) fn bind(&self, scenario: &mut Scenario) -> Result<(), ScenarioErrors> {
        let declared = scenario.controllers.as_slice();
        if declared.is_empty() {
            return Ok(());
        }
        let lacks_program =
            |controller: &&DeclaredController| self.0.iter().all(|(name, _)| *name != controller.name);
        if let Some(DeclaredController { name, at, .. }) = declared.iter().find(lacks_program) {
            let problem = Problem::Refused(format!("the controller {name} has no command"));
            let help =
                format!("add `--controller {name}='COMMAND'`, which `run`, `test`, `why` and `storm` take");
            return Err(ScenarioError::new(at.clone(), problem, help).into());
        }
        scenario.programs.clone_from(&self.0);
        Ok(())
    }

    /// Refuses a program that none of these scenarios has a controller for.
    pub(crate) fn check_used<'a>(
        &self,
        scenarios: impl IntoIterator<Item = &'a Scenario>,
    ) -> Result<(), CliError> {
        let declared = scenarios.into_iter().flat_map(|scenario| scenario.controllers.as_slice());
        let known: Vec<&str> = declared.map(|controller| controller.name.as_str()).collect();
        let Some((name, _)) = self.0.iter().find(|(name, _)| !known.contains(&name.as_str())) else {
            return Ok(());
        };
        let help = match known[..] {
            [] => format!(
                "declare it in the scenario: `controllers: [{{ name: {name}, on: manager-1, every: 60s }}]`"
            ),
            _ => suggest::help(name, known.iter().copied(), "controllers"),
        };
        Err(CliError::refused(format!("--controller names {name}, which no scenario declares"), help))
    }
}

#[cfg(unix)]
fn program(line: &str) -> Result<SharedProgram, CliError> {
    static CHOSEN: std::sync::OnceLock<isolation::Isolation> = std::sync::OnceLock::new();
    // The user is asked once for all controllers.
    let isolation = CHOSEN.get().copied().map_or_else(isolation::Isolation::choose, Ok)?;
    let isolation = *CHOSEN.get_or_init(|| isolation);
    Ok(SharedProgram(std::sync::Arc::new(command::ShellCommand::new(line, isolation))))
}

#[cfg(not(unix))]
fn program(_line: &str) -> Result<SharedProgram, CliError> {
    Err(CliError::refused("--controller needs Unix sockets and process groups", "run it under WSL"))
}

impl From<&ControllerDefect> for CliError {
    fn from(ControllerDefect { problem, help }: &ControllerDefect) -> Self {
        CliError::refused(reports::on_one_line(problem), help)
    }
}

/// Fails if a controller could not be tested in a run.
pub(crate) fn check(outcome: &RunOutcome) -> Result<(), CliError> {
    outcome.notes.controller_defect().map_or(Ok(()), |defect| Err(defect.into()))
}

/// Shows what each controller has printed last in its first tick that failed. That is no part of the answer, because it can differ
/// between equal runs.
pub(crate) fn remark_on_failed_ticks(outcome: &RunOutcome) {
    for log in &outcome.notes.controllers {
        for tick in &log.ticks {
            if let TickEnd::Exited { code: 1.., last_line } = &tick.end
                && !last_line.is_empty()
            {
                let (at, line) = (time_as_written(tick.at), reports::on_one_line(last_line));
                output::print_remark(&format!("{} has printed in its tick at {at}: {line}", log.name));
                break;
            }
        }
    }
}
