//! Random clusters under random faults: safety at every step, and convergence once all faults are repaired.
use proptest::prelude::*;

use super::super::{ConfChange, Config, Disk, EntryId, HardState, Raft, RaftId, Term};
use super::checker::check_log_matching;
use super::cluster::{RaftCluster, TestMember, disk_at, ids};
use super::text::TextPayload;

/// Ids are never reused, so a storm stops adding members at some point.
const MEMBERS_MAX: usize = 8;

/// Elections can collide for a long time, but not for ever. Usually a cluster converges within twenty ticks.
const CALM_TICKS_MAX: usize = 5_000;

/// An event of a storm. The numbers select among whatever exists at that moment.
#[derive(Clone, Copy, Debug)]
enum StormEvent {
    Tick(usize),
    TickAll,
    Campaign(usize),
    Propose(usize),
    Add(usize),
    Remove(usize, usize),
    Update(usize, usize),
    Transfer(usize, usize),
    Unreachable(usize, usize),
    SnapshotReport(usize, usize, bool),
    Deliver(usize),
    Lose(usize),
    Repeat(usize),
    Take(usize),
    Write(usize),
    Finish(usize),
    Work(usize),
    Settle,
    Crash(usize),
    Start(usize),
    Snapshot(usize, u64),
    Cut(usize, usize),
    Heal,
}

/// A cluster, and the events that hit it.
#[derive(Clone, Debug)]
struct Disturbances {
    size: u64,
    config: Config,
    seed: u64,
    events: Vec<StormEvent>,
}

fn event() -> impl Strategy<Value = StormEvent> {
    let any_index = 0..64usize;
    let pair = (0..64usize, 0..64usize);
    prop_oneof![
        6 => any_index.clone().prop_map(StormEvent::Tick),
        8 => Just(StormEvent::TickAll),
        2 => any_index.clone().prop_map(StormEvent::Campaign),
        12 => any_index.clone().prop_map(StormEvent::Propose),
        4 => any_index.clone().prop_map(StormEvent::Add),
        2 => pair.clone().prop_map(|(at, whom)| StormEvent::Remove(at, whom)),
        1 => pair.clone().prop_map(|(at, whom)| StormEvent::Update(at, whom)),
        1 => pair.clone().prop_map(|(at, whom)| StormEvent::Transfer(at, whom)),
        1 => pair.clone().prop_map(|(at, whom)| StormEvent::Unreachable(at, whom)),
        2 => (pair.clone(), any::<bool>()).prop_map(|((at, whom), ok)| StormEvent::SnapshotReport(at, whom, ok)),
        40 => any_index.clone().prop_map(StormEvent::Deliver),
        3 => any_index.clone().prop_map(StormEvent::Lose),
        2 => any_index.clone().prop_map(StormEvent::Repeat),
        6 => any_index.clone().prop_map(StormEvent::Take),
        6 => any_index.clone().prop_map(StormEvent::Write),
        6 => any_index.clone().prop_map(StormEvent::Finish),
        40 => any_index.clone().prop_map(StormEvent::Work),
        8 => Just(StormEvent::Settle),
        1 => any_index.clone().prop_map(StormEvent::Crash),
        4 => any_index.clone().prop_map(StormEvent::Start),
        4 => (any_index.clone(), 0..4u64).prop_map(|(at, kept)| StormEvent::Snapshot(at, kept)),
        1 => pair.prop_map(|(from, to)| StormEvent::Cut(from, to)),
        1 => Just(StormEvent::Heal),
    ]
}

fn disturbances() -> impl Strategy<Value = Disturbances> {
    let config = (any::<bool>(), 1..5usize, prop_oneof![Just(20u64), Just(65_535)]);
    (1..6u64, config, any::<u64>(), prop::collection::vec(event(), 0..1000)).prop_map(
        |(size, (check_quorum, max_inflight, max_message_bytes), seed, events)| {
            let config = Config { check_quorum, max_inflight, max_message_bytes, ..Config::default() };
            Disturbances { size, config, seed, events }
        },
    )
}

struct Storm {
    cluster: RaftCluster,
    config: Config,
    proposals: u64,
}

impl Storm {
    fn new(disturbances: &Disturbances) -> Self {
        let mut cluster = RaftCluster::new(disturbances.seed);
        cluster.refuses_removed = true;
        let voters: Vec<u64> = (1..=disturbances.size).collect();
        let start = EntryId { term: Term(1), index: 1 };
        let hard_state = HardState { term: Term(1), vote: None, commit: 1 };
        for id in ids(&voters) {
            cluster.add(id, disturbances.config, disk_at(&voters, start, hard_state));
        }
        Storm { cluster, config: disturbances.config, proposals: 0 }
    }

    fn node(&self, choice: usize) -> RaftId {
        let nodes = &self.cluster.nodes;
        *nodes.keys().nth(choice % nodes.len()).expect("the choice is within the nodes")
    }

