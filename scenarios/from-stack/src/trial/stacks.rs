//! Deploys several stacks to a new cluster.
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::model::Setup;
use sim_core::model::command::StackDeploy;
use trials::bring_up;

use super::refusal::{Refusal, deploy_stack};
use crate::inputs::assumed::is_same;

/// Lets the scheduler place the tasks of all stacks. An error has the index of its stack.
pub fn deploy_all(
    cluster: &mut Cluster,
    setup: &Setup,
    deploys: &[StackDeploy],
) -> Result<(), (usize, Refusal)> {
    let existing = &setup.initial.existing;
    for (index, deploy) in deploys.iter().enumerate() {
        let mut deploy = deploy.clone();
        let exists = |name: &str| cluster.store().is_some_and(|store| store.network_by_name(name).is_some());
        let is_provided = |name: &str| existing.networks.iter().any(|known| known.annotations.name == name);
        deploy
            .networks
            .retain(|network| !exists(&network.annotations.name) && !is_provided(&network.annotations.name));
        deploy.files.retain(|file| !existing.files.iter().any(|known| is_same(file, known)));
        deploy_stack(cluster, deploy).map_err(|refusal| (index, refusal))?;
        cluster.run_for(secs(1));
    }
    bring_up(cluster);
    Ok(())
}
