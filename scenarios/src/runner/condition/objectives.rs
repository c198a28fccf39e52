//! Checks service level objectives, and says how much of their error budget a run has used.
//!
//! An objective fails if there is nothing to measure: no request, no answer, or no replica that has ever served.
use std::cell::{OnceCell, RefCell};
use std::ops::{Range, RangeInclusive};

use reports::analysis::sites::availability::{SiteImpact, SiteMeter};
use reports::analysis::sites::{Site, SiteList};
use sim_core::Simulation;
use sim_core::kernel::{Ppm, Ratio, SimDuration, SimTime, SortedMap};
use sim_core::metrics::history::ServiceHistory;
use sim_core::metrics::impact::{RequestOutcomes, ServiceImpact, WHOLE_RUN};
use sim_core::model::{ObjectId, TrafficId};
use sim_core::traffic::Counts;

use super::super::observation::allows_everything;
use super::super::text;
use super::{Check, ConditionContext};
use crate::expect::objective::{ANY_DURATION, ANY_SHARE};
use crate::words::{Words, words};
use crate::{Expectation, ExpectationSubject, Objective, RequestCount, When};

/// The parts per million in a whole.
const MILLION: u64 = 1_000_000;

/// The impact of each period that was asked for at one instant. Measuring it costs a pass over the run.
#[derive(Default)]
pub(in crate::runner) struct Impacts {
    by_period: RefCell<SortedMap<(SimTime, SimTime), Vec<ServiceImpact>>>,
    histories: OnceCell<Vec<ServiceHistory>>,
}

/// Lets a run that has not started measure the latencies that an expectation needs.
pub(in crate::runner) fn prepare(expectation: &Expectation, simulation: &mut Simulation) {
    if let ExpectationSubject::Traffic { traffic, .. } = expectation.subject
        && expectation.objectives().any(|objective| matches!(objective, Objective::Latency(..)))
    {
        simulation.measure_window(traffic, period(expectation));
    }
}

/// Checks one objective of an expectation.
pub(super) fn check(
    objective: &Objective,
    expectation: &Expectation,
    context: &ConditionContext<'_>,
) -> Check {
    let window = Window { period: period(expectation), context };
    let measured = match &expectation.subject {
        ExpectationSubject::Service { name, .. } => match site_of(expectation, context) {
            Some(site) => of_site(objective, &site_meter(context).impact(site, &window.period)),
            None => window.of_service(objective, name),
        },
        ExpectationSubject::Traffic { traffic, .. } => window.of_source(objective, *traffic),
        ExpectationSubject::Node { .. }
        | ExpectationSubject::Task { .. }
        | ExpectationSubject::Cluster { .. }
        | ExpectationSubject::Command { .. } => Err(words!("seen-none")),
    };
    match measured {
        Ok(Measured { holds, value, details }) => {
            let seen = Words::Joined(", ", [value].into_iter().chain(details).collect());
            let is_any = match objective {
                Objective::Share(_, allowed)
                | Objective::LateShare(allowed)
                | Objective::Availability(allowed) => *allowed == ANY_SHARE,
                Objective::Latency(_, allowed) | Objective::Downtime(allowed) => *allowed == ANY_DURATION,
            };
            Check::property(holds, objective.key().into(), || text::objective_range(objective), seen)
                .without_evidence(is_any.then(allows_everything))
        }
        Err(reason) => Check::missing(reason, words!("untested-fix-traffic")),
    }
}

/// The period that the objectives of an expectation measure.
pub(crate) fn period(expectation: &Expectation) -> Range<SimTime> {
    if let When::Over(from, to) = expectation.when { from..to } else { WHOLE_RUN }
}

/// The value of an objective, and what it rests on.
struct Measured {
    holds: bool,
    value: Words,
    details: Vec<Words>,
}

/// The period of an expectation in a run. Its measurements fail with the reason why there is nothing to measure.
struct Window<'a> {
    period: Range<SimTime>,
    context: &'a ConditionContext<'a>,
}

