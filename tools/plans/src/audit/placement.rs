//! Where the tasks of an assumed cluster run.
//!
//! Which service the scheduler puts on the leader only depends on their names, and the loss of the leader costs most. So an audit
//! keeps single tasks off the leader, and then [tries each service there](super::leader).
//!
//! Every placement is the result of a simulated deployment. The audit only chooses among the nodes that SwarmKit would tell apart by
//! their number of other tasks. So all filters apply, and no task counts on a node that cannot start it.
use std::sync::Arc;

use docker_api::Task;
use from_stack::inputs::assumed::dump::running_task;
use from_stack::specs::check_never_passes;
use from_stack::trial::{DeployingNodeTrial, Refusal, deploy_all};
use scenarios::Cluster;
use scenarios::cluster::Harness;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::{HostId, Service, ServiceMode, Setup, TaskState};
use sim_core::policy::{NodeView, PlacementPolicy, Rank, TaskView};
use sim_core::record::Keep;

/// Deploys the stacks of an audit again and again, with different services on the leader.
#[derive(Clone)]
pub(super) struct Placer {
    setup: Arc<Setup>,
    deploys: Vec<StackDeploy>,
    leader: String,
    /// What SwarmKit's own ranking has chosen.
    usual: Placement,
}

/// The host of each task, by the name of its service.
#[derive(Clone, Default)]
pub(super) struct Placement(SortedMap<String, Vec<String>>);

/// Whether the tasks of a service should be on the leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Preference {
    OnLeader,
    OffLeader,
}

impl Placer {
    /// Deploys stacks in their order. An error has the index of the stack that docker refuses.
    pub(super) fn deploy(setup: Arc<Setup>, deploys: Vec<StackDeploy>) -> Result<Self, (usize, Refusal)> {
        let mut cluster = Cluster::new(Arc::clone(&setup), 0, Keep::Nothing);
        deploy_all(&mut cluster, &setup, &deploys)?;
        let leader = cluster.leader().unwrap_or_default().to_owned();
        Ok(Placer { setup, deploys, leader, usual: Placement::of(&cluster) })
    }

    /// The result of the trial in which only the deploying node has what is probably local.
    pub(super) fn try_on_deploying_node(&self) -> DeployingNodeTrial {
        DeployingNodeTrial::run(&self.setup, &self.deploys)
    }

    /// A placement in which a service has its only task on the leader only if no other node runs it.
    pub(super) fn off_leader(&self) -> Placement {
        let mut preferences = SortedMap::new();
        for name in self.replicated().filter(|name| self.usual.hosts(name) == [self.leader.as_str()]) {
            preferences.insert(name.clone(), Preference::OffLeader);
        }
        self.place(preferences).unwrap_or_else(|| self.usual.clone())
    }

    /// A placement in which the leader runs as many of `services` as it can, and others make room for them. None if that leaves
    /// some service with fewer tasks.
    pub(super) fn on_leader(&self, services: &SortedSet<String>) -> Option<Placement> {
        let mut preferences = SortedMap::new();
        for name in self.replicated() {
            let preference =
                if services.contains(name) { Preference::OnLeader } else { Preference::OffLeader };
            preferences.insert(name.clone(), preference);
        }
        self.place(preferences)
    }

    /// The names of the services for whose tasks the scheduler chooses nodes.
    fn replicated(&self) -> impl Iterator<Item = &String> {
        let specs = self.deploys.iter().flat_map(|deploy| &deploy.services).map(|create| &create.spec);
        specs
            .filter(|spec| matches!(spec.mode, ServiceMode::Replicated { .. }))
            .map(|spec| &spec.annotations.name)
    }

