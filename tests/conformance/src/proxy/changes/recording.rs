//! One recorded run. Times are milliseconds from the action.
use std::collections::BTreeMap;

use serde::Deserialize;

use super::{ACTION_MS, Kind, SEEN_LATE_MS, Span};

/// The latest time that is replayed.
const TIME_MAX_MS: i64 = 3_600_000;
/// How long a calm machine took to start a container.
const START_MS: i64 = 600;
/// The default delay of a restart.
const RESTART_MS: i64 = 5_000;

#[derive(Debug, Deserialize)]
pub(in crate::proxy) struct ChangeRun {
    pub(in crate::proxy) case: String,
    pub(in crate::proxy) run: u32,
    pub(super) create: String,
    pub(super) action: String,
    pub(super) proxy_flags: Vec<String>,
    pub(super) poll_s: u16,
    pub(super) rate: u32,
    pub(super) calm: bool,
    pub(super) tasks: BTreeMap<String, Task>,
    /// The times of each poll: its start, its request for the tasks, and its last answer.
    pub(super) polls: Vec<[Option<i32>; 3]>,
    pub(super) servers: Vec<Servers>,
    pub(super) requests: Requests,
}

#[derive(Debug, Deserialize)]
pub(super) struct Task {
    pub(super) created: Option<i32>,
    running: Option<i32>,
    running_stored: Option<i32>,
    desired_shutdown: Option<i32>,
    desired_remove: Option<i32>,
    failed: Option<i32>,
    shutdown: Option<i32>,
    pub(super) program_listen: Option<i32>,
    program_exit: Option<i32>,
}

/// A list of the proxy, from a time on.
#[derive(Debug, Deserialize)]
pub(super) struct Servers {
    pub(super) ms: Option<i32>,
    pub(super) tasks: Vec<String>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Requests {
    pub(super) first: i64,
    pub(super) last: i64,
    pub(super) windows: Vec<Window>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Window {
    pub(super) status: String,
    pub(super) from: i32,
    pub(super) to: i32,
    pub(super) count: u32,
    /// The least, the median and the most.
    pub(super) took_ms: [i32; 3],
}

impl Task {
    /// When the managers had it as running. None for a task that ran before the action, or never.
    pub(super) fn runs_from(&self) -> Option<i64> {
        self.running_stored.or(self.running).map(i64::from)
    }

    /// When it stopped counting as running.
    pub(super) fn runs_until(&self) -> Option<i64> {
        [self.desired_shutdown, self.desired_remove, self.failed].into_iter().flatten().min().map(i64::from)
    }
}

impl ChangeRun {
    /// Rejects what cannot be replayed.
    pub(super) fn check(&self) -> Result<(), String> {
        let Requests { first, last, .. } = self.requests;
        if !(-ACTION_MS / 2..=0).contains(&first) || !(1..=TIME_MAX_MS).contains(&last) {
            return Err(format!(
                "requests from {first} to {last} ms must begin shortly before the action, and end after it"
            ));
        }
        if self.asks().next().is_none() || self.servers.is_empty() || self.poll_s == 0 || self.rate == 0 {
            return Err("a run needs `polls`, `servers`, a `poll_s` and a `rate`".to_owned());
        }
        let mut listed = self.servers.iter().flat_map(|servers| &servers.tasks);
        match listed.find(|task| !self.tasks.contains_key(*task)) {
            Some(task) => Err(format!("`servers` has the unknown task {task}")),
            None => Ok(()),
        }
    }

    /// When each poll asked for the tasks.
    pub(super) fn asks(&self) -> impl Iterator<Item = i64> {
        self.polls.iter().filter_map(|[_, asked, _]| asked.map(i64::from))
    }

    /// When the first poll after the action asked for the tasks, or else the last one.
    pub(super) fn phase(&self) -> i64 {
        self.asks().find(|asked| *asked >= 0).or(self.asks().last()).unwrap_or(0).max(-ACTION_MS)
    }

    /// A variable of the program, which is a number of milliseconds.
    pub(super) fn variable(&self, name: &str) -> i64 {
        let mut values = self.create.split(' ').filter_map(|word| word.strip_prefix(name)?.strip_prefix('='));
        values.next().and_then(|value| value.parse::<i32>().ok()).map_or(0, i64::from)
    }

    pub(super) fn has_retries(&self) -> bool {
        self.create.contains(".retry.attempts=")
    }

    /// When the program of a task ended. A killed one could not say so: it ended after its last chance to answer.
    pub(super) fn end_of(&self, name: &str) -> Option<i64> {
        let task = self.tasks.get(name)?;
        if self.action.strip_prefix("kill ") != Some(name) {
            return task.program_exit.map(i64::from);
        }
        let first_loss =
            self.requests.windows.iter().map(|window| window.from).filter(|from| *from >= 0).min();
        Some([first_loss, task.failed].into_iter().flatten().min().map_or(0, i64::from))
    }

    /// How long the machine took in this run, on average, from the moment when a task could start to its process.
    pub(super) fn start_ms(&self) -> i64 {
        let took = |(name, task): (&String, &Task)| {
            let (slot, _) = name.split_once('#')?;
            let old = self.tasks.get(&format!("{slot}#1")).filter(|old| old.created.is_none());
            let created = i64::from(task.created?);
            let may_start = match old {
                Some(old) if old.failed.is_some() => created + RESTART_MS,
                Some(old) if !self.create.contains("start-first") => i64::from(old.shutdown?),
                Some(_) | None => created,
            };
            Some((i64::from(task.program_listen?) - self.variable("LISTEN_MS") - may_start).max(0))
        };
        let times: Vec<i64> = self.tasks.iter().filter_map(took).collect();
        times.iter().sum::<i64>().checked_div(times.len() as i64).unwrap_or(START_MS)
    }

    /// From when the proxy used a list.
    pub(super) fn in_use(servers: &Servers) -> Option<i64> {
        servers.ms.map(|seen| i64::from(seen) - SEEN_LATE_MS)
    }

    /// The requests that failed. With retries, those count too that waited for a further attempt.
    pub(super) fn spans(&self) -> Vec<Span> {
        let counts = |window: &&Window| window.status != "200 late" || self.has_retries();
        let span = |window: &Window| Span {
            kind: Kind::of(window.status.parse().ok()),
            from: window.from.into(),
            to: window.to.into(),
            count: window.count.into(),
        };
        self.requests.windows.iter().filter(counts).map(span).collect()
    }
}
