//! A run as data for the page that shows it moment by moment.
//!
//! The page only draws: what tasks and hosts are at each moment, who noticed what, and every sentence come from here. Times
//! are microseconds since the start. Objects are numbers: their indices in the lists `hosts`, `services` and `tasks`. What
//! changes over time is a list of steps, each with the time from which it holds.
mod cuts;
mod facts;
mod headline;
mod hosts;
mod json;
mod latency;
mod loops;
mod messages;
mod network;
mod omitted;
mod outline;
mod placements;
mod raft;
mod replay;
mod rows;
mod spent;
mod standalone;
mod steps;
mod swarm;
mod tasks;
mod terminal;
mod view;

use std::ops::Range;

use rustc_hash::FxHashMap;
use serde_json::{Value, json};
use sim_core::kernel::SortedMap;
use sim_core::model::setup::Load;
use sim_core::model::{
    BackendEvent, Fact, FactRecord, FailureCause, Fault, HostId, ObjectId, ServiceId, TaskId,
};

use self::facts::FactTable;
use self::json::object;
pub use self::json::{Json, Table};
use self::latency::SourceLatency;
use self::omitted::{omitted_loops, shown_tasks, with_omitted};
use self::replay::Replay;
use self::tasks::phase_words;
pub use self::view::PageView;
use crate::analysis::answer::RunAnswer;
use crate::analysis::run::is_long_run;
use crate::formats::json::expectation;
use crate::formats::losses::losses_json;
use crate::formats::verdict::hash;
use crate::wording::answer::AnswerWords;
use crate::wording::locale::Locale;
use crate::wording::time::micros;
use crate::wording::words::typed;
use crate::{Remedy, Run, say};

/// More changes of load balancers than this are left out: in such a cluster every node learns of every task.
const BACKENDS_MAX: usize = 100_000;
/// A source with more seconds than this lacks those in which tasks of a crash loop are left out.
const SECONDS_MAX: usize = 50_000;

/// The run as one JSON object, for the page of the same version. `remedies` are the changes that were tried against lost
/// requests. The run must have kept its facts, and `view` must have watched it.
#[must_use]
pub fn page_json(run: &Run<'_>, view: &PageView, remedies: &[Remedy]) -> String {
    page_json_in(run, view, remedies, Locale::ENGLISH)
}

/// Like [`page_json`], with its sentences in a language.
#[must_use]
pub fn page_json_in(run: &Run<'_>, view: &PageView, remedies: &[Remedy], locale: Locale) -> String {
    page_data(&RunAnswer::of(run).with_remedies(remedies), view, locale).to_string()
}

/// The object that [`page_json_in`] writes, for callers that add keys.
#[must_use]
pub fn page_json_value(run: &Run<'_>, view: &PageView, remedies: &[Remedy], locale: Locale) -> Value {
    page_data(&RunAnswer::of(run).with_remedies(remedies), view, locale).into_value()
}

/// The data of [`page_json_in`] in the form that is quickest to write and to compare.
#[must_use]
pub fn page_data(answer: &RunAnswer<'_>, view: &PageView, locale: Locale) -> Json {
    let (run, words) = (answer.run, AnswerWords::new(answer, locale));
    let replay = Replay::of(run, view, locale);
    let indices = Indices::of(run);
    let facts = FactTable::of(run, &indices, locale);
    let latencies = SourceLatency::all(run);
    let scenario = run.scenario;
    let about = json!({
        "name": scenario.name, "about": scenario.about, "file": scenario.file, "seed": scenario.seed,
        "params": scenario.params_json(),
    });
    let mut data = object! {
        "schema": "swarm-sim/page/1",
        "lang": locale.code(),
        "scenario": about,
        "ended": micros(run.recording.ended),
        "hash": hash(run.trace_hash),
        "passed": run.passed(),
        "expectations": run.expectations.iter().map(expectation).collect::<Value>(),
        "phases": json!(phase_words(locale)),
        "zones": replay.zones(),
        "hosts": replay.hosts(),
        "standalone": standalone::processes(run.recording),
        "services": replay.services(),
        "tasks": replay.tasks(&indices),
        "outline": outline::outline(run, &indices),
        "summary": replay.summary(&words),
        "headlines": replay.headlines(),
        "facts": facts.facts,
        "phrases": facts.phrases,
        "story": facts.story,
        "faults": facts.faults,
        "commands": commands(run),
        "shell": view.terminal.json(run, &indices, locale),
        "logs": view.logs(),
        "loops": loops::loops_json(run, view, &indices),
        "placements": placements::placements_json(run, &indices),
        "backends": backends(run, &indices),
        "network": network::network(run, &indices),
        "raft": raft::raft(run),
        "traffic": traffic(run, &latencies, locale),
        "losses": json!(losses_json(answer, locale)),
    };
    if let Some(messages) = messages::messages(run, &indices) {
        data = data.with("messages", messages);
    }
    if is_long_run(run.view.setup()) {
        let row = |index: usize| {
            let incident = &answer.incidents[index];
            let sentence = format!("{}: {}", words.trigger_label(incident), words.incident_cost(index));
            json!([micros(incident.period.start), micros(incident.period.end), sentence])
        };
        data = data.with("incidents", (0..answer.incidents.len()).map(row).collect::<Value>());
    }
    data
}

/// The numbers that tasks and services have on the page.
struct Indices {
    tasks: FxHashMap<TaskId, usize>,
    services: SortedMap<ServiceId, usize>,
}

