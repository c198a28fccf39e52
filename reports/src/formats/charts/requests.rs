//! Requests of each source over time, failures by cause, and the starts and ends of the containers that serve them.
//!
//! Each source has a panel with all requests and below it one with the failures, which has its own scale: three
//! failures out of two hundred requests would be invisible in the first panel.
use std::cmp::Reverse;
use std::ops::Range;

use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::history::ServiceHistory;
use sim_core::metrics::impact::RequestOutcomes;
use sim_core::model::{FailureCause, ObjectId, TrafficId};
use sim_core::traffic::Counts;

use super::ChartKind;
use super::canvas::{HARM, HARM_PALE, INK, LINE, RUN, RUN_PALE, SOFT, Swatch};
use super::frame::{Chart, keep_first};
use super::layout::COLUMNS;
use super::panel::{LOW, Layer, Panel, TALL, peak};
use super::scale::Scale;
use super::steps::{periods, seconds};
use crate::analysis::updates::{ServiceUpdate, updates};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::cause_name;

pub(super) const KIND: ChartKind = ChartKind {
    file: "requests.svg",
    meaning: "Requests of each source, late answers, retries, failures by cause, and containers that start or end.",
    draw: |recording, scenario, locale| Some(build(recording, locale)?.draw(recording, scenario)),
};

/// The most sources that have panels.
const SOURCES_MAX: usize = 8;
const LATE: RGBColor = RGBColor(0xe6, 0xa8, 0x17);
const ATTEMPTS: Swatch = Swatch::Line(INK, 1);
const STARTS: Swatch = Swatch::Up(RUN);
const ENDS: Swatch = Swatch::Down(SOFT);
/// Stretches the scale, so that the symbols of containers stand above the requests.
const HEADROOM: f64 = 1.1;

/// The colour of a cause, which is the same in every run.
fn fill(cause: FailureCause) -> RGBColor {
    match cause {
        FailureCause::Refused => HARM,
        FailureCause::BlackHole => INK,
        FailureCause::Reset => HARM_PALE,
        FailureCause::Timeout => RGBColor(0x6b, 0x4b, 0xb0),
        FailureCause::EntryDown => RGBColor(0x8a, 0x94, 0x9c),
        FailureCause::Unresolved => RGBColor(0x58, 0xc4, 0xb6),
    }
}

/// A source that has sent requests.
struct Source<'a> {
    name: &'a str,
    service: &'a str,
    total: &'a Counts,
    buckets: Vec<Bucket>,
    events: ServiceEvents,
}

/// What happened to the service that a source sends to.
#[derive(Default)]
struct ServiceEvents {
    updates: Vec<Range<SimTime>>,
    /// When containers really started and ended, whatever the managers knew.
    starts: Vec<SimTime>,
    ends: Vec<SimTime>,
}

/// The requests that were first sent in a period.
struct Bucket {
    period: Range<SimTime>,
    counts: Counts,
    /// Zero in a recording without time series.
    retries: u64,
}

fn build(recording: &Recording, locale: Locale) -> Option<Chart> {
    let total = |id: &TrafficId| recording.tallies[id.index()].total();
    let ids = (0..recording.tallies.len()).map(TrafficId::from_index);
    let mut ids: Vec<_> = ids.filter(|id| total(id).sent > 0).collect();
    if ids.is_empty() {
        return None;
    }
    let periods = periods(recording, COLUMNS);
    let mut chart = Chart::in_steps(&periods, locale);
    let worst_first = |id: &TrafficId| Reverse((RequestOutcomes::of(total(id)).harmed(), total(id).sent));
    chart.notes.extend(keep_first(&mut ids, SOURCES_MAX, "chart-hidden-sources", locale, worst_first));

    let (names, histories, updates) =
        (recording.census.names(), recording.service_histories(), updates(recording));
    let mut sources = Vec::new();
    for id in ids {
        let service = names.traffic_service(id);
        let history = histories.iter().find(|history| history.name == service);
        let events =
            history.map(|history| ServiceEvents::of(history, &updates, recording.ended)).unwrap_or_default();
        let buckets = periods.iter().map(|period| Bucket::of(recording, id, period.clone())).collect();
        sources.push(Source { name: names.traffic(id), service, total: total(&id), buckets, events });
    }
    chart.legend = legend(&sources, locale);
    for source in &sources {
        chart.panels.push(source.requests_panel(&periods, locale));
        if source.total.failed() > 0 {
            chart.panels.push(source.failures_panel(locale));
        }
    }
    Some(chart)
}

