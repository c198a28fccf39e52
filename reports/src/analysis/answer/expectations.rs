//! The findings for failed expectations that no harm explains: where tasks are, and what docker counts.
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::model::explanation::{NodeExplanation, PlacementOutcome};
use sim_core::model::{
    Explanation, Fact, FactId, HostId, NodeId, NodeState, ServiceId, ServiceMode, TaskId, TaskState,
};

use super::claims::{Claim, ClaimSubject};
use super::findings::{Finding, RootCause};
use crate::analysis::incidents::Reason;

/// The most services whose placement is explained for one expectation about a node.
const SERVICES_MAX: usize = 2;

/// Where the tasks of a service were at one time.
#[derive(Clone)]
pub(crate) struct Spread {
    pub(crate) service: String,
    pub(crate) at: SimTime,
    /// The label of its outermost placement preference. Without one, tasks are counted by node.
    pub(crate) label: Option<String>,
    /// The tasks for each value of the label, or for each node. The empty value stands for nodes without the label.
    pub(crate) counts: SortedMap<String, u64>,
}

/// The node that an expectation is about.
#[derive(Clone, Copy)]
struct Expected {
    node: Option<NodeId>,
    /// False if it lacks a task.
    has_too_many: bool,
}

/// What the managers knew about tasks and nodes at one time.
#[derive(Default)]
struct Snapshot {
    tasks: SortedMap<TaskId, TaskView>,
    down: Vec<NodeId>,
}

#[derive(Default)]
struct TaskView {
    service: Option<ServiceId>,
    node: Option<NodeId>,
    is_running: bool,
    /// The fact with which the managers gave it up, and whether they did so because the service was scaled down.
    given_up: Option<(FactId, bool)>,
    assigned: Option<FactId>,
}

/// The finding that explains a failed expectation. None if the record adds nothing to what the expectation has seen.
pub(super) fn explain(claim: &Claim, decisions: &[Explanation], recording: &Recording) -> Option<Finding> {
    let at = (*claim.period.end()).min(recording.ended);
    let mut finding = Finding::new(RootCause::Expectation(claim.line), at..at);
    match &claim.subject {
        ClaimSubject::Placement { hosts, task, tasks_max } => {
            let snapshot = Snapshot::at(at, recording);
            let node = hosts.first().and_then(|host| recording.census.node_of_host(*host));
            let tasks = snapshot.tasks.values().filter(|view| view.is_wanted() && view.node == node).count();
            let expected = Expected { node, has_too_many: tasks as u64 > *tasks_max };

            for service in placed_services(task.as_deref(), node, &snapshot, recording) {
                finding.services.insert(recording.census.service_name(service));
                finding.spreads.push(snapshot.spread(service, at, recording));
                add_placement(
                    &mut finding,
                    (service, task.as_deref()),
                    expected,
                    &snapshot,
                    decisions,
                    recording,
                );
            }
        }
        ClaimSubject::Group { service: name, hosts, has_too_many } => {
            let snapshot = Snapshot::at(at, recording);
            let service = recording.census.namesakes(name).last()?;
            let nodes: Vec<NodeId> =
                hosts.iter().filter_map(|host| recording.census.node_of_host(*host)).collect();
            let tasks_on = |node: &&NodeId| {
                let is_there = |view: &&TaskView| {
                    view.service == Some(service) && view.is_wanted() && view.node == Some(**node)
                };
                snapshot.tasks.values().filter(is_there).count()
            };
            // The node that has got a task too many, or that has had the best chance of one.
            let node = if *has_too_many {
                nodes.iter().max_by_key(tasks_on)
            } else {
                nodes.iter().min_by_key(tasks_on)
            };

            finding.services.insert(name.clone());
            finding.spreads.push(snapshot.spread(service, at, recording));
            let expected = Expected { node: Some(*node?), has_too_many: *has_too_many };
            add_placement(&mut finding, (service, None), expected, &snapshot, decisions, recording);
        }
        ClaimSubject::Service(name) => {
            let snapshot = Snapshot::at(at, recording);
            for (task, view) in &snapshot.tasks {
                let is_own =
                    view.service.is_some_and(|service| recording.census.service_name(service) == *name);
                let node = view.node.filter(|node| snapshot.down.contains(node));
                if let Some(node) = node.filter(|_| is_own && view.is_running && claim.counts_stopped_tasks) {
                    finding.services.insert(name.clone());
                    finding.still_counted.push((*task, node));
                    finding.triggers.extend(
                        view.given_up
                            .and_then(|(fact, _)| recording.fault_behind(fact))
                            .map(|fault| fault.id),
                    );
                }
            }
            finding.reasons.extend((!finding.still_counted.is_empty()).then_some(Reason::StillCounted));
        }
        ClaimSubject::Site(_)
        | ClaimSubject::Traffic(_)
        | ClaimSubject::Host(_)
        | ClaimSubject::Cluster
        | ClaimSubject::Commands(_) => {}
    }
    (!finding.reasons.is_empty()).then_some(finding)
}

