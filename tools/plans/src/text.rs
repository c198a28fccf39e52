//! A plan as text for a terminal: what changes, what causes harm, what to write instead, and the assumptions.
use reports::{Table, Text, Tone, counted, plural};

use crate::advice::{Advice, Setting};
use crate::fields::{Change, Field};
use crate::findings::{Finding, Level};
use crate::plan::{Action, Plan, ServicePlan, Verdict};
use crate::question::Basis;
use crate::report::{PlanReport, PlanSet};
use crate::trial::NodeMemory;
use crate::what_if::WhatIf;
use crate::words::{WIDTH, list, plain, span, spans, wrap};

/// How many settings of a service are listed without details.
pub(crate) const FIELDS_MAX: usize = 6;
/// How many services and how many findings are listed without details.
pub(crate) const SERVICES_MAX: usize = 60;
const FINDINGS_MAX: usize = 15;
/// How many groups of nodes are listed.
const NODES_MAX: usize = 6;

impl PlanSet {
    /// The plans as text.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        let mut text = Text::new();
        for report in &self.reports {
            if !text.is_empty() {
                text.end_line();
            }
            text.append(report.to_text(with_details));
        }
        text
    }
}

impl PlanReport {
    /// As [`Plan::to_text`], with the assumptions.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        self.plan.text(with_details, &self.last_lines())
    }

    /// The inputs and the assumptions.
    pub(crate) fn last_lines(&self) -> Vec<String> {
        let assumed = self.assumptions.iter().map(|assumption| assumption.text.clone());
        std::iter::once(self.plan.basis.sentence(!self.known_images.is_empty())).chain(assumed).collect()
    }
}

