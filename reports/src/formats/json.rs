//! A run as one JSON object, for programs (schema `swarm-sim/run/1`).
//!
//! States have SwarmKit's names, times are nanoseconds since the start, hashes are 16 hexadecimal digits. Every key is
//! always present, except `script`, `fast_forward` and `long_run` in a run without them; missing values are `null` or an empty list.

use std::io::{self, Write};

use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::{Map, Value, json};
use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::metrics::{Label, Measurement};
use sim_core::model::{Fact, NodeId, PortConfig, ServiceId, Task};
use sim_core::progress::{ProgressEnd, ServiceProgress};

use crate::analysis::answer::RunAnswer;
use crate::analysis::lasting::LastingHarm;

use crate::analysis::run::is_long_run;
use crate::analysis::untested::Untested;
use crate::formats::answer::{answer_json, incident_json};
use crate::formats::controllers::controllers_json;
use crate::formats::harms::harms_json;
use crate::formats::long_run::long_run_json;
use crate::formats::losses::{avoidable_losses_json, losses_json};
use crate::formats::obstacles::{recovery_json, updates_json};
use crate::formats::placement::placement_json;
use crate::formats::summary_json::summary_json;
use crate::formats::traffic::{SourceJson, sources_json};
use crate::formats::verdict::hash;
use crate::wording::answer::AnswerWords;
use crate::wording::locale::Locale;
use crate::wording::words::typed;
use crate::{ExpectationResult, ExpectationStatus, Run};

/// The run as a formatted JSON object, without what prevents losses.
#[must_use]
pub fn run_json(run: &Run<'_>) -> String {
    format!("{:#}\n", json!(RunJson::of(&RunAnswer::of(run))))
}

/// The object of a run, which can be written without holding the seconds of its traffic in memory.
pub struct RunJson<'a> {
    /// All keys in their order. That of the traffic has no value.
    object: Value,
    traffic: Vec<SourceJson<'a>>,
}

const TRAFFIC: &str = "traffic";

impl<'a> RunJson<'a> {
    /// The object of a run whose answer is derived.
    #[must_use]
    pub fn of(answer: &RunAnswer<'a>) -> Self {
        RunJson { object: without_traffic(answer), traffic: sources_json(answer.run).collect() }
    }

    /// Adds a key at the end.
    pub fn insert(&mut self, key: &str, value: Value) {
        self.object[key] = value;
    }

    /// Writes it with indentation and a final line feed.
    ///
    /// # Errors
    /// Those of the writer.
    pub fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        serde_json::to_writer_pretty(&mut *out, self)?;
        writeln!(out)
    }
}

impl Serialize for RunJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        for (key, value) in self.object.as_object().into_iter().flatten() {
            match key.as_str() {
                TRAFFIC => map.serialize_entry(key, &self.traffic)?,
                _ => map.serialize_entry(key, value)?,
            }
        }
        map.end()
    }
}

