//! Draws a case from a seed. What `ClusterCases::new` lacks takes no random number there, so that its cases never change.
use std::ops::{Range, RangeInclusive};

use sim_core::kernel::Stream;

use super::case::{Action, ClusterCase, DELAYS, Host, Service, Step};
use super::text::{VERSIONS, flags};
use super::{ClusterCases, CommandKind, FaultKind, ServiceOption};
use crate::{Availability, secs};

const PAUSE_SECS: RangeInclusive<u32> = 0..=30;
const LASTS_SECS: RangeInclusive<u32> = 1..=60;
const MEMORY_GIB: [u32; 3] = [2, 4, Host::PLAIN.memory_gib];
/// Small seeds are easier to read and to type.
const SEEDS: u64 = 10_000;

pub(super) fn case(limits: &ClusterCases, seed: u64) -> ClusterCase {
    let random = &mut Stream::named(seed, "cluster-case");
    let managers = within(&limits.managers, random);
    let workers = within(&limits.workers, random);
    let host = |index| Host {
        is_manager: index < managers,
        zone: within(&(1..=limits.zones), random),
        memory_gib: MEMORY_GIB[index_below(MEMORY_GIB.len(), random)],
        ..equipment(limits, index < managers, random)
    };
    let hosts = (0..managers + workers).map(host).collect();
    let services = (0..within(&limits.services, random)).map(|_| service(limits, random)).collect();
    let mut case = ClusterCase {
        seed: random.below(SEEDS),
        hosts,
        services,
        steps: Vec::new(),
        settle_time: limits.settle_time,
    };
    for _ in 0..within(&limits.steps, random) {
        let mut actions = actions(&case, limits, random);
        if !actions.is_empty() {
            let action = actions.swap_remove(index_below(actions.len(), random));
            case.steps.push(Step { pause: secs(within(&PAUSE_SECS, random).into()), action });
        }
    }
    case
}

/// What a host has for the options and commands that can ask for it.
fn equipment(limits: &ClusterCases, is_manager: bool, random: &mut Stream) -> Host {
    let mut draw =
        |option, count| if limits.service_options.contains(&option) { random.below(count) as u32 } else { 0 };
    let mut host = Host {
        cpus: Host::PLAIN.cpus - 2 * draw(ServiceOption::ReserveCpu, 2),
        gpus: draw(ServiceOption::ReserveGpu, 3),
        is_arm: draw(ServiceOption::Platform, 4) == 1,
        has_ssd: draw(ServiceOption::Constraint, 2) == 1,
        has_plugin: draw(ServiceOption::Plugin, 3) > 0,
        ..Host::PLAIN
    };
    if !is_manager && limits.commands.contains(&CommandKind::Pause) {
        let unusual = [Availability::Pause, Availability::Drain].get(index_below(12, random));
        host.availability = unusual.copied().unwrap_or(Availability::Active);
    }
    host
}

/// A service gets each of the basic options with a probability of one third. If there are others, it gets three on average.
fn service(limits: &ClusterCases, random: &mut Stream) -> Service {
    use ServiceOption::{
        FailureAction, Global, GlobalJob, Job, MaxPerNode, Platform, StartFirst, UpdateDelay,
        UpdateParallelism,
    };
    let all = &limits.service_options;
    let odds = if all.iter().all(|option| ServiceOption::BASIC.contains(option)) {
        3
    } else {
        (all.len() as u64 / 3).max(3)
    };
    let mut service = Service { replicas: 0, options: Vec::new() };
    for option in all {
        let has_mode = service.is_job() || service.is_global();
        if random.below(odds) == 0 && !(has_mode && [Global, Job, GlobalJob].contains(option)) {
            service.options.push((*option, within(&(1..=flags(*option).len() as u32), random)));
        }
    }
    // Docker refuses these, and the image of a job has no platform.
    let is_job = service.is_job();
    let is_global = service.is_global();
    service.options.retain(|(option, _)| {
        !(is_job && [StartFirst, UpdateParallelism, UpdateDelay, FailureAction, Platform].contains(option)
            || is_global && *option == MaxPerNode)
    });
    Service { replicas: within(&limits.replicas, random), ..service }
}

