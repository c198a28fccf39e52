//! Findings in full: each with its line in the file, its reasons, and what helps.
use reports::{Table, Text, Tone, counted, plural};

use super::paragraph;
use super::standing::by_kind;
use crate::findings::{Advice, Level, ReportedFinding, Setting, Topic, kinds};
use crate::plan::PlanReport;
use crate::words::{WIDTH, list, plain, span, wrap};

/// How many groups of findings are printed in full without details, and how many findings of each.
const GROUPS_MAX: usize = 15;
const MEMBERS_MAX: usize = 5;
/// How many groups of nodes are listed.
const NODES_MAX: usize = 6;

/// Findings of one kind that have the same advice.
pub(crate) struct Group<'a>(pub(crate) Vec<&'a ReportedFinding>);

impl<'a> Group<'a> {
    /// The groups, in the order of their first findings.
    pub(crate) fn all(findings: &[&'a ReportedFinding]) -> Vec<Self> {
        let key = |finding: &'a ReportedFinding| {
            let settings = finding.advice.first().map(|advice| &advice.settings);
            let stands_alone = !finding.nodes.is_empty() || finding.diff.is_some();
            (!stands_alone).then_some((finding.code, finding.level, settings))
        };
        let mut groups: Vec<Group<'a>> = Vec::new();
        for &finding in findings {
            match groups.iter_mut().find(|group| key(finding).is_some() && key(group.0[0]) == key(finding)) {
                Some(group) => group.0.push(finding),
                None => groups.push(Group(vec![finding])),
            }
        }
        groups
    }

    /// The reasons that hold for each of several findings.
    pub(crate) fn shared_reasons(&self) -> Vec<&'a str> {
        let is_shared =
            |reason: &&String| self.0.len() > 1 && self.0.iter().all(|own| own.reasons.contains(reason));
        self.0[0].reasons.iter().filter(is_shared).map(String::as_str).collect()
    }

    /// The sentence before a piece of advice of its first finding: where it goes, and what trying it has shown.
    pub(crate) fn introduction(&self, report: &PlanReport, advice: &Advice) -> String {
        let finding = self.0[0];
        let were_sent = self.0.iter().all(|finding| report.was_sent_requests(finding.service.as_deref()));
        let service = finding.service.as_deref().unwrap_or_default();
        let is_price = finding.topic() == Some(Topic::Data);
        let impact =
            |advice| if is_price { price(advice, were_sent) } else { remaining_impact(advice, were_sent) };
        // A proxy reads a label too late for the deployment that brings it.
        let has_label = advice.settings.iter().any(Setting::is_label) && advice.lost > 0;
        let tried = if has_label { "tried in one deployment with this change" } else { "tried" };
        if self.0.len() > 1 {
            let all = self.0.iter().flat_map(|finding| &finding.advice);
            let worst = all.max_by_key(|advice| (advice.silence, advice.lost)).unwrap_or(advice);
            return format!("Add to each of them ({tried}: {}):", impact(worst));
        }
        let before = report.plan.services.iter().find(|plan| plan.name == service && plan.converges);
        let (before, took) = (before.map(|plan| span(plan.took.1)), span(advice.took));
        let instead = before.filter(|before| *before != took).map(|before| format!(" instead of {before}"));
        let result = format!("{}, the update takes {took}{}", impact(advice), instead.unwrap_or_default());
        match finding.diff {
            Some(_) if is_price => format!("This keeps the tasks apart ({tried}: {result}):"),
            Some(_) => format!("This helps ({tried}: {result}):"),
            None => format!("Add to services.{service} ({tried}: {result}):"),
        }
    }
}

/// The findings to print. Failed requests that only follow from a failed update are a reason of the finding about that.
pub(crate) fn folded<'a>(
    report: &PlanReport,
    findings: impl Iterator<Item = &'a ReportedFinding>,
) -> Vec<ReportedFinding> {
    let has_failed = |finding: &ReportedFinding| {
        report.service(finding.service.as_deref()).is_some_and(|service| !service.converges)
    };
    let mut all: Vec<ReportedFinding> = findings.cloned().collect();
    for index in (0..all.len()).rev() {
        let effect = &all[index];
        if !effect.is_about_requests() || !effect.advice.is_empty() || !has_failed(effect) {
            continue;
        }
        let is_cause = |other: &ReportedFinding| {
            (other.topic() == Some(Topic::Rollout) || other.code == kinds::data_unusable::KIND.code)
                && other.service == effect.service
                && other.level >= effect.level
        };
        if let Some(cause) = all.iter().position(is_cause) {
            let harm = format!("{}.", first_sentence(&effect.text));
            all[cause].reasons.insert(0, harm);
            all.remove(index);
        }
    }
    all
}

