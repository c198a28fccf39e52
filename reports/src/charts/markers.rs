//! Events that explain a chart: faults, leader changes and drained nodes.
use sim_core::Recording;
use sim_core::internal::SortIndirect;
use sim_core::kernel::SimTime;
use sim_core::model::Fact;

use crate::fault_groups::fault_groups;
use crate::locale::Locale;
use crate::words::availability;

/// A chart with more markers than this shows them as ticks, without numbers and a key.
pub(super) const NUMBERED_MAX: usize = 24;

/// The kind of event that a marker shows. Each has its own symbol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MarkerKind {
    /// A fault.
    Fault,
    /// A repair.
    Repair,
    /// A manager took over as leader.
    Leader,
    /// A node was drained, paused or made active again.
    Planned,
}

impl MarkerKind {
    pub(super) const ALL: [Self; 4] = [Self::Fault, Self::Repair, Self::Leader, Self::Planned];

    /// The name of a row of such markers.
    pub(super) fn row_label(self) -> &'static str {
        match self {
            MarkerKind::Fault => "faults",
            MarkerKind::Repair => "repairs",
            MarkerKind::Leader => "new leaders",
            MarkerKind::Planned => "maintenance",
        }
    }
}

/// A marked point in time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Marker {
    pub(super) time: SimTime,
    pub(super) kind: MarkerKind,
    pub(super) text: String,
}

/// All markers of a run in order.
pub(super) fn markers(recording: &Recording) -> Vec<Marker> {
    let names = recording.census.names();
    let mut markers: Vec<Marker> = fault_groups(recording, Locale::ENGLISH)
        .iter()
        .map(|fault_group| Marker {
            time: fault_group.time,
            kind: if fault_group.is_repair { MarkerKind::Repair } else { MarkerKind::Fault },
            text: fault_group.headline.clone(),
        })
        .collect();
    for record in &recording.facts {
        if let Fact::NodeAvailability { node, to, .. } = record.fact {
            let text =
                format!("{} is {}", recording.census.node_name(node), availability(to, Locale::ENGLISH));
            markers.push(Marker { time: record.time, kind: MarkerKind::Planned, text });
        }
        if let Fact::Leadership { host, active: true } = record.fact {
            let text = format!("{} takes over as leader", names.host(host));
            markers.push(Marker { time: record.time, kind: MarkerKind::Leader, text });
        }
    }
    markers.sort_indirect_by_key(|marker| marker.time);
    markers
}

/// Assigns each item on a line to the first row with enough space, so that no two items in a row overlap.
pub(super) fn rows(places: &[i32], width: i32) -> Vec<usize> {
    let mut ends: Vec<i32> = Vec::new();
    let mut rows = Vec::new();
    for place in places {
        let row = ends.iter().position(|end| *end <= *place).unwrap_or(ends.len());
        if row == ends.len() {
            ends.push(0);
        }
        ends[row] = place + width;
        rows.push(row);
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markers_that_would_overlap_go_to_the_next_row() {
        assert_eq!(rows(&[0, 5, 40, 44, 48], 20), [0, 1, 0, 1, 2]);
    }
}
