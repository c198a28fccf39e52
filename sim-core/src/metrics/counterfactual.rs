//! The result of a run that lacks some possible causes of a recorded one.

use crate::kernel::SimTime;
use crate::kernel::SortedMap;
use crate::model::{DataState, FactId, TrafficId};
use crate::traffic::{LatencyHistogram, Tally};

/// The latencies of each source in each step with answers, by the second in which the step starts.
pub type StepLatencies = SortedMap<(TrafficId, u64), LatencyHistogram>;

/// A possible cause that a run can lack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Omitted {
    /// A command, a fault or a traffic source, by its fact in the recorded run.
    Entry(FactId),
    /// The retries of all clients, including those of calls.
    Retries,
    /// Nine tenths of the rate, or of the users, of each source.
    MostLoad,
}

/// The harm in a run without some possible causes. Services are given by name, since ids can differ between runs.
#[derive(Clone, Debug)]
pub struct Counterfactual {
    /// What it lacks, in order.
    pub without: Vec<Omitted>,
    /// The latencies of users' requests. Empty unless it has recorded time series.
    pub latencies: StepLatencies,
    /// The requests of each source.
    pub tallies: Vec<Tally>,
    /// The outages and the failed start of each service, in order.
    pub outages: SortedMap<String, Vec<[SimTime; 2]>>,
    /// What has become of the data of the services that lack some at the end.
    pub data: SortedMap<String, DataState>,
    /// When a task of which service has left data behind.
    pub moves: Vec<(SimTime, String)>,
}
