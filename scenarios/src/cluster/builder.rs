//! Describes a cluster before it starts.
use std::fmt;
use std::net::Ipv4Addr;
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{DockerCommand, StackCommand};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::{
    HostSetup, ImageProfile, ImageSetup, MemoryUse, Needs, ServerBehaviour, Settings, Setup, Start, SwarmPart,
};
use sim_core::model::{HostId, IdMap, ObjectId, ServiceSpec, ZoneId};
use sim_core::policy::SharedPolicy;
use sim_core::record::Keep;

use super::command::local_client;
use super::{Cluster, CommandFailure, Harness};
use crate::known_images::Fitting;

/// The zone of machines that name none.
const ZONE: &str = "default";

/// The machines, images and settings of a new cluster.
#[derive(Clone, Debug, Default)]
pub struct ClusterBuilder {
    seed: u64,
    managers: Vec<Machine>,
    workers: Vec<Machine>,
    setup: Setup,
    drops_facts: bool,
    /// The services whose known images the cluster gets.
    known: Vec<ServiceSpec>,
    harness: Harness,
}

/// A machine. Its defaults are those of scenario files.
#[derive(Clone, Debug)]
pub struct Machine {
    zone: String,
    host: HostSetup,
    is_outside_swarm: bool,
}

impl Machine {
    /// A machine with 4 CPUs and 8 GiB.
    #[must_use]
    pub fn new(name: &str) -> Self {
        let host = HostSetup::new(name, ZoneId::from_index(0), Ipv4Addr::UNSPECIFIED);
        Machine { zone: ZONE.to_owned(), host, is_outside_swarm: false }
    }

    /// Puts it into a zone.
    #[must_use]
    pub fn zone(mut self, zone: &str) -> Self {
        zone.clone_into(&mut self.zone);
        self
    }

    /// Adds a label to its node.
    #[must_use]
    pub fn label(mut self, name: &str, value: &str) -> Self {
        self.host.labels.insert(name.to_owned(), value.to_owned());
        self
    }

    /// Leaves its engine outside the swarm, for `docker swarm join`.
    #[must_use]
    pub fn without_swarm(mut self) -> Self {
        self.is_outside_swarm = true;
        self
    }

    /// Changes anything else, such as its resources or platform.
    #[must_use]
    pub fn with(mut self, change: impl FnOnce(&mut HostSetup)) -> Self {
        change(&mut self.host);
        self
    }
}

impl ClusterBuilder {
    /// Adds managers called `manager-1` and so on.
    #[must_use]
    pub fn managers(mut self, count: u32) -> Self {
        let first = self.managers.len() + 1;
        self.managers
            .extend((first..).take(count as usize).map(|number| Machine::new(&format!("manager-{number}"))));
        self
    }

    /// Adds workers called `worker-1` and so on.
    #[must_use]
    pub fn workers(mut self, count: u32) -> Self {
        let first = self.workers.len() + 1;
        self.workers
            .extend((first..).take(count as usize).map(|number| Machine::new(&format!("worker-{number}"))));
        self
    }

    /// Adds a manager.
    #[must_use]
    pub fn manager(mut self, machine: Machine) -> Self {
        self.managers.push(machine);
        self
    }

    /// Adds a worker.
    #[must_use]
    pub fn worker(mut self, machine: Machine) -> Self {
        self.workers.push(machine);
        self
    }

    /// Sets the seed of all random numbers. Default 0.
    #[must_use]
    pub fn seed(mut self, seed: u64) -> Self {
        self.seed = seed;
        self
    }

    /// Says how the containers of an image behave: `nginx`, or `nginx:1.28` for one tag.
    #[must_use]
    pub fn image(mut self, name: &str, mut profile: ImageProfile) -> Self {
        profile.serves_with_any_command |= profile.server != ServerBehaviour::default();
        let image = ImageSetup { profile, ..ImageSetup::default() };
        self.setup.images.listed.insert(image_key(name).into_owned(), image);
        self
    }

