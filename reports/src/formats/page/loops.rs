//! The data of the Loop view: what is wanted, what the managers have recorded, what really runs, and what users get.
//!
//! It has numbers and codes only. `tools/viewer/web/src/views/LoopTables.ts` names the columns of each table.
mod balancers;
mod log;
mod nodes;
mod requests;
mod waits;

use serde::Serialize;
use serde_json::{Value, json};
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::spec::EndpointMode;
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, NodeId, PublishMode, ServiceId, ServiceMode, ServiceSpec,
    TaskId, TaskState,
};
use sim_core::record::Existence;

use self::balancers::Balancers;
use self::log::Log;
use self::nodes::Nodes;
use super::json::{Json, Table, object};
use super::rows::{Distinct, NONE, differences, id, number, time};
use super::steps::Steps;
use super::{Indices, PageView};
use crate::Run;
use crate::analysis::changes::version_of;

/// A service while the run is replayed.
#[derive(Default)]
struct ServiceTrack<'a> {
    /// The specs that it has had, without those that change no task.
    versions: Vec<&'a ServiceSpec>,
    version: usize,
    /// How often a job has been started again.
    iteration: u64,
    /// The spec over time, with its version and iteration. `None` once the service is removed.
    specs: Steps<Option<(&'a ServiceSpec, usize, u64)>>,
}

/// A task while the run is replayed.
#[derive(Default)]
struct TaskTrack {
    version: usize,
    iteration: u64,
    /// Desired and observed state, if the cluster has it from the start.
    at_start: Option<[TaskState; 2]>,
}

/// The services and tasks of a run.
struct Objects<'a> {
    run: &'a Run<'a>,
    services: SortedMap<ServiceId, ServiceTrack<'a>>,
    tasks: SortedMap<TaskId, TaskTrack>,
    conditions: Distinct<Condition>,
    /// Time, task, and the condition of its container from then on.
    containers: Vec<(SimTime, TaskId, i64)>,
}

/// The value of the key `loops`.
pub(super) fn loops_json<'a>(run: &'a Run<'a>, view: &PageView, indices: &Indices) -> Json {
    let mut objects = Objects::at_start(run, view);
    let mut nodes = Nodes::at_start(run, view);
    let mut log = Log::new(run, indices);
    let mut balancers = Balancers::new(run);
    let is_elsewhere = run.recording.recorded_after_log_fork();
    for record in
        run.recording.facts.iter().filter(|record| !is_elsewhere(record) && !record.fact.is_detail())
    {
        balancers.apply(record);
        if !matches!(record.fact, Fact::Backends { .. }) {
            objects.apply(record);
            nodes.apply(record);
            log.apply(record);
        }
    }
    let (log, changes) = log.json();
    object! {
        "states": TaskState::ALL.map(|state| sim_core::client::pretty(state.name())),
        "leader": nodes.leaders_json(),
        "hosts": nodes.hosts_json(),
        "services": objects.services_json(&balancers),
        "tasks": objects.tasks_json(),
        "containers": objects.containers_json(indices),
        "conditions": objects.conditions.values,
        "listings": balancers.spans_json(indices),
        "log": log,
        "changes": changes,
        "waitKinds": waits::KINDS,
        "waits": waits::waits_json(run, &nodes, indices),
        "requests": requests::requests_json(run, indices),
    }
}

/// The number of a state: its index in `states`.
pub(super) fn state_number(state: TaskState) -> i64 {
    number(TaskState::ALL.iter().position(|known| *known == state).expect("all states are listed"))
}

fn host_of(node: NodeId, run: &Run<'_>) -> Option<HostId> {
    run.recording.census.node(node).map(|node| node.host)
}

