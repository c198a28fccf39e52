//! `docker service ps` and `docker node ps`: for each slot, the newest task first and its predecessors below it.
use std::collections::BTreeMap;
use std::sync::Arc;

use super::natural::natural_order;
use super::table::TextTable;
use super::words::{ellipsis, human_duration, pinned_image, pretty, short_image};
use super::{DisplayContext, short};
use crate::kernel::SortIndirect;
use crate::model::command::{ListFormat, Listing};
use crate::model::{PortConfig, Slot, Task};
use crate::protocol::TaskListing;

pub(super) const COLUMNS: [(&str, &str); 8] = [
    ("ID", "ID"),
    ("Name", "NAME"),
    ("Image", "IMAGE"),
    ("Node", "NODE"),
    ("DesiredState", "DESIRED STATE"),
    ("CurrentState", "CURRENT STATE"),
    ("Error", "ERROR"),
    ("Ports", "PORTS"),
];
/// The length at which errors are truncated.
const ERROR_LENGTH: usize = 30;

/// The tasks as a list.
pub(crate) fn task_table(
    tasks: &TaskListing,
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    first_tasks(tasks, usize::MAX, listing, view)
}

/// The first tasks of the list. Columns are as wide as these need.
pub(crate) fn first_tasks(
    tasks: &TaskListing,
    max: usize,
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let candidates = candidates(&tasks.tasks, max).into_iter();
    let mut rows: Vec<(String, &Arc<Task>)> =
        candidates.map(|task| (task_name(task, tasks, listing, view), task)).collect();
    let order = |(left_name, left): &(String, &Arc<Task>), (right_name, right): &(String, &Arc<Task>)| {
        let newest_first = (right.meta.created_at, right.id).cmp(&(left.meta.created_at, left.id));
        natural_order(left_name, right_name).then(newest_first)
    };
    if max < rows.len() {
        rows.select_nth_unstable_by(max, order);
        rows.truncate(max);
    }
    rows.sort_indirect_by(order);
    let mut table = TextTable::new(&COLUMNS, COLUMNS.len());
    let is_table = !matches!(listing.format, Some(ListFormat::Lines(_)));
    // A task that is listed twice looks the same in both rows: like its last one.
    let mut is_history = BTreeMap::new();
    let mut previous = None;
    for (name, task) in &rows {
        is_history.insert(task.id, previous == Some(name));
        previous = Some(name);
    }
    for (name, task) in &rows {
        let history = if is_table && is_history[&task.id] { r" \_ " } else { "" };
        table.add([
            task_id(task, listing, view).into(),
            format!("{history}{name}").into(),
            image(task, listing).into(),
            node_name(task, tasks, listing, view).into(),
            pretty(task.desired_state.name()).into(),
            current_state(task, view).into(),
            error(task, listing).into(),
            ports(task).into(),
        ]);
    }
    table.print(listing)
}

/// The tasks among which the first ones are. In a service with numbered replicas, which may be a million, the numbers
/// decide about that.
fn candidates(tasks: &[Arc<Task>], max: usize) -> Vec<&Arc<Task>> {
    let service = tasks.first().and_then(|task| task.service);
    let are_replicas = tasks.iter().all(|task| task.service == service && task.slot.0 > 0);
    if tasks.len() <= max || !are_replicas {
        return tasks.iter().collect();
    }
    let mut slots: Vec<Slot> = tasks.iter().map(|task| task.slot).collect();
    let last = *slots.select_nth_unstable(max).1;
    tasks.iter().filter(|task| task.slot <= last).collect()
}

/// `web.1`, or `web.<node id>` for a task without a slot number, such as the first task of a replicated job.
fn task_name(task: &Task, tasks: &TaskListing, listing: &Listing, view: DisplayContext) -> String {
    let service = task.service.map_or(String::new(), |id| {
        let known = tasks.services.get(&id).filter(|_| !listing.no_resolve);
        known.cloned().unwrap_or_else(|| id.text(view.seed))
    });
    match task.slot.0 {
        0 => format!("{service}.{}", task.node.map_or(String::new(), |node| node.text(view.seed))),
        slot => format!("{service}.{slot}"),
    }
}

fn node_name(task: &Task, tasks: &TaskListing, listing: &Listing, view: DisplayContext) -> String {
    task.node.map_or(String::new(), |id| {
        let known = tasks.nodes.get(&id).filter(|_| !listing.no_resolve);
        known.cloned().unwrap_or_else(|| id.text(view.seed))
    })
}

fn task_id(task: &Task, listing: &Listing, view: DisplayContext) -> String {
    let id = task.id.text(view.seed);
    if listing.no_trunc { id } else { short(&id).to_owned() }
}

fn image(task: &Task, listing: &Listing) -> String {
    let container = &task.spec.container;
    if listing.no_trunc { pinned_image(container) } else { short_image(&container.image) }
}

fn current_state(task: &Task, view: DisplayContext) -> String {
    let age = view.now.since(task.status.timestamp.unwrap_or(view.now));
    format!("{} {} ago", pretty(task.status.state.name()), human_duration(age).to_lowercase())
}

fn error(task: &Task, listing: &Listing) -> String {
    let error = &task.status.err;
    match (error.is_empty(), listing.no_trunc) {
        (true, _) => String::new(),
        (false, true) => format!("\"{error}\""),
        (false, false) => format!("\"{}\"", ellipsis(error, ERROR_LENGTH)),
    }
}

/// The host-mode ports, as reported by the task's node. Each is there twice: for IPv4 and for IPv6.
fn ports(task: &Task) -> String {
    let text = |port: &PortConfig| {
        format!("*:{}->{}/{}", port.published_port, port.target_port, port.protocol.name())
    };
    let texts: Vec<String> = task.status.ports.iter().flat_map(|port| [text(port), text(port)]).collect();
    texts.join(",")
}
