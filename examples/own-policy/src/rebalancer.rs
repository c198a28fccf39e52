//! A controller that moves replicas back to a node that has returned, which Swarm never does. With and without a bug.
use swarm_sim::{Availability, Cluster, NodeState, TaskState, UpdateState};

/// The first attempt: it updates each service whose replicas are uneven.
///
/// The bug: an update takes longer than the controller waits, and each new one starts over with the same replica.
#[must_use]
pub fn first_attempt(swarm: &Cluster) -> Vec<String> {
    swarm.services().filter(|service| is_uneven(swarm, service)).map(update).collect()
}

/// The repair: it leaves a service alone while that is being updated.
#[must_use]
pub fn patient(swarm: &Cluster) -> Vec<String> {
    let is_idle = |service: &&str| swarm.service(service).update() != Some(UpdateState::Updating);
    swarm.services().filter(is_idle).filter(|service| is_uneven(swarm, service)).map(update).collect()
}

fn update(service: &str) -> String {
    format!("service update --detach --force {service}")
}

/// True if one usable node has at least two replicas more than another.
#[must_use]
pub fn is_uneven(swarm: &Cluster, service: &str) -> bool {
    let mut tasks = swarm.tasks(service);
    tasks.retain(|task| task.desired <= TaskState::Running);
    let mut nodes = swarm.nodes();
    nodes.retain(|node| node.state == NodeState::Ready && node.availability == Availability::Active);
    let counts = || {
        nodes.iter().map(|node| tasks.iter().filter(|task| task.host.as_ref() == Some(&node.host)).count())
    };
    counts().max().zip(counts().min()).is_some_and(|(most, fewest)| most >= fewest + 2)
}
