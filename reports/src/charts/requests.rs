//! Requests of each source over time, failures by cause, and the starts and ends of the tasks that serve them.
//!
//! Each source has a panel with all requests and below it one with the failures, which has its own scale: three
//! failures out of two hundred requests would be invisible in the first panel. Symbols for tasks stand at the top of
//! the first panel.
use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::keys;
use sim_core::model::{Fact, FailureCause, ObjectId, ServiceId, TaskState, TrafficId};
use sim_core::traffic::{Counts, Tally};

use super::ChartKind;
use super::canvas::{
    Area, HARM, HARM_PALE, INK, LINE, RUN, RUN_PALE, SOFT, Swatch, WIDTH, draw_legend, drawn, left,
    legend_width,
};
use super::frame::{Axes, COLUMNS, Frame, LEFT, RIGHT};
use super::steps::seconds;
use crate::ScenarioInfo;
use crate::locale::Locale;
use crate::updates::{ServiceUpdate, updates};
use crate::words::cause_name;

pub(super) const KIND: ChartKind = ChartKind {
    file: "requests.svg",
    meaning: "Requests of each source, failures by cause, and tasks that start or end.",
    applies: |recording| recording.tallies.iter().any(|tally| tally.total().sent > 0),
    draw,
};

/// Maximum number of sources with panels. The first ones are shown.
const SOURCES_MAX: usize = 8;
/// The fills of the causes of failure, which get them in the order in which they occur in [`FailureCause::ALL`].
const FILLS: [RGBColor; FailureCause::ALL.len()] =
    [HARM, HARM_PALE, INK, SOFT, RGBColor(0x6b, 0x25, 0x04), LINE];
/// The part of a panel above which the symbols stand.
const SIGNS_Y: i32 = 46;

/// A cause of failure with its colour.
type Fill = (FailureCause, RGBColor);

/// The content of a panel.
#[derive(Clone, Copy)]
enum Part {
    All,
    Failed,
}

/// A source that has sent requests.
struct Source<'a> {
    recording: &'a Recording,
    id: TrafficId,
    tally: &'a Tally,
    /// The service that it sends to.
    service: Option<ServiceId>,
}

/// Requests in an interval, per second.
struct Bucket {
    from: f64,
    to: f64,
    counts: Counts,
    length: u64,
}

fn draw(recording: &Recording, scenario: &ScenarioInfo) -> String {
    let all: Vec<Source<'_>> = sources(recording);
    let shown = &all[..all.len().min(SOURCES_MAX)];
    let panels: Vec<(&Source<'_>, Part)> = shown
        .iter()
        .flat_map(|source| {
            let failed = (source.tally.total().failed() > 0).then_some((source, Part::Failed));
            std::iter::once((source, Part::All)).chain(failed)
        })
        .collect();
    let frame = Frame::new(recording, scenario, panels.len());
    let hidden = all.len() - shown.len();
    let occurs = |cause: &FailureCause| shown.iter().any(|source| source.tally.total().failed_by(*cause) > 0);
    let fills: Vec<Fill> = FailureCause::ALL.into_iter().filter(occurs).zip(FILLS).collect();
    frame.draw((hidden, "sources"), &legend(&frame, shown), |area, number| match panels.get(number) {
        Some((source, Part::All)) => draw_all(&frame, area, number, source),
        Some((source, Part::Failed)) => draw_failed(&frame, area, number, source, &fills),
        None => drawn(area.draw_text("No requests were sent.", &left(18, SOFT), (LEFT, 85))),
    })
}

fn sources(recording: &Recording) -> Vec<Source<'_>> {
    let names = recording.census.names();
    let shown = recording.tallies.iter().enumerate().map(|(place, tally)| {
        let id = TrafficId::from_index(place);
        let services =
            recording.census.services().filter(|(_, service)| service.name == names.traffic_service(id));
        Source { recording, id, tally, service: services.map(|(service, _)| service).last() }
    });
    shown.filter(|source| source.tally.total().sent > 0).collect()
}

