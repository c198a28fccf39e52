//! The events that come from outside during a run.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::Setup;
use crate::kernel::SimTime;
use crate::model::command::DockerCommand;
use crate::model::standalone::LocalCommand;
use crate::model::{CommandId, Fault, HostId, TrafficId};

/// An event from outside, and its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineEntry {
    /// When it happens.
    pub at: SimTime,
    /// The event.
    pub stimulus: Stimulus,
}

/// An event from outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stimulus {
    /// A client runs commands, each after the answer to the previous one.
    Commands {
        /// The host of the client; none: the first manager in the file whose engine runs.
        host: Option<HostId>,
        /// At least one.
        commands: Vec<ClientCommand>,
    },
    /// A fault or a repair.
    Fault(Arc<Fault>),
    /// The end of a fault that was given a duration. The fault is its cause.
    Healing {
        /// Index in the timeline of the fault that ends.
        of: usize,
        /// The repair, such as a heal for a cut and a restart for a crash.
        fault: Arc<Fault>,
    },
    /// Clients begin to send requests.
    Traffic(TrafficId),
    /// A note for the reader.
    Note(Arc<str>),
}

impl Stimulus {
    /// The fault or repair that it applies, if any.
    #[must_use]
    pub fn fault(&self) -> Option<&Fault> {
        match self {
            Stimulus::Fault(fault) | Stimulus::Healing { fault, .. } => Some(fault),
            Stimulus::Commands { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => None,
        }
    }

    /// What ends a fault that has the index `of` in the timeline, and no other fault. None if nothing ends it.
    #[must_use]
    pub fn end_of(of: usize, fault: &Fault) -> Option<Stimulus> {
        Some(Stimulus::Healing { of, fault: Arc::new(fault.repair()?) })
    }
}

impl From<Fault> for Stimulus {
    fn from(fault: Fault) -> Self {
        Stimulus::Fault(Arc::new(fault))
    }
}

/// One docker command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientCommand {
    /// Its number, counted over the whole timeline.
    pub id: CommandId,
    /// The words after `docker`, as the author wrote them.
    pub line: Arc<str>,
    /// The parsed command.
    pub command: Arc<DockerCommand>,
    /// The host on which its list of commands continues with it; `Some(None)` is the default host. The first command of a
    /// list runs on the host of its entry.
    pub moves_to: Option<Option<HostId>>,
    /// The address that the host of its entry takes instead of its own when the entry begins. The host must not be in a swarm.
    pub adopts_address: Option<Ipv4Addr>,
    /// The version that the object of its write must still have.
    pub based_on: Option<u64>,
    /// True if it only stands for the way of a read to the leader, and leaves no fact.
    pub is_probe: bool,
}

impl ClientCommand {
    /// A command as a user types it.
    #[must_use]
    pub fn new(id: CommandId, line: &str, command: DockerCommand) -> Self {
        let (line, command) = (line.into(), Arc::new(command));
        ClientCommand {
            id,
            line,
            command,
            moves_to: None,
            adopts_address: None,
            based_on: None,
            is_probe: false,
        }
    }

    /// False for what no user has typed: a probe, or the lab shell's report of the end of a program or of missing paths.
    pub(crate) fn is_recorded(&self) -> bool {
        let is_report = matches!(&*self.command, DockerCommand::Local(local)
            if matches!(**local, LocalCommand::Exit { .. } | LocalCommand::MissingPaths(_)));
        !self.is_probe && !is_report
    }
}

impl Setup {
    /// The commands of the timeline, in its order.
    pub fn commands(&self) -> impl Iterator<Item = &ClientCommand> {
        self.timeline.iter().flat_map(|entry| match &entry.stimulus {
            Stimulus::Commands { commands, .. } => commands.as_slice(),
            Stimulus::Fault(_) | Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => &[],
        })
    }
}
