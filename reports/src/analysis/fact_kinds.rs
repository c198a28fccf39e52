//! The kinds of facts, and how much each one matters.
use sim_core::metrics::ObjectIndex;
use sim_core::model::node::{CallFailure, NodeMessage};
use sim_core::model::task::NonZeroExit;
use sim_core::model::{
    BackendEvent, ContainerEvent, Fact, FactRecord, Loss, ManagerEvent, NodeRole, NodeState, RaftRole,
    SessionEvent, Subject, TaskId, TaskState, UpdateState,
};

/// The importance of a fact in the story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Weight {
    /// A turning point: a line at the margin.
    Headline,
    /// A consequence of a headline: an indented line.
    Line,
    /// A detail that only `why` and traces show.
    Step,
}

/// What a fact decides about its subject. Of several facts about one aspect, the last one explains the state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Aspect {
    Command,
    Answer,
    Fault,
    Leadership,
    Manager,
    Membership,
    Loss,
    Components,
    Session,
    Existence,
    Status,
    Availability,
    Role,
    DesiredRole,
    Removal,
    Spec,
    Update,
    Node,
    End,
    DesiredState,
    Start,
}

macro_rules! kinds {
    (@aspect) => { None };
    (@aspect $aspect:ident) => { Some(Aspect::$aspect) };
    ($($kind:ident => $weight:ident $(decides $aspect:ident)?,)*) => {
        /// The kind of a fact.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub(crate) enum FactKind { $($kind,)* }

        impl FactKind {
            pub(crate) fn weight(self) -> Weight {
                match self { $(FactKind::$kind => Weight::$weight,)* }
            }

            pub(crate) fn aspect(self) -> Option<Aspect> {
                match self { $(FactKind::$kind => kinds!(@aspect $($aspect)?),)* }
            }
        }
    };
}

kinds! {
    // The timeline
    Start => Step,
    Command => Headline decides Command,
    Answer => Step decides Answer,
    Fault => Headline decides Fault,
    Repair => Headline decides Fault,
    WithoutEffect => Line,
    Note => Headline,

    // Managers
    Elected => Line,
    AsksForVotes => Line,
    StepsDown => Step,
    FollowsNobody => Step,
    LoopsStart => Headline decides Leadership,
    LoopsStop => Headline decides Leadership,
    ManagerStarts => Line decides Manager,
    ManagerEnds => Line decides Manager,
    ManagerWedged => Headline decides Manager,
    EnginePanics => Headline decides Manager,
    MemberAdded => Headline decides Membership,
    MemberRemoved => Headline decides Membership,
    LogLost => Headline decides Loss,
    ReportsLost => Headline decides Loss,

    // Nodes
    NodeFails => Headline decides Components,
    SessionOpen => Step,
    LeaderUnreachable => Line decides Session,
    SessionDenied => Line decides Session,
    SessionLost => Line decides Session,
    SessionOvertaken => Headline decides Session,
    NodeCreated => Headline decides Existence,
    NodeState => Headline decides Status,
    NodeDown => Headline decides Status,
    NodeAwaited => Headline decides Status,
    NodeAvailability => Headline decides Availability,
    NodePromoted => Headline decides Role,
    NodeDemoted => Headline decides Role,
    PromotionStarts => Line decides DesiredRole,
    DemotionStarts => Line decides DesiredRole,
    NodeUpdated => Step,
    NodeRemoved => Headline decides Removal,

    // Services and networks
    ServiceCreated => Step decides Existence,
    ServiceUpdated => Step decides Spec,
    UpdateStarts => Headline decides Update,
    UpdatePaused => Headline decides Update,
    UpdateCompleted => Headline decides Update,
    RollbackStarts => Headline decides Update,
    RollbackPaused => Headline decides Update,
    RollbackCompleted => Headline decides Update,
    UpdateCleared => Step,
    ServiceRemoved => Line decides Removal,
    NetworkCreated => Step,
    NetworkRemoved => Step,

    // Tasks
    TaskCreated => Line decides Existence,
    TaskReplaced => Line,
    TaskAssigned => Line decides Node,
    TaskUnallocated => Line,
    TaskWaits => Line,
    TaskBlocked => Line,
    TaskProgress => Step,
    TaskRuns => Line,
    TaskComplete => Line decides End,
    TaskStopped => Line decides End,
    TaskNeverRan => Line decides End,
    TaskFailed => Line decides End,
    TaskExited => Line decides End,
    TaskExitReported => Line decides End,
    TaskRejected => Line decides End,
    TaskOrphaned => Line decides End,
    TaskToldToStop => Line decides DesiredState,
    TaskToldToStart => Step,
    TaskStartsAnyway => Line decides Start,
    TaskRetired => Step,
    TaskRemoved => Step decides Removal,
    TaskWithdrawn => Line decides Removal,

    // Containers
    Pulling => Line,
    Unhealthy => Line,
    Killed => Line,
    ContainerLost => Line,
    ContainerUnmanaged => Line,
    ImagePulled => Step,
    ContainerCreated => Step,
    ContainerStarted => Step,
    Healthy => Step,
    StopSignal => Step,
    ContainerExited => Step,

    // Requests
    TrafficStarts => Headline,
    RequestsFailed => Line,
    BackendsAdded => Step,
    BackendsDisabled => Step,
    BackendsRemoved => Step,

    // Details, which remarks tell.
    Detail => Step,
}