    /// Performs an action on a member that considers itself leader.
    fn at_leader(&mut self, choice: usize, action: impl FnOnce(&mut Raft<TextPayload>)) {
        let leaders = self.cluster.leaders();
        if !leaders.is_empty() {
            self.cluster.act(leaders[choice % leaders.len()], action);
        }
    }

    /// Performs an action on a node, if it is running.
    fn at(&mut self, choice: usize, action: impl FnOnce(&mut Raft<TextPayload>)) {
        let id = self.node(choice);
        if self.cluster.is_up(id) {
            self.cluster.act(id, action);
        }
    }

    fn handle(&mut self, event: StormEvent) {
        match event {
            StormEvent::Tick(at) => self.at(at, Raft::tick),
            StormEvent::TickAll => (0..self.cluster.nodes.len()).for_each(|at| self.at(at, Raft::tick)),
            StormEvent::Campaign(at) => self.at(at, Raft::campaign),
            StormEvent::Propose(at) => self.propose(at),
            StormEvent::Add(at) => self.add(at),
            StormEvent::Remove(at, whom) => self.remove(at, whom),
            StormEvent::Update(at, whom) => {
                let change = ConfChange::UpdateNode { id: self.node(whom), member: "elsewhere".to_owned() };
                self.at_leader(at, |raft| {
                    let _ = raft.propose_conf_change(change);
                });
            }
            StormEvent::Transfer(at, whom) => {
                let target = self.node(whom);
                self.at_leader(at, |raft| raft.transfer_leader(target));
            }
            StormEvent::Unreachable(at, whom) => {
                let peer = self.node(whom);
                self.at_leader(at, |raft| raft.report_unreachable(peer));
            }
            StormEvent::SnapshotReport(at, whom, delivered) => {
                let peer = self.node(whom);
                self.at_leader(at, |raft| raft.report_snapshot(peer, delivered));
            }
            StormEvent::Deliver(which) => {
                if let Some(position) = self.message(which) {
                    self.cluster.deliver(position);
                }
            }
            StormEvent::Lose(which) => {
                if let Some(position) = self.message(which) {
                    self.cluster.wire.remove(position);
                }
            }
            StormEvent::Repeat(which) => {
                if let Some(position) = self.message(which) {
                    let again = self.cluster.wire[position].clone();
                    self.cluster.wire.push(again);
                }
            }
            StormEvent::Take(at) => drop(self.cluster.take_ready(self.node(at))),
            StormEvent::Write(at) => self.cluster.write(self.node(at)),
            StormEvent::Finish(at) => self.cluster.finish(self.node(at)),
            StormEvent::Work(at) => drop(self.cluster.work(self.node(at))),
            StormEvent::Settle => self.cluster.run_until_idle(),
            StormEvent::Crash(at) => self.cluster.crash(self.node(at)),
            StormEvent::Start(at) => {
                let id = self.node(at);
                if !self.cluster.is_up(id) {
                    self.cluster.start(id);
                }
            }
            StormEvent::Snapshot(at, kept) => self.cluster.snapshot(self.node(at), kept),
            StormEvent::Cut(from, to) => drop(self.cluster.cuts.insert((self.node(from), self.node(to)))),
            StormEvent::Heal => self.cluster.cuts.clear(),
        }
    }

    fn message(&self, choice: usize) -> Option<usize> {
        // Small choices select the oldest messages, so that most messages arrive in order.
        let waiting = self.cluster.wire.len();
        (waiting > 0).then(|| (choice / 8) % waiting)
    }

    fn propose(&mut self, at: usize) {
        self.proposals += 1;
        let text = TextPayload::new(&format!("x{}", self.proposals));
        self.at_leader(at, |raft| {
            let _ = raft.propose(text);
        });
    }

    /// Proposes to add a manager, which starts with an empty disk.
    fn add(&mut self, at: usize) {
        let id = RaftId(self.cluster.nodes.len() as u64 + 1);
        if self.cluster.nodes.len() >= MEMBERS_MAX || self.cluster.leaders().is_empty() {
            return;
        }
        let change = ConfChange::AddNode { id, member: format!("node-{id}") };
        self.at_leader(at, |raft| {
            let _ = raft.propose_conf_change(change);
        });
        self.cluster.add(id, self.config, Disk::empty());
    }

    /// Never reduces two members to one: if the leader is removed, and loses its leadership before the other member
    /// learns that the removal is committed, neither can be elected any more. That is a property of Raft, not a
    /// defect.
    fn remove(&mut self, at: usize, whom: usize) {
        let change = ConfChange::RemoveNode { id: self.node(whom) };
        self.at_leader(at, |raft| {
            if raft.members().len() > 2 {
                let _ = raft.propose_conf_change(change);
            }
        });
    }

