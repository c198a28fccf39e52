//! Events that explain a chart: faults, deployments, leader changes and drained nodes.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::{Fact, FactRecord, ServiceId, UpdateState};

use crate::analysis::fault_groups::fault_groups;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::availability;

/// A chart with more markers than this shows them as ticks, without numbers and a key.
pub(super) const NUMBERED_MAX: usize = 24;

/// Services that change within this time are one deployment, as those of a stack are.
const DEPLOYMENT_SPAN: SimDuration = SimDuration::from_secs(1);

/// The kind of event that a marker shows. Each has its own look.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MarkerKind {
    /// A fault.
    Fault,
    /// A repair.
    Repair,
    /// Services were created, or began an update or a rollback.
    Deployment,
    /// A manager took over as leader.
    Leader,
    /// A node was drained, paused or made active again.
    Planned,
}

impl MarkerKind {
    pub(super) const ALL: [Self; 5] =
        [Self::Fault, Self::Repair, Self::Deployment, Self::Leader, Self::Planned];

    /// The name of a row of such markers.
    pub(super) fn row_label(self, locale: Locale) -> String {
        let key = match self {
            MarkerKind::Fault => "chart-faults",
            MarkerKind::Repair => "chart-repairs",
            MarkerKind::Deployment => "chart-deployments",
            MarkerKind::Leader => "chart-new-leaders",
            MarkerKind::Planned => "chart-maintenance",
        };
        say!(locale, key)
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
pub(super) fn markers(recording: &Recording, locale: Locale) -> Vec<Marker> {
    let names = recording.census.names();
    let mut markers: Vec<Marker> = fault_groups(recording)
        .iter()
        .map(|fault_group| Marker {
            time: fault_group.time,
            kind: if fault_group.is_repair { MarkerKind::Repair } else { MarkerKind::Fault },
            text: fault_group.words(recording, locale).headline,
        })
        .collect();
    for record in &recording.facts {
        if let Fact::NodeAvailability { node, to, .. } = record.fact {
            let node = recording.census.node_name(node);
            let text = say!(locale, "chart-availability", node, availability = availability(to, locale));
            markers.push(Marker { time: record.time, kind: MarkerKind::Planned, text });
        }
        if let Fact::Leadership { host, active: true } = record.fact {
            let text = say!(locale, "chart-new-leader", host = names.host(host));
            markers.push(Marker { time: record.time, kind: MarkerKind::Leader, text });
        }
    }
    markers.extend(deployments(recording, locale));
    markers.sort_indirect_by_key(|marker| marker.time);
    markers
}

/// Services to which the same was done at about the same time.
struct Deployment {
    time: SimTime,
    /// The key of its message.
    action: &'static str,
    services: Vec<String>,
}

/// A marker for each deployment, in order.
fn deployments(recording: &Recording, locale: Locale) -> Vec<Marker> {
    let mut deployments: Vec<Deployment> = Vec::new();
    for record in &recording.facts {
        let Some((action, service)) = deployed(record) else { continue };
        let name = recording.census.service_name(service);
        let mut recent =
            deployments.iter_mut().rev().take_while(|known| record.time.since(known.time) < DEPLOYMENT_SPAN);
        match recent.find(|known| known.action == action) {
            Some(known) => known.services.push(name),
            None => deployments.push(Deployment { time: record.time, action, services: vec![name] }),
        }
    }
    let marker = |Deployment { time, action, services }: Deployment| {
        let text = say!(locale, action, names = locale.enumerate(services).text);
        Marker { time, kind: MarkerKind::Deployment, text }
    };
    deployments.into_iter().map(marker).collect()
}

/// What a fact begins to do to a service. The services with which a run begins need no marker.
fn deployed(record: &FactRecord) -> Option<(&'static str, ServiceId)> {
    if let Fact::ServiceCreated { service } = record.fact {
        return (record.time >= SimTime::ZERO + DEPLOYMENT_SPAN).then_some(("chart-deployment-of", service));
    }
    let Fact::ServiceUpdateStatus { service, from, to, .. } = record.fact else { return None };
    match to.filter(|_| to != from)? {
        UpdateState::Updating => Some(("chart-update-of", service)),
        UpdateState::RollbackStarted => Some(("chart-rollback-of", service)),
        UpdateState::Paused
        | UpdateState::Completed
        | UpdateState::RollbackPaused
        | UpdateState::RollbackCompleted => None,
    }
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
