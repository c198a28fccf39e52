//! Decides the reason of a failure, at the hop and at the moment at which it happens. It only reads the cluster.
//!
//! `backends` finds out why a node has nowhere to send a request.
mod backends;

use std::sync::Arc;

use super::TrafficEngine;
use super::cluster_view::ClusterView;
use super::reasons::{ReasonId, RequestGroup, RequestReasons};
use super::request::{FailedAttempt, RequestId, TrafficRequest};
use super::server::{AnnouncedState, End, Server};
use crate::mesh::Target;
use crate::model::request_reason::{Dropped, Ending, LocatedReason, RequestReason};
use crate::model::setup::Traffic as Plan;
use crate::model::{
    Defect, FactId, Failure, Fault, HostId, ObjectId, Packets, ProxyProblem, SwarmPort, TaskId, TrafficId,
};
use crate::proxy::{Destination, Owner, Upstream};

/// What a reason is asked for. While the cluster records no fact, equal questions have the same answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Question {
    /// The number of facts, without those about failed requests.
    changes: u64,
    source: TrafficId,
    /// The task that sends, the entry node and the task that is to answer. `u32::MAX` stands for none.
    parties: [u32; 3],
    topic: Topic,
}

/// What has happened to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    /// It has failed, or a packet was dropped. `upstream` is that of a proxy's hop.
    Failed { failure: Failure, is_error_response: bool, is_kept: bool, is_balanced: bool, upstream: u32 },
    /// A proxy has refused it, although it was meant for this service.
    Refused { problem: ProxyProblem, service: u32 },
    /// It has waited for a worker.
    Queued,
    /// A program has worked on it for long.
    Worked,
    /// A packet was under way for long.
    Delayed { is_retransmitted: bool },
}

/// The latest answers, in a direct-mapped cache. Most requests fail like those just before them.
#[derive(Clone, Debug, Default)]
pub(super) struct Answers {
    slots: Vec<Option<(Question, ReasonId)>>,
    /// The number of facts about failed requests, which change no answer.
    loss_facts: u64,
}

impl Answers {
    const SLOTS: usize = 64;
}

impl Question {
    #[inline(always)]
    pub(super) fn new(
        topic: Topic,
        source: TrafficId,
        (sender, entry, task): (Option<TaskId>, Option<HostId>, Option<TaskId>),
        cluster: &impl ClusterView,
    ) -> Self {
        let parties = [sender.map(|task| task.0), entry.map(|host| host.0), task.map(|task| task.0)];
        Question {
            changes: cluster.fact_count(),
            source,
            parties: parties.map(|id| id.unwrap_or(u32::MAX)),
            topic,
        }
    }

    #[inline(always)]
    fn slot(&self) -> usize {
        let [_, entry, task] = self.parties;
        entry.wrapping_mul(11).wrapping_add(task).wrapping_add(self.source.0.wrapping_mul(29)) as usize
            % Answers::SLOTS
    }
}

/// One hop of a request: from a client or a proxy to the next program.
struct Attempt<'a> {
    request: &'a TrafficRequest,
    plan: &'a Plan,
    /// Where a proxy sends it.
    upstream: Option<&'a Upstream>,
    /// The name that a proxy with fixed routes has looked up for it.
    route_name: Option<&'a str>,
    entry: Option<HostId>,
    target: Option<Target>,
}

impl TrafficEngine {
    /// The reasons of all requests that have failed or were late so far.
    pub(crate) fn reasons(&self) -> RequestReasons {
        let mut record = RequestReasons::clone(&self.reasons);
        self.losses.add_reasons_to(&mut record);
        for (index, source) in self.sources.iter().enumerate() {
            source.late.add_to(&mut record, RequestGroup::late(TrafficId::from_index(index)));
        }
        record
    }

