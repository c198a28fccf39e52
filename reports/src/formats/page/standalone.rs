//! The containers that belong to no service.

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::model::{Fact, ObjectId, StandaloneEvent};

use super::micros;

/// `[host, name, from, to]` for each process of such a container, and each name that it has. `to` is null if it still runs at the end.
pub(super) fn processes(recording: &Recording) -> Vec<Value> {
    let mut all = Vec::<Value>::new();
    let mut running = SortedMap::<_, usize>::new();
    for record in recording.details() {
        let Fact::Standalone(fact) = &record.fact else { continue };
        if let Some(place) = running.remove(&fact.number) {
            all[place][3] = micros(record.time).into();
        }
        if matches!(fact.event, StandaloneEvent::Started | StandaloneEvent::Renamed) {
            running.insert(fact.number, all.len());
            all.push(json!([fact.host.index(), &*fact.container, micros(record.time), null]));
        }
    }
    all
}
