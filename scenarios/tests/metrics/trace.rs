//! The state of a run at any time, found by searching its trace from the start. It shares no code with the metrics.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::conditions::Conditions;
use sim_core::model::setup::Setup;
use sim_core::model::spec::RestartCondition;
use sim_core::model::{
    AppliedFault, Availability, ContainerEvent, Fact, FactRecord, Fault, HostId, NeedFact, NodeId, NodeState,
    ServiceId, ServiceMode, ServiceSpec, Subject, TaskId, TaskState,
};
use sim_core::record::Existence;

pub struct Trace<'a> {
    pub recording: &'a Recording,
    setup: &'a Setup,
    by_subject: BTreeMap<Subject, Vec<&'a FactRecord>>,
    /// The faults that had an effect on each host.
    faults: BTreeMap<HostId, Vec<&'a FactRecord>>,
}

/// A task at one time.
pub struct TaskAt<'a> {
    pub id: TaskId,
    /// Its slot, or the number of its host in a global service.
    pub replica: u32,
    pub node: Option<NodeId>,
    pub state: TaskState,
    pub desired: TaskState,
    pub is_stored: bool,
    /// The start of its latest container, and what has happened to that since.
    pub container: Vec<&'a FactRecord>,
    pub is_alive: bool,
    pub is_serving: bool,
    /// True if it is meant to run once, and has done so.
    pub has_finished: bool,
}

impl TaskAt<'_> {
    pub fn had(&self, wanted: ContainerEvent) -> bool {
        self.container.iter().any(|record| event(record) == Some(wanted))
    }
}

pub fn event(record: &FactRecord) -> Option<ContainerEvent> {
    if let Fact::Container { event, .. } = record.fact { Some(event) } else { None }
}

impl<'a> Trace<'a> {
    pub fn new(recording: &'a Recording, setup: &'a Setup) -> Self {
        let mut trace = Trace { recording, setup, by_subject: BTreeMap::new(), faults: BTreeMap::new() };
        for record in &recording.facts {
            trace.by_subject.entry(record.fact.subject()).or_default().push(record);
            if let Fact::Fault { fault } = &record.fact {
                fault.hosts().iter().for_each(|host| trace.faults.entry(*host).or_default().push(record));
            } else if let Fact::WithoutEffect(reason) = &record.fact
                && let Some(faults) = reason.host().and_then(|host| trace.faults.get_mut(&host))
            {
                faults.retain(|fault| fault.id != record.cause);
            }
        }
        trace
    }

