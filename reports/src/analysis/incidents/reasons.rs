//! The answers to "why?": each is one recorded circumstance, which becomes one sentence.
use std::mem::{Discriminant, discriminant};

use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{Breakdown, ObstacleTime, TaskFailure, UpdateRecord};
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter};
use sim_core::model::{
    DataCopy, Explanation, FactId, HostId, NodeId, Platform, ProxyProblem, ServiceId, TaskId,
};

use super::exposure::Exposure;
use crate::analysis::absences::HostAbsence;
use crate::analysis::anomalies::Anomaly;
use crate::analysis::request_reasons::{ReasonShare, RequestReasonKind};

/// One recorded circumstance that explains harm. Services are given by name.
#[derive(Clone)]
pub(crate) enum Reason {
    /// Tasks have failed by themselves.
    Failure { service: String, failure: TaskFailure },
    /// A replica, an update or the managers have waited for something. The time `is_sum` of several waits, or that of one.
    Obstacle { service: String, part: ObstacleTime, is_lasting: bool, is_sum: bool },
    /// What an updater has made of a failed task.
    UpdateReaction { service: String, update: UpdateRecord },
    /// Swarm has behaved in one of the ways that `docs/swarm/guarantees.md` names.
    Exception { service: String, exception: Exception },
    /// The managers have given up a node whose tasks still ran.
    MissedHeartbeats,
    /// How many replicas a trigger took, and what they had in common.
    Exposure(Exposure),
    /// Where the time of the outages of a service went. `is_after_stop` if requests were already refused while an old task stopped.
    Duration { service: String, breakdown: Breakdown, is_after_stop: bool },
    /// The scheduler has placed a task. An expectation wants a task on the `expected` node, or none.
    Decision { decision: Box<Explanation>, expected: Option<NodeId> },
    /// No node with this value of the label of a preference, or without the label, could take a task.
    UnusableBranch { label: String, value: Option<String>, nodes: Vec<NodeId> },
    /// A scaling down has removed so many tasks from each node.
    ScaledDown { service: String, removed: SortedMap<NodeId, u64>, has_preference: bool },
    /// A node that is down cannot report that its tasks have stopped.
    StillCounted,
    /// What kept hosts out of the swarm.
    Absent { hosts: Vec<HostAbsence>, is_lasting: bool },
    /// Without a start period, the first health check runs after this interval. None for Docker's default.
    FirstCheck { interval: Option<SimDuration> },
    /// A subnet or the address pool is used up for this task.
    AddressShortage { task: TaskId },
    /// With `start-first`, the old tasks keep the room that the new ones need.
    StartFirst,
    /// The nodes that meet the constraints of a task take no tasks.
    UnavailableNodes(SortedMap<Unavailable, Vec<NodeId>>),
    /// These services have reserved the room on the only eligible host.
    Reservations { host: HostId, services: SortedSet<ServiceId> },
    /// These services wait for each other.
    Deadlock(Vec<ServiceId>),
    /// The registry token that a service has stored expired at this time.
    TokenExpired(SimTime),
    /// The pulls failed while the registry was away, and it has answered again since this time.
    RegistryBack(SimTime),
    /// The health check cannot pass. It may ask a port on which the program does not listen.
    CheckNeverPasses { closed_port: Option<u16> },
    /// The container has only the shell or the interpreter of this image, which ends without input.
    NoCommand { image: String },
    /// The health check runs this program, which the image lacks.
    CheckLacksProgram(String),
    /// The proxy of a service exits at its start because of a flag.
    ProxyRejectsFlag { service: String, problem: ProxyProblem, flag: String },
    /// Failing health checks run into their timeout.
    CheckTimesOut,
    /// Tasks have failed on some nodes, and the same version runs on others.
    FailedOn { failing: SortedSet<NodeId>, running: SortedSet<NodeId> },
    /// The image was built on these hosts, and never pushed.
    OnlyBuilt { hosts: SortedSet<HostId> },
    /// The restart condition starts a program again that has finished.
    RestartsFinished { is_in_stack: bool },
    /// These managers had been down for long when the quorum was lost, and still counted.
    DeadManagers { hosts: Vec<HostId>, since: SimTime },
    /// All nodes were down, and no manager ran for this part of the outage.
    Blackout(SimDuration),
    /// The node of a task lacks the name or the way to a service that runs, while this fault of its links holds.
    NoPath { lacks_name: bool, fault: Option<FactId> },
    /// The platforms of an image, and those of the nodes.
    Platforms { image: Vec<Platform>, nodes: Vec<Platform> },
    /// The reasons before it hold for these services too.
    Likewise(Vec<String>),
    /// The note of the ledger of volumes with this index.
    DataNote(usize),
    /// A service has moved more than once, and has used a copy of its data on each of these hosts.
    ScatteredData { service: String, hosts: SortedSet<HostId> },
    /// A copy of the data was deleted together with its task.
    DataDeleted { task: TaskId, copy: DataCopy },
    /// The image declares a volume at `path`, which none of the mounts covers.
    ImageVolume { path: String, targets: Vec<String> },
    /// Why requests have failed or were late, from the hop that decided them.
    Requests(ReasonShare),
    /// Harm that is no missing replica.
    Anomaly(Anomaly),
}

