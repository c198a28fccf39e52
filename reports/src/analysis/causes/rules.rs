//! Where a chain of causes stops being an explanation.
//!
//! It records what made an event possible: a program can only fail because a command started it. A reader who asks why it failed
//! wants to know what made it fail, not who started it.
use sim_core::Recording;
use sim_core::metrics::conditions::Conditions;
use sim_core::model::{
    Availability, ContainerEvent, Fact, FactId, FactRecord, Fault, NodeState, RaftRole, SessionEvent,
    Subject, TaskId, TaskState, UpdateState,
};
use sim_core::record::restart_loops::own_end;

use super::is_heartbeat_timeout;
use super::replacements::Replacements;
use crate::analysis::updates::origin_of;

/// The fault that explains what managers and agents do, if the chain leads to another one that has only set the time.
pub(super) fn underlying_fault(record: &FactRecord, recording: &Recording) -> Option<FactId> {
    let objects = &recording.census;
    let fault_of_chain = || objects.faults().get(origin_of(recording, record.id)?);
    if matches!(record.fact, Fact::Leadership { .. } | Fact::RaftRole { .. } | Fact::Manager { .. })
        && let Some(fault) = fault_of_chain()
        && let Some(slow) = Conditions::before(record.id, objects).behind_write(fault)
    {
        return Some(slow.id);
    }
    if let Some(fault) = objects.silencing_fault(record.id) {
        return Some(fault.id);
    }
    // These are reactions of other hosts to the silence of one.
    let observer = if let Fact::Leadership { host, active: true }
    | Fact::Session { host, .. }
    | Fact::RaftRole { host, .. } = record.fact
    {
        Some(host)
    } else if is_heartbeat_timeout(record) {
        None
    } else {
        return None;
    };
    let fault = fault_of_chain()?;
    let blamed = Conditions::before(record.id, objects).blamed(fault)?;
    let is_hit = observer.is_some_and(|host| fault.kind.hosts().contains(&host));
    (blamed.id != fault.id && !fault.kind.is_repair() && !is_hit).then_some(blamed.id)
}

/// For the creation of a task, the end of its predecessor, if the chain skips that and leads to `named`. That happens if
/// the predecessor has ended while its own start was still delayed.
pub(super) fn skipped_end(
    record: &FactRecord,
    named: FactId,
    recording: &Recording,
    replacements: &Replacements,
) -> Option<FactId> {
    let Fact::TaskCreated { task, .. } = record.fact else { return None };
    let is_own_end = |fact| recording.fact(fact).is_some_and(|record| own_end(&record.fact).is_some());
    let predecessor = recording.census.task(replacements.predecessor(task)?)?;
    let ended = predecessor.ended?;
    let is_between = named < ended && ended < record.id && is_own_end(ended);
    (is_between && (!predecessor.has_run || is_own_end(named))).then_some(ended)
}

