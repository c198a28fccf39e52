//! Whether the requests behind an expectation that has passed can speak for its service and its period.
use std::ops::Range;

use reports::internal::time_as_written;
use sim_core::internal::measure::{ServiceImpact, is_from_users};
use sim_core::internal::{FaultKind, Faults, SortIndirect};
use sim_core::kernel::{Ppm, SimDuration, SimTime, SortedSet};
use sim_core::model::{ObjectId, TrafficId};

use super::condition::ConditionContext;
use super::condition::objectives::{find_impact, period};
use crate::declared::Reason;
use crate::untested::traffic::other_service;
use crate::words::{Words, words};
use crate::{
    Bounds, Expectation, ExpectationSubject, ExtendedCondition, Objective, RequestCount, TrafficCondition,
    When,
};

const SECOND: SimDuration = SimDuration::from_secs(1);
const MILLION: u64 = 1_000_000;

/// Why an expectation that passes now has no evidence, although it has seen requests.
pub(super) fn missing(expectation: &Expectation, context: &ConditionContext<'_>) -> Option<Reason> {
    if let ExpectationSubject::Traffic { traffic, conditions, .. } = &expectation.subject {
        return of_source(*traffic, conditions, expectation, context);
    }
    let ExpectationSubject::Service { name, .. } = &expectation.subject else { return None };
    let minimum = expectation.objectives().find_map(|objective| {
        if let Objective::Availability(allowed) = objective { Some(*allowed.start()) } else { None }
    })?;
    let period = period(expectation);
    let impact = find_impact(&period, context, |impact| (impact.name == *name).then(|| impact.clone()))?;
    // Without requests, availability is the share of uptime.
    impact.requests().availability()?;
    let mut sources = impact.sources.iter().filter(|(_, requests)| requests.total() > 0);
    sources
        .find_map(|(source, _)| answered_by_other(*source, context))
        .or_else(|| unobserved_downtime(&impact, minimum, context))
        .or_else(|| ends_too_early(name, &period, context))
}

fn of_source(
    source: TrafficId,
    conditions: &[TrafficCondition],
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let counts_sent =
        |condition: &TrafficCondition| matches!(condition, TrafficCondition::Count(RequestCount::Sent, _));
    if conditions.iter().all(counts_sent) && expectation.extended_conditions().is_empty() {
        return None;
    }
    if context.tally(source).total().answered == 0 && only_limits_some_harm(conditions, expectation) {
        return Some(Reason::new(words!("untested-never-answered"), words!("untested-never-answered.fix")));
    }
    // Counts are totals since the start, so they also have a value in a window without requests.
    if let When::Always(first, last) | When::Never(first, last) = expectation.when {
        let requests = context.tally(source).between(whole_second(first), last + SECOND);
        return (requests.sent == 0)
            .then(|| Reason::new(words!("untested-empty-window"), words!("untested-fix-traffic")));
    }
    if requires_harm(conditions, expectation) {
        return None;
    }
    let period = period(expectation);
    let service = &context.view.setup().traffic[source.index()].service;
    let is_final =
        matches!(expectation.when, When::AtEnd | When::Over(..)) || context.now >= context.view.setup().until;
    let hanging = is_final.then(|| hanging_requests(source, conditions, &period, context)).flatten();
    hanging.or_else(|| ends_too_early(service, &period, context))
}

fn answered_by_other(source: TrafficId, context: &ConditionContext<'_>) -> Option<Reason> {
    other_service(
        &context.view.setup().traffic[source.index()],
        context.tally(source),
        context.objects,
        context.view,
    )
}

/// The reason if a limit on failed requests only holds because the run has ended while requests hang.
fn hanging_requests(
    source: TrafficId,
    conditions: &[TrafficCondition],
    period: &Range<SimTime>,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let limit = conditions.iter().find_map(|condition| {
        if let TrafficCondition::Count(RequestCount::Failed, bounds) = condition {
            Some(bounds.max)
        } else {
            None
        }
    })?;
    if context.tally(source).total().under_way() == 0 {
        return None;
    }
    let (_, requests) =
        find_impact(period, context, |impact| impact.sources.iter().find(|(id, _)| *id == source).copied())?;
    let problem = words!("untested-hanging", count = requests.overdue);
    (requests.failed + requests.overdue > limit)
        .then(|| Reason::new(problem, words!("untested-fix-in-flight")))
}

