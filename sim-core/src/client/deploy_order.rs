//! The order in which `docker stack deploy` creates and updates services.
//!
//! The real client iterates over a Go map, so the order is random. It decides which service gets scarce resources.
use std::sync::Arc;

use crate::kernel::SortIndirect;
use crate::model::Setup;
use crate::model::command::{DockerCommand, StackCommand};
use crate::model::setup::Ties;

/// The command, with the services of a deployment shuffled if ties are seeded. All deployments of a run use one order.
pub(crate) fn in_deploy_order(command: &Arc<DockerCommand>, setup: &Setup, seed: u64) -> Arc<DockerCommand> {
    let mut command = Arc::clone(command);
    if setup.settings.ties == Ties::Seeded
        && matches!(*command, DockerCommand::Stack(StackCommand::Deploy(_)))
        && let DockerCommand::Stack(StackCommand::Deploy(deploy)) = Arc::make_mut(&mut command)
    {
        // An odd factor keeps the draws of one seed apart from the neighbouring seeds.
        let seed = seed ^ setup.tie_seed.wrapping_mul(0xbf58_476d_1ce4_e5b9);
        deploy.services.sort_indirect_by_key(|create| shuffle_key(seed, &create.spec.annotations.name));
    }
    command
}

/// A sort key that orders names differently for each seed, and equally on all machines: FNV-1a with a seeded offset.
fn shuffle_key(seed: u64, name: &str) -> u64 {
    let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
    let hash = name.bytes().fold(0xcbf2_9ce4_8422_2325 ^ seed.wrapping_mul(0x9e37_79b9_7f4a_7c15), step);
    hash ^ (hash >> 29)
}
