//! Plans as a comment on a pull request. One that is too long loses detail in steps, and keeps its findings.
use reports::counted;

use crate::fields::Field;
use crate::findings::{Level, ReportedFinding};
use crate::plan::{Plan, PlanReport, PlanSet};
use crate::text::findings::{Group, folded, own_reasons, place, sentence, yaml};
use crate::text::services::{FIELDS_MAX, INTENDED, SERVICES_MAX};
use crate::text::standing::grouped;
use crate::text::{basis, details, summary};
use crate::trial::{Action, ServicePlan};
use crate::words::{list, plain};

/// The most bytes of a comment. GitHub refuses more than 65 536 characters, and a job may add some.
const COMMENT_MAX: usize = 64_000;
/// The most characters of a value, a title or one of the last sentences.
const PHRASE_MAX: usize = 300;
/// The most sentences in the last lines.
const SENTENCES_MAX: usize = 20;

/// How much a comment has. Each step adds to the one before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    /// The kinds of findings, with up to this many of their services.
    Kinds(usize),
    Sentences,
    Reasons,
    Table,
    /// Standing findings in full, and what happens if something else goes wrong.
    Standing,
    Story,
}

impl Detail {
    fn left_out(self) -> &'static str {
        match self {
            Detail::Kinds(_) => "all but the kinds of findings and their services",
            Detail::Sentences => "the changes, reasons, advice and details",
            Detail::Reasons => "the changes and details",
            Detail::Table => "the details",
            Detail::Standing | Detail::Story => "the story of a run",
        }
    }
}

impl Plan {
    /// The plan in Markdown: the answer first, the details folded. It begins with an HTML comment, by which a CI
    /// job finds and replaces its previous one. It fits into a comment on GitHub, and says what it has left out for that.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        PlanReport::of(self.clone()).to_markdown()
    }
}

impl PlanReport {
    /// As [`Plan::to_markdown`], with what is new first, and with the assumptions.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        let marker = format!("<!-- swarm-sim plan: {} -->", shortened(&self.plan.stack).replace("--", "__"));
        let head = format!("{marker}\n### {}\n", title(self));
        comment(&head, &[self], Detail::Story, |detail| body(self, detail))
    }
}

impl PlanSet {
    /// The plans as one comment, which begins with `<!-- swarm-sim plans -->` if there are several.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        if let [only] = self.reports.as_slice() {
            return only.to_markdown();
        }
        let all: Vec<&PlanReport> = self.reports.iter().collect();
        let (mut shown, quiet): (Vec<&PlanReport>, Vec<&PlanReport>) =
            all.iter().partition(|own| own.has_news());
        shown.sort_by_key(|report| std::cmp::Reverse(report.news().map(|finding| finding.level).max()));
        let unchanged =
            summary::unchanged(&quiet).map(|line| format!("{}\n\n", escape(&line))).unwrap_or_default();
        let head = format!("<!-- swarm-sim plans -->\n### {}\n", self.heading());
        comment(&head, &all, Detail::Standing, |detail| {
            let section = |report: &&PlanReport| format!("#### {}\n{}", title(report), body(report, detail));
            shown.iter().map(section).collect::<String>() + &unchanged
        })
    }
}

/// The most detailed comment that fits.
fn comment(head: &str, reports: &[&PlanReport], most: Detail, body: impl Fn(Detail) -> String) -> String {
    let sentences = basis::sentences(reports, false);
    let mut last: Vec<String> =
        sentences.iter().take(SENTENCES_MAX).map(|own| escape(&shortened(own))).collect();
    if sentences.len() > SENTENCES_MAX {
        last.push(format!("The text format has {} more.", sentences.len() - SENTENCES_MAX));
    }
    let foot = if last.is_empty() { String::new() } else { format!("<sub>{}</sub>\n", last.join(" ")) };
    let steps = [Detail::Story, Detail::Standing, Detail::Table, Detail::Reasons, Detail::Sentences];
    let steps = steps.into_iter().chain([usize::MAX, 1_000, 100, 10, 0].map(Detail::Kinds));
    let mut text = String::new();
    for detail in steps.filter(|detail| *detail <= most) {
        let body = if let Detail::Kinds(names) = detail { kinds(reports, names) } else { body(detail) };
        let notice = match detail == most {
            true => String::new(),
            false => format!(
                "Left out to fit: {}. The text format with `--details` has all.\n\n",
                detail.left_out()
            ),
        };
        text = format!("{head}{body}{notice}{foot}");
        if text.len() <= COMMENT_MAX {
            break;
        }
    }
    text
}

