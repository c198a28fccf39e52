//! Where pods were bound, and why they fit nowhere.
//!
//! The scheduler decides some time before its decision is stored. What changed meanwhile, it may have seen or not, and a
//! terminating pod may have freed its node without an event. A decision must be right in one of these views.
use kubernetes::NodeId;
use kubernetes::fact::Deletion;
use kubernetes::scheduler::best_nodes;
use kubernetes::setup::Kind;

use super::{Decision, Life, NEVER, Verdict, empty_store, oldest_unseen};
use crate::kubernetes::history::Event;
use crate::kubernetes::recording::{Do, Recording};
use crate::kubernetes::replay;

/// The most views that are tried for one decision.
const VIEWS_MAX: usize = 20_000;

/// How the scheduler sees one thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sight {
    /// A pod on no node.
    Nothing,
    /// A pod of this set on this node.
    Active(usize, usize),
    Terminating(usize, usize),
    Exists(usize, bool),
    Cordoned(usize, bool),
    Tainted(usize, bool),
}

pub(super) fn check(recording: &Recording, lives: &[Life]) -> Vec<Verdict> {
    let mut verdicts = Vec::new();
    for (index, (time, event)) in recording.history.events.iter().enumerate() {
        let (Event::Bound(pod, _) | Event::Unschedulable(pod, _)) = *event else { continue };
        let is_daemon = recording.workloads[recording.history.set_of(pod).workload].kind == Kind::DaemonSet;
        let from = earliest(recording, &lives[pod], index);
        let mut sights = node_sights(recording, recording.history.events[from].0, *time, is_daemon);
        let others = lives.iter().enumerate().filter(|(other, _)| *other != pod);
        sights.extend(others.map(|(_, other)| pod_sights(recording, &lives[pod], other, from, index)));
        let ask = |view: &[Sight], only: Option<usize>| ask(recording, view, lives[pod].set, only);
        let bound = lives[pod].node.filter(|_| lives[pod].bound == index);
        let allows = |view: Vec<Sight>| match bound {
            Some(node) => ask(&view, is_daemon.then_some(node)).is_ok_and(|best| best.contains(&node)),
            None if is_daemon => {
                (0..recording.nodes.len()).any(|node| is_refusal(event, ask(&view, Some(node))))
            }
            None => is_refusal(event, ask(&view, None)),
        };
        let (decision, recorded) = match (bound, event) {
            (Some(node), _) => (Decision::Binding, format!("was bound to {}", recording.nodes[node].name)),
            (None, Event::Unschedulable(_, Some(text))) => (Decision::NoNode, format!("got `{text}`")),
            (None, _) => (Decision::NoNode, "fitted nowhere".to_owned()),
        };
        let verdict = views(&sights).any(allows).then_some(()).ok_or_else(|| {
            let likeliest: Vec<Sight> = sights.iter().map(|options| options[0]).collect();
            let names = |best: Vec<usize>| {
                best.iter().map(|node| &*recording.nodes[*node].name).collect::<Vec<_>>().join(" or ")
            };
            let model = ask(&likeliest, None).map_or_else(|text| format!("`{text}`"), names);
            format!("at {time} ms, {} {recorded}; the model says {model}", recording.history.pods[pod].name)
        });
        verdicts.push((decision, verdict));
    }
    verdicts
}

fn is_refusal(event: &Event, answer: Result<Vec<usize>, String>) -> bool {
    answer.is_err_and(|text| !matches!(event, Event::Unschedulable(_, Some(recorded)) if *recorded != text))
}

/// The index of the earliest event after which a decision about a pod can have been made.
fn earliest(recording: &Recording, life: &Life, stored: usize) -> usize {
    if stored == life.tried { life.created } else { oldest_unseen(recording, stored).max(life.created) }
}

/// How another pod can have looked between two events.
fn pod_sights(
    recording: &Recording,
    scheduled_pod: &Life,
    other: &Life,
    from: usize,
    to: usize,
) -> Vec<Sight> {
    let Some(node) = other.node else {
        // A pod that was deleted or cut off before its binding was stored may have held any node for a moment.
        let is_unknown = other.tried == NEVER && other.created < scheduled_pod.created && other.left > from;
        let anywhere =
            (0..recording.nodes.len()).filter(|_| is_unknown).map(|node| Sight::Active(other.set, node));
        return std::iter::once(Sight::Nothing).chain(anywhere).collect();
    };
    // First attempts are made in order of creation.
    let are_in_order = to == scheduled_pod.tried && other.bound == other.tried;
    let is_earlier = other.bound < from || (are_in_order && other.created < scheduled_pod.created);
    let is_later = earliest(recording, other, other.bound) > to
        || (are_in_order && other.created > scheduled_pod.created);
    let options = [
        (Sight::Active(other.set, node), !is_later && other.left > from),
        (Sight::Terminating(other.set, node), !is_later && other.left < to && other.ended > from),
        (Sight::Nothing, !is_earlier || other.left < to),
    ];
    options.into_iter().filter(|(_, is_possible)| *is_possible).map(|(sight, _)| sight).collect()
}

