//! Whether the requests behind an expectation that has passed can speak for its service and its period.
mod unobserved;

use std::ops::Range;

use reports::analysis::sites::Site;
use reports::wording::time::time_as_written;
use sim_core::kernel::{Ppm, Ratio, SimDuration, SimTime, SortIndirect};
use sim_core::metrics::impact::{ServiceImpact, is_from_users};
use sim_core::model::{ObjectId, TrafficId};

use self::unobserved::{Judged, unobserved_event};
use super::condition::objectives::{find_impact, histories, period, site_meter, site_of, source_of};
use super::condition::{ConditionContext, service};
use crate::declared::Reason;
use crate::untested::traffic::{other_service, own_answers};
use crate::words::{Words, words};
use crate::{Bounds, Expectation, ExpectationSubject, Objective, RequestCount, TrafficCondition, When};

const SECOND: SimDuration = SimDuration::from_secs(1);
const MILLION: u64 = 1_000_000;

/// Why an expectation that passes now has no evidence, although it has seen requests.
pub(super) fn missing(expectation: &Expectation, context: &ConditionContext<'_>) -> Option<Reason> {
    if let ExpectationSubject::Traffic { traffic, conditions, .. } = &expectation.subject {
        return of_source(*traffic, conditions, expectation, context);
    }
    if let Some(site) = site_of(expectation, context) {
        return of_site(site, expectation, context)
            .or_else(|| unsimulated_calls(site, &period(expectation), context));
    }
    let ExpectationSubject::Service { name, .. } = &expectation.subject else { return None };
    if let Some(reason) = uncounted_absence(name, expectation, context) {
        return Some(reason);
    }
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
        .or_else(|| unobserved_event(Judged::Users, name, &period, context))
}

/// The reason if an objective that is measured by time holds only because a service without wanted replicas is not down.
fn uncounted_absence(
    name: &str,
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    expectation.objectives().next()?;
    let period = period(expectation);
    let impact = find_impact(&period, context, |impact| (impact.name == name).then(|| impact.clone()))?;
    let history = histories(context).iter().find(|history| history.name == name)?;
    let (first, _) = history.changes.iter().find(|(_, counts)| counts.serving > 0)?;
    // Removing a service is how a scenario cleans up.
    let is_removed = service(name, context.objects).is_none();
    let window = period.start.max(*first)..period.end.min(context.now);
    let mut absent = SimDuration::ZERO;
    for (span, _) in
        history.spans(window.clone()).filter(|(_, counts)| counts.desired == 0 && counts.serving == 0)
    {
        if !is_removed || span.end < window.end {
            absent = absent + span.end.since(span.start);
        }
    }
    let is_by_time = |objective: &&Objective| {
        matches!(objective, Objective::Downtime(_)) || impact.requests().total() == 0
    };
    let length = window.end.since(window.start).as_nanos();
    let mut objectives =
        expectation.objectives().filter(is_by_time).filter(|objective| !objective.requires_harm());
    let would_miss =
        objectives.any(|objective| impact.unavailable_time() + absent > allowed_downtime(objective, length));
    let problem = words!("untested-absent", service = name, time = SimTime::ZERO + absent);
    (would_miss && !absent.is_zero()).then(|| Reason::new(problem, words!("untested-absent.fix")))
}

/// The reason if the network had a fault, and a site needs services whose calls were not simulated.
fn unsimulated_calls(site: &Site, period: &Range<SimTime>, context: &ConditionContext<'_>) -> Option<Reason> {
    let is_called = |name: &String| {
        context.view.setup().traffic.iter().any(|source| !is_from_users(source) && source.service == *name)
    };
    let need = site.needs.iter().find(|need| !need.services.iter().any(is_called))?.services.first()?;
    let mut faults = context.objects.faults().all().iter();
    let fault = faults.find(|fault| {
        period.contains(&fault.time) && !fault.kind.is_repair() && !fault.kind.links().is_empty()
    })?;
    let problem = words!("untested-no-calls", need = &**need, then = time_as_written(fault.time));
    Some(Reason::new(problem, words!("untested-no-calls.fix")))
}