/// The first sentence of a text, without its full stop.
pub(super) fn first_sentence(text: &str) -> &str {
    text.split_once(". ").map_or(text, |(first, _)| first).trim_end_matches('.')
}

/// Prints findings, each group after an empty line.
pub(super) fn print(report: &PlanReport, findings: &[&ReportedFinding], with_details: bool, text: &mut Text) {
    let (groups_max, members_max) =
        if with_details { (usize::MAX, usize::MAX) } else { (GROUPS_MAX, MEMBERS_MAX) };
    let findings = folded(report, findings.iter().copied());
    let findings: Vec<&ReportedFinding> = findings.iter().collect();
    let mut left_out: Vec<&ReportedFinding> = Vec::new();
    let mut follows_note = false;
    for (index, mut group) in Group::all(&findings).into_iter().enumerate() {
        if index >= groups_max {
            left_out.extend(group.0);
            continue;
        }
        left_out.extend(group.0.split_off(members_max.min(group.0.len())));
        let is_brief = group.0[0].level == Level::Note && !with_details;
        if !(is_brief && follows_note) {
            text.end_line();
        }
        follows_note = is_brief;
        match is_brief {
            true => group.0.iter().for_each(|finding| headline(report, finding, text)),
            false => in_full(report, &group, text),
        }
    }
    if !left_out.is_empty() {
        text.end_line();
        let more = counted(left_out.len() as u64, "more finding");
        paragraph(text, &format!("{more} (--details): {}.", by_kind(&left_out)), 0);
    }
}

fn in_full(report: &PlanReport, group: &Group<'_>, text: &mut Text) {
    let shared = group.shared_reasons();
    for finding in &group.0 {
        headline(report, finding, text);
        paragraph(text, &own_reasons(finding, &shared), 2);
    }
    if !shared.is_empty() {
        paragraph(text, &format!("For each: {}", shared.join(" ")), 2);
    }
    nodes(group.0[0], text);
    advice(report, group, text);
}

/// The reasons of a finding that its group does not share.
pub(crate) fn own_reasons(finding: &ReportedFinding, shared: &[&str]) -> String {
    let own = finding.reasons.iter().map(String::as_str).filter(|reason| !shared.contains(reason));
    own.collect::<Vec<_>>().join(" ")
}

/// The sentence of a finding, which says if its figures rest on assumed times.
pub(crate) fn sentence(report: &PlanReport, finding: &ReportedFinding) -> String {
    match report.rests_on_assumed_times(finding) {
        true => format!("{} {}.", finding.text.trim_end_matches('.'), super::summary::ASSUMED_TIMES),
        false => finding.text.clone(),
    }
}

/// `stack.yml:31`. None if it is about the whole stack.
pub(crate) fn place(finding: &ReportedFinding) -> Option<String> {
    finding
        .at
        .as_ref()
        .filter(|_| finding.keys != ["services"])
        .map(|at| format!("{}:{}", plain(&at.file), at.line))
}

fn headline(report: &PlanReport, finding: &ReportedFinding, text: &mut Text) {
    let (label, tone) = match finding.level {
        Level::Problem => ("PROBLEM", Tone::Bad),
        Level::Warning => ("WARNING", Tone::Fault),
        Level::Note => ("NOTE", Tone::Faint),
    };
    let place = place(finding).map(|place| format!("[{place}]")).unwrap_or_default();
    // The label is the first word, so that it counts towards the width with both of its spaces.
    let lines = wrap(&format!("{label}_ {} {place}", sentence(report, finding)), WIDTH - 2);
    for (index, line) in lines.iter().enumerate() {
        if index == 0 {
            text.push(tone, label);
            text.plain(format!(" {}", &line[label.len() + 1..]));
        } else {
            text.plain(format!("  {line}"));
        }
        text.end_line();
    }
}

