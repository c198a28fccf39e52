//! The hosts over time, as they are and as the managers list them, and which of them leads.
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use sim_core::internal::Faults;
use sim_core::kernel::SimTime;
use sim_core::model::{Availability, Fact, FactRecord, HostId, ManagerEvent, NodeId, NodeState, ObjectId};

use super::host_of;
use crate::Run;
use crate::page::hosts::{Engine, HostTrack, leader};
use crate::page::{PageView, micros};

/// A host at a moment. Without a status, it has no node.
#[derive(Clone, Copy, PartialEq)]
struct HostState {
    engine: Engine,
    status: Option<NodeState>,
    availability: Availability,
}

/// The managers at a moment.
#[derive(Clone, Copy, PartialEq)]
struct Managers {
    leader: Option<HostId>,
    running: usize,
    members: usize,
}

pub(super) struct Nodes<'a> {
    run: &'a Run<'a>,
    hosts: BTreeMap<HostId, (HostTrack, Vec<(SimTime, HostState)>)>,
    /// The latest node of each host.
    nodes: BTreeMap<HostId, NodeId>,
    members: BTreeSet<HostId>,
    managers: Vec<(SimTime, Managers)>,
}

/// Adds a step unless it changes nothing.
fn step<T: PartialEq>(steps: &mut Vec<(SimTime, T)>, time: SimTime, value: T) {
    if steps.last().is_none_or(|(_, last)| *last != value) {
        steps.push((time, value));
    }
}

impl<'a> Nodes<'a> {
    pub(super) fn at_start(run: &'a Run<'a>, view: &PageView) -> Self {
        let (setup, opening) = (run.view.setup(), &view.opening);
        let mut nodes = Nodes {
            run,
            hosts: setup.hosts.ids().map(|id| (id, (HostTrack::new(setup.start), Vec::new()))).collect(),
            nodes: opening.nodes.iter().map(|node| (node.host, node.id)).collect(),
            members: opening.members.iter().map(|(host, ..)| *host).collect(),
            managers: Vec::new(),
        };
        let listed: BTreeMap<HostId, _> = opening.nodes.iter().map(|node| (node.host, node)).collect();
        for id in setup.hosts.ids() {
            nodes.change(id, SimTime::ZERO, |host| {
                host.leads = opening.leader == Some(id);
                if let Some(node) = listed.get(&id) {
                    (host.status, host.availability) = (Some(node.status.state), node.spec.availability);
                }
            });
        }
        nodes.count_managers(SimTime::ZERO);
        nodes
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no host")]
    pub(super) fn learn(&mut self, record: &FactRecord) {
        let now = record.time;
        match &record.fact {
            Fact::NodeCreated { node, host } => {
                self.nodes.insert(*host, *node);
                return self.change(*host, now, |host| {
                    (host.status, host.availability) = (Some(NodeState::Unknown), Availability::Active);
                });
            }
            Fact::NodeStatus { node, to, .. } => {
                return self.change_node(*node, now, |host| host.status = Some(*to));
            }
            Fact::NodeAvailability { node, to, .. } => {
                return self.change_node(*node, now, |host| host.availability = *to);
            }
            Fact::NodeRemoved { node } => return self.change_node(*node, now, |host| host.status = None),
            _ if let Some(fault) = self.run.recording.census.fault(record) => {
                fault.hosts().iter().for_each(|host| self.change(*host, now, |host| host.strike(fault)));
            }
            Fact::RaftRole { host, role, term, .. } => {
                self.change(*host, now, |host| host.raft = Some((*role, *term)))
            }
            Fact::Manager { host, event } if *event != ManagerEvent::Started => {
                self.change(*host, now, |host| (host.raft, host.leads) = (None, false));
            }
            Fact::Leadership { host, active } => {
                self.members.extend(active.then_some(*host));
                self.change(*host, now, |host| host.leads = *active);
            }
            Fact::RaftMember { host, is_member: true } => {
                self.members.insert(*host);
            }
            Fact::RaftMember { host, is_member: false } => {
                self.members.remove(host);
            }
            _ => return,
        }
        self.count_managers(now);
    }

    fn change(&mut self, id: HostId, now: SimTime, change: impl FnOnce(&mut HostTrack)) {
        let Some((host, steps)) = self.hosts.get_mut(&id) else { return };
        change(host);
        step(
            steps,
            now,
            HostState { engine: host.engine, status: host.status, availability: host.availability },
        );
    }

    /// Changes the host of a node, if it is the latest node of this host.
    fn change_node(&mut self, node: NodeId, now: SimTime, change: impl FnOnce(&mut HostTrack)) {
        let Some(host) = host_of(node, self.run) else { return };
        if *self.nodes.entry(host).or_insert(node) == node {
            self.change(host, now, change);
        }
    }

    fn count_managers(&mut self, now: SimTime) {
        let members = || self.members.iter().filter_map(|id| Some((*id, &self.hosts.get(id)?.0)));
        let running = || members().filter(|(_, host)| host.engine == Engine::Runs);
        let managers =
            Managers { leader: leader(running()), running: running().count(), members: self.members.len() };
        step(&mut self.managers, now, managers);
    }

    /// The first moment from `since` on at which a host does not lead.
    pub(super) fn end_of_leadership(&self, host: HostId, since: SimTime) -> Option<SimTime> {
        let current = self.managers.partition_point(|(time, _)| *time <= since).saturating_sub(1);
        let other = self.managers[current..].iter().find(|(_, managers)| managers.leader != Some(host));
        other.map(|(time, _)| since.max(*time))
    }

    /// The times at which the node of a host got a status.
    pub(super) fn times_of(&self, host: HostId, status: NodeState) -> impl Iterator<Item = SimTime> {
        let steps = self.hosts.get(&host).into_iter().flat_map(|(_, steps)| steps.windows(2));
        let changes =
            steps.filter(move |pair| pair[0].1.status != Some(status) && pair[1].1.status == Some(status));
        changes.map(|pair| pair[1].0)
    }

    pub(super) fn leaders_json(&self) -> Vec<Value> {
        let step = |(time, Managers { leader, running, members }): &(SimTime, Managers)| {
            json!([micros(*time), leader.map(HostId::index), running, members])
        };
        self.managers.iter().map(step).collect()
    }

    pub(super) fn hosts_json(&self) -> Vec<Vec<Value>> {
        let step = |(time, host): &(SimTime, HostState)| {
            let engine = match host.engine {
                Engine::Runs => "runs",
                Engine::NoPower => "off",
                Engine::Down => "down",
                Engine::Frozen => "frozen",
            };
            json!([micros(*time), engine, host.status.map(NodeState::name), host.availability.name()])
        };
        self.hosts.values().map(|(_, steps)| steps.iter().map(step).collect()).collect()
    }
}
