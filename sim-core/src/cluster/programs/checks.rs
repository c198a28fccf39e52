//! The health checks of programs that need other services (spec programs 1.3).
use std::sync::Arc;

use super::Finding;
use crate::cluster::{Power, SimulatedCluster};
use crate::kernel::SimDuration;
use crate::model::setup::Need;
use crate::model::{Fact, NeedFact, NeedReaction, TaskId};
use crate::protocol::{Effects, ProgramTimer};
use crate::worker::{CheckResult, CheckSeries, HealthVerdict};

impl SimulatedCluster {
    /// Schedules the first check of a program with needs. The engine computes the checks of the others in advance.
    pub(super) fn begin_checks(&mut self, task: TaskId, is_new: bool, effects: &mut Effects) {
        let program = self.program(task);
        let container = &program.task.spec.container;
        if self.setup.needs_of(&container.image).is_empty() {
            return;
        }
        let Some(checks) = CheckSeries::of(container, program.host, &self.setup, !is_new) else { return };
        let programs = self.programs_mut();
        programs.get_mut(task).checks = Some(checks);
        programs.wake(
            task,
            ProgramTimer::Check(task),
            effects.now() + checks.pause(SimDuration::ZERO),
            effects,
        );
    }

    /// Runs one check, tells the engine if the health changes, and schedules the next check.
    pub(super) fn run_check(&mut self, task: TaskId, effects: &mut Effects) {
        let (setup, program, now) = (Arc::clone(&self.setup), self.program(task), effects.now());
        let (host, age) = (program.host, now.since(program.started));
        let mut checks = program.checks.expect("only a program with checks has this timer");
        if self.host(host).power != Power::On {
            // It is the engine that runs checks.
            return self.programs_mut().wake(
                task,
                ProgramTimer::Check(task),
                now + checks.pause(age),
                effects,
            );
        }
        let image = &program.task.spec.container.image;
        let behaviour = &setup.images.profile(image, host).health;
        let needs = &setup.needs_of(image).health;
        let program_result =
            checks.of_program(behaviour, age, program.start.working_since.map(|since| now.since(since)));
        effects.set_cause(program.started_by);
        let result = match program_result {
            CheckResult::Passes if !needs.is_empty() => {
                self.check_needs(task, needs, checks.has_passed(), effects)
            }
            CheckResult::Passes | CheckResult::Fails | CheckResult::TimesOut => program_result,
        };
        let (takes, verdict) = checks.count(result, age);
        self.programs_mut().get_mut(task).checks = Some(checks);
        if let Some((verdict, agent)) = verdict.zip(self.host_mut(host).node.agent.as_mut()) {
            agent.executor.change_health(task, verdict, takes, effects);
        }
        // Without needs of the check itself, a healthy program only changes if its image says so.
        let is_settled = checks.has_passed() && needs.is_empty() && behaviour.unhealthy_after.is_none();
        if verdict != Some(HealthVerdict::Unhealthy) && !is_settled {
            let next = now + takes + checks.pause(age + takes);
            self.programs_mut().wake(task, ProgramTimer::Check(task), next, effects);
        }
    }

    /// Looks for what a check needs. If a healthy program misses something, the reason for that becomes the cause.
    fn check_needs(
        &mut self,
        task: TaskId,
        needs: &[Need],
        was_healthy: bool,
        effects: &mut Effects,
    ) -> CheckResult {
        let mut needs = needs.iter().enumerate();
        let missing =
            needs.find_map(|(at, need)| Some((at, need, self.look_for(task, need, effects).err()?)));
        let finding = missing.map_or(Finding::AllThere, |(at, _, lack)| Finding::Missing(at, lack.reason));
        let is_news = self.programs_mut().get_mut(task).last_check.replace(finding) != Some(finding);
        let Some((_, need, lack)) = missing else {
            if is_news {
                effects.fact(Fact::Need(NeedFact::MetInCheck { task }));
            }
            return CheckResult::Passes;
        };
        if let Some(because) = lack.because.filter(|because| was_healthy && *because > effects.cause()) {
            effects.set_cause(because);
        }
        if is_news {
            self.record_missing(task, need, lack, NeedReaction::FailsCheck, effects);
        }
        if lack.is_silent { CheckResult::TimesOut } else { CheckResult::Fails }
    }
}
