//! An incident as a sentence, and as JSON.

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortedMap};

use super::{Incident, Part, Proof};
use crate::blame::{Measure, StartObstacle};
use crate::locale::Locale;
use crate::losses::{TestedAdvice, rise_text};
use crate::say;
use crate::text::on_one_line;

/// The cause of some parts in words, with a remark if it is not proven or not the whole cause. If nothing is blamed, or only
/// the set-up, the symptom says most.
pub(super) fn because(parts: &[Part<'_>], obstacle: Option<StartObstacle>) -> String {
    let cause = &parts[0].cause;
    let locale = cause.locale;
    let symptom = parts[0].symptom.as_deref();
    let because = cause.because_if_proven();
    match cause.proof() {
        Proof::Proven => {
            let result = cause.result_without_retries();
            let because = match obstacle {
                Some(StartObstacle::NoNode) => Some(say!(locale, "incident-no-node")),
                Some(StartObstacle::StillStarting) => Some(say!(locale, "incident-still-starting")),
                None if cause.is_only_setup() => Some(say!(locale, "incident-setup", symptom)),
                None => because,
            };
            let because = say!(locale, "incident-proven", because, result);
            // The sentence has no rise in latency beside failed requests.
            let has_failures = parts.iter().any(|part| part.cost.requests.failed > 0);
            let mut told = parts.iter().filter(|part| {
                !has_failures || part.cost.latency.is_none() || part.cost.requests.harmed() > 0
            });
            match told.find_map(|part| Some((part, part.cause.caveat()?))) {
                Some((part, mut caveat)) => {
                    // What holds for the requests need not hold for the downtime.
                    let is_outage = |part: &&Part<'_>| !part.cost.downtime.is_empty();
                    let outage = parts.iter().find(is_outage).filter(|_| !is_outage(&part));
                    if let Some(evidence) = outage.and_then(|outage| outage.cause.evidence_line()) {
                        caveat = format!("{caveat}; {evidence}");
                    }
                    say!(locale, "incident-caveat", because, caveat, is_partial = cause.is_partial())
                }
                None => because,
            }
        }
        Proof::NotFound if because.is_none() && symptom.is_some() => {
            say!(locale, "incident-symptom", symptom)
        }
        Proof::Unchecked => say!(locale, "incident-unchecked", because),
        Proof::NotFound => say!(locale, "incident-not-found", because),
    }
}

impl Incident {
    /// The cost, the cause and the advice in one sentence. `locale` must be that in which the incident was made.
    pub(crate) fn sentence(&self, locale: Locale) -> String {
        let cost = self.cost_text(locale);
        let advice = self.advice.as_ref().map(|advice| advice_text(advice, locale));
        on_one_line(&say!(locale, "incident-sentence", cost, because = self.because, advice))
    }

    /// All its costs, such as `31 requests to web failed`.
    pub(crate) fn cost_text(&self, locale: Locale) -> String {
        locale.conjoin(&self.costs(locale))
    }

    /// A clause for each kind of cost. A rise in latency goes without saying beside failed requests.
    fn costs(&self, locale: Locale) -> Vec<String> {
        let cost = &self.cost;
        let mut clauses = Vec::new();
        if !cost.lost_data.is_empty() {
            clauses.push(say!(
                locale,
                "incident-data",
                services = locale.enumerate(cost.lost_data.iter().cloned()).text
            ));
        }
        let services = locale.enumerate(self.requested.iter().cloned()).text;
        let late = cost.requests.late + cost.requests.overdue;
        if cost.requests.failed > 0 {
            clauses.push(say!(locale, "incident-failed", count = cost.requests.failed, services));
            clauses.extend((late > 0).then(|| say!(locale, "incident-also-late", count = late)));
        } else {
            clauses.extend((late > 0).then(|| say!(locale, "incident-late", count = late, services)));
            let subject = (late == 0).then_some(services.as_str());
            clauses.extend(cost.latency.map(|rise| rise_text(rise, subject, locale)));
        }
        for (key, times) in
            [("incident-down", &cost.downtime), ("incident-failed-start", &cost.failed_starts)]
        {
            if let Some(longest) = times.values().max() {
                let services = locale.enumerate(times.keys().cloned()).text;
                clauses.push(say!(
                    locale,
                    key,
                    services,
                    count = times.len(),
                    time = locale.short_span(*longest)
                ));
            }
        }
        clauses
    }

    /// The incident as JSON. It must have been made in English.
    pub(crate) fn json(&self) -> Value {
        let cost = &self.cost;
        let nanoseconds = |times: &SortedMap<String, SimDuration>| -> Value {
            times.iter().map(|(service, time)| (service.clone(), time.as_nanos())).collect()
        };
        let proof = match self.proof {
            Proof::Proven => "proven",
            Proof::Unchecked => "unchecked",
            Proof::NotFound => "not_found",
        };
        json!({
            "summary": self.sentence(Locale::ENGLISH),
            "began_ns": self.period.start.as_nanos(),
            "ended_ns": self.period.end.as_nanos(),
            "services": Vec::from_iter(&self.services),
            "failed": cost.requests.failed,
            "late": cost.requests.late,
            "overdue": cost.requests.overdue,
            "downtime_ns": nanoseconds(&cost.downtime),
            "failed_start_ns": nanoseconds(&cost.failed_starts),
            "latency": cost.latency.map(|rise| json!({
                "percentile": rise.percentile, "from_ns": rise.from.as_nanos(), "to_ns": rise.to.as_nanos(),
            })),
            "lost_data": Vec::from_iter(&cost.lost_data),
            "because": self.because,
            "proof": proof,
            "experiment": self.experiment,
            "advice": self.advice.as_ref().map(advice_json),
        })
    }
}

fn advice_text(advice: &TestedAdvice, locale: Locale) -> String {
    let result = if advice.after == 0 && advice.measure == Measure::NotInTime {
        let line = say!(locale, "incident-all-in-time");
        say!(locale, "loss-drawback", line, drawback = advice.drawback)
    } else {
        advice.result(locale)
    };
    say!(locale, "incident-advice", with = advice.with, result)
}

fn advice_json(advice: &TestedAdvice) -> Value {
    let limit = if let Measure::SlowerThan(limit) = advice.measure { Some(limit.as_nanos()) } else { None };
    json!({
        "with": advice.with, "requests": advice.after, "instead_of": advice.before,
        "slower_than_ns": limit, "drawback": advice.drawback,
    })
}