    /// Deploys with preferences, and again without those of the services that then lack tasks. None if other services do.
    fn place(&self, mut preferences: SortedMap<String, Preference>) -> Option<Placement> {
        while !preferences.is_empty() {
            let harness = Harness::new().policy(Steering::new(self, preferences.clone()));
            let mut cluster = harness.start_setup(Arc::clone(&self.setup), 0, Keep::Nothing);
            deploy_all(&mut cluster, &self.setup, &self.deploys).ok()?;
            let placement = Placement::of(&cluster);
            let is_complete = |name: &String| placement.hosts(name).len() >= self.usual.hosts(name).len();
            if self.usual.0.keys().all(is_complete) {
                return Some(placement);
            }
            if preferences.keys().all(is_complete) {
                return None;
            }
            preferences.retain(|name, _| is_complete(name));
        }
        Some(self.usual.clone())
    }
}

impl Placement {
    fn of(cluster: &Cluster) -> Self {
        let mut placement = Placement::default();
        for service in cluster.store().into_iter().flat_map(|store| store.services()) {
            if !service.spec.mode.is_job() {
                placement.0.insert(service.name().to_owned(), hosts_of_tasks(cluster, service));
            }
        }
        placement
    }

    pub(super) fn hosts(&self, service: &str) -> &[String] {
        self.0.get(service).map_or(&[], Vec::as_slice)
    }

    /// The tasks of these services as a dump lists them.
    pub(super) fn tasks(&self, services: &[docker_api::Service]) -> Vec<Task> {
        let mut tasks = Vec::new();
        for docker_api::Service { spec, .. } in services {
            for (host, slot) in self.hosts(&spec.name).iter().zip(1..) {
                tasks.push(running_task(spec, host.clone(), slot));
            }
        }
        tasks
    }
}

/// SwarmKit's ranking, with preferences in place of its last criterion. Other tasks stay where they usually are.
struct Steering {
    leader: Option<HostId>,
    preferences: SortedMap<String, Preference>,
    /// The service of each task that a host usually has.
    usual_tasks: SortedMap<HostId, Vec<String>>,
}

impl Steering {
    fn new(placer: &Placer, preferences: SortedMap<String, Preference>) -> Self {
        let mut usual_tasks: SortedMap<HostId, Vec<String>> = SortedMap::new();
        for (service, hosts) in &placer.usual.0 {
            for host in hosts.iter().filter_map(|name| placer.setup.host(name)) {
                usual_tasks.entry(host).or_default().push(service.clone());
            }
        }
        Steering { leader: placer.setup.host(&placer.leader), preferences, usual_tasks }
    }
}

impl PlacementPolicy for Steering {
    fn rank(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        let swarmkit_rank = node.swarmkit_rank();
        let keys = swarmkit_rank.keys();
        let mut rank = Rank::new();
        for key in &keys[..keys.len() - 1] {
            rank = rank.lowest(key.name, key.value);
        }
        let host = node.node().host;
        let offered = if Some(host) == self.leader { Preference::OnLeader } else { Preference::OffLeader };
        let usual_tasks = self.usual_tasks.get(&host).map_or(&[][..], Vec::as_slice);
        rank.highest("preferred", self.preferences.get(task.service()) == Some(&offered))
            .highest("usual node", usual_tasks.iter().any(|service| service == task.service()))
            .lowest("usual tasks", usual_tasks.len())
            .lowest("all tasks", node.tasks())
    }
}

/// The hosts of the tasks of a service that have not been rejected or ended. Tasks that are still starting are left out if they may
/// never run: an earlier one has ended, or their health check cannot pass.
fn hosts_of_tasks(cluster: &Cluster, service: &Service) -> Vec<String> {
    let all = cluster.tasks(service.name());
    let setup = cluster.simulation().view().setup();
    let will_run =
        !all.iter().any(|task| task.state.is_terminal()) && !check_never_passes(setup, &service.spec);
    let runs = |state| state == TaskState::Running || will_run && state < TaskState::Running;
    let placed = all.into_iter().filter(|task| task.desired == TaskState::Running && runs(task.state));
    placed.filter_map(|task| task.host).collect()
}
