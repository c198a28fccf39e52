//! The simulated copy of a dumped cluster.
use std::sync::Arc;

use dumps::Dump;
use dumps::objects::node_names;
use from_stack::specs::{existing, existing_and_older};
use scenarios::profile::Profiles;
use scenarios::{Cluster, Scenario, ScenarioOptions, known_images};
use sim_core::Keep;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::setup::Ties;
use sim_core::model::{HostId, Service, Setup, constraint};
use trials::{Base, start_cluster};

pub(super) struct ClusterCopy {
    pub(super) setup: Setup,
    /// The set-up without its services and tasks, which is cheap to copy for each rule of advice.
    pub(super) bare_setup: Setup,
    /// The started cluster that trials fork. Its managers have looked at all tasks.
    pub(super) base: Base,
    pub(super) profiles: Profiles,
    /// The ID of the node of each host.
    pub(super) nodes: SortedMap<HostId, String>,
}

impl ClusterCopy {
    /// Imports a dump and starts its cluster. None if its scenario is refused, for example because it is beyond a limit.
    pub(super) fn of(dump: &Dump) -> Option<Self> {
        let mut setup = parse(&dump.to_bare_scenario())?;
        known_images::remove(&mut setup);
        let specs: Vec<_> = existing_and_older(&setup).map(|create| create.spec.clone()).collect();
        // Programs run or fail as the dump shows. Of known images, only their data and their proxies count.
        let images = setup.images.clone();
        known_images::describe(&mut setup, &specs, &|_| false);
        setup.images = images;
        setup.memory.clear();
        setup.needs.clear();
        let nodes = node_names(&dump.nodes)
            .into_iter()
            .filter_map(|(id, name)| Some((setup.host(&name)?, id.to_owned())))
            .collect();
        let mut bare_setup = setup.clone();
        bare_setup.initial.existing = Default::default();
        bare_setup.initial_state = Default::default();
        let profiles = Profiles::of(&Vec::from_iter(existing(&setup)), &setup);
        Some(ClusterCopy { profiles, base: Base::new(start(setup.clone())), setup, bare_setup, nodes })
    }

    /// The simulated host of the node with this ID.
    pub(super) fn host(&self, node: &str) -> Option<HostId> {
        self.nodes.iter().find(|(_, id)| *id == node).map(|(host, _)| *host)
    }
}

/// The set-up of a scenario, without an end and without gossip. None if the scenario is invalid.
pub(super) fn parse(text: &str) -> Option<Setup> {
    let setup = Scenario::parse(text, "the cluster", &ScenarioOptions::default()).ok()?.setup;
    Some(Setup { until: SimTime::FAR_FUTURE, without_gossip: true, ..setup })
}

pub(super) fn start(setup: Setup) -> Cluster {
    start_with_seed(setup, 0)
}

/// Starts a cluster. Seed 0 breaks the scheduler's ties by ID, and any other seed at random.
pub(super) fn start_with_seed(mut setup: Setup, seed: u64) -> Cluster {
    setup.settings.ties = if seed == 0 { Ties::ById } else { Ties::Seeded };
    if setup.without_gossip {
        setup.proxies.clear();
    }
    start_cluster(Arc::new(setup), seed, Keep::Nothing)
}

pub(super) fn service<'a>(cluster: &'a Cluster, name: &str) -> Option<&'a Arc<Service>> {
    cluster.store()?.services().find(|service| service.name() == name)
}

/// The hosts that meet the constraints of a service, available or not.
pub(super) fn allowed_hosts(cluster: &Cluster, name: &str) -> SortedSet<HostId> {
    let constraints =
        service(cluster, name).map(|service| service.spec.task.constraints()).unwrap_or_default();
    let nodes = cluster.store().into_iter().flat_map(|store| store.nodes());
    nodes.filter(|node| constraint::node_matches(&constraints, node, 0)).map(|node| node.host).collect()
}