    /// Moves the reasons of the last second to the record. The losses must be taken next.
    pub(super) fn record_reasons(&mut self) {
        if !self.losses.is_empty() && !self.setup.sabotage.is(Defect::ForgetRequests) {
            self.losses.add_reasons_to(&mut self.reasons);
        }
        for (index, source) in
            self.sources.iter_mut().enumerate().filter(|(_, source)| !source.late.is_empty())
        {
            let group = RequestGroup::late(TrafficId::from_index(index));
            std::mem::take(&mut source.late).add_to(&mut self.reasons, group);
        }
    }

    /// Notes that the number of facts has only grown by facts about failed requests.
    pub(crate) fn keep_answers(&mut self, facts_before: u64, facts_after: u64) {
        self.answers.loss_facts += facts_after - facts_before;
    }

    /// The answer to a question, which is only worked out if it is not known.
    #[inline(always)]
    pub(super) fn answer_to(
        &mut self,
        mut question: Question,
        decide: impl FnOnce(&Self) -> LocatedReason,
    ) -> ReasonId {
        question.changes -= self.answers.loss_facts;
        if let Some(Some((known, id))) = self.answers.slots.get(question.slot())
            && *known == question
        {
            return *id;
        }
        let reason = decide(self);
        self.remember(question, reason)
    }

    #[inline(never)]
    fn remember(&mut self, question: Question, reason: LocatedReason) -> ReasonId {
        let id = self.reasons.id(reason);
        self.answers.slots.resize(Answers::SLOTS, None);
        self.answers.slots[question.slot()] = Some((question, id));
        id
    }

    /// The reason of a failure of an open request. One that a deeper hop or an earlier moment has decided remains.
    #[inline(always)]
    pub(super) fn reason_of(
        &mut self,
        id: RequestId,
        failed: &FailedAttempt,
        cluster: &impl ClusterView,
    ) -> ReasonId {
        failed.reason.unwrap_or_else(|| self.decide_reason(id, failed, cluster))
    }

    #[inline(never)]
    fn decide_reason(
        &mut self,
        id: RequestId,
        failed: &FailedAttempt,
        cluster: &impl ClusterView,
    ) -> ReasonId {
        let request = self.requests.open(id);
        let topic = Topic::Failed {
            failure: failed.failure,
            is_error_response: failed.is_error_response,
            is_kept: request.kept.is_some(),
            is_balanced: request.balanced,
            upstream: request.hop.map_or(u32::MAX, |hop| hop.upstream as u32),
        };
        let parties = (request.client.task, failed.entry, failed.target.map(|target| target.task));
        let question = Question::new(topic, request.source, parties, cluster);
        self.answer_to(question, |engine| {
            engine.diagnose(engine.requests.get(id).expect("the request is open"), failed, cluster)
        })
    }