/// True if `explanation`, the nearest cause that a reader would accept as a reason, has led to `record` without explaining it.
///
/// That is so if a task has since failed by itself, if the fact is a recovery from the cause, or if the cause has only
/// decided when the fact happened.
pub(super) fn is_incidental(record: &FactRecord, explanation: FactId, recording: &Recording) -> bool {
    let named_fault = || recording.fact(explanation).and_then(|cause| cause.fact.fault());
    if matches!(record.fact, Fact::NodeStatus { to: NodeState::Ready, .. }) {
        // After a fault, the next leader or the node itself brings it back.
        return named_fault().is_some_and(|fault| !fault.is_repair());
    }
    if matches!(record.fact, Fact::RaftMember { is_member: true, .. }) {
        // A manager joins again in spite of its removal.
        let cause = recording.fact(explanation);
        return cause.is_some_and(|cause| matches!(cause.fact, Fact::RaftMember { is_member: false, .. }));
    }
    if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact {
        return is_incidental_to_start(record, task, explanation, recording);
    }
    if matches!(
        record.fact,
        Fact::Session { event: SessionEvent::Failed { .. }, .. }
            | Fact::RaftRole { role: RaftRole::Candidate, .. }
    ) {
        return is_incidental_to_retry(record, explanation, recording);
    }
    if matches!(
        record.fact,
        Fact::ServiceUpdateStatus { to: Some(UpdateState::Paused | UpdateState::RollbackPaused), .. }
    ) {
        return named_fault().is_some_and(Fault::is_repair);
    }
    if let Fact::TaskState { task, to: TaskState::Shutdown, .. } = record.fact {
        return is_incidental_to_shutdown(task, explanation, recording);
    }
    if let Fact::TaskState { task, to: TaskState::Failed | TaskState::Rejected, .. } = record.fact
        && recording.census.task(task).is_some_and(|task| !task.has_run)
    {
        // The error of a task that could not start is its reason, unless a fault is behind it.
        return recording.fact(explanation).is_none_or(|cause| !cause.fact.fault().is_some());
    }
    has_ended_by_itself(record, explanation, recording)
}

/// True if a task runs in spite of `explanation`, which is the loss of its node, or may have had to wait for a later repair.
fn is_incidental_to_start(
    record: &FactRecord,
    task: TaskId,
    explanation: FactId,
    recording: &Recording,
) -> bool {
    let Some(cause) = recording.fact(explanation) else { return false };
    let objects = &recording.census;
    let node = objects.task(task).and_then(|task| task.node);
    let is_loss_of_node = matches!(cause.fact, Fact::NodeStatus { node: lost, to: NodeState::Down, .. }
        | Fact::NodeAvailability { node: lost, to: Availability::Drain, .. } if node == Some(lost));
    let mut later_faults =
        objects.faults().before(record.id).iter().rev().take_while(|fault| explanation < fault.id);
    is_loss_of_node || later_faults.any(|fault| fault.kind.is_repair() && cause.time < fault.time)
}

/// True if the `explanation` of a failed session or a candidacy is a repair, or a fault that is no longer in force.
///
/// Attempts repeat while any fault keeps them from succeeding. Their chain only shows which one the last attempt met.
fn is_incidental_to_retry(record: &FactRecord, explanation: FactId, recording: &Recording) -> bool {
    let objects = &recording.census;
    let conditions = Conditions::before(record.id, objects);
    let Some(fault) = objects.faults().get(explanation) else { return false };
    let is_over_at = |host| conditions.around(host).iter().all(|active| active.id != fault.id);
    fault.kind.is_repair() || fault.kind.hosts().iter().any(|host| is_over_at(*host))
}

/// True if `explanation` is a change of leader or a fault of other hosts. Both only decide when a node learns that its
/// task is to stop.
fn is_incidental_to_shutdown(task: TaskId, explanation: FactId, recording: &Recording) -> bool {
    let Some(cause) = recording.fact(explanation) else { return false };
    let objects = &recording.census;
    let host = || Some(objects.node(objects.task(task)?.node?)?.host);
    let is_elsewhere = |fault: &Fault| {
        !fault.hosts().is_empty() && host().is_some_and(|host| !fault.hosts().contains(&host))
    };
    matches!(cause.fact, Fact::Leadership { .. }) || cause.fact.fault().is_some_and(is_elsewhere)
}

/// True if `record` is the end of a program that `explanation` has merely started, or requests that failed at such an end.
fn has_ended_by_itself(record: &FactRecord, explanation: FactId, recording: &Recording) -> bool {
    let mut causes = recording.causes(record.id).take_while(|cause| cause.id != explanation);
    let end = if let Fact::RequestsFailed(_) = record.fact { causes.next() } else { Some(record) };
    let Some(end) = end.filter(|record| is_end(&record.fact)) else { return false };
    causes.any(|cause| is_start(cause, end.fact.subject()))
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
