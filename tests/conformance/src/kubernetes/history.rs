//! What happened in a run, in one form for recordings and for the model. Objects are indexes, and times milliseconds.
use std::collections::BTreeMap;

use kubernetes::fact::{Deletion, Endpoint, NodeEvent, PodEvent, Progress, SetEvent, WorkloadEvent};
use kubernetes::{Fact, Outcome};
use serde_json::Value;

use super::recording::{Recording, TIME_MAX_MS};

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    pub(super) sets: Vec<Set>,
    /// In order of creation.
    pub(super) pods: Vec<Pod>,
    pub(super) events: Vec<(u64, Event)>,
    /// True if a brake on eviction has acted. Only the model says so.
    pub(super) has_braked: bool,
}

/// The pods of a workload that have one image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Set {
    pub(super) workload: usize,
    pub(super) image: String,
}

#[derive(Clone, Debug)]
pub(super) struct Pod {
    pub(super) name: String,
    pub(super) set: usize,
}

/// Each begins with its pod, set, workload or node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Event {
    Created(usize),
    Bound(usize, usize),
    /// A pod fits on no node. The text is the first sentence of the scheduler's message, if that was recorded.
    Unschedulable(usize, Option<String>),
    Running(usize),
    Ready(usize, bool),
    Finished(usize),
    Deleting(usize, Deletion),
    Gone(usize),
    Endpoint(usize, bool),
    Revision(usize, u64),
    Size(usize, u64),
    Available(usize, u64),
    IsAvailable(usize, bool),
    Progress(usize, Progress),
    Desired(usize, u64),
    /// True if the job is complete, false if it has failed.
    JobEnded(usize, bool),
    NodeReady(usize, bool),
    NoExecute(usize, bool),
    /// The taints that keep pods away: that of a cordon, and any other. Only recordings have it.
    NoSchedule(usize, bool, bool),
    Drained(usize),
    Elected,
}

const PROGRESS: [Progress; 4] = [
    Progress::NewReplicaSetCreated,
    Progress::ReplicaSetUpdated,
    Progress::NewReplicaSetAvailable,
    Progress::ProgressDeadlineExceeded,
];

impl History {
    pub(super) fn set_of(&self, pod: usize) -> &Set {
        &self.sets[self.pods[pod].set]
    }

    /// The events from one time up to and including another.
    pub(super) fn between(&self, from: u64, to: u64) -> &[(u64, Event)] {
        let end = self.events.partition_point(|(time, _)| *time <= to);
        &self.events[self.events.partition_point(|(time, _)| *time < from).min(end)..end]
    }

    /// The history of a run of the model whose first step was at the time `offset`.
    pub(super) fn of_model(outcome: &Outcome, offset: u64) -> Self {
        let store = &outcome.store;
        let sets =
            store.sets().map(|(_, set)| Set { workload: set.workload.0, image: set.template.image.clone() });
        let pods = store.pods().map(|(id, pod)| Pod { name: store.pod_name(id), set: pod.set.0 });
        let events = outcome.facts.iter().filter_map(|record| {
            Some(((record.time.as_nanos() / 1_000_000).saturating_sub(offset), event_of(&record.fact)?))
        });
        let has_braked = outcome.facts.iter().any(|record| matches!(record.fact, Fact::Brake(..)));
        History { sets: sets.collect(), pods: pods.collect(), events: events.collect(), has_braked }
    }

