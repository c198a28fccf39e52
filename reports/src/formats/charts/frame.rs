//! Stacked panels with a common time axis, shared by the charts of a run.
//!
//! Faults, deployments, new leaders and drained nodes are vertical lines through all panels. Their numbers stand above the panels
//! and are explained below them, so that no text covers a curve.
//! If there are too many for that, each kind is a row of ticks above the panels.
use std::ops::Range;

use plotters::backend::SVGBackend;
use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::SimTime;

use super::canvas::{
    Area, HEADER, INK, KEY_LINE, SIGN_RADIUS, SOFT, Swatch, bold, centred, colour, draw_legend, draw_sign,
    drawn, elided, left, number, right, wrapped_legend,
};
use super::layout::{COLUMNS, LEFT, Layout};
use super::markers::{Marker, MarkerKind, NUMBERED_MAX, markers, rows};
use super::panel::Panel;
use super::steps::seconds;
use crate::formats::document::Svg;
use crate::wording::locale::Locale;
use crate::wording::text::width;
use crate::{ScenarioInfo, say};

/// Height of the time axis.
const AXIS: i32 = 50;
/// How many letters of the key fit into one of two columns.
const COLUMN_LETTERS: usize = 58;
/// How many letters of an entry of the key are shown.
const KEY_LETTERS: usize = 2 * COLUMN_LETTERS;
/// How many letters of the scenario's name are shown.
const NAME_LETTERS: usize = 64;
/// Height of a row of symbols.
const ROW: i32 = 2 * SIGN_RADIUS + 8;

/// The content of a chart.
#[derive(Default)]
pub(super) struct Chart {
    pub(super) locale: Locale,
    /// What the subtitle says after the parameters and the seed.
    pub(super) notes: Vec<String>,
    pub(super) legend: Vec<(Swatch, String)>,
    pub(super) panels: Vec<Panel>,
}

impl Chart {
    /// An empty chart that names the length of its periods.
    pub(super) fn in_steps(periods: &[Range<SimTime>], locale: Locale) -> Self {
        let length = |end: SimTime| match end < SimTime::from_secs(3_600) {
            true => locale.time(end),
            false => locale.rounded_span(end.since(SimTime::ZERO)),
        };
        let step = periods.first().map(|first| say!(locale, "chart-steps", time = length(first.end)));
        Chart { locale, notes: step.into_iter().collect(), ..Chart::default() }
    }

    /// The chart as SVG, with the faults and leader changes of a run.
    pub(super) fn draw(&self, recording: &Recording, scenario: &ScenarioInfo) -> Svg {
        let markers = markers(recording, self.locale);
        let end = recording.ended.max(SimTime::from_millis(1));
        let draw = |layout| self.draw_in(layout, &markers, end, scenario);
        Svg { wide: draw(Layout::Wide), narrow: Some(draw(Layout::Narrow)) }
    }

    fn draw_in(&self, layout: Layout, markers: &[Marker], end: SimTime, scenario: &ScenarioInfo) -> String {
        let header = Header::new(self, scenario, layout);
        let frame = Frame::new(markers, end, header.height(), self.locale, layout);
        let mut top = frame.top + frame.strip_height();
        let bottom = self.panels.iter().fold(top, |top, panel| panel.plot_rows(top, layout).end);
        let size = (layout.width() as u32, (bottom + AXIS + frame.key_height()) as u32);

        let mut svg = String::new();
        let root = SVGBackend::with_string(&mut svg, size).into_drawing_area();
        drawn(root.fill(&WHITE));
        header.draw(&root, layout.text_left());
        frame.draw_strip(&root);
        for panel in &self.panels {
            panel.draw(&root, top, end, layout);
            frame.draw_marker_lines(&root, panel.plot_rows(top, layout));
            top = panel.plot_rows(top, layout).end;
        }
        frame.draw_time_axis(&root, bottom);
        frame.draw_key(&root, bottom + AXIS);
        drop(root);
        svg
    }
}

/// The lines above the panels.
struct Header<'a> {
    name: String,
    subtitle: Vec<String>,
    legend: Vec<&'a [(Swatch, String)]>,
}

