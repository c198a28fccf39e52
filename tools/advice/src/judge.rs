//! Whether a change helps against a finding. Every change is judged alike, by the harm of whole runs.
use std::ops::Range;

use reports::analysis::remedy::{Aim, Figure, Goal, HarmMeasure};
use sim_core::kernel::{SimDuration, SimTime};

use crate::harm::{RunHarm, adds_up};

/// With another seed or a change, the harm of a finding can begin this much earlier or end this much later.
const MARGIN: SimDuration = SimDuration::from_secs(10);
/// Heartbeats and elections move the end of an outage by about this much between runs.
const TIME_NOISE: SimDuration = SimDuration::from_secs(5);
/// The replacement of a replica on a lost node usually takes less than this.
const FAILOVER_TIME: SimDuration = SimDuration::from_secs(30);
/// A rise of latency below this is no drawback, whatever its factor.
const LATENCY_NOISE: SimDuration = SimDuration::from_millis(50);

/// Of the runs that have a harm which is either there or not, at most one in so many may still have it with a fix.
const FAILING_ONE_IN: u64 = 4;

/// A run without a change, and the run with the same seed and with the change.
#[derive(Clone, Copy)]
pub(crate) struct RunPair<'a> {
    pub(crate) before: &'a RunHarm,
    pub(crate) after: &'a RunHarm,
}

impl RunPair<'_> {
    /// True if a round of maintenance finishes only without the change.
    fn stalls_a_round(self) -> bool {
        let mut lengths = self.before.round_lengths.iter().zip(&self.after.round_lengths);
        lengths.any(|(before, after)| before.is_some() && after.is_none())
    }
}

/// What a change has achieved for a goal, with the seed of the run.
pub(crate) struct Effect {
    /// The index of the worst aim that it helps against.
    pub(crate) helped: usize,
    /// For each aim, the amounts in the period of the goal, without and with the change.
    amounts: Vec<[u64; 2]>,
    /// What gets worse, and is less bad than what gets better.
    pub(crate) drawbacks: Vec<Figure>,
}

impl Effect {
    /// None if the change helps against no aim that it `may_claim`, or if it makes something worse that is at least as bad.
    pub(crate) fn of(goal: &Goal, runs: RunPair<'_>, may_claim: fn(HarmMeasure) -> bool) -> Option<Effect> {
        // Users who wait for each response send fewer requests if those are held back, so that fewer fail.
        let answers_less = runs.after.answered + noise(HarmMeasure::Requests, runs.before.answered / 10)
            < runs.before.answered;
        // A round of maintenance that stops early would spare the remaining hosts.
        if runs.after.harms_more_data_than(runs.before) || runs.stalls_a_round() {
            return None;
        }

        let amounts: Vec<[u64; 2]> = goal.aims.iter().map(|aim| amounts_of(aim, goal, runs)).collect();
        let stays_broken = goal
            .aims
            .iter()
            .zip(&amounts)
            .any(|(aim, [_, after])| aim.measure == HarmMeasure::Unrecovered && *after > 0);
        let helps = |(aim, [before, after]): (&Aim, &[u64; 2])| {
            // While harm goes on, the end of the run cuts its times short, so that later harm would look like less harm.
            let is_comparable =
                if aim.measure == HarmMeasure::Requests { !answers_less } else { !stays_broken };
            may_claim(aim.measure)
                && is_comparable
                && falls_clearly(aim.own.unwrap_or(*before).min(*before), *before, *after)
                && holds_in_whole_run(aim, before - after, runs)
        };
        let helped = goal.aims.iter().zip(&amounts).position(helps)?;

        let drawbacks = drawbacks(runs);
        // Downtime only matters for the requests that it costs, so it is no worse than those.
        let measure = goal.aims[helped].measure;
        let gain = if measure == HarmMeasure::Downtime { HarmMeasure::Requests } else { measure };
        // Replicas that wait for a node are better than an outage, and no worse than any other missing replicas.
        let is_lack_of_replicas = |drawback: &Figure| {
            let waits = drawback.measure == HarmMeasure::Unrecovered
                && runs.after.without_node.contains(&drawback.services[0]);
            drawback.measure == HarmMeasure::MissingReplicas || waits && measure == HarmMeasure::Downtime
        };
        let is_worth_it =
            drawbacks.iter().all(|drawback| drawback.measure > gain || is_lack_of_replicas(drawback));
        is_worth_it.then_some(Effect { helped, amounts, drawbacks })
    }

    /// What remains of each aim, the worst aim first. Less is better.
    pub(crate) fn remaining(&self) -> Vec<u64> {
        self.amounts.iter().map(|[_, after]| *after).collect()
    }

    /// True if it leaves so little more than the `best` effect that a simpler change is preferable.
    pub(crate) fn is_close_to(&self, best: &Effect, goal: &Goal) -> bool {
        let mut amounts = goal.aims.iter().zip(self.amounts.iter().zip(&best.amounts));
        amounts.all(|(aim, ([before, after], [_, least]))| {
            // Which single requests meet a fault differs with every change.
            let slack = if aim.measure == HarmMeasure::Requests {
                (before / 10).max(2)
            } else if *least == 0 {
                0
            } else {
                before / 10
            };
            *after <= least + slack
        })
    }
}

