//! Takes the values for the repairs of a setback from a run. Nodes are read as they are at its end: a value that is outdated
//! only costs a trial.
use reports::analysis::constraint_sets::{ConstraintSets, Mismatch};
use reports::analysis::setbacks::SetbackKind;
use scenarios::runner::RunOutcome;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::obstacles::{Trigger, UpdateReaction};
use sim_core::model::constraint::{Operator, label_name};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{
    Availability, HostId, NodeId, NodeRole, NodeState, Resources, ServiceMode, ServiceSpec, Setup, TaskState,
};
use sim_core::{Recording, Store};

use super::Target;
use crate::draft::timeline::MARGIN;
use crate::evidence::{Evidence, NodeLabel};
use crate::repairs::Problem;

const LABEL_PREFIX: &str = "node.labels.";

/// All that the rules for a problem may need.
pub(super) fn gather(target: &Target, problem: Problem, outcome: &RunOutcome) -> Evidence {
    let (recording, view, setback) = (&outcome.recording, outcome.simulation.view(), &target.setback);
    let spec = recording.specs.until(&target.service, setback.period.end).next_back();
    let has_ports =
        spec.and_then(|spec| spec.endpoint.as_ref()).is_some_and(|endpoint| !endpoint.ports.is_empty());
    let mut evidence = Evidence {
        period: Some(setback.period.clone()),
        may_leave_data: view.setup().hosts.len() > 1,
        has_users: has_ports || view.setup().traffic.iter().any(|source| source.service == target.service),
        ran_for: ran_for(target),
        silence: silence(target, recording),
        ..Evidence::default()
    };
    if let Some(remaining) = setback.recovery().and_then(|recovery| recovery.remaining) {
        let began = setback.period.end.since(setback.period.start).saturating_sub(remaining.time);
        evidence.period = Some(setback.period.start + began..setback.period.end);
    }
    if let Some((spec, store)) = spec.zip(view.store()) {
        let sets = ConstraintSets::of(&spec.task.constraints(), store, view.seed());
        Nodes { target, spec, sets, store, recording }.add_to(&mut evidence);
    }
    if let Problem::Obstacle(Obstacle::NeededService { provider, .. }) = problem {
        evidence.provider = provider.map(|id| recording.census.service_name(id));
    } else if let (Problem::Drain, Some(Trigger::Drain(node))) =
        (problem, setback.recovery().map(|recovery| recovery.trigger))
    {
        evidence.inactive_node = recording.census.node(node).map(|node| hostname(node.host, view.setup()));
    } else if matches!(
        problem,
        Problem::QuorumGap
            | Problem::QuorumGone
            | Problem::SwarmGone
            | Problem::Obstacle(Obstacle::NoQuorum { .. })
    ) {
        add_managers(&mut evidence, target, recording, view.setup());
    }
    evidence
}

pub(super) fn hostname(host: HostId, setup: &Setup) -> String {
    let host = &setup.hosts[host];
    host.hostname.as_ref().unwrap_or(&host.name).clone()
}

/// How long the failed task of an update had been running.
fn ran_for(target: &Target) -> Option<SimDuration> {
    let SetbackKind::Update(update) = &target.setback.kind else { return None };
    let failed = update.failure?;
    if let UpdateReaction::AfterMonitor { ran_for, .. } = failed.reaction {
        Some(ran_for)
    } else {
        failed.failure?.age
    }
}

/// The length of the fault behind a setback. None if it never ends.
fn silence(target: &Target, recording: &Recording) -> Option<SimDuration> {
    let faults = recording.census.faults();
    let fault = faults.get(target.setback.entry?)?;
    let mut later = faults.all().iter().filter(|later| later.time > fault.time);
    let end = later.find(|later| later.ends == Some(fault.id) || later.kind.undoes(&fault.kind))?;
    Some(end.time.since(fault.time))
}

/// Adds when the quorum was lost, and the changes of roles that may have kept it. Without a quorum nothing is committed, so the
/// nodes are still as they were before.
fn add_managers(evidence: &mut Evidence, target: &Target, recording: &Recording, setup: &Setup) {
    let runs = recording.obstacles().managers().chunk_by(|first, next| {
        first.period.end == next.period.start && first.obstacle.kind() == next.obstacle.kind()
    });
    let losses = runs.filter(|run| run[0].obstacle.kind() == ObstacleKind::NoQuorum);
    let mut periods = losses.map(|run| run[0].period.start..run[run.len() - 1].period.end);
    evidence.period = periods.find(|period| period.end > target.setback.period.start);

    // Nobody knows beforehand which of the working managers will fail.
    let began = evidence.period.as_ref().map_or(SimTime::ZERO, |period| period.start);
    let before = Conditions::at(
        SimTime::ZERO + began.since(SimTime::ZERO).saturating_sub(MARGIN.times(2)),
        &recording.census,
    );
    let was_well = |host| before.around(host).is_empty();
    let (mut managers, mut workers) = (0, Vec::new());
    for (_, node) in recording.census.nodes().filter(|(_, node)| !node.removed) {
        match (node.role, node.state == NodeState::Ready) {
            (NodeRole::Manager, is_ready) if is_ready || was_well(node.host) => managers += 1,
            (NodeRole::Manager, _) => evidence.dead_managers.push(hostname(node.host, setup)),
            (NodeRole::Worker, true) => workers.push(hostname(node.host, setup)),
            (NodeRole::Worker, false) => {}
        }
    }
    let wanted: usize = if managers < 3 { 3 } else { managers | 1 };
    evidence.workers_to_promote = workers.get(..wanted - managers).unwrap_or_default().to_vec();
}

