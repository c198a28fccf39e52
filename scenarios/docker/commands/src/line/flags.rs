//! Flags that `service create` and `service update` share. Each becomes a [`SpecChange`]; `create` applies them to
//! an empty spec, because docker's client fills the blocks of a spec in the same way for both.
use clap::Args;
use sim_core::kernel::SimDuration;
use sim_core::model::command::{ClientWait, SpecChange, UpdateConfigChange};
use sim_core::model::spec::{Driver, HealthConfig};
use sim_core::model::{EndpointMode, FailureAction, RestartCondition, UpdateOrder};

use super::{CommandError, values};

const HEALTH_CONFLICT: &str = "--no-healthcheck conflicts with --health-* options";

/// All flags that both commands share, except those about replicas.
#[derive(Debug, Args)]
pub(super) struct ServiceFlags {
    #[command(flatten)]
    pub(super) wait: WaitFlags,
    #[arg(long)]
    pub(super) no_resolve_image: bool,
    #[arg(long)]
    with_registry_auth: bool,
    #[arg(long, value_parser = values::endpoint_mode)]
    endpoint_mode: Option<EndpointMode>,
    #[arg(long)]
    log_driver: Option<String>,
    #[arg(long, value_parser = values::label)]
    log_opt: Vec<(String, String)>,
    #[command(flatten)]
    process: ProcessFlags,
    #[command(flatten)]
    resources: ResourceFlags,
    #[command(flatten)]
    restart: RestartFlags,
    #[command(flatten)]
    update: UpdateFlags,
    #[command(flatten)]
    rollback: RollbackFlags,
    #[command(flatten)]
    health: HealthFlags,
}

/// Whether the client waits for the tasks.
#[derive(Debug, Args)]
pub(super) struct WaitFlags {
    #[arg(short, long)]
    detach: bool,
    #[arg(short, long)]
    quiet: bool,
}

impl WaitFlags {
    pub(super) fn wait(&self) -> ClientWait {
        match self {
            WaitFlags { detach: true, .. } => ClientWait::Detach,
            WaitFlags { quiet: true, .. } => ClientWait::Quiet,
            WaitFlags { .. } => ClientWait::Progress,
        }
    }
}

/// The process in the container.
#[derive(Debug, Args)]
struct ProcessFlags {
    #[arg(long)]
    entrypoint: Option<String>,
    #[arg(short, long)]
    workdir: Option<String>,
    #[arg(short, long)]
    user: Option<String>,
    #[arg(long, value_parser = values::template)]
    hostname: Option<String>,
    #[arg(long, value_parser = values::duration)]
    stop_grace_period: Option<SimDuration>,
    #[arg(long)]
    stop_signal: Option<String>,
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_parser = values::boolean)]
    init: Option<bool>,
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_parser = values::boolean)]
    read_only: Option<bool>,
    #[arg(short, long, num_args = 0..=1, require_equals = true, default_missing_value = "true", value_parser = values::boolean)]
    tty: Option<bool>,
    #[arg(long)]
    isolation: Option<String>,
    #[arg(long, allow_hyphen_values = true)]
    oom_score_adj: Option<i64>,
}

#[derive(Debug, Args)]
struct ResourceFlags {
    #[arg(long, value_parser = values::cpus)]
    limit_cpu: Option<i64>,
    #[arg(long, value_parser = values::size)]
    limit_memory: Option<i64>,
    #[arg(long, value_parser = values::signed_number)]
    limit_pids: Option<i64>,
    #[arg(long, value_parser = values::cpus)]
    reserve_cpu: Option<i64>,
    #[arg(long, value_parser = values::size)]
    reserve_memory: Option<i64>,
}

#[derive(Debug, Args)]
struct RestartFlags {
    #[arg(long, value_parser = values::restart_condition)]
    restart_condition: Option<RestartCondition>,
    #[arg(long, value_parser = values::signed_duration)]
    restart_delay: Option<SimDuration>,
    #[arg(long, value_parser = values::number)]
    restart_max_attempts: Option<u64>,
    #[arg(long, value_parser = values::signed_duration)]
    restart_window: Option<SimDuration>,
}

