//! Users of a service get no answer at all, or none of its tasks runs.
use from_stack::specs::replicas;
use from_stack::trial::{Action, End, Runs, ServiceOutcome, ServicePlan};
use from_stack::words::{span, spans};
use sim_core::kernel::SimDuration;

use crate::findings::{Finding, Kind, Level, Proof, Topic, causes, how_often, rollout};

pub(crate) const KIND: Kind = Kind {
    code: "outage",
    level: Level::Problem,
    topic: Topic::Requests,
    meaning: &["all requests fail for a while, or no task runs or listens"],
    find: |evidence| evidence.each_service(outage),
};

/// Reports the longest outage of `service` over all runs, with its causes.
pub(super) fn outage(
    runs: &Runs<'_>,
    service: &ServicePlan,
    outcomes: &[&ServiceOutcome],
) -> Option<Finding> {
    // The tasks of a program that cannot read its data run again and again, so their gaps say nothing. Nor does an
    // outage that ends because a task has moved away from that data.
    let is_unmeasured = |run: &&ServiceOutcome| {
        (run.requests.is_none() && run.end != End::RolledBack
            || run.data.iter().any(|(note, _)| note.fact.event.left().is_some()))
            && run.data.iter().any(|(note, _)| note.fact.event.ends_the_program())
    };
    if !is_meant_to_answer(service, outcomes) || outcomes.iter().any(is_unmeasured) {
        return None;
    }
    let affected: Vec<&ServiceOutcome> =
        outcomes.iter().copied().filter(|run| !run.outage().is_zero() && !run.is_unreached).collect();
    let worst = affected.iter().max_by_key(|run| run.outage())?;
    let shortest = affected.iter().map(|run| run.outage()).min()?;
    let name = &service.name;
    let frequency = how_often(affected.len(), outcomes.len());
    let counts_start = counts_start(worst);
    let is_lasting = worst.stays_down();
    let from = match (&worst.requests, worst.down) {
        // The longest of the gaps in a loop need not be the first.
        (Some(requests), _) if worst.restart_loop().is_some() => requests.span.0,
        (Some(_), Some(gap)) => gap.from,
        (Some(requests), None) => requests.span.0,
        (None, _) => worst.gap()?.from,
    };
    let text = outage_text(name, worst, from, shortest, &frequency);
    let mut finding = KIND.finding(Some(name), text);
    finding.reasons = causes::of_outage(runs, service, worst);
    finding.until = causes::until(runs, worst);
    // Losses are counted in whole seconds, which adds up to one at each end.
    let losses = outcomes.iter().flat_map(|run| &run.ways).filter(|way| way.counts() && !way.loss.is_small());
    let longest =
        losses.map(|way| way.loss.length()).max().filter(|_| !is_lasting && worst.restart_loop().is_none());
    if let Some(length) = longest.filter(|length| *length > worst.outage() + SimDuration::from_secs(2)) {
        finding.text = format!("{}, and some requests fail for up to {}.", finding.claim, span(length));
        finding.partial_loss = Some(length);
    }
    finding.times = Some((from, from + worst.outage()));
    finding.requests.clone_from(&worst.requests);
    finding.counts_start = counts_start;
    // No expectation of a scenario can ask whether a program listens.
    if !counts_start || worst.down.is_some() {
        finding = finding.shown_by(worst, Proof::of_users(worst));
    }
    Some(finding.assumed_if(rollout::lacks_assumed_node(runs, worst)))
}

/// True if the outage of `run` is measured by when programs listen, because the service got no requests.
fn counts_start(run: &ServiceOutcome) -> bool {
    run.requests.is_none() && run.not_listening.is_some()
}

/// The sentence about the outage of the `worst` run, which begins `from` after the deployment. `shortest` is the
/// shortest outage of the affected runs.
fn outage_text(
    name: &str,
    worst: &ServiceOutcome,
    from: SimDuration,
    shortest: SimDuration,
    frequency: &str,
) -> String {
    let symptom = match &worst.requests {
        Some(_) => format!("{name} does not answer"),
        None if counts_start(worst) => format!("{name} is down"),
        None => format!("No task of {name} runs"),
    };
    let runs_in_loop = worst.restart_loop().is_some() && worst.has_new_task_run;
    match worst.stays_down() {
        _ if worst.has_slow_loop || runs_in_loop && worst.requests.is_none() => {
            format!("{symptom} between its restarts{frequency}.")
        }
        true if worst.restart_loop().is_none() && worst.worst_way().is_some_and(|way| !way.ends_silent) => {
            format!(
                "{symptom} for {}{frequency}, and then only at times: it never recovers.",
                spans(shortest, worst.outage())
            )
        }
        _ if worst.serves_in_loop => {
            format!("{symptom} from {} on{frequency}, except for a while after each restart.", span(from))
        }
        true => format!("{symptom} from {} on, and never recovers{frequency}.", span(from)),
        false => format!("{symptom} for {}{frequency}.", spans(shortest, worst.outage())),
    }
}

/// True if downtime of `service` counts: it existed before or takes over the users of a removed service, is not
/// scaled to zero, and is not merely being repaired.
pub(super) fn is_meant_to_answer(service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> bool {
    let is_scaled_to_zero = outcomes.iter().any(|run| run.after.as_deref().and_then(replicas) == Some(0));
    let has_taken_over =
        service.action == Action::Create && outcomes.iter().any(|run| run.requests.is_some());
    let is_repaired = outcomes.iter().all(|run| run.was_down && run.is_healthy && !run.stays_down());
    !is_scaled_to_zero
        && !is_repaired
        && (has_taken_over || matches!(service.action, Action::Update | Action::None))
}
