//! What the run has cost the users of a service or of a traffic source so far, in words.
use sim_core::metrics::impact::{RequestOutcomes, SlowPeriod};

use crate::analysis::subject_impact::SubjectImpact;
use crate::say;
use crate::wording::locale::Locale;

/// Maximum number of slow periods in the text. The last ones are shown.
const PERIODS_MAX: usize = 5;

impl SubjectImpact {
    /// The availability, the downtime of a service, and the slow periods.
    pub(super) fn sentences(&self, locale: Locale) -> Vec<String> {
        match self {
            SubjectImpact::Service { impact, slow_periods } => {
                let of_time = || {
                    Some(say!(locale, "why-available-time", share = impact.availability()?.percent_text()))
                };
                let mut sentences = Vec::from_iter(of_requests(&impact.requests(), locale).or_else(of_time));
                if !impact.outages.is_empty() || !impact.uptime.is_zero() && impact.failed_start.is_zero() {
                    let time = locale.span(impact.downtime().as_nanos());
                    sentences.push(say!(locale, "why-downtime", count = impact.outages.len(), time));
                }
                if !impact.failed_start.is_zero() {
                    let key =
                        if impact.uptime.is_zero() { "why-never-served" } else { "why-not-started-again" };
                    sentences.push(say!(locale, key, time = locale.span(impact.failed_start.as_nanos())));
                }
                sentences.extend(last_slow_periods(slow_periods, locale));
                sentences
            }
            SubjectImpact::Source { requests, slow_periods } => {
                let mut sentences = Vec::from_iter(of_requests(requests, locale));
                sentences.extend(last_slow_periods(slow_periods, locale));
                sentences
            }
        }
    }
}

fn of_requests(requests: &RequestOutcomes, locale: Locale) -> Option<String> {
    let share = requests.availability()?.percent_text();
    let mut parts = vec![say!(
        locale,
        "why-available-requests",
        share,
        in_time = requests.in_time,
        total = requests.total()
    )];
    let others = [
        ("why-count-late", requests.late),
        ("why-count-failed", requests.failed),
        ("why-count-overdue", requests.overdue),
    ];
    parts.extend(
        others.into_iter().filter(|(_, count)| *count > 0).map(|(key, count)| say!(locale, key, count)),
    );
    Some(parts.join(", "))
}

fn last_slow_periods(periods: &[SlowPeriod], locale: Locale) -> Vec<String> {
    let hidden = periods.len().saturating_sub(PERIODS_MAX);
    let mut sentences =
        Vec::from_iter((hidden > 0).then(|| say!(locale, "why-earlier-slow-periods", hidden)));
    sentences.extend(periods[hidden..].iter().map(|slow| slow_period(slow, locale)));
    sentences
}

/// `p90 latency was 0.402 s instead of 0.002 s from 20 s to 70 s`
pub(super) fn slow_period(slow: &SlowPeriod, locale: Locale) -> String {
    let [usual, raised] = [slow.rise.from, slow.rise.to].map(|latency| locale.span(latency.as_nanos()));
    let [start, end] = [slow.period.start, slow.period.end].map(|time| locale.time(time));
    say!(locale, "why-slow-period", percentile = u64::from(slow.rise.percentile), usual, raised, start, end)
}
