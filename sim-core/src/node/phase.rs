//! The phases in the life of a node.
//!
//! ```text
//!             join            certificate            agent and manager work
//! Outside ───────────▶ Joining ───────────▶ Starting ───────────▶ Ready
//!    ▲                    │                   ▲  │                  │
//!    └── leave, failure ──┘         a restart └──┴───▶ Failed ◀─────┘
//! ```
use super::join::{Join, Step};
use crate::kernel::StateDigest;
use crate::kernel::queue::TimerId;
use crate::model::{ClusterId, HostId, NodeId, NodeRole};
use crate::protocol::{Effects, Validity};

/// Where a host is in the life of its node.
#[derive(Clone, Debug)]
pub(super) enum Phase {
    /// It is in no swarm. The error says why it failed to join one after its client had stopped waiting.
    Outside { error: Option<String> },
    /// It asks for a certificate.
    Joining { join: Join, step: Step },
    /// It has a certificate.
    Member(Membership),
}

/// A host with a certificate.
#[derive(Clone, Debug)]
pub(super) struct Membership {
    pub(super) identity: Identity,
    /// How the node joins, until it has been ready once.
    pub(super) join: Option<Join>,
    /// The manager that this process joined through. A later process does not remember it.
    pub(super) join_address: Option<HostId>,
    pub(super) components: Components,
}

/// The content of a certificate, which is kept on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(crate) struct Identity {
    pub(crate) cluster: ClusterId,
    pub(crate) node: NodeId,
    pub(crate) role: NodeRole,
    pub(crate) validity: Validity,
}

/// Whether the agent and the manager of a node work.
#[derive(Clone, Debug)]
pub(super) enum Components {
    /// Not yet. The engine reports the error of an earlier attempt until they do.
    Starting {
        error: Option<String>,
    },
    Ready,
    /// They have ended. Without a timer, only the next engine process starts them again.
    Failed {
        error: String,
        restart: Option<TimerId>,
        were_ready: bool,
    },
}

impl Phase {
    pub(super) fn member(&self) -> Option<&Membership> {
        match self {
            Phase::Member(member) => Some(member),
            Phase::Outside { .. } | Phase::Joining { .. } => None,
        }
    }

    pub(super) fn member_mut(&mut self) -> Option<&mut Membership> {
        match self {
            Phase::Member(member) => Some(member),
            Phase::Outside { .. } | Phase::Joining { .. } => None,
        }
    }

    /// How the host is joining a swarm, if it is.
    pub(super) fn join(&self) -> Option<&Join> {
        match self {
            Phase::Outside { .. } => None,
            Phase::Joining { join, .. } => Some(join),
            Phase::Member(member) => member.join.as_ref(),
        }
    }

    /// Why the host failed to join, or why its components have failed.
    pub(super) fn error(&self) -> Option<&str> {
        match self {
            Phase::Outside { error } => error.as_deref(),
            Phase::Joining { .. } => None,
            Phase::Member(Membership { components, .. }) => match components {
                Components::Starting { error } => error.as_deref(),
                Components::Ready => None,
                Components::Failed { error, .. } => Some(error),
            },
        }
    }

    /// The host has a certificate from now on. An earlier error stands until its components are ready.
    pub(super) fn certify(&mut self, identity: Identity) -> &mut Membership {
        let components = Components::Starting { error: self.error().map(str::to_owned) };
        *self = Phase::Member(Membership { identity, join: None, join_address: None, components });
        self.member_mut().expect("set above")
    }

    /// The engine process has ended. The next one continues with the certificate, if there is one.
    pub(super) fn end_process(&mut self) {
        match self {
            Phase::Outside { .. } | Phase::Joining { .. } => *self = Phase::Outside { error: None },
            Phase::Member(member) => {
                member.join_address = None;
                member.components = Components::Starting { error: None };
                member.join.iter_mut().for_each(Join::end_process);
            }
        }
    }
}

impl Components {
    /// True from the time at which they are ready until they start again.
    pub(super) fn were_ready(&self) -> bool {
        matches!(self, Components::Ready | Components::Failed { were_ready: true, .. })
    }

    /// True if they have failed and will restart.
    pub(super) fn await_restart(&self) -> bool {
        matches!(self, Components::Failed { restart: Some(_), .. })
    }

    /// Marks the components as starting, for the first time or once more.
    pub(super) fn start(&mut self) {
        if let Components::Failed { error, .. } = self {
            *self = Components::Starting { error: Some(std::mem::take(error)) };
        } else if let Components::Ready = self {
            *self = Components::Starting { error: None };
        }
    }

    /// Takes the pending restart, unless it was cancelled.
    pub(super) fn take_restart(&mut self) -> Option<TimerId> {
        match self {
            Components::Failed { restart, .. } => restart.take(),
            Components::Starting { .. } | Components::Ready => None,
        }
    }

    /// Cancels the pending restart.
    pub(super) fn cancel_restart(&mut self, effects: &mut Effects) {
        if let Some(timer) = self.take_restart() {
            effects.cancel_timer(timer);
        }
    }
}