impl Indices {
    fn of(run: &Run<'_>) -> Self {
        let objects = &run.recording.census;
        Indices {
            tasks: shown_tasks(run).enumerate().map(|(index, (id, _))| (id, index)).collect(),
            services: objects.services().enumerate().map(|(index, (id, _))| (id, index)).collect(),
        }
    }
}

/// What was typed, and what docker printed.
fn commands(run: &Run<'_>) -> Json {
    let mut commands = Vec::new();
    let mut answers = SortedMap::new();
    for record in &run.recording.facts {
        if let Fact::Command { command, host, line } = &record.fact {
            commands.push((command, record.time, host, line));
        } else if let Fact::Answer { command, exit, stdout, stderr, took } = &record.fact {
            answers.insert(command, (*exit, [&**stdout, stderr].concat(), took));
        }
    }
    let all = commands.into_iter().map(|(command, at, host, line)| {
        let asked = object! { "id": command.0, "at": micros(at), "on": host.index(), "line": typed(line) };
        match answers.remove(command) {
            Some((exit, out, took)) => {
                asked.with("exit", exit).with("out", out).with("took", took.as_nanos() / 1_000)
            }
            None => asked.with("exit", Value::Null).with("out", ""),
        }
    });
    all.collect()
}

/// The hosts whose load balancers lose all that they knew at a fact.
fn emptied_balancers(record: &FactRecord) -> &[HostId] {
    match record.fact.fault() {
        Some(Fault::Crash { hosts } | Fault::LoseDisk { hosts } | Fault::Kill { hosts, .. }) => hosts,
        _ => &[],
    }
}

/// What changed in the load balancers of the nodes: time, host, whether tasks were added, and the tasks; null for all.
fn backends(run: &Run<'_>, indices: &Indices) -> Json {
    let mut changes = Table::default();
    let mut size = 0;
    let mut shown = Vec::new();
    for record in &run.recording.facts {
        for host in emptied_balancers(record) {
            changes.push(&(micros(record.time), host.index(), false, Value::Null));
        }
        let Fact::Backends { host, event, tasks, .. } = &record.fact else { continue };
        size += tasks.len();
        if size > BACKENDS_MAX {
            return Value::Null.into();
        }
        let is_added = *event == BackendEvent::Added;
        shown.clear();
        shown.extend(tasks.iter().filter_map(|task| indices.tasks.get(task).copied()));
        changes.push(&(micros(record.time), host.index(), is_added, &shown));
    }
    changes.into()
}

/// How a client notices that a request has failed.
fn symptom(cause: FailureCause, locale: Locale) -> String {
    match cause {
        FailureCause::Refused => say!(locale, "symptom-refused"),
        FailureCause::BlackHole => say!(locale, "symptom-black-hole"),
        FailureCause::Reset => say!(locale, "symptom-reset"),
        FailureCause::Timeout => say!(locale, "symptom-timeout"),
        FailureCause::EntryDown => say!(locale, "symptom-entry-down"),
        FailureCause::Unresolved => say!(locale, "symptom-unresolved"),
    }
}

/// The requests of each source by the second in which they were sent: second, requests, and those lost by cause.
fn traffic(run: &Run<'_>, latencies: &[SourceLatency<'_>], locale: Locale) -> Json {
    let plans = run.view.setup().traffic.iter();
    let loops = omitted_loops(run);
    let sources = plans.zip(&run.recording.tallies).enumerate().map(|(index, (plan, tally))| {
        let causes: Vec<FailureCause> =
            FailureCause::ALL.into_iter().filter(|cause| tally.total().failed_by(*cause) > 0).collect();
        let omitted = if tally.seconds().nth(SECONDS_MAX).is_some() { &loops[..] } else { &[] };
        let shown = tally.periods().filter(|(Range { start, .. }, _)| {
            omitted
                .get(omitted.partition_point(|span| span.end <= *start))
                .is_none_or(|span| *start < span.start)
        });
        // A period that fast-forward has counted in bulk is one row, with the mean of its seconds.
        let mut ends = serde_json::Map::new();
        let shown = shown.filter(|(_, counts)| counts.sent > 0 || !is_long_run(run.view.setup()));
        let seconds = shown.map(|(period, counts)| {
            let [start, end] = [period.start, period.end].map(|time| time.as_nanos() / 1_000_000_000);
            if end > start + 1 {
                ends.insert(start.to_string(), end.into());
            }
            let requests =
                [counts.sent].into_iter().chain(causes.iter().map(|cause| counts.failed_by(*cause)));
            [start].into_iter().chain(requests.map(|count| count.div_ceil(end - start))).collect::<Vec<u64>>()
        });
        let seconds: Table = seconds.collect();
        let latency = latencies.iter().find(|latency| latency.source.index() == index);
        let mut source = object! {
            "name": plan.name.as_str(),
            "to": plan.service.as_str(),
            "is_call": plan.load == Load::OnDemand,
            "causes": causes.iter().map(|cause| symptom(*cause, locale)).collect::<Vec<_>>(),
            "seconds": seconds,
            "latency": latency.map_or(Value::Null.into(), SourceLatency::json),
        };
        if !ends.is_empty() {
            source = source.with("ends", Value::Object(ends));
        }
        with_omitted(source, omitted.iter().cloned())
    });
    sources.collect()
}
