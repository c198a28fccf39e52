//! Why a node could not join a swarm in time.
use sim_core::model::details::ErrorReason;
use sim_core::model::{Fact, FactRecord, Fault, Place, Subject, SwarmPort};

use crate::Run;

/// The fault that closed port 2377 of a joining node, or its link, when its client gave up, if there was one.
pub(super) fn obstacle<'a>(answer: &FactRecord, run: &Run<'a>) -> Option<&'a FactRecord> {
    let Fact::Answer { command, .. } = &answer.fact else { return None };
    let errors = &run.recording.command_details(*command).errors;
    if !errors.iter().any(|error| error.reason == Some(ErrorReason::JoinTimeout)) {
        return None;
    }
    let typed =
        run.recording.facts.iter().find(|record| record.fact.subject() == Subject::Command(*command))?;
    let Fact::Command { host, .. } = &typed.fact else { return None };
    let zone = run.view.setup().hosts.get(*host)?.zone;
    let own = [Place::Host(*host), Place::Zone(zone)];
    let end = answer.id;
    let earlier = || run.recording.facts.iter().take_while(move |record| record.id < end);
    let is_over = |fault: &FactRecord| earlier().any(|record| may_heal(record, fault, run));
    let closes = |record: &&FactRecord| closed_to(record).iter().flatten().any(|side| own.contains(side));
    earlier().filter(closes).filter(|fault| !is_over(fault)).last()
}

/// The sides of a fault whose nodes cannot reach managers on the other side.
fn closed_to(record: &FactRecord) -> [Option<Place>; 2] {
    let Fact::Fault { fault } = &record.fact else { return [None; 2] };
    if let Fault::Block { from, to, one_way, port: SwarmPort::Management } = &**fault {
        return [Some(*from), Some(*to).filter(|_| !one_way)];
    }
    if let Fault::Cut { from, to, .. } = &**fault {
        return [Some(*from), Some(*to)];
    }
    [None; 2]
}

/// True if a repair ends the fault, or could do so because the timeline asks for it.
fn may_heal(record: &FactRecord, fault: &FactRecord, run: &Run<'_>) -> bool {
    let is_repair = matches!(&record.fact, Fact::Fault { fault } if matches!(**fault, Fault::Heal { .. }));
    let cause = run.recording.fact(record.cause);
    let ends_another =
        cause.is_some_and(|cause| matches!(cause.fact, Fact::Fault { .. }) && cause.id != fault.id);
    is_repair && record.id > fault.id && !ends_another
}
