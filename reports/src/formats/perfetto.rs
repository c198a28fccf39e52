//! A run for viewers of traces, such as ui.perfetto.dev: each host is a process, each task a thread, and what a container
//! does a slice. Arrows lead from a command or fault to the containers that started because of it.
//!
//! The format is the JSON of Chrome's trace viewer, with times in microseconds.

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::{ContainerEvent, Fact, FactId, FactRecord, HostId, ObjectId, TaskId};

use crate::analysis::updates::origin;
use crate::wording::time::micros;
use crate::wording::words::typed;

/// The process with commands and faults.
const TIMELINE: usize = 0;
/// The thread of a host that shows when its manager leads.
const MANAGER: usize = 0;
/// The length of an instant event, so that it is visible.
const INSTANT_US: u64 = 1_000;

/// The whole run as one JSON object. It needs the facts of the run.
#[must_use]
pub fn perfetto_json(recording: &Recording) -> String {
    let names = recording.census.names();
    let mut trace = Trace { recording, events: Vec::new(), open: SortedMap::new() };
    trace.name("process_name", TIMELINE, None, "commands and faults");
    for (host, name) in names.hosts() {
        trace.name("process_name", process(host), None, name);
        trace.name("thread_name", process(host), Some(MANAGER), "manager");
    }
    let mut answers = SortedMap::new();
    for record in &recording.facts {
        if let Fact::Answer { command, took, .. } = &record.fact {
            answers.insert(*command, took.as_nanos() / 1_000);
        }
    }
    for record in &recording.facts {
        #[expect(clippy::wildcard_enum_match_arm, reason = "viewers show a few kinds of facts only")]
        match &record.fact {
            Fact::Command { command, line, .. } => {
                let took = answers.get(command).copied().unwrap_or(0);
                trace.instant(record, &typed(line), took);
            }
            _ if let Some(fault) = record.fact.fault() => {
                trace.instant(record, &recording.census.names().fault(fault), 0)
            }
            Fact::Leadership { host, active: true } => {
                trace.open.insert((process(*host), MANAGER), ("leads", record.time));
            }
            Fact::Leadership { host, active: false } => trace.close((process(*host), MANAGER), record.time),
            Fact::Container { task, host, event } => trace.container(record, *task, *host, *event),
            _ => {}
        }
    }
    let open: Vec<Track> = trace.open.keys().copied().collect();
    open.into_iter().for_each(|track| trace.close(track, recording.ended));
    json!({ "displayTimeUnit": "ms", "traceEvents": trace.events }).to_string()
}

/// A process and one of its threads.
type Track = (usize, usize);

struct Trace<'a> {
    recording: &'a Recording,
    events: Vec<Value>,
    /// The open span of each track, and its start time.
    open: SortedMap<Track, (&'static str, SimTime)>,
}

fn process(host: HostId) -> usize {
    host.index() + 1
}

impl Trace<'_> {
    fn name(&mut self, what: &str, process: usize, thread: Option<usize>, name: &str) {
        let mut event = json!({ "ph": "M", "name": what, "pid": process, "args": { "name": name } });
        if let Some(thread) = thread {
            event["tid"] = thread.into();
        }
        self.events.push(event);
    }

    fn slice(&mut self, (process, thread): Track, name: &str, start: u64, length: u64) {
        self.events.push(json!({
            "ph": "X", "name": name, "pid": process, "tid": thread, "ts": start, "dur": length,
        }));
    }

    fn instant(&mut self, record: &FactRecord, name: &str, length: u64) {
        self.slice((TIMELINE, 0), name, micros(record.time), length.max(INSTANT_US));
    }

    /// Closes the open span of a track, if it has one.
    fn close(&mut self, track: Track, time: SimTime) {
        if let Some((name, start)) = self.open.remove(&track) {
            self.slice(track, name, micros(start), micros(time) - micros(start));
        }
    }

    fn container(&mut self, record: &FactRecord, task: TaskId, host: HostId, event: ContainerEvent) {
        let track = (process(host), task.index() + 1);
        let next = match event {
            ContainerEvent::Pulling => Some("pulls its image"),
            ContainerEvent::Created => Some("is created"),
            ContainerEvent::Started | ContainerEvent::Unmanaged => Some("runs"),
            ContainerEvent::StopSignal => Some("stops"),
            ContainerEvent::Pulled | ContainerEvent::Exited { .. } | ContainerEvent::Lost => None,
            ContainerEvent::Healthy | ContainerEvent::Unhealthy | ContainerEvent::Killed => return,
        };
        self.close(track, record.time);
        let Some(next) = next else { return };
        self.open.insert(track, (next, record.time));
        if event == ContainerEvent::Started {
            let name = self.recording.census.task_name(task);
            self.name("thread_name", track.0, Some(track.1), &name);
            self.arrow(record.id, track, record.time);
        }
    }

    /// An arrow from the command or fault that led to a fact.
    fn arrow(&mut self, fact: FactId, (process, thread): Track, time: SimTime) {
        let Some(origin) = origin(self.recording, fact) else { return };
        let arrow = |phase: &str, process: usize, thread: usize, at: u64| {
            json!({
                "ph": phase, "bp": "e", "name": "because", "cat": "cause", "id": fact.0,
                "pid": process, "tid": thread, "ts": at,
            })
        };
        self.events.push(arrow("s", TIMELINE, 0, micros(origin.time)));
        self.events.push(arrow("f", process, thread, micros(time)));
    }
}
