//! What the page needs of a run that no fact reports.
use std::sync::Arc;

use sim_core::View;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, Node, ObjectId, RaftRole, ServiceId, Task};

use super::json::Table;
use super::micros;

/// The time between two samples of the logs is the time so far divided by this. The end of a live run is not known.
const INTERVAL_SHARE: u64 = 200;
/// The shortest time between two samples of the logs.
const INTERVAL_MIN: SimDuration = SimDuration::from_millis(100);

/// Observes a run for the page.
#[derive(Clone, Debug, Default)]
pub struct PageView {
    /// The cluster at the start.
    pub(super) initial_state: InitialState,
    pub(super) terminal: super::terminal::Terminal,
    has_started: bool,
    next: SimTime,
    /// For each sample, the length of each manager's log and its commit index.
    logs: Vec<(SimTime, Vec<LogEnd>)>,
}

/// The cluster at the start.
#[derive(Clone, Debug, Default)]
pub(super) struct InitialState {
    pub(super) nodes: Vec<Arc<Node>>,
    pub(super) services: Vec<ServiceId>,
    pub(super) tasks: Vec<Arc<Task>>,
    pub(super) members: Vec<(HostId, RaftRole, u64)>,
}

/// The end of a manager's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct LogEnd {
    host: HostId,
    last: u64,
    commit: u64,
}

impl PageView {
    /// Samples the cluster at the end of an instant.
    pub fn look(&mut self, now: SimTime, view: View<'_>) {
        if !self.has_started {
            self.has_started = true;
            let store = view.store();
            self.initial_state = InitialState {
                nodes: store.into_iter().flat_map(|store| store.nodes().cloned()).collect(),
                services: store
                    .into_iter()
                    .flat_map(|store| store.services().map(|service| service.id))
                    .collect(),
                tasks: store.into_iter().flat_map(|store| store.tasks().cloned()).collect(),
                members: view
                    .raft_members()
                    .iter()
                    .map(|member| (member.host, member.role, member.term))
                    .collect(),
            };
        }
        if now < self.next {
            return;
        }
        let interval = SimDuration::from_nanos(now.as_nanos() / INTERVAL_SHARE).max(INTERVAL_MIN);
        self.next = now + interval;
        let ends: Vec<LogEnd> = view
            .raft_members()
            .iter()
            .map(|member| LogEnd {
                host: member.host,
                last: member.log_tail.last().map_or(member.snapshot, |(_, index)| *index),
                commit: member.commit,
            })
            .collect();
        if self.logs.last().is_none_or(|(_, before)| *before != ends) {
            self.logs.push((now, ends));
        }
    }

    /// Gives the page's terminal the words that it completes and, for a run whose set-up has none, its lines.
    pub fn use_terminal(
        &mut self,
        words: Vec<String>,
        session: Option<Arc<sim_core::model::setup::ShellSession>>,
    ) {
        self.terminal = super::terminal::Terminal { words, session };
    }

    /// For each change: time, then host, last entry and commit index of each manager.
    pub(super) fn logs(&self) -> Table {
        let end = |log: &LogEnd| (log.host.index(), log.last, log.commit);
        let row =
            |(time, ends): &(SimTime, Vec<LogEnd>)| (micros(*time), ends.iter().map(end).collect::<Vec<_>>());
        self.logs.iter().map(row).collect()
    }
}
