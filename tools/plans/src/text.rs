//! A plan as text for a terminal: what changes, what hurts, what to write instead, and what the answer rests on.
use reports::{Text, Tone};

use crate::advice::{Advice, Setting};
use crate::fields::{Change, Field};
use crate::findings::{Finding, Level};
use crate::plan::{Action, Plan, ServicePlan, Verdict};
use crate::question::Basis;
use crate::trial::NodeMemory;
use crate::what_if::WhatIf;
use crate::words::{WIDTH, count, list, span, spans, wrap};

/// How many settings of a service are listed without details.
const FIELDS_MAX: usize = 6;
/// How many services and how many findings are listed without details.
pub(crate) const SERVICES_MAX: usize = 60;
pub(crate) const FINDINGS_MAX: usize = 15;
/// How many groups of nodes are listed.
const NODES_MAX: usize = 6;

impl Plan {
    /// The plan as text. The details add the story of a run, and what happens if something else goes wrong.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        let mut text = Text::new();
        text.push(Tone::Heading, self.heading());
        text.end_line();
        self.table(with_details, &mut text);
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
        let basis = self.basis.sentence();
        wrap(&basis, WIDTH).iter().for_each(|line| {
            text.push(Tone::Faint, line);
            text.end_line();
        });
        text
    }

    /// `shop: 1 service changes, 2 stay as they are.`
    pub(crate) fn heading(&self) -> String {
        let stack = crate::words::plain(&self.stack);
        let number = |action| self.services.iter().filter(|it| it.action == action).count() as u64;
        if self.is_new {
            let tasks: u64 = self.services.iter().map(|service| service.new).sum();
            let mut parts = vec![count(number(Action::Create), "service"), count(tasks, "task")];
            if self.new_networks > 0 {
                parts.push(count(self.new_networks, "network"));
            }
            return format!("{stack} is new: {}.", parts.join(", "));
        }
        if !self.changes() {
            return format!("{stack}: nothing changes.");
        }
        let verb = |number: u64, one: &str, more: &str| match number {
            0 => None,
            1 => Some(format!("1 {one}")),
            _ => Some(format!("{number} {more}")),
        };
        let stays = number(Action::None) + number(Action::Orphan);
        let parts = [
            verb(number(Action::Update), "changes", "change"),
            verb(number(Action::Create), "is new", "are new"),
            verb(number(Action::Remove), "is removed", "are removed"),
            verb(stays, "stays as it is", "stay as they are"),
        ];
        let mut parts: Vec<String> = parts.into_iter().flatten().collect();
        // The first number says what is counted.
        if let Some(first) = parts.first_mut() {
            let (number, rest) = first.split_once(' ').expect("a number and a verb");
            let things = if number == "1" { "service" } else { "services" };
            *first = format!("{number} {things} {rest}");
        }
        match parts.is_empty() {
            true => format!("{stack}: {}.", count(self.new_networks, "new network")),
            false => format!("{stack}: {}.", parts.join(", ")),
        }
    }

    fn table(&self, with_details: bool, text: &mut Text) {
        let listed = self.services.iter().filter(|service| service.action != Action::None);
        let listed: Vec<&ServicePlan> = listed.collect();
        if listed.is_empty() {
            return;
        }
        text.end_line();
        let width = |cell: &dyn Fn(&ServicePlan) -> String| {
            listed.iter().map(|service| cell(service).chars().count()).max().unwrap_or(0)
        };
        let (names, tasks) = (width(&|service| service.name.clone()), width(&ServicePlan::tasks));
        let most = if with_details { usize::MAX } else { SERVICES_MAX };
        for service in listed.iter().take(most) {
            let (sign, tone) = match service.action {
                Action::Create => ("+", Tone::Good),
                Action::Remove => ("-", Tone::Bad),
                Action::Update | Action::None | Action::Orphan => ("~", Tone::Command),
            };
            text.push(tone, format!("  {sign} {:<names$}", service.name));
            let start = format!("   {:<tasks$}", service.tasks());
            let most = if with_details { usize::MAX } else { FIELDS_MAX };
            let mut rest: Vec<String> = service.fields.iter().take(most).map(Field::in_words).collect();
            if service.fields.len() > most {
                rest.push(format!("and {} more (--details)", service.fields.len() - most));
            }
            if service.action == Action::Create {
                rest = service.places();
            }
            let left = names + tasks + 7;
            let fits = rest.iter().all(|line| left + 3 + line.chars().count() <= WIDTH);
            match (fits, rest.split_first()) {
                (_, None) => text.plain(start.trim_end()),
                (true, Some((first, others))) => {
                    text.plain(format!("{start}   {first}").trim_end());
                    for other in others {
                        text.plain(format!("\n{}{other}", " ".repeat(left + 3)));
                    }
                }
                (false, Some(_)) => {
                    text.plain(start.trim_end());
                    rest.iter().for_each(|line| text.plain(format!("\n        {line}")));
                }
            }
            text.end_line();
        }
        if listed.len() > most {
            text.plain(format!("  and {} more services (--details)\n", listed.len() - most));
        }
    }

    /// Findings with the same advice: each in a sentence, then what they share.
    fn group(&self, group: &[&Finding], text: &mut Text) {
        for finding in group {
            let (label, tone) = match finding.level {
                Level::Problem => ("PROBLEM", Tone::Bad),
                Level::Warning => ("WARNING", Tone::Fault),
                Level::Note => ("NOTE", Tone::Faint),
            };
            let lines = wrap(&format!("{label}  {}", finding.text), WIDTH);
            for (index, line) in lines.iter().enumerate() {
                match (index, line.strip_prefix(label)) {
                    (0, Some(rest)) => {
                        text.push(tone, label);
                        text.plain(format!(" {rest}"));
                    }
                    _ => text.plain(format!("  {line}")),
                }
                text.end_line();
            }
        }
        let reasons: Vec<&str> = group.iter().flat_map(|it| &it.reasons).map(String::as_str).collect();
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
        let listed = &finding.nodes[..finding.nodes.len().min(NODES_MAX)];
        let names = |names: &[String]| list(names);
        let width = listed.iter().map(|reason| names(&reason.names).chars().count()).max().unwrap_or(0);
        for reason in listed {
            text.plain(format!(
                "      {:<width$}   {}",
                names(&reason.names),
                crate::words::plain(&reason.detail)
            ));
            text.end_line();
        }
        if finding.nodes.len() > NODES_MAX {
            text.plain(format!("      and {} more\n", finding.nodes.len() - NODES_MAX));
        }
    }

    fn advice(&self, group: &[&Finding], text: &mut Text) {
        let finding = group[0];
        let Some(service) = &finding.service else { return };
        if !finding.nodes.is_empty() && !finding.advice.is_empty() {
            text.end_line();
            let this = if finding.advice.len() == 1 { "This" } else { "Either of these" };
            paragraph(text, &format!("{this} under services.{service} helps (tried):"), 2);
            let line = |advice: &Advice| {
                let settings = advice.settings.iter().map(|it| format!("{}: {}", it.path, it.value));
                settings.collect::<Vec<_>>().join(", ")
            };
            let width = finding.advice.iter().map(|advice| line(advice).len()).max().unwrap_or(0);
            for advice in &finding.advice {
                text.plain(format!(
                    "      {:<width$}   done after {}, {}",
                    line(advice),
                    span(advice.took),
                    advice.rest()
                ));
                text.end_line();
            }
            return;
        }
        for advice in &finding.advice {
            let intro = match group.len() {
                1 => {
                    let before =
                        self.services.iter().find(|it| it.name == *service).map(|it| span(it.took.1));
                    let took = span(advice.took);
                    let instead = before.filter(|before| *before != took);
                    let instead = instead.map(|before| format!(" instead of {before}")).unwrap_or_default();
                    let rest = advice.rest();
                    format!("Add to services.{service} (tried: {rest}, the update takes {took}{instead}):")
                }
                _ => {
                    let lost = group.iter().flat_map(|it| &it.advice).max_by_key(|it| (it.silence, it.lost));
                    format!("Add to each of them (tried: {}):", lost.unwrap_or(advice).rest())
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

    /// What there is to say if nothing hurts.
    pub(crate) fn summary(&self) -> Option<String> {
        if self.findings.iter().any(|finding| finding.level == Level::Problem && !finding.is_accepted) {
            return None;
        }
        let moving = self.services.iter().filter(|it| matches!(it.action, Action::Create | Action::Update));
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
        let loses = self.findings.iter().any(|it| matches!(it.code, "outage" | "requests-lost"));
        let tasks = match replaced.as_slice() {
            [one] if !loses => {
                format!(", and at least {} of {} run all the time", one.fewest, count(one.before(), "task"))
            }
            [_, ..] if full => ", and all tasks run all the time".to_owned(),
            _ => String::new(),
        };
        let lost = match self.services.iter().map(|service| service.lost).max().unwrap_or(0) {
            _ if loses || self.basis.load.is_empty() => String::new(),
            0 => " No request is lost.".to_owned(),
            lost => format!(
                " At most {} of a service {} lost.",
                count(lost, "request"),
                if lost == 1 { "is" } else { "are" }
            ),
        };
        Some(format!("{start}It takes {}{tasks}.{lost}", spans(least, most)))
    }

    /// What happens if something else goes wrong, and the story of a run.
    pub(crate) fn details(&self, text: &mut Text) {
        if !self.what_if.is_empty() {
            text.plain(what_if_table(&self.what_if));
            text.end_line();
        }
        let reserved: Vec<&NodeMemory> =
            self.memory.iter().filter(|node| node.before + node.after > 0).collect();
        if !reserved.is_empty() {
            let width = reserved.iter().map(|node| node.node.chars().count()).max().unwrap_or(0).max(4);
            text.plain(format!("  {:<width$}   memory reserved   after the deployment\n", "node"));
            for node in reserved.iter().take(SERVICES_MAX) {
                let before = format!("{} of {}", gibibytes(node.before), gibibytes(node.total));
                text.plain(format!("  {:<width$}   {before:<15}   {}\n", node.node, gibibytes(node.after)));
            }
            text.end_line();
        }
        if !self.story.trim().is_empty() {
            text.plain(format!("One of the runs, with the deployment at {}:\n\n", self.begins));
            text.plain(format!("{}\n\n", self.story.trim_end()));
        }
    }
}

/// Findings that the same settings help against are told together, and others alone.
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
        match groups
            .iter_mut()
            .find(is_like)
            .filter(|_| finding.code == "outage" || finding.code == "requests-lost")
        {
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
            Action::Create => return count(self.new, "task"),
            Action::Remove => return format!("{} stopped", count(self.stopped, "task")),
            Action::Orphan => return format!("{} kept", count(self.kept, "task")),
            Action::Update | Action::None => {}
        }
        let mut parts = Vec::new();
        let is_meant = self.fields.iter().any(|field| field.replaces_tasks);
        if self.replaced > 0 || is_meant {
            let pace = match self.parallelism {
                _ if all < 2 || !is_meant || self.replaced == 0 => String::new(),
                1 => ", one by one".to_owned(),
                0 => ", all at once".to_owned(),
                many if many >= all => ", all at once".to_owned(),
                many => format!(", {many} at a time"),
            };
            parts.push(format!("{} of {} replaced{pace}", self.replaced, count(all, "task")));
        }
        if self.stopped > 0 {
            parts.push(format!("{} of {} stopped", self.stopped, count(all, "task")));
        }
        if self.new > 0 {
            parts.push(format!("{} added", count(self.new, "task")));
        }
        if parts.is_empty() { "no task replaced".to_owned() } else { parts.join(", ") }
    }

    /// Where its tasks run, and its ports: `on two of w1, w2, w3`, `port 80`.
    pub(crate) fn places(&self) -> Vec<String> {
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
    pub(crate) fn in_words(&self) -> String {
        match (&self.values, self.change) {
            (Some((_, new)), Change::Added) => format!("{}  added: {new}", self.path),
            (Some((old, _)), Change::Removed) => format!("{}  removed (was {old})", self.path),
            (Some((old, new)), Change::Changed) => format!("{}  {old} -> {new}", self.path),
            (None, change) => format!("{}  {}", self.path, change.name()),
        }
    }
}

impl Advice {
    /// What is still lost with it.
    pub(crate) fn rest(&self) -> String {
        match (self.silence.is_zero(), self.lost) {
            (true, 0) => "no request lost".to_owned(),
            (true, lost) => format!("{} lost", count(lost, "request")),
            (false, _) => format!("all requests still fail for {}", span(self.silence)),
        }
    }
}

impl Basis {
    /// What the answer rests on.
    pub(crate) fn sentence(&self) -> String {
        let mut parts = Vec::new();
        let (managers, workers) = self.nodes;
        match &self.cluster {
            Some(name) => parts.push(match self.age_seconds {
                Some(age) => format!("{} ({} old)", crate::words::plain(name), age_in_words(age)),
                None => crate::words::plain(name),
            }),
            None => {
                let nodes = [count(managers as u64, "manager"), count(workers as u64, "worker")];
                parts.push(nodes.join(" and "));
            }
        }
        parts.push(count(self.runs as u64, "run"));
        if !self.load.is_empty() {
            let rates: Vec<String> = self.load.iter().map(u64::to_string).collect();
            parts.push(format!("{} requests/s to each published port", list(&rates)));
        }
        if !self.has_requests {
            parts.push("no requests, because the cluster is large".to_owned());
        }
        if self.assumes_pull {
            parts.push("5 s to pull an image and programs that listen at once (assumed)".to_owned());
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

fn age_in_words(seconds: u64) -> String {
    match seconds {
        0..120 => "less than 2 minutes".to_owned(),
        120..7_200 => format!("{} minutes", seconds / 60),
        7_200..172_800 => format!("{} hours", seconds / 3_600),
        172_800..63_072_000 => format!("{} days", seconds / 86_400),
        _ => format!("{} years", seconds / 31_536_000),
    }
}

fn what_if_table(cases: &[WhatIf]) -> String {
    let head = ["what if", "tasks that run", "requests lost", "the update"].map(str::to_owned);
    let row = |case: &WhatIf| {
        let lost = case.requests.as_ref().map_or("not known".to_owned(), |requests| match requests.lost {
            0 => "none".to_owned(),
            lost if requests.is_lasting => format!("{} %, without end", lost * 100 / requests.sent.max(1)),
            lost => {
                let length = span(requests.length());
                format!("{} % for {length}", (lost * 100).div_ceil(requests.sent.max(1)))
            }
        });
        let tasks = format!("{}: {} of {}", case.service, case.fewest, case.before);
        [case.text.clone(), tasks, lost, case.ending()]
    };
    let rows: Vec<[String; 4]> = std::iter::once(head).chain(cases.iter().map(row)).collect();
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let [first, second, third] = [0, 1, 2].map(width);
    let line = |[a, b, c, d]: &[String; 4]| format!("  {a:<first$}   {b:<second$}   {c:<third$}   {d}\n");
    rows.iter().map(line).collect()
}

/// Settings as YAML below a service, with common keys written once.
pub(crate) fn yaml(settings: &[Setting], indent: usize) -> String {
    let mut text = String::new();
    let mut open: Vec<&str> = Vec::new();
    for setting in settings {
        let keys: Vec<&str> = setting.path.split('.').collect();
        let (last, outer) = keys.split_last().expect("a path has a key");
        let shared = open.iter().zip(outer).take_while(|(one, other)| one == other).count();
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
