//! The life of the container of a pod: pull, start, probes, exit, back-off and termination.
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};

use super::{Context, Kubelets};
use crate::agenda::{Event, Timer, back_off};
use crate::fact::{ContainerEvent, Fact};
use crate::setup::Kind;
use crate::store::{PodId, Store};

const BACK_OFF_MAX: SimDuration = SimDuration::from_secs(300);
/// The back-off starts over when a container has run for longer than this.
const BACK_OFF_RESET: SimDuration = SimDuration::from_secs(600);
/// The shortest and the longest time after which a waiting pod is looked at again.
const RESYNC: (SimDuration, SimDuration) = (SimDuration::from_secs(10), SimDuration::from_secs(15));
/// A process has this long after SIGTERM, even if the hook has used up the grace period.
const GRACE_MIN: SimDuration = SimDuration::from_secs(2);
const KILLED: u8 = 137;

/// The running process of a container.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Process {
    pub(crate) started: SimTime,
    pub(crate) is_signalled: bool,
    pub(super) is_ready: bool,
    /// True if it has no startup probe, or has passed it.
    has_passed: bool,
    is_stopping: bool,
    is_serving: bool,
}

fn record(context: &mut Context<'_>, pod: PodId, event: ContainerEvent) {
    context.store.cause = context.store.record(Fact::Container(pod, event));
}

impl Kubelets {
    fn set_timer(&mut self, context: &mut Context<'_>, pod: PodId, at: SimTime, timer: Timer) {
        let event = Event::Container(pod, self.worker(pod).attempt, timer);
        context.agenda.push(at.max(context.store.now), context.store.cause, event);
    }

    /// Sets a timer for the moment at which the kubelet sees what has just happened.
    fn notice(&mut self, context: &mut Context<'_>, pod: PodId, timer: Timer) {
        let (node, now) = (self.worker(pod).node, context.store.now);
        let at = if self.is_prompt {
            now + context.agenda.reaction()
        } else {
            self.nodes[node.0].relists.next(now)
        };
        self.set_timer(context, pod, at, timer);
    }

    pub(crate) fn on_timer(&mut self, context: &mut Context<'_>, pod: PodId, attempt: u32, timer: Timer) {
        let worker = self.worker(pod);
        if worker.attempt != attempt {
            return;
        }
        let is_stopping = worker.process.is_some_and(|process| process.is_stopping);
        match timer {
            Timer::Age => self.check_serving(context, pod),
            Timer::Exit(code) => self.exit(context, pod, ContainerEvent::Exited(code)),
            Timer::Stopped => self.exit(context, pod, ContainerEvent::Stopped),
            _ if !context.hosts[worker.node].kubelet_runs() => worker.is_abandoned = true,
            Timer::Launch => self.launch(context, pod),
            Timer::Start => self.start(context, pod),
            Timer::NoticeStart => self.report(context, pod),
            Timer::NoticeExit(exited) => {
                self.report(context, pod);
                self.restart(context, pod, exited);
            }
            Timer::Passes | Timer::Fails if is_stopping => {}
            Timer::Passes => {
                worker
                    .process
                    .iter_mut()
                    .for_each(|process| (process.has_passed, process.is_ready) = (true, true));
                self.check_serving(context, pod);
                self.report(context, pod);
            }
            Timer::Fails => {
                worker.process.iter_mut().for_each(|process| process.is_ready = false);
                record(context, pod, ContainerEvent::ProbeFailed);
                self.report(context, pod);
                self.stop(context, pod);
            }
            Timer::Signal(deadline) => self.signal(context, pod, deadline),
        }
    }

    /// Gets the image, and has the container started.
    pub(super) fn launch(&mut self, context: &mut Context<'_>, pod: PodId) {
        let (node, template) = (self.worker(pod).node, Arc::clone(context.store.template(pod)));
        let (program, now) = (template.program(node), context.store.now);
        if program.cannot_be_pulled {
            // The kubelet tries again for ever, with the same result.
            return record(context, pod, ContainerEvent::PullFailed);
        }
        let pulls = &mut self.nodes[node.0].pulls;
        let there = program.pull.map_or(now, |takes| {
            let begins = pulls.values().copied().fold(now, SimTime::max);
            *pulls.entry(template.image.clone()).or_insert(begins + takes)
        });
        if there > now {
            record(context, pod, ContainerEvent::Pulling);
        }
        self.set_timer(context, pod, there.max(now) + program.start, Timer::Start);
    }

    fn start(&mut self, context: &mut Context<'_>, pod: PodId) {
        let (template, now) = (Arc::clone(context.store.template(pod)), context.store.now);
        let program = template.program(self.worker(pod).node);
        let is_ready = if self.is_prompt {
            program.healthy_from == Some(SimDuration::ZERO)
        } else {
            template.probes.is_none()
        };
        let worker = self.worker(pod);
        worker.attempt += 1;
        worker.starts += 1;
        worker.process = Some(Process {
            started: now,
            is_signalled: false,
            is_ready,
            has_passed: is_ready,
            is_stopping: false,
            is_serving: false,
        });
        record(context, pod, ContainerEvent::Started);
        self.check_serving(context, pod);
        for age in program.hangs_from.into_iter().chain([program.listens_from]).filter(|age| !age.is_zero()) {
            self.set_timer(context, pod, now + age, Timer::Age);
        }
        self.notice(context, pod, Timer::NoticeStart);
        self.probe(context, pod, now);
        if let Some(exit) = program.exit {
            let is_spared = exit.only_first.is_some_and(|first| context.store[pod].number > first);
            self.set_timer(
                context,
                pod,
                now + exit.after,
                Timer::Exit(if is_spared { 0 } else { exit.code }),
            );
        }
    }

