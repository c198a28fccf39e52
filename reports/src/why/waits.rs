//! What a subject is waiting for at the end of the run.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::client::pretty;
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    CommandId, ContainerEvent, Fact, FactRecord, HostId, Network, NetworkId, NodeId, NodeRole, NodeState,
    Service, Subject, Subnet, Task, TaskId, TaskState, UpdateConfig, UpdateState,
};
use sim_core::progress::ServiceProgress;
use sim_core::{AddressUse, Recording, SlotWaits, StartWaits, Store, UpdatePhase, UpdateWaits, View};

use super::crash_loops::crash_loops;
use super::slots::SlotReason;
use super::{traffic, updates};
use crate::Run;
use crate::losses::has_check;
use crate::plural::{counted, plural};
use crate::time;
use crate::words::TaskNames;

/// Maximum number of slots of a service that are described one by one.
const SLOTS_MAX: usize = 8;

/// What a subject is waiting for when the run ends.
pub(crate) fn now(subject: Subject, run: &Run<'_>) -> Vec<String> {
    if let Subject::Traffic(source) = subject {
        return traffic::result(source, run);
    }
    let Some(store) = run.view.store() else { return Vec::new() };
    let (objects, containers) = (&run.recording.census, Containers::of(run.recording));
    let state = FinalState { view: run.view, store, objects, names: TaskNames::new(objects), containers };
    let mut sentences = match subject {
        Subject::Service(service) => {
            store.service(service).map(|service| state.service(service, run.recording))
        }
        Subject::Task(task) => store.task(task).map(|task| vec![state.task(task)]),
        Subject::Node(node) => state.node(node),
        Subject::Command(command) => Some(state.client(command, run.recording)),
        Subject::Run | Subject::Host(_) | Subject::Network(_) | Subject::Traffic(_) => None,
    };
    if let Some(sentences) =
        sentences.as_mut().filter(|sentences| !sentences.is_empty() && run.view.leader().is_none())
    {
        sentences.push(
            "there is no leader, so the managers change nothing and their view may be out of date".to_owned(),
        );
    }
    sentences.unwrap_or_default()
}

/// The cluster at the end of the run.
pub(super) struct FinalState<'a> {
    pub(super) view: View<'a>,
    pub(super) store: &'a Store,
    pub(super) objects: &'a ObjectIndex,
    names: TaskNames<'a>,
    containers: Containers,
}

/// The containers at the end of a run.
#[derive(Default)]
struct Containers {
    /// Tasks whose containers have ended, with time and reason.
    over: BTreeMap<TaskId, (SimTime, &'static str)>,
    /// Tasks whose containers are running, with their hosts.
    running: BTreeMap<TaskId, HostId>,
    /// The last step of each container, with its time.
    steps: BTreeMap<TaskId, (SimTime, ContainerEvent)>,
    /// When each task got its present state.
    states: BTreeMap<TaskId, SimTime>,
}

impl Containers {
    fn of(recording: &Recording) -> Self {
        let mut containers = Containers::default();
        for record in &recording.facts {
            if let Fact::TaskCreated { task, .. } = record.fact {
                containers.states.insert(task, record.time);
            }
            if let Fact::TaskState { task, from, to, .. } = &record.fact
                && from != to
            {
                containers.states.insert(*task, record.time);
            }
            let Fact::Container { task, host, event } = record.fact else { continue };
            containers.steps.insert(task, (record.time, event));
            let end = match event {
                ContainerEvent::Lost => Some("was lost"),
                ContainerEvent::Exited { .. } => Some("ended"),
                ContainerEvent::Pulling
                | ContainerEvent::Pulled
                | ContainerEvent::Created
                | ContainerEvent::Started
                | ContainerEvent::Healthy
                | ContainerEvent::Unhealthy
                | ContainerEvent::StopSignal
                | ContainerEvent::Killed
                | ContainerEvent::Unmanaged => None,
            };
            if let Some(end) = end {
                containers.running.remove(&task);
                containers.over.insert(task, (record.time, end));
            } else {
                containers.over.remove(&task);
                if event == ContainerEvent::Started {
                    containers.running.insert(task, host);
                }
            }
        }
        containers
    }
}

impl FinalState<'_> {
    /// What the client of a command is waiting for, and whether that can still happen.
    fn client(&self, command: CommandId, recording: &Recording) -> Vec<String> {
        let is_answer =
            |record: &FactRecord| matches!(record.fact, Fact::Answer { command: of, .. } if of == command);
        if !recording.facts.iter().any(is_answer) {
            return vec!["its client waits for an answer".to_owned()];
        }
        let is_open = |progress: &&ServiceProgress| progress.command == command && progress.end.is_none();
        let Some(progress) = recording.progress.iter().find(is_open) else { return Vec::new() };
        let (name, since) = (self.objects.service_name(progress.service), time::short(progress.began));
        let shown =
            progress.lines.first().map_or_else(String::new, |line| format!(" and shows `{}`", line.trim()));
        let mut sentences = vec![format!("its client has waited for {name} since {since}{shown}")];
        let Some(service) = self.store.service(progress.service) else { return sentences };
        let slots = self.slots(service, &[]);
        let is_final = slots.iter().any(|slot| slot.is_final);
        sentences.extend(shortened(slots));
        if is_final {
            sentences.push(format!("its client will keep waiting until a command changes {name}"));
        }
        sentences
    }

