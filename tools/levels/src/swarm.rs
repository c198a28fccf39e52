//! Plays a case with the simulated Swarm in place of the learner's controller.
use scenarios::cluster::{Cluster, Harness, TaskState};
use sim_core::kernel::SortedSet;
use sim_core::model::{HostId, TaskId};

use crate::case::{Case, Fault};
use crate::level::NODES;
use crate::scenario::{FAULT_OFFSET, beginning_of, host_of, image, with_swarm};
use crate::score::{Sample, Tally};

/// The seconds by which faults come later for Swarm, so that its service is up by then.
const DELAY: u32 = 5;
/// The seconds after the last fault for which a run goes on at least and at most. Swarm notices a silent node within the first.
const AFTERMATH_MIN: u32 = 20;
const AFTERMATH_MAX: u32 = 300;

/// True if a case has faults, and Swarm can meet them: a manager that is restarting refuses a change of the desired state.
pub(crate) fn is_comparable(case: &Case) -> bool {
    let faults = case.faults.iter().map(|timed| timed.fault);
    let mut after_restart = faults.skip_while(|fault| !matches!(fault, Fault::Restart { .. }));
    !case.faults.is_empty()
        && !after_restart.any(|fault| matches!(fault, Fault::Scale { .. } | Fault::Update { .. }))
}

/// The figures of a case from its first fault on.
pub(crate) fn tally(case: &Case) -> Tally {
    let mut cluster = Harness::new().start(&with_swarm(case, DELAY));
    let (mut tally, mut replicas, mut is_updated) = (Tally::new(case.replicas), case.replicas, false);
    let mut old_tasks = SortedSet::new();
    for second in case.faults[0].at..case.end() + AFTERMATH_MAX {
        cluster.run_for((beginning_of(second + DELAY) + FAULT_OFFSET).since(cluster.now()));
        note_old_tasks(&cluster, &mut old_tasks);
        for timed in case.faults.iter().filter(|timed| timed.at == second) {
            if let Fault::Kill { choice } = timed.fault {
                kill(&mut cluster, choice);
            } else if let Fault::Scale { replicas: scaled } = timed.fault {
                replicas = scaled;
            }
            is_updated |= matches!(timed.fault, Fault::Update { .. });
        }
        cluster.run_for(beginning_of(second + DELAY + 1).since(cluster.now()));
        let running = running_tasks(&cluster);
        let is_reachable = |host: HostId| {
            !(0..NODES.len()).any(|node| host_of(node) == host && case.is_cut(node, second + 1))
        };
        let reachable: Vec<TaskId> =
            running.iter().filter(|(_, host)| is_reachable(*host)).map(|(task, _)| *task).collect();
        let is_reconciled = reachable.len() == replicas
            && !(is_updated && reachable.iter().any(|task| old_tasks.contains(task)));
        tally.add(Sample { replicas, containers: running.len(), is_reconciled });
        if is_reconciled && second >= case.end() + AFTERMATH_MIN {
            break;
        }
    }
    tally.orders = orders(&cluster) - case.replicas;
    tally
}

fn note_old_tasks(cluster: &Cluster, old_tasks: &mut SortedSet<TaskId>) {
    let tasks = cluster.store().into_iter().flat_map(|store| store.tasks());
    old_tasks
        .extend(tasks.filter(|task| task.spec.container.image.starts_with(&image(1))).map(|task| task.id));
}

/// The tasks whose containers really run, with their hosts.
fn running_tasks(cluster: &Cluster) -> Vec<(TaskId, HostId)> {
    let (objects, view) = (cluster.objects(), cluster.simulation().view());
    let placed = objects.tasks().filter_map(|(id, task)| Some((id, objects.node(task.node?)?.host)));
    placed.filter(|(id, host)| view.runs_task(*host, *id)).collect()
}

fn kill(cluster: &mut Cluster, choice: usize) {
    let running = running_tasks(cluster);
    if let Some(index) = choice.checked_rem(running.len()) {
        let name = cluster.objects().task_name(running[index].0);
        cluster.kill_task(&name);
    }
}

/// A task is a start order once it has a node, and a stop order too if it was told to end before it had failed.
fn orders(cluster: &Cluster) -> usize {
    let assigned = cluster.objects().tasks().filter(|(_, task)| task.node.is_some());
    assigned
        .map(|(_, task)| {
            1 + usize::from(task.desired > TaskState::Running && task.state != TaskState::Failed)
        })
        .sum()
}
