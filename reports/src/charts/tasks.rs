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
use super::frame::{Frame, LEFT};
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
    fn is_crowded(&self, columns: u64) -> bool {
        let is_peak = |steps: &&[(SimTime, u64)]| steps[1].1 > steps[0].1.max(steps[2].1);
        self.alive.windows(3).filter(is_peak).count() as u64 > columns / 2
    }
}

fn draw(recording: &Recording, scenario: &ScenarioInfo) -> String {
    let services = || recording.census.services().map(|(service, _)| service);
    let panels: Vec<Panel<'_>> = services().take(PANELS_MAX).map(|id| panel(id, recording)).collect();
    let hidden = services().count() - panels.len();
    let seed = format!("seed {}", scenario.seed);
    let subtitle = match hidden {
        0 => seed,
        hidden => format!("{seed}; {hidden} more services are not shown"),
    };
    let frame = Frame::new(recording, scenario, panels.len());
    frame.draw(&subtitle, &legend(&frame, &panels), |area, number| match panels.get(number) {
        Some(panel) => draw_panel(&frame, area, number, panel),
        None => drawn(area.draw_text("No service was created.", &left(18, SOFT), (LEFT, 85))),
    })
}

/// The entries for what the panels show.
fn legend(frame: &Frame<'_>, panels: &[Panel<'_>]) -> Vec<(Swatch, String)> {
    let has_losses = panels.iter().any(|panel| !outages(panel, frame.end(), frame.columns()).is_empty());
    let has_lines = panels.iter().any(|panel| !panel.is_crowded(frame.columns()));
    let entries = [
        Some((Swatch::Level(RUN_PALE, RUN), "alive: what really runs")),
        has_lines.then_some((Swatch::Dashes(INK), "listed as running: what managers believe")),
        Some((Swatch::Level(LINE, SOFT), "desired")),
    ];
    let entries = entries.into_iter().flatten().chain(has_losses.then_some((Swatch::Area(HARM), "lost")));
    entries.filter(|_| !panels.is_empty()).map(|(swatch, words)| (swatch, words.to_owned())).collect()
}

fn draw_panel(frame: &Frame<'_>, area: &Area<'_>, number: usize, panel: &Panel<'_>) {
    let (end, columns) = (frame.end(), frame.columns());
    let lines = [panel.alive, panel.listed, panel.desired];
    let outages = outages(panel, end, columns);
    let counts = lines.iter().copied().flatten().map(|(_, count)| *count);
    let most = counts.chain(outages.iter().map(|(.., high)| *high)).max().unwrap_or(0);
    let mut axes = frame.axes(area, number, (&panel.name, "tasks"), most + (most / 8).max(1));
    let [alive, listed, desired] = lines.map(|history| corners(history, end, columns));
    drawn(axes.draw_series(AreaSeries::new(desired.iter().copied(), 0, LINE.mix(0.6))));
    drawn(axes.draw_series(AreaSeries::new(alive.iter().copied(), 0, RUN_PALE.mix(0.6))));
    let gap = |(from, to, low, high)| Rectangle::new([(from, low), (to, high)], HARM.filled());
    drawn(axes.draw_series(outages.into_iter().map(gap)));
    drawn(axes.draw_series(LineSeries::new(desired, SOFT)));
    if !panel.is_crowded(columns) {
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

/// The rectangles whose area is the replica time lost: (from, to, serving, serving and lost).
fn outages(panel: &Panel<'_>, end: SimTime, columns: u64) -> Vec<(f64, f64, u64, u64)> {
    let mut changes: Vec<SimTime> = panel.serving.iter().chain(panel.lost).map(|(time, _)| *time).collect();
    changes.sort_unstable();
    changes.dedup();
    let column = (end.as_nanos() / columns.max(1)).max(1);
    let is_visible = |nanos: u64| nanos * 4 >= column;
    let is_crowded = panel.is_crowded(columns);
    changes.push(end);
    let mut gaps: Vec<(f64, f64, u64, u64)> = Vec::new();
    // A narrow gap is invisible. Where there are many, those of one height in a column are drawn as one.
    let mut narrow = BTreeMap::<(u64, u64, u64), u64>::new();
    for pair in changes.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let (serving, lost) = (value_at(panel.serving, from), value_at(panel.lost, from));
        let nanos = to.since(from).as_nanos();
        if lost > 0 && is_visible(nanos) {
            gaps.push((seconds(from), seconds(to), serving, serving + lost));
        } else if lost > 0 && is_crowded {
            *narrow.entry((from.as_nanos() / column, serving, lost)).or_default() += nanos;
        }
    }
    let (mut latest, mut drawn_until) = (None, 0);
    for ((number, serving, lost), nanos) in narrow {
        let from = if latest.replace(number) == Some(number) { drawn_until } else { number * column };
        drawn_until = (from + nanos).min(end.as_nanos());
        let [from, to] = [from, drawn_until].map(|nanos| seconds(SimTime::from_nanos(nanos)));
        gaps.push((from, to, serving, serving + lost));
    }
    gaps
}
