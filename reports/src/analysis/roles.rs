//! Whether a service serves, runs once or runs periodically. This is the first part of its profile.
//!
//! Only a service without users can be meant to end. In doubt a service serves, so that its missing tasks count as harm.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{Gap, GapEnd, TaskFailure, Trigger};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::setup::Exit;
use sim_core::model::spec::{ContainerSpec, HealthConfig};
use sim_core::model::{HostId, RestartCondition, ServiceSpec, Setup};
use sim_core::{Recording, View};

pub(crate) use crate::analysis::profile::Role;
use crate::analysis::profile::{Clue, Schedule, Statement, Trait};

/// With a shorter restart delay, a program that keeps exiting more likely fails to stay in the foreground.
const DELAY_MIN: SimDuration = SimDuration::from_secs(10);
/// A program that ends sooner than this may have done no work at all.
const AT_ONCE: SimDuration = SimDuration::from_secs(1);
/// The shortest delay that is a schedule for such a program.
const DELAY_MIN_AT_ONCE: SimDuration = SimDuration::from_secs(30);
/// A program that runs for more than so many delays is more likely a server that restarts.
const DELAYS_MAX: u64 = 10;
/// Work that has to wait for longer than this, beyond its schedule, is kept from running.
const SLACK: SimDuration = SimDuration::from_secs(60);

/// The roles of the services of a run.
#[derive(Clone, Debug, Default)]
pub struct Roles {
    /// The services that do not serve, by name.
    workers: SortedMap<String, Work>,
}

/// A service that does not serve.
#[derive(Clone, Debug)]
struct Work {
    role: Role,
    /// The periods in which its work was kept from running, in order and without overlap.
    holdups: Vec<Range<SimTime>>,
}

impl Roles {
    /// Decides the role of each service from its specs, its programs and its users.
    #[must_use]
    pub fn of(recording: &Recording, view: View<'_>) -> Self {
        let requested = requested_services(recording, view.setup());
        let mut workers = SortedMap::<String, Work>::new();
        for (id, service) in recording.census.services() {
            let mut specs: Vec<&ServiceSpec> =
                recording.specs.until(&service.name, recording.ended).collect();
            if specs.is_empty() {
                // The run has kept no facts.
                specs.extend(view.store().and_then(|store| store.service(id)).map(|stored| &*stored.spec));
            }
            let role = role_of(&specs, requested.contains(&service.name), view.setup()).value;
            if role == Role::Serves {
                continue;
            }
            let work = workers.entry(service.name.clone()).or_insert(Work { role, holdups: Vec::new() });
            for gap in recording.obstacles().gaps(id).filter(|gap| is_held_up_by(role, gap)) {
                match work.holdups.last_mut().filter(|last| gap.period.start <= last.end) {
                    Some(last) => last.end = last.end.max(gap.period.end),
                    None => work.holdups.push(gap.period.clone()),
                }
            }
        }
        Roles { workers }
    }

    /// The role of a service. An unknown one serves.
    #[must_use]
    pub fn get(&self, service: &str) -> Role {
        self.workers.get(service).map_or(Role::Serves, |work| work.role)
    }

    /// The services that do not serve, in the order of their names.
    pub fn not_serving(&self) -> impl Iterator<Item = (&str, Role)> {
        self.workers.iter().map(|(name, work)| (name.as_str(), work.role))
    }

    /// True if a period without a running task is harm. For a service that does not serve, it is only if its work was kept from
    /// running, as for lack of a node. Work that fails or is cut off is an [`Anomaly`](super::anomalies::Anomaly) instead.
    #[must_use]
    pub fn is_outage(&self, service: &str, period: &Range<SimTime>) -> bool {
        let Some(Work { holdups, .. }) = self.workers.get(service) else { return true };
        let next = holdups.get(holdups.partition_point(|holdup| holdup.end <= period.start));
        next.is_some_and(|holdup| holdup.start < period.end)
    }
}

/// The role of a service. `specs` has its versions, the present one last.
#[must_use]
pub fn role_of(specs: &[&ServiceSpec], gets_requests: bool, setup: &Setup) -> Trait<Role> {
    let Some(spec) = specs.last() else { return Trait::new(Role::Serves, Clue::Default) };
    if spec.mode.is_job() {
        Trait::new(Role::RunsOnce, Clue::Job)
    } else if let Some(role) = Statement::of(spec, setup).and_then(|stated| stated.role) {
        Trait::new(role, Clue::Stated)
    } else if spec.endpoint.as_ref().is_some_and(|endpoint| !endpoint.ports.is_empty()) {
        Trait::new(Role::Serves, Clue::Port)
    } else if gets_requests {
        Trait::new(Role::Serves, Clue::Requests)
    } else {
        let role = role_of_program(specs, setup);
        Trait::new(role, if role == Role::Serves { Clue::Default } else { Clue::ProgramEnds })
    }
}

