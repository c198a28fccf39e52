//! What one seed says about the mean over all seeds: its own figures, with the harm of rare failures taken from further runs.
use std::borrow::Cow;
use std::ops::Range;

use reports::analysis::leadership::Leadership;
use reports::analysis::sites::SiteList;
use reports::analysis::sites::availability::{SiteMeter, SiteObstacle};
use scenarios::Scenario;
use scenarios::rare_failures::{RareFailures, WeightedPeriod};
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::metrics::impact::ServiceImpact;

use crate::metrics::{
    AVAILABILITY, DATA_NEEDED, DOWNTIME, FAILURE_RATE, Metric, Metrics, PERIODIC, Subject, UNAVAILABLE,
    WITHOUT_LEADER, WITHOUT_QUORUM, seconds,
};
use crate::rows::Row;

/// The key of an estimate is that of its metric after this.
const ESTIMATED: &str = "estimated_";
/// The most time of overlapping failures for which one simulated overlap stands, in seconds and as a share of the run.
pub(crate) const OVERLAP_SECONDS: &str = "overlap_resolution_seconds";
pub(crate) const OVERLAP_SHARE: &str = "overlap_resolution_ratio";
/// A service has stayed down long after rare failures were repaired. Other runs lack this metric.
pub(crate) const OUTLASTS_REPAIR: &str = "outage_outlasts_repair";
const LONG_AFTER: SimDuration = SimDuration::from_secs(3_600);

/// What has to be added to the harm of a run.
#[derive(Default)]
struct Correction {
    /// For each service, the requests that were not answered in time, and the seconds for which it was unavailable.
    services: SortedMap<String, [f64; 2]>,
    /// For each site, the requests or the nanoseconds that it has lost.
    sites: SortedMap<String, f64>,
    seconds_without_quorum: f64,
}

impl Correction {
    fn add(&mut self, recording: &Recording, meter: &SiteMeter<'_>, period: &Range<SimTime>, weight: f64) {
        for impact in meter.impacts_during(period) {
            // Lost data stays lost until the end of the run, so it is no cost of the failures in this period.
            let costs = impact.costs.iter().filter(|cost| cost.reason != SiteObstacle::Data);
            let lost: u64 = costs.map(|cost| cost.lost).sum();
            *self.sites.entry(impact.site.name.clone()).or_default() += weight * lost as f64;
        }
        for impact in recording.impact_during(period.clone()) {
            let [requests, time] = self.services.entry(impact.name.clone()).or_default();
            *requests += weight * impact.requests().harmed() as f64;
            *time += weight * seconds(impact.unavailable_time());
        }
        for loss in Leadership::of(recording).quorum_losses {
            self.seconds_without_quorum +=
                weight * seconds(loss.end.min(period.end).since(loss.start.max(period.start)));
        }
    }

    /// What is added to the availability of some services together, and to the time for which they were unavailable.
    fn of(&self, impacts: &[&ServiceImpact]) -> [f64; 2] {
        let [mut lost, mut requests, mut down, mut wanted] = [0.0; 4];
        for impact in impacts {
            let [more_lost, more_down] = self.services.get(&impact.name).copied().unwrap_or_default();
            (lost, requests) = (lost + more_lost, requests + impact.requests().total() as f64);
            if !impact.is_job {
                (down, wanted) =
                    (down + more_down, wanted + seconds(impact.uptime + impact.unavailable_time()));
            }
        }
        [if requests > 0.0 { -lost / requests } else { -down / wanted.max(1.0) }, down]
    }
}

