//! Programs that exit, are unhealthy or are killed.
use advice::evidence::Evidence;
use dumps::errors::ErrorClass;
use dumps::history::{Condition, ServiceHistory, TaskRecord};
use from_stack::specs::memory_limit;
use from_stack::words::{age, list, memory};
use scenarios::known_images;
use sim_core::model::obstacle::{Obstacle, ObstacleKind, Rejection};
use sim_core::model::spec::{DEFAULT_RESTART_DELAY, HealthConfig};
use sim_core::model::task::NonZeroExit;
use sim_core::model::{OomScope, TaskState};
use sim_core::record::restart_loops::LOOP_LENGTH_MIN;

use super::rollback;
use crate::doctor::case::{Case, wanted};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;
use crate::doctor::{Cause, Topic, settings};
use crate::findings::Level;

pub(super) const EXIT: Kind = Kind {
    code: "program-exits",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Exit],
    text: "Tasks of {services} exit with an error.",
    causes: &[(
        "The program ends with an error, which its log should show.",
        "docker service logs --tail 30 {service}",
    )],
    advice: Advice::Table(Obstacle::Exits { code: 1 }),
};

pub(super) const COMPLETE: Kind = Kind {
    code: "program-completes",
    topic: Topic::FailingTasks,
    errors: &[],
    text: "Tasks of {services} exit with code 0, and are restarted again and again.",
    causes: &[
        (
            "The program has nothing to do, or goes into the background.",
            "docker service logs --tail 30 {service}",
        ),
        (
            "Swarm stops it because its health check, or the image's, fails.",
            "ssh {node} docker events --since 10m --until 0s --filter event=health_status",
        ),
    ],
    advice: Advice::Text(
        "Keep the program in the foreground and healthy. If it is meant to run once, make it a job.",
    ),
};

pub(super) const UNHEALTHY: Kind = Kind {
    code: "unhealthy",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Unhealthy],
    text: "Tasks of {services} fail their health check, so Swarm stops them.",
    causes: &[
        (
            "The program starts more slowly than the check allows, hangs, or lacks something that it needs.",
            "docker service logs --tail 30 {service}",
        ),
        (
            "The check itself is wrong, or the image lacks its tool. On {node}, this shows its output:",
            "docker inspect --format '{{json .State.Health}}' $(docker ps -lq -f name={service})",
        ),
    ],
    advice: Advice::Text("Correct the program or the check."),
};

pub(super) const KILLED: Kind = Kind {
    code: "killed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Killed],
    text: "Tasks of {services} are killed with SIGKILL.",
    causes: &[
        (
            "The kernel kills them for lack of memory, at their limit or that of the node.",
            "ssh {node} journalctl -k --grep oom -n 5",
        ),
        (
            "Somebody or something else kills the containers.",
            "ssh {node} docker events --since 10m --until 0s --filter event=kill",
        ),
    ],
    advice: Advice::Text("Give the program more memory, or make it use less."),
};

pub(super) const UNKNOWN: Kind = Kind {
    code: "tasks-fail",
    topic: Topic::FailingTasks,
    errors: &[],
    text: "Tasks of {services} fail.",
    causes: &[("The whole error has the reason.", "docker service ps --no-trunc {service}")],
    advice: Advice::Table(Obstacle::Rejected(Rejection::Imported)),
};

