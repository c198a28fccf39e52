//! The pods that sets deleted when they were too large.
//!
//! A pass ranks the pods once, as they were a moment ago, and deletes all that are too many. The next one waits until it has
//! seen these deletions. So the victims of a set must divide into passes.
use std::collections::BTreeSet;

use kubernetes::NodeId;
use kubernetes::controllers::replica_set::{Rank, ranks};
use kubernetes::fact::Deletion;
use kubernetes::setup::Kind;

use super::{Decision, Life, Verdict, empty_store, oldest_unseen};
use crate::kubernetes::history::Event;
use crate::kubernetes::recording::{Do, Recording};
use crate::kubernetes::replay;

pub(super) fn check(recording: &Recording, lives: &[Life]) -> Vec<Verdict> {
    let (history, mut verdicts) = (&recording.history, Vec::new());
    for (set, replica_set) in history.sets.iter().enumerate() {
        if !matches!(recording.workloads[replica_set.workload].kind, Kind::Deployment(_)) {
            continue;
        }
        let is_victim = |pod: &usize| {
            let event = history.events.get(lives[*pod].left).map(|(_, event)| event);
            matches!(event, Some(Event::Deleting(_, Deletion::Unwanted) | Event::Gone(_)))
                && !recording.has_step(
                    |what| matches!(what, Do::DeletePod { pod: name } if *name == history.pods[*pod].name),
                )
        };
        let mut victims: Vec<usize> =
            (0..lives.len()).filter(|pod| lives[*pod].set == set).filter(is_victim).collect();
        victims.sort_by_key(|pod| lives[*pod].left);
        // Whether a pass can begin with each victim, and how many are explained.
        let (mut begins, mut explained) = (vec![false; victims.len() + 1], 0);
        for (place, victim) in victims.iter().enumerate() {
            if begins[place] || place == explained {
                let previous = place.checked_sub(1).map_or(0, |previous| lives[victims[previous]].left + 1);
                for count in passes(recording, lives, &victims[place..], previous) {
                    begins[place + count] = true;
                    explained = explained.max(place + count);
                }
            }
            let (time, name) = (history.events[lives[*victim].left].0, &history.pods[*victim].name);
            let problem = || format!("at {time} ms, {name} was deleted; the model would have kept it");
            verdicts.push((Decision::Victim, (place < explained).then_some(()).ok_or_else(problem)));
            explained = explained.max(place + 1);
        }
    }
    verdicts
}

/// How many of these victims one pass can have chosen, if it has seen all events before this one.
fn passes(recording: &Recording, lives: &[Life], victims: &[usize], seen: usize) -> Vec<usize> {
    let (first, events) = (&lives[victims[0]], &recording.history.events);
    let oldest = oldest_unseen(recording, first.left);
    let mut sizes = Vec::new();
    for (index, (_, event)) in events[..first.left].iter().enumerate() {
        if let Event::Size(set, size) = *event
            && set == first.set
        {
            sizes.retain(|_| index >= oldest);
            sizes.push(size);
        }
    }
    // The recording may end in the middle of a pass, whose deletions are sent together.
    let is_cut_off = events[first.left].0 + recording.slack() >= recording.until;
    let mut counts = Vec::new();
    for before in oldest.max(seen)..=first.left {
        let ranks = ranks_before(recording, lives, first.set, before);
        for size in sizes.iter().map(|size| *size as usize).filter(|size| *size < ranks.len()) {
            let surplus = ranks.len() - size;
            let chosen: BTreeSet<&usize> = victims.iter().take(surplus).collect();
            let taken: Vec<Rank> =
                ranks.iter().filter(|(_, pod)| chosen.contains(pod)).map(|(rank, _)| *rank).collect();
            let agrees = if chosen.len() == surplus {
                taken.iter().eq(ranks[..surplus].iter().map(|(rank, _)| rank))
            } else {
                is_cut_off
                    && taken.len() == chosen.len()
                    && taken.iter().all(|rank| *rank <= ranks[surplus - 1].0)
            };
            counts.extend(agrees.then_some(chosen.len()));
        }
    }
    counts
}

/// The active pods of a set before an event, in the order of their ranks.
fn ranks_before(recording: &Recording, lives: &[Life], set: usize, before: usize) -> Vec<(Rank, usize)> {
    let nodes: Vec<_> = recording.nodes.iter().map(replay::node).collect();
    let (mut store, sets) = empty_store(recording, &nodes);
    let active: Vec<usize> =
        (0..lives.len()).filter(|pod| lives[*pod].created < before && lives[*pod].left >= before).collect();
    for life in active.iter().map(|pod| &lives[*pod]) {
        let pod = store.create_pod(sets[life.set], None);
        if let Some(node) = life.node.filter(|_| life.bound < before) {
            store.bind(pod, NodeId(node));
        }
        store.set_starts(pod, (life.running < before).into());
        store.set_pod_ready(
            pod,
            life.readiness.iter().rfind(|(index, _)| *index < before).is_some_and(|(_, is)| *is),
        );
    }
    let mut ranked: Vec<_> =
        ranks(&store, sets[set]).into_iter().map(|(pod, rank)| (rank, active[pod.0])).collect();
    ranked.sort_unstable();
    ranked
}
