//! The wait of a client for one service: its polls, and the conditions that end it.
use std::sync::Arc;

use super::ProgressEnd;
use super::display::{Display, DisplayState};
use super::screen::Screen;
use super::standing::TaskTable;
use crate::client::ClientError;
use crate::cluster::LeaderAnswer;
use crate::kernel::{SimDuration, SimTime};
use crate::model::details::ErrorKind;
use crate::model::spec::DEFAULT_MONITOR;
use crate::model::{Fact, Service, ServiceId, Subject, UpdateState};
use crate::store::Store;

/// Time between two polls.
const POLL: SimDuration = SimDuration::from_millis(200);
/// Number of polls without a change after which a client that waits for tasks sees nothing new until the next change.
const LOOKS_UNTIL_STABLE: u32 = 2;

/// True for changes of services, tasks and nodes in the store. Other facts do not affect the output of a client.
pub(super) fn may_concern(fact: &Fact) -> bool {
    let is_elsewhere = matches!(fact, Fact::Container { .. } | Fact::Backends { .. });
    !is_elsewhere && matches!(fact.subject(), Subject::Service(_) | Subject::Task(_) | Subject::Node(_))
}

/// The only service whose wait a fact can concern, if that is known.
pub(super) fn only_service(fact: &Fact, store: &Store) -> Option<ServiceId> {
    if let Subject::Task(task) = fact.subject() {
        return store.task(task)?.service;
    }
    if let Subject::Service(service) = fact.subject() { Some(service) } else { None }
}

/// A service that a client waits for.
#[derive(Clone, Debug, Default)]
pub(super) struct Awaited {
    pub(super) id: ServiceId,
    /// The name or id that the user typed.
    pub(super) name: String,
    /// The client runs `service scale` or `stack deploy`, whose errors name the service.
    pub(super) is_scaled: bool,
    /// The client shows no progress (`--quiet`).
    pub(super) is_quiet: bool,
}

/// The wait of a client for a service.
#[derive(Clone, Debug, Default)]
pub(super) struct Wait {
    awaited: Awaited,
    /// None once the service is removed.
    service: Option<Arc<Service>>,
    table: TaskTable,
    display: Option<Display>,
    screen: Screen,
    pub(super) began: SimTime,
    pub(super) next_look: SimTime,
    looks_since_change: u32,
    converged: bool,
    converged_at: Option<SimTime>,
    monitor: SimDuration,
    rolling_back: bool,
    /// Message to show when all tasks run.
    last_word: Option<String>,
}

impl Wait {
    /// Starts to follow the service.
    pub(super) fn begin(awaited: Awaited, now: SimTime, store: &Store, seed: u64) -> Self {
        let mut wait =
            Wait { awaited, began: now, next_look: now, monitor: DEFAULT_MONITOR, ..Wait::default() };
        wait.read_service(store, seed);
        wait
    }

    /// Starts to poll this service, after the wait for another one.
    pub(super) fn begin_looking(&mut self, now: SimTime) {
        (self.began, self.next_look) = (now, now);
    }

    pub(super) fn id(&self) -> ServiceId {
        self.awaited.id
    }

    pub(super) fn lines(&self) -> Vec<String> {
        self.screen.lines().filter(|_| !self.awaited.is_quiet).collect()
    }

    /// Processes a fact. `store` already contains its effect.
    pub(super) fn fact(&mut self, fact: &Fact, store: &Store, seed: u64) {
        if let Fact::ServiceUpdated { service }
        | Fact::ServiceUpdateStatus { service, .. }
        | Fact::ServiceRemoved { service } = fact
            && *service == self.id()
        {
            self.read_service(store, seed);
        }
        let Some(service) = &self.service else { return };
        if let Fact::TaskCreated { task, .. }
        | Fact::TaskAssigned { task, .. }
        | Fact::TaskState { task, .. }
        | Fact::TaskDesired { task, .. }
        | Fact::TaskRemoved { task } = fact
        {
            if self.table.refresh(*task, service, store, seed) {
                self.looks_since_change = 0;
            }
        } else if let Fact::NodeStatus { node, .. }
        | Fact::NodeDesiredRole { node, .. }
        | Fact::NodeUpdated { node }
        | Fact::NodeRemoved { node } = fact
        {
            self.table.refresh_node(*node, service, store, seed);
            self.looks_since_change = 0;
        }
    }

    fn read_service(&mut self, store: &Store, seed: u64) {
        let service = store.service(self.id()).cloned();
        let before = std::mem::replace(&mut self.service, service);
        self.looks_since_change = 0;
        let Some(service) = &self.service else { return };
        if before.is_none_or(|before| before.spec_version != service.spec_version) {
            self.table.rebuild(service, store, seed);
        }
    }

