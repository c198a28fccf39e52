//! Nodes that have rejected the tasks of a service, whose replicas then went elsewhere.
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord};
use dumps::objects::is_active;
use sim_core::kernel::SortedMap;
use sim_core::record::restart_loops::LOOP_LENGTH_MIN;

use super::{kinds, updates};
use crate::doctor::case::Case;
use crate::doctor::draft::Draft;
use crate::findings::Level;

/// A warning that lasts until a task of the service has run on the node that rejected it.
pub(super) fn find(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<Draft> {
    let mut by_node: SortedMap<&str, Vec<&TaskRecord<'_>>> = SortedMap::new();
    for replica in service.replicas.iter().filter(|replica| replica.working().is_some()) {
        for end in replica.ends.iter().filter(|end| !end.may_have_run()) {
            by_node.entry(&end.task.node_id).or_default().push(end);
        }
    }
    // People paste a table for its errors, so a single one counts there.
    let count_min = if case.pasted.is_some() { 1 } else { LOOP_LENGTH_MIN };
    let repeated = by_node.into_values().filter(|ends| ends.len() >= count_min);
    let mut latest = repeated.filter_map(|ends| ends.into_iter().min_by_key(|end| end.age));
    let end = latest.find(|end| may_recur(case, service, end))?;
    let node = case.hostname(&end.task.node_id);
    let mut draft = kinds::of_task(case, service, end);
    draft.row.level = Level::Warning;
    draft.row.text = format!(
        "Tasks of {} could not start on {node}, and none has started there since. Their replacements run elsewhere.",
        service.name()
    );
    if service.is_paused() {
        draft.row.evidence.extend(updates::evidence(case, service));
    }
    draft.row.nodes.push(node);
    Some(draft)
}

/// True if the node of a rejected task can get another one, and has not started any since. A full disk has a row of its own.
fn may_recur(case: &Case<'_>, service: &ServiceHistory<'_>, end: &TaskRecord<'_>) -> bool {
    let node = &end.task.node_id;
    let has_started_since = |task: &TaskRecord<'_>| {
        task.task.node_id == *node
            && task.may_have_run()
            && task.age <= end.age
            && (task.runs() || task.is_current)
    };
    !node.is_empty()
        && !end.is_on_lost_node
        && case.node(node).is_none_or(is_active)
        && case.allows(service.name(), node) != Some(false)
        && (end.class() != Some(ErrorClass::DiskFull) || case.full_disk(node).is_none())
        && !service.tasks().any(has_started_since)
}