/// Refines the row for programs that have run and ended, by their health check, their exit code and their spec.
pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let task = group.task();
    let replica = group.replica();
    let spec = case.spec(group.service().name());
    if replica.condition == Condition::Looping
        && task.state == TaskState::Failed
        && replica.ends.len() >= LOOP_LENGTH_MIN
    {
        let pace = if case.pasted.is_none() {
            format!(": one ends about every {}", age(task.took))
        } else {
            String::new()
        };
        draft.row.text += &format!(" It is a crash loop{pace}.");
    }
    let has_own_delay = task.restart_delay().as_nanos() > DEFAULT_RESTART_DELAY.as_nanos().into()
        && !case.is_server(group.service());
    if task.state == TaskState::Complete && (case.pasted.is_some() || has_own_delay) {
        draft.row.level = Level::Warning;
        draft.row.notes.push("If it is meant to run periodically, that is as it should be.".to_owned());
    }
    let check =
        spec.and_then(|spec| spec.task.container.health.as_ref()).filter(|check| check.test.len() > 1);
    let exit = NonZeroExit::of(task.error());
    if task.obstacle() == Some(ObstacleKind::Unhealthy) {
        explain_unhealthy(group, check, draft);
        return;
    }
    let meaning = match exit.map(|exit| exit.code) {
        Some(126) => "By convention, 126 means that a command is not executable.".to_owned(),
        Some(127) => "By convention, 127 means that a command or a library was not found.".to_owned(),
        Some(132) => {
            let node = case.hostname(&task.task.node_id);
            format!(
                "132 is SIGILL: the program needs instructions that the CPU of {node} lacks. It needs another build or another node."
            )
        }
        Some(139) => "139 is SIGSEGV: the program crashes.".to_owned(),
        Some(143) => "143 is SIGTERM: something stops the program.".to_owned(),
        Some(255) => "Besides programs, a restart of the engine or the host gives the code 255.".to_owned(),
        Some(137) => {
            let Some(limit) = spec.and_then(memory_limit) else { return };
            if let Some(host) = case.copy.as_ref().and_then(|copy| copy.host(&task.task.node_id)) {
                let obstacle = Obstacle::OutOfMemory {
                    scope: OomScope::Container,
                    host,
                    available_bytes: limit.unsigned_abs(),
                };
                draft.candidates.extend(settings::candidates(group, obstacle, &Evidence::default()));
            }
            format!(
                "The kernel kills them at their memory limit of {}, or when the node has no memory left.",
                memory(limit)
            )
        }
        _ => {
            if locked_by_sibling(group, draft).is_some() || missing_callee(group, draft).is_some() {
                return;
            }
            note_silent_neighbours(group, draft);
            if task.state == TaskState::Complete
                && spec
                    .zip(case.copy.as_ref())
                    .is_some_and(|(spec, copy)| copy.setup.images.ends_at_once(&spec.task.container))
            {
                draft.row.causes.truncate(1);
                draft.candidates.push(group.updates(
                    "Give it its command; this one only keeps it running.",
                    &["--args", "tail -f /dev/null"],
                ));
            }
            let Some(known) = known_cause(case, group.service()) else { return };
            known
        }
    };
    draft.row.causes[0].text = meaning;
}

/// Explains tasks that their health check stops. `check` is the one in their spec, if they do not use the image's.
fn explain_unhealthy(group: &Group<'_, '_>, check: Option<&HealthConfig>, draft: &mut Draft) {
    let task = group.task();
    let replica = group.replica();
    if task.state == TaskState::Complete {
        // A program that ends cleanly on the stop signal leaves no trace of its failed check.
        draft.row.causes.reverse();
        let node = group.case.hostname(&task.task.node_id);
        let values = vec![("node", node), ("service", group.service().name().to_owned())];
        draft.row.causes.splice(1..1, UNHEALTHY.draft(&values).row.causes.pop());
    }
    if check.is_some_and(|check| check.always_fails()) {
        draft.set_cause("The command of the check fails whatever the program does.");
        "Correct the health check.".clone_into(&mut draft.advice);
        draft
            .candidates
            .push(group.updates("Turn the check off until you have corrected it.", &["--no-healthcheck"]));
        return;
    }
    // A task that runs has passed its check.
    if !replica.tasks[0].runs() && task.lifetime().as_secs() < 300 {
        let obstacle = Obstacle::Unhealthy { was_healthy: false, was_listening: false };
        draft.candidates.extend(settings::candidates(group, obstacle, &Evidence::default()));
        let correction = "If the check is wrong, correct it with `docker service update --health-cmd`.";
        draft.candidates.push(group.assumed(correction, "", &[]));
    }
}

/// Adds the cause that a working replica on the same node has the local data open. None if there is no such replica.
fn locked_by_sibling(group: &Group<'_, '_>, draft: &mut Draft) -> Option<()> {
    let service = group.service();
    // A template gives each task a volume of its own.
    let mount = group.case.local_mount(service).filter(|mount| !mount.source.contains(".Task."))?;
    let working: Vec<_> = service.replicas.iter().filter_map(|replica| replica.working()).collect();
    working.iter().find(|sibling| sibling.task.node_id == group.task().task.node_id)?;
    let text = format!("Another task of it on that node has {} open, and may have locked it.", mount.source);
    draft.row.causes.insert(0, Cause { text, check: None });
    if working.len() < service.replicas.len() {
        draft.candidates.push(
            group.updates("Run only the replicas that work.", &["--replicas", &working.len().to_string()]),
        );
    }
    Some(())
}

