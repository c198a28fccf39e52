//! `docker swarm join-token`.
use super::DisplayContext;
use super::node::manager_address;
use crate::model::NodeRole;
use crate::protocol::SwarmDetails;

/// Prints only the token, or the full join command.
pub(super) fn join_token(swarm: &SwarmDetails, role: NodeRole, quiet: bool, view: DisplayContext) -> String {
    let token = swarm.cluster.join_token(role, view.seed);
    if quiet {
        return format!("{token}\n");
    }
    join_command(swarm, role, None, view)
}

/// The command that a new node has to run. Empty on a worker, which has no manager address to offer. `address` replaces
/// the one by which the leader knows the manager.
pub(super) fn join_command(
    swarm: &SwarmDetails,
    role: NodeRole,
    address: Option<String>,
    view: DisplayContext,
) -> String {
    let token = swarm.cluster.join_token(role, view.seed);
    let Some(manager) = swarm.own.as_ref().filter(|listing| listing.manager.is_some()) else {
        return String::new();
    };
    let role = role.name().to_lowercase();
    let address = address.unwrap_or_else(|| manager_address(&manager.node));
    format!(
        "To add a {role} to this swarm, run the following command:\n\n    docker swarm join --token {token} {address}\n\n"
    )
}
