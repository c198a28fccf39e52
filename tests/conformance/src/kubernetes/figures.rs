//! The outcomes of a run over time, in a form that ignores the names of equal nodes and pods.
use std::collections::{BTreeMap, BTreeSet};

use kubernetes::fact::Deletion;
use kubernetes::setup::Kind;

use super::history::{Event, History, Set};
use super::recording::Recording;

/// Something that has a value at each time. Most belong to a workload, and some to its pods with one image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Figure {
    Spread(usize, String),
    Pending(usize),
    Reasons(usize),
    Sizes(usize),
    Revisions(usize),
    Available(usize),
    Progressing(usize),
    Endpoints(usize),
    Desired(usize),
    JobPods(usize),
    JobEnd(usize),
    LostNodes,
    TaintedNodes,
    EvictedNodes,
    DrainedNodes,
}

impl Figure {
    pub(super) fn name(&self, recording: &Recording) -> String {
        let (what, workload) = match self {
            Figure::Spread(id, image) => (format!("the pods with {image} on equal nodes"), id),
            Figure::Pending(id) => ("the Pending pods".to_owned(), id),
            Figure::Reasons(id) => ("the reasons for Pending pods".to_owned(), id),
            Figure::Sizes(id) => ("the sizes of the sets".to_owned(), id),
            Figure::Revisions(id) => ("the revisions".to_owned(), id),
            Figure::Available(id) => ("the condition Available".to_owned(), id),
            Figure::Progressing(id) => ("the condition Progressing".to_owned(), id),
            Figure::Endpoints(id) => ("the ready endpoints".to_owned(), id),
            Figure::Desired(id) => ("the desired pods".to_owned(), id),
            Figure::JobPods(id) => ("the created pods".to_owned(), id),
            Figure::JobEnd(id) => ("the end".to_owned(), id),
            Figure::LostNodes => return "the nodes that are not ready".to_owned(),
            Figure::TaintedNodes => return "the nodes with a NoExecute taint".to_owned(),
            Figure::EvictedNodes => return "the lost nodes whose pods were evicted".to_owned(),
            Figure::DrainedNodes => return "the drained nodes".to_owned(),
        };
        format!("{what} of {}", recording.workloads[*workload].name)
    }
}

/// The value of a figure before its first change, and of a count that is 0.
const NONE: &str = "none";

/// The changes of each figure.
#[derive(Debug, Default)]
pub(super) struct Figures(BTreeMap<Figure, Vec<(u64, String)>>);

impl Figures {
    pub(super) fn of(recording: &Recording, history: &History) -> Self {
        let like = |node| recording.nodes.iter().position(|other| other.is_like(node)).unwrap_or(0);
        let mut follower = Follower {
            recording,
            history,
            classes: recording.nodes.iter().map(like).collect(),
            places: vec![None; history.pods.len()],
            counts: vec![vec![0; recording.nodes.len()]; history.sets.len()],
            numbers: BTreeMap::new(),
            members: BTreeMap::new(),
            reasons: vec![BTreeMap::new(); recording.workloads.len()],
            now: 0,
            figures: Figures::default(),
        };
        for (time, event) in &history.events {
            follower.now = *time;
            follower.follow(event);
        }
        follower.figures
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Figure> {
        self.0.keys()
    }

    /// The values that a figure had from one time up to and including another, the last one first.
    pub(super) fn values(&self, figure: &Figure, from: u64, to: u64) -> impl Iterator<Item = &str> {
        let changes = self.0.get(figure).map_or(&[][..], Vec::as_slice);
        let first = changes.partition_point(|(time, _)| *time <= from);
        let later = changes[first..].iter().rev().filter(move |(time, _)| *time <= to);
        later
            .map(|(_, value)| value.as_str())
            .chain([changes[..first].last().map_or(NONE, |(_, value)| value)])
    }

    /// True if a figure was written after one time, up to and including another.
    pub(super) fn has_changed(&self, figure: &Figure, from: u64, to: u64) -> bool {
        self.values(figure, from, to).nth(1).is_some()
    }

    pub(super) fn value(&self, figure: &Figure, time: u64) -> &str {
        self.values(figure, time, time).next().unwrap_or(NONE)
    }
}

struct Follower<'a> {
    recording: &'a Recording,
    history: &'a History,
    /// For each node, the first one that is like it.
    classes: Vec<usize>,
    /// The node of each active pod.
    places: Vec<Option<usize>>,
    /// The active pods of each set on each node.
    counts: Vec<Vec<u64>>,
    /// A number for each image.
    numbers: BTreeMap<Figure, BTreeMap<&'a str, u64>>,
    /// The pods or nodes that a figure counts.
    members: BTreeMap<Figure, BTreeSet<usize>>,
    /// Why the Pending pods of each workload wait.
    reasons: Vec<BTreeMap<usize, &'a str>>,
    now: u64,
    figures: Figures,
}

