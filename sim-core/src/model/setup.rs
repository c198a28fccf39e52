//! The input of a run: hosts, links, images, settings, and everything that comes from outside during the run.
//!
//! All names are resolved, all units are integers, and everything has been checked. Only the seed is not part of it.
//! Where a scenario leaves something out, the defaults of this module apply (decisions: default numbers).
pub mod by_image;
mod data;
mod existing;
pub mod fault_plan;
mod health_checks;
mod host;
mod image;
mod image_logs;
mod initial;
pub mod kubernetes;
pub mod maintenance;
mod memory;
mod needs;
mod networking;
pub(crate) mod own_images;
mod programs;
mod proxy;
pub mod rate_curve;
mod registry;
pub mod shell;
pub mod sites;
pub mod statements;
mod timeline;
mod traffic;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::initial_state::InitialState;
use super::{ClusterSpec, HostId, IdMap, Sabotage, ServiceSpec, ZoneId};
use crate::kernel::{Ppm, SimDuration, SimTime};
pub(crate) use by_image::by_image;
pub use data::{DataBehaviour, DataVersion, Reads, SecondWriter, runs_program};
pub use existing::{ExistingObjects, ExistingService, ExistingTask};
pub use host::{HostSetup, LinkSetup, SwarmPart};
pub use image::{Exit, HealthBehaviour, ImageProfile, ImageSetup, Images, image_name};
pub use image_logs::ImageLogs;
pub use initial::{HeartbeatPhase, Initial, InitialService};
pub use memory::MemoryUse;
pub use needs::{Need, Needs, StartNeed};
pub use networking::SwarmNetworking;
pub(crate) use own_images::OwnImages;
pub use own_images::{HostImage, tagged};
pub use proxy::{FixedRoute, ProxyKind, ProxySetup, RequestUrl};
pub(crate) use registry::{PullRefusal, Registries, RegistryAnswer};
pub use shell::{Exchange, Printed, ScriptSource, SentRequest, ShellSession};
pub use timeline::{ClientCommand, Stimulus, TimelineEntry};
pub use traffic::{
    Backoff, ClientBehaviour, ClientNetwork, EntryCheck, ErrorRate, Load, OnStop, Origin, ServerBehaviour,
    SlowStart, Spread, SynRetransmission, Traffic,
};

/// Everything a run depends on, except its seed.
///
/// The tables about programs have a full image reference or an image name as their key. Those about requests have the name of
/// a traffic source.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Setup {
    // The cluster.
    /// State of the cluster at time zero.
    pub start: Start,
    /// What the cluster contains at start besides its nodes.
    pub initial: Initial,
    /// What is wrong with it at start.
    pub initial_state: InitialState,
    /// All hosts: managers first, each group in the order of the file.
    pub hosts: IdMap<HostId, HostSetup>,
    /// Names of the zones, in the order in which hosts mention them.
    pub zones: IdMap<ZoneId, String>,
    /// Links whose properties differ from the settings.
    pub links: Vec<LinkSetup>,
    /// Settings of the whole cluster.
    pub settings: Settings,
    /// The options of every swarm for its networks, unless the command that creates it has others.
    pub networking: SwarmNetworking,
    /// The folders in which all hosts see the same files, because they have mounted them from one place.
    pub shared_folders: Vec<String>,
    /// What is known about the files of hosts.
    pub host_files: HostFiles,
    /// The settings for a run under Kubernetes, as the scenario states them.
    pub kubernetes: kubernetes::Settings,
    /// The settings that a script has chosen instead.
    pub changed_kubernetes: Option<kubernetes::Settings>,

    // The programs.
    /// How long the containers of each image take to start and to stop, and when they end.
    pub images: Images,
    /// What programs need from other services.
    pub needs: BTreeMap<String, Needs>,
    /// The memory that programs use.
    pub memory: BTreeMap<String, MemoryUse>,
    /// Where programs keep their data.
    pub data: BTreeMap<String, DataBehaviour>,
    /// What programs do after the stop signal. How long they live on is [`ImageProfile::stop`].
    pub on_stop: BTreeMap<String, OnStop>,
    /// How often programs answer with an error.
    pub error_rates: BTreeMap<String, ErrorRate>,
    /// The programs that are reverse proxies.
    pub proxies: BTreeMap<String, ProxySetup>,
    /// How long the token is valid that `--with-registry-auth` stores for a private image. Default: for ever.
    pub token_lifetimes: BTreeMap<String, SimDuration>,
    /// What decides when a health check passes.
    pub health_checks: HealthChecks,
    /// The entries of these tables that come from known images, each with the services to which it is fitted.
    pub fitted_images: BTreeMap<String, Vec<ServiceSpec>>,
    /// What stack files say about their services beyond the specs.
    pub statements: statements::Statements,

    // The requests.
    /// Sources of requests. The timeline says when they start; calls that programs make while they serve requests
    /// have no entry there.
    pub traffic: Vec<Traffic>,
    /// The network of the clients of a source.
    pub client_networks: BTreeMap<String, ClientNetwork>,
    /// What the requests of a source ask a proxy for.
    pub urls: BTreeMap<String, RequestUrl>,
    /// The rates that vary. They replace the interval in the [`Load`] of their source.
    pub rate_curves: BTreeMap<String, Arc<rate_curve::RateCurve>>,
    /// The sites that users ask for, if the scenario names them.
    pub sites: Option<sites::SiteList>,
    /// True if sources of requests are added during the run. Default false.
    pub expects_traffic: bool,

    // What happens.
    /// Everything that comes from outside, in order of time.
    pub timeline: Vec<TimelineEntry>,
    /// How the entries that depend on the seed were made, if there are any.
    pub generated: Option<Arc<fault_plan::Generated>>,
    /// True if failure processes are among these.
    pub has_failure_processes: bool,
    /// What the lab shell did, if scripts have made entries.
    pub shell: Option<Arc<ShellSession>>,
    /// The run ends after the last event of this instant.
    pub until: SimTime,

    // How it is simulated.
    /// Selects other random choices for seeded ties and the scheduler `classic-random`, while all other random numbers
    /// of the run stay the same. Default: 0.
    pub tie_seed: u64,
    /// True if hosts do not tell each other about endpoints. Requests are then lost, but tasks run as always, and large
    /// clusters are many times as fast. Default false.
    pub without_gossip: bool,
    /// Set if the run jumps over the periods in which nothing changes. It has the times that no jump may span, besides those
    /// of the timeline, in order.
    pub fast_forward: Option<Vec<SimTime>>,
    /// The shares of lost requests that the objectives allow. Fast-forward samples until it can tell whether pools exceed them.
    pub error_budgets: Vec<Ppm>,
    /// A defect that a test introduces; normally none.
    pub sabotage: Sabotage,
}

