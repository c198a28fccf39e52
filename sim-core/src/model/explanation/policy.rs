//! Explains a decision that the scheduler made with a placement policy.
use std::fmt::{self, Write as _};

use super::Rank;
use crate::kernel::SimTime;
use crate::model::{NodeId, Slot, TaskId};

/// One decision of a placement policy about one task.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PolicyExplanation {
    /// The task.
    pub task: TaskId,
    /// Name of its service.
    pub service: String,
    /// Its replica number.
    pub slot: Slot,
    /// When it was decided.
    pub time: SimTime,
    /// The nodes that were considered: the ranked ones, best first, then the rejected ones in id order.
    pub nodes: Vec<(NodeId, NodeVerdict)>,
    /// The decision.
    pub outcome: PolicyOutcome,
}

/// What became of a node in a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeVerdict {
    /// It passed all filters.
    Ranked(Rank),
    /// The policy rejected it, for this reason.
    RejectedByPolicy(String),
    /// One of SwarmKit's filters rejected it, so the policy was not asked.
    RejectedByFilter {
        /// The name of the filter.
        filter: &'static str,
        /// The values compared: `needs 512 MiB, 300 MiB free of 2 GiB`.
        detail: String,
    },
}

/// The decision of a placement policy.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PolicyOutcome {
    /// The task was assigned to this node.
    Placed(NodeId),
    /// The task was created for this node, and may run there.
    Confirmed(NodeId),
    /// The task has to wait, with this error in its status.
    Refused(String),
}

impl PolicyExplanation {
    /// The whole explanation: the time, one line per node, and the decision. `>` marks the node that got the task.
    #[must_use]
    pub fn text(&self, name_of: impl Fn(NodeId) -> String) -> String {
        let confirmed_node =
            if let PolicyOutcome::Confirmed(node) = self.outcome { Some(node) } else { None };
        let place = confirmed_node.map_or_else(|| self.slot.0.to_string(), &name_of);
        self.text_about(&format!("{}.{place}", self.service), name_of)
    }

    /// The whole explanation, like [`Self::text`], with `task` as the name of the task.
    #[doc(hidden)]
    pub fn text_about(&self, task: &str, name_of: impl Fn(NodeId) -> String) -> String {
        let PolicyExplanation { time, nodes, .. } = self;
        let mut text = format!("{task} at {time}\n");
        let width = nodes.iter().map(|(node, _)| name_of(*node).chars().count()).max().unwrap_or(0);
        for (node, verdict) in nodes {
            let mark = if self.node() == Some(*node) { '>' } else { ' ' };
            let _ = writeln!(text, "  {mark} {:width$}  {verdict}", name_of(*node));
        }
        let _ = writeln!(text, "  {}", self.decision(&name_of));
        text
    }

    /// The node that got the task.
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        match self.outcome {
            PolicyOutcome::Placed(node) | PolicyOutcome::Confirmed(node) => Some(node),
            PolicyOutcome::Refused(_) => None,
        }
    }

    /// The decision and its reason: `goes to w1: it ranks above w2 by tasks in the zone (0 against 1)`.
    #[must_use]
    pub fn decision(&self, name_of: impl Fn(NodeId) -> String) -> String {
        match &self.outcome {
            PolicyOutcome::Placed(node) => format!("goes to {}: {}", name_of(*node), self.won_by(&name_of)),
            PolicyOutcome::Confirmed(node) => format!("goes to {}, for which it was created", name_of(*node)),
            PolicyOutcome::Refused(error) => format!("waits: {error}"),
        }
    }

    /// Why the best node beat the runner-up.
    fn won_by(&self, name_of: &dyn Fn(NodeId) -> String) -> String {
        let [(_, NodeVerdict::Ranked(best)), (runner_up, NodeVerdict::Ranked(second)), ..] = &self.nodes[..]
        else {
            return "no other node passes the filters".to_owned();
        };
        let runner_up = name_of(*runner_up);
        match best.deciding_keys(second) {
            Some((best_key, second_key)) => {
                format!(
                    "it ranks above {runner_up} by {} ({} against {})",
                    best_key.name, best_key.value, second_key.value
                )
            }
            None if best.compare(second).is_eq() => format!("a tie with {runner_up}"),
            None => format!("its rank has fewer keys than that of {runner_up}"),
        }
    }
}

impl fmt::Display for NodeVerdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeVerdict::Ranked(rank) => write!(f, "{rank}"),
            NodeVerdict::RejectedByPolicy(reason) => write!(f, "rejected by the policy: {reason}"),
            NodeVerdict::RejectedByFilter { filter, detail } => {
                write!(f, "rejected by the {filter} filter: {detail}")
            }
        }
    }
}
