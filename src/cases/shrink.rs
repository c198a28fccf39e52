//! The simplifications of a generated case.
use proptest::strategy::ValueTree;

use super::case::{Action, ClusterCase, Host, Step};
use super::greedy::Greedy;
use super::{ClusterCases, CommandKind, FaultKind};
use crate::{Availability, SimDuration, secs};

/// The shrinking state of a [`ClusterCase`].
#[derive(Clone, Debug)]
pub struct ClusterCaseTree {
    limits: ClusterCases,
    cases: Greedy<ClusterCase>,
}

impl ClusterCaseTree {
    pub(super) fn new(case: ClusterCase, limits: ClusterCases) -> Self {
        ClusterCaseTree { limits, cases: Greedy::new(case) }
    }
}

impl ValueTree for ClusterCaseTree {
    type Value = ClusterCase;

    fn current(&self) -> ClusterCase {
        self.cases.current()
    }

    fn simplify(&mut self) -> bool {
        self.cases.simplify(|case| simplifications(case, &self.limits))
    }

    fn complicate(&mut self) -> bool {
        self.cases.complicate()
    }
}

/// All cases that are simpler by one change and within the limits, the biggest changes first.
pub(super) fn simplifications(case: &ClusterCase, limits: &ClusterCases) -> Vec<ClusterCase> {
    let mut found = Vec::new();
    let mut add = |change: &dyn Fn(&mut ClusterCase)| {
        let mut simpler = case.clone();
        change(&mut simpler);
        if simpler != *case && is_allowed(&simpler, case, limits) && !found.contains(&simpler) {
            found.push(simpler);
        }
    };
    add(&|case| case.steps.clear());
    add(&|case| case.steps.truncate(case.steps.len() / 2));
    for index in (0..case.steps.len()).rev() {
        add(&|case| _ = case.steps.remove(index));
        add(&|case| remove_step_keeping_times(case, index));
    }
    for index in (0..case.services.len()).rev() {
        add(&|case| remove_service(case, index));
    }
    for index in (0..case.hosts.len()).rev() {
        add(&|case| remove_host(case, index));
    }
    add(&|case| case.seed = 0);
    let fewest_replicas = *limits.replicas.start();
    for (index, service) in case.services.iter().enumerate() {
        for option in 0..service.options.len() {
            add(&|case| _ = case.services[index].options.remove(option));
            add(&|case| case.services[index].options[option].1 = 1);
        }
        for replicas in lower(service.replicas, fewest_replicas) {
            add(&|case| case.services[index].replicas = replicas);
        }
    }
    for (index, host) in case.hosts.iter().enumerate() {
        add(&|case| case.hosts[index].memory_gib = Host::PLAIN.memory_gib);
        add(&|case| case.hosts[index].cpus = Host::PLAIN.cpus);
        add(&|case| case.hosts[index].gpus = 0);
        add(&|case| case.hosts[index].is_arm = false);
        add(&|case| case.hosts[index].has_ssd = false);
        add(&|case| case.hosts[index].has_plugin = false);
        add(&|case| case.hosts[index].availability = Availability::Active);
        for zone in 1..host.zone {
            add(&|case| case.hosts[index].zone = zone);
        }
    }
    for (index, step) in case.steps.iter().enumerate() {
        if let Action::ZoneOutage { zone, .. } = step.action {
            for unused in (1..zone).filter(|lower| case.hosts.iter().all(|host| host.zone != *lower)) {
                add(&|case| rename_zone(case, zone, unused));
            }
        }
        for pause in shorter_pauses(step.pause) {
            add(&|case| case.steps[index].pause = pause);
        }
        for action in simpler_actions(step.action, fewest_replicas) {
            add(&|case| case.steps[index].action = action);
        }
    }
    found
}

fn is_allowed(simpler: &ClusterCase, case: &ClusterCase, limits: &ClusterCases) -> bool {
    let at_least = |count: usize, least: &u32| count >= *least as usize;
    let managers = simpler.manager_count();
    let is_possible = |step: &Step| match step.action {
        Action::HostFault { kind: FaultKind::Partition, .. } | Action::SlowLink { .. } => {
            simpler.hosts.len() > 1
        }
        Action::ZoneOutage { zone, .. } => simpler.can_lose_zone(zone, limits.spares_managers),
        Action::HostFault { .. }
        | Action::NodeCommand { .. }
        | Action::KillTask { .. }
        | Action::ServiceCommand { .. } => true,
    };
    at_least(managers, limits.managers.start())
        && at_least(simpler.hosts.len() - managers, limits.workers.start())
        && at_least(simpler.services.len(), limits.services.start())
        && (at_least(simpler.steps.len(), limits.steps.start()) || simpler.steps.len() == case.steps.len())
        && simpler.steps.iter().all(is_possible)
}

