//! Swarm's own metrics count a replica until its container has ended. A comparison counts it only while it gets new requests.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::setup::{ImageProfile, OnStop};
use sim_core::model::spec::HealthConfig;
use sim_core::model::{BackendEvent, ContainerEvent, Fact, HostId, PublishMode, ServiceSpec, TaskId};

use sim_core::internal::RunInput;
use sim_core::record::Existence;

use crate::sides::{Series, ServiceRun, Side};
use crate::translation::ports;

/// A slot, or the host of a global service.
type Replica = (u32, Option<HostId>);

/// The container of a task. What has not happened is in the far future.
struct Life<'a> {
    spec: &'a ServiceSpec,
    profile: &'a ImageProfile,
    host: HostId,
    replica: Replica,
    listens: SimTime,
    is_healthy: SimTime,
    /// When it is taken out of the load balancer, or is told to stop.
    retires: SimTime,
    /// When it ends or hangs.
    ends: SimTime,
}

impl<'a> Life<'a> {
    /// That of a container which runs from the start.
    fn new(input: &'a RunInput, recording: &'a Recording, task: TaskId, created: SimTime) -> Option<Self> {
        let census = &recording.census;
        let own = census.task(task)?;
        let (host, name) = (census.node(own.node?)?.host, &census.service(own.service?)?.name);
        let Existence::Present(spec) = recording.specs.at(name, created) else { return None };
        Some(Life {
            spec,
            profile: input.images.profile(&spec.task.container.image, host),
            host,
            replica: (own.slot.0, Some(host).filter(|_| own.slot.0 == 0)),
            listens: SimTime::ZERO,
            is_healthy: SimTime::ZERO,
            retires: SimTime::FAR_FUTURE,
            ends: SimTime::FAR_FUTURE,
        })
    }

    fn start(&mut self, time: SimTime) {
        let (own, server) = (self.spec.task.container.health.as_ref(), &self.profile.server);
        self.listens = time + server.listens_after;
        self.ends = server.hangs_after.map_or(self.ends, |age| time + age);
        if HealthConfig::merged(own, self.profile.health.check.as_ref()).is_some() {
            self.is_healthy = SimTime::FAR_FUTURE;
        }
    }

    /// A port of the host needs no load balancer.
    fn has_host_port(&self) -> bool {
        !ports(self.spec, PublishMode::Host).is_empty()
    }
}

fn lives<'a>(input: &'a RunInput, recording: &'a Recording) -> Vec<Life<'a>> {
    let created = recording.facts.iter().filter_map(|record| {
        if let Fact::TaskCreated { task, .. } = record.fact { Some((task, record.time)) } else { None }
    });
    let mut created: BTreeMap<TaskId, SimTime> = created.collect();
    let old = recording.census.tasks().filter(|(id, task)| {
        !created.contains_key(id) && task.has_run && (!task.state.is_terminal() || task.ended.is_some())
    });
    let mut lives: BTreeMap<TaskId, Life<'a>> =
        old.filter_map(|(id, _)| Some((id, Life::new(input, recording, id, SimTime::ZERO)?))).collect();
    for record in &recording.facts {
        let time = record.time;
        if let Fact::Backends { event: BackendEvent::Disabled, host, tasks, .. } = &record.fact {
            for task in tasks.iter() {
                if let Some(life) =
                    lives.get_mut(task).filter(|life| life.host == *host && !life.has_host_port())
                {
                    life.retires = life.retires.min(time);
                }
            }
        }
        let Fact::Container { task, event, .. } = record.fact else { continue };
        if event == ContainerEvent::Started
            && let Some(mut life) = created.remove(&task).and_then(|at| Life::new(input, recording, task, at))
        {
            life.start(time);
            lives.insert(task, life);
        }
        let Some(life) = lives.get_mut(&task) else { continue };
        let answers_on = || input.program(&life.spec.task.container.image).on_stop == OnStop::KeepServing;
        if event == ContainerEvent::StopSignal && !(life.has_host_port() && answers_on()) {
            life.retires = life.retires.min(time);
        } else if event == ContainerEvent::Healthy {
            life.is_healthy = life.is_healthy.min(time);
        } else if matches!(event, ContainerEvent::Exited { .. } | ContainerEvent::Lost) {
            life.ends = life.ends.min(time);
        }
    }
    lives.into_values().collect()
}

/// Takes the replicas whose only serving containers are stopping out of the series of each service.
pub(super) fn discount(side: &mut Side, input: &RunInput, recording: &Recording) {
    let mut changes = BTreeMap::<&str, Vec<(SimTime, Replica, [i64; 2])>>::new();
    for Life { spec, replica, listens, is_healthy, retires, ends, .. } in lives(input, recording) {
        let (from, own) = (listens.max(is_healthy), changes.entry(&spec.annotations.name).or_default());
        if from < ends {
            let steps = [(from, [1, 0]), (retires.clamp(from, ends), [-1, 1]), (ends, [0, -1])];
            own.extend(steps.map(|(time, change)| (time, replica, change)));
        }
    }
    for (name, mut changes) in changes {
        changes.sort_by_key(|(time, ..)| *time);
        let (mut containers, mut stopping) = (BTreeMap::<Replica, [i64; 2]>::new(), Series::default());
        for (time, replica, change) in changes.into_iter().take_while(|(time, ..)| *time <= recording.ended) {
            let only_stops = |[active, retired]: [i64; 2]| u64::from(active == 0 && retired > 0);
            let counts = containers.entry(replica).or_default();
            let before = only_stops(*counts);
            *counts = [counts[0] + change[0], counts[1] + change[1]];
            stopping.set(time, stopping.last() + only_stops(*counts) - before);
        }
        subtract(side.service(name), &stopping);
    }
}

fn subtract(run: &mut ServiceRun, stopping: &Series) {
    let (all, lost) = (std::mem::take(&mut run.serving), std::mem::take(&mut run.lost));
    let series = [&all, &lost, &run.desired, stopping];
    let mut times: Vec<SimTime> = series.iter().flat_map(|own| &own.0).map(|(time, _)| *time).collect();
    times.sort_unstable();
    for time in times {
        let (desired, serving) = (run.desired.at(time), all.at(time).saturating_sub(stopping.at(time)));
        run.serving.set(time, serving);
        run.lost.set(time, lost.at(time) + all.at(time).min(desired) - serving.min(desired));
    }
}