    /// Repairs all faults. After a while there is one leader, and all its members agree.
    fn calm(&mut self) {
        self.cluster.cuts.clear();
        let nodes: Vec<RaftId> = self.cluster.nodes.keys().copied().collect();
        for id in nodes {
            self.cluster.write(id);
            self.cluster.finish(id);
            if !self.cluster.is_up(id) {
                self.cluster.start(id);
            }
        }
        self.cluster.run_until_idle();
        let rounds = (0..CALM_TICKS_MAX).find(|_| {
            self.report_lost_snapshots();
            self.handle(StormEvent::TickAll);
            self.cluster.run_until_idle();
            self.has_converged()
        });
        assert!(rounds.is_some(), "no agreement after {CALM_TICKS_MAX} ticks: {}", self.describe());
        let leader = self.cluster.leaders()[0];
        let last = self
            .cluster
            .act(leader, |raft| raft.propose(TextPayload::new("last")))
            .expect("the leader accepts proposals");
        self.cluster.run_until_idle();
        assert!(self.has_converged(), "a last proposal: {}", self.describe());
        assert_eq!(self.cluster.raft(leader.0).commit_index(), last);
    }

    /// The wire is empty, so a snapshot that is still pending was lost. Reports that as the transport would.
    fn report_lost_snapshots(&mut self) {
        for leader in self.cluster.leaders() {
            let members: Vec<RaftId> = self.cluster.raft(leader.0).members().ids().collect();
            members
                .iter()
                .for_each(|peer| self.cluster.act(leader, |raft| raft.report_snapshot(*peer, false)));
        }
    }

    fn has_converged(&self) -> bool {
        let [leader] = self.cluster.leaders()[..] else { return false };
        let leading = self.cluster.nodes[&leader].raft().expect("a leader is up");
        let agrees = |id: RaftId| {
            let node = &self.cluster.nodes[&id];
            node.raft().is_some_and(|raft| {
                raft.leader() == Some(leader)
                    && raft.applied_index() == leading.last().index
                    && raft.transferee().is_none()
                    && raft.members().ids().eq(leading.members().ids())
                    && node.state == self.cluster.nodes[&leader].state
            })
        };
        leading.members().contains(leader) && leading.members().ids().all(agrees)
    }

    fn check_logs(&self) {
        let running: Vec<&Raft<TextPayload>> =
            self.cluster.nodes.values().filter_map(TestMember::raft).collect();
        for (position, first) in running.iter().enumerate() {
            running[position + 1..].iter().for_each(|second| check_log_matching(first, second));
        }
    }

    fn describe(&self) -> String {
        let member = |raft: &Raft<TextPayload>| {
            let voters: Vec<u64> = raft.members().ids().map(|id| id.0).collect();
            let (role, term, applied) = (raft.role(), raft.term(), raft.applied_index());
            format!("{} {role:?} term {term} applied {applied} last {} of {voters:?}", raft.id(), raft.last())
        };
        let running: Vec<String> =
            self.cluster.nodes.values().filter_map(TestMember::raft).map(member).collect();
        running.join("; ")
    }
}

fn survive(disturbances: &Disturbances) {
    let mut storm = Storm::new(disturbances);
    for (position, event) in disturbances.events.iter().enumerate() {
        storm.handle(*event);
        if position % 16 == 0 {
            storm.check_logs();
        }
    }
    storm.check_logs();
    // Without the quorum check, a leader never learns of a member that is stuck in a higher term.
    if disturbances.config.check_quorum {
        storm.calm();
        storm.check_logs();
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort::cases(if effort::runs_all() { 256 } else { 60 }), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn storms_break_no_guarantee_and_end_in_agreement(disturbances in disturbances()) {
        survive(&disturbances);
    }
}

/// Storms without elections or snapshots would prove little.
#[test]
fn storms_cover_elections_changes_and_snapshots() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;

    let mut runner = TestRunner::deterministic();
    let (mut elections, mut entries, mut changes, mut snapshots) = (0, 0, 0, 0);
    // Fewer than ten storms need not reach these averages.
    let storms = effort::share(50).max(10);
    for _ in 0..storms {
        let disturbances = disturbances().new_tree(&mut runner).expect("a storm can be made").current();
        let mut storm = Storm::new(&disturbances);
        disturbances.events.iter().for_each(|event| storm.handle(*event));
        let checker = &storm.cluster.checker;
        elections += checker.leaders.len();
        entries += checker.applied.len();
        changes += checker.applied.values().filter(|entry| !entry.ends_with(['"', 'y'])).count();
        snapshots += checker.snapshots_received;
    }
    let reached = (elections, entries, changes, snapshots);
    assert!(
        elections > storms && entries > 10 * storms && changes > 2 * storms && snapshots > storms,
        "{reached:?}"
    );
}
