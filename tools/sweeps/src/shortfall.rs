//! Services that do not get all their tasks, and why.
use std::fmt;

use scenarios::Scenario;
use scenarios::cluster::{Cluster, TaskState};
use scenarios::profile::Role;

use crate::end_state::run_to_end;
use crate::format::printable;

/// A service that runs fewer tasks than it should. Prints as `db runs 0 of 1 task: no suitable node (...)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shortfall {
    /// The name of the service.
    pub service: String,
    /// The number of its tasks that run.
    pub running: u64,
    /// The number that should.
    pub desired: u64,
    /// The error that `docker service ps` shows for a task that does not run, if there is one.
    pub error: Option<String>,
}

/// The services that lack tasks at the end of a scenario, in the order of their creation.
#[must_use]
pub fn shortfalls(scenario: &Scenario) -> Vec<Shortfall> {
    Shortfall::all(&run_to_end(scenario, scenario.seed)).collect()
}

impl Shortfall {
    /// The shortfall as a JSON object.
    #[must_use]
    pub fn to_json(&self) -> serde_json::Value {
        let Shortfall { service, running, desired, error } = self;
        serde_json::json!({ "service": service, "running": running, "desired": desired, "error": error })
    }

    pub(crate) fn all(cluster: &Cluster) -> impl Iterator<Item = Shortfall> {
        cluster.services().filter_map(|name| {
            let status = cluster.service(name);
            // Between its runs, a service that does not serve lacks nothing.
            if status.is_complete() || !serves(cluster, name) && !waits_for_node(cluster, name) {
                return None;
            }
            // A task that waits says more about the present than one that has ended.
            let failed = cluster.tasks(name).into_iter().filter(|task| !task.error.is_empty());
            let error = failed.max_by_key(|task| task.state == TaskState::Pending).map(|task| task.error);
            Some(Shortfall {
                service: name.to_owned(),
                running: status.running(),
                desired: status.wanted(),
                error,
            })
        })
    }
}

/// False for a service that runs once or periodically, unless it is a job, whose status says whether it is complete.
pub(crate) fn serves(cluster: &Cluster, service: &str) -> bool {
    let view = cluster.simulation().view();
    let Some(stored) = view.store().and_then(|store| store.service_by_name(service)) else { return true };
    let gets_requests = view.setup().traffic.iter().any(|source| source.service == service);
    stored.spec.mode.is_job()
        || reports::analysis::roles::role_of(&[&stored.spec], gets_requests, view.setup()).value
            == Role::Serves
}

fn waits_for_node(cluster: &Cluster, service: &str) -> bool {
    cluster.tasks(service).iter().any(|task| task.state == TaskState::Pending && !task.error.is_empty())
}

impl fmt::Display for Shortfall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Shortfall { service, running, desired, error } = self;
        write!(f, "{service} runs {running} of {}", reports::counted(*desired, "task"))?;
        error.as_ref().map_or(Ok(()), |error| write!(f, ": {}", printable(error)))
    }
}
