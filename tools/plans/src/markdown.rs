//! A plan as a comment on a pull request.
use reports::{Text, counted};

use crate::findings::{Finding, Level};
use crate::plan::{Action, Plan, ServicePlan, Verdict};
use crate::report::{PlanReport, PlanSet};
use crate::text::{FIELDS_MAX, SERVICES_MAX, groups, yaml};

/// The bytes that findings, table and details share, in this order of importance. GitHub refuses comments of more than
/// 65 536 characters; the rest is for the title, the summary and the notices.
const BODY_MAX: usize = 56_000;
/// The part of them that findings leave to the table.
const TABLE_MIN: usize = 12_000;
/// The most findings in one paragraph.
const GROUP_MAX: usize = 50;
/// The most characters of a value, a title or the last line.
const PHRASE_MAX: usize = 300;

impl PlanSet {
    /// The plans as one comment.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        self.reports.iter().map(PlanReport::to_markdown).collect::<Vec<_>>().join("\n")
    }
}

impl PlanReport {
    /// As [`Plan::to_markdown`], with the assumptions.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        self.plan.markdown(&self.last_lines())
    }
}

impl Plan {
    /// The plan in Markdown: the answer first, the details folded. It begins with an HTML comment, by which a CI
    /// job finds and replaces its previous one. It fits into a comment on GitHub, and says what it has left out for that.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        PlanReport::of(self.clone()).to_markdown()
    }

    fn markdown(&self, last_lines: &[String]) -> String {
        let basis = last_lines.iter().map(|line| escape(&shortened(line)));
        let findings = self.paragraphs(BODY_MAX - TABLE_MIN);
        let table = self.table(BODY_MAX - findings.len());
        let details = self.folded_details(BODY_MAX.saturating_sub(findings.len() + table.len()));
        let summary = self.summary().filter(|_| self.verdict() != Verdict::Unchanged);
        let summary = summary.map(|summary| format!("{}\n\n", escape(&summary))).unwrap_or_default();
        format!(
            "<!-- swarm-sim plan: {} -->\n### {}\n{table}{findings}{summary}{details}<sub>{}</sub>\n",
            shortened(&self.stack).replace("--", "__"),
            self.title(),
            basis.collect::<Vec<_>>().join("<br>")
        )
    }

    /// The findings, the worst first, as far as they fit into `room` bytes.
    fn paragraphs(&self, room: usize) -> String {
        let groups = groups(&self.findings.iter().collect::<Vec<_>>());
        let (mut text, mut omitted) = (String::new(), 0);
        for group in groups.iter().flat_map(|group| group.chunks(GROUP_MAX)) {
            let paragraph = paragraph(group);
            if omitted == 0 && text.len() + paragraph.len() <= room {
                text.push_str(&paragraph);
            } else {
                omitted += group.len() as u64;
            }
        }
        if omitted > 0 {
            let omitted = counted(omitted, "more finding");
            text.push_str(&format!("**Left out: {omitted}.** The text format with `--details` has all.\n\n"));
        }
        text
    }

    /// The services that change, as far as they fit into `room` bytes.
    fn table(&self, room: usize) -> String {
        let listed: Vec<&ServicePlan> =
            self.services.iter().filter(|service| service.action != Action::None).collect();
        if listed.is_empty() {
            return String::new();
        }
        let mut text = "| service | tasks | change |\n|---|---|---|\n".to_owned();
        for (index, service) in listed.iter().enumerate() {
            let change = match service.action {
                Action::Create => escape(&service.placement_lines().join("; ")),
                Action::Remove => "removed".to_owned(),
                Action::Update | Action::None | Action::Orphan => fields(service),
            };
            let row = format!("| {} | {} | {change} |\n", escape(&service.name), escape(&service.tasks()));
            if index == SERVICES_MAX || text.len() + row.len() > room {
                text.push_str(&format!("| and {} more | | |\n", listed.len() - index));
                break;
            }
            text.push_str(&row);
        }
        text + "\n"
    }

    /// The details, as far as their lines fit into `room` bytes.
    fn folded_details(&self, room: usize) -> String {
        let mut details = Text::new();
        self.details(&mut details);
        let details = details.to_string();
        let details = details.trim_end();
        if details.is_empty() {
            return String::new();
        }
        // A fence longer than any in the text cannot be closed by it.
        let fence = "`".repeat(longest_run(details, '`').max(2) + 1);
        let room = room.saturating_sub(2 * fence.len());
        let (shown, notice) = if details.len() <= room {
            (details, String::new())
        } else {
            let end = details.as_bytes()[..room].iter().rposition(|byte| *byte == b'\n').unwrap_or(0);
            let omitted = counted(details[end..].trim_start().lines().count() as u64, "more line");
            (&details[..end], format!("Left out: {omitted}. The text format with `--details` has all.\n\n"))
        };
        let block =
            if shown.is_empty() { String::new() } else { format!("{fence}text\n{shown}\n{fence}\n\n") };
        format!("<details><summary>What if · second by second</summary>\n\n{block}{notice}</details>\n\n")
    }

    /// The verdict.
    fn title(&self) -> String {
        let first = self.findings.iter().find(|finding| !finding.is_accepted && finding.level != Level::Note);
        let stack = escape(&shortened(&self.stack));
        match (first, self.verdict()) {
            (Some(finding), _) if finding.level == Level::Problem => {
                format!("{stack}: {}", escape(&shortened(finding.text.trim_end_matches('.'))))
            }
            (_, Verdict::Unchanged) => format!("{stack}: nothing changes"),
            (_, Verdict::Fine) if !self.is_new => format!("{stack}: no problem found"),
            _ => escape(&shortened(self.heading().trim_end_matches('.'))),
        }
    }
}

