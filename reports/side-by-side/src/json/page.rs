//! The comparison for the page of a report: `tools/viewer/web/src/kubernetes/data.ts` describes it. Times are microseconds.
//! Unlike the JSON for programs, it does not grow with the number of pods.

use kubernetes::PodId;
use serde_json::{Value as Json, json};
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};

use super::{History, notes, system, value};
use crate::sides::{Series, ServiceRun, Side};
use crate::{Comparison, Measure, Value};

/// A service with more pods at once has only their numbers.
const LANES_MAX: u64 = 24;
/// The most state changes of pods on the page. A service that would exceed it has only the numbers of its pods.
const POD_STEPS_MAX: usize = 4_000;
/// The slices of time that the numbers of all services share, and the fewest that each service gets.
const SLICES: usize = 1_000;
const SLICES_MIN: usize = 20;
const STORY_MAX: usize = 1_000;

/// The columns of the counts that the page draws.
const SERVING: usize = 0;
const DESIRED: usize = 1;
const LOST: usize = 2;
const TERMINATING: usize = 3;
const SUCCEEDED: usize = 4;

/// A change of the count in one column.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Change {
    time: SimTime,
    column: usize,
    delta: i64,
}

/// What the page shows of a pod.
struct PodLane<'a> {
    id: PodId,
    deleted: Option<SimTime>,
    history: &'a History,
}

fn micros(time: SimTime) -> u64 {
    time.as_nanos() / 1_000
}

fn steps(history: &History) -> Json {
    history.0.iter().map(|(time, state)| json!([micros(*time), state])).collect()
}

/// The differences between successive values of `series`, as changes of `column`.
fn changes(series: &Series, column: usize) -> impl Iterator<Item = Change> {
    let before = [0].into_iter().chain(series.0.iter().map(|(_, count)| *count));
    series.0.iter().zip(before).map(move |((time, count), before)| Change {
        time: *time,
        column,
        delta: *count as i64 - before as i64,
    })
}

/// The changes of all five columns for one service.
fn service_changes(run: &ServiceRun, pods: &[PodLane<'_>]) -> Vec<Change> {
    let mut all: Vec<Change> = changes(&run.serving, SERVING).collect();
    all.extend(changes(&run.desired, DESIRED));
    all.extend(changes(&run.lost, LOST));
    for pod in pods {
        let entered =
            |wanted| pod.history.0.iter().find(|(_, state)| *state == wanted).map(|(time, _)| *time);
        if let Some(time) = pod.deleted {
            all.push(Change { time, column: TERMINATING, delta: 1 });
            all.extend(entered("gone").map(|time| Change { time, column: TERMINATING, delta: -1 }));
        }
        all.extend(entered("succeeded").map(|time| Change { time, column: SUCCEEDED, delta: 1 }));
    }
    all
}

/// Adds up `changes` to rows of a time and `N` counts. Very many rows are downsampled: each slice of time keeps
/// only its last row and the row in which the fewest replicas serve, so that no outage disappears.
fn counts<const N: usize>(mut changes: Vec<Change>, end: SimTime, slices: usize) -> Json {
    changes.sort_indirect();
    let mut steps = Vec::new();
    let mut numbers = [0; N];
    for instant in changes.chunk_by(|previous, next| micros(previous.time) == micros(next.time)) {
        for change in instant {
            numbers[change.column] += change.delta;
        }
        steps.push((micros(instant[0].time), numbers));
    }
    let width = if steps.len() > 2 * slices { micros(end) / slices as u64 + 1 } else { 1 };
    let mut kept = Vec::new();
    for slice in steps.chunk_by(|previous, next| previous.0 / width == next.0 / width) {
        kept.extend(slice.iter().min_by_key(|(_, numbers)| numbers[SERVING]));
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
    let all = services.flat_map(|run| changes(&run.serving, SERVING).chain(changes(&run.desired, DESIRED)));
    counts::<2>(all.collect(), side.ended, SLICES)
}

/// A number as the text has it, and anything else as its key, which the page translates.
fn shown(figure: &Value) -> Json {
    let is_number = matches!(figure, Value::Count(_) | Value::Time(_) | Value::PerNode(_));
    if is_number { figure.to_string().into() } else { value(figure) }
}

impl Comparison {
    /// The comparison as data for the page of the same version.
    #[must_use]
    pub fn page_json(&self) -> Json {
        let store = &self.outcome.store;
        let (pods, nodes) = self.states();
        let story = self.story();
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
            "verdict": (!self.translation.gaps.withholds_all()).then(|| self.verdict()),
            "withheld": self.withheld(),
            "warning": self.second_writer_warning(),
            "story": lines.map(|line| json!([micros(line.at), system(line.system), line.text])).collect::<Json>(),
            "untold": story.len().saturating_sub(STORY_MAX),
            "metrics": metrics.collect::<Json>(),
            "trials": self.trials.iter().map(|trial| self.describe_trial(trial)).collect::<Json>(),
            "assumed": notes(&self.translation.assumed),
            "notTranslated": notes(&self.translation.left_out),
            "serving": [serving(&self.swarm), serving(&self.kubernetes)],
            "services": self.services_json(&pods),
            "nodes": nodes.collect::<Json>(),
            "sources": sources.collect::<Json>(),
        })
    }

    /// For each service, its counts over time and, within the size limits, a lane for each pod.
    fn services_json(&self, histories: &[History]) -> Json {
        let store = &self.outcome.store;
        let mut pods_of = SortedMap::<&str, Vec<_>>::new();
        for ((id, pod), history) in store.pods().zip(histories) {
            let deleted = pod.deleted.map(|fact| self.outcome.facts[fact.0 as usize].time);
            pods_of.entry(&store[store.owner(id)].spec.name).or_default().push(PodLane {
                id,
                deleted,
                history,
            });
        }
        let slices = (SLICES / self.kubernetes.services.len().max(1)).max(SLICES_MIN);
        let mut steps_left = POD_STEPS_MAX;
        let services = self.kubernetes.services.iter().map(|(name, run)| {
            let pods = pods_of.remove(name.as_str()).unwrap_or_default();
            let changes = service_changes(run, &pods);
            let size: usize = pods.iter().map(|pod| pod.history.0.len()).sum();
            let has_lanes = size <= steps_left && run.existing.0.iter().all(|(_, count)| *count <= LANES_MAX);
            steps_left -= if has_lanes { size } else { 0 };
            let pods = pods.iter().map(|PodLane { id, deleted, history }| {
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
                "counts": counts::<5>(changes, self.ended(), slices),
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
