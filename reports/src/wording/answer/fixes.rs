//! The fixes of a finding as sentences: what to do, and what a trial has shown.
use super::AnswerWords;
use crate::analysis::answer::{Finding, Fix};
use crate::analysis::blame::Measure;
use crate::analysis::losses::{Remedy, TestedAdvice, WithheldAdvice};
use crate::analysis::profile::Statement;
use crate::analysis::repairs::{RepairEffect, RepairVerdict};
use crate::say;
use crate::wording::display;
use crate::wording::fixes::{edit_lines, fix_sentence};
use crate::wording::losses::drawbacks_text;
use crate::wording::request_reasons::manual_repair;
use crate::wording::text::on_one_line;

impl AnswerWords<'_> {
    pub(super) fn fixes(&self, finding: &Finding) -> Vec<display::Fix> {
        let locale = self.locale;
        let mut texts = Vec::new();
        for fix in self.answer.fixes(finding) {
            match fix {
                Fix::Repair {
                    remedy, verdict: RepairVerdict::Untested { repair, has_data }, alike, ..
                } => {
                    let mut sentence = self.sentence(&repair.text(&remedy.service, has_data, locale));
                    if !alike.is_empty() {
                        let (services, _) = self.list(alike.iter().map(|remedy| remedy.service.clone()));
                        sentence = say!(locale, "answer-fix-alike", sentence, services);
                    }
                    texts.push(self.untried(&sentence));
                }
                Fix::Repair {
                    remedy,
                    verdict: verdict @ RepairVerdict::Tested { effect, caveat },
                    saves,
                    alike,
                } => {
                    let mut result = self.effect(remedy, effect, caveat);
                    if let Some(advice) = saves.filter(|advice| advice.drawbacks.is_empty()) {
                        result = say!(
                            locale,
                            "answer-both-results",
                            result,
                            requests = self.saving(&advice, "answer-none-fails-too")
                        );
                    }
                    let mut text = self.with_alike(self.tried(remedy, &result, finding), &alike);
                    if finding.is_too_late_for(verdict) {
                        text.sentence = say!(locale, "answer-next-time", sentence = text.sentence);
                    }
                    texts.push(text);
                }
                Fix::Untried(message) => texts.push(self.untried(&self.sentence(&say!(locale, message)))),
                Fix::Withheld(advice) => texts.push(self.withheld(advice)),
                Fix::Saves(advice) => {
                    texts.push(self.tried(advice.remedy, &self.saving(&advice, "answer-none-fails"), finding))
                }
                Fix::ByReason { share, has_load_balancer } => {
                    texts.extend(
                        manual_repair(share, has_load_balancer, self.answer.run, locale)
                            .as_deref()
                            .map(|sentence| self.untried(sentence)),
                    );
                }
            }
        }
        texts
    }

    fn tried(&self, remedy: &Remedy, result: &str, finding: &Finding) -> display::Fix {
        let key =
            if finding.is_only_prevented_by(remedy) { "answer-tried-from-start" } else { "answer-tried" };
        let fix = fix_sentence(&remedy.steps, self.locale);
        display::Fix {
            sentence: on_one_line(&say!(self.locale, key, fix, result)),
            is_tried: true,
            edits: edit_lines(&remedy.steps, self.locale),
        }
    }

    /// Adds the services that need the same change, with their edits.
    fn with_alike(&self, mut text: display::Fix, alike: &[&Remedy]) -> display::Fix {
        if !alike.is_empty() {
            let (services, _) = self.list(alike.iter().map(|remedy| remedy.service.clone()));
            text.sentence =
                on_one_line(&say!(self.locale, "answer-fix-alike", sentence = text.sentence, services));
            text.edits.extend(alike.iter().flat_map(|remedy| edit_lines(&remedy.steps, self.locale)));
        }
        text
    }

    fn withheld(&self, advice: WithheldAdvice<'_>) -> display::Fix {
        let mut sentence = say!(self.locale, "profile-no-fix", reason = advice.clause(self.locale));
        if Statement::about(advice.service, self.answer.run.view.setup()).is_some() {
            sentence.extend(advice.why.correction(self.locale).map(|how| format!(" {how}")));
        }
        display::Fix { sentence: on_one_line(&sentence), is_tried: false, edits: Vec::new() }
    }

    pub(super) fn untried(&self, fix: &str) -> display::Fix {
        display::Fix {
            sentence: on_one_line(&say!(self.locale, "answer-not-tried", fix)),
            is_tried: false,
            edits: Vec::new(),
        }
    }

    /// What the trials of a repair have shown, what gets worse with it, and what they do not show.
    pub(crate) fn effect(
        &self,
        remedy: &Remedy,
        effect: RepairEffect,
        caveat: Option<&'static str>,
    ) -> String {
        let locale = self.locale;
        let drawback = drawbacks_text(
            &self.answer.losses.drawbacks(remedy, None),
            self.recording.census.names(),
            locale,
        );
        let line = say!(locale, "loss-drawback", line = effect.text(&remedy.service, locale), drawback);
        let caveat = caveat.map(|message| say!(locale, message));
        say!(locale, "repaired-caveat", line, caveat)
    }

    /// What a trial has shown about requests. `all_saved` is the message for the best case.
    fn saving(&self, advice: &TestedAdvice<'_>, all_saved: &str) -> String {
        let (names, locale) = (self.recording.census.names(), self.locale);
        if advice.after == 0 && advice.measure == Measure::NotInTime {
            let drawback = drawbacks_text(&advice.drawbacks, names, locale);
            let line = say!(locale, all_saved);
            say!(locale, "loss-drawback", line, drawback)
        } else {
            advice.result(names, locale)
        }
    }
}
