//! While links, disks and engines work, the real containers come to agree with the store: a task that should run is taken up
//! by its node, a task that counts as running has a process, and no other task has one.
use crate::cluster::{SimulatedCluster, View};
use crate::invariants::Exception;
use crate::invariants::ledger::Ledger;
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::initial_state::TaskFlag;
use crate::model::{NodeState, Task, TaskId, TaskState};

/// The time between two looks.
const PERIOD: SimDuration = SimDuration::from_secs(15);
/// How long a difference may last, besides heartbeats and the grace period of a container. A connection can take two
/// minutes to notice that its link works again.
const PATIENCE: SimDuration = SimDuration::from_secs(120);
/// A new leader gives a node six heartbeat periods to register (spec control-plane 6.3).
const HEARTBEATS: u64 = 7;

#[derive(Clone, Debug, Default)]
pub(crate) struct Containers {
    next_look: SimTime,
    /// The longest heartbeat period that an agent may still be using.
    heartbeat: SimDuration,
    /// Since when each difference has been seen, by task, its state, and whether it is active.
    since: SortedMap<(TaskId, TaskState, bool), SimTime>,
}

impl Rule for Containers {
    fn at_rest(&mut self, cluster: &SimulatedCluster, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let heartbeat = ledger.store.cluster().map(|cluster| cluster.spec.heartbeat_period);
        self.heartbeat = self.heartbeat.max(heartbeat.unwrap_or_default());
        if ledger.now < self.next_look {
            return Ok(());
        }
        self.next_look = ledger.now + PERIOD;
        let earlier = std::mem::take(&mut self.since);
        if !cluster.net.are_smooth() || cluster.slow_disks.values().any(|faults| !faults.is_empty()) {
            return Ok(());
        }
        for (task, problem) in differences(cluster, ledger, tally) {
            let key = (task.id, task.status.state, task.is_active());
            let since = earlier.get(&key).copied().unwrap_or(ledger.now).max(ledger.last_thaw);
            self.since.insert(key, since);
            let grace = task.spec.container.stop_grace_period.unwrap_or_default();
            let holds = ledger.now.since(since) <= PATIENCE + self.heartbeat.times(HEARTBEATS) + grace
                || may_last(task, ledger, tally);
            ensure(holds, || format!("{} {problem} since {since}", ledger.name(task)))?;
        }
        Ok(())
    }
}

/// The tasks about which the store and the hosts disagree, or that are on their way to running.
fn differences<'a>(
    cluster: &'a SimulatedCluster,
    ledger: &'a Ledger,
    tally: &mut Tally,
) -> Vec<(&'a Task, &'static str)> {
    let (view, mut found) = (View::new(cluster), Vec::new());
    for task in ledger.store.tasks().filter(|task| task.desired_state == TaskState::Running) {
        tally.exercise();
        let has_process = ledger.node_of(task).is_some_and(|node| view.runs_task(node.host, task.id));
        if task.status.state == TaskState::Running && !has_process {
            found.push((&**task, "has counted as running without a process"));
        } else if task.status.state < TaskState::Running && task.status.state != TaskState::Pending {
            found.push((&**task, "has been waiting to run"));
        }
    }
    for node in ledger
        .store
        .nodes()
        .filter(|node| node.status.state == NodeState::Ready && view.node_of_host(node.host) == Some(node.id))
    {
        let Some(agent) = cluster.hosts.get(node.host).and_then(|host| host.node.agent.as_ref()) else {
            continue;
        };
        for task in agent.executor.tasks_with_process() {
            if ledger.store.task(task.id).is_none_or(|stored| !stored.is_active())
                && !tally.excuses(Exception::UnmanagedContainer, agent.executor.is_unmanaged(task.id))
            {
                found.push((task, "has had a process that should have stopped"));
            }
        }
    }
    found
}

fn may_last(task: &Task, ledger: &Ledger, tally: &mut Tally) -> bool {
    let Some(task) = ledger.store.task(task.id) else { return false };
    let has_ports = task.endpoint.as_ref().is_some_and(|endpoint| !endpoint.spec.ports.is_empty());
    let is_starting =
        task.is_active() && matches!(task.status.state, TaskState::Preparing | TaskState::Starting);
    tally.excuses(Exception::ImportedState, ledger.settings.has_flag(task, TaskFlag::Stuck))
        || tally.excuses(
            Exception::NoAddress,
            task.status.state == TaskState::New && (has_ports || !task.spec.networks.is_empty()),
        )
        || tally.excuses(Exception::SlowStart, is_starting)
}
