//! One controller on its host: its ticks begin, are skipped or die with that host, and its requests are recorded.
use reports::analysis::controllers::{
    ControllerDefect, ControllerLog, LoggedRequest, RequestResult, RequestSummary, Tick, TickEnd,
};
use reports::locale::Locale;
use reports::wording::controllers::interruption_clause;
use reports::wording::time::time_as_written;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Stimulus;
use sim_core::model::{Fault, HostId};
use sim_core::run::HostState;

use super::exchange::{Exchange, Outcome};
use super::seam::{ApiRequest, EngineApi, Process, RequestKind, Resume, Yield};
use crate::cluster::{Cluster, Watcher, millis};
use crate::controllers::DeclaredController;
use crate::limits;

/// A process with its place in a run.
pub(super) struct Hosted {
    declared: DeclaredController,
    process: Box<dyn Process>,
    api: Box<dyn EngineApi>,
    next_tick: SimTime,
    round: Option<Round>,
    /// Losses of its disk before this time have been handled.
    disk_checked: SimTime,
}

/// A tick in progress.
struct Round {
    /// Its index in the log.
    tick: usize,
    /// How often the process has yielded in it.
    yields: u64,
    wait: Wait,
}

enum Wait {
    Sleep(SimTime),
    /// A request, and whether it is the last one of the tick in the log.
    Response(Exchange, bool),
}

/// The cluster with its observer, and the log of one controller.
pub(super) struct Context<'a> {
    pub(super) cluster: &'a mut Cluster,
    pub(super) watcher: &'a mut dyn Watcher,
    pub(super) log: &'a mut ControllerLog,
}

impl Hosted {
    pub(super) fn new(
        declared: DeclaredController,
        process: Box<dyn Process>,
        api: Box<dyn EngineApi>,
    ) -> Self {
        Hosted { next_tick: declared.from, declared, process, api, round: None, disk_checked: SimTime::ZERO }
    }

    pub(super) fn name(&self) -> &str {
        &self.declared.name
    }

    /// Does all that is due. Returns when it has to act again, unless a fault comes first.
    pub(super) fn act(&mut self, context: &mut Context<'_>) -> Result<SimTime, ControllerDefect> {
        let state = context.cluster.simulation.host_state(self.declared.host);
        if state == HostState::Off {
            self.die_with_host(context);
        }
        let is_up = !matches!(state, HostState::Off | HostState::Frozen);
        let mut due = if is_up { self.go_on(context)? } else { None };
        if self.next_tick <= context.cluster.now() {
            let at = self.next_tick;
            self.next_tick = at + self.declared.every;
            let end = match self.round {
                _ if !is_up => TickEnd::HostDown,
                Some(_) => TickEnd::Busy,
                None => TickEnd::Unfinished,
            };
            let begins = end == TickEnd::Unfinished;
            if !context.cluster.ends_at(at) {
                context.log.ticks.push(Tick { at, requests: Vec::new(), end });
                if begins {
                    self.resume((context.log.ticks.len() - 1, 0), Resume::Tick, context)?;
                    due = self.go_on(context)?;
                }
            }
        }
        Ok(due.map_or(self.next_tick, |due| due.min(self.next_tick)))
    }

    fn die_with_host(&mut self, context: &mut Context<'_>) {
        self.kill(TickEnd::HostLost, context.log);
        let setup = context.cluster.simulation.view().setup();
        let unchecked = self.disk_checked..context.cluster.now();
        self.disk_checked = unchecked.end;
        for entry in setup.timeline.iter().filter(|entry| unchecked.contains(&entry.at)) {
            if let Some(Fault::LoseDisk { hosts }) = entry.stimulus.fault().cloned()
                && hosts.contains(&self.declared.host)
            {
                self.process.lose_disk();
            }
        }
    }

    fn kill(&mut self, end: TickEnd, log: &mut ControllerLog) {
        self.process.kill();
        if let Some(round) = self.round.take() {
            log.ticks[round.tick].end = end;
        }
    }