    fn service(&self, service: &Service, recording: &Recording) -> Vec<String> {
        let (mut sentences, mut told) = (Vec::from_iter(self.progress(service)), Vec::new());
        sentences.extend(crash_loops(service, recording));
        let state = service.update_status.as_ref().map(|status| status.state);
        match (self.view.update_waits(service.id), state) {
            (Some(waits), _) => {
                sentences.extend(self.update(&waits, config(service).parallelism));
                sentences.extend(updates::uncounted_failures(&waits, config(service), recording));
                told.extend(waits.workers.iter().filter_map(|worker| match worker {
                    SlotWaits::Start { task, .. } | SlotWaits::Run { task } => Some(*task),
                    SlotWaits::Write | SlotWaits::Delay { .. } => None,
                }));
            }
            (None, Some(UpdateState::Paused | UpdateState::RollbackPaused)) => sentences.push(
                "the update is paused until you run `docker service update` or `docker service rollback`"
                    .to_owned(),
            ),
            (None, _) => {}
        }
        sentences.extend(shortened(self.slots(service, &told)));
        sentences.extend(self.long_history(service));
        sentences
    }

    /// How many tasks of a service are listed as running, or those of a job as complete.
    fn progress(&self, service: &Service) -> Option<String> {
        if service.spec.mode.is_job() {
            let completed = self.view.completed_of_job(service.id)?;
            return Some(format!(
                "{} {} completed",
                counted(completed, "task"),
                plural(completed, "has", "have")
            ));
        }
        let entry = self.objects.service(service.id)?;
        let (running, desired) = (entry.counts.running, entry.desired());
        let are = plural(desired, "is", "are");
        (desired > 0).then(|| format!("{running} of {} {are} listed as running", counted(desired, "task")))
    }

    fn update(&self, waits: &UpdateWaits, parallelism: u64) -> Vec<String> {
        let UpdateWaits { service: _, phase, slots, slots_done, failures, workers } = waits;
        let doing = match phase {
            UpdatePhase::Writing => "the update is saving its status".to_owned(),
            UpdatePhase::Dispatching => match parallelism {
                0 => "the update processes all slots at once".to_owned(),
                1 => "the update processes one slot at a time".to_owned(),
                _ => format!("the update processes {parallelism} slots at a time"),
            },
            UpdatePhase::Draining => {
                "the update starts no more slots and waits for those in progress".to_owned()
            }
            UpdatePhase::Monitoring { until } => {
                format!("the update monitors its tasks for failures until {}", time::short(*until))
            }
        };
        let mut sentences = vec![format!(
            "{doing}: {slots_done} of {} done, {} counted",
            counted(*slots, "slot"),
            counted(*failures, "failure")
        )];
        sentences.extend(workers.iter().map(|worker| format!("the update {}", self.worker(worker))));
        sentences
    }

    fn worker(&self, waits: &SlotWaits) -> String {
        match waits {
            SlotWaits::Write => "waits until its change is committed".to_owned(),
            SlotWaits::Start { task, waits } => match waits {
                Some(waits) => format!("waits for {}, which {}", self.name(*task), self.start(waits)),
                None => format!("waits for the start of {}", self.name(*task)),
            },
            SlotWaits::Run { task } => match self.store.task(*task) {
                Some(task) => {
                    format!("waits for {} to run, without a timeout; {}", self.name(task.id), self.task(task))
                }
                None => {
                    format!("waits forever for {} to run, which was deleted", self.name(*task))
                }
            },
            SlotWaits::Delay { until } => {
                format!("pauses until {} before the next slot", time::short(*until))
            }
        }
    }

