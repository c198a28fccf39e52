//! The role manager on a store and a member list that the test controls.
use std::sync::Arc;

use crate::manager::loops::{LeaderLoops, LoopSettings};
use crate::model::{FactId, HostId, Node, NodeId, NodeRole, NodeSpec};
use crate::protocol::{Effects, LogId, LoopKind, ManagerStatus, MemberList};
use crate::store::{ChangeSet, Store, Transaction};

struct Leader {
    store: Store,
    loops: LeaderLoops,
    effects: Effects,
    version: u64,
}

fn members(nodes: &[u32]) -> MemberList {
    let status = |node: &u32| (NodeId(*node), ManagerStatus { leader: *node == 0, reachable: true });
    nodes.iter().map(status).collect()
}

impl Leader {
    /// A leader of three managers that has not started its loops.
    fn new() -> Self {
        let mut leader = Leader {
            store: Store::default(),
            loops: LeaderLoops::of_kinds(&[LoopKind::RoleManager], &LoopSettings::default()),
            effects: Effects::new(),
            version: 1,
        };
        leader.commit(|transaction| {
            for number in 0..3 {
                let id = transaction.mint_node();
                transaction.create_node(Node::new(id, HostId(number), NodeRole::Manager)).unwrap();
            }
        });
        leader
    }

    fn commit(&mut self, work: impl FnOnce(&mut Transaction<'_>)) {
        let (now, ids) = (self.effects.now(), &mut self.effects.ids.objects);
        let mut transaction = Transaction::new(&mut self.store, ids, now, self.version, FactId(0));
        work(&mut transaction);
        let changes = Arc::new(transaction.into_changes());
        let causes = self.apply(&changes);
        self.loops.publish(&changes, causes);
    }

    fn apply(&mut self, changes: &Arc<ChangeSet>) -> Vec<FactId> {
        self.version += 1;
        self.store.apply(changes);
        self.effects.record_commit(LogId::default(), self.version, changes)
    }

    /// Runs the loop until it has nothing to do. Returns its requests to change the members.
    fn run_until_idle(&mut self) -> Vec<NodeId> {
        loop {
            while let Some(changes) =
                self.loops.next_proposal(&mut self.store, &mut self.effects, self.version)
            {
                let causes = self.apply(&changes);
                self.loops.committed(&changes, causes, &self.store, &mut self.effects);
            }
            if !self.loops.turn(&self.store, &mut self.effects) {
                break;
            }
        }
        self.loops.take_removals().into_iter().map(|(node, _)| node).collect()
    }

    fn start(&mut self, raft: &[u32]) -> Vec<NodeId> {
        self.loops.start(&members(raft), &self.store, &mut self.effects);
        self.run_until_idle()
    }

    /// Reports that the member was removed.
    fn removed(&mut self, raft: &[u32]) -> Vec<NodeId> {
        self.loops.members_changed(&members(raft));
        self.loops.membership_done(&self.store, &mut self.effects);
        self.run_until_idle()
    }

    fn request_for_worker(&mut self, id: u32) {
        self.commit(|transaction| {
            let node = transaction.store().node(NodeId(id)).expect("it exists");
            let spec = NodeSpec { desired_role: NodeRole::Worker, ..NodeSpec::clone(&node.spec) };
            let node = Node { spec: Arc::new(spec), ..Node::clone(node) };
            transaction.update_node(node).unwrap();
        });
    }

    fn touch(&mut self, id: u32) {
        self.commit(|transaction| {
            let node = Node::clone(transaction.store().node(NodeId(id)).expect("it exists"));
            transaction.update_node(node).unwrap();
        });
    }

    fn role(&self, id: u32) -> NodeRole {
        self.store.node(NodeId(id)).expect("it exists").role
    }
}

const REMOVE_LAST: [NodeId; 1] = [NodeId(2)];

#[test]
fn role_003_an_unfinished_demotion_is_completed_by_the_next_leader() {
    // ROLE-003
    let mut leader = Leader::new();
    leader.request_for_worker(2);
    assert_eq!(leader.start(&[0, 1, 2]), REMOVE_LAST);
    assert_eq!(leader.removed(&[0, 1]), []);
    assert_eq!(leader.role(2), NodeRole::Manager, "the role is written on a later pass");
    leader.touch(2);
    assert_eq!(leader.run_until_idle(), []);
    assert_eq!(leader.role(2), NodeRole::Worker);
}

#[test]
fn role_004_the_member_of_a_deleted_node_is_removed() {
    // ROLE-004
    let mut leader = Leader::new();
    assert_eq!(leader.start(&[0, 1, 2]), []);
    leader.commit(|transaction| transaction.delete_node(NodeId(2)).unwrap());
    assert_eq!(leader.run_until_idle(), REMOVE_LAST);
    assert_eq!(leader.removed(&[0, 1]), []);
}

#[test]
fn role_005_a_member_without_a_node_is_removed_at_the_start() {
    // ROLE-005
    let mut leader = Leader::new();
    leader.commit(|transaction| transaction.delete_node(NodeId(2)).unwrap());
    assert_eq!(leader.start(&[0, 1, 2]), REMOVE_LAST);
    assert_eq!(leader.removed(&[0, 1]), []);
}

#[test]
fn events_from_before_the_first_reading_are_ignored() {
    let mut leader = Leader::new();
    leader.request_for_worker(2);
    leader.loops.start(&members(&[0, 1]), &leader.store, &mut leader.effects);
    leader.touch(2);
    assert_eq!(leader.run_until_idle(), []);
    assert_eq!(leader.role(2), NodeRole::Worker, "the first reading finds the change");
}