impl<'a> Objects<'a> {
    fn at_start(run: &'a Run<'a>, view: &PageView) -> Self {
        let census = &run.recording.census;
        let services = census.services().map(|(id, _)| (id, ServiceTrack::default())).collect();
        let mut objects = Objects {
            run,
            services,
            tasks: SortedMap::new(),
            conditions: Distinct::default(),
            containers: Vec::new(),
        };
        for (id, _) in run.recording.specs.present_with_ids(SimTime::ZERO) {
            objects.apply_spec(id, SimTime::ZERO);
        }
        for task in &view.initial_state.tasks {
            if task.status.state == TaskState::Running {
                let running = objects.conditions.index(condition(ContainerEvent::Started, false));
                objects.containers.push((SimTime::ZERO, task.id, running));
            }
            let at_start = Some([task.desired_state, task.status.state]);
            objects.tasks.insert(task.id, TaskTrack { at_start, ..TaskTrack::default() });
        }
        objects
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change neither specs nor containers")]
    fn apply(&mut self, record: &FactRecord) {
        match &record.fact {
            Fact::ServiceCreated { service } => self.apply_spec(*service, record.time),
            Fact::ServiceUpdated { service } => {
                self.services.entry(*service).and_modify(|track| track.iteration += 1);
                self.apply_spec(*service, record.time);
            }
            Fact::ServiceRemoved { service } => {
                self.services.entry(*service).and_modify(|track| track.specs.set(record.time, None));
            }
            Fact::TaskCreated { task, service, .. } => {
                let service = service.and_then(|service| self.services.get(&service));
                let (version, iteration) = service.map_or((0, 0), |track| (track.version, track.iteration));
                self.tasks.insert(*task, TaskTrack { version, iteration, ..TaskTrack::default() });
            }
            Fact::Container { task, host, event } => {
                let has_health_check =
                    *event == ContainerEvent::Started && self.has_health_check(*task, *host);
                let condition = self.conditions.index(condition(*event, has_health_check));
                self.containers.push((record.time, *task, condition));
            }
            _ => {}
        }
    }

    /// Records the spec that a service has at `now`, and its version.
    fn apply_spec(&mut self, id: ServiceId, now: SimTime) {
        let recording = self.run.recording;
        let (Some(track), Some(entry)) = (self.services.get_mut(&id), recording.census.service(id)) else {
            return;
        };
        let Existence::Present(spec) = recording.specs.at(&entry.name, now) else { return };
        track.version = version_of(spec, &mut track.versions);
        track.specs.set(now, Some((spec, track.version, track.iteration)));
    }

    /// True if the task has a health check, from its version of the spec or from its image on `host`.
    fn has_health_check(&self, task: TaskId, host: HostId) -> bool {
        let service = self.run.recording.census.task(task).and_then(|task| self.services.get(&task.service?));
        let spec =
            service.zip(self.tasks.get(&task)).and_then(|(service, task)| service.versions.get(task.version));
        spec.is_some_and(|spec| self.run.view.has_health_check(&spec.task.container, host))
    }

    fn services_json(&self, balancers: &Balancers<'_>) -> Vec<Value> {
        let service = |(id, track): (&ServiceId, &ServiceTrack<'_>)| {
            let images: Vec<&str> =
                track.versions.iter().map(|spec| spec.task.container.image.as_str()).collect();
            let specs = track.specs.json(|step| {
                step.map_or(Value::Null, |(spec, version, iteration)| spec_json(spec, version, iteration))
            });
            json!({ "images": images, "specs": specs, "balancers": balancers.hosts_json(*id) })
        };
        self.services.iter().map(service).collect()
    }

    fn tasks_json(&self) -> Table {
        differences(super::shown_tasks(self.run).map(|(task, entry)| {
            let track = self.tasks.get(&task);
            let (version, iteration) = track.map_or((0, 0), |track| (track.version, track.iteration));
            let host = entry.node.and_then(|node| host_of(node, self.run)).map_or(NONE, id);
            let at_start = track.and_then(|track| track.at_start);
            let [desired, state] = at_start.map_or([NONE; 2], |states| states.map(state_number));
            [id(entry.slot), host, number(version), number(iteration), desired, state]
        }))
    }

    fn containers_json(&self, indices: &Indices) -> Table {
        let row = |(at, task, condition): &(SimTime, TaskId, i64)| {
            Some([time(*at), number(*indices.tasks.get(task)?), *condition])
        };
        differences(self.containers.iter().filter_map(row))
    }
}

/// What a container can be: a word, and the exit code of a process that has ended.
#[derive(PartialEq, Eq, Hash, Serialize)]
#[serde(untagged)]
enum Condition {
    Word([&'static str; 1]),
    Exited(&'static str, i64),
}

/// What a container is after an event.
fn condition(event: ContainerEvent, has_health_check: bool) -> Condition {
    let word = match event {
        ContainerEvent::Pulling => "pulling",
        ContainerEvent::Pulled => "pulled",
        ContainerEvent::Created => "created",
        ContainerEvent::Started if has_health_check => "checking",
        ContainerEvent::Started | ContainerEvent::Healthy | ContainerEvent::Unmanaged => "running",
        ContainerEvent::Unhealthy => "unhealthy",
        ContainerEvent::StopSignal | ContainerEvent::Killed => "stopping",
        ContainerEvent::Lost => "lost",
        ContainerEvent::Exited { code } => return Condition::Exited("exited", code.into()),
    };
    Condition::Word([word])
}

fn spec_json(spec: &ServiceSpec, version: usize, iteration: u64) -> Value {
    let count = match spec.mode {
        ServiceMode::Replicated { replicas } => Some(replicas),
        ServiceMode::ReplicatedJob { total_completions, .. } => Some(total_completions),
        ServiceMode::Global | ServiceMode::GlobalJob => None,
    };
    json!({
        "mode": spec.mode.name(), "count": count, "version": version, "iteration": iteration, "reach": reach(spec),
    })
}

/// How requests find the tasks of a service.
fn reach(spec: &ServiceSpec) -> &'static str {
    let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports).peekable();
    let has_ports = ports.peek().is_some();
    let has_networks = !spec.task.networks.is_empty();
    let has_vip = spec.endpoint.as_ref().is_none_or(|endpoint| endpoint.mode == EndpointMode::Vip);
    if ports.any(|port| port.publish_mode == PublishMode::Ingress) || has_networks && has_vip && !has_ports {
        "balancer"
    } else if has_ports {
        "host"
    } else if has_networks {
        "dnsrr"
    } else {
        "none"
    }
}
