//! Reads the recordings of real engines.
//!
//! A line is one run: what was done, what polls saw afterwards, and the tables at the end. Only what concerns tasks is
//! checked in detail. All else may differ from topic to topic, so that new topics can be read before they can be
//! replayed.
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::Deserialize;
use serde_json::{Map, Value};
use sim_core::model::TaskState;

use super::history::{History, Row, Step, TaskLife};
use crate::recordings::{self, RecordingError};

/// The longest time in a recording: a day. A longer one can only be a mistake, and would be replayed.
const MS_MAX: f64 = 86_400_000.0;

/// A line, as written.
#[derive(Debug, Deserialize)]
struct Line {
    topic: String,
    variant: String,
    run: u32,
    engine: String,
    timeline: Vec<Map<String, Value>>,
    #[serde(rename = "final")]
    tables: Map<String, Value>,
    /// What else the variant needs, such as the programs of the hosts.
    #[serde(flatten)]
    given: Map<String, Value>,
}

/// A recorded run.
#[derive(Debug)]
pub(super) struct EngineRecording {
    pub(super) topic: String,
    pub(super) variant: String,
    /// What else the variant needs.
    pub(super) given: Map<String, Value>,
    pub(super) timeline: Vec<Map<String, Value>>,
    /// The tables and counts at the end.
    pub(super) tables: Map<String, Value>,
    /// The tasks, as polls saw them.
    pub(super) history: History,
}

/// Reads all recordings in files or folders.
pub(super) fn read(paths: &[PathBuf]) -> Result<Vec<EngineRecording>, RecordingError> {
    recordings::lines(paths)?
        .into_iter()
        .map(|line| {
            let parsed: Line = line.parse()?;
            EngineRecording::new(parsed).map_err(|problem| line.place.problem(&problem))
        })
        .collect()
}

impl EngineRecording {
    fn new(line: Line) -> Result<Self, String> {
        let Line { topic, variant, run, engine, timeline, tables, given } = line;
        for (name, text) in [("topic", &topic), ("variant", &variant), ("engine", &engine)] {
            if text.trim().is_empty() {
                return Err(format!("{name}: must not be empty"));
            }
        }
        if run == 0 {
            return Err("run: runs are counted from 1".to_owned());
        }
        if timeline.is_empty() && tables.is_empty() {
            return Err("the run has neither a timeline nor a final table".to_owned());
        }
        let mut history = History { services: tasks(&timeline)?, tables: rows(&tables)?, watched_ms: 0 };
        history.watched_ms = watched(&timeline, &history);
        Ok(EngineRecording { topic, variant, given, timeline, tables, history })
    }

    /// Names of all hosts of which the recording speaks, in order. There is always `h1`.
    pub(super) fn hosts(&self) -> BTreeSet<String> {
        let seen = self.timeline.iter().flat_map(|event| {
            ["node", "on", "engine", "asked_on"].into_iter().filter_map(move |key| event.get(key)?.as_str())
        });
        let listed = self.history.tables.values().flatten().map(|row| row.node.as_str());
        let hosts = seen.chain(listed).chain(["h1"]).filter(|host| !host.is_empty());
        hosts.map(str::to_owned).collect()
    }

    /// Hosts that were managers. There is always `h1`.
    pub(super) fn managers(&self) -> BTreeSet<String> {
        let managers = self.timeline.iter().filter(|event| event.contains_key("manager"));
        let managers = managers.filter_map(|event| event.get("node")?.as_str()).chain(["h1"]);
        managers.map(str::to_owned).collect()
    }

    /// The remarks of the recording, with their times: what was done, and what was noticed.
    pub(super) fn remarks(&self) -> impl Iterator<Item = (i64, &str)> {
        self.timeline.iter().filter_map(|event| Some((ms(event, "ms").ok()??, event.get("what")?.as_str()?)))
    }

    /// When managers first heard of a host after this time. An engine on a busy machine needs seconds for its start, a
    /// simulated one does not.
    pub(super) fn heard_of(&self, host: &str, after: i64) -> i64 {
        let signs = self.timeline.iter().filter_map(|event| {
            let is_ready = event.get("status").is_some_and(|status| status == "ready");
            let at = ms(event, "reported").ok()?.or(ms(event, "ms").ok()?)?;
            let is_sign = event.get("node")? == host && (is_ready || event.contains_key("task"));
            (is_sign && at >= after).then_some(at)
        });
        signs.min().unwrap_or(after)
    }

    /// What clients printed, as noted with each command.
    pub(super) fn outputs(&self) -> impl Iterator<Item = &str> {
        self.timeline.iter().filter_map(|event| event.get("output")?.as_str())
    }

    /// A whole number that the variant needs.
    pub(super) fn number(&self, name: &str) -> Option<u64> {
        self.given.get(name)?.as_u64()
    }
}

/// A time in milliseconds, if the event has this field.
fn ms(event: &Map<String, Value>, name: &str) -> Result<Option<i64>, String> {
    let Some(value) = event.get(name) else { return Ok(None) };
    let number = value.as_f64().ok_or_else(|| format!("{name}: {value} is not a time"))?;
    if number.abs() > MS_MAX {
        return Err(format!("{name}: {number} is more than can be replayed"));
    }
    Ok(Some(number as i64))
}

fn text<'a>(event: &'a Map<String, Value>, name: &str) -> Result<&'a str, String> {
    match event.get(name) {
        None | Some(Value::Null) => Ok(""),
        Some(value) => value.as_str().ok_or_else(|| format!("{name}: {value} is not a text")),
    }
}

fn state(event: &Map<String, Value>, name: &str) -> Result<TaskState, String> {
    let state = text(event, name)?;
    TaskState::from_name(state).ok_or_else(|| format!("{name}: unknown state {state:?}"))
}

