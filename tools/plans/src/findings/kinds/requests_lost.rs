//! More than a few requests to a service fail.
use from_stack::trial::{End, RequestLoss, Runs, ServiceOutcome, ServicePlan};
use from_stack::words::span;

use super::outage::{is_meant_to_answer, outage};
use crate::findings::{Finding, Kind, Level, Proof, Topic, causes, how_often};

pub(crate) const KIND: Kind = Kind {
    code: "requests-lost",
    level: Level::Warning,
    topic: Topic::Requests,
    meaning: &["some requests fail"],
    find: |evidence| evidence.each_service(failed_requests),
};

/// Reports the share of requests that fail in the worst run, unless the service has an outage.
fn failed_requests(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    if !is_meant_to_answer(service, outcomes) || outage(runs, service, outcomes).is_some() {
        return None;
    }
    let is_affected = |run: &&ServiceOutcome| {
        // What a task that does not serve loses is only small because the run has ended.
        let counts = |loss: &RequestLoss| !loss.is_small() || loss.lost > 0 && run.not_serving > 0;
        !run.is_unreached && run.requests.as_ref().is_some_and(counts)
    };
    let affected: Vec<&ServiceOutcome> = outcomes.iter().copied().filter(is_affected).collect();
    let worst = affected.iter().max_by_key(|run| run.failed_requests())?;
    let requests = worst.requests.as_ref()?;
    let percent = (requests.lost * 100).div_ceil(requests.sent.max(1));
    let when = match requests.is_lasting || matches!(worst.end, End::Exits(Some(_), _)) {
        true => format!("from {} on, and it never recovers", span(requests.span.0)),
        false => format!("for {}", span(requests.length())),
    };
    let name = &service.name;
    let frequency = how_often(affected.len(), outcomes.len());
    // A trial sees too few rounds of a restart loop to know the share of the requests that it costs.
    let share =
        if worst.restart_loop().is_some() { "Some".to_owned() } else { format!("{percent} % of the") };
    let text = format!("{share} requests to {name} fail {when}{frequency}.");
    let mut finding = KIND.finding(Some(name), text);
    finding.reasons = causes::of_loss(runs, service, worst);
    finding.until = causes::until(runs, worst);
    finding.times = Some(requests.span);
    finding.requests = Some(requests.clone());
    let longest = affected.iter().filter_map(|run| Some(run.requests.as_ref()?.length())).max();
    finding.partial_loss = longest.filter(|length| *length > requests.length());
    Some(finding.shown_by(worst, Proof::of_users(worst)))
}
