//! The syntax of OpenMetrics, and what Prometheus needs of timestamps.
use std::io::{self, Write};

use sim_core::kernel::decimal::decimal;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::METRICS;

use crate::formats::data_tables::schema::Cell;

/// How long Prometheus shows a sample by default: its `--query.lookback-delta`.
pub(super) const LOOKBACK: SimDuration = SimDuration::from_secs(300);
const SECOND: u128 = 1_000_000_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum MetricType {
    Counter,
    Gauge,
    Histogram,
}

/// A metric family: all series of one name.
pub(super) struct Family {
    /// Its name in the engine or in a table, such as `downtime_ns`.
    metric: &'static str,
    /// Its name here, such as `swarm_sim_downtime_seconds`.
    name: String,
    help: &'static str,
    kind: MetricType,
    is_time: bool,
}

impl Family {
    /// A counter if `metric` ends in `_total`, and otherwise a gauge. A metric of the engine keeps its own help.
    pub(super) fn new(metric: &'static str, help: &'static str) -> Self {
        let counted = metric.strip_suffix("_total");
        let stem = counted.unwrap_or(metric);
        let timed = stem.strip_suffix("_ns");
        Family {
            metric,
            name: timed
                .map_or_else(|| format!("swarm_sim_{stem}"), |stem| format!("swarm_sim_{stem}_seconds")),
            help: METRICS.iter().find(|kind| kind.name == metric).map_or(help, |kind| kind.meaning),
            kind: if counted.is_some() { MetricType::Counter } else { MetricType::Gauge },
            is_time: timed.is_some(),
        }
    }

    pub(super) fn histogram(metric: &'static str, help: &'static str) -> Self {
        Family { kind: MetricType::Histogram, ..Family::new(metric, help) }
    }

    pub(super) fn is_counter(&self) -> bool {
        self.kind == MetricType::Counter
    }

    /// What the lines of one series begin with: its name and its labels.
    pub(super) fn series(&self, suffix: &str, labels: &[(&str, String)]) -> String {
        let escape = |value: &str| value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        let pairs: Vec<String> =
            labels.iter().map(|(key, value)| format!("{key}=\"{}\"", escape(value))).collect();
        let name = &self.name;
        if pairs.is_empty() {
            format!("{name}{suffix}")
        } else {
            format!("{name}{suffix}{{{}}}", pairs.join(","))
        }
    }

    fn value(&self, cell: &Cell) -> String {
        match cell {
            Cell::Integer(nanos) if self.is_time => decimal(*nanos, 9),
            Cell::Integer(number) => number.to_string(),
            Cell::Float(number) => number.to_string(),
            Cell::Boolean(is_true) => u8::from(*is_true).to_string(),
            // Without a sample, Prometheus would go on showing the previous one.
            Cell::Missing | Cell::Text(_) => "NaN".to_owned(),
        }
    }
}

/// Writes families, one after the other.
pub(super) struct Writer<'a> {
    out: &'a mut dyn Write,
    start_nanos: u128,
    /// True if a gauge is repeated after each [`LOOKBACK`]. Counters never are: `rate()` would show pauses and bursts.
    repeats_gauges: bool,
    /// The metrics whose families have begun.
    written: Vec<&'static str>,
}

impl<'a> Writer<'a> {
    pub(super) fn new(out: &'a mut dyn Write, start_seconds: u64, repeats_gauges: bool) -> Self {
        Writer { out, start_nanos: u128::from(start_seconds) * SECOND, repeats_gauges, written: Vec::new() }
    }

    pub(super) fn has_written(&self, metric: &str) -> bool {
        self.written.contains(&metric)
    }

    /// Writes the metadata of a family, unless it is the current one.
    pub(super) fn begin(&mut self, family: &Family) -> io::Result<()> {
        if self.written.last() == Some(&family.metric) {
            return Ok(());
        }
        self.written.push(family.metric);
        let kind = match family.kind {
            MetricType::Counter => "counter",
            MetricType::Gauge => "gauge",
            MetricType::Histogram => "histogram",
        };
        writeln!(self.out, "# TYPE {} {kind}", family.name)?;
        if family.is_time {
            writeln!(self.out, "# UNIT {} seconds", family.name)?;
        }
        writeln!(self.out, "# HELP {} {}", family.name, family.help)
    }

    /// Writes one series of a counter or a gauge. Its samples are in the order of time.
    pub(super) fn series(
        &mut self,
        family: &Family,
        labels: &[(&str, String)],
        samples: &[(SimTime, Cell)],
    ) -> io::Result<()> {
        self.begin(family)?;
        let is_counter = family.is_counter();
        let series = family.series(if is_counter { "_total" } else { "" }, labels);
        for (index, (time, cell)) in samples.iter().enumerate() {
            let value = family.value(cell);
            let next = samples.get(index + 1).map(|(time, _)| *time);
            self.sample(&series, &value, *time, next)?;
            let mut again = *time + LOOKBACK;
            while self.repeats_gauges && !is_counter && next.is_some_and(|next| again < next) {
                self.sample(&series, &value, again, next)?;
                again += LOOKBACK;
            }
        }
        Ok(())
    }

    /// Writes one sample, unless the `next` one of its series is in the same millisecond. Prometheus would drop the later one.
    pub(super) fn sample(
        &mut self,
        series: &str,
        value: &str,
        time: SimTime,
        next: Option<SimTime>,
    ) -> io::Result<()> {
        let close = next.filter(|next| next.since(time) < SimDuration::from_millis(2));
        if close.is_some_and(|next| self.stored_millis(next) == self.stored_millis(time)) {
            return Ok(());
        }
        let timestamp = self.timestamp(time);
        writeln!(self.out, "{series} {value} {timestamp}")
    }

    fn timestamp(&self, time: SimTime) -> String {
        seconds(self.start_nanos + u128::from(time.as_nanos()))
    }

    /// The millisecond that Prometheus makes of a timestamp, with the same rounding errors.
    fn stored_millis(&self, time: SimTime) -> Option<u64> {
        self.timestamp(time).parse().ok().map(|seconds: f64| (seconds * 1_000.0) as u64)
    }
}

/// Nanoseconds as exact seconds.
pub(super) fn seconds(nanos: u128) -> String {
    match nanos % SECOND {
        0 => (nanos / SECOND).to_string(),
        fraction => format!("{}.{fraction:09}", nanos / SECOND).trim_end_matches('0').to_owned(),
    }
}