    pub(super) fn read(recording: &Recording, events: &[Vec<Value>]) -> Result<Self, String> {
        let mut reader = Reader { recording, history: History::default(), names: BTreeMap::new(), time: 0 };
        for event in events {
            reader
                .read(event)
                .map_err(|problem| format!("event {}: {problem}", Value::from(event.clone())))?;
        }
        Ok(reader.history)
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the model says more than a recording")]
fn event_of(fact: &Fact) -> Option<Event> {
    Some(match *fact {
        Fact::Pod(pod, PodEvent::Created) => Event::Created(pod.0),
        Fact::Pod(pod, PodEvent::Bound(node)) => Event::Bound(pod.0, node.0),
        Fact::Pod(pod, PodEvent::Unschedulable(ref text)) => {
            Event::Unschedulable(pod.0, Some(text.to_string()))
        }
        Fact::Pod(pod, PodEvent::Running | PodEvent::Restarted(_)) => Event::Running(pod.0),
        Fact::Pod(pod, PodEvent::Ready(is_ready)) => Event::Ready(pod.0, is_ready),
        Fact::Pod(pod, PodEvent::Finished(_)) => Event::Finished(pod.0),
        Fact::Pod(pod, PodEvent::Deleting(why)) => Event::Deleting(pod.0, why),
        Fact::Pod(pod, PodEvent::Gone) => Event::Gone(pod.0),
        Fact::Pod(pod, PodEvent::Endpoint(state)) => Event::Endpoint(pod.0, state == Some(Endpoint::Ready)),
        Fact::Set(set, SetEvent::Revision(revision)) => Event::Revision(set.0, revision),
        Fact::Set(set, SetEvent::Size(size)) => Event::Size(set.0, size),
        Fact::Set(set, SetEvent::Status(status)) => Event::Available(set.0, status.available),
        Fact::Workload(id, WorkloadEvent::Available(is)) => Event::IsAvailable(id.0, is),
        Fact::Workload(id, WorkloadEvent::Progress(progress)) => Event::Progress(id.0, progress),
        Fact::Workload(id, WorkloadEvent::Desired(pods)) => Event::Desired(id.0, pods),
        Fact::Workload(id, WorkloadEvent::Complete) => Event::JobEnded(id.0, true),
        Fact::Workload(id, WorkloadEvent::Failed) => Event::JobEnded(id.0, false),
        Fact::Node(node, NodeEvent::Ready(is_ready)) => Event::NodeReady(node.0, is_ready),
        Fact::Node(node, NodeEvent::Tainted(is_tainted)) => Event::NoExecute(node.0, is_tainted),
        Fact::Node(node, NodeEvent::Drained) => Event::Drained(node.0),
        Fact::Elected(_) => Event::Elected,
        _ => return None,
    })
}

struct Reader<'a> {
    recording: &'a Recording,
    history: History,
    /// Pods and sets. Only the names of sets have a slash.
    names: BTreeMap<String, usize>,
    time: u64,
}

const UNKNOWN: &str = "it is of no known kind";

impl Reader<'_> {
    fn read(&mut self, event: &[Value]) -> Result<(), String> {
        let time = event.first().and_then(Value::as_i64).filter(|time| *time <= TIME_MAX_MS.cast_signed());
        // The order counts, in which the events were stored.
        self.time = self.time.max(time.ok_or("it must begin with its time")?.try_into().unwrap_or(0));
        let words: Vec<&str> = event[1..].iter().map(|word| word.as_str().unwrap_or("")).collect();
        let number = || {
            let number = event.get(4).and_then(Value::as_u64).filter(|number| *number <= u32::MAX.into());
            number.ok_or("a number is missing")
        };
        let (recording, time) = (self.recording, self.time);
        let event = match words[..] {
            ["pod", name, "created", owner, ..] => self.create(name, owner)?,
            ["pod", name, ref rest @ ..] => self.pod_event(self.known(name, false)?, rest)?,
            ["endpoint", pod, state @ ("ready" | "unready" | "draining" | "terminating" | "removed")] => {
                Event::Endpoint(self.known(pod, false)?, state == "ready")
            }
            ["set", name, "revision", _, image] => {
                let set = self.set(name.rsplit_once('/').ok_or(UNKNOWN)?.0, image)?;
                self.names.insert(name.to_owned(), set);
                Event::Revision(set, number()?)
            }
            ["set", name, "size", _] => Event::Size(self.known(name, true)?, number()?),
            ["set", name, "available", _] => Event::Available(self.known(name, true)?, number()?),
            ["deployment", name, "Available", "True", "MinimumReplicasAvailable"]
            | ["deployment", name, "Available", "False", "MinimumReplicasUnavailable"] => {
                Event::IsAvailable(recording.workload(name)?, words[3] == "True")
            }
            // A controller that meets its own new set again says so for a moment.
            ["deployment", name, "Progressing", "True", "FoundNewReplicaSet"] => {
                Event::Progress(recording.workload(name)?, Progress::NewReplicaSetCreated)
            }
            ["deployment", name, "Progressing", status, reason] => {
                let status_of =
                    |progress| if progress == Progress::ProgressDeadlineExceeded { "False" } else { "True" };
                let is_it =
                    |progress: &Progress| format!("{progress:?}") == reason && status_of(*progress) == status;
                Event::Progress(recording.workload(name)?, PROGRESS.into_iter().find(is_it).ok_or(UNKNOWN)?)
            }
            ["daemonset", name, "desired", _] => Event::Desired(recording.workload(name)?, number()?),
            ["job", name, "Complete", _] | ["job", name, "Failed", "BackoffLimitExceeded"] => {
                Event::JobEnded(recording.workload(name)?, words[2] == "Complete")
            }
            ["node", name, "ready", status] => Event::NodeReady(recording.node(name)?, status == "True"),
            ["node", name, "taints", _] => {
                let (node, taints) = (recording.node(name)?, event[4].as_array().ok_or(UNKNOWN)?);
                let has = |taint: &str| taints.iter().any(|listed| listed == taint);
                let is_repelling = has("unreachable:NoSchedule") || has("not-ready:NoSchedule");
                let no_schedule = Event::NoSchedule(node, has("unschedulable:NoSchedule"), is_repelling);
                self.history.events.push((time, no_schedule));
                Event::NoExecute(node, has("unreachable:NoExecute"))
            }
            ["leader", "elected"] => Event::Elected,
            ["kubectl", line] => {
                match line.strip_prefix("node/").and_then(|rest| rest.strip_suffix(" drained")) {
                    Some(node) => Event::Drained(recording.node(node)?),
                    None => return Ok(()),
                }
            }
            ["job", _, "FailureTarget" | "SuccessCriteriaMet", _]
            | ["budget", _, "allows", _]
            | ["kubectl-exit", _] => {
                return Ok(());
            }
            _ => return Err(UNKNOWN.to_owned()),
        };
        // A pod that is ready at once has no event for its start.
        if let Event::Ready(pod, true) = event {
            self.history.events.push((time, Event::Running(pod)));
        }
        self.history.events.push((time, event));
        Ok(())
    }

