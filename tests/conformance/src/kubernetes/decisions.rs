//! Single decisions: the model is asked whether it allows each one, in a state that its controller can have seen.
mod bindings;
mod sizes;
mod victims;

use std::sync::Arc;

use kubernetes::setup::{NodeSpec, Workload};
use kubernetes::{SetId, Store};

use super::history::Event;
use super::recording::Recording;
use super::replay;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Decision {
    Binding,
    NoNode,
    Size,
    Victim,
}

impl Decision {
    pub(super) fn name(self) -> &'static str {
        match self {
            Decision::Binding => "bindings",
            Decision::NoNode => "pods that fit nowhere",
            Decision::Size => "sizes of sets",
            Decision::Victim => "victims of scaling down",
        }
    }
}

/// A decision, and what is wrong with it.
type Verdict = (Decision, Result<(), String>);

pub(super) fn check(recording: &Recording) -> Vec<Verdict> {
    let lives = lives(recording);
    [bindings::check(recording, &lives), sizes::check(recording, &lives), victims::check(recording, &lives)]
        .concat()
}

/// The index of an event that was not recorded.
const NEVER: usize = usize::MAX;

/// The indexes of the events of a pod.
#[derive(Clone, Debug)]
struct Life {
    set: usize,
    node: Option<usize>,
    created: usize,
    bound: usize,
    /// When it was first bound, or found to fit nowhere.
    tried: usize,
    running: usize,
    readiness: Vec<(usize, bool)>,
    /// When it ceased to be active.
    left: usize,
    ended: usize,
}

fn lives(recording: &Recording) -> Vec<Life> {
    let mut lives: Vec<Life> = Vec::new();
    for (index, (_, event)) in recording.history.events.iter().enumerate() {
        let first = |earliest: &mut usize| *earliest = index.min(*earliest);
        if let Event::Created(pod) = *event {
            let (set, readiness) = (recording.history.pods[pod].set, Vec::new());
            let [bound, tried, running, left, ended] = [NEVER; 5];
            lives.push(Life {
                set,
                node: None,
                created: index,
                bound,
                tried,
                running,
                readiness,
                left,
                ended,
            });
        }
        if let Event::Bound(pod, node) = *event {
            (lives[pod].node, lives[pod].bound) = (Some(node), index);
        }
        if let Event::Bound(pod, _) | Event::Unschedulable(pod, _) = *event {
            first(&mut lives[pod].tried);
        }
        if let Event::Running(pod) = *event {
            first(&mut lives[pod].running);
        }
        if let Event::Ready(pod, is_ready) = *event {
            lives[pod].readiness.push((index, is_ready));
        }
        if let Event::Deleting(pod, _) | Event::Finished(pod) | Event::Gone(pod) = *event {
            first(&mut lives[pod].left);
        }
        if let Event::Finished(pod) | Event::Gone(pod) = *event {
            first(&mut lives[pod].ended);
        }
    }
    lives
}

/// The index of the oldest event that a controller may have yet to see when it causes the one with this index.
fn oldest_unseen(recording: &Recording, index: usize) -> usize {
    let events = &recording.history.events;
    events.partition_point(|(time, _)| time + recording.slack() < events[index].0)
}

/// A store with these nodes and without pods, and the id of each recorded set in it.
fn empty_store(recording: &Recording, nodes: &[NodeSpec]) -> (Store, Vec<SetId>) {
    let mut store = Store::new(nodes, 0);
    let mut sets = Vec::new();
    for set in &recording.history.sets {
        let mut workload = Workload::clone(&recording.workloads[set.workload]);
        workload.template =
            replay::template(recording, set.workload, &set.image).expect("sets have known images");
        let id = store.apply(Arc::new(workload));
        sets.push(store.revise(id));
    }
    (store, sets)
}
