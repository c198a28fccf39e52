//! Builds the scenario of a recorded run from its set-up. The recorded requests play no part in it.
use std::collections::BTreeMap;

use scenarios::Scenario;
use serde_json::{Value, json};

use super::recording::{Event, Image, MeshRecording, Source, Step};
use crate::scenario::millis;

/// The simulated time of the first action.
pub(super) const ACTION_MS: i64 = 120_000;
/// How long the recording machine took to create a container, and from the end of a program to that of its container.
const PREPARE_MS: i64 = 10;
const STOP_MS: i64 = 240;
/// How long it usually took to start a container.
const START_MS: i64 = 400;
/// The time from `service create` until a node prepares the task.
const SCHEDULING_MS: i64 = 60;
/// How much earlier tasks start if one gets sick. It is sick from a certain age on, which its replacement must not reach.
/// The phase of the health checks stays, since usual intervals divide a minute.
const SICK_LEAD_MS: i64 = 60_000;
/// The time after the last request in which all requests end.
const TIMEOUT_MS: i64 = 11_000;
/// The first version of Linux with linear SYN timeouts.
const LINEAR_SINCE: (u32, u32) = (6, 5);

/// The scenario, or why there is none.
pub(super) fn of(recording: &MeshRecording) -> Result<Scenario, String> {
    let (manager, workers) = recording.nodes.split_first().ok_or("`nodes` is empty")?;
    let start_ms = start_ms(recording);
    let mut images: BTreeMap<&str, Value> =
        recording.images.iter().map(|(name, recorded)| (name.as_str(), image(recorded, start_ms))).collect();
    let setup: Vec<String> = recording.setup.iter().map(String::as_str).map(command).collect();
    let mut timeline = vec![(setup_ms(recording, start_ms), "docker", json!(setup))];
    for source in &recording.traffic {
        timeline.push((source.from_ms, "traffic", traffic(source, &recording.kernel)?));
    }
    for step in &recording.steps {
        match action(step, &recording.nodes)? {
            Action::Entry(key, value) => timeline.push((step.at_ms, key, value)),
            Action::Sicken(replica) => sicken(replica, step.at_ms, recording, &mut images)?,
        }
    }
    timeline.sort_by_key(|(at, ..)| *at);
    let ends = recording.traffic.iter().map(|source| source.until_ms);
    let step_ends = recording.steps.iter().map(|step| step.at_ms + i64::from(step.for_ms.unwrap_or(0)));
    let until = ends.chain(step_ends).max().unwrap_or(0) + TIMEOUT_MS;
    let entries: Vec<Value> = timeline
        .into_iter()
        .map(|(at, key, value)| json!({ "at": millis(ACTION_MS + at), key: value }))
        .collect();
    let file = json!({
        "name": "recorded",
        "cluster": { "managers": [manager], "workers": workers, "settings": { "ties": "seeded" } },
        "images": images,
        "timeline": entries,
        "until": millis(ACTION_MS + until),
    });
    crate::scenario::parse(&file)
}

/// How long containers took to start in this run, on average. Three engines shared one processor, so this depends on
/// how many start at once and on their networks.
fn start_ms(recording: &MeshRecording) -> i64 {
    let starting: BTreeMap<&str, i64> =
        recording.times_of(Event::TaskStarting).map(|(at, task)| (task, at)).collect();
    let started = recording.times_of(Event::ContainerStarted);
    let spans = started.filter_map(|(at, task)| Some((at - starting.get(task)?).max(0)));
    let (sum, count) = spans.fold((0, 0), |(sum, count), span| (sum + span, count + 1));
    if count == 0 { START_MS } else { sum / count }
}

/// The time of the set-up commands at which the first tasks start as recorded.
fn setup_ms(recording: &MeshRecording, start_ms: i64) -> i64 {
    let created = recording.first_tasks().filter_map(|(_, task)| {
        let pull = recording.images.get(&task.image).and_then(|image| image.pull_ms).unwrap_or(0);
        Some(task.started_ms? - start_ms - PREPARE_MS - SCHEDULING_MS - i64::from(pull))
    });
    let lead = if recording.steps.iter().any(|step| step.sick_task.is_some()) { SICK_LEAD_MS } else { 0 };
    created.min().map_or(-ACTION_MS / 2, |at| (at - lead).max(-ACTION_MS))
}

fn image(image: &Image, start_ms: i64) -> Value {
    let Image { listens_after_ms, takes_ms, on_stop, pull_ms, exit_after_ms } = image;
    let mut value = json!({
        "prepare": millis(PREPARE_MS),
        "start": millis(start_ms),
        "stop": millis(STOP_MS),
        "on_stop": on_stop,
        "server": { "listens_after": millis(listens_after_ms), "takes": millis(takes_ms) },
    });
    if let Some(pull) = pull_ms {
        value["pull"] = json!(millis(pull));
    }
    if let Some(after) = exit_after_ms {
        value["exit"] = json!({ "code": 1, "after": millis(after) });
    }
    value
}