/// The verdict.
fn title(report: &PlanReport) -> String {
    let (plan, stack) = (&report.plan, escape(&shortened(&plain(&report.plan.stack))));
    let news = folded(report, report.news());
    let problem = news.iter().find(|finding| finding.level == Level::Problem);
    match (problem, report.all_clear()) {
        (Some(finding), _) => {
            format!("{stack}: {}", escape(&shortened(sentence(report, finding).trim_end_matches('.'))))
        }
        (None, Some(words)) if plan.changes() && !plan.is_new => format!("{stack}: {words}"),
        (None, _) => escape(&shortened(report.heading().trim_end_matches('.'))),
    }
}

fn body(report: &PlanReport, detail: Detail) -> String {
    let mut text = if detail >= Detail::Table { table(report) } else { String::new() };
    let news = folded(report, report.news());
    let news: Vec<&ReportedFinding> = news.iter().collect();
    if detail >= Detail::Reasons {
        text.extend(Group::all(&news).iter().map(|group| paragraph(report, group)));
    } else {
        text.extend(news.iter().map(|finding| format!("- {}\n", headline(report, finding))));
        text.push('\n');
    }
    text.extend(report.closing_lines().iter().map(|line| format!("{}\n\n", escape(line))));
    if detail >= Detail::Standing {
        let details = details::of(report, detail == Detail::Story).to_string();
        if !details.trim().is_empty() {
            let block = fenced("text", details.trim_start_matches('\n'));
            text.push_str(&format!("<details><summary>Details</summary>\n\n{block}\n</details>\n\n"));
        }
    }
    text
}

/// All findings by kind, each with its number and up to `names_max` of its services.
fn kinds(reports: &[&PlanReport], names_max: usize) -> String {
    let mut findings: Vec<(&PlanReport, &ReportedFinding)> = reports
        .iter()
        .flat_map(|report| report.findings.iter().map(move |finding| (*report, finding)))
        .collect();
    findings
        .sort_by_key(|(_, finding)| (finding.is_accepted, !finding.is_new, std::cmp::Reverse(finding.level)));
    let named = findings.into_iter().map(|(report, finding)| {
        let status = if finding.is_accepted {
            "Accepted"
        } else if finding.is_new {
            "New"
        } else {
            "Standing"
        };
        let name = match &finding.service {
            Some(service) if reports.len() > 1 => format!("{}/{service}", report.plan.stack),
            Some(service) => service.clone(),
            None => report.plan.stack.clone(),
        };
        ((status, finding.level, finding.code), name)
    });
    let line = |((status, level, kind), names): ((&str, Level, &str), Vec<String>)| {
        let mut shown: Vec<String> = names.iter().take(names_max).map(|name| escape(&plain(name))).collect();
        shown.extend((names.len() > names_max).then(|| "…".to_owned()));
        let count = counted(names.len() as u64, "time");
        format!("- **{status} {}** {}, {count}: {}\n", level.name(), code(kind), shown.join(", "))
    };
    grouped(named).into_iter().map(line).collect::<String>() + "\n"
}

/// The services that change.
fn table(report: &PlanReport) -> String {
    let listed = report.changed_services();
    if listed.is_empty() {
        return String::new();
    }
    let mut text = if report.intended.is_empty() { String::new() } else { format!("{INTENDED}\n\n") };
    text.push_str("| service | tasks | change |\n|---|---|---|\n");
    for service in listed.iter().take(SERVICES_MAX) {
        let change = match service.action {
            Action::Create => escape(&service.placement_lines().join("; ")),
            Action::Remove => "removed".to_owned(),
            Action::Update | Action::None | Action::Orphan => fields(service),
        };
        text.push_str(&format!("| {} | {} | {change} |\n", escape(&service.name), escape(&service.tasks())));
    }
    if listed.len() > SERVICES_MAX {
        text.push_str(&format!("| and {} more | | |\n", listed.len() - SERVICES_MAX));
    }
    text + "\n"
}

