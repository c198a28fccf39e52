//! Mounts that a node cannot make.
use dumps::errors::ErrorClass;
use dumps::history::{TaskRecord, is_away};
use dumps::objects::is_active;
use from_stack::words::list_with;

use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;
use crate::doctor::{Cause, Topic, shell};

pub(super) const BIND: Kind = Kind {
    code: "bind-source-missing",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::BindSource],
    text: "Tasks of {services} lack the source of a bind mount on {nodes}.",
    causes: &[(
        "Swarm does not create the source, and its scheduler does not check which nodes have it.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text(
        "Put the folder or file on every node that may run the service, or constrain the service to those that have it. An empty folder is no substitute for one with data.",
    ),
};

pub(super) const OTHER: Kind = Kind {
    code: "mount-failed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Mount],
    text: "Tasks of {services} cannot make a mount on {nodes}.",
    causes: &[
        (
            "A path or an option of the mount is wrong, or a file meets a folder.",
            "docker service ps --no-trunc {service}",
        ),
        (
            "The NFS server or the volume plugin refuses or does not answer.",
            "ssh {node} journalctl -u docker -n 50",
        ),
    ],
    advice: Advice::Text(
        "Repair the mount or its server. A volume that a node has already keeps its old options.",
    ),
};

/// The sources of its bind mounts that may be missing. The error of a concealed dump does not name the one.
pub(super) fn sources(task: &TaskRecord<'_>) -> Vec<String> {
    let binds = task
        .task
        .spec
        .container_spec
        .mounts
        .iter()
        .filter(|mount| matches!(&*mount.r#type, "bind" | ""))
        .map(|mount| mount.source.clone());
    binds
        .clone()
        .find(|source| task.error().ends_with(&format!(" {source}")))
        .map_or_else(|| binds.collect(), |source| vec![source])
}

/// Names the missing sources of bind mounts and the unavailable nodes that may have them, and offers to provide them.
pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) {
    let sources = sources(group.task());
    let nodes = group.nodes();
    let Some(node) = nodes.first().filter(|_| !sources.is_empty()) else { return };
    let mut listing = vec!["ls", "-ld"];
    listing.extend(sources.iter().map(|source| shell::or_placeholder(source, "PATH")));
    let text = format!("{} does not exist there, and Swarm does not create it.", list_with(&sources, "or"));
    draft.row.causes = vec![Cause { text, check: Some(shell::ssh(node, &listing)) }];
    let case = group.case;
    let service = group.service().name();
    let untried = case.dump.nodes.iter().filter(|node| {
        // Managers are drained for good, and a row about a task that has run names its node.
        (is_away(node) || !is_active(node) && !node.is_manager())
            && group.replica().writers().next().is_none()
            && case.allows(service, &node.id) == Some(true)
    });
    let untried: Vec<String> =
        untried.map(|node| case.hostname(&node.id)).filter(|hostname| !nodes.contains(hostname)).collect();
    draft.row.notes.extend((!untried.is_empty()).then(|| {
        format!(
            "It may be on {}, where no task can start now (`docker node ls`). Look there first.",
            list_with(&untried, "or")
        )
    }));
    let text = "Put it on each node that may run the service. If it holds data, mount or copy that: an empty folder is no substitute.";
    draft.candidates.push(group.assumed(text, "it is there", &[]));
}
