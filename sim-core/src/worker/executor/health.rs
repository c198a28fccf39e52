//! Computes when a container becomes healthy or unhealthy.
//!
//! Health checks run at a fixed rhythm, and the image defines how the program responds. The moments of change can
//! therefore be computed in advance, and only they become events: a healthy container costs nothing. A passing check
//! takes no time, unless its command only sleeps. A failing one takes none either, or its full timeout if the program
//! hangs. The next interval begins when a check is over.
mod monitor;
mod series;

use shell::file_name;

pub(crate) use self::monitor::HealthMonitor;
pub(crate) use self::series::{CheckResult, CheckSeries};
use crate::kernel::SimDuration;
use crate::model::HostId;
use crate::model::program::check::CheckVerdict;
use crate::model::program::end::End;
use crate::model::setup::{HealthBehaviour, ImageProfile, Setup};
use crate::model::spec::{ContainerSpec, HealthConfig};

const INTERVAL_DEFAULT: SimDuration = SimDuration::from_secs(30);
const START_INTERVAL_DEFAULT: SimDuration = SimDuration::from_secs(5);
const RETRIES_DEFAULT: u32 = 3;

/// The result of the health checks of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HealthVerdict {
    Healthy,
    Unhealthy,
}

/// A health check with all defaults filled in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct HealthCheck {
    pub(super) interval: SimDuration,
    timeout: SimDuration,
    start_interval: SimDuration,
    start_period: SimDuration,
    retries: u32,
    /// What becomes of its command whatever the program of the container does.
    end: End,
    /// The time that its command takes, if it passes even while the program does not listen.
    always_passes_after: Option<SimDuration>,
    /// The age from which the program no longer answers the request that its command makes.
    unanswered_from: Option<SimDuration>,
}

/// True if a container of this image is checked.
pub(crate) fn has_health_check(container: &ContainerSpec, image: &ImageProfile) -> bool {
    HealthConfig::merged(container.health.as_ref(), image.health.check.as_ref()).is_some()
}

impl HealthCheck {
    /// The health check of a container on a host, if it has one.
    pub(super) fn of_container(container: &ContainerSpec, host: HostId, setup: &Setup) -> Option<Self> {
        let image = setup.images.profile(&container.image, host);
        let check = HealthCheck::of(container.health.as_ref(), image.health.check.as_ref())?;
        if check.end.is_failure() {
            return Some(check);
        }
        let verdict = CheckVerdict::of(container, host, setup)?;

        // A program that hangs still accepts connections, which is all that `nc -z` asks for.
        let words =
            container.health.iter().flat_map(|check| &check.test).flat_map(|part| part.split_whitespace());
        let waits_for_answer = matches!(verdict, CheckVerdict::AsksProgram { .. })
            && words.map(file_name).any(|word| ["curl", "wget"].contains(&word));
        let unanswered_from = image.server.hangs_after.filter(|_| waits_for_answer);
        Some(HealthCheck { unanswered_from, ..check.with_verdict(&verdict) })
    }

    /// This check with what the evaluation of its command has found.
    fn with_verdict(mut self, verdict: &CheckVerdict) -> Self {
        match verdict {
            _ if self.end.is_failure() => {}
            CheckVerdict::AlwaysPasses { takes } => self.always_passes_after = Some(*takes),
            CheckVerdict::NeverPasses { .. } => self.end = End::Exits(1, SimDuration::ZERO),
            CheckVerdict::Described | CheckVerdict::AsksProgram { .. } | CheckVerdict::Unknown => {}
        }
        self
    }

    /// The check that follows from the settings of a service and its image.
    fn of(service: Option<&HealthConfig>, image: Option<&HealthConfig>) -> Option<Self> {
        let check = HealthConfig::merged(service, image)?;
        Some(HealthCheck {
            interval: check.interval.unwrap_or(INTERVAL_DEFAULT),
            timeout: check.time_limit(),
            start_interval: check.start_interval.unwrap_or(START_INTERVAL_DEFAULT),
            start_period: check.start_period.unwrap_or_default(),
            retries: if check.retries > 0 { check.retries } else { RETRIES_DEFAULT },
            end: check.end(),
            always_passes_after: None,
            unanswered_from: None,
        })
    }

    /// The first verdict on a container, and its age at that time.
    ///
    /// Checks are more frequent in the start period, and failures count only after it.
    pub(super) fn first_verdict(&self, behaviour: &HealthBehaviour) -> (SimDuration, HealthVerdict) {
        let mut age = SimDuration::ZERO;
        let mut failures = 0;
        loop {
            age = age + if age < self.start_period { self.start_interval } else { self.interval };
            if let Some(takes) = self.always_passes_after {
                return (age + takes, HealthVerdict::Healthy);
            }
            if !self.end.is_failure()
                && passes(behaviour, age)
                && self.unanswered_from.is_none_or(|from| age < from)
            {
                return (age, HealthVerdict::Healthy);
            }
            failures += u32::from(age >= self.start_period);
            age = age + self.failure(behaviour);
            if failures == self.retries {
                return (age, HealthVerdict::Unhealthy);
            }
        }
    }

