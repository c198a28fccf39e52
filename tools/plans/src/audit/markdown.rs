//! An audit for an issue or a pull request.
use std::fmt::Write;

use super::{Audit, Risk};
use crate::markdown::escape;

/// The most characters of a comment.
const COMMENT_MAX: usize = 65_536;
/// The most commands or cases of one row.
const LINES_MAX: usize = 50;

impl Audit {
    /// The audit as Markdown that fits into a comment. Commands and cases are folded, and left out if they do not fit.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        let mut text = format!("<!-- swarm-sim audit -->\n### Audit of {}\n\n", escape(&self.headline()));
        if !self.risks.is_empty() {
            text.push_str("| | level | what happens | cause | fix |\n|---|---|---|---|---|\n");
        }
        for (index, risk) in self.risks.iter().enumerate() {
            let cells = [&risk.text, &risk.cause, &risk.fix_sentence()].map(|cell| escape(cell));
            let _ = writeln!(text, "| {} | **{}** | {} |", index + 1, risk.label(), cells.join(" | "));
        }
        let _ = self.fine_sentence().map(|fine| write!(text, "\n{}\n", escape(&fine)));
        let basis: Vec<String> = self.basis().into_iter().chain(self.assumptions.iter().cloned()).collect();
        let foot = format!("\n<sub>{}</sub>\n", escape(&basis.join(" ")));
        let mut left_out = 0;
        for (index, risk) in self.risks.iter().enumerate() {
            let details = details(index + 1, risk);
            match text.len() + details.len() + foot.len() + 100 <= COMMENT_MAX {
                true => text.push_str(&details),
                false => left_out += 1,
            }
        }
        if left_out > 0 {
            let _ = write!(text, "\nThe details of {} did not fit.\n", reports::counted(left_out, "row"));
        }
        text + &foot
    }
}

fn details(number: usize, risk: &Risk) -> String {
    let mut text = format!("\n<details><summary>{number}: cases and commands</summary>\n\n");
    let more = |count: usize| (count > LINES_MAX).then(|| format!("and {} more", count - LINES_MAX));
    for line in risk.cases.iter().take(LINES_MAX).map(|case| escape(&case.text)).chain(more(risk.cases.len()))
    {
        let _ = writeln!(text, "- {line}");
    }
    if let Some(fix) = risk.fix.as_ref().filter(|fix| !fix.commands.is_empty()) {
        let rest = more(fix.commands.len()).map(|more| format!("# {more}"));
        // Each line begins with `docker`, so none can end the block.
        let lines: Vec<String> = fix.commands.iter().take(LINES_MAX).cloned().chain(rest).collect();
        let _ = write!(text, "\n```sh\n{}\n```\n", lines.join("\n"));
    }
    text + "\n</details>\n"
}
