//! `swarm-sim import`: turns dumps of a real cluster into a scenario.
use std::io::IsTerminal;

use dumps::{Dump, DumpFile};
use scenarios::limits::{self, Budget};

use crate::arguments::ImportArguments;
use crate::failure::CliError;
use crate::files::{STANDARD, label, read_input};
use crate::source::{import, parse_dump, year};
use crate::{ExitStatus, output};

/// How to make a dump, for people who have none yet.
const HOW_TO: &str = "make one with `swarm-sim dump -o cluster.json`, and give this file";

pub(crate) fn run(arguments: &ImportArguments) -> Result<ExitStatus, CliError> {
    if let Some(rates) = arguments.failures.rates()? {
        output::print_plain(&year::of_dump(&read_dump(&arguments.files)?, "the dump", rates)?.text()?)?;
        return Ok(ExitStatus::Passed);
    }
    let imported = import(&read_files(&arguments.files)?, arguments.values)?;
    let text = &imported.text;
    if arguments.values { output::print_replay(text) } else { output::print_plain(text) }?;
    for remark in &imported.remarks {
        output::print_remark(remark);
    }
    Ok(ExitStatus::Passed)
}

/// Reads the files of a dump, or standard input if there are none, and prints how its simulated copy differs.
pub(crate) fn read_dump(files: &[String]) -> Result<Dump, CliError> {
    parse_dump(&read_files(files)?).inspect(print_adjustments)
}

/// Prints a remark for each value of a dump that its simulated copy cannot have.
pub(super) fn print_adjustments(dump: &Dump) {
    dumps::adjust::adjustments(dump).iter().for_each(|remark| output::print_remark(remark));
}

pub(super) fn read_files(files: &[String]) -> Result<Vec<DumpFile>, CliError> {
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
    files.iter().map(read).collect()
}
