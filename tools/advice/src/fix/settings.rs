//! The settings of a service that have a single value, as they take effect: one that is not written has its default.
use reports::analysis::anomalies::kills::DEFAULT_GRACE_PERIOD;
use reports::analysis::fix::{Amount, Quantity, ServiceFix, Trend};
use sim_core::kernel::SimDuration;
use sim_core::model::spec::{DEFAULT_MONITOR, DEFAULT_RESTART_DELAY};
use sim_core::model::{RestartCondition, ServiceMode, ServiceSpec};

use super::duration;
use crate::change::ServiceOption;

/// A setting with its new value.
pub(super) struct ChangedSetting {
    pub(super) fix: ServiceFix,
    pub(super) flag: &'static str,
    /// The value after the flag.
    pub(super) word: String,
    pub(super) key: &'static str,
    /// The value after the key.
    pub(super) yaml: String,
}

/// A setting whose value is one of a few words.
struct Choice {
    flag: &'static str,
    key: &'static str,
    word: &'static str,
    fix: fn(&'static str) -> ServiceFix,
}

/// The settings that differ between two specs.
pub(super) fn changed(old: &ServiceSpec, new: &ServiceSpec) -> Vec<ChangedSetting> {
    let mut changed = Vec::new();
    for (before, Choice { flag, key, word, fix }) in choices(old).into_iter().zip(choices(new)) {
        if before.word != word {
            changed.push(ChangedSetting {
                fix: fix(word),
                flag,
                word: word.to_owned(),
                key,
                yaml: word.to_owned(),
            });
        }
    }
    for ((_, _, before), (option, quantity, after)) in amounts(old).into_iter().zip(amounts(new)) {
        let Some(amount) = after.filter(|_| before != after) else { continue };
        let trend = before.map_or(Trend::Set, |before| Trend::between(before, amount));
        let word = written(amount);
        // A stack file takes a number of CPUs as a string.
        let yaml = if quantity == Quantity::CpuReservation { format!("\"{word}\"") } else { word.clone() };
        let fix = ServiceFix::Amount(quantity, trend, amount);
        changed.push(ChangedSetting { fix, flag: option.flag(), word, key: option.stack_key(), yaml });
    }
    changed
}

fn choices(spec: &ServiceSpec) -> [Choice; 6] {
    let of =
        |option: ServiceOption, word, fix| Choice { flag: option.flag(), key: option.stack_key(), word, fix };
    let (update, rollback) = (spec.update.unwrap_or_default(), spec.rollback.unwrap_or_default());
    let condition = match spec.task.restart.map_or(RestartCondition::Any, |policy| policy.condition) {
        RestartCondition::None => "none",
        RestartCondition::OnFailure => "on-failure",
        RestartCondition::Any => "any",
    };
    let endpoint_mode = spec.endpoint.as_ref().map(|endpoint| endpoint.mode).unwrap_or_default().name();
    [
        Choice { flag: "--mode", key: "deploy.mode", word: spec.mode.name(), fix: ServiceFix::Mode },
        Choice {
            flag: "--endpoint-mode",
            key: "deploy.endpoint_mode",
            word: endpoint_mode,
            fix: ServiceFix::EndpointMode,
        },
        of(ServiceOption::UpdateOrder, update.order.name(), ServiceFix::UpdateOrder),
        of(ServiceOption::RollbackOrder, rollback.order.name(), ServiceFix::RollbackOrder),
        of(ServiceOption::UpdateFailureAction, update.failure_action.name(), ServiceFix::FailureAction),
        of(ServiceOption::RestartCondition, condition, ServiceFix::RestartCondition),
    ]
}

/// The settings with an amount. It is None where the spec has no limit, or leaves the value to the image.
fn amounts(spec: &ServiceSpec) -> [(ServiceOption, Quantity, Option<Amount>); 15] {
    use ServiceOption as Of;
    let (task, update) = (&spec.task, spec.update.unwrap_or_default());
    let count = |count: u64| Some(Amount::Count(count));
    let time = |time: Option<SimDuration>| time.map(Amount::Time);
    let replicas = if let ServiceMode::Replicated { replicas } = spec.mode { count(replicas) } else { None };
    let per_node = task.placement.as_ref().map_or(0, |placement| placement.max_replicas);

    let resources = task.resources.clone().unwrap_or_default();
    let (limits, reserved) =
        (resources.limits.unwrap_or_default(), resources.reservations.unwrap_or_default());
    let bytes = |bytes: i64| (bytes > 0).then_some(Amount::Bytes(bytes));
    let cpus = (reserved.nano_cpus > 0).then_some(Amount::Billionths(reserved.nano_cpus));

    let grace_period = task.container.stop_grace_period.or(Some(DEFAULT_GRACE_PERIOD));
    let health = task.container.health.clone().unwrap_or_default();
    let restart = task.restart.unwrap_or_default();
    let ratio = Amount::Billionths(update.max_failure_ratio_ppb.into());
    [
        (Of::Replicas, Quantity::Replicas, replicas),
        (Of::MaxReplicasPerNode, Quantity::ReplicasPerNode, count(per_node).filter(|_| per_node > 0)),
        (Of::LimitMemory, Quantity::MemoryLimit, bytes(limits.memory_bytes)),
        (Of::ReserveMemory, Quantity::MemoryReservation, bytes(reserved.memory_bytes)),
        (Of::ReserveCpu, Quantity::CpuReservation, cpus),
        (Of::StopGracePeriod, Quantity::StopGracePeriod, time(grace_period)),
        (Of::HealthInterval, Quantity::HealthInterval, time(health.interval)),
        (Of::HealthTimeout, Quantity::HealthTimeout, time(health.timeout)),
        (Of::HealthStartPeriod, Quantity::HealthStartPeriod, time(health.start_period)),
        (Of::RestartDelay, Quantity::RestartDelay, time(restart.delay.or(Some(DEFAULT_RESTART_DELAY)))),
        (Of::RestartMaxAttempts, Quantity::RestartAttempts, count(restart.max_attempts)),
        (Of::UpdateParallelism, Quantity::UpdateParallelism, count(update.parallelism)),
        (Of::UpdateDelay, Quantity::UpdateDelay, time(Some(update.delay))),
        (Of::UpdateMonitor, Quantity::UpdateMonitor, time(update.monitor.or(Some(DEFAULT_MONITOR)))),
        (Of::UpdateMaxFailureRatio, Quantity::UpdateFailureRatio, Some(ratio)),
    ]
}

/// An amount as commands and stack files take it.
fn written(amount: Amount) -> String {
    const MIB: i64 = 1 << 20;
    const GIB: i64 = 1 << 30;
    match amount {
        Amount::Count(count) => count.to_string(),
        Amount::Time(time) => duration(time),
        Amount::Bytes(bytes) if bytes % GIB == 0 => format!("{}G", bytes / GIB),
        Amount::Bytes(bytes) if bytes % MIB == 0 => format!("{}M", bytes / MIB),
        Amount::Bytes(bytes) => format!("{bytes}b"),
        Amount::Billionths(billionths) => (billionths as f64 / 1e9).to_string(),
    }
}
