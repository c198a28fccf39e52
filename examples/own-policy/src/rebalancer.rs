//! A controller that moves replicas back to a node that has returned, which Swarm never does. With and without a bug.
use swarm_sim::{Availability, Cluster, NodeState, TaskState, UpdateState};

/// The first attempt: it updates each service of which one node has more replicas than another.
///
/// The bug: three replicas on two nodes can never be equal, so it updates such a service for ever.
#[must_use]
pub fn first_attempt(swarm: &Cluster) -> Vec<String> {
    swarm.services().filter(|service| imbalance(swarm, service) > 0).map(update).collect()
}

/// The repair: it accepts a difference of one replica, and leaves a service alone while that is being updated.
#[must_use]
pub fn patient(swarm: &Cluster) -> Vec<String> {
    swarm
        .services()
        .filter(|service| is_idle(swarm, service) && is_uneven(swarm, service))
        .map(update)
        .collect()
}

/// True unless a service is being updated.
#[must_use]
pub fn is_idle(swarm: &Cluster, service: &str) -> bool {
    swarm.service(service).update() != Some(UpdateState::Updating)
}

fn update(service: &str) -> String {
    format!("service update --detach --force {service}")
}

/// True if one usable node has at least two replicas more than another.
#[must_use]
pub fn is_uneven(swarm: &Cluster, service: &str) -> bool {
    imbalance(swarm, service) > 1
}

/// How many more replicas the fullest usable node has than the emptiest.
fn imbalance(swarm: &Cluster, service: &str) -> usize {
    let mut tasks = swarm.tasks(service);
    tasks.retain(|task| task.desired <= TaskState::Running);
    let mut nodes = swarm.nodes();
    nodes.retain(|node| node.state == NodeState::Ready && node.availability == Availability::Active);
    let counts = || {
        nodes.iter().map(|node| tasks.iter().filter(|task| task.host.as_ref() == Some(&node.host)).count())
    };
    counts().max().zip(counts().min()).map_or(0, |(most, fewest)| most - fewest)
}