/// True if a task has ended as its service intends.
#[must_use]
pub fn intends(role: Role, failure: &TaskFailure) -> bool {
    role != Role::Serves && failure.obstacle == Obstacle::Exits { code: 0 }
}

/// True if a replica has been missing for longer than the role explains.
pub(crate) fn is_held_up_by(role: Role, gap: &Gap) -> bool {
    let last = gap.last_obstacle().kind;
    let is_blocked = gap.end == GapEnd::Open && is_hindered_by(role, last) && !last.is_routine();
    let waits = gap.intervals.iter().filter(|wait| is_hindered_by(role, wait.obstacle.kind()));
    let hindered = waits.fold(SimDuration::ZERO, |sum, wait| sum + wait.time);
    match role {
        Role::Serves => true,
        Role::RunsOnce => is_blocked || hindered > SLACK,
        Role::Periodic(schedule) => {
            // One run that could not start is told with the other runs. The pauses around it are no outage.
            let has_skipped_run = gap.end != GapEnd::Open
                && hindered <= SLACK
                && gap.period.end.since(gap.period.start) <= schedule.delay.times(2) + SLACK;
            let is_late = gap.count == 1
                && !has_skipped_run
                && gap.period.end.since(gap.period.start) > schedule.delay + SLACK;
            // What stands in the way during a pause may be gone when the next run is due.
            is_late
                || is_blocked && (gap.trigger == Trigger::FirstStart || last == ObstacleKind::RestartsGivenUp)
        }
    }
}

/// False for what follows from the end of a program that is meant to end.
pub(crate) fn is_hindered_by(role: Role, kind: ObstacleKind) -> bool {
    use ObstacleKind::{Exits, RestartDelay, RestartsGivenUp};
    match role {
        Role::Serves => true,
        Role::RunsOnce => !matches!(kind, Exits | RestartDelay | RestartsGivenUp),
        Role::Periodic(_) => !matches!(kind, Exits | RestartDelay),
    }
}

/// How the program of a container ends on a host if nothing stops it. None if it keeps running.
pub(crate) fn planned_end(container: &ContainerSpec, host: HostId, setup: &Setup) -> Option<Exit> {
    setup.images.profile(&container.image, host).exit.or_else(|| setup.images.natural_end(container))
}

/// The services to which requests are sent, or whose tasks have answered some.
fn requested_services(recording: &Recording, setup: &Setup) -> SortedSet<String> {
    let mut answering = SortedSet::new();
    for (task, _) in recording.tallies.iter().flat_map(|tally| tally.answered_by()) {
        answering.extend(recording.census.task(task).and_then(|task| task.service));
    }
    let mut names: SortedSet<String> = setup.traffic.iter().map(|source| source.service.clone()).collect();
    names.extend(answering.iter().map(|service| recording.census.service_name(*service)));
    names
}

/// The role of a service that is no job, and has neither ports nor requests. `specs` has its versions, the present one last.
fn role_of_program(specs: &[&ServiceSpec], setup: &Setup) -> Role {
    let spec = specs[specs.len() - 1];
    let Some(policy) = spec.task.restart else { return Role::Serves };
    let Some(ends) = planned_ends(specs, setup) else { return Role::Serves };
    let longest_success = ends.iter().filter(|end| end.code == 0).map(|end| end.after).max();
    match (policy.condition, longest_success) {
        (RestartCondition::None | RestartCondition::OnFailure, Some(_)) => Role::RunsOnce,
        // Only a server has a health check.
        (RestartCondition::None, None)
            if HealthConfig::merged(spec.task.container.health.as_ref(), None).is_none() =>
        {
            Role::RunsOnce
        }
        (RestartCondition::Any, Some(work)) if !setup.images.ends_at_once(&spec.task.container) => {
            let delay = policy.delay.unwrap_or_default();
            let delay_min = if work < AT_ONCE { DELAY_MIN_AT_ONCE } else { DELAY_MIN };
            let is_schedule = delay >= delay_min && work <= delay.times(DELAYS_MAX);
            if is_schedule { Role::Periodic(Schedule { delay }) } else { Role::Serves }
        }
        _ => Role::Serves,
    }
}

/// The different ways in which the versions of a program end. None if some version keeps running on some host.
fn planned_ends(specs: &[&ServiceSpec], setup: &Setup) -> Option<Vec<Exit>> {
    let mut containers: Vec<&ContainerSpec> = specs.iter().map(|spec| &spec.task.container).collect();
    containers.dedup();
    let mut ends = Vec::new();
    for container in containers {
        let natural = setup.images.natural_end(container);
        for (host, _) in setup.hosts.iter() {
            ends.push(setup.images.profile(&container.image, host).exit.or(natural)?);
            ends.dedup();
        }
    }
    Some(ends)
}
