//! One recorded run, as a line of a file. Times are milliseconds since the first action.
use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::recordings::distinct;

/// The earliest and the latest time that can be replayed.
const TIMES_MS: std::ops::RangeInclusive<i64> = -50_000..=3_600_000;
/// The most requests of one source.
const REQUESTS_MAX: u64 = 1_000_000;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct MeshRecording {
    pub(super) experiment: String,
    pub(super) variant: String,
    pub(super) run: u32,
    #[serde(rename = "engine")]
    _engine: String,
    /// The Linux version of hosts and clients: `6.12`.
    pub(super) kernel: String,
    /// The manager, then the workers.
    pub(super) nodes: Vec<String>,
    pub(super) images: BTreeMap<String, Image>,
    /// Docker commands before the first request.
    pub(super) setup: Vec<String>,
    pub(super) steps: Vec<Step>,
    pub(super) traffic: Vec<Source>,
    /// By names such as `web.1#2`, the second task of slot 1.
    pub(super) tasks: BTreeMap<String, Task>,
    /// By the name of the source.
    pub(super) requests: BTreeMap<String, Requests>,
    /// Time, subject and event.
    timeline: Vec<(i64, String, Event)>,
}

/// An event of the timeline. Only those that the replay or the comparison needs are told apart.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
#[serde(from = "String")]
pub(super) enum Event {
    TaskStarting,
    ContainerStarted,
    Healthy,
    BackendRemoved,
    Other,
}