/// The entries for what the panels show.
fn legend(frame: &Frame<'_>, shown: &[Source<'_>]) -> Vec<(Swatch, String)> {
    let any = |has: &dyn Fn(&Source<'_>) -> bool| shown.iter().any(has);
    let entries = [
        (Swatch::Area(RUN_PALE), "sent", !shown.is_empty()),
        (Swatch::Area(HARM), "failed", any(&|source| source.tally.total().failed() > 0)),
        (Swatch::Area(LINE), "update", any(&|source| !update_bands(frame, source, 0).is_empty())),
        (Swatch::Up(RUN), "task runs", any(&|source| !task_signs(frame, source).0.is_empty())),
        (Swatch::Down(SOFT), "task ends", any(&|source| !task_signs(frame, source).1.is_empty())),
    ];
    entries
        .into_iter()
        .filter(|(.., occurs)| *occurs)
        .map(|(swatch, words, _)| (swatch, words.to_owned()))
        .collect()
}

fn draw_all(frame: &Frame<'_>, area: &Area<'_>, number: usize, source: &Source<'_>) {
    let names = source.recording.census.names();
    let name = names.traffic(source.id);
    let service = names.traffic_service(source.id);
    let buckets = buckets(source.tally, frame);
    let most = buckets.iter().map(|bucket| bucket.rate(bucket.counts.sent)).max().unwrap_or(0);
    let title = format!("\"{name}\": requests per second to {service}");
    let top = most + (most / 4).max(1);
    let mut axes = frame.axes(area, number, (&title, "requests/s"), top);
    drawn(axes.draw_series(update_bands(frame, source, top)));
    for bucket in &buckets {
        bucket.draw(&axes, [0, bucket.counts.sent], RUN_PALE);
    }
    for bucket in buckets.iter().filter(|bucket| bucket.counts.failed() > 0) {
        bucket.draw(&axes, [0, bucket.counts.failed()], HARM);
    }
    let (starts, ends) = task_signs(frame, source);
    starts.into_iter().for_each(|x| Swatch::Up(RUN).draw(area, (x, SIGNS_Y)));
    ends.into_iter().for_each(|x| Swatch::Down(SOFT).draw(area, (x, SIGNS_Y + 2 * Swatch::TRIANGLE + 2)));
}

fn draw_failed(frame: &Frame<'_>, area: &Area<'_>, number: usize, source: &Source<'_>, fills: &[Fill]) {
    let name = source.recording.census.names().traffic(source.id);
    let buckets = buckets(source.tally, frame);
    let most = buckets.iter().map(|bucket| bucket.rate(bucket.counts.failed())).max().unwrap_or(0);
    let title = format!("\"{name}\": failed per second");
    let top = most + (most / 8).max(1);
    let mut axes = frame.axes(area, number, (&title, "requests/s"), top);
    drawn(axes.draw_series(update_bands(frame, source, top)));
    let total = source.tally.total();
    let causes: Vec<_> = fills.iter().copied().filter(|(cause, _)| total.failed_by(*cause) > 0).collect();
    draw_stack(&axes, &buckets, &causes);
    let entry = |(cause, fill)| {
        (Swatch::Area(fill), format!("{} {}", cause_name(cause, Locale::ENGLISH), total.failed_by(cause)))
    };
    let legend: Vec<(Swatch, String)> = causes.into_iter().map(entry).collect();
    draw_legend(area, (WIDTH - RIGHT - legend_width(&legend), 24), &legend);
}

/// The intervals in which the service of a source is updated.
fn update_bands(frame: &Frame<'_>, source: &Source<'_>, top: u64) -> Vec<Rectangle<(f64, u64)>> {
    let band = |update: ServiceUpdate| {
        let until = update.ended.unwrap_or(frame.end);
        Rectangle::new([(seconds(update.began), 0), (seconds(until), top)], LINE.mix(0.8).filled())
    };
    let updates = updates(source.recording).into_iter();
    updates.filter(|update| Some(update.service) == source.service).map(band).collect()
}

/// Failures stacked by cause, in the order of the legend above the panel.
fn draw_stack(axes: &Axes<'_, '_>, buckets: &[Bucket], causes: &[Fill]) {
    for (place, (cause, fill)) in causes.iter().enumerate() {
        for bucket in buckets.iter().filter(|bucket| bucket.counts.failed_by(*cause) > 0) {
            let below: u64 = causes[..place].iter().map(|(lower, _)| bucket.counts.failed_by(*lower)).sum();
            bucket.draw(axes, [below, below + bucket.counts.failed_by(*cause)], *fill);
        }
    }
}

/// The columns at which tasks of the service start, and those at which they end. Symbols that would overlap are left out.
fn task_signs(frame: &Frame<'_>, source: &Source<'_>) -> (Vec<i32>, Vec<i32>) {
    let recording = source.recording;
    let mut starts = Vec::new();
    let mut ends = Vec::new();
    let mut add = |time: SimTime, is_start: bool| {
        let (x, columns): (i32, &mut Vec<i32>) =
            (frame.x(time), if is_start { &mut starts } else { &mut ends });
        if columns.last().is_none_or(|last| x > last + Swatch::TRIANGLE) {
            columns.push(x);
        }
    };
    if let Some(service) = source.service
        && recording.repetitions().spans(service).next().is_some()
    {
        // Facts are missing, but the metric is whole.
        let listed = recording.measurement(keys::TASKS_LISTED_AS_RUNNING, service);
        let changes = listed.into_iter().flat_map(|listed| listed.history.windows(2));
        changes.for_each(|pair| add(pair[1].0, pair[1].1 > pair[0].1));
        return (starts, ends);
    }
    for record in &recording.facts {
        let Fact::TaskState { task, from, to, .. } = record.fact else { continue };
        let Some(entry) = recording.census.task(task) else { continue };
        if entry.service.is_none() || entry.service != source.service || !entry.has_run {
            continue;
        }
        if to == TaskState::Running || to > TaskState::Running && from <= TaskState::Running {
            add(record.time, to == TaskState::Running);
        }
    }
    (starts, ends)
}

/// The seconds of a source, merged where a second is narrower than a column.
fn buckets(tally: &Tally, frame: &Frame<'_>) -> Vec<Bucket> {
    let length = (frame.end.as_nanos() / 1_000_000_000).div_ceil(COLUMNS).max(1);
    let mut buckets: Vec<Bucket> = Vec::new();
    for (start, counts) in tally.seconds() {
        let start = start.as_nanos() / 1_000_000_000 / length * length;
        match buckets.last_mut().filter(|bucket| bucket.from == start as f64) {
            Some(bucket) => bucket.counts.add(counts),
            None => {
                let from = SimTime::from_secs(start);
                let to = SimTime::from_secs(start + length).min(frame.end);
                buckets.push(Bucket { from: seconds(from), to: seconds(to), counts: *counts, length });
            }
        }
    }
    buckets
}

impl Bucket {
    /// Draws a bar from one number of requests to another, as rates. The axis has only whole numbers, so it counts in pixels.
    fn draw(&self, axes: &Axes<'_, '_>, [low, high]: [u64; 2], fill: RGBColor) {
        let area = axes.plotting_area().strip_coord_spec();
        let (left, top) = area.get_base_pixel();
        let corner = |time: f64, count: u64| {
            let [(x, below), (_, above)] =
                [count / self.length, self.rate(count)].map(|rate| axes.backend_coord(&(time, rate)));
            let rise = (u64::from(below.abs_diff(above)) * (count % self.length)).div_ceil(self.length);
            (x - left, below - rise as i32 - top)
        };
        drawn(area.draw(&Rectangle::new([corner(self.from, low), corner(self.to, high)], fill.filled())));
    }

    /// Requests per second, rounded up.
    fn rate(&self, count: u64) -> u64 {
        count.div_ceil(self.length)
    }
}
