//! Where the chain of causes misleads: first of all at events that a task causes itself.
//!
//! A chain of causes records what made an event possible: a program can only fail because a command started it. A
//! reader who asks why it failed wants to know what made it fail, not who started it.
mod late;

use sim_core::Recording;
use sim_core::internal::Faults;
use sim_core::model::{ContainerEvent, Fact, FactId, FactRecord, NodeState, Subject, TaskState};

pub(crate) use self::late::{is_silence, late_effect};

/// True if a fact that is the cause of another one is a fault. The note of an author causes nothing.
pub(crate) fn is_fault_cause(cause: &Fact) -> bool {
    sim_core::internal::is_fault_or_note(cause)
}

/// True if a container has exited, or was lost with its host.
pub(crate) fn ends_container(fact: &Fact) -> bool {
    matches!(fact, Fact::Container { event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. })
}

/// True if a program ended or became unhealthy by itself, or if requests were lost because of that: nothing since its
/// start explains it. Also true if a node became Ready although the explanation is a fault, or a task runs on the
/// node whose loss that is. `explanation` is the nearest
/// cause that a reader would accept as a reason.
pub(crate) fn is_spontaneous(record: &FactRecord, explanation: FactId, recording: &Recording) -> bool {
    if matches!(record.fact, Fact::NodeStatus { to: NodeState::Ready, .. }) {
        // After a fault, the next leader or the node itself brings it back.
        let explains = |cause| recording.census.fault(cause).is_some_and(|fault| !fault.is_repair());
        return recording.fact(explanation).is_some_and(explains);
    }
    if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact
        && let Some(Fact::NodeStatus { node, to: NodeState::Down, .. }) =
            recording.fact(explanation).map(|cause| &cause.fact)
    {
        return recording.census.task(task).is_some_and(|task| task.node == Some(*node));
    }
    let mut since = recording.causes(record.id).take_while(|cause| cause.id != explanation);
    let end = if let Fact::RequestsFailed(_) = record.fact { since.next() } else { Some(record) };
    let Some(end) = end.filter(|record| is_end(&record.fact)) else { return false };
    since.any(|cause| is_start(cause, end.fact.subject()))
}

fn is_end(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::TaskState { to: TaskState::Complete | TaskState::Failed, .. }
            | Fact::Container { event: ContainerEvent::Unhealthy | ContainerEvent::Exited { .. }, .. }
    )
}

fn is_start(record: &FactRecord, task: Subject) -> bool {
    let starts = matches!(
        record.fact,
        Fact::Container { event: ContainerEvent::Started, .. }
            | Fact::TaskState { to: TaskState::Running, .. }
    );
    starts && record.fact.subject() == task
}
