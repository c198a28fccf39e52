//! A generated case as plain data, and as a scenario file.
use std::fmt;

use super::{FaultKind, ServiceOption};
use crate::{Scenario, ScenarioOptions, SimDuration};

/// The time of the first step, by which all services exist: each is created 30 ms after the one before.
const FIRST_STEP_SECS: u32 = 5;

/// A cluster with services, and the commands and faults that happen to it.
///
/// `Display` and `Debug` print it as a scenario file for `swarm-sim run`. Hosts are called `manager-1` and `worker-1` and
/// have the node label `zone` with values from `az1`; services are called `app-1` and so on.
#[derive(Clone, PartialEq, Eq)]
pub struct ClusterCase {
    pub(super) seed: u64,
    pub(super) has_seeded_ties: bool,
    /// Managers first.
    pub(super) hosts: Vec<Host>,
    pub(super) services: Vec<Service>,
    pub(super) steps: Vec<Step>,
    pub(super) settle_time: SimDuration,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Host {
    pub(super) is_manager: bool,
    /// From 1.
    pub(super) zone: u32,
    pub(super) memory_gib: u32,
}

impl Host {
    /// The default of scenario files.
    pub(super) const MEMORY_GIB: u32 = 8;
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Service {
    pub(super) replicas: u32,
    /// Each with its amount, if it takes one, and otherwise 1.
    pub(super) options: Vec<(ServiceOption, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Step {
    /// Time since the step before.
    pub(super) pause_secs: u32,
    pub(super) action: Action,
}

/// Hosts and services are indexes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    /// Any fault but `KillTask`.
    HostFault {
        kind: FaultKind,
        host: usize,
        lasts_secs: u32,
    },
    Drain {
        host: usize,
        lasts_secs: u32,
    },
    KillTask {
        service: usize,
        slot: u32,
    },
    Scale {
        service: usize,
        replicas: u32,
    },
    Update {
        service: usize,
    },
}

impl ClusterCase {
    /// The case as a scenario that is ready to run. It is read from the printed file, so both behave the same.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let text = self.to_string();
        Scenario::parse(&text, "case.yaml", &ScenarioOptions::default())
            .unwrap_or_else(|errors| panic!("a generated case is a valid scenario, but:\n{errors}\n{text}"))
    }

    /// The number of managers and workers.
    #[must_use]
    pub fn host_count(&self) -> usize {
        self.hosts.len()
    }

    /// The number of commands and faults after the services are created, without repairs.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.steps.len()
    }

    pub(super) fn manager_count(&self) -> usize {
        self.hosts.iter().filter(|host| host.is_manager).count()
    }

    fn host_name(&self, index: usize) -> String {
        match index.checked_sub(self.manager_count()) {
            None => format!("manager-{}", index + 1),
            Some(worker) => format!("worker-{}", worker + 1),
        }
    }

    fn write_hosts(&self, key: &str, are_managers: bool, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hosts = self.hosts.iter().enumerate().filter(|(_, host)| host.is_manager == are_managers);
        for (position, (index, Host { zone, memory_gib, .. })) in hosts.enumerate() {
            if position == 0 {
                writeln!(f, "  {key}:")?;
            }
            write!(
                f,
                "    - {{ name: {}, zone: az{zone}, labels: {{ zone: az{zone} }}",
                self.host_name(index)
            )?;
            if *memory_gib != Host::MEMORY_GIB {
                write!(f, ", memory: {memory_gib}g")?;
            }
            writeln!(f, " }}")?;
        }
        Ok(())
    }

    /// The entries after the creation of the services, in order and with their times in seconds, and when the last repair
    /// is done.
    fn timeline(&self) -> (Vec<(u32, String)>, u32) {
        let mut entries = Vec::new();
        let (mut at, mut end) = (FIRST_STEP_SECS, FIRST_STEP_SECS);
        for Step { pause_secs, action } in &self.steps {
            at += pause_secs;
            end = end.max(at);
            match *action {
                Action::HostFault { kind, host, lasts_secs } => {
                    let fault = host_fault(kind, &self.host_name(host));
                    entries.push((at, format!("fault: {{ {fault}, for: {lasts_secs}s }}")));
                    end = end.max(at + lasts_secs);
                }
                Action::Drain { host, lasts_secs } => {
                    let host = self.host_name(host);
                    entries.push((at, format!("docker: node update --availability drain {host}")));
                    entries
                        .push((at + lasts_secs, format!("docker: node update --availability active {host}")));
                    end = end.max(at + lasts_secs);
                }
                Action::KillTask { service, slot } => {
                    entries.push((at, format!("fault: {{ kill_task: {}.{slot} }}", service_name(service))));
                }
                Action::Scale { service, replicas } => {
                    entries
                        .push((at, format!("docker: service scale -d {}={replicas}", service_name(service))));
                }
                Action::Update { service } => {
                    entries
                        .push((at, format!("docker: service update -d --force {}", service_name(service))));
                }
            }
        }
        entries.sort_by_key(|(at, _)| *at);
        (entries, end)
    }
}

fn service_name(index: usize) -> String {
    format!("app-{}", index + 1)
}

fn host_fault(kind: FaultKind, host: &str) -> String {
    match kind {
        FaultKind::Crash => format!("crash: {host}"),
        FaultKind::Stop => format!("stop: {host}"),
        FaultKind::Kill => format!("kill: {host}"),
        FaultKind::Freeze => format!("freeze: {host}"),
        FaultKind::Partition => format!("cut: [{host}, all]"),
        FaultKind::KillTask => unreachable!("it has an action of its own"),
    }
}

fn flag((option, amount): &(ServiceOption, u32)) -> String {
    match option {
        ServiceOption::ReserveMemory => format!(" --reserve-memory {amount}g"),
        ServiceOption::MaxPerNode => format!(" --replicas-max-per-node {amount}"),
        ServiceOption::StartFirst => " --update-order start-first".to_owned(),
        ServiceOption::SpreadOverZones => " --placement-pref spread=node.labels.zone".to_owned(),
    }
}

impl fmt::Display for ClusterCase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "name: generated-case\nseed: {}\ncluster:", self.seed)?;
        self.write_hosts("managers", true, f)?;
        self.write_hosts("workers", false, f)?;
        if self.has_seeded_ties {
            writeln!(f, "  settings: {{ ties: seeded }}")?;
        }
        writeln!(f, "timeline:\n  - at: 0s\n    docker:")?;
        for (index, Service { replicas, options }) in self.services.iter().enumerate() {
            let (name, flags) = (service_name(index), options.iter().map(flag).collect::<String>());
            writeln!(f, "      - service create -d --name {name} --replicas {replicas}{flags} app")?;
        }
        let (entries, end) = self.timeline();
        for (at, entry) in entries {
            writeln!(f, "  - {{ at: {at}s, {entry} }}")?;
        }
        match u64::from(end) * 1_000 + self.settle_time.as_millis() {
            millis if millis % 1_000 == 0 => writeln!(f, "until: {}s", millis / 1_000),
            millis => writeln!(f, "until: {millis}ms"),
        }
    }
}

/// The scenario file, on lines of its own: this is what proptest prints as the minimal failing input.
impl fmt::Debug for ClusterCase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\n{self}")
    }
}
