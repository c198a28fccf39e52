//! Charts of a sweep as SVG, in the colours of the page: orange is what fails or is lost, and blue is the rest.
use plotters::prelude::*;
use plotters::style::text_anchor::{HPos, Pos, VPos};
use reports::palette::{self, Colour};

use crate::format::{Unit, percent, printable};
use crate::metrics::{AVAILABILITY, Metric};
use crate::summary::{Cell, Summary};

const WIDTH: i32 = 660;
const NARROW_WIDTH: i32 = 440;
const MARGIN: i32 = 20;
/// The width of a letter, or a little more.
const LETTER: i32 = 8;
/// More cells make no readable chart.
const CELLS_MAX: usize = 60;

type Area<'a> = DrawingArea<SVGBackend<'a>, plotters::coord::Shift>;
type DrawResult = Result<(), Box<dyn std::error::Error>>;

fn rgb((red, green, blue): Colour) -> RGBColor {
    RGBColor(red, green, blue)
}

fn font(colour: Colour, anchor: HPos) -> TextStyle<'static> {
    (palette::FONT, 16).into_font().color(&rgb(colour)).pos(Pos::new(anchor, VPos::Center))
}

fn size(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

fn width(text: &str) -> i32 {
    LETTER * size(printable(text).chars().count())
}

/// A chart with a title, and a key below it that says how to read it.
fn chart(
    title: &str,
    key: &str,
    (least, height): (i32, i32),
    draw: impl Fn(&Area<'_>) -> DrawResult,
) -> Option<String> {
    let all = least.max(2 * MARGIN + width(title) * 11 / LETTER).max(2 * MARGIN + width(key) * 7 / LETTER);
    let mut svg = String::new();
    let area = SVGBackend::with_string(&mut svg, (all.try_into().ok()?, height.try_into().ok()?))
        .into_drawing_area();
    area.fill(&WHITE).ok()?;
    let bold = (palette::FONT, 21).into_font().style(FontStyle::Bold).color(&rgb(palette::INK));
    area.draw_text(&printable(title), &bold, (MARGIN, 16)).ok()?;
    area.draw_text(&printable(key), &font(palette::SOFT, HPos::Left), (MARGIN, 50)).ok()?;
    draw(&area).ok()?;
    drop(area);
    Some(svg)
}

/// The strong and the pale colour for a value of a metric. A time until an event does not count as a loss.
fn colours(metric: Metric<'_>, value: f64) -> (Colour, Colour) {
    match metric.harm(value) > 0.0 && !metric.is_time_to_event() {
        true => (palette::HARM, palette::HARM_PALE),
        false => (palette::RUN, palette::RUN_PALE),
    }
}

/// The distribution of the main metric in each cell: a line from the minimum to the maximum, a bar from the 5th to the 95th
/// percentile, and the median. None if nothing varies.
#[must_use]
pub fn distribution(summary: &Summary) -> Option<String> {
    draw_distribution(summary, false)
}

/// The same for a phone, with each name above its line, and without the title that the axis repeats.
pub(crate) fn narrow_distribution(summary: &Summary) -> Option<String> {
    draw_distribution(summary, true)
}

fn draw_distribution(summary: &Summary, is_narrow: bool) -> Option<String> {
    let key = summary.main_metric()?;
    let metric = Metric::from_key(&key);
    let mut cells: Vec<(&Cell, _)> =
        summary.cells.iter().filter_map(|cell| Some((cell, cell.figures.get(&key)?))).collect();
    let all = cells.len();
    cells.truncate(CELLS_MAX);
    let title = match all > CELLS_MAX {
        true => format!("{}, the first {CELLS_MAX} of {all} combinations", metric.title()),
        false => metric.title(),
    };
    let most_harm =
        cells.iter().flat_map(|(_, spread)| [spread.min, spread.max]).map(|value| metric.harm(value));
    let most_harm = Some(most_harm.fold(0.0, f64::max) * 1.05).filter(|harm| *harm > 0.0).unwrap_or(1.0);
    let axis = if metric.name == AVAILABILITY { (1.0 - most_harm).max(0.0)..1.0 } else { 0.0..most_harm };
    let longest_name = cells.iter().map(|(cell, _)| width(&cell.name())).max()?;
    let (names, row) = if is_narrow { (MARGIN, 52) } else { (MARGIN + longest_name + 12, 28) };
    let top = 88;
    let medians = 90;
    let height = top + row * size(cells.len()) + 56;
    let (title, how, least) = match is_narrow {
        true => {
            ("", "dot: median, bar: middle 90 %, line: all runs", NARROW_WIDTH.max(2 * MARGIN + longest_name))
        }
        false => {
            (title.as_str(), "dot: median, bar: the middle 90 % of the runs, line: all runs", WIDTH + names)
        }
    };
    chart(title, how, (least, height), |area| {
        let mut plot = ChartBuilder::on(area)
            .margin_top(top)
            .margin_left(names)
            .margin_right(medians)
            .x_label_area_size(48)
            .margin_bottom(8)
            .build_cartesian_2d(axis.clone(), 0..1)?;
        let (unit, scale) = match metric.unit() {
            Unit::Seconds => (", in seconds", 1.0),
            Unit::Ratio => (", in percent", 100.0),
            Unit::Count | Unit::Flag => (", in one run", 1.0),
        };
        plot.configure_mesh()
            .disable_y_mesh()
            .x_max_light_lines(0)
            .bold_line_style(rgb(palette::LINE))
            .axis_style(rgb(palette::SOFT))
            .x_labels(if is_narrow { 4 } else { 8 })
            .x_label_formatter(&|value| {
                format!("{:.6}", value * scale).trim_end_matches('0').trim_end_matches('.').to_owned()
            })
            .x_desc(printable(&format!("{}{unit}", metric.title())))
            .label_style(font(palette::SOFT, HPos::Left))
            .draw()?;
        let end = i32::try_from(area.dim_in_pixel().0)? - MARGIN;
        area.draw_text("median", &font(palette::SOFT, HPos::Right), (end, top - 10))?;
        for (number, (cell, spread)) in cells.iter().enumerate() {
            let y = top + row * size(number + 1) - 14;
            let name_y = if is_narrow { y - 22 } else { y };
            let at = |value: f64| (plot.backend_coord(&(value, 0)).0, y);
            let worse = |low: f64, high: f64| if metric.harm(low) > metric.harm(high) { low } else { high };
            let line = colours(metric, worse(spread.min, spread.max)).0;
            let bar = colours(metric, worse(spread.p5, spread.p95)).1;
            area.draw(&PathElement::new([at(spread.min), at(spread.max)], rgb(line)))?;
            area.draw(&PathElement::new([at(spread.p5), at(spread.p95)], rgb(bar).stroke_width(12)))?;
            area.draw(&Circle::new(at(spread.median), 5, rgb(colours(metric, spread.median).0).filled()))?;
            area.draw_text(&cell.name(), &font(palette::INK, HPos::Left), (MARGIN, name_y))?;
            area.draw_text(&metric.format(spread.median), &font(palette::INK, HPos::Right), (end, y))?;
        }
        Ok(())
    })
}

/// The pass rate for each pair of values, or the mean of the main metric if that is the same everywhere. The worse a cell
/// is, the darker it is. None unless two parameters are varied.
#[must_use]
pub fn heat_map(summary: &Summary) -> Option<String> {
    let [(across, _), (down, _)] = &summary.cells.first()?.values[..] else { return None };
    let values = |axis: usize| {
        let mut values: Vec<&str> = Vec::new();
        for cell in &summary.cells {
            let value = cell.values[axis].1.as_str();
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    };
    let columns = values(0);
    let rows = values(1);
    let first = summary.cells[0].passed.part;
    let is_same = summary.cells.iter().all(|cell| cell.passed.part.total_cmp(&first).is_eq());
    let impact = summary.main_metric().filter(|_| is_same);
    let metric = impact.as_deref().map(Metric::from_key);
    let mean = |cell: &Cell| Some(summary.mean(cell, impact.as_ref()?)?.value);
    let highest = summary
        .cells
        .iter()
        .filter_map(|cell| Some(metric?.harm(mean(cell)?)))
        .fold(f64::MIN_POSITIVE, f64::max);
    // The hue of a cell, how bad it is from 0 to 1, and its text.
    let look = |cell: &Cell| match (metric, mean(cell)) {
        (Some(metric), Some(value)) => {
            (colours(metric, value).0, metric.harm(value) / highest, metric.format(value))
        }
        (Some(_), None) => (palette::SOFT, 0.0, "-".to_owned()),
        (None, _) => {
            let failed = 1.0 - cell.passed.part;
            (if failed > 0.0 { palette::HARM } else { palette::RUN }, failed, percent(cell.passed.part))
        }
    };
    let (what, how) = match metric {
        None => ("pass rate".to_owned(), "blue: all runs pass; orange: the darker, the more runs fail"),
        Some(metric) if metric.is_time_to_event() => {
            (metric.title() + " on average", "the darker, the longer")
        }
        Some(metric) if metric.name == AVAILABILITY => {
            (metric.title() + " on average", "blue: 100 %; orange: the darker, the lower")
        }
        Some(metric) => (metric.title() + " on average", "blue: none; orange: the darker, the more"),
    };
    let longest = columns.iter().map(|value| width(value)).max()? + 8;
    let widest = summary.cells.iter().map(|cell| width(&look(cell).2) + 8).fold(longest, i32::max);
    // Very many columns get no texts.
    let step = if columns.len() > CELLS_MAX { 12 } else { widest.clamp(72, 220) };
    let left = MARGIN + rows.iter().map(|value| width(value)).fold(width(down), i32::max) + 12;
    let top = 122;
    let row_height = 36;
    let extent = (
        WIDTH.max(left + (step * size(columns.len())).max(width(across)) + MARGIN),
        top + row_height * size(rows.len()) + MARGIN,
    );
    chart(&format!("{what}, by {across} and {down}"), how, extent, |area| {
        area.draw_text(&printable(across), &font(palette::SOFT, HPos::Left), (left, top - 36))?;
        area.draw_text(&printable(down), &font(palette::SOFT, HPos::Left), (MARGIN, top - 13))?;
        let each = usize::try_from((longest + step - 1) / step)?.max(1);
        for (column, value) in columns.iter().enumerate().step_by(each) {
            let middle = (left + step * size(column) + step / 2, top - 13);
            area.draw_text(&printable(value), &font(palette::INK, HPos::Center), middle)?;
        }
        for (row, value) in rows.iter().enumerate() {
            let y = top + row_height * size(row) + row_height / 2;
            area.draw_text(&printable(value), &font(palette::INK, HPos::Left), (MARGIN, y))?;
        }
        let place =
            |values: &[&str], value: &str| size(values.iter().position(|known| *known == value).unwrap_or(0));
        for cell in &summary.cells {
            let x = left + step * place(&columns, &cell.values[0].1);
            let y = top + row_height * place(&rows, &cell.values[1].1);
            let (hue, part, text) = look(cell);
            // Neither ink nor white is legible on the shades that are left out.
            let (opacity, ink) = if part > 0.75 {
                (0.6 + 0.4 * part, (255, 255, 255))
            } else {
                (0.16 + 0.6 * part, palette::INK)
            };
            area.draw(&Rectangle::new(
                [(x + 1, y + 1), (x + step - 1, y + row_height - 1)],
                rgb(hue).mix(opacity).filled(),
            ))?;
            if width(&text) <= step {
                area.draw_text(&text, &font(ink, HPos::Center), (x + step / 2, y + row_height / 2))?;
            }
        }
        Ok(())
    })
}
