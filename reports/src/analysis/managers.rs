//! Whether the managers can have a leader at the end of a run: how many are up, how many are needed, and what keeps the others away.
use sim_core::kernel::{Ppm, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::{
    Fact, FactId, FactRecord, Fault, HostId, ManagerEvent, NodeRole, NodeState, Subject, SwarmPort,
};
use sim_core::{RaftMember, Recording};

use crate::Run;
use crate::analysis::absences::{HostAbsence, absences, listed_managers};
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::updates::origin;

/// The members of the Raft cluster at the end of the run.
pub(crate) struct Managers {
    pub(crate) all: Vec<HostId>,
    /// The members that run and are not frozen.
    pub(crate) up: Vec<RaftMember>,
}

impl Managers {
    pub(crate) fn of(run: &Run<'_>) -> Self {
        let elsewhere = run.view.managers_of_other_swarms().concat();
        let mut up = run.view.raft_members();
        up.retain(|member| !elsewhere.contains(&member.host));
        let all: Vec<HostId> = match up.iter().max_by_key(|member| member.applied) {
            Some(member) => member.voters.clone(),
            None => listed_managers(run.recording),
        };
        up.retain(|member| all.contains(&member.host) && outage(member.host, None, run.recording).is_none());
        Managers { all, up }
    }

    pub(crate) fn quorum_size(&self) -> usize {
        self.all.len() / 2 + 1
    }

    fn absent(&self) -> impl Iterator<Item = HostId> {
        self.all.iter().copied().filter(|host| self.up.iter().all(|member| member.host != *host))
    }

    /// The members that cannot come back, even if their hosts are started.
    fn gone(&self, recording: &Recording) -> Vec<HostAbsence> {
        let mut gone = absences(&Vec::from_iter(self.absent()), recording.ended, recording);
        gone.retain(|absence| absence.is_for_good(recording));
        gone
    }

    /// True if enough members can come back for a quorum.
    pub(crate) fn can_regain_quorum(&self, recording: &Recording) -> bool {
        self.all.len() - self.gone(recording).len() >= self.quorum_size()
    }

    /// True if the engine of some member is down.
    pub(crate) fn has_stopped_member(&self, recording: &Recording) -> bool {
        self.absent().any(|host| outage(host, None, recording).is_some())
    }

    /// The managers that are up, but cannot exchange Raft messages with `host`.
    pub(crate) fn cut_off_from(&self, host: HostId, run: &Run<'_>) -> Vec<HostId> {
        let links = Conditions::at(run.recording.ended, &run.recording.census);
        // One direction is enough: a message and its answer each travel on a connection that the sender opens.
        let stops_raft = |fault: &Fault| {
            matches!(fault, Fault::Cut { .. } | Fault::Block { port: SwarmPort::Management, .. })
                || matches!(fault, Fault::Loss { rate, .. } if *rate == Ppm(1_000_000))
        };
        let is_cut_off =
            |other: &HostId| links.between([host, *other]).iter().any(|fault| stops_raft(&fault.kind));
        self.up.iter().map(|member| member.host).filter(is_cut_off).collect()
    }

    /// True if some manager that is up can exchange Raft messages with a quorum.
    pub(crate) fn can_elect(&self, run: &Run<'_>) -> bool {
        let at_known_address: Vec<HostId> =
            self.up.iter().map(|member| member.host).filter(|host| !has_moved(*host, run)).collect();
        self.quorum_size() == 1
            || at_known_address.iter().any(|host| {
                let cut_off = self.cut_off_from(*host, run);
                at_known_address.iter().filter(|other| !cut_off.contains(other)).count() >= self.quorum_size()
            })
    }

    /// The members that are not up, by the fact that is to blame, and by whether their engines are down.
    pub(crate) fn absent_by_reason(
        &self,
        recording: &Recording,
    ) -> SortedMap<(Option<FactId>, bool), Vec<HostId>> {
        let mut by_reason = SortedMap::<_, Vec<HostId>>::new();
        let gone = self.gone(recording);
        for host in self.absent() {
            let departure = gone.iter().find(|absence| absence.host == host).map(|absence| absence.fact);
            // That a host is down no longer matters if it had left before.
            let down =
                outage(host, None, recording).filter(|down| departure.is_none_or(|fact| fact == *down));
            let reason = down
                .or(departure)
                .or_else(|| cause_of_manager_end(host, recording))
                .or_else(|| last_disk_loss(host, recording));
            by_reason.entry((reason, down.is_some())).or_default().push(host);
        }
        by_reason
    }

    /// The faults that hinder the messages between managers that are up. Of a group of faults, the first.
    pub(crate) fn separations(&self, index: &FaultIndex, run: &Run<'_>) -> SortedSet<FactId> {
        let links = Conditions::at(run.recording.ended, &run.recording.census);
        let mut faults = SortedSet::new();
        for (place, first) in self.up.iter().enumerate() {
            for second in &self.up[..place] {
                for record in links.between([first.host, second.host]) {
                    let fault = &*record.kind;
                    if matches!(
                        fault,
                        Fault::Cut { .. }
                            | Fault::Loss { .. }
                            | Fault::Slow { .. }
                            | Fault::Block { port: SwarmPort::Management, .. }
                    ) {
                        faults.insert(index.group(record.id).facts[0]);
                    }
                }
            }
        }
        faults
    }

    /// The leader, if it is up.
    pub(crate) fn leader(&self, run: &Run<'_>) -> Option<HostId> {
        run.view.leader().filter(|leader| self.up.iter().any(|member| member.host == *leader))
    }
}

/// True if a manager no longer has the address with which it became one.
pub(crate) fn has_moved(host: HostId, run: &Run<'_>) -> bool {
    let mut current_address = run.view.setup().hosts.get(host).map(|host| host.address);
    let mut joined_with = current_address;
    for record in &run.recording.facts {
        if let Some(&Fault::Readdress { host: moved, address }) = record.fact.fault()
            && moved == host
        {
            current_address = Some(address);
        } else if record.fact == (Fact::RaftMember { host, is_member: true }) {
            joined_with = current_address;
        }
    }
    current_address != joined_with
}

/// True if there is a leader at the end of the run, and it reaches a quorum.
pub(crate) fn can_commit(run: &Run<'_>) -> bool {
    let managers = Managers::of(run);
    let reached = |leader| managers.up.len() - managers.cut_off_from(leader, run).len();
    managers.leader(run).is_some_and(|leader| reached(leader) >= managers.quorum_size())
}

/// True if a fact belongs to the history of the managers.
pub(crate) fn concerns_managers(record: &FactRecord, recording: &Recording) -> bool {
    let is_manager = |host: &HostId| {
        recording.census.nodes().any(|(_, node)| node.host == *host && node.role == NodeRole::Manager)
    };
    matches!(record.fact, Fact::Leadership { .. } | Fact::RaftMember { .. } | Fact::Manager { .. })
        || record.fact.fault().is_some_and(|fault| fault.link().is_some())
        || matches!(&record.fact, Fact::WithoutEffect(reason) if reason.host().iter().any(is_manager))
        || record.fact.fault().is_some_and(|fault| fault.hosts().iter().any(is_manager))
}

/// The fault that keeps the engine of a host from working, before a fact or at the end of the run.
pub(crate) fn outage(host: HostId, before: Option<FactId>, recording: &Recording) -> Option<FactId> {
    let objects = &recording.census;
    let conditions =
        before.map_or(Conditions::at(recording.ended, objects), |fact| Conditions::before(fact, objects));
    conditions.of_host(host).map(|fault| fault.id)
}

/// The command or the full disk that has ended the manager of a host, if that end is the last fact about the manager.
fn cause_of_manager_end(host: HostId, recording: &Recording) -> Option<FactId> {
    let is_about_manager = |record: &&FactRecord| {
        matches!(record.fact, Fact::Manager { .. }) && record.fact.subject() == Subject::Host(host)
    };
    let last = recording.facts.iter().rfind(is_about_manager)?;
    let origin = origin(recording, last.id)?;
    let has_ended = matches!(last.fact, Fact::Manager { event: ManagerEvent::Ended, .. });
    let is_command = matches!(origin.fact, Fact::Command { .. });
    let is_full_disk = matches!(origin.fact.fault(), Some(Fault::DiskFull { .. }));
    (has_ended && (is_command || is_full_disk)).then_some(origin.id)
}

fn last_disk_loss(host: HostId, recording: &Recording) -> Option<FactId> {
    let loses_disk = |kind: &Fault| matches!(kind, Fault::LoseDisk { hosts } if hosts.contains(&host));
    recording.census.faults().all().iter().rfind(|fault| loses_disk(&fault.kind)).map(|fault| fault.id)
}

/// The leader, if it has a new address and a node whose engine runs is not Ready.
pub(crate) fn moved_leader(run: &Run<'_>) -> Option<HostId> {
    let leader = run.view.leader().filter(|leader| has_moved(*leader, run))?;
    let objects = &run.recording.census;
    let mut nodes = run.view.setup().hosts.ids().filter_map(|host| objects.node(objects.node_of_host(host)?));
    nodes
        .any(|node| {
            !node.removed
                && node.state != NodeState::Ready
                && outage(node.host, None, run.recording).is_none()
        })
        .then_some(leader)
}