fn fields(service: &ServicePlan) -> String {
    let field = |field: &Field| format!("{} {}", code(&field.path), field.description("→", code));
    let mut lines: Vec<String> = service.fields.iter().take(FIELDS_MAX).map(field).collect();
    if service.fields.len() > FIELDS_MAX {
        lines.push(format!("and {} more", service.fields.len() - FIELDS_MAX));
    }
    lines.join("<br>")
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(PHRASE_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn headline(report: &PlanReport, finding: &ReportedFinding) -> String {
    let label = match finding.level {
        Level::Problem => "Problem",
        Level::Warning => "Warning",
        Level::Note => "Note",
    };
    let place = place(finding).map(|place| format!(" ({})", code(&place))).unwrap_or_default();
    format!("**{label}**{place}: {}", escape(&sentence(report, finding)))
}

fn paragraph(report: &PlanReport, group: &Group<'_>) -> String {
    let (first, shared) = (group.0[0], group.shared_reasons());
    let line = |finding: &&ReportedFinding| {
        let line = format!("{} {}", headline(report, finding), escape(&own_reasons(finding, &shared)));
        line.trim_end().to_owned()
    };
    let mut lines: Vec<String> = group.0.iter().map(line).collect();
    lines.extend((!shared.is_empty()).then(|| format!("For each: {}", escape(&shared.join(" ")))));
    let mut text = lines.join("<br>\n") + "\n";
    for reason in &first.nodes {
        text.push_str(&format!("- {}: {}\n", escape(&list(&reason.names)), escape(&plain(&reason.detail))));
    }
    let mut diff = first.diff.as_deref().map(|diff| fenced("diff", diff));
    for (index, advice) in first.advice.iter().enumerate() {
        let block = diff.take().unwrap_or_else(|| fenced("yaml", &yaml(&advice.settings)));
        let or = if index == 0 { "" } else { "*Or:* " };
        text.push_str(&format!("\n{or}{}\n{block}", escape(&group.introduction(report, advice))));
    }
    text.extend(diff);
    text + "\n"
}

/// A block of code. Its fence is longer than any in the text, which therefore cannot close it.
fn fenced(language: &str, text: &str) -> String {
    let fence = "`".repeat(longest_run(text, '`').max(2) + 1);
    format!("{fence}{language}\n{}\n{fence}\n", text.trim_end_matches('\n'))
}

/// A value as code, also inside a table.
fn code(value: &str) -> String {
    format!("`{}`", shortened(value).replace('`', "'").replace('|', "\\|"))
}

/// Escapes a sentence, but keeps its code spans if they are harmless however they are parsed.
pub(crate) fn escape(text: &str) -> String {
    let parts: Vec<&str> = text.split('`').collect();
    let is_plain_span = |pair: &[&str]| {
        (pair[0].ends_with([' ', '(']) && !pair[1].is_empty())
            && !pair[1].contains(['<', '@', '|', '\\', '('])
    };
    if parts.len().is_multiple_of(2) || !parts.chunks_exact(2).all(is_plain_span) {
        return escape_all(text);
    }
    let part =
        |(index, part): (usize, &&str)| if index % 2 == 1 { format!("`{part}`") } else { escape_all(part) };
    parts.iter().enumerate().map(part).collect()
}

/// Escapes Markdown and HTML, and `@` so that it mentions nobody.
fn escape_all(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        match c {
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' => escaped.extend(['\\', c]),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            '@' => escaped.push_str("&#64;"),
            _ => escaped.push(c),
        }
    }
    escaped
}

fn longest_run(text: &str, wanted: char) -> usize {
    text.split(|c| c != wanted).map(str::len).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_users_write_stays_text() {
        assert_eq!(escape("<b>*a*</b> @all"), "&lt;b&gt;\\*a\\*&lt;/b&gt; &#64;all");
        assert_eq!(escape("pass `--a_b` to x_y"), "pass `--a_b` to x\\_y");
        assert_eq!(escape("a `<b>`"), "a \\`&lt;b&gt;\\`");
        assert_eq!(code("a`b|c"), "`a'b\\|c`");
        assert_eq!(longest_run("a ``` b ` c", '`'), 3);
    }
}
