//! The latency that users see over time, above the utilization and the queues that explain it.
//!
//! Only answered requests have a latency. So that a collapse does not look like a recovery, periods with failures are shaded.
use std::cmp::Reverse;
use std::ops::Range;

use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::{Ratio, SimDuration, SimTime};
use sim_core::metrics::history::ServiceHistory;
use sim_core::metrics::impact::SlowPeriod;
use sim_core::metrics::time_series::TimeSeries;
use sim_core::model::{ObjectId, TrafficId};

use super::ChartKind;
use super::canvas::{HARM_PALE, INK, LINE, RUN, RUN_PALE, SOFT, Swatch};
use super::frame::{Chart, keep_first};
use super::layout::COLUMNS;
use super::panel::{LOW, Panel, TALL, peak};
use super::scale::Scale;
use super::steps::periods;
use crate::analysis::latency_sources::latency_sources;
use crate::say;
use crate::wording::locale::Locale;

pub(super) const KIND: ChartKind = ChartKind {
    file: "latency.svg",
    meaning: "Percentiles of the latency that users see, with the utilization and the queues of the services.",
    draw: |recording, scenario, locale| Some(build(recording, locale)?.draw(recording, scenario)),
};

/// The most sources, and the most services, that have panels.
const SOURCES_MAX: usize = 6;
const SERVICES_MAX: usize = 4;
/// The percentiles in the order in which they are drawn.
const PERCENTILES: [(u8, Swatch); 3] = [
    (99, Swatch::Line(INK, 1)),
    (90, Swatch::Line(RGBColor(0x72, 0xae, 0xea), 2)),
    (50, Swatch::Line(RUN, 3)),
];
/// A service that is never busier than this many percent explains no latency.
const UTILIZATION_MIN: f64 = 10.0;

/// The load of a service in each period.
struct Load<'a> {
    service: &'a str,
    /// In percent.
    utilization: Vec<Option<f64>>,
    queue_length: Vec<Option<f64>>,
}

fn build(recording: &Recording, locale: Locale) -> Option<Chart> {
    let series = recording.series()?;
    let mut sources = latency_sources(recording);
    if sources.is_empty() {
        return None;
    }
    let periods = periods(recording, COLUMNS / 2);
    let mut chart = Chart::in_steps(&periods, locale);
    chart.legend.extend(PERCENTILES.iter().rev().map(|(percent, look)| (*look, format!("p{percent}"))));

    let slowest_first = |source: &TrafficId| Reverse(recording.tallies[source.index()].latency(99));
    chart.notes.extend(keep_first(&mut sources, SOURCES_MAX, "chart-hidden-sources", locale, slowest_first));
    chart
        .panels
        .extend(sources.iter().map(|source| latency_panel(recording, series, *source, &periods, locale)));
    if sources.iter().any(|source| recording.tallies[source.index()].total().failed() > 0) {
        chart.legend.push((Swatch::Area(HARM_PALE), say!(locale, "chart-requests-fail")));
    }

    let mut loads: Vec<_> =
        series.services().iter().map(|service| Load::of(series, service, &periods)).collect();
    loads.retain(|load| peak(&load.utilization) >= UTILIZATION_MIN || peak(&load.queue_length) > 0.0);
    let busiest_first =
        |load: &Load<'_>| Reverse((peak(&load.queue_length).ceil() as u64, peak(&load.utilization) as u64));
    chart.notes.extend(keep_first(&mut loads, SERVICES_MAX, "chart-hidden-services", locale, busiest_first));
    for load in &loads {
        chart.panels.push(load.utilization_panel(&periods, locale));
        chart.panels.extend(load.queue_panel(&periods, locale));
    }
    Some(chart)
}