    /// Runs all polls before a time, up to the one that ends the wait. `reach` is the answer that requests
    /// have been getting since the instant beside it: a request sent earlier gets its answer then. If a
    /// manager finds no leader, its engine ends the call after `limit` (spec control-plane 3.6).
    pub(super) fn look_before(
        &mut self,
        time: SimTime,
        (reach, since): (&LeaderAnswer, SimTime),
        limit: SimDuration,
        seed: u64,
    ) -> Option<(SimTime, ProgressEnd)> {
        while self.next_look < time {
            let asked = self.next_look;
            let now = asked.max(since);
            match reach {
                LeaderAnswer::Answered => {}
                LeaderAnswer::Silent => return None,
                LeaderAnswer::Leaderless => {
                    let end = asked + limit;
                    return (end < time)
                        .then(|| (end, ProgressEnd::Failed(ClientError::TimedOut.message(seed))));
                }
                LeaderAnswer::Refused(error) => return Some((now, ProgressEnd::Failed(error.message(seed)))),
            }
            self.next_look = now + POLL;
            if let Some(end) = self.look(now, seed) {
                return Some((now, end));
            }
            self.looks_since_change += 1;
            if self.is_idle() {
                self.skip_looks_before(time);
            }
        }
        None
    }

    /// The end of a wait, with the error as the client prints it.
    pub(super) fn with_printed_error(&self, mut end: ProgressEnd) -> ProgressEnd {
        if let ProgressEnd::Failed(text) = &mut end
            && self.awaited.is_scaled
        {
            *text = format!("{}: {text}", self.awaited.name);
        }
        end
    }

    /// True if further polls would see the same as the last one.
    fn is_idle(&self) -> bool {
        !self.converged && self.looks_since_change >= LOOKS_UNTIL_STABLE
    }

    fn skip_looks_before(&mut self, time: SimTime) {
        let left = time.since(self.next_look.min(time)).as_nanos();
        let looks = left.div_ceil(POLL.as_nanos());
        self.next_look += SimDuration::from_nanos(looks * POLL.as_nanos());
    }

    /// Polls the service once.
    fn look(&mut self, now: SimTime, seed: u64) -> Option<ProgressEnd> {
        let Some(service) = self.service.clone() else {
            let text = format!("service {} not found", self.awaited.name);
            return Some(ProgressEnd::Failed(ClientError::engine(ErrorKind::NotFound, text).message(seed)));
        };
        if let Some(monitor) = service.spec.update.and_then(|update| update.monitor) {
            self.monitor = monitor;
        }
        if let Some(end) = self.look_at_update(&service) {
            return Some(end);
        }
        if self.converged && self.converged_at.is_some_and(|at| now.since(at) >= self.monitor) {
            self.screen.write("verify", format!("Service {} converged", self.awaited.name));
            if let Some(word) = self.last_word.take() {
                self.screen.write("rollback", word);
            }
            return Some(ProgressEnd::Converged);
        }
        let display = self.display.get_or_insert_with(|| Display::new(service.spec.mode));
        let scene =
            DisplayState { service: &service, table: &self.table, seed, rolling_back: self.rolling_back };
        self.converged = display.draw(&scene, &mut self.screen);
        if self.converged && service.job_status.is_some() {
            self.screen.write("", "job complete");
            return Some(ProgressEnd::JobComplete);
        }
        self.verify(now);
        None
    }

    /// Handles the state of an update, which may end the wait.
    fn look_at_update(&mut self, service: &Service) -> Option<ProgressEnd> {
        let status = service.update_status.as_ref()?;
        match status.state {
            UpdateState::Updating => self.rolling_back = false,
            UpdateState::Completed if !self.converged => return Some(ProgressEnd::UpdateOver),
            UpdateState::Completed => {}
            UpdateState::Paused => {
                return Some(ProgressEnd::Failed(format!("service update paused: {}", status.message)));
            }
            UpdateState::RollbackStarted => {
                if !self.rolling_back && !status.message.is_empty() {
                    self.screen.write("rollback", &*status.message);
                }
                self.rolling_back = true;
            }
            UpdateState::RollbackPaused => {
                return Some(ProgressEnd::Failed(format!("service rollback paused: {}", status.message)));
            }
            UpdateState::RollbackCompleted => {
                if !self.converged {
                    self.last_word = Some(status.message.to_string());
                }
                self.rolling_back = true;
            }
        }
        None
    }

    /// Starts the monitor period when all tasks run, and ends it when one of them fails.
    fn verify(&mut self, now: SimTime) {
        if !self.converged {
            if self.converged_at.take().is_some() {
                self.screen.write("verify", "Detected task failure");
            }
            return;
        }
        let since = *self.converged_at.get_or_insert(now);
        let stable = now.since(since);
        if stable <= self.monitor {
            let seconds = (self.monitor.as_nanos() - stable.as_nanos()) / 1_000_000_000 + 1;
            let text = format!("Waiting {seconds} seconds to verify that tasks are stable...");
            self.screen.write("verify", text);
        }
    }
}
