//! A fork of a cluster, what has been done to it, and what that has cost.
use scenarios::Cluster;
use scenarios::cluster::{CommandFailure, NodeState, NotReached, Requests, secs};
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::{ServiceId, TaskId, TrafficId};
use sim_core::record::Recording;
use sim_core::run::HostState;

use crate::action::Action;
use crate::activity::{Outlook, serving_replicas};
use crate::base::Base;
use crate::goal::Unsettled;
use crate::impact::{Impact, Recovery, impacts};

/// How often a repair is tried.
const REPAIR_ATTEMPTS: usize = 6;
/// The pause between two attempts. Together they outlast an election.
const REPAIR_PAUSE: SimDuration = secs(15);
/// How long a host that is switched on may take until its node is ready.
const RETURN_TIME_MAX: SimDuration = secs(70);

/// Requests for whose answers a trial waits.
#[derive(Clone, Debug)]
pub struct Users {
    /// The services that have to serve for an answer: the one that gives it, and a proxy in front of that.
    pub services: Vec<ServiceId>,
    /// How long the requests may take to show a change of these services, such as the poll interval of the proxy.
    pub lag: SimDuration,
}

/// A fork of a cluster. A clone continues like the original.
#[derive(Clone)]
pub struct Trial {
    pub(crate) cluster: Cluster,
    start: SimTime,
    timeline: Vec<(SimTime, Action)>,
    /// The services that it waits for, each with the last time at which a sample found it down.
    pub(crate) watched: SortedMap<ServiceId, Option<SimTime>>,
    pub(crate) users: Vec<(TrafficId, Users)>,
    /// The hosts that were down from the start, or have been switched off.
    pub(crate) down_hosts: SortedSet<String>,
    /// True once a host was switched off or drained. Other nodes learn of that by gossip.
    pub(crate) has_hit_hosts: bool,
    pub(crate) is_registry_down: bool,
    /// False if the latest wait began without a majority of the managers.
    pub(crate) expects_leader: bool,
    /// The newest task before the latest wait.
    pub(crate) newest: Option<TaskId>,
    /// How the latest wait has ended. None if anything has happened since.
    pub(crate) ending: Option<Result<(), Unsettled>>,
}

impl Trial {
    /// Begins on a fork of a cluster. The trial waits for all services that serve now, except for jobs.
    #[must_use]
    pub fn new(cluster: Cluster) -> Self {
        let is_job =
            |id: &ServiceId| cluster.objects().service(*id).is_some_and(|service| service.mode.is_job());
        let watched =
            serving_replicas(&cluster).keys().filter(|id| !is_job(id)).map(|id| (*id, None)).collect();
        let unready = cluster.nodes().into_iter().filter(|node| node.state != NodeState::Ready);
        let hosts = cluster.simulation().view().setup().hosts.iter();
        let stopped = hosts.filter(|(id, _)| cluster.simulation().host_state(*id) != HostState::Running);
        Trial {
            start: cluster.now(),
            timeline: Vec::new(),
            watched,
            users: Vec::new(),
            down_hosts: unready
                .map(|node| node.host)
                .chain(stopped.map(|(_, host)| host.name.clone()))
                .collect(),
            expects_leader: true,
            has_hit_hosts: false,
            is_registry_down: false,
            newest: None,
            ending: None,
            cluster,
        }
    }

    /// Waits for these services instead.
    #[must_use]
    pub fn watching(self, services: impl IntoIterator<Item = ServiceId>) -> Self {
        Trial { watched: services.into_iter().map(|id| (id, None)).collect(), ..self }
    }

    /// Starts to send requests, and waits for their answers from now on.
    pub fn send(&mut self, requests: Requests, users: Users) -> TrafficId {
        let source = self.cluster.send(requests);
        self.users.push((source, users));
        source
    }

    /// Leaves out the work that only requests would notice. None may be sent from now on.
    pub fn omit_routing(&mut self) {
        self.cluster.omit_routing();
    }

