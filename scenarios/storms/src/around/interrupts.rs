//! The faults that a search aims at controllers: at each of their requests, and shortly before their ticks.
use reports::analysis::controllers::{ControllerLog, InterruptKind, Interruption, LoggedRequest, Tick};
use reports::locale::Locale;
use reports::wording::controllers::interruption_clause;
use scenarios::When;
use scenarios::controllers::DeclaredController;
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Stimulus;

use super::base::Base;
use super::case::Case;
use super::moments::Aim;
use super::own_run::second;
use super::step::{SHORT_SECONDS, Step, exact_seconds};

/// The undisturbed ticks that each controller gets after the faults, before what it has achieved is judged.
pub const RECOVERY_TICKS: u64 = 2;
/// How long Swarm gets after the repair of a fault, before such a tick.
const SWARM_RECOVERY: SimDuration = SimDuration::from_secs(20);
/// A manager that returns may be heard only after the longest pause between two attempts to connect, and then force an election.
const LATE_ELECTION: SimDuration = SimDuration::from_secs(180);
/// How long the leader is cut off: longer than an election, and than the 20 s for which an engine waits.
const LEADER_LOSS: SimDuration = SimDuration::from_secs(30);
/// A fault comes so long before a tick that Swarm has not reacted yet, and a crash also so long that it has.
pub(super) const JUST_BEFORE_SECONDS: u64 = 2;
const WELL_BEFORE_SECONDS: u64 = 20;
/// A pause lasts this long beyond the command that it lets pass.
const BEYOND_COMMAND_SECONDS: u64 = 1;

/// A fault at one request of a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Interrupt {
    controller: String,
    tick: SimTime,
    /// The number of the request in its tick, from 1.
    pub(super) request: usize,
    pub(super) interruption: Interruption,
    /// When the request was made, and what it was, in the run at which this is aimed.
    pub(super) at: SimTime,
    words: String,
    /// Its number among the requests of its tick that have the same words.
    occurrence: usize,
    /// True if its entry names the request by its words, which finds it again in a changed program.
    pub(super) is_named: bool,
}

impl Interrupt {
    /// Its entry in the timeline.
    pub(super) fn entry(&self) -> Value {
        let Interruption { kind, lasts } = self.interruption;
        let mut table = json!({ "controller": self.controller });
        if self.is_named {
            table["command"] = self.words.clone().into();
        }
        if !self.is_named || self.occurrence > 1 {
            table["request"] = if self.is_named { self.occurrence } else { self.request }.into();
        }
        table["by"] = kind.word().into();
        if kind.has_duration() {
            table["for"] = format!("{}s", lasts.as_secs()).into();
        }
        json!({ "at": self.tick.to_string(), "interrupt": table })
    }

    /// `at 30 s, request 2 of rotate (node inspect worker-1): its answer is lost`
    pub(super) fn words(&self) -> String {
        let Interrupt { controller, request, words, .. } = self;
        let clause = interruption_clause(self.interruption, Locale::ENGLISH);
        format!("at {}, request {request} of {controller} ({words}): {clause}", exact_seconds(self.tick))
    }

    pub(super) fn end(&self) -> SimTime {
        self.at + self.interruption.lasts
    }
}

impl Base {
    /// The interrupts that can hit the request with an index in a tick.
    pub(super) fn interrupts(&self, log: &ControllerLog, tick: &Tick, index: usize) -> Vec<Interrupt> {
        use InterruptKind::{Change, Crash, Fail, Kill, KillAfter, LoseAnswer, LoseLeader, Pause};
        let request = &tick.requests[index];
        let hosts = &self.targets.hosts;
        let is_spared =
            self.bounds.spares_managers && hosts.iter().any(|host| host.name == log.host && host.is_manager);
        let has_followers = hosts.iter().filter(|host| host.is_manager).count() > 1;
        let at_once = |is_possible: bool| is_possible.then_some(SimDuration::ZERO);
        let kinds = [
            (Kill, at_once(true)),
            (Fail, at_once(true)),
            // To its sender, a read without an answer is one that has failed.
            (LoseAnswer, at_once(request.summary.is_write)),
            (KillAfter, at_once(request.summary.is_write)),
            (Change, at_once(index > 0 && request.summary.rival_change.is_some())),
            (Pause, self.pause_past_command(log, tick, request).filter(|_| index > 0)),
            (Crash, (!is_spared).then_some(SimDuration::from_secs(SHORT_SECONDS))),
            (LoseLeader, (has_followers && !self.bounds.spares_managers).then_some(LEADER_LOSS)),
        ];
        let occurrence = tick.requests[..=index]
            .iter()
            .filter(|other| other.summary.words == request.summary.words)
            .count();
        let mut interrupts = Vec::new();
        for (kind, lasts) in kinds {
            interrupts.extend(lasts.map(|lasts| Interrupt {
                controller: log.name.clone(),
                tick: tick.at,
                request: index + 1,
                interruption: Interruption { kind, lasts },
                at: request.at,
                words: request.summary.words.clone(),
                occurrence,
                is_named: false,
            }));
        }
        interrupts
    }

