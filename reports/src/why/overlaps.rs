//! Two tasks of one slot whose containers ran at the same time, although the service did not ask for that.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::internal::{FaultKind, Faults};
use sim_core::model::{DataEvent, Fact, FactRecord, NodeId, NodeState, Subject, TaskId};

use super::history::lifetimes;
use super::reasons::because;
use crate::losses::WritableMount;
use crate::story::Narrator;
use crate::updates::origin;
use crate::words::FactKind;
use crate::{Run, say};

/// The last time that one of these tasks, oldest first, started beside its predecessor without `start-first`, and why.
pub(super) fn overlap(tasks: &[TaskId], run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let locale = narrator.locale;
    let lifetimes = lifetimes(run.recording);
    // The tasks that started after the longest wait, and the times that each node went Down.
    let (mut impatient, mut downs) = (BTreeSet::new(), BTreeMap::<NodeId, Vec<&FactRecord>>::new());
    for record in &run.recording.facts {
        if let Fact::TaskDesired { task, .. } = record.fact
            && narrator.describe(record).kind == FactKind::TaskStartsAnyway
        {
            impatient.insert(task);
        } else if let Fact::NodeStatus { node, to: NodeState::Down, .. } = record.fact {
            downs.entry(node).or_default().push(record);
        }
    }
    let objects = &run.recording.census;
    tasks.iter().rev().find_map(|&new| {
        let old = narrator.predecessor(new)?;
        let entry = objects.task(old).filter(|entry| entry.has_run)?;
        let (start, end) =
            (lifetimes.get(&new)?.start?, lifetimes.get(&old).and_then(|lifetime| lifetime.end));
        if end.is_some_and(|end| end.id < start.id) {
            return None;
        }
        let (spec, old_name) = (narrator.spec_of(old)?, narrator.tasks.name(old));
        let reason = if impatient.contains(&new) {
            let grace = spec.task.container.stop_grace_period;
            let grace = grace.map(|grace| grace.to_string());
            say!(locale, "why-waits-a-minute", grace)
        } else {
            let down = downs.get(&entry.node?)?.iter().rfind(|down| down.id < start.id)?;
            // The node must have gone Down before the managers replaced the task.
            run.recording.causes(start.id).find(|cause| cause.id == down.id)?;
            down_reason(down, &old_name, run, narrator)?
        };
        let ends = end.into_iter().chain(lifetimes.get(&new)?.end);
        let (since, until) =
            (locale.time(start.time), ends.map(|end| end.time).min().map(|until| locale.time(until)));
        let mount = WritableMount::of(spec).map(|mount| mount.words(locale));
        let mut notes = run.recording.volumes().notes().iter();
        let is_apart = objects.task(new)?.node != entry.node
            && !notes.any(|note| {
                note.fact.task == new && matches!(note.fact.event, DataEvent::SecondWriter { .. })
            });
        let mount =
            mount.map(|mount| if is_apart { say!(locale, "why-mount-of-each-node", mount) } else { mount });
        Some(say!(
            locale,
            "why-overlap",
            old_name,
            new = narrator.tasks.name(new),
            until,
            since,
            reason,
            mount
        ))
    })
}

/// That a container outlived the status of its node. None if its host was frozen, so that it did not run.
fn down_reason(down: &FactRecord, old: &str, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let Subject::Node(node) = down.fact.subject() else { return None };
    let origin = origin(run.recording, down.id);
    if origin
        .is_some_and(|origin| matches!(run.recording.census.fault(origin), Some(FaultKind::Freeze { .. })))
    {
        return None;
    }
    let because = origin.map(|origin| because(origin, narrator));
    let node = run.recording.census.node_name(node);
    Some(say!(narrator.locale, "why-outlived-node", node, because, old))
}
