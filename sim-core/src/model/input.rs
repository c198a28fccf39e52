//! The input of a run as the engine reads it. `compat/setup.rs` makes it from a released [`Setup`].
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::ops::Deref;
use std::sync::Arc;

use super::command::ExtendedCommand;
use super::setup::{
    ClientCommand, ClientNetwork, DataBehaviour, ErrorRate, MemoryUse, Needs, OnStop, ProxySetup, RequestUrl,
    Setup, SwarmNetworking, by_image,
};
use super::{CommandId, FaultKind, HostId, TrafficId};
use crate::compat::faults::ReleasedFault;
use crate::kernel::{SimDuration, SimTime, SortedMap};

/// Everything a run depends on, except its seed. Hosts, links, settings and other plain data need no translation, and are
/// read from the set-up that it dereferences to.
#[derive(Clone, Debug)]
pub struct RunInput {
    pub(crate) released: Arc<Setup>,
    /// Everything that comes from outside, each with its time.
    pub(crate) timeline: Vec<(SimTime, Action)>,
    /// By full image reference or by image name.
    pub(crate) programs: BTreeMap<String, ImageBehaviour>,
    /// The behaviour of all images without an entry in `programs`.
    pub(crate) plain_program: ImageBehaviour,
    pub(crate) commands: SortedMap<CommandId, CommandOptions>,
    /// By the name of a source of requests: the network of its clients, and what they ask a proxy for.
    pub client_networks: BTreeMap<String, ClientNetwork>,
    pub(crate) urls: BTreeMap<String, RequestUrl>,
    /// The rates that vary, by the name of their source.
    pub(crate) rate_curves: BTreeMap<String, Arc<super::setup::rate_curve::RateCurve>>,
    /// Set if the run uses fast-forward: the times that no jump may span, in order.
    pub(crate) fast_forward: Option<Vec<SimTime>>,
    /// The shares of lost requests that the objectives of such a run allow.
    pub(crate) error_budgets: Vec<crate::kernel::Ppm>,
    /// The options of every swarm for its networks, unless the command that creates it has others.
    pub(crate) networking: SwarmNetworking,
    /// The folders in which all hosts see the same files.
    pub(crate) shared_folders: Vec<String>,
    /// Selects the random choices of seeded ties.
    pub(crate) tie_seed: u64,
    pub(crate) initial_state: super::initial_state::InitialState,
}

/// An event from outside.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// A client runs commands, each after the answer to the previous one, on a host or else on the default host.
    Commands { host: Option<HostId>, commands: Vec<ClientCommand> },
    /// A fault or a repair. The end of a fault with a duration has the index of that fault in the timeline.
    Fault { kind: Arc<FaultKind>, ends: Option<usize>, released: ReleasedFault },
    /// Clients begin to send requests.
    Traffic(TrafficId),
    /// A note for the reader.
    Note(Arc<str>),
    /// A command or fault that this run lacks.
    Omitted,
}

/// What the program of an image does, beyond the times in its [`ImageProfile`](super::setup::ImageProfile).
#[derive(Clone, Debug, Default)]
#[expect(missing_docs, reason = "the type of each field documents it")]
pub struct ImageBehaviour {
    pub needs: Needs,
    pub memory: MemoryUse,
    pub data: Option<DataBehaviour>,
    pub on_stop: OnStop,
    pub error_rate: ErrorRate,
    pub proxy: Option<ProxySetup>,
    /// How long the token is valid that `--with-registry-auth` stores for the image. None: for ever.
    pub(crate) token_lifetime: Option<SimDuration>,
}

/// What belongs to a command besides its [`ClientCommand`].
#[derive(Clone, Debug, Default)]
pub struct CommandOptions {
    /// What its requests have beyond those of the docker command, or in their place.
    pub extended: Option<Arc<ExtendedCommand>>,
    /// The host on which its list of commands continues; `Some(None)` is the default host.
    pub(crate) moves_to: Option<Option<HostId>>,
    /// The flags of `docker swarm init` for networks.
    pub(crate) networking: Option<SwarmNetworking>,
    /// The address that its host takes just before it.
    pub(crate) address: Option<Ipv4Addr>,
    /// The version that the object of its write must still have.
    pub(crate) based_on: Option<u64>,
    /// True if it stands for the way of a read to the leader, and is not recorded.
    pub(crate) is_probe: bool,
}

impl RunInput {
    /// The behaviour of an image. An entry for the full reference takes precedence over one for the name.
    pub fn program(&self, reference: &str) -> &ImageBehaviour {
        by_image(&self.programs, reference).unwrap_or(&self.plain_program)
    }

    /// The platforms for which the registry has an image, as its entry or an existing service says; empty: all.
    pub(crate) fn platforms(&self, image: &str) -> &[super::Platform] {
        let specs = self.initial.existing.services.iter().map(|service| &service.create.spec.task);
        let known = specs
            .filter(|spec| spec.container.image == image)
            .filter_map(|spec| Some(&spec.placement.as_ref()?.platforms[..]));
        [self.images.platforms(image)]
            .into_iter()
            .chain(known)
            .find(|all| !all.is_empty())
            .unwrap_or_default()
    }

    /// The proxies of all images.
    pub(crate) fn proxies(&self) -> impl Iterator<Item = &ProxySetup> {
        self.programs.values().filter_map(|program| program.proxy.as_ref())
    }

    /// The options of a command, which are empty for most.
    pub fn command(&self, id: CommandId) -> &CommandOptions {
        static NONE: CommandOptions = CommandOptions {
            extended: None,
            moves_to: None,
            networking: None,
            address: None,
            based_on: None,
            is_probe: false,
        };
        self.commands.get(&id).unwrap_or(&NONE)
    }
}

impl Deref for RunInput {
    type Target = Setup;

    fn deref(&self) -> &Setup {
        &self.released
    }
}
