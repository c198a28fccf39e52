//! Owns all components and delivers each event to one of them.
//!
//! A host has an engine process, which contains an agent and possibly a manager, and docker clients that run beside
//! it. Messages are routed after the step that sent them: the network decides when a message arrives, and the state
//! of the receiving host then decides what happens to it.
mod addresses;
mod at_start;
mod capture;
mod clients;
mod data_path;
mod digest;
pub mod engine_api;
pub mod engine_local;
mod engine_view;
mod engines;
mod fast_forward;
mod gossip;
mod heartbeats;
mod host;
mod host_table;
mod joined_networks;
mod networks;
pub mod probe;
mod programs;
mod proxies;
mod quiet;
mod routing;
mod stalls;
mod standalone;
mod timeline;
mod traffic;
pub mod view;

use std::collections::VecDeque;
use std::sync::Arc;

pub(crate) use self::clients::LeaderAnswer;
pub(crate) use self::fast_forward::FastForward;
use self::gossip::GossipBridge;
pub(crate) use self::host::{Host, Power};
use self::host_table::HostTable;
use self::programs::Programs;
use self::quiet::Quiet;
use crate::kernel::queue::TimerId;
use crate::kernel::{Shared, SimDuration, SimTime, SortedMap, SortedSet};
use crate::manager::Manager;
use crate::model::details::DetailsByCommand;
use crate::model::{
    CommandId, DockerCommand, FactId, Fault, FaultLog, Heading, HostId, NodeId, RecordChange, Setup,
};
use crate::net::{Direction, Net, Stalls};
use crate::node::{DockerClients, FinalStore, refused_handshake};
use crate::protocol::{
    AgentTimer, CallId, Component, DispatcherRequest, Effects, Envelope, Event, ManagerTimer, NodeTimer,
    Request, Response, RpcMessage, Timer,
};
use crate::traffic::TrafficEngine;
pub use engine_api::{EngineQuery, EngineRefusal};
pub use engine_view::{EngineView, Membership};
pub use view::{NamedAddress, RaftMember, View};

/// All hosts and the network between them.
#[derive(Clone, Debug)]
pub(crate) struct SimulatedCluster {
    pub(crate) setup: Arc<Setup>,
    pub(crate) seed: u64,
    pub(crate) hosts: HostTable,
    /// The hosts whose manager runs, or ran before the current step. Searching all hosts would be too slow.
    running_managers: SortedSet<HostId>,
    pub(crate) net: Net,
    /// The connections between managers that wait for a retransmission.
    stalls: Stalls,
    /// The number of messages delivered so far, not counting periodic ones such as heartbeats.
    pub(crate) messages: u64,
    /// The facts of the faults that have occurred, by their position in the timeline.
    pub(crate) fault_facts: SortedMap<usize, FactId>,
    pub(crate) faults: Shared<FaultLog>,
    /// What slows down the disk of each host, with the fact that caused it. The last entry applies.
    pub(crate) slow_disks: SortedMap<HostId, Vec<(FactId, SimDuration)>>,
    /// The hosts that lose power as soon as their engines have ended.
    pub(crate) shutting_down: SortedSet<HostId>,
    /// The most advanced store of a manager that has ended.
    last_store: Option<Arc<FinalStore>>,
    /// Pairs of a host that has lost power and a peer that still considers their old connection open.
    half_open_connections: SortedSet<(HostId, HostId)>,
    /// Calls whose connection is opened by this event, after a link has been repaired.
    dialled: SortedMap<CallId, TimerId>,
    /// Messages from managers to agents that waited for a repair and arrive with the next retransmission.
    late_answers: SortedMap<(HostId, HostId), Vec<TimerId>>,
    /// Hosts that have left their swarm but whose gossip is still notifying the others, and why they left.
    departing: Vec<(HostId, FactId)>,
    outbox: Vec<(HostId, HostId, FactId, RpcMessage)>,
    /// Changes of records that gossip has not picked up yet.
    record_changes: Vec<(HostId, FactId, RecordChange)>,
    gossip_bridge: GossipBridge,
    /// The sources of requests, and the programs that serve them.
    pub(crate) traffic: TrafficEngine,
    /// The programs in containers, if any of them has needs or uses memory.
    programs: Option<Shared<Programs>>,
    standalones: Shared<standalone::Standalones>,
    /// True if the end of a second of traffic is in the queue.
    second_awaited: bool,
    service_events: proxies::ServiceEvents,
    listing: Option<proxies::Listing>,
    /// True if proxies do not poll, because nobody asks for their routes.
    pub(crate) omits_proxies: bool,
    /// The entries of the timeline that are still to come, by time and place.
    pub(crate) awaited: SortedSet<(SimTime, u32)>,
    /// What is left out of the timeline.
    pub(crate) skipped: timeline::Skipped,
    /// The commands that were added during the run.
    added_commands: SortedMap<CommandId, Arc<DockerCommand>>,
    /// The results of finished commands as values. Nothing in the cluster depends on them.
    pub(crate) command_details: DetailsByCommand,
    /// The time from which other entries may be added.
    pub(crate) open_from: SimTime,
    quiet: Quiet,
    /// None unless the run jumps over steady periods.
    pub(crate) fast_forward: Option<Box<FastForward>>,
    /// The number of events that were handled ahead of their time, and are not counted yet.
    pub(crate) skipped_events: u64,
}

