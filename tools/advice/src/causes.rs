//! Checks the causes of failed and late requests, outages and lost data by runs without them.

use reports::analysis::blame::{counterfactual, series_for_further_runs, wanted_experiments};
use reports::analysis::run::is_long_run;
use scenarios::Scenario;
use scenarios::budget::{Share, work};
use scenarios::runner::RunOutcome;
use scenarios::runner::further::Purpose;
use scenarios::runner::without::Fork;
use sim_core::Recording;
use sim_core::kernel::SortedSet;
use sim_core::metrics::counterfactual::{Counterfactual, Omitted};
use sim_core::model::command::{ServiceCommand, StackCommand};
use sim_core::model::{DockerCommand, Fact, Fault};

/// So many runs may lack the same commands and faults at different times, whatever they cost.
const ALIKE_MIN: u64 = 3;

/// What a run lacks, without its time.
#[derive(PartialEq)]
enum Kind<'a> {
    Command(&'a DockerCommand),
    /// Any update of the service, or any deployment of the stack, with this name.
    Release(&'a str),
    Fault(&'a Fault),
    Other(Omitted),
}

impl<'a> Kind<'a> {
    /// Releases count as repetitions, although each has another image. A run without each of them would make the cost quadratic.
    fn of_command(command: &'a DockerCommand) -> Self {
        if let DockerCommand::Service(ServiceCommand::Update { service, .. }) = command {
            Kind::Release(service)
        } else if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            Kind::Release(&deploy.stack)
        } else {
            Kind::Command(command)
        }
    }
}

/// Adds to a run, which must have kept its facts, the further runs that its reports need to check its causes. They take at most half
/// of the budget, and the search for fixes gets the rest. `run` calls a function for each of
/// some forks, and leaves out the runs that do not count.
pub fn check_causes(
    scenario: &Scenario,
    outcome: &mut RunOutcome,
    mut run: impl FnMut(Vec<Fork>, fn(Fork) -> Option<Counterfactual>) -> Vec<Counterfactual>,
) {
    // A long run has too many incidents to check, and its report claims no proof.
    if is_long_run(&scenario.setup) {
        return;
    }
    let budget = Purpose::Causes.runs(work(&outcome.simulation));
    let alike_max = Share::AlikeCauses.runs(work(&outcome.simulation)).max(ALIKE_MIN) as usize;
    let series = series_for_further_runs(&outcome.recording);
    let mut tried = SortedSet::new();
    let mut new_runs = Vec::new();
    // The results of some runs can make further ones necessary.
    loop {
        Counterfactual::add(new_runs, &mut outcome.recording);
        if tried.len() == budget {
            return;
        }
        let wanted = wanted_experiments(&outcome.recording, |without| {
            tried.len() < budget
                && count_alike(without, &tried, &outcome.recording) < alike_max
                && tried.insert(without.clone())
        });
        if wanted.is_empty() {
            return;
        }
        let finish = |fork: Fork| fork.run().map(|(without, run)| counterfactual(without, &run));
        new_runs = run(Fork::all(wanted, scenario, outcome, series), finish);
    }
}

/// How many of the `tried` runs lack the same kinds of parts as this one.
fn count_alike(without: &[Omitted], tried: &SortedSet<Vec<Omitted>>, recording: &Recording) -> usize {
    let kind = |part: &Omitted| {
        let Omitted::Entry(id) = part else { return Kind::Other(*part) };
        if let Some(Fact::Command { command, .. }) = recording.fact(*id).map(|record| &record.fact)
            && let Some(command) = recording.census.names().command(*command)
        {
            return Kind::of_command(command);
        }
        recording.census.faults().get(*id).map_or(Kind::Other(*part), |fault| Kind::Fault(&fault.kind))
    };
    tried.iter().filter(|other| other.iter().map(kind).eq(without.iter().map(kind))).count()
}
