//! What a piece of advice changes, as a value, and how docker commands and stack files spell it.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{Subnet, SwarmPort};

/// An option of a service that advice can set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ServiceOption {
    /// The command of the health check.
    HealthTest,
    /// The time between health checks.
    HealthInterval,
    /// The time that a health check may take.
    HealthTimeout,
    /// The time between SIGTERM and SIGKILL.
    StopGracePeriod,
    /// A published port.
    Publish,
    /// A network of the tasks.
    Network,
    /// Whether an update starts the new task or stops the old one first.
    UpdateOrder,
    /// How many tasks an update replaces at once.
    UpdateParallelism,
    /// The pause between the batches of an update.
    UpdateDelay,
    /// Whether a rollback starts the new task or stops the old one first.
    RollbackOrder,
    /// The memory that each task reserves.
    ReserveMemory,
    /// The number of tasks.
    Replicas,
    /// The time after the start in which failed health checks do not count.
    HealthStartPeriod,
    /// What an update does when a new task fails.
    UpdateFailureAction,
    /// The label `traefik.swarm.lbswarm`.
    TraefikSwarmVirtualIp,
    /// The label `traefik.docker.lbswarm`.
    TraefikDockerVirtualIp,
    /// The most tasks that run on one node.
    MaxReplicasPerNode,
    /// After which ends a task is replaced.
    RestartCondition,
    /// How often a replica is restarted.
    RestartMaxAttempts,
    /// The time before a replacement starts.
    RestartDelay,
    /// How long an update watches each new task.
    UpdateMonitor,
    /// The share of failed tasks that an update tolerates.
    UpdateMaxFailureRatio,
    /// The memory that each task may use.
    LimitMemory,
    /// The CPUs that each task reserves.
    ReserveCpu,
}

impl ServiceOption {
    /// Its flag in `docker service create`: `--update-order`.
    #[must_use]
    pub fn flag(self) -> &'static str {
        self.spellings().0
    }

    /// Its path below a service of a stack file: `deploy.update_config.order`.
    #[must_use]
    pub fn stack_key(self) -> &'static str {
        self.spellings().1
    }

    /// Its docker flag and its key in stack files.
    fn spellings(self) -> (&'static str, &'static str) {
        match self {
            ServiceOption::HealthTest => ("--health-cmd", "healthcheck.test"),
            ServiceOption::HealthInterval => ("--health-interval", "healthcheck.interval"),
            ServiceOption::HealthTimeout => ("--health-timeout", "healthcheck.timeout"),
            ServiceOption::StopGracePeriod => ("--stop-grace-period", "stop_grace_period"),
            ServiceOption::Publish => ("--publish", "ports"),
            ServiceOption::Network => ("--network", "networks"),
            ServiceOption::UpdateOrder => ("--update-order", "deploy.update_config.order"),
            ServiceOption::UpdateParallelism => ("--update-parallelism", "deploy.update_config.parallelism"),
            ServiceOption::UpdateDelay => ("--update-delay", "deploy.update_config.delay"),
            ServiceOption::RollbackOrder => ("--rollback-order", "deploy.rollback_config.order"),
            ServiceOption::ReserveMemory => ("--reserve-memory", "deploy.resources.reservations.memory"),
            ServiceOption::Replicas => ("--replicas", "deploy.replicas"),
            ServiceOption::MaxReplicasPerNode => {
                ("--replicas-max-per-node", "deploy.placement.max_replicas_per_node")
            }
            ServiceOption::HealthStartPeriod => ("--health-start-period", "healthcheck.start_period"),
            ServiceOption::UpdateFailureAction => {
                ("--update-failure-action", "deploy.update_config.failure_action")
            }
            ServiceOption::RestartCondition => ("--restart-condition", "deploy.restart_policy.condition"),
            ServiceOption::RestartMaxAttempts => {
                ("--restart-max-attempts", "deploy.restart_policy.max_attempts")
            }
            ServiceOption::RestartDelay => ("--restart-delay", "deploy.restart_policy.delay"),
            ServiceOption::UpdateMonitor => ("--update-monitor", "deploy.update_config.monitor"),
            ServiceOption::UpdateMaxFailureRatio => {
                ("--update-max-failure-ratio", "deploy.update_config.max_failure_ratio")
            }
            ServiceOption::LimitMemory => ("--limit-memory", "deploy.resources.limits.memory"),
            ServiceOption::ReserveCpu => ("--reserve-cpu", "deploy.resources.reservations.cpus"),
            ServiceOption::TraefikSwarmVirtualIp => ("--label", "deploy.labels.traefik.swarm.lbswarm"),
            ServiceOption::TraefikDockerVirtualIp => ("--label", "deploy.labels.traefik.docker.lbswarm"),
        }
    }

    pub(super) fn set_to(self, value: impl std::fmt::Display) -> Setting {
        Setting { option: self, value: SettingValue::Literal(value.to_string()) }
    }
}