impl SimulatedCluster {
    /// Handles an event that is due now.
    pub(crate) fn handle(&mut self, event: Event, effects: &mut Effects) {
        match event {
            Event::Fire { host, generation, timer, cause } => {
                self.fire(host, generation, timer, cause, effects)
            }
            Event::Deliver(envelope) => self.deliver(envelope, effects),
            Event::Retransmit(from, to, heading) => {
                return self.retransmit(Direction { from, to, heading }, effects);
            }
            Event::Program { host, timer } => self.wake_program(host, timer, effects),
            Event::Traffic => self.end_second(effects),
            Event::Poll(task) => self.poll(task, effects),
            Event::FastForward => return self.jump_if_steady(effects),
            Event::Stimulus(entry) => {
                unreachable!("entry {entry} of the timeline is handled by `inject`")
            }
        }
        self.host_acted(effects.host(), effects);
        self.route_all(effects);
        if self.service_events.are_heard {
            self.proxies_follow_services(effects);
        }
    }

    /// Runs after each event on a host: clients receive the answers of the engine, and an engine that is stopping may
    /// end.
    pub(crate) fn host_acted(&mut self, id: HostId, effects: &mut Effects) {
        self.follow_manager(id);
        if self.host(id).node.changes_swarm {
            self.deliver_answers(id, effects);
            self.end_stopped_engine(id, effects);
            self.continue_start(id, effects);
        }
        let host = self.host(id);
        if host.clients.are_held() && !host.is_silent() {
            self.with_clients(id, effects, DockerClients::engine_goes_on);
        }
        self.capture_host(id, effects);
    }

