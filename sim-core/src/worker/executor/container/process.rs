//! The running process of a container: when it will end, and its health.
//!
//! Scheduled events are kept together with their cause, so that a later engine process can schedule them again.
use super::Owner;
use crate::kernel::{Digest, SimDuration, SimTime, StateDigest};
use crate::model::initial_state::FailureEnd;
use crate::model::setup::{Exit, Needs};
use crate::model::{ContainerEvent, FactId};
use crate::protocol::{AgentTimer, Effects};
use crate::worker::alarm::Alarm;
use crate::worker::executor::health::{HealthCheck, HealthVerdict};

/// The default grace period between the stop signal and the kill (spec control-plane 1.3).
const STOP_GRACE_DEFAULT: SimDuration = SimDuration::from_secs(10);

/// A running process.
#[derive(Clone, Debug)]
pub(in crate::worker::executor) struct Process {
    started_at: SimTime,
    /// True once it has received the stop signal.
    signalled: bool,
    health: Health,
    /// How and when the process ends, if that is already known.
    end: Option<(ProcessEnd, ScheduledMoment)>,
    /// The next change of its health.
    checkup: Option<(Checkup, ScheduledMoment)>,
    /// Set if the engine has died and its successor will stop the container: the fact of that death.
    doomed: Option<FactId>,
    /// True if another process follows, because a user restarts the container.
    comes_back: bool,
    /// True after a stop by hand.
    stopped_by_hand: bool,
    /// True if its program cannot use its data, and is about to exit.
    has_given_up: bool,
}

/// The health of a process, as the engine sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(in crate::worker::executor) enum Health {
    /// There is no health check.
    Unchecked,
    /// It has not been healthy yet.
    Starting,
    Healthy,
    Unhealthy,
}

/// How a process ends.
#[derive(Clone, Copy, Debug)]
pub(super) struct ProcessEnd {
    pub(super) code: i32,
    /// True if it did not stop within the grace period.
    pub(super) overdue: bool,
}

impl ProcessEnd {
    /// It is killed from outside.
    pub(super) const BY_FORCE: ProcessEnd = ProcessEnd { code: 137, overdue: false };
    /// It is killed after the grace period.
    const OVERDUE: ProcessEnd = ProcessEnd { code: 137, overdue: true };
}

/// A scheduled event that concerns the health of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Checkup {
    Becomes(HealthVerdict),
    /// The delay before the stop of an unhealthy process is over.
    Stop,
}

/// A scheduled time, and the fact that led to it.
#[derive(Clone, Copy, Debug, StateDigest)]
struct ScheduledMoment {
    alarm: Alarm,
    cause: FactId,
}

impl Process {
    /// Starts a process.
    pub(super) fn start(owner: Owner<'_>, effects: &mut Effects) -> Self {
        owner.record_event(ContainerEvent::Started, effects);
        let mut process = Process::begin(owner, effects);
        if let Some(exit) = owner.open_data(false, effects) {
            process.give_up(exit, owner, effects);
        } else if let Some(exit) = owner.end_after_overlap(effects) {
            process.end_within(
                exit.after,
                ProcessEnd { code: i32::from(exit.code), overdue: false },
                owner,
                effects,
            );
        }
        process.fail_as_before(owner, effects);
        process
    }

    /// Lets the program exit as those of its service have done before the run, if they have.
    pub(super) fn fail_as_before(&mut self, owner: Owner<'_>, effects: &mut Effects) {
        let Some(&FailureEnd::Exit { code, after, becomes_healthy, .. }) =
            owner.site.failure(owner.task).map(|failure| &failure.end)
        else {
            return;
        };
        if let Some((_, moment)) = self.checkup.take_if(|_| !becomes_healthy) {
            moment.alarm.cancel(effects);
        }
        self.end_within(after, ProcessEnd { code, overdue: false }, owner, effects);
    }

    /// Lets a program that cannot use its data exit, before it has passed any health check.
    fn give_up(&mut self, exit: Exit, owner: Owner<'_>, effects: &mut Effects) {
        self.has_given_up = true;
        if let Some((_, moment)) = self.checkup.take() {
            moment.alarm.cancel(effects);
        }
        let end = ProcessEnd { code: i32::from(exit.code), overdue: false };
        self.end_within(exit.after, end, owner, effects);
    }

