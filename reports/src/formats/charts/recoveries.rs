//! A stacked bar for each of the longest recoveries, with a segment for each obstacle.
use std::cmp::Reverse;

use plotters::backend::SVGBackend;
use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::metrics::obstacles::{Breakdown, Recovery};
use sim_core::model::obstacle::ObstacleKind;

use super::ChartKind;
use super::canvas::{
    Area, HARM, HARM_PALE, HEADER, INK, KEY_LINE, LINE, RUN, RUN_PALE, SOFT, Swatch, WIDTH, bold,
    draw_legend, drawn, elided, left, wrapped_legend,
};
use crate::analysis::recoveries::notable;
use crate::formats::document::Svg;
use crate::wording::locale::Locale;
use crate::wording::obstacles::{obstacle_label, recovery_heading, shown_parts, tenths};
use crate::{ScenarioInfo, say};

pub(super) const KIND: ChartKind =
    ChartKind { file: "recoveries.svg", meaning: "Where the time of each recovery went, by obstacle.", draw };

const BARS_MAX: usize = 10;
const MARGIN: i32 = 24;
const PLOT_WIDTH: i32 = WIDTH - 2 * MARGIN;
const BAR_HEIGHT: i32 = 22;
/// The height of a row without its legend: a heading, a bar, and the space to the next row.
const ROW_HEIGHT: i32 = KEY_LINE + BAR_HEIGHT + 22;
/// The kinds get these in the order of their time. The last one can repeat, so each legend has the order of its segments.
const COLOURS: [RGBColor; 7] = [HARM, RUN, HARM_PALE, RUN_PALE, INK, SOFT, LINE];

/// The heading, the segments and the legend of one recovery.
struct Row {
    heading: String,
    segments: Vec<(RGBColor, SimDuration)>,
    legend: Vec<(Swatch, String)>,
}

fn draw(recording: &Recording, scenario: &ScenarioInfo, locale: Locale) -> Option<Svg> {
    let all = notable(recording);
    let longest = all.first()?.breakdown.total();
    let shown = &all[..all.len().min(BARS_MAX)];
    let kinds = kinds_by_time(shown);
    let rows: Vec<Row> = shown.iter().map(|recovery| Row::of(recovery, recording, &kinds, locale)).collect();
    let height = HEADER + rows.iter().map(Row::height).sum::<i32>();
    let seed = say!(locale, "chart-seed", seed = scenario.seed.to_string());
    let mut subtitle = format!("{}, {seed}", elided(&scenario.name, 60));
    if shown.len() < all.len() {
        subtitle = say!(locale, "chart-longest-recoveries", subtitle, shown = shown.len(), count = all.len());
    }

    let mut svg = String::new();
    let root = SVGBackend::with_string(&mut svg, (WIDTH as u32, height as u32)).into_drawing_area();
    drawn(root.fill(&WHITE));
    drawn(root.draw_text(&say!(locale, "chart-recoveries"), &bold(22, INK), (MARGIN, 24)));
    drawn(root.draw_text(&subtitle, &left(16, SOFT), (MARGIN, 50)));
    let mut top = HEADER;
    for row in &rows {
        row.draw(&root, top, longest);
        top += row.height();
    }
    drop(root);
    // Pages show recoveries as bars of their own.
    Some(Svg { wide: svg, narrow: None })
}

fn kinds_by_time(recoveries: &[Recovery]) -> Vec<ObstacleKind> {
    let mut sum = Breakdown::default();
    for part in recoveries.iter().flat_map(|recovery| &recovery.breakdown.parts) {
        sum.add(*part);
    }
    sum.parts.sort_indirect_by_key(|part| Reverse(part.time));
    sum.parts.iter().map(|part| part.kind).collect()
}

impl Row {
    fn of(recovery: &Recovery, recording: &Recording, kinds: &[ObstacleKind], locale: Locale) -> Self {
        let mut row = Row {
            heading: elided(&recovery_heading(recovery, recording, true, locale), 110),
            segments: Vec::new(),
            legend: Vec::new(),
        };
        for part in shown_parts(&recovery.breakdown) {
            let colour =
                COLOURS[kinds.iter().position(|kind| *kind == part.kind).unwrap_or(0).min(COLOURS.len() - 1)];
            row.segments.push((colour, part.time));
            let words = format!("{} {}", obstacle_label(part.kind, locale), tenths(part.time, locale));
            row.legend.push((Swatch::Area(colour), words));
        }
        row
    }

    fn height(&self) -> i32 {
        ROW_HEIGHT + wrapped_legend(&self.legend, PLOT_WIDTH).len() as i32 * KEY_LINE
    }

    fn draw(&self, root: &Area<'_>, top: i32, longest: SimDuration) {
        drawn(root.draw_text(&self.heading, &bold(17, INK), (MARGIN, top + KEY_LINE / 2 - 2)));
        let (mut x, y) = (MARGIN, top + KEY_LINE);
        for (colour, time) in &self.segments {
            // Every segment stays visible, with a white line before the next one.
            let width =
                ((time.as_nanos() as f64 / longest.as_nanos() as f64 * f64::from(PLOT_WIDTH)) as i32).max(2);
            drawn(root.draw(&Rectangle::new([(x, y), (x + width - 1, y + BAR_HEIGHT)], colour.filled())));
            x += width;
        }
        for (line, entries) in (0..).zip(wrapped_legend(&self.legend, PLOT_WIDTH)) {
            draw_legend(root, (MARGIN, y + BAR_HEIGHT + 16 + line * KEY_LINE), entries);
        }
    }
}
