//! Sends messages over the network, and holds them back at a cut link.
use super::SimulatedCluster;
use super::capture::{capture_departure, capture_sending};
use crate::kernel::SimDuration;
use crate::model::{FactId, Heading, HostId, SwarmPort};
use crate::net::{Direction, OnPacketLoss, Transmission};
use crate::protocol::{
    Component, DispatcherRequest, Effects, Envelope, Event, RaftRequest, Request, RpcMessage,
};

/// A message with a longer latency counts as an outage of its sender.
const LATE: SimDuration = SimDuration::from_secs(1);

impl SimulatedCluster {
    /// Marks the connections of a host that has lost power as half open, because its peers are not notified.
    pub(crate) fn forget_connections(&mut self, dead: HostId) {
        self.close_stalls_of(dead);
        let others = self.connected_to(dead);
        self.half_open_connections.extend(others.into_iter().map(|other| (dead, other)));
    }

    /// Carries out the orders to the hosts' networks, then routes all pending messages in the order in which they
    /// were sent.
    pub(crate) fn route_all(&mut self, effects: &mut Effects) {
        self.follow_orders(effects);
        while self.finish_leave(effects) {
            self.follow_orders(effects);
        }
        if !effects.has_messages() {
            return;
        }
        let mut outbox = std::mem::take(&mut self.outbox);
        effects.swap_outbox(&mut outbox);
        for (from, to, cause, message) in outbox.drain(..) {
            self.route(from, to, cause, message, effects);
        }
        self.outbox = outbox;
    }

    pub(super) fn follow_orders(&mut self, effects: &mut Effects) {
        if effects.has_orders() {
            self.carry_out_orders(effects);
        }
        if !self.record_changes.is_empty() {
            self.spread(effects);
        }
    }

    pub(super) fn route(
        &mut self,
        from: HostId,
        to: HostId,
        cause: FactId,
        message: RpcMessage,
        effects: &mut Effects,
    ) {
        if let RpcMessage::HangUp { call } = message {
            if let Some(dial) = self.dialled.remove(&call) {
                return effects.cancel_timer(dial);
            }
            if self.net.gives_up(from, to, call) {
                return;
            }
        }
        let Some(to) = self.reached(from, to, &message, effects) else { return };
        if let RpcMessage::Request {
            request: Request::Dispatcher(DispatcherRequest::Session { .. }), ..
        } = message
        {
            self.drop_answers(to, from, effects);
        }
        let to_generation = self.hosts.get(to).expect("messages go to hosts").node.generations.process();
        let heading = self.heading(from, &message);
        let envelope = Box::new(Envelope { from, to, to_generation, cause, heading, message });
        capture_sending(&envelope, effects);
        if self.net.lacks_way_back(&envelope) {
            return self.stop_at_cut(envelope, effects);
        }
        if !self.net.has_faults() && self.stalls.is_empty() {
            self.transmit(envelope, effects);
        } else if let Some(envelope) = self.unless_stalled(envelope, effects) {
            self.transmit(envelope, effects);
        }
    }

    /// Puts a message on its link.
    #[inline]
    pub(super) fn transmit(&mut self, envelope: Box<Envelope>, effects: &mut Effects) {
        let Envelope { from, to, heading, .. } = *envelope;
        match self.net.transmit(effects.now(), from, to, heading, on_loss(&envelope.message)) {
            Transmission::Arrives(at) => {
                if at > effects.now() + LATE
                    && let Some(fault) = self.net.fault_between(from, to, heading)
                {
                    effects.outages.path_unreachable(from, to, heading, fault);
                }
                capture_departure(&envelope, at, effects);
                effects.queue.push(at, Event::Deliver(envelope));
            }
            Transmission::Lost | Transmission::Blocked => self.stop_at_cut(envelope, effects),
        }
    }

    /// The agent of a host opens a new connection to a manager. Messages on the old connection that have not arrived
    /// yet are dropped (spec control-plane 7.1).
    fn drop_answers(&mut self, manager: HostId, host: HostId, effects: &mut Effects) {
        self.net.drop_answers(manager, host);
        for late in self.late_answers.remove(&(manager, host)).into_iter().flatten() {
            effects.cancel_timer(late);
        }
    }

    /// Where a message is addressed to: requests go to the manager's port, and everything else returns over an
    /// existing connection.
    fn heading(&self, from: HostId, message: &RpcMessage) -> Heading {
        match message {
            RpcMessage::Request { .. } | RpcMessage::HangUp { .. } => Heading::To(SwarmPort::Management),
            RpcMessage::Item { .. } | RpcMessage::Answer { .. } => Heading::Back,
            // A reset ends connections to a manager, or those that a host without a manager has opened.
            RpcMessage::Reset if self.has_manager(from) => Heading::Back,
            RpcMessage::Reset => Heading::To(SwarmPort::Management),
        }
    }

    /// Stops a message at a link that is cut or lossy, or that has no way back for a connection.
    pub(super) fn stop_at_cut(&mut self, envelope: Box<Envelope>, effects: &mut Effects) {
        let Envelope { from, to, heading, .. } = *envelope;
        if let Some(fault) = self.net.fault_between(from, to, heading) {
            effects.outages.path_unreachable(from, to, heading, fault);
        }
        if self.net.lacks_way_back(&envelope)
            && let Some(fault) = self.net.fault_between(to, from, Heading::Back)
        {
            effects.outages.path_unreachable(from, to, heading, fault);
            effects.outages.path_unreachable(to, from, Heading::Back, fault);
        }
        if let Some(direction) = Direction::of(&envelope).filter(|_| self.net.is_cut(from, to, heading)) {
            self.stalls.hold(effects.now(), direction, envelope, true);
        } else if on_loss(&envelope.message) == OnPacketLoss::Repeated {
            self.net.block(effects.now(), envelope);
        }
    }

    /// Sends the messages that were waiting for a link to be repaired. A call that is given up before its connection
    /// is open never reaches the manager.
    pub(crate) fn release_blocked(&mut self, effects: &mut Effects) {
        for (at, envelope) in self.net.unblocked(effects.now()) {
            let dials = envelope.message.begins_connection();
            let for_agent = envelope.message.answers() == Some(Component::Agent);
            let answered = for_agent.then_some((envelope.from, envelope.to));
            let event = effects.queue.push(at, Event::Deliver(envelope));
            if let Some(way) = answered {
                self.late_answers.entry(way).or_default().push(event);
            }
            self.dialled.extend(dials.map(|call| (call, event)));
        }
    }

    /// Notifies all connected hosts that the process of a host has died.
    pub(crate) fn broadcast_reset(&mut self, dead: HostId, effects: &mut Effects) {
        self.close_stalls_of(dead);
        let cause = effects.cause();
        for other in self.connected_to(dead) {
            self.route(dead, other, cause, RpcMessage::Reset, effects);
        }
    }

    /// The hosts that may have a connection with this one. At one end of each connection there is a manager.
    fn connected_to(&self, id: HostId) -> Vec<HostId> {
        let managers = self.manager_hosts();
        let others = if managers.contains(&id) { self.hosts.ids().collect() } else { managers };
        others.into_iter().filter(|other| *other != id).collect()
    }
}

fn on_loss(message: &RpcMessage) -> OnPacketLoss {
    let RpcMessage::Request { request: Request::Raft { request, .. }, .. } = message else {
        return OnPacketLoss::Repeated;
    };
    match request {
        RaftRequest::Message(_) | RaftRequest::Health | RaftRequest::Connect => OnPacketLoss::RepeatedBriefly,
        RaftRequest::ResolveAddress(_) => OnPacketLoss::Repeated,
    }
}
