//! The cluster at the end of its scenario, from which the questions about lost hosts start.
use std::sync::Arc;

use scenarios::Scenario;
use scenarios::cluster::{Cluster, TaskState};
use sim_core::kernel::SortedSet;
use sim_core::metrics::TaskEntry;
use sim_core::model::Setup;
use sim_core::model::setup::{Stimulus, Ties};
use sim_core::record::Keep;

/// The cluster at the end of its scenario. Nobody sends requests, which would take most of the time.
pub(crate) fn run_to_end(scenario: &Scenario, seed: u64) -> Cluster {
    let mut setup = Setup { without_gossip: true, ..scenario.setup.clone() };
    // Other entries refer to faults by their index, so that nothing may be removed.
    for entry in &mut setup.timeline {
        if matches!(entry.stimulus, Stimulus::Traffic(_)) {
            entry.stimulus = Stimulus::Note("requests are left out".into());
        }
    }
    let mut cluster = Cluster::new(Arc::new(setup), seed, Keep::default());
    cluster.allow_fast_forward();
    cluster.run_for(scenario.setup.until.since(cluster.now()));
    cluster
}

/// The scenario with another seed, which also chooses among equal nodes.
pub(crate) fn with_random_ties(scenario: &Scenario, seed: u64) -> Scenario {
    let mut scenario = Scenario { seed, ..scenario.clone() };
    scenario.setup.settings.ties = Ties::Seeded;
    scenario
}

/// The hosts on which a service has running tasks, whether a manager knows it or not.
pub(crate) fn running_on(cluster: &Cluster, service: &str) -> SortedSet<String> {
    hosts_of_tasks(cluster, service).into_iter().collect()
}

/// The host of each running task of a service. A host with several tasks is repeated.
pub(crate) fn hosts_of_tasks(cluster: &Cluster, service: &str) -> Vec<String> {
    let objects = cluster.objects();
    let view = cluster.simulation().view();
    let mut services = objects.services();
    let service = services.find(|(_, entry)| !entry.removed && entry.name == service).map(|(id, _)| id);
    let is_running = |task: &TaskEntry| {
        task.service == service && task.state == TaskState::Running && task.desired == TaskState::Running
    };
    let tasks = objects.tasks().filter(|(_, task)| !task.removed && is_running(task));
    let hosts = tasks.filter_map(|(id, task)| Some((id, objects.node(task.node?)?.host)));
    hosts
        .filter(|(id, host)| view.runs_task(*host, *id))
        .map(|(_, host)| view.host_name(host).to_owned())
        .collect()
}