impl From<String> for Event {
    fn from(event: String) -> Self {
        match event.split(' ').collect::<Vec<_>>()[..] {
            ["state", "starting"] => Event::TaskStarting,
            ["container", "started"] => Event::ContainerStarted,
            ["healthy"] => Event::Healthy,
            ["backend", "removed", _, ..] => Event::BackendRemoved,
            _ => Event::Other,
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Image {
    pub(super) listens_after_ms: u32,
    pub(super) takes_ms: u32,
    pub(super) on_stop: String,
    pub(super) pull_ms: Option<u32>,
    pub(super) exit_after_ms: Option<u32>,
}

/// A time and exactly one action, with the keys that the action needs.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Step {
    pub(super) at_ms: i64,
    pub(super) docker: Option<String>,
    pub(super) crash: Option<Nodes>,
    pub(super) restart: Option<Nodes>,
    pub(super) kill_task: Option<String>,
    pub(super) sick_task: Option<String>,
    pub(super) block: Option<Nodes>,
    pub(super) cut: Option<Nodes>,
    pub(super) port: Option<u16>,
    pub(super) for_ms: Option<u32>,
}

#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "a node or a list of nodes")]
pub(super) enum Nodes {
    One(String),
    Several(Vec<String>),
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Source {
    pub(super) name: String,
    pub(super) to: String,
    /// Requests per second.
    pub(super) rate: u32,
    pub(super) from_ms: i64,
    pub(super) until_ms: i64,
    pub(super) through: Option<Vec<String>>,
    pub(super) from: Option<String>,
    #[serde(default)]
    pub(super) keep_alive: bool,
    pub(super) clients: Option<u32>,
    /// Default: 1.
    pub(super) addresses: Option<u32>,
    /// The size of the port range, of which the kernel uses half.
    pub(super) source_ports: Option<u32>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Task {
    pub(super) node: Option<String>,
    pub(super) image: String,
    /// True if it existed before the first request.
    pub(super) before: bool,
    pub(super) started_ms: Option<i64>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Requests {
    pub(super) sent: u32,
    lost: u32,
    outcomes: BTreeMap<Outcome, u32>,
    first_lost_ms: Option<i64>,
    last_lost_ms: Option<i64>,
    pub(super) windows: Vec<Window>,
    /// Not compared: it depends on the order in which slots are updated.
    #[serde(rename = "answered_by")]
    _answered_by: IgnoredAny,
}

/// Requests with one entry node and one outcome, sent at most a second apart.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Window {
    /// The entry node, or the service that sent the requests.
    pub(super) entry: String,
    pub(super) outcome: Outcome,
    pub(super) first_ms: i64,
    pub(super) last_ms: i64,
    pub(super) count: u32,
    /// The shortest and the longest time until the outcome.
    pub(super) took_ms: (u32, u32),
    #[serde(rename = "sent")]
    _sent: u32,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "snake_case")]
pub(super) enum Outcome {
    Ok,
    Late,
    Refused,
    RefusedLate,
    ConnectTimeout,
    NoAnswer,
    Unreachable,
    Reset,
    Closed,
    Unresolved,
}

impl Outcome {
    fn is_lost(self) -> bool {
        !matches!(self, Outcome::Ok | Outcome::Late)
    }
}

impl Nodes {
    pub(super) fn names(&self) -> &[String] {
        match self {
            Nodes::One(name) => std::slice::from_ref(name),
            Nodes::Several(names) => names,
        }
    }
}

impl MeshRecording {
    /// Rejects what cannot be replayed or compared. Names, commands and values are checked with the scenario.
    pub(super) fn check(&self) -> Result<(), String> {
        let names = || self.traffic.iter().map(|source| source.name.as_str());
        distinct("traffic source", names())?;
        let is_complete =
            self.requests.len() == self.traffic.len() && names().all(|name| self.requests.contains_key(name));
        if self.traffic.is_empty() || !is_complete {
            return Err("`traffic` and `requests` must name the same sources, at least one".to_owned());
        }
        let windows = self.requests.values().flat_map(|requests| &requests.windows);
        let mut times = (self.steps.iter().map(|step| step.at_ms))
            .chain(self.traffic.iter().flat_map(|source| [source.from_ms, source.until_ms]))
            .chain(self.tasks.values().filter_map(|task| task.started_ms))
            .chain(windows.flat_map(|window| [window.first_ms, window.last_ms]))
            .chain(self.timeline.iter().map(|(at, ..)| *at));
        if let Some(time) = times.find(|time| !TIMES_MS.contains(time)) {
            return Err(format!("the time {time} is not from {} to {} ms", TIMES_MS.start(), TIMES_MS.end()));
        }
        for Source { name, rate, from_ms, until_ms, .. } in &self.traffic {
            if until_ms <= from_ms || until_ms.abs_diff(*from_ms) * u64::from(*rate) / 1_000 > REQUESTS_MAX {
                return Err(format!(
                    "{name} must end after its start, and send at most {REQUESTS_MAX} requests"
                ));
            }
        }
        Ok(())
    }

    /// The totals that do not follow from the windows, which are what is compared.
    pub(super) fn contradictions(&self) -> Vec<String> {
        let mut found = Vec::new();
        for (name, requests) in &self.requests {
            let Requests { sent, lost, outcomes, first_lost_ms, last_lost_ms, windows, .. } = requests;
            let mut in_windows = BTreeMap::<Outcome, u64>::new();
            for window in windows {
                *in_windows.entry(window.outcome).or_default() += u64::from(window.count);
            }
            let counts = || outcomes.iter().map(|(outcome, count)| (*outcome, u64::from(*count)));
            let not_ok = counts().filter(|(outcome, count)| *outcome != Outcome::Ok && *count > 0);
            let losses = || windows.iter().filter(|window| window.outcome.is_lost());
            let checks = [
                ("sent", counts().map(|(_, count)| count).sum::<u64>() == u64::from(*sent)),
                ("lost", losses().map(|window| u64::from(window.count)).sum::<u64>() == u64::from(*lost)),
                ("outcomes", not_ok.eq(in_windows)),
                ("first_lost_ms", losses().map(|window| window.first_ms).min() == *first_lost_ms),
                ("last_lost_ms", losses().map(|window| window.last_ms).max() == *last_lost_ms),
            ];
            let wrong = checks.into_iter().filter(|(_, holds)| !holds);
            found.extend(
                wrong.map(|(key, _)| format!("{name}: `{key}` contradicts the rest of the recording")),
            );
        }
        found
    }

    /// The time at which each subject had an event.
    pub(super) fn times_of(&self, wanted: Event) -> impl Iterator<Item = (i64, &str)> {
        let events = self.timeline.iter().filter(move |(_, _, event)| *event == wanted);
        events.map(|(at, subject, _)| (*at, subject.as_str()))
    }

    /// The tasks that existed before the first request, each with its replica: `web.1`.
    pub(super) fn first_tasks(&self) -> impl Iterator<Item = (&str, &Task)> {
        let before = self.tasks.iter().filter(|(_, task)| task.before);
        before.map(|(name, task)| (name.split_once('#').map_or(name.as_str(), |(replica, _)| replica), task))
    }
}