/// A site with requests is measured by them alone, so they must reach it, end, and cover its outages.
fn of_site<'a>(site: &'a Site, expectation: &Expectation, context: &ConditionContext<'a>) -> Option<Reason> {
    let source = source_of(site, context)?;
    if expectation.objectives().any(Objective::requires_harm) {
        return None;
    }
    let target = &context.view.setup().traffic[source.index()].service;
    if !site.parts().flatten().any(|name| name == target) {
        return Some(Reason::new(
            words!("untested-other-site", service = &**target),
            words!("untested-other-site.fix"),
        ));
    }
    let (period, sending, meter) = (period(expectation), sending(source, context)?, site_meter(context));
    let impact = meter.impact(site, &period);
    let mut unobserved = SimDuration::ZERO;
    for part in [period.start..period.end.min(sending.start), period.start.max(sending.end)..period.end] {
        if !part.is_empty() {
            unobserved = unobserved + meter.impact_by_time(site, &part).unavailable_time();
        }
    }
    let by_time = meter.impact_by_time(site, &period);
    let misses_with = |more: SimDuration| {
        let down = impact.unavailable_time() + more;
        !more.is_zero()
            && expectation.objectives().any(|objective| down > allowed_downtime(objective, by_time.whole))
    };
    if misses_with(unobserved) {
        let problem = words!("untested-site-downtime", site = &*site.name, time = SimTime::ZERO + unobserved);
        return Some(Reason::new(problem, words!("untested-fix-traffic")));
    }
    let requests =
        find_impact(&period, context, |impact| impact.sources.iter().find(|(id, _)| *id == source).copied());
    let overdue = requests.map_or(0, |(_, requests)| requests.overdue);
    if misses_with(impact.as_time(overdue)) {
        return Some(Reason::new(
            words!("untested-hanging", count = overdue),
            words!("untested-fix-in-flight"),
        ));
    }
    answered_by_other(source, context)
        .or_else(|| unobserved_event(Judged::Users, site.entry(), &period, context))
}

/// The downtime that an objective allows in a period of so many nanoseconds.
fn allowed_downtime(objective: &Objective, length: u64) -> SimDuration {
    match objective {
        Objective::Downtime(allowed) => *allowed.end(),
        Objective::Availability(allowed) => {
            let budget = Ratio::of(MILLION - u64::from(allowed.start().0), MILLION).unwrap_or_default();
            SimDuration::from_nanos(budget.scaled(length))
        }
        Objective::Share(..) | Objective::LateShare(_) | Objective::Latency(..) => {
            SimDuration::from_nanos(length)
        }
    }
}

fn of_source(
    source: TrafficId,
    conditions: &[TrafficCondition],
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let counts_sent =
        |condition: &TrafficCondition| matches!(condition, TrafficCondition::Count(RequestCount::Sent, _));
    if conditions.iter().all(counts_sent) {
        return None;
    }
    if context.tally(source).total().answered == 0 && only_limits_some_harm(conditions, expectation) {
        return Some(Reason::new(words!("untested-never-answered"), words!("untested-never-answered.fix")));
    }
    if !requires_harm(conditions, expectation)
        && let Some(reason) = answered_by_proxy(source, context)
    {
        return Some(reason);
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
    let counts_answers = |condition: &TrafficCondition| {
        matches!(condition, TrafficCondition::Count(RequestCount::Answered | RequestCount::Tasks, _))
    };
    let judged = if conditions.iter().any(counts_answers) { Judged::Probe } else { Judged::Users };
    let is_final =
        matches!(expectation.when, When::AtEnd | When::Over(..)) || context.now >= context.view.setup().until;
    let hanging = is_final.then(|| hanging_requests(source, conditions, &period, context)).flatten();
    hanging.or_else(|| unobserved_event(judged, service, &period, context))
}

fn answered_by_other(source: TrafficId, context: &ConditionContext<'_>) -> Option<Reason> {
    let (traffic, tally) = (&context.view.setup().traffic[source.index()], context.tally(source));
    other_service(traffic, tally, context.objects, context.view)
        .or_else(|| answered_by_proxy(source, context))
}

fn answered_by_proxy(source: TrafficId, context: &ConditionContext<'_>) -> Option<Reason> {
    own_answers(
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
        |condition: &TrafficCondition| matches!(condition, TrafficCondition::Late(Bounds { min: 1.., .. }));
    conditions.iter().any(counts_failures)
        || conditions.iter().any(counts_late)
        || expectation.objectives().any(Objective::requires_harm)
}

/// True if an expectation only limits late requests or single causes of failures, which a source that reaches nothing also meets.
fn only_limits_some_harm(conditions: &[TrafficCondition], expectation: &Expectation) -> bool {
    let is_limit = |condition: &TrafficCondition| {
        matches!(
            condition,
            TrafficCondition::Count(RequestCount::FailedBy(_) | RequestCount::Retries, Bounds { min: 0, .. })
                | TrafficCondition::Late(_)
                | TrafficCondition::Objective(_)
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
