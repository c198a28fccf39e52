//! The engine that was asked does not take part in the swarm.
use dumps::errors::ErrorClass;
use from_stack::words::quoted;

use super::{certificates, messages};
use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};

pub(super) const LOCKED: Kind = Kind {
    code: "locked",
    topic: Topic::Swarm,
    errors: &[ErrorClass::Locked],
    text: "This manager is locked, and does not count towards the quorum.",
    causes: &[("Its engine was restarted, and the swarm has autolock.", "")],
    advice: Advice::Text(
        "Run `docker swarm unlock` there. `docker swarm unlock-key` on another manager prints the key.",
    ),
};

pub(super) const NO_ANSWER: Kind = Kind {
    code: "manager-unreachable",
    topic: Topic::Swarm,
    errors: &[ErrorClass::ManagerUnreachable],
    text: "A request to the managers was refused, or has got no answer in time.",
    causes: &[
        (
            "The manager is off, has another address, or port 2377 is closed on the way to it or back.",
            "nc -zv {manager} 2377",
        ),
        (
            "The managers are overloaded, are electing a leader, or have lost their quorum.",
            "ssh {manager} docker node ls",
        ),
        (
            "The TLS handshake fails, because of a wrong clock or an HTTP proxy of the engine.",
            "journalctl -u docker -n 50",
        ),
    ],
    advice: Advice::Text(
        "Try again. If that fails too, open the way to the managers, or bring more than half of them back.",
    ),
};

pub(super) const HANDSHAKE: Kind = Kind {
    code: "handshake-failed",
    topic: Topic::Swarm,
    errors: &[ErrorClass::Handshake],
    text: "The TLS handshake with a manager fails.",
    causes: &[
        (
            "An HTTP proxy of the engine, or another program, answers in its place.",
            "docker info --format '{{.HTTPSProxy}} {{.NoProxy}}'",
        ),
        (
            "That manager belongs to another swarm, or the root certificate was rotated meanwhile.",
            "ssh {manager} docker info",
        ),
    ],
    advice: Advice::Text(
        "Add the addresses of all nodes to `NO_PROXY` of the engines, or join with the command that a manager prints now.",
    ),
};

pub(super) const FAILED: Kind = Kind {
    code: "swarm-error",
    topic: Topic::Swarm,
    errors: &[],
    text: "The swarm component of this engine reports an error.",
    causes: &[("Its log has the reason.", "journalctl -u docker -n 50")],
    advice: Advice::Text(""),
};

pub(super) const NOT_MANAGER: Kind = Kind {
    code: "not-a-manager",
    topic: Topic::Swarm,
    errors: &[ErrorClass::NotManager],
    text: "This engine is not a working manager.",
    causes: &[(
        "It is a worker, is not in a swarm, or its swarm component has stopped.",
        "docker info --format '{{json .Swarm}}'",
    )],
    advice: Advice::Text("Run the command on a manager. `docker swarm init` would start another swarm."),
};

pub(super) const NO_ENGINE: Kind = Kind {
    code: "no-engine",
    topic: Topic::Swarm,
    errors: &[ErrorClass::NoEngine],
    text: "The docker client does not reach its engine.",
    causes: &[
        ("The engine is not running.", "systemctl status docker"),
        ("The client points elsewhere.", "docker context ls"),
    ],
    advice: Advice::Text("Start the engine, or choose another context."),
};

/// The row for an engine whose `docker info` shows that it is not active, or an error other than the lack of a leader.
pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    let engine = case.engine;
    let kind = match (engine.state.as_str(), ErrorClass::of(&engine.error)) {
        (_, Some(ErrorClass::NoLeader)) => return None,
        ("" | "active", _) if engine.error.is_empty() => return None,
        ("locked", _) => &LOCKED,
        ("inactive", _) => &NOT_MANAGER,
        (_, Some(ErrorClass::SwarmCertificate)) => &certificates::EXPIRED,
        (_, Some(ErrorClass::RaftLog)) => &messages::RAFT_LOG,
        (_, Some(ErrorClass::Handshake)) => &HANDSHAKE,
        ("pending", _) | (_, Some(ErrorClass::ManagerUnreachable)) => &NO_ANSWER,
        _ => &FAILED,
    };
    let other = engine.managers.iter().find(|manager| Some(manager.ip()) != engine.address);
    let mut draft =
        kind.draft(&other.map(|manager| ("manager", manager.ip().to_string())).into_iter().collect());
    draft.row.evidence.push(format!("docker info: Swarm {}{}", engine.state, quoted(&engine.error)));
    if kind.code == FAILED.code {
        draft.row.whole_error.clone_from(&engine.whole_error);
    }
    if engine.state == "inactive" {
        draft.set_cause("It is not in a swarm.");
    }
    Some(draft)
}
