//! The tasks of each service over time: desired, alive and listed as running, with the events that explain them. One panel
//! per service. A task on a dead node is listed as running until the node is Down, so the two lines differ.
use std::collections::BTreeMap;

use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::keys;
use sim_core::model::ServiceId;

use super::ChartKind;
use super::canvas::{Area, HARM, INK, LINE, RUN, RUN_PALE, SOFT, Swatch, drawn, left};
use super::frame::{COLUMNS, Frame, LEFT};
use super::steps::{corners, seconds, value_at};
use crate::ScenarioInfo;

pub(super) const KIND: ChartKind = ChartKind {
    file: "tasks.svg",
    meaning: "Tasks of each service that are desired, alive and listed as running, with faults and leader changes.",
    applies: |_| true,
    draw,
};

/// Maximum number of services with a panel. The first ones are shown.
const PANELS_MAX: usize = 12;
/// Width of a band for which brief outages are summed up, and about how many rows it has for a large service.
const BAND_COLUMNS: u64 = 16;
const BAND_ROWS: u64 = 20;

/// The content of a panel.
struct Panel<'a> {
    name: String,
    desired: &'a [(SimTime, u64)],
    alive: &'a [(SimTime, u64)],
    listed: &'a [(SimTime, u64)],
    serving: &'a [(SimTime, u64)],
    lost: &'a [(SimTime, u64)],
}

impl Panel<'_> {
    /// True if the lines go up and down so often that they would cover the areas, as in a long crash loop.
    fn is_crowded(&self) -> bool {
        let is_peak = |steps: &&[(SimTime, u64)]| steps[1].1 > steps[0].1.max(steps[2].1);
        self.alive.windows(3).filter(is_peak).count() as u64 > COLUMNS / 2
    }
}

fn draw(recording: &Recording, scenario: &ScenarioInfo) -> String {
    let services = || recording.census.services().map(|(service, _)| service);
    let panels: Vec<Panel<'_>> = services().take(PANELS_MAX).map(|id| panel(id, recording)).collect();
    let hidden = services().count() - panels.len();
    let frame = Frame::new(recording, scenario, panels.len());
    frame.draw((hidden, "services"), &legend(&frame, &panels), |area, number| match panels.get(number) {
        Some(panel) => draw_panel(&frame, area, number, panel),
        None => drawn(area.draw_text("No service was created.", &left(18, SOFT), (LEFT, 85))),
    })
}

/// The entries for what the panels show.
fn legend(frame: &Frame<'_>, panels: &[Panel<'_>]) -> Vec<(Swatch, String)> {
    let has_losses = panels.iter().any(|panel| !outages(panel, frame.end).is_empty());
    let crowded = panels.iter().filter(|panel| panel.is_crowded()).count();
    let has_lines = crowded < panels.len();
    let lost = if crowded > 0 { "lost (pale: at times)" } else { "lost" };
    let entries = [
        Some((Swatch::Level(RUN_PALE, RUN), "alive: what really runs")),
        has_lines.then_some((Swatch::Dashes(INK), "listed as running: what managers believe")),
        Some((Swatch::Level(LINE, SOFT), "desired")),
    ];
    let entries = entries.into_iter().flatten().chain(has_losses.then_some((Swatch::Area(HARM), lost)));
    entries.filter(|_| !panels.is_empty()).map(|(swatch, words)| (swatch, words.to_owned())).collect()
}

fn draw_panel(frame: &Frame<'_>, area: &Area<'_>, number: usize, panel: &Panel<'_>) {
    let lines = [panel.alive, panel.listed, panel.desired];
    let outages = outages(panel, frame.end);
    let counts = lines.iter().copied().flatten().map(|(_, count)| *count);
    let most = counts.chain(outages.iter().map(|outage| outage.heights.1)).max().unwrap_or(0);
    let mut axes = frame.axes(area, number, (&panel.name, "tasks"), most + (most / 8).max(1));
    let [alive, listed, desired] = lines.map(|history| corners(history, frame.end, COLUMNS));
    drawn(axes.draw_series(AreaSeries::new(desired.iter().copied(), 0, LINE.mix(0.6))));
    drawn(axes.draw_series(AreaSeries::new(alive.iter().copied(), 0, RUN_PALE.mix(0.6))));
    let gap = |Outage { from, to, heights: (low, high), share }| {
        Rectangle::new([(seconds(from), low), (seconds(to), high)], HARM.mix(share).filled())
    };
    drawn(axes.draw_series(outages.into_iter().map(gap)));
    drawn(axes.draw_series(LineSeries::new(desired, SOFT)));
    if !panel.is_crowded() {
        drawn(axes.draw_series(LineSeries::new(alive, RUN.stroke_width(2))));
        drawn(axes.draw_series(DashedLineSeries::new(listed, 8, 5, INK.stroke_width(3))));
    }
}

fn panel(service: ServiceId, recording: &Recording) -> Panel<'_> {
    let history = |metric| recording.measurement(metric, service).map_or(&[][..], |series| &series.history);
    Panel {
        name: recording.census.unique_service_name(service),
        desired: history(keys::TASKS_DESIRED),
        alive: history(keys::TASKS_ALIVE),
        listed: history(keys::TASKS_LISTED_AS_RUNNING),
        serving: history(keys::REPLICAS_SERVING),
        lost: history(keys::REPLICAS_LOST),
    }
}

/// A rectangle whose area is replica time lost.
struct Outage {
    from: SimTime,
    to: SimTime,
    /// The number of serving replicas, and that with the lost ones.
    heights: (u64, u64),
    /// The share of the time in which they were lost.
    share: f64,
}

/// The outages that are wide enough to be seen. In a crowded panel, the others are summed up for every few columns.
fn outages(panel: &Panel<'_>, end: SimTime) -> Vec<Outage> {
    let mut changes: Vec<SimTime> = panel.serving.iter().chain(panel.lost).map(|(time, _)| *time).collect();
    changes.sort_unstable();
    changes.dedup();
    changes.push(end);
    let column = (end.as_nanos() / COLUMNS).max(1);
    let is_crowded = panel.is_crowded();
    let mut outages = Vec::new();
    let band = column * BAND_COLUMNS;
    let row = panel.desired.iter().map(|(_, count)| count / BAND_ROWS).max().unwrap_or(0).max(1);
    // The time for which the replica at each height was lost, by band.
    let mut brief = BTreeMap::<(u64, u64), u64>::new();
    for pair in changes.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let serving = value_at(panel.serving, from);
        let lost = value_at(panel.lost, from);
        let nanos = to.since(from).as_nanos();
        if lost > 0 && nanos * 4 >= column * if is_crowded { BAND_COLUMNS } else { 1 } {
            outages.push(Outage { from, to, heights: (serving, serving + lost), share: 1.0 });
        } else if is_crowded {
            for height in (serving.next_multiple_of(row)..serving + lost).step_by(row as usize) {
                *brief.entry((from.as_nanos() / band, height)).or_default() += nanos;
            }
        }
    }
    let banded = brief.into_iter().map(|((number, height), nanos)| {
        let [from, to] = [number, number + 1].map(|number| SimTime::from_nanos(number * band).min(end));
        let share = nanos as f64 / to.since(from).as_nanos().max(1) as f64;
        Outage { from, to, heights: (height, height + row), share: (share.min(1.0) * 20.0).round() / 20.0 }
    });
    outages.into_iter().chain(banded).collect()
}
