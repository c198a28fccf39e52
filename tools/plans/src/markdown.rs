//! A plan as a comment on a pull request.
use reports::Text;

use crate::findings::{Finding, Level};
use crate::plan::{Action, Plan, ServicePlan, Verdict};
use crate::text::{FINDINGS_MAX, SERVICES_MAX, groups, yaml};

/// GitHub refuses longer comments.
const LENGTH_MAX: usize = 65_536;
/// The maximum length of the details.
const DETAILS_MAX: usize = 40_000;

impl Plan {
    /// The plan in Markdown: the answer first, the details folded. It begins with an HTML comment, by which a CI
    /// job finds and replaces its previous one.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        let mut text =
            format!("<!-- swarm-sim plan: {} -->\n### {}\n", self.stack.replace("--", "__"), self.title());
        let listed: Vec<&ServicePlan> =
            self.services.iter().filter(|service| service.action != Action::None).collect();
        if !listed.is_empty() {
            text.push_str("| service | tasks | change |\n|---|---|---|\n");
            for service in listed.iter().take(SERVICES_MAX) {
                let change = match service.action {
                    Action::Create => escape(&service.placement_lines().join("; ")),
                    Action::Remove => "removed".to_owned(),
                    Action::Update | Action::None | Action::Orphan => fields(service),
                };
                text.push_str(&format!(
                    "| {} | {} | {change} |\n",
                    escape(&service.name),
                    escape(&service.tasks())
                ));
            }
            if listed.len() > SERVICES_MAX {
                text.push_str(&format!("| and {} more | | |\n", listed.len() - SERVICES_MAX));
            }
            text.push('\n');
        }
        for group in groups(&self.findings.iter().collect::<Vec<_>>()).iter().take(FINDINGS_MAX) {
            text.push_str(&paragraph(group));
        }
        if let Some(summary) = self.summary().filter(|_| self.verdict() != Verdict::Unchanged) {
            text.push_str(&format!("{}\n\n", escape(&summary)));
        }
        let mut details = Text::new();
        self.details(&mut details);
        let details = details.to_string();
        if !details.trim().is_empty() {
            // A fence longer than any in the text cannot be closed by it.
            let fence = "`".repeat(longest_run(&details, '`').max(2) + 1);
            let shown: String = details.chars().take(DETAILS_MAX).collect();
            text.push_str(&format!(
                "<details><summary>What if · second by second</summary>\n\n{fence}text\n{}\n{fence}\n\n</details>\n\n",
                shown.trim_end()
            ));
        }
        text.push_str(&format!("<sub>{}</sub>\n", escape(&self.basis.sentence())));
        text.chars().take(LENGTH_MAX / 2).collect()
    }

    /// The verdict.
    fn title(&self) -> String {
        let first = self.findings.iter().find(|finding| !finding.is_accepted && finding.level != Level::Note);
        let stack = escape(&self.stack);
        match (first, self.verdict()) {
            (Some(finding), _) if finding.level == Level::Problem => {
                format!("{stack}: {}", escape(finding.text.trim_end_matches('.')))
            }
            (_, Verdict::Unchanged) => format!("{stack}: nothing changes"),
            (_, Verdict::Fine) if !self.is_new => format!("{stack}: no problem found"),
            _ => escape(self.heading().trim_end_matches('.')),
        }
    }
}

fn fields(service: &ServicePlan) -> String {
    let field = |field: &crate::fields::Field| match &field.values {
        Some((old, new)) => format!("{} {} → {}", code(&field.path), code(old), code(new)),
        None => format!("{} {}", code(&field.path), field.change.name()),
    };
    service.fields.iter().map(field).collect::<Vec<_>>().join("<br>")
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
    format!("`{}`", value.replace('`', "'").replace('|', "\\|"))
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
