//! Findings in full: each with its line in the file, its reasons, and what helps.
use std::cmp::Reverse;

use from_stack::trial::NodeReason;
use from_stack::words::{grouped, list, plain, span};
use reports::document::{self, Alert, Block, Document, Entry, Fix, Language, Region, Span};
use reports::{counted, plural};
use serde_json::json;
use sim_core::kernel::SortIndirect;

use super::Detail;
use super::standing::by_kind;
use crate::findings::{Advice, Finding, Kind, Level, Setting, Topic, in_words, kinds};
use crate::plan::Plan;
use crate::render::sarif::Rule;

/// How many groups of findings are printed in full without details, and how many findings of each.
const GROUPS_MAX: usize = 15;
const MEMBERS_MAX: usize = 5;
/// How many groups of nodes are listed.
const NODES_MAX: usize = 6;

/// Findings of one kind that have the same advice.
struct Group<'a>(Vec<&'a Finding>);

impl<'a> Group<'a> {
    /// The groups, in the order of their first findings.
    fn all(findings: &'a [Finding]) -> Vec<Self> {
        let keyed = findings.iter().enumerate().map(|(index, finding)| {
            let settings = finding.advice.first().map(|advice| &advice.settings);
            // A finding with a table of nodes or a diff has a group to itself.
            let unshared_key = (!finding.nodes.is_empty() || finding.diff.is_some()).then_some(index);
            ((unshared_key, finding.code, finding.level, settings), finding)
        });
        grouped(keyed).into_iter().map(|(_, findings)| Group(findings)).collect()
    }

    /// The reasons that hold for each of several findings.
    fn shared_reasons(&self) -> Vec<&'a str> {
        let is_shared = |reason: &&String| {
            self.0.len() > 1 && self.0.iter().all(|finding| finding.reasons.contains(reason))
        };
        self.0[0].reasons.iter().filter(is_shared).map(String::as_str).collect()
    }

    /// The sentence before a piece of advice of its first finding: where it goes, and what trying it has shown.
    fn introduction(&self, report: &Plan, advice: &Advice) -> String {
        let finding = self.0[0];
        let were_sent = self.0.iter().all(|finding| report.was_sent_requests(finding.service.as_deref()));
        let service = finding.service.as_deref().unwrap_or_default();
        let protects_data = finding.topic() == Some(Topic::Data);
        let impact = |advice| {
            if protects_data {
                price_of_advice(advice, were_sent)
            } else {
                advice_result(report, finding, advice, were_sent)
            }
        };
        // A proxy reads a label too late for the deployment that brings it.
        let has_label = advice.settings.iter().any(Setting::is_label) && advice.lost > 0;
        let tried = if has_label { "tried in one deployment with this change" } else { "tried" };
        if self.0.len() > 1 {
            let all = self.0.iter().flat_map(|finding| &finding.advice);
            let worst = all.max_by_key(|advice| (advice.silence, advice.lost)).unwrap_or(advice);
            return format!("Add to each of them ({tried}: {}):", impact(worst));
        }
        let before = report.services.iter().find(|plan| plan.name == service && plan.converges);
        let before = before.map(|plan| span(plan.took.1));
        let took = span(advice.took);
        let instead = before.filter(|before| *before != took).map(|before| format!(" instead of {before}"));
        let result = format!("{}, the update takes {took}{}", impact(advice), instead.unwrap_or_default());
        match finding.diff {
            Some(_) if protects_data => format!("This keeps the tasks apart ({tried}: {result}):"),
            Some(_) => format!("This helps ({tried}: {result}):"),
            None => format!("Add to services.{service} ({tried}: {result}):"),
        }
    }
}

