//! Takes the values for the repairs of a setback from a run. Nodes are read as they are at its end: a value that is outdated
//! only costs a trial.
use std::ops::Range;

use reports::analysis::constraint_sets::{ConstraintSets, Mismatch};
use reports::analysis::remedy::{Goal, HarmMeasure};
use reports::analysis::setbacks::{Setback, SetbackKind};
use scenarios::runner::RunOutcome;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::obstacles::{GapEnd, Trigger, UpdateReaction};
use sim_core::model::constraint::{Operator, label_name};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{
    Availability, HostId, NodeId, NodeRole, NodeState, Resources, ServiceId, ServiceMode, ServiceSpec, Setup,
    TaskState,
};
use sim_core::{Recording, Store};

use crate::draft::timeline::MARGIN;
use crate::evidence::{Evidence, NodeLabel};

const LABEL_PREFIX: &str = "node.labels.";

/// All that rules may need to know about a setback of a service.
pub(super) fn gather(service: &str, setback: &Setback, outcome: &RunOutcome) -> Evidence {
    let (recording, view) = (&outcome.recording, outcome.simulation.view());
    let mut evidence = Evidence {
        period: Some(setback.period.clone()),
        is_lasting: setback.is_lasting,
        too_soon: too_soon(setback, recording),
        ran_for: ran_for(setback),
        silence: silence(setback, recording),
        ..of_service(service, recording)
    };
    if let Some(remaining) = setback.recovery().and_then(|recovery| recovery.remaining) {
        let began = setback.period.end.since(setback.period.start).saturating_sub(remaining.time);
        evidence.period = Some(setback.period.start + began..setback.period.end);
    }

    if let Some((spec, store)) =
        recording.specs.until(service, setback.period.end).next_back().zip(view.store())
    {
        let sets = ConstraintSets::of(&spec.task.constraints(), store, view.seed());
        Nodes { service: setback.service, spec, sets, store, recording }.add_to(&mut evidence);
    }

    let mut obstacles = setback
        .failure
        .map(|failure| failure.obstacle)
        .into_iter()
        .chain(setback.obstacle.map(|part| part.obstacle));
    if let Some(Obstacle::NeededService { provider, .. }) =
        obstacles.find(|obstacle| obstacle.kind() == ObstacleKind::NeededService)
    {
        evidence.provider = provider.map(|id| recording.census.service_name(id));
    }
    if let Some(Trigger::Drain(node)) = setback.recovery().map(|recovery| recovery.trigger) {
        evidence.drained_node = recording.census.node(node).map(|node| hostname(node.host, view.setup()));
    }
    if setback.obstacle.is_some_and(|part| part.kind == ObstacleKind::NoQuorum) {
        add_managers(&mut evidence, setback, recording, view.setup());
    }
    evidence
}

/// What rules may need to know about a service that has no setback. A failed expectation lasts.
pub(crate) fn of_goal(goal: &Goal, outcome: &RunOutcome) -> Evidence {
    let is_lasting =
        goal.is_lasting || goal.aims.iter().all(|aim| matches!(aim.measure, HarmMeasure::Expectation(_)));
    Evidence {
        period: Some(goal.period.clone()),
        is_lasting,
        ..of_service(&goal.service, &outcome.recording)
    }
}

/// What holds for a service whatever has harmed it. In doubt, a further task may land on a node without its data.
fn of_service(service: &str, recording: &Recording) -> Evidence {
    let sent = recording.tallies.iter().filter(|tally| tally.total().failed() > 0);
    let last_request =
        sent.filter_map(|tally| Some(tally.seconds().filter(|(_, counts)| counts.sent > 0).last()?.0)).min();
    Evidence {
        observed_until: Some(last_request.unwrap_or(recording.ended)),
        may_leave_data: recording.setup.hosts.len() > 1,
        has_users: has_users(service, recording),
        ..Evidence::default()
    }
}

/// True if a service publishes a port, or gets requests.
pub(super) fn has_users(service: &str, recording: &Recording) -> bool {
    let endpoint =
        recording.specs.until(service, recording.ended).next_back().and_then(|spec| spec.endpoint.as_ref());
    endpoint.is_some_and(|endpoint| !endpoint.ports.is_empty())
        || recording.setup.traffic.iter().any(|source| source.service == service)
}

