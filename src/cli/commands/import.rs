//! `swarm-sim import`: turns dumps of a real cluster into a scenario.
use std::io::IsTerminal;

use scenarios::dump::{Dump, DumpError, DumpFile, Values};
use scenarios::limits::{self, Budget};
use sim_core::model::setup::Ties;

use crate::arguments::ImportArguments;
use crate::failure::CliError;
use crate::files::read_input;
use crate::source::{STANDARD, label};
use crate::{ExitStatus, output, ties};

/// How to make a dump, for people who have none yet.
const HOW_TO: &str = "on a manager, run `docker node inspect $(docker node ls -q) > nodes.json`, \
                      `docker service inspect $(docker service ls -q) > services.json` and the like, and give these files";

pub(crate) fn run(arguments: &ImportArguments) -> Result<ExitStatus, CliError> {
    let values = if arguments.values { Values::Keep } else { Values::Remove };
    let imported = read_dump(&arguments.files)?.to_scenario(values);
    output::print_plain(&ties::written_into(&imported.text, "the scenario", Ties::Seeded)?)?;
    for remark in &imported.remarks {
        output::print_remark(remark);
    }
    Ok(ExitStatus::Passed)
}

/// Reads the files of a dump, or standard input if there are none.
pub(crate) fn read_dump(files: &[String]) -> Result<Dump, CliError> {
    let standard = [STANDARD.to_owned()];
    let files = match files {
        [] if std::io::stdin().is_terminal() => {
            return Err(CliError::refused("`swarm-sim import` needs a dump", HOW_TO));
        }
        [] => &standard,
        files => files,
    };
    let mut total = Budget::new(&limits::DUMP_FILES);
    let read = |name: &String| {
        let contents = read_input(name, &limits::DUMP_FILES)?;
        total.spend(contents.len())?;
        Ok(DumpFile { name: label(name).to_owned(), contents })
    };
    let files = files.iter().map(read).collect::<Result<Vec<DumpFile>, CliError>>()?;
    Dump::read(&files).map_err(|error| {
        let DumpError { at, problem, help } = error;
        CliError::refused(format!("{at}: {problem}"), help)
    })
}