/// Makes the further runs of a seed, and adds the estimates to the figures of its own run. Nothing without `failures`.
pub(crate) fn add(figures: &mut Metrics, scenario: &Scenario, seed: u64, outcome: &RunOutcome) {
    let Some(rare) = RareFailures::of(scenario, seed) else { return };
    let own = &outcome.recording;
    let meter = SiteMeter::new(own, outcome.simulation.view());
    let sites = SiteList::of(&scenario.setup).filter(|list| !list.sites.is_empty());
    let mut correction = Correction::default();
    for period in &rare.replaced {
        correction.add(own, &meter, period, -1.0);
    }
    for (further, periods) in &rare.runs {
        let RunOutcome { recording, simulation, .. } =
            runner::run(further, RunOptions::default(), &mut NoRunObserver);
        let further_meter = SiteMeter::new(&recording, simulation.view());
        for WeightedPeriod { period, weight } in periods {
            correction.add(&recording, &further_meter, period, weight.0 as f64 / weight.1 as f64);
        }
        for impact in recording.impact().iter().filter(|impact| outlasts(impact, periods, &recording)) {
            if sites.is_some_and(|list| list.left_out.contains(&impact.name)) {
                continue;
            }
            figures.insert(
                Metric { name: OUTLASTS_REPAIR, subject: Some(Subject::Service(&impact.name)) }.key(),
                1.0,
            );
        }
    }
    let mut estimate = |name, subject, more: f64| {
        let key = Metric { name, subject }.key();
        if let Some(value) = figures.get(&key).copied() {
            figures.insert(format!("{ESTIMATED}{key}"), stored(value + more));
        }
    };
    estimate(WITHOUT_QUORUM, None, correction.seconds_without_quorum);
    estimate(WITHOUT_LEADER, None, correction.seconds_without_quorum);
    let impacts = own.impact();
    let each = impacts.iter().map(|impact| (Some(Subject::Service(&impact.name)), vec![impact]));
    for (subject, impacts) in each.chain([(None, impacts.iter().collect())]) {
        let [availability, unavailable] = correction.of(&impacts);
        estimate(AVAILABILITY, subject, availability);
        estimate(UNAVAILABLE, subject, unavailable);
        estimate(DOWNTIME, subject, unavailable);
    }
    if !figures.contains_key(FAILURE_RATE) {
        // Without users, the availability of a run is the lowest of any service.
        let key = format!("{ESTIMATED}{AVAILABILITY}");
        let figure = |name: &str, impact: &ServiceImpact| {
            figures.get(&Metric { name, subject: Some(Subject::Service(&impact.name)) }.key())
        };
        let serving = impacts.iter().filter(|impact| figure(PERIODIC, impact).is_none());
        let of_services = serving.filter_map(|impact| figure(&key, impact));
        let lowest = of_services.copied().reduce(f64::min);
        figures.extend(lowest.map(|lowest| (key, lowest)));
    }
    add_sites(figures, &meter, &correction);
    let length = seconds(own.ended.since(SimTime::ZERO)).max(1.0);
    figures.insert(OVERLAP_SECONDS.to_owned(), seconds(rare.resolution));
    figures.insert(OVERLAP_SHARE.to_owned(), stored(seconds(rare.resolution) / length));
}

/// Adds the estimate of each site. The lowest becomes that of the run.
fn add_sites(figures: &mut Metrics, meter: &SiteMeter<'_>, correction: &Correction) {
    let name = format!("{ESTIMATED}{AVAILABILITY}");
    let mut estimates = Vec::new();
    for impact in meter.impacts().iter().filter(|impact| impact.whole > 0) {
        // No failure changes anything for a site that never works.
        let more = correction.sites.get(&impact.site.name).filter(|_| impact.lost() < impact.whole);
        let lost = impact.lost() as f64 + more.copied().unwrap_or_default();
        let estimate = stored((1.0 - lost / impact.whole as f64).clamp(0.0, 1.0));
        figures
            .insert(Metric { name: &name, subject: Some(Subject::Site(&impact.site.name)) }.key(), estimate);
        estimates.push(estimate);
    }
    if let Some(lowest) = estimates.into_iter().reduce(f64::min) {
        figures.insert(name, lowest);
    }
}

/// True if an outage that began in one of the periods went on long after it.
fn outlasts(impact: &ServiceImpact, periods: &[WeightedPeriod], recording: &Recording) -> bool {
    let is_prolonged = |outage: &Range<SimTime>, period: &Range<SimTime>| {
        period.contains(&outage.start)
            && period.end < outage.end
            && outage.end >= recording.ended.min(period.end + LONG_AFTER)
    };
    !impact.is_job
        && impact.outages.iter().any(|outage| periods.iter().any(|added| is_prolonged(outage, &added.period)))
}

/// A number with so few digits that it is read from a shard as it was written.
fn stored(value: f64) -> f64 {
    let scale = if value.abs() <= 1.0 { 1e15 } else { 1e3 };
    (value * scale).round() / scale + 0.0
}

/// True for the figures that only serve the estimates or the ranking.
pub(crate) fn is_auxiliary(metric: Metric<'_>) -> bool {
    metric.name.starts_with(ESTIMATED)
        || [OVERLAP_SECONDS, OVERLAP_SHARE, OUTLASTS_REPAIR, DATA_NEEDED].contains(&metric.name)
}

/// The rows from which means are taken: each metric that has an estimate is replaced by it.
pub(crate) fn for_means(rows: &[Row]) -> Cow<'_, [Row]> {
    let mut changed = Cow::Borrowed(rows);
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.figures.contains_key(OVERLAP_SHARE)) {
        for (key, value) in &row.figures {
            if let Some(key) = key.strip_prefix(ESTIMATED) {
                changed.to_mut()[index].figures.insert(key.to_owned(), *value);
            }
        }
    }
    changed
}
