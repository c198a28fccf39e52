//! Describes hosts, links and messages for the capture of a run. Nothing here changes the cluster.
use super::{Power, SimulatedCluster, View};
use crate::kernel::{Shared, SimTime};
use crate::model::{Fault, HostId};
use crate::protocol::capture::{
    Capture, HostCondition, HostState, LinkFaults, RpcCapture, Transfer, TransferOutcome,
};
use crate::protocol::{Effects, Envelope};

impl SimulatedCluster {
    /// Begins the capture with the cluster as it is.
    pub(crate) fn start_capture(&mut self, effects: &mut Effects) {
        let mut capture = Capture::default();
        if let Some(store) = View::new(self).store() {
            store.services().for_each(|service| capture.service(effects.now(), service.id, Some(service)));
            store.tasks().for_each(|task| capture.task(task));
        }
        effects.capture = Some(Shared::new(capture));
        self.traffic.start_capture();
        self.hosts.ids().for_each(|host| self.describe_host(host, effects));
    }

    /// Notes the state of a host and of its manager, if the run is captured.
    #[inline(always)]
    pub(super) fn capture_host(&self, id: HostId, effects: &mut Effects) {
        if effects.capture.is_some() {
            self.describe_host(id, effects);
        }
    }

    #[cold]
    fn describe_host(&self, id: HostId, effects: &mut Effects) {
        let (now, host) = (effects.now(), self.host(id));
        let swarm = host.node.identity().map(|identity| identity.cluster);
        let state = HostState {
            condition: match host.power {
                Power::Off => HostCondition::NoPower,
                Power::EngineStopped => HostCondition::EngineDown,
                Power::On if host.frozen.is_some() => HostCondition::Frozen,
                Power::On => HostCondition::Runs,
            },
            process: host.node.generations.process(),
            address: effects.addresses.of(id, &self.setup.hosts[id]),
            is_member: swarm.is_some(),
            data_port: effects.infrastructure.networking(swarm).port(),
        };
        let Some(Capture { hosts, raft, rpc, .. }) = effects.capture.as_deref_mut() else { return };
        hosts.set(now, id, Some(state));
        if let Some(manager) = &host.node.manager {
            manager.describe(now, raft);
        } else {
            raft.managers.set(now, id, None);
            raft.logs.set(now, id, host.node.manager_disk.as_ref().map(|disk| disk.log_state()));
        }
        if let Some(rpc) = rpc {
            self.describe_deadlines(now, id, rpc);
        }
    }

    /// Notes until when the dispatcher of a host waits for each node. A host that does not lead waits for none.
    fn describe_deadlines(&self, now: SimTime, id: HostId, rpc: &mut RpcCapture) {
        let dispatcher = self.host(id).node.manager.as_ref().and_then(|manager| manager.dispatcher());
        for other in self.hosts.ids() {
            let due = dispatcher.and_then(|dispatcher| dispatcher.deadline_of(other));
            rpc.deadlines.set(now, (id, other), due);
        }
    }

    /// Notes a message that has reached the end of its link, if messages are captured.
    #[inline]
    pub(super) fn capture_arrival(&self, envelope: &Envelope, effects: &mut Effects) {
        let now = effects.now();
        let Some((rpc, transfer)) = captured(envelope, effects) else { return };
        let Envelope { from, to, heading, .. } = *envelope;
        let outcome = if self.net.is_cut(from, to, heading) || self.net.lacks_way_back(envelope) {
            TransferOutcome::Cut
        } else if self.host(to).power == Power::Off {
            TransferOutcome::NoPower
        } else {
            TransferOutcome::Delivered
        };
        rpc.arrives(now, Transfer { outcome, ..transfer }, self.net.latency(from, to));
    }

    /// Notes the links that a fault has changed, if the run is captured.
    pub(crate) fn capture_links(&self, fault: &Fault, effects: &mut Effects) {
        let now = effects.now();
        let Some(capture) = &mut effects.capture else { return };
        for way in fault.links().into_iter().flat_map(|(from, to, _)| [(from, to), (to, from)]) {
            let faults = LinkFaults { dropped: effects.infrastructure.dropped(way), ..self.net.faults(way) };
            capture.links.set(now, way, Some(faults).filter(|faults| *faults != LinkFaults::default()));
        }
    }
}

/// Notes a message that a component has sent, if messages are captured.
#[inline]
pub(super) fn capture_sending(envelope: &Envelope, effects: &mut Effects) {
    if let Some((rpc, transfer)) = captured(envelope, effects) {
        rpc.keep(transfer);
    }
}

/// Notes a message that its link has taken, if messages are captured.
#[inline]
pub(super) fn capture_departure(envelope: &Envelope, due: SimTime, effects: &mut Effects) {
    if let Some((rpc, transfer)) = captured(envelope, effects) {
        rpc.departs(transfer, due);
    }
}

/// The capture of messages and the description of this one, if it belongs there.
#[inline]
fn captured<'a>(envelope: &Envelope, effects: &'a mut Effects) -> Option<(&'a mut RpcCapture, Transfer)> {
    if !effects.captures_messages() {
        return None;
    }
    let transfer = Transfer::of(effects.now(), envelope)?;
    Some((effects.capture.as_deref_mut()?.rpc.as_mut()?, transfer))
}