/// An option with the advised value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The option.
    pub option: ServiceOption,
    /// Its value.
    pub value: SettingValue,
}

/// The value of a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingValue {
    /// A value that is spelled alike on a command line and in a stack file: `start-first`, `5s`.
    Literal(String),
    /// A command that queries the program, which only its author knows.
    HealthProbe,
}

/// Where the author of a service writes its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    Flags,
    StackFile,
}

impl Setting {
    /// Its value as YAML, and a comment that explains a placeholder.
    #[must_use]
    pub fn yaml(&self) -> (&str, Option<&'static str>) {
        match &self.value {
            SettingValue::Literal(value) => (value, None),
            SettingValue::HealthProbe => ("[CMD, your-check]", Some("succeeds when the service answers")),
        }
    }

    /// `--replicas 2` or `deploy.replicas: 2`.
    fn text(&self, syntax: Syntax) -> String {
        let (name, separator) = match syntax {
            Syntax::Flags => (self.option.flag(), " "),
            Syntax::StackFile => (self.option.stack_key(), ": "),
        };
        match &self.value {
            SettingValue::Literal(value) => format!("{name}{separator}{value}"),
            SettingValue::HealthProbe => format!("{name} (a query to the program)"),
        }
    }
}

/// What a rule has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Settings of the service that receives the requests.
    Settings(Vec<Setting>),
    /// A setting of a service that has to be named, because it may be the one that sends the requests.
    SettingOf {
        /// The service.
        service: String,
        /// Its setting.
        setting: Setting,
    },
    /// The program lets open requests finish, which may take a longer grace period.
    GracefulShutdown(Option<Setting>),
    /// Something about the service that is not a single setting: `a port in ingress mode`.
    Described(&'static str),
    /// Settings of a service behind a proxy, if any, and a change of its program or of the proxy.
    BehindProxy {
        /// The settings.
        settings: Vec<Setting>,
        /// The other change, in words.
        what: String,
    },
    /// The firewall lets a port through between the nodes.
    OpenPort(SwarmPort),
    /// The firewall lets several ports through between the nodes.
    OpenPorts(Vec<SwarmPort>),
    /// The firewall lets other packets through between the nodes: ESP, or those of a custom data path port.
    LetThrough(sim_core::model::Packets),
    /// A change to the clients, worded as `{before}clients{after}`.
    Clients {
        /// The words before `clients`: `one retry by the `.
        before: String,
        /// The words after `clients`.
        after: &'static str,
    },
    /// A setting for each of several services, by their names.
    SettingOfEach(Vec<(String, Setting)>),
    /// A constraint is replaced or removed.
    #[expect(missing_docs, reason = "`old` and `new` explain themselves")]
    Constraint { old: String, new: Option<String> },
    /// The service is deployed with the credentials of the client.
    RegistryAuth,
    /// The heartbeat period of the swarm.
    Heartbeat(SimDuration),
    /// A network is created with another subnet.
    #[expect(missing_docs, reason = "`network` and `subnet` explain themselves")]
    Subnet { network: String, subnet: Subnet },
    /// Steps of the timeline wait so much longer.
    Wait(SimDuration),
    /// Changes that only work together.
    Several(Vec<Change>),
    /// Tasks are spread over the values of a label, such as `node.labels.zone`.
    Spread(String),
    /// A further command, without `docker`.
    #[expect(missing_docs, reason = "`line` and `at` explain themselves")]
    Command { line: String, at: SimTime },
}