impl Plan {
    /// The plan as text. The details add the story of a run, and what happens if something else goes wrong.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        PlanReport::of(self.clone()).to_text(with_details)
    }

    fn text(&self, with_details: bool, last_lines: &[String]) -> Text {
        let mut text = Text::new();
        text.push(Tone::Heading, self.heading());
        text.end_line();
        self.services_table(with_details, &mut text);
        let (accepted, findings): (Vec<&Finding>, Vec<&Finding>) =
            self.findings.iter().partition(|finding| finding.is_accepted);
        let groups = groups(&findings);
        let most = if with_details { usize::MAX } else { FINDINGS_MAX };
        for group in groups.iter().take(most) {
            text.end_line();
            self.group(group, &mut text);
        }
        if groups.len() > most {
            text.plain(format!("\n{} more findings (--details)\n", groups.len() - most));
        }
        for finding in accepted {
            text.end_line();
            paragraph(&mut text, &format!("Accepted by the file ({}): {}", finding.code, finding.text), 0);
        }
        if self.verdict() != Verdict::Unchanged {
            text.end_line();
            if let Some(summary) = self.summary() {
                paragraph(&mut text, &summary, 0);
                text.end_line();
            }
        }
        if with_details {
            self.details(&mut text);
        }
        for line in last_lines.iter().flat_map(|part| wrap(part, WIDTH)) {
            text.push(Tone::Faint, line);
            text.end_line();
        }
        text
    }

    /// `shop: 1 service changes, 2 stay as they are.`
    pub(crate) fn heading(&self) -> String {
        let stack = plain(&self.stack);
        let number = |action| self.services.iter().filter(|service| service.action == action).count() as u64;
        if self.is_new {
            let tasks: u64 = self.services.iter().map(|service| service.new).sum();
            let mut parts = vec![counted(number(Action::Create), "service"), counted(tasks, "task")];
            if self.new_networks > 0 {
                parts.push(counted(self.new_networks, "network"));
            }
            return format!("{stack} is new: {}.", parts.join(", "));
        }
        if !self.changes() {
            return format!("{stack}: nothing changes.");
        }
        let kinds = [
            (number(Action::Update), "changes", "change"),
            (number(Action::Create), "is new", "are new"),
            (number(Action::Remove), "is removed", "are removed"),
            (number(Action::None) + number(Action::Orphan), "stays as it is", "stay as they are"),
        ];
        let mut parts = Vec::new();
        for (number, singular, several) in kinds.into_iter().filter(|(number, ..)| *number > 0) {
            // The first number says what is counted.
            let subject = if parts.is_empty() { counted(number, "service") } else { number.to_string() };
            parts.push(format!("{subject} {}", plural(number, singular, several)));
        }
        match parts.is_empty() {
            true => format!("{stack}: {}.", counted(self.new_networks, "new network")),
            false => format!("{stack}: {}.", parts.join(", ")),
        }
    }

    fn services_table(&self, with_details: bool, text: &mut Text) {
        const GAP: usize = 3;
        let changed: Vec<&ServicePlan> =
            self.services.iter().filter(|service| service.action != Action::None).collect();
        if changed.is_empty() {
            return;
        }
        let listed = &changed[..if with_details { changed.len() } else { changed.len().min(SERVICES_MAX) }];
        let widest = |cell: fn(&ServicePlan) -> String| {
            listed.iter().map(|service| cell(service).chars().count()).max().unwrap_or(0)
        };
        // The indent and the sign take four characters.
        let room = WIDTH.saturating_sub(
            4 + widest(|service| service.name.clone()) + widest(ServicePlan::tasks) + 2 * GAP,
        );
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
        text.end_line();
        text.append(table.to_text());
    }

    /// Findings with the same advice: each in a sentence, then what they share.
    fn group(&self, group: &[&Finding], text: &mut Text) {
        for finding in group {
            let (label, tone) = match finding.level {
                Level::Problem => ("PROBLEM", Tone::Bad),
                Level::Warning => ("WARNING", Tone::Fault),
                Level::Note => ("NOTE", Tone::Faint),
            };
            // The label is the first word, so that it counts towards the width.
            for (index, line) in wrap(&format!("{label} {}", finding.text), WIDTH).iter().enumerate() {
                if index == 0 {
                    text.push(tone, label);
                    text.plain(format!(" {}", &line[label.len()..]));
                } else {
                    text.plain(format!("  {line}"));
                }
                text.end_line();
            }
        }
        let reasons: Vec<&str> =
            group.iter().flat_map(|finding| &finding.reasons).map(String::as_str).collect();
        if !reasons.is_empty() {
            paragraph(text, &reasons.join(" "), 2);
        }
        self.nodes(group[0], text);
        self.advice(group, text);
    }

    fn nodes(&self, finding: &Finding, text: &mut Text) {
        if finding.nodes.is_empty() {
            return;
        }
        text.end_line();
        let mut table = Table::new().indent(6).gap(3);
        for reason in finding.nodes.iter().take(NODES_MAX) {
            table.row([list(&reason.names), plain(&reason.detail)]);
        }
        if finding.nodes.len() > NODES_MAX {
            table.line(format!("and {} more", finding.nodes.len() - NODES_MAX));
        }
        text.append(table.to_text());
    }

    fn advice(&self, group: &[&Finding], text: &mut Text) {
        let finding = group[0];
        let Some(service) = &finding.service else { return };
        if !finding.nodes.is_empty() && !finding.advice.is_empty() {
            text.end_line();
            let this = if finding.advice.len() == 1 { "This" } else { "Either of these" };
            paragraph(text, &format!("{this} under services.{service} helps (tried):"), 2);
            let line = |advice: &Advice| {
                let settings =
                    advice.settings.iter().map(|setting| format!("{}: {}", setting.path, setting.value));
                settings.collect::<Vec<_>>().join(", ")
            };
            let mut table = Table::new().indent(6).gap(3);
            for advice in &finding.advice {
                table.row([
                    line(advice),
                    format!("done after {}, {}", span(advice.took), advice.remaining_impact()),
                ]);
            }
            text.append(table.to_text());
            return;
        }
        for advice in &finding.advice {
            let intro = match group.len() {
                1 => {
                    let before =
                        self.services.iter().find(|plan| plan.name == *service).map(|plan| span(plan.took.1));
                    let took = span(advice.took);
                    let instead = before.filter(|before| *before != took);
                    let instead = instead.map(|before| format!(" instead of {before}")).unwrap_or_default();
                    let rest = advice.remaining_impact();
                    format!("Add to services.{service} (tried: {rest}, the update takes {took}{instead}):")
                }
                _ => {
                    let lost = group
                        .iter()
                        .flat_map(|finding| &finding.advice)
                        .max_by_key(|advice| (advice.silence, advice.lost));
                    format!("Add to each of them (tried: {}):", lost.unwrap_or(advice).remaining_impact())
                }
            };
            paragraph(text, &intro, 2);
            text.end_line();
            text.plain(yaml(&advice.settings, 6));
            if !advice.alone.is_empty() {
                text.end_line();
                let alone = advice.alone.iter().map(|(name, silence)| match silence.is_zero() {
                    true => format!("with {name} alone, some requests still fail"),
                    false => format!("with {name} alone, all requests fail for {}", span(*silence)),
                });
                let all = if advice.alone.len() == 2 { "Both" } else { "All" };
                let alone = alone.collect::<Vec<_>>().join("; ");
                paragraph(text, &format!("{all} are needed: {alone}."), 2);
            }
        }
    }

    /// The summary of a plan without problems.
    pub(crate) fn summary(&self) -> Option<String> {
        if self.findings.iter().any(|finding| finding.level == Level::Problem && !finding.is_accepted) {
            return None;
        }
        let moving =
            self.services.iter().filter(|service| matches!(service.action, Action::Create | Action::Update));
        let moving: Vec<&ServicePlan> = moving.collect();
        let least = moving.iter().map(|service| service.took.0).max().unwrap_or_default();
        let most = moving.iter().map(|service| service.took.1).max().unwrap_or_default();
        if self.is_new {
            let pull = match self.basis.assumes_pull {
                true => ", if each image is pulled in 5 s (assumed; --images FILE has your times)",
                false => "",
            };
            return Some(format!("Everything runs after {}{pull}.", spans(least, most)));
        }
        let is_quiet =
            self.findings.iter().all(|finding| finding.level == Level::Note || finding.is_accepted);
        let start = if is_quiet { "No problem found. " } else { "" };
        let replaced: Vec<&&ServicePlan> = moving.iter().filter(|service| service.replaced > 0).collect();
        if replaced.is_empty() && most.is_zero() {
            return is_quiet.then(|| format!("{start}No task is replaced."));
        }
        let full = replaced.iter().all(|service| service.fewest >= service.before());
        let loses = self.findings.iter().any(Finding::is_about_requests);
        let tasks = match replaced.as_slice() {
            [only] if !loses => {
                format!(
                    ", and at least {} of {} run all the time",
                    only.fewest,
                    counted(only.before(), "task")
                )
            }
            [_, ..] if full => ", and all tasks run all the time".to_owned(),
            _ => String::new(),
        };
        let lost = match self.services.iter().map(|service| service.lost).max().unwrap_or(0) {
            _ if loses || self.basis.load.is_empty() => String::new(),
            0 => " No request fails.".to_owned(),
            lost => format!(
                " At most {} to a service {}.",
                counted(lost, "request"),
                plural(lost, "fails", "fail")
            ),
        };
        Some(format!("{start}It takes {}{tasks}.{lost}", spans(least, most)))
    }

    /// What happens if something else goes wrong, and the story of a run.
    pub(crate) fn details(&self, text: &mut Text) {
        if !self.what_if.is_empty() {
            text.append(what_if_table(&self.what_if).to_text());
            text.end_line();
        }
        let reserved: Vec<&NodeMemory> =
            self.memory.iter().filter(|node| node.before + node.after > 0).collect();
        if !reserved.is_empty() {
            let mut table =
                Table::with_header(["node", "memory reserved", "after the deployment"]).indent(2).gap(3);
            for node in reserved.iter().take(SERVICES_MAX) {
                let before = format!("{} of {}", gibibytes(node.before), gibibytes(node.total));
                table.row([node.node.clone(), before, gibibytes(node.after)]);
            }
            text.append(table.to_text());
            text.end_line();
        }
        if !self.story.trim().is_empty() {
            text.plain(format!("One of the runs, with the deployment at {}:\n\n", self.begins));
            text.plain(format!("{}\n\n", self.story.trim_end()));
        }
    }
}

