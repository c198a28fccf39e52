//! Why requests of a traffic source have failed or were late.
use sim_core::kernel::SimTime;
use sim_core::metrics::impact::ServiceImpact;
use sim_core::model::{ObjectId, TrafficId};

use super::slowness;
use crate::analysis::answer::RunAnswer;
use crate::analysis::losses::Losses;
use crate::analysis::subject_impact::outcomes;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::story::Narrator;

/// How many requests of a source failed, the reason that cost most of them, and what their service lacks.
pub(super) fn causes(traffic: TrafficId, losses: &Losses<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let (run, locale) = (losses.run, narrator.locale);
    let losses = losses.only(traffic);
    let Some(reason) = losses.main_reason() else { return Vec::new() };
    let Some((key, loss)) = losses.most_common_failure(reason) else { return Vec::new() };
    let share = (losses.reasons().len() > 1).then(|| losses.count(reason));
    let counts = run.recording.tallies[traffic.index()].total();
    let failed = counts.failed();
    let sent = counts.sent;
    let total = say!(locale, "why-requests-failed", failed, sent, share);
    let roots = loss.target.into_iter().flat_map(|service| super::roots::of_target(service, run, narrator));
    let (because, failure) = (losses.heading(reason, locale), losses.description(key, loss, locale));
    let most = loss.sent.count < losses.count(reason);
    let main = say!(locale, "why-main-loss", total, because, most, failure);
    [main].into_iter().chain(losses.cause(reason).evidence_line(locale)).chain(roots).collect()
}

/// How many requests of a source were late, what made them slow, and the queues in which they wait now.
pub(super) fn delays(
    traffic: TrafficId,
    impacts: &[ServiceImpact],
    answer: &RunAnswer<'_>,
    locale: Locale,
) -> Vec<String> {
    let run = answer.run;
    let tally = &run.recording.tallies[traffic.index()];
    let counts = tally.total();
    let mut sentences = Vec::new();
    if counts.late() > 0 {
        let [median, high] =
            [50, 90].map(|percent| locale.span(tally.latency(percent).unwrap_or_default().as_nanos()));
        let latency = say!(locale, "why-latency", median, high);
        sentences.push(say!(
            locale,
            "why-answers-late",
            late = counts.late(),
            answered = counts.answered,
            latency
        ));
    }
    sentences.extend(slowness::causes(&[traffic], SimTime::ZERO, answer, locale));
    let overdue = outcomes(traffic, impacts).map_or(0, |outcomes| outcomes.overdue);
    if overdue > 0 {
        sentences.push(say!(locale, "why-overdue", overdue));
    }
    let recent = slowness::recent(run.recording);
    if overdue > 0 || tally.between(recent.start, recent.end).sent > 0 {
        // Behind a proxy, the service that answers is not the one to which the requests are sent.
        let answering =
            tally.answered_by().next_back().and_then(|(task, _)| run.recording.census.task(task)?.service);
        sentences.extend(answering.into_iter().flat_map(|service| slowness::queues(service, run, locale)));
    }
    sentences
}
