//! Which sites the faults of a case take down.
use reports::analysis::sites::availability::{SiteCost, SiteImpact, SiteMeter, SiteObstacle};
use reports::phrases::list;
use scenarios::Scenario;
use scenarios::runner::RunOutcome;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use storms::around::{Base, Case, JITTER, STEADY_TIME};

/// A site that is down for longer than without the added faults.
pub(super) struct SiteOutage {
    pub(super) name: String,
    pub(super) loses_data: bool,
    /// The missing services, if the site is only assumed to need each of them. Otherwise empty.
    pub(super) assumed: Vec<String>,
}

impl SiteOutage {
    /// The outages in the run of a case. `reference` is the run without added faults. Both are of [`scenario_with_sites`].
    pub(super) fn all(base: &Base, outcome: &RunOutcome, reference: &RunOutcome) -> Vec<Self> {
        let start = SimTime::from_secs(base.calm);
        let end = reference.recording.ended;
        let steady = SimTime::ZERO + end.since(SimTime::ZERO).saturating_sub(STEADY_TIME);
        let anyway = impacts_since(reference, start);
        let in_the_end = impacts_since(reference, steady.max(start));
        let mut outages = Vec::new();
        for (index, impact) in impacts_since(outcome, start).iter().enumerate() {
            // A site that stays down anyway loses more only because this run is longer.
            if in_the_end[index].lost() > 0 && outcome.recording.ended > end {
                continue;
            }
            let allowed = if anyway[index].lost() == 0 { SimDuration::ZERO } else { JITTER };
            if impact.lost() > anyway[index].lost() + allowed.as_nanos() {
                outages.push(Self::of(impact, &anyway[index]));
            }
        }
        outages
    }

    fn of(impact: &SiteImpact<'_>, anyway: &SiteImpact<'_>) -> Self {
        let is_data = |cost: &SiteCost| cost.reason == SiteObstacle::Data;
        let is_assumed = |service: &String| {
            impact.site.needs.iter().any(|need| need.is_assumed && need.services.contains(service))
        };
        let missing: SortedSet<String> = impact.costs.iter().map(|cost| cost.service.clone()).collect();
        SiteOutage {
            name: impact.site.name.clone(),
            loses_data: impact.costs.iter().any(is_data) && !anyway.costs.iter().any(is_data),
            assumed: if missing.iter().all(is_assumed) { Vec::from_iter(missing) } else { Vec::new() },
        }
    }

    /// `shop.example goes down, if it needs cache as assumed`
    pub(super) fn clause(&self) -> String {
        let harm = if self.loses_data { "loses its data" } else { "goes down" };
        match self.assumed.is_empty() {
            true => format!("{} {harm}", self.name),
            false => format!("{} {harm}, if it needs {} as assumed", self.name, list(self.assumed.clone())),
        }
    }
}

/// The scenario of a case, with sites that are measured by time.
pub(super) fn scenario_with_sites(base: &Base, case: &Case) -> Scenario {
    let mut scenario = base.read(&base.text(case));
    let mut list = base.sites.clone();
    for site in &mut list.sites {
        site.traffic = None;
    }
    scenario.setup.sites = Some(list);
    scenario
}

fn impacts_since(outcome: &RunOutcome, start: SimTime) -> Vec<SiteImpact<'_>> {
    SiteMeter::new(&outcome.recording, outcome.simulation.view())
        .impacts_during(&(start..outcome.recording.ended))
}