/// The reason if all users of a service have stopped before the period has a fault of hosts or links, or loses a task that serves them.
fn ends_too_early(service: &str, period: &Range<SimTime>, context: &ConditionContext<'_>) -> Option<Reason> {
    let sources = context.view.setup().traffic.iter().enumerate();
    let of_users = sources.filter(|(_, source)| source.service == service && is_from_users(source));
    let end = of_users
        .filter_map(|(index, _)| sending(TrafficId::from_index(index), context))
        .map(|span| span.end)
        .max()?;
    let unobserved = end..period.end.min(context.now);
    if unobserved.is_empty() {
        return None;
    }
    let at = time_as_written(end);
    let mut faults = context.objects.faults().all().iter();
    let is_disruptive =
        |kind: &FaultKind| !(kind.is_repair() || kind.hosts().is_empty() && kind.links().is_empty());
    let problem = match faults.find(|fault| unobserved.contains(&fault.time) && is_disruptive(&fault.kind)) {
        Some(fault) => words!("untested-too-early", service, at, then = time_as_written(fault.time)),
        None => {
            let (time, stopped) = first_stop(service, &unobserved, context)?;
            words!(
                "untested-too-early.stop",
                service,
                at,
                stopped,
                then = time_as_written(whole_second(time))
            )
        }
    };
    Some(Reason::new(problem, words!("untested-too-early.fix")))
}

/// When a task first stops in a period, among the services that have answered the users of `service` or a call, and its service.
fn first_stop<'a>(
    service: &str,
    period: &Range<SimTime>,
    context: &ConditionContext<'a>,
) -> Option<(SimTime, &'a str)> {
    let service_of = |task| context.objects.service(context.objects.task(task)?.service?);
    let mut serving = SortedSet::from([service]);
    for (source, (_, tally)) in context.view.setup().traffic.iter().zip(context.view.tallies()) {
        if source.service == service || !is_from_users(source) {
            serving.extend(tally.answered_by().filter_map(|(task, _)| Some(service_of(task)?.name.as_str())));
        }
    }
    for (time, task) in context.begun.stops.iter().filter(|(time, _)| period.contains(time)) {
        // Removing a service is how a scenario cleans up.
        if let Some(entry) =
            service_of(*task).filter(|entry| !entry.removed && serving.contains(entry.name.as_str()))
        {
            return Some((*time, &entry.name));
        }
    }
    None
}

/// True if an expectation only holds when requests fail or are late. Those requests are its evidence.
fn requires_harm(conditions: &[TrafficCondition], expectation: &Expectation) -> bool {
    let counts_failures = |condition: &TrafficCondition| {
        matches!(
            condition,
            TrafficCondition::Count(
                RequestCount::Failed | RequestCount::FailedBy(_) | RequestCount::Retries,
                Bounds { min: 1.., .. }
            )
        )
    };
    let counts_late =
        |condition: &ExtendedCondition| matches!(condition, ExtendedCondition::Late(Bounds { min: 1.., .. }));
    conditions.iter().any(counts_failures)
        || expectation.extended_conditions().iter().any(counts_late)
        || expectation.objectives().any(Objective::requires_harm)
}

/// True if an expectation only limits late requests or single causes of failures, which a source that reaches nothing also meets.
fn only_limits_some_harm(conditions: &[TrafficCondition], expectation: &Expectation) -> bool {
    let is_limit = |condition: &TrafficCondition| {
        matches!(
            condition,
            TrafficCondition::Count(RequestCount::FailedBy(_) | RequestCount::Retries, Bounds { min: 0, .. })
        )
    };
    conditions.iter().all(is_limit) && !expectation.objectives().any(Objective::requires_harm)
}

/// The reason if a service was down without requests for so long that it may have missed its `minimum` of availability.
fn unobserved_downtime(
    impact: &ServiceImpact,
    minimum: Ppm,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let mut sources: Vec<_> = impact
        .sources
        .iter()
        .filter_map(|(id, _)| Some((sending(*id, context)?, context.tally(*id))))
        .collect();
    sources.sort_indirect_by_key(|(span, _)| span.start);
    let mut unobserved = SimDuration::ZERO;
    for outage in &impact.outages {
        let mut observed_until = outage.start;
        for (span, tally) in &sources {
            if tally.between(whole_second(outage.start), outage.end).sent > 0 {
                unobserved = unobserved + span.start.min(outage.end).since(observed_until);
                observed_until = observed_until.max(span.end);
            }
        }
        unobserved = unobserved + outage.end.since(observed_until);
    }
    let wanted = (impact.uptime + impact.unavailable_time()).as_nanos();
    let available = impact.requests().availability()?.scaled(wanted.saturating_sub(unobserved.as_nanos()));
    let may_miss = u128::from(available) * u128::from(MILLION) < u128::from(wanted) * u128::from(minimum.0);
    let problem = words!("untested-downtime", service = &*impact.name, time = SimTime::ZERO + unobserved);
    (may_miss && !unobserved.is_zero()).then(|| Reason::new(problem, words!("untested-downtime.fix")))
}

/// When a source sends. None if it has not begun.
fn sending(source: TrafficId, context: &ConditionContext<'_>) -> Option<Range<SimTime>> {
    let start = *context.begun.sources.get(&source)?;
    Some(start..start + context.view.setup().traffic[source.index()].lasts)
}

/// Requests are counted by the second in which they were sent.
fn whole_second(time: SimTime) -> SimTime {
    SimTime::from_secs(time.as_nanos() / SECOND.as_nanos())
}
