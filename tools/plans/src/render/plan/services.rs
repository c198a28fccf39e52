//! The table of the services that change.
use reports::{Tone, counted, plural};

use super::Detail;
use crate::fields::{Change, Field, RENEWED};
use crate::plan::PlanReport;
use crate::render::document::{self, Block, Span};
use crate::trial::{Action, End, Ending, ServicePlan};
use crate::words::list;

/// How many settings of a service are listed without details.
const FIELDS_MAX: usize = 6;
/// How many services are listed without details.
pub(super) const SERVICES_MAX: usize = 60;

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
        effect: match report.endings.get(&service.name).filter(|_| !report.refuses_edit) {
            Some(Ending::RunsAgain) => "runs again".to_owned(),
            Some(Ending::RunsOnce) => "runs once and exits".to_owned(),
            Some(Ending::FirstRun) => "the job runs".to_owned(),
            Some(Ending::FailedJob(End::Stuck(_))) => "the job does not start".to_owned(),
            Some(Ending::FailedJob(_)) => "the job runs and fails".to_owned(),
            Some(Ending::Run(End::RolledBack)) => "rolled back".to_owned(),
            Some(Ending::PausedRollback) => "the rollback pauses".to_owned(),
            Some(Ending::Refused { may_be_reached: true })
                if matches!(service.action, Action::Create | Action::Update) =>
            {
                "may be deployed first".to_owned()
            }
            Some(Ending::Refused { may_be_reached: false }) => "not deployed".to_owned(),
            Some(Ending::Run(_) | Ending::Refused { .. }) | None => service.tasks(),
        },
        lines: service.change_lines(detail),
    };
    let most = if detail == Detail::Everything { usize::MAX } else { SERVICES_MAX };
    let more = changed.len().saturating_sub(most) as u64;
    let more =
        (more > 0).then(|| format!("and {} ({})", counted(more, "more service"), detail.flags_for_all()));
    let rows = changed.iter().take(most).map(row).collect();
    let table = Block::Changes { header: ["service", "tasks", "change"], rows, more };
    let intended = Block::plain("With new names for the edited configs or secrets, this would change:");
    (report.refuses_edit && !report.intended.is_empty())
        .then_some(intended)
        .into_iter()
        .chain([Block::Gap, table])
        .collect()
}

impl ServicePlan {
    /// `3 of 3 tasks replaced, one by one`
    fn tasks(&self) -> String {
        let all = self.before();
        match self.action {
            Action::Create => return counted(self.new, "task"),
            Action::Remove => return format!("{} stopped", counted(self.stopped, "task")),
            Action::Orphan => return format!("{} kept", counted(self.kept, "task")),
            Action::Update | Action::None => {}
        }
        if !self.converges && self.stopped > 0 && self.replaced + self.new == 0 {
            let stop = plural(self.stopped, "stops", "stop");
            return format!("{} of {} {stop}, no new one stays up", self.stopped, counted(all, "task"));
        }
        if !self.converges && all + self.new == 0 {
            return "no task lasts".to_owned();
        }
        let mut parts = Vec::new();
        let has_new_task_spec = self.fields.iter().any(|field| field.replaces_tasks);
        if self.replaced > 0 || has_new_task_spec && self.stopped == 0 {
            let pace = match self.parallelism {
                _ if all < 2 || !has_new_task_spec || self.replaced == 0 => String::new(),
                1 => ", one by one".to_owned(),
                0 => ", all at once".to_owned(),
                many if many >= all => ", all at once".to_owned(),
                many => format!(", {many} at a time"),
            };
            parts.push(format!("{} of {} replaced{pace}", self.replaced, counted(all, "task")));
        }
        if self.stopped > 0 {
            parts.push(format!("{} of {} stopped", self.stopped, counted(all, "task")));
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
        let most = if detail == Detail::Everything { usize::MAX } else { FIELDS_MAX };
        let mut lines: Vec<Vec<Span>> =
            self.fields.iter().take(most).map(|field| field.line(detail)).collect();
        if self.fields.len() > most {
            lines.push(line(format!("and {} more ({})", self.fields.len() - most, detail.flags_for_all())));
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
        let (words, code) =
            (|text: &str| Span::Words(text.to_owned()), |text: &str| Span::Code(text.to_owned()));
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