    /// Works out the reason of a failure from the present state.
    #[inline(never)]
    pub(super) fn diagnose(
        &self,
        request: &TrafficRequest,
        failed: &FailedAttempt,
        cluster: &impl ClusterView,
    ) -> LocatedReason {
        let plan = &self.sources[request.source.index()].plan;
        let (entry, target) = (failed.entry, failed.target);
        let (upstream, route_name) = self.upstream_of(request).unzip();
        let attempt = &Attempt { request, plan, upstream, route_name: route_name.flatten(), entry, target };
        if let Some(Upstream { destination: Destination::Elsewhere { network, problem, .. }, .. }) =
            attempt.upstream
        {
            let (proxy, network) = (self.sender_name(attempt), Some(*network));
            return self.located(RequestReason::Proxy { proxy, problem: *problem, network }, attempt);
        }
        let reason = match (failed.failure, target) {
            _ if failed.is_error_response => RequestReason::ErrorResponse,
            (Failure::EntrySilent | Failure::Unreachable | Failure::Gone, Some(target)) => {
                return self.why_not_reached(attempt, target, cluster);
            }
            (Failure::EntrySilent, None) => self.why_silent(entry),
            (Failure::PortClosed, Some(target)) if self.servers.end_of(target.task).is_some() => {
                return self.why_stale(attempt, cluster);
            }
            (Failure::PortClosed, Some(_)) => RequestReason::StoppedListening,
            (Failure::NoAddress, Some(_)) => RequestReason::ClientInOverlay,
            (Failure::PortClosed | Failure::NoAddress | Failure::Unreachable | Failure::Gone, None)
            | (Failure::NoBackend | Failure::NoName, _) => {
                return self.why_nowhere_to_send(attempt, failed.failure, cluster);
            }
            (Failure::EntryStopped, _) => RequestReason::EngineStopped,
            (Failure::NoEntry, _) => RequestReason::NoEntryNode,
            (Failure::NotListening, _) => RequestReason::NotListening,
            (Failure::WrongPort, _) => self.why_wrong_port(attempt, cluster),
            (Failure::DatagramLost | Failure::SlowWay, _) => RequestReason::LinkLossy,
            (Failure::FlowExpired, _) => RequestReason::FlowExpired,
            (Failure::FlowTooOld, _) => RequestReason::FlowTooOld,
            (Failure::Ended, _) if request.kept.is_some() => RequestReason::ConnectionExpired,
            (Failure::Ended | Failure::Unanswered, _) => {
                RequestReason::EndedMidRequest(self.server_of(attempt).map_or(Ending::Exited, Server::ending))
            }
            (Failure::Expired, _) => RequestReason::ConnectionExpired,
            (Failure::Idle, _) => RequestReason::ConnectionIdle,
            (Failure::ClientGone, _) => RequestReason::ClientEnded,
            (Failure::Hangs, _) => RequestReason::Hang,
            // Timeouts get their reasons from `waits`. Only the limit of calls is too slow at once.
            (Failure::TooSlow, _) => RequestReason::CallLimit,
            (Failure::QueueFull, _) => {
                let serving =
                    self.server_of(attempt).map_or(0, |server| self.serving(&server.service).count());
                RequestReason::Overloaded { serving, is_queue_full: true }
            }
        };
        self.located(reason, attempt)
    }

    /// Why packets or their answers do not get through between the entry node and a task.
    fn why_not_reached(
        &self,
        attempt: &Attempt<'_>,
        target: Target,
        cluster: &impl ClusterView,
    ) -> LocatedReason {
        let entry = attempt.entry.expect("a routed request has an entry");
        if cluster.outage(entry).is_some() {
            return LocatedReason { task: None, ..self.located(self.why_silent(Some(entry)), attempt) };
        }
        let end = self.servers.end_of(target.task);
        if cluster.outage(target.host).is_some() && end.is_none() {
            let reason = self.why_silent(Some(target.host));
            return LocatedReason { node: Some(target.host), ..self.located(reason, attempt) };
        }
        let closed_by = cluster.link_to(entry, target).and(cluster.link_back(target, entry)).err();
        match closed_by.filter(|_| cluster.outage(target.host).is_none()) {
            Some(fault) => self.located(link_reason(fault, cluster), attempt),
            None if end.is_some() => self.why_stale(attempt, cluster),
            // A proxy has the address from the managers, before its node has it from gossip.
            None => self.why_unheard(attempt, target.host, RequestReason::TasksUnknown, cluster),
        }
    }

    /// Why a host does not answer.
    fn why_silent(&self, host: Option<HostId>) -> RequestReason {
        let is_frozen = host.is_some_and(|host| self.frozen.contains_key(&host));
        if is_frozen { RequestReason::NodeFrozen } else { RequestReason::NodeDown }
    }

    /// Who has kept the address of a task that has ended.
    fn why_stale(&self, attempt: &Attempt<'_>, cluster: &impl ClusterView) -> LocatedReason {
        let Attempt { request, target, .. } = *attempt;
        if request.kept.is_some() && !attempt.plan.sends_datagrams() {
            return self.located(RequestReason::ConnectionExpired, attempt);
        }
        if let Some(keeper) = self.keeper_of_address(attempt).filter(|_| !request.balanced) {
            return self.located(keeper, attempt);
        }
        match target.filter(|target| matches!(self.servers.end_of(target.task), Some(End::Ended(_)))) {
            Some(target) => self.why_unheard(attempt, target.host, RequestReason::StaleNode, cluster),
            None => self.located(RequestReason::StaleNode, attempt),
        }
    }

