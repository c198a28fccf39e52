//! Charts of a sweep as SVG.
use plotters::prelude::*;

use crate::format::{Unit, percent, printable};
use crate::metrics::Metric;
use crate::summary::{Cell, Summary};

const WIDTH: u32 = 660;
/// The width of a letter, or a little more.
const LETTER: u32 = 7;
/// Blue and orange of Okabe and Ito, which colour-blind readers can tell apart.
const BLUE: RGBColor = RGBColor(0, 114, 178);
const ORANGE: RGBColor = RGBColor(213, 94, 0);
const FONT: (&str, u32) = ("sans-serif", 14);

type DrawResult = Result<(), Box<dyn std::error::Error>>;

/// More cells make no readable chart.
const CELLS_MAX: usize = 60;

/// The distribution of the main metric in each cell: a line from the minimum to the maximum, a bar from the 5th to the 95th
/// percentile, and the median. None if nothing varies.
#[must_use]
pub fn distribution(summary: &Summary) -> Option<String> {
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
    let highest = cells.iter().map(|(_, spread)| spread.max).fold(0.0, f64::max) * 1.05;
    // Each cell has a row from one even number to the next, with its mark in the middle. The first one is at the top.
    let positions: Vec<i32> = (0..).zip(&cells).map(|(row, _)| 2 * row + 1).collect();
    let end = positions.last()? + 1;
    let mut svg = String::new();
    let draw = |svg: &mut String| -> DrawResult {
        let height = 110 + 28 * u32::try_from(cells.len())?;
        let longest = cells.iter().map(|(cell, _)| cell.name().chars().count()).max().unwrap_or(0);
        let names = LETTER * u32::try_from(longest)?;
        let area = SVGBackend::with_string(svg, (WIDTH + names, height)).into_drawing_area();
        area.fill(&WHITE)?;
        let mut builder = ChartBuilder::on(&area);
        builder
            .caption(printable(&title), ("sans-serif", 18))
            .margin(12)
            .x_label_area_size(40)
            .y_label_area_size(names + 20);
        let mut chart =
            builder.build_cartesian_2d(0.0..highest, (end..0).with_key_points(positions.clone()))?;
        let label = |at: &i32| {
            let cell = positions.iter().zip(&cells).find(|(position, _)| *position == at);
            cell.map_or(String::new(), |(_, (cell, _))| cell.name())
        };
        let unit = if metric.unit() == Unit::Seconds { "seconds; " } else { "" };
        let legend = format!("{unit}dot: median, bar: the middle 90 % of the runs, line: all runs");
        let mut mesh = chart.configure_mesh();
        let number = |value: &f64| value.to_string();
        mesh.disable_y_mesh()
            .x_max_light_lines(0)
            .x_label_formatter(&number)
            .y_labels(cells.len())
            .y_label_formatter(&label)
            .x_desc(legend)
            .label_style(FONT)
            .draw()?;
        for ((_, spread), position) in cells.iter().zip(&positions) {
            let at = |value: f64| (value, *position);
            for (from, to, width) in [(spread.min, spread.max, 1), (spread.p5, spread.p95, 9)] {
                chart.draw_series([PathElement::new(vec![at(from), at(to)], BLUE.stroke_width(width))])?;
            }
            chart.draw_series([Circle::new(at(spread.median), 6, ORANGE.filled())])?;
        }
        area.present()?;
        Ok(())
    };
    draw(&mut svg).ok().map(|()| svg)
}

/// The pass rate for each pair of values, or the mean of the main metric if that is the same everywhere. None unless
/// two parameters are varied.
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
    let (columns, rows) = (values(0), values(1));
    let first = summary.cells[0].passed.part;
    let is_same = summary.cells.iter().all(|cell| cell.passed.part.total_cmp(&first).is_eq());
    let impact = summary.main_metric().filter(|_| is_same);
    let mean = |cell: &Cell| Some(summary.mean(cell, impact.as_ref()?)?.value);
    let highest = summary.cells.iter().filter_map(mean).fold(f64::MIN_POSITIVE, f64::max);
    let index_of = |values: &[&str], value: &str| values.iter().position(|known| *known == value);
    let size = |count: usize| i32::try_from(count).unwrap_or(i32::MAX);
    let mut svg = String::new();
    let draw = |svg: &mut String| -> DrawResult {
        let height = 100 + 34 * u32::try_from(rows.len()).unwrap_or(100);
        let shade_and_text = |cell: &Cell| match (&impact, mean(cell)) {
            (Some(key), Some(value)) => (value / highest, Metric::from_key(key).format(value)),
            (Some(_), None) => (0.0, "-".to_owned()),
            (None, _) => (cell.passed.part, percent(cell.passed.part)),
        };
        let width = |text: &str| 8 * size(printable(text).chars().count()) + 6;
        let texts = summary.cells.iter().map(|cell| shade_and_text(cell).1);
        let widest = texts.chain(columns.iter().map(|value| (*value).to_owned())).map(|text| width(&text));
        // Very many columns get no texts.
        let step = if columns.len() > CELLS_MAX { 12 } else { widest.max().unwrap_or(0).clamp(56, 220) };
        let all = u32::try_from(126 + step * size(columns.len()))?;
        let what = impact
            .as_ref()
            .map_or("pass rate".to_owned(), |key| Metric::from_key(key).title() + " on average");
        let title = format!("{what}, by {across} and {down}");
        // A letter of the title is a little wider than one of the labels.
        let all = all.max(WIDTH).max(40 + 9 * u32::try_from(title.chars().count())?);
        let area = SVGBackend::with_string(svg, (all, height)).into_drawing_area();
        area.fill(&WHITE)?;
        area.draw(&Text::new(printable(&title), (20, 14), ("sans-serif", 18)))?;
        let longest = columns.iter().map(|value| width(value)).max().unwrap_or(0);
        let each = usize::try_from((longest + step - 1) / step).unwrap_or(1).max(1);
        for (column, value) in columns.iter().enumerate().step_by(each) {
            area.draw(&Text::new(printable(value), (114 + step * size(column), 46), FONT))?;
        }
        for (row, value) in rows.iter().enumerate() {
            area.draw(&Text::new(printable(value), (20, 76 + 34 * size(row)), FONT))?;
        }
        for cell in &summary.cells {
            let column = index_of(&columns, &cell.values[0].1).unwrap_or(0);
            let row = index_of(&rows, &cell.values[1].1).unwrap_or(0);
            let corner = (110 + step * size(column), 66 + 34 * size(row));
            let (part, text) = shade_and_text(cell);
            let shade = BLUE.mix(0.08 + 0.72 * part);
            area.draw(&Rectangle::new(
                [corner, (corner.0 + (step - 3).max(1), corner.1 + 31)],
                shade.filled(),
            ))?;
            if width(&text) <= step {
                area.draw(&Text::new(text, (corner.0 + 6, corner.1 + 9), FONT))?;
            }
        }
        area.present()?;
        Ok(())
    };
    draw(&mut svg).ok().map(|()| svg)
}
