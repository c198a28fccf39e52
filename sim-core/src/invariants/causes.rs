//! Every chain of causes ends at a command, a fault or the start of the run.
//!
//! A cause is an earlier fact, so every chain ends at the start. A fact may name the start itself as its
//! cause only if it comes from outside the cluster, or from a state that has lasted since the start: a
//! running process, for example, may hold an election by bad luck alone. Changes of services, tasks and
//! networks always have another cause, unless the swarm has services from the start, or a session has failed by
//! bad luck. This is checked for each fact, so it holds for every chain.

use super::Invariant;
use crate::kernel::{SimTime, SortedSet};
use crate::model::{Fact, FactId, FactRecord, Setup, TaskState};

/// The earlier facts that the next one is compared with.
#[derive(Clone, Debug)]
pub(super) struct CauseChains {
    last: Option<(FactId, SimTime)>,
    /// Faults so far. A repair may name the fault that it ends as its cause.
    faults: SortedSet<FactId>,
    has_services_from_the_start: bool,
    /// True once a session has had the start as its cause. Its registration rewrites the node without a fact, and the
    /// constraint enforcer and the global orchestrator react to that.
    has_uncaused_session: bool,
}

impl CauseChains {
    pub(super) fn of(setup: &Setup) -> Self {
        let has_services_from_the_start = !setup.initial.existing.services.is_empty();
        CauseChains {
            last: None,
            faults: SortedSet::new(),
            has_services_from_the_start,
            has_uncaused_session: false,
        }
    }

    /// Checks that an event has the next id, and is not earlier than the last one. A fault may take two ids.
    fn follow(&mut self, id: FactId, time: SimTime) -> Result<(), String> {
        match self.last.replace((id, time)) {
            Some((last, before))
                if !(last.0 + 1..=last.0 + 1 + u64::from(self.faults.contains(&last))).contains(&id.0)
                    || time < before =>
            {
                Err(format!("fact {id:?} at {time} follows {last:?} at {before}"))
            }
            Some(_) | None => Ok(()),
        }
    }
}

/// The causes that a kind of fact may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CauseOrigin {
    /// The fact is the start itself.
    Start,
    /// It comes from outside the cluster, so nothing inside can be its cause.
    Outside,
    /// The start may be its only cause: a process has been running since then, or a host has been off.
    SinceStart,
    /// Like `Reason`, but it can also follow from a write of a node that no fact records.
    NodeWrite,
    /// It always has a cause other than the start.
    Reason,
}

impl Invariant for CauseChains {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        let FactRecord { id, time, cause, fact, .. } = record;
        self.follow(*id, *time)?;
        let is_root = *cause == FactId::START;
        let is_fault = matches!(fact, Fact::Fault { .. });
        self.has_uncaused_session |= is_root && matches!(fact, Fact::Session { .. });
        let fits = match origin(fact) {
            CauseOrigin::Start => *id == FactId::START && is_root,
            CauseOrigin::Outside => cause < id && (is_root || (is_fault && self.faults.contains(cause))),
            CauseOrigin::SinceStart => cause < id,
            CauseOrigin::NodeWrite if self.has_uncaused_session => cause < id,
            CauseOrigin::Reason | CauseOrigin::NodeWrite => {
                cause < id && (!is_root || self.has_services_from_the_start)
            }
        };
        if !fits {
            return Err(format!("fact {id:?} ({fact:?}) is caused by {cause:?}"));
        }
        if is_fault {
            self.faults.insert(*id);
        }
        Ok(())
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "all other facts are consequences")]
fn origin(fact: &Fact) -> CauseOrigin {
    match fact {
        Fact::Start => CauseOrigin::Start,
        Fact::Command { .. } | Fact::Traffic { .. } | Fact::Fault { .. } | Fact::Note { .. } => {
            CauseOrigin::Outside
        }
        _ if fact.is_detail() => CauseOrigin::SinceStart,
        Fact::RaftRole { .. }
        | Fact::Leadership { .. }
        | Fact::Manager { .. }
        | Fact::RaftMember { .. }
        | Fact::NodeFailed { .. }
        | Fact::Lost { .. }
        | Fact::Session { .. }
        | Fact::NodeStatus { .. }
        | Fact::NodeUpdated { .. }
        | Fact::TaskState { to: TaskState::Orphaned, .. }
        | Fact::RequestsFailed(_) => CauseOrigin::SinceStart,
        Fact::TaskCreated { .. }
        | Fact::TaskAssigned { .. }
        | Fact::TaskDesired { .. }
        | Fact::TaskState { .. } => CauseOrigin::NodeWrite,
        _ => CauseOrigin::Reason,
    }
}
