//! What the owner of a player learns of its actions, what a mission forbids it, and how it is interrupted.
use std::sync::atomic::{AtomicBool, Ordering};

use reports::say;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::{ServiceCommand, SpecChange, StackCommand};
use sim_core::model::setup::{Exchange, Printed};
use sim_core::model::{DockerCommand, ServiceMode};

use super::super::action::{Action, ActionKind, Performed};
use super::{Player, PlayerWorkbench};
use crate::Cluster;

/// The remark that recommends `why`.
const RECOMMENDS_WHY: &str = "shell-curl-why";
/// How much virtual time passes between two checks for an interrupt.
const INTERRUPT_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// The restrictions that the owner of a player has set. They outlast a new start of the player.
#[derive(Clone, Copy, Default)]
pub(super) struct Rules {
    /// True if `why` explains nothing.
    hides_past: bool,
    /// The most tasks that one command, or all services together, may ask for.
    tasks_max: Option<u64>,
    /// While this flag is set, no time passes and no statement begins.
    interrupt: Option<&'static AtomicBool>,
}

impl Rules {
    pub(super) fn is_interrupted(&self) -> bool {
        self.interrupt.is_some_and(|flag| flag.load(Ordering::SeqCst))
    }

    /// Runs a cluster up to a time, or until it is interrupted.
    pub(super) fn advance(&self, cluster: &mut Cluster, end: SimTime) {
        let mut reached = cluster.now();
        while reached < end && !self.is_interrupted() {
            reached = if self.interrupt.is_some() { end.min(reached + INTERRUPT_INTERVAL) } else { end };
            cluster.run_for(reached.since(cluster.now()));
        }
    }
}

/// The actions of a cluster. A player that starts again has a new one.
#[derive(Clone, Default)]
pub(super) struct ActionLog {
    /// The actions since the last call of [`Player::take_actions`].
    actions: Vec<AppliedAction>,
    was_taken: bool,
    has_refused: bool,
}

/// An action that was applied.
#[derive(Clone)]
pub(crate) struct AppliedAction {
    pub(crate) at: SimTime,
    pub(crate) action: Action,
    /// The hash of all facts after it.
    pub(crate) trace_hash: u64,
}

impl PlayerWorkbench {
    /// `None` if the action asks for too many tasks, or an earlier one has.
    pub(super) fn apply_and_log(&mut self, action: Action) -> Option<Performed> {
        if self.has_too_many_tasks()
            || self.wording.rules.tasks_max.is_some_and(|max| asked_for(&action) > max)
        {
            self.log.has_refused = true;
            return None;
        }
        let performed = action.apply(&mut self.cluster);
        let (at, trace_hash) = (self.cluster.now(), self.cluster.simulation().trace_hash());
        self.log.actions.push(AppliedAction { at, action, trace_hash });
        Some(performed)
    }

    fn has_too_many_tasks(&self) -> bool {
        self.log.has_refused || self.wording.rules.tasks_max.is_some_and(|max| wanted(&self.cluster) > max)
    }

    /// Refuses `why` where it would solve a mission.
    pub(super) fn may_explain(&self) -> Result<(), String> {
        if self.wording.rules.hides_past { Err(say!(self.wording.locale, "mission-no-why")) } else { Ok(()) }
    }
}

impl Player {
    /// The actions since the last call. If the player has started again since then, or this is the first call, also the
    /// cluster at time zero to which they belong.
    pub(crate) fn take_actions(&mut self) -> (Option<Cluster>, Vec<AppliedAction>) {
        let is_new = !std::mem::replace(&mut self.bench.log.was_taken, true);
        let start = || Player::at_start(self.base.clone(), self.source.clone(), self.bench.wording.clone());
        (is_new.then(|| start().bench.cluster), std::mem::take(&mut self.bench.log.actions))
    }

    /// The time of the latest script.
    pub(crate) fn last_script(&self) -> SimTime {
        self.source.scripts.last().map_or(SimTime::ZERO, |(at, ..)| *at)
    }

    /// Sets the flag that interrupts the player, which is of no further use after an interrupt.
    pub(in crate::lab) fn stop_on(&mut self, interrupt: Option<&'static AtomicBool>) {
        self.bench.wording.rules.interrupt = interrupt;
    }

    pub(in crate::lab) fn limit_tasks(&mut self, more: u64) {
        self.bench.wording.rules.tasks_max = Some(wanted(self.cluster()).saturating_add(more));
    }

    pub(in crate::lab) fn has_too_many_tasks(&self) -> bool {
        self.bench.has_too_many_tasks()
    }

    pub(in crate::lab) fn hide_past(&mut self) {
        self.bench.wording.rules.hides_past = true;
    }

    /// Removes the remarks that recommend `why`, if that explains nothing.
    pub(crate) fn withhold_hints(&self, exchanges: &mut [Exchange]) {
        for exchange in exchanges.iter_mut().filter(|_| self.bench.wording.rules.hides_past) {
            exchange.output.retain(|piece| !matches!(piece, Printed::Note(RECOMMENDS_WHY, _)));
        }
    }
}

impl super::Wording {
    /// Sets whether `why` refuses to explain anything.
    pub(crate) fn hiding_past(self, hides_past: bool) -> Self {
        Self { rules: Rules { hides_past, ..self.rules }, ..self }
    }
}

/// The tasks that the services of a cluster ask for.
fn wanted(cluster: &Cluster) -> u64 {
    let services = cluster.store().into_iter().flat_map(|store| store.services());
    services.map(|service| tasks_of(service.spec.mode)).fold(0, u64::saturating_add)
}

/// A global service counts once.
fn tasks_of(mode: ServiceMode) -> u64 {
    match mode {
        ServiceMode::Replicated { replicas } => replicas,
        ServiceMode::ReplicatedJob { total_completions, .. } => total_completions,
        ServiceMode::Global | ServiceMode::GlobalJob => 1,
    }
}

/// The tasks that an action asks for.
#[expect(clippy::wildcard_enum_match_arm, reason = "other commands name no number of tasks")]
fn asked_for(action: &Action) -> u64 {
    let ActionKind::Docker(docker) = &action.0 else { return 0 };
    let replicas = |change: &SpecChange| if let SpecChange::Replicas(count) = change { *count } else { 0 };
    let counts: Vec<u64> = match &docker.command {
        DockerCommand::Service(ServiceCommand::Create(create) | ServiceCommand::Replace(create)) => {
            vec![tasks_of(create.spec.mode)]
        }
        DockerCommand::Service(ServiceCommand::Update { changes, .. }) => {
            changes.iter().map(replicas).collect()
        }
        DockerCommand::Service(ServiceCommand::Scale { replicas, .. }) => {
            replicas.iter().map(|(_, count)| *count).collect()
        }
        DockerCommand::Stack(StackCommand::Deploy(deploy)) => {
            deploy.services.iter().map(|create| tasks_of(create.spec.mode)).collect()
        }
        _ => Vec::new(),
    };
    counts.into_iter().fold(0, u64::saturating_add)
}