impl<'a> Header<'a> {
    fn new(chart: &'a Chart, scenario: &ScenarioInfo, layout: Layout) -> Self {
        let mut parts: Vec<_> =
            scenario.params.iter().map(|(name, value)| format!("{name}={value}")).collect();
        parts.push(say!(chart.locale, "chart-seed", seed = scenario.seed.to_string()));
        parts.extend_from_slice(&chart.notes);
        Header {
            name: elided(&scenario.name, NAME_LETTERS * layout.text_width() as usize / COLUMNS as usize),
            subtitle: layout.lines(&parts.join(", "), 2 * COLUMN_LETTERS),
            legend: wrapped_legend(&chart.legend, layout.width() - layout.text_left()),
        }
    }

    fn legend_top(&self) -> i32 {
        HEADER + (self.subtitle.len() as i32 - 1) * KEY_LINE
    }

    fn height(&self) -> i32 {
        self.legend_top() + self.legend.len() as i32 * KEY_LINE
    }

    fn draw(&self, root: &Area<'_>, x: i32) {
        drawn(root.draw_text(&self.name, &bold(24, INK), (x, 24)));
        for (line, text) in (0..).zip(&self.subtitle) {
            drawn(root.draw_text(text, &left(16, SOFT), (x, 50 + line * KEY_LINE)));
        }
        for (line, entries) in (0..).zip(&self.legend) {
            draw_legend(root, (x, self.legend_top() + line * KEY_LINE), entries);
        }
    }
}

/// If there are more than `max` items, keeps those with the lowest keys, and returns the `message` that counts the others.
pub(super) fn keep_first<T, K: Ord>(
    items: &mut Vec<T>,
    max: usize,
    message: &str,
    locale: Locale,
    key: impl FnMut(&T) -> K,
) -> Option<String> {
    let hidden = items.len().checked_sub(max).filter(|hidden| *hidden > 0)?;
    items.sort_by_cached_key(key);
    items.truncate(max);
    Some(say!(locale, message, count = hidden))
}

/// The time axis and the markers, which all panels of a chart share.
struct Frame<'a> {
    /// The markers with a number and a line: all, or none if there are too many.
    numbered: &'a [Marker],
    /// The row of each numbered marker's symbol.
    rows: Vec<usize>,
    /// Otherwise the columns at which each kind occurs.
    ticks: Vec<(MarkerKind, Vec<i32>)>,
    /// Where the strip of symbols or ticks begins.
    top: i32,
    /// The end of the time axis.
    end: SimTime,
    locale: Locale,
    layout: Layout,
}

impl<'a> Frame<'a> {
    fn new(markers: &'a [Marker], end: SimTime, top: i32, locale: Locale, layout: Layout) -> Self {
        let mut frame =
            Frame { numbered: &[], rows: Vec::new(), ticks: Vec::new(), top, end, locale, layout };
        if markers.len() <= NUMBERED_MAX {
            frame.rows = rows(&markers.iter().map(|marker| frame.x(marker)).collect::<Vec<_>>(), ROW);
            frame.numbered = markers;
            return frame;
        }
        for kind in MarkerKind::ALL {
            let of_kind = markers.iter().filter(|marker| marker.kind == kind);
            let mut columns: Vec<i32> = of_kind.map(|marker| frame.x(marker)).collect();
            columns.dedup();
            frame.ticks.extend((!columns.is_empty()).then_some((kind, columns)));
        }
        frame
    }

    /// The axis below the last panel, with round numbers of its unit.
    fn draw_time_axis(&self, root: &Area<'_>, y: i32) {
        let (unit, unit_seconds) = axis_unit(self.end);
        let units = seconds(self.end) / unit_seconds;
        let ticks = self.layout.ticks_max();
        let decade = 10_f64.powf((units / f64::from(ticks)).log10().floor());
        let step = decade
            * [1.0, 2.0, 5.0]
                .into_iter()
                .find(|factor| decade * factor * f64::from(ticks) >= units)
                .unwrap_or(10.0);
        drawn(root.draw(&PathElement::new([(LEFT, y), (self.layout.right(), y)], SOFT)));
        for at in (0..=ticks).map(|number| f64::from(number) * step).filter(|at| *at <= units) {
            let x = self.layout.column(at, units);
            drawn(root.draw(&PathElement::new([(x, y), (x, y + 4)], SOFT)));
            drawn(root.draw_text(&number(at), &centred(15, SOFT), (x, y + 15)));
        }
        let middle = ((LEFT + self.layout.right()) / 2, y + 36);
        drawn(root.draw_text(&say!(self.locale, "chart-time", unit), &centred(15, SOFT), middle));
    }

