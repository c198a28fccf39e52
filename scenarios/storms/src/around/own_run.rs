//! What the scenario's own run says about when steps can begin, and what they can be aimed at.
use std::collections::BTreeMap;
use std::ops::Range;

use scenarios_core::runner::RunOutcome;
use sim_core::internal::Faults;
use sim_core::kernel::SimTime;
use sim_core::metrics::keys;
use sim_core::model::setup::SwarmPart;
use sim_core::model::{Availability, Fact, HostId, NodeRole, ServiceId, ServiceMode, TaskState};

use super::step::{Host, SHORT, Service, Targets};

/// The containers of so many replicas of each service are killed.
const TASKS_MAX: usize = 2;

/// Services that are created within so many seconds of each other start together.
const TOGETHER: u64 = 10;

/// Rounded up.
pub(super) fn second(time: SimTime) -> u64 {
    time.as_nanos().div_ceil(1_000_000_000)
}

/// For each host, the seconds in which the scenario itself keeps it down, and those in which it keeps its node from taking tasks.
fn absences(run: &RunOutcome) -> BTreeMap<HostId, [Vec<Range<u64>>; 2]> {
    let (census, setup, mut all) =
        (&run.recording.census, run.simulation.view().setup(), BTreeMap::<_, [Vec<Range<u64>>; 2]>::new());
    let mut set = |host, kind: usize, time, is_absent: bool| {
        let spans: &mut Vec<Range<u64>> = &mut all.entry(host).or_default()[kind];
        match spans.last_mut().filter(|span| span.end == u64::MAX) {
            Some(open) if !is_absent => open.end = second(time) + 1,
            None if is_absent => spans.push(second(time).saturating_sub(1)..u64::MAX),
            Some(_) | None => {}
        }
    };
    for (id, host) in setup.hosts.iter() {
        set(id, 0, SimTime::ZERO, setup.extensions().initial_state.down.contains(&id));
        set(id, 1, SimTime::ZERO, host.availability != Availability::Active);
    }
    for record in &run.recording.facts {
        if let Some(fault) = census.fault(record) {
            fault.hosts().iter().for_each(|host| set(*host, 0, record.time, !fault.is_repair()));
        } else if let Fact::NodeAvailability { node, to, .. } = record.fact
            && let Some(node) = census.node(node)
        {
            set(node.host, 1, record.time, to != Availability::Active);
        }
    }
    all
}

/// For each service, a second shortly after it has first had all its replicas for a while. Services that start together share the
/// latest one, and one that never starts gets that of its creation.
pub(super) fn started(run: &RunOutcome) -> BTreeMap<ServiceId, u64> {
    let first = |id| {
        let [serving, desired] = [keys::REPLICAS_SERVING, keys::TASKS_DESIRED]
            .map(|key| run.recording.measurement(key, id).map(|own| &own.history));
        let (serving, desired) = (serving?, desired?);
        let wanted = |time: SimTime| {
            desired[..desired.partition_point(|(at, _)| *at <= time)].last().map_or(0, |own| own.1)
        };
        let ends = serving.iter().skip(1).map(|(time, _)| *time).chain([SimTime::FAR_FUTURE]);
        let mut spans = serving.iter().zip(ends);
        let is_whole = |((from, count), to): &(&(SimTime, u64), SimTime)| {
            *count >= wanted(*from).max(1) && to.since(*from).as_secs() >= SHORT
        };
        spans.find(is_whole).map(|((from, _), _)| second(*from))
    };
    let created = run.recording.facts.iter().filter_map(|record| {
        if let Fact::ServiceCreated { service } = record.fact {
            Some((service, second(record.time)))
        } else {
            None
        }
    });
    let created: BTreeMap<ServiceId, u64> = created.collect();
    let mut services: Vec<(u64, ServiceId)> =
        run.recording.census.services().map(|(id, _)| (created.get(&id).copied().unwrap_or(0), id)).collect();
    services.sort_unstable();
    let groups = services.chunk_by(|one, next| next.0 <= one.0 + TOGETHER).flat_map(|group| {
        let last = group.iter().map(|(created, id)| first(*id).unwrap_or(*created)).max().unwrap_or(0);
        group.iter().map(move |(_, id)| (*id, last + 2))
    });
    groups.collect()
}

pub(super) fn targets(run: &RunOutcome, started: &BTreeMap<ServiceId, u64>) -> Targets {
    let (census, setup) = (&run.recording.census, run.simulation.view().setup());
    let mut hostnames = BTreeMap::<&str, usize>::new();
    setup.hosts.values().for_each(|host| *hostnames.entry(host.hostname()).or_default() += 1);
    let mut absences = absences(run);
    let hosts = setup.hosts.iter().map(|(id, host)| {
        let node = census.node_of_host(id).and_then(|node| census.node(node)).filter(|node| !node.removed);
        let is_plain = host.hostname() == host.name && hostnames[host.hostname()] == 1;
        let [down, inactive] = absences.remove(&id).unwrap_or_default();
        Host {
            down,
            inactive,
            name: host.name.clone(),
            node: node.map(|node| {
                if is_plain && node.number == 1 {
                    host.name.clone()
                } else {
                    format!("{}#{}", host.name, node.number)
                }
            }),
            is_manager: host.part == SwarmPart::Manager
                || node.is_some_and(|node| node.role == NodeRole::Manager),
        }
    });
    let services =
        census.services().filter(|(_, own)| !own.removed && !own.mode.is_job() && own.desired() > 0);
    let services: BTreeMap<_, _> = services.collect();
    let mut tasks = BTreeMap::<_, Vec<String>>::new();
    for (id, task) in census
        .tasks()
        .filter(|(_, task)| task.state == TaskState::Running && task.desired == TaskState::Running)
    {
        let own = tasks.entry(task.service).or_default();
        if own.len() < TASKS_MAX && task.service.is_some_and(|service| services.contains_key(&service)) {
            own.push(census.task_name(id));
        }
    }
    let since = |id: Option<ServiceId>| id.and_then(|id| started.get(&id).copied()).unwrap_or(0);
    let services = services.into_iter().map(|(id, own)| Service {
        name: own.name.clone(),
        replicas: (own.mode != ServiceMode::Global).then(|| own.desired()),
        since: since(Some(id)),
    });
    let tasks = tasks.into_iter().flat_map(|(id, names)| names.into_iter().map(move |name| (name, id)));
    Targets {
        hosts: hosts.collect(),
        services: services.collect(),
        tasks: tasks.map(|(name, id)| (name, since(id))).collect(),
    }
}
