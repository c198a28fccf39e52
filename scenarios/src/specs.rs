//! The specs that the commands of a timeline ask for, without a run.

use sim_core::kernel::SortedMap;
use sim_core::model::command::{ServiceCommand, StackCommand};
use sim_core::model::setup::{Stimulus, TimelineEntry};
use sim_core::model::standalone::LocalCommand;
use sim_core::model::{DockerCommand, ServiceSpec, Setup};

/// Every spec that a service of a scenario has at the start or gets from a command.
#[must_use]
pub fn services_of(setup: &Setup) -> Vec<ServiceSpec> {
    let mut specs = Vec::new();
    for service in &setup.initial.existing.services {
        let older = service.tasks.iter().filter_map(|task| task.older.as_deref());
        specs.extend(
            older.chain(&service.previous).chain([&service.create]).map(|create| create.spec.clone()),
        );
    }
    let position = |(index, spec): (usize, &ServiceSpec)| (spec.annotations.name.clone(), index);
    let mut latest: SortedMap<String, usize> = specs.iter().enumerate().map(position).collect();
    for command in commands_of(&setup.timeline) {
        for spec in specs_after(command, &|name| latest.get(name).map(|index| specs[*index].clone())) {
            latest.insert(spec.annotations.name.clone(), specs.len());
            specs.push(spec);
        }
    }
    specs
}

/// The specs of [`services_of`], and one for each standalone container.
pub(crate) fn programs_of(setup: &Setup) -> Vec<ServiceSpec> {
    let mut specs = services_of(setup);
    specs.extend(commands_of(&setup.timeline).filter_map(standalone_spec));
    specs
}

/// The container of `docker run` or `docker create`, as a service without a name.
pub(crate) fn standalone_spec(command: &DockerCommand) -> Option<ServiceSpec> {
    let DockerCommand::Local(local) = command else { return None };
    let (LocalCommand::Run { spec, .. } | LocalCommand::Create(spec)) = &**local else { return None };
    Some(ServiceSpec { task: spec.task.clone(), ..ServiceSpec::replicated("", "", 1) })
}

/// The services that a command creates or changes. `before` finds a service by its name.
pub(crate) fn specs_after(
    command: &DockerCommand,
    before: &dyn Fn(&str) -> Option<ServiceSpec>,
) -> Vec<ServiceSpec> {
    if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
        deploy.services.iter().map(|create| create.spec.clone()).collect()
    } else if let DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) =
        command
    {
        vec![create.spec.clone()]
    } else if let DockerCommand::Service(ServiceCommand::Update { service, changes, .. }) = command
        && let Some(mut spec) = before(service)
    {
        for change in changes {
            // Networks do not matter here, and the run reports what else is refused.
            let _ = change.apply(&mut spec, &|_| None);
        }
        vec![spec]
    } else {
        Vec::new()
    }
}

/// The docker commands of a timeline, in order.
pub(crate) fn commands_of(timeline: &[TimelineEntry]) -> impl Iterator<Item = &DockerCommand> {
    let commands = timeline.iter().flat_map(|entry| match &entry.stimulus {
        Stimulus::Commands { commands, .. } => &commands[..],
        Stimulus::Fault(_) | Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => &[],
    });
    commands.map(|client| &*client.command)
}
