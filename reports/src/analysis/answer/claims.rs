//! What an expectation is about, so that the answer can say which harm has made it fail.
use std::ops::RangeInclusive;

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::obstacles::Recovery;
use sim_core::model::{CommandId, HostId, TrafficId};

use super::findings::{Finding, RootCause};
use crate::analysis::incidents::Outcome;
use crate::analysis::sites::Site;

/// The subject of an expectation, and the time that it judges.
#[derive(Clone, Debug)]
pub struct Claim {
    /// What it is about.
    pub subject: ClaimSubject,
    /// One instant for a state, and from the start of the run for what is counted.
    pub period: RangeInclusive<SimTime>,
    /// The line of the expectation. Those of the bases of a scenario count on after its own.
    pub line: usize,
    /// True if it judges the replicas of `docker service ls`, which include tasks on nodes that are down.
    pub counts_stopped_tasks: bool,
}

/// What an expectation can be about.
#[derive(Clone, Debug)]
pub enum ClaimSubject {
    /// A service or one of its tasks, by the name of the service.
    Service(String),
    /// A site, with all that it needs.
    Site(Site),
    /// A traffic source.
    Traffic(TrafficId),
    /// The node of a host.
    Host(HostId),
    /// Which tasks a node has, or which node a task has.
    Placement {
        /// The host of the node, or those on which the task may be.
        hosts: Vec<HostId>,
        /// The name of the task.
        task: Option<String>,
        /// The most tasks that the node may have.
        tasks_max: u64,
    },
    /// How many tasks of a service a group of nodes has.
    Group {
        /// The name of the service.
        service: String,
        /// The hosts of the first group that has the wrong number. Empty if no placement could have been right.
        hosts: Vec<HostId>,
        /// False if it lacks a task.
        has_too_many: bool,
    },
    /// The managers and nodes as a whole.
    Cluster,
    /// The commands of one entry of the timeline.
    Commands(Vec<CommandId>),
}

impl Claim {
    /// True if the decisions of the scheduler may explain its failure.
    #[must_use]
    pub fn is_about_placement(&self) -> bool {
        matches!(self.subject, ClaimSubject::Placement { .. } | ClaimSubject::Group { .. })
    }

    /// True if a finding has harmed its subject in its period.
    pub(super) fn is_touched_by(&self, finding: &Finding, recording: &Recording) -> bool {
        let end = if finding.is_lasting { recording.ended } else { finding.period.end };
        if finding.period.start > *self.period.end() || end < *self.period.start() {
            return false;
        }
        match &self.subject {
            ClaimSubject::Service(name) => finding.services.contains(name),
            ClaimSubject::Group { service, has_too_many, .. } => {
                !has_too_many && finding.services.contains(service)
            }
            ClaimSubject::Site(site) => {
                site.parts().flatten().chain(&site.data).any(|name| finding.services.contains(name))
            }
            ClaimSubject::Traffic(source) => finding.sources.contains(source),
            ClaimSubject::Host(host) => {
                let mut outcomes = finding.outcomes.iter();
                outcomes
                    .any(|(_, outcome)| matches!(outcome, Outcome::NodesOut(hosts) if hosts.contains(host)))
            }
            ClaimSubject::Placement { .. } => false,
            ClaimSubject::Cluster => matches!(finding.root, RootCause::NoQuorum | RootCause::NodesOut(_)),
            ClaimSubject::Commands(_) => finding.root == RootCause::NoQuorum,
        }
    }

    /// True if its service lacked replicas in its period, in this recovery.
    pub(crate) fn falls_in(&self, recovery: &Recovery) -> bool {
        matches!(&self.subject, ClaimSubject::Service(name) | ClaimSubject::Group { service: name, has_too_many: false, .. } if *name == recovery.service)
            && recovery.period.start <= *self.period.end()
            && *self.period.start() <= recovery.period.end
    }
}
