//! Requests that fail because their service lacks a need. Their chain of causes only leads to its creation.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::internal::{Event, Events};
use sim_core::model::{Fact, FactId, Failure, NeedFact, ServiceId};

use crate::updates::origin_of;

/// The failures of requests to a service that does not get to its work.
const NOT_SERVING: [Failure; 5] =
    [Failure::PortClosed, Failure::NoBackend, Failure::NoAddress, Failure::NoName, Failure::NotListening];

/// When each service lacked a need.
#[derive(Default)]
pub(crate) struct UnmetNeeds {
    /// The facts about the needs of each service in order, each with true if something was missing.
    findings: BTreeMap<ServiceId, Vec<(FactId, bool)>>,
    /// The command that created each of these services.
    creations: BTreeMap<ServiceId, FactId>,
}

impl UnmetNeeds {
    pub(crate) fn of(recording: &Recording) -> Self {
        let mut unmet = UnmetNeeds::default();
        for record in recording.further_events() {
            if let Event::Need(event) = record.fact
                && let Some(service) = recording.census.task(event.task()).and_then(|task| task.service)
            {
                unmet
                    .findings
                    .entry(service)
                    .or_default()
                    .push((record.id, matches!(event, NeedFact::Missing(_))));
            }
        }
        for record in &recording.facts {
            if let Fact::ServiceCreated { service } = record.fact
                && unmet.findings.contains_key(&service)
            {
                unmet.creations.extend(origin_of(recording, record.id).map(|origin| (service, origin)));
            }
        }
        unmet
    }

    /// True if a service lacked a need at a fact about failed requests, and `origin` has merely created the service.
    pub(crate) fn explains(
        &self,
        service: ServiceId,
        (fact, failure): (FactId, Failure),
        origin: FactId,
    ) -> bool {
        let findings = self.findings.get(&service).map_or(&[][..], Vec::as_slice);
        let earlier = &findings[..findings.partition_point(|(id, _)| *id < fact)];
        NOT_SERVING.contains(&failure)
            && self.creations.get(&service) == Some(&origin)
            && earlier.last().is_some_and(|(_, is_missing)| *is_missing)
    }
}