/// True if all nodes of the swarm are down, drained or paused, which holds for every service alike.
pub(crate) fn has_no_ready_node(obstacle: Obstacle) -> bool {
    matches!(obstacle, Obstacle::NoSuitableNode(refusal) if refusal.filter == PlacementFilter::Ready && !refusal.is_constrained)
}

/// Why a node takes no tasks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Unavailable {
    Drained,
    NotReady,
    Paused,
}

/// Equal for reasons that would tell a reader the same.
#[derive(PartialEq, Eq)]
enum Topic<'a> {
    Obstacle(&'a str, ObstacleKind),
    Requests(Option<&'a str>, RequestReasonKind),
    OfService(Discriminant<Reason>, &'a str),
    Note(usize),
    Anomaly(&'static str),
    Kind(Discriminant<Reason>),
}

impl Reason {
    /// Adds those of `more` that tell something new.
    pub(crate) fn add_new(reasons: &mut Vec<Reason>, more: impl IntoIterator<Item = Reason>) {
        for reason in more {
            if reasons.iter().all(|known| known.topic() != reason.topic()) {
                reasons.push(reason);
            }
        }
    }

    /// The obstacle or the failure that it names.
    pub(crate) fn obstacle(&self) -> Option<Obstacle> {
        if let Reason::Failure { failure, .. } = self {
            return Some(failure.obstacle);
        }
        if let Reason::Obstacle { part, .. } = self { Some(part.obstacle) } else { None }
    }

    /// Replaces the reasons that only repeat the first one for other services by a single [`Reason::Likewise`].
    pub(crate) fn fold_alike(reasons: &mut Vec<Reason>) {
        let Some((own, obstacle)) = reasons.first().and_then(Reason::general_obstacle) else { return };
        let own = own.to_owned();
        let mut others = Vec::new();
        for (service, _) in
            reasons.iter().filter_map(Reason::general_obstacle).filter(|(_, other)| *other == obstacle)
        {
            others.extend((service != own).then(|| service.to_owned()));
        }
        if others.is_empty() {
            return;
        }
        reasons.retain(|reason| {
            if let Reason::Exception { service, exception: Exception::GivenUp } = reason {
                return !others.contains(service);
            }
            reason.general_obstacle().is_none_or(|(service, other)| service == own || other != obstacle)
        });
        reasons.insert(1, Reason::Likewise(others));
    }

    /// A lasting obstacle whose sentence has nothing of its service but the name.
    fn general_obstacle(&self) -> Option<(&str, Obstacle)> {
        let Reason::Obstacle { service, part, is_lasting: true, .. } = self else { return None };
        let is_general = matches!(part.obstacle, Obstacle::NoAddress | Obstacle::RestartsGivenUp(_));
        (is_general || has_no_ready_node(part.obstacle)).then_some((service, part.obstacle))
    }

    fn topic(&self) -> Topic<'_> {
        match self {
            Reason::Failure { service, failure } => Topic::Obstacle(service, failure.obstacle.kind()),
            // The quorum and the leader are missing for all services alike.
            Reason::Obstacle { part, .. }
                if matches!(part.kind, ObstacleKind::NoQuorum | ObstacleKind::NoLeader) =>
            {
                Topic::Obstacle("", part.kind)
            }
            // Services that find no room on the same nodes have one reason.
            Reason::Obstacle {
                part: ObstacleTime { obstacle: Obstacle::NoSuitableNode(refusal), .. },
                ..
            } if refusal.filter == PlacementFilter::Resources && !refusal.is_constrained => {
                Topic::Obstacle("", ObstacleKind::NoSuitableNode)
            }
            Reason::Obstacle { service, part, .. } => Topic::Obstacle(service, part.kind),
            Reason::Requests(share) => Topic::Requests(share.service.as_deref(), share.kind()),
            Reason::UpdateReaction { service, .. }
            | Reason::Exception { service, .. }
            | Reason::Exposure(Exposure { service, .. })
            | Reason::ScaledDown { service, .. }
            | Reason::ScatteredData { service, .. }
            | Reason::ProxyRejectsFlag { service, .. }
            | Reason::Duration { service, .. } => Topic::OfService(discriminant(self), service),
            Reason::DataNote(index) => Topic::Note(*index),
            Reason::Anomaly(anomaly) => Topic::Anomaly(anomaly.kind.name()),
            Reason::MissedHeartbeats
            | Reason::Decision { .. }
            | Reason::UnusableBranch { .. }
            | Reason::StillCounted
            | Reason::Absent { .. }
            | Reason::FirstCheck { .. }
            | Reason::AddressShortage { .. }
            | Reason::StartFirst
            | Reason::UnavailableNodes(_)
            | Reason::Reservations { .. }
            | Reason::Deadlock(_)
            | Reason::TokenExpired(_)
            | Reason::RegistryBack(_)
            | Reason::CheckNeverPasses { .. }
            | Reason::CheckTimesOut
            | Reason::FailedOn { .. }
            | Reason::OnlyBuilt { .. }
            | Reason::RestartsFinished { .. }
            | Reason::CheckLacksProgram(_)
            | Reason::NoCommand { .. }
            | Reason::Blackout(_)
            | Reason::NoPath { .. }
            | Reason::Platforms { .. }
            | Reason::DeadManagers { .. }
            | Reason::Likewise(_)
            | Reason::DataDeleted { .. }
            | Reason::ImageVolume { .. } => Topic::Kind(discriminant(self)),
        }
    }
}
