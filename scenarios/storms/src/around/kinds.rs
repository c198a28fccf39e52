//! The kinds of steps, for generated clusters too.

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FaultKind {
    /// A host loses power.
    Crash,
    /// The engine of a host shuts down gracefully.
    Stop,
    /// The engine of a host is killed.
    Kill,
    /// A host is paused.
    Freeze,
    /// A host is cut off from all others.
    Partition,
    /// A container gets SIGKILL.
    KillTask,
    /// All hosts of a zone lose power, in a cluster with several zones.
    ZoneOutage,
    /// The links between a host and all others are slow. It is not among the defaults.
    SlowLink,
}

impl FaultKind {
    /// The default kinds, and those that a search has to ask for. Later versions may add more.
    pub const ALL: &[FaultKind] = &[
        Self::Crash,
        Self::Stop,
        Self::Kill,
        Self::Freeze,
        Self::Partition,
        Self::KillTask,
        Self::ZoneOutage,
        Self::SlowLink,
    ];
}

/// A kind of docker command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum CommandKind {
    /// `docker service scale`.
    Scale,
    /// `docker service update --force`: a rolling update.
    Update,
    /// `docker node update --availability drain`, and later `active` again.
    Drain,
    /// `docker node update --availability pause`, and later `active` again.
    Pause,
    /// `docker service update --image`, with a version that works, keeps failing, or cannot be pulled.
    NewImage,
    /// `docker service rollback`.
    Rollback,
    /// `docker service rm`.
    RemoveService,
    /// `docker node update` adds or removes the label `disk=ssd`.
    Relabel,
    /// `docker node rm --force` of a worker.
    RemoveNode,
}

/// The kind of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StepKind {
    /// A fault.
    Fault(FaultKind),
    /// A docker command.
    Command(CommandKind),
}

/// What a step does to which target, without its time and its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Move {
    /// Its kind.
    pub kind: StepKind,
    /// The index of its host, zone, service or task.
    pub target: usize,
}

impl StepKind {
    /// The faults, and then the commands.
    #[must_use]
    pub fn all(faults: &[FaultKind], commands: &[CommandKind]) -> Vec<StepKind> {
        faults.iter().copied().map(Self::Fault).chain(commands.iter().copied().map(Self::Command)).collect()
    }

    /// Its name in reports, which is also the one that `--faults` takes.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Fault(FaultKind::ZoneOutage) => "zone",
            Self::Fault(kind) => host_fault(kind, "").0,
            Self::Command(CommandKind::Scale) => "scale",
            Self::Command(CommandKind::Update) => "update",
            Self::Command(CommandKind::Drain) => "drain",
            Self::Command(CommandKind::Pause) => "pause",
            Self::Command(CommandKind::NewImage) => "new_image",
            Self::Command(CommandKind::Rollback) => "rollback",
            Self::Command(CommandKind::RemoveService) => "remove_service",
            Self::Command(CommandKind::Relabel) => "relabel",
            Self::Command(CommandKind::RemoveNode) => "remove_node",
        }
    }

    pub(super) fn is_fault(self) -> bool {
        matches!(self, Self::Fault(_))
    }

    /// The number of default kinds that the managers see alike. A search that balances kinds lets them share their turns.
    pub(super) fn family_size(self) -> u64 {
        use FaultKind::{Crash, Freeze, Kill, KillTask, Partition, SlowLink, Stop, ZoneOutage};
        match self {
            Self::Fault(Crash | Stop | Kill | ZoneOutage) => 4,
            Self::Fault(Freeze | Partition | SlowLink) => 2,
            Self::Fault(KillTask) | Self::Command(_) => 1,
        }
    }

    /// True if it is aimed at one host.
    pub(super) fn aims_at_host(self) -> bool {
        !self.aims_at_service() && self != Self::Fault(FaultKind::ZoneOutage)
    }

    /// True if it is aimed at a service or a task, and not at hosts.
    pub(super) fn aims_at_service(self) -> bool {
        use CommandKind::{NewImage, RemoveService, Rollback, Scale, Update};
        matches!(
            self,
            Self::Fault(FaultKind::KillTask)
                | Self::Command(Scale | Update | NewImage | Rollback | RemoveService)
        )
    }
}

/// The key of a fault in a timeline, with its host, zone or task.
#[must_use]
pub fn host_fault(kind: FaultKind, target: &str) -> (&'static str, Vec<&str>) {
    match kind {
        FaultKind::Crash | FaultKind::ZoneOutage => ("crash", vec![target]),
        FaultKind::Stop => ("stop", vec![target]),
        FaultKind::Kill => ("kill", vec![target]),
        FaultKind::Freeze => ("freeze", vec![target]),
        FaultKind::Partition => ("cut", vec![target, "all"]),
        FaultKind::SlowLink => ("slow", vec![target, "all"]),
        FaultKind::KillTask => ("kill_task", vec![target]),
    }
}
