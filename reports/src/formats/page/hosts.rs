//! What a host is at a moment, and what the managers think of it.

use sim_core::client::pretty;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::setup::Start;
use sim_core::model::{
    Availability, Fact, FactRecord, Fault, HostId, ManagerEvent, NodeId, NodeState, RaftRole,
};

use super::steps::Steps;
use super::view::InitialState;
use crate::wording::locale::Locale;
use crate::wording::words::availability;
use crate::{Run, say};

/// Whether the engine of a host works.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Engine {
    #[default]
    Runs,
    NoPower,
    Down,
    Frozen,
}

/// A host while the run is replayed.
#[derive(Clone, Debug, Default)]
pub(super) struct HostTrack {
    pub(super) engine: Engine,
    /// The status of its node, if it has one.
    pub(super) status: Option<NodeState>,
    pub(super) availability: Availability,
    /// Role and term of its manager.
    pub(super) raft: Option<(RaftRole, u64)>,

    /// What it cannot reach, in words.
    pub(super) cut_off: Option<String>,

    pub(super) lines: Steps<HostLine>,
}

/// What the page says about a host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct HostLine {
    pub(super) text: String,
    /// 0: all is well; 1: it does not work, and the managers know it; 2: they do not know it yet.
    pub(super) concern: u8,
    /// `drained` or `paused`
    pub(super) note: String,
    /// True if its engine does not run.
    pub(super) is_off: bool,
    pub(super) is_cut_off: bool,
    /// Its term, if it is the Raft leader .
    pub(super) leads_term: Option<u64>,
}

/// All hosts while the run is replayed.
pub(super) struct Hosts<'a> {
    objects: &'a ObjectIndex,
    pub(super) tracks: SortedMap<HostId, HostTrack>,
    /// The latest node of each host.
    nodes: SortedMap<HostId, NodeId>,
    /// The availability with which each node was created.
    joined_as: SortedMap<NodeId, Availability>,
    /// The hosts that vote in the Raft cluster.
    pub(super) members: SortedSet<HostId>,
    /// The hosts that may have changed since this set was last emptied.
    pub(super) touched: SortedSet<HostId>,
}

impl<'a> Hosts<'a> {
    pub(super) fn at_start(run: &Run<'a>, initial_state: &InitialState) -> Self {
        let setup = run.view.setup();
        let engine = if setup.start == Start::Off { Engine::NoPower } else { Engine::Runs };
        let track = HostTrack { engine, ..HostTrack::default() };
        let at_end = run.recording.census.nodes().map(|(id, node)| (id, node.availability));
        let earlier = run.recording.facts.iter().rev().filter_map(|record| {
            let Fact::NodeAvailability { node, from, .. } = record.fact else { return None };
            Some((node, from))
        });
        let mut hosts = Hosts {
            joined_as: at_end.chain(earlier).collect(),
            objects: &run.recording.census,
            tracks: setup.hosts.ids().map(|id| (id, track.clone())).collect(),
            nodes: initial_state.nodes.iter().map(|node| (node.host, node.id)).collect(),
            members: initial_state.members.iter().map(|(host, ..)| *host).collect(),
            touched: setup.hosts.ids().collect(),
        };
        for node in &initial_state.nodes {
            let host = hosts.touch(node.host);
            host.status = Some(node.status.state);
            host.availability = node.spec.availability;
        }
        for (host, role, term) in &initial_state.members {
            hosts.touch(*host).raft = Some((*role, *term));
        }
        hosts
    }