/// The blocks for findings that are already folded, each group after an empty line.
pub(super) fn blocks<'a>(
    report: &Plan,
    findings: impl Iterator<Item = &'a Finding>,
    detail: Detail,
) -> Vec<Block> {
    let mut findings: Vec<Finding> = findings.cloned().collect();
    for finding in &mut findings {
        let run = match (&finding.scenario, finding.seed()) {
            (Some(file), _) => Some(format!("The scenario {} shows it.", file.name)),
            (None, Some(seed)) if detail == Detail::Everything => {
                Some(format!("The run with seed {seed} shows it."))
            }
            (None, _) => None,
        };
        finding.reasons.splice(0..0, run);
    }
    let headlines = |findings: &[&Finding]| {
        Block::Entries(
            findings
                .iter()
                .map(|finding| {
                    let mut entry = entry(report, finding);
                    entry.finding.why.clear();
                    entry
                })
                .collect(),
        )
    };
    if detail == Detail::Sentences {
        return vec![headlines(&findings.iter().collect::<Vec<_>>())];
    }
    let (groups_max, members_max) =
        if detail == Detail::Screen { (GROUPS_MAX, MEMBERS_MAX) } else { (usize::MAX, usize::MAX) };
    let mut blocks = Vec::new();
    let mut left_out = Vec::new();
    let mut follows_note = false;
    for (index, mut group) in Group::all(&findings).into_iter().enumerate() {
        if index >= groups_max {
            left_out.extend(group.0);
            continue;
        }
        left_out.extend(group.0.split_off(members_max.min(group.0.len())));
        let is_brief = group.0[0].level == Level::Note && detail == Detail::Screen;
        // Brief notes follow each other without an empty line.
        if !(is_brief && follows_note) {
            blocks.push(Block::Gap);
        }
        follows_note = is_brief;
        blocks.push(if is_brief { headlines(&group.0) } else { in_full(report, &group) });
    }
    if !left_out.is_empty() {
        let more = counted(left_out.len() as u64, "more finding");
        blocks.extend([Block::Gap, Block::plain(format!("{more} (--details): {}.", by_kind(&left_out)))]);
    }
    blocks
}

/// The pre-existing findings that decide the exit code, each in one sentence.
pub(super) fn decisive(report: &Plan) -> Vec<Block> {
    let mut findings = report.decisive();
    if findings.is_empty() {
        return Vec::new();
    }
    let more = findings.split_off(MEMBERS_MAX.min(findings.len()));
    let introduction =
        "The exit code is 1 for a problem that the old version has too (`--fail-on new` does not count it):";
    let mut decisive = vec![Block::Gap, Block::plain(introduction.to_owned())];
    decisive.extend(blocks(report, findings.into_iter(), Detail::Sentences));
    decisive.extend((!more.is_empty()).then(|| Block::plain(format!("Also: {}.", by_kind(&more)))));
    decisive
}

/// Each finding of the plans as it is, with its advice as a sentence, for code scanning.
pub(in crate::render) fn all(reports: &[Plan]) -> Document {
    let advised =
        |report: &Plan, finding: &Finding| {
            let mut entry = entry(report, finding);
            let group = Group(vec![finding]);
            let advice = finding.advice.first();
            entry.finding.why.extend(advice.map(|advice| {
                format!("{} {}.", group.introduction(report, advice), in_words(&advice.settings))
            }));
            entry
        };
    let entries = |report: &Plan| {
        Block::Entries(report.findings.iter().map(|finding| advised(report, finding)).collect())
    };
    Document::new("plans".to_owned(), reports.iter().map(entries).collect())
}

pub(in crate::render) fn rules() -> Vec<Rule> {
    let rule = |kind: &&Kind| {
        let sentences = kind.meaning.iter().map(|sentence| without_links(sentence)).collect();
        Rule { id: kind.code, level: kind.level, sentences }
    };
    kinds::KINDS.iter().map(rule).collect()
}

/// Markdown without its links, which lead to pages beside the manual.
fn without_links(markdown: &str) -> String {
    let mut text = String::new();
    let mut rest = markdown;
    while let Some((before, after)) = rest.split_once("](") {
        let (outside, label) = before.rsplit_once('[').unwrap_or((before, ""));
        text.extend([outside, label]);
        rest = after.split_once(')').map_or("", |(_, after)| after);
    }
    text + rest
}