/// Groups findings that share a fix.
pub(crate) fn groups<'a>(findings: &[&'a Finding]) -> Vec<Vec<&'a Finding>> {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    let settings = |finding: &Finding| finding.advice.first().map(|advice| advice.settings.clone());
    for finding in findings {
        let is_like = |group: &&mut Vec<&Finding>| {
            let first = group[0];
            first.nodes.is_empty()
                && finding.nodes.is_empty()
                && (first.code, settings(first)) == (finding.code, settings(finding))
        };
        match groups.iter_mut().find(is_like).filter(|_| finding.is_about_requests()) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    groups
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
        let mut parts = Vec::new();
        let has_new_task_spec = self.fields.iter().any(|field| field.replaces_tasks);
        if self.replaced > 0 || has_new_task_spec {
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
        let mut lines: Vec<String> = self.fields.iter().take(most).map(Field::description).collect();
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
    /// `image  web:1.4 -> web:1.5`, or `environment.TOKEN  changed`.
    pub(crate) fn description(&self) -> String {
        match (&self.values, self.change) {
            (Some((_, new)), Change::Added) => format!("{}  added: {new}", self.path),
            (Some((old, _)), Change::Removed) => format!("{}  removed (was {old})", self.path),
            (Some((old, new)), Change::Changed) => format!("{}  {old} -> {new}", self.path),
            (None, change) => format!("{}  {}", self.path, change.name()),
        }
    }
}

impl Advice {
    /// What still fails with it.
    pub(crate) fn remaining_impact(&self) -> String {
        match (self.silence.is_zero(), self.lost) {
            (true, 0) => "no request fails".to_owned(),
            (true, lost) => format!("{} {}", counted(lost, "request"), plural(lost, "fails", "fail")),
            (false, _) => format!("all requests still fail for {}", span(self.silence)),
        }
    }
}

impl Basis {
    /// The inputs and assumptions in one sentence.
    pub(crate) fn sentence(&self, has_known_images: bool) -> String {
        let mut parts = Vec::new();
        let (managers, workers) = self.nodes;
        match &self.cluster {
            Some(name) => parts.push(match self.age_seconds {
                Some(age) => format!("{} ({} old)", plain(name), format_age(age)),
                None => plain(name),
            }),
            None => {
                let nodes = [counted(managers as u64, "manager"), counted(workers as u64, "worker")];
                parts.push(nodes.join(" and "));
            }
        }
        parts.push(counted(self.runs as u64, "run"));
        if !self.load.is_empty() {
            let rates: Vec<String> = self.load.iter().map(u64::to_string).collect();
            parts.push(format!("{} requests/s to each published port", list(&rates)));
        }
        if !self.has_requests {
            parts.push("no requests, because the cluster is large".to_owned());
        }
        if self.assumes_pull {
            let programs = if has_known_images { "unknown programs" } else { "programs" };
            parts.push(format!("5 s to pull an image and {programs} that listen at once (assumed)"));
        }
        let unknown = match &self.cluster {
            Some(_) => "",
            None => " Without --cluster, free memory, node labels and changes made by hand are unknown.",
        };
        format!("Based on {}.{unknown}", parts.join(", "))
    }
}

/// `2.5 GiB`
fn gibibytes(bytes: i64) -> String {
    let tenths = (bytes * 10 + (1 << 29)) >> 30;
    if tenths % 10 == 0 {
        format!("{} GiB", tenths / 10)
    } else {
        format!("{}.{} GiB", tenths / 10, tenths % 10)
    }
}

fn format_age(seconds: u64) -> String {
    match seconds {
        0..120 => "less than 2 minutes".to_owned(),
        120..7_200 => format!("{} minutes", seconds / 60),
        7_200..172_800 => format!("{} hours", seconds / 3_600),
        172_800..63_072_000 => format!("{} days", seconds / 86_400),
        _ => format!("{} years", seconds / 31_536_000),
    }
}

fn what_if_table(cases: &[WhatIf]) -> Table {
    let mut table =
        Table::with_header(["what if", "running tasks", "failed requests", "the update"]).indent(2).gap(3);
    for case in cases {
        let failed = case.requests.as_ref().map_or("not known".to_owned(), |requests| match requests.lost {
            0 => "none".to_owned(),
            lost if requests.is_lasting => format!("{} %, without end", lost * 100 / requests.sent.max(1)),
            lost => {
                format!("{} % for {}", (lost * 100).div_ceil(requests.sent.max(1)), span(requests.length()))
            }
        });
        let tasks = format!("{}: {} of {}", case.service, case.fewest, case.before);
        table.row([case.text.clone(), tasks, failed, case.ending()]);
    }
    table
}

/// Settings as YAML below a service, with common keys written once.
pub(crate) fn yaml(settings: &[Setting], indent: usize) -> String {
    let mut text = String::new();
    let mut open: Vec<&str> = Vec::new();
    for setting in settings {
        let keys: Vec<&str> = setting.path.split('.').collect();
        let (last, outer) = keys.split_last().expect("a path has a key");
        let shared = open.iter().zip(outer).take_while(|(left, right)| left == right).count();
        for (depth, key) in outer.iter().enumerate().skip(shared) {
            text.push_str(&format!("{}{key}:\n", " ".repeat(indent + 2 * depth)));
        }
        open = outer.to_vec();
        let remark =
            if setting.remark.is_empty() { String::new() } else { format!("   # {}", setting.remark) };
        let depth = indent + 2 * outer.len();
        text.push_str(&format!("{}{last}: {}{remark}\n", " ".repeat(depth), setting.value));
    }
    text
}

/// Sentences in lines with an indent.
fn paragraph(text: &mut Text, sentences: &str, indent: usize) {
    for line in wrap(sentences, WIDTH - indent) {
        text.plain(format!("{}{line}", " ".repeat(indent)));
        text.end_line();
    }
}
