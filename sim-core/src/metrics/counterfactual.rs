//! The result of a run that lacks some commands or faults of a recorded one.
use std::collections::BTreeMap;

use crate::kernel::SimTime;
use crate::model::{DataState, FactId};
use crate::traffic::Tally;

/// The harm in a run without some commands and faults. Services are given by name, since ids can differ between runs.
#[derive(Clone, Debug)]
pub struct Counterfactual {
    /// The facts of the omitted commands and faults in the recorded run, in order.
    pub without: Vec<FactId>,
    /// The requests of each source.
    pub tallies: Vec<Tally>,
    /// The spans of time in which no replica of a service has served, in order.
    pub outages: BTreeMap<String, Vec<[SimTime; 2]>>,
    /// What has become of the data of the services that lack some at the end.
    pub data: BTreeMap<String, DataState>,
    /// When a task of which service has left data behind.
    pub moves: Vec<(SimTime, String)>,
}