/// A command line as it was run: without waiting for tasks. A dollar sign is not a parameter.
fn command(line: &str) -> String {
    let line = line.replace('$', "$$");
    let words: Vec<&str> = line.splitn(3, ' ').collect();
    match words[..] {
        ["service", verb @ ("create" | "update" | "scale" | "rollback"), rest] => {
            format!("service {verb} --detach {rest}")
        }
        _ => line.clone(),
    }
}

fn traffic(source: &Source, kernel: &str) -> Result<Value, String> {
    let mut numbers = kernel.split('.').map(str::parse::<u32>);
    let (Some(Ok(major)), Some(Ok(minor))) = (numbers.next(), numbers.next()) else {
        return Err(format!("the kernel `{kernel}` is not a version such as 6.12"));
    };
    let mut value = json!({
        "name": source.name,
        "to": source.to,
        "rate": format!("{}/s", source.rate),
        "for": millis(source.until_ms - source.from_ms),
        "keep_alive": source.keep_alive,
        "retransmission": if (major, minor) < LINEAR_SINCE { "linux-6.1" } else { "linux-6.12" },
    });
    let optional = [
        ("through", json!(source.through)),
        ("from", json!(source.from)),
        ("clients", json!(source.clients)),
        ("addresses", json!(source.addresses.or(source.through.as_ref().map(|_| 1)))),
        ("source_ports", json!(source.source_ports.map(|range| range.div_ceil(2)))),
    ];
    for (key, given) in optional.into_iter().filter(|(_, given)| !given.is_null()) {
        value[key] = given;
    }
    Ok(value)
}

/// What a step does.
enum Action<'a> {
    /// The key and the value of an entry of the timeline.
    Entry(&'static str, Value),
    /// The health checks of a replica fail from now on.
    Sicken(&'a str),
}

fn action<'a>(step: &'a Step, nodes: &[String]) -> Result<Action<'a>, String> {
    let Step { at_ms, docker, crash, restart, kill_task, sick_task, block, cut, port, for_ms } = step;
    let fault = |mut fault: Value| {
        if let Some(lasts) = for_ms {
            fault["for"] = json!(millis(lasts));
        }
        Action::Entry("fault", fault)
    };
    let sides = |apart: &[String]| {
        let others: Vec<&String> = nodes.iter().filter(|node| !apart.contains(node)).collect();
        json!([apart, others])
    };
    let actions = [
        docker.as_deref().map(|line| Action::Entry("docker", json!(command(line)))),
        crash.as_ref().map(|nodes| fault(json!({ "crash": nodes.names() }))),
        restart.as_ref().map(|nodes| fault(json!({ "restart": nodes.names() }))),
        kill_task.as_ref().map(|replica| fault(json!({ "kill_task": replica }))),
        sick_task.as_deref().map(Action::Sicken),
        block.as_ref().map(|nodes| fault(json!({ "block": sides(nodes.names()), "port": port }))),
        cut.as_ref().map(|nodes| fault(json!({ "cut": sides(nodes.names()) }))),
    ];
    let mut actions = actions.into_iter().flatten();
    let keys_fit =
        port.is_some() == block.is_some() && (for_ms.is_none() || block.is_some() || cut.is_some());
    match (actions.next(), actions.next()) {
        (Some(action), None) if keys_fit => Ok(action),
        _ => Err(format!(
            "the step at {at_ms} ms must have one action; `port` belongs to `block`, and `for_ms` to `block` or `cut`"
        )),
    }
}

/// Lets the checks of a task fail from a time on, as those of its image on its node.
fn sicken(
    replica: &str,
    at_ms: i64,
    recording: &MeshRecording,
    images: &mut BTreeMap<&str, Value>,
) -> Result<(), String> {
    let unknown = || format!("`sick_task`: {replica} must be a task that ran before the first request");
    let (_, task) = recording.first_tasks().find(|(name, _)| *name == replica).ok_or_else(unknown)?;
    let (node, started_ms) = task.node.as_ref().zip(task.started_ms).ok_or_else(unknown)?;
    let alike =
        recording.first_tasks().filter(|(_, other)| other.node == task.node && other.image == task.image);
    if alike.count() > 1 {
        return Err(format!("`sick_task`: {replica} shares its node with another task of its image"));
    }
    let image =
        images.get_mut(task.image.as_str()).ok_or_else(|| format!("{} is not in `images`", task.image))?;
    image["on"][node] = json!({ "health": { "until": millis(SICK_LEAD_MS + at_ms - started_ms) } });
    Ok(())
}
