//! The changes that the commands and faults of a scenario lead to: Raft commits, and new states of tasks.
use scenarios::runner::RunObserver;
use sim_core::View;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, NodeId, ServiceId, Slot, Subject, TaskId, TaskState,
};

/// Whose crash follows a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Victim {
    /// The manager that leads at the time of a commit.
    Leader,
    /// The host of a task that changes.
    TaskHost,
}

/// The kind of a fact, and the state that it leads to, if it has one.
pub(super) type ChangeKind = (&'static str, &'static str);

/// A commit, or a new state of a task.
#[derive(Clone, Debug)]
pub(super) struct Change {
    pub(super) time: SimTime,
    pub(super) victim: Victim,
    /// None if no manager leads.
    pub(super) host: Option<HostId>,
    /// The number of the command or fault that has led to it.
    pub(super) origin: usize,
    pub(super) kind: ChangeKind,
    pub(super) service: Option<ServiceId>,
    /// How often the update status of the service has changed. It tells an update from its rollback.
    pub(super) phase: usize,
    /// How often the same origin has changed the same replica in this way before.
    pub(super) repetition: usize,
    /// `the leader commits that web.4 is assigned to w1`
    pub(super) words: String,
}

/// What successive tasks have in common: a slot, or in a global service a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Replica {
    service: Option<ServiceId>,
    slot: Slot,
    node: Option<NodeId>,
}

/// Collects the changes of the run without added steps.
#[derive(Debug, Default)]
pub struct Changes {
    /// In order of time, at most one for each instant and host.
    pub(super) found: Vec<Change>,
    /// The time of each command and fault.
    origin_times: Vec<SimTime>,
    /// By the id of a fact, the number of the nearest command or fault in its chain of causes.
    origins: Vec<Option<usize>>,
    first_task_start: Option<SimTime>,
    phases: SortedMap<ServiceId, usize>,
    repetitions: SortedMap<(usize, Replica, ChangeKind), usize>,
    /// The commit of the current instant.
    commit: Option<Change>,
    /// The first change of a task on each host in the current instant.
    on_hosts: SortedMap<HostId, Change>,
}

impl RunObserver for Changes {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if record.fact.is_detail() {
            return;
        }
        if let Fact::TaskState { to: TaskState::Running, .. } = record.fact {
            self.first_task_start.get_or_insert(record.time);
        } else if let Fact::ServiceUpdateStatus { service, .. } = record.fact {
            *self.phases.entry(service).or_default() += 1;
        }
        let Some(origin) = self.trace_origin(record) else { return };
        let is_commit = record.commit.is_some() && !objects.is_elsewhere(record);
        let task_host = task_host(&record.fact, objects);
        if !is_commit && task_host.is_none() {
            return;
        }
        let change = self.change(record, origin, objects);
        // A commit is known by its first fact, unless it begins or ends an update.
        if is_commit && (self.commit.is_none() || matches!(record.fact, Fact::ServiceUpdateStatus { .. })) {
            let words = format!("the leader commits that {}", change.words);
            self.commit = Some(Change { victim: Victim::Leader, words, ..change.clone() });
        }
        if let Some(host) = task_host {
            self.on_hosts.entry(host).or_insert(Change { host: task_host, ..change });
        }
    }

    fn instant_over(&mut self, _time: SimTime, view: View<'_>) {
        if let Some(commit) = self.commit.take() {
            let leader = view.leader();
            self.on_hosts.retain(|host, _| Some(*host) != leader);
            self.found.push(Change { host: leader, ..commit });
        }
        self.found.extend(std::mem::take(&mut self.on_hosts).into_values());
    }
}

impl Changes {
    /// True if the command or fault behind a change came before any task had started.
    pub(super) fn is_of_first_deployment(&self, change: &Change) -> bool {
        self.first_task_start.is_none_or(|start| self.origin_times[change.origin] < start)
    }

    /// Notes and returns the number of the command or fault behind a fact. None if its causes only lead to the start.
    fn trace_origin(&mut self, record: &FactRecord) -> Option<usize> {
        let origin = if matches!(record.fact, Fact::Command { .. }) || record.fact.fault().is_some() {
            self.origin_times.push(record.time);
            Some(self.origin_times.len() - 1)
        } else {
            // An election that comes after the repair of its fault has only the start as its cause.
            let is_election = matches!(record.fact, Fact::Leadership { active: true, .. });
            let latest = self.origin_times.len().checked_sub(1).filter(|_| is_election);
            self.origins.get(record.cause.0 as usize).copied().flatten().or(latest)
        };
        // Details leave gaps between the ids.
        self.origins.resize(record.id.0 as usize, None);
        self.origins.push(origin);
        origin
    }

