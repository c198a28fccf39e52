//! What is expected if a file expects nothing: every service keeps a replica and its data, and recovers.
use std::collections::{BTreeMap, BTreeSet};

use scenarios_core::known_images;
use scenarios_core::runner::RunOutcome;
use serde_json::{Value, json};
use sim_core::model::{DataCertainty, ServiceId, ServiceMode, TaskState};

/// What a service needs, the worst to lose first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Each task finds what its predecessor has written.
    Data,
    /// At the end, at least so many replicas run.
    Recovery(u64),
    /// A container of it runs all the time.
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
}

impl Survival {
    /// The needs of the services that should have replicas at the end of a run. Jobs have none, nor have other programs
    /// that end with success, and caches may lose their data.
    pub(super) fn all(
        run: &RunOutcome,
        started: &BTreeMap<ServiceId, u64>,
        are_repaired: bool,
    ) -> Vec<Survival> {
        let view = run.simulation.view();
        let mut all = Vec::new();
        let completed = run.recording.census.tasks().filter(|(_, task)| task.state == TaskState::Complete);
        let completing: BTreeSet<_> = completed.filter_map(|(_, task)| task.service).collect();
        for (id, service) in run.recording.census.services() {
            if service.removed || service.mode.is_job() || service.desired() == 0 || completing.contains(&id)
            {
                continue;
            }
            let container =
                view.store().and_then(|store| store.service(id)).map(|stored| &stored.spec.task.container);
            let is_cache = container.is_some_and(|container| {
                known_images::of_reference(&container.image).is_some_and(|image| image.is_cache_in(container))
            });
            let has_data = view
                .volumes()
                .replicas_of(&service.name)
                .any(|data| data.certainty != DataCertainty::Possible);
            // A global service wants nothing on a node that stays away.
            let replicas =
                if service.mode == ServiceMode::Global && !are_repaired { 1 } else { service.desired() };
            let needs = [
                (has_data && !is_cache).then_some(Need::Data),
                Some(Need::Recovery(replicas)),
                Some(Need::Replica),
            ];
            all.extend(needs.into_iter().flatten().map(|need| Survival {
                need,
                service: service.name.clone(),
                since: started[&id],
            }));
        }
        all.sort_by_key(|survival| (survival.need != Need::Data, survival.need == Need::Replica));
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
            Need::Replica => json!({ "always": [from, to], "service": service, "alive": { "min": 1 } }),
        }
    }
}