/// True if a change saves at least a quarter in the worst of several runs. A change can move tasks or timers, so
/// that one fault happens to miss them.
pub(crate) fn holds_with_seeds(goal: &Goal, effect: &Effect, seeds: &[RunPair<'_>]) -> bool {
    if seeds.iter().any(|runs| runs.after.harms_more_data_than(runs.before) || runs.stalls_a_round()) {
        return false;
    }

    let aim = &goal.aims[effect.helped];
    let amounts: Vec<[u64; 2]> = seeds.iter().map(|runs| amounts_of(aim, goal, *runs)).collect();
    let is_yes_or_no = !adds_up(aim.measure) && !aim.measure.is_time();
    let [before, after] = [0, 1].map(|side| {
        let of_side = amounts.iter().map(|pair| pair[side]);
        if is_yes_or_no { of_side.sum() } else { of_side.max().unwrap_or(0) }
    });

    if is_yes_or_no {
        return after * FAILING_ONE_IN <= before;
    }

    // The finding has the same share of the harm as with the first seed.
    let [first, _] = effect.amounts[effect.helped];
    let own = u128::from(before) * u128::from(aim.own.unwrap_or(first).min(first)) / u128::from(first.max(1));
    after < before && u128::from(before - after) * 4 >= own
}

/// The figures of a change for the aims of a goal. The first pair of runs has the seed of the run.
pub(crate) fn figures(goal: &Goal, seeds: &[RunPair<'_>]) -> Vec<Figure> {
    let mut figures = Vec::new();
    for aim in &goal.aims {
        let with_failures = (aim.measure == HarmMeasure::Requests).then_some(HarmMeasure::FailedRequests);
        for measure in [aim.measure].into_iter().chain(with_failures) {
            let [before, after] =
                [seeds[0].before, seeds[0].after].map(|run| run.total(measure, &aim.services));
            let worst =
                seeds.iter().map(|runs| runs.after.total(measure, &aim.services)).max().unwrap_or(after);
            let has_other_harm = seeds[0].before.during(measure, &aim.services, &window(goal)) < before;
            figures.push(Figure {
                measure,
                services: aim.services.clone(),
                before,
                after,
                worst,
                has_other_harm,
            });
        }
    }
    figures
        .retain(|figure| figure.before + figure.after > 0 || figure.measure == HarmMeasure::FailedRequests);
    figures
}

fn window(goal: &Goal) -> Range<SimTime> {
    let start = SimTime::ZERO + goal.period.start.since(SimTime::ZERO).saturating_sub(MARGIN);
    start..if goal.is_lasting { SimTime::FAR_FUTURE } else { goal.period.end + MARGIN }
}

fn amounts_of(aim: &Aim, goal: &Goal, runs: RunPair<'_>) -> [u64; 2] {
    [runs.before, runs.after].map(|run| run.during(aim.measure, &aim.services, &window(goal)))
}

/// True if an amount has fallen by at least a third of the part that is a finding's `own`.
fn falls_clearly(own: u64, before: u64, after: u64) -> bool {
    after < before && (before - after) * 3 >= own
}

/// True if at least half of what is saved in the period of a goal has not merely moved to another time.
fn holds_in_whole_run(aim: &Aim, saved: u64, runs: RunPair<'_>) -> bool {
    let [before, after] = [runs.before, runs.after].map(|run| run.total(aim.measure, &aim.services));
    let chance = if before > saved { noise(aim.measure, before - saved).min(saved / 4) } else { 0 };
    after < before && after + saved / 2 <= before + chance
}

/// By how much an amount can differ between two runs by chance.
#[expect(clippy::wildcard_enum_match_arm, reason = "other times vary alike, and other counts not at all")]
pub(crate) fn noise(measure: HarmMeasure, amount: u64) -> u64 {
    match measure {
        // Two standard deviations of the difference of two counts, and a few requests that a restart can meet.
        HarmMeasure::Requests => 2 * (2 * amount).isqrt() + amount / 10 + 2,
        HarmMeasure::Latency => amount + LATENCY_NOISE.as_nanos(),
        // More replicas take longer to replace, and a fault can hit a service that it has missed before.
        HarmMeasure::MissingReplicas => 2 * amount + FAILOVER_TIME.as_nanos(),
        _ if measure.is_time() => amount / 10 + TIME_NOISE.as_nanos(),
        _ => 0,
    }
}

/// All that is clearly worse with a change, for any service.
fn drawbacks(runs: RunPair<'_>) -> Vec<Figure> {
    let mut drawbacks = Vec::new();
    for (measure, service) in runs.after.kinds() {
        let (measure, services) = (*measure, vec![service.clone()]);

        // An expectation may be about the harm, and a late response is slower than a failure.
        let is_price = matches!(measure, HarmMeasure::Expectation(_) | HarmMeasure::FailedRequests)
            || measure == HarmMeasure::Latency && runs.before.total(HarmMeasure::Requests, &services) > 0;
        let [before, after] = [runs.before, runs.after].map(|run| run.total(measure, &services));
        // Tasks that failed before still fail. That they are now replaced often enough to count as a crash loop is no new harm.
        let has_failed_before = runs.before.total(HarmMeasure::TaskFailures, &services) > 0;
        if measure == HarmMeasure::Unrecovered
            && after > before
            && has_failed_before
            && runs.after.failing.contains(service)
        {
            drawbacks.push(Figure {
                measure: HarmMeasure::TaskFailures,
                services,
                before: 1,
                after: 1,
                worst: 1,
                has_other_harm: false,
            });
        } else if !is_price && after > before + noise(measure, before) {
            drawbacks.push(Figure { measure, services, before, after, worst: after, has_other_harm: false });
        }
    }
    drawbacks
}
