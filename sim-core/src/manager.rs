//! The manager process: Raft, the store, the control API, and the control loops that run while it leads.
//!
//! `ManagerDisk` is what survives while the process is down. The process follows the Ready contract of spec
//! control-plane 2.12: what Raft hands out is first written to the disk, which takes time, then sent, then
//! applied. Until that is done, Raft still steps whatever arrives, but hands out nothing new.
pub(crate) mod allocator;
pub(crate) mod api;
pub(crate) mod bootstrap;
pub(crate) mod ca;
pub(crate) mod dispatcher;
pub(crate) mod enforcer;
pub(crate) mod loops;
pub(crate) mod orchestrator;
pub(crate) mod reaper;
pub(crate) mod role_manager;
pub mod scheduler;
pub(crate) mod tie_breaker;

mod capture;
mod clock;
mod driver;
pub(crate) mod forward;
mod leadership;
mod membership;
mod requests;
mod steady;
mod transport;
mod unknown_peers;

use std::sync::Arc;

use self::bootstrap::Bootstrap;
pub(crate) use self::capture::raft_role;
use self::clock::RoleCauses;
use self::dispatcher::{Dispatcher, HeartbeatPeriods};
use self::forward::Forwarding;
use self::leadership::Leadership;
pub(crate) use self::loops::LoopSettings;
use self::membership::Membership;
use self::transport::{DeliveryReport, Transport};
use self::unknown_peers::PendingSend;
use crate::kernel::{Renamed, SimDuration, SimTime, SortedMap, SortedSet, StateDigest, Stream};
use crate::model::{Defect, FactId, HostId, ManagerEvent, NodeId, Sabotage};
use crate::protocol::{
    CallError, CallId, Effects, LogId, ManagerSnapshot, ManagerStatus, ManagerTimer, Member, MemberList,
    ReplyTo, RpcMessage, StoreEntry, Timer,
};
use crate::raft::{Config, Disk, HardState, Raft, RaftId, Ready, Term};
use crate::store::Store;

/// Bounds of the time that a write to the disk takes, which is uniform between them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DiskSpeed {
    pub(crate) shortest: SimDuration,
    pub(crate) longest: SimDuration,
}

/// The random streams of a manager. They belong to the host, so a restarted process continues them.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct ManagerStreams {
    /// Phase of the Raft tick.
    pub(crate) tick: Stream,
    /// Duration of writes to the disk.
    pub(crate) disk: Stream,
    /// Jitter between attempts to connect to another manager.
    pub(crate) redial: Stream,
}

/// The part of a manager that exists whether its process runs or not.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct ManagerResources {
    pub(crate) node: NodeId,
    /// The history to which the log belongs.
    pub(crate) log_id: LogId,
    /// True if the log of this very member was deleted once (spec control-plane 3.3).
    pub(crate) has_forgotten: bool,
    /// The objects that this manager creates if it leads an empty store. None for a member from the start of the run.
    #[digest(value = Renamed(bootstrap, &[("Bootstrap {", "Founding {")]))]
    pub(crate) bootstrap: Option<Bootstrap>,
    pub(crate) streams: ManagerStreams,
    #[digest(skip = "constant during a run")]
    pub(crate) disk_speed: DiskSpeed,
    /// Added to every write to the disk; set by a fault.
    pub(crate) disk_delay: SimDuration,
    /// A defect that a test has injected.
    #[digest(skip = "constant during a run")]
    pub(crate) sabotage: Sabotage,
    #[digest(value = settings.leadership)]
    pub(crate) settings: LoopSettings,
    /// The heartbeat periods. None while the manager leads, because its dispatcher holds them then.
    pub(crate) periods: Option<HeartbeatPeriods>,
}

impl ManagerResources {
    /// The duration of the next write to the disk.
    pub(crate) fn write_time(&mut self) -> SimDuration {
        self.streams.disk.span(self.disk_speed.shortest, self.disk_speed.longest) + self.disk_delay
    }
}

/// The state that survives while the process of a manager is down.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct ManagerDisk {
    pub(crate) raft_id: RaftId,
    pub(crate) raft: Disk<StoreEntry>,
    pub(crate) election: Stream,
    pub(crate) resources: ManagerResources,
}