/// The lowest value, the one halfway there, and the next lower one.
fn lower(value: u32, lowest: u32) -> impl Iterator<Item = u32> {
    [lowest, lowest.midpoint(value), value.saturating_sub(1)]
        .into_iter()
        .filter(move |lower| (lowest..value).contains(lower))
}

/// Pauses of whole seconds. If a step needs the fraction of a second that a search has aimed at, it can at least come seconds earlier.
fn shorter_pauses(pause: SimDuration) -> Vec<SimDuration> {
    let seconds = pause.as_secs();
    let fraction = pause.saturating_sub(secs(seconds));
    let shorter: Vec<SimDuration> = lower(seconds as u32, 0).map(|seconds| secs(seconds.into())).collect();
    [shorter.clone(), vec![secs(seconds)], shorter.into_iter().map(|whole| whole + fraction).collect()]
        .concat()
}

fn simpler_actions(action: Action, fewest_replicas: u32) -> Vec<Action> {
    let shorter = |lasts: Option<u32>| lasts.into_iter().flat_map(|lasts| lower(lasts, 1)).map(Some);
    match action {
        Action::HostFault { kind, host, lasts_secs } => {
            shorter(lasts_secs).map(|lasts_secs| Action::HostFault { kind, host, lasts_secs }).collect()
        }
        Action::ZoneOutage { zone, lasts_secs } => {
            shorter(lasts_secs).map(|lasts_secs| Action::ZoneOutage { zone, lasts_secs }).collect()
        }
        Action::SlowLink { host, delay, lasts_secs } => {
            let faster = lower(delay, 0).map(|delay| Action::SlowLink { host, delay, lasts_secs });
            faster
                .chain(shorter(lasts_secs).map(|lasts_secs| Action::SlowLink { host, delay, lasts_secs }))
                .collect()
        }
        Action::NodeCommand { kind, host, lasts_secs } => {
            shorter(lasts_secs).map(|lasts_secs| Action::NodeCommand { kind, host, lasts_secs }).collect()
        }
        Action::KillTask { service, slot } => {
            lower(slot, 1).map(|slot| Action::KillTask { service, slot }).collect()
        }
        Action::ServiceCommand { kind, service, amount } => {
            let lowest = if kind == CommandKind::Scale { fewest_replicas } else { 0 };
            lower(amount, lowest).map(|amount| Action::ServiceCommand { kind, service, amount }).collect()
        }
    }
}

fn remove_step_keeping_times(case: &mut ClusterCase, index: usize) {
    let removed = case.steps.remove(index);
    if let Some(next) = case.steps.get_mut(index) {
        next.pause = next.pause + removed.pause;
    }
}

fn rename_zone(case: &mut ClusterCase, from: u32, to: u32) {
    for host in case.hosts.iter_mut().filter(|host| host.zone == from) {
        host.zone = to;
    }
    for step in &mut case.steps {
        if let Action::ZoneOutage { zone, .. } = &mut step.action
            && *zone == from
        {
            *zone = to;
        }
    }
}

fn remove_host(case: &mut ClusterCase, index: usize) {
    case.hosts.remove(index);
    case.steps.retain_mut(|step| match &mut step.action {
        Action::HostFault { host, .. } | Action::SlowLink { host, .. } | Action::NodeCommand { host, .. } => {
            renumber(host, index)
        }
        Action::ZoneOutage { .. } | Action::KillTask { .. } | Action::ServiceCommand { .. } => true,
    });
}

fn remove_service(case: &mut ClusterCase, index: usize) {
    case.services.remove(index);
    case.steps.retain_mut(|step| match &mut step.action {
        Action::KillTask { service, .. } | Action::ServiceCommand { service, .. } => renumber(service, index),
        Action::HostFault { .. }
        | Action::ZoneOutage { .. }
        | Action::SlowLink { .. }
        | Action::NodeCommand { .. } => true,
    });
}

/// Adjusts an index after a removal. False if it referred to the removed element.
fn renumber(index: &mut usize, removed: usize) -> bool {
    let survives = *index != removed;
    *index -= usize::from(*index > removed);
    survives
}