/// The nodes as the scheduler sees them for one service.
struct Nodes<'a> {
    target: &'a Target,
    spec: &'a ServiceSpec,
    sets: ConstraintSets<'a>,
    store: &'a Store,
    recording: &'a Recording,
}

impl Nodes<'_> {
    fn add_to(&self, evidence: &mut Evidence) {
        let matching = self.meeting_all_but(None);
        let available: Vec<NodeId> =
            matching.iter().copied().filter(|node| self.is_available(*node)).collect();
        let mut tasks = self.recording.census.tasks();
        let has_run = tasks.any(|(_, task)| task.service == self.target.setback.service && task.has_run);
        evidence.may_leave_data &= has_run && matching.len() != 1;
        evidence.suitable_nodes = available.len() as u64;
        evidence.fitting_memory_bytes = self.fitting(&available, |resources| resources.memory_bytes);
        evidence.fitting_nano_cpus = self.fitting(&available, |resources| resources.nano_cpus);
        let inactive = matching
            .iter()
            .find(|node| self.availability(**node).is_some_and(|is| is != Availability::Active));
        evidence.inactive_node = inactive.and_then(|node| self.name(*node));
        let unmet =
            self.sets.sets.iter().position(|(_, nodes)| !nodes.iter().any(|node| self.is_available(*node)));
        evidence.unmet_constraint = unmet.and_then(|index| self.written(index));
        if let Some(mismatch) = self.sets.mismatches().first() {
            self.add_correction(mismatch, evidence);
        }
    }

    fn add_correction(&self, mismatch: &Mismatch, evidence: &mut Evidence) {
        match mismatch {
            Mismatch::WrongKey { constraint, key, nodes } => {
                let written = &self.sets.sets[*constraint].0;
                evidence.unmet_constraint = self.written(*constraint);
                let has_prefix_twice =
                    label_name(key, LABEL_PREFIX).is_some_and(|name| name.starts_with(LABEL_PREFIX));
                if has_prefix_twice {
                    evidence.missing_label = self.label(*constraint, nodes);
                } else {
                    evidence.corrected_constraint = Some(format!("{key}=={}", written.value()));
                }
            }
            Mismatch::NoMatch { constraint, values } if values.is_empty() => {
                // The label may stand for data that one of the nodes already has.
                evidence.may_leave_data = self.store.node_count() > 1;
                evidence.missing_label = self.label(*constraint, &self.meeting_all_but(Some(*constraint)));
            }
            Mismatch::Contradiction { constraints } => {
                evidence.unmet_constraint = constraints.first().and_then(|index| self.written(*index));
            }
            Mismatch::NoMatch { .. } | Mismatch::MissingNode { .. } | Mismatch::UnknownKey { .. } => {}
        }
    }

    /// The label that a constraint asks for, on the newest of these nodes that is available.
    fn label(&self, constraint: usize, nodes: &SortedSet<NodeId>) -> Option<NodeLabel> {
        let written =
            Some(&self.sets.sets[constraint].0).filter(|written| written.operator() == Operator::Equal)?;
        Some(NodeLabel {
            node: self.name(nodes.iter().copied().filter(|node| self.is_available(*node)).max()?)?,
            key: label_name(written.key(), LABEL_PREFIX)?.to_owned(),
            value: written.value().to_owned(),
        })
    }

    /// The largest reservation with which all replicas fit on these nodes, beside the tasks of other services.
    fn fitting(&self, nodes: &[NodeId], amount: fn(&Resources) -> i64) -> Option<i64> {
        let mut free = Vec::new();
        for node in nodes {
            let capacity = amount(self.store.node(*node)?.description.as_ref()?.resources.as_ref()?);
            let others = self.store.tasks_of_node(*node).filter(|task| {
                let entry = self.recording.census.task(task.id);
                entry.is_some_and(|entry| {
                    entry.service != self.target.setback.service && entry.state <= TaskState::Running
                })
            });
            let reservations = others.filter_map(|task| task.spec.resources.as_ref()?.reservations.as_ref());
            free.push(reservations.map(amount).fold(capacity, i64::saturating_sub).max(0));
        }
        let ServiceMode::Replicated { replicas } = self.spec.mode else { return free.into_iter().min() };
        // A binary search: `low` fits or is zero, and nothing above `high` fits.
        let (mut low, mut high) = (0, *free.iter().max()?);
        while low < high {
            let middle = high - (high - low) / 2;
            let places = free.iter().map(|free| (free / middle).unsigned_abs()).fold(0, u64::saturating_add);
            if places >= replicas {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        Some(low)
    }

    fn meeting_all_but(&self, skipped: Option<usize>) -> SortedSet<NodeId> {
        let constraints: Vec<usize> =
            (0..self.sets.sets.len()).filter(|index| Some(*index) != skipped).collect();
        self.sets.common(&constraints)
    }

    /// A constraint as the spec spells it.
    fn written(&self, index: usize) -> Option<String> {
        self.spec.task.placement.as_ref()?.constraints.get(index).cloned()
    }

    /// None unless the node is ready.
    fn availability(&self, node: NodeId) -> Option<Availability> {
        self.recording
            .census
            .node(node)
            .filter(|node| node.state == NodeState::Ready)
            .map(|node| node.availability)
    }

    fn is_available(&self, node: NodeId) -> bool {
        self.availability(node) == Some(Availability::Active)
    }

    fn name(&self, node: NodeId) -> Option<String> {
        Some(self.store.node(node)?.hostname().to_owned())
    }
}
