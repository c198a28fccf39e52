//! The changes that `docker service update` can make to a spec.
use super::NetworkReference;
use crate::kernel::{SimDuration, SortIndirect};
use crate::model::spec::{Driver, Mount};
use crate::model::{
    EndpointMode, FailureAction, FileKind, FileReference, GenericResource, Labels, Platform, PortConfig,
    RestartCondition, UpdateOrder,
};

/// One change to a service's spec.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SpecChange {
    /// `--label-rm`: service labels, by name.
    LabelRemove(Vec<String>),
    /// `--label-add`: service labels.
    LabelAdd(Labels),
    /// `--container-label-rm`, by name.
    ContainerLabelRemove(Vec<String>),
    /// `--container-label-add`.
    ContainerLabelAdd(Labels),
    /// `--image`. It takes away the digest.
    Image(String),
    /// The platforms of a new image, which the client asks the registry for.
    Platforms(Vec<Platform>),
    /// The digest that the engine has added to a new image, see [`ContainerSpec::digest`].
    ///
    /// [`ContainerSpec::digest`]: crate::model::spec::ContainerSpec::digest
    Digest(Option<u32>),
    /// `--args`: all arguments.
    Args(Vec<String>),
    /// `--entrypoint`.
    Entrypoint(Vec<String>),
    /// `--env-rm`, by name.
    EnvRemove(Vec<String>),
    /// `--env-add`, as `NAME=value`.
    EnvAdd(Vec<String>),
    /// `--workdir`.
    Directory(String),
    /// `--user`.
    User(String),
    /// `--hostname`.
    Hostname(String),
    /// `--mount-add` and `--mount-rm`. The result is in order of source and target.
    Mounts {
        /// Mounts to add. A mount replaces an existing one with the same target.
        add: Vec<Mount>,
        /// Mounts to remove, by target.
        remove: Vec<String>,
    },
    /// `--limit-cpu`, in billionths of a CPU.
    LimitCpu(i64),
    /// `--limit-memory`, in bytes.
    LimitMemory(i64),
    /// `--limit-pids`.
    LimitPids(i64),
    /// `--reserve-cpu`, in billionths of a CPU.
    ReserveCpu(i64),
    /// `--reserve-memory`, in bytes.
    ReserveMemory(i64),
    /// `--generic-resource-add`: replaces an existing entry of the same kind.
    GenericAdd(Vec<GenericResource>),
    /// `--generic-resource-rm`, by kind.
    GenericRemove(Vec<String>),
    /// `--stop-grace-period`.
    StopGracePeriod(SimDuration),
    /// `--restart-condition`.
    RestartCondition(RestartCondition),
    /// `--restart-delay`.
    RestartDelay(SimDuration),
    /// `--restart-max-attempts`.
    RestartMaxAttempts(u64),
    /// `--restart-window`.
    RestartWindow(SimDuration),
    /// `--constraint-add` and `--constraint-rm`. The result is in alphabetical order.
    Constraints {
        /// Constraints to add.
        add: Vec<String>,
        /// Constraints to remove, by their exact text.
        remove: Vec<String>,
    },
    /// `--placement-pref-add` and `--placement-pref-rm`.
    Preferences {
        /// Spread descriptors, appended to the existing ones.
        add: Vec<String>,
        /// Spread descriptors to remove, by their exact text.
        remove: Vec<String>,
    },
    /// `--network-add` and `--network-rm`. The result is in order of ids.
    Networks {
        /// Networks to attach.
        add: Vec<NetworkReference>,
        /// Networks to detach, by name or id.
        remove: Vec<String>,
    },
    /// `--replicas`.
    Replicas(u64),
    /// `--replicas-max-per-node`.
    MaxReplicasPerNode(u64),
    /// One of the `--update-...` flags.
    Update(UpdateConfigChange),
    /// One of the `--rollback-...` flags.
    Rollback(UpdateConfigChange),
    /// `--endpoint-mode`.
    EndpointMode(EndpointMode),
    /// `--publish-add` and `--publish-rm`. The result is in the order of docker's text for a port.
    Ports {
        /// Ports to add, unless an equal one exists.
        add: Vec<PortConfig>,
        /// Ports to remove, by target port, protocol and mode.
        remove: Vec<PortConfig>,
    },
    /// `--host-rm`, as `host` or `host:address`.
    HostRemove(Vec<String>),
    /// `--host-add`, as `address host`.
    HostAdd(Vec<String>),
    /// `--dns-add` and `--dns-rm`. The result is in alphabetical order, as it is for the next two.
    Nameservers(ListChange),
    /// `--dns-search-add` and `--dns-search-rm`.
    DnsSearch(ListChange),
    /// `--dns-option-add` and `--dns-option-rm`.
    DnsOptions(ListChange),
    /// `--secret-add` and `--secret-rm`, or the same for configs. Added ones come last.
    Files {
        /// Secrets or configs.
        kind: FileKind,
        /// References by name.
        add: Vec<FileReference>,
        /// Names of the secrets or configs to remove.
        remove: Vec<String>,
    },
    /// `--log-driver` with its `--log-opt`s.
    LogDriver(Driver),
    /// `--force`: makes every task out of date.
    Force,
    /// `--no-healthcheck`.
    NoHealthcheck,
    /// `--health-interval`.
    HealthInterval(SimDuration),
    /// `--health-timeout`.
    HealthTimeout(SimDuration),
    /// `--health-start-period`.
    HealthStartPeriod(SimDuration),
    /// `--health-start-interval`; docker's own `update` accepts the flag but ignores it.
    HealthStartInterval(SimDuration),
    /// `--health-retries`.
    HealthRetries(u32),
    /// `--health-cmd`; empty: the image's own test.
    HealthCommand(String),
    /// `--stop-signal`.
    StopSignal(String),
    /// `--with-registry-auth`: the client's credentials replace those of the spec.
    RegistryAuth,
    /// `--cap-add` and `--cap-drop`.
    Capabilities {
        /// Capabilities that containers get in addition to the usual ones.
        add: Vec<String>,
        /// Capabilities that they lose.
        drop: Vec<String>,
    },
    /// The flags that add and remove groups, kernel parameters or limits, none of which affects the simulation. The
    /// result is in alphabetical order.
    OptionList {
        /// `group`, `sysctl` or `ulimit`.
        option: String,
        /// Entries of the last two are `name=value`, and are removed by name.
        change: ListChange,
    },
    /// A container option that does not affect the simulation, such as `read-only`.
    Other {
        /// The flag, without dashes.
        option: String,
        /// The new value.
        value: String,
    },
}

/// A change of a list of texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListChange {
    /// Texts to add, unless they are in the list.
    pub add: Vec<String>,
    /// Texts to remove.
    pub remove: Vec<String>,
}

impl ListChange {
    /// True if it changes nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.add.is_empty() && self.remove.is_empty()
    }

    /// Applies the change. The list is then in alphabetical order and free of duplicates.
    pub(super) fn apply(&self, list: &mut Vec<String>) {
        list.extend_from_slice(&self.add);
        list.retain(|text| !self.remove.contains(text));
        list.sort_indirect();
        list.dedup();
    }
}

/// One change to how an update or a rollback proceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdateConfigChange {
    /// Number of slots updated at one time; 0: all.
    Parallelism(u64),
    /// Pause after each slot, for each worker of the `Updater`.
    Delay(SimDuration),
    /// How long after its start a task's failure counts.
    Monitor(SimDuration),
    /// What happens when too many tasks fail.
    FailureAction(FailureAction),
    /// Tolerated fraction of failed slots, in parts per billion.
    MaxFailureRatioPpb(u32),
    /// Whether the old or the new task comes first.
    Order(UpdateOrder),
}
