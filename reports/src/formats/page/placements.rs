//! The data of the Placement view: the decisions of the scheduler, with the nodes as it knew them.
//!
//! It has numbers and codes only. `tools/viewer/web/src/views/PlacementData.ts` names the columns of each table. Decisions about
//! one service differ in few nodes, so each lists only those that differ from the next one.
use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};
use sim_core::kernel::SortedMap;
use sim_core::model::explanation::WonBy;
use sim_core::model::journal::{NodeStanding, PlacementDecision, Verdict};
use sim_core::model::setup::Ties;
use sim_core::model::{Constraint, GenericResource, NodeId, ObjectId, Platform, PublishMode, ServiceId};

use super::Indices;
use super::json::{Json, object};
use super::rows::{Distinct, NONE, differences, id, number, time};
use crate::Run;

/// The most nodes and tasks that all decisions list. The older decisions are left out.
const ROWS_MAX: usize = 8_000;
/// The most labels of a node that are listed.
const LABELS_MAX: usize = 8;

/// A decision that is already in the table.
#[derive(Clone, Copy)]
struct Listed<'a> {
    decision: &'a PlacementDecision,
    row: usize,
    /// The index of what its task needs.
    need: i64,
}

/// The value of the key `placements`, with the latest decision first. `null` if the run was not captured.
pub(super) fn placements_json(run: &Run<'_>, indices: &Indices) -> Json {
    let Some(journal) = run.view.journal() else { return Value::Null.into() };
    let census = &run.recording.census;
    let host = |node: NodeId| census.node(node).map(|node| id(node.host));
    let mut needs = Distinct::default();
    let mut nodes = Distinct::default();
    let mut decisions = Vec::new();
    // What few decisions and nodes have stands apart.
    let mut outcomes = Distinct::default();
    let mut details = Distinct::default();
    let mut standings = Vec::new();
    // For each service, the decision after this one.
    let mut later: SortedMap<Option<ServiceId>, Listed<'_>> = SortedMap::new();
    // The number of each version of a node, for each of the needs.
    let mut rows = 0;
    let mut described = SortedMap::new();
    for decision in journal.decisions().rev() {
        let (verdict, chosen, rival) = match decision.verdict {
            Verdict::Placed(node, won_by) => (reason(won_by), Some(node), won_by.rival()),
            Verdict::Confirmed(node) => ("confirmed", Some(node), None),
            Verdict::Refused => ("refused", None, None),
        };
        let tasks = affected_tasks(decision, chosen, run, indices);
        if tasks.is_empty() {
            continue;
        }
        if rows >= ROWS_MAX {
            break;
        }
        let next =
            later.get(&decision.task.service).copied().filter(|next| asks_the_same(decision, next.decision));
        let need = next.map_or_else(|| needs.index(needs_json(decision)), |next| next.need);
        let base = next.filter(|next| has_same_nodes(decision, next.decision));
        let differs = |(place, node): &(usize, &NodeStanding)| {
            base.is_none_or(|base| !is_same(&base.decision.nodes[*place], node))
        };
        let constraints = decision.task.spec.constraints();
        let before = standings.len();
        for (place, standing) in decision.nodes.iter().enumerate().filter(differs) {
            let node = *described
                .entry((Arc::as_ptr(&standing.node), need))
                .or_insert_with(|| nodes.index(node_json(standing, &constraints, run)));
            let detail = details.index((&standing.branch, amounts(&standing.free_generic)));
            standings.push(standing_row(place, standing, node, detail));
        }
        let changed = standings.len() - before;
        rows += changed + tasks.len();
        later.insert(decision.task.service, Listed { decision, row: decisions.len(), need });
        let outcome = outcomes.index((verdict, tasks[1..].to_vec(), &decision.unlisted));
        let [chosen, rival] = [chosen, rival].map(|node| node.and_then(host).unwrap_or(NONE));
        let base = base.map_or(NONE, |base| number(base.row));
        decisions.push([
            time(decision.time),
            number(tasks[0]),
            chosen,
            rival,
            base,
            outcome,
            number(changed),
            need,
        ]);
    }
    object! {
        "randomTies": run.view.setup().settings.ties == Ties::Seeded,
        "needs": needs.values,
        "nodes": nodes.values,
        "outcomes": outcomes.values,
        "details": details.values,
        "decisions": differences(decisions),
        "standings": differences(standings),
    }
}

/// The page's numbers of the tasks on which a decision had an effect. A choice that was never committed had none.
fn affected_tasks(
    decision: &PlacementDecision,
    chosen: Option<NodeId>,
    run: &Run<'_>,
    indices: &Indices,
) -> Vec<usize> {
    let census = &run.recording.census;
    let has_effect = |task| chosen.is_none() || census.task(task).is_some_and(|task| task.node == chosen);
    let affected = decision.tasks.iter().filter(|task| has_effect(**task));
    affected.filter_map(|task| indices.tasks.get(task).copied()).collect()
}

