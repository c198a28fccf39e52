//! Writes of the allocator. Objects deleted meanwhile are skipped: the allocator releases their resources
//! when the deletion event arrives.
use std::sync::Arc;

use crate::kernel::StateDigest;
use crate::manager::loops::Step;
use crate::model::{
    AllocatedSubnet, Endpoint, Network, NetworkAttachment, NetworkId, Node, NodeId, Service, ServiceId, Task,
    TaskId, TaskState, TaskStatus,
};
use crate::store::{StoreError, Transaction};

/// The status message of a task that waits for the scheduler (spec networking 1).
const ALLOCATED_MESSAGE: &str = "pending task scheduling";

/// A write of the allocator.
#[derive(Clone, Debug, StateDigest)]
#[digest(debug)]
pub(crate) enum AllocatorStep {
    /// The subnets of a network.
    Network(NetworkId, Vec<AllocatedSubnet>),
    /// The addresses of a node's load balancers.
    Node(NodeId, Vec<NetworkAttachment>),
    /// The ports and virtual addresses of a service.
    Service(ServiceId, Arc<Endpoint>),
    /// The attachments and the endpoint of a task.
    Task(TaskId, Vec<NetworkAttachment>, Option<Arc<Endpoint>>),
}

/// Writes a step.
pub(crate) fn write(step: &AllocatorStep, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
    match step {
        AllocatorStep::Network(id, subnets) => {
            let Some(network) = transaction.store().network(*id) else { return Ok(()) };
            transaction
                .update_network(Network { allocated: Some(subnets.clone()), ..Network::clone(network) })
        }
        AllocatorStep::Node(id, attachments) => {
            let Some(node) = transaction.store().node(*id) else { return Ok(()) };
            transaction.update_node(Node { attachments: attachments.clone(), ..Node::clone(node) })
        }
        // Only the endpoint is written, so all other changes made meanwhile are kept.
        AllocatorStep::Service(id, endpoint) => {
            let Some(service) = transaction.store().service(*id) else { return Ok(()) };
            transaction
                .update_service(Service { endpoint: Some(Arc::clone(endpoint)), ..Service::clone(service) })
        }
        AllocatorStep::Task(id, networks, endpoint) => {
            write_task(*id, networks, endpoint.as_ref(), transaction)
        }
    }
}

fn write_task(
    id: TaskId,
    networks: &[NetworkAttachment],
    endpoint: Option<&Arc<Endpoint>>,
    transaction: &mut Transaction<'_>,
) -> Result<(), StoreError> {
    let Some(task) = transaction.store().task(id) else { return Ok(()) };
    let mut task = Task::clone(task);
    task.networks = networks.to_vec();
    task.endpoint = endpoint.cloned();
    if task.status.state < TaskState::Pending {
        task.status = TaskStatus {
            state: TaskState::Pending,
            timestamp: Some(transaction.now()),
            message: ALLOCATED_MESSAGE.into(),
            ..TaskStatus::default()
        };
    }
    transaction.update_task(task)
}

impl From<AllocatorStep> for Step {
    fn from(step: AllocatorStep) -> Self {
        Step::Allocator(step)
    }
}