    fn x(&self, marker: &Marker) -> i32 {
        self.layout.column(seconds(marker.time), seconds(self.end))
    }

    fn strip_height(&self) -> i32 {
        let rows = self.rows.iter().map(|row| row + 1).max().unwrap_or(self.ticks.len());
        // The space above the first title is part of it.
        rows as i32 * ROW - 14
    }

    /// The symbols or ticks above the panels.
    fn draw_strip(&self, root: &Area<'_>) {
        let middle = |row: usize| self.top + row as i32 * ROW + SIGN_RADIUS;
        for (index, (marker, row)) in self.numbered.iter().zip(&self.rows).enumerate() {
            draw_sign(root, (self.x(marker), middle(*row)), marker.kind, index + 1);
        }
        for (row, (kind, columns)) in self.ticks.iter().enumerate() {
            let y = middle(row);
            drawn(root.draw_text(&kind.row_label(self.locale), &right(15, SOFT), (LEFT - 8, y)));
            for &x in columns {
                drawn(
                    root.draw(&PathElement::new([(x, y - SIGN_RADIUS), (x, y + SIGN_RADIUS)], colour(*kind))),
                );
            }
        }
    }

    /// Dashed lines through the rows of a plot.
    fn draw_marker_lines(&self, root: &Area<'_>, rows: Range<i32>) {
        for marker in self.numbered {
            let x = self.x(marker);
            for y in rows.clone().step_by(8) {
                drawn(root.draw(&PathElement::new([(x, y), (x, rows.end.min(y + 4))], colour(marker.kind))));
            }
        }
    }

    fn key_height(&self) -> i32 {
        let lines = self
            .key_columns()
            .iter()
            .map(|entries| entries.iter().map(Vec::len).sum())
            .max()
            .unwrap_or(0_usize);
        (lines as i32 + 1) * KEY_LINE
    }

    /// The lines of each entry of the key, in two columns if all entries are short enough, or else in one.
    fn key_columns(&self) -> Vec<Vec<Vec<String>>> {
        let texts: Vec<String> = self.numbered.iter().map(|marker| self.key_text(marker)).collect();
        let has_two = self.layout == Layout::Wide && texts.iter().all(|text| width(text) <= COLUMN_LETTERS);
        let entries: Vec<_> = texts.iter().map(|text| self.layout.lines(text, KEY_LETTERS)).collect();
        let per_column = entries.len().div_ceil(if has_two { 2 } else { 1 });
        entries.chunks(per_column.max(1)).map(<[_]>::to_vec).collect()
    }

    fn draw_key(&self, root: &Area<'_>, top: i32) {
        let mut markers = (1..).zip(self.numbered);
        for (column, entries) in (0..).zip(self.key_columns()) {
            let x = self.layout.text_left() + column * self.layout.text_width() / 2;
            let mut y = top + SIGN_RADIUS + 12;
            for (lines, (number, marker)) in entries.iter().zip(&mut markers) {
                draw_sign(root, (x + SIGN_RADIUS, y), marker.kind, number);
                for line in lines {
                    drawn(root.draw_text(line, &left(16, INK), (x + 3 * SIGN_RADIUS, y)));
                    y += KEY_LINE;
                }
            }
        }
    }

    /// A line of the key.
    fn key_text(&self, marker: &Marker) -> String {
        let is_long = self.end > SimTime::from_secs(86_400);
        let time =
            if is_long { self.locale.day_and_minute(marker.time) } else { self.locale.time(marker.time) };
        format!("{time}: {}", marker.text)
    }
}

/// The unit of the time axis, and its length in seconds.
fn axis_unit(end: SimTime) -> (&'static str, f64) {
    match end.as_nanos() / 1_000_000_000 {
        0..1_200 => ("s", 1.0),
        1_200..36_000 => ("min", 60.0),
        36_000..864_000 => ("h", 3_600.0),
        _ => ("days", 86_400.0),
    }
}
