//! Services whose replicas all end on one node, or crowd on the nodes with a volume plugin, although their constraints allow
//! others.
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::obstacle::PlacementFilter;
use sim_core::model::{Availability, NodeId, NodeState, ServiceId, ServiceMode, TaskState};

use crate::Run;
use crate::analysis::constraint_sets::ConstraintSets;

/// For how many services the scheduler is asked why their replicas share a node.
const SERVICES_MAX: usize = 3;

/// A service whose replicas share a node.
pub(crate) struct Gathered {
    pub(crate) service: ServiceId,
    pub(crate) replicas: u64,
    pub(crate) nodes: Vec<NodeId>,
    /// The other nodes that its constraints allow.
    pub(crate) others: SortedMap<Standing, Vec<NodeId>>,
}

/// How a node stands for the tasks of a service.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Standing {
    /// It could take one.
    Eligible,
    /// Tasks have failed there.
    Failed,
    /// The filter of the scheduler with this name rules it out.
    Refused(&'static str),
}

impl Gathered {
    /// True if other nodes lack a plugin that the service needs.
    pub(crate) fn lacks_plugin(&self) -> bool {
        self.others.contains_key(&Standing::Refused(PlacementFilter::Plugins.name()))
    }
}

pub(crate) fn gathered(run: &Run<'_>) -> Vec<Gathered> {
    run.recording.census.services().filter_map(|(id, _)| of_service(id, run)).take(SERVICES_MAX).collect()
}

fn of_service(id: ServiceId, run: &Run<'_>) -> Option<Gathered> {
    let (objects, store) = (&run.recording.census, run.view.store()?);
    let ServiceMode::Replicated { replicas: count @ 2.. } = store.service(id)?.spec.mode else { return None };
    let mut running = Vec::from_iter(store.tasks_of_service(id));
    running
        .retain(|task| task.status.state == TaskState::Running && task.desired_state == TaskState::Running);
    let used: SortedSet<_> = running.iter().filter_map(|task| task.node).collect();
    let mut mounts = running.first()?.spec.container.mounts.iter();
    let needs_plugin = mounts.any(|mount| !matches!(mount.driver.as_str(), "" | "local"));
    let is_crowded = used.len() == 1 || needs_plugin && used.len() < running.len();
    if !is_crowded || (running.len() as u64) < count {
        return None;
    }
    let sets = ConstraintSets::of(&running[0].spec.constraints(), store, run.view.seed());
    let mut others = sets.common(&Vec::from_iter(0..sets.sets.len()));
    others.retain(|other| {
        let state = objects.node(*other).map(|node| (node.state, node.availability));
        !used.contains(other) && state == Some((NodeState::Ready, Availability::Active))
    });
    if others.is_empty() {
        return None;
    }
    let decision = run.view.explain_now(running[0].id, run.recording.ended)?;
    // The scheduler forgets failures after a while, and counts them for one version of the service.
    let rejected = store.tasks_of_service(id).filter(|task| task.status.state == TaskState::Rejected);
    let rejecting: SortedSet<_> =
        rejected.filter(|task| task.spec == running[0].spec).filter_map(|task| task.node).collect();
    let mut by_standing = SortedMap::<_, Vec<NodeId>>::new();
    for node in decision.nodes.iter().filter(|node| others.contains(&node.node)) {
        let refusal = decision.filters.iter().zip(&node.verdicts).find(|(_, verdict)| !verdict.passes);
        let standing = match refusal {
            Some((filter, _)) => Standing::Refused(filter),
            None if node.ranked_failures > 0 || rejecting.contains(&node.node) => Standing::Failed,
            None => Standing::Eligible,
        };
        by_standing.entry(standing).or_default().push(node.node);
    }
    let gathered =
        Gathered { service: id, replicas: count, nodes: used.into_iter().collect(), others: by_standing };
    (gathered.nodes.len() == 1 || gathered.lacks_plugin()).then_some(gathered)
}