/// The service of a task or, for a node, the replicated services that are most likely meant.
fn placed_services(
    task: Option<&str>,
    node: Option<NodeId>,
    snapshot: &Snapshot,
    recording: &Recording,
) -> Vec<ServiceId> {
    let mut services = Vec::new();
    for (id, service) in recording.census.services() {
        let mut own = snapshot.tasks.iter().filter(|(_, view)| view.service == Some(id));
        let is_meant = match task {
            Some(name) => own.any(|(task, _)| recording.census.task_name(*task) == name),
            None => {
                matches!(service.mode, ServiceMode::Replicated { .. })
                    && own.any(|(_, view)| view.is_wanted())
            }
        };
        services.extend(is_meant.then_some(id));
    }

    let has_used_node =
        |service| snapshot.tasks.values().any(|view| view.service == Some(service) && view.node == node);
    services.sort_indirect_by_key(|service| !has_used_node(*service));
    services.truncate(SERVICES_MAX);
    services
}

/// Adds what has last decided where the tasks of a service are: a scaling down, or the scheduler.
fn add_placement(
    finding: &mut Finding,
    (service, task): (ServiceId, Option<&str>),
    Expected { node, has_too_many }: Expected,
    snapshot: &Snapshot,
    decisions: &[Explanation],
    recording: &Recording,
) {
    let name = recording.census.service_name(service);
    let own = || snapshot.tasks.values().filter(|view| view.service == Some(service));
    let last_assigned = own().filter_map(|view| view.assigned).max();

    let mut removed = SortedMap::<NodeId, u64>::new();
    for view in own().filter(|_| task.is_none()) {
        if let (Some((fact, true)), Some(node)) = (view.given_up, view.node)
            && Some(fact) > last_assigned
        {
            *removed.entry(node).or_default() += 1;
            finding.began_with(fact, recording);
        }
    }
    if !removed.is_empty() {
        let has_preference = finding.spreads.last().is_some_and(|spread| spread.label.is_some());
        finding.reasons.push(Reason::ScaledDown { service: name, removed, has_preference });
        return;
    }

    let is_current = |decision: &&Explanation| {
        let view = snapshot
            .tasks
            .get(&decision.task)
            .filter(|view| view.service == Some(service) && view.is_wanted());
        // A surplus comes from a decision for the node, and a lack from one against it.
        let is_placed = matches!(decision.outcome, PlacementOutcome::Placed { node: chosen, .. } if (Some(chosen) == node) == has_too_many);
        view.is_some()
            && is_placed
            && task.is_none_or(|task| recording.census.task_name(decision.task) == task)
    };
    let current: Vec<&Explanation> = decisions.iter().filter(is_current).collect();
    let uneven = current.iter().rfind(|decision| emptier_level(decision, node).is_some());
    let Some(decision) = uneven.or(current.last()).copied() else { return };

    if let Some(fact) = snapshot.tasks[&decision.task].assigned {
        finding.began_with(fact, recording);
    }
    finding.reasons.push(Reason::Decision { decision: Box::new(decision.clone()), expected: node });
    finding.reasons.extend(uneven.and_then(|decision| unusable_branch(decision)));
}

/// The level of preferences at which a node that passed the filters lost to a branch with more tasks.
fn emptier_level(decision: &Explanation, node: Option<NodeId>) -> Option<usize> {
    let PlacementOutcome::Placed { node: chosen, .. } = decision.outcome else { return None };
    let find = |wanted: NodeId| decision.nodes.iter().find(|explained| explained.node == wanted);
    let (chosen, expected) = (find(chosen)?, find(node?).filter(|explained| explained.passes())?);

    let mut levels = chosen.branch.iter().zip(&expected.branch);
    let level = levels.position(|(first, second)| first.0 != second.0)?;
    (expected.branch[level].1 < chosen.branch[level].1).then_some(level)
}

