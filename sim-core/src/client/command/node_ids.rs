//! Puts the ID of a node where a command has `w1#1` in its place: in `node.id` constraints and in filters.
//!
//! The author of a scenario cannot copy an ID, because it depends on the seed. A reference to a node that does not
//! exist yet stays as it is written.
use std::sync::Arc;

use crate::client::plan::OwnHost;
use crate::model::NodeId;
use crate::model::command::{
    DockerCommand, Listing, NodeCommand, NodeReference, ServiceCommand, ServiceCreate, SpecChange,
    StackCommand,
};

/// Turns references to nodes into IDs.
pub(crate) struct NodeIds<'a> {
    pub(crate) seed: u64,
    /// The node object of a host with this number, counted from 1.
    pub(crate) nth_node: &'a dyn Fn(&str, u32) -> Option<NodeId>,
}

impl NodeIds<'_> {
    /// Fills in the constraints of a service.
    pub(crate) fn fill_service(&self, create: &mut ServiceCreate) {
        if has_reference(create)
            && let Some(placement) = &mut Arc::make_mut(&mut create.spec.task).placement
        {
            placement.constraints.iter_mut().for_each(|constraint| self.fill_constraint(constraint));
        }
    }

    fn id(&self, text: &str) -> Option<String> {
        let NodeReference::Nth { hostname, number } = NodeReference::parse_nth(text)? else { return None };
        Some((self.nth_node)(&hostname, number)?.text(self.seed))
    }

    /// Keeps the spaces, since `--constraint-rm` compares whole texts.
    fn fill_constraint(&self, constraint: &mut String) {
        if let Some((key, value)) = constraint.split_once("==").or_else(|| constraint.split_once("!="))
            && key.trim().eq_ignore_ascii_case("node.id")
            && let Some(id) = self.id(value.trim())
        {
            *constraint = constraint.replace(value.trim(), &id);
        }
    }

    fn fill_filter(&self, listing: &mut Listing, filter: &str) {
        for (_, value) in listing.filters.iter_mut().filter(|(key, _)| key == filter) {
            if let Some(id) = self.id(value) {
                *value = id;
            }
        }
    }
}

fn has_reference(create: &ServiceCreate) -> bool {
    let mut constraints = create.spec.task.placement.iter().flat_map(|placement| &placement.constraints);
    constraints.any(|constraint| constraint.contains('#'))
}

/// Fills in the IDs of the nodes that exist now.
#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "the other commands have neither constraints nor such filters"
)]
pub(super) fn fill_in(command: &mut Arc<DockerCommand>, seed: u64, host: &dyn OwnHost) {
    let ids = NodeIds { seed, nth_node: &|hostname, number| host.nth_node(hostname, number) };
    // Only a command that may change is copied, since a stack can be large.
    let may_change = match &**command {
        DockerCommand::Stack(StackCommand::Deploy(deploy)) => deploy.services.iter().any(has_reference),
        DockerCommand::Service(ServiceCommand::Create(create)) => has_reference(create),
        DockerCommand::Service(_) | DockerCommand::Node(_) | DockerCommand::Stack(_) => true,
        _ => false,
    };
    if !may_change {
        return;
    }
    match Arc::make_mut(command) {
        DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) => {
            ids.fill_service(create);
        }
        DockerCommand::Stack(StackCommand::Deploy(deploy)) => {
            deploy.services.iter_mut().for_each(|create| ids.fill_service(create));
        }
        DockerCommand::Service(ServiceCommand::Update { changes, .. }) => {
            for change in changes {
                if let SpecChange::Constraints { add, remove } = change {
                    add.iter_mut().chain(remove).for_each(|constraint| ids.fill_constraint(constraint));
                }
            }
        }
        DockerCommand::Service(ServiceCommand::Tasks { listing, .. })
        | DockerCommand::Stack(StackCommand::Tasks { listing, .. })
        | DockerCommand::Node(NodeCommand::Tasks { listing, .. }) => ids.fill_filter(listing, "node"),
        DockerCommand::Node(NodeCommand::List(listing)) => ids.fill_filter(listing, "id"),
        _ => {}
    }
}