    /// The age at which a container that became healthy at the age `since` becomes unhealthy, if it ever does.
    pub(super) fn decline(&self, behaviour: &HealthBehaviour, since: SimDuration) -> Option<SimDuration> {
        let failing = behaviour
            .unhealthy_after
            .or(self.unanswered_from)
            .filter(|_| self.always_passes_after.is_none())?;
        let healthy = failing.saturating_sub(since).as_nanos();
        let first = healthy.div_ceil(self.interval.as_nanos()).max(1);
        let further = u64::from(self.retries) - 1;
        let failure = if self.unanswered_from.is_some() { self.timeout } else { self.failure(behaviour) };
        Some(since + self.interval.times(first) + failure + (self.interval + failure).times(further))
    }

    /// The duration of a failing check.
    fn failure(&self, behaviour: &HealthBehaviour) -> SimDuration {
        if self.hangs(behaviour) { self.timeout } else { SimDuration::ZERO }
    }

    /// True if a failing check runs into its timeout.
    fn hangs(&self, behaviour: &HealthBehaviour) -> bool {
        behaviour.hangs || self.end == End::Runs
    }
}

fn passes(behaviour: &HealthBehaviour, age: SimDuration) -> bool {
    let HealthBehaviour { healthy_after, unhealthy_after, .. } = behaviour;
    age >= *healthy_after && unhealthy_after.is_none_or(|failing| age < failing)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: SimDuration = SimDuration::from_secs(1);

    fn config(test: &str) -> HealthConfig {
        HealthConfig { test: vec![test.to_owned(), "probe".to_owned()], ..HealthConfig::default() }
    }

    fn behaviour(healthy_after: u64, unhealthy_after: Option<u64>) -> HealthBehaviour {
        HealthBehaviour {
            healthy_after: SECOND.times(healthy_after),
            unhealthy_after: unhealthy_after.map(|seconds| SECOND.times(seconds)),
            hangs: false,
            check: None,
        }
    }

    fn check(interval: u64, start_period: u64, start_interval: u64) -> HealthCheck {
        let span = |seconds| Some(SECOND.times(seconds));
        let config = HealthConfig {
            interval: span(interval),
            start_period: span(start_period),
            start_interval: span(start_interval),
            ..config("CMD")
        };
        HealthCheck::of(Some(&config), None).unwrap()
    }

    #[test]
    fn the_service_overrides_the_image_and_none_disables_the_check() {
        assert_eq!(HealthCheck::of(None, None), None);
        assert_eq!(HealthCheck::of(Some(&config("NONE")), Some(&config("CMD"))), None);
        let image = HealthConfig { interval: Some(SECOND.times(7)), retries: 5, ..config("CMD") };
        let service = HealthConfig { retries: 2, ..HealthConfig::default() };
        let merged = HealthCheck::of(Some(&service), Some(&image)).unwrap();
        assert_eq!((merged.interval, merged.retries), (SECOND.times(7), 2));
    }

    #[test]
    fn the_first_check_runs_one_interval_after_the_start() {
        let defaults = HealthCheck::of(Some(&config("CMD")), None).unwrap();
        assert_eq!(defaults.first_verdict(&behaviour(0, None)), (SECOND.times(30), HealthVerdict::Healthy));
        assert_eq!(
            check(3, 0, 0).first_verdict(&behaviour(12, None)),
            (SECOND.times(9), HealthVerdict::Unhealthy)
        );
        assert_eq!(
            check(5, 0, 0).first_verdict(&behaviour(12, None)),
            (SECOND.times(15), HealthVerdict::Healthy)
        );
    }

    #[test]
    fn a_check_that_can_only_fail_fails() {
        let failing =
            HealthConfig { test: ["CMD-SHELL", "exit 1"].map(str::to_owned).into(), ..config("CMD") };
        let check = HealthCheck::of(Some(&failing), None).unwrap();
        assert_eq!(check.first_verdict(&behaviour(0, None)), (SECOND.times(90), HealthVerdict::Unhealthy));
    }

    #[test]
    fn failures_in_the_start_period_do_not_count() {
        let check = check(10, 20, 2);
        assert_eq!(check.first_verdict(&behaviour(13, None)), (SECOND.times(14), HealthVerdict::Healthy));
        // The checks at 20 s, 30 s and 40 s count.
        assert_eq!(check.first_verdict(&behaviour(100, None)), (SECOND.times(40), HealthVerdict::Unhealthy));
    }

    #[test]
    fn a_check_of_a_hanging_program_fails_after_its_timeout() {
        let timeout = Some(SECOND.times(2));
        let config = HealthConfig { interval: Some(SECOND.times(5)), timeout, ..config("CMD") };
        let check = HealthCheck::of(Some(&config), None).unwrap();
        let hanging = |healthy_after, unhealthy_after| HealthBehaviour {
            hangs: true,
            ..behaviour(healthy_after, unhealthy_after)
        };
        // Checks begin at 5 s, 12 s and 19 s, and each takes 2 s.
        assert_eq!(check.first_verdict(&hanging(100, None)), (SECOND.times(21), HealthVerdict::Unhealthy));
        assert_eq!(check.decline(&hanging(0, Some(60)), SECOND.times(5)), Some(SECOND.times(76)));
    }

    #[test]
    fn a_container_becomes_unhealthy_after_enough_failures_in_a_row() {
        let check = check(5, 0, 0);
        let declines = |failing| check.decline(&behaviour(0, failing), SECOND.times(5));
        assert_eq!(declines(None), None);
        // It starts to fail at 60 s: the checks at 60 s, 65 s and 70 s fail.
        assert_eq!(declines(Some(60)), Some(SECOND.times(70)));
        assert_eq!(declines(Some(61)), Some(SECOND.times(75)));
        assert_eq!(declines(Some(0)), Some(SECOND.times(20)));
    }
}
