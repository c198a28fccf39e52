//! Compares what users get from Traefik while the tasks behind it change.
//!
//! Each run is replayed twice. The proxy `alone` gets the recorded lives of the tasks and the recorded polls. The `whole`
//! simulation gets only the commands, the speed of the machine and the phase of the polls.
mod alone;
mod recording;
mod whole;

use serde_json::{Value, json};
use sim_core::kernel::SimTime;

pub(super) use self::recording::ChangeRun;
use super::scenario::{self, TIMEOUT_MS, millis};
use crate::cases::Comparison;
use crate::report::Difference;

/// The simulated time of the action.
const ACTION_MS: i64 = 60_000;
/// In how many phases of the polls a run is replayed if the recorded one cannot be compared.
const PHASES: i64 = 8;
/// How much later than the proxy had them the recorder saw its lists.
const SEEN_LATE_MS: i64 = 200;

/// What became of a request that was not answered at once. The machine's load moves the border between 502 and 504, so
/// they are one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// 404.
    NoRoute,
    /// 502, 504, or no answer in time; with retries also a late answer.
    Gateway,
}

/// Requests of one kind, by the times at which the first and the last were sent.
#[derive(Clone, Copy, Debug)]
struct Span {
    kind: Kind,
    from: i64,
    to: i64,
    count: u64,
}

impl Kind {
    fn of(status: Option<u16>) -> Self {
        if status == Some(404) { Kind::NoRoute } else { Kind::Gateway }
    }
}

/// True if a line of a recording is a run of this kind.
pub(super) fn is_run(line: &Value) -> bool {
    line.get("servers").is_some() && line.get("action").is_some()
}

/// The comparisons of the proxy alone and of the whole, each with its name.
pub(super) fn compare(run: &ChangeRun, seed: u64) -> Result<[(&'static str, Comparison); 2], String> {
    run.check()?;
    let scenario = scenario(run, run.phase())?;
    let recording = scenario::run(&scenario, seed);
    let whole = match whole::compare(run, &recording) {
        Some(comparison) => ("whole, in the recorded phase", comparison),
        None => {
            let interval = i64::from(run.poll_s) * 1_000;
            let in_phase = |step| Ok(scenario::run(&self::scenario(run, interval * step / PHASES)?, seed));
            let recordings = (0..PHASES).map(in_phase).collect::<Result<Vec<_>, String>>()?;
            ("whole, over all phases", whole::compare_counts(run, &recordings))
        }
    };
    Ok([("proxy alone", alone::compare(run, &scenario.setup, &recording)?), whole])
}

/// The scenario of a run, with a poll at a time.
fn scenario(run: &ChangeRun, phase: i64) -> Result<scenarios::Scenario, String> {
    let flags = format!("--providers.swarm.refreshseconds={} {}", run.poll_s, run.proxy_flags.join(" "));
    let setup = [
        "network create -d overlay proxy".to_owned(),
        scenario::traefik(&["proxy".to_owned()], &flags),
        run.create.clone(),
    ];
    let action = match run.action.strip_prefix("kill ") {
        Some(task) => json!({ "at": millis(ACTION_MS), "fault": { "kill_task": task.split('#').next() } }),
        None => json!({ "at": millis(ACTION_MS), "docker": run.action }),
    };
    // In another phase, the losses may last for two more polls.
    let more = if phase == run.phase() { 0 } else { 2_000 * i64::from(run.poll_s) };
    let (first, last) = (run.requests.first, run.requests.last + more);
    let users = scenario::users("web.test", run.rate, ACTION_MS + first, last - first + 1);
    let images = json!({
        "traefik": { "proxy": { "kind": "traefik", "poll_at": millis(ACTION_MS + phase) } },
        "app": {
            "prepare": "10ms",
            "start": millis(run.start_ms()),
            "stop": millis(run.variable("SERVE_MS")),
            "server": { "listens_after": millis(run.variable("LISTEN_MS")) },
        },
    });
    let timeline = [json!({ "at": "0s", "docker": setup }), users, action];
    scenario::parse(&["h2"], &images, &timeline, ACTION_MS + last + TIMEOUT_MS + 1_000)
}

/// A recorded time in the simulation.
fn simulated(ms: i64) -> SimTime {
    SimTime::from_millis((ACTION_MS + ms).max(0).cast_unsigned())
}

/// A simulated time as the recording counts it.
fn recorded(time: SimTime) -> i64 {
    (time.as_nanos() / 1_000_000).cast_signed() - ACTION_MS
}

/// The late answers of a source, which are only known by the second.
fn late(tally: &sim_core::traffic::Tally) -> impl Iterator<Item = Span> {
    tally.seconds().filter(|(_, counts)| counts.late() > 0).map(|(start, counts)| {
        let middle = recorded(start) + 500;
        Span { kind: Kind::Gateway, from: middle, to: middle, count: counts.late() }
    })
}

impl Comparison {
    /// Counts a fact that agrees, or adds its difference.
    fn expect(&mut self, agrees: bool, what: &str, details: impl FnOnce() -> String) {
        if agrees {
            self.agreed += 1;
        } else {
            self.differences.push(Difference { what: what.to_owned(), details: details() });
        }
    }
}