/// The entries for what the panels show.
fn legend(sources: &[Source<'_>], locale: Locale) -> Vec<(Swatch, String)> {
    let any = |has: fn(&Source<'_>) -> bool| sources.iter().any(has);
    let entries = [
        (Swatch::Area(RUN_PALE), "chart-sent", true),
        (Swatch::Area(LATE), "chart-late", any(|source| source.total.late() > 0)),
        (Swatch::Area(HARM), "chart-failed", any(|source| source.total.failed() > 0)),
        (ATTEMPTS, "chart-with-retries", sources.iter().any(Source::has_retries)),
        (Swatch::Area(LINE), "chart-update", any(|source| !source.events.updates.is_empty())),
        (STARTS, "chart-container-starts", any(|source| !source.events.starts.is_empty())),
        (ENDS, "chart-container-ends", any(|source| !source.events.ends.is_empty())),
    ];
    let shown = entries.into_iter().filter(|(.., occurs)| *occurs);
    shown.map(|(swatch, key, _)| (swatch, say!(locale, key))).collect()
}

impl Source<'_> {
    fn requests_panel(&self, periods: &[Range<SimTime>], locale: Locale) -> Panel {
        let attempts = self.rates(|bucket| bucket.counts.sent + bucket.retries);
        let title = say!(locale, "chart-requests", source = self.name, service = self.service);
        let mut panel = self.empty_panel(title, peak(&attempts) * HEADROOM, TALL);
        self.add_bars(&mut panel, RUN_PALE, |counts| 0..counts.sent);
        self.add_bars(&mut panel, LATE, |counts| counts.failed()..counts.failed() + counts.late());
        self.add_bars(&mut panel, HARM, |counts| 0..counts.failed());
        if self.has_retries() {
            panel.add_series(periods, &attempts, ATTEMPTS);
        }
        panel.layers.push(Layer::Symbols(self.events.starts.clone(), Swatch::TRIANGLE + 2, STARTS));
        panel.layers.push(Layer::Symbols(self.events.ends.clone(), 3 * Swatch::TRIANGLE + 4, ENDS));
        panel
    }

    /// Failures stacked by cause, in the order of its legend.
    fn failures_panel(&self, locale: Locale) -> Panel {
        let title = say!(locale, "chart-failures", source = self.name);
        let mut panel = self.empty_panel(title, peak(&self.rates(|bucket| bucket.counts.failed())), LOW);
        let causes: Vec<_> =
            FailureCause::ALL.into_iter().filter(|cause| self.total.failed_by(*cause) > 0).collect();
        for (index, &cause) in causes.iter().enumerate() {
            self.add_bars(&mut panel, fill(cause), |counts| {
                let below: u64 = causes[..index].iter().map(|lower| counts.failed_by(*lower)).sum();
                below..below + counts.failed_by(cause)
            });
            let words = format!("{} {}", cause_name(cause, locale), self.total.failed_by(cause));
            panel.legend.push((Swatch::Area(fill(cause)), words));
        }
        panel
    }

    /// A panel for rates up to `max`, in which the updates of the service are shaded.
    fn empty_panel(&self, title: String, max: f64, height: i32) -> Panel {
        let mut panel = Panel::new(title, Scale::linear(max, ""), height);
        self.events.updates.iter().for_each(|update| panel.add_band(update, LINE.mix(0.8)));
        panel
    }

    /// Adds a bar for each bucket, from one number of requests up to another.
    fn add_bars(&self, panel: &mut Panel, fill: RGBColor, extent: impl Fn(&Counts) -> Range<u64>) {
        for bucket in &self.buckets {
            let Range { start, end } = extent(&bucket.counts);
            panel.add_bar(&bucket.period, bucket.rate(start)..bucket.rate(end), fill);
        }
    }

    fn rates(&self, count: fn(&Bucket) -> u64) -> Vec<Option<f64>> {
        self.buckets.iter().map(|bucket| Some(bucket.rate(count(bucket)))).collect()
    }

    fn has_retries(&self) -> bool {
        self.buckets.iter().any(|bucket| bucket.retries > 0)
    }
}

impl ServiceEvents {
    fn of(history: &ServiceHistory, updates: &[ServiceUpdate], end: SimTime) -> Self {
        let mut events = ServiceEvents::default();
        for update in updates.iter().filter(|update| history.ids.contains(&update.service)) {
            events.updates.push(update.began..update.ended.unwrap_or(end));
        }
        for pair in history.changes.windows(2) {
            let ((_, before), (time, after)) = (pair[0], pair[1]);
            events.starts.extend((after.alive > before.alive).then_some(time));
            events.ends.extend((after.alive < before.alive).then_some(time));
        }
        events
    }
}

impl Bucket {
    fn of(recording: &Recording, source: TrafficId, period: Range<SimTime>) -> Self {
        let Some(series) = recording.series() else {
            let counts = recording.tallies[source.index()].between(period.start, period.end);
            return Bucket { period, counts, retries: 0 };
        };
        let sample = series.traffic_during(source, period.clone());
        Bucket { period, counts: sample.counts, retries: sample.retries }
    }

    /// Requests per second. A last bucket of a few milliseconds counts as a second, or one request would set the scale.
    fn rate(&self, count: u64) -> f64 {
        count as f64 / (seconds(self.period.end) - seconds(self.period.start)).max(1.0)
    }
}
