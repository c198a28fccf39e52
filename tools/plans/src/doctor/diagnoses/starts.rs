//! Containers that the engine does not create or start.
use docker_api::FileTarget;
use dumps::errors::ErrorClass;
use dumps::history::TaskRecord;
use from_stack::words::{cpus, memory};
use sim_core::model::obstacle::{Obstacle, Rejection};

use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;
use crate::doctor::{Repair, Topic, shell};

pub(super) const PROGRAM: Kind = Kind {
    code: "no-program",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NoProgram],
    text: "Tasks of {services} do not start: the program cannot be run.",
    causes: &[(
        "The command or entry point is not in {image}, or is not executable.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Table(Obstacle::Rejected(Rejection::Command)),
};

pub(super) const USER: Kind = Kind {
    code: "no-user",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NoUser],
    text: "Tasks of {services} do not start: the user is unknown.",
    causes: &[("{image} has no user or group of that name.", "docker service ps --no-trunc {service}")],
    advice: Advice::Text("Give the user as a number, or add it to the image."),
};

pub(super) const LIMIT: Kind = Kind {
    code: "invalid-limit",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Limit],
    text: "Tasks of {services} do not start: the engine refuses a resource limit.",
    causes: &[(
        "The CPU limit is above the CPUs of the node or below 0.01, or the memory limit below 6 MB or the reservation.",
        "docker service inspect --pretty {service}",
    )],
    advice: Advice::Table(Obstacle::Rejected(Rejection::Limits)),
};

pub(super) const LOGGING: Kind = Kind {
    code: "logging-failed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Logging],
    text: "Tasks of {services} do not start: the log driver fails.",
    causes: &[(
        "Its server does not answer, or the driver or an option is unknown.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text("Bring the log server back, or correct the driver."),
};

pub(super) const FILES: Kind = Kind {
    code: "secret-missing",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Files],
    text: "Tasks of {services} do not start: a secret or config is missing.",
    causes: &[(
        "It was removed, and the spec, perhaps after a rollback, still has its ID.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text(
        "Create it again, and deploy the service again. `docker service update` alone keeps the old ID.",
    ),
};

pub(super) const OTHER: Kind = Kind {
    code: "not-started",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::NotStarted],
    text: "Tasks of {services} do not start.",
    causes: &[("The whole error has the reason.", "docker service ps --no-trunc {service}")],
    advice: Advice::Table(Obstacle::Rejected(Rejection::Imported)),
};

/// The engine refuses lower limits.
const NANO_CPUS_MIN: i64 = 10_000_000;
const MEMORY_BYTES_MIN: i64 = 6 << 20;

/// A limit that the engine refuses.
pub(super) struct InvalidLimit {
    pub(super) cause: String,
    flag: &'static str,
    /// A value that the engine accepts.
    valid: String,
    is_too_high: bool,
}

/// The limit in the spec of a task that the engine of its node refuses.
pub(super) fn invalid_limit(case: &Case<'_>, record: &TaskRecord<'_>) -> Option<InvalidLimit> {
    let resources = &record.task.spec.resources;
    let limits = resources.limits.as_ref()?;
    let node = &record.task.node_id;
    let available = case.node(node).map_or(0, |node| node.description.resources.nano_cpus);
    let reserved = resources.reservations.as_ref().map_or(0, |reserved| reserved.memory_bytes);
    let (cpu_limit, memory_limit) = (cpus(limits.nano_cpus), memory(limits.memory_bytes));
    let too_low = |cause, flag, valid| Some(InvalidLimit { cause, flag, valid, is_too_high: false });
    if (1..limits.nano_cpus).contains(&available) {
        let valid = cpus(available);
        let cause = format!("Its limit is {cpu_limit} CPUs, and {} has {valid}.", case.hostname(node));
        Some(InvalidLimit { cause, flag: "--limit-cpu", valid, is_too_high: true })
    } else if (1..NANO_CPUS_MIN).contains(&limits.nano_cpus) {
        let cause = format!("Its limit is {cpu_limit} CPUs, and the engine needs at least 0.01.");
        too_low(cause, "--limit-cpu", cpus(NANO_CPUS_MIN))
    } else if (1..MEMORY_BYTES_MIN).contains(&limits.memory_bytes) {
        let cause = format!("Its memory limit is {memory_limit}, and the engine needs at least 6m.");
        too_low(cause, "--limit-memory", memory(reserved.max(256 << 20)))
    } else if (1..reserved).contains(&limits.memory_bytes) && record.class() == Some(ErrorClass::Limit) {
        let cause = format!("Its memory limit of {memory_limit} is below its reservation.");
        too_low(cause, "--limit-memory", memory(reserved))
    } else {
        None
    }
}

/// Names a limit that the engine refuses, even if the error is concealed, and offers a valid one.
pub(super) fn explain_limit(group: &Group<'_, '_>, draft: &mut Draft) {
    let Some(limit) = invalid_limit(group.case, group.task()) else { return };
    let flags = [limit.flag, &limit.valid];
    draft.candidates.push(match limit.is_too_high {
        true => group.updates("Lower the limit.", &flags),
        false => group.updates("Raise the limit.", &flags).assuming("that is enough"),
    });
    draft.set_cause(limit.cause);
    draft.row.whole_error = None;
}

/// Offers to create the secrets and configs again that the cluster lacks, and to give the service their new IDs. None if its spec has neither.
pub(super) fn explain_files(group: &Group<'_, '_>, draft: &mut Draft) -> Option<()> {
    let (dump, service) = (group.case.dump, group.service());
    let container = &service.service.spec.task_template.container_spec;
    let secrets = container
        .secrets
        .iter()
        .filter(|used| dump.secrets.iter().all(|secret| secret.name != used.secret_name));
    let configs = container
        .configs
        .iter()
        .filter(|used| dump.configs.iter().all(|config| config.name != used.config_name));
    let mut missing: Vec<(&str, &String, &FileTarget)> =
        secrets.map(|used| ("secret", &used.secret_name, &used.file)).collect();
    missing.extend(configs.filter_map(|used| Some(("config", &used.config_name, used.file.as_ref()?))));
    let mut commands: Vec<String> = missing
        .iter()
        .map(|(kind, name, _)| format!("docker {kind} create {} FILE", shell::operand(name, "NAME")))
        .collect();
    if missing.is_empty() {
        // One of them was created again, which gave it another ID.
        missing.extend(container.secrets.iter().map(|used| ("secret", &used.secret_name, &used.file)));
        missing.extend(
            container
                .configs
                .iter()
                .filter_map(|used| Some(("config", &used.config_name, used.file.as_ref()?))),
        );
    }
    missing.first()?;
    let mut flags = Vec::new();
    for (kind, name, FileTarget { name: target, uid, gid, mode, .. }) in missing {
        let reference = format!("source={name},target={target},uid={uid},gid={gid},mode=0{mode:o}");
        flags.extend([format!("--{kind}-rm"), name.clone(), format!("--{kind}-add"), reference]);
    }
    let text = if commands.is_empty() {
        "Give the service the new ID of what was created again."
    } else {
        "Create it again from its file, and give the service its new ID."
    };
    commands.push(shell::docker(
        &group.case.update(service, &flags.iter().map(String::as_str).collect::<Vec<_>>()),
    ));
    draft.row.repairs.push(Repair { text: text.to_owned(), commands, ..Repair::default() });
    Some(())
}