    /// A process that is already running at the start of a run. It is healthy, and its age counts from now.
    pub(super) fn at_start(owner: Owner<'_>, effects: &mut Effects) -> Self {
        let mut process = Process::begin(owner, effects);
        if let Some((_, first)) = process.checkup.take() {
            first.alarm.cancel(effects);
        }
        if process.health == Health::Starting {
            process.health = Health::Healthy;
            process.schedule_decline(owner, effects);
        }
        process
    }

    fn begin(owner: Owner<'_>, effects: &mut Effects) -> Self {
        let (now, profile) = (effects.now(), owner.profile());
        let natural_end = || owner.site.setup.images.natural_end(&owner.task.spec.container);
        // What depends on other services cannot be scheduled in advance.
        let needs = owner.needs();
        let end = profile.exit.or_else(natural_end).filter(|_| needs.start.is_empty()).map(|exit| {
            let end = ProcessEnd { code: i32::from(exit.code), overdue: false };
            (end, owner.exit_at(now + exit.after, effects))
        });
        let check = owner.health_check();
        let checkup = check.filter(|_| needs.is_empty()).map(|check| {
            let (after, verdict) = check.first_verdict(&profile.health);
            (Checkup::Becomes(verdict), owner.checkup_at(now + after, effects))
        });
        let health = if check.is_some() { Health::Starting } else { Health::Unchecked };
        Process {
            started_at: now,
            signalled: false,
            health,
            end,
            checkup,
            doomed: None,
            comes_back: false,
            stopped_by_hand: false,
            has_given_up: false,
        }
    }

    pub(in crate::worker::executor) fn health(&self) -> Health {
        self.health
    }

    /// How the process ends, if its end is due.
    pub(super) fn due_end(&mut self, effects: &Effects) -> Option<ProcessEnd> {
        self.end.take_if(|(_, moment)| moment.alarm.is_due(effects)).map(|(end, _)| end)
    }

    /// The next health event, if it is due.
    pub(super) fn due_checkup(&mut self, effects: &Effects) -> Option<Checkup> {
        self.checkup.take_if(|(_, moment)| moment.alarm.is_due(effects)).map(|(checkup, _)| checkup)
    }

    /// Changes the health of the process.
    pub(super) fn becomes(&mut self, verdict: HealthVerdict, owner: Owner<'_>, effects: &mut Effects) {
        match verdict {
            HealthVerdict::Healthy => {
                self.health = Health::Healthy;
                owner.record_event(ContainerEvent::Healthy, effects);
                self.schedule_decline(owner, effects);
            }
            HealthVerdict::Unhealthy => {
                self.health = Health::Unhealthy;
                owner.record_event(ContainerEvent::Unhealthy, effects);
            }
        }
    }

    /// Schedules the moment at which a healthy process becomes unhealthy, if there is one.
    fn schedule_decline(&mut self, owner: Owner<'_>, effects: &mut Effects) {
        if !owner.needs().is_empty() {
            return;
        }
        let check = owner.health_check().expect("a healthy process has a health check");
        let decline = check.decline(&owner.profile().health, effects.now().since(self.started_at));
        self.checkup = decline.map(|age| {
            let at = self.started_at + age;
            (Checkup::Becomes(HealthVerdict::Unhealthy), owner.checkup_at(at, effects))
        });
    }

    /// Schedules a change of health that checks have found one by one.
    pub(super) fn schedule_verdict(
        &mut self,
        verdict: HealthVerdict,
        after: SimDuration,
        owner: Owner<'_>,
        effects: &mut Effects,
    ) {
        if !self.has_given_up {
            self.checkup =
                Some((Checkup::Becomes(verdict), owner.checkup_at(effects.now() + after, effects)));
        }
    }

    /// True if another process follows.
    pub(super) fn comes_back(&self) -> bool {
        self.comes_back
    }

    /// Gives up a restart by hand.
    pub(super) fn stay_down(&mut self) {
        self.comes_back = false;
    }

    /// Stops the process by hand. The engine does not know the grace period of the service. Without one of its own, it
    /// waits forever.
    pub(super) fn stop_by_hand(
        &mut self,
        comes_back: bool,
        kill_after: Option<SimDuration>,
        owner: Owner<'_>,
        effects: &mut Effects,
    ) {
        self.comes_back = comes_back;
        match kill_after {
            Some(grace) => self.stop_within(grace, owner, effects),
            None => self.signal(owner, effects),
        }
        self.stopped_by_hand = true;
    }

