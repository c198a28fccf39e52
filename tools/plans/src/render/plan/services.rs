//! The table of the services that change.
use from_stack::fields::{Change, Field, RENEWED};
use from_stack::trial::{Action, End, Ending, ServicePlan};
use from_stack::words::list;
use reports::document::{self, Block, Span};
use reports::{Tone, counted, plural};

use super::Detail;
use crate::plan::Plan;

/// How many settings of a service are listed without details.
const FIELDS_MAX: usize = 6;
/// How many services are listed without details.
pub(super) const SERVICES_MAX: usize = 60;

/// The table of the services that change, after an empty line. Empty if none does.
pub(super) fn table(report: &Plan, detail: Detail) -> Vec<Block> {
    let changed = report.changed_services();
    if changed.is_empty() {
        return Vec::new();
    }
    let row = |service: &&ServicePlan| document::Change {
        sign: match service.action {
            Action::Create => (Tone::Good, '+'),
            Action::Remove => (Tone::Bad, '-'),
            Action::Orphan => (Tone::Faint, '='),
            Action::Update | Action::None => (Tone::Command, '~'),
        },
        name: service.name.clone(),
        effect: effect(report, service),
        lines: change_lines(service, detail),
    };
    let rows_max = if detail == Detail::Everything { usize::MAX } else { SERVICES_MAX };
    let more = changed.len().saturating_sub(rows_max) as u64;
    let more =
        (more > 0).then(|| format!("and {} ({})", counted(more, "more service"), detail.flags_for_all()));
    let rows = changed.iter().take(rows_max).map(row).collect();
    let table = Block::Changes { header: ["service", "tasks", "change"], rows, more };
    let mut blocks = Vec::new();
    if report.refuses_edit && !report.intended.is_empty() {
        blocks.push(Block::plain("With new names for the edited configs or secrets, this would change:"));
    }
    blocks.extend([Block::Gap, table]);
    blocks
}

/// What becomes of the tasks of a service: `rolled back`, or `3 of 3 tasks replaced`.
fn effect(report: &Plan, service: &ServicePlan) -> String {
    let is_deployed = matches!(service.action, Action::Create | Action::Update);
    let words = match report.endings.get(&service.name).filter(|_| !report.refuses_edit) {
        Some(Ending::RunsAgain) => "runs again",
        Some(Ending::RunsOnce) => "runs once and exits",
        Some(Ending::FirstRun) => "the job runs",
        Some(Ending::FailedJob(End::Stuck(_))) => "the job does not start",
        Some(Ending::FailedJob(_)) => "the job runs and fails",
        Some(Ending::Run(End::RolledBack)) => "rolled back",
        Some(Ending::PausedRollback) => "the rollback pauses",
        Some(Ending::Refused { may_be_reached: true }) if is_deployed => "may be deployed first",
        Some(Ending::Refused { may_be_reached: false }) => "not deployed",
        Some(Ending::Run(_) | Ending::Refused { .. }) | None => return tasks(service),
    };
    words.to_owned()
}

/// `3 of 3 tasks replaced, one by one`
fn tasks(service: &ServicePlan) -> String {
    let old_tasks = service.before();
    match service.action {
        Action::Create => return counted(service.new, "task"),
        Action::Remove => return format!("{} stopped", counted(service.stopped, "task")),
        Action::Orphan => return format!("{} kept", counted(service.kept, "task")),
        Action::Update | Action::None => {}
    }
    if !service.converges && service.stopped > 0 && service.replaced + service.new == 0 {
        let stop = plural(service.stopped, "stops", "stop");
        return format!("{} of {} {stop}, no new one stays up", service.stopped, counted(old_tasks, "task"));
    }
    if !service.converges && old_tasks + service.new == 0 {
        return "no task lasts".to_owned();
    }
    let mut parts = Vec::new();
    let has_new_task_spec = service.fields.iter().any(|field| field.replaces_tasks);
    if service.replaced > 0 || has_new_task_spec && service.stopped == 0 {
        let pace = match service.parallelism {
            _ if old_tasks < 2 || !has_new_task_spec || service.replaced == 0 => String::new(),
            1 => ", one by one".to_owned(),
            0 => ", all at once".to_owned(),
            many if many >= old_tasks => ", all at once".to_owned(),
            many => format!(", {many} at a time"),
        };
        parts.push(format!("{} of {} replaced{pace}", service.replaced, counted(old_tasks, "task")));
    }
    if service.stopped > 0 {
        parts.push(format!("{} of {} stopped", service.stopped, counted(old_tasks, "task")));
    }
    if service.new > 0 {
        parts.push(format!("{} added", counted(service.new, "task")));
    }
    if parts.is_empty() { "no task replaced".to_owned() } else { parts.join(", ") }
}

