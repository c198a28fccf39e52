//! Caches responses until the cluster changes. Some clients poll without a pause.
use sim_core::EngineQuery;
use sim_core::kernel::SimDuration;
use sim_core::model::HostId;

use super::Engine;
use crate::http::Response;

/// The number of responses that are kept.
const CAPACITY: usize = 256;

#[derive(Default)]
pub(crate) struct ReadCache {
    version: Version,
    responses: Vec<(HostId, EngineQuery, Response)>,
}

/// What the responses depend on. It also differs between the branches of a session.
#[derive(Default, PartialEq)]
struct Version {
    trace_hash: u64,
    committed_entries: u64,
    epoch: SimDuration,
}

impl ReadCache {
    pub(super) fn answer(&mut self, engine: Engine<'_>, query: EngineQuery) -> Result<Response, Response> {
        let simulation = engine.cluster.simulation();
        let version = Version {
            trace_hash: simulation.trace_hash(),
            committed_entries: simulation.committed_entries(),
            epoch: engine.clock.epoch,
        };
        if version != self.version || self.responses.len() == CAPACITY {
            *self = ReadCache { version, responses: Vec::new() };
        }
        let cached = self.responses.iter().find(|(host, known, _)| *host == engine.host && *known == query);
        if let Some((_, _, response)) = cached {
            return Ok(response.clone());
        }
        let response = engine.answer(&query)?;
        self.responses.push((engine.host, query, response.clone()));
        Ok(response)
    }
}
