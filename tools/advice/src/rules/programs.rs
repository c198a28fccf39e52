//! Advice on how the program of a service starts and stops.
use reports::analysis::anomalies::kills::DEFAULT_GRACE_PERIOD;
use sim_core::kernel::SimDuration;
use sim_core::model::command::SpecChange;
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::OnStop;
use sim_core::model::spec::HealthConfig;
use sim_core::model::{Failure, ServiceSpec};

use super::{DataRisk, Rule, Symptom};
use crate::change::{Change, ServiceOption, Setting, SettingValue};
use crate::draft::{Draft, whole_seconds};

/// The shortest time to start that an advised health check allows.
const START_PERIOD_MIN_SECONDS: u64 = 60;
/// A program that needs longer than this to pass its health check is broken, and not slow.
const START_MAX: SimDuration = SimDuration::from_secs(3_600);
/// The failures in which the program ended during the request.
const ENDED: &[Failure] = &[Failure::Ended, Failure::Unanswered];

/// A health check that queries the program.
pub const HEALTH_CHECK: Rule = Rule {
    name: "healthcheck",
    explanation: "A health check that queries the program keeps requests away until it listens, and notices when it hangs.",
    options: &[
        ServiceOption::HealthTest,
        ServiceOption::HealthInterval,
        ServiceOption::HealthTimeout,
        ServiceOption::HealthStartPeriod,
    ],
    prevents: &[Failure::NotListening, Failure::Hangs, Failure::NoEntry],
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::Overlap, health_check)
};

fn health_check(draft: &mut Draft) -> Option<Change> {
    let program = draft
        .programs()
        .max_by_key(|program| (program.server.hangs_after.is_some(), program.server.listens_after))?;
    let listens_after = draft.programs().map(|program| program.server.listens_after).max()?;
    let hangs_after = program.server.hangs_after;
    let health = &program.health;
    // A command such as `true` is replaced, as if there were no check.
    let verdict = CheckVerdict::on_usual_host(draft.container()?, &draft.setup);
    let has_check = verdict.is_some_and(|verdict| !verdict.always_passes());
    let notices_start =
        draft.programs().all(|program| program.health.healthy_after >= program.server.listens_after);
    let notices_hang =
        hangs_after.is_none_or(|hangs| health.unhealthy_after.is_some_and(|fails| fails <= hangs));
    let is_always_ready = listens_after.is_zero() && hangs_after.is_none() && !draft.waits_for_others();
    // A plan leaves it to its runs: a check also tells a broken release from a good one.
    if is_always_ready && !draft.is_plan() || has_check && notices_start && notices_hang {
        return None;
    }
    draft.edit_programs(|program| {
        let server = &program.server;
        let health = &mut program.health;
        health.healthy_after = health.healthy_after.max(server.listens_after);
        if let Some(hangs_after) = server.hangs_after {
            let fails_after = health.unhealthy_after.unwrap_or(hangs_after);
            health.unhealthy_after = Some(fails_after.min(hangs_after));
            health.hangs = true;
        }
    });
    if has_check {
        return Some(Change::Described("a health check that queries the program itself"));
    }
    add_health_check(draft, listens_after, hangs_after.is_some())
}

/// Gives a health check to a service that has none. Its program listens after `listens_after`, and perhaps hangs later.
fn add_health_check(draft: &mut Draft, listens_after: SimDuration, may_hang: bool) -> Option<Change> {
    // In a deployment the interval only delays the update. In a run it also decides how long a hang costs requests.
    let seconds = if draft.is_plan() { 5 } else { 2 };
    let interval = SimDuration::from_secs(seconds);
    draft.set_flag(&SpecChange::HealthCommand("query the program".to_owned()));
    draft.set_flag(&SpecChange::HealthInterval(interval));
    let mut settings = vec![
        Setting { option: ServiceOption::HealthTest, value: SettingValue::HealthProbe },
        ServiceOption::HealthInterval.set_to(format!("{seconds}s")),
    ];
    if may_hang {
        // The check of a program that hangs only fails after its timeout.
        draft.set_flag(&SpecChange::HealthTimeout(interval));
        settings.push(ServiceOption::HealthTimeout.set_to(format!("{seconds}s")));
    }
    // Without a start period, a program that does not listen by the third check is killed. A plan only assumes its time to start.
    let may_be_slow = draft.is_plan() || listens_after > interval.times(2) || draft.waits_for_others();
    if may_be_slow && draft.container()?.health.as_ref()?.start_period.is_none() {
        let seconds = (3 * whole_seconds(listens_after)).max(START_PERIOD_MIN_SECONDS);
        draft.set_flag(&SpecChange::HealthStartPeriod(SimDuration::from_secs(seconds)));
        settings.push(ServiceOption::HealthStartPeriod.set_to(format!("{seconds}s")));
    }
    Some(Change::Settings(settings))
}

pub(crate) const QUICKER_CHECK: Rule = Rule {
    name: "health check interval",
    explanation: "A health check that runs every 3 s and waits 2 s notices sooner that a program hangs, or that it is ready.",
    options: &[ServiceOption::HealthInterval, ServiceOption::HealthTimeout],
    prevents: &[Failure::Hangs],
    caveat: Some("repair-caveat-quick-check"),
    ..Rule::new(DataRisk::Interruption, quicker_check)
};

fn quicker_check(draft: &mut Draft) -> Option<Change> {
    let (interval, timeout) = (SimDuration::from_secs(3), SimDuration::from_secs(2));
    let check =
        HealthConfig::merged(draft.container()?.health.as_ref(), draft.program()?.health.check.as_ref())?;
    if check.interval.is_some_and(|current| current <= interval.times(2)) {
        return None;
    }

    draft.set_flag(&SpecChange::HealthInterval(interval));
    draft.set_flag(&SpecChange::HealthTimeout(timeout));
    Some(Change::Settings(vec![
        ServiceOption::HealthInterval.set_to(interval),
        ServiceOption::HealthTimeout.set_to(timeout),
    ]))
}