impl Window<'_> {
    fn of_service(&self, objective: &Objective, name: &str) -> Result<Measured, Words> {
        let impact = self.find_impact(|impact| (impact.name == name).then(|| impact.clone()));
        let impact = impact.ok_or_else(|| words!("seen-no-service", name))?;
        if let Objective::Availability(allowed) = objective
            && impact.requests().total() > 0
        {
            return availability_of_requests(allowed, &impact.requests());
        }
        if impact.is_job {
            return Err(words!("seen-job-without-uptime", name));
        }
        let has_served = !impact.uptime.is_zero() || !impact.outages.is_empty();
        let availability =
            impact.availability().filter(|_| has_served).ok_or_else(|| words!("seen-never-served", name))?;
        let mut measured = match objective {
            Objective::Downtime(allowed) => downtime(allowed, impact.unavailable_time()),
            Objective::Availability(allowed) => {
                let basis = words!("seen-of-time", down = duration_text(impact.unavailable_time()));
                share(allowed, availability, Outcome::Good, basis)
            }
            Objective::Share(..) | Objective::LateShare(_) | Objective::Latency(..) => {
                return Err(words!("seen-none"));
            }
        };
        if impact.startup >= SimDuration::from_secs(1) {
            measured.details.push(words!("seen-startup", time = duration_text(impact.startup)));
        }
        Ok(measured)
    }

    fn of_source(&self, objective: &Objective, source: TrafficId) -> Result<Measured, Words> {
        let counts = self.counts(source);
        if counts.sent == 0 {
            return Err(words!("seen-no-request"));
        }
        let outcomes = || self.outcomes(source, &counts);
        let (allowed, count, outcome) = match objective {
            Objective::Latency(permille, allowed) => {
                let latency = self
                    .context
                    .view
                    .window_latency(source, &self.period)
                    .and_then(|all| all.permille(*permille));
                let name = words!("seen-latency", key = objective.key());
                return Ok(percentile(
                    allowed,
                    latency.ok_or(words!("seen-no-latency", latency = name))?,
                    &counts,
                ));
            }
            Objective::Availability(allowed) => return availability_of_requests(allowed, &outcomes()),
            Objective::Downtime(_) => return Err(words!("seen-none")),
            Objective::LateShare(allowed) => (allowed, counts.late() + outcomes().overdue, Outcome::Bad),
            Objective::Share(RequestCount::Answered, allowed) => (allowed, counts.answered, Outcome::Good),
            Objective::Share(RequestCount::FailedBy(cause), allowed) => {
                (allowed, counts.failed_by(*cause), Outcome::Bad)
            }
            Objective::Share(_, allowed) => (allowed, counts.failed(), Outcome::Bad),
        };
        let outcomes = outcomes();
        let ratio = Ratio::of(count, outcomes.total()).filter(|_| counts.under_way() < counts.sent);
        let basis = words!("seen-of-requests", count, total = outcomes.total());
        let mut measured = share(allowed, ratio.ok_or(words!("seen-all-in-flight"))?, outcome, basis);
        if outcomes.overdue > 0 {
            measured.details.push(words!("seen-overdue", count = outcomes.overdue));
        }
        Ok(measured)
    }

    fn counts(&self, source: TrafficId) -> Counts {
        let tally = self.context.tally(source);
        if self.period == WHOLE_RUN {
            *tally.total()
        } else {
            tally.between(self.period.start, self.period.end)
        }
    }

    /// The outcomes of a source's requests. Of the calls of programs, only those that have ended are known.
    fn outcomes(&self, source: TrafficId, counts: &Counts) -> RequestOutcomes {
        let of_users =
            self.find_impact(|impact| impact.sources.iter().find(|(id, _)| *id == source).copied());
        of_users.map_or_else(|| RequestOutcomes::of(counts), |(_, outcomes)| outcomes)
    }

    fn find_impact<T>(&self, find: impl FnMut(&ServiceImpact) -> Option<T>) -> Option<T> {
        find_impact(&self.period, self.context, find)
    }
}

/// Searches the impact of a period on all services.
pub(in crate::runner) fn find_impact<T>(
    period: &Range<SimTime>,
    context: &ConditionContext<'_>,
    find: impl FnMut(&ServiceImpact) -> Option<T>,
) -> Option<T> {
    let ConditionContext { recorder, now, view, impacts, .. } = context;
    let mut by_period = impacts.by_period.borrow_mut();
    let measure = || recorder.impact_during(period.clone(), *now, *view);
    by_period.entry((period.start, period.end)).or_insert_with(measure).iter().find_map(find)
}

/// The counts of the replicas of each service so far.
pub(in crate::runner) fn histories<'c>(context: &'c ConditionContext<'_>) -> &'c [ServiceHistory] {
    context.impacts.histories.get_or_init(|| context.recorder.service_histories(context.now))
}

/// The site that an expectation is about.
pub(in crate::runner) fn site_of<'a>(
    expectation: &Expectation,
    context: &ConditionContext<'a>,
) -> Option<&'a Site> {
    let name = expectation.site.as_deref()?;
    SiteList::of(context.view.setup())?.sites.iter().find(|site| site.name == name)
}

