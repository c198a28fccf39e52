//! The results of requests per source: a table, and JSON objects.
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};
use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::model::{FailureCause, HostId, ObjectId, TrafficId};
use sim_core::traffic::{Counts, Tally};

use crate::analysis::run::is_long_run;
use crate::formats::request_reasons::reasons_json;
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::Text;
use crate::wording::words::cause_name;
use crate::{Run, say};

/// One line per source: requests sent, answered and answered late, requests in flight at the end of the run, failures by cause, latencies, and the
/// worst second.
pub(crate) fn traffic_table(recording: &Recording, locale: Locale) -> Text {
    let failed_by = |cause| recording.tallies.iter().any(|tally| tally.total().failed_by(cause) > 0);
    let causes: Vec<FailureCause> = FailureCause::ALL.into_iter().filter(|cause| failed_by(*cause)).collect();
    let has_in_flight = recording.tallies.iter().any(|tally| tally.total().under_way() > 0);
    let has_late = recording.tallies.iter().any(|tally| tally.total().late() > 0);
    let mut head =
        vec![say!(locale, "column-source"), say!(locale, "column-sent"), say!(locale, "column-ok")];
    head.extend(has_late.then(|| say!(locale, "column-late")));
    head.push(say!(locale, "column-failed"));
    head.extend(has_in_flight.then(|| say!(locale, "column-in-flight")));
    head.extend(causes.iter().map(|cause| cause_name(*cause, locale)));
    head.extend(["p50", "p90", "p99"].map(str::to_owned));
    head.extend([say!(locale, "column-max"), say!(locale, "column-worst")]);
    let columns = head.len();
    let mut table = Table::with_header(head).indent(2).align_right(1..columns);
    for (index, tally) in recording.tallies.iter().enumerate() {
        let name = recording.census.names().traffic(TrafficId::from_index(index));
        let total = tally.total();
        let mut row = vec![name.to_owned(), total.sent.to_string(), total.answered.to_string()];
        row.extend(has_late.then(|| total.late().to_string()));
        row.push(total.failed().to_string());
        row.extend(has_in_flight.then(|| total.under_way().to_string()));
        row.extend(causes.iter().map(|cause| total.failed_by(*cause).to_string()));
        row.extend([50, 90, 99, 100].map(|percent| tally.latency(percent).map_or("-".to_owned(), latency)));
        row.push(worst_second(tally, locale));
        table.row(row);
    }
    table.to_text()
}

/// The second with the most failed requests: `31 s: 17 of 50 failed`.
fn worst_second(tally: &Tally, locale: Locale) -> String {
    let failing = tally.seconds().filter(|(_, counts)| counts.failed() > 0);
    // An entry of fast-forward stands for many seconds.
    let failing = failing.map(|(start, _)| (start, tally.between(start, start + SimDuration::from_secs(1))));
    // Of equal seconds, the first counts.
    let worst = failing.reduce(|best, next| if next.1.failed() > best.1.failed() { next } else { best });
    let Some((start, counts)) = worst else { return "-".to_owned() };
    say!(locale, "report-worst-second", at = locale.time(start), failed = counts.failed(), sent = counts.sent)
}

/// `1.2 ms`: milliseconds with one decimal place, rounded down.
fn latency(span: SimDuration) -> String {
    let tenths = span.as_nanos() / 100_000;
    format!("{}.{} ms", tenths / 10, tenths % 10)
}

/// One object per source, with its seconds.
#[must_use]
pub fn traffic_json(run: &Run<'_>) -> Vec<Value> {
    sources_json(run).map(|source| json!(source)).collect()
}

/// A source of requests. Its seconds can be most of a run's JSON, so they are only made while they are written.
#[derive(Serialize)]
pub(crate) struct SourceJson<'a> {
    #[serde(flatten)]
    totals: Value,
    seconds: SecondsJson<'a>,
}

struct SecondsJson<'a> {
    tally: &'a Tally,
    /// A year has too many seconds without a request to list them.
    omits_idle: bool,
}

#[derive(Serialize)]
struct CountsJson {
    sent: u64,
    ok: u64,
    late: u64,
    failed: u64,
    causes: Map<String, Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    under_way: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    time_ns: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    end_ns: Option<u64>,
}

pub(crate) fn sources_json<'a>(run: &'a Run<'_>) -> impl Iterator<Item = SourceJson<'a>> {
    let plans = run.view.setup().traffic.iter();
    plans.zip(&run.recording.tallies).enumerate().map(|(index, (plan, tally))| {
        let objects = &run.recording.census;
        let host = |host: HostId| objects.names().host(host).to_owned();
        let through: Map<String, Value> =
            tally.through().map(|(entry, counts)| (host(entry), json!(counts_json(counts)))).collect();
        let tasks = tally.answered_by().map(|(task, answered)| {
            json!({ "name": objects.task_name(task), "id": task.text(run.view.seed()), "ok": answered })
        });
        let latency = |percent| tally.latency(percent).map(SimDuration::as_nanos);
        let totals = json!({
            "name": plan.name,
            "service": plan.service,
            "port": plan.port,
            "total": counts_json(tally.total()),
            "retried": tally.retries(),
            "latency_ns": { "p50": latency(50), "p90": latency(90), "p99": latency(99), "max": latency(100) },
            "reasons": reasons_json(TrafficId::from_index(index), run.recording),
            "through": through,
            "tasks": tasks.collect::<Vec<_>>(),
        });
        SourceJson { totals, seconds: SecondsJson { tally, omits_idle: is_long_run(run.view.setup()) } }
    })
}

impl Serialize for SecondsJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let listed = self.tally.periods().filter(|(_, counts)| counts.sent > 0 || !self.omits_idle);
        serializer.collect_seq(listed.map(|(period, counts)| CountsJson {
            time_ns: Some(period.start.as_nanos()),
            // Fast-forward counts many seconds as one entry.
            end_ns: (period.end.since(period.start).as_secs() > 1).then_some(period.end.as_nanos()),
            ..counts_json(counts)
        }))
    }
}

fn counts_json(counts: &Counts) -> CountsJson {
    let causes = FailureCause::ALL.into_iter().filter(|cause| counts.failed_by(*cause) > 0);
    CountsJson {
        sent: counts.sent,
        ok: counts.answered,
        late: counts.late(),
        failed: counts.failed(),
        causes: causes.map(|cause| (cause.name().to_owned(), counts.failed_by(cause).into())).collect(),
        under_way: Some(counts.under_way()).filter(|count| *count > 0),
        time_ns: None,
        end_ns: None,
    }
}
