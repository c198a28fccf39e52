//! Kinds of facts that chains of causes lead through.
mod late;

use sim_core::model::{ContainerEvent, Fact};

pub(crate) use self::late::{is_heartbeat_timeout, late_effect};

/// True if a fact that is the cause of another one is a fault. The note of an author causes nothing.
pub(crate) fn is_fault_cause(cause: &Fact) -> bool {
    sim_core::internal::is_fault_or_note(cause)
}

/// True if a container has exited, or was lost with its host.
pub(crate) fn ends_container(fact: &Fact) -> bool {
    matches!(fact, Fact::Container { event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. })
}
