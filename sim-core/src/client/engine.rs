//! Commands that the engine handles itself: `docker swarm init`, `join` and `leave`.
use std::net::IpAddr;

use super::DisplayContext;
use super::swarm::join_command;
use crate::kernel::SimDuration;
use crate::model::command::{DockerCommand, JoinToken, SwarmCommand, UnlockKey};
use crate::model::token::{join_token, unlock_key};
use crate::model::{Cluster, ClusterId, NodeId, NodeRole};
use crate::protocol::{NodeListing, SwarmDetails};

/// How long an engine waits for the list of managers before it prints its warning without it.
pub(crate) const MANAGERS_LIMIT: SimDuration = SimDuration::from_secs(5);
/// A swarm that does not exist in any run.
const FOREIGN_SWARM: ClusterId = ClusterId(u32::MAX);

/// The text of a join token from the scenario. Before there is a swarm, it is the first token of the first swarm.
pub(super) fn token_text(token: &JoinToken, swarm: Option<&Cluster>, seed: u64) -> String {
    let id = swarm.map_or(ClusterId(0), |swarm| swarm.id);
    let generation = |role| swarm.map_or(0, |swarm| swarm.token_generation(role));
    match token {
        JoinToken::Current(role) => join_token(id, *role, generation(*role), seed),
        // Before the first rotation, this is a token that was never valid.
        JoinToken::Previous(role) => join_token(id, *role, generation(*role).wrapping_sub(1), seed),
        JoinToken::Foreign(role) => join_token(FOREIGN_SWARM, *role, 0, seed),
        JoinToken::Text(text) => text.clone(),
    }
}

/// The text of an unlock key from the scenario.
pub(super) fn unlock_key_text(key: &UnlockKey, swarm: Option<&Cluster>, seed: u64) -> String {
    let (id, number) = swarm.map_or((ClusterId(0), 0), |swarm| (swarm.id, swarm.unlock_keys));
    match key {
        UnlockKey::Current => unlock_key(id, number, seed),
        UnlockKey::Previous => unlock_key(id, number.wrapping_sub(1), seed),
        UnlockKey::Text(text) => text.clone(),
    }
}

/// The output of `swarm init` as soon as the engine leads a swarm.
pub(super) fn initialized(node: NodeId, seed: u64) -> String {
    format!("Swarm initialized: current node ({}) is now a manager.\n\n", node.text(seed))
}

/// The instructions for other nodes to join the new swarm. They have the advertised address, whether a host has it or
/// not.
pub(super) fn how_to_join(swarm: &SwarmDetails, command: &DockerCommand, view: DisplayContext) -> String {
    let hint =
        "To add a manager to this swarm, run 'docker swarm join-token manager' and follow the instructions.";
    format!("{}{hint}\n", join_command(swarm, NodeRole::Worker, advertised_address(command), view))
}

/// The address and port of `swarm init --advertise-addr`. A host name stands for the host's own address.
fn advertised_address(command: &DockerCommand) -> Option<String> {
    let DockerCommand::Swarm(SwarmCommand::Init { advertise: Some(advertised), force_new_cluster, .. }) =
        command
    else {
        return None;
    };
    // A forced new cluster keeps its manager's address as it is.
    if *force_new_cluster {
        return None;
    }
    let (address, port) = advertised.text.split_once(':').unwrap_or((&advertised.text, "2377"));
    address.parse::<IpAddr>().ok().map(|address| format!("{address}:{port}"))
}

/// The output of a successful `swarm join`.
pub(super) fn joined(role: NodeRole) -> String {
    format!("This node joined a swarm as a {}.\n", role.name().to_lowercase())
}

/// The error when a manager is told to leave without `--force` (spec control-plane 8.5). `nodes` is the leader's
/// list, or empty if it did not arrive in time. A manager that is still starting does not ask for the list. The
/// quorum is only mentioned if the leader can reach the manager that is about to leave.
pub(super) fn leave_warning(serves: bool, own_node: Option<NodeId>, nodes: &[NodeListing]) -> String {
    let mut text =
        "You are attempting to leave the swarm on a node that is participating as a manager. ".to_owned();
    let is_reached = |node: &NodeListing| node.manager.is_some_and(|manager| manager.reachable);
    let reachable = nodes.iter().filter(|node| is_reached(node)).count();
    let unreachable = nodes.iter().filter(|node| node.manager.is_some()).count() - reachable;
    let is_own_reached = nodes.iter().any(|node| Some(node.node.id) == own_node && is_reached(node));
    if !serves {
        text.push_str("Doing so may lose the consensus of your cluster. ");
    } else if is_own_reached && loses_quorum(reachable, unreachable) {
        if (reachable, unreachable) == (1, 0) {
            text.push_str(
                "Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message. ",
            );
            return text;
        }
        let left = format!(
            "Removing this node leaves {} managers out of {}. Without a Raft quorum your swarm will be inaccessible. ",
            reachable - 1,
            reachable + unreachable
        );
        text.push_str(&left);
    }
    text.push_str("The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.");
    text
}

/// True if docker considers the quorum lost after the node has left.
fn loses_quorum(reachable: usize, unreachable: usize) -> bool {
    reachable <= unreachable + 2
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn leaving_loses_the_quorum_by_dockers_count() {
        // NODE-012
        let losing = [(1, 0), (2, 0), (2, 1), (3, 1), (3, 2)];
        let harmless = [(3, 0), (4, 0), (5, 0), (4, 1)];
        assert!(losing.iter().all(|(reachable, unreachable)| loses_quorum(*reachable, *unreachable)));
        assert!(harmless.iter().all(|(reachable, unreachable)| !loses_quorum(*reachable, *unreachable)));
    }
}
