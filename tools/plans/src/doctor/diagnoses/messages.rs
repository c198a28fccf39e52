//! Messages of the client and of the engine's log. Only pasted text shows them.
use dumps::errors::ErrorClass;
use dumps::obstacles::obstacle_of_state;
use from_stack::words::quoted;
use sim_core::model::TaskState;
use sim_core::model::initial_state::FailureScope;

use super::{exits, kinds, stuck};
use crate::doctor::Topic;
use crate::doctor::case::{Case, capitalized};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::findings::Level;

pub(super) const RAFT_LOG: Kind = Kind {
    code: "raft-log-damaged",
    topic: Topic::Swarm,
    errors: &[ErrorClass::RaftLog],
    text: "The Raft log of this manager is damaged, so it does not count towards the quorum.",
    causes: &[(
        "Its disk was full, has lost writes, or was restored from a snapshot. On another manager, this shows whether the others have a leader:",
        "docker node ls",
    )],
    advice: Advice::Text(
        "If they have one: demote and remove this node there, stop its engine, move /var/lib/docker/swarm to a backup, and join again. Otherwise restore a backup of that folder. Do not delete it.",
    ),
};

pub(super) const BULK_SYNC: Kind = Kind {
    code: "gossip-times-out",
    topic: Topic::Swarm,
    errors: &[ErrorClass::BulkSync],
    text: "A node does not answer this one's gossip. That can delay each new container on an overlay network by 30 s.",
    causes: &[
        (
            "Port 7946/tcp is closed in one direction, or the MTU drops large packets.",
            "nc -zv {address} 7946",
        ),
        ("That node is off or overloaded.", "docker node ls"),
    ],
    advice: Advice::Text("Open 7946/tcp and 7946/udp between all nodes, in both directions."),
};

pub(super) const UNKNOWN_CONTAINER: Kind = Kind {
    code: "container-unknown",
    topic: Topic::Updates,
    errors: &[ErrorClass::UnknownContainer],
    text: "This engine has no container of that name.",
    causes: &[
        (
            "The name is misspelt, or is that of a service. The container of a task is called SERVICE.SLOT.ID.",
            "docker ps --all",
        ),
        ("The task runs on another node, or has been replaced.", "docker service ps {service}"),
    ],
    advice: Advice::Text(
        "Run the command on the node of the task, with the name that `docker ps` shows there.",
    ),
};

pub(super) const NO_DIGEST: Kind = Kind {
    code: "image-not-resolved",
    topic: Topic::Updates,
    errors: &[ErrorClass::NoDigest],
    text: "The client could not look the image up in a registry. That is harmless if each node that may run it has the image, or can pull it.",
    causes: &[(
        "The image was only built locally, or the registry needs a login. This shows whether tasks fail:",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text(
        "With several nodes, push the image to a registry, and deploy with `--with-registry-auth`.",
    ),
};

pub(super) const UNKNOWN_SERVICE: Kind = Kind {
    code: "service-unknown",
    topic: Topic::Updates,
    errors: &[ErrorClass::UnknownService],
    text: "The swarm has no service of that name.",
    causes: &[(
        "It was never created or has been removed, or the name lacks the prefix of its stack.",
        "docker service ls",
    )],
    advice: Advice::Text("Deploy it first, or correct the name."),
};

pub(super) const NAME_TAKEN: Kind = Kind {
    code: "name-taken",
    topic: Topic::Updates,
    errors: &[ErrorClass::NameTaken],
    text: "An object was not created, because one of that name exists.",
    causes: &[("It was created before, and the swarm keeps it across restarts.", "docker service ls")],
    advice: Advice::Text("Update the one that exists, or choose another name."),
};

/// The messages that do not show by themselves that anything is broken now.
const WARNINGS: [ErrorClass; 10] = [
    ErrorClass::ProgramDenied,
    ErrorClass::ConnectionRefused,
    ErrorClass::ConnectionTimeout,
    ErrorClass::ProxyPort,
    ErrorClass::UnknownName,
    ErrorClass::NameTaken,
    ErrorClass::NoDigest,
    ErrorClass::UnknownContainer,
    ErrorClass::MissedHeartbeat,
    ErrorClass::BulkSync,
];

/// Adds a row for each error outside the tables of a pasted text, unless its kind has a row already, and for a client that still waits.
pub(super) fn add(case: &Case<'_>, drafts: &mut Vec<Draft>) {
    let Some(pasted) = case.pasted else { return };
    let mut has_pull = false;
    for (class, error) in &pasted.errors {
        let mut draft = kinds::of_error(*class).draft(&Vec::new());
        kinds::add_other_reasons(error, &Vec::new(), &mut draft);
        draft.row.evidence.push(format!("The error{}", quoted(error).replacen(',', ":", 1)));
        if WARNINGS.contains(class) {
            draft.row.level = Level::Warning;
        }
        // The error of one pull can take several lines.
        let is_same_pull = class.scope() == FailureScope::Image && std::mem::replace(&mut has_pull, true);
        if !is_same_pull && drafts.iter().all(|earlier| earlier.row.code != draft.row.code) {
            drafts.push(draft);
        }
    }
    if let Some(state) =
        pasted.waiting_state.filter(|_| drafts.iter().all(|draft| draft.row.level != Level::Problem))
    {
        if state == TaskState::Failed {
            drafts.push(exits::UNKNOWN.draft(&Vec::new()));
            return;
        }
        let mut draft = stuck::kind(state).draft(&Vec::new());
        stuck::keep_causes_of(obstacle_of_state(state), &mut draft);
        draft.row.obstacle = obstacle_of_state(state);
        draft.row.level = Level::Warning;
        draft.row.text = format!("The client waits for a task in the state {}.", capitalized(state.name()));
        draft.row.notes.push("That is only a problem if it stays so.".to_owned());
        drafts.push(draft);
    }
}
