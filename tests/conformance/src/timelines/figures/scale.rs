//! Figures about services that are created or scaled.
use super::FigureTable;
use super::tasks::{Stage, difference, earliest, is_assigned, is_running, latest, running_per_node};
use crate::timelines::given::{Action, Deed};
use crate::timelines::history::{Call, History, RecordedTask, What};
use crate::timelines::recording::TimelineRecording;

/// Figures of services that are created or scaled. The names for the second increase or decrease contain
/// `_2`, and so on.
pub(super) fn scale(table: &mut FigureTable, history: &History, recording: &TimelineRecording) {
    let given = &recording.given;
    let (mut ups, mut downs) = (0, 0);
    for (place, Action { t_ms, deed }) in given.actions.iter().enumerate() {
        let next = given.actions.get(place + 1).map_or(given.duration_ms, |action| action.t_ms - 0.001);
        let before = given.actions[..place].iter().rev().find_map(|action| replicas_of(&action.deed, deed));
        let at_start = given.all_services().find(|service| Some(service.name.as_str()) == deed.service());
        let before = before.or_else(|| at_start?.replicas);
        match (deed, replicas_of(deed, deed)) {
            (Deed::ServiceCreate { .. }, _) => create(table, history, *t_ms),
            (_, Some(replicas)) if Some(replicas) > before => {
                ups += 1;
                let span = (*t_ms, given.actions.get(place + 1).map_or(f64::MAX, |action| action.t_ms));
                scale_up(table, history, span, &suffix(ups));
                let name = format!("running_per_node_at_{replicas}");
                table.text(&name, running_per_node(history, next));
            }
            (_, Some(_)) => {
                downs += 1;
                scale_down(table, history, *t_ms, &suffix(downs));
            }
            (_, None) => {}
        }
    }
    table.text("running_per_node_end", running_per_node(history, given.duration_ms));
}

/// The number of replicas that `deed` sets, if it is about the same service as `of`.
fn replicas_of(deed: &Deed, of: &Deed) -> Option<u64> {
    match deed {
        Deed::ServiceUpdate { service, replicas, .. } if Some(service.as_str()) == of.service() => *replicas,
        _ => None,
    }
}

fn suffix(number: usize) -> String {
    if number == 1 { String::new() } else { format!("_{number}") }
}

fn create(table: &mut FigureTable, history: &History, at_ms: f64) {
    let created = history.created().into_iter().find(|(at, _)| *at >= at_ms);
    table.time("first_task_created_ms", created.map(|(at, _)| at - at_ms));
    let running = created.and_then(|(_, task)| history.task_first(&task.name, is_running));
    table.time("first_task_running_ms", running.map(|at| at - at_ms));
}

fn scale_up(table: &mut FigureTable, history: &History, (up, until): (f64, f64), suffix: &str) {
    let created = history.created().into_iter();
    let added: Vec<(f64, &RecordedTask)> = created.filter(|(at, _)| (up..until).contains(at)).collect();
    table.count(&format!("tasks_added{suffix}"), added.len());
    let last = latest(added.iter().map(|(at, _)| *at - up).collect());
    table.time(&format!("scale_up_created{suffix}_ms"), last);
    let between = |from: Stage, to: Stage| {
        let spans = added.iter().map(|(_, task)| {
            difference(history.task_first(&task.name, to), history.task_first(&task.name, from))
        });
        spans.flatten().collect::<Vec<f64>>()
    };
    let stages: [(&str, Stage, Stage); 4] = [
        ("created_to_pending", |_| true, |task| task.state == "PENDING"),
        ("pending_to_assigned", |task| task.state == "PENDING", is_assigned),
        ("created_to_running", |_| true, is_running),
        ("assigned_to_running", is_assigned, is_running),
    ];
    for (name, from, to) in stages {
        table.spread(&format!("{name}{suffix}"), between(from, to));
    }
    let called = |task: &RecordedTask, wanted: Call| {
        history.first(
            0.0,
            |what| matches!(what, What::Executor { task: name, call } if *name == task.name && *call == wanted),
        )
    };
    let to_agent = added.iter().filter_map(|(_, task)| {
        difference(called(task, Call::Prepare), history.task_first(&task.name, is_assigned))
    });
    extremes(table, &format!("assigned_to_agent{suffix}"), to_agent.collect());
    let running = |task: &RecordedTask| history.task_first(&task.name, is_running);
    let observed = added.iter().filter_map(|(_, task)| difference(running(task), called(task, Call::Start)));
    extremes(table, &format!("started_to_observed_running{suffix}"), observed.collect());
}

fn scale_down(table: &mut FigureTable, history: &History, down: f64, suffix: &str) {
    let after = |wanted: Stage| -> Vec<f64> {
        history.tasks().filter(|(at, task)| *at >= down && wanted(task)).map(|(at, _)| at - down).collect()
    };
    let removed = history.times(|what| matches!(what, What::TaskRemoved { .. }));
    let removed: Vec<f64> = removed.into_iter().filter(|at| *at >= down).map(|at| at - down).collect();
    let mut time =
        |name: &str, value: Option<f64>| table.time(&format!("scale_down_{name}{suffix}_ms"), value);
    time("desired_remove", earliest(after(|task| task.desired == "REMOVE")));
    time("observed_shutdown", latest(after(|task| task.state == "SHUTDOWN")));
    time("first_removed", earliest(removed.clone()));
    time("last_removed", latest(removed));
}

fn extremes(table: &mut FigureTable, name: &str, values: Vec<f64>) {
    table.time(&format!("{name}_min_ms"), earliest(values.clone()));
    table.time(&format!("{name}_max_ms"), latest(values));
}
