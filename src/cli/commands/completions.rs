//! `swarm-sim completions`: prints the completion script of a shell.
use clap::builder::PossibleValuesParser;
use scenarios::library;

use crate::arguments::CompletionsArguments;
use crate::failure::CliError;
use crate::{ExitStatus, help, output};

pub(crate) fn run(arguments: &CompletionsArguments) -> Result<ExitStatus, CliError> {
    let mut command = help::command();
    command.build();
    // Only the script gets these values: the real parser leaves the name to `new`, whose error is shorter.
    let names = PossibleValuesParser::new(library::names());
    let mut command = command.mut_subcommand("new", |new| {
        new.mut_args(|arg| if arg.get_id() == "from" { arg.value_parser(names.clone()) } else { arg })
    });
    // The generator panics if it cannot write, as into a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut command, help::PROGRAM, &mut script);
    // In the script for bash, clap_complete 4.6 spells a program name with a hyphen in two ways, so that nothing after
    // a command would be completed.
    output::print_plain(&String::from_utf8_lossy(&script).replace("swarm__subcmd__sim", "swarm__sim"))?;
    Ok(ExitStatus::Passed)
}