    /// Marks a host as changed, and returns it for the change.
    pub(super) fn touch(&mut self, host: HostId) -> &mut HostTrack {
        self.touched.insert(host);
        self.tracks.get_mut(&host).expect("all hosts are known from the start")
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no host")]
    pub(super) fn apply(&mut self, record: &FactRecord) {
        match record.fact {
            _ if let Some(fault) = record.fact.fault() => {
                fault.hosts().iter().for_each(|host| self.touch(*host).apply_fault(fault));
            }
            Fact::RaftRole { host, role, term, .. } => self.touch(host).raft = Some((role, term)),
            Fact::Manager { host, event } if event != ManagerEvent::Started => {
                self.touch(host).raft = None;
            }
            Fact::RaftMember { host, is_member } => {
                if is_member {
                    self.members.insert(host);
                } else {
                    self.members.remove(&host);
                }
                self.touched.insert(host);
            }

            Fact::NodeCreated { node, host } => {
                self.nodes.insert(host, node);
                let availability = self.joined_as.get(&node).copied().unwrap_or_default();
                let host = self.touch(host);
                host.status = Some(NodeState::Unknown);
                host.availability = availability;
            }
            Fact::NodeStatus { node, to, .. } => self.change_node(node, |host| host.status = Some(to)),
            Fact::NodeAvailability { node, to, .. } => self.change_node(node, |host| host.availability = to),
            Fact::NodeRemoved { node } => self.change_node(node, |host| host.status = None),
            _ => {}
        }
    }

    /// Changes the host of a node, if it is the latest node of this host.
    fn change_node(&mut self, node: NodeId, change: impl FnOnce(&mut HostTrack)) {
        let Some(host) = self.objects.node(node).map(|node| node.host) else { return };
        if *self.nodes.entry(host).or_insert(node) == node {
            change(self.touch(host));
        }
    }
}

impl HostTrack {
    /// Applies a fault that strikes the host.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other faults leave the engine as it is")]
    fn apply_fault(&mut self, fault: &Fault) {
        let has_power = self.engine != Engine::NoPower;
        match fault {
            Fault::Crash { .. } | Fault::LoseDisk { .. } | Fault::Shutdown { .. } => {
                self.engine = Engine::NoPower
            }
            Fault::Kill { .. } | Fault::Stop { .. } if has_power => self.engine = Engine::Down,
            Fault::Freeze { .. } if self.engine == Engine::Runs => self.engine = Engine::Frozen,
            Fault::Thaw { .. } if self.engine == Engine::Frozen => self.engine = Engine::Runs,
            Fault::Restart { .. } => self.engine = Engine::Runs,
            _ => return,
        }
        if matches!(self.engine, Engine::NoPower | Engine::Down) {
            self.raft = None;
        }
    }

    /// Its term, if it runs and is a leader by Raft. All parts of the page name leaders by this rule.
    pub(super) fn leads_term(&self) -> Option<u64> {
        self.raft
            .filter(|(role, _)| *role == RaftRole::Leader && self.engine == Engine::Runs)
            .map(|(_, term)| term)
    }

    /// True if no manager has noticed that it is down.
    pub(super) fn is_unnoticed(&self) -> bool {
        self.status == Some(NodeState::Ready)
    }

    pub(super) fn line(&self, locale: Locale) -> HostLine {
        let note = if self.availability == Availability::Active {
            String::new()
        } else {
            availability(self.availability, locale)
        };
        let seen = self.status.map(|status| pretty(status.name()));
        let fails = match self.engine {
            Engine::Runs => None,
            Engine::NoPower => Some(say!(locale, "host-no-power")),
            Engine::Down => Some(say!(locale, "host-engine-down")),
            Engine::Frozen => Some(say!(locale, "host-engine-frozen")),
        };
        let seen_as = |text: &str| {
            seen.as_ref().map_or_else(|| text.to_owned(), |seen| say!(locale, "host-but-listed", text, seen))
        };
        let is_cut_off = self.cut_off.is_some();
        if let Some(fails) = fails {
            let concern = if self.status == Some(NodeState::Down) { 1 } else { 2 };
            return HostLine {
                text: seen_as(&fails),
                concern,
                note,
                is_off: true,
                is_cut_off,
                leads_term: None,
            };
        }
        let is_ready = self.status == Some(NodeState::Ready);
        let role = self.raft.map(|(role, term)| {
            let role = match role {
                RaftRole::Leader => say!(locale, "host-leader"),
                RaftRole::Candidate => say!(locale, "host-candidate"),
                RaftRole::Follower => say!(locale, "host-follower"),
            };
            say!(locale, "host-role", role, term)
        });
        let text = match (&self.cut_off, role) {
            (Some(cut_off), _) => seen_as(cut_off),
            (None, Some(role)) if is_ready => role,
            (None, Some(role)) => seen_as(&role),
            (None, None) if is_ready => "Ready".to_owned(),
            (None, None) => {
                seen.map_or_else(|| say!(locale, "host-outside"), |seen| say!(locale, "host-listed", seen))
            }
        };
        let concern = if self.cut_off.is_some() && is_ready { 2 } else { 0 };

        HostLine { text, concern, note, is_off: false, is_cut_off, leads_term: self.leads_term() }
    }
}

/// The host that leads: of several that believe it, the one with the latest term.
pub(super) fn leader<'a>(hosts: impl Iterator<Item = (HostId, &'a HostTrack)>) -> Option<HostId> {
    hosts.filter_map(|(id, host)| Some((host.leads_term()?, id))).max().map(|(_, id)| id)
}
