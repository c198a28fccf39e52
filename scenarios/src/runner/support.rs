//! Whether the requests that fast-forward has really simulated can support an objective that holds.
//!
//! The other requests are copies of these. The engine records how many losses the copies may hide, and an objective is supported if it
//! would still hold with them.
use std::ops::Range;

use reports::analysis::sites::Site;
use sim_core::kernel::{Ppm, Ratio, SimDuration, SimTime};
use sim_core::model::TrafficId;
use sim_core::traffic::Counts;
use sim_core::traffic::tally::{ByLoss, SamplingError};

use super::condition::ConditionContext;
use super::condition::objectives::{find_impact, period, site_meter, site_of, source_of};
use crate::declared::Reason;
use crate::expect::budget::{FAILED, LATE, LOST, complement, error_budget};
use crate::words::{Words, words};
use crate::{Expectation, ExpectationSubject, Objective, RequestCount, TrafficCondition, When};

const MILLION: u64 = 1_000_000;

/// What an objective demands of requests.
#[derive(Clone, Copy, Debug)]
enum Target {
    /// At most `room` more requests may be lost in these ways than were counted.
    Losses { kinds: ByLoss<bool>, room: u64 },
    /// So many thousandths of the requests must be answered within a time.
    Latency { permille: u64, max: SimDuration },
}

impl Target {
    /// An availability of at least `minimum`, if `lost` of `total` requests were counted as lost.
    fn availability(minimum: Ppm, lost: u64, total: u64) -> Self {
        Target::Losses { kinds: LOST, room: part(total, complement(minimum)).saturating_sub(lost) }
    }
}

/// The reason if too few requests of these sources were simulated in a period to tell that they meet a target. None in an exact run.
fn unsupported(
    sources: &[TrafficId],
    period: &Range<SimTime>,
    target: Target,
    context: &ConditionContext<'_>,
) -> Option<Reason> {
    let errors: Vec<SamplingError> =
        sources.iter().map(|source| context.tally(*source).sampling_error(period)).collect();
    let copies: u64 = errors.iter().map(|error| error.copies).sum();
    if copies == 0 {
        return None;
    }
    let total: u64 = sources.iter().map(|source| counts(*source, period, context).sent).sum();
    let simulated = total.saturating_sub(copies);
    let problem = match target {
        Target::Losses { kinds, room } => {
            let mut unseen = 0;
            for ByLoss { failed, late } in errors.iter().map(|error| error.unseen_losses) {
                unseen += u64::from(kinds.failed) * failed + u64::from(kinds.late) * late;
            }
            (unseen > room).then(|| words!("untested-sampled.losses", simulated, total, unseen, room))
        }
        Target::Latency { permille, max } => {
            let slow = errors.iter().filter(|error| error.latency_bound > max);
            let unseen: u64 = slow.map(|error| error.unseen_latencies).sum();
            (unseen > total * (1_000 - permille) / 1_000)
                .then(|| words!("untested-sampled", simulated, total))
        }
    };
    Some(Reason::new(problem?, words!("untested-sampled.fix")))
}

/// The reason if the simulated requests cannot support an expectation about a service, a site or a source that passes now.
pub(super) fn missing(expectation: &Expectation, context: &ConditionContext<'_>) -> Option<Reason> {
    if context.view.skipped_time(context.now).is_none() || matches!(expectation.when, When::Never(..)) {
        return None;
    }
    let period = period(expectation);
    if let ExpectationSubject::Traffic { traffic, conditions, .. } = &expectation.subject {
        let counts = counts(*traffic, &period, context);
        let mut targets = conditions.iter().filter_map(|condition| of_condition(condition, &counts));
        return targets.find_map(|target| unsupported(&[*traffic], &period, target, context));
    }
    if let Some(site) = site_of(expectation, context) {
        return of_site(site, expectation, context);
    }
    let ExpectationSubject::Service { name, .. } = &expectation.subject else { return None };
    let minimum = expectation.objectives().find_map(|objective| {
        if let Objective::Availability(allowed) = objective { Some(*allowed.start()) } else { None }
    })?;
    let impact = find_impact(&period, context, |impact| (impact.name == *name).then(|| impact.clone()))?;
    let sources: Vec<TrafficId> = impact.sources.iter().map(|(source, _)| *source).collect();
    let target = Target::availability(minimum, impact.requests().harmed(), impact.requests().total());
    unsupported(&sources, &period, target, context)
}

fn of_site<'a>(site: &'a Site, expectation: &Expectation, context: &ConditionContext<'a>) -> Option<Reason> {
    let (source, period) = (source_of(site, context)?, period(expectation));
    let impact = site_meter(context).impact(site, &period);
    for objective in expectation.objectives() {
        let target = match objective {
            Objective::Availability(allowed) => {
                Target::availability(*allowed.start(), impact.lost(), impact.whole)
            }
            Objective::Downtime(allowed) => {
                let length = impact.as_time(impact.whole).as_nanos();
                let budget = Ratio::of(allowed.end().as_nanos().min(length), length)?.scaled(impact.whole);
                Target::Losses { kinds: LOST, room: budget.saturating_sub(impact.lost()) }
            }
            Objective::Share(..) | Objective::LateShare(_) | Objective::Latency(..) => continue,
        };
        if let Some(reason) = unsupported(&[source], &period, target, context) {
            return Some(reason);
        }
    }
    None
}

fn of_condition(condition: &TrafficCondition, counts: &Counts) -> Option<Target> {
    let failed = |room| Some(Target::Losses { kinds: FAILED, room });
    match condition {
        TrafficCondition::Count(count, bounds) => match count {
            RequestCount::Failed => failed(bounds.max.saturating_sub(counts.failed())),
            RequestCount::FailedBy(cause) => failed(bounds.max.saturating_sub(counts.failed_by(*cause))),
            RequestCount::Answered if bounds.min > 0 => failed(counts.answered.saturating_sub(bounds.min)),
            RequestCount::Answered | RequestCount::Sent | RequestCount::Retries | RequestCount::Tasks => None,
        },
        TrafficCondition::Late(bounds) => {
            Some(Target::Losses { kinds: LATE, room: bounds.max.saturating_sub(counts.late()) })
        }
        TrafficCondition::Latency { percent, max, .. } => {
            Some(Target::Latency { permille: 10 * u64::from(*percent), max: *max })
        }
        TrafficCondition::Objective(Objective::Latency(permille, allowed)) => {
            Some(Target::Latency { permille: u64::from(*permille), max: *allowed.end() })
        }
        TrafficCondition::Objective(objective) => {
            let (kinds, budget) = error_budget(objective)?;
            let lost = if let Objective::Share(RequestCount::FailedBy(cause), _) = objective {
                counts.failed_by(*cause)
            } else {
                u64::from(kinds.failed) * counts.failed() + u64::from(kinds.late) * counts.late()
            };
            let ended = counts.sent - counts.under_way();
            Some(Target::Losses { kinds, room: part(ended, budget).saturating_sub(lost) })
        }
    }
}

fn counts(source: TrafficId, period: &Range<SimTime>, context: &ConditionContext<'_>) -> Counts {
    context.tally(source).between(period.start, period.end)
}

fn part(total: u64, share: Ppm) -> u64 {
    (u128::from(total) * u128::from(share.0) / u128::from(MILLION)) as u64
}