    /// The facts about a subject up to a time.
    pub fn about(&self, subject: Subject, time: SimTime) -> impl DoubleEndedIterator<Item = &'a FactRecord> {
        self.by_subject.get(&subject).into_iter().flatten().copied().filter(move |record| record.time <= time)
    }

    /// The creation of each task of a service.
    pub fn creations(&self, of: ServiceId) -> Vec<(TaskId, &'a FactRecord)> {
        let creation = |record: &'a FactRecord| {
            let Fact::TaskCreated { task, service, .. } = record.fact else { return None };
            (service == Some(of)).then_some((task, record))
        };
        self.recording.facts.iter().filter_map(creation).collect()
    }

    /// When the process of a task that started at this time had what it needs, if it ever had.
    fn works_from(&self, task: TaskId, image: &str, started: SimTime) -> Option<SimTime> {
        if self.setup.needs_of(image).start.is_empty() {
            return Some(started);
        }
        let mut later = self.recording.details().filter(|record| record.time >= started);
        let met = later.find(
            |record| matches!(&record.fact, Fact::Need(event @ NeedFact::Met { .. }) if event.task() == task),
        );
        met.map(|record| record.time)
    }

    /// All times at which anything about a service may change.
    pub fn times(&self, service: ServiceId) -> BTreeSet<SimTime> {
        let end = self.recording.ended;
        let mut times: BTreeSet<SimTime> = self.faults.values().flatten().map(|fault| fault.time).collect();
        let nodes = self.recording.census.nodes().map(|(node, _)| Subject::Node(node));
        for subject in nodes.chain([Subject::Service(service)]) {
            times.extend(self.about(subject, end).map(|record| record.time));
        }
        for (task, creation) in self.creations(service) {
            for record in self.about(Subject::Task(task), end) {
                times.insert(record.time);
                if let Fact::Container { host, event: ContainerEvent::Started, .. } = record.fact {
                    let image = &self.spec(service, creation.time).task.container.image;
                    let server = &self.setup.images.profile(image, host).server;
                    times.extend(
                        self.works_from(task, image, record.time).map(|from| from + server.listens_after),
                    );
                    times.extend(server.hangs_after.map(|age| record.time + age));
                }
            }
        }
        let created = self.about(Subject::Service(service), end).next().expect("it was created").time;
        times.retain(|time| (created..=end).contains(time));
        times
    }

    pub fn is_removed(&self, service: ServiceId, time: SimTime) -> bool {
        self.about(Subject::Service(service), time)
            .any(|record| matches!(record.fact, Fact::ServiceRemoved { .. }))
    }

    /// The last spec of a service up to a time.
    pub fn spec(&self, service: ServiceId, time: SimTime) -> &'a ServiceSpec {
        let is_change = |record: &&FactRecord| {
            matches!(record.fact, Fact::ServiceCreated { .. } | Fact::ServiceUpdated { .. })
        };
        let changed = self.about(Subject::Service(service), time).rfind(is_change).expect("it was created");
        match self.recording.specs.at(&self.recording.census.service_name(service), changed.time) {
            Existence::Present(spec) => spec,
            Existence::NotYet | Existence::Removed => panic!("no spec at {time}"),
        }
    }

    /// The fault that froze a host, if it is frozen.
    pub fn freeze(&self, host: HostId, time: SimTime) -> Option<&'a FactRecord> {
        let is_of_machine = |record: &&FactRecord| {
            !matches!(&record.fact, Fact::Fault { fault }
                if matches!(**fault, Fault::SlowDisk { .. } | Fault::Readdress { .. } | Fault::Restart { .. }))
        };
        let faults = self.faults.get(&host)?.iter().copied().filter(|fault| fault.time <= time);
        let last = faults.rev().find(is_of_machine)?;
        matches!(&last.fact, Fact::Fault { fault } if matches!(**fault, Fault::Freeze { .. })).then_some(last)
    }

    /// The fact that drained a node, if it is drained.
    pub fn drain(&self, node: NodeId, time: SimTime) -> Option<&'a FactRecord> {
        let mut facts = self.about(Subject::Node(node), time);
        let last = facts.rfind(|record| matches!(record.fact, Fact::NodeAvailability { .. }))?;
        matches!(last.fact, Fact::NodeAvailability { to: Availability::Drain, .. }).then_some(last)
    }

    pub fn is_down(&self, node: NodeId, time: SimTime) -> bool {
        let mut facts = self.about(Subject::Node(node), time);
        let last = facts.rfind(|record| matches!(record.fact, Fact::NodeStatus { .. }));
        last.is_some_and(|record| matches!(record.fact, Fact::NodeStatus { to: NodeState::Down, .. }))
    }

    pub fn is_node_removed(&self, node: NodeId, time: SimTime) -> bool {
        self.about(Subject::Node(node), time).any(|record| matches!(record.fact, Fact::NodeRemoved { .. }))
    }

    /// The latest node of a host.
    pub fn node_of(&self, host: HostId, time: SimTime) -> NodeId {
        let is_later = |node| {
            let first = self.about(Subject::Node(node), self.recording.ended).next();
            first.is_some_and(|record| matches!(record.fact, Fact::NodeCreated { .. }) && record.time > time)
        };
        let nodes = self.recording.census.nodes().filter(|(id, node)| node.host == host && !is_later(*id));
        nodes.last().expect("a host with a task has a node").0
    }

    /// A task at a time after its creation.
    pub fn task(&self, service: ServiceId, creation: &FactRecord, time: SimTime) -> TaskAt<'a> {
        let Fact::TaskCreated { task: id, slot, node, desired, .. } = creation.fact else {
            panic!("not a creation");
        };
        let spec = self.spec(service, creation.time);
        let host = node.and_then(|node| self.recording.census.node(node)).map(|node| node.host);
        let is_global = matches!(spec.mode, ServiceMode::Global | ServiceMode::GlobalJob);
        let mut task = TaskAt {
            id,
            replica: host.filter(|_| is_global).map_or(slot.0, |host| host.0),
            node,
            state: TaskState::New,
            desired,
            is_stored: true,
            container: Vec::new(),
            is_alive: false,
            is_serving: false,
            has_finished: false,
        };
        for record in self.about(Subject::Task(id), time) {
            if let Fact::TaskState { to, .. } = record.fact {
                task.state = to;
            } else if let Fact::TaskDesired { to, .. } = record.fact {
                task.desired = to;
            } else if let Fact::TaskAssigned { node, .. } = record.fact {
                task.node = Some(node);
            } else if let Fact::TaskRemoved { .. } = record.fact {
                task.is_stored = false;
            } else if event(record) == Some(ContainerEvent::Started) {
                task.container = vec![record];
            } else if event(record).is_some() && !task.container.is_empty() {
                task.container.push(record);
            }
        }
        let Some(&&FactRecord { time: started, fact: Fact::Container { host, .. }, .. }) =
            task.container.first()
        else {
            return task;
        };
        let is_end = |record: &&FactRecord| {
            matches!(event(record), Some(ContainerEvent::Exited { .. } | ContainerEvent::Lost))
        };
        let profile = self.setup.images.profile(&spec.task.container.image, host);
        let checks = [spec.task.container.health.as_ref(), profile.health.check.as_ref()];
        let test = checks.into_iter().flatten().find_map(|check| check.test.first());
        let age = time.since(started);
        let works_from = self.works_from(id, &spec.task.container.image, started);
        task.is_alive = !task.container.iter().any(is_end);
        let starts = self
            .about(Subject::Task(id), time)
            .filter(|record| event(record) == Some(ContainerEvent::Started));
        task.is_serving = task.is_alive
            && starts.count() == 1
            && works_from.is_some_and(|from| time >= from + profile.server.listens_after)
            && profile.server.hangs_after.is_none_or(|hangs_after| age < hangs_after)
            && (test.is_none_or(|kind| kind == "NONE") || task.had(ContainerEvent::Healthy))
            && self.freeze(host, time).is_none();
        let restarts = spec.task.restart.is_none_or(|policy| policy.condition == RestartCondition::Any);
        task.has_finished = (spec.mode.is_job() || !restarts)
            && task.had(ContainerEvent::Exited { code: 0 })
            && !task.had(ContainerEvent::StopSignal);
        task
    }

    /// The fault behind a fact, or the older one that gets its blame. The tests of causes check that rule against runs without the fault.
    pub fn fault_blamed_for(&self, record: &FactRecord) -> Option<&'a AppliedFault> {
        let objects = &self.recording.census;
        if let Some(fault) = objects.silencing_fault(record.id) {
            return Some(fault);
        }
        Conditions::before(record.id, objects).blamed(objects.faults().get(self.fault_behind(record)?.0.id)?)
    }

    /// The nearest fault among the causes of a fact.
    pub fn fault_behind(&self, record: &FactRecord) -> Option<(&'a FactRecord, &'a Fault)> {
        self.recording.causes(record.id).find_map(|cause| Some((cause, cause.fact.fault()?)))
    }
}