/// A running manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Manager {
    host: HostId,
    resources: ManagerResources,
    raft: Raft<StoreEntry>,
    #[digest(skip = "follows from what Raft has handed out; `persisting` holds what is still being written")]
    disk: Disk<StoreEntry>,
    /// Handed out by Raft and being written to the disk.
    persisting: Option<Ready<StoreEntry>>,
    /// The disk on which that write has failed. The node then stops the manager.
    #[digest(skip = "unset between events")]
    pub(crate) failed_write: Option<crate::protocol::FullDisk>,
    store: Store,
    #[digest(items)]
    members: SortedMap<RaftId, Member>,
    #[digest(items)]
    removed: SortedSet<RaftId>,
    transport: Transport,
    forwarding: Forwarding,
    /// Vote requests whose candidates are being health-checked, by the call of the check.
    health_checks: SortedMap<CallId, requests::HealthCheck>,
    /// A message to a peer that is not on the list of members.
    pending_send: Option<PendingSend>,
    /// A tick arrived while the disk was busy. Further ones are lost, because one goroutine both ticks and writes.
    tick_waits: bool,
    #[digest(skip = "it is in the event queue")]
    next_tick: SimTime,
    /// Ticks since Raft last had a leader.
    ticks_without_leader: u64,
    /// Why the last transfer of leadership was requested.
    #[digest(skip = "causes explain a run but do not affect it")]
    transfer_cause: Option<FactId>,
    /// When leadership was last transferred because of a wedged store.
    wedge_broken: Option<SimTime>,
    /// The last term for which a candidacy was recorded.
    recorded_candidacy: Term,
    #[digest(skip = "causes explain a run but do not affect it")]
    role_causes: RoleCauses,
    leadership: Option<Leadership>,
    membership: Membership,
    /// True once this manager is no longer a member of the Raft cluster.
    lost_membership: bool,
    /// True once the process has checked whether it is the only member.
    sole_member_checked: bool,
    /// Counts the leaderships of this process, so that timers of an earlier one are ignored.
    epoch: u32,
}

impl Manager {
    /// Starts the process from its disk. It is a follower until it learns more (spec control-plane 3.1).
    pub(crate) fn start(disk: ManagerDisk, effects: &mut Effects) -> Self {
        let mut manager = Manager::from_disk(effects.host(), disk, Raft::start);
        manager.connect_members(effects);
        manager.begin(effects);
        manager
    }

    /// Starts as the first manager of a new swarm.
    pub(crate) fn bootstrap(disk: ManagerDisk, effects: &mut Effects) -> Self {
        let member = Member { node: disk.resources.node, host: effects.host() };
        let start = |id, config, _: &_, election| Raft::bootstrap(id, config, member, election);
        let mut manager = Manager::from_disk(effects.host(), disk, start);
        manager.record_process(ManagerEvent::Started, effects);
        manager.begin(effects);
        manager
    }

    /// Starts as a new member of a running cluster, with the list of members that the cluster returned. The
    /// disk holds replicated state only if the node has begun to join before.
    pub(crate) fn join(disk: ManagerDisk, members: &[(RaftId, Member)], effects: &mut Effects) -> Self {
        let mut manager = Manager::from_disk(effects.host(), disk, Raft::start);
        manager.members.extend(members.iter().copied());
        manager.connect_members(effects);
        manager.record_process(ManagerEvent::Started, effects);
        manager.begin(effects);
        manager
    }

    fn begin(&mut self, effects: &mut Effects) {
        effects.history.manager_started(self.host);
        self.start_ticking(effects);
        if self.raft.applied_index() == self.raft.commit_index() {
            self.campaign_if_alone();
        }
        self.pump(effects);
    }

    /// Ends the process in an orderly way while the rest of the host keeps running. Pending callers get an error.
    pub(crate) fn shut_down(mut self, effects: &mut Effects) -> ManagerDisk {
        self.stop_leading(effects);
        self.close_requests(effects);
        self.record_process(ManagerEvent::Ended, effects);
        self.into_disk()
    }

