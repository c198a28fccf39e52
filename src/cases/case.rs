//! A generated case as plain data.
use storms::around::{Move, StepKind};

use super::{CommandKind, FaultKind, ServiceOption};
use crate::{Availability, Scenario, ScenarioOptions, SimDuration, SimTime};

/// The time of the first step, by which all services exist: each is created 30 ms after the one before.
pub(super) const FIRST_STEP: SimTime = SimTime::from_secs(5);

/// What a slow link can add in each direction: from a delay that only changes the order of events to one that misses heartbeats.
pub(super) const DELAYS: [&str; 4] = ["100ms", "500ms", "2s", "5s"];

/// A cluster with services, and the commands and faults that happen to it.
///
/// `Display` and `Debug` print it as a scenario file for `swarm-sim run`. Hosts are called `manager-1` and `worker-1` and
/// have the node label `zone` with values from `az1`; services are called `app-1` and so on.
#[derive(Clone, PartialEq, Eq)]
pub struct ClusterCase {
    pub(super) seed: u64,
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
    pub(super) cpus: u32,
    pub(super) gpus: u32,
    pub(super) is_arm: bool,
    pub(super) has_ssd: bool,
    pub(super) has_plugin: bool,
    pub(super) availability: Availability,
}

impl Host {
    /// The defaults of scenario files.
    pub(super) const PLAIN: Host = Host {
        is_manager: false,
        zone: 1,
        memory_gib: 8,
        cpus: 4,
        gpus: 0,
        is_arm: false,
        has_ssd: false,
        has_plugin: false,
        availability: Availability::Active,
    };
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Service {
    pub(super) replicas: u32,
    /// Each with its amount, if it takes one, and otherwise 1.
    pub(super) options: Vec<(ServiceOption, u32)>,
}

impl Service {
    pub(super) fn has_any(&self, wanted: &[ServiceOption]) -> bool {
        self.options.iter().any(|(option, _)| wanted.contains(option))
    }

    pub(super) fn is_job(&self) -> bool {
        self.has_any(&[ServiceOption::Job, ServiceOption::GlobalJob])
    }

    pub(super) fn is_global(&self) -> bool {
        self.has_any(&[ServiceOption::Global, ServiceOption::GlobalJob])
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Step {
    /// Time since the step before.
    pub(super) pause: SimDuration,
    pub(super) action: Action,
}

/// Hosts and services are indexes. What has no `lasts_secs` is never taken back.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    /// Any fault that has no variant of its own.
    HostFault {
        kind: FaultKind,
        host: usize,
        lasts_secs: Option<u32>,
    },
    ZoneOutage {
        zone: u32,
        lasts_secs: Option<u32>,
    },
    /// The delay is an index of [`DELAYS`].
    SlowLink {
        host: usize,
        delay: u32,
        lasts_secs: Option<u32>,
    },
    NodeCommand {
        kind: CommandKind,
        host: usize,
        lasts_secs: Option<u32>,
    },
    KillTask {
        service: usize,
        slot: u32,
    },
    /// The amount is the number of replicas for `Scale`, and the index of a version for `NewImage`.
    ServiceCommand {
        kind: CommandKind,
        service: usize,
        amount: u32,
    },
}

impl Action {
    pub(super) fn to_move(self) -> Move {
        let target = match self {
            Action::HostFault { host, .. }
            | Action::SlowLink { host, .. }
            | Action::NodeCommand { host, .. } => host,
            Action::ZoneOutage { zone, .. } => zone as usize,
            Action::KillTask { service, .. } | Action::ServiceCommand { service, .. } => service,
        };
        Move { kind: self.kind(), target }
    }

    pub(super) fn kind(self) -> StepKind {
        match self {
            Action::HostFault { kind, .. } => StepKind::Fault(kind),
            Action::ZoneOutage { .. } => StepKind::Fault(FaultKind::ZoneOutage),
            Action::SlowLink { .. } => StepKind::Fault(FaultKind::SlowLink),
            Action::KillTask { .. } => StepKind::Fault(FaultKind::KillTask),
            Action::NodeCommand { kind, .. } | Action::ServiceCommand { kind, .. } => StepKind::Command(kind),
        }
    }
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

    /// Its steps, each with its time.
    pub(super) fn timed_actions(&self) -> impl Iterator<Item = (SimTime, Action)> {
        self.steps.iter().scan(FIRST_STEP, |at, step| {
            *at += step.pause;
            Some((*at, step.action))
        })
    }

    pub(super) fn has_fault(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.action.kind(), StepKind::Fault(_)))
    }

    /// True if a zone has hosts, others have some too, and none of its own is spared.
    pub(super) fn can_lose_zone(&self, zone: u32, spares_managers: bool) -> bool {
        let members = || self.hosts.iter().filter(|host| host.zone == zone);
        let is_spared = spares_managers && members().any(|host| host.is_manager);
        (1..self.hosts.len()).contains(&members().count()) && !is_spared
    }

    pub(super) fn manager_count(&self) -> usize {
        self.hosts.iter().filter(|host| host.is_manager).count()
    }
}