/// The source that stands for the users of a site.
pub(in crate::runner) fn source_of(site: &Site, context: &ConditionContext<'_>) -> Option<TrafficId> {
    let mut sources = context.view.setup().traffic.iter();
    sources.position(|source| Some(&source.name) == site.traffic.as_ref()).map(TrafficId::from_index)
}

pub(in crate::runner) fn site_meter<'a>(context: &ConditionContext<'a>) -> SiteMeter<'a> {
    SiteMeter::so_far(context.objects, histories(context), context.now, context.view)
}

fn of_site(objective: &Objective, impact: &SiteImpact<'_>) -> Result<Measured, Words> {
    let availability = impact.availability().ok_or(words!("seen-site-closed"))?;
    match objective {
        Objective::Downtime(allowed) => Ok(downtime(allowed, impact.unavailable_time())),
        Objective::Availability(allowed) => {
            let basis = match impact.is_of_requests {
                true => words!("seen-site-requests", count = impact.lost(), total = impact.whole),
                false => words!("seen-site-time", down = duration_text(impact.unavailable_time())),
            };
            Ok(share(allowed, availability, Outcome::Good, basis))
        }
        Objective::Share(..) | Objective::LateShare(_) | Objective::Latency(..) => Err(words!("seen-none")),
    }
}

/// True if a site has been less available than an objective allows.
pub(crate) fn is_missed_by(objective: &Objective, impact: &SiteImpact<'_>) -> bool {
    !objective.requires_harm() && of_site(objective, impact).is_ok_and(|measured| !measured.holds)
}

/// Whether a share counts what users want, or what uses up their error budget.
#[derive(Clone, Copy)]
enum Outcome {
    Good,
    Bad,
}

fn availability_of_requests(
    allowed: &RangeInclusive<Ppm>,
    outcomes: &RequestOutcomes,
) -> Result<Measured, Words> {
    let availability = outcomes.availability().ok_or(words!("seen-all-in-flight"))?;
    let basis = words!("seen-not-in-time", count = outcomes.harmed(), total = outcomes.total());
    Ok(share(allowed, availability, Outcome::Good, basis))
}

fn share(allowed: &RangeInclusive<Ppm>, seen: Ratio, outcome: Outcome, basis: Words) -> Measured {
    const WHOLE: u64 = MILLION * MILLION;
    let [min, max] = [allowed.start(), allowed.end()].map(|bound| u64::from(bound.0));
    let holds = (Ratio::of(min, MILLION)..=Ratio::of(max, MILLION)).contains(&Some(seen));
    let budget = match outcome {
        Outcome::Good if allowed.end() == ANY_SHARE.end() => {
            used_budget(WHOLE - seen.scaled(WHOLE), WHOLE - min * MILLION)
        }
        Outcome::Bad if min == 0 => used_budget(seen.scaled(WHOLE), max * MILLION),
        Outcome::Good | Outcome::Bad => None,
    };
    Measured {
        holds,
        value: seen.percent_text().into(),
        details: [basis].into_iter().chain(budget).collect(),
    }
}

fn downtime(allowed: &RangeInclusive<SimDuration>, seen: SimDuration) -> Measured {
    let is_budget = allowed.start().is_zero() && allowed.end() < ANY_DURATION.end();
    let budget = used_budget(seen.as_nanos(), allowed.end().as_nanos()).filter(|_| is_budget);
    Measured {
        holds: allowed.contains(&seen),
        value: duration_text(seen),
        details: budget.into_iter().collect(),
    }
}

fn percentile(allowed: &RangeInclusive<SimDuration>, seen: SimDuration, counts: &Counts) -> Measured {
    let unanswered = counts.sent - counts.answered;
    let left_out =
        (unanswered > 0).then(|| words!("seen-unanswered", count = unanswered, total = counts.sent));
    Measured {
        holds: allowed.contains(&seen),
        value: seen.to_string().into(),
        details: left_out.into_iter().collect(),
    }
}

/// The used part of an error budget in whole percent, rounded up. `None` if nothing is used or allowed.
fn used_budget(used: u64, budget: u64) -> Option<Words> {
    if used == 0 || budget == 0 {
        return None;
    }
    let percent = (u128::from(used) * 100).div_ceil(u128::from(budget));
    Some(words!("seen-budget", percent = percent.to_string()))
}

/// `5.432 s`, like the times in other results.
fn duration_text(duration: SimDuration) -> Words {
    (SimTime::ZERO + duration).into()
}
