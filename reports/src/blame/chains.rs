//! Where a chain of causes stops being an explanation.
//!
//! It records what made an event possible: a program can only fail because a command started it. A reader who asks why it failed
//! wants to know what made it fail, not who started it.
use sim_core::Recording;
use sim_core::internal::{Conditions, FaultKind, Faults};
use sim_core::model::{
    Availability, ContainerEvent, Fact, FactId, FactRecord, NodeState, RaftRole, SessionEvent, Subject,
    TaskState, UpdateState,
};

/// True if the nearest cause that a reader would accept as a reason does not explain a fact: a program has ended or become unhealthy
/// by itself since, the fact is a recovery from that cause, or that has only decided its time.
pub(crate) fn misleads(record: &FactRecord, explanation: FactId, recording: &Recording) -> bool {
    if matches!(record.fact, Fact::NodeStatus { to: NodeState::Ready, .. }) {
        // After a fault, the next leader or the node itself brings it back.
        let explains = |cause| recording.census.fault(cause).is_some_and(|fault| !fault.is_repair());
        return recording.fact(explanation).is_some_and(explains);
    }
    if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact {
        let objects = &recording.census;
        // It may have had to wait for any repair.
        let mut later =
            objects.faults().before(record.id).iter().rev().take_while(|fault| explanation < fault.id);
        let node = objects.task(task).and_then(|task| task.node);
        let is_own_loss = |cause: &FactRecord| {
            matches!(cause.fact, Fact::NodeStatus { node: lost, to: NodeState::Down, .. }
            | Fact::NodeAvailability { node: lost, to: Availability::Drain, .. } if node == Some(lost))
        };
        return recording.fact(explanation).is_some_and(|cause| {
            is_own_loss(cause) || later.any(|fault| fault.kind.is_repair() && cause.time < fault.time)
        });
    }
    let named = || recording.fact(explanation);
    if matches!(
        record.fact,
        Fact::Session { event: SessionEvent::Failed { .. }, .. }
            | Fact::RaftRole { role: RaftRole::Candidate, .. }
    ) {
        // Attempts repeat while any fault keeps them from succeeding. Their chain only shows which one the last attempt met.
        let objects = &recording.census;
        let conditions = Conditions::before(record.id, objects);
        let Some(fault) = objects.faults().get(explanation) else { return false };
        return fault.kind.is_repair()
            || fault
                .kind
                .hosts()
                .iter()
                .any(|host| conditions.around(*host).iter().all(|own| own.id != fault.id));
    }
    if matches!(
        record.fact,
        Fact::ServiceUpdateStatus { to: Some(UpdateState::Paused | UpdateState::RollbackPaused), .. }
    ) {
        return named().and_then(|cause| recording.census.fault(cause)).is_some_and(FaultKind::is_repair);
    }
    if let Fact::TaskState { task, to: TaskState::Shutdown, .. } = record.fact {
        // These only decide when its node learns that it is to stop.
        let host = || Some(recording.census.node(recording.census.task(task)?.node?)?.host);
        let is_elsewhere = |fault: &FaultKind| {
            !fault.hosts().is_empty() && host().is_some_and(|host| !fault.hosts().contains(&host))
        };
        return named().is_some_and(|cause| {
            matches!(cause.fact, Fact::Leadership { .. })
                || recording.census.fault(cause).is_some_and(is_elsewhere)
        });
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
