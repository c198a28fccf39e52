//! Who acts, and what the time between a cause and its effect was spent on.
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, NodeState, RaftRole, SessionEvent, TaskState, UpdateState,
};

use crate::say;
use crate::wording::locale::Locale;

/// The name of an [`actor`] in a language.
pub(super) fn actor_name(actor: &str, locale: Locale) -> String {
    if actor.is_empty() {
        String::new()
    } else {
        say!(locale, &format!("actor-{}", actor.to_lowercase().replace(' ', "-")))
    }
}

/// The part of the system that brought a fact about, by its name in SwarmKit. Empty for what comes from outside.
pub(super) fn actor(fact: &Fact) -> &'static str {
    match fact {
        Fact::Start
        | Fact::Command { .. }
        | Fact::Answer { .. }
        | Fact::Fault { .. }
        | Fact::Note { .. }
        | Fact::WithoutEffect(_)
        | Fact::Container { event: ContainerEvent::Lost, .. }
        | Fact::Traffic { .. }
        | Fact::RequestsFailed(_)
        | Fact::Infrastructure(_)
        | Fact::Proxy(_)
        | Fact::OutOfMemory(_)
        | Fact::MemoryInUse(_)
        | Fact::Need(_)
        | Fact::Data(_)
        | Fact::Standalone(_) => "",
        Fact::RaftRole { .. } | Fact::Leadership { .. } | Fact::RaftMember { .. } | Fact::Lost { .. } => {
            "raft"
        }
        Fact::Manager { .. } | Fact::NodeFailed { .. } => "node",
        Fact::Session { .. } => "agent",
        Fact::NodeStatus { .. } => "dispatcher",
        Fact::NodeRole { .. } | Fact::NodeDesiredRole { .. } => "role manager",
        Fact::NodeCreated { .. } | Fact::NodeUpdated { .. } | Fact::NodeRemoved { .. } => "manager",
        Fact::NodeAvailability { .. }
        | Fact::ServiceCreated { .. }
        | Fact::ServiceUpdated { .. }
        | Fact::ServiceRemoved { .. }
        | Fact::Network { .. } => "control API",
        Fact::ServiceUpdateStatus { .. } => "updater",
        Fact::TaskCreated { .. } | Fact::TaskDesired { .. } => "orchestrator",
        Fact::TaskAssigned { .. } => "scheduler",
        // The reason why no node fits.
        Fact::TaskState { from, to: TaskState::Pending, err, .. }
            if *from == TaskState::Pending || !err.is_empty() =>
        {
            "scheduler"
        }
        Fact::TaskState { to: TaskState::New | TaskState::Pending, .. } => "allocator",
        Fact::TaskState { to: TaskState::Assigned, .. } => "scheduler",
        Fact::TaskState { .. } => "agent",
        Fact::TaskRemoved { .. } => "task reaper",
        Fact::Container { .. } => "engine",
        Fact::Backends { .. } => "load balancer",
    }
}

/// The key of what the time since its cause was spent on. Empty if nothing in particular was waited for.
#[expect(clippy::wildcard_enum_match_arm, reason = "all other facts follow at once")]
pub(super) fn spent(cause: &FactRecord, effect: &FactRecord) -> &'static str {
    match &effect.fact {
        Fact::NodeStatus { from: NodeState::Unknown, to: NodeState::Down, .. } => "spent-no-report",
        Fact::NodeStatus { to: NodeState::Down, .. } => "spent-no-heartbeats",
        Fact::NodeStatus { to: NodeState::Ready, .. } => "spent-registering",
        Fact::Session { event: SessionEvent::Failed { .. }, .. } => "spent-no-answer",
        Fact::Session { .. } => "spent-backoff",
        Fact::TaskDesired { to: TaskState::Running, .. } => match cause.fact {
            Fact::Container { .. } => "",
            _ => "spent-restart-delay",
        },
        Fact::TaskCreated { .. } => match cause.fact {
            Fact::ServiceUpdated { .. } | Fact::ServiceUpdateStatus { .. } => "spent-other-tasks",
            _ => "",
        },
        Fact::TaskAssigned { .. } => "spent-no-node",
        Fact::TaskState { to: TaskState::Running, .. } => "spent-start-and-check",
        Fact::TaskState { to: TaskState::Orphaned, .. } => "spent-node-down",
        Fact::ServiceUpdateStatus {
            to: Some(UpdateState::Completed | UpdateState::RollbackCompleted),
            ..
        } => "spent-monitoring",
        Fact::ServiceUpdateStatus { to: Some(UpdateState::Paused | UpdateState::RollbackPaused), .. } => {
            "spent-failing"
        }
        Fact::Container { event, .. } => match event {
            ContainerEvent::Pulled => "spent-pull",
            ContainerEvent::Created => "spent-create",
            ContainerEvent::Started => "spent-start",
            ContainerEvent::Healthy => "spent-check",
            ContainerEvent::Unhealthy => "spent-failed-check",
            ContainerEvent::StopSignal => "spent-leaving",
            ContainerEvent::Killed => "spent-ignored-signal",
            ContainerEvent::Exited { .. } => match cause.fact {
                Fact::Container { event: ContainerEvent::Started | ContainerEvent::Healthy, .. } => {
                    "spent-running"
                }
                _ => "spent-shutdown",
            },
            ContainerEvent::Pulling | ContainerEvent::Lost | ContainerEvent::Unmanaged => "",
        },
        Fact::RaftRole { role: RaftRole::Candidate, .. } => "spent-no-leader",
        Fact::RaftRole { role: RaftRole::Leader, .. } => match cause.fact {
            Fact::RaftRole { role: RaftRole::Candidate, .. } => "spent-vote",
            _ => "spent-no-leader",
        },
        Fact::Leadership { active: true, .. } => "spent-election",
        Fact::Answer { .. } => "spent-client",
        _ => "",
    }
}
