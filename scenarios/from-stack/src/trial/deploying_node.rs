//! The one trial in which only the deploying node has the images and paths that are probably local, and then fails.
use std::sync::Arc;

use reports::counted;
use scenarios::Cluster;
use scenarios::cluster::secs;
use scenarios::profile::{Answer, local_image, local_paths};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::command::StackDeploy;
use sim_core::model::{ServiceSpec, Setup, TaskState};
use sim_core::record::Keep;
use trials::{Trial, serving_replicas};

use super::stacks::deploy_all;
use crate::inputs::local::LocalParts;
use crate::words::span;

/// How long tasks may take to find the node. The scheduler only avoids another node after five failures there.
const SEARCH_TIME: SimDuration = secs(600);
/// How long the services are watched after the loss of that node.
const LOSS_TIME: SimDuration = secs(120);

/// What has become of each service with such an image or path, by its full name. Empty if docker refuses the stacks.
#[derive(Clone, Debug, Default)]
pub struct DeployingNodeTrial(SortedMap<String, Fate>);

#[derive(Clone, Copy, Debug)]
struct Fate {
    rejected_tasks: u64,
    has_run: bool,
    survives_loss: bool,
}

impl DeployingNodeTrial {
    /// Deploys stacks to a new cluster.
    pub fn run(setup: &Setup, deploys: &[StackDeploy]) -> Self {
        let specs: Vec<ServiceSpec> =
            deploys.iter().flat_map(|deploy| &deploy.services).map(|create| create.spec.clone()).collect();
        let is_suspect = |spec: &&ServiceSpec| {
            local_image(spec, setup).value.max(local_paths(spec, setup).value) != Answer::No
        };
        let names: Vec<&String> =
            specs.iter().filter(is_suspect).map(|spec| &spec.annotations.name).collect();
        let parts = LocalParts::probable(&specs, setup);
        let mut setup = setup.clone();
        parts.apply(&mut setup);
        setup.without_gossip = setup.needs.is_empty();
        setup.expects_traffic = false;
        let setup = Arc::new(setup);
        let mut cluster = Cluster::new(Arc::clone(&setup), 0, Keep::Nothing);
        let Some(node) = parts.node().filter(|_| deploy_all(&mut cluster, &setup, deploys).is_ok()) else {
            return DeployingNodeTrial::default();
        };
        // A service that has not found the node by then is judged as it is.
        _ = cluster.run_until(
            |cluster: &Cluster| names.iter().all(|name| cluster.service(name).is_complete()),
            SEARCH_TIME,
        );
        let mut trial = Trial::new(cluster.fork());
        trial.crash(vec![node.to_owned()]);
        trial.run_for(LOSS_TIME);
        let survivors = serving_replicas(trial.cluster());
        let mut fates = SortedMap::new();
        for (id, service) in
            cluster.objects().services().filter(|(_, service)| names.contains(&&service.name))
        {
            let states = || {
                cluster
                    .objects()
                    .tasks()
                    .filter(|(_, task)| task.service == Some(id))
                    .map(|(_, task)| task.state)
            };
            let fate = Fate {
                rejected_tasks: states().filter(|state| *state == TaskState::Rejected).count() as u64,
                has_run: states().any(|state| {
                    matches!(state, TaskState::Running | TaskState::Complete | TaskState::Failed)
                }),
                survives_loss: survivors.contains_key(&id) || service.mode.is_job(),
            };
            fates.insert(service.name.clone(), fate);
        }
        DeployingNodeTrial(fates)
    }

    /// The result for a service as a sentence, which calls it `name`. None if the trial shows no effect on it.
    pub fn sentence(&self, service: &str, name: &str) -> Option<String> {
        let fate = self.0.get(service)?;
        let rejected = (fate.rejected_tasks > 0)
            .then(|| format!("other nodes rejected {}", counted(fate.rejected_tasks, "task")));
        let end = match (fate.has_run, fate.survives_loss) {
            (false, _) => Some(format!("{name} did not run within {}", span(SEARCH_TIME))),
            (true, false) => Some(format!("{name} was down once that node failed")),
            (true, true) => None,
        };
        let results: Vec<String> = rejected.into_iter().chain(end).collect();
        (!results.is_empty())
            .then(|| format!("In a trial in which only that node had it, {}.", results.join(", and ")))
    }
}