/// The last column of its row: the settings that differ, or where a new service runs.
fn change_lines(service: &ServicePlan, detail: Detail) -> Vec<Vec<Span>> {
    let line = |words: String| vec![Span::Words(words)];
    if service.action == Action::Create {
        return placement_lines(service).into_iter().map(line).collect();
    }
    let fields_max = if detail == Detail::Everything { usize::MAX } else { FIELDS_MAX };
    let mut lines: Vec<Vec<Span>> =
        service.fields.iter().take(fields_max).map(|field| field_line(field, detail)).collect();
    if service.fields.len() > fields_max {
        lines.push(line(format!(
            "and {} more ({})",
            service.fields.len() - fields_max,
            detail.flags_for_all()
        )));
    }
    lines.extend(
        (service.action == Action::Remove && detail.is_comment()).then(|| line("removed".to_owned())),
    );
    lines
}

/// Where its tasks run, and its ports: `on two of w1, w2, w3`, `port 80`.
fn placement_lines(service: &ServicePlan) -> Vec<String> {
    const NUMBERS: [&str; 6] = ["none", "one", "two", "three", "four", "five"];
    let tasks = usize::try_from(service.new).unwrap_or(usize::MAX);
    let place = match service.nodes.len() {
        nodes if nodes <= tasks || tasks == 0 => format!("on {}", list(&service.nodes)),
        _ if service.eligible > 5 => format!("on {tasks} of {} nodes", service.eligible),
        _ => format!("on {} of {}", NUMBERS.get(tasks).unwrap_or(&"some"), service.nodes.join(", ")),
    };
    let ports: Vec<String> = service.ports.iter().map(u16::to_string).collect();
    let noun = plural(ports.len() as u64, "port", "ports");
    let ports = (!ports.is_empty()).then(|| format!("{noun} {}", list(&ports)));
    (!service.nodes.is_empty()).then_some(place).into_iter().chain(ports).collect()
}

/// Its path, followed by `web:1.4 -> web:1.5`, `added: s_golf`, or just `changed`.
fn field_line(field: &Field, detail: Detail) -> Vec<Span> {
    let words = |text: &str| Span::Words(text.to_owned());
    let code = |text: &str| Span::Code(text.to_owned());
    let (gap, arrow) = if detail.is_comment() { (" ", " → ") } else { ("  ", " -> ") };
    let mut line = vec![code(&field.path), words(gap)];
    match (&field.values, field.change, field.items().filter(|items| items.kept + items.edited.len() > 0)) {
        (None, ..) => line.push(words(field.change.name())),
        (Some((_, new)), Change::Added, _) => line.extend([words("added: "), code(new)]),
        (Some((old, _)), Change::Removed, _) => line.extend([words("removed (was "), code(old), words(")")]),
        (Some((old, new)), Change::Changed, None) => line.extend([code(old), words(arrow), code(new)]),
        (Some(_), Change::Changed, Some(items)) => {
            let is_other = |item: &&str| !items.edited.contains(&item.strip_suffix(RENEWED).unwrap_or(item));
            let [added, removed] =
                [&items.added, &items.removed].map(|all| all.iter().copied().filter(is_other).collect());
            let parts: [(&str, Vec<&str>); 3] =
                [("new content: ", items.edited.clone()), ("added: ", added), ("removed: ", removed)];
            for (index, (verb, items)) in parts.iter().filter(|(_, items)| !items.is_empty()).enumerate() {
                line.extend([
                    words(if index == 0 { "" } else { "; " }),
                    words(verb),
                    code(&items.join(", ")),
                ]);
            }
        }
    }
    line
}
