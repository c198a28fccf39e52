//! The cluster at the end of its scenario, from which the questions about lost hosts start.
use std::sync::Arc;

use scenarios::Scenario;
use scenarios::cluster::{Cluster, TaskState};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::metrics::TaskEntry;
use sim_core::model::setup::{Stimulus, Ties};
use sim_core::model::{ServiceId, Setup};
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
    cluster.omit_routing();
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
    let mut services = cluster.objects().services();
    let id = services.find(|(_, entry)| !entry.removed && entry.name == service).map(|(id, _)| id);
    running_tasks(cluster, |task| task.service == id).map(|(_, host)| host.to_owned()).collect()
}

/// Like [`hosts_of_tasks`], for all services.
pub(crate) fn hosts_by_service(cluster: &Cluster) -> SortedMap<ServiceId, Vec<&str>> {
    let mut hosts: SortedMap<ServiceId, Vec<&str>> = SortedMap::new();
    for (task, host) in running_tasks(cluster, |_| true) {
        task.service.into_iter().for_each(|service| hosts.entry(service).or_default().push(host));
    }
    hosts
}

/// The chosen tasks that run, each with its host.
fn running_tasks(
    cluster: &Cluster,
    is_chosen: impl Fn(&TaskEntry) -> bool,
) -> impl Iterator<Item = (&TaskEntry, &str)> {
    let (objects, view) = (cluster.objects(), cluster.simulation().view());
    objects.tasks().filter_map(move |(id, task)| {
        let is_running = !task.removed && [task.state, task.desired] == [TaskState::Running; 2];
        let host = objects.node(task.node.filter(|_| is_running && is_chosen(task))?)?.host;
        view.runs_task(host, id).then(|| (task, view.host_name(host)))
    })
}
