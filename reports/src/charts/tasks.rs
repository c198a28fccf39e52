//! The tasks of each service over time: desired, alive and listed as running, with the events that explain them. One panel
//! per service. A task on a dead node is listed as running until the node is Down, so the two lines differ.
use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::keys;
use sim_core::model::ServiceId;

use super::ChartKind;
use super::canvas::{Area, BLUE, FAINT, INK, ORANGE, VERMILION, drawn, left};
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
    frame.draw(&subtitle, draw_legend, |area, number| match panels.get(number) {
        Some(panel) => draw_panel(&frame, area, number, panel),
        None => drawn(area.draw_text("No service was created.", &left(16, FAINT), (LEFT, 85))),
    })
}

fn draw_legend(root: &Area<'_>) {
    let [alive, listed, desired, lost] = [480, 575, 750, 860];
    for (word, x) in [("alive", alive), ("listed as running", listed), ("desired", desired), ("lost", lost)] {
        drawn(root.draw_text(word, &left(14, INK), (x + 38, 50)));
    }
    drawn(root.draw(&Rectangle::new([(alive, 50), (alive + 30, 58)], BLUE.mix(0.15).filled())));
    drawn(root.draw(&PathElement::new([(alive, 50), (alive + 30, 50)], BLUE.stroke_width(5))));
    drawn(root.draw(&PathElement::new([(listed, 50), (listed + 30, 50)], VERMILION.stroke_width(2))));
    for dash in 0..3 {
        let x = desired + dash * 11;
        drawn(root.draw(&PathElement::new([(x, 50), (x + 7, 50)], INK.stroke_width(2))));
    }
    drawn(root.draw(&Rectangle::new([(lost, 44), (lost + 30, 57)], ORANGE.mix(0.55).filled())));
}

fn draw_panel(frame: &Frame<'_>, area: &Area<'_>, number: usize, panel: &Panel<'_>) {
    let (end, columns) = (frame.end(), frame.columns());
    let lines = [panel.alive, panel.listed, panel.desired];
    let outages = outages(panel, end, columns);
    let counts = lines.iter().copied().flatten().map(|(_, count)| *count);
    let most = counts.chain(outages.iter().map(|(.., high)| *high)).max().unwrap_or(0);
    let mut axes = frame.axes(area, number, &format!("{}: tasks", panel.name), most + (most / 8).max(1));
    let [alive, listed, desired] = lines.map(|history| corners(history, end, columns));
    drawn(axes.draw_series(AreaSeries::new(alive.iter().copied(), 0, BLUE.mix(0.15))));
    drawn(axes.draw_series(
        outages.into_iter().map(|(from, to, low, high)| {
            Rectangle::new([(from, low), (to, high)], ORANGE.mix(0.55).filled())
        }),
    ));
    drawn(axes.draw_series(LineSeries::new(alive, BLUE.stroke_width(5))));
    drawn(axes.draw_series(LineSeries::new(listed, VERMILION.stroke_width(2))));
    drawn(axes.draw_series(DashedLineSeries::new(desired, 7, 4, INK.stroke_width(2))));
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
    // Gaps that are narrower than a column are invisible.
    let column = end.as_nanos() / columns.max(1);
    changes.push(end);
    let mut gaps: Vec<(f64, f64, u64, u64)> = Vec::new();
    for pair in changes.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let (serving, lost) = (value_at(panel.serving, from), value_at(panel.lost, from));
        if lost > 0 && to.since(from).as_nanos() * 4 >= column {
            gaps.push((seconds(from), seconds(to), serving, serving + lost));
        }
    }
    gaps
}
