//! The waits that have a rule, and the course of each update, drain and job.
mod courses;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use kubernetes::fact::{Deletion, Progress};
use kubernetes::setup::Kind;

use super::history::{Event, History};
use super::recording::{Do, Recording};
use super::replay::{LEADER_RENEWAL, NODE_RENEWAL};

/// From the last renewal of a node to `Unknown`.
const UNKNOWN: RangeInclusive<u64> = 50_000..=61_000;
/// From a taint to the deletion, beyond the toleration.
const EVICTION_LATE: u64 = 2_000;
/// Between two taints in a zone.
const TAINTS: RangeInclusive<u64> = 8_000..=12_000;
/// From the last renewal of a leader to the next leader.
pub(super) const ELECTION: RangeInclusive<u64> = 15_000..=24_000;
/// How much earlier and later than its deadline a rollout may be said to have exceeded it.
const DEADLINE: (u64, u64) = (1_000, 4_000);

/// A wait that was seen, and how long it may be.
struct Wait {
    what: &'static str,
    ended: u64,
    took: u64,
    allowed: RangeInclusive<u64>,
}

impl Wait {
    fn check(&self, who: &str, slack: u64) -> Option<String> {
        let (Wait { what, ended, took, .. }, (low, high)) = (self, self.allowed.clone().into_inner());
        let allowed = if high == u64::MAX { format!("at least {low}") } else { format!("{low} to {high}") };
        (took + slack < low || *took > high.saturating_add(slack))
            .then(|| format!("at {ended} ms, {what}: {who} {took} ms, where the rules give {allowed}"))
    }
}

/// The recorded waits must fit the rules too, give or take the reactions of the overloaded machine.
pub(super) fn check_recording(recording: &Recording) -> Vec<String> {
    let waits = waits(recording, &recording.history, false)
        .into_iter()
        .chain(courses::waits(recording, &recording.history));
    waits.filter_map(|wait| wait.check("recorded", recording.slack())).collect()
}

/// Checks runs with the model's own reactions. Each difference is told once.
pub(super) fn check_model(recording: &Recording, runs: &[&History]) -> Vec<String> {
    let of_run = |history: &&History| {
        let waits = waits(recording, history, true).into_iter().chain(courses::waits(recording, history));
        waits
            .filter_map(|wait| wait.check("the model takes", 0))
            .chain(courses::breach(recording, history))
            .collect::<Vec<_>>()
    };
    let mut differences =
        runs.iter().map(of_run).find(|differences| !differences.is_empty()).unwrap_or_default();
    differences.extend(courses::compare(recording, runs));
    differences
}

/// The last renewal of a node, or of the leader, before it was lost. The model keeps the rhythm of the first one.
fn last_renewal(recording: &Recording, node: Option<usize>, now: u64, is_model: bool) -> Option<(u64, i64)> {
    let mut losses = recording.steps.iter().filter(|step| step.at <= now).filter_map(|step| {
        let renewal = match (&step.what, node) {
            (Do::KillLeader { last_renewal }, None) => last_renewal,
            (what, _) => what.loses()?.1.get(&recording.nodes[node?].name)?,
        };
        Some((step.at, i64::from(*renewal)))
    });
    let first = losses.next()?;
    let (at, renewal) = losses.next_back().unwrap_or(first);
    let period = if node.is_some() { NODE_RENEWAL } else { LEADER_RENEWAL }.cast_signed();
    Some((
        at,
        if is_model { at.cast_signed() - (at.cast_signed() - first.1).rem_euclid(period) } else { renewal },
    ))
}

