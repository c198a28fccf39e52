//! Who acts, and what the time between a cause and its effect was spent on.
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, NodeState, RaftRole, SessionEvent, TaskState, UpdateState,
};

/// The part of the system that brought a fact about, by its name in SwarmKit. Empty for what comes from outside.
pub(super) fn actor(fact: &Fact) -> &'static str {
    match fact {
        Fact::Start
        | Fact::Command { .. }
        | Fact::Answer { .. }
        | Fact::Fault { .. }
        | Fact::WithoutEffect(_)
        | Fact::Note { .. }
        | Fact::Container { event: ContainerEvent::Lost, .. }
        | Fact::Traffic { .. }
        | Fact::RequestsFailed(_) => "",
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
        Fact::TaskState { from: TaskState::Pending, to: TaskState::Pending, .. } => "scheduler",
        Fact::TaskState { to: TaskState::New | TaskState::Pending, .. } => "allocator",
        Fact::TaskState { to: TaskState::Assigned, .. } => "scheduler",
        Fact::TaskState { .. } => "agent",
        Fact::TaskRemoved { .. } => "task reaper",
        Fact::Container { .. } => "engine",
        Fact::Backends { .. } => "load balancer",
    }
}

/// What the time since its cause was spent on. Empty if nothing in particular was waited for.
#[expect(clippy::wildcard_enum_match_arm, reason = "all other facts follow at once")]
pub(super) fn spent(cause: &FactRecord, effect: &FactRecord) -> &'static str {
    match &effect.fact {
        Fact::NodeStatus { from: NodeState::Unknown, to: NodeState::Down, .. } => {
            "the node does not report to the new leader"
        }
        Fact::NodeStatus { to: NodeState::Down, .. } => "heartbeats are missing",
        Fact::NodeStatus { to: NodeState::Ready, .. } => "the node starts and registers",
        Fact::Session { event: SessionEvent::Failed { .. }, .. } => "the agent gets no answer",
        Fact::Session { .. } => "the agent backs off before it retries",
        Fact::TaskDesired { to: TaskState::Running, .. } => match cause.fact {
            Fact::Container { .. } => "",
            _ => "restart delay",
        },
        Fact::TaskCreated { .. } => match cause.fact {
            Fact::ServiceUpdated { .. } | Fact::ServiceUpdateStatus { .. } => {
                "other tasks are replaced first"
            }
            _ => "",
        },
        Fact::TaskAssigned { .. } => "no node is suitable",
        Fact::TaskState { to: TaskState::Running, .. } => "the container starts and passes its health check",
        Fact::TaskState { to: TaskState::Orphaned, .. } => "the node stays Down",
        Fact::ServiceUpdateStatus {
            to: Some(UpdateState::Completed | UpdateState::RollbackCompleted),
            ..
        } => "the new tasks are monitored",
        Fact::ServiceUpdateStatus { to: Some(UpdateState::Paused | UpdateState::RollbackPaused), .. } => {
            "the new tasks fail"
        }
        Fact::Container { event, .. } => match event {
            ContainerEvent::Pulled => "the image is pulled",
            ContainerEvent::Created => "the container is created",
            ContainerEvent::Started => "the container starts",
            ContainerEvent::Healthy => "the health check has not passed yet",
            ContainerEvent::Unhealthy => "the health check fails",
            ContainerEvent::StopSignal => "the task leaves the load balancers first",
            ContainerEvent::Killed => "the program ignores the stop signal",
            ContainerEvent::Exited { .. } => match cause.fact {
                Fact::Container { event: ContainerEvent::Started | ContainerEvent::Healthy, .. } => {
                    "the program runs"
                }
                _ => "the program shuts down",
            },
            ContainerEvent::Pulling | ContainerEvent::Lost | ContainerEvent::Unmanaged => "",
        },
        Fact::RaftRole { role: RaftRole::Candidate, .. } => "no heartbeat from a leader",
        Fact::RaftRole { role: RaftRole::Leader, .. } => "the managers vote",
        Fact::Leadership { active: true, .. } => "the managers elect a leader",
        Fact::Answer { .. } => "docker waits for an answer",
        _ => "",
    }
}
