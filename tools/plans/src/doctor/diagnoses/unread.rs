//! An engine that does not answer, for everything or for a part of the cluster.
use docker_api::{Node, Task};
use dumps::history::ServiceHistory;
use dumps::unread::Part;
use from_stack::words::list;

use crate::doctor::Topic;
use crate::doctor::case::{Case, wanted};
use crate::doctor::draft::{Advice, Draft, Kind};

pub(super) const SILENT: Kind = Kind {
    code: "engine-silent",
    topic: Topic::Swarm,
    errors: &[],
    text: "The engine has not answered within 20 s.",
    causes: &[
        (
            "It hangs or is stopped by a signal, or its host is overloaded or out of disk space. On that host:",
            "journalctl -u docker -n 50",
        ),
        ("The host is off or cut off, or ssh waits for a password.", "docker context ls"),
    ],
    advice: Advice::Text(
        "Ask another manager first, with `swarm-sim doctor -H ssh://USER@MANAGER`. A restart of the engine stops its containers, and needs the other managers to have a quorum.",
    ),
};

pub(super) const PART: Kind = Kind {
    code: "not-read",
    topic: Topic::Swarm,
    errors: &[],
    text: "A part of the cluster could not be read, so problems may be missing here.",
    causes: &[
        ("A socket proxy or an authorization plugin refuses the request.", ""),
        ("The manager is overloaded, or has just lost its leader.", "docker node ls"),
    ],
    advice: Advice::Text("Run `swarm-sim doctor` again, or on another manager."),
};

pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    if case.engine.unread.contains_key(&Part::Engine) {
        return Some(SILENT.draft(&Vec::new()));
    }
    let essential: Vec<_> = case.engine.gaps().filter(|(part, _)| part.is_essential()).collect();
    let names: Vec<&str> = essential.iter().map(|(part, _)| part.name()).collect();
    names.first()?;
    let mut draft = PART.draft(&Vec::new());
    draft.row.text = format!("The {} could not be read, so problems may be missing here.", list(&names));
    draft
        .row
        .evidence
        .extend(essential.iter().map(|(part, reason)| format!("Request for the {}: {reason}", part.name())));
    Some(draft)
}

/// A row for an input that lacks nodes, services or tasks although no request has failed, such as the answer of a worker.
pub(in crate::doctor) fn find_absent_parts(case: &Case<'_>) -> Option<Draft> {
    let dump = case.dump;
    let is_partial = !case.is_whole();
    let mut names = Vec::new();
    if !dump.nodes.iter().any(Node::is_manager) {
        names.push(if dump.nodes.is_empty() { "nodes" } else { "managers" });
    }
    if dump.services.is_empty() && (is_partial || dump.tasks.iter().any(needs_service)) {
        names.push("services");
    }
    if dump.tasks.is_empty() && (is_partial || case.services.iter().any(needs_tasks)) {
        names.push("tasks");
    }
    names.first()?;
    let mut draft = PART.draft(&Vec::new());
    draft.row.text = format!("The input lacks the {}, so problems may be missing here.", list(&names));
    draft.row.causes.clear();
    draft.advice = "Run `swarm-sim doctor` or `swarm-sim dump` on a manager.".to_owned();
    Some(draft)
}

/// True if the service of a task must exist. Attached containers have none, and plugins are left out of dumps.
fn needs_service(task: &Task) -> bool {
    task.desired_state == "running"
        && !task.service_id.is_empty()
        && !task.spec.container_spec.image.is_empty()
}

/// True if a service must have tasks, even if no node can run them.
fn needs_tasks(service: &ServiceHistory<'_>) -> bool {
    wanted(service).is_some_and(|replicas| replicas > 0)
}