    /// The change that a fact records, still without a host.
    fn change(&mut self, record: &FactRecord, origin: usize, objects: &ObjectIndex) -> Change {
        let (state, words) = describe(&record.fact, objects);
        let kind = (record.fact.kind(), state);
        let mut service = None;
        let mut repetition = 0;
        if let Subject::Service(id) = record.fact.subject() {
            service = Some(id);
        } else if let Subject::Task(id) = record.fact.subject()
            && let Some(task) = objects.task(id)
        {
            service = task.service;
            let replica =
                Replica { service, slot: task.slot, node: task.node.filter(|_| task.slot == Slot(0)) };
            let count = self.repetitions.entry((origin, replica, kind)).or_default();
            repetition = *count;
            *count += 1;
        }
        let phase = service.and_then(|id| self.phases.get(&id).copied()).unwrap_or(0);
        Change {
            time: record.time,
            victim: Victim::TaskHost,
            host: None,
            origin,
            kind,
            service,
            phase,
            repetition,
            words,
        }
    }
}

/// The host of the task whose state a fact changes. None for other facts, and for a task without a node.
#[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no task")]
fn task_host(fact: &Fact, objects: &ObjectIndex) -> Option<HostId> {
    match *fact {
        Fact::Container { host, event, .. } => (event != ContainerEvent::Lost).then_some(host),
        Fact::TaskCreated { task, .. }
        | Fact::TaskAssigned { task, .. }
        | Fact::TaskState { task, .. }
        | Fact::TaskDesired { task, .. } => Some(objects.node(objects.task(task)?.node?)?.host),
        _ => None,
    }
}

/// The state that a fact leads to, if it has one, and a clause such as `web.4 is assigned to w1`.
#[expect(clippy::wildcard_enum_match_arm, reason = "other facts are named by their subjects")]
fn describe(fact: &Fact, objects: &ObjectIndex) -> (&'static str, String) {
    let name = |task: TaskId| objects.task_name(task);
    match *fact {
        Fact::TaskCreated { task, .. } => ("", format!("a new task of {} is created", name(task))),
        Fact::TaskAssigned { task, node } => {
            ("", format!("{} is assigned to {}", name(task), objects.node_name(node)))
        }
        Fact::TaskState { task, to, .. } => (to.name(), format!("{} reaches the state {to}", name(task))),
        Fact::TaskDesired { task, to, .. } => {
            (to.name(), format!("{} gets the desired state {to}", name(task)))
        }
        Fact::TaskRemoved { task } => ("", format!("a task of {} is removed", name(task))),
        Fact::Container { task, event, .. } => {
            let predicate = container_predicate(event);
            (predicate, format!("the container of {} {predicate}", name(task)))
        }
        Fact::ServiceUpdateStatus { service, to: Some(to), .. } => {
            (to.name(), format!("{} has the update status {}", objects.service_name(service), to.name()))
        }
        Fact::NodeStatus { node, to, .. } => {
            (to.name(), format!("{} is {}", objects.node_name(node), to.name()))
        }
        Fact::ServiceUpdated { service } => ("", format!("{} has a new spec", objects.service_name(service))),
        Fact::NodeAvailability { node, to, .. } => {
            (to.name(), format!("{} has the availability {}", objects.node_name(node), to.name()))
        }
        Fact::ServiceCreated { .. } | Fact::NodeCreated { .. } | Fact::Network { created: true, .. } => {
            ("", format!("{} is created", objects.subject(fact.subject())))
        }
        Fact::ServiceRemoved { .. } | Fact::NodeRemoved { .. } | Fact::Network { created: false, .. } => {
            ("", format!("{} is removed", objects.subject(fact.subject())))
        }
        _ => ("", format!("{} is changed", objects.subject(fact.subject()))),
    }
}

fn container_predicate(event: ContainerEvent) -> &'static str {
    match event {
        ContainerEvent::Pulling => "begins to wait for its image",
        ContainerEvent::Pulled => "gets its image",
        ContainerEvent::Created => "is created",
        ContainerEvent::Started | ContainerEvent::Unmanaged => "starts",
        ContainerEvent::Healthy => "becomes healthy",
        ContainerEvent::Unhealthy => "becomes unhealthy",
        ContainerEvent::StopSignal => "gets its stop signal",
        ContainerEvent::Killed => "is killed",
        ContainerEvent::Exited { .. } | ContainerEvent::Lost => "exits",
    }
}
