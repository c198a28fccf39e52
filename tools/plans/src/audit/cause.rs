//! Reads from the record of a trial why a service has suffered, and maps that to the codes of risks.
use std::ops::Range;

use from_stack::trial::{Cause as RequestCause, FailureBatch, causes_by_frequency};
use sim_core::kernel::SortIndirect;
use sim_core::metrics::obstacles::{Breakdown, Gap, ObstacleTime, UpdateReaction};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{Failure, FailureCause, ServiceId};

use super::events::Event;
use super::harm::{Case, Harm, Length, Proof};
use super::model::{Model, Service};
use super::trial::Outcome;
use crate::findings::risks;

/// Why a service suffers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Cause {
    LocalVolume,
    HostPath,
    InContainer,
    FolderPerHostname,
    StartFirst,
    SharedByReplicas,
    /// Its only replica opens data that another task still has open.
    OtherWriter,
    /// Its constraints leave no other node.
    Tied,
    /// Its constraints allow other nodes, but the scheduler finds no room there.
    NoRoom,
    NoQuorum,
    NoImage,
    HostPort,
    NotRestarted,
    SingleReplica,
    /// All its tasks are on the hosts that are hit.
    Together,
    /// Requests go to a task that has ended, or does not listen yet.
    StaleRoute,
    /// A proxy keeps the address of a task that has ended.
    StaleUpstream,
    /// Another service does not answer it.
    Dependency,
    TasksFail,
    NoRollback,
    /// Its update would roll back, but tasks fail after the monitor period.
    ShortMonitor,
    SlowRollback,
    /// An obstacle or a failure of requests that has no code of its own.
    Other,
}

impl Cause {
    /// Its name for programs.
    pub(super) fn code(self) -> &'static str {
        match self {
            Cause::LocalVolume => risks::LOCAL_VOLUME.code,
            Cause::HostPath => risks::HOST_PATH.code,
            Cause::InContainer => risks::DATA_IN_CONTAINER.code,
            Cause::FolderPerHostname => risks::FOLDER_PER_HOSTNAME.code,
            Cause::StartFirst => risks::START_FIRST_WITH_DATA.code,
            Cause::SharedByReplicas | Cause::OtherWriter => risks::REPLICAS_SHARE_DATA.code,
            Cause::Tied => risks::TIED_TO_NODE.code,
            Cause::NoRoom => risks::NO_ROOM.code,
            Cause::NoQuorum => risks::NO_QUORUM.code,
            Cause::NoImage => risks::IMAGE_NOT_ON_NODE.code,
            Cause::HostPort => risks::HOST_PORT_MOVES.code,
            Cause::NotRestarted => risks::NOT_RESTARTED.code,
            Cause::SingleReplica => risks::SINGLE_REPLICA.code,
            Cause::Together => risks::REPLICAS_TOGETHER.code,
            Cause::StaleRoute | Cause::StaleUpstream => risks::STALE_ROUTE.code,
            Cause::NoRollback | Cause::ShortMonitor => risks::NO_ROLLBACK.code,
            Cause::SlowRollback => risks::SLOW_ROLLBACK.code,
            Cause::Dependency => risks::NEEDS_SERVICE.code,
            Cause::TasksFail => risks::TASKS_FAIL.code,
            Cause::Other => risks::OTHER.code,
        }
    }
}