/// State of the cluster at time zero (decisions: the world at t = 0).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Start {
    /// A cluster that has run undisturbed for a while: it has a leader, all nodes are READY, and there is no service.
    #[default]
    Settled,
    /// Engines run, but there is no swarm.
    Empty,
    /// The hosts have no power, and their disks are those of a settled cluster.
    Off,
}

/// What decides when a health check passes, for images that do not describe their health.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HealthChecks {
    /// Its command.
    #[default]
    ByCommand,
    /// It passes once the program listens.
    ByImage,
}

/// What is known about the files of hosts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HostFiles {
    /// Each host has its own. A path is assumed to exist everywhere until the input mentions it for some host.
    #[default]
    Assumed,
    /// Each host has its own, and begins with those of its system alone.
    Fresh,
    /// All hosts see the same files.
    Shared,
}

/// How ties are broken where Go's random map order decides in the real system.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Ties {
    /// By the lowest id.
    ById,
    /// At random, differently for each seed.
    #[default]
    Seeded,
}

/// How tasks are placed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PlacementStrategy {
    /// Like swarm mode.
    #[default]
    Swarmkit,
    /// The spread strategy of standalone Swarm.
    ClassicSpread,
    /// The binpack strategy of standalone Swarm.
    ClassicBinpack,
    /// The random strategy of standalone Swarm.
    ClassicRandom,
}

/// Where engines keep their images. It decides about the texts of pulls that fail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ImageStoreKind {
    /// The store of containerd, the default of new installations.
    #[default]
    Containerd,
    /// The engine's own store, which installations keep that are older than version 29.
    Classic,
}

/// Settings of the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Heartbeat period, task history and snapshot interval of the swarm.
    pub cluster: ClusterSpec,
    /// How ties are broken. Default: at random.
    pub ties: Ties,
    /// How tasks are placed. Default: like swarm mode.
    pub scheduler: PlacementStrategy,
    /// Latency between two hosts of a zone, one way. Default 0.2 ms.
    pub latency_same_zone: SimDuration,
    /// Latency between hosts of different zones, one way. Default 1 ms.
    pub latency_between_zones: SimDuration,
    /// Minimum time that a manager needs to make a write durable. Default 0.5 ms.
    pub persist_min: SimDuration,
    /// Maximum time that a manager needs to make a write durable. Times between the two are equally likely. Default
    /// 1.5 ms.
    pub persist_max: SimDuration,
    /// How long an engine waits for the answer to a client's call. Default 20 s.
    pub call_limit: SimDuration,
    /// Where the engines keep their images. Default: in the store of containerd.
    pub image_store: ImageStoreKind,
    /// True if nodes are processes of SwarmKit's own daemon, as in recordings, instead of parts of docker engines:
    /// the daemon serves clients as soon as it runs and ends at once, and clients follow each other without a pause.
    /// Default false. Scenario files cannot set it.
    pub bare_swarmkit: bool,
    /// By how much each pass of the dispatcher is late, as timers on a busy machine are. The delay accumulates, since
    /// each pass is timed from the end of the previous one. Default 0. Scenario files cannot set it.
    pub batch_lateness: SimDuration,
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            cluster: ClusterSpec::default(),
            ties: Ties::default(),
            scheduler: PlacementStrategy::default(),
            latency_same_zone: SimDuration::from_micros(200),
            latency_between_zones: SimDuration::from_millis(1),
            persist_min: SimDuration::from_micros(500),
            persist_max: SimDuration::from_micros(1_500),
            call_limit: SimDuration::from_secs(20),
            image_store: ImageStoreKind::default(),
            bare_swarmkit: false,
            batch_lateness: SimDuration::ZERO,
        }
    }
}

impl Setup {
    /// The host of this name.
    #[must_use]
    pub fn host(&self, name: &str) -> Option<HostId> {
        self.hosts.iter().find(|(_, host)| host.name == name).map(|(id, _)| id)
    }

    /// The zone of this name.
    #[must_use]
    pub fn zone(&self, name: &str) -> Option<ZoneId> {
        self.zones.iter().find(|(_, zone)| *zone == name).map(|(id, _)| id)
    }

    /// The name of a host or zone.
    ///
    /// # Panics
    /// If the set-up has no such place.
    #[must_use]
    pub fn place_name(&self, place: super::Place) -> &str {
        match place {
            super::Place::Host(host) => &self.hosts[host].name,
            super::Place::Zone(zone) => &self.zones[zone],
        }
    }

    /// The hosts that are managers at the start, in order.
    pub fn managers(&self) -> impl Iterator<Item = HostId> {
        self.hosts.iter().filter(|(_, host)| host.part == SwarmPart::Manager).map(|(id, _)| id)
    }
}
