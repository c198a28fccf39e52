//! The comparison for the page of a report: `tools/viewer/web/src/kubernetes/data.ts` describes it. Times are microseconds.
//! Unlike the JSON for programs, it does not grow with the number of pods.
use std::collections::BTreeMap;

use serde_json::{Value as Json, json};
use sim_core::kernel::SimTime;

use super::{History, notes, system, value};
use crate::sides::{Series, Side};
use crate::{Comparison, Measure, Value};

/// A service with more pods at once has only their numbers.
const LANES_MAX: u64 = 24;
/// So have the services whose pods would bring the changes of all pods above this.
const POD_STEPS_MAX: usize = 4_000;
/// The slices of time that the numbers of all services share, and the fewest that each service gets.
const SLICES: usize = 1_000;
const SLICES_MIN: usize = 20;
const STORY_MAX: usize = 1_000;

/// By how much one of several numbers changes: time, its place, and the difference.
type Change = (SimTime, usize, i64);

fn micros(time: SimTime) -> u64 {
    time.as_nanos() / 1_000
}

fn steps(history: &History) -> Json {
    history.0.iter().map(|(time, state)| json!([micros(*time), state])).collect()
}

fn changes(series: &Series, place: usize) -> impl Iterator<Item = Change> {
    let before = [0].into_iter().chain(series.0.iter().map(|(_, count)| *count));
    series
        .0
        .iter()
        .zip(before)
        .map(move |((time, count), before)| (*time, place, *count as i64 - before as i64))
}

/// Several numbers over time. If they change very often, each slice of time keeps only its last step and the one in which the
/// first number is lowest, so that no outage disappears.
fn counts<const N: usize>(mut changes: Vec<Change>, end: SimTime, slices: usize) -> Json {
    changes.sort_unstable();
    let (mut steps, mut numbers) = (Vec::new(), [0; N]);
    for instant in changes.chunk_by(|one, next| micros(one.0) == micros(next.0)) {
        instant.iter().for_each(|(_, place, by)| numbers[*place] += by);
        steps.push((micros(instant[0].0), numbers));
    }
    let width = if steps.len() > 2 * slices { micros(end) / slices as u64 + 1 } else { 1 };
    let mut kept = Vec::new();
    for slice in steps.chunk_by(|one, next| one.0 / width == next.0 / width) {
        kept.extend(slice.iter().min_by_key(|(_, numbers)| numbers[0]));
        kept.extend(slice.last());
    }
    kept.dedup();
    let step =
        |(time, numbers): &(u64, [i64; N])| [*time as i64].into_iter().chain(*numbers).collect::<Json>();
    kept.into_iter().map(step).collect()
}

/// The replicas of all services that serve, and those that are wanted.
fn serving(side: &Side) -> Json {
    let services = side.services.values().filter(|run| !run.is_job);
    let all = services.flat_map(|run| changes(&run.serving, 0).chain(changes(&run.desired, 1)));
    counts::<2>(all.collect(), side.ended, SLICES)
}

/// A number as the text has it, and anything else as its key, which the page translates.
fn shown(of: &Value) -> Json {
    let is_number = matches!(of, Value::Count(_) | Value::Time(_) | Value::PerNode(_));
    if is_number { of.to_string().into() } else { value(of) }
}