/// All findings by kind, each with its number and up to `names_max` of its services.
pub(super) fn kinds(reports: &[&Plan], names_max: usize) -> Block {
    let findings =
        reports.iter().flat_map(|report| report.findings.iter().map(|finding| (&report.stack, finding)));
    let mut findings: Vec<(&String, &Finding)> = findings.collect();
    findings
        .sort_indirect_by_key(|(_, finding)| (finding.is_accepted, !finding.is_new, Reverse(finding.level)));
    let named = findings.into_iter().map(|(stack, finding)| {
        let status = match (finding.is_accepted, finding.is_new) {
            (true, _) => "Accepted",
            (false, true) => "New",
            (false, false) => "Pre-existing",
        };
        let name = match &finding.service {
            Some(service) if reports.len() > 1 => format!("{stack}/{service}"),
            service => service.as_ref().unwrap_or(stack).clone(),
        };
        ((format!("{status} {}", finding.level.name()), finding.code), plain(&name))
    });
    let line = |((status, kind), mut names): ((String, &str), Vec<String>)| {
        let count = counted(names.len() as u64, "time");
        if names.len() > names_max {
            names.splice(names_max.., ["…".to_owned()]);
        }
        let names = Span::Words(format!(", {count}: {}", names.join(", ")));
        vec![Span::Strong(status), Span::Words(" ".to_owned()), Span::Code(kind.to_owned()), names]
    };
    Block::List(grouped(named).into_iter().map(line).collect())
}

/// A finding with its reasons, but without its nodes and advice.
fn entry(report: &Plan, finding: &Finding) -> Entry {
    let stack = &report.stack;
    let level = finding.level;
    let service = finding.service.as_deref();
    let label = match level {
        Level::Problem => "Problem",
        Level::Warning => "Warning",
        Level::Note => "Note",
    };
    // A finding about the whole stack has no line worth naming.
    let line = finding.at.as_ref().filter(|_| finding.keys != ["services"]);
    Entry {
        finding: document::Finding {
            place: line.map(|at| format!("{}:{}", plain(&at.file), at.line)),
            why: finding.reasons.clone(),
            ..document::Finding::new(level, label.to_owned(), sentence(report, finding))
        },
        body: Vec::new(),
        alert: Some(Alert {
            rule: finding.code,
            identity: format!("{stack}/{}/{}/{}", service.unwrap_or_default(), finding.code, finding.subject),
            is_new: finding.is_new,
            is_accepted: finding.is_accepted,
            at: finding.at.as_ref().map(|at| Region {
                file: at.file.clone(),
                line: at.line,
                column: at.column,
                width: at.width,
            }),
            properties: json!({ "stack": stack, "service": service, "level": level.name() }),
        }),
    }
}

/// The findings of a group with their reasons. The reasons that they share, the nodes and the advice follow the last
/// one.
fn in_full(report: &Plan, group: &Group<'_>) -> Block {
    let first = group.0[0];
    let shared = group.shared_reasons();
    let mut entries: Vec<Entry> = group.0.iter().map(|finding| entry(report, finding)).collect();
    entries
        .iter_mut()
        .for_each(|entry| entry.finding.why.retain(|reason| !shared.contains(&reason.as_str())));
    let body = &mut entries[group.0.len() - 1].body;
    body.extend((!shared.is_empty()).then(|| Block::plain(format!("For each: {}", shared.join(" ")))));
    if !first.nodes.is_empty() {
        let row = |reason: &NodeReason| vec![list(&reason.names), plain(&reason.detail)];
        let rows = first.nodes.iter().take(NODES_MAX).map(row).collect();
        let more =
            (first.nodes.len() > NODES_MAX).then(|| format!("and {} more", first.nodes.len() - NODES_MAX));
        body.extend([Block::Gap, Block::Table { header: Vec::new(), rows, more }]);
        body.extend(first.advice.first().map(|_| Block::Gap));
    }
    body.extend(advice(report, group));
    Block::Entries(entries)
}

/// The sentence of a finding, which says if its figures rest on assumed times.
pub(super) fn sentence(report: &Plan, finding: &Finding) -> String {
    match report.rests_on_assumed_times(finding) {
        _ if finding.rests_on_assumed_nodes => {
            format!("{} {}.", finding.text.trim_end_matches('.'), super::summary::ASSUMED_NODES)
        }
        true => format!("{} {}.", finding.text.trim_end_matches('.'), super::summary::ASSUMED_TIMES),
        false => finding.text.clone(),
    }
}

