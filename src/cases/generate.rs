//! Draws a case from a seed.
use std::ops::RangeInclusive;

use sim_core::kernel::Stream;

use super::case::{Action, ClusterCase, Host, Service, Step};
use super::{ClusterCases, CommandKind, FaultKind, ServiceOption};

const PAUSE_SECS: RangeInclusive<u32> = 0..=30;
const LASTS_SECS: RangeInclusive<u32> = 1..=60;
const MEMORY_GIB: [u32; 3] = [2, 4, Host::MEMORY_GIB];
/// Small seeds are easier to read and to type.
const SEEDS: u64 = 10_000;

pub(super) fn case(limits: &ClusterCases, seed: u64) -> ClusterCase {
    let random = &mut Stream::named(seed, "cluster-case");
    let (managers, workers) = (within(&limits.managers, random), within(&limits.workers, random));
    let host = |index| Host {
        is_manager: index < managers,
        zone: within(&(1..=limits.zones), random),
        memory_gib: MEMORY_GIB[index_below(MEMORY_GIB.len(), random)],
    };
    let hosts = (0..managers + workers).map(host).collect();
    let services = (0..within(&limits.services, random)).map(|_| service(limits, random)).collect();
    let mut case = ClusterCase {
        seed: random.below(SEEDS),
        has_seeded_ties: random.below(2) == 0,
        hosts,
        services,
        steps: Vec::new(),
        settle_time: limits.settle_time,
    };
    for _ in 0..within(&limits.steps, random) {
        let mut actions = actions(&case, limits, random);
        if !actions.is_empty() {
            let action = actions.swap_remove(index_below(actions.len(), random));
            case.steps.push(Step { pause_secs: within(&PAUSE_SECS, random), action });
        }
    }
    case
}

/// A service gets each of the allowed options with a probability of one third.
fn service(limits: &ClusterCases, random: &mut Stream) -> Service {
    let mut options = Vec::new();
    for option in &limits.service_options {
        let most = match option {
            ServiceOption::ReserveMemory => 3,
            ServiceOption::MaxPerNode => 2,
            ServiceOption::StartFirst | ServiceOption::SpreadOverZones => 1,
        };
        if random.below(3) == 0 {
            options.push((*option, within(&(1..=most), random)));
        }
    }
    Service { replicas: within(&limits.replicas, random), options }
}

/// One action of each kind that is allowed and has a target.
fn actions(case: &ClusterCase, limits: &ClusterCases, random: &mut Stream) -> Vec<Action> {
    let first_target = if limits.spares_managers { case.manager_count() } else { 0 };
    let targets = case.hosts.len() - first_target;
    let host = (targets > 0).then(|| first_target + index_below(targets, random));
    let service = index_below(case.services.len(), random);
    let slot = within(&(1..=case.services[service].replicas.max(1)), random);
    let (lasts_secs, replicas) = (within(&LASTS_SECS, random), within(&limits.replicas, random));
    let faults = limits.faults.iter().filter_map(|&kind| match kind {
        FaultKind::KillTask => Some(Action::KillTask { service, slot }),
        FaultKind::Partition if case.hosts.len() == 1 => None,
        FaultKind::Crash | FaultKind::Stop | FaultKind::Kill | FaultKind::Freeze | FaultKind::Partition => {
            host.map(|host| Action::HostFault { kind, host, lasts_secs })
        }
    });
    let commands = limits.commands.iter().filter_map(|kind| match kind {
        CommandKind::Scale => Some(Action::Scale { service, replicas }),
        CommandKind::Update => Some(Action::Update { service }),
        CommandKind::Drain => host.map(|host| Action::Drain { host, lasts_secs }),
    });
    faults.chain(commands).collect()
}

fn within(range: &RangeInclusive<u32>, random: &mut Stream) -> u32 {
    range.start() + random.below(u64::from(range.end() - range.start()) + 1) as u32
}

fn index_below(length: usize, random: &mut Stream) -> usize {
    random.below(length as u64) as usize
}
