//! What a program needs before it begins its work (spec programs 1.2).
use std::sync::Arc;

use super::Finding;
use crate::cluster::SimulatedCluster;
use crate::kernel::{SimDuration, SimTime, StateDigest};
use crate::model::setup::{ClientBehaviour, Need, StartNeed};
use crate::model::{Fact, NeedFact, NeedReaction, TaskId};
use crate::protocol::{Effects, ProgramTimer};

/// The time from a failed attempt to the end of a program that does not try again.
const EXIT_TIME: SimDuration = SimDuration::from_millis(100);
/// The exit code of a proxy that rejects its flags.
const REJECTION_CODE: u8 = 1;

/// How far a program has come with its needs.
#[derive(Clone, Copy, Debug, Default, StateDigest)]
pub(super) struct StartProgress {
    /// The number of needs that it has found.
    found: usize,
    /// When the program first missed its next need, and the result of its latest attempt.
    waiting: Option<(SimTime, Finding)>,
    /// Since when the program has everything that it needs to start.
    pub(super) working_since: Option<SimTime>,
}

impl SimulatedCluster {
    /// Lets a new program look for its needs. One that runs from the start of the run has found them.
    pub(super) fn begin_start(&mut self, task: TaskId, is_new: bool, effects: &mut Effects) {
        let container = &self.program(task).task.spec.container;
        if crate::proxy::is_rejected(&self.setup, container) {
            self.traffic.set_listens_from(effects.now(), task, SimTime::FAR_FUTURE);
            let exit = ProgramTimer::Exit(task, REJECTION_CODE);
            return self.programs_mut().wake(task, exit, effects.now() + EXIT_TIME, effects);
        }
        let image = &container.image;
        if is_new && !self.setup.needs_of(image).start.is_empty() {
            self.traffic.set_listens_from(effects.now(), task, SimTime::FAR_FUTURE);
            return self.programs_mut().wake(task, ProgramTimer::Attempt(task), effects.now(), effects);
        }
        self.begin_work(task, effects);
        if !is_new {
            self.programs_mut().get_mut(task).listens_at = Some(effects.now());
        }
    }

    /// The program has all that it needs: the times until it listens and until it ends by itself begin.
    fn begin_work(&mut self, task: TaskId, effects: &mut Effects) {
        let (setup, program, now) = (&self.setup, self.program(task), effects.now());
        let container = &program.task.spec.container;
        let profile = setup.images.profile(&container.image, program.host);
        let listens_at = now + profile.server.listens_after;
        // The engine knows the end of a program without needs in advance.
        if !setup.needs_of(&container.image).start.is_empty() {
            if let Some(exit) = profile.exit.or_else(|| setup.images.natural_end(container)) {
                self.programs_mut().wake(
                    task,
                    ProgramTimer::Exit(task, exit.code),
                    now + exit.after,
                    effects,
                );
            }
            self.traffic.set_listens_from(effects.now(), task, listens_at);
            if effects.volumes.has_container(task) {
                effects.volumes.set_ready_at(task, listens_at);
            }
        }
        let program = self.programs_mut().get_mut(task);
        (program.start.working_since, program.listens_at) = (Some(now), Some(listens_at));
    }

    /// Looks for the needs that the program has not found yet.
    pub(super) fn attempt_start(&mut self, task: TaskId, effects: &mut Effects) {
        let (setup, program, now) = (Arc::clone(&self.setup), self.program(task), effects.now());
        let needs = &setup.needs_of(&program.task.spec.container.image).start;
        let (started, found) = (program.started, program.start.found);
        effects.set_cause(program.started_by);
        for (position, wanted) in needs.iter().enumerate().skip(found) {
            let lack = self.look_for(task, &wanted.need, effects).err();
            let progress = &mut self.programs_mut().get_mut(task).start;
            let Some(lack) = lack else {
                (progress.found, progress.waiting) = (position + 1, None);
                continue;
            };
            let finding = Finding::Missing(position, lack.reason);
            let since = progress.waiting.map_or(now, |(since, _)| since);
            let is_news = progress.waiting.replace((since, finding)) != Some((since, finding));
            let failed_at =
                if lack.is_silent { now + ClientBehaviour::default().connect_timeout } else { now };
            let exit = (ProgramTimer::Exit(task, StartNeed::EXIT_CODE), EXIT_TIME);
            let (reaction, (timer, pause)) = match wanted.retry_every {
                None => (NeedReaction::Exits, exit),
                Some(_) if wanted.gives_up_after.is_some_and(|most| failed_at >= since + most) => {
                    (NeedReaction::GivesUp, exit)
                }
                Some(every) => {
                    (NeedReaction::Waits, (ProgramTimer::Attempt(task), every.max(Need::PAUSE_MIN)))
                }
            };
            if is_news || reaction != NeedReaction::Waits {
                self.record_missing(task, &wanted.need, lack, reaction, effects);
            }
            return self.programs_mut().wake(task, timer, failed_at + pause, effects);
        }
        effects.fact(Fact::Need(NeedFact::Met { task, waited: now.since(started) }));
        self.begin_work(task, effects);
    }
}
