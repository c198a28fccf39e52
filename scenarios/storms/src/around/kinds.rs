//! The kinds of steps, for generated clusters too.

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
}

/// A kind of docker command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// The key of a fault in a timeline, with its host or task.
#[must_use]
pub fn host_fault(kind: FaultKind, target: &str) -> (&'static str, Vec<&str>) {
    match kind {
        FaultKind::Crash => ("crash", vec![target]),
        FaultKind::Stop => ("stop", vec![target]),
        FaultKind::Kill => ("kill", vec![target]),
        FaultKind::Freeze => ("freeze", vec![target]),
        FaultKind::Partition => ("cut", vec![target, "all"]),
        FaultKind::KillTask => ("kill_task", vec![target]),
    }
}