/// One action of each kind that is allowed and has a target.
fn actions(case: &ClusterCase, limits: &ClusterCases, random: &mut Stream) -> Vec<Action> {
    let hosts = target_hosts(case, limits);
    let host = (!hosts.is_empty()).then(|| hosts.start + index_below(hosts.len(), random));
    let service = index_below(case.services.len(), random);
    actions_on(case, limits, (host, service), &LASTS_SECS, random)
}

/// One action of each kind for each of its targets. Most last long enough for the managers to notice.
pub(super) fn all_actions(case: &ClusterCase, limits: &ClusterCases, random: &mut Stream) -> Vec<Action> {
    let longest = *LASTS_SECS.end();
    let lasts = if random.below(4) == 0 { LASTS_SECS } else { longest..=longest };
    let mut hosts = target_hosts(case, limits);
    let mut all = Vec::new();
    for number in 0..hosts.len().max(case.services.len()) {
        let targets = (hosts.next(), number % case.services.len());
        all.extend(actions_on(case, limits, targets, &lasts, random));
    }
    all.sort_by_key(|action| action.to_move());
    all.dedup_by_key(|action| action.to_move());
    all
}

/// The indices of the hosts that steps may hit.
fn target_hosts(case: &ClusterCase, limits: &ClusterCases) -> Range<usize> {
    (if limits.spares_managers { case.manager_count() } else { 0 })..case.hosts.len()
}

/// One action of each kind that is allowed and can hit this host or this service.
fn actions_on(
    case: &ClusterCase,
    limits: &ClusterCases,
    (host, service): (Option<usize>, usize),
    lasts_secs: &RangeInclusive<u32>,
    random: &mut Stream,
) -> Vec<Action> {
    let slot = within(&(1..=case.services[service].replicas.max(1)), random);
    let lasts_secs = within(lasts_secs, random);
    let replicas = within(&limits.replicas, random);
    let lasts_secs = (!limits.has_lasting_faults || random.below(4) > 0).then_some(lasts_secs);
    let version = if limits.commands.contains(&CommandKind::NewImage) {
        index_below(VERSIONS.len(), random) as u32
    } else {
        0
    };
    let delay = if limits.faults.contains(&FaultKind::SlowLink) {
        index_below(DELAYS.len(), random) as u32
    } else {
        0
    };
    let faults = limits.faults.iter().filter_map(|&kind| match kind {
        FaultKind::KillTask => Some(Action::KillTask { service, slot }),
        FaultKind::Partition | FaultKind::SlowLink if case.hosts.len() == 1 => None,
        FaultKind::SlowLink => host.map(|host| Action::SlowLink { host, delay, lasts_secs }),
        FaultKind::ZoneOutage => {
            let zone = case.hosts[host?].zone;
            case.can_lose_zone(zone, limits.spares_managers)
                .then_some(Action::ZoneOutage { zone, lasts_secs })
        }
        FaultKind::Crash
        | FaultKind::Stop
        | FaultKind::Kill
        | FaultKind::Freeze
        | FaultKind::Partition
        | _ => host.map(|host| Action::HostFault { kind, host, lasts_secs }),
    });
    let commands = limits.commands.iter().filter_map(|&kind| match kind {
        CommandKind::Scale => (!case.services[service].is_global()).then_some(Action::ServiceCommand {
            kind,
            service,
            amount: replicas,
        }),
        CommandKind::NewImage => Some(Action::ServiceCommand { kind, service, amount: version }),
        CommandKind::Drain | CommandKind::Pause => {
            host.map(|host| Action::NodeCommand { kind, host, lasts_secs })
        }
        CommandKind::Relabel | CommandKind::RemoveNode => {
            let host = host.filter(|host| kind == CommandKind::Relabel || !case.hosts[*host].is_manager)?;
            Some(Action::NodeCommand { kind, host, lasts_secs: None })
        }
        CommandKind::Update | CommandKind::Rollback | CommandKind::RemoveService | _ => {
            Some(Action::ServiceCommand { kind, service, amount: 0 })
        }
    });
    faults.chain(commands).collect()
}

fn within(range: &RangeInclusive<u32>, random: &mut Stream) -> u32 {
    range.start() + random.below(u64::from(range.end() - range.start()) + 1) as u32
}

fn index_below(length: usize, random: &mut Stream) -> usize {
    random.below(length as u64) as usize
}
