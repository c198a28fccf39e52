//! The few events that explain an answer: what was done to the cluster, and how it reacted.
use std::cmp::Reverse;
use std::mem::discriminant;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::command::{DockerCommand, NetworkCommand, ServiceCommand};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{Availability, Fact, FactId, HostId, NodeId, NodeState, ServiceId, ServiceSpec};

use super::{Finding, RunAnswer, commands};
use crate::Run;
use crate::analysis::anomalies::has_data;

/// With more services, their places at the end are left to docker's tables.
const PLACED_SERVICES_MAX: usize = 4;

/// Further events of one kind come last.
const REPETITIONS_MAX: usize = 3;
/// Events are told in tenths of a second.
const SAME_MOMENT: SimDuration = SimDuration::from_millis(100);
/// A leader that hands over leaves the swarm without one for a moment.
const LEADERLESS_MIN: SimDuration = SimDuration::from_secs(1);

/// One line of the short story.
pub(crate) struct KeyEvent {
    pub(crate) time: SimTime,
    pub(crate) kind: EventKind,
}

/// What happened.
pub(crate) enum EventKind {
    /// A command, or a group of faults or repairs.
    Entry(FactId),
    /// A deployment or an update of existing services, after which no task was created or stopped.
    WithoutEffect(FactId),
    /// The managers have marked nodes as Down.
    NodesDown(Vec<NodeId>),
    /// Nodes are Ready again.
    NodesBack(Vec<NodeId>),
    /// Nodes that have joined, come back or become active run nothing at the end, while others run several replicas of a service.
    /// Without data, an update `can_move` those.
    StayEmpty {
        nodes: Vec<NodeId>,
        can_move: bool,
    },
    QuorumLost,
    /// A manager has taken over, after the swarm had no leader for so long.
    NewLeader {
        host: HostId,
        after: SimDuration,
    },
    /// The recovery with this index has ended, or the run has.
    Recovered(usize),
    /// An update or a rollback has completed without a failure.
    Updated {
        service: ServiceId,
        is_rollback: bool,
        took: SimDuration,
    },
    /// The number of containers of a service on each host at the end.
    Placed {
        service: ServiceId,
        hosts: SortedMap<HostId, u64>,
    },
}

impl EventKind {
    /// Orders the events of one instant: what was done comes before what it has led to.
    pub(crate) fn order(&self) -> u8 {
        u8::from(!matches!(self, EventKind::Entry(_) | EventKind::WithoutEffect(_)))
    }
}

/// A time without a leader.
pub(super) struct Leaderless {
    pub(super) period: Range<SimTime>,
    /// When the managers lost their quorum in it, if they did.
    pub(super) quorum_lost: Option<SimTime>,
}

/// The times without a leader after the first one has begun, in order.
pub(super) fn leaderless_periods(recording: &Recording) -> Vec<Leaderless> {
    let mut periods = Vec::new();
    for intervals in
        recording.obstacles().managers().chunk_by(|first, next| first.period.end == next.period.start)
    {
        let without_quorum =
            intervals.iter().find(|interval| interval.obstacle.kind() == ObstacleKind::NoQuorum);
        let quorum_lost = without_quorum.map(|interval| interval.period.start);
        let period = intervals[0].period.start..intervals[intervals.len() - 1].period.end;
        if period.start > SimTime::ZERO && period.end.since(period.start) >= LEADERLESS_MIN {
            periods.push(Leaderless { period, quorum_lost });
        }
    }
    periods
}

