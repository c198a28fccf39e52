//! Whether a cluster has the room for an update of each service.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Scenario;
use scenarios::cluster::{Cluster, SimDuration, TaskState};
use scenarios::shell::quote;
use sim_core::model::UpdateState;

use crate::end_state::run_to_end;
use crate::format::printable;

/// The time between two looks at an update.
const STEP: SimDuration = SimDuration::from_secs(180);
/// An update that is still making progress after so many steps counts as one that finishes.
const STEPS_MAX: u64 = 480;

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

/// The docker command for such an update.
pub(super) fn command(service: &str) -> String {
    format!("service update --detach --force {}", quote(service))
}

fn update(mut cluster: Cluster, service: &str) -> UpdateEnd {
    if cluster.docker(&command(service)).is_err() {
        return UpdateEnd::Fails;
    }
    let mut seen = Vec::new();
    for steps in 1..STEPS_MAX {
        cluster.run_for(STEP);
        let status = cluster.service(service);
        let tasks = cluster.tasks(service);
        if !matches!(status.update(), None | Some(UpdateState::Updating | UpdateState::Completed)) {
            return UpdateEnd::Fails;
        }
        // An old task that is slow to stop will free its room.
        let rests = tasks == seen && status.alive() <= status.running();
        match tasks.iter().find(|task| task.state == TaskState::Pending && !task.error.is_empty()) {
            Some(task) if rests => return UpdateEnd::Waits(printable(&task.error)),
            None if status.update() != Some(UpdateState::Updating) => {
                return UpdateEnd::Finishes(STEP.times(steps + 1));
            }
            Some(_) | None => seen = tasks,
        }
    }
    UpdateEnd::Finishes(STEP.times(STEPS_MAX))
}
