//! The mounts through which a service keeps data. Advice must not endanger them.
use std::fmt;

use sim_core::model::ServiceSpec;
use sim_core::model::spec::{Mount, MountKind};

/// A volume or bind mount to which the tasks of a service can write. Displayed as `the volume data`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WritableMount<'a>(&'a Mount);

impl<'a> WritableMount<'a> {
    /// The first one of a service. Read-only mounts, `tmpfs`, named pipes, sockets and the time zone do not count.
    #[must_use]
    pub fn of(spec: &'a ServiceSpec) -> Option<Self> {
        Self::all(spec).next()
    }

    /// All those of a service.
    pub fn all(spec: &'a ServiceSpec) -> impl Iterator<Item = Self> {
        let holds_data = |mount: &&Mount| match mount.kind {
            MountKind::Volume | MountKind::Cluster => !mount.read_only,
            MountKind::Bind => !mount.read_only && !sim_core::cannot_hold_data(&mount.source),
            MountKind::Tmpfs | MountKind::NamedPipe => false,
        };
        spec.task.container.mounts.iter().filter(holds_data).map(WritableMount)
    }

    /// The mount as the service has it.
    #[must_use]
    pub fn mount(self) -> &'a Mount {
        self.0
    }

    /// Why the usual advice is missing for this service, as a clause without a full stop.
    #[must_use]
    pub fn why_advice_is_withheld(self, service: &str) -> String {
        format!("{service} can write to {self}, so running more of its tasks at once is not advised")
    }
}

impl fmt::Display for WritableMount<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Mount { kind, source, target, .. } = self.0;
        if source.is_empty() {
            write!(f, "the volume at {}", crate::on_one_line(target))
        } else {
            write!(
                f,
                "the {} {}",
                if *kind == MountKind::Bind { "bind mount" } else { "volume" },
                crate::on_one_line(source)
            )
        }
    }
}
