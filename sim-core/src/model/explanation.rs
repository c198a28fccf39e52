//! Explains why the scheduler chose a node for a task. This is output for users, not part of any state.
mod policy;
mod rank;
mod text;

pub use self::policy::{NodeVerdict, PolicyExplanation, PolicyOutcome};
pub use self::rank::{Rank, RankKey};
use super::journal::Journal;
use super::{NodeId, Slot, Task, TaskId};
use crate::kernel::SimTime;

/// A request to explain the decisions about some tasks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplainRequest {
    /// Name of the service.
    pub service: String,
    /// The replica; none: all replicas.
    pub slot: Option<Slot>,
}

/// Requests for explanations, and the explanations given so far.
#[derive(Clone, Debug, Default)]
pub struct Explanations {
    requests: Vec<ExplainRequest>,
    /// True if all decisions are requested.
    wants_all: bool,
    given: Vec<Explanation>,
    given_of_policy: Vec<PolicyExplanation>,
    /// The journal, if one is kept.
    pub(crate) journal: Option<Box<Journal>>,
    pub(crate) notices: super::notice::Notices,
}

/// One decision about one task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The task.
    pub task: TaskId,
    /// Name of its service.
    pub service: String,
    /// Its replica number.
    pub slot: Slot,
    /// When it was decided.
    pub time: SimTime,
    /// The filters that apply to the task, in the order in which they are tried.
    pub filters: Vec<&'static str>,
    /// The placement preferences that divide the nodes, outermost first.
    pub levels: Vec<String>,
    /// All nodes as they were at the moment of the decision, in id order.
    pub nodes: Vec<NodeExplanation>,
    /// The decision.
    pub outcome: PlacementOutcome,
}

/// What the scheduler knew about a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeExplanation {
    /// The node.
    pub node: NodeId,
    /// The verdict of each applicable filter. Only a node that passes all of them can get the task.
    pub verdicts: Vec<FilterVerdict>,
    /// Recent failures of this version of the service on the node.
    pub recent_failures: u32,
    /// The recent failures as the ranking counts them: zero below five.
    pub ranked_failures: u32,
    /// Active tasks of the service on the node.
    pub tasks_of_service: u32,
    /// All active tasks on the node.
    pub tasks: u32,
    /// For each level, the value of the node's label, and the number of active tasks of the service on all nodes that
    /// share this value and those of the outer levels.
    pub branch: Vec<(String, u64)>,
}

/// The verdict of a filter on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterVerdict {
    /// Whether the node may get the task.
    pub passes: bool,
    /// The values compared: `needs 512 MiB, 300 MiB free of 2 GiB`.
    pub detail: String,
}

/// The decision about a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlacementOutcome {
    /// It was assigned to a node.
    Placed {
        /// The node.
        node: NodeId,
        /// Why this node was preferred.
        won_by: WonBy,
    },
    /// It was created for a node, and may run there.
    Confirmed {
        /// The node.
        node: NodeId,
    },
    /// No node is suitable, so it has to wait.
    Refused {
        /// The error in its status.
        err: String,
    },
}

/// Why a node was preferred to the next best one, which some variants name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WonBy {
    /// No other node passes the filters.
    OnlyNode,
    /// No other node of its branch passes the filters, and it was the turn of this branch.
    OnlyNodeOfBranch,
    /// Both have many recent failures, but this one has fewer.
    FewerFailures(NodeId),
    /// It has fewer tasks of the service.
    FewerTasksOfService(NodeId),
    /// It has as many tasks of the service, but fewer tasks in total.
    FewerTasks(NodeId),
    /// All counts are equal: the order of the nodes decided, where the real system depends on the order of a Go map.
    Tie(NodeId),
    /// The other node has better counts by now, but nodes are filled in the order that they had when the first task
    /// of the group was placed.
    OrderOfGroup(NodeId),
    /// A strategy of standalone Swarm, which ranks differently.
    ClassicStrategy,
}

impl WonBy {
    /// The next best node, if the reason names one.
    #[must_use]
    pub fn rival(self) -> Option<NodeId> {
        match self {
            WonBy::FewerFailures(node)
            | WonBy::FewerTasksOfService(node)
            | WonBy::FewerTasks(node)
            | WonBy::Tie(node)
            | WonBy::OrderOfGroup(node) => Some(node),
            WonBy::OnlyNode | WonBy::OnlyNodeOfBranch | WonBy::ClassicStrategy => None,
        }
    }
}

impl Explanations {
    /// Requests explanations of all further decisions about these tasks.
    pub fn request(&mut self, request: ExplainRequest) {
        self.requests.push(request);
    }

    /// All explanations so far, in the order of the decisions.
    #[must_use]
    pub fn given(&self) -> &[Explanation] {
        &self.given
    }

    /// All explanations of a placement policy so far, in the order of the decisions.
    pub(crate) fn given_of_policy(&self) -> &[PolicyExplanation] {
        &self.given_of_policy
    }

    /// Requests explanations of all further decisions.
    pub(crate) fn request_all(&mut self) {
        self.wants_all = true;
    }

    /// True if no explanations are requested.
    pub(crate) fn is_unwanted(&self) -> bool {
        self.requests.is_empty() && !self.wants_all
    }

    pub(crate) fn is_wanted(&self, task: &Task) -> bool {
        let service = &task.service_annotations.name;
        let names_task = |request: &ExplainRequest| {
            request.service == *service && request.slot.is_none_or(|slot| slot == task.slot)
        };
        self.wants_all || self.requests.iter().any(names_task)
    }

    pub(crate) fn give(&mut self, explanation: Explanation) {
        self.given.push(explanation);
    }

    pub(crate) fn give_of_policy(&mut self, explanation: PolicyExplanation) {
        self.given_of_policy.push(explanation);
    }
}

impl NodeExplanation {
    /// True if the node may get the task.
    #[must_use]
    pub fn passes(&self) -> bool {
        self.verdicts.iter().all(|verdict| verdict.passes)
    }
}
