//! Advice on the time between the steps of a timeline.
use std::mem::discriminant;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};
use sim_core::model::Fault;
use sim_core::model::command::{DockerCommand, NodeCommand};
use sim_core::model::setup::{Stimulus, TimelineEntry};

use super::{DataRisk, NO_TASK, Rule};
use crate::change::Change;
use crate::draft::{Draft, whole_seconds};

/// What each variant adds to the time that the earlier step needed, in seconds.
const MARGINS: [u64; 2] = [5, 30];

pub(crate) const WAIT: Rule = Rule {
    name: "pause",
    explanation: "A command or a planned outage waits until the cluster has recovered from the step before it. So does each later step \
                  of its kind.",
    prevents: NO_TASK,
    variants: MARGINS.len(),
    ..Rule::new(DataRisk::None, wait)
};

fn wait(draft: &mut Draft) -> Option<Change> {
    let too_soon = draft.evidence.too_soon.clone()?;
    let seconds =
        (whole_seconds(too_soon.end.since(too_soon.start)) + MARGINS[draft.variant]).next_multiple_of(10);
    let pause = SimDuration::from_secs(seconds);

    // Nobody chooses the time of a crash or a cut.
    let timeline = &draft.setup.timeline;
    let index = timeline.iter().rposition(|entry| entry.at <= too_soon.start && is_step(entry))?;
    let is_planned = timeline[index]
        .stimulus
        .fault()
        .is_none_or(|fault| matches!(fault, Fault::Shutdown { .. } | Fault::Stop { .. }));
    if !is_planned || !draft.moved.is_empty() {
        return None;
    }

    let step = &timeline[index];
    let alike = timeline[index..].iter().filter(|entry| is_alike(&entry.stimulus, &step.stimulus));
    let waits: SortedSet<SimTime> = alike.map(|entry| entry.at).collect();
    let delay =
        |entry: &TimelineEntry| pause.times(waits.iter().filter(|time| **time <= entry.at).count() as u64);

    let mut delayed = timeline.clone();
    for (number, entry) in timeline.iter().enumerate() {
        if let Stimulus::Healing { of, .. } = entry.stimulus {
            delayed[number].at += delay(&timeline[of]);
        } else if is_step(entry) && entry.at >= step.at {
            delayed[number].at += delay(entry);
            draft.moved.push((entry.clone(), delayed[number].at));
        }
    }

    // A step that comes after the last request would lose none.
    let last_wait = *waits.last()? + pause.times(waits.len() as u64);
    if last_wait >= draft.evidence.observed_until? {
        return None;
    }
    draft.setup.timeline = in_order(&delayed);
    Some(Change::Wait(pause))
}

fn is_step(entry: &TimelineEntry) -> bool {
    matches!(entry.stimulus, Stimulus::Commands { .. } | Stimulus::Fault(_))
}

/// True for two faults of one kind, and for two commands of one kind, such as two drains.
fn is_alike(first: &Stimulus, second: &Stimulus) -> bool {
    let kind = |command: &DockerCommand| {
        let availability = if let DockerCommand::Node(NodeCommand::Update { change, .. }) = command {
            change.availability
        } else {
            None
        };
        (discriminant(command), availability)
    };
    match (first, second) {
        (Stimulus::Fault(first), Stimulus::Fault(second)) => {
            discriminant(&**first) == discriminant(&**second)
        }
        (Stimulus::Commands { commands: first, .. }, Stimulus::Commands { commands: second, .. }) => first
            .iter()
            .any(|one| second.last().is_some_and(|other| kind(&one.command) == kind(&other.command))),
        _ => false,
    }
}

/// The entries in order of time. The end of a fault keeps its fault.
pub(crate) fn in_order(timeline: &[TimelineEntry]) -> Vec<TimelineEntry> {
    let mut order = Vec::from_iter(0..timeline.len());
    order.sort_indirect_by_key(|index| timeline[*index].at);
    scenarios::selected(timeline, &order)
}
