//! Prints plans and audits.
//!
//! `plan` and `audit` choose the words and make a [`reports::document`] of them. JSON has keys instead of sentences, and is written from
//! the values themselves.
mod audit;
mod checkup;
mod plan;
mod sarif;

use reports::Text;
use reports::document::{markdown, terminal};
use serde_json::Value;

use self::audit::Medium;
use self::plan::Detail;
use crate::audit::Audit;
use crate::plan::{Plan, PlanSet};

impl Plan {
    /// The plan as text, with what is new first. The details add the pre-existing findings in full, the story of a run, and
    /// what happens if something else goes wrong.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        terminal::text(&plan::document(&[self], Detail::of_terminal(with_details)).blocks)
    }

    /// The plan in Markdown: the answer first, the details folded. It begins with an HTML comment, by which a CI
    /// job finds and replaces its previous one. It fits into a comment on GitHub, and says what it has left out for that.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        markdown::comment(plan::comments(&[self]))
    }
}

impl PlanSet {
    /// The plans as text. Stacks about which there is nothing to say share one line.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        let reports: Vec<&Plan> = self.reports.iter().collect();
        terminal::text(&plan::document(&reports, Detail::of_terminal(with_details)).blocks)
    }

    /// The plans as one comment, which begins with `<!-- swarm-sim plans -->` if there are several.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        markdown::comment(plan::comments(&self.reports.iter().collect::<Vec<_>>()))
    }

    /// The findings of all stacks as one SARIF log. Files have the names that the findings have for them.
    #[must_use]
    pub fn to_sarif(&self) -> Value {
        sarif::log(&plan::findings::rules(), &plan::findings::all(&self.reports))
    }
}

impl Audit {
    /// The audit as text of about one screen: the worst rows with cause and fix, and then others with one sentence each. With
    /// `has_details`, all rows with their commands and cases, and all assumptions.
    #[must_use]
    pub fn to_text(&self, has_details: bool) -> Text {
        let document =
            if has_details { audit::document(self, Medium::Terminal) } else { audit::screen(self) };
        terminal::text(&document.blocks)
    }

    /// The audit as Markdown that fits into a comment. Commands and cases are folded, and left out if they do not fit.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        let comment = |detailed| audit::document(self, Medium::Comment { detailed });
        markdown::comment((0..=self.risks.len()).rev().map(comment))
    }

    /// The audit as one HTML page. `runs` has, for the first risks, the page of the scenario's run if there is one.
    #[must_use]
    pub fn to_html(&self, runs: &[Option<String>]) -> String {
        audit::document(self, Medium::Page { runs }).page()
    }
}