/// From the command or fault behind a setback until the replicas and hosts were back that earlier ones had taken. None if none were away.
fn too_soon(setback: &Setback, recording: &Recording) -> Option<Range<SimTime>> {
    let time = recording.fact(setback.entry?)?.time;
    let instant = time..time + SimDuration::from_nanos(1);
    let gaps =
        setback.service.into_iter().flat_map(|service| recording.obstacles().gaps_during(service, &instant));
    let of_replicas =
        gaps.filter(|gap| gap.period.start < time && gap.end == GapEnd::Healed).map(|gap| gap.period.end);

    let faults = recording.census.faults();
    let ends = faults.all().iter().filter(|end| end.time > time);
    let of_hosts = ends
        .filter(|end| end.ends.and_then(|fault| faults.get(fault)).is_some_and(|fault| fault.time < time));
    of_replicas.chain(of_hosts.map(|end| end.time)).max().map(|end| time..end)
}

pub(super) fn hostname(host: HostId, setup: &Setup) -> String {
    let host = &setup.hosts[host];
    host.hostname.as_ref().unwrap_or(&host.name).clone()
}

/// How long the failed task of an update had been running.
fn ran_for(setback: &Setback) -> Option<SimDuration> {
    let SetbackKind::Update(update) = &setback.kind else { return None };
    let failed = update.failure?;
    if let UpdateReaction::AfterMonitor { ran_for, .. } = failed.reaction {
        Some(ran_for)
    } else {
        failed.failure?.age
    }
}

/// The length of the fault behind a setback. None if it never ends.
fn silence(setback: &Setback, recording: &Recording) -> Option<SimDuration> {
    let faults = recording.census.faults();
    let fault = faults.get(setback.entry?)?;
    let mut later = faults.all().iter().filter(|later| later.time > fault.time);
    let end = later.find(|later| later.ends == Some(fault.id) || later.kind.undoes(&fault.kind))?;
    Some(end.time.since(fault.time))
}

/// Adds when the quorum was lost, and the roles of the nodes then. Without a quorum nothing is committed, so the
/// nodes are still as they were before.
fn add_managers(evidence: &mut Evidence, setback: &Setback, recording: &Recording, setup: &Setup) {
    let runs = recording.obstacles().managers().chunk_by(|first, next| {
        first.period.end == next.period.start && first.obstacle.kind() == next.obstacle.kind()
    });
    let losses = runs.filter(|run| run[0].obstacle.kind() == ObstacleKind::NoQuorum);
    let mut periods = losses.map(|run| run[0].period.start..run[run.len() - 1].period.end);
    evidence.period = periods.find(|period| period.end > setback.period.start);

    // Nobody knows beforehand which of the working managers will fail.
    let began = evidence.period.as_ref().map_or(SimTime::ZERO, |period| period.start);
    let before = Conditions::at(
        SimTime::ZERO + began.since(SimTime::ZERO).saturating_sub(MARGIN.times(2)),
        &recording.census,
    );
    let was_well = |host| before.around(host).is_empty();
    let with_zone = |host| (hostname(host, setup), setup.hosts[host].zone);
    for (_, node) in recording.census.nodes().filter(|(_, node)| !node.removed) {
        match (node.role, node.state == NodeState::Ready) {
            (NodeRole::Manager, is_ready) if is_ready || was_well(node.host) => {
                evidence.managers.push(with_zone(node.host))
            }
            (NodeRole::Manager, _) => evidence.dead_managers.push(hostname(node.host, setup)),
            (NodeRole::Worker, true) => evidence.workers.push(with_zone(node.host)),
            (NodeRole::Worker, false) => {}
        }
    }
}

/// The nodes as the scheduler sees them for one service.
struct Nodes<'a> {
    service: Option<ServiceId>,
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
        let has_run = tasks.any(|(_, task)| task.service == self.service && task.has_run);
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
                entry.is_some_and(|entry| entry.service != self.service && entry.state <= TaskState::Running)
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
