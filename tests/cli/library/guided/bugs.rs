//! Bugs that need three conditions at once. `benches/goals/search.rs` measures the search with them.
use swarm_sim::{Availability, Cluster, Harness, NodeRole, NodeState, TaskState, UpdateState};

/// The scenario for `ClusterCases::around`, on which each bug is also reached by hand.
pub const FIVE_HOSTS: &str = "name: five-hosts
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: service create -d --name app-1 --replicas 5 app }
  - { at: 0s, docker: service create -d --name app-2 --replicas 2 app }
until: 20s
";

/// A name, and whether it holds.
pub type Condition = (&'static str, fn(&Cluster) -> bool);

/// A bug shows if all its conditions hold at once.
pub struct Bug {
    pub conditions: [Condition; 3],
    /// What reaches it by hand: faults and docker commands, each followed by the condition for which to wait.
    pub by_hand: &'static [(&'static str, Condition)],
}

impl Bug {
    pub fn name(&self) -> String {
        self.conditions.map(|(name, _)| name).join(", ")
    }

    /// Adds a hint for each condition.
    pub fn hinted(&self, mut harness: Harness) -> Harness {
        for (name, holds) in self.conditions {
            harness = harness.sometimes(name, holds);
        }
        harness
    }

    pub fn shows(&self, swarm: &Cluster) -> bool {
        self.conditions.iter().all(|(_, holds)| holds(swarm))
    }
}

/// The number of nodes that are Down, with this role or any.
fn down(swarm: &Cluster, role: Option<NodeRole>) -> usize {
    let nodes = swarm.objects().nodes().map(|(_, node)| node);
    nodes.filter(|node| node.state == NodeState::Down && role.is_none_or(|role| node.role == role)).count()
}

fn drained(swarm: &Cluster) -> Vec<&str> {
    let nodes = swarm.objects().nodes().filter(|(_, node)| node.availability == Availability::Drain);
    nodes.map(|(_, node)| swarm.objects().names().host(node.host)).collect()
}

fn is_updating(swarm: &Cluster, service: &str) -> bool {
    swarm.service(service).update() == Some(UpdateState::Updating)
}

fn starts_on_drained_node(swarm: &Cluster) -> bool {
    let objects = swarm.objects();
    let starting = objects.tasks().filter(|(_, task)| task.state == TaskState::Starting);
    let mut nodes = starting.filter_map(|(_, task)| objects.node(task.node?));
    nodes.any(|node| node.availability == Availability::Drain)
}

fn runs_on_down_node(swarm: &Cluster) -> bool {
    let objects = swarm.objects();
    objects.nodes().any(|(_, node)| node.state == NodeState::Down && objects.alive_on_host(node.host) > 0)
}

/// True while the replacement of a failed task waits for its restart delay.
fn restarts_failed_task(swarm: &Cluster) -> bool {
    let tasks = || swarm.objects().tasks().map(|(_, task)| task);
    tasks().filter(|task| task.desired == TaskState::Ready).any(|new| {
        tasks()
            .any(|old| old.state == TaskState::Failed && (old.service, old.slot) == (new.service, new.slot))
    })
}

const UPDATING: Condition = ("app-1 is updating", |swarm| is_updating(swarm, "app-1"));
const OTHER_UPDATING: Condition = ("app-2 is updating", |swarm| is_updating(swarm, "app-2"));
const DOWN: Condition = ("a node is Down", |swarm| down(swarm, None) > 0);
const WORKER_DOWN: Condition = ("a worker is Down", |swarm| down(swarm, Some(NodeRole::Worker)) > 0);
const MANAGER_DOWN: Condition = ("a manager is Down", |swarm| down(swarm, Some(NodeRole::Manager)) > 0);
const DRAINED: Condition = ("a node is drained", |swarm| !drained(swarm).is_empty());
const LEADER_DRAINED: Condition =
    ("the leader is drained", |swarm| swarm.leader().is_some_and(|leader| drained(swarm).contains(&leader)));
