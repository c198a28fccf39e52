//! Passes the agents' orders to the networks of their hosts, and the resulting changes to gossip and the trace.
use super::SimulatedCluster;
use crate::mesh::Mesh;
use crate::model::{BackendChange, Fact, FactId, HostId, RecordChange};
use crate::protocol::{Effects, NetworkOrder};

impl SimulatedCluster {
    /// Carries out the pending orders to the hosts' networks, in the order in which they were sent.
    pub(super) fn carry_out_orders(&mut self, effects: &mut Effects) {
        for (id, because, order) in effects.take_orders() {
            self.traffic_follows(id, because, &order, effects.now());
            self.proxies_follow(id, because, &order, effects);
            self.programs_follow(id, because, &order, effects);
            if matches!(order, NetworkOrder::LeaveSwarm) {
                self.departing.push((id, because));
                if self.host(id).node.identity().is_none() {
                    self.leave_overlays(id, effects);
                }
            }
            self.change_mesh(id, because, order, effects);
        }
    }

    /// Carries out an order for a standalone container, which no proxy or program knows.
    pub(super) fn order_network(
        &mut self,
        id: HostId,
        because: FactId,
        order: NetworkOrder,
        effects: &mut Effects,
    ) {
        self.traffic_follows(id, because, &order, effects.now());
        self.change_mesh(id, because, order, effects);
    }

    fn change_mesh(&mut self, id: HostId, because: FactId, order: NetworkOrder, effects: &mut Effects) {
        let mesh = &mut *self.host_mut(id).mesh;
        carry_out(mesh, id, order);
        let (changes, backends) = (mesh.take_changes(), mesh.take_backend_changes());
        self.update_traffic(id, because, &backends, effects.now());
        let cause = record_backends(id, because, &backends, effects);
        self.record_changes.extend(changes.into_iter().map(|change| (id, cause, change)));
    }

    /// Takes the changes of records and networks since the last call, with their causes, for gossip to spread.
    pub(crate) fn take_record_changes(&mut self) -> Vec<(HostId, FactId, RecordChange)> {
        std::mem::take(&mut self.record_changes)
    }
}

/// Records changes of the backends on a node, one fact per load balancer and kind. Returns the cause for whatever
/// follows.
pub(super) fn record_backends(
    host: HostId,
    because: FactId,
    changes: &[BackendChange],
    effects: &mut Effects,
) -> FactId {
    let mut last_fact = because;
    let same = |left: &BackendChange, right: &BackendChange| {
        (left.network, left.service, left.event) == (right.network, right.service, right.event)
    };
    for group in changes.chunk_by(same) {
        let BackendChange { network, service, event, .. } = group[0];
        let tasks = effects.list(group.iter().map(|change| change.task));
        let fact = Fact::Backends { host, network, service, event, tasks };
        last_fact = effects.because(because, |effects| effects.fact(fact));
    }
    last_fact
}

fn carry_out(mesh: &mut Mesh, host: HostId, order: NetworkOrder) {
    match order {
        NetworkOrder::Configure(networks) => mesh.configure(&networks),
        NetworkOrder::Attach { task, networks } => mesh.attach(task, networks),
        NetworkOrder::Start { task, host_ports, .. } => mesh.start(task, host, host_ports),
        NetworkOrder::Enable { task, records } => mesh.enable(task, records),
        NetworkOrder::Disable { task } => mesh.disable(task),
        NetworkOrder::Signal { .. } => {}
        NetworkOrder::Remove { task } => mesh.remove(task),
        NetworkOrder::Detach { task } => mesh.detach(task),
        NetworkOrder::LeaveSwarm => mesh.leave_swarm(),
    }
}
