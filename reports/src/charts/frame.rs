//! Stacked panels with a common time axis, shared by the charts of a run.
//!
//! Faults, new leaders and drained nodes are vertical lines through all panels. Their numbers stand above the panels
//! and are explained below them, so that no text covers a curve.
use plotters::backend::SVGBackend;
use plotters::chart::ChartContext;
use plotters::coord::types::{RangedCoordf64, RangedCoordu64};
use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;

use super::canvas::{
    Area, HEADER, INK, KEY_LINE, LINE, SIGN_RADIUS, SOFT, Swatch, WIDTH, bold, centred, colour, draw_legend,
    draw_sign, drawn, left, right,
};
use super::markers::{Marker, NUMBERED_MAX, markers, rows};
use super::steps::seconds;
use crate::{ScenarioInfo, time};

/// Left end of the time axis.
pub(super) const LEFT: i32 = 76;
pub(super) const RIGHT: i32 = 24;
/// Columns of the time axis.
pub(super) const COLUMNS: u64 = (WIDTH - LEFT - RIGHT) as u64;
/// The space before the name of a vertical axis.
const EDGE: i32 = 12;
const PANEL: i32 = 180;
const AXIS: i32 = 50;
/// Height of the name above a panel.
const NAME: i32 = 40;
/// How many letters of the key fit into one of two columns.
const COLUMN_LETTERS: usize = 62;
/// Height of a row of symbols.
const ROW: i32 = 2 * SIGN_RADIUS + 8;

/// The axes of a panel: seconds, and a number of things.
pub(super) type Axes<'a, 'b> = ChartContext<'a, SVGBackend<'b>, Cartesian2d<RangedCoordf64, RangedCoordu64>>;

/// The parts that all panels of a chart share.
pub(super) struct Frame<'a> {
    scenario: &'a ScenarioInfo,
    panels: usize,
    markers: Vec<Marker>,
    /// The row of each numbered marker's symbol.
    rows: Vec<usize>,
    /// The end of the time axis.
    pub(super) end: SimTime,
}

impl<'a> Frame<'a> {
    /// Space for this number of panels, at least one.
    pub(super) fn new(recording: &Recording, scenario: &'a ScenarioInfo, panels: usize) -> Self {
        let markers = markers(recording);
        let end = recording.ended.max(SimTime::from_millis(1));
        let mut frame = Frame { scenario, panels: panels.max(1), markers, rows: Vec::new(), end };
        let places: Vec<i32> = frame.numbered().iter().map(|marker| frame.x(marker.time)).collect();
        frame.rows = rows(&places, ROW);
        frame
    }