/// The advice of a group: one piece as a diff or as YAML, or several alternatives as a table.
fn advice(report: &Plan, group: &Group<'_>) -> Vec<Block> {
    let finding = group.0[0];
    let service = group.0[0].service.as_deref();
    let were_sent = report.was_sent_requests(service);
    let diff = finding.diff.clone().map(|diff| Block::Code(Language::Diff, diff));
    match finding.advice.as_slice() {
        [] => diff.into_iter().flat_map(|diff| [Block::Gap, diff]).collect(),
        [advice] => {
            let code = diff.unwrap_or_else(|| Block::Code(Language::Yaml, yaml(&advice.settings)));
            let why = why_all_are_needed(advice, were_sent).map(|why| [Block::Gap, Block::plain(why)]);
            let introduction = Block::Fix(String::new(), Fix::tried(group.introduction(report, advice)));
            [introduction, Block::Gap, code].into_iter().chain(why.into_iter().flatten()).collect()
        }
        alternatives => {
            let row = |advice: &Advice| {
                let result = format!(
                    "done after {}, {}",
                    span(advice.took),
                    advice_result(report, finding, advice, were_sent)
                );
                vec![in_words(&advice.settings), result]
            };
            let either =
                format!("Either of these under services.{} helps (tried):", service.unwrap_or_default());
            let table =
                Block::Table { header: Vec::new(), rows: alternatives.iter().map(row).collect(), more: None };
            let first = diff.map(|diff| [Block::Gap, Block::plain("The first of them:"), Block::Gap, diff]);
            [Block::Fix(String::new(), Fix::tried(either)), table]
                .into_iter()
                .chain(first.into_iter().flatten())
                .collect()
        }
    }
}

/// What a piece of advice achieves.
fn advice_result(report: &Plan, finding: &Finding, advice: &Advice, were_sent: bool) -> String {
    match report.service(finding.service.as_deref()).is_some_and(|service| service.before() == 0)
        && !were_sent
    {
        true => "its tasks start".to_owned(),
        false => remaining_impact(advice, were_sent),
    }
}

/// What still fails with a piece of advice. Without requests, only tasks were counted.
fn remaining_impact(advice: &Advice, were_sent: bool) -> String {
    match (were_sent, advice.silence.is_zero(), advice.lost) {
        // A few runs cannot show that no poll of the proxy comes at a bad moment.
        (true, true, 0) if advice.settings.iter().any(Setting::is_label) => {
            "hardly any request fails".to_owned()
        }
        (true, true, 0) => "no request fails".to_owned(),
        (false, true, 0) => "a task runs all the time".to_owned(),
        (_, true, lost) => format!("{} {}", counted(lost, "request"), plural(lost, "fails", "fail")),
        (true, false, _) => format!("all requests still fail for {}", span(advice.silence)),
        (false, false, _) => format!("it is still down for {}", span(advice.silence)),
    }
}

/// What a piece of advice that protects data costs.
fn price_of_advice(advice: &Advice, were_sent: bool) -> String {
    match (advice.silence.is_zero(), were_sent) {
        (true, _) => remaining_impact(advice, were_sent),
        (false, true) => format!("all requests then fail for {}", span(advice.silence)),
        (false, false) => format!("it is then down for {}", span(advice.silence)),
    }
}

/// `Both are needed: with X alone, ...`. None unless each setting of the advice was also tried alone.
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
fn yaml(settings: &[Setting]) -> String {
    let mut text = String::new();
    let mut open_keys: Vec<&str> = Vec::new();
    for setting in settings {
        let keys = setting.keys();
        let (last, parents) = keys.split_last().expect("a path has a key");
        let shared = open_keys.iter().zip(parents).take_while(|(left, right)| left == right).count();
        for (depth, key) in parents.iter().enumerate().skip(shared) {
            text.push_str(&format!("{}{key}:\n", "  ".repeat(depth)));
        }
        open_keys = parents.to_vec();
        let remark =
            if setting.remark.is_empty() { String::new() } else { format!("   # {}", setting.remark) };
        // The value of a label is a string.
        let quote = if setting.is_label() { "\"" } else { "" };
        let indent = "  ".repeat(parents.len());
        text.push_str(&format!("{indent}{last}: {quote}{}{quote}{remark}\n", setting.value));
    }
    text
}
