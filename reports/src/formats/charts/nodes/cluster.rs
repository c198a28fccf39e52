//! The panels about all nodes together: utilization, fragmentation, and numbers of nodes and tasks.
use sim_core::metrics::time_series::NodeSample;

use super::samples::{Quantity, Samples};
use crate::formats::charts::canvas::{HARM, LINE, RUN, RUN_PALE, SOFT, Swatch, number};
use crate::formats::charts::panel::{LOW, Panel, peak};
use crate::formats::charts::scale::Scale;
use crate::say;
use crate::wording::locale::Locale;

/// A resource that tasks reserve.
pub(super) struct Resource {
    /// The key of the title of its panel.
    title: &'static str,
    reserved: Quantity,
    /// What follows a number, and the amount that counts as one.
    unit: &'static str,
    unit_amount: f64,
}

pub(super) const CPU: Resource =
    Resource { title: "chart-free-cpus", reserved: Quantity::ReservedCpu, unit: "", unit_amount: 1e9 };
pub(super) const MEMORY: Resource = Resource {
    title: "chart-free-memory",
    reserved: Quantity::ReservedMemory,
    unit: " GiB",
    unit_amount: (1 << 30) as f64,
};

/// The share of the capacity of all available nodes that is reserved or used.
pub(super) fn utilization(samples: &Samples, quantities: &[Quantity], locale: Locale) -> Panel {
    let mut panel = Panel::new(say!(locale, "chart-nodes-utilization"), Scale::percent(0.0), LOW);
    let mut at_the_end = Vec::new();
    for quantity in quantities {
        let percentages = samples.of_available(|nodes| {
            let amount: f64 = nodes.iter().map(|node| quantity.amount(node)).sum();
            let capacity: f64 = nodes.iter().filter_map(|node| quantity.capacity(node)).sum();
            (capacity > 0.0).then(|| 100.0 * amount / capacity)
        });
        let look = match quantity {
            Quantity::ReservedCpu => Swatch::Level(LINE, SOFT),
            Quantity::ReservedMemory => Swatch::Line(RUN, 2),
            Quantity::UsedMemory | Quantity::Tasks => Swatch::Dashes(HARM),
        };
        panel.add_series(&samples.periods, &percentages, look);
        panel.legend.push((look, quantity.name(locale)));
        if let Some(Some(percent)) = percentages.last() {
            at_the_end.push(format!("{} {} %", quantity.name(locale), rounded(*percent)));
        }
    }
    panel.note =
        (!at_the_end.is_empty()).then(|| say!(locale, "chart-at-the-end", figures = at_the_end.join(", ")));
    panel
}

/// The largest reservation that still fits on a node. In a fragmented cluster it is small, although much is free in all.
pub(super) fn free_capacity(samples: &Samples, resource: &Resource, locale: Locale) -> Panel {
    let Resource { title, reserved, unit, unit_amount } = resource;
    let free = |node: &&NodeSample| {
        (reserved.capacity(node).unwrap_or(0.0) - reserved.amount(node)).max(0.0) / unit_amount
    };
    let total = samples.of_available(|nodes| Some(nodes.iter().map(free).sum()));
    let largest = samples.of_available(|nodes| Some(nodes.iter().map(free).fold(0.0, f64::max)));
    let mut panel = Panel::new(say!(locale, title), Scale::linear(peak(&largest), unit), LOW);
    panel.add_series(&samples.periods, &largest, Swatch::Level(RUN_PALE, RUN));
    if let (Some(Some(total)), Some(Some(largest))) = (total.last(), largest.last()) {
        let (total, largest) = (rounded(*total) + unit, rounded(*largest) + unit);
        panel.note = Some(say!(locale, "chart-free-at-the-end", total, largest));
    }
    panel
}

/// The number of available nodes that run no task.
pub(super) fn empty_nodes(samples: &Samples, locale: Locale) -> Option<Panel> {
    let empty =
        samples.of_available(|nodes| Some(nodes.iter().filter(|node| node.tasks_alive == 0).count() as f64));
    count(samples, say!(locale, "chart-empty-nodes"), &empty)
}

/// The number of hosts that cannot take tasks.
pub(super) fn unavailable_hosts(samples: &Samples, locale: Locale) -> Option<Panel> {
    let hosts = samples.hosts.len();
    let unavailable = samples.of_available(|nodes| Some((hosts - nodes.len()) as f64));
    count(samples, say!(locale, "chart-unavailable-hosts", count = hosts), &unavailable)
}

/// A number of things in each period. `None` if there never are any.
pub(super) fn count(samples: &Samples, title: String, counts: &[Option<f64>]) -> Option<Panel> {
    let max = Some(peak(counts)).filter(|max| *max > 0.0)?;
    let mut panel = Panel::new(title, Scale::count(max), LOW);
    panel.add_series(&samples.periods, counts, Swatch::Level(LINE, SOFT));
    Some(panel)
}

/// A number with at most two decimals. The empty sum of floats is -0, which loses its sign here.
fn rounded(value: f64) -> String {
    number((value.abs() * 100.0).round() / 100.0)
}