/// `any-h2.1#2` is the second task of slot 1 of service `any-h2`.
fn task_name(name: &str) -> Result<(String, String, usize), String> {
    let wrong = || format!("{name:?} is not the name of a task");
    let (place, number) = name.split_once('#').unwrap_or((name, "1"));
    let (service, slot) = place.rsplit_once('.').ok_or_else(wrong)?;
    let number: usize = number.parse().map_err(|_| wrong())?;
    if service.is_empty() || slot.is_empty() || number == 0 {
        return Err(wrong());
    }
    Ok((service.to_owned(), slot.to_owned(), number))
}

type Services = BTreeMap<String, BTreeMap<String, Vec<TaskLife>>>;

/// The lives of all tasks in a timeline.
fn tasks(timeline: &[Map<String, Value>]) -> Result<Services, String> {
    let mut lives: BTreeMap<(String, String, usize), TaskLife> = BTreeMap::new();
    let mut before = i64::MIN;
    for event in timeline {
        let Some(seen) = ms(event, "ms")? else { continue };
        // What stood before the action is listed in no particular order.
        if seen >= 0 && seen < before {
            return Err(format!("ms: {seen} comes after {before}"));
        }
        before = before.max(seen);
        if event.contains_key("task") {
            let life = lives.entry(task_name(text(event, "task")?)?).or_default();
            if text(event, "state")? == "(deleted)" {
                life.deleted = Some(seen);
                continue;
            }
            let at = ms(event, "reported")?.unwrap_or(seen);
            let error = super::history::without_ids(text(event, "error")?);
            let (state, desired) = (state(event, "state")?, state(event, "desired")?);
            if life.steps.last().is_some_and(|last| last.state > state) {
                return Err(format!("{}: a task never goes back to {state}", text(event, "task")?));
            }
            life.add(Step { state, desired, error, at });
        } else if event.contains_key("container") && seen < 0 {
            // A task that nothing happened to is known by its container only. Other containers have no task.
            let name = task_name(text(event, "container")?);
            let Some((mut name, state)) = name.ok().zip(state_of_container(text(event, "status")?)) else {
                continue;
            };
            // Containers of global services are named after the id of their node, tasks after its host.
            if super::history::is_id(&name.1) {
                text(event, "on")?.clone_into(&mut name.1);
            }
            let life = lives.entry(name).or_default();
            if life.steps.is_empty() {
                life.add(Step { state, desired: TaskState::Running, error: String::new(), at: seen });
            }
        }
    }
    let mut services = Services::new();
    for ((service, slot, _), life) in lives {
        services.entry(service).or_default().entry(slot).or_default().push(life);
    }
    Ok(services)
}

/// The state of a task whose container has this status.
fn state_of_container(status: &str) -> Option<TaskState> {
    match status {
        "Up (health: starting)" => Some(TaskState::Starting),
        up if up.starts_with("Up") => Some(TaskState::Running),
        "Exited (0)" => Some(TaskState::Complete),
        _ => None,
    }
}

/// The rows of the `docker service ps` tables at the end, by service.
fn rows(tables: &Map<String, Value>) -> Result<BTreeMap<String, Vec<Row>>, String> {
    let lists: Vec<&Value> = match tables.get("ps") {
        Some(Value::Object(services)) => services.values().collect(),
        Some(list @ Value::Array(_)) => vec![list],
        Some(other) => return Err(format!("ps: {other} is not a table")),
        None => Vec::new(),
    };
    let mut found: BTreeMap<String, Vec<Row>> = BTreeMap::new();
    for line in lists.into_iter().filter_map(Value::as_array).flatten() {
        let line = line.as_str().ok_or_else(|| format!("ps: {line} is not a row"))?;
        let cells: Vec<&str> = line.splitn(5, '|').collect();
        // A message instead of a table, such as "no such service".
        let [name, node, desired, current, error] = cells[..] else { continue };
        let (service, slot, _) = task_name(name.trim())?;
        let (word, ago) = current.trim().split_once(' ').unwrap_or((current.trim(), ""));
        let state =
            |word: &str| TaskState::from_name(word).ok_or_else(|| format!("ps: unknown state {word:?}"));
        let error = error.trim();
        let error = error.strip_prefix('"').and_then(|error| error.strip_suffix('"')).unwrap_or(error);
        found.entry(service).or_default().push(Row {
            slot,
            node: node.trim().to_owned(),
            desired: state(desired.trim())?,
            state: state(word)?,
            error: super::history::without_ids(error),
            age_ms: age(ago),
        });
    }
    Ok(found)
}

/// The time in `21 seconds ago`, as docker's client rounds it.
fn age(text: &str) -> i64 {
    let number = text.split(' ').find_map(|word| word.parse::<i64>().ok());
    let unit = [("hour", 3_600_000), ("minute", 60_000), ("less than a second", 0), ("second", 1_000)];
    let unit = unit.into_iter().find(|(word, _)| text.contains(word)).map_or(0, |(_, unit)| unit);
    number.unwrap_or(1).clamp(0, 10_000) * unit
}

/// How long the tasks were watched: the last event, or the age of the youngest row after the last report.
fn watched(timeline: &[Map<String, Value>], history: &History) -> i64 {
    let last = timeline.iter().filter_map(|event| ms(event, "ms").ok()?).max().unwrap_or(0);
    let steps = history.services.values().flat_map(BTreeMap::values).flatten().flat_map(|life| &life.steps);
    let reported = steps.map(|step| step.at).max();
    let youngest = history.tables.values().flatten().map(|row| row.age_ms).min();
    let by_age = reported.zip(youngest).map(|(at, age)| at + age);
    last.max(by_age.unwrap_or(0)).max(0)
}