impl Comparison {
    /// The comparison as data for the page of the same version.
    #[must_use]
    pub fn page_json(&self) -> Json {
        let (store, (pods, nodes), story) = (&self.outcome.store, self.states(), self.story());
        let lines = story.iter().take(STORY_MAX);
        let metrics = self.metrics.iter().map(|metric| {
            let (key, label) = metric.measure.names();
            let mut row = vec![json!(key), json!(label), json!(metric.subject)];
            row.extend([shown(&metric.swarm), shown(&metric.kubernetes)]);
            if metric.measure == Measure::PerNode {
                let hosts = self.hosts(&metric.subject);
                row.extend(hosts.first().zip(hosts.last()).map(|ends| json!(ends)));
            }
            Json::Array(row)
        });
        let nodes =
            store.nodes().zip(&nodes).map(|((_, node), history)| json!([node.spec.name, steps(history)]));
        let sources = self
            .kubernetes
            .sources
            .iter()
            .map(|(name, run)| json!([name, run.lost.iter().collect::<Vec<_>>()]));
        json!({
            "version": kubernetes::VERSION,
            "planned": micros(self.planned_end),
            "verdict": (!self.translation.gaps.is_total()).then(|| self.verdict()),
            "withheld": self.withheld(),
            "warning": self.second_writers(),
            "story": lines.map(|line| json!([micros(line.at), system(line.system), line.text])).collect::<Json>(),
            "untold": story.len().saturating_sub(STORY_MAX),
            "metrics": metrics.collect::<Json>(),
            "trials": self.trials.iter().map(|trial| self.trial_words(trial)).collect::<Json>(),
            "assumed": notes(&self.translation.assumed),
            "notTranslated": notes(&self.translation.left_out),
            "serving": [serving(&self.swarm), serving(&self.kubernetes)],
            "services": self.services_json(&pods),
            "nodes": nodes.collect::<Json>(),
            "sources": sources.collect::<Json>(),
        })
    }

    fn services_json(&self, histories: &[History]) -> Json {
        let store = &self.outcome.store;
        let mut pods_of = BTreeMap::<&str, Vec<_>>::new();
        for ((id, pod), history) in store.pods().zip(histories) {
            let deleted = pod.deleted.map(|fact| self.outcome.facts[fact.0 as usize].time);
            pods_of.entry(&store[store.owner(id)].spec.name).or_default().push((id, deleted, history));
        }
        let slices = (SLICES / self.kubernetes.services.len().max(1)).max(SLICES_MIN);
        let mut room = POD_STEPS_MAX;
        let services = self.kubernetes.services.iter().map(|(name, run)| {
            let pods = pods_of.remove(name.as_str()).unwrap_or_default();
            let mut all: Vec<Change> = changes(&run.serving, 0)
                .chain(changes(&run.desired, 1))
                .chain(changes(&run.lost, 2))
                .collect();
            for (_, deleted, history) in &pods {
                let since =
                    |wanted| history.0.iter().find(|(_, state)| *state == wanted).map(|(time, _)| *time);
                all.extend(deleted.map(|time| (time, 3, 1)));
                all.extend(deleted.and(since("gone")).map(|time| (time, 3, -1)));
                all.extend(since("succeeded").map(|time| (time, 4, 1)));
            }
            let size: usize = pods.iter().map(|(.., history)| history.0.len()).sum();
            let has_lanes = size <= room && run.existing.0.iter().all(|(_, count)| *count <= LANES_MAX);
            room -= if has_lanes { size } else { 0 };
            let pods = pods.iter().map(|(id, deleted, history)| {
                let node = store[*id].node.map(|node| &store[node].spec.name);
                json!([
                    store.pod_name(*id),
                    node,
                    store.template(*id).image,
                    deleted.map(micros),
                    steps(history)
                ])
            });
            json!({
                "name": name,
                "isJob": run.is_job,
                "counts": counts::<5>(all, self.ended(), slices),
                "pods": has_lanes.then(|| pods.collect::<Json>()),
            })
        });
        services.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_outage_survives_among_very_many_changes() {
        let mut series = Series::default();
        (0..10_000).for_each(|second| {
            series.set(SimTime::from_secs(second), if second == 4_321 { 0 } else { 5 + second % 2 })
        });
        let steps = counts::<1>(changes(&series, 0).collect(), SimTime::from_secs(10_000), 20);
        let steps = steps.as_array().expect("a list");
        assert!(steps.len() <= 40 && steps.contains(&json!([4_321_000_000_u64, 0])), "{steps:?}");
    }
}