    /// Starts in the middle of normal operation: every manager has applied the snapshot on its disk and
    /// follows `leader`. The leader is at a random point between two quorum checks, which are `check_ticks`
    /// apart.
    pub(crate) fn at_start(
        mut disk: ManagerDisk,
        leader: RaftId,
        check_ticks: u64,
        effects: &mut Effects,
    ) -> Self {
        let raft_id = disk.raft_id;
        let elapsed = if leader == raft_id { disk.resources.streams.tick.below(check_ticks) } else { 0 };
        let start =
            |id, config, disk: &_, election| Raft::at_start(id, config, disk, election, leader, elapsed);
        let mut manager = Manager::from_disk(effects.host(), disk, start);
        for (id, member) in manager.members.iter().filter(|(id, _)| **id != raft_id) {
            manager.transport.at_start(*id, member.host);
        }
        manager.start_ticking(effects);
        let leader = manager.leader_host().expect("at start, the leader is a member");
        effects.outages.follows(manager.host, leader);
        manager
    }

    /// A process with the state of the snapshot on its disk, if there is one.
    fn from_disk(
        host: HostId,
        disk: ManagerDisk,
        start_raft: impl FnOnce(RaftId, Config, &Disk<StoreEntry>, Stream) -> Raft<StoreEntry>,
    ) -> Self {
        let ManagerDisk { raft_id, raft: disk, election, resources } = disk;
        let (own_node, config) =
            (resources.node, Config { sabotage: resources.sabotage, ..Config::default() });
        let mut manager = Manager {
            host,
            resources,
            raft: start_raft(raft_id, config, &disk, election),
            disk,
            persisting: None,
            failed_write: None,
            store: Store::default(),
            members: SortedMap::new(),
            removed: SortedSet::new(),
            transport: Transport::new(own_node),
            forwarding: Forwarding::default(),
            health_checks: SortedMap::new(),
            pending_send: None,
            tick_waits: false,
            next_tick: SimTime::ZERO,
            ticks_without_leader: 0,
            transfer_cause: None,
            wedge_broken: None,
            recorded_candidacy: Term(0),
            role_causes: RoleCauses::default(),
            leadership: None,
            membership: Membership::default(),
            lost_membership: false,
            sole_member_checked: false,
            epoch: 0,
        };
        if let Some(snapshot) = manager.disk.snapshot().cloned() {
            manager.restore(&snapshot.data);
        }
        manager
    }

    /// Forwards to the leader a stream that was opened before the run began. Returns the call to the leader.
    pub(crate) fn stream_at_start(
        &mut self,
        reply: ReplyTo,
        leader: HostId,
        effects: &mut Effects,
    ) -> CallId {
        self.forwarding.at_start(reply, leader, effects)
    }

    /// Ends the process at once; only its disk remains.
    pub(crate) fn into_disk(self) -> ManagerDisk {
        let lent = self.leadership.and_then(Leadership::into_periods);
        let mut raft_disk = self.disk;
        if self.resources.sabotage.is(Defect::ForgetCommit) {
            raft_disk.forget_commit();
        }
        ManagerDisk {
            raft_id: self.raft.id(),
            raft: raft_disk,
            election: self.raft.into_random(),
            resources: ManagerResources { periods: lent.or(self.resources.periods), ..self.resources },
        }
    }

    /// The store with everything that this manager has applied.
    pub(crate) fn store(&self) -> &Store {
        &self.store
    }

    pub(crate) fn raft(&self) -> &Raft<StoreEntry> {
        &self.raft
    }

    /// Term, vote and commit index as they would survive a crash.
    pub(crate) fn durable_state(&self) -> HardState {
        self.disk.hard_state()
    }

    /// The history to which the log belongs.
    pub(crate) fn log_id(&self) -> LogId {
        self.resources.log_id
    }

    /// True for a member whose log was deleted once. It may have granted votes and acknowledged entries that
    /// it no longer knows.
    pub(crate) fn has_forgotten(&self) -> bool {
        self.resources.has_forgotten
    }

    /// True while this manager runs the control loops.
    pub(crate) fn leads(&self) -> bool {
        self.leadership.is_some()
    }

    /// The node to which this manager belongs.
    pub(crate) fn node(&self) -> NodeId {
        self.resources.node
    }