fn fields(service: &ServicePlan) -> String {
    let field = |field: &crate::fields::Field| match &field.values {
        Some((old, new)) => format!("{} {} → {}", code(&field.path), code(old), code(new)),
        None => format!("{} {}", code(&field.path), field.change.name()),
    };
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

fn paragraph(group: &[&Finding]) -> String {
    let first = group[0];
    let label = match (first.is_accepted, first.level) {
        (true, _) => "Accepted",
        (_, Level::Problem) => "Problem",
        (_, Level::Warning) => "Warning",
        (_, Level::Note) => "Note",
    };
    let sentences: Vec<String> = group.iter().map(|finding| escape(&finding.text)).collect();
    let mut text = format!("**{label}.** {}", sentences.join(" "));
    if first.is_accepted {
        return format!("{text}\n\n");
    }
    for reason in group.iter().flat_map(|finding| &finding.reasons) {
        text.push_str(&format!(" {}", escape(reason)));
    }
    text.push('\n');
    for reason in &first.nodes {
        let names = crate::words::list(&reason.names);
        text.push_str(&format!("- {}: {}\n", escape(&names), escape(&crate::words::plain(&reason.detail))));
    }
    let services: Vec<String> = group
        .iter()
        .filter_map(|finding| finding.service.as_ref())
        .map(|name| code(&format!("services.{name}")))
        .collect();
    for advice in &first.advice {
        text.push_str(&format!(
            "\nAdd to {} (tried: {}):\n```yaml\n{}```\n",
            crate::words::list(&services),
            advice.remaining_impact(),
            yaml(&advice.settings, 0)
        ));
    }
    format!("{text}\n")
}

/// A value as code, also inside a table.
fn code(value: &str) -> String {
    format!("`{}`", shortened(value).replace('`', "'").replace('|', "\\|"))
}

/// Escapes Markdown and HTML, and `@` so that it mentions nobody.
fn escape(text: &str) -> String {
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
        assert_eq!(code("a`b|c"), "`a'b\\|c`");
        assert_eq!(longest_run("a ``` b ` c", '`'), 3);
    }
}
