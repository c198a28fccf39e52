//! One panel of a chart: a title, a vertical axis, and layers of lines and bars over time.
use std::ops::Range;

use plotters::element::DashedPathElement;
use plotters::prelude::*;
use sim_core::kernel::SimTime;

use super::canvas::{
    Area, INK, KEY_LINE, LINE, SOFT, Swatch, bold, centred, draw_legend, drawn, elided, left, legend_width,
    right, wrapped_legend,
};
use super::layout::{COLUMNS, LEFT, Layout};
use super::scale::Scale;
use super::steps::seconds;
use crate::wording::text::width;

/// The height of a plot, and of one that only supports another.
pub(super) const TALL: i32 = 150;
pub(super) const LOW: i32 = 84;
/// The height of a title, and about the width of its letters.
const TITLE: i32 = 46;
const TITLE_LETTER: i32 = 9;
/// The most letters of a label of the vertical axis.
const LABEL_LETTERS: usize = 13;
/// The most letters of a note.
const NOTE_LETTERS: usize = 128;

/// A time in seconds, and a value.
pub(super) type Point = (f64, f64);

/// Something that a panel shows.
pub(super) enum Layer {
    Line(Vec<Point>, ShapeStyle),
    Dashes(Vec<Point>, ShapeStyle),
    /// The area between a line and zero.
    Area(Vec<Point>, RGBAColor),
    /// A rectangle between two values. It is never too small to be seen.
    Bar(Range<SimTime>, Range<f64>, RGBAColor),
    /// A text in the middle of a period, at the height of a value. It is left out if it does not fit.
    Label(Range<SimTime>, f64, String, RGBColor),
    /// Symbols at ascending times, so many pixels below the top. Those that would overlap are left out.
    Symbols(Vec<SimTime>, i32, Swatch),
}

/// A panel.
pub(super) struct Panel {
    title: String,
    scale: Scale,
    plot_height: i32,
    /// A line below the title.
    pub(super) note: Option<String>,
    /// What the legend of the chart does not explain.
    pub(super) legend: Vec<(Swatch, String)>,
    /// Later ones cover earlier ones.
    pub(super) layers: Vec<Layer>,
}

impl Panel {
    pub(super) fn new(title: String, scale: Scale, plot_height: i32) -> Self {
        Panel { title, scale, plot_height, note: None, legend: Vec::new(), layers: Vec::new() }
    }

    /// Adds a step line with a value for each period. It has gaps where there is none.
    pub(super) fn add_series(&mut self, periods: &[Range<SimTime>], values: &[Option<f64>], look: Swatch) {
        for line in step_lines(periods, values) {
            match look {
                Swatch::Area(fill) => self.layers.push(Layer::Area(line, fill.into())),
                Swatch::Level(fill, edge) => {
                    self.layers.push(Layer::Area(line.clone(), fill.mix(0.6)));
                    self.layers.push(Layer::Line(line, edge.stroke_width(2)));
                }
                Swatch::Line(colour, width) => {
                    self.layers.push(Layer::Line(line, colour.stroke_width(width)))
                }
                Swatch::Dashes(colour) => self.layers.push(Layer::Dashes(line, colour.stroke_width(2))),
                Swatch::Up(_) | Swatch::Down(_) => unreachable!("symbols mark times, not values"),
            }
        }
    }

    /// Adds a bar, unless it has no height. One that continues the last bar is merged with it.
    pub(super) fn add_bar(&mut self, period: &Range<SimTime>, values: Range<f64>, fill: impl Color) {
        if let Some(Layer::Bar(last_period, last_values, last_fill)) = self.layers.last_mut()
            && (last_period.end, &*last_values, *last_fill) == (period.start, &values, fill.to_rgba())
        {
            last_period.end = period.end;
        } else if !values.is_empty() {
            self.layers.push(Layer::Bar(period.clone(), values, fill.to_rgba()));
        }
    }

    /// Shades the whole height of a period.
    pub(super) fn add_band(&mut self, period: &Range<SimTime>, fill: RGBAColor) {
        self.add_bar(period, 0.0..f64::INFINITY, fill);
    }

    /// The rows of its plot, if the panel begins at `top`. The panel ends with its plot.
    pub(super) fn plot_rows(&self, top: i32, layout: Layout) -> Range<i32> {
        let lines =
            self.title_lines(layout).len() + self.legend_lines(layout).len() + self.note_lines(layout).len();
        let start = top + TITLE + (lines as i32 - 1) * KEY_LINE;
        start..start + self.plot_height
    }

    /// Draws it from the row `top` down, with a time axis that ends at `end`.
    pub(super) fn draw(&self, root: &Area<'_>, top: i32, end: SimTime, layout: Layout) {
        self.draw_heading(root, top, layout);
        let plot = Plot { root, rows: self.plot_rows(top, layout), scale: &self.scale, end, layout };
        for (value, label) in &self.scale.ticks {
            let y = plot.y(*value);
            drawn(root.draw(&PathElement::new([(LEFT, y), (layout.right(), y)], LINE)));
            drawn(root.draw_text(&elided(label, LABEL_LETTERS), &right(15, SOFT), (LEFT - 8, y)));
        }
        self.layers.iter().for_each(|layer| plot.draw(layer));
    }

