//! An incident in words, for the lists that go by trigger: those of JSON, of long runs and of the page.
use super::{AnswerWords, Emphasis};
use crate::analysis::answer::Finding;
use crate::analysis::blame::{Attribution, Cause, Proof};
use crate::analysis::incidents::{Incident, Mechanism};
use crate::say;
use crate::wording::display;
use crate::wording::obstacles::obstacle_label;
use crate::wording::request_reasons::label;

impl<'a> AnswerWords<'a> {
    /// The incident with this index as one finding.
    pub(crate) fn whole(&self, index: usize) -> Finding {
        Finding::of_whole(index, &self.answer.incidents[index], &self.answer.losses.faults, self.recording)
    }

    /// The incident with this index as a block.
    pub(crate) fn incident(&self, index: usize) -> display::Finding {
        self.finding(&self.whole(index), Emphasis::Share)
    }

    /// All costs of the incident with this index, such as `db was down for 20.5 s`.
    pub(crate) fn incident_cost(&self, index: usize) -> String {
        self.locale.conjoin(&self.costs(&self.whole(index), Emphasis::Share))
    }

    pub(crate) fn cause(&self, attribution: Attribution) -> Cause<'a> {
        attribution.cause(self.recording, &self.answer.losses.faults)
    }

    /// Its trigger without its time: `crash of w2`.
    pub(crate) fn trigger_label(&self, incident: &Incident) -> String {
        if incident.is_overload {
            say!(self.locale, "long-cause-overload")
        } else {
            self.cause(incident.trigger).label(self.locale)
        }
    }

    /// Its mechanism with its services, or else its trigger: `db: no suitable node`.
    pub(crate) fn mechanism_label(&self, incident: &Incident) -> String {
        let Some((mechanism, services)) = incident.mechanism() else { return self.trigger_label(incident) };
        let obstacle = self.mechanism(&mechanism);
        if services.is_empty() {
            return obstacle;
        }
        say!(
            self.locale,
            "long-obstacle",
            service = self.list(services.into_iter().map(str::to_owned)).0,
            obstacle
        )
    }

    /// `no suitable node`
    pub(crate) fn mechanism(&self, mechanism: &Mechanism) -> String {
        let locale = self.locale;
        match mechanism {
            Mechanism::Obstacle(kind) => obstacle_label(*kind, locale),
            Mechanism::Data => say!(locale, "long-obstacle-data"),
            Mechanism::Overload => say!(locale, "long-cause-overload"),
            Mechanism::LateAnswers => say!(locale, "long-obstacle-late"),
            Mechanism::Requests(kind) => label(*kind, locale),
        }
    }

    /// `because of the crash of w2 at 30 s`, with a remark if that is not proven or not the only cause. Without a measured
    /// cost, it only says what came before.
    pub(crate) fn because(&self, incident: &Incident) -> String {
        let (locale, cause) = (self.locale, self.cause(incident.trigger));
        let because = cause.because_if_proven(locale);
        if incident.attributions.is_empty() {
            return because.unwrap_or_default();
        }
        match cause.proof() {
            Proof::Proven => {
                let because = because
                    .filter(|_| !incident.trigger.is_only_setup())
                    .unwrap_or_else(|| say!(locale, "incident-setup"));
                // A rise in latency is not told beside failed requests.
                let has_failures = incident.cost.requests.failed > 0;
                let mut told = incident
                    .attributions
                    .iter()
                    .filter(|attribution| !has_failures || !attribution.is_about_latency());
                told.find_map(|attribution| self.cause(*attribution).qualified(&because, locale))
                    .unwrap_or(because)
            }
            Proof::NotFound if because.is_none() && incident.cost.requests.failed > 0 => {
                say!(locale, "incident-symptom")
            }
            Proof::Unchecked => say!(locale, "incident-unchecked", because),
            Proof::NotFound => say!(locale, "incident-not-found", because),
        }
    }
}
