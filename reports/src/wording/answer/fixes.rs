//! The fixes of a finding as sentences: what to do, and what the whole run looks like with the change.
use sim_core::kernel::SimDuration;

use super::AnswerWords;
use crate::analysis::answer::{Finding, Fix};
use crate::analysis::places::line_label;
use crate::analysis::profile::{Statement, Withheld};
use crate::analysis::remedy::{Figure, HarmMeasure, TriedFix};
use crate::say;
use crate::wording::display;
use crate::wording::fixes::{edit_lines, fix_sentence};
use crate::wording::obstacles::tenths;
use crate::wording::request_reasons::manual_repair;
use crate::wording::text::on_one_line;

impl AnswerWords<'_> {
    /// The fixes of a finding in words, each with its runs if it was tried.
    pub(crate) fn fixes<'f>(&'f self, finding: &'f Finding) -> Vec<(display::Fix, Option<&'f TriedFix>)> {
        let locale = self.locale;
        let mut texts = Vec::new();
        for fix in self.answer.fixes(finding) {
            match fix {
                Fix::Tried(fix) => texts.push((self.tried(fix, finding), Some(fix))),
                Fix::Manual { fix, alike } => {
                    let text = |service| fix.repair.text(service, fix.has_data, locale);
                    let mut sentence = self.sentence(&text(&fix.service));

                    // A sentence that names no service is for all of them already.
                    if alike.first().is_some_and(|other| text(other) != text(&fix.service)) {
                        let (services, _) = self.list(alike.into_iter().map(str::to_owned));
                        sentence = say!(locale, "answer-fix-alike", sentence, services);
                    }
                    texts.push((self.untried(&sentence), None));
                }
                Fix::Untried(message) => {
                    texts.push((self.untried(&self.sentence(&say!(locale, message))), None))
                }
                Fix::Withheld { service, why } => texts.push((self.withheld(service, why), None)),
                Fix::ByReason { share, has_load_balancer } => {
                    let sentence = manual_repair(share, has_load_balancer, self.answer.run, locale);
                    texts.extend(sentence.map(|sentence| (self.untried(&sentence), None)));
                }
            }
        }
        texts
    }

    fn tried(&self, tried: &TriedFix, finding: &Finding) -> display::Fix {
        let key = if finding.is_lasting && tried.is_prevention {
            "answer-tried-from-start"
        } else {
            "answer-tried"
        };
        let (fix, result) = (fix_sentence(&tried.steps, self.locale), self.result(tried));
        display::Fix {
            sentence: on_one_line(&say!(self.locale, key, fix, result)),
            is_tried: true,
            edits: edit_lines(&tried.steps, self.locale),
        }
    }

    fn withheld(&self, service: &str, why: &Withheld) -> display::Fix {
        let mut sentence = say!(self.locale, "profile-no-fix", reason = why.clause(service, "", self.locale));
        if Statement::about(service, self.answer.run.view.setup()).is_some() {
            sentence.extend(why.correction(self.locale).map(|how| format!(" {how}")));
        }
        display::Fix::untried(on_one_line(&sentence))
    }

    pub(super) fn untried(&self, fix: &str) -> display::Fix {
        display::Fix::untried(on_one_line(&say!(self.locale, "answer-not-tried", fix)))
    }

    /// What the runs with a change have shown: what improves, what remains or gets worse, and what they do not show.
    pub(crate) fn result(&self, tried: &TriedFix) -> String {
        let locale = self.locale;
        let (mut better, mut remaining) = (Vec::new(), Vec::new());
        for figure in tried.figures.iter().filter(|figure| is_worth_a_clause(figure, tried)) {
            let clauses = if figure.after < figure.before { &mut better } else { &mut remaining };
            clauses.push(self.figure(figure, tried));
        }
        remaining.extend(self.drawbacks(tried));

        let drawback = (!remaining.is_empty()).then(|| locale.conjoin(&remaining));
        let line = say!(locale, "tried-but", line = locale.conjoin(&better), drawback);
        let has_other_harm = tried.figures.iter().any(|figure| figure.has_other_harm && figure.after > 0);
        let line = if has_other_harm { say!(locale, "tried-whole-run", line) } else { line };
        let caveat = tried.caveat.map(|message| say!(locale, message));
        say!(locale, "repaired-caveat", line, caveat)
    }

    /// What gets worse with a change, as one clause.
    pub(crate) fn drawbacks(&self, tried: &TriedFix) -> Option<String> {
        let clauses: Vec<String> = tried.drawbacks.iter().map(|figure| self.figure(figure, tried)).collect();
        (!clauses.is_empty()).then(|| self.locale.conjoin(&clauses))
    }

    /// `web is down for 5.4 s instead of 17.2 s (at worst 6.1 s with 7 other seeds)`
    fn figure(&self, figure: &Figure, tried: &TriedFix) -> String {
        let locale = self.locale;
        let (services, _) = self.list(figure.services.iter().cloned());
        let amount = |amount: u64| {
            if figure.measure == HarmMeasure::Latency {
                locale.latency(SimDuration::from_nanos(amount))
            } else if figure.measure.is_time() {
                tenths(SimDuration::from_nanos(amount), locale)
            } else {
                amount.to_string()
            }
        };

        let (mut name, mut kind, mut line) = (figure.measure.name().replace('_', "-"), "", String::new());
        let mut shown = figure;
        if let HarmMeasure::Anomaly(anomaly) | HarmMeasure::MinorAnomaly(anomaly) = figure.measure {
            (name, kind) = ("anomaly".to_owned(), anomaly);
        } else if let HarmMeasure::Expectation(number) = figure.measure {
            let (number, base) = self.answer.input.places.of_expectation(number);
            line = line_label(number, base);
        } else if figure.measure == HarmMeasure::Unrecovered && services.is_empty() {
            name = "nodes".to_owned();
        } else if let Some(failed) = only_failures(figure, tried) {
            (name, shown) = ("failed".to_owned(), failed);
        }

        let (before, after) = (amount(shown.before), amount(shown.after));
        let form = match shown.after {
            0 => "none",
            _ if shown.before == 0 => "new",
            _ if before == after => "same",
            _ => "other",
        };
        let clause = say!(locale, &format!("tried-{name}.{form}"), services, before, after, kind, line);

        let has_amount = figure.measure.is_time() || figure.measure == HarmMeasure::Requests;
        if shown.worst <= shown.after || amount(shown.worst) == after {
            clause
        } else if has_amount {
            say!(locale, "tried-at-worst", clause, worst = amount(shown.worst), seeds = tried.other_seeds)
        } else {
            say!(locale, "tried-not-always", clause, seeds = tried.other_seeds)
        }
    }
}

/// Failed requests are part of the clause about requests, and an expectation that still fails is at the top of the summary.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other measure has a clause")]
fn is_worth_a_clause(figure: &Figure, tried: &TriedFix) -> bool {
    let is_implied =
        |measure| tried.figure(measure).is_some_and(|other| other.after == 0) && figure.after == 0;
    match figure.measure {
        HarmMeasure::FailedRequests => false,
        HarmMeasure::Expectation(_) => figure.after == 0,
        HarmMeasure::TaskFailures | HarmMeasure::FailedUpdates | HarmMeasure::Downtime => {
            !is_implied(HarmMeasure::Unrecovered)
        }
        _ => true,
    }
}

/// The figure of the failed requests, if it tells as much as that of the failed and late ones.
fn only_failures<'a>(figure: &Figure, tried: &'a TriedFix) -> Option<&'a Figure> {
    let failed =
        tried.figure(HarmMeasure::FailedRequests).filter(|failed| failed.services == figure.services)?;
    let is_same = (failed.before, failed.after) == (figure.before, figure.after);
    (figure.measure == HarmMeasure::Requests && is_same).then_some(failed)
}
