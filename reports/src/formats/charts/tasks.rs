//! The tasks of each service over time: desired, actual and recorded, with the events that explain them. One panel
//! per service. A task on a dead node is listed as running until the node is Down, so the two lines differ.

use plotters::prelude::*;
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::metrics::history::{ReplicaCounts, ServiceHistory};

use super::ChartKind;
use super::canvas::{HARM, INK, LINE, RUN, RUN_PALE, SOFT, Swatch};
use super::frame::{Chart, keep_first};
use super::layout::COLUMNS;
use super::panel::{LOW, Layer, Panel, TALL};
use super::scale::Scale;
use super::steps::{corners, value_at};
use crate::say;
use crate::wording::locale::Locale;

pub(super) const KIND: ChartKind = ChartKind {
    file: "tasks.svg",
    meaning: "Desired, actual and recorded tasks of each service, with faults, deployments and leader changes.",
    draw: |recording, scenario, locale| Some(build(recording, locale).draw(recording, scenario)),
};

/// Maximum number of services with a panel.
const PANELS_MAX: usize = 12;
/// Width of a band for which brief outages are summed up, and about how many rows it has for a large service.
const BAND_COLUMNS: u64 = 16;
const BAND_ROWS: u64 = 20;

/// The changes of each number of replicas of a service.
struct Service {
    name: String,
    desired: Vec<(SimTime, u64)>,
    alive: Vec<(SimTime, u64)>,
    listed: Vec<(SimTime, u64)>,
    serving: Vec<(SimTime, u64)>,
    lost: Vec<(SimTime, u64)>,
}

impl Service {
    fn of(history: &ServiceHistory) -> Self {
        let changes = |count: fn(&ReplicaCounts) -> u64| {
            let mut changes: Vec<_> =
                history.changes.iter().map(|(time, counts)| (*time, count(counts))).collect();
            changes.dedup_by_key(|(_, count)| *count);
            changes
        };
        Service {
            name: history.name.clone(),
            desired: changes(|counts| counts.desired),
            alive: changes(|counts| counts.alive),
            listed: changes(|counts| counts.listed),
            serving: changes(|counts| counts.serving),
            lost: changes(|counts| counts.lost),
        }
    }

    /// True if the lines go up and down so often that they would cover the areas, as in a long crash loop.
    fn is_crowded(&self) -> bool {
        let is_peak = |steps: &&[(SimTime, u64)]| steps[1].1 > steps[0].1.max(steps[2].1);
        self.alive.windows(3).filter(is_peak).count() as u64 > COLUMNS / 2
    }
}

fn build(recording: &Recording, locale: Locale) -> Chart {
    let mut chart = Chart { locale, ..Chart::default() };
    let mut histories = recording.service_histories();
    let is_unharmed = |history: &ServiceHistory| history.changes.iter().all(|(_, counts)| counts.lost == 0);
    chart.notes.extend(keep_first(&mut histories, PANELS_MAX, "chart-hidden-services", locale, is_unharmed));
    let services: Vec<Service> = histories.iter().map(Service::of).collect();
    if services.is_empty() {
        chart.panels.push(Panel::new(say!(locale, "chart-no-service"), Scale::count(0.0), LOW));
    } else {
        chart.legend = legend(&services, recording.ended, locale);
        chart.panels.extend(services.iter().map(|service| panel(service, recording.ended, locale)));
    }
    chart
}

/// The entries for what the panels show.
fn legend(services: &[Service], end: SimTime, locale: Locale) -> Vec<(Swatch, String)> {
    let has_losses = services.iter().any(|service| !outages(service, end).is_empty());
    let crowded = services.iter().filter(|service| service.is_crowded()).count();
    let has_lines = crowded < services.len();
    let lost = if crowded > 0 { "chart-lost-at-times" } else { "chart-lost" };
    let entries = [
        Some((Swatch::Level(RUN_PALE, RUN), "chart-actual")),
        has_lines.then_some((Swatch::Dashes(INK), "chart-recorded")),
        Some((Swatch::Level(LINE, SOFT), "chart-desired")),
    ];
    let entries = entries.into_iter().flatten().chain(has_losses.then_some((Swatch::Area(HARM), lost)));
    entries.map(|(swatch, key)| (swatch, say!(locale, key))).collect()
}

fn panel(service: &Service, end: SimTime, locale: Locale) -> Panel {
    let lines = [&service.alive, &service.listed, &service.desired];
    let outages = outages(service, end);
    let counts = lines.iter().copied().flatten().map(|(_, count)| *count);
    let most = counts.chain(outages.iter().map(|outage| outage.heights.1)).max().unwrap_or(0);
    let mut panel =
        Panel::new(say!(locale, "chart-tasks", service = service.name), Scale::count(most as f64), TALL);
    let [alive, listed, desired] = lines.map(|history| corners(history, end, COLUMNS));
    panel.layers.push(Layer::Area(desired.clone(), LINE.mix(0.6)));
    panel.layers.push(Layer::Area(alive.clone(), RUN_PALE.mix(0.6)));
    for Outage { from, to, heights: (low, high), share } in outages {
        panel.add_bar(&(from..to), low as f64..high as f64, HARM.mix(share));
    }
    panel.layers.push(Layer::Line(desired, SOFT.into()));
    if !service.is_crowded() {
        panel.layers.push(Layer::Line(alive, RUN.stroke_width(2)));
        panel.layers.push(Layer::Dashes(listed, INK.stroke_width(2)));
    }
    panel
}

/// A rectangle whose area is replica time lost.
struct Outage {
    from: SimTime,
    to: SimTime,
    /// The number of serving replicas, and that with the lost ones.
    heights: (u64, u64),
    /// The share of the time in which they were lost.
    share: f64,
}

/// The outages that are wide enough to be seen. In a crowded panel, the others are summed up for every few columns.
fn outages(service: &Service, end: SimTime) -> Vec<Outage> {
    let mut changes: Vec<SimTime> =
        service.serving.iter().chain(&service.lost).map(|(time, _)| *time).collect();
    changes.sort_indirect();
    changes.dedup();
    changes.push(end);
    let column = (end.as_nanos() / COLUMNS).max(1);
    let is_crowded = service.is_crowded();
    let mut outages = Vec::new();
    let band = column * BAND_COLUMNS;
    let row = service.desired.iter().map(|(_, count)| count / BAND_ROWS).max().unwrap_or(0).max(1);
    // The time for which the replica at each height was lost, by band.
    let mut brief = SortedMap::<(u64, u64), u64>::new();
    for pair in changes.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let serving = value_at(&service.serving, from);
        let lost = value_at(&service.lost, from);
        let nanos = to.since(from).as_nanos();
        if lost > 0 && nanos * 4 >= column * if is_crowded { BAND_COLUMNS } else { 1 } {
            outages.push(Outage { from, to, heights: (serving, serving + lost), share: 1.0 });
        } else if is_crowded {
            for height in (serving.next_multiple_of(row)..serving + lost).step_by(row as usize) {
                *brief.entry((from.as_nanos() / band, height)).or_default() += nanos;
            }
        }
    }
    let banded = brief.into_iter().map(|((number, height), nanos)| {
        let [from, to] = [number, number + 1].map(|number| SimTime::from_nanos(number * band).min(end));
        let share = nanos as f64 / to.since(from).as_nanos().max(1) as f64;
        Outage { from, to, heights: (height, height + row), share: (share.min(1.0) * 20.0).round() / 20.0 }
    });
    outages.into_iter().chain(banded).collect()
}
