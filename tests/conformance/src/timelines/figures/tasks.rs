//! Figures about tasks, and about the replacements of lost and drained ones.
use std::collections::{BTreeMap, BTreeSet};

use super::FigureTable;
use crate::timelines::given::Deed;
use crate::timelines::history::{Call, History, RecordedTask, What};
use crate::timelines::recording::TimelineRecording;

/// Tells whether a task has reached a certain stage.
pub(super) type Stage = fn(&RecordedTask) -> bool;

/// Figures of a worker that fails.
pub(super) fn crash(table: &mut FigureTable, history: &History, recording: &TimelineRecording) {
    let lost = lost(table, history, recording);
    let down = node_down(table, history, recording);
    replacements(table, history, &lost);
    let created = history.created();
    let first_created = created.first().map(|(at, _)| *at);
    table.time("down_to_created_ms", difference(first_created, down));
    replacement_steps(table, history);
    table.text("old_tasks_final", final_states(history, recording, &lost));
}

/// Figures of a worker that returns after a while.
pub(super) fn worker_return(table: &mut FigureTable, history: &History, recording: &TimelineRecording) {
    let target = recording.given.target().unwrap_or_default();
    let lost = lost(table, history, recording);
    node_down(table, history, recording);
    let is_return = |deed: &Deed| deed.is_return() && deed.node() == Some(target);
    let returned = recording.given.first(is_return).unwrap_or(f64::MAX);
    let registered =
        history.first(returned, |what| matches!(what, What::Registered { node } if node == target));
    table.time("return_to_registered_ms", registered.map(|at| at - returned));
    let ready = history.first(
        returned,
        |what| matches!(what, What::Node { node, state } if node == target && state == "READY"),
    );
    table.time("return_to_ready_ms", ready.map(|at| at - returned));
    let settled = lost.iter().map(|task| {
        history
            .tasks()
            .find(|(at, now)| *at >= returned && now.name == *task && is_final(now))
            .map(|(at, _)| at)
    });
    let settled: Option<Vec<f64>> = settled.collect();
    let last = settled.and_then(|times| times.into_iter().max_by(f64::total_cmp));
    table.time("return_to_old_tasks_settled_ms", last.map(|at| at - returned));
    let created: Vec<&RecordedTask> =
        history.created().into_iter().filter(|(at, _)| *at >= returned).map(|(_, task)| task).collect();
    table.count("tasks_created_after_return", created.len());
    let running = created.iter().filter_map(|task| history.task_first(&task.name, is_running));
    let running = running.max_by(f64::total_cmp);
    table.time("return_to_replacements_running_ms", running.map(|at| at - returned));
    table.text("old_tasks_final", final_states(history, recording, &lost));
    table.text("running_per_node_end", running_per_node(history, recording.given.duration_ms));
    let moved = history.tasks().any(|(at, task)| {
        at >= returned && task.node.as_deref() != Some(target) && task.desired == "SHUTDOWN"
    });
    table.text("service_rebalanced", moved.to_string());
}

/// Figures of a node that is drained and activated again.
pub(super) fn drain(table: &mut FigureTable, history: &History, recording: &TimelineRecording) {
    let lost = lost(table, history, recording);
    let first_of_lost = |wanted: Stage| {
        let times = lost.iter().filter_map(|task| history.task_first(task, wanted));
        times.collect::<Vec<f64>>()
    };
    table.time("old_desired_shutdown_ms", latest(first_of_lost(|task| task.desired == "SHUTDOWN")));
    let shutdowns = history.times(|what| matches!(what, What::Executor { call: Call::Shutdown, .. }));
    table.time("executor_shutdown_ms", latest(shutdowns));
    table.time("old_observed_shutdown_ms", latest(first_of_lost(|task| task.state == "SHUTDOWN")));
    replacements(table, history, &lost);
    let activated = recording.given.first(|deed| matches!(deed, Deed::NodeActivate { .. }));
    let activated = activated.unwrap_or(f64::MAX);
    let late = history.created().iter().filter(|(at, _)| *at >= activated).count();
    table.count("tasks_created_after_activate", late);
    table.text("running_per_node_end", running_per_node(history, recording.given.duration_ms));
}

/// Names of the tasks that ran on the target.
pub(super) fn lost(table: &mut FigureTable, history: &History, recording: &TimelineRecording) -> Vec<String> {
    let target = recording.given.target();
    let lost =
        history.initial.iter().filter(|task| task.node.as_deref() == target && task.desired == "RUNNING");
    let lost: Vec<String> = lost.map(|task| task.name.clone()).collect();
    table.count("tasks_on_target", lost.len());
    lost
}