/// Adds the cause that a program names a service which it cannot reach, or which is scaled to 0.
fn missing_callee(group: &Group<'_, '_>, draft: &mut Draft) -> Option<()> {
    let case = group.case;
    let assumption = "that is why it exits";
    let (call, callee) =
        case.calls.iter().filter(|call| call.caller == group.service().name()).find_map(|call| {
            let callee = case.services.iter().find(|service| service.name() == call.service)?;
            (!call.resolves || wanted(callee) == Some(0)).then_some((call, callee))
        })?;
    let name = callee.name();
    if !call.resolves {
        let attach = |network| {
            group.assumed("Attach it to a network of that service.", assumption, &["--network-add", network])
        };
        draft
            .candidates
            .extend(case.create(name)?.networks.first().map(|attachment| attach(&attachment.network)));
    } else if let Some(old) =
        callee.service.previous_spec.as_ref().map(|previous| &previous.task_template.container_spec.image)
        && rollback::refuses_data_of(case, callee, old) == Some(true)
    {
        let old = old.split('@').next().unwrap_or_default();
        draft.row.notes.push(format!("The image of {name} does not start on data of {old}, which it had before. Go back to that or convert the data, and then scale it up."));
    } else if case.local_mount(callee).is_some() && case.allowed[name].len() > 1 {
        draft.row.notes.push(format!(
            "If {name} was not stopped on purpose, pin it to the node that has its data, and scale it up."
        ));
    } else {
        let mut start =
            group.assumed(format!("Start {name}, unless it was stopped on purpose."), assumption, &[]);
        start.commands.insert(0, case.update(callee, &["--replicas", "1"]));
        draft.candidates.push(start);
    }
    let state = if call.resolves { "is scaled to 0" } else { "it cannot reach by that name on its networks" };
    draft.row.causes.insert(0, Cause { text: format!("Its spec names {name}, which {state}."), check: None });
    Some(())
}

/// Names the services on the same networks that wait for a node. The program may call one by a name that its spec does not show.
fn note_silent_neighbours(group: &Group<'_, '_>, draft: &mut Draft) {
    let networks = &group.service().service.spec.task_template.networks;
    let mut names = Vec::new();
    for other in &group.case.services {
        let others = &other.service.spec.task_template.networks;
        let is_neighbour =
            others.iter().any(|theirs| networks.iter().any(|ours| ours.target == theirs.target));
        let waits = !other.replicas.is_empty()
            && other.replicas.iter().all(|replica| replica.condition == Condition::Unschedulable);
        if is_neighbour && waits {
            names.push(other.name());
        }
    }
    if !names.is_empty() {
        let names = list(&names);
        draft.row.notes.push(format!(
            "On its networks, no task of {names} runs. If it needs {names}, repair that first."
        ));
    }
}

/// What the spec shows about the exits of a well-known image.
pub(super) fn known_cause<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<String> {
    let container = &case.spec(service.name())?.task.container;
    let setup = &case.copy.as_ref()?.setup;
    if let Some(old) = rollback::unreadable_version(case, service) {
        return Some(format!(
            "{} does not start on data of {old}. The data must be migrated first.",
            container.image
        ));
    }
    let required: Vec<&str> = known_images::of_reference(&container.image)
        .into_iter()
        .flat_map(|known| known.required_variables())
        .collect();
    if !required.is_empty()
        && !container.env.iter().any(|entry| required.iter().any(|name| entry.starts_with(name)))
    {
        return Some(format!(
            "Probably {} is missing: without it, {} does not start on an empty volume.",
            required[0], container.image
        ));
    }
    setup
        .images
        .ends_at_once(container)
        .then(|| format!("Without a command, {} has nothing to do.", container.image))
}

/// A replica that runs, and whose last tasks have all failed alike, each after too long a time for a crash loop.
pub(super) fn slow_loop(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<Draft> {
    service.replicas.iter().filter(|replica| replica.condition == Condition::Running).find_map(|replica| {
        let (now, earlier) = replica.tasks.split_first()?;
        let last = earlier.first()?;
        // Reboots give the code 255.
        let code = NonZeroExit::of(last.error()).map(|exit| exit.code).filter(|code| *code != 255)?;
        let is_alike = |record: &&TaskRecord<'_>| {
            record.is_current && NonZeroExit::of(record.error()).is_some_and(|exit| exit.code == code)
        };
        let ends: Vec<_> = earlier.iter().take_while(is_alike).collect();
        let longest = ends.iter().map(|end| end.lifetime()).max()?;
        if ends.len() < LOOP_LENGTH_MIN
            || replica.ends.len() >= LOOP_LENGTH_MIN
            || now.age > longest
            || ends.iter().any(|end| end.lifetime() * 4 < longest)
        {
            return None;
        }
        let name = service.name();
        let mut draft = super::kinds::of_task(case, service, last);
        draft.row.text = format!(
            "Tasks of {name} run now, but the last {} have each failed, after up to {}.",
            ends.len(),
            age(longest)
        );
        draft.row.level = Level::Warning;
        Some(draft)
    })
}