fn reason(won_by: WonBy) -> &'static str {
    match won_by {
        WonBy::OnlyNode => "only-node",
        WonBy::OnlyNodeOfBranch => "only-in-branch",
        WonBy::FewerFailures(_) => "failures",
        WonBy::FewerTasksOfService(_) => "tasks-of-service",
        WonBy::FewerTasks(_) => "tasks",
        WonBy::Tie(_) => "tie",
        WonBy::OrderOfGroup(_) => "order",
        WonBy::ClassicStrategy => "classic",
    }
}

fn asks_the_same(left: &PlacementDecision, right: &PlacementDecision) -> bool {
    let task = &left.task;
    let other_task = &right.task;
    task.spec == other_task.spec
        && task.endpoint == other_task.endpoint
        && task.node.is_some() == other_task.node.is_some()
        && left.filters == right.filters
}

fn has_same_nodes(left: &PlacementDecision, right: &PlacementDecision) -> bool {
    let mut pairs = left.nodes.iter().zip(&right.nodes);
    left.nodes.len() == right.nodes.len() && pairs.all(|(left, right)| left.node.id == right.node.id)
}

/// Like `==`, but without comparing the nodes field by field.
fn is_same(left: &NodeStanding, right: &NodeStanding) -> bool {
    let numbers = |node: &NodeStanding| {
        (
            node.rejected_by,
            node.failures,
            node.tasks_of_service,
            node.tasks,
            node.free_nano_cpus,
            node.free_memory_bytes,
        )
    };
    Arc::ptr_eq(&left.node, &right.node)
        && numbers(left) == numbers(right)
        && (&left.branch, &left.free_generic) == (&right.branch, &right.free_generic)
}

/// What a task asks of a node.
fn needs_json(decision: &PlacementDecision) -> Value {
    let task = &decision.task;
    let placement = task.spec.placement.clone().unwrap_or_default();
    let reserved =
        task.spec.resources.as_ref().and_then(|resources| resources.reservations.clone()).unwrap_or_default();
    let ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let ports = ports.filter(|port| port.publish_mode == PublishMode::Host && port.published_port != 0);
    json!({
        "filters": decision.filters,
        "levels": decision.levels,
        "constraints": task.spec.constraints().iter().map(Constraint::to_string).collect::<Vec<_>>(),
        "cpus": reserved.nano_cpus,
        "memory": reserved.memory_bytes,
        "generic": amounts(&reserved.generic),
        "platforms": placement.platforms.iter().map(platform).collect::<Vec<_>>(),
        "ports": ports.map(|port| port.published_port).collect::<Vec<_>>(),
        "maxReplicas": placement.max_replicas,
        "hasNode": task.node.is_some(),
    })
}

fn platform(platform: &Platform) -> String {
    format!("{}/{}", platform.os, platform.architecture)
}

/// The number of generic resources of each kind.
fn amounts(resources: &[GenericResource]) -> BTreeMap<&str, i64> {
    let mut amounts = BTreeMap::new();
    for resource in resources {
        *amounts.entry(resource.kind()).or_default() += match resource {
            GenericResource::Discrete { value, .. } => *value,
            GenericResource::Named { .. } => 1,
        };
    }
    amounts
}

/// The parts of a node that rarely change, with the first constraint that it breaks and its own value for that.
fn node_json(standing: &NodeStanding, constraints: &[Constraint], run: &Run<'_>) -> Value {
    let node = &*standing.node;
    let seed = run.view.seed();
    let broken = constraints.iter().position(|constraint| !constraint.holds_for(node, seed));
    let labels = &node.spec.annotations.labels;
    let listed: Vec<String> = labels
        .iter()
        .take(LABELS_MAX)
        .map(|(name, value)| format!("{name}={}", masking::mask_value(name, value)))
        .collect();
    json!([
        node.host.index(),
        node.status.state.name(),
        node.spec.availability.name(),
        listed,
        labels.len().saturating_sub(LABELS_MAX),
        node.description.as_ref().and_then(|description| description.platform.as_ref()).map(platform),
        broken.map(|place| json!([place, constraints[place].found_on(node, seed)])),
    ])
}

fn standing_row(place: usize, standing: &NodeStanding, node: i64, detail: i64) -> [i64; 9] {
    let NodeStanding {
        tasks_of_service,
        tasks,
        rejected_by,
        failures,
        free_nano_cpus,
        free_memory_bytes,
        ..
    } = *standing;
    [
        number(place),
        node,
        tasks_of_service.into(),
        tasks.into(),
        detail,
        rejected_by.into(),
        failures.into(),
        free_nano_cpus,
        free_memory_bytes,
    ]
}