const LEADERLESS: Condition = ("no manager leads", |swarm| swarm.leader().is_none());
const STARTS_DRAINED: Condition = ("a task starts on a drained node", starts_on_drained_node);
const ORPHAN: Condition = ("a container runs on a Down node", runs_on_down_node);
const RESTARTING: Condition = ("a failed task is replaced", restarts_failed_task);
const STARTING: Condition = ("a task starts", |swarm| {
    swarm.objects().tasks().any(|(_, task)| task.state == TaskState::Starting && !task.removed)
});

const UNNOTICED: Condition = ("the managers count a dead replica", |swarm| {
    let app = swarm.service("app-1");
    app.reported() > app.running()
});
const SURPLUS: Condition = ("app-1 has more containers than it wants", |swarm| {
    let app = swarm.service("app-1");
    app.alive() > app.wanted()
});
const NEW_LEADER: Condition =
    ("another manager leads", |swarm| swarm.leader().is_some_and(|leader| leader != "manager-1"));
const UNKNOWN: Condition =
    ("a node is Unknown", |swarm| swarm.objects().nodes().any(|(_, node)| node.state == NodeState::Unknown));
const TWO_DRAINED: Condition = ("two nodes are drained", |swarm| drained(swarm).len() > 1);
const TWO_DOWN: Condition = ("two nodes are Down", |swarm| down(swarm, None) > 1);
const UPDATED: Condition =
    ("app-1 was updated", |swarm| swarm.service("app-1").update() == Some(UpdateState::Completed));
const STOPPING: Condition = ("a task is being stopped on a Ready node", |swarm| {
    let objects = swarm.objects();
    let stopping = objects.tasks().filter(|(_, task)| {
        task.state == TaskState::Running && task.desired == TaskState::Shutdown && !task.removed
    });
    stopping.filter_map(|(_, task)| objects.node(task.node?)).any(|node| node.state == NodeState::Ready)
});
const DRAINED_AND_DOWN: Condition = ("a drained node is Down", |swarm| {
    let mut nodes = swarm.objects().nodes().map(|(_, node)| node);
    nodes.any(|node| node.availability == Availability::Drain && node.state == NodeState::Down)
});

const UPDATE: &str = "service update -d --force app-1";
const UPDATE_OTHER: &str = "service update -d --force app-2";
const DRAIN: &str = "node update --availability drain worker-2";
const DRAIN_LEADER: &str = "node update --availability drain LEADER";
/// `STARTING` stands for the host on which a task starts.
const DRAIN_STARTING: &str = "node update --availability drain STARTING";
const CRASH: &str = "crash: worker-1";
const CRASH_LEADER: &str = "crash: leader";
const CUT: &str = "cut: [worker-1, all]";