fn nodes(finding: &ReportedFinding, text: &mut Text) {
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

fn advice(report: &PlanReport, group: &Group<'_>, text: &mut Text) {
    let finding = group.0[0];
    if !finding.nodes.is_empty() && !finding.advice.is_empty() {
        text.end_line();
    }
    if finding.advice.len() > 1 {
        alternatives(report, finding, text);
        if let Some(diff) = &finding.diff {
            text.end_line();
            paragraph(text, "The first of them:", 2);
            patch(diff, text);
        }
    } else if let Some(advice) = finding.advice.first() {
        paragraph(text, &group.introduction(report, advice), 2);
        match &finding.diff {
            Some(diff) => patch(diff, text),
            None => {
                text.end_line();
                yaml(&advice.settings)
                    .lines()
                    .for_each(|line| text.plain(format!("      {}\n", plain(line))));
            }
        }
        if let Some(sentence) =
            why_all_are_needed(advice, report.was_sent_requests(finding.service.as_deref()))
        {
            text.end_line();
            paragraph(text, &sentence, 2);
        }
    } else if let Some(diff) = &finding.diff {
        patch(diff, text);
    }
}

fn alternatives(report: &PlanReport, finding: &ReportedFinding, text: &mut Text) {
    let service = finding.service.as_deref();
    paragraph(
        text,
        &format!("Either of these under services.{} helps (tried):", service.unwrap_or_default()),
        2,
    );
    let mut table = Table::new().indent(6).gap(3);
    for advice in &finding.advice {
        let settings = advice.settings.iter().map(|setting| format!("{}: {}", setting.path, setting.value));
        let rest = remaining_impact(advice, report.was_sent_requests(service));
        table.row([
            settings.collect::<Vec<_>>().join(", "),
            format!("done after {}, {rest}", span(advice.took)),
        ]);
    }
    text.append(table.to_text());
}

/// A diff, at the margin and with its spaces, so that `git apply` finds it in the output.
fn patch(lines: &str, text: &mut Text) {
    text.end_line();
    for line in lines.lines() {
        let tone = match line.as_bytes() {
            [b'+', b'+', b'+', ..] | [b'-', b'-', b'-', ..] | [b'@', ..] => Tone::Faint,
            [b'+', ..] => Tone::Good,
            [b'-', ..] => Tone::Bad,
            _ => Tone::Plain,
        };
        text.push(tone, line);
        text.end_line();
    }
}

/// What still fails with a piece of advice. Without requests, only tasks were counted.
fn remaining_impact(advice: &Advice, were_sent: bool) -> String {
    match (were_sent, advice.silence.is_zero(), advice.lost) {
        (true, true, 0) => "no request fails".to_owned(),
        (false, true, 0) => "a task runs all the time".to_owned(),
        (_, true, lost) => format!("{} {}", counted(lost, "request"), plural(lost, "fails", "fail")),
        (true, false, _) => format!("all requests still fail for {}", span(advice.silence)),
        (false, false, _) => format!("it is still down for {}", span(advice.silence)),
    }
}

/// What a piece of advice that protects data costs.
fn price(advice: &Advice, were_sent: bool) -> String {
    match (advice.silence.is_zero(), were_sent) {
        (true, _) => remaining_impact(advice, were_sent),
        (false, true) => format!("all requests then fail for {}", span(advice.silence)),
        (false, false) => format!("it is then down for {}", span(advice.silence)),
    }
}

fn why_all_are_needed(advice: &Advice, were_sent: bool) -> Option<String> {
    let alone = advice.alone.iter().map(|(name, silence)| match (silence.is_zero(), were_sent) {
        (true, _) => format!("with {name} alone, some requests still fail"),
        (false, true) => format!("with {name} alone, all requests fail for {}", span(*silence)),
        (false, false) => format!("with {name} alone, it is down for {}", span(*silence)),
    });
    let all = if advice.alone.len() == 2 { "Both" } else { "All" };
    (!advice.alone.is_empty()).then(|| format!("{all} are needed: {}.", alone.collect::<Vec<_>>().join("; ")))
}

/// Settings as YAML below a service, with common keys written once.
pub(crate) fn yaml(settings: &[Setting]) -> String {
    let mut text = String::new();
    let mut open: Vec<&str> = Vec::new();
    for setting in settings {
        let keys = setting.keys();
        let (last, outer) = keys.split_last().expect("a path has a key");
        let shared = open.iter().zip(outer).take_while(|(left, right)| left == right).count();
        for (depth, key) in outer.iter().enumerate().skip(shared) {
            text.push_str(&format!("{}{key}:\n", "  ".repeat(depth)));
        }
        open = outer.to_vec();
        let remark =
            if setting.remark.is_empty() { String::new() } else { format!("   # {}", setting.remark) };
        // The value of a label is a string.
        let quote = if outer == ["deploy", "labels"] { "\"" } else { "" };
        text.push_str(&format!(
            "{}{last}: {quote}{}{quote}{remark}\n",
            "  ".repeat(outer.len()),
            setting.value
        ));
    }
    text
}