    /// True after the stop signal, even if the program ignores it.
    pub(super) fn is_stopping(&self) -> bool {
        self.signalled || self.stopped_by_hand
    }

    /// Asks the program to end, without killing it later.
    pub(super) fn signal(&mut self, owner: Owner<'_>, effects: &mut Effects) {
        if owner.ignores_stop() {
            owner.send_stop_signal(effects);
        } else {
            self.stop_within(owner.profile().stop, owner, effects);
        }
    }

    /// Sends the stop signal, unless it has already been sent. An earlier exit that was scheduled before still
    /// happens.
    pub(super) fn stop(&mut self, owner: Owner<'_>, effects: &mut Effects) {
        self.comes_back = false;
        if !self.signalled {
            self.stop_within(owner.stop_grace(), owner, effects);
        }
    }

    /// Stops the process because its engine is about to end. The engine waits for the default grace period, whatever
    /// the service asks for. If a delayed stop signal was pending, it has its own grace period.
    pub(super) fn stop_with_engine(&mut self, pause: SimDuration, owner: Owner<'_>, effects: &mut Effects) {
        self.comes_back = false;
        self.stop_within(STOP_GRACE_DEFAULT.min(pause + owner.stop_grace()), owner, effects);
    }

    fn stop_within(&mut self, grace: SimDuration, owner: Owner<'_>, effects: &mut Effects) {
        if !std::mem::replace(&mut self.signalled, true) {
            owner.send_stop_signal(effects);
        }
        let (takes, end) = owner.end_of_stop(grace);
        self.end_within(takes, end, owner, effects);
    }

    /// Schedules its end, unless it ends by then anyway.
    fn end_within(&mut self, takes: SimDuration, end: ProcessEnd, owner: Owner<'_>, effects: &mut Effects) {
        let at = effects.now() + takes;
        match &self.end {
            Some((_, moment)) if moment.alarm.at() <= at => return,
            Some((_, moment)) => moment.alarm.cancel(effects),
            None => {}
        }
        self.end = Some((end, owner.exit_at(at, effects)));
    }

    /// Schedules the stop signal.
    pub(super) fn stop_after(&mut self, pause: SimDuration, owner: Owner<'_>, effects: &mut Effects) {
        self.checkup = Some((Checkup::Stop, owner.checkup_at(effects.now() + pause, effects)));
    }

    /// Sends the stop signal and returns how the process ends, without waiting for it.
    pub(super) fn stop_at_once(&mut self, owner: Owner<'_>, effects: &mut Effects) -> ProcessEnd {
        if !self.signalled {
            owner.send_stop_signal(effects);
        }
        owner.end_of_stop(owner.stop_grace()).1
    }

    /// Its engine dies. Without an engine the process is not killed after its grace period, and not stopped for being
    /// unhealthy.
    pub(super) fn engine_died(&mut self, survives: bool, effects: &Effects) {
        self.doomed = (!survives).then(|| effects.cause());
        self.comes_back = false;
        if self.end.is_some_and(|(end, _)| end.overdue) {
            self.end = None;
            self.signalled = false;
        }
        if self.checkup.is_some_and(|(checkup, _)| checkup == Checkup::Stop) {
            self.checkup = None;
        }
    }

    /// True if the engine process that follows has to stop it.
    pub(super) fn is_doomed(&self) -> bool {
        self.doomed.is_some()
    }

    /// The successor of the engine that died stops the process. Like an engine that ends, it allows the default grace
    /// period at most, whatever the service asks for. Returns how the process ended in the meantime, with the current
    /// cause set to the reason.
    pub(super) fn stop_for_next_engine(
        &mut self,
        owner: Owner<'_>,
        effects: &mut Effects,
    ) -> Option<ProcessEnd> {
        if let Some((end, moment)) = self.end {
            effects.set_cause(moment.cause);
            if moment.alarm.is_due(effects) {
                return Some(end);
            }
            self.end = Some((end, owner.exit_at(moment.alarm.at(), effects)));
        }
        effects.set_cause(self.doomed.unwrap_or(effects.cause()));
        self.stop_within(STOP_GRACE_DEFAULT, owner, effects);
        None
    }