impl FactKind {
    /// True for faults and repairs of the scenario.
    pub(crate) fn is_fault(self) -> bool {
        matches!(self, FactKind::Fault | FactKind::Repair)
    }

    /// True for the failures of an agent's session, which repeat while the agent retries.
    pub(crate) fn is_session_failure(self) -> bool {
        matches!(self, FactKind::LeaderUnreachable | FactKind::SessionDenied | FactKind::SessionLost)
    }

    /// True for a candidacy and its success. Their detail is the term, which differs in each repetition.
    pub(crate) fn is_election(self) -> bool {
        matches!(self, FactKind::AsksForVotes | FactKind::Elected)
    }

    /// True if the story and `why` can name it as a reason.
    pub(crate) fn is_reason(self) -> bool {
        use FactKind::{
            Note, TaskComplete, TaskExitReported, TaskExited, TaskFailed, TaskRejected, TrafficStarts,
            Unhealthy,
        };
        matches!(self, TaskComplete | TaskFailed | TaskExited | TaskExitReported | TaskRejected | Unhealthy)
            || self.weight() == Weight::Headline && !matches!(self, Note | TrafficStarts)
    }
}

/// The kind of a fact, as far as it does not depend on other facts.
pub(crate) fn kind_of(record: &FactRecord, objects: &ObjectIndex) -> FactKind {
    match &record.fact {
        Fact::Start => FactKind::Start,
        Fact::Command { .. } => FactKind::Command,
        Fact::Answer { .. } => FactKind::Answer,
        Fact::WithoutEffect(_) => FactKind::WithoutEffect,
        Fact::Fault { fault } if fault.is_repair() => FactKind::Repair,
        Fact::Fault { .. } => FactKind::Fault,
        Fact::Note { .. } => FactKind::Note,
        Fact::Infrastructure(_)
        | Fact::Proxy(_)
        | Fact::OutOfMemory(_)
        | Fact::MemoryInUse(_)
        | Fact::Need(_)
        | Fact::Data(_)
        | Fact::Standalone(_) => FactKind::Detail,
        Fact::RaftRole { role: RaftRole::Leader, .. } => FactKind::Elected,
        Fact::RaftRole { role: RaftRole::Candidate, .. } => FactKind::AsksForVotes,
        Fact::RaftRole { role: RaftRole::Follower, leader: Some(_), .. } => FactKind::StepsDown,
        Fact::RaftRole { role: RaftRole::Follower, leader: None, .. } => FactKind::FollowsNobody,
        Fact::Leadership { active: true, .. } => FactKind::LoopsStart,
        Fact::Leadership { active: false, .. } => FactKind::LoopsStop,
        Fact::Manager { event, .. } => match event {
            ManagerEvent::Started => FactKind::ManagerStarts,
            ManagerEvent::Ended => FactKind::ManagerEnds,
            ManagerEvent::Wedged => FactKind::ManagerWedged,
            ManagerEvent::Panicked => FactKind::EnginePanics,
        },
        Fact::RaftMember { is_member: true, .. } => FactKind::MemberAdded,
        Fact::RaftMember { is_member: false, .. } => FactKind::MemberRemoved,
        Fact::NodeFailed { .. } => FactKind::NodeFails,
        Fact::Lost { loss: Loss::Log, .. } => FactKind::LogLost,
        Fact::Lost { loss: Loss::Reports { .. }, .. } => FactKind::ReportsLost,
        Fact::Session { event: SessionEvent::Registered, .. } => FactKind::SessionOpen,
        Fact::Session { event: SessionEvent::Overtaken, .. } => FactKind::SessionOvertaken,
        Fact::Session { event: SessionEvent::Failed { error, .. }, .. } => match CallFailure::of(error) {
            CallFailure::Unreachable | CallFailure::NoLeader => FactKind::LeaderUnreachable,
            CallFailure::Denied => FactKind::SessionDenied,
            _ => FactKind::SessionLost,
        },
        Fact::NodeCreated { .. } => FactKind::NodeCreated,
        Fact::NodeStatus { to, message, .. } => node_status(*to, message),
        Fact::NodeAvailability { .. } => FactKind::NodeAvailability,
        Fact::NodeRole { to: NodeRole::Manager, .. } => FactKind::NodePromoted,
        Fact::NodeRole { to: NodeRole::Worker, .. } => FactKind::NodeDemoted,
        Fact::NodeDesiredRole { to: NodeRole::Manager, .. } => FactKind::PromotionStarts,
        Fact::NodeDesiredRole { to: NodeRole::Worker, .. } => FactKind::DemotionStarts,
        Fact::NodeUpdated { .. } => FactKind::NodeUpdated,
        Fact::NodeRemoved { .. } => FactKind::NodeRemoved,
        Fact::ServiceCreated { .. } => FactKind::ServiceCreated,
        Fact::ServiceUpdated { .. } => FactKind::ServiceUpdated,
        Fact::ServiceUpdateStatus { to: Some(to), .. } => update_kind(*to),
        Fact::ServiceUpdateStatus { to: None, .. } => FactKind::UpdateCleared,
        Fact::ServiceRemoved { .. } => FactKind::ServiceRemoved,
        Fact::Network { created: true, .. } => FactKind::NetworkCreated,
        Fact::Network { created: false, .. } => FactKind::NetworkRemoved,
        Fact::TaskCreated { .. } => FactKind::TaskCreated,
        Fact::TaskAssigned { .. } => FactKind::TaskAssigned,
        Fact::TaskState { task, to: TaskState::Shutdown, .. } if !has_run(*task, objects) => {
            FactKind::TaskNeverRan
        }
        Fact::TaskState { to: TaskState::Failed, err, .. } if NonZeroExit::of(err).is_some() => {
            FactKind::TaskExited
        }
        Fact::TaskState { to, err, .. } => task_kind(*to, err),
        Fact::TaskDesired { .. } if has_ended(record, objects) => FactKind::TaskRetired,
        Fact::TaskDesired { to, .. } if *to > TaskState::Complete => FactKind::TaskToldToStop,
        Fact::TaskDesired { .. } => FactKind::TaskToldToStart,
        Fact::TaskRemoved { task } if !has_run(*task, objects) && !has_ended(record, objects) => {
            FactKind::TaskWithdrawn
        }
        Fact::TaskRemoved { .. } => FactKind::TaskRemoved,
        Fact::Container { event, .. } => container_kind(*event),
        Fact::Traffic { .. } => FactKind::TrafficStarts,
        Fact::RequestsFailed(_) => FactKind::RequestsFailed,
        Fact::Backends { event: BackendEvent::Added, .. } => FactKind::BackendsAdded,
        Fact::Backends { event: BackendEvent::Disabled, .. } => FactKind::BackendsDisabled,
        Fact::Backends { event: BackendEvent::Removed, .. } => FactKind::BackendsRemoved,
    }
}