    /// Fits the known images to the services of a stack before the run. Without it, each command does that for its own services,
    /// so a later configuration that may open other ports applies only from then on. [`ClusterBuilder::image`] takes precedence.
    ///
    /// # Errors
    /// If docker refuses the text.
    pub fn known_images(mut self, stack: &str) -> Result<Self, CommandFailure> {
        let command = Cluster::builder().start().parse_command_beside(
            "stack deploy -c - stack",
            Some(stack),
            &local_client(),
        )?;
        if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            self.known.extend(deploy.services.iter().map(|create| create.spec.clone()));
        }
        Ok(self)
    }

    /// Says what the program of an image needs from other services.
    #[must_use]
    pub fn needs(mut self, image: &str, needs: Needs) -> Self {
        self.setup.needs.insert(image.to_owned(), needs);
        self
    }

    /// Says how much memory the program of an image uses.
    #[must_use]
    pub fn memory(mut self, image: &str, memory: MemoryUse) -> Self {
        self.setup.memory.insert(image.to_owned(), memory);
        self
    }

    /// Changes settings of the whole cluster.
    #[must_use]
    pub fn settings(mut self, change: impl FnOnce(&mut Settings)) -> Self {
        change(&mut self.setup.settings);
        self
    }

    /// Starts engines without a swarm, for `docker swarm init` and `join`.
    #[must_use]
    pub fn without_swarm(mut self) -> Self {
        self.setup.start = Start::Empty;
        self
    }

    /// Keeps no facts, which saves memory in large clusters. [`Cluster::try_why`] then has no reasons to give.
    #[must_use]
    pub fn without_facts(mut self) -> Self {
        self.drops_facts = true;
        self
    }

    /// Checks the built-in invariants of Raft and Swarm after every event, which takes time. A violation panics.
    #[must_use]
    pub fn checked(self) -> Self {
        ClusterBuilder { harness: self.harness.checked(), ..self }
    }

    /// Adds your own invariant: see [`Cluster::add_invariant`].
    #[must_use]
    pub fn invariant<E: fmt::Display>(
        self,
        name: &str,
        check: impl FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    ) -> Self {
        ClusterBuilder { harness: self.harness.invariant(name, check), ..self }
    }

    /// Places tasks with your own policy: see [`Harness::policy`].
    #[must_use]
    pub fn policy(self, policy: impl Into<SharedPolicy>) -> Self {
        ClusterBuilder { harness: self.harness.policy(policy), ..self }
    }

    /// Records the scheduler's decisions for [`Cluster::explain`], which takes memory for each pair of task and node.
    #[must_use]
    pub fn explained(self) -> Self {
        ClusterBuilder { harness: self.harness.explained(), ..self }
    }

    /// Records time series with this step: see [`Harness::series`].
    #[must_use]
    pub fn series(self, step: SimDuration) -> Self {
        ClusterBuilder { harness: self.harness.series(step), ..self }
    }

    /// Starts the cluster. Unless [`ClusterBuilder::without_swarm`] was called, its swarm has run for a while.
    ///
    /// # Panics
    /// If two machines have the same name.
    #[must_use]
    pub fn start(self) -> Cluster {
        let ClusterBuilder { seed, mut managers, workers, mut setup, drops_facts, known, harness } = self;
        if managers.is_empty() {
            managers.push(Machine::new("manager-1"));
        }
        let managers = managers.into_iter().map(|machine| (machine, SwarmPart::Manager));
        let workers = workers.into_iter().map(|machine| (machine, SwarmPart::Worker));
        setup.hosts = IdMap::new();
        let mut address = u32::from(Ipv4Addr::new(172, 31, 0, 1));
        for (index, (machine, part)) in managers.chain(workers).enumerate() {
            let Machine { zone, mut host, is_outside_swarm } = machine;
            assert!(setup.host(&host.name).is_none(), "there are two machines named `{}`", host.name);
            host.part = if is_outside_swarm { SwarmPart::None } else { part };
            host.zone = setup.zone(&zone).unwrap_or_else(|| {
                let id = ZoneId::from_index(setup.zones.len());
                setup.zones.insert(id, zone);
                id
            });
            if host.address.is_unspecified() {
                host.address = Ipv4Addr::from(address);
                address += 1;
            }
            setup.hosts.insert(HostId::from_index(index), host);
        }
        if let Some(fitting) = Fitting::of(&setup, known) {
            fitting.apply(&mut setup);
        }
        setup.until = SimTime::FAR_FUTURE;
        let keep = if drops_facts { Keep::Nothing } else { Keep::Facts };
        harness.start_setup(Arc::new(setup), seed, keep)
    }
}
