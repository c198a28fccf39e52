//! Whether the requests behind an expectation that has passed can speak for its service and its period.
use std::ops::Range;

use reports::internal::time_as_written;
use sim_core::internal::measure::{ServiceImpact, is_from_users};
use sim_core::internal::{Faults, SortIndirect};
use sim_core::kernel::{Ppm, SimDuration, SimTime};
use sim_core::model::{ObjectId, TrafficId};

use super::condition::ConditionContext;
use super::condition::objectives::{find_impact, period};
use crate::declared::Reason;
use crate::untested::traffic::other_service;
use crate::words::{Words, words};
use crate::{Expectation, ExpectationSubject, Objective, RequestCount, TrafficCondition, When};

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
        .or_else(|| ends_before_faults(name, &period, context))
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
    // Counts are totals since the start, so they also have a value in a window without requests.
    if let When::Always(first, last) | When::Never(first, last) = expectation.when {
        let requests = context.tally(source).between(whole_second(first), last + SECOND);
        return (requests.sent == 0)
            .then(|| Reason::new(words!("untested-empty-window"), words!("untested-fix-traffic")));
    }
    let period = period(expectation);
    let service = &context.view.setup().traffic[source.index()].service;
    let is_final =
        matches!(expectation.when, When::AtEnd | When::Over(..)) || context.now >= context.view.setup().until;
    let hanging = is_final.then(|| hanging_requests(source, conditions, &period, context)).flatten();
    hanging.or_else(|| ends_before_faults(service, &period, context))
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

/// The reason if the period has faults, but the users of a service have stopped before the first fault of the run.
fn ends_before_faults(
    service: &str,
    period: &Range<SimTime>,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let fault = context.objects.faults().all().iter().find(|fault| !fault.kind.is_repair())?;
    let sources = context.view.setup().traffic.iter().enumerate();
    let of_users = sources.filter(|(_, source)| source.service == service && is_from_users(source));
    let end = of_users
        .filter_map(|(index, _)| sending(TrafficId::from_index(index), context))
        .map(|span| span.end)
        .max()?;
    let problem = words!(
        "untested-before-faults",
        service,
        at = time_as_written(end),
        first = time_as_written(fault.time)
    );
    (end <= fault.time && fault.time < period.end.min(context.now))
        .then(|| Reason::new(problem, words!("untested-fix-traffic")))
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
