//! Docker commands that have failed or have left their service as it was, and that no expectation is about.
use std::ops::RangeInclusive;

use reports::analysis::untested::UntestedKind;
use reports::phrases::shortened;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::command::ServiceCommand;
use sim_core::model::details::ErrorKind;
use sim_core::model::setup::ClientCommand;
use sim_core::model::{CommandId, DockerCommand};

use super::Finished;
use crate::declared::{Gap, Reason};
use crate::expect::ExpectationSubject;
use crate::words::{Words, words};

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let mut commands: SortedMap<CommandId, &ClientCommand> =
        run.commands().into_iter().map(|(_, command)| (command.id, command)).collect();
    for expectation in &run.scenario.expectations {
        if let ExpectationSubject::Command { commands: judged, .. } = &expectation.subject {
            for id in judged {
                commands.remove(id);
            }
        }
    }
    // A command that repeats has the same line and text each time. One effect is enough.
    let mut effective = SortedSet::new();
    let mut idle = Vec::new();
    for (id, period) in &run.usage.answered {
        let Some((command, (line, exit))) = commands.get(id).zip(run.line_of(*id, *period.start())) else {
            continue;
        };
        let entry = (line, &*command.line);
        match reason(command, period, exit, run) {
            Some(reason) => idle.push((entry, reason.about(UntestedKind::Command, "", line))),
            None => {
                effective.insert(entry);
            }
        }
    }
    let mut listed = SortedSet::new();
    idle.retain(|(entry, _)| !effective.contains(entry) && listed.insert(*entry));
    idle.into_iter().map(|(_, gap)| gap).collect()
}

/// Why a command had no effect. `script_exit` is the exit code of its line, if that is one of a script.
fn reason(
    command: &ClientCommand,
    period: &RangeInclusive<SimTime>,
    script_exit: Option<u8>,
    run: &Finished<'_>,
) -> Option<Reason> {
    let errors = &run.simulation.view().command_details(command.id).errors;
    if errors.is_empty() {
        return same_spec(&command.command, period, run);
    }
    // A request without an answer may still take effect, and a script may handle an error.
    if script_exit == Some(0) || errors.iter().all(|error| error.kind == ErrorKind::TimedOut) {
        return None;
    }
    let printed: Vec<&str> = errors.iter().map(|error| error.printed.trim()).collect();
    let fix = if script_exit.is_some() {
        words!("untested-command.script")
    } else {
        words!("untested-command.fix")
    };
    Some(Reason::new(words!("untested-command", error = shortened(&printed.join("; "))), fix))
}

/// The reason if `service update` has set only values that its service had, and has met no unfinished update.
fn same_spec(
    command: &DockerCommand,
    period: &RangeInclusive<SimTime>,
    run: &Finished<'_>,
) -> Option<Reason> {
    let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command else {
        return None;
    };
    let meanwhile = (service.clone(), *period.start())..=(service.clone(), *period.end());
    let is_unchanged =
        run.usage.specs.contains_key(service) && run.usage.service_changes.range(meanwhile).next().is_none();
    let problem = words!("untested-same-spec", service = &**service);
    (is_unchanged && !changes.is_empty()).then(|| Reason::new(problem, words!("untested-same-spec.fix")))
}