    /// The dispatcher, if this manager leads.
    pub(crate) fn dispatcher(&self) -> Option<&Dispatcher> {
        self.leadership.as_ref()?.dispatcher()
    }

    /// The host of the current leader, if this manager knows it.
    pub(crate) fn leader_host(&self) -> Option<HostId> {
        Some(self.members.get(&self.raft.leader()?)?.host)
    }

    /// The host of a member of the Raft cluster.
    pub(crate) fn host_of(&self, id: RaftId) -> Option<HostId> {
        Some(self.members.get(&id)?.host)
    }

    /// The hosts of all members of the Raft cluster.
    fn member_hosts(&self) -> Arc<[HostId]> {
        self.members.values().map(|member| member.host).collect()
    }

    /// Whether the node's member leads, and whether this manager can reach it. None if the node is not a member.
    pub(crate) fn status_of(&self, node: NodeId) -> Option<ManagerStatus> {
        let (id, _) = self.members.iter().find(|(_, member)| member.node == node)?;
        let reachable = *id == self.raft.id() || self.transport.is_active(*id);
        Some(ManagerStatus { leader: self.raft.leader() == Some(*id), reachable })
    }

    /// The members of the Raft cluster, with their status as this manager sees it.
    pub(crate) fn member_list(&self) -> MemberList {
        let status = |node| (node, self.status_of(node).expect("every member has a status"));
        self.members.values().map(|member| status(member.node)).collect()
    }

    /// From now on, every write to the disk takes this much longer.
    pub(crate) fn slow_disk(&mut self, by: SimDuration) {
        self.resources.disk_delay = by;
    }

    /// Handles a timer of this manager.
    pub(crate) fn fire(&mut self, timer: Timer, effects: &mut Effects) {
        match timer {
            Timer::Loop(timer, epoch) => self.fire_loop(timer, epoch, effects),
            Timer::Manager(ManagerTimer::RaftTick) => self.tick(effects),
            Timer::Manager(ManagerTimer::Persisted) => self.persisted(effects),
            Timer::Manager(ManagerTimer::LoopsTurn) => self.loops_turn(effects),
            Timer::Manager(ManagerTimer::CallTimeout(call)) => {
                self.call_over(call, Err(CallError::TimedOut), effects)
            }
            Timer::Manager(ManagerTimer::LeaderPoll(place)) => self.look_for_leader(place, effects),
            Timer::Manager(ManagerTimer::Redial(peer)) => self.transport.redial(peer, effects),
            Timer::Manager(ManagerTimer::MembershipTimeout(limit)) => self.membership_timeout(limit, effects),
            Timer::Agent(_) | Timer::Client(_) | Timer::Node(_) | Timer::Alarm(_) => {
                unreachable!("{timer:?} is not a manager's timer")
            }
        }
        self.pump(effects);
    }

    /// Handles a message that has reached this manager.
    pub(crate) fn handle(&mut self, from: HostId, message: RpcMessage, effects: &mut Effects) {
        match message {
            RpcMessage::Request { call, request } => {
                self.requested(ReplyTo { host: from, call }, request, effects)
            }
            RpcMessage::Item { call, item } => self.relay_item(call, item, effects),
            RpcMessage::Answer { call, answer } => self.call_over(call, answer, effects),
            RpcMessage::HangUp { call } => self.hung_up(ReplyTo { host: from, call }, effects),
            RpcMessage::Reset => self.reset(from, effects),
        }
        self.pump(effects);
    }

    /// Passes the findings of the transport to Raft.
    fn report(&mut self, reports: impl IntoIterator<Item = DeliveryReport>) {
        for report in reports {
            match report {
                DeliveryReport::Unreachable(peer) => self.raft.report_unreachable(peer),
                DeliveryReport::Snapshot { peer, delivered } => self.raft.report_snapshot(peer, delivered),
            }
        }
    }

    fn connect_members(&mut self, effects: &mut Effects) {
        for (id, member) in &self.members {
            if *id != self.raft.id() {
                self.transport.add(*id, member.host, effects);
            }
        }
    }

    fn restore(&mut self, snapshot: &ManagerSnapshot) {
        self.store = Store::clone(&snapshot.store);
        self.members.clone_from(&snapshot.members);
        self.removed.clone_from(&snapshot.removed);
    }
}