    /// Sets the timers of the probes of a process that has started at this time.
    fn probe(&mut self, context: &mut Context<'_>, pod: PodId, started: SimTime) {
        let (node, admitted) = (self.worker(pod).node, self.worker(pod).admitted);
        let template = context.store.template(pod);
        let program = template.program(node);
        let (passes, fails) = match template.probes {
            _ if self.is_prompt => {
                (program.healthy_from.filter(|age| !age.is_zero()).map(|age| started + age), None)
            }
            Some(probes) => {
                let verdicts = probes.verdicts(program, admitted, started, context.store.now);
                (verdicts.passes, verdicts.fails)
            }
            None => (None, None),
        };
        for (time, timer) in [(passes, Timer::Passes), (fails, Timer::Fails)] {
            time.into_iter().for_each(|time| self.set_timer(context, pod, time, timer));
        }
    }

    pub(super) fn check_serving(&mut self, context: &mut Context<'_>, pod: PodId) {
        let worker = self.worker(pod);
        let Some(process) = &mut worker.process else { return };
        let program = context.store.template(pod).program(worker.node);
        let age = context.store.now.since(process.started);
        let is_serving = process.has_passed
            && age >= program.listens_from
            && program.hangs_from.is_none_or(|hangs| age < hangs)
            && context.hosts[worker.node].answers();
        if std::mem::replace(&mut process.is_serving, is_serving) != is_serving {
            context.store.record(Fact::Container(pod, ContainerEvent::Serves(is_serving)));
        }
    }

    /// Runs the `preStop` hook, and has the process signalled. A start that is under way is given up.
    pub(super) fn stop(&mut self, context: &mut Context<'_>, pod: PodId) {
        let worker = self.worker(pod);
        let Some(process) = &mut worker.process else {
            worker.attempt += 1;
            return;
        };
        if !std::mem::replace(&mut process.is_stopping, true) {
            let (template, now) = (context.store.template(pod), context.store.now);
            let (signal, deadline) =
                (now + template.pre_stop.min(template.grace_period), now + template.grace_period);
            self.set_timer(context, pod, signal, Timer::Signal(deadline));
        }
    }

    fn signal(&mut self, context: &mut Context<'_>, pod: PodId, deadline: SimTime) {
        let (worker, now) = (self.worker(pod), context.store.now);
        let Some(process) = worker.process.as_mut().filter(|process| !process.is_signalled) else { return };
        process.is_signalled = true;
        let (stop, kill) =
            (context.store.template(pod).program(worker.node).stop, deadline.max(now + GRACE_MIN));
        record(context, pod, ContainerEvent::Signalled);
        self.set_timer(context, pod, stop.map_or(kill, |takes| kill.min(now + takes)), Timer::Stopped);
    }

    /// Kills the process of a pod.
    pub(crate) fn kill(&mut self, context: &mut Context<'_>, pod: PodId) {
        self.exit(context, pod, ContainerEvent::Exited(KILLED));
    }

    fn exit(&mut self, context: &mut Context<'_>, pod: PodId, event: ContainerEvent) {
        record(context, pod, event);
        self.end_process(context.store, pod, event == ContainerEvent::Exited(0));
        self.notice(context, pod, Timer::NoticeExit(context.store.now));
    }

    pub(super) fn end_process(&mut self, store: &mut Store, pod: PodId, has_succeeded: bool) {
        let worker = self.worker(pod);
        let Some(process) = worker.process.take() else { return };
        worker.attempt += 1;
        if process.is_serving {
            store.record(Fact::Container(pod, ContainerEvent::Serves(false)));
        }
        if store.now.since(process.started) > BACK_OFF_RESET {
            worker.recent_restarts = 0;
        }
        if let Kind::Job(job) = store[store.owner(pod)].spec.kind
            && (has_succeeded || !job.restarts_in_place)
        {
            worker.result = Some(has_succeeded);
        }
    }

    /// Restarts a container in its pod: at once for the first time, and later and later from then on.
    fn restart(&mut self, context: &mut Context<'_>, pod: PodId, exited: SimTime) {
        let worker = self.worker(pod);
        if worker.is_terminating || worker.result.is_some() {
            return;
        }
        let wait = back_off(worker.recent_restarts, BACK_OFF_MAX);
        worker.recent_restarts += 1;
        if !wait.is_zero() {
            record(context, pod, ContainerEvent::BackOff(wait));
        }
        let mut look = if self.is_prompt { exited + wait } else { context.store.now };
        while look < exited + wait {
            look += self.rng.span(RESYNC.0, RESYNC.1);
        }
        self.set_timer(context, pod, look, Timer::Launch);
    }

    /// Forgets the timers and the back-off of a pod without a process.
    pub(super) fn abandon(&mut self, pod: PodId) {
        let worker = self.worker(pod);
        worker.attempt += 1;
        (worker.is_abandoned, worker.recent_restarts) = (true, 0);
    }

    /// Takes up what a kubelet has not done while it did not run.
    pub(super) fn resume(&mut self, context: &mut Context<'_>, pod: PodId) {
        let worker = self.worker(pod);
        if !std::mem::take(&mut worker.is_abandoned) {
            return;
        }
        match worker.process {
            Some(process) if process.is_signalled => {}
            Some(process) if process.is_stopping => self.signal(context, pod, context.store.now),
            Some(process) => self.probe(context, pod, process.started),
            None if context.store[pod].deleted.is_some() || worker.result.is_some() => {}
            None => {
                worker.attempt += 1;
                self.launch(context, pod);
            }
        }
    }
}