    /// `starts when its restart delay is over at 35 s and web.1 has stopped, at 65 s at the latest`
    fn start(&self, waits: &StartWaits) -> String {
        let delay =
            waits.delay_until.map(|until| format!("its restart delay is over at {}", time::short(until)));
        let stop = waits.for_stop.map(|(old, until)| {
            let node = self.store.task(old).and_then(|task| task.node);
            let on = node.map(|node| format!(" on {}", self.objects.node_name(node))).unwrap_or_default();
            format!("the old {}{on} has stopped, at {} at the latest", self.name(old), time::short(until))
        });
        let parts: Vec<String> = delay.into_iter().chain(stop).collect();
        if parts.is_empty() {
            "is about to start".to_owned()
        } else {
            format!("starts when {}", parts.join(" and "))
        }
    }

    /// When a task got its present state.
    pub(super) fn since(&self, task: &Task) -> Option<SimTime> {
        self.containers.states.get(&task.id).copied()
    }

    pub(super) fn task(&self, task: &Task) -> String {
        let name = self.name(task.id);
        let state = task.status.state;
        if let Some(waits) = self.view.start_waits(task.id) {
            return format!("{name} {}", self.start(&waits));
        }
        if state.is_terminal() {
            let ended = || format!("{name} has ended and is kept in the task history");
            return self.not_replaced(task).map_or_else(ended, |reason| reason.sentence);
        }
        if self.view.has_given_up(task.id) {
            return format!(
                "{name} found no node, and the scheduler dropped it because its service had a newer spec: \
                 it waits until `docker service update --force` replaces it or another leader takes over"
            );
        }
        let since =
            self.since(task).map_or_else(String::new, |since| format!(" since {}", time::short(since)));
        let Some(node) = task.node else {
            return match &*task.status.err {
                "" if state == TaskState::New => {
                    format!("{name} has waited{since} for {}", self.allocation(task))
                }
                "" => format!("{name} waits for the scheduler"),
                problem => format!("{name} has waited for a node{since}: {problem}"),
            };
        };
        let on = self.objects.node_name(node);
        if self.store.node(node).is_some_and(|node| node.status.state == NodeState::Down) {
            return format!("{name} stays {} until {on} returns and reports its state", pretty(state.name()));
        }
        let desired = if task.desired_state > TaskState::Complete { " and was told to stop" } else { "" };
        match self.containers.over.get(&task.id) {
            Some((at, end)) => format!(
                "{name} is still listed as {} on {on}{desired}, but its container {end} at {}",
                pretty(state.name()),
                time::short(*at)
            ),
            None => self
                .step(task)
                .unwrap_or_else(|| format!("{name} is {} on {on}{desired}", pretty(state.name()))),
        }
    }

    /// What a task on a node waits for before it counts as running, if that takes time.
    fn step(&self, task: &Task) -> Option<String> {
        let (name, on) = (self.name(task.id), self.objects.node_name(task.node?));
        let Some((at, event)) = self.containers.steps.get(&task.id) else {
            let network =
                self.missing_attachment(task).filter(|_| task.status.state == TaskState::Preparing)?;
            return Some(format!(
                "{name} waits until {on} has an address on {network}, and is rejected after 30 s without one"
            ));
        };
        let at = time::short(*at);
        match (task.status.state, event) {
            (TaskState::Preparing, ContainerEvent::Pulling) => {
                Some(format!("{name} has been pulling its image on {on} since {at}"))
            }
            (TaskState::Starting, ContainerEvent::Started) if has_check(&task.spec, self.view.setup()) => {
                Some(format!(
                    "{name} has run on {on} since {at}, but has not passed its health check: until then it gets no \
                     requests, and DNS does not list it"
                ))
            }
            _ => None,
        }
    }

    /// A network of a task on which its node has no address of its own. No container starts there without one.
    fn missing_attachment(&self, task: &Task) -> Option<&str> {
        let node = self.store.node(task.node?)?;
        let has_node = |id: NetworkId| node.attachments.iter().any(|attachment| attachment.network.id == id);
        let attached = self.store.task(task.id)?.networks.iter().filter(|known| !known.addresses.is_empty());
        attached
            .map(|known| &known.network)
            .find(|network| !has_node(network.id))
            .map(|network| network.name())
    }

    /// The resource that the allocator could not assign yet. Managers do not report it, so it is derived from the
    /// store.
    fn allocation(&self, task: &Task) -> String {
        let mut networks = super::addresses::networks_of(task, self.store);
        if let Some(network) = networks.iter().find(|network| network.allocated.is_none()) {
            return self.subnet(network);
        }
        let service = task.service.and_then(|service| self.store.service(service));
        if service.is_some_and(|service| service.endpoint.is_none()) {
            return "a published port or a virtual IP for its service".to_owned();
        }
        let is_full =
            |network: &&Arc<Network>| self.store.address_use(network).is_some_and(AddressUse::is_full);
        if networks.iter().any(is_full) {
            networks.retain(is_full);
        } else {
            networks.retain(|network| !network.spec.ingress);
        }
        match networks.iter().map(|network| network.name()).collect::<Vec<_>>().join(" and ") {
            names if names.is_empty() => "the allocator".to_owned(),
            names => format!("a free address on {names}"),
        }
    }

