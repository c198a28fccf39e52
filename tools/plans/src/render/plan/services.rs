//! The table of the services that change.
use reports::{Tone, counted, plural};

use super::Detail;
use crate::fields::{Change, Field, RENEWED};
use crate::plan::PlanReport;
use crate::trial::{Action, End, Ending, ServicePlan};
use crate::words::list;
use reports::document::{self, Block, Span};

/// How many settings of a service are listed without details.
const FIELDS_MAX: usize = 6;
/// How many services are listed without details.
pub(super) const SERVICES_MAX: usize = 60;

/// The table of the services that change, after an empty line. Empty if none does.
pub(super) fn table(report: &PlanReport, detail: Detail) -> Vec<Block> {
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
        lines: service.change_lines(detail),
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
fn effect(report: &PlanReport, service: &ServicePlan) -> String {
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
        Some(Ending::Run(_) | Ending::Refused { .. }) | None => return service.tasks(),
    };
    words.to_owned()
}

impl ServicePlan {
    /// `3 of 3 tasks replaced, one by one`
    fn tasks(&self) -> String {
        let old_tasks = self.before();
        match self.action {
            Action::Create => return counted(self.new, "task"),
            Action::Remove => return format!("{} stopped", counted(self.stopped, "task")),
            Action::Orphan => return format!("{} kept", counted(self.kept, "task")),
            Action::Update | Action::None => {}
        }
        if !self.converges && self.stopped > 0 && self.replaced + self.new == 0 {
            let stop = plural(self.stopped, "stops", "stop");
            return format!("{} of {} {stop}, no new one stays up", self.stopped, counted(old_tasks, "task"));
        }
        if !self.converges && old_tasks + self.new == 0 {
            return "no task lasts".to_owned();
        }
        let mut parts = Vec::new();
        let has_new_task_spec = self.fields.iter().any(|field| field.replaces_tasks);
        if self.replaced > 0 || has_new_task_spec && self.stopped == 0 {
            let pace = match self.parallelism {
                _ if old_tasks < 2 || !has_new_task_spec || self.replaced == 0 => String::new(),
                1 => ", one by one".to_owned(),
                0 => ", all at once".to_owned(),
                many if many >= old_tasks => ", all at once".to_owned(),
                many => format!(", {many} at a time"),
            };
            parts.push(format!("{} of {} replaced{pace}", self.replaced, counted(old_tasks, "task")));
        }
        if self.stopped > 0 {
            parts.push(format!("{} of {} stopped", self.stopped, counted(old_tasks, "task")));
        }
        if self.new > 0 {
            parts.push(format!("{} added", counted(self.new, "task")));
        }
        if parts.is_empty() { "no task replaced".to_owned() } else { parts.join(", ") }
    }

    /// The last column of its row: the settings that differ, or where a new service runs.
    fn change_lines(&self, detail: Detail) -> Vec<Vec<Span>> {
        let line = |words: String| vec![Span::Words(words)];
        if self.action == Action::Create {
            return self.placement_lines().into_iter().map(line).collect();
        }
        let fields_max = if detail == Detail::Everything { usize::MAX } else { FIELDS_MAX };
        let mut lines: Vec<Vec<Span>> =
            self.fields.iter().take(fields_max).map(|field| field.line(detail)).collect();
        if self.fields.len() > fields_max {
            lines.push(line(format!(
                "and {} more ({})",
                self.fields.len() - fields_max,
                detail.flags_for_all()
            )));
        }
        lines.extend(
            (self.action == Action::Remove && detail.is_comment()).then(|| line("removed".to_owned())),
        );
        lines
    }

    /// Where its tasks run, and its ports: `on two of w1, w2, w3`, `port 80`.
    fn placement_lines(&self) -> Vec<String> {
        const NUMBERS: [&str; 6] = ["none", "one", "two", "three", "four", "five"];
        let tasks = usize::try_from(self.new).unwrap_or(usize::MAX);
        let place = match self.nodes.len() {
            nodes if nodes <= tasks || tasks == 0 => format!("on {}", list(&self.nodes)),
            _ if self.eligible > 5 => format!("on {tasks} of {} nodes", self.eligible),
            _ => format!("on {} of {}", NUMBERS.get(tasks).unwrap_or(&"some"), self.nodes.join(", ")),
        };
        let ports: Vec<String> = self.ports.iter().map(u16::to_string).collect();
        let noun = plural(ports.len() as u64, "port", "ports");
        let ports = (!ports.is_empty()).then(|| format!("{noun} {}", list(&ports)));
        (!self.nodes.is_empty()).then_some(place).into_iter().chain(ports).collect()
    }
}

impl Field {
    /// Its path, followed by `web:1.4 -> web:1.5`, `added: s_golf`, or just `changed`.
    fn line(&self, detail: Detail) -> Vec<Span> {
        let words = |text: &str| Span::Words(text.to_owned());
        let code = |text: &str| Span::Code(text.to_owned());
        let (gap, arrow) = if detail.is_comment() { (" ", " → ") } else { ("  ", " -> ") };
        let mut line = vec![code(&self.path), words(gap)];
        match (&self.values, self.change, self.items().filter(|items| items.kept + items.edited.len() > 0)) {
            (None, ..) => line.push(words(self.change.name())),
            (Some((_, new)), Change::Added, _) => line.extend([words("added: "), code(new)]),
            (Some((old, _)), Change::Removed, _) => {
                line.extend([words("removed (was "), code(old), words(")")])
            }
            (Some((old, new)), Change::Changed, None) => line.extend([code(old), words(arrow), code(new)]),
            (Some(_), Change::Changed, Some(items)) => {
                let is_other =
                    |item: &&str| !items.edited.contains(&item.strip_suffix(RENEWED).unwrap_or(item));
                let [added, removed] =
                    [&items.added, &items.removed].map(|all| all.iter().copied().filter(is_other).collect());
                let parts: [(&str, Vec<&str>); 3] =
                    [("new content: ", items.edited.clone()), ("added: ", added), ("removed: ", removed)];
                for (index, (verb, items)) in parts.iter().filter(|(_, items)| !items.is_empty()).enumerate()
                {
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
}