fn without_traffic(answer: &RunAnswer<'_>) -> Value {
    let run = answer.run;
    let words = AnswerWords::new(answer, Locale::ENGLISH);
    let scenario = run.scenario;
    let states: Vec<Value> =
        run.state_hashes.iter().map(|(time, state)| json!([time.as_nanos(), hash(*state)])).collect();
    let metrics: Vec<Value> =
        run.recording.measurements.iter().map(|measurement| metric(measurement, run.recording)).collect();
    let mut object = json!({
        "schema": "swarm-sim/run/1",
        "scenario": {
            "name": scenario.name,
            "file": scenario.file,
            "seed": scenario.seed,
            "params": scenario.params_json(),
        },
        "ended_ns": run.recording.ended.as_nanos(),
        "passed": if run.notes.is_exploration && run.passed() { Value::Null } else { run.passed().into() },
        "expectations": run.expectations.iter().map(expectation).collect::<Vec<_>>(),
        "untested": run.notes.untested.iter().map(Untested::json).collect::<Vec<_>>(),
        "unexpected_harm": unexpected_harm(run),
        "violations": violations(run),
        "commands": commands(run),
        "nodes": nodes(run),
        "services": services(run),
        "tasks": tasks(run),
        "metrics": metrics,
        TRAFFIC: Value::Null,
        "lost_requests": losses_json(answer, Locale::ENGLISH),
        "harms": harms_json(run.recording),
        "answer": answer_json(&words),
        "summary": summary_json(&words),
        "incidents": (0..answer.incidents.len()).map(|index| incident_json(&words, index)).collect::<Vec<_>>(),
        "recoveries": run.recording.recoveries().iter().map(recovery_json).collect::<Value>(),
        "updates": updates_json(run.recording),
        "avoidable_losses": avoidable_losses_json(answer),
        "placement": placement_json(run.placement.as_ref(), run),
        "raft": run.raft.map(|raft| raft.json(run.recording.census.names())),
        "hash": {
            "trace": hash(run.trace_hash),
            "state": hash(run.state_hash()),
            "states": states,
        },
    });
    if let logs @ [_, ..] = &run.notes.controllers[..] {
        object["controllers"] = controllers_json(logs);
    }
    if let Some(skipped) = run.view.skipped_time(run.recording.ended) {
        let (simulated, total) = crate::wording::pace::simulated_requests(run);
        object["fast_forward"] =
            json!({ "skipped_ns": skipped.as_nanos(), "requests": total, "simulated_requests": simulated });
    }
    if is_long_run(run.view.setup()) {
        object["long_run"] = long_run_json(&words);
    }
    if let Some(sites) = crate::formats::long_run::sites::sites_json(answer) {
        object["sites"] = sites;
    }
    if let Some(lines) = crate::formats::shell::transcript_json(run) {
        object["script"] = lines;
    }
    object
}

/// An expectation with what was seen.
pub(crate) fn expectation(expectation: &ExpectationResult) -> Value {
    let ExpectationResult { place, text, seen, because, verdict } = expectation;
    let verdict = match verdict {
        ExpectationStatus::Passed => "passed",
        ExpectationStatus::Failed => "failed",
        ExpectationStatus::NotReached => "not reached",
    };
    json!({ "place": place, "expected": text, "verdict": verdict, "seen": seen, "because": because })
}

fn unexpected_harm(run: &Run<'_>) -> Value {
    run.notes.unexpected.iter().map(harm_json).collect()
}

/// An element of `unexpected_harm`.
#[must_use]
pub fn harm_json(harm: &LastingHarm) -> Value {
    json!({ "kind": harm.kind.name(), "subject": harm.subject, "text": harm.to_string() })
}

fn violations(run: &Run<'_>) -> Vec<Value> {
    let violation = |violation: &sim_core::Violation| {
        json!({
            "invariant": violation.invariant,
            "time_ns": violation.time.as_nanos(),
            "event": violation.event,
            "seen": violation.what,
        })
    };
    run.violations.iter().map(violation).collect()
}

/// Every command with its answer, which is null if there was none before the end, and the output of its client while it
/// waited for the service.
fn commands(run: &Run<'_>) -> Vec<Value> {
    let mut commands = Vec::new();
    let mut places = SortedMap::new();
    for record in &run.recording.facts {
        if let Fact::Command { command, host, line } = &record.fact {
            let name = run.scenario.command_names.iter().find(|(id, _)| id == command);
            places.insert(*command, commands.len());
            commands.push(json!({
                "id": name.map(|(_, name)| name),
                "time_ns": record.time.as_nanos(),
                "on": run.recording.census.names().host(*host),
                "line": typed(line),
                "answer": Value::Null,
                "progress": [],
            }));
        }
        if let Fact::Answer { command, exit, stdout, stderr, took } = &record.fact {
            let place = places.get(command).expect("an answer follows its command");
            commands[*place]["answer"] =
                json!({ "exit": exit, "stdout": **stdout, "stderr": **stderr, "took_ns": took.as_nanos() });
        }
    }
    for waited in &run.recording.progress {
        let list = &mut commands[places[&waited.command]]["progress"];
        list.as_array_mut().expect("it was made above").push(progress(run, waited));
    }
    commands
}

/// The output of a client while it waited for a service. Without an exit code, the client is still waiting or died with
/// its host.
fn progress(run: &Run<'_>, waited: &ServiceProgress) -> Value {
    let (ended, exit, error) = match &waited.end {
        None => (None, None, None),
        Some((at, ProgressEnd::Lost)) => (Some(at), None, None),
        Some((at, ProgressEnd::Failed(text))) => (Some(at), Some(1), Some(text)),
        Some((at, ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver)) => {
            (Some(at), Some(0), None)
        }
    };
    json!({
        "service": waited.service.text(run.view.seed()),
        "began_ns": waited.began.as_nanos(),
        "ended_ns": ended.map(|at| at.as_nanos()),
        "exit": exit,
        "lines": waited.lines,
        "error": error,
    })
}