    /// A new engine process finds the process. Returns how it ended in the meantime, with the current cause set to the
    /// reason.
    pub(super) fn engine_started(&mut self, owner: Owner<'_>, effects: &mut Effects) -> Option<ProcessEnd> {
        if let Some((end, moment)) = self.end {
            if moment.alarm.is_due(effects) {
                effects.set_cause(moment.cause);
                return Some(end);
            }
            let moment = effects.because(moment.cause, |effects| owner.exit_at(moment.alarm.at(), effects));
            self.end = Some((end, moment));
        }
        if let Some((checkup, moment)) = self.checkup {
            // The first check runs one interval after the start of the engine.
            let interval = owner.health_check().expect("a health event implies a health check").interval;
            let at = moment.alarm.at().max(effects.now() + interval);
            let moment = effects.because(moment.cause, |effects| owner.checkup_at(at, effects));
            self.checkup = Some((checkup, moment));
        }
        None
    }

    pub(super) fn cancel_timers(&self, effects: &mut Effects) {
        let end = self.end.as_ref().map(|(_, moment)| moment);
        let checkup = self.checkup.as_ref().map(|(_, moment)| moment);
        end.into_iter().chain(checkup).for_each(|moment| moment.alarm.cancel(effects));
    }
}

impl Owner<'_> {
    fn send_stop_signal(&self, effects: &mut Effects) {
        self.record_event(ContainerEvent::StopSignal, effects);
        self.close_port(effects);
    }

    fn exit_at(&self, at: SimTime, effects: &mut Effects) -> ScheduledMoment {
        self.moment(at, AgentTimer::Exit(self.task.id), effects)
    }

    fn checkup_at(&self, at: SimTime, effects: &mut Effects) -> ScheduledMoment {
        self.moment(at, AgentTimer::HealthCheck(self.task.id), effects)
    }

    fn moment(&self, at: SimTime, timer: AgentTimer, effects: &mut Effects) -> ScheduledMoment {
        ScheduledMoment { alarm: Alarm::set(timer, at, effects), cause: effects.cause() }
    }

    fn needs(&self) -> &Needs {
        self.site.setup.needs_of(&self.task.spec.container.image)
    }

    fn health_check(&self) -> Option<HealthCheck> {
        HealthCheck::of_container(&self.task.spec.container, self.site.host, &self.site.setup)
    }

    /// The grace period of the service. The engine only takes whole seconds.
    fn stop_grace(&self) -> SimDuration {
        let wanted = self.task.spec.container.stop_grace_period;
        wanted.map_or(STOP_GRACE_DEFAULT, |grace| SimDuration::from_secs(grace.as_secs()))
    }

    /// How long the process lives after a stop signal, and how it ends.
    fn end_of_stop(&self, grace: SimDuration) -> (SimDuration, ProcessEnd) {
        let profile = self.profile();
        if self.ignores_stop() || profile.stop > grace {
            (grace, ProcessEnd::OVERDUE)
        } else {
            let code = self.site.setup.stop_code(&self.task.spec.container, self.site.host);
            (profile.stop, ProcessEnd { code: i32::from(code), overdue: false })
        }
    }

    pub(in crate::worker::executor) fn ignores_stop(&self) -> bool {
        self.site.setup.ignores_stop(&self.task.spec.container, self.site.host)
    }
}

impl StateDigest for Process {
    fn digest(&self, digest: &mut Digest) {
        let Self {
            started_at,
            signalled,
            health,
            end,
            checkup,
            doomed,
            comes_back,
            stopped_by_hand,
            has_given_up,
        } = self;
        digest.time(*started_at);
        digest.bool(*signalled);
        digest.u8(*health as u8);
        digest.u8(u8::from(end.is_some()) + 2 * u8::from(checkup.is_some()));
        if let Some((ProcessEnd { code, overdue }, moment)) = end {
            digest.i64(i64::from(*code));
            digest.bool(*overdue);
            moment.digest(digest);
        }
        if let Some((checkup, moment)) = checkup {
            digest.bool(*checkup == Checkup::Stop);
            moment.digest(digest);
        }
        doomed.digest(digest);
        if *has_given_up {
            digest.text("has given up");
        }
        if *comes_back || *stopped_by_hand {
            digest.u8(u8::from(*comes_back) + 2 * u8::from(*stopped_by_hand));
        }
    }
}