    /// The reason if the address of an attempt is outdated. None if the sender asks its node each time.
    fn keeper_of_address(&self, attempt: &Attempt<'_>) -> Option<RequestReason> {
        let sender = attempt.request.client.task?;
        let Some(upstream) = attempt.upstream else {
            let client = self.sender_name(attempt);
            return attempt.plan.client.keeps_addresses.then_some(RequestReason::StaleDnsCache { client });
        };
        let (running, proxy) = (self.proxies.get(&sender)?, self.sender_name(attempt));
        match (&upstream.destination, running.conduct.interval) {
            (Destination::Name(_), _) => None,
            (_, None) => Some(RequestReason::StaleLookup { proxy }),
            (_, Some(_)) => {
                Some(RequestReason::StalePoll { proxy, poll_problem: running.failure().poll_problem })
            }
        }
    }

    /// Why the entry node lacks the news of a host. If nothing keeps gossip from it, the reason is `in_transit`.
    fn why_unheard(
        &self,
        attempt: &Attempt<'_>,
        from: HostId,
        in_transit: RequestReason,
        cluster: &impl ClusterView,
    ) -> LocatedReason {
        let entry = attempt.entry.expect("a request that a node handles has an entry");
        let at = |reason, node| LocatedReason { node: Some(node), ..self.located(reason, attempt) };
        if cluster.stopped(entry).is_some() {
            return at(RequestReason::EngineStopped, entry);
        }
        // Nodes drop the tasks of a host that has fallen silent, although they still run.
        let is_dropped = in_transit == RequestReason::TasksUnknown;
        if is_dropped && cluster.stopped(from).is_some() {
            return at(RequestReason::EngineStopped, from);
        }
        if is_dropped && self.frozen.contains_key(&from) {
            return at(RequestReason::NodeFrozen, from);
        }
        match cluster.gossip_outage(from, entry).or_else(|| cluster.gossip_outage(entry, from)) {
            Some(fault) => LocatedReason { peers: vec![from], ..at(link_reason(fault, cluster), entry) },
            None => at(in_transit, entry),
        }
    }

    /// The port at which a request has arrived in vain, or the name that has led it to the wrong service.
    fn why_wrong_port(&self, attempt: &Attempt<'_>, cluster: &impl ClusterView) -> RequestReason {
        let Attempt { request, plan, target, .. } = *attempt;
        let target = target.expect("a request arrives at a task");
        let Some(port) = request.port_at(plan, target, cluster) else {
            return RequestReason::PortNotPublished { port: plan.port, published: Vec::new() };
        };
        let services = self.services_of_name(attempt, cluster);
        let listens = |service: &Arc<str>| {
            self.serving(service).any(|(_, server)| server.behaviour.has_port((plan.protocol, port)))
        };
        if let Some(name) = attempt.name().filter(|_| services.len() > 1 && services.iter().any(listens)) {
            return RequestReason::AmbiguousName { name: name.into(), services, port };
        }
        RequestReason::WrongPort {
            client: request.client.task.map(|_| self.sender_name(attempt)),
            published: request.client.task.is_none().then_some(plan.port),
            port: (plan.protocol, port),
            listens_on: self
                .server_of(attempt)
                .and_then(|server| server.behaviour.ports.clone())
                .unwrap_or_default(),
        }
    }

    /// Why a proxy refuses a request that has arrived at it.
    pub(super) fn reason_at_proxy(
        &mut self,
        (source, proxy): (TrafficId, TaskId),
        problem: ProxyProblem,
        owner: Option<&Owner>,
        cluster: &impl ClusterView,
    ) -> ReasonId {
        let service = owner.map(|owner| owner.id);
        // It leaves the addresses out because of what happened there.
        if problem == ProxyProblem::AllFailed
            && let Some(earlier) = self.upstream_failures.get(&(proxy, service))
        {
            return *earlier;
        }
        let topic = Topic::Refused { problem, service: service.map_or(u32::MAX, |service| service.0) };
        let question = Question::new(topic, source, (Some(proxy), None, Some(proxy)), cluster);
        self.answer_to(question, |engine| engine.why_proxy_refuses(proxy, problem, owner, cluster))
    }