/// What the engine has recorded about the harm of a case.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    /// What stood in the way in the end or, if the harm has ended by itself, for the longest time. None if no replica was missing.
    pub(super) obstacle: Option<Obstacle>,
    /// How a task has failed, if that has begun a downtime in which its successor only took the usual steps.
    pub(super) task_failure: Option<Obstacle>,
    /// Where the downtime went or, if requests show the harm, the time in which they failed.
    pub(super) breakdown: Breakdown,
    /// How requests have failed, the most frequent way first. Empty unless they show the harm.
    pub(super) requests: Vec<RequestCause>,
    /// The most frequent failure of those requests.
    pub(super) failure: Option<Failure>,
    /// True if those requests went to a port in host mode.
    pub(super) is_at_host_port: bool,
    /// True if a proxy sent those requests to the address of a task that was replaced.
    pub(super) has_stale_address: bool,
    /// True if the service got those requests, and another service did not answer it.
    pub(super) is_upstream: bool,
    /// The other service that it has needed.
    pub(super) provider: Option<ServiceId>,
    /// What its update has made of a failed task.
    pub(super) reaction: Option<UpdateReaction>,
}

impl Evidence {
    /// The obstacle that explains the harm, and that a repair has to remove.
    pub(super) fn reason(&self) -> Option<Obstacle> {
        self.task_failure.or(self.obstacle)
    }

    /// For a swarm that has lost its quorum.
    pub(super) fn of_managers(outcome: &Outcome) -> Self {
        let intervals = outcome.obstacles.managers();
        let first = intervals.partition_point(|interval| interval.period.start < outcome.time_of(0));
        let obstacle = intervals.get(first).map(|interval| interval.obstacle);
        Evidence { obstacle, breakdown: Breakdown::of(&intervals[first..]), ..Evidence::default() }
    }
}

/// Whose node an event has hit, from the view of a service that suffers. The nodes of an assumed cluster have no other names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LostNode {
    /// One with a task of the service. It also stands for events that need no such name.
    Own,
    /// One with a task of this other service.
    Of(String),
    Leader,
    Other,
}

/// One service in one trial.
#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    pub(super) model: &'a Model,
    pub(super) name: &'a str,
    pub(super) service: &'a Service,
    pub(super) event: &'a Event,
    pub(super) outcome: &'a Outcome,
}

