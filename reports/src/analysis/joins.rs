//! Why a node could not join a swarm in time.
use sim_core::model::details::ErrorReason;
use sim_core::model::{AppliedFault, Fact, FactRecord, Fault, Place, Subject, SwarmPort};

use crate::Run;

/// The fault that closed port 2377 of a joining node, or its link, when its client gave up, if there was one.
pub(crate) fn obstacle<'a>(answer: &FactRecord, run: &Run<'a>) -> Option<&'a FactRecord> {
    let Fact::Answer { command, .. } = &answer.fact else { return None };
    let errors = &run.recording.command_details(*command).errors;
    if !errors.iter().any(|error| error.reason == Some(ErrorReason::JoinTimeout)) {
        return None;
    }
    let typed =
        run.recording.facts.iter().find(|record| record.fact.subject() == Subject::Command(*command))?;
    let Fact::Command { host, .. } = &typed.fact else { return None };
    let zone = run.view.setup().hosts.get(*host)?.zone;
    let joiner_places = [Place::Host(*host), Place::Zone(zone)];
    let earlier = run.recording.census.faults().before(answer.id);
    let is_over = |fault: &AppliedFault| earlier.iter().any(|later| may_heal(later, fault));
    let closes = |fault: &&AppliedFault| {
        closed_to(&fault.kind).iter().flatten().any(|side| joiner_places.contains(side))
    };
    run.recording.fact(earlier.iter().filter(closes).rfind(|fault| !is_over(fault))?.id)
}

/// The sides of a fault whose nodes cannot reach managers on the other side.
fn closed_to(fault: &Fault) -> [Option<Place>; 2] {
    if let Fault::Block { from, to, one_way, port: SwarmPort::Management } = fault {
        return [Some(*from), (!one_way).then_some(*to)];
    }
    if let Fault::Cut { from, to, .. } = fault { [Some(*from), Some(*to)] } else { [None; 2] }
}

/// True if a repair ends the fault, or could do so because the timeline asks for it.
fn may_heal(repair: &AppliedFault, fault: &AppliedFault) -> bool {
    matches!(*repair.kind, Fault::Heal { .. })
        && repair.id > fault.id
        && repair.ends.is_none_or(|ended| ended == fault.id)
}
