//! The table of the services that change.
use reports::{Table, Text, Tone, counted, plural};

use crate::fields::{Change, Field, RENEWED};
use crate::plan::PlanReport;
use crate::trial::{Action, ServicePlan};
use crate::words::{WIDTH, list};

/// How many settings of a service are listed without details.
pub(crate) const FIELDS_MAX: usize = 6;
/// How many services are listed without details.
pub(crate) const SERVICES_MAX: usize = 60;

/// What introduces the table if docker refuses the deployment.
pub(crate) const INTENDED: &str = "With new names for the edited configs or secrets, this would change:";

pub(super) fn table(report: &PlanReport, with_details: bool, text: &mut Text) {
    const GAP: usize = 3;
    let changed = report.changed_services();
    if changed.is_empty() {
        return;
    }
    let listed = &changed[..if with_details { changed.len() } else { changed.len().min(SERVICES_MAX) }];
    let widest = |cell: fn(&ServicePlan) -> String| {
        listed.iter().map(|service| cell(service).chars().count()).max().unwrap_or(0)
    };
    // The indent and the sign take four characters.
    let room = WIDTH
        .saturating_sub(4 + widest(|service| service.name.clone()) + widest(ServicePlan::tasks) + 2 * GAP);
    let mut table = Table::new().indent(2).gap(GAP);
    for service in listed {
        let (sign, tone) = match service.action {
            Action::Create => ("+", Tone::Good),
            Action::Remove => ("-", Tone::Bad),
            Action::Update | Action::None | Action::Orphan => ("~", Tone::Command),
        };
        let mut row = vec![(tone, format!("{sign} {}", service.name)), (Tone::Plain, service.tasks())];
        let lines = service.change_lines(with_details);
        if lines.iter().all(|line| line.chars().count() <= room) {
            let mut lines = lines.into_iter();
            row.extend(lines.next().map(|line| (Tone::Plain, line)));
            table.toned_row(row);
            lines.for_each(|line| table.row([String::new(), String::new(), line]));
        } else {
            table.toned_row(row);
            lines.iter().for_each(|line| table.line(format!("      {line}")));
        }
    }
    if changed.len() > listed.len() {
        table.line(format!(
            "and {} (--details)",
            counted((changed.len() - listed.len()) as u64, "more service")
        ));
    }
    if !report.intended.is_empty() {
        text.plain(INTENDED);
        text.end_line();
    }
    text.end_line();
    text.append(table.to_text());
}

impl ServicePlan {
    /// `3 of 3 tasks replaced, one by one`
    pub(crate) fn tasks(&self) -> String {
        let all = self.before();
        match self.action {
            Action::Create => return counted(self.new, "task"),
            Action::Remove => return format!("{} stopped", counted(self.stopped, "task")),
            Action::Orphan => return format!("{} kept", counted(self.kept, "task")),
            Action::Update | Action::None => {}
        }
        if !self.converges && self.stopped > 0 && self.replaced + self.new == 0 {
            let stop = plural(self.stopped, "stops", "stop");
            return format!("{} of {} {stop}, no new one runs", self.stopped, counted(all, "task"));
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
    fn change_lines(&self, with_details: bool) -> Vec<String> {
        if self.action == Action::Create {
            return self.placement_lines();
        }
        let most = if with_details { usize::MAX } else { FIELDS_MAX };
        let mut lines: Vec<String> = self
            .fields
            .iter()
            .take(most)
            .map(|field| format!("{}  {}", field.path, field.description("->", str::to_owned)))
            .collect();
        if self.fields.len() > most {
            lines.push(format!("and {} more (--details)", self.fields.len() - most));
        }
        lines
    }

    /// Where its tasks run, and its ports: `on two of w1, w2, w3`, `port 80`.
    pub(crate) fn placement_lines(&self) -> Vec<String> {
        const NUMBERS: [&str; 6] = ["none", "one", "two", "three", "four", "five"];
        let tasks = usize::try_from(self.new).unwrap_or(usize::MAX);
        let place = match self.nodes.len() {
            0 => String::new(),
            nodes if nodes <= tasks || tasks == 0 => format!("on {}", list(&self.nodes)),
            _ if self.eligible > 5 => format!("on {tasks} of {} nodes", self.eligible),
            _ => format!("on {} of {}", NUMBERS.get(tasks).unwrap_or(&"some"), self.nodes.join(", ")),
        };
        let ports: Vec<String> = self.ports.iter().map(u16::to_string).collect();
        let ports = match ports.len() {
            0 => String::new(),
            1 => format!("port {}", ports[0]),
            _ => format!("ports {}", list(&ports)),
        };
        [place, ports].into_iter().filter(|part| !part.is_empty()).collect()
    }
}

impl Field {
    /// `web:1.4 -> web:1.5`, `added: s_golf`, or just `changed`. `value` formats each value.
    pub(crate) fn description(&self, arrow: &str, value: fn(&str) -> String) -> String {
        let Some((old, new)) = &self.values else { return self.change.name().to_owned() };
        match (self.change, self.items().filter(|items| items.kept + items.edited.len() > 0)) {
            (Change::Added, _) => format!("added: {}", value(new)),
            (Change::Removed, _) => format!("removed (was {})", value(old)),
            (Change::Changed, None) => format!("{} {arrow} {}", value(old), value(new)),
            (Change::Changed, Some(items)) => {
                let is_other =
                    |item: &&str| !items.edited.contains(&item.strip_suffix(RENEWED).unwrap_or(item));
                let [added, removed] =
                    [&items.added, &items.removed].map(|all| all.iter().copied().filter(is_other).collect());
                let parts: [(&str, Vec<&str>); 3] =
                    [("new content", items.edited.clone()), ("added", added), ("removed", removed)];
                let parts = parts.iter().filter(|(_, items)| !items.is_empty());
                let parts = parts.map(|(verb, items)| format!("{verb}: {}", value(&items.join(", "))));
                parts.collect::<Vec<_>>().join("; ")
            }
        }
    }
}