/// The search was tuned with the first ten. The others were written after it.
pub const BUGS: &[Bug] = &[
    Bug {
        conditions: [UPDATING, DOWN, DRAINED],
        by_hand: &[(CRASH, DOWN), (DRAIN, DRAINED), (UPDATE, UPDATING)],
    },
    Bug {
        conditions: [UPDATING, LEADERLESS, DRAINED],
        by_hand: &[(DRAIN, DRAINED), (UPDATE, UPDATING), (CRASH_LEADER, LEADERLESS)],
    },
    Bug {
        conditions: [UPDATING, DOWN, STARTS_DRAINED],
        by_hand: &[(CRASH, DOWN), (UPDATE, STARTING), (DRAIN_STARTING, STARTS_DRAINED)],
    },
    Bug {
        conditions: [UPDATING, OTHER_UPDATING, LEADERLESS],
        by_hand: &[(UPDATE, UPDATING), (UPDATE_OTHER, OTHER_UPDATING), (CRASH_LEADER, LEADERLESS)],
    },
    Bug {
        conditions: [WORKER_DOWN, MANAGER_DOWN, UPDATING],
        by_hand: &[(CRASH, WORKER_DOWN), ("crash: manager-3", MANAGER_DOWN), (UPDATE, UPDATING)],
    },
    Bug {
        conditions: [ORPHAN, LEADER_DRAINED, UPDATING],
        by_hand: &[(CUT, ORPHAN), (DRAIN_LEADER, LEADER_DRAINED), (UPDATE, UPDATING)],
    },
    Bug {
        conditions: [RESTARTING, LEADERLESS, DRAINED],
        by_hand: &[(DRAIN, DRAINED), ("kill_task: app-1.1", RESTARTING), (CRASH_LEADER, LEADERLESS)],
    },
    Bug {
        conditions: [ORPHAN, LEADERLESS, OTHER_UPDATING],
        by_hand: &[(CUT, ORPHAN), (UPDATE_OTHER, OTHER_UPDATING), (CRASH_LEADER, LEADERLESS)],
    },
    Bug {
        conditions: [MANAGER_DOWN, RESTARTING, OTHER_UPDATING],
        by_hand: &[
            ("crash: manager-3", MANAGER_DOWN),
            ("kill_task: app-1.1", RESTARTING),
            (UPDATE_OTHER, OTHER_UPDATING),
        ],
    },
    Bug {
        conditions: [ORPHAN, STARTS_DRAINED, OTHER_UPDATING],
        by_hand: &[(CUT, ORPHAN), (UPDATE_OTHER, STARTING), (DRAIN_STARTING, STARTS_DRAINED)],
    },
    Bug {
        conditions: [UPDATING, NEW_LEADER, DRAINED],
        by_hand: &[(DRAIN, DRAINED), (CRASH_LEADER, NEW_LEADER), (UPDATE, UPDATING)],
    },
    Bug {
        conditions: [SURPLUS, OTHER_UPDATING, DRAINED],
        by_hand: &[(DRAIN, DRAINED), (CUT, SURPLUS), (UPDATE_OTHER, OTHER_UPDATING)],
    },
    Bug {
        conditions: [UNKNOWN, UPDATING, DRAINED],
        by_hand: &[(DRAIN, DRAINED), (UPDATE, UPDATING), (CRASH_LEADER, UNKNOWN)],
    },
    Bug {
        conditions: [STOPPING, LEADERLESS, WORKER_DOWN],
        by_hand: &[(CRASH, WORKER_DOWN), (UPDATE, STOPPING), (CRASH_LEADER, LEADERLESS)],
    },
    Bug {
        conditions: [TWO_DRAINED, UNNOTICED, LEADERLESS],
        by_hand: &[
            (DRAIN, DRAINED),
            ("node update --availability drain worker-1", TWO_DRAINED),
            (CRASH_LEADER, LEADERLESS),
        ],
    },
    Bug {
        conditions: [TWO_DOWN, RESTARTING, MANAGER_DOWN],
        by_hand: &[(CRASH, DOWN), ("crash: manager-3", TWO_DOWN), ("kill_task: app-1.1", RESTARTING)],
    },
    Bug {
        conditions: [UPDATED, SURPLUS, LEADERLESS],
        by_hand: &[(UPDATE, UPDATED), (CUT, SURPLUS), ("kill: leader, containers: survive", LEADERLESS)],
    },
    Bug {
        conditions: [DRAINED_AND_DOWN, OTHER_UPDATING, STARTING],
        by_hand: &[(DRAIN, DRAINED), ("crash: worker-2", DRAINED_AND_DOWN), (UPDATE_OTHER, STARTING)],
    },
    Bug {
        conditions: [NEW_LEADER, RESTARTING, UPDATING],
        by_hand: &[(CRASH_LEADER, NEW_LEADER), ("kill_task: app-2.1", RESTARTING), (UPDATE, UPDATING)],
    },
    Bug {
        conditions: [UPDATED, UNNOTICED, OTHER_UPDATING],
        by_hand: &[(UPDATE, UPDATED), (UPDATE_OTHER, OTHER_UPDATING), (CRASH, UNNOTICED)],
    },
];