impl RunAnswer<'_> {
    /// The events, those that explain the most first.
    pub(crate) fn key_events(&self) -> Vec<KeyEvent> {
        let recording = self.run.recording;
        let mut events = self.entries();
        events.extend(node_changes(recording));
        events.extend(empty_nodes(self.run));
        events.extend(leader_changes(recording));
        for gap in leaderless_periods(recording) {
            events.extend(gap.quorum_lost.map(|time| KeyEvent { time, kind: EventKind::QuorumLost }));
        }
        events.extend(self.updates());
        for (index, recovery) in self.recoveries.iter().enumerate() {
            // A service is not healed while its requests fail.
            let lasts = |finding: &Finding| {
                finding.is_lasting && finding.loss.is_some() && finding.services.contains(&recovery.service)
            };
            let mut earlier = self.recoveries[index.saturating_sub(1)..index].iter();
            let is_near =
                |first: SimTime, second: SimTime| first.max(second).since(first.min(second)) < SAME_MOMENT;
            let is_told = earlier.any(|other| {
                other.service == recovery.service
                    && is_near(other.period.start, recovery.period.start)
                    && is_near(other.period.end, recovery.period.end)
            });
            if recovery.remaining.is_none() && !is_told && !self.findings.iter().any(lasts) {
                events.push(KeyEvent { time: recovery.period.end, kind: EventKind::Recovered(index) });
            }
        }
        events.sort_indirect_by_key(|event| event.time);
        if self.findings.is_empty() {
            events.extend(placements(recording));
        }
        let mut seen = Vec::new();
        let mut ranked = Vec::new();
        for event in events {
            let kind = discriminant(&event.kind);
            let repetitions = seen.iter().filter(|known| **known == kind).count();
            seen.extend((repetitions < REPETITIONS_MAX).then_some(kind));
            let is_repeated = repetitions == REPETITIONS_MAX
                && !self.is_trigger(&event)
                && !matches!(event.kind, EventKind::Recovered(0));
            ranked.push(((is_repeated, Reverse(self.weight(&event))), event));
        }
        ranked.sort_indirect_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, event)| event).collect()
    }

    /// How much an event explains.
    fn weight(&self, event: &KeyEvent) -> u8 {
        let main = self
            .findings
            .first()
            .map(|finding| &finding.period)
            .or(self.recoveries.first().map(|first| &first.period));
        let is_during = main.is_some_and(|period| (period.start..=period.end).contains(&event.time));
        let own = match event.kind {
            EventKind::Recovered(0) => 5,
            EventKind::QuorumLost | EventKind::StayEmpty { .. } => 3,
            EventKind::Entry(_)
            | EventKind::WithoutEffect(_)
            | EventKind::NewLeader { .. }
            | EventKind::Updated { .. } => 2,
            EventKind::NodesDown(_) | EventKind::Placed { .. } => 1,
            EventKind::NodesBack(_) | EventKind::Recovered(_) => 0,
        };
        own + 2 * u8::from(is_during) + 3 * u8::from(self.is_trigger(event))
    }

    /// True unless the findings are about other services.
    fn concerns(&self, service: &str) -> bool {
        self.findings.is_empty()
            || self
                .findings
                .iter()
                .any(|finding| finding.services.is_empty() || finding.services.contains(service))
    }

    /// The faults, repairs and changes after the start. That a service was created is only told if harm came after it.
    fn entries(&self) -> Vec<KeyEvent> {
        let (recording, names) = (self.run.recording, self.run.recording.census.names());
        let mut entries: Vec<FactId> =
            self.losses.faults.groups().iter().map(|group| group.facts[0]).collect();
        for command in commands::of_timeline(self.run) {
            let has_failed = !recording.command_details(command.id).errors.is_empty();
            let creates = matches!(
                names.command(command.id),
                Some(
                    DockerCommand::Service(ServiceCommand::Create(_))
                        | DockerCommand::Network(NetworkCommand::Create { .. })
                )
            );
            let services = names.services_of(command.id);
            let is_relevant = services.is_empty() || services.iter().any(|service| self.concerns(service));
            if is_relevant && !creates && !has_failed && !commands::is_reading(command.id, self.run) {
                entries.push(command.fact);
            }
        }
        entries.extend(self.findings.iter().flat_map(|finding| finding.triggers.iter().take(2)));
        let entries = commands::distinct_entries(entries, &self.losses.faults, recording).into_iter();
        let mut without_effect = commands::updates_without_effect(self.run);
        without_effect.retain(|entry| !self.findings.iter().any(|finding| finding.triggers.contains(entry)));
        let kind = |entry| {
            if without_effect.contains(&entry) {
                EventKind::WithoutEffect(entry)
            } else {
                EventKind::Entry(entry)
            }
        };
        entries
            .filter_map(|entry| Some(KeyEvent { time: recording.fact(entry)?.time, kind: kind(entry) }))
            .collect()
    }

    /// The ends of the updates whose outcome no finding tells.
    fn updates(&self) -> Vec<KeyEvent> {
        let recording = self.run.recording;
        let mut events = Vec::new();
        for (service, _) in recording.census.services().filter(|(_, entry)| self.concerns(&entry.name)) {
            for update in recording.obstacles().updates(service) {
                let is_over = matches!(update.outcome, UpdateOutcome::Completed | UpdateOutcome::RolledBack);
                if is_over && update.failure.is_none() {
                    let kind = EventKind::Updated {
                        service,
                        is_rollback: update.is_manual_rollback,
                        took: update.period.end.since(update.period.start),
                    };
                    events.push(KeyEvent { time: update.period.end, kind });
                }
            }
        }
        events
    }

    /// True for an event that the headline of a finding names.
    pub(crate) fn is_trigger(&self, event: &KeyEvent) -> bool {
        let is_named = |entry: FactId| {
            self.findings.iter().any(|finding| finding.triggers.iter().take(2).any(|named| *named == entry))
        };
        matches!(event.kind, EventKind::Entry(entry) if is_named(entry))
    }
}