    /// Continues the current tick as far as the present allows. Returns what time it waits for, unless it is over.
    fn go_on(&mut self, context: &mut Context<'_>) -> Result<Option<SimTime>, ControllerDefect> {
        while let Some(round) = &mut self.round {
            let tick = &mut context.log.ticks[round.tick];
            let reason = match &mut round.wait {
                Wait::Sleep(until) if context.cluster.now() < *until => return Ok(Some(*until)),
                Wait::Sleep(_) => Resume::Slept,
                Wait::Response(exchange, is_logged) => {
                    match exchange.advance(&mut *self.api, context.cluster, context.watcher) {
                        Outcome::Waiting(time) => return Ok(Some(time)),
                        Outcome::Killed => {
                            self.kill(TickEnd::Killed, context.log);
                            break;
                        }
                        Outcome::NotSimulated(reason) => {
                            return Err(not_simulated(&self.declared, tick, &reason));
                        }
                        Outcome::Ended(result) => {
                            if let Some(logged) = tick.requests.last_mut().filter(|_| *is_logged) {
                                logged.result = match &result {
                                    Ok(response) => response
                                        .error_message()
                                        .map_or(RequestResult::Ok, RequestResult::Error),
                                    Err(failure) => RequestResult::Failed(*failure),
                                };
                            }
                            Resume::Response(result)
                        }
                    }
                }
            };
            let place = (round.tick, round.yields);
            self.resume(place, reason, context)?;
        }
        Ok(None)
    }

    /// Lets the process compute, in the tick with an index, in which it has yielded so often.
    fn resume(
        &mut self,
        (tick, yields): (usize, u64),
        reason: Resume,
        context: &mut Context<'_>,
    ) -> Result<(), ControllerDefect> {
        let now = context.cluster.now();
        self.round = None;
        let wait = match self.process.resume(now, reason)? {
            Yield::Done { code, last_line } => {
                context.log.ticks[tick].end = TickEnd::Exited { code, last_line };
                return Ok(());
            }
            Yield::Sleep(span) => Wait::Sleep(now + span.max(millis(1))),
            Yield::Request(engine, request) => self.send(tick, engine, request, context),
        };
        if let Err(exceeded) = limits::CONTROLLER_REQUESTS.check(yields + 1) {
            let at = time_as_written(context.log.ticks[tick].at);
            let problem = format!("the controller {} does not end its tick at {at}: {exceeded}", self.name());
            return Err(ControllerDefect { problem, help: exceeded.help().to_owned() });
        }
        self.round = Some(Round { tick, yields: yields + 1, wait });
        Ok(())
    }

    /// Records a request, and begins the interrupt that the timeline has for it.
    fn send(&mut self, tick: usize, engine: HostId, request: ApiRequest, context: &mut Context<'_>) -> Wait {
        let Context { cluster, watcher, log } = context;
        let (tick, at) = (&mut log.ticks[tick], cluster.now());
        let kind = self.api.begin(cluster, engine, request);
        let mut exchange = Exchange::new(self.declared.host, engine, &kind, self.api.timeout(), at);
        let RequestKind::Step(summary) = kind else { return Wait::Response(exchange, false) };
        let planned = self
            .declared
            .interrupts
            .iter()
            .find(|planned| planned.tick == tick.at && planned.is_aimed_at(&summary, &tick.requests));
        let mut interrupt = planned.map(|planned| planned.interruption);
        interrupt.take_if(|planned| !exchange.interrupt(*planned, &summary, cluster, *watcher));
        if let Some(interruption) = interrupt {
            // The story tells it, and claims that must recover take it for a disturbance.
            let RequestSummary { words, .. } = &summary;
            let clause = interruption_clause(interruption, Locale::ENGLISH);
            let note = format!("controller {}, `{words}`: {clause}", self.name());
            cluster.enter(Stimulus::Note(note.into()), *watcher);
        }
        let engine =
            (engine != self.declared.host).then(|| cluster.objects().names().host(engine).to_owned());
        tick.requests.push(LoggedRequest { at, summary, engine, interrupt, result: RequestResult::None });
        Wait::Response(exchange, true)
    }
}

fn not_simulated(controller: &DeclaredController, tick: &Tick, reason: &str) -> ControllerDefect {
    let after =
        tick.requests.last().map(|last| format!(" (`docker {}`)", last.summary.words)).unwrap_or_default();
    ControllerDefect {
        problem: format!(
            "the controller {} cannot be tested beyond its tick at {}{after}: {reason}",
            controller.name,
            time_as_written(tick.at)
        ),
        help: "switch that part of the program off for the test".to_owned(),
    }
}

impl Cluster {
    /// True if nothing after a time can matter: the scenario ends there, and no claim looks beyond its end.
    fn ends_at(&self, time: SimTime) -> bool {
        self.invariants.list.is_empty()
            && time + SimDuration::from_nanos(1) > self.simulation.view().setup().until
    }
}
