//! What the simulated docker quotes of specs. It is concealed here, where it leaves a run, so that no sentence of a plan is
//! ever made of a secret.
use dumps::secrets::{HIDDEN, Secret, readable_name};
use sim_core::model::command::StackDeploy;
use sim_core::model::details::DockerError;
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::template::{self, TemplateError, TemplateValues};
use sim_core::model::{
    ContainerSpec, DataEvent, DataFact, Fact, HostId, Labels, ProxyFact, ProxyProblem, Setup, Task,
};
use sim_core::record::Recording;
use sim_core::record::quotations::quoting_facts;

use super::Trial;
use crate::words::variable_name;

/// Docker's error for a task, without the name of a missing program, which may be secret.
pub(super) fn task_error(task: &Task, setup: &Setup) -> String {
    let error = task.status.err.to_string();
    missing_program(&task.spec.container, setup).map(|program| program.omitted_from(&error)).unwrap_or(error)
}

fn missing_program(container: &ContainerSpec, setup: &Setup) -> Option<Secret> {
    setup.images.profile(&container.image, HostId(0)).missing_program(container).map(Secret::new)
}

/// The path or address that a volume gets from the options of its driver. `None` for other mounts, whose sources are
/// not secret.
pub fn address(mount: &Mount, setup: &Setup) -> Option<Secret> {
    let (_, place) = mount.place(setup);
    (mount.kind == MountKind::Volume && place != mount.source).then(|| Secret::new(place))
}

/// A copy of docker's `error` that is safe to print. An error about an invalid template is reworded without the
/// template.
pub(super) fn error(error: &DockerError, deploy: &StackDeploy) -> DockerError {
    let mut error = error.clone();
    if let Some(description) = reworded_template_error(&error, deploy) {
        error.api_message.clone_from(&description);
        error.printed.clone_from(&description);
        error.description = description;
    }
    error
}

/// A description of `error` that does not quote the template. `None` if no template of `deploy` has caused it.
fn reworded_template_error(error: &DockerError, deploy: &StackDeploy) -> Option<String> {
    let is_refused_service =
        |name: &String| error.attempt.as_ref().is_none_or(|attempt| attempt.name == *name);
    let specs = deploy
        .services
        .iter()
        .map(|create| &create.spec)
        .filter(|spec| is_refused_service(&spec.annotations.name));
    let mut templates = specs.map(|spec| &spec.task.container).flat_map(|container| {
        let variables = container.env.iter().filter_map(|variable| variable.split_once('='));
        variables.map(|(name, value)| (Some(name), value)).chain([(None, container.hostname.as_str())])
    });
    templates.find_map(|(variable, value)| {
        let mistake = template::expand(value, &TemplateValues::same("name", &Labels::new())).err();
        let reason = match mistake.filter(|mistake| error.description.contains(&mistake.to_string()))? {
            TemplateError::Refused(_) => {
                "what follows `{{` in the value is not a valid template, or has an unknown field"
            }
            TemplateError::NotSimulated(_) => "a part of the template in the value is not simulated",
        };
        Some(match variable.map(variable_name) {
            Some(name) => format!("expanding env failed: expanding env \"{name}={HIDDEN}\": {reason}"),
            None => format!("expanding hostname failed: {reason}"),
        })
    })
}

/// Returns `recording` without the values in its facts that may be secret.
pub(super) fn concealed(mut recording: Recording, trial: &Trial<'_>) -> Recording {
    let existing = trial.setup.initial.existing.services.iter();
    let existing = existing.flat_map(|service| std::iter::once(&service.create).chain(&service.previous));
    let deployed = trial.prepared.was.iter().chain([&trial.deploy]).flat_map(|deploy| &deploy.services);
    let containers = existing.chain(deployed).map(|create| &create.spec.task.container);
    let programs: Vec<Secret> =
        containers.clone().filter_map(|container| missing_program(container, &trial.setup)).collect();
    conceal_errors(&mut recording, &programs, &trial.deploy);
    let addresses =
        containers.flat_map(|container| &container.mounts).filter_map(|mount| address(mount, &trial.setup));
    let addresses: Vec<Secret> = addresses.filter(|secret| secret.address() != secret.expose()).collect();
    conceal_data_and_proxy_facts(&mut recording, &addresses);
    recording
}

/// Removes the names of missing `programs` from task errors, and invalid templates from the errors of commands.
fn conceal_errors(recording: &mut Recording, programs: &[Secret], deploy: &StackDeploy) {
    let mut facts = std::mem::take(&mut recording.facts);
    for record in &mut facts {
        if let Fact::TaskState { err, .. } = &mut record.fact {
            programs.iter().for_each(|program| *err = program.omitted_from(err).into());
        } else if let Fact::Answer { command, stderr, .. } = &mut record.fact {
            for original in &recording.command_details(*command).errors {
                *stderr = stderr.replace(&original.description, &error(original, deploy).description).into();
            }
        }
    }
    recording.facts = facts;
}

/// Conceals the `addresses` of volumes, and the labels and values that proxies complain about.
fn conceal_data_and_proxy_facts(recording: &mut Recording, addresses: &[Secret]) {
    let (facts, notes) = quoting_facts(recording);
    for record in facts {
        if let Fact::Data(fact) = &mut record.fact {
            conceal_addresses(fact, addresses);
        } else if let Fact::Proxy(ProxyFact::Notices { problem, name, .. }) = &mut record.fact {
            // Other complaints quote only names.
            if [ProxyProblem::InvalidValue, ProxyProblem::NotSimulated].contains(problem) {
                *name = Secret::new(&**name).proxy_setting().into();
            } else if *problem == ProxyProblem::UnknownLabel {
                *name = readable_name(name).into();
            }
        }
    }
    notes.iter_mut().for_each(|note| conceal_addresses(&mut note.fact, addresses));
}

/// In each source that `fact` names, replaces the longest prefix that is one of `addresses` by its printable form.
fn conceal_addresses(fact: &mut DataFact, addresses: &[Secret]) {
    let mut sources = vec![&mut fact.copy.source];
    if let DataEvent::Empty { left } | DataEvent::Older { left, .. } | DataEvent::Foreign { left, .. } =
        &mut fact.event
    {
        sources.push(&mut left.copy.source);
    }
    for source in sources {
        let containing = addresses.iter().filter(|secret| source.starts_with(secret.expose()));
        if let Some(secret) = containing.max_by_key(|secret| secret.expose().len()) {
            *source = format!("{}{}", secret.address(), &source[secret.expose().len()..]).into();
        }
    }
}