/// A branch of the outermost preference in which no node could take the task.
fn unusable_branch(decision: &Explanation) -> Option<Reason> {
    let mut branches = SortedMap::<&str, Vec<&NodeExplanation>>::new();
    for node in &decision.nodes {
        branches.entry(&node.branch.first()?.0).or_default().push(node);
    }
    let (value, nodes) = branches.into_iter().find(|(_, nodes)| !nodes.iter().any(|node| node.passes()))?;
    Some(Reason::UnusableBranch {
        label: decision.levels.first()?.clone(),
        value: (!value.is_empty()).then(|| value.to_owned()),
        nodes: nodes.iter().map(|node| node.node).collect(),
    })
}

impl Finding {
    /// Lets a finding about placement begin with a fact, and with the command or fault behind it.
    fn began_with(&mut self, fact: FactId, recording: &Recording) {
        self.period.start =
            self.period.start.min(recording.fact(fact).map_or(self.period.start, |record| record.time));
        self.triggers.extend(recording.origins.nearest(fact));
    }
}

impl TaskView {
    fn is_wanted(&self) -> bool {
        self.given_up.is_none() && self.node.is_some()
    }
}

impl Snapshot {
    fn at(time: SimTime, recording: &Recording) -> Self {
        let mut snapshot = Snapshot::default();
        for record in recording.facts.iter().take_while(|record| record.time <= time) {
            let tasks = &mut snapshot.tasks;
            if let Fact::TaskCreated { task, service, node, .. } = record.fact {
                tasks.insert(task, TaskView { service, node, ..TaskView::default() });
            } else if let Fact::TaskAssigned { task, node } = record.fact {
                let view = tasks.entry(task).or_default();
                (view.node, view.assigned) = (Some(node), Some(record.id));
            } else if let Fact::TaskState { task, to, .. } = record.fact {
                tasks.entry(task).or_default().is_running = to == TaskState::Running;
            } else if let Fact::TaskDesired {
                task, to: to @ (TaskState::Shutdown | TaskState::Remove), ..
            } = record.fact
            {
                tasks.entry(task).or_default().given_up.get_or_insert((record.id, to == TaskState::Remove));
            } else if let Fact::NodeStatus { node, to, .. } = record.fact {
                snapshot.down.retain(|down| *down != node);
                snapshot.down.extend((to == NodeState::Down).then_some(node));
            }
        }
        snapshot
    }

    fn spread(&self, service: ServiceId, at: SimTime, recording: &Recording) -> Spread {
        let name = recording.census.service_name(service);
        let placement =
            recording.specs.until(&name, at).next_back().and_then(|spec| spec.task.placement.as_ref());
        let preference = placement.and_then(|placement| placement.preferences.first());
        let label =
            preference.and_then(|preference| preference.strip_prefix("node.labels.")).map(str::to_owned);

        // Commands can change the labels of a node. Unless the hosts have this one from the start, tasks are counted by node.
        let hosts = &recording.setup.hosts;
        let is_relabelled = recording
            .facts
            .iter()
            .any(|record| record.time > SimTime::ZERO && matches!(record.fact, Fact::NodeUpdated { .. }));
        let label = label
            .filter(|label| !is_relabelled && hosts.values().any(|host| host.labels.contains_key(label)));
        let group_of = |host: HostId| match &label {
            Some(label) => hosts[host].labels.get(label).cloned().unwrap_or_default(),
            None => recording.census.names().host(host).to_owned(),
        };

        let mut counts = SortedMap::new();
        if let Some(label) = &label {
            counts.extend(hosts.values().filter_map(|host| Some((host.labels.get(label)?.clone(), 0))));
        }
        for view in self.tasks.values().filter(|view| view.service == Some(service) && view.is_wanted()) {
            if let Some(node) = view.node.and_then(|node| recording.census.node(node)) {
                *counts.entry(group_of(node.host)).or_default() += 1;
            }
        }
        Spread { service: name, at, label, counts }
    }
}