pub(super) fn node_down(
    table: &mut FigureTable,
    history: &History,
    recording: &TimelineRecording,
) -> Option<f64> {
    let target = recording.given.target()?;
    let down = history
        .first(0.0, |what| matches!(what, What::Node { node, state } if node == target && state == "DOWN"));
    table.time("node_down_ms", down);
    let node = recording.given.initial.nodes.iter().find(|node| node.node == target);
    let expiry = node.and_then(|node| Some(node.last_heartbeat_ms? + 3.0 * node.period_ms?));
    table.time("node_down_minus_expiry_ms", difference(down, expiry));
    down
}

/// When the replacements of lost tasks reached each stage.
pub(super) fn replacements(table: &mut FigureTable, history: &History, lost: &[String]) {
    let slots: BTreeSet<u64> =
        history.initial.iter().filter(|task| lost.contains(&task.name)).map(|task| task.slot).collect();
    let created = history.created();
    let new: Vec<&RecordedTask> =
        created.iter().filter(|(_, task)| slots.contains(&task.slot)).map(|(_, t)| *t).collect();
    let stages: [(&str, Stage); 6] = [
        ("created", |_| true),
        ("pending", |task| task.state == "PENDING"),
        ("assigned", is_assigned),
        ("prepared", |task| task.state == "READY"),
        ("desired_running", |task| task.desired == "RUNNING"),
        ("running", is_running),
    ];
    for (stage, reached) in stages {
        let times: Vec<f64> = new.iter().filter_map(|task| history.task_first(&task.name, reached)).collect();
        table.time(&format!("replacement_{stage}_first_ms"), earliest(times.clone()));
        table.time(&format!("replacement_{stage}_last_ms"), latest(times.clone()));
        if stage == "running" {
            table.time("replacement_running_ms", latest(times));
        }
    }
    table.count("replacements", new.len());
}

fn replacement_steps(table: &mut FigureTable, history: &History) {
    let steps: [(&str, Stage, Stage); 3] = [
        ("created_to_assigned_ms", |_| true, is_assigned),
        ("restart_delay_ms", |_| true, |task| task.desired == "RUNNING"),
        ("desired_running_to_running_ms", |task| task.desired == "RUNNING", is_running),
    ];
    for (name, from, to) in steps {
        let spans = history.created().into_iter().filter_map(|(_, task)| {
            difference(history.task_first(&task.name, to), history.task_first(&task.name, from))
        });
        table.time(name, earliest(spans.collect()));
    }
}

/// Desired and observed states of tasks at the end, without duplicates.
pub(super) fn final_states(history: &History, recording: &TimelineRecording, tasks: &[String]) -> String {
    let end = history.tasks_at(recording.given.duration_ms);
    let states: BTreeSet<String> = tasks
        .iter()
        .filter_map(|name| end.get(name.as_str()))
        .map(|task| format!("{}/{}", task.desired, task.state))
        .collect();
    states.into_iter().collect::<Vec<String>>().join(", ")
}

/// Numbers of running tasks on the nodes that have any, ascending. Which node has how many is random.
pub(super) fn running_per_node(history: &History, at_ms: f64) -> String {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for task in history.tasks_at(at_ms).values() {
        if let (Some(node), "RUNNING", "RUNNING") = (&task.node, task.desired.as_str(), task.state.as_str()) {
            *counts.entry(node).or_default() += 1;
        }
    }
    let mut counts: Vec<u64> = counts.into_values().collect();
    counts.sort_unstable();
    format!("{counts:?}")
}

pub(super) fn is_assigned(task: &RecordedTask) -> bool {
    task.state == "ASSIGNED"
}

pub(super) fn is_running(task: &RecordedTask) -> bool {
    task.state == "RUNNING"
}

fn is_final(task: &RecordedTask) -> bool {
    matches!(task.state.as_str(), "COMPLETE" | "SHUTDOWN" | "FAILED" | "REJECTED" | "ORPHANED")
}

pub(super) fn difference(later: Option<f64>, earlier: Option<f64>) -> Option<f64> {
    Some(later? - earlier?)
}

pub(super) fn earliest(times: Vec<f64>) -> Option<f64> {
    times.into_iter().min_by(f64::total_cmp)
}

pub(super) fn latest(times: Vec<f64>) -> Option<f64> {
    times.into_iter().max_by(f64::total_cmp)
}