impl<'a> Follower<'a> {
    fn follow(&mut self, event: &'a Event) {
        let (history, workloads) = (self.history, &self.recording.workloads);
        let owner = |pod: usize| history.set_of(pod).workload;
        let is_deployment = |id: usize| matches!(workloads[id].kind, Kind::Deployment(_));
        match *event {
            Event::Created(pod) if matches!(workloads[owner(pod)].kind, Kind::Job(_)) => {
                self.count(Figure::JobPods(owner(pod)), pod, true);
            }
            Event::Bound(pod, node) => self.place(pod, Some(node)),
            Event::Unschedulable(pod, ref text) => {
                self.count(Figure::Pending(owner(pod)), pod, true);
                self.explain(pod, text.as_deref());
            }
            Event::Deleting(pod, _) | Event::Finished(pod) | Event::Gone(pod) => {
                if let (Event::Deleting(_, Deletion::Taint), Some(node)) = (event, self.places[pod]) {
                    self.count(Figure::EvictedNodes, node, true);
                }
                self.place(pod, None);
            }
            Event::Endpoint(pod, is_ready) => self.count(Figure::Endpoints(owner(pod)), pod, is_ready),
            Event::Revision(set, revision) if is_deployment(history.sets[set].workload) => {
                self.number(Figure::Revisions, &history.sets[set], revision);
            }
            Event::Size(set, size) => self.number(Figure::Sizes, &history.sets[set], size),
            Event::IsAvailable(id, is_available) => self.set(Figure::Available(id), is_available.to_string()),
            Event::Progress(id, progress) => self.set(Figure::Progressing(id), format!("{progress:?}")),
            Event::Desired(id, 0) if !is_deployment(id) => self.set(Figure::Desired(id), String::new()),
            Event::Desired(id, pods) if !is_deployment(id) => self.set(Figure::Desired(id), pods.to_string()),
            Event::JobEnded(id, is_complete) => {
                self.set(Figure::JobEnd(id), if is_complete { "Complete" } else { "Failed" }.to_owned());
            }
            Event::NodeReady(node, is_ready) => self.count(Figure::LostNodes, node, !is_ready),
            Event::NoExecute(node, is_tainted) => self.count(Figure::TaintedNodes, node, is_tainted),
            Event::Drained(node) => self.count(Figure::DrainedNodes, node, true),
            Event::Created(_)
            | Event::Running(_)
            | Event::Ready(..)
            | Event::Revision(..)
            | Event::Available(..)
            | Event::Desired(..)
            | Event::NoSchedule(..)
            | Event::Elected => {}
        }
    }

    fn set(&mut self, figure: Figure, value: String) {
        let value = if value.is_empty() { NONE.to_owned() } else { value };
        self.figures.0.entry(figure).or_default().push((self.now, value));
    }

    fn count(&mut self, figure: Figure, member: usize, is_in: bool) {
        let members = self.members.entry(figure.clone()).or_default();
        if if is_in { members.insert(member) } else { members.remove(&member) } {
            let value = if members.is_empty() { String::new() } else { members.len().to_string() };
            self.set(figure, value);
        }
    }

    fn number(&mut self, figure: fn(usize) -> Figure, set: &'a Set, number: u64) {
        let numbers = self.numbers.entry(figure(set.workload)).or_default();
        numbers.insert(&set.image, number);
        let parts = numbers
            .iter()
            .filter(|(_, number)| **number > 0)
            .map(|(image, number)| format!("{image}={number}"));
        let value = parts.collect::<Vec<_>>().join(" ");
        self.set(figure(set.workload), value);
    }

    fn explain(&mut self, pod: usize, reason: Option<&'a str>) {
        let id = self.history.set_of(pod).workload;
        let before = match reason {
            Some(reason) => self.reasons[id].insert(pod, reason),
            None => self.reasons[id].remove(&pod),
        };
        if before != reason {
            let reasons: BTreeSet<&str> = self.reasons[id].values().copied().collect();
            self.set(Figure::Reasons(id), Vec::from_iter(reasons).join(" "));
        }
    }

    /// A pod has got a node, or is no longer active.
    fn place(&mut self, pod: usize, node: Option<usize>) {
        let (Set { workload, image }, counts) =
            (self.history.set_of(pod), &mut self.counts[self.history.pods[pod].set]);
        std::mem::replace(&mut self.places[pod], node).into_iter().for_each(|before| counts[before] -= 1);
        node.into_iter().for_each(|node| counts[node] += 1);
        let mut classes: BTreeMap<usize, Vec<u64>> = BTreeMap::new();
        for (class, count) in
            self.classes.iter().zip(&*counts).filter(|_| counts.iter().any(|count| *count > 0))
        {
            classes.entry(*class).or_default().push(*count);
        }
        let text = |mut counts: Vec<u64>| {
            counts.sort_unstable();
            counts.iter().map(u64::to_string).collect::<Vec<_>>().join("/")
        };
        self.set(
            Figure::Spread(*workload, image.clone()),
            classes.into_values().map(text).collect::<Vec<_>>().join(" + "),
        );
        self.count(Figure::Pending(*workload), pod, false);
        self.explain(pod, None);
    }
}
