//! Whether a cluster has the room for an update of each service.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Scenario;
use scenarios::cluster::{Cluster, SimDuration, TaskState};
use sim_core::model::UpdateState;
use trials::{Action, Goal, Trial, Unsettled};

use crate::end_state::run_to_end;
use crate::format::printable;

/// An update that is still making progress after this time counts as one that finishes.
const UPDATE_TIME_MAX: SimDuration = SimDuration::from_secs(86_400);

/// What becomes of an update that replaces all tasks of a service, with its own `update_config`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UpdateEnd {
    /// The update is complete within this time.
    Finishes(SimDuration),
    /// A new task waits for ever, with this error of the scheduler.
    Waits(String),
    /// A new task fails, so it is paused or rolled back.
    Fails,
}

/// Updates each service that has tasks, one in each copy of the cluster. Jobs are left out.
#[must_use]
pub fn updates(scenario: &Scenario) -> Vec<(String, UpdateEnd)> {
    let cluster = run_to_end(scenario, scenario.seed);
    let services =
        cluster.objects().services().filter(|(_, service)| !service.removed && !service.mode.is_job());
    let names =
        services.map(|(_, service)| service.name.clone()).filter(|name| cluster.service(name).running() > 0);
    let copies: Vec<(String, Cluster)> = names.map(|name| (name, cluster.fork())).collect();
    copies.into_par_iter().map(|(name, cluster)| (name.clone(), update(cluster, &name))).collect()
}

fn update(cluster: Cluster, service: &str) -> UpdateEnd {
    let id = cluster.store().and_then(|store| store.service_by_name(service)).map(|service| service.id);
    let mut trial = Trial::new(cluster).watching(id);
    if trial.apply(Action::ForceUpdate(service.to_owned())).is_err() {
        return UpdateEnd::Fails;
    }
    let ending = trial.wait_for(Goal::CONVERGED.with_deadline(UPDATE_TIME_MAX));
    let cluster = trial.cluster();
    let tasks = cluster.tasks(service);
    let pending = tasks.iter().find(|task| task.state == TaskState::Pending && !task.error.is_empty());
    match (cluster.service(service).update(), pending) {
        (None | Some(UpdateState::Updating | UpdateState::Completed), Some(task)) => {
            UpdateEnd::Waits(printable(&task.error))
        }
        (Some(UpdateState::Updating), None) if ending == Err(Unsettled::Stalled) => UpdateEnd::Fails,
        (None | Some(UpdateState::Updating | UpdateState::Completed), None) => {
            UpdateEnd::Finishes(cluster.now().since(trial.start()))
        }
        (Some(_), _) => UpdateEnd::Fails,
    }
}
