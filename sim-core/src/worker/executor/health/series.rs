//! Health checks that run one by one, because their results depend on other services and cannot be computed in advance.
use super::{HealthCheck, HealthVerdict};
use crate::kernel::{SimDuration, StateDigest};
use crate::model::HostId;
use crate::model::setup::{HealthBehaviour, Need, Setup};
use crate::model::spec::ContainerSpec;

/// The checks of one process.
#[derive(Clone, Copy, Debug, StateDigest)]
pub(crate) struct CheckSeries {
    #[digest(skip = "never changes")]
    check: HealthCheck,
    /// The failures in a row that count.
    failures: u32,
    has_passed: bool,
}

/// The result of one check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CheckResult {
    Passes,
    Fails,
    /// It fails when its time is over.
    TimesOut,
}

impl CheckSeries {
    /// The checks of a container, if it has any.
    pub(crate) fn of(
        container: &ContainerSpec,
        host: HostId,
        setup: &Setup,
        is_healthy: bool,
    ) -> Option<Self> {
        let check = HealthCheck::of_container(container, host, setup)?;
        Some(CheckSeries { check, failures: 0, has_passed: is_healthy })
    }

    /// True once a check has passed.
    pub(crate) fn has_passed(&self) -> bool {
        self.has_passed
    }

    fn is_in_start_period(&self, age: SimDuration) -> bool {
        !self.has_passed && age < self.check.start_period
    }

    /// The time until the next check of a process of this age.
    pub(crate) fn pause(&self, age: SimDuration) -> SimDuration {
        let HealthCheck { interval, start_interval, .. } = self.check;
        (if self.is_in_start_period(age) { start_interval } else { interval }).max(Need::PAUSE_MIN)
    }

    /// What a check finds in the program itself. `worked` is the time since it had all that it needs at its start.
    pub(crate) fn of_program(
        &self,
        behaviour: &HealthBehaviour,
        age: SimDuration,
        worked: Option<SimDuration>,
    ) -> CheckResult {
        if self.check.always_passes_after.is_some() {
            return CheckResult::Passes;
        }
        let is_ready = worked.is_some_and(|worked| self.has_passed || worked >= behaviour.healthy_after);
        let is_worn =
            behaviour.unhealthy_after.or(self.check.unanswered_from).is_some_and(|failing| age >= failing);
        match is_ready && !is_worn && !self.check.end.is_failure() {
            true => CheckResult::Passes,
            false if self.check.hangs(behaviour) => CheckResult::TimesOut,
            false => CheckResult::Fails,
        }
    }

    /// Counts a check that began at this age. Returns how long it takes, and the change of health at its end.
    pub(crate) fn count(
        &mut self,
        result: CheckResult,
        age: SimDuration,
    ) -> (SimDuration, Option<HealthVerdict>) {
        if result == CheckResult::Passes {
            self.failures = 0;
            let is_first = !std::mem::replace(&mut self.has_passed, true);
            let takes = self.check.always_passes_after.unwrap_or_default();
            return (takes, is_first.then_some(HealthVerdict::Healthy));
        }
        self.failures += u32::from(!self.is_in_start_period(age));
        let takes = if result == CheckResult::TimesOut { self.check.timeout } else { SimDuration::ZERO };
        (takes, (self.failures >= self.check.retries).then_some(HealthVerdict::Unhealthy))
    }
}
