//! Swarm's own metrics count a replica until its container has ended. A comparison counts it only while it gets new requests.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::model::setup::{ImageProfile, OnStop};
use sim_core::model::spec::HealthConfig;
use sim_core::model::{BackendEvent, ContainerEvent, Fact, HostId, PublishMode, ServiceSpec, Setup, TaskId};
use sim_core::record::Existence;

use crate::sides::{Series, ServiceRun, Side};
use crate::translation::ports;

/// A slot, or the host of a global service.
type Replica = (u32, Option<HostId>);

/// The moments in the life of a task's container. What has not happened is in the far future.
struct Lifetime<'a> {
    spec: &'a ServiceSpec,
    profile: &'a ImageProfile,
    host: HostId,
    replica: Replica,
    listens_from: SimTime,
    healthy_from: SimTime,
    /// When it is taken out of the load balancer, or is told to stop.
    retires: SimTime,
    /// When it ends or hangs.
    ends: SimTime,
}

impl<'a> Lifetime<'a> {
    /// The lifetime of a container that serves from time zero on and never ends.
    fn new(input: &'a Setup, recording: &'a Recording, task: TaskId, created: SimTime) -> Option<Self> {
        let census = &recording.census;
        let entry = census.task(task)?;
        let host = census.node(entry.node?)?.host;
        let name = &census.service(entry.service?)?.name;
        let Existence::Present(spec) = recording.specs.at(name, created) else { return None };
        Some(Lifetime {
            spec,
            profile: input.images.profile(&spec.task.container.image, host),
            host,
            replica: (entry.slot.0, (entry.slot.0 == 0).then_some(host)),
            listens_from: SimTime::ZERO,
            healthy_from: SimTime::ZERO,
            retires: SimTime::FAR_FUTURE,
            ends: SimTime::FAR_FUTURE,
        })
    }

    /// Makes the container start at `time`. With a health check, it is not healthy until a fact says so.
    fn start(&mut self, time: SimTime) {
        let service_check = self.spec.task.container.health.as_ref();
        let server = &self.profile.server;
        self.listens_from = time + server.listens_after;
        self.ends = server.hangs_after.map_or(self.ends, |age| time + age);
        if HealthConfig::merged(service_check, self.profile.health.check.as_ref()).is_some() {
            self.healthy_from = SimTime::FAR_FUTURE;
        }
    }

    /// A port of the host needs no load balancer.
    fn has_host_port(&self) -> bool {
        !ports(self.spec, PublishMode::Host).is_empty()
    }
}

/// The lifetimes of all containers of a run.
fn lifetimes<'a>(input: &'a Setup, recording: &'a Recording) -> Vec<Lifetime<'a>> {
    let created = recording.facts.iter().filter_map(|record| {
        if let Fact::TaskCreated { task, .. } = record.fact { Some((task, record.time)) } else { None }
    });
    let mut created: SortedMap<TaskId, SimTime> = created.collect();
    let old = recording.census.tasks().filter(|(id, task)| {
        !created.contains_key(id) && task.has_run && (!task.state.is_terminal() || task.ended.is_some())
    });
    let mut lifetimes: SortedMap<TaskId, Lifetime<'a>> =
        old.filter_map(|(id, _)| Some((id, Lifetime::new(input, recording, id, SimTime::ZERO)?))).collect();
    for record in &recording.facts {
        let time = record.time;
        if let Fact::Backends { event: BackendEvent::Disabled, host, tasks, .. } = &record.fact {
            for task in tasks.iter() {
                if let Some(lifetime) = lifetimes
                    .get_mut(task)
                    .filter(|lifetime| lifetime.host == *host && !lifetime.has_host_port())
                {
                    lifetime.retires = lifetime.retires.min(time);
                }
            }
        }
        let Fact::Container { task, event, .. } = record.fact else { continue };
        if event == ContainerEvent::Started
            && let Some(mut lifetime) =
                created.remove(&task).and_then(|at| Lifetime::new(input, recording, task, at))
        {
            lifetime.start(time);
            lifetimes.insert(task, lifetime);
        }
        let Some(lifetime) = lifetimes.get_mut(&task) else { continue };
        let keeps_answering = || input.on_stop_of(&lifetime.spec.task.container.image) == OnStop::KeepServing;
        if event == ContainerEvent::StopSignal && !(lifetime.has_host_port() && keeps_answering()) {
            lifetime.retires = lifetime.retires.min(time);
        } else if event == ContainerEvent::Healthy {
            lifetime.healthy_from = lifetime.healthy_from.min(time);
        } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
            lifetime.ends = lifetime.ends.min(time);
        }
    }
    lifetimes.into_values().collect()
}

/// How the numbers of a replica's active and retired containers change at one moment.
struct Change {
    time: SimTime,
    replica: Replica,
    active: i64,
    retired: i64,
}

/// Takes the replicas whose only serving containers are stopping out of the series of each service.
pub(super) fn discount(side: &mut Side, input: &Setup, recording: &Recording) {
    let mut changes_by_service = SortedMap::<&str, Vec<Change>>::new();
    for lifetime in lifetimes(input, recording) {
        let Lifetime { spec, replica, retires, ends, .. } = lifetime;
        let changes = changes_by_service.entry(&spec.annotations.name).or_default();
        let serves_from = lifetime.listens_from.max(lifetime.healthy_from);
        if serves_from < ends {
            changes.push(Change { time: serves_from, replica, active: 1, retired: 0 });
            changes.push(Change { time: retires.clamp(serves_from, ends), replica, active: -1, retired: 1 });
            changes.push(Change { time: ends, replica, active: 0, retired: -1 });
        }
    }
    for (name, changes) in changes_by_service {
        subtract(side.service(name), &stopping_replicas(changes, recording.ended));
    }
}

/// How many replicas have a retired container but no active one, over time.
fn stopping_replicas(mut changes: Vec<Change>, end: SimTime) -> Series {
    changes.sort_indirect_by_key(|change| change.time);
    let mut containers = SortedMap::<Replica, (i64, i64)>::new();
    let mut stopping = Series::default();
    for change in changes.into_iter().take_while(|change| change.time <= end) {
        let (active, retired) = containers.entry(change.replica).or_default();
        let was_stopping = *active == 0 && *retired > 0;
        *active += change.active;
        *retired += change.retired;
        let is_stopping = *active == 0 && *retired > 0;
        stopping.set(change.time, stopping.last() + u64::from(is_stopping) - u64::from(was_stopping));
    }
    stopping
}

/// Takes the `stopping` replicas out of `run.serving`, and counts them as lost as far as they are still wanted.
fn subtract(run: &mut ServiceRun, stopping: &Series) {
    let answering = std::mem::take(&mut run.serving);
    let lost = std::mem::take(&mut run.lost);
    let series = [&answering, &lost, &run.desired, stopping];
    let mut times: Vec<SimTime> = series.iter().flat_map(|series| &series.0).map(|(time, _)| *time).collect();
    times.sort_indirect();
    for time in times {
        let desired = run.desired.at(time);
        let serving = answering.at(time).saturating_sub(stopping.at(time));
        run.serving.set(time, serving);
        run.lost.set(time, lost.at(time) + answering.at(time).min(desired) - serving.min(desired));
    }
}
