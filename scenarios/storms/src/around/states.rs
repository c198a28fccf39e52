//! The states of a cluster that guide a search, such as an update or a Down node, read from the facts of a run.
use scenarios::runner::RunObserver;
use sim_core::View;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{
    Availability, Fact, FactRecord, HostId, NodeId, NodeState, ServiceId, Subject, TaskId, TaskState,
    UpdateState,
};

/// The names of the states, in the order of [`Snapshot::states`].
pub(super) const STATES: [&str; 5] =
    ["an update", "no leader", "a Down node", "a drained node", "a starting task"];

/// The cluster at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Snapshot {
    /// For each of [`STATES`], whether it holds.
    pub(super) states: [bool; STATES.len()],
    pub(super) leader: Option<HostId>,
    /// The host of the newest task that starts.
    pub(super) starting_on: Option<HostId>,
}

/// Records when the states of a cluster change.
#[derive(Clone, Debug, Default)]
pub(super) struct StateObserver {
    updating: SortedSet<ServiceId>,
    down: SortedSet<NodeId>,
    drained: SortedSet<NodeId>,
    starting: SortedMap<TaskId, HostId>,
    /// Each snapshot that differs from the one before, with its time.
    pub(super) changes: Vec<(SimTime, Snapshot)>,
}

impl StateObserver {
    fn read_node(&mut self, id: NodeId, objects: &ObjectIndex) {
        let node = objects.node(id).filter(|node| !node.removed);
        set_member(&mut self.down, id, node.is_some_and(|node| node.state == NodeState::Down));
        set_member(&mut self.drained, id, node.is_some_and(|node| node.availability == Availability::Drain));
    }

    fn read_service(&mut self, id: ServiceId, objects: &ObjectIndex) {
        let update =
            objects.service(id).filter(|service| !service.removed).and_then(|service| service.update);
        let is_updating = matches!(update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        set_member(&mut self.updating, id, is_updating);
    }

    fn read_task(&mut self, id: TaskId, objects: &ObjectIndex) {
        let starting = objects.task(id).filter(|task| {
            let is_on_its_way = (TaskState::Assigned..TaskState::Running).contains(&task.state);
            is_on_its_way && task.desired == TaskState::Running && !task.removed
        });
        match starting.and_then(|task| objects.node(task.node?)) {
            Some(node) => _ = self.starting.insert(id, node.host),
            None => _ = self.starting.remove(&id),
        }
    }
}

fn set_member<T: Ord + Clone>(set: &mut SortedSet<T>, item: T, is_member: bool) {
    if is_member {
        set.insert(item);
    } else {
        set.remove(&item);
    }
}

impl RunObserver for StateObserver {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        match record.fact.subject() {
            Subject::Node(id) => self.read_node(id, objects),
            Subject::Service(id) => self.read_service(id, objects),
            Subject::Task(id) => self.read_task(id, objects),
            Subject::Run if record.fact == Fact::Start => {
                objects.nodes().for_each(|(id, _)| self.read_node(id, objects));
            }
            Subject::Run
            | Subject::Host(_)
            | Subject::Network(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => {}
        }
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        let leader = view.leader();
        let starting_on = self.starting.values().next_back().copied();
        let states = [
            !self.updating.is_empty(),
            leader.is_none(),
            !self.down.is_empty(),
            !self.drained.is_empty(),
            starting_on.is_some(),
        ];
        let snapshot = Snapshot { states, leader, starting_on };
        if self.changes.last().is_none_or(|(_, last)| *last != snapshot) {
            self.changes.push((time, snapshot));
        }
    }
}