    fn pod_event(&self, pod: usize, words: &[&str]) -> Result<Event, String> {
        Ok(match *words {
            ["bound", node] => Event::Bound(pod, self.recording.node(node)?),
            ["unschedulable"] => Event::Unschedulable(pod, None),
            ["unschedulable", text] => Event::Unschedulable(
                pod,
                text.split_inclusive(". ").next().map(|first| first.trim_end().to_owned()),
            ),
            ["running"] | ["restarted", _] => Event::Running(pod),
            [state @ ("ready" | "unready")] => Event::Ready(pod, state == "ready"),
            ["succeeded" | "failed"] => Event::Finished(pod),
            ["deleting"] => Event::Deleting(pod, Deletion::Unwanted),
            ["deleting", "DeletionByTaintManager"] => Event::Deleting(pod, Deletion::Taint),
            ["deleting", "EvictionByEvictionAPI"] => Event::Deleting(pod, Deletion::Drain),
            ["gone"] => Event::Gone(pod),
            _ => return Err(UNKNOWN.to_owned()),
        })
    }

    fn known(&self, name: &str, is_set: bool) -> Result<usize, String> {
        let found = self.names.get(name).copied().filter(|_| name.contains('/') == is_set);
        found.ok_or_else(|| format!("{name} has not been created"))
    }

    fn set(&mut self, workload: &str, image: &str) -> Result<usize, String> {
        if !self.recording.images.contains_key(image) {
            return Err(format!("unknown image: {image}"));
        }
        let (set, sets) = (
            Set { workload: self.recording.workload(workload)?, image: image.to_owned() },
            &mut self.history.sets,
        );
        Ok(sets.iter().position(|other| *other == set).unwrap_or_else(|| {
            sets.push(set);
            sets.len() - 1
        }))
    }

    fn create(&mut self, name: &str, owner: &str) -> Result<Event, String> {
        let workload = name.rsplit_once('-').filter(|_| !name.contains('/')).ok_or(UNKNOWN)?.0;
        let set = self.known(owner, true).or_else(|_| self.set(workload, owner))?;
        let pod = self.history.pods.len();
        if self.names.insert(name.to_owned(), pod).is_some() {
            return Err(format!("duplicate pod: {name}"));
        }
        self.history.pods.push(Pod { name: name.to_owned(), set });
        Ok(Event::Created(pod))
    }
}
