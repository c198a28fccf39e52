//! A service lacks a variable that its image or its command needs.
use from_stack::inputs::required;
use from_stack::words::plain;
use sim_core::DataNote;
use sim_core::model::DataEvent;

use crate::findings::configured::ConfiguredService;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Proof, Topic, claim, commands};

pub(crate) const KIND: Kind = Kind {
    code: "variable-missing",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "the change removes a variable that the command or the health check still reads, or a known image does not get one that it needs to start without data",
        "A problem if it exits for that in a run",
    ],
    find: |evidence| deployed::each(evidence, in_plan),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

/// Applies the rule to a deployment. A task that exits only because it has left its data behind may stay with it on the real
/// nodes.
fn in_plan(service: &DeployedService<'_>) -> Option<Finding> {
    let finding = find(service)?;
    let has_moved =
        finding.witness.is_some() && service.lasting_mounts().iter().any(|data_mount| data_mount.is_declared);
    Some(finding.assumed_if(has_moved && !service.prepared.knows_nodes()))
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    // A missing `env_file` may have any variable.
    if commands::variables(service.container()).any(|(name, _)| service.is_unknown(name)) {
        return None;
    }
    Some(still_read(service).or_else(|| required(service))?.at_keys(&["environment"]))
}

/// Reports a variable that the change removes, and that the command or the health check still reads.
fn still_read(service: &ConfiguredService<'_>) -> Option<Finding> {
    let old = service.old_container()?;
    let new = service.container();
    let check = commands::check(new).map_or(&[][..], |(command, _)| command);
    let is_set = |container, name: &str| commands::variable(container, name).is_some();
    let scripts = [("command", commands::words(new).join(" ")), ("health check", check.join(" "))];
    scripts.iter().find_map(|(reader, script)| {
        let is_gone =
            |name: &&str| is_set(old, name) && !is_set(new, name) && !script.contains(&format!("{name}="));
        let variable = commands::references(script).find(is_gone)?;
        let text = format!(
            "The {reader} of {} still reads {}, which it no longer gets.",
            service.name,
            plain(variable)
        );
        Some(service.finding(&KIND, text, &[]).about(variable))
    })
}

/// Reports a variable that the image needs to create its data. A database that has run without the variable has its
/// data already, and does not need it.
fn required(service: &ConfiguredService<'_>) -> Option<Finding> {
    let context = service.context;
    let container = service.container();
    let lacking = |spec| required::lacking(context.setup, spec, context.unknown);
    let missing_variable = |note: &DataNote| {
        if let DataEvent::VariableMissing { variable } = &note.fact.event {
            Some(plain(variable))
        } else {
            None
        }
    };
    if let Some((run, variable)) = service
        .outcomes
        .iter()
        .find_map(|run| Some((run, run.data.iter().find_map(|(note, _)| missing_variable(note))?)))
    {
        let reason = format!(": {} needs it to create its data.", printable_image(&container.image));
        let text = claim(format!("{} exits, because it does not get {variable}", service.name), &reason);
        let finding = service
            .finding(&KIND, text, &[])
            .about(&variable)
            .shown_by(run, Proof::Ending)
            .at_level(Level::Problem);
        return Some(finding);
    }
    let data = service
        .known_image()
        .and(lacking(service.after))
        .filter(|_| service.before.and_then(lacking).is_none())?;
    let variable = data.missing_variable(container)?;
    let reason = format!(": {} exits if it starts without data.", printable_image(&container.image));
    let text = claim(format!("{} does not get {variable}", service.name), &reason);
    // A set-up requires the variable only where the service certainly starts without data.
    let is_required = context.setup.data_of(&container.image).is_some_and(|data| !data.requires.is_empty());
    Some(
        service
            .finding(&KIND, text, &[])
            .about(variable)
            .problem_if(is_required && service.starts_without_runs()),
    )
}