    /// Does something to the cluster.
    ///
    /// # Errors
    /// If docker refuses a command, or does not answer.
    ///
    /// # Panics
    /// If a fault names a host that the cluster does not have.
    pub fn apply(&mut self, action: Action) -> Result<(), CommandFailure> {
        match &action {
            Action::Crash(hosts) | Action::Stop(hosts) => self.down_hosts.extend(hosts.iter().cloned()),
            Action::Restart(hosts) => self.down_hosts.retain(|host| !hosts.contains(host)),
            Action::Registry { is_reachable, .. } => self.is_registry_down = !is_reachable,
            Action::SetAvailability { .. }
            | Action::KillTask(_)
            | Action::ForceUpdate(_)
            | Action::Release { .. }
            | Action::Command(_) => {}
        }
        self.has_hit_hosts |=
            matches!(action, Action::Crash(_) | Action::Stop(_) | Action::SetAvailability { .. });
        self.ending = None;
        let at = self.cluster.now();
        let result = action.apply_to(&mut self.cluster);
        self.timeline.push((at, action));
        result
    }

    /// Switches hosts off.
    ///
    /// # Panics
    /// If the cluster does not have one of them.
    pub fn crash(&mut self, hosts: Vec<String>) {
        self.apply(Action::Crash(hosts)).expect("only commands can fail");
    }

    /// Switches hosts on, and lets time pass until their nodes are ready.
    ///
    /// # Errors
    /// If a node is not ready after about a minute.
    ///
    /// # Panics
    /// If the cluster does not have one of the hosts.
    pub fn bring_back(&mut self, hosts: &[String]) -> Result<(), NotReached> {
        self.apply(Action::Restart(hosts.to_vec())).expect("only commands can fail");
        let are_ready =
            |cluster: &Cluster| hosts.iter().all(|host| cluster.node(host) == Some(NodeState::Ready));
        self.cluster.run_until(are_ready, RETURN_TIME_MAX).map(drop)
    }

    /// Like [`Self::apply`], but repeats a command that fails, as an operator would during an election.
    ///
    /// # Errors
    /// The failure of the last attempt.
    pub fn repair(&mut self, action: &Action) -> Result<(), CommandFailure> {
        for _ in 1..REPAIR_ATTEMPTS {
            match self.apply(action.clone()) {
                Err(CommandFailure::Failed(_) | CommandFailure::NoAnswer) => self.run_for(REPAIR_PAUSE),
                result => return result,
            }
        }
        self.apply(action.clone())
    }

    /// Lets a fixed time pass.
    pub fn run_for(&mut self, time: SimDuration) {
        self.ending = None;
        self.cluster.run_for(time);
    }

    /// The cluster as it is now.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Ends the trial, and returns its cluster.
    #[must_use]
    pub fn into_cluster(self) -> Cluster {
        self.cluster
    }

    /// When the trial began.
    #[must_use]
    pub fn start(&self) -> SimTime {
        self.start
    }

    /// The actions so far, each with its time.
    #[must_use]
    pub fn timeline(&self) -> &[(SimTime, Action)] {
        &self.timeline
    }

    /// The impact on each service so far, beyond that in a run without the actions. The trial must have forked from `base`.
    #[must_use]
    pub fn impacts(&self, base: &Base) -> SortedMap<String, Impact> {
        self.impacts_in(&self.cluster.recording(), base)
    }

    /// Like [`Self::impacts`], for a caller that has the present `recording` of the trial's cluster already.
    #[must_use]
    pub fn impacts_in(&self, recording: &Recording, base: &Base) -> SortedMap<String, Impact> {
        let period = self.start..self.cluster.now();
        let mut impacts = impacts(recording, &period);
        if impacts.values().all(|impact| impact.outages.is_empty()) {
            return impacts;
        }
        let anyway = base.outages_without_actions(period.end);
        let outlook = Outlook::new(&self.cluster, self.newest);
        for (name, impact) in &mut impacts {
            impact.subtract(anyway.get(name).map_or(&[], Vec::as_slice), &period);
            if impact.recovery == Recovery::NotYet && self.has_given_up_on(name, &outlook) {
                impact.recovery = Recovery::Never;
            }
        }
        impacts
    }
}
