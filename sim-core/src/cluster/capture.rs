//! Describes hosts and links for the capture of a run. Nothing here changes the cluster.
use super::{Power, SimulatedCluster, View};
use crate::kernel::Shared;
use crate::model::{FaultKind, HostId};
use crate::protocol::Effects;
use crate::protocol::capture::{Capture, HostCondition, HostState, LinkFaults};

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
        let Some(Capture { hosts, raft, .. }) = effects.capture.as_deref_mut() else { return };
        hosts.set(now, id, Some(state));
        if let Some(manager) = &host.node.manager {
            manager.describe(now, raft);
        } else {
            raft.managers.set(now, id, None);
            raft.logs.set(now, id, host.node.manager_disk.as_ref().map(|disk| disk.log_state()));
        }
    }

    /// Notes the links that a fault has changed, if the run is captured.
    pub(crate) fn capture_links(&self, fault: &FaultKind, effects: &mut Effects) {
        let now = effects.now();
        let Some(capture) = &mut effects.capture else { return };
        for way in fault.links().into_iter().flat_map(|(from, to, _)| [(from, to), (to, from)]) {
            let faults = LinkFaults { dropped: effects.infrastructure.dropped(way), ..self.net.faults(way) };
            capture.links.set(now, way, Some(faults).filter(|faults| *faults != LinkFaults::default()));
        }
    }
}