    /// Reads the memory that the next heartbeats will need, without any effect. In a large cluster that memory is no
    /// longer in the cache. Loading it in one go is faster than waiting for it heartbeat by heartbeat.
    pub(crate) fn prefetch<'a>(&self, events: impl Iterator<Item = &'a Event>) {
        /// The memory of so many hosts stays in the cache.
        const FEW: usize = 64;
        if self.setup.hosts.len() <= FEW {
            return;
        }
        let senders = events.filter_map(|event| match event {
            Event::Fire { host, timer: Timer::Agent(AgentTimer::Heartbeat), .. } => Some(*host),
            Event::Fire { .. }
            | Event::Deliver(_)
            | Event::Retransmit(..)
            | Event::Program { .. }
            | Event::Poll(_)
            | Event::Traffic
            | Event::FastForward
            | Event::Stimulus(_) => None,
        });
        let prefetched: Vec<(HostId, NodeId, u64)> = senders
            .filter_map(|id| self.hosts.get(id)?.prefetch().map(|(node, seen)| (id, node, seen)))
            .collect();
        let Some(dispatcher) = self.managers().find_map(|(_, manager)| manager.dispatcher()) else { return };
        let seen = prefetched.iter().map(|(host, node, seen)| seen ^ dispatcher.prefetch(*host, *node));
        std::hint::black_box(seen.fold(0, |all, bits| all ^ bits));
    }

    fn fire(&mut self, id: HostId, generation: u32, timer: Timer, cause: FactId, effects: &mut Effects) {
        let host = self.host(id);
        if host.node.generations.of(&timer) != generation && !matches!(timer, Timer::Client(_)) {
            return;
        }
        let generations = host.node.generations;
        if !quiet::is_routine_timer(&timer) {
            self.disturb(effects.now());
        } else if self.has_settled() {
            return;
        }
        let host = self.host(id);
        if host.frozen.is_some()
            && let Some(backlog) = &mut self.host_mut(id).frozen
        {
            backlog.push_back(Event::Fire { host: id, generation, timer, cause });
            return;
        }
        effects.enter(id, generations, cause);
        if timer == Timer::Agent(AgentTimer::Heartbeat) && self.elide_heartbeat(id, effects).is_some()
            || timer == Timer::Manager(ManagerTimer::RaftTick)
                && self.elide_raft_heartbeats(id, effects).is_some()
        {
            return;
        }
        if let Timer::Client(timer) = timer {
            return self.fire_client_timer(id, timer, effects);
        }
        if timer == Timer::Node(NodeTimer::Standalone) {
            return self.wake_standalone(id, effects);
        }
        if matches!(timer, Timer::Agent(_)) && !quiet::is_routine_timer(&timer) {
            self.prepare_agent(id, effects);
        }
        if let Timer::Agent(AgentTimer::Engine(_)) = timer {
            effects.infrastructure.stalled_joins = self.stalled_joins(id);
        }
        let has_endpoints = self.may_have_endpoints();
        let Host { node, mesh, .. } = self.host_mut(id);
        if let Timer::Agent(AgentTimer::Engine(_)) = timer
            && has_endpoints
            && let Some(agent) = &mut node.agent
        {
            agent.executor.set_mesh_ports(mesh.open_ports().collect());
        }
        node.fire(timer, effects);
    }

    fn deliver(&mut self, envelope: Box<Envelope>, effects: &mut Effects) {
        let (from, to, heading) = (envelope.from, envelope.to, envelope.heading);
        self.capture_arrival(&envelope, effects);
        if !is_liveness(&envelope.message) {
            self.disturb(effects.now());
        }
        if !self.dialled.is_empty()
            && let Some(call) = envelope.message.begins_connection()
        {
            self.dialled.remove(&call);
        }
        if self.net.is_cut(from, to, heading) || self.net.lacks_way_back(&envelope) {
            return self.stop_at_cut(envelope, effects);
        }
        let now = effects.now();
        let refusal = refused_handshake(&envelope, |host| self.host(host).node.has_expired_certificate(now));
        let host = self.hosts.get_mut(to).expect("messages go to hosts");
        if host.power == Power::Off {
            return self.stalls.note_unanswered(now, &envelope);
        }
        if let Some(backlog) = &mut host.frozen {
            backlog.push_back(Event::Deliver(envelope));
            return;
        }
        let Envelope { to_generation, cause, message, .. } = *envelope;
        // The end of an old call is not a consequence of the repair; the next message is.
        let is_end = matches!(message, RpcMessage::HangUp { .. });
        let repair = if is_end { None } else { effects.outages.path_reachable(from, to, heading) };
        effects.enter(to, host.node.generations, repair.map_or(cause, |repair| repair.max(cause)));
        if host.power == Power::EngineStopped || host.node.generations.process() != to_generation {
            return host.node.refuse_connection(from, message, effects);
        }
        if let (Some(error), RpcMessage::Request { call, .. }) = (refusal, &message) {
            return effects.send(from, RpcMessage::Answer { call: *call, answer: Err(error) });
        }
        if is_of_old_connection(&mut self.half_open_connections, to, from, &message) {
            return self.route(to, from, cause, RpcMessage::Reset, effects);
        }
        if matches!(message, RpcMessage::Reset) {
            self.stalls.close(|direction| (direction.from, direction.to) == (to, from));
        }
        self.messages += u64::from(!is_liveness(&message));
        if message.answers() == Some(Component::Client) {
            return self.with_clients(to, effects, |clients, engine_state, effects| {
                clients.handle(message, engine_state, effects)
            });
        }
        if !is_liveness(&message) {
            self.follow_registries(to, effects);
        }
        self.host_mut(to).node.handle(from, message, effects);
    }

    /// The hosts with a manager, running or not.
    fn manager_hosts(&self) -> Vec<HostId> {
        self.hosts.ids().filter(|id| self.has_manager(*id)).collect()
    }

    /// The running managers, in host order.
    pub(crate) fn managers(&self) -> impl Iterator<Item = (HostId, &Manager)> {
        self.running_managers
            .iter()
            .filter_map(|id| Some((*id, self.hosts.get(*id)?.node.manager.as_deref()?)))
    }

    /// Updates the list of running managers after an event on a host.
    pub(crate) fn follow_manager(&mut self, id: HostId) {
        let host = self.host(id);
        let (runs, was_listed) = (host.node.manager.is_some(), host.listed_as_manager);
        if host.node.final_store.is_some() {
            self.keep_final_store(id);
        }
        if was_listed != runs {
            self.host_mut(id).listed_as_manager = runs;
            if runs {
                self.running_managers.insert(id);
            } else {
                self.running_managers.remove(&id);
            }
        }
    }

    /// Keeps the store of a manager that has ended, unless that of another one of its swarm has got further.
    #[cold]
    fn keep_final_store(&mut self, id: HostId) {
        let Some(ended) = self.host_mut(id).node.final_store.take() else { return };
        if self.last_store.as_ref().is_none_or(|last| last.log != ended.log || last.applied < ended.applied) {
            self.last_store = Some(ended);
        }
    }

    fn has_manager(&self, id: HostId) -> bool {
        self.hosts.get(id).is_some_and(|host| host.node.manager.is_some() || host.node.manager_disk.is_some())
    }

    /// Delivers the events that a frozen host has missed, in order. Heartbeats and answers to the agent are caused by
    /// the thaw, because without it the agent would not react to them.
    pub(crate) fn replay(&mut self, backlog: VecDeque<Event>, effects: &mut Effects) {
        effects.log_loop(|| crate::protocol::LoopEntry::Thawed);
        for mut event in backlog {
            if let Event::Fire { timer: Timer::Agent(AgentTimer::Heartbeat), cause, .. } = &mut event {
                *cause = effects.cause();
            } else if let Event::Deliver(envelope) = &mut event
                && let RpcMessage::Answer { call, .. } = &envelope.message
                && call.caller == Component::Agent
            {
                envelope.cause = effects.cause();
            }
            effects.queue.push(effects.now(), event);
        }
    }

    /// Applies a link fault, or ends the one that it heals. False if nothing changes.
    pub(crate) fn apply_link_fault(
        &mut self,
        fault: &Fault,
        fact: FactId,
        ended: Option<FactId>,
        effects: &mut Effects,
    ) -> bool {
        let is_change = match (fault, ended) {
            (Fault::Heal { from, to, one_way }, Some(ended)) => {
                self.net.end((*from, *to), *one_way, ended, fact)
            }
            _ => self.net.apply(fault, fact),
        };
        if !is_change {
            return false;
        }
        if fault.is_repair() {
            // A path without a way back allows no connections.
            let is_open = |from, to, heading| !self.net.is_cut(from, to, heading);
            effects.outages.paths_repaired(effects.cause(), |from, to, heading| {
                is_open(from, to, heading) && is_open(to, from, Heading::Back)
            });
        }
        self.release_blocked(effects);
        self.schedule_retransmissions(effects);
        true
    }
}

/// True if a message belongs to a connection that ended when its receiver lost power. The sender learns this only
/// now, and reconnects.
fn is_of_old_connection(
    half_open_connections: &mut SortedSet<(HostId, HostId)>,
    to: HostId,
    from: HostId,
    message: &RpcMessage,
) -> bool {
    let RpcMessage::Request { request: Request::Dispatcher(request), .. } = message else { return false };
    match request {
        DispatcherRequest::Session { .. } => {
            half_open_connections.remove(&(to, from));
            false
        }
        DispatcherRequest::Heartbeat { .. } | DispatcherRequest::UpdateTaskStatus { .. } => {
            half_open_connections.remove(&(to, from))
        }
        DispatcherRequest::Assignments { .. } => false,
    }
}

/// True for messages that are sent periodically in a quiet cluster.
fn is_liveness(message: &RpcMessage) -> bool {
    match message {
        RpcMessage::Request { request, .. } => request.is_periodic(),
        RpcMessage::Answer { answer, .. } => {
            matches!(answer, Ok(Response::Heartbeat { .. } | Response::Alive))
        }
        RpcMessage::Item { .. } | RpcMessage::HangUp { .. } | RpcMessage::Reset => false,
    }
}
