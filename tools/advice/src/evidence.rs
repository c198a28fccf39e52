//! The values that repairs take from a run or a dump. A rule that lacks its value does not apply.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::ZoneId;

/// What is known about an obstacle besides the spec of the service. Nodes are given by their host names.
#[derive(Clone, Debug, Default)]
pub struct Evidence {
    /// When the obstacle was there. Only repairs that are commands of their own need that.
    pub period: Option<Range<SimTime>>,
    /// True if the obstacle is still there at the end.
    pub is_lasting: bool,
    /// From a command or a fault that came before the cluster had recovered from an earlier one, until it had.
    pub too_soon: Option<Range<SimTime>>,
    /// The end of the run, or of the requests to the service if those end earlier.
    pub observed_until: Option<SimTime>,
    /// True if a further task of the service could land on a node that lacks its data. A caller that leaves it false has
    /// to pin a service with data itself.
    pub may_leave_data: bool,
    /// True if the service answers requests, and so is more than a migration.
    pub has_users: bool,
    /// How long a task of an update ran before it failed.
    pub ran_for: Option<SimDuration>,
    /// How long a node was silent that kept running.
    pub silence: Option<SimDuration>,
    /// The number of available nodes that meet the constraints.
    pub suitable_nodes: u64,
    /// The largest reservation of memory with which all replicas fit.
    pub fitting_memory_bytes: Option<i64>,
    /// The largest reservation of CPUs with which all replicas fit.
    pub fitting_nano_cpus: Option<i64>,
    /// The constraint that excludes the available nodes.
    pub unmet_constraint: Option<String>,
    /// What that constraint was probably meant to be.
    pub corrected_constraint: Option<String>,
    /// A label with which a node would meet that constraint.
    pub missing_label: Option<NodeLabel>,
    /// A node that meets the constraints, and is drained or paused.
    pub inactive_node: Option<String>,
    /// The node whose drain has stopped tasks.
    pub drained_node: Option<String>,
    /// The node on which a container ran on after the managers had replaced its task.
    pub lost_node: Option<String>,
    /// The replicas to which the service was scaled by hand, before a deployment undid that.
    pub scaled_replicas: Option<u64>,
    /// The managers that were down before the quorum was lost.
    pub dead_managers: Vec<String>,
    /// The managers that worked when the quorum was about to be lost, each with its zone.
    pub managers: Vec<(String, ZoneId)>,
    /// The workers that could have become managers then, each with its zone.
    pub workers: Vec<(String, ZoneId)>,
    /// The service that the program needs.
    pub provider: Option<String>,
}

/// A label for a node.
#[derive(Clone, Debug)]
pub struct NodeLabel {
    /// The host name.
    pub node: String,
    /// The key, without `node.labels.`.
    pub key: String,
    /// The value.
    pub value: String,
}