fn node_status(state: NodeState, message: &str) -> FactKind {
    match (state, NodeMessage::of(message)) {
        (NodeState::Unknown, Some(NodeMessage::LeadershipChange)) => FactKind::NodeAwaited,
        (NodeState::Down, _) => FactKind::NodeDown,
        _ => FactKind::NodeState,
    }
}

fn update_kind(state: UpdateState) -> FactKind {
    match state {
        UpdateState::Updating => FactKind::UpdateStarts,
        UpdateState::Paused => FactKind::UpdatePaused,
        UpdateState::Completed => FactKind::UpdateCompleted,
        UpdateState::RollbackStarted => FactKind::RollbackStarts,
        UpdateState::RollbackPaused => FactKind::RollbackPaused,
        UpdateState::RollbackCompleted => FactKind::RollbackCompleted,
    }
}

/// True for the steps of a task and its container, which only `why` and traces mention. Most facts of a run are such
/// steps.
pub(crate) fn is_mere_step(fact: &Fact) -> bool {
    if let Fact::TaskState { to, err, .. } = fact {
        task_kind(*to, err) == FactKind::TaskProgress
    } else if let Fact::Container { event, .. } = fact {
        container_kind(*event).weight() == Weight::Step
    } else {
        false
    }
}

/// True if a container of the task ever ran.
fn has_run(task: TaskId, objects: &ObjectIndex) -> bool {
    objects.task(task).is_some_and(|task| task.has_run)
}

