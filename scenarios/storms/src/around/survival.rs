//! What is expected if a file expects nothing: every service keeps a replica and its data, and recovers.
use std::ops::Range;

use reports::analysis::roles::Roles;
use scenarios::profile::{Clue, Role, data_of};
use scenarios::runner::RunOutcome;
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::{ContainerEvent, DataCertainty, Fact, ServiceId, ServiceMode, TaskState};
use sim_core::record::Recording;
use trials::{Impact, impacts};

/// By how much another fault can lengthen an outage of the scenario itself, only because it shifts heartbeats.
pub const JITTER: SimDuration = SimDuration::from_secs(3);
/// A service that has an outage in so much time at the end of the scenario's own run keeps having them.
pub const STEADY_TIME: SimDuration = SimDuration::from_secs(60);

/// What a service needs, the worst to lose first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Each task finds what its predecessor has written.
    Data,
    /// At the end, at least so many replicas run.
    Recovery(u64),
    /// It has no more downtime than without the added faults.
    Replica,
}

/// One need of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survival {
    /// The need.
    pub need: Need,
    /// The name of the service.
    pub service: String,
    /// The second by which the service has started.
    since: u64,
    /// The downtime that the scenario itself causes from then on.
    pub own_downtime: SimDuration,
    own_outages: Vec<Range<SimTime>>,
    /// False for a global service, whose number of replicas follows the nodes.
    pub is_replicated: bool,
}

impl Survival {
    /// The needs of the services that should have replicas at the end of a run. Jobs have none, nor have other programs
    /// that end with success, and caches may lose their data.
    pub(super) fn all(
        run: &RunOutcome,
        started: &SortedMap<ServiceId, u64>,
        are_repaired: bool,
    ) -> Vec<Survival> {
        let view = run.simulation.view();
        let mut all = Vec::new();
        let roles = Roles::of(&run.recording, view);
        let completing = completing_services(&run.recording);
        for (id, service) in run.recording.census.services() {
            if service.removed
                || roles.get(&service.name) != Role::Serves
                || service.desired() == 0
                || completing.contains(&id)
            {
                continue;
            }
            let stored = view.store().and_then(|store| store.service(id));
            let is_expendable = stored.is_some_and(|stored| {
                let data = data_of(&stored.spec, view.setup());
                data.clue != Clue::Default && !data.value.matters()
            });
            let has_data = view
                .volumes()
                .replicas_of(&service.name)
                .any(|data| data.certainty != DataCertainty::Possible);
            // A global service wants nothing on a node that stays away.
            let replicas =
                if service.mode == ServiceMode::Global && !are_repaired { 1 } else { service.desired() };
            let needs = [
                (has_data && !is_expendable).then_some(Need::Data),
                Some(Need::Recovery(replicas)),
                Some(Need::Replica),
            ];
            all.extend(needs.into_iter().flatten().map(|need| Survival {
                need,
                service: service.name.clone(),
                since: started[&id],
                own_downtime: SimDuration::ZERO,
                own_outages: Vec::new(),
                is_replicated: service.mode != ServiceMode::Global,
            }));
        }
        all.sort_indirect_by_key(|survival| (survival.need != Need::Data, survival.need == Need::Replica));
        all
    }

    /// Its expectation for a run up to a second.
    pub(super) fn expectation(&self, to: u64) -> Value {
        let service = &self.service;
        let from = format!("{}s", self.since);
        let to = format!("{to}s");
        match self.need {
            Need::Data => json!({ "at": to, "service": service, "data": "kept" }),
            Need::Recovery(min) => {
                json!({ "at": to, "service": service, "running": { "min": min }, "alive": { "min": min } })
            }
            Need::Replica => {
                let allowed =
                    if self.own_downtime.is_zero() { SimDuration::ZERO } else { self.own_downtime + JITTER };
                json!({ "over": [from, to], "service": service, "downtime": format!("{}ms", allowed.as_millis()) })
            }
        }
    }

    /// What a run has cost its service, from when that had started.
    #[must_use]
    pub fn impact(&self, recording: &Recording) -> Impact {
        let period = SimTime::from_secs(self.since)..recording.ended;
        impacts(recording, &period).remove(&self.service).unwrap_or_default()
    }

    /// A moment in the first outage of a run that the scenario does not have by itself, while its cause still shows.
    #[must_use]
    pub fn first_added_outage(&self, recording: &Recording) -> Option<SimTime> {
        let outages = self.impact(recording).outages;
        let is_added = |outage: &&Range<SimTime>| {
            self.own_outages.iter().all(|baseline| !baseline.contains(&outage.start))
        };
        Some(outages.iter().find(is_added).or(outages.first())?.start + SimDuration::from_nanos(1))
    }

    /// Allows for the downtime in the scenario's own run, unless that never ends.
    pub(super) fn allow_downtime_of(&mut self, own_run: &Recording) {
        let impact = self.impact(own_run);
        if impact.outages.last().is_some_and(|last| last.end + STEADY_TIME < own_run.ended) {
            self.own_downtime = impact.downtime;
            self.own_outages = impact.outages;
        }
    }
}

/// The services with a program that has ended by itself, with success. One that Swarm has stopped as unhealthy exits with code 0 too.
fn completing_services(recording: &Recording) -> SortedSet<ServiceId> {
    let mut stopped = SortedSet::new();
    for record in &recording.facts {
        if let Fact::Container {
            task, event: ContainerEvent::Unhealthy | ContainerEvent::StopSignal, ..
        } = record.fact
        {
            stopped.insert(task);
        }
    }
    let mut with_stopped_task = SortedSet::new();
    let mut services = SortedSet::new();
    for (id, task) in recording.census.tasks().filter(|(_, task)| task.state == TaskState::Complete) {
        let set = if stopped.contains(&id) { &mut with_stopped_task } else { &mut services };
        set.extend(task.service);
    }
    // The facts of a long loop are left out, so not each of its tasks is known to be stopped.
    services.difference(&with_stopped_task).copied().collect()
}