/// How the nodes can have looked between two times. A command takes effect before the taint that follows it is stored.
fn node_sights(recording: &Recording, from: u64, to: u64, is_daemon: bool) -> Vec<Vec<Sight>> {
    let mut sights = Vec::new();
    for (node, node_spec) in recording.nodes.iter().enumerate() {
        let taints = recording.history.events.iter().filter_map(|(time, event)| {
            let Event::NoSchedule(other, for_cordon, for_more) = *event else { return None };
            (other == node).then_some((*time, *time, for_more || (for_cordon && !is_daemon)))
        });
        let mut taints: Vec<(u64, u64, bool)> = taints.collect();
        let (mut joins, mut cordons) = (Vec::new(), Vec::new());
        for step in &recording.steps {
            let next = taints.iter().map(|(time, ..)| *time).find(|time| *time >= step.at);
            let done = next.unwrap_or(u64::MAX).min(step.at + recording.slack());
            if matches!(&step.what, Do::AddNode { node } if node.name == node_spec.name) {
                joins.push((step.at, done, true));
                taints.insert(0, (step.at, step.at, true));
            } else if let Do::Cordon { node } | Do::Drain { node } | Do::Uncordon { node } = &step.what
                && *node == node_spec.name
            {
                cordons.push((step.at, done, !matches!(step.what, Do::Uncordon { .. })));
            }
        }
        let possible = |first: bool, changes: &[(u64, u64, bool)], sight: fn(usize, bool) -> Sight| {
            let mut values = vec![sight(node, first)];
            for (_, done, value) in changes.iter().filter(|(begun, ..)| *begun <= to) {
                values.retain(|other| done + recording.lag >= from && *other != sight(node, *value));
                values.insert(0, sight(node, *value));
            }
            values
        };
        sights.push(possible(!node_spec.joins_later, &joins, Sight::Exists));
        sights.push(possible(false, &cordons, Sight::Cordoned));
        sights.push(possible(false, &taints, Sight::Tainted));
    }
    sights
}

/// Each combination of the options, after the one in which all terminating pods have ended.
fn views(sights: &[Vec<Sight>]) -> impl Iterator<Item = Vec<Sight>> {
    let count = sights.iter().fold(1_usize, |count, options| count.saturating_mul(options.len()));
    let numbered = move |mut number: usize| {
        let pick = |options: &Vec<Sight>| {
            let sight = options[number % options.len()];
            number /= options.len();
            sight
        };
        sights.iter().map(pick).collect()
    };
    let last = sights.iter().filter_map(|options| options.last().copied()).collect();
    std::iter::once(last).chain((0..count.min(VIEWS_MAX)).map(numbered))
}

/// What the model's scheduler says about a new pod of a set.
fn ask(recording: &Recording, view: &[Sight], set: usize, only: Option<usize>) -> Result<Vec<usize>, String> {
    let mut nodes: Vec<_> = recording.nodes.iter().map(replay::node).collect();
    nodes
        .iter_mut()
        .enumerate()
        .for_each(|(node, spec)| spec.joins_later = view.contains(&Sight::Exists(node, false)));
    let (mut store, sets) = empty_store(recording, &nodes);
    for sight in view.iter().copied() {
        match sight {
            Sight::Nothing | Sight::Exists(..) => {}
            Sight::Cordoned(node, is_cordoned) => store.cordon(NodeId(node), is_cordoned),
            Sight::Tainted(node, is_tainted) => _ = store.set_node_ready(NodeId(node), !is_tainted),
            Sight::Active(set, node) | Sight::Terminating(set, node) => {
                let pod = store.create_pod(sets[set], None);
                store.bind(pod, NodeId(node));
                if let Sight::Terminating(..) = sight {
                    store.delete_pod(pod, Deletion::Unwanted);
                }
            }
        }
    }
    let pod = store.create_pod(sets[set], only.map(NodeId));
    best_nodes(&store, pod)
        .map(|best| best.iter().map(|node| node.0).collect())
        .map_err(|text| text.to_string())
}
