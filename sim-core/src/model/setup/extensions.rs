//! The part of a set-up that is newer than the released struct [`Setup`](super::Setup), which cannot get further fields.
use std::collections::BTreeMap;
use std::sync::Arc;

use super::{
    ClientNetwork, DataBehaviour, ErrorRate, MemoryUse, Needs, OnStop, ProxySetup, RequestUrl, by_image,
};
use crate::model::command::ExtendedCommand;
use crate::model::{CommandId, HostId};

/// Settings, and properties of hosts, images and traffic sources, that [`Setup`](super::Setup) has no field for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Extensions {
    /// The commands at which a list of commands moves to another host, each with that host; `None` is the default host.
    /// The first command of a list runs on the host of its entry.
    pub host_changes: BTreeMap<CommandId, Option<HostId>>,
    /// The options of every swarm for its networks, unless the command that creates it has others.
    pub networking: super::SwarmNetworking,
    /// The network options that each `docker swarm init` has as flags, for the commands that have any.
    pub init_networking: BTreeMap<CommandId, super::SwarmNetworking>,
    /// How long the token is valid that `--with-registry-auth` stores for a private image, by full image reference or by
    /// image name. Default: for ever.
    pub token_lifetimes: BTreeMap<String, crate::kernel::SimDuration>,
    /// See [`Extensions::add_fault`].
    pub(crate) notes: crate::compat::notes::Notes,
    /// Selects other random choices for seeded ties and the scheduler `classic-random`, while all other random numbers
    /// of the run stay the same. Default: 0.
    pub tie_seed: u64,
    /// The network of the clients of a traffic source, by the name of the source.
    pub clients: BTreeMap<String, ClientNetwork>,
    /// The proxies, by full image reference or by image name.
    pub proxies: BTreeMap<String, ProxySetup>,
    /// What the requests of a traffic source ask a proxy for, by the name of the source.
    pub urls: BTreeMap<String, RequestUrl>,
    /// What programs do after the stop signal, by full image reference or by image name. How long they live on is
    /// [`ImageProfile::stop`](super::ImageProfile::stop).
    pub on_stop: BTreeMap<String, OnStop>,
    /// How often programs answer with an error, by full image reference or by image name.
    pub error_rates: BTreeMap<String, ErrorRate>,
    /// What programs need from other services, by full image reference or by image name.
    pub needs: BTreeMap<String, Needs>,
    /// The memory that programs use, by full image reference or by image name.
    pub memory: BTreeMap<String, MemoryUse>,
    /// Where programs keep their data, by full image reference or by image name.
    pub data: BTreeMap<String, DataBehaviour>,
    /// The folders in which all hosts see the same files, because they have mounted them from one place.
    pub shared_folders: Vec<String>,
    /// The commands for which another one stands in the timeline.
    pub commands: BTreeMap<CommandId, Arc<ExtendedCommand>>,
    /// The addresses that hosts take instead of their own, each when an entry with this command and a host begins. The
    /// host must not be in a swarm then.
    pub adopted_addresses: BTreeMap<CommandId, std::net::Ipv4Addr>,
    /// What the lab shell did, if the timeline has scripts.
    pub shell: Option<Arc<super::ShellSession>>,
    /// The settings of a scenario that are not about the swarm.
    pub annex: super::UserData,
    /// True if the commands of health checks decide when they pass, for images that do not describe their health.
    /// Default false: a check passes once the program listens.
    #[doc(hidden)]
    pub evaluates_checks: bool,
    /// True if a file that the lab shell writes exists only on its host. Default false: all hosts share their files.
    #[doc(hidden)]
    pub hosts_have_own_files: bool,
    #[doc(hidden)]
    pub initial_state: crate::model::initial_state::InitialState,
    /// The rates that vary, by the name of their source. They replace the interval in its [`Load`](super::Load).
    #[doc(hidden)]
    pub rate_curves: BTreeMap<String, Arc<super::rate_curve::RateCurve>>,
    /// Set if a run of the scenario jumps over the periods in which nothing changes. It has the times that no jump may span,
    /// besides those of the timeline, in order.
    #[doc(hidden)]
    pub fast_forward: Option<Vec<crate::kernel::SimTime>>,
    /// The shares of lost requests that the objectives allow. Fast-forward samples until it can tell whether pools exceed them.
    #[doc(hidden)]
    pub error_budgets: Vec<crate::kernel::Ppm>,
    /// True if failure processes have made entries of the timeline.
    #[doc(hidden)]
    pub has_failure_processes: bool,
    /// How the entries of the timeline that depend on the seed were made.
    #[doc(hidden)]
    pub generated: super::UserData,
    /// The inputs that the file of the scenario declares, with their lines.
    #[doc(hidden)]
    pub declared: super::UserData,
    /// How the load files of the scenario were read.
    #[doc(hidden)]
    pub load_files: super::UserData,
    /// The `sites` of the scenario.
    #[doc(hidden)]
    pub sites: super::UserData,
    /// What stack files say about their services beyond the specs.
    #[doc(hidden)]
    pub stated_profiles: super::UserData,
    /// The `controllers` of the scenario, with the interrupts of its timeline.
    #[doc(hidden)]
    pub controllers: super::UserData,
    /// The programs that the caller has given for those controllers.
    #[doc(hidden)]
    pub controller_programs: super::UserData,
}

impl Extensions {
    /// Where the program of an image keeps its data. `None` if nothing is known about that.
    #[must_use]
    pub fn data_of(&self, reference: &str) -> Option<&DataBehaviour> {
        by_image(&self.data, reference).filter(|data| !data.paths.is_empty() || !data.volumes.is_empty())
    }

    /// The data behaviour of an image, like [`Self::data_of`], but also if only its required variables are known.
    pub(crate) fn data_or_variables_of(&self, reference: &str) -> Option<&DataBehaviour> {
        self.data_of(reference).or(by_image(&self.data, reference).filter(|data| !data.requires.is_empty()))
    }

    /// How often the program of an image answers with an error.
    #[must_use]
    pub fn error_rate_of(&self, reference: &str) -> ErrorRate {
        by_image(&self.error_rates, reference).cloned().unwrap_or_default()
    }

    /// What the program of an image does after the stop signal. An entry for the full reference takes precedence over one
    /// for the name.
    #[must_use]
    pub fn on_stop_of(&self, reference: &str) -> OnStop {
        by_image(&self.on_stop, reference).copied().unwrap_or_default()
    }
}