impl Change {
    /// The unquoted arguments with which `docker service update` makes this change. None if it cannot.
    #[must_use]
    pub fn update_flags(&self) -> Option<Vec<String>> {
        let mut words = Vec::new();
        if let Change::Settings(settings) = self {
            for setting in settings {
                let SettingValue::Literal(value) = &setting.value else { return None };
                // An update spells the options that are lists differently.
                if ["--publish", "--network", "--label"].contains(&setting.option.flag()) {
                    return None;
                }
                words.extend([setting.option.flag(), value]);
            }
        } else if let Change::Constraint { old, new } = self {
            words.extend(["--constraint-rm", old]);
            words.extend(new.iter().flat_map(|new| ["--constraint-add", new]));
        } else if *self == Change::RegistryAuth {
            words.push("--with-registry-auth");
        }
        (!words.is_empty()).then(|| words.into_iter().map(str::to_owned).collect())
    }

    /// The service whose settings it names, if that is not implied.
    pub(super) fn named_service(&self) -> Option<&str> {
        if let Change::SettingOfEach(settings) = self {
            return settings.first().map(|(service, _)| service.as_str());
        }
        if let Change::SettingOf { service, .. } = self { Some(service) } else { None }
    }

    /// True if its text leaves open which service it changes, unless `for SERVICE` follows.
    pub(super) fn implies_service(&self) -> bool {
        matches!(
            self,
            Change::Settings(_)
                | Change::GracefulShutdown(_)
                | Change::Described(_)
                | Change::Constraint { .. }
                | Change::RegistryAuth
                | Change::Spread(_)
        )
    }

    /// The change in a few words. `service` names what it concerns.
    pub(super) fn text(&self, syntax: Syntax, service: Option<&str>) -> String {
        let text = match self {
            Change::Settings(settings) => {
                let settings: Vec<String> = settings.iter().map(|setting| setting.text(syntax)).collect();
                settings.join(if syntax == Syntax::Flags { " " } else { ", " })
            }
            Change::SettingOf { service, setting } => format!("{} for {service}", setting.text(syntax)),
            Change::SettingOfEach(settings) => {
                let texts = settings
                    .iter()
                    .map(|(service, setting)| format!("{} for {service}", setting.text(syntax)));
                reports::phrases::joined(&texts.collect::<Vec<_>>(), "and")
            }
            Change::GracefulShutdown(grace_period) => {
                let within =
                    grace_period.as_ref().map(|setting| format!(", within {}", setting.text(syntax)));
                format!(
                    "a program that finishes its requests after the stop signal{}",
                    within.unwrap_or_default()
                )
            }
            Change::Described(description) => (*description).to_owned(),
            Change::BehindProxy { settings, what } if settings.is_empty() => what.clone(),
            Change::BehindProxy { settings, what } => {
                format!("{} and {what}", Change::Settings(settings.clone()).text(syntax, service))
            }
            Change::Constraint { old, new: Some(new) } => {
                format!("the constraint `{new}` instead of `{old}`")
            }
            Change::Constraint { old, new: None } => format!("the constraint `{old}` removed"),
            Change::RegistryAuth => "--with-registry-auth".to_owned(),
            Change::Heartbeat(period) => {
                format!("`docker swarm update --dispatcher-heartbeat {}s`", period.as_secs())
            }
            Change::Subnet { network, subnet } => format!("the subnet {subnet} for the network {network}"),
            Change::Command { line, at } => {
                format!("`docker {line}` at {} s", at.since(SimTime::ZERO).as_secs())
            }
            Change::Wait(pause) => format!("{} s more between the steps", pause.as_secs()),
            Change::Several(changes) => reports::phrases::joined(
                &Vec::from_iter(changes.iter().map(|change| change.text(syntax, None))),
                "and",
            ),
            Change::Spread(label) if syntax == Syntax::Flags => format!("--placement-pref spread={label}"),
            Change::Spread(label) => format!("deploy.placement.preferences: [spread: {label}]"),
            Change::OpenPort(port) => format!("port {} open between the nodes", port.number()),
            Change::LetThrough(packets) => format!("{} open between the nodes", packets.name()),
            Change::OpenPorts(ports) => {
                let mut numbers: Vec<String> = ports.iter().map(|port| port.number().to_string()).collect();
                let last = numbers.pop().unwrap_or_default();
                format!("ports {} and {last} open between the nodes", numbers.join(", "))
            }
            Change::Clients { before, after } => {
                let of = service.map(|service| format!(" of {service}"));
                format!("{before}clients{}{after}", of.unwrap_or_default())
            }
        };
        match service {
            Some(service) if self.implies_service() => format!("{text} for {service}"),
            Some(_) | None => text,
        }
    }
}