    /// Why a network has no subnet.
    fn subnet(&self, network: &Network) -> String {
        let name = network.name();
        let wanted = network.spec.subnets.iter().map(|wanted| wanted.subnet);
        let taken = |subnet: Subnet| {
            self.store.networks().find(|other| {
                other.allocated.iter().flatten().any(|allocated| allocated.subnet.overlaps(subnet))
            })
        };
        let clash = wanted.into_iter().find_map(|subnet| Some((subnet, taken(subnet)?)));
        match clash {
            Some((Subnet { address, prefix_bits }, other)) => format!(
                "the network {name}, whose subnet {address}/{prefix_bits} overlaps that of {}",
                other.name()
            ),
            None => format!("the network {name}, which has no subnet yet"),
        }
    }

    fn node(&self, node: NodeId) -> Option<Vec<String>> {
        let state = self.store.node(node)?.status.state;
        let running = self.view.running_of_node(node);
        let name = self.objects.node_name(node);
        let tasks = counted(running as u64, "task");
        let mut sentence = format!("{name} is {}, with {tasks} listed as running", pretty(state.name()));
        let is_old = |task: &&Arc<Task>| task.status.state == TaskState::Running && !task.is_active();
        let old = self.store.tasks_of_node(node).filter(is_old).count();
        if old > 0 {
            sentence.push_str(&format!(", besides {} that should stop", counted(old as u64, "old one")));
        }
        let counts = |task: &&Arc<Task>| task.status.state == TaskState::Running && task.is_active();
        let over = |task: &&Arc<Task>| self.containers.over.contains_key(&task.id);
        match self.store.tasks_of_node(node).filter(counts).filter(over).count() {
            0 => {}
            1 => sentence.push_str("; the managers do not know yet that 1 container is gone"),
            gone => {
                sentence.push_str(&format!("; the managers do not know yet that {gone} containers are gone"))
            }
        }
        if state == NodeState::Down {
            let host = self.store.node(node)?.host;
            let here = self.containers.running.iter().filter(|(_, at)| **at == host);
            let is_replaced = |task: &TaskId| !self.store.task(*task).is_some_and(|task| task.is_active());
            match here.filter(|(task, _)| is_replaced(task)).count() {
                0 => {}
                1 => sentence.push_str("; 1 container that the managers have replaced is still running"),
                left => sentence.push_str(&format!(
                    "; {left} containers that the managers have replaced are still running"
                )),
            }
        }
        let mut sentences = vec![sentence];
        sentences.extend(self.awaited_role(node));
        Some(sentences)
    }

    /// Why a node does not have its desired role yet.
    fn awaited_role(&self, id: NodeId) -> Option<String> {
        let node = self.store.node(id)?;
        let (name, wanted) = (self.objects.node_name(id), node.spec.desired_role);
        if node.role == wanted {
            return None;
        }
        let others = self.store.nodes().filter(|other| other.id != id && other.role == NodeRole::Manager);
        Some(match (wanted, others.count()) {
            (NodeRole::Manager, _) => format!("{name} is being promoted to manager"),
            (NodeRole::Worker, 0) => {
                format!("{name} will be demoted as soon as there is another manager")
            }
            (NodeRole::Worker, _) => format!(
                "{name} is being demoted: every 5 s, the leader tries to remove it from the Raft cluster, which needs a quorum without it"
            ),
        })
    }

    pub(super) fn name(&self, task: TaskId) -> String {
        self.names.name(task)
    }
}

/// The sentences about the first slots, and the number of the others.
fn shortened(slots: Vec<SlotReason>) -> Vec<String> {
    let hidden = slots.len().saturating_sub(SLOTS_MAX);
    let mut sentences: Vec<String> = slots.into_iter().take(SLOTS_MAX).map(|slot| slot.sentence).collect();
    if hidden > 0 {
        let verb = if hidden == 1 { "is" } else { "are" };
        sentences.push(format!("{} {verb} not shown", counted(hidden as u64, "more slot")));
    }
    sentences
}

/// The settings of the update or rollback of a service.
fn config(service: &Service) -> UpdateConfig {
    let state = service.update_status.as_ref().map(|status| status.state);
    let config =
        if state == Some(UpdateState::RollbackStarted) { service.spec.rollback } else { service.spec.update };
    config.unwrap_or_default()
}
