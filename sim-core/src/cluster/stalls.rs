//! Holds back the messages between managers while their connection is stalled, and sends them with its next retransmission.
use super::{Power, SimulatedCluster};
use crate::model::HostId;
use crate::net::{Direction, Net, opens_peer_connection};
use crate::protocol::{CallError, Effects, Envelope, Event, RpcMessage};

impl SimulatedCluster {
    /// Returns a message that is about to be sent, unless it has to wait on a connection between managers.
    pub(super) fn unless_stalled(
        &mut self,
        envelope: Box<Envelope>,
        effects: &mut Effects,
    ) -> Option<Box<Envelope>> {
        let Some(direction) = Direction::of(&envelope) else { return Some(envelope) };
        let opens = opens_peer_connection(&envelope.message);
        if opens {
            self.stalls.close(|other| other == direction || other == direction.reversed());
        }
        let is_stalled = self.stalls.contains(direction);
        if !is_stalled && is_open(&self.net, direction) {
            return Some(envelope);
        }
        for way in [direction, direction.reversed()] {
            if let Some(fault) = self.net.closed_by(way.from, way.to, way.heading) {
                effects.outages.path_unreachable(direction.from, direction.to, direction.heading, fault);
                break;
            }
        }
        // If only the acknowledgements are lost, the first message still arrives.
        if !is_stalled && !opens && !is_cut(&self.net, direction) {
            self.stalls.begin(effects.now(), direction);
            return Some(envelope);
        }
        self.stalls.hold(effects.now(), direction, envelope, false);
        None
    }

    /// Schedules the next retransmission on each stalled connection whose link has been repaired.
    pub(super) fn schedule_retransmissions(&mut self, effects: &mut Effects) {
        for (time, direction) in
            self.stalls.schedule(effects.now(), |direction| is_open(&self.net, direction))
        {
            effects.queue.push(time, Event::Retransmit(direction.from, direction.to, direction.heading));
        }
    }

    /// A host gets power again. The other managers reach it with their next retransmission.
    pub(super) fn stall_connections_to(&mut self, host: HostId, effects: &mut Effects) {
        for Direction { from, to, heading } in self.stalls.boot(host) {
            effects.outages.path_outlasts_host(from, to, heading, effects.cause());
        }
        self.schedule_retransmissions(effects);
    }

    /// Sends what has waited on a stalled connection, unless its link has been cut again or its receiver has no power.
    pub(super) fn retransmit(&mut self, direction: Direction, effects: &mut Effects) {
        self.disturb(effects.now());
        let is_open = is_open(&self.net, direction);
        let has_power = self.host(direction.to).power != Power::Off;
        let Some(resumption) = self.stalls.retransmit(effects.now(), direction, is_open, has_power) else {
            return;
        };
        for envelope in resumption.messages {
            if resumption.is_reset
                && let RpcMessage::Request { call, .. } = envelope.message
            {
                let failure = RpcMessage::Answer { call, answer: Err(CallError::Reset) };
                self.route(direction.to, direction.from, envelope.cause, failure, effects);
            } else {
                self.transmit(Box::new(envelope), effects);
            }
        }
    }

    /// Forgets what the process of a host has not got through to others, because that process has ended.
    pub(super) fn close_stalls_of(&mut self, host: HostId) {
        self.stalls.close(|direction| direction.from == host);
    }
}

fn is_cut(net: &Net, Direction { from, to, heading }: Direction) -> bool {
    net.is_cut(from, to, heading)
}

/// True if packets and their acknowledgements get through.
fn is_open(net: &Net, direction: Direction) -> bool {
    !is_cut(net, direction) && !is_cut(net, direction.reversed())
}