/// Nodes that go down or come back. Those within a few seconds of each other are one event.
fn node_changes(recording: &Recording) -> Vec<KeyEvent> {
    const TOGETHER: SimDuration = SimDuration::from_secs(3);
    let (mut events, mut down): (Vec<KeyEvent>, _) = (Vec::new(), SortedSet::new());
    for record in &recording.facts {
        let Fact::NodeStatus { node, to, .. } = record.fact else { continue };
        let last = events
            .last_mut()
            .filter(|last| record.time.since(last.time) < TOGETHER)
            .map(|last| &mut last.kind);
        let kind = if to == NodeState::Down && down.insert(node) {
            if let Some(EventKind::NodesDown(nodes)) = last {
                nodes.push(node);
                continue;
            }
            EventKind::NodesDown(vec![node])
        } else if to == NodeState::Ready && down.remove(&node) {
            if let Some(EventKind::NodesBack(nodes)) = last {
                nodes.push(node);
                continue;
            }
            EventKind::NodesBack(vec![node])
        } else {
            continue;
        };
        events.push(KeyEvent { time: record.time, kind });
    }
    events
}

/// The nodes that became available after the start and got no task, although a service that may run anywhere is crowded.
fn empty_nodes(run: &Run<'_>) -> Option<KeyEvent> {
    let recording = run.recording;
    let objects = &recording.census;
    let is_empty = |node: NodeId| {
        objects.node(node).is_some_and(|entry| {
            let takes_tasks = entry.state == NodeState::Ready && entry.availability == Availability::Active;
            takes_tasks && !entry.removed && objects.alive_on_host(entry.host) == 0
        })
    };
    let mut nodes = SortedSet::new();
    for record in recording.facts.iter().filter(|record| record.time > SimTime::ZERO) {
        if let Fact::NodeStatus { node, to: NodeState::Ready, .. }
        | Fact::NodeAvailability { node, to: Availability::Active, .. } = record.fact
        {
            nodes.extend(is_empty(node).then_some(node));
        }
    }
    let mut crowded = Vec::new();
    for (service, hosts) in containers_by_host(recording) {
        let spec = recording.specs.until(&objects.service_name(service), recording.ended).next_back();
        let is_free = |spec: &&ServiceSpec| !spec.mode.is_job() && spec.task.constraints().is_empty();
        crowded.extend(spec.filter(is_free).filter(|_| hosts.values().any(|count| *count > 1)));
    }
    let can_move = !crowded.iter().any(|spec| has_data(spec, recording, run.view.setup()));
    let kind = EventKind::StayEmpty { nodes: nodes.iter().copied().collect(), can_move };
    (!nodes.is_empty() && !crowded.is_empty()).then_some(KeyEvent { time: recording.ended, kind })
}

fn leader_changes(recording: &Recording) -> Vec<KeyEvent> {
    let mut leaders = Vec::new();
    for record in &recording.facts {
        if let Fact::Leadership { host, active: true } = record.fact {
            leaders.push((record.time, host));
        }
    }
    let mut events = Vec::new();
    for Leaderless { period, .. } in leaderless_periods(recording) {
        let next = leaders.get(leaders.partition_point(|(time, _)| *time < period.end));
        if let Some((time, host)) = next.filter(|(time, _)| *time == period.end) {
            let kind = EventKind::NewLeader { host: *host, after: period.end.since(period.start) };
            events.push(KeyEvent { time: *time, kind });
        }
    }
    events
}

/// The number of containers of each service on each host at the end.
fn containers_by_host(recording: &Recording) -> SortedMap<ServiceId, SortedMap<HostId, u64>> {
    let objects = &recording.census;
    let mut by_service = SortedMap::<ServiceId, SortedMap<HostId, u64>>::new();
    for (id, task) in objects.tasks() {
        if let Some((service, host)) = task.service.zip(objects.host_of_container(id)) {
            *by_service.entry(service).or_default().entry(host).or_default() += 1;
        }
    }
    by_service
}

/// Where the containers of a few services run at the end.
fn placements(recording: &Recording) -> Vec<KeyEvent> {
    let by_service = containers_by_host(recording);
    if by_service.len() > PLACED_SERVICES_MAX {
        return Vec::new();
    }
    let event =
        |(service, hosts)| KeyEvent { time: recording.ended, kind: EventKind::Placed { service, hosts } };
    by_service.into_iter().map(event).collect()
}