pub(crate) const STOP_GRACE_PERIOD: Rule = Rule {
    name: "grace period",
    explanation: "A program that is killed while it shuts down gets the time that it needs.",
    options: &[ServiceOption::StopGracePeriod],
    prevents: ENDED,
    ..Rule::new(DataRisk::Overlap, stop_grace_period)
};

fn stop_grace_period(draft: &mut Draft) -> Option<Change> {
    let program = draft.program()?;
    if program.ignores_stop || program.stop < grace_period(draft)? {
        return None;
    }
    let seconds = whole_seconds(program.stop) + 1;
    Some(Change::Settings(vec![raise_grace_period(draft, seconds)]))
}

pub(crate) const GRACEFUL_SHUTDOWN: Rule = Rule {
    name: "graceful shutdown",
    explanation: "After the stop signal, the program finishes its open requests and closes its connections (`on_stop: finish`), with a longer grace period if necessary.",
    options: &[ServiceOption::StopGracePeriod],
    prevents: ENDED,
    ..Rule::new(DataRisk::Overlap, graceful_shutdown)
};

fn graceful_shutdown(draft: &mut Draft) -> Option<Change> {
    let program = draft.program()?;
    let seconds = whole_seconds(program.server.takes.longest()) + 1;
    let shutdown = SimDuration::from_secs(seconds);
    // A program that merely lives long enough still takes new requests on kept connections.
    let has_kept_connections =
        draft.traffic().any(|source| source.client.kept_connections > 0 && !source.sends_datagrams());
    let on_stop = draft.on_stop()?;
    let outlasts_requests =
        on_stop == OnStop::KeepServing && program.stop >= shutdown && !has_kept_connections;
    let is_graceful = on_stop == OnStop::Finish || outlasts_requests;
    if is_graceful && !program.ignores_stop {
        return None;
    }
    let is_killed = grace_period(draft)? <= shutdown;
    draft.edit_programs(|program| {
        program.stop = shutdown.max(program.stop);
        program.ignores_stop = false;
    });
    draft.set_on_stop(OnStop::Finish);
    Some(Change::GracefulShutdown(is_killed.then(|| raise_grace_period(draft, seconds + 1))))
}

fn grace_period(draft: &Draft) -> Option<SimDuration> {
    Some(draft.container()?.stop_grace_period.unwrap_or(DEFAULT_GRACE_PERIOD))
}

/// A longer period that a later command sets stays as it is.
fn raise_grace_period(draft: &mut Draft, seconds: u64) -> Setting {
    let (period, setting) =
        (SimDuration::from_secs(seconds), ServiceOption::StopGracePeriod.set_to(format!("{seconds}s")));
    let is_shorter =
        |spec: &ServiceSpec| spec.task.container.stop_grace_period.unwrap_or(DEFAULT_GRACE_PERIOD) < period;
    draft.correct(&SpecChange::StopGracePeriod(period), setting.clone(), is_shorter);
    setting
}

fn set_grace_period(draft: &mut Draft, seconds: u64) -> Setting {
    draft.set_flag(&SpecChange::StopGracePeriod(SimDuration::from_secs(seconds)));
    ServiceOption::StopGracePeriod.set_to(format!("{seconds}s"))
}

/// The default stop grace period instead of a longer one.
pub const SHORTER_GRACE_PERIOD: Rule = Rule {
    name: "grace period",
    explanation: "A program that ignores the stop signal is killed after the default of 10 s instead of a longer grace period.",
    options: &[ServiceOption::StopGracePeriod],
    ..Rule::new(DataRisk::Interruption, shorter_grace_period)
};

fn shorter_grace_period(draft: &mut Draft) -> Option<Change> {
    let applies = draft.program()?.ignores_stop && grace_period(draft)? > DEFAULT_GRACE_PERIOD;
    applies.then(|| Change::Settings(vec![set_grace_period(draft, DEFAULT_GRACE_PERIOD.as_secs())]))
}

/// A start period that outlasts the start of the program.
pub const START_PERIOD: Rule = Rule {
    name: "start period",
    explanation: "Failed health checks do not count for twice the time that the program needs to start.",
    options: &[ServiceOption::HealthStartPeriod],
    needs_obstacle: true,
    ..Rule::new(DataRisk::Overlap, start_period)
};

fn start_period(draft: &mut Draft) -> Option<Change> {
    let starts =
        draft.programs().map(|program| program.server.listens_after.max(program.health.healthy_after));
    let start = starts.max().filter(|start| *start <= START_MAX)?;
    let seconds = (2 * whole_seconds(start)).max(START_PERIOD_MIN_SECONDS);
    let period = SimDuration::from_secs(seconds);
    let current = draft.versions().map(|spec| spec.task.container.health.as_ref()?.start_period).min()?;
    if current >= Some(period) {
        return None;
    }
    let setting = ServiceOption::HealthStartPeriod.set_to(format!("{seconds}s"));
    draft.advise(&SpecChange::HealthStartPeriod(period), setting)
}

/// `--with-registry-auth`.
pub const REGISTRY_AUTH: Rule = Rule {
    name: "registry credentials",
    explanation: "`--with-registry-auth` gives the nodes the credentials for a private image.",
    ..Rule::new(DataRisk::None, registry_auth)
};

fn registry_auth(draft: &mut Draft) -> Option<Change> {
    let is_private = draft.programs().any(|program| program.private);
    (is_private && draft.set_flag(&SpecChange::RegistryAuth)).then_some(Change::RegistryAuth)
}
