//! The result of a run that lacks some commands or faults of a recorded one.
use crate::model::FactId;
use crate::record::Recording;

/// What has happened in a run without some commands and faults.
#[derive(Clone, Debug)]
pub struct Counterfactual {
    /// Their facts in the recorded run, in order.
    pub without: Vec<FactId>,
    /// Its metrics, requests and data. It has no facts.
    pub recording: Recording,
}