    /// How long a request has to wait so that the scenario's next docker command comes first, if that is before the next tick.
    fn pause_past_command(
        &self,
        log: &ControllerLog,
        tick: &Tick,
        request: &LoggedRequest,
    ) -> Option<SimDuration> {
        let every = self.controllers().iter().find(|controller| controller.name == log.name)?.every;
        let command = self.command_times().find(|time| *time > request.at && *time <= tick.at + every)?;
        Some(SimDuration::from_secs(
            second(command) - request.at.since(SimTime::ZERO).as_secs() + BEYOND_COMMAND_SECONDS,
        ))
    }

    /// The times of the scenario's own docker commands, in order.
    pub(super) fn command_times(&self) -> impl Iterator<Item = SimTime> {
        let timeline = self.scenario.setup.timeline.iter();
        timeline.filter(|entry| matches!(entry.stimulus, Stimulus::Commands { .. })).map(|entry| entry.at)
    }

    /// The faults of hosts and tasks that can come shortly before a tick.
    pub(super) fn steps_before(&self, tick: &Tick) -> Vec<Step> {
        let mut steps = Vec::new();
        for lead in [JUST_BEFORE_SECONDS, WELL_BEFORE_SECONDS] {
            let Some(at) = second(tick.at).checked_sub(lead).filter(|at| *at >= self.calm) else { continue };
            let possible = self.targets.steps(&self.bounds, &[], (at, Aim::Tick));
            steps.extend(possible.into_iter().filter(|step| {
                let is_noticed = step.is_crash() && step.lasts != Some(SHORT_SECONDS);
                (step.is_fault() || self.bounds.names_commands) && (lead == JUST_BEFORE_SECONDS || is_noticed)
            }));
        }
        steps
    }

    /// The controllers of the scenario.
    #[must_use]
    pub fn controllers(&self) -> &[DeclaredController] {
        self.scenario.controllers.as_slice()
    }

    /// When every controller has begun its [`RECOVERY_TICKS`] after the faults of a case. `elections` has the times at which managers
    /// have found a leader in its run.
    pub(super) fn recovered(&self, case: &Case, elections: &[SimTime]) -> SimTime {
        let mut calm = SimTime::ZERO;
        for step in &case.steps {
            let end = if step.end() == u64::MAX { step.at } else { step.end() };
            calm = calm.max(SimTime::from_secs(end) + SWARM_RECOVERY);
        }
        for interrupt in &case.interrupts {
            let recovery =
                if interrupt.interruption.kind.hits_cluster() { SWARM_RECOVERY } else { SimDuration::ZERO };
            calm = calm.max(interrupt.end() + recovery + SimDuration::from_nanos(1));
        }
        if case.hits_cluster()
            && let Some(last) = elections.iter().rfind(|time| **time <= calm + LATE_ELECTION)
        {
            calm = calm.max(*last + SWARM_RECOVERY);
        }
        let last_tick = |controller: &DeclaredController| {
            controller.tick_from(calm) + controller.every.times(RECOVERY_TICKS - 1)
        };
        self.controllers().iter().map(last_tick).max().unwrap_or(calm)
    }

    /// False for an expectation that asks for a state before the controllers could have recovered from the faults of a case.
    /// What must hold all the time is always judged, and so is a claim.
    pub(super) fn can_judge(&self, case: &Case, elections: &[SimTime], property: usize) -> bool {
        let expectation = self.scenario.expectations.get(property).filter(|_| self.keeps_expectations());
        let Some(expectation) = expectation else { return true };
        let due = expectation.when.last().unwrap_or(self.scenario.setup.until);
        let is_about_period = matches!(expectation.when, When::Always(..) | When::Never(..) | When::Over(..))
            || expectation.objectives().next().is_some();
        if is_about_period { case.begin() < due } else { self.recovered(case, elections) < due }
    }
}
