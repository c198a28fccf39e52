//! Caches responses until the cluster changes. Some clients poll without a pause.
use sim_core::EngineQuery;
use sim_core::kernel::SimDuration;
use sim_core::model::HostId;

use super::Engine;
use crate::http::Response;

/// The number of responses that are kept.
const CAPACITY: usize = 256;
/// The size of the responses and queries that are kept. A single response may be larger.
const BYTES_MAX: usize = 16 << 20;

#[derive(Default)]
pub(crate) struct ReadCache {
    version: Version,
    responses: Vec<(HostId, EngineQuery, Response)>,
    bytes: usize,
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
        if version != self.version {
            *self = ReadCache { version, ..ReadCache::default() };
        }
        let cached = self.responses.iter().find(|(host, known, _)| *host == engine.host && *known == query);
        if let Some((_, _, response)) = cached {
            return Ok(response.clone());
        }
        let response = engine.answer(&query)?;
        self.keep(engine.host, query, response.clone());
        Ok(response)
    }

    fn keep(&mut self, host: HostId, query: EngineQuery, response: Response) {
        let size = response.body.len() + format!("{query:?}").len();
        if self.responses.len() == CAPACITY || self.bytes + size > BYTES_MAX {
            self.responses = Vec::new();
            self.bytes = 0;
        }
        self.bytes += size;
        self.responses.push((host, query, response));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_responses_do_not_add_up() {
        let mut cache = ReadCache::default();
        let response = Response::text("x".repeat(1 << 20));
        for number in 0..100 {
            cache.keep(HostId(0), EngineQuery::Task(number.to_string()), response.clone());
            let kept: usize = cache.responses.iter().map(|(_, _, response)| response.body.len()).sum();
            assert!((1..=BYTES_MAX).contains(&kept), "{kept}");
        }
    }
}