fn latency_panel(
    recording: &Recording,
    series: TimeSeries<'_>,
    source: TrafficId,
    periods: &[Range<SimTime>],
    locale: Locale,
) -> Panel {
    let samples: Vec<_> =
        periods.iter().map(|period| series.traffic_during(source, period.clone())).collect();
    let milliseconds = |latency: SimDuration| latency.as_nanos() as f64 / 1e6;
    let percentile = |percent| -> Vec<Option<f64>> {
        samples.iter().map(|sample| sample.latency.percentile(percent).map(milliseconds)).collect()
    };
    let max = peak(&percentile(99));
    let min = percentile(50).into_iter().flatten().fold(max, f64::min);

    let names = recording.census.names();
    let title = say!(
        locale,
        "chart-latency",
        source = names.traffic(source),
        service = names.traffic_service(source)
    );
    let mut panel = Panel::new(title, Scale::milliseconds(min, max, locale), TALL);
    panel.note = slow_period_note(series, source, locale);
    for (period, sample) in periods.iter().zip(&samples).filter(|(_, sample)| sample.counts.failed() > 0) {
        let quarters = (4 * sample.counts.failed()).div_ceil(sample.counts.sent);
        panel.add_band(period, HARM_PALE.mix(quarters as f64 / 5.0));
    }
    for (percent, look) in PERCENTILES {
        panel.add_series(periods, &percentile(percent), look);
    }
    panel
}

/// The percentiles in the longest slow period: `Slow from 30 s to 70 s: p50 1.2 s, p90 2.3 s (before: 74 ms), p99 3 s`.
fn slow_period_note(series: TimeSeries<'_>, source: TrafficId, locale: Locale) -> Option<String> {
    let periods = series.slow_periods(source);
    let SlowPeriod { period: longest, rise, .. } =
        periods.iter().max_by_key(|slow| slow.period.end.since(slow.period.start))?;
    let during = series.traffic_during(source, longest.clone());
    let mut figures = Vec::new();
    for (percent, _) in PERCENTILES.into_iter().rev() {
        let mut figure = format!("p{percent} {}", locale.latency(during.latency.percentile(percent)?));
        if percent == rise.percentile {
            figure = say!(locale, "chart-slow-before", figure, before = locale.latency(rise.from));
        }
        figures.push(figure);
    }
    if during.counts.failed() > 0 {
        let share = Ratio::of(during.counts.failed(), during.counts.sent)?.percent_text();
        figures.push(say!(locale, "chart-slow-failed", share));
    }
    let (start, end) = (locale.time(longest.start), locale.time(longest.end));
    Some(say!(locale, "chart-slow", count = periods.len(), start, end, figures = figures.join(", ")))
}

impl<'a> Load<'a> {
    fn of(series: TimeSeries<'_>, service: &'a ServiceHistory, periods: &[Range<SimTime>]) -> Self {
        let loads = periods.iter().map(|period| series.service_during(service, period.clone()).load);
        let (utilization, queue_length) = loads
            .map(|load| {
                (load.utilization.map(|share| 100.0 * share.to_f64()), Some(load.queue_length.to_f64()))
            })
            .unzip();
        Load { service: &service.name, utilization, queue_length }
    }

    fn utilization_panel(&self, periods: &[Range<SimTime>], locale: Locale) -> Panel {
        // A program without a limit is busy with a single request, which must not look like overload.
        let has_queue = peak(&self.queue_length) > 0.0;
        let title = say!(locale, "chart-utilization", service = self.service, has_queue);
        let mut panel = Panel::new(title, Scale::percent(0.0), LOW);
        panel.add_series(periods, &self.utilization, Swatch::Level(RUN_PALE, RUN));
        panel
    }

    /// `None` if no request ever waited.
    fn queue_panel(&self, periods: &[Range<SimTime>], locale: Locale) -> Option<Panel> {
        let longest = Some(peak(&self.queue_length)).filter(|length| *length > 0.0)?;
        let title = say!(locale, "chart-queues", service = self.service);
        let mut panel = Panel::new(title, Scale::count(longest), LOW);
        panel.add_series(periods, &self.queue_length, Swatch::Level(LINE, SOFT));
        Some(panel)
    }
}