#[derive(Debug, Args)]
struct UpdateFlags {
    #[arg(long, value_parser = values::number)]
    update_parallelism: Option<u64>,
    #[arg(long, value_parser = values::signed_duration)]
    update_delay: Option<SimDuration>,
    #[arg(long, value_parser = values::signed_duration)]
    update_monitor: Option<SimDuration>,
    #[arg(long, value_parser = values::update_failure_action)]
    update_failure_action: Option<FailureAction>,
    #[arg(long, value_parser = values::ratio)]
    update_max_failure_ratio: Option<u32>,
    #[arg(long, value_parser = values::update_order)]
    update_order: Option<UpdateOrder>,
}

#[derive(Debug, Args)]
struct RollbackFlags {
    #[arg(long, value_parser = values::number)]
    rollback_parallelism: Option<u64>,
    #[arg(long, value_parser = values::duration)]
    rollback_delay: Option<SimDuration>,
    #[arg(long, value_parser = values::duration)]
    rollback_monitor: Option<SimDuration>,
    #[arg(long, value_parser = values::update_failure_action)]
    rollback_failure_action: Option<FailureAction>,
    #[arg(long, value_parser = values::ratio)]
    rollback_max_failure_ratio: Option<u32>,
    #[arg(long, value_parser = values::update_order)]
    rollback_order: Option<UpdateOrder>,
}

// `docker run` has these too.
#[derive(Debug, Args)]
pub(super) struct HealthFlags {
    #[arg(long)]
    no_healthcheck: bool,
    #[arg(long)]
    health_cmd: Option<String>,
    #[arg(long, value_parser = values::duration)]
    health_interval: Option<SimDuration>,
    #[arg(long, value_parser = values::duration)]
    health_timeout: Option<SimDuration>,
    #[arg(long, value_parser = values::duration)]
    health_start_period: Option<SimDuration>,
    #[arg(long, value_parser = values::duration)]
    health_start_interval: Option<SimDuration>,
    #[arg(long, value_parser = values::retries)]
    health_retries: Option<u32>,
}

impl ServiceFlags {
    /// `update` accepts this flag, but docker ignores it there.
    pub(super) fn forget_health_start_interval(&mut self) {
        self.health.health_start_interval = None;
    }