    /// The reason of the requests that a task has while it ends.
    pub(super) fn reason_of_end(&mut self, task: TaskId) -> ReasonId {
        let server = self.servers.get(task).expect("a container has a process");
        let (ending, task_ended) = (server.ending(), server.end_time);
        let reason =
            LocatedReason { task_ended, ..self.at_task(RequestReason::EndedMidRequest(ending), task) };
        self.reasons.id(reason)
    }

    /// Says where a reason applied.
    fn located(&self, reason: RequestReason, attempt: &Attempt<'_>) -> LocatedReason {
        let server = self.server_of(attempt);
        let is_of_link =
            matches!(reason, RequestReason::Firewall(_) | RequestReason::LinkCut | RequestReason::LinkLossy);
        LocatedReason {
            reason,
            service: server
                .map(|server| Arc::clone(&server.service))
                .or_else(|| attempt.service().map(Arc::from)),
            node: attempt.entry,
            task: attempt.target.map(|target| target.task),
            task_ended: server.and_then(|server| server.end_time),
            peers: attempt.target.iter().filter(|_| is_of_link).map(|target| target.host).collect(),
        }
    }

    /// A reason that concerns one task, on its own node.
    pub(super) fn at_task(&self, reason: RequestReason, task: TaskId) -> LocatedReason {
        let server = self.servers.get(task).expect("a container has a process");
        let located = LocatedReason::of_service(reason, Some(Arc::clone(&server.service)));
        LocatedReason { node: Some(server.host), task: Some(task), ..located }
    }

    /// The tasks of a service that run and accept new connections.
    pub(super) fn serving(&self, service: &str) -> impl Iterator<Item = (TaskId, &Server)> {
        let running =
            self.servers.running(service).iter().filter_map(|task| Some((*task, self.servers.get(*task)?)));
        running.filter(|(_, server)| matches!(server.announced, AnnouncedState::Ready(_)))
    }

    fn server_of(&self, attempt: &Attempt<'_>) -> Option<&Server> {
        self.servers.get(attempt.target?.task)
    }

    /// The service of the task that sends a request.
    fn sender_name(&self, attempt: &Attempt<'_>) -> Arc<str> {
        let sender = attempt.request.client.task.and_then(|task| self.servers.get(task));
        Arc::clone(&sender.expect("the request comes from a task").service)
    }
}

impl Attempt<'_> {
    /// The name that the sender looks up, if it is known.
    fn name(&self) -> Option<&str> {
        match self.upstream {
            Some(Upstream { destination: Destination::Name(name), .. }) => Some(name),
            Some(_) => self.route_name,
            None => self.request.client.task.map(|_| self.plan.address.as_str()),
        }
    }

    /// The service for which it is meant, if that is known.
    fn service(&self) -> Option<&str> {
        match self.upstream {
            Some(upstream) => upstream.owner.as_ref().map(|owner| owner.spec.annotations.name.as_str()),
            None => Some(&self.plan.service),
        }
    }
}

/// What a fault that closes a link does to it.
fn link_reason(fault: FactId, cluster: &impl ClusterView) -> RequestReason {
    let kind = cluster.fault(fault);
    if let Some(Fault::Block { port, .. }) = kind {
        let is_gossip = *port == SwarmPort::Gossip;
        RequestReason::Firewall(if is_gossip {
            Dropped::GossipPort
        } else {
            Dropped::DataPort(port.number())
        })
    } else if let Some(Fault::BlockPackets(firewall)) = kind {
        RequestReason::Firewall(match firewall.packets {
            Packets::Esp => Dropped::Esp,
            Packets::DataPathPort(port) => Dropped::DataPort(port),
        })
    } else if let Some(Fault::GossipLoss { .. }) = kind {
        RequestReason::GossipLost
    } else if let Some(Fault::Loss { .. }) = kind {
        RequestReason::LinkLossy
    } else {
        RequestReason::LinkCut
    }
}
