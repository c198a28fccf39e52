//! The availability of each site in a run, and what has cost it how much.
//!
//! A request to a site is lost if it fails or is late, or if it is sent while the site lacks a service or its data. A site without
//! requests is measured by time.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::kernel::{Ratio, SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::metrics::history::ServiceHistory;
use sim_core::metrics::impact::{RequestOutcomes, WHOLE_RUN};
use sim_core::metrics::obstacles::{ObstacleTime, Obstacles};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{DataEvent, DataState, FailureCause, ServiceId};
use sim_core::traffic::Tally;
use sim_core::{Recording, View};

use super::{Site, SiteList, must_last};

type Period = Range<SimTime>;

/// What a period of a run has cost the users of a site.
#[derive(Clone, Debug)]
pub struct SiteImpact<'a> {
    /// The site.
    pub site: &'a Site,
    /// True if `whole` and the costs are requests, and false if they are nanoseconds.
    pub is_of_requests: bool,
    /// All requests, or all time.
    pub whole: u64,
    /// The greatest first. Nothing is counted twice.
    pub costs: Vec<SiteCost>,
    length: SimDuration,
}

/// What a site has lost for one reason.
#[derive(Clone, Debug)]
pub struct SiteCost {
    /// The service that was missing or, for requests, the one that they were sent to.
    pub service: String,
    /// What was wrong.
    pub reason: SiteObstacle,
    /// In the unit of [`SiteImpact::whole`].
    pub lost: u64,
    /// The details of [`SiteObstacle::Waits`].
    pub(crate) example: Option<ObstacleTime>,
}

/// Why a site was not available.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SiteObstacle {
    /// No replica served, and the first to come back waited for this.
    Waits(ObstacleKind),
    /// The service did not exist, or wanted no replica.
    Absent,
    /// The service had lost its data. Nobody restores that during a run.
    Data,
    /// Requests failed, although all services had a replica that served.
    Failed(FailureCause),
    /// Requests were answered late.
    Late,
}

impl SiteImpact<'_> {
    /// The sum of its costs.
    #[must_use]
    pub fn lost(&self) -> u64 {
        self.costs.iter().map(|cost| cost.lost).sum::<u64>().min(self.whole)
    }

    /// None if the period is empty.
    #[must_use]
    pub fn availability(&self) -> Option<Ratio> {
        Ratio::of(self.whole - self.lost(), self.whole)
    }

    /// The length of a complete outage that would cost as much as all its costs.
    #[must_use]
    pub fn unavailable_time(&self) -> SimDuration {
        self.as_time(self.lost())
    }

    /// The length of a complete outage that would cost so much under a constant load.
    #[must_use]
    pub fn as_time(&self, lost: u64) -> SimDuration {
        let share = Ratio::of(lost.min(self.whole), self.whole).unwrap_or_default();
        SimDuration::from_nanos(share.scaled(self.length.as_nanos()))
    }

    fn add(&mut self, service: &str, reason: SiteObstacle, lost: u64, example: Option<ObstacleTime>) {
        match self.costs.iter_mut().find(|cost| cost.service == service && cost.reason == reason) {
            Some(cost) => cost.lost += lost,
            None if lost == 0 => {}
            None => self.costs.push(SiteCost { service: service.to_owned(), reason, lost, example }),
        }
    }
}

/// Measures the sites of one run.
pub struct SiteMeter<'a> {
    objects: &'a ObjectIndex,
    /// None during a run, when outages are not yet divided among their obstacles.
    obstacles: Option<&'a Obstacles>,
    ended: SimTime,
    view: View<'a>,
    sites: &'a [Site],
    services: SortedMap<String, ServiceRecord>,
}

#[derive(Default)]
struct ServiceRecord {
    ids: Vec<ServiceId>,
    /// The periods in which a replica served, in order.
    serving: Vec<Period>,
}

impl<'a> SiteMeter<'a> {
    /// The meter for a finished run. It has no sites unless the scenario has.
    #[must_use]
    pub fn new(recording: &'a Recording, view: View<'a>) -> Self {
        let has_sites = SiteList::of(view.setup()).is_some_and(|list| !list.sites.is_empty());
        let histories = if has_sites { recording.service_histories() } else { Vec::new() };
        let meter = SiteMeter::so_far(&recording.census, &histories, recording.ended, view);
        SiteMeter { obstacles: Some(recording.obstacles()), ..meter }
    }

    /// The meter for a run that has reached `now`. It gives the same figures, but does not say what a service has waited for.
    #[must_use]
    pub fn so_far(
        objects: &'a ObjectIndex,
        histories: &[ServiceHistory],
        now: SimTime,
        view: View<'a>,
    ) -> Self {
        let sites = SiteList::of(view.setup()).map_or(&[][..], |list| &list.sites);
        let mut services = SortedMap::new();
        for history in histories {
            let spans = history.spans(SimTime::ZERO..now).filter(|(_, counts)| counts.serving > 0);
            let serving = spans.map(|(span, _)| span).collect();
            services.insert(history.name.clone(), ServiceRecord { ids: history.ids.clone(), serving });
        }
        SiteMeter { objects, obstacles: None, ended: now, view, sites, services }
    }

