//! An audit as a page that needs no other file.
use std::fmt::Write;

use super::{Audit, Risk};

/// The page, with a place for its content.
const PAGE: &str = include_str!("page.html");
const PLACE: &str = "<!-- content -->";

impl Audit {
    /// The audit as one HTML page. `runs` has, for the first risks, the page of the scenario's run if there is one.
    #[must_use]
    pub fn to_html(&self, runs: &[Option<String>]) -> String {
        let mut body =
            format!("<p class=\"soft\">swarm-sim audit</p>\n<h1>{}</h1>\n<ol>\n", escape(&self.headline()));
        for (index, risk) in self.risks.iter().enumerate() {
            row(index + 1, risk, runs.get(index).and_then(Option::as_deref), &mut body);
        }
        body.push_str("</ol>\n");
        let _ = self.fine_sentence().map(|fine| writeln!(body, "<p class=\"fine\">{}</p>", escape(&fine)));
        for sentences in [&self.basis(), &self.assumptions] {
            let _ = writeln!(body, "<p class=\"soft basis\">{}</p>", escape(&sentences.join(" ")));
        }
        PAGE.replacen(PLACE, &body, 1)
    }
}

fn row(number: usize, risk: &Risk, run: Option<&str>, page: &mut String) {
    let _ = write!(
        page,
        "<li class=\"{}\"><span class=\"number\">{number}</span><span class=\"level\">{}</span><div>\n<h2>{}</h2>\n\
         <p class=\"soft\">{}</p>\n<p class=\"{}\">{}</p>\n<div class=\"more\">\n",
        risk.level.name(),
        risk.label(),
        escape(&risk.text),
        escape(&risk.cause),
        if risk.fix.is_some() { "fix" } else { "soft" },
        escape(&risk.fix_sentence()),
    );
    let mut fold = |title: &str, content: &str| {
        let _ =
            writeln!(page, "<details name=\"row-{number}\"><summary>{title}</summary>{content}</details>");
    };
    if let Some(run) = run {
        // The page of a run keeps its time in its own address.
        let run = &run.replacen("<head>", "<head><base href=\"about:srcdoc\">", 1);
        let frame = format!(
            "<iframe title=\"Run {number}\" sandbox=\"allow-scripts\" srcdoc=\"{}\"></iframe>",
            escape(run)
        );
        fold("Watch the run", &format!("<template>{frame}</template>"));
    }
    if let Some(fix) = risk.fix.as_ref().filter(|fix| !fix.commands.is_empty()) {
        fold("Commands that were tried", &format!("<pre>{}</pre>", escape(&fix.commands.join("\n"))));
    }
    if risk.cases.len() > 1 {
        let cases: String =
            risk.cases.iter().map(|case| format!("<li>{}</li>", escape(&case.text))).collect();
        fold(&format!("{} cases", risk.cases.len()), &format!("<ul>{cases}</ul>"));
    }
    let name = escape(&risk.file_name);
    fold(
        "Scenario",
        &format!("<p><a download=\"{name}\">Save {name}</a></p><pre>{}</pre>", escape(&risk.scenario)),
    );
    page.push_str("</div></div></li>\n");
}

/// Text that stays text, in an element and in an attribute with double quotes.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
