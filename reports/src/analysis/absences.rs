//! Why hosts take no part in their swarm at some moment, as the faults and the facts since their last sessions have it.
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::command::SwarmCommand;
use sim_core::model::{DockerCommand, Fact, FactId, Fault, HostId, NodeRole, SessionEvent};
use sim_core::node::StartFailure;

/// A host that takes no part in its swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HostAbsence {
    /// The host.
    pub host: HostId,
    /// What keeps it out.
    pub reason: AbsenceReason,
    /// The fact that says so.
    pub fact: FactId,
    /// The time of that fact.
    pub since: SimTime,
}

/// What keeps a host out of its swarm. With all but the first, starting the host does not bring it back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AbsenceReason {
    /// It is off or frozen, or its engine is not running.
    Down,
    /// Its swarm components have failed, with a known error or another one.
    Failed(Option<StartFailure>),
    /// It has left the swarm.
    Left,
    /// It has lost its disk, and with it its identity.
    LostDisk,
    /// It has had no session since its address changed.
    NewAddress,
    /// It is a worker, and has had no session since the addresses of all managers changed.
    ManagersMoved,
}

impl HostAbsence {
    /// True if its node cannot come back, even if the host is started again.
    #[must_use]
    pub fn is_for_good(&self, recording: &Recording) -> bool {
        let fault = recording.census.faults().get(self.fact);
        self.reason == AbsenceReason::Left
            || fault.is_some_and(|fault| matches!(*fault.kind, Fault::LoseDisk { .. }))
    }
}

/// The absent ones among these hosts, in order. A host that is only cut off is not among them. One that is down at the end of the
/// run, and had left the swarm or lost its disk before, has that reason.
pub(crate) fn absences(hosts: &[HostId], time: SimTime, recording: &Recording) -> Vec<HostAbsence> {
    let objects = &recording.census;
    let (mut found, mut open) = (SortedMap::new(), SortedSet::new());
    for host in hosts.iter().copied() {
        let down = Conditions::at(time, objects).of_host(host).map(|fault| HostAbsence {
            host,
            reason: AbsenceReason::Down,
            fact: fault.id,
            since: fault.time,
        });
        if down.is_none_or(|down| time >= recording.ended && !down.is_for_good(recording)) {
            open.insert(host);
        }
        found.extend(down.map(|down| (host, down)));
    }
    // An error no longer holds if the components were started again after it.
    let mut restarted = SortedSet::new();
    let mut earlier = recording.facts[..recording.facts.partition_point(|record| record.time <= time)].iter();
    while !open.is_empty()
        && let Some(record) = earlier.next_back()
    {
        let mut settle = |host: &HostId, reason: Option<AbsenceReason>| {
            let is_down = found.contains_key(host);
            if is_down && !matches!(reason, None | Some(AbsenceReason::Left | AbsenceReason::LostDisk)) {
                return;
            }
            if let (true, Some(reason)) = (open.remove(host), reason) {
                found.insert(*host, HostAbsence { host: *host, reason, fact: record.id, since: record.time });
            }
        };
        match (&record.fact, record.fact.fault()) {
            (Fact::Session { host, event: SessionEvent::Registered }, _) => settle(host, None),
            (Fact::NodeFailed { host, error }, _) if !restarted.contains(host) => {
                settle(host, Some(AbsenceReason::Failed(StartFailure::of(error))));
            }
            (Fact::Command { host, command, .. }, _)
                if recording.command_details(*command).errors.is_empty() =>
            {
                let Some(DockerCommand::Swarm(command)) = objects.names().command(*command) else { continue };
                if matches!(command, SwarmCommand::Unlock { .. }) {
                    restarted.insert(*host);
                } else if matches!(command, SwarmCommand::Leave { .. }) {
                    settle(host, Some(AbsenceReason::Left));
                }
            }
            (_, Some(Fault::LoseDisk { hosts })) => {
                hosts.iter().for_each(|host| settle(host, Some(AbsenceReason::LostDisk)));
            }
            (_, Some(Fault::Readdress { host, .. })) => settle(host, Some(AbsenceReason::NewAddress)),
            _ => {}
        }
    }
    for host in hosts.iter().copied() {
        if found.get(&host).is_none_or(|absence| absence.reason == AbsenceReason::NewAddress) {
            found.extend(left_behind(host, time, recording).map(|absence| (host, absence)));
        }
    }
    found.into_values().collect()
}

/// The absence of a worker that still looks for the managers at their old addresses.
fn left_behind(worker: HostId, time: SimTime, recording: &Recording) -> Option<HostAbsence> {
    let faults = recording.census.faults().all();
    let last_move = |manager: &HostId| {
        let earlier = faults.iter().take_while(|fault| fault.time <= time);
        earlier
            .filter(|fault| matches!(*fault.kind, Fault::Readdress { host, .. } if host == *manager))
            .last()
    };
    let managers = listed_managers(recording);
    let moves: Vec<_> = managers.iter().map(last_move).collect::<Option<_>>()?;
    let first = moves.into_iter().min_by_key(|fault| fault.id).filter(|_| !managers.contains(&worker))?;
    let later = recording.facts[recording.facts.partition_point(|record| record.id < first.id)..].iter();
    let has_returned = later.take_while(|record| record.time <= time).any(|record| {
        matches!(record.fact, Fact::Session { host, event: SessionEvent::Registered } if host == worker)
    });
    (!has_returned).then_some(HostAbsence {
        host: worker,
        reason: AbsenceReason::ManagersMoved,
        fact: first.id,
        since: first.time,
    })
}

/// The hosts that are listed as managers at the end of the run.
pub(crate) fn listed_managers(recording: &Recording) -> Vec<HostId> {
    let nodes = recording.census.nodes().map(|(_, node)| node);
    nodes.filter(|node| node.role == NodeRole::Manager && !node.removed).map(|node| node.host).collect()
}