fn nodes(run: &Run<'_>) -> Vec<Value> {
    let objects = &run.recording.census;
    let seed = run.view.seed();
    let nodes = objects.nodes().filter(|(_, node)| !node.removed);
    nodes
        .map(|(id, node)| {
            json!({
                "id": id.text(seed),
                "name": objects.node_name(id),
                "state": node.state.name(),
                "availability": node.availability.name(),
                "role": node.role.name(),
                "manager": manager_status(run, id),
                "running": node.running,
                "alive": objects.alive_on_host(node.host),
            })
        })
        .collect()
}

/// The manager status of a node in docker's words. None for a worker, and if no manager is running.
fn manager_status(run: &Run<'_>, node: NodeId) -> Option<&'static str> {
    let status = run.view.manager_status(node)?;
    let reachability = if status.reachable { "reachable" } else { "unreachable" };
    Some(if status.leader { "leader" } else { reachability })
}

fn services(run: &Run<'_>) -> Vec<Value> {
    let objects = &run.recording.census;
    let seed = run.view.seed();
    let listings: SortedMap<ServiceId, (u64, u64)> = run
        .view
        .service_listings()
        .iter()
        .map(|listing| (listing.service.id, (listing.running, listing.desired)))
        .collect();
    let services = objects.services().filter(|(_, service)| !service.removed);
    services
        .map(|(id, service)| {
            let replicas = listings.get(&id).map(|(running, desired)| format!("{running}/{desired}"));
            json!({
                "id": id.text(seed),
                "name": service.name,
                "mode": service.mode.name(),
                "image": service.image,
                "replicas": replicas,
                "desired": service.desired(),
                "running": service.counts.running,
                "alive": objects.alive_of_service(id),
                "pending": service.counts.pending,
                "tasks": service.counts.tasks,
                "update": service.update.map(|state| state.name()),
            })
        })
        .collect()
}

fn tasks(run: &Run<'_>) -> Vec<Value> {
    let Some(store) = run.view.store() else { return Vec::new() };
    store.tasks().map(|stored| task(stored, run)).collect()
}

fn task(task: &Task, run: &Run<'_>) -> Value {
    let objects = &run.recording.census;
    let seed = run.view.seed();
    json!({
        "id": task.id.text(seed),
        "name": objects.task_name(task.id),
        "service": task.service.map(|service| objects.service_name(service)),
        "slot": task.slot.0,
        "node": task.node.map(|node| objects.node_name(node)),
        "desired": task.desired_state.name(),
        "state": task.status.state.name(),
        "since_ns": task.status.timestamp.map(|time| time.as_nanos()),
        "error": task.status.err,
        "ports": task.status.ports.iter().map(port).collect::<Vec<_>>(),
    })
}

/// A port of the task's node that leads to the task.
fn port(port: &PortConfig) -> Value {
    json!({
        "published": port.published_port,
        "target": port.target_port,
        "protocol": port.protocol.name(),
    })
}

pub(crate) fn metric(measurement: &Measurement, recording: &Recording) -> Value {
    let mut labels = Map::new();
    for label in &measurement.labels {
        let (key, value) = match label {
            Label::Service(service) => ("service", recording.census.unique_service_name(*service).into()),
            Label::Node(node) => ("node", recording.census.node_name(*node).into()),
            Label::Host(host) => ("host", recording.census.names().host(*host).into()),
            Label::Traffic(traffic) => ("traffic", recording.census.names().traffic(*traffic).into()),
            Label::Cause(cause) => ("cause", cause.name().into()),
            Label::Fault(fact) => {
                let fault = recording.census.faults().get(*fact).expect("labels name faults that struck");
                labels.insert("fact".to_owned(), fact.0.into());
                ("fault", recording.census.names().fault(&fault.kind).into())
            }
        };
        labels.insert(key.to_owned(), value);
    }
    json!({ "name": measurement.kind().name, "labels": labels, "value": measurement.value })
}