/// True if the task of a fact had already ended, so that a new desired state no longer stops it.
fn has_ended(record: &FactRecord, objects: &ObjectIndex) -> bool {
    let Subject::Task(task) = record.fact.subject() else { return false };
    objects.task(task).and_then(|task| task.ended).is_some_and(|end| end < record.id)
}

/// The kind of the fact with which a task gets a state.
pub(crate) fn task_kind(state: TaskState, err: &str) -> FactKind {
    match state {
        TaskState::New if !err.is_empty() => FactKind::TaskBlocked,
        TaskState::Pending if !err.is_empty() => FactKind::TaskWaits,
        TaskState::New
        | TaskState::Pending
        | TaskState::Assigned
        | TaskState::Accepted
        | TaskState::Preparing
        | TaskState::Ready
        | TaskState::Starting
        | TaskState::Remove => FactKind::TaskProgress,
        TaskState::Running => FactKind::TaskRuns,
        TaskState::Complete => FactKind::TaskComplete,
        TaskState::Shutdown => FactKind::TaskStopped,
        TaskState::Failed => FactKind::TaskFailed,
        TaskState::Rejected => FactKind::TaskRejected,
        TaskState::Orphaned => FactKind::TaskOrphaned,
    }
}

fn container_kind(event: ContainerEvent) -> FactKind {
    match event {
        ContainerEvent::Pulling => FactKind::Pulling,
        ContainerEvent::Unhealthy => FactKind::Unhealthy,
        ContainerEvent::Killed => FactKind::Killed,
        ContainerEvent::Lost => FactKind::ContainerLost,
        ContainerEvent::Unmanaged => FactKind::ContainerUnmanaged,
        ContainerEvent::Pulled => FactKind::ImagePulled,
        ContainerEvent::Created => FactKind::ContainerCreated,
        ContainerEvent::Started => FactKind::ContainerStarted,
        ContainerEvent::Healthy => FactKind::Healthy,
        ContainerEvent::StopSignal => FactKind::StopSignal,
        ContainerEvent::Exited { .. } => FactKind::ContainerExited,
    }
}
