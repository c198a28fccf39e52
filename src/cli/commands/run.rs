//! `swarm-sim run`: runs one scenario and prints its story or JSON.
mod examine;
mod folder;
mod load;
mod print;
mod report;
mod short;
mod simulate;
mod tables;
mod without;

use crate::ExitStatus;
use crate::arguments::RunArguments;
use crate::failure::CliError;
use crate::files::Transaction;

pub(crate) fn run(arguments: &RunArguments) -> Result<ExitStatus, CliError> {
    if !arguments.without.is_empty() {
        return without::run(arguments);
    }

    let mut files = Transaction::default();
    let loaded = load::load(arguments)?;
    let mut simulated = simulate::simulate(arguments, &loaded, &mut files)?;
    let examined = examine::examine(arguments, &loaded, &mut simulated.outcome)?;
    print::print(arguments, &loaded, &simulated, &examined, files)?;

    let passed = simulated.outcome.passed() && !simulated.outcome.notes.fails();
    // The process is about to end. Dropping a million tasks one by one would take seconds.
    std::mem::forget(simulated);
    Ok(if passed { ExitStatus::Passed } else { ExitStatus::Failed })
}