impl Subject<'_> {
    /// The record of an outage.
    pub(super) fn evidence(self, harm: Harm, proof: &Proof) -> Evidence {
        let at_end = self.outcome.impacts.get(self.name);
        let mut evidence = Evidence::default();
        if let Proof::Requests { site, seconds, .. } = proof {
            evidence = self.failed_requests(*site, seconds);
        } else if let Some(impact) = at_end {
            evidence.breakdown.clone_from(&impact.breakdown);
        }
        let unrecovered = match harm.length() {
            Some(Length::UntilRepair) => self.outcome.before_repair(self.name),
            Some(Length::Forever | Length::AtLeast(_)) => at_end,
            Some(Length::Seconds(_)) | None => None,
        };
        let remaining =
            unrecovered.and_then(|impact| impact.remaining).filter(|part| !part.kind.is_routine());
        evidence.obstacle = remaining.or(evidence.breakdown.main()).map(|part| part.obstacle);
        if matches!(proof, Proof::Downtime { .. })
            && evidence.obstacle.is_some_and(|obstacle| obstacle.kind().is_routine())
        {
            evidence.task_failure = self.failure_before_downtime();
        }
        if let Some(Obstacle::NeededService { provider, .. }) = evidence.reason() {
            evidence.provider = provider;
        }
        evidence.reaction =
            self.outcome.update(self.service.id).and_then(|update| Some(update.failure?.reaction));
        evidence
    }

    /// How the last serving task has failed before the longest outage. None if the event itself has ended that task.
    fn failure_before_downtime(self) -> Option<Obstacle> {
        let outages = &self.outcome.impacts.get(self.name)?.outages;
        let longest = outages.iter().max_by_key(|outage| outage.end.since(outage.start))?;
        let gaps = self.outcome.obstacles.gaps_during(self.service.id, longest);
        let gap = gaps.filter(|gap| gap.period.start <= longest.start).last()?;
        gap.failure.filter(|failure| failure.has_served).map(|failure| failure.obstacle)
    }

    /// True if the event updates other services, and not this one.
    pub(super) fn is_bystander(self) -> bool {
        !self.event.services.is_empty() && self.event.services.iter().all(|name| name != self.name)
    }

    /// What the missing replicas of the service have waited for in some seconds of the trial. Like a recovery, it follows the
    /// replica that comes back last, because requests can fail as long as any is missing.
    pub(super) fn breakdown_during(self, seconds: &Range<usize>) -> Breakdown {
        let period = self.outcome.time_of(seconds.start)..self.outcome.time_of(seconds.end);
        let mut gaps: Vec<&Gap> = self.outcome.obstacles.gaps_during(self.service.id, &period).collect();
        gaps.sort_indirect_by_key(|gap| gap.period.end);
        let mut parts = Vec::new();
        let mut covered_from = period.end;
        for interval in gaps.iter().flat_map(|gap| &gap.intervals).rev() {
            let within = interval.period.start.max(period.start)..interval.period.end.min(covered_from);
            if !within.is_empty() {
                let time = within.end.since(within.start).min(interval.time);
                parts.push(ObstacleTime::new(interval.obstacle, time, interval.task));
                covered_from = within.start;
            }
        }
        let mut breakdown = Breakdown::default();
        for part in parts.into_iter().rev() {
            breakdown.add(part);
        }
        breakdown
    }

    /// The record of the requests to a site that have failed in some seconds of the trial.
    fn failed_requests(self, index: usize, seconds: &Range<usize>) -> Evidence {
        let Subject { model, outcome, .. } = self;
        let site = &model.sites[index];
        let visits = outcome.visits.iter().filter(|visits| visits.site == index);
        let mut failed: Vec<&FailureBatch> = visits.flat_map(|visits| &visits.failures).collect();
        failed.retain(|batch| seconds.contains(&(batch.second.saturating_sub(outcome.start) as usize)));
        let requests = causes_by_frequency(failed.iter().copied());
        let typical = failed.into_iter().find(|batch| Some(&batch.cause) == requests.first());
        let of_site = [&site.entry, &site.service].map(|name| model.services[name].id);
        let provider = typical.and_then(|batch| batch.upstream).filter(|id| !of_site.contains(id));
        Evidence {
            breakdown: self.breakdown_during(seconds),
            requests,
            failure: typical.map(|batch| batch.failure),
            is_at_host_port: site.has_fixed_nodes(),
            has_stale_address: typical.is_some_and(|batch| batch.has_stale_address),
            is_upstream: provider.is_some() || typical.is_some_and(|batch| batch.is_of_call),
            provider,
            ..Evidence::default()
        }
    }

    /// The cause of an outage: from the update after a bad release, from the obstacle of a service that is down, and otherwise from
    /// its failed requests.
    pub(super) fn cause(self, harm: Harm, evidence: &Evidence) -> Cause {
        if self.event.kind.bad_tag().is_some() && !self.is_bystander() {
            // Once the rollback has brought the service back, what lasts is that its users look for it on the old node.
            let cause = self.cause_of_update(evidence.reaction);
            let has_moved =
                cause == Cause::SlowRollback && self.cause_of_requests(harm, evidence) == Cause::HostPort;
            return if has_moved { Cause::HostPort } else { cause };
        }
        let is_lasting = harm.seconds().is_none();
        let lacks_replica = evidence.failure.is_none()
            || is_lasting && matches!(harm, Harm::Down(_)) && !evidence.is_upstream;
        match evidence.reason().filter(|_| lacks_replica) {
            // The search for a node with the image is what sets this outage apart, even if another part is longer.
            Some(_) if !is_lasting && !evidence.breakdown.time_of(ObstacleKind::PullFails).is_zero() => {
                Cause::NoImage
            }
            Some(obstacle) => self.cause_of_obstacle(obstacle),
            None => self.cause_of_requests(harm, evidence),
        }
    }

    fn cause_of_update(self, reaction: Option<UpdateReaction>) -> Cause {
        match reaction.filter(|_| self.service.rolls_back()) {
            Some(UpdateReaction::Acted) => Cause::SlowRollback,
            Some(UpdateReaction::AfterMonitor { .. }) => Cause::ShortMonitor,
            Some(
                UpdateReaction::Tolerated
                | UpdateReaction::Ignored
                | UpdateReaction::NewLeader
                | UpdateReaction::NotCounted,
            )
            | None => Cause::NoRollback,
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other obstacles have no code of their own")]
    pub(super) fn cause_of_obstacle(self, obstacle: Obstacle) -> Cause {
        match obstacle {
            // A quorum would not help a service that has no other node.
            Obstacle::NoQuorum { .. } | Obstacle::NoSuitableNode(_) | Obstacle::NodeUnavailable { .. }
                if self.is_tied() && !self.event.kind.is_restart() =>
            {
                Cause::Tied
            }
            Obstacle::NoQuorum { .. } => Cause::NoQuorum,
            Obstacle::NoSuitableNode(_) | Obstacle::NodeUnavailable { .. } => Cause::NoRoom,
            Obstacle::RestartsGivenUp(_) => Cause::NotRestarted,
            Obstacle::PullFails => Cause::NoImage,
            Obstacle::NeededService { .. } => Cause::Dependency,
            Obstacle::Rejected(_)
            | Obstacle::Exits { .. }
            | Obstacle::Unhealthy { .. }
            | Obstacle::OutOfMemory { .. }
            | Obstacle::UnusableData { .. } => Cause::TasksFail,
            step if step.kind().is_part_of_replacement() => self.cause_of_replacement(),
            _ => Cause::Other,
        }
    }

    /// The cause of an outage that lasts as long as the usual steps of a replacement.
    fn cause_of_replacement(self) -> Cause {
        match self.service.hosts.as_slice() {
            hosts if !hosts.iter().all(|host| self.event.hosts.contains(host)) => Cause::Other,
            [_] => Cause::SingleReplica,
            _ => Cause::Together,
        }
    }

    fn cause_of_requests(self, harm: Harm, evidence: &Evidence) -> Cause {
        let is_forever = harm.length() == Some(Length::Forever);
        match evidence.requests.first() {
            _ if is_forever && evidence.has_stale_address => Cause::StaleUpstream,
            _ if evidence.is_upstream => Cause::Dependency,
            Some(RequestCause::Other(Failure::PortClosed | Failure::EntrySilent))
                if is_forever && evidence.is_at_host_port =>
            {
                Cause::HostPort
            }
            _ if harm.seconds().is_none() && !self.outcome.has_quorum => Cause::NoQuorum,
            Some(RequestCause::Other(failure)) if failure.cause() == FailureCause::Timeout => Cause::Other,
            Some(_) => Cause::StaleRoute,
            None => Cause::Other,
        }
    }

    /// True if the event hits all nodes that meet the constraints of the service.
    pub(super) fn is_tied(self) -> bool {
        self.service.eligible.iter().all(|host| self.event.hosts.contains(host))
    }

    /// Whose node the event of a case has hit.
    pub(super) fn lost_node(self, case: &Case) -> LostNode {
        let Subject { model, event, .. } = self;
        if !model.is_assumed || !event.hits_one_host() || case.cause == Cause::NoQuorum {
            return LostNode::Own;
        }
        let is_hit = |name: &str| model.services[name].hosts.contains(&event.hosts[0]);
        let provider = case.evidence.provider.and_then(|id| model.name_of(id));
        if let Some(provider) = provider.filter(|name| is_hit(name) && *name != self.name) {
            return LostNode::Of(provider.clone());
        }
        if is_hit(self.name) {
            return LostNode::Own;
        }
        if event.loses_leader(model) {
            return LostNode::Leader;
        }
        let resident = model.services.keys().find(|name| model.is_judged(name) && is_hit(name));
        resident.cloned().map_or(LostNode::Other, LostNode::Of)
    }
}