    /// The impact of the whole run on each site, in the order of the scenario.
    #[must_use]
    pub fn impacts(&self) -> Vec<SiteImpact<'a>> {
        self.impacts_during(&WHOLE_RUN)
    }

    /// Like [`Self::impacts`], for a part of the run.
    #[must_use]
    pub fn impacts_during(&self, period: &Period) -> Vec<SiteImpact<'a>> {
        self.sites.iter().map(|site| self.impact(site, period)).collect()
    }

    /// The impact of a part of the run on one site.
    #[must_use]
    pub fn impact(&self, site: &'a Site, period: &Period) -> SiteImpact<'a> {
        self.measure(site, self.tally(site), period)
    }

    /// Like [`Self::impact`], by time even if the site has requests.
    #[must_use]
    pub fn impact_by_time(&self, site: &'a Site, period: &Period) -> SiteImpact<'a> {
        self.measure(site, None, period)
    }

    fn measure(&self, site: &'a Site, tally: Option<&Tally>, period: &Period) -> SiteImpact<'a> {
        let opening = self.opening(site, tally);
        let window = opening.max(period.start)..self.ended.min(period.end);
        let whole = amount(tally, &window);
        let length = window.end.since(window.start);
        let mut impact =
            SiteImpact { site, is_of_requests: tally.is_some(), whole, costs: Vec::new(), length };

        // Each step takes its share of what the earlier steps have left.
        let mut working = vec![window];
        for part in site.parts() {
            let mut outages = working.clone();
            for record in part.iter().filter_map(|name| self.services.get(name)) {
                outages = without(&outages, &record.serving);
            }
            for outage in &outages {
                self.add_outage(&mut impact, &part[0], outage, amount(tally, outage));
            }
            working = without(&working, &outages);
        }
        if let Some((loss, service)) = self.first_loss_of_data(site) {
            let later = without(&working, std::slice::from_ref(&(SimTime::ZERO..loss)));
            impact.add(
                service,
                SiteObstacle::Data,
                later.iter().map(|period| amount(tally, period)).sum(),
                None,
            );
            working = without(&working, &later);
        }
        for period in &working {
            let Some(counts) = tally.map(|tally| tally.between(period.start, period.end)) else { break };
            for cause in FailureCause::ALL {
                impact.add(site.entry(), SiteObstacle::Failed(cause), counts.failed_by(cause), None);
            }
            impact.add(site.entry(), SiteObstacle::Late, counts.late(), None);
        }
        impact.costs.sort_indirect_by_key(|cost| Reverse(cost.lost));
        impact
    }

    fn tally(&self, site: &Site) -> Option<&'a Tally> {
        let index = self
            .view
            .setup()
            .traffic
            .iter()
            .position(|source| Some(&source.name) == site.traffic.as_ref())?;
        self.view.tallies().nth(index).map(|(_, tally)| tally)
    }

    /// When a site first lost data that it needs, and whose data that was.
    pub(crate) fn first_loss_of_data(&self, site: &'a Site) -> Option<(SimTime, &'a String)> {
        let opening = self.opening(site, self.tally(site));
        site.data.iter().filter_map(|service| Some((self.loss_of_data(service, opening)?, service))).min()
    }

    /// When a site gets its first request or, without requests, when the last of its parts has started.
    fn opening(&self, site: &Site, tally: Option<&Tally>) -> SimTime {
        if let Some(tally) = tally {
            return tally.seconds().next().map_or(self.ended, |(time, _)| time);
        }
        let first_served = |name: &String| Some(self.services.get(name)?.serving.first()?.start);
        site.parts()
            .filter_map(|part| part.iter().filter_map(first_served).min())
            .max()
            .unwrap_or(SimTime::ZERO)
    }

    /// Divides what an outage has cost among the obstacles that the engine has recorded for it.
    fn add_outage(&self, impact: &mut SiteImpact<'_>, service: &str, outage: &Period, lost: u64) {
        let ids = self.services.get(service).map_or(&[][..], |record| &record.ids);
        let length = outage.end.since(outage.start);
        let (mut explained, mut assigned) = (SimDuration::ZERO, 0);
        let breakdown = self.obstacles.map(|record| record.breakdown(ids, std::slice::from_ref(outage)));
        for part in breakdown.unwrap_or_default().parts {
            explained = (explained + part.time).min(length);
            let so_far = Ratio::of(explained.as_nanos(), length.as_nanos()).unwrap_or_default().scaled(lost);
            impact.add(service, SiteObstacle::Waits(part.kind), so_far - assigned, Some(part));
            assigned = so_far;
        }
        impact.add(service, SiteObstacle::Absent, lost - assigned, None);
    }

    /// When a service first lost data after a time. None if its replicas still have their data at the end.
    fn loss_of_data(&self, service: &str, since: SimTime) -> Option<SimTime> {
        let volumes = self.view.volumes();
        volumes.state_of(service).filter(|state| *state != DataState::Kept)?;
        let ids = &self.services.get(service)?.ids;
        for note in volumes.notes().iter().filter(|note| note.time >= since) {
            let owner = self.objects.task(note.fact.task).and_then(|task| task.service);
            let event = &note.fact.event;
            let is_loss = event.left().is_some() || matches!(event, DataEvent::DiskLost | DataEvent::Removed);
            if is_loss
                && owner.is_some_and(|owner| ids.contains(&owner))
                && must_last(self.view, service, &note.fact.copy, note.certainty)
            {
                return Some(note.time);
            }
        }
        None
    }
}

/// The requests of a period that have ended or, without requests, its nanoseconds.
fn amount(tally: Option<&Tally>, period: &Period) -> u64 {
    match tally {
        Some(tally) => RequestOutcomes::of(&tally.between(period.start, period.end)).total(),
        None => period.end.since(period.start).as_nanos(),
    }
}

/// The parts of `periods` that are in none of `others`. Each list is in order, and has no overlaps.
fn without(periods: &[Period], others: &[Period]) -> Vec<Period> {
    let mut rest = Vec::new();
    for period in periods {
        let mut start = period.start;
        let later = &others[others.partition_point(|other| other.end <= period.start)..];
        for other in later.iter().take_while(|other| other.start < period.end) {
            rest.push(start..other.start);
            start = other.end;
        }
        rest.push(start..period.end);
    }
    rest.retain(|period| !period.is_empty());
    rest
}
