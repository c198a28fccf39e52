//! The panels that compare nodes: a heat map with a row for each, or their distribution if there are many.
use std::ops::Range;

use plotters::prelude::*;
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::metrics::time_series::NodeSample;

use super::samples::{Quantity, Samples};
use crate::analysis::available_nodes::obstacle;
use crate::formats::charts::canvas::{HARM_PALE, INK, LINE, RUN, RUN_PALE, Swatch};
use crate::formats::charts::panel::{Layer, Panel, TALL, peak};
use crate::formats::charts::scale::Scale;
use crate::say;
use crate::wording::locale::Locale;

/// The height of a row, and the share of it that stays empty above and below.
const ROW: i32 = 22;
const ROW_MARGIN: f64 = 0.05;
/// The colour of zero.
const EMPTY: RGBColor = RGBColor(0xf1, 0xf5, 0xf9);
/// From this share of the full colour on, text is white.
const DARK: f64 = 0.75;

/// What a heat map shows of a host in a period.
#[derive(Clone, Copy, PartialEq)]
struct Cell {
    is_up: bool,
    obstacle: Option<&'static str>,
    /// Tasks, or whole percent.
    value: f64,
}

impl Cell {
    fn of(node: &NodeSample, quantity: Quantity) -> Self {
        let exact = if node.is_up { quantity.value(node) } else { 0.0 };
        // A little must not look like nothing.
        let value = if exact > 0.0 { exact.round().max(1.0) } else { 0.0 };
        Cell { is_up: node.is_up, obstacle: obstacle(node), value }
    }

    fn text(self, unit: &str, locale: Locale) -> String {
        let in_words = |obstacle: &str| {
            say!(locale, &format!("chart-node-{}", obstacle.to_lowercase().replace(' ', "-")))
        };
        match self.obstacle.map(in_words) {
            None => format!("{}{unit}", self.value),
            Some(obstacle) if self.value == 0.0 => obstacle,
            Some(obstacle) => format!("{}{unit}, {obstacle}", self.value),
        }
    }

    /// Its colour, if the value `full` has the darkest.
    fn fill(self, full: f64) -> RGBColor {
        if !self.is_up {
            return HARM_PALE;
        } else if self.obstacle.is_some() && self.value == 0.0 {
            return LINE;
        }
        let share = (self.value / full).min(1.0);
        let blend =
            |from: u8, to: u8| (f64::from(from) * (1.0 - share) + f64::from(to) * share).round() as u8;
        RGBColor(blend(EMPTY.0, RUN.0), blend(EMPTY.1, RUN.1), blend(EMPTY.2, RUN.2))
    }
}

/// A row for each host, darker where it has more. Values are written where they last long enough.
pub(super) fn heat_map(samples: &Samples, quantity: Quantity, locale: Locale) -> Panel {
    let rows: Vec<_> = (0..samples.hosts.len()).map(|host| cells(samples, host, quantity)).collect();
    let all_cells = || rows.iter().flatten().map(|(_, cell)| cell);
    let (full, unit) = if quantity == Quantity::Tasks {
        (all_cells().map(|cell| cell.value).fold(1.0, f64::max), "")
    } else {
        (100.0, " %")
    };
    let title = say!(locale, "chart-each-node", quantity = quantity.name(locale));
    let mut panel = Panel::new(title, Scale::rows(&samples.hosts), ROW * rows.len() as i32);
    panel.legend =
        vec![(Swatch::Area(EMPTY), format!("0{unit}")), (Swatch::Area(RUN), format!("{full}{unit}"))];
    for (fill, key) in [(LINE, "chart-node-unavailable"), (HARM_PALE, "chart-node-down")] {
        if all_cells().any(|cell| cell.fill(full) == fill) {
            panel.legend.push((Swatch::Area(fill), say!(locale, key)));
        }
    }
    for (row, mut cells) in rows.into_iter().enumerate() {
        let top = row as f64;
        // Outages are drawn last, so that no neighbour covers a short one.
        cells.sort_indirect_by_key(|(_, cell)| !cell.is_up);
        for (period, cell) in cells {
            panel.add_bar(&period, top + ROW_MARGIN..top + 1.0 - ROW_MARGIN, cell.fill(full));
            let colour = if cell.value >= DARK * full { WHITE } else { INK };
            panel.layers.push(Layer::Label(period, top + 0.5, cell.text(unit, locale), colour));
        }
    }
    panel
}

/// The cells of a host, each for as long as it stays the same.
fn cells(samples: &Samples, host: usize, quantity: Quantity) -> Vec<(Range<SimTime>, Cell)> {
    let mut cells: Vec<(Range<SimTime>, Cell)> = Vec::new();
    for (period, nodes) in samples.periods.iter().zip(&samples.nodes) {
        let cell = Cell::of(&nodes[host], quantity);
        match cells.last_mut().filter(|(_, last)| *last == cell) {
            Some((last_period, _)) => last_period.end = period.end,
            None => cells.push((period.clone(), cell)),
        }
    }
    cells
}

/// The median of the available nodes, within their quartiles and their extremes.
pub(super) fn distribution(samples: &Samples, quantity: Quantity, locale: Locale) -> Panel {
    let [min, lower, median, upper, max] = [0, 1, 2, 3, 4].map(|quartile| {
        samples.of_available(|nodes| {
            let mut values: Vec<f64> = nodes.iter().map(|node| quantity.value(node)).collect();
            let rank = values.len().checked_sub(1)? * quartile / 4;
            Some(*values.select_nth_unstable_by(rank, f64::total_cmp).1)
        })
    });
    let scale =
        if quantity == Quantity::Tasks { Scale::count(peak(&max)) } else { Scale::percent(peak(&max)) };
    let mut panel = Panel::new(say!(locale, "chart-per-node", quantity = quantity.name(locale)), scale, TALL);
    for (lows, highs, fill, key) in
        [(min, max, LINE, "chart-extremes"), (lower, upper, RUN_PALE, "chart-quartiles")]
    {
        for (period, (low, high)) in samples.periods.iter().zip(lows.into_iter().zip(highs)) {
            panel.add_bar(period, low.unwrap_or(0.0)..high.unwrap_or(0.0), fill);
        }
        panel.legend.push((Swatch::Area(fill), say!(locale, key)));
    }
    let look = Swatch::Line(RUN, 3);
    panel.add_series(&samples.periods, &median, look);
    panel.legend.push((look, say!(locale, "chart-median")));
    panel
}