fn waits(recording: &Recording, history: &History, is_model: bool) -> Vec<Wait> {
    let mut waits = Vec::new();
    // A new leader begins all waits again, and a node that returns can release a brake.
    let is_disturbed = |from: u64, to: u64, by_return: bool| {
        let returns = recording
            .steps
            .iter()
            .any(|step| matches!(step.what, Do::Return { .. }) && (from..=to).contains(&step.at));
        (by_return && returns) || history.between(from, to).iter().any(|(_, event)| *event == Event::Elected)
    };
    let (mut lost, mut tainted) = (vec![None; recording.nodes.len()], vec![None; recording.nodes.len()]);
    let (mut places, mut turns) = (BTreeMap::new(), BTreeMap::new());
    let mut progressed = vec![0; recording.workloads.len()];
    for (now, event) in &history.events {
        let mut add = |what, began: i64, low: u64, high: Option<u64>| {
            let took = (now.cast_signed() - began).try_into().unwrap_or(0);
            waits.push(Wait { what, ended: *now, took, allowed: low..=high.unwrap_or(u64::MAX) });
        };
        if let Event::Created(pod) | Event::Running(pod) | Event::Ready(pod, true) | Event::Deleting(pod, _) =
            *event
        {
            progressed[history.set_of(pod).workload] = *now;
        } else if let Event::Size(set, _) | Event::Available(set, _) = *event {
            progressed[history.sets[set].workload] = *now;
        }
        #[expect(clippy::wildcard_enum_match_arm, reason = "few events begin or end a wait")]
        match *event {
            Event::Bound(pod, node) => _ = places.insert(pod, node),
            Event::NodeReady(node, false) => {
                lost[node] = Some(*now);
                if let Some((at, renewal)) = last_renewal(recording, Some(node), *now, is_model) {
                    let high = (!is_disturbed(at, *now, false)).then_some(*UNKNOWN.end());
                    add("from the last renewal to Unknown", renewal, *UNKNOWN.start(), high);
                }
            }
            Event::NoExecute(node, false) => tainted[node] = None,
            Event::NoExecute(node, true) if tainted[node].is_none() => {
                tainted[node] = Some(*now);
                let turn = turns.insert(&recording.nodes[node].zone, *now);
                if let Some(turn) = turn.filter(|turn| !is_disturbed(*turn, *now, true)) {
                    let has_waited = lost[node].is_some_and(|lost| lost <= turn + TAINTS.start());
                    add(
                        "between two taints",
                        turn.cast_signed(),
                        *TAINTS.start(),
                        has_waited.then_some(*TAINTS.end()),
                    );
                }
            }
            Event::Deleting(pod, Deletion::Taint) => {
                let toleration =
                    recording.workloads[history.set_of(pod).workload].template.toleration.as_millis();
                let taint = places.get(&pod).and_then(|node| tainted[*node]).unwrap_or(*now);
                let high = (!is_disturbed(taint, *now, false)).then_some(toleration + EVICTION_LATE);
                add("from the taint to the eviction", taint.cast_signed(), toleration, high);
            }
            Event::Elected => {
                if let Some((_, renewal)) = last_renewal(recording, None, *now, is_model) {
                    add(
                        "from the last renewal to the next leader",
                        renewal,
                        *ELECTION.start(),
                        Some(*ELECTION.end()),
                    );
                }
            }
            Event::Progress(id, Progress::ProgressDeadlineExceeded) => {
                let workload = &recording.workloads[id];
                let update =
                    recording.steps.iter().rfind(|step| step.at <= *now && step.what.updates(&workload.name));
                let (update, deadline) = (update.map_or(0, |step| step.at), workload.deadline.as_millis());
                // The deadline counts from the last progress, which follows the update at once if no pod gets ready.
                let high = deadline + DEADLINE.1 + progressed[id].saturating_sub(update);
                add(
                    "from the update to its deadline",
                    update.cast_signed(),
                    deadline.saturating_sub(DEADLINE.0),
                    Some(high),
                );
            }
            _ => {}
        }
    }
    waits
}

/// True if the allowed waits leave no doubt about which nodes have lost their pods by a time, as long as no brake acts.
pub(super) fn decides_evictions(recording: &Recording, time: u64) -> bool {
    let workers = recording.nodes.iter().filter(|node| !node.control_plane).count() as u64;
    let is_everywhere =
        matches!(recording.workloads[0].kind, Kind::Deployment(replicas) if replicas >= workers);
    let ends =
        recording.steps.iter().filter(|step| matches!(step.what, Do::Return { .. })).map(|step| step.at);
    let is_in_doubt = |end: u64| {
        let mut losses =
            recording.steps.iter().filter_map(|step| Some((step.at, step.what.loses()?.0.len() as u64)));
        losses.any(|(at, nodes)| {
            let toleration = at + recording.workloads[0].template.toleration.as_millis();
            // The first turn can be lost, and a taint outlasts the return of its node by a look.
            let latest =
                toleration + UNKNOWN.end() + nodes * TAINTS.end() + EVICTION_LATE + recording.slack();
            (toleration + UNKNOWN.start() - 2 * NODE_RENEWAL..=latest).contains(&end)
        })
    };
    is_everywhere
        && !recording.has_step(|what| matches!(what, Do::KillLeader { .. }))
        && !ends.chain([time]).any(is_in_doubt)
}