    /// The changes that the given flags request, in the order in which docker applies them.
    pub(super) fn into_changes(self) -> Result<Vec<SpecChange>, CommandError> {
        use UpdateConfigChange::{Delay, FailureAction, MaxFailureRatioPpb, Monitor, Order, Parallelism};
        let ServiceFlags { process, resources, restart, update, rollback, .. } = self;
        let entrypoint = process.entrypoint.map(|text| values::shell_words("--entrypoint", &text));
        // Without a driver, docker ignores the options, which a note in the story says (`docker::ignored_flags`).
        let options = self.log_opt.into_iter().collect();
        let log_driver = self.log_driver.filter(|name| !name.is_empty()).map(|name| Driver { name, options });
        let changes = [
            entrypoint.transpose()?.map(SpecChange::Entrypoint),
            process.workdir.map(SpecChange::Directory),
            process.user.map(SpecChange::User),
            process.hostname.map(SpecChange::Hostname),
            process.stop_grace_period.map(SpecChange::StopGracePeriod),
            process.stop_signal.map(SpecChange::StopSignal),
            other("init", process.init),
            other("read-only", process.read_only),
            other("tty", process.tty),
            other("isolation", process.isolation),
            other("oom-score-adj", process.oom_score_adj),
            resources.limit_cpu.map(SpecChange::LimitCpu),
            resources.limit_memory.map(SpecChange::LimitMemory),
            resources.limit_pids.map(SpecChange::LimitPids),
            resources.reserve_cpu.map(SpecChange::ReserveCpu),
            resources.reserve_memory.map(SpecChange::ReserveMemory),
            restart.restart_condition.map(SpecChange::RestartCondition),
            restart.restart_delay.map(SpecChange::RestartDelay),
            restart.restart_max_attempts.map(SpecChange::RestartMaxAttempts),
            restart.restart_window.map(SpecChange::RestartWindow),
            update.update_parallelism.map(Parallelism).map(SpecChange::Update),
            update.update_delay.map(Delay).map(SpecChange::Update),
            update.update_monitor.map(Monitor).map(SpecChange::Update),
            update.update_failure_action.map(FailureAction).map(SpecChange::Update),
            update.update_max_failure_ratio.map(MaxFailureRatioPpb).map(SpecChange::Update),
            update.update_order.map(Order).map(SpecChange::Update),
            rollback.rollback_parallelism.map(Parallelism).map(SpecChange::Rollback),
            rollback.rollback_delay.map(Delay).map(SpecChange::Rollback),
            rollback.rollback_monitor.map(Monitor).map(SpecChange::Rollback),
            rollback.rollback_failure_action.map(FailureAction).map(SpecChange::Rollback),
            rollback.rollback_max_failure_ratio.map(MaxFailureRatioPpb).map(SpecChange::Rollback),
            rollback.rollback_order.map(Order).map(SpecChange::Rollback),
            self.endpoint_mode.map(SpecChange::EndpointMode),
            log_driver.map(SpecChange::LogDriver),
        ];
        let registry_auth = self.with_registry_auth.then_some(SpecChange::RegistryAuth);
        Ok(changes.into_iter().flatten().chain(self.health.into_changes()?).chain(registry_auth).collect())
    }
}

/// The change of an option that does not affect the simulation.
fn other(option: &str, value: Option<impl ToString>) -> Option<SpecChange> {
    Some(SpecChange::Other { option: option.to_owned(), value: value?.to_string() })
}

impl HealthFlags {
    /// The check of a standalone container. Unlike for a service, a flag with an empty value counts as left out.
    pub(super) fn into_config(self) -> Result<Option<HealthConfig>, CommandError> {
        let given = |span: Option<SimDuration>| span.filter(|span| !span.is_zero());
        let command = self.health_cmd.filter(|command| !command.is_empty());
        let config = HealthConfig {
            test: command.map_or(Vec::new(), |command| vec!["CMD-SHELL".to_owned(), command]),
            interval: given(self.health_interval),
            timeout: given(self.health_timeout),
            retries: self.health_retries.unwrap_or(0),
            start_period: given(self.health_start_period),
            start_interval: given(self.health_start_interval),
        };
        let is_stated = config != HealthConfig::default();
        match self.no_healthcheck {
            true if is_stated => Err(CommandError::usage(HEALTH_CONFLICT)),
            true => Ok(Some(HealthConfig { test: vec!["NONE".to_owned()], ..config })),
            false if config.retries.cast_signed() < 0 => {
                Err(CommandError::usage("--health-retries cannot be negative"))
            }
            false => Ok(is_stated.then_some(config)),
        }
    }

    fn into_changes(self) -> Result<Vec<SpecChange>, CommandError> {
        let changes = [
            self.health_interval.map(SpecChange::HealthInterval),
            self.health_timeout.map(SpecChange::HealthTimeout),
            self.health_start_period.map(SpecChange::HealthStartPeriod),
            self.health_start_interval.map(SpecChange::HealthStartInterval),
            self.health_retries.map(SpecChange::HealthRetries),
            self.health_cmd.map(SpecChange::HealthCommand),
        ];
        if self.no_healthcheck && changes.iter().any(Option::is_some) {
            return Err(CommandError::usage(HEALTH_CONFLICT));
        }
        let none = self.no_healthcheck.then_some(SpecChange::NoHealthcheck);
        Ok(changes.into_iter().flatten().chain(none).collect())
    }
}