    /// Draws the chart: `panel` draws the panel with a given number. The subtitle counts the `things` without one.
    pub(super) fn draw(
        &self,
        (hidden, things): (usize, &str),
        legend: &[(Swatch, String)],
        panel: impl Fn(&Area<'_>, usize),
    ) -> String {
        let mut svg = String::new();
        let root =
            SVGBackend::with_string(&mut svg, (WIDTH as u32, self.height() as u32)).into_drawing_area();
        drawn(root.fill(&WHITE));
        drawn(root.draw_text(&self.scenario.name, &bold(24, INK), (LEFT, 24)));
        let more = if hidden > 0 { format!("; {hidden} more {things} are not shown") } else { String::new() };
        let subtitle = format!("seed {}{more}", self.scenario.seed);
        drawn(root.draw_text(&subtitle, &right(16, SOFT), (WIDTH - RIGHT, 24)));
        draw_legend(&root, (LEFT, 56), legend);
        let mut top = HEADER + self.strip();
        for number in 0..self.panels {
            let height = if self.is_last(number) { PANEL + AXIS } else { PANEL };
            panel(&root.clone().shrink((0, top), (WIDTH as u32, height as u32)), number);
            top += height;
        }
        self.draw_time_axis(&root, top - AXIS);
        self.draw_markers(&root);
        self.draw_key(&root, top);
        drop(root);
        svg
    }

    /// The axes of a panel with its name above, from 0 to `top` of a unit.
    pub(super) fn axes<'b, 'c>(
        &self,
        area: &'b Area<'c>,
        number: usize,
        (name, unit): (&str, &str),
        top: u64,
    ) -> Axes<'b, 'c> {
        let is_last = self.is_last(number);
        drawn(area.draw_text(name, &bold(17, INK), (LEFT, 24)));
        let mut axes = drawn(
            ChartBuilder::on(area)
                .margin_top(NAME)
                .margin_left(EDGE)
                .margin_right(RIGHT)
                .set_label_area_size(LabelAreaPosition::Left, LEFT - EDGE)
                .margin_bottom(if is_last { AXIS } else { 0 })
                .build_cartesian_2d(0f64..seconds(self.end), 0..top),
        );
        drawn(
            axes.configure_mesh()
                .disable_x_mesh()
                .disable_x_axis()
                .light_line_style(TRANSPARENT)
                .bold_line_style(LINE)
                .axis_style(TRANSPARENT)
                .y_labels(6)
                .y_desc(unit)
                .label_style(left(15, SOFT))
                .axis_desc_style(left(15, SOFT))
                .draw(),
        );
        axes
    }

    /// The axis below the last panel, with round numbers of its unit.
    fn draw_time_axis(&self, root: &Area<'_>, y: i32) {
        let (unit, unit_seconds) = axis_unit(self.end);
        let units = seconds(self.end) / unit_seconds;
        let decade = 10_f64.powf((units / 12.0).log10().floor());
        let step = decade
            * [1.0, 2.0, 5.0].into_iter().find(|factor| decade * factor * 12.0 >= units).unwrap_or(10.0);
        drawn(root.draw(&PathElement::new([(LEFT, y), (WIDTH - RIGHT, y)], SOFT)));
        for at in (0..=12).map(|number| f64::from(number) * step).filter(|at| *at <= units) {
            let x = LEFT + (f64::from(WIDTH - LEFT - RIGHT) * at / units).round() as i32;
            drawn(root.draw(&PathElement::new([(x, y), (x, y + 4)], SOFT)));
            drawn(root.draw_text(&label(at), &centred(15, SOFT), (x, y + 15)));
        }
        let middle = ((LEFT + WIDTH - RIGHT) / 2, y + 36);
        drawn(root.draw_text(&format!("time ({unit})"), &centred(15, SOFT), middle));
    }

    fn is_last(&self, number: usize) -> bool {
        number + 1 == self.panels
    }

    fn numbered(&self) -> &[Marker] {
        &self.markers[..self.markers.len().min(NUMBERED_MAX)]
    }

    /// Height of the strip of symbols above the panels.
    fn strip(&self) -> i32 {
        let rows = self.rows.iter().map(|row| row + 1).max().unwrap_or(0);
        rows as i32 * ROW
    }

    fn height(&self) -> i32 {
        let key_lines = self.numbered().len().div_ceil(self.key_columns()) as i32;
        HEADER + self.strip() + self.panels as i32 * PANEL + AXIS + key_lines * KEY_LINE + KEY_LINE + 12
    }

    /// The column of a point in time.
    pub(super) fn x(&self, time: SimTime) -> i32 {
        LEFT + (f64::from(WIDTH - LEFT - RIGHT) * seconds(time) / seconds(self.end)).round() as i32
    }

    /// Symbols above, and dashed lines through all panels except their names.
    fn draw_markers(&self, root: &Area<'_>) {
        let panels_top = HEADER + self.strip();
        for (index, marker) in self.markers.iter().enumerate() {
            let x = self.x(marker.time);
            for number in 0..self.panels as i32 {
                let top = panels_top + number * PANEL;
                for y in (top + NAME..top + PANEL).step_by(8) {
                    let segment = [(x, y), (x, (y + 4).min(top + PANEL))];
                    drawn(root.draw(&PathElement::new(segment, colour(marker.kind))));
                }
            }
            if let Some(row) = self.rows.get(index) {
                let y = HEADER + *row as i32 * ROW + SIGN_RADIUS;
                draw_sign(root, (x, y), marker.kind, index + 1);
            }
        }
    }

    /// The number of columns of the key: two if all its lines are short enough, or else one.
    fn key_columns(&self) -> usize {
        let is_long = |marker: &Marker| key_text(marker).chars().count() > COLUMN_LETTERS;
        if self.numbered().iter().any(is_long) { 1 } else { 2 }
    }

    fn draw_key(&self, root: &Area<'_>, top: i32) {
        let numbered = self.numbered();
        let columns = self.key_columns();
        let lines = numbered.len().div_ceil(columns);
        let letters = if columns == 1 { 2 * COLUMN_LETTERS } else { COLUMN_LETTERS };
        for (index, marker) in numbered.iter().enumerate() {
            let column = LEFT + (index / lines) as i32 * (WIDTH - LEFT - RIGHT) / 2;
            let y = top + (index % lines) as i32 * KEY_LINE + SIGN_RADIUS + 12;
            draw_sign(root, (column + SIGN_RADIUS, y), marker.kind, index + 1);
            let mut text = key_text(marker);
            if let Some((end, _)) = text.char_indices().nth(letters) {
                text.replace_range(end.., "…");
            }
            drawn(root.draw_text(&text, &left(16, INK), (column + 3 * SIGN_RADIUS, y)));
        }
        let hidden = self.markers.len() - numbered.len();
        if hidden > 0 {
            let y = top + lines as i32 * KEY_LINE + 18;
            let text = format!("{hidden} more events are shown as lines without a number.");
            drawn(root.draw_text(&text, &left(16, SOFT), (LEFT, y)));
        }
    }
}

/// A line of the key.
fn key_text(marker: &Marker) -> String {
    format!("{}: {}", time::short(marker.time), marker.text)
}

/// The unit of the time axis, and its length in seconds.
fn axis_unit(end: SimTime) -> (&'static str, f64) {
    match end.as_nanos() / 1_000_000_000 {
        0..1_200 => ("s", 1.0),
        1_200..36_000 => ("min", 60.0),
        _ => ("h", 3_600.0),
    }
}

/// A number without trailing zeros.
fn label(value: f64) -> String {
    let text = format!("{value:.4}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
