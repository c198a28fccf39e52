//! Placement policies: your own rules for which node gets a task.
//!
//! A [`PlacementPolicy`] replaces the ranking of SwarmKit's scheduler and adds a filter. Everything else is simulated as
//! usual: the scheduler sees committed state only, works in batches, and starts afresh on each new leader.
//!
//! For each waiting task, in turn:
//!
//! 1. **SwarmKit's filters** reject nodes that are not Ready and Active, lack resources, break a constraint and so on.
//!    They stay in force, except those that the policy names in [`PlacementPolicy::replaces`].
//! 2. [`PlacementPolicy::filter`] may reject any of the remaining nodes, with a reason.
//! 3. The node with the best [`PlacementPolicy::rank`] gets the task, and the next task sees it there. Equal ranks go to
//!    the lowest node id, or to a random node with `ties: seeded`.
//!
//! If all nodes are rejected, the task stays Pending with the reasons in its error. It is tried again whenever a node or a
//! task changes. A task of a global service already has its node, so only steps 1 and 2 apply to it.
//!
//! The policy is called for every pair of task and node, so large clusters run slower than with SwarmKit's scheduler.
mod view;

use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

pub(crate) use self::view::NodeRecord;
pub use self::view::{NodeView, TaskView};
pub use crate::model::explanation::{NodeVerdict, PolicyExplanation, PolicyOutcome, Rank, RankKey};

/// Filters and ranks the nodes for a task.
///
/// Both methods must be pure functions of their arguments and of `self`. All leaders and all forks of a cluster share one
/// value, and explanations call it again, so interior mutability, clocks and random numbers make runs irreproducible.
pub trait PlacementPolicy: Send + Sync + 'static {
    /// Accepts or rejects a node that has passed SwarmKit's filters. The default accepts all.
    ///
    /// # Errors
    /// The reason for a rejection, such as `its zone has enough replicas`. It appears in explanations, and in the error
    /// of a task that finds no node, where equal reasons are counted together.
    fn filter(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        let _ = (task, node);
        Ok(())
    }

    /// The rank of a node that has passed all filters. The default is [`NodeView::swarmkit_rank`], which is also the only
    /// place where `--placement-pref` has an effect under a policy.
    fn rank(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        let _ = task;
        node.swarmkit_rank()
    }

    /// The filters of SwarmKit that are switched off, because [`PlacementPolicy::filter`] takes over their job, for
    /// example to overcommit memory. The default is none.
    ///
    /// This only affects the scheduler: when a node changes, the constraint enforcer still shuts down its tasks if they
    /// exceed its resources or break their constraints.
    fn replaces(&self) -> &[BuiltinFilter] {
        &[]
    }
}

/// A filter of SwarmKit that a policy can replace. The others always apply: the node must be Ready and Active, and have the
/// right platform and plugins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BuiltinFilter {
    /// The task's reservations of CPU, memory and generic resources must fit into what the node has free.
    Resources,
    /// The node must meet every `--constraint`.
    Constraints,
    /// The task's host-mode ports must be free on the node.
    HostPorts,
    /// The node must have fewer tasks of the service than `--replicas-max-per-node`.
    MaxReplicas,
}

/// A policy that can be cloned cheaply. Any [`PlacementPolicy`] converts into it.
#[derive(Clone)]
pub struct SharedPolicy(Arc<dyn PlacementPolicy>);

impl SharedPolicy {
    pub(crate) fn get(&self) -> &dyn PlacementPolicy {
        &*self.0
    }
}

impl<P: PlacementPolicy> From<P> for SharedPolicy {
    fn from(policy: P) -> Self {
        SharedPolicy(Arc::new(policy))
    }
}

impl fmt::Debug for SharedPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedPolicy")
    }
}

// A policy is a pure function, so a panic cannot leave it half changed.
impl UnwindSafe for SharedPolicy {}
impl RefUnwindSafe for SharedPolicy {}
