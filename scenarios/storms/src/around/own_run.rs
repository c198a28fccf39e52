//! What the scenario's own run says about when steps can begin, and what they can be aimed at.
use std::ops::Range;

use scenarios::runner::RunOutcome;
use scenarios::zones;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::metrics::keys;
use sim_core::model::setup::SwarmPart;
use sim_core::model::{Availability, Fact, HostId, NodeRole, ServiceId, ServiceMode, Setup, TaskState};

use super::step::{Host, SHORT_SECONDS, Service, Targets, Task, Zone};

/// The most replicas of each service whose containers are killed.
const TASKS_MAX: usize = 2;

/// Services that are created within so many seconds of each other start together.
const GROUP_GAP_SECONDS: u64 = 10;

/// A time in whole seconds, rounded up.
pub(super) fn second(time: SimTime) -> u64 {
    time.as_nanos().div_ceil(1_000_000_000)
}

/// The spans of seconds in which the scenario itself takes a host away.
#[derive(Default)]
struct Absences {
    /// A fault hits the host.
    down: Vec<Range<u64>>,
    /// Its node is paused or drained.
    inactive: Vec<Range<u64>>,
}

fn absences(run: &RunOutcome) -> SortedMap<HostId, Absences> {
    let census = &run.recording.census;
    let setup = run.simulation.view().setup();
    let mut by_host = SortedMap::<HostId, Absences>::new();
    for (id, host) in setup.hosts.iter() {
        let Absences { down, inactive } = by_host.entry(id).or_default();
        update_spans(down, SimTime::ZERO, setup.initial_state.down.contains(&id));
        update_spans(inactive, SimTime::ZERO, host.availability != Availability::Active);
    }
    for record in &run.recording.facts {
        if let Some(fault) = record.fact.fault() {
            for host in fault.hosts().iter() {
                update_spans(&mut by_host.entry(*host).or_default().down, record.time, !fault.is_repair());
            }
        } else if let Fact::NodeAvailability { node, to, .. } = record.fact
            && let Some(node) = census.node(node)
        {
            let inactive = &mut by_host.entry(node.host).or_default().inactive;
            update_spans(inactive, record.time, to != Availability::Active);
        }
    }
    by_host
}

/// Opens a span when an absence begins, and closes it when it ends, each with a second to spare.
fn update_spans(spans: &mut Vec<Range<u64>>, time: SimTime, is_absent: bool) {
    match spans.last_mut().filter(|span| span.end == u64::MAX) {
        Some(open) if !is_absent => open.end = second(time) + 1,
        None if is_absent => spans.push(second(time).saturating_sub(1)..u64::MAX),
        Some(_) | None => {}
    }
}

/// For each service, a second shortly after it has first had all its replicas for a while. Services that start together share the
/// latest one, and one that never starts gets that of its creation.
pub(super) fn started(run: &RunOutcome) -> SortedMap<ServiceId, u64> {
    let mut created = SortedMap::new();
    for record in &run.recording.facts {
        if let Fact::ServiceCreated { service } = record.fact {
            created.insert(service, second(record.time));
        }
    }
    let mut services: Vec<(u64, ServiceId)> =
        run.recording.census.services().map(|(id, _)| (created.get(&id).copied().unwrap_or(0), id)).collect();
    services.sort_indirect();
    let mut started = SortedMap::new();
    for group in services.chunk_by(|(earlier, _), (later, _)| *later <= earlier + GROUP_GAP_SECONDS) {
        let starts = group.iter().map(|(created, id)| first_fully_serving(run, *id).unwrap_or(*created));
        let latest = starts.max().unwrap_or(0);
        started.extend(group.iter().map(|(_, id)| (*id, latest + 2)));
    }
    started
}

/// The first second from which all replicas of a service serve for at least [`SHORT_SECONDS`].
fn first_fully_serving(run: &RunOutcome, service: ServiceId) -> Option<u64> {
    let serving = &run.recording.measurement(keys::REPLICAS_SERVING, service)?.history;
    let desired = &run.recording.measurement(keys::TASKS_DESIRED, service)?.history;
    let desired_at = |time: SimTime| {
        desired[..desired.partition_point(|(at, _)| *at <= time)].last().map_or(0, |(_, count)| *count)
    };
    let ends = serving.iter().skip(1).map(|(time, _)| *time).chain([SimTime::FAR_FUTURE]);
    for (&(from, count), to) in serving.iter().zip(ends) {
        if count >= desired_at(from).max(1) && to.since(from).as_secs() >= SHORT_SECONDS {
            return Some(second(from));
        }
    }
    None
}

/// The hosts, services and tasks that steps can hit, as they are at the end of the run.
pub(super) fn targets(run: &RunOutcome, started: &SortedMap<ServiceId, u64>) -> Targets {
    let census = &run.recording.census;
    let setup = run.simulation.view().setup();
    let mut hostnames = SortedMap::<&str, usize>::new();
    setup.hosts.values().for_each(|host| *hostnames.entry(host.hostname()).or_default() += 1);
    let mut absences = absences(run);
    let hosts = setup.hosts.iter().map(|(id, host)| {
        let node = census.node_of_host(id).and_then(|node| census.node(node)).filter(|node| !node.removed);
        let is_plain = host.hostname() == host.name && hostnames[host.hostname()] == 1;
        let Absences { down, inactive } = absences.remove(&id).unwrap_or_default();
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
    let services = census
        .services()
        .filter(|(_, service)| !service.removed && !service.mode.is_job() && service.desired() > 0);
    let services: SortedMap<_, _> = services.collect();
    let mut tasks = SortedMap::<_, Vec<String>>::new();
    for (id, task) in census
        .tasks()
        .filter(|(_, task)| task.state == TaskState::Running && task.desired == TaskState::Running)
    {
        let names = tasks.entry(task.service).or_default();
        if names.len() < TASKS_MAX && task.service.is_some_and(|service| services.contains_key(&service)) {
            names.push(census.task_name(id));
        }
    }
    let since = |id: Option<ServiceId>| id.and_then(|id| started.get(&id).copied()).unwrap_or(0);
    let services = services.into_iter().map(|(id, service)| Service {
        name: service.name.clone(),
        replicas: (service.mode != ServiceMode::Global).then(|| service.desired()),
        since: since(Some(id)),
    });
    let tasks = tasks.into_iter().flat_map(|(id, names)| names.into_iter().map(move |name| (name, id)));
    let tasks = tasks.filter_map(|(name, id)| {
        Some(Task { name, service: census.service(id?)?.name.clone(), since: since(id) })
    });
    Targets {
        hosts: hosts.collect(),
        services: services.collect(),
        tasks: tasks.collect(),
        zones: zones_of(setup),
    }
}

/// The zones of a cluster, if it has several.
fn zones_of(setup: &Setup) -> Vec<Zone> {
    let indices: SortedMap<&String, usize> = setup.hosts.values().map(|host| &host.name).zip(0..).collect();
    let mut all = Vec::new();
    for (name, hosts) in zones::hosts(setup) {
        let hosts = hosts.iter().map(|host| indices[&host]).collect();
        all.push(Zone { is_declared: setup.zone(&name).is_some(), name, hosts });
    }
    if all.len() > 1 { all } else { Vec::new() }
}
