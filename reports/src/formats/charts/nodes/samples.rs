//! The samples of all nodes, as far as a chart can show them.
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::time_series::NodeSample;

use crate::analysis::available_nodes::obstacle;
use crate::formats::charts::layout::COLUMNS;
use crate::formats::charts::steps::periods;
use crate::say;
use crate::wording::locale::Locale;

/// Steps are merged if there would be more samples than this.
const SAMPLES_MAX: u64 = 200_000;

/// The nodes at the end of each period.
pub(super) struct Samples {
    pub(super) periods: Vec<Range<SimTime>>,
    /// The names of the hosts.
    pub(super) hosts: Vec<String>,
    /// For each period, a sample of each host.
    pub(super) nodes: Vec<Vec<NodeSample>>,
    /// For each period, the tasks of all services that wait for a node.
    pub(super) pending: Vec<Option<f64>>,
}

impl Samples {
    /// `None` if the recording has no time series.
    pub(super) fn of(recording: &Recording) -> Option<Self> {
        let (series, setup) = (recording.series()?, &*recording.setup);
        let periods =
            periods(recording, SAMPLES_MAX.checked_div(setup.hosts.len() as u64)?.clamp(1, 2 * COLUMNS));
        let (mut hosts, mut nodes) = (Vec::new(), vec![Vec::new(); periods.len()]);
        for host in setup.hosts.ids() {
            hosts.push(recording.census.names().host(host).to_owned());
            let mut steps = series.periods().zip(series.node(host));
            for (period, samples) in periods.iter().zip(&mut nodes) {
                let (_, sample) =
                    steps.find(|(step, _)| step.end == period.end).expect("periods are whole steps");
                samples.push(sample);
            }
        }
        let mut pending = Vec::new();
        for period in &periods {
            let services =
                series.services().iter().map(|service| series.service_during(service, period.clone()));
            pending.push(Some(services.map(|service| service.pending).sum::<u64>() as f64));
        }
        Some(Samples { periods, hosts, nodes, pending })
    }

    /// True if a quantity is above zero on some node at some time.
    pub(super) fn has_any(&self, quantity: Quantity) -> bool {
        self.nodes.iter().flatten().any(|node| quantity.amount(node) > 0.0)
    }

    /// A value for each period, computed from the nodes that can take tasks then.
    pub(super) fn of_available(&self, value: impl Fn(&[&NodeSample]) -> Option<f64>) -> Vec<Option<f64>> {
        let available = self.nodes.iter().map(|nodes| nodes.iter().filter(|node| obstacle(node).is_none()));
        available.map(|nodes| value(&nodes.collect::<Vec<_>>())).collect()
    }
}

/// Something that is measured on each node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Quantity {
    ReservedCpu,
    ReservedMemory,
    UsedMemory,
    Tasks,
}

impl Quantity {
    pub(super) fn name(self, locale: Locale) -> String {
        let key = match self {
            Quantity::ReservedCpu => "chart-reserved-cpu",
            Quantity::ReservedMemory => "chart-reserved-memory",
            Quantity::UsedMemory => "chart-used-memory",
            Quantity::Tasks => "chart-actual-tasks",
        };
        say!(locale, key)
    }

    /// How much of it a node has: billionths of a CPU, bytes or tasks.
    pub(super) fn amount(self, node: &NodeSample) -> f64 {
        let amount = match self {
            Quantity::ReservedCpu => node.reserved_nano_cpus,
            Quantity::ReservedMemory => node.reserved_memory_bytes,
            Quantity::UsedMemory => node.used_memory_bytes,
            Quantity::Tasks => node.tasks_alive,
        };
        amount as f64
    }

    /// How much of it fits on a node. Tasks have no limit.
    pub(super) fn capacity(self, node: &NodeSample) -> Option<f64> {
        match self {
            Quantity::ReservedCpu => Some(node.nano_cpus as f64),
            Quantity::ReservedMemory | Quantity::UsedMemory => Some(node.memory_bytes as f64),
            Quantity::Tasks => None,
        }
    }

    /// The number of tasks, or else the amount in percent of the capacity.
    pub(super) fn value(self, node: &NodeSample) -> f64 {
        let amount = self.amount(node);
        self.capacity(node).map_or(amount, |capacity| 100.0 * amount / capacity.max(1.0))
    }
}
