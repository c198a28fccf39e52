//! The sentence about two tasks of one replica whose containers ran at the same time.

use sim_core::model::{Fact, FactId, Subject, TaskId};

use super::clauses::because;
use crate::analysis::anomalies::{Overlap, OverlapReason};
use crate::analysis::mounts::WritableMount;
use crate::analysis::updates::origin;
use crate::wording::anomalies::exception_name;
use crate::wording::story::Narrator;
use crate::{Run, say};

/// That two tasks ran at the same time, and why.
pub(super) fn sentence(overlap: &Overlap, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let (locale, old_name) = (narrator.locale, narrator.tasks.name(overlap.old));
    let spec = narrator.spec_of(overlap.old)?;
    let host = run.recording.census.names().host(overlap.hosts[0]);
    let mut reason = match overlap.reason {
        OverlapReason::LostNode(loss) => loss_of_node(loss, overlap.old, run, narrator)?,
        OverlapReason::StopTimeout => {
            let grace = spec.task.container.stop_grace_period.map(|grace| grace.to_string());
            say!(locale, "why-waits-a-minute", grace)
        }
        OverlapReason::NewLeader => say!(locale, "why-overlap-new-leader"),
        OverlapReason::PausedUpdate => say!(locale, "why-overlap-paused"),
        OverlapReason::ClearedStatus(at) => {
            say!(locale, "why-overlap-cleared-status", time = locale.time(at))
        }
        OverlapReason::Unmanaged => say!(locale, "why-overlap-unmanaged", host),
        OverlapReason::Surplus => say!(locale, "why-overlap-surplus"),
    };
    if let Some(exception) = overlap.reason.exception() {
        reason = say!(locale, "exception-known", clause = reason, name = exception_name(exception));
    }
    let mut mount = WritableMount::of(spec).map(|mount| mount.words(locale));
    if overlap.hosts[0] != overlap.hosts[1] && !overlap.shares_data {
        mount = mount.map(|mount| say!(locale, "why-mount-of-each-node", mount));
    }
    let since = locale.time(overlap.period.start);
    let until = (!overlap.is_lasting).then(|| locale.time(overlap.period.end));
    Some(say!(
        locale,
        "why-overlap",
        old_name,
        new = narrator.tasks.name(overlap.new),
        until,
        since,
        reason,
        mount
    ))
}

/// A clause that the container of a task has outlived the loss of its node.
fn loss_of_node(loss: FactId, task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let fact = &run.recording.fact(loss)?.fact;
    let Subject::Node(node) = fact.subject() else { return None };
    let (node, old) = (run.recording.census.node_name(node), narrator.tasks.name(task));
    if matches!(fact, Fact::NodeRemoved { .. }) {
        return Some(say!(narrator.locale, "why-overlap-removed", node, old));
    }
    let because = origin(run.recording, loss).map(|origin| because(origin, narrator));
    Some(say!(narrator.locale, "why-outlived-node", node, because, old))
}