    /// At least one line.
    fn title_lines(&self, layout: Layout) -> Vec<String> {
        layout.lines(&self.title, COLUMNS as usize / TITLE_LETTER as usize)
    }

    /// The lines of the legend below the title. None if it fits beside the title.
    fn legend_lines(&self, layout: Layout) -> Vec<&[(Swatch, String)]> {
        let title = TITLE_LETTER * width(&self.title) as i32;
        let fits = title + legend_width(&self.legend) <= layout.text_width();
        if fits { Vec::new() } else { wrapped_legend(&self.legend, layout.text_width()) }
    }

    fn note_lines(&self, layout: Layout) -> Vec<String> {
        self.note.as_ref().map(|note| layout.lines(note, NOTE_LETTERS)).unwrap_or_default()
    }

    fn draw_heading(&self, root: &Area<'_>, top: i32, layout: Layout) {
        let x = layout.text_left();
        let mut y = top + TITLE - 16 - KEY_LINE;
        for line in self.title_lines(layout) {
            y += KEY_LINE;
            drawn(root.draw_text(&line, &bold(17, INK), (x, y)));
        }

        let legend = self.legend_lines(layout);
        for line in &legend {
            y += KEY_LINE;
            draw_legend(root, (x, y), line);
        }
        if legend.is_empty() {
            draw_legend(root, (layout.right() - legend_width(&self.legend), y), &self.legend);
        }

        for line in self.note_lines(layout) {
            y += KEY_LINE;
            drawn(root.draw_text(&line, &left(16, SOFT), (x, y - 2)));
        }
    }
}

/// The largest of some values, or zero.
pub(super) fn peak(values: &[Option<f64>]) -> f64 {
    values.iter().flatten().copied().fold(0.0, f64::max)
}

/// The corners of a step line for each run of periods that have a value.
fn step_lines(periods: &[Range<SimTime>], values: &[Option<f64>]) -> Vec<Vec<Point>> {
    let (mut lines, mut line) = (Vec::new(), Vec::<Point>::new());
    for (period, value) in periods.iter().zip(values) {
        match (*value, line.last_mut()) {
            (None, _) => lines.push(std::mem::take(&mut line)),
            (Some(value), Some(last)) if last.1 == value => last.0 = seconds(period.end),
            (Some(value), _) => line.extend([(seconds(period.start), value), (seconds(period.end), value)]),
        }
    }
    lines.push(line);
    lines.retain(|line| !line.is_empty());
    lines
}

/// The place of a panel's layers in the picture.
struct Plot<'a, 'b> {
    root: &'a Area<'b>,
    rows: Range<i32>,
    scale: &'a Scale,
    end: SimTime,
    layout: Layout,
}

impl Plot<'_, '_> {
    fn x(&self, time: SimTime) -> i32 {
        self.layout.column(seconds(time), seconds(self.end))
    }

    fn y(&self, value: f64) -> i32 {
        self.rows.end - (self.rows.len() as f64 * self.scale.position(value)).round() as i32
    }

    fn pixels(&self, line: &[Point]) -> Vec<(i32, i32)> {
        let mut pixels: Vec<_> = line
            .iter()
            .map(|(time, value)| (self.layout.column(*time, seconds(self.end)), self.y(*value)))
            .collect();
        pixels.dedup();
        pixels
    }

    fn draw(&self, layer: &Layer) {
        match layer {
            Layer::Line(line, style) => drawn(self.root.draw(&PathElement::new(self.pixels(line), *style))),
            Layer::Dashes(line, style) => {
                drawn(self.root.draw(&DashedPathElement::new(self.pixels(line), 8, 5, *style)));
            }
            Layer::Area(line, fill) => {
                let mut outline = self.pixels(line);
                let Some((&(first, _), &(last, _))) = outline.first().zip(outline.last()) else { return };
                outline.extend([(last, self.rows.end), (first, self.rows.end)]);
                drawn(self.root.draw(&Polygon::new(outline, fill.filled())));
            }
            Layer::Bar(period, values, fill) => {
                let (from, to) = (self.x(period.start), self.x(period.end));
                let (base, tip) = (self.y(values.start), self.y(values.end));
                let corners = [(from, base), (to.max(from + 1), tip - i32::from(tip == base))];
                drawn(self.root.draw(&Rectangle::new(corners, fill.filled())));
            }
            Layer::Label(period, value, text, colour) => {
                let (from, to) = (self.x(period.start), self.x(period.end));
                if to - from >= 8 * (width(text) as i32 + 1) {
                    drawn(self.root.draw_text(
                        text,
                        &centred(15, *colour),
                        ((from + to) / 2, self.y(*value)),
                    ));
                }
            }
            Layer::Symbols(times, depth, symbol) => {
                let mut columns: Vec<i32> = times.iter().map(|time| self.x(*time)).collect();
                columns.dedup_by(|next, kept| *next <= *kept + Swatch::TRIANGLE);
                columns.into_iter().for_each(|x| symbol.draw(self.root, (x, self.rows.start + depth)));
            }
        }
    }
}
