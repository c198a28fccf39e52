//! Why a slot has no running task, or more than one.
use std::sync::Arc;

use sim_core::kernel::SortedMap;
use sim_core::model::{
    Availability, Node, NodeId, NodeState, Service, ServiceMode, Slot, Task, TaskId, TaskState, UpdateState,
    constraint,
};

use super::final_state::{FinalState, SlotReason, is_global};
use crate::analysis::constraint_sets::ConstraintSets;
use crate::say;

/// A replica: a slot, or a node if the service is global.
type Replica = (Slot, Option<NodeId>);

impl FinalState<'_> {
    /// The reason of each slot that does not have exactly one running task. Slots with a task in `described` are
    /// skipped.
    pub(super) fn slots(&self, service: &Service, described: &[TaskId]) -> Vec<SlotReason> {
        let slots = self.tasks_by_replica(service);
        if slots.is_empty() {
            return self.without_tasks(service).into_iter().collect();
        }
        let incomplete = slots.values().filter_map(|tasks| self.slot(service, tasks, described));
        incomplete.chain(self.paused_nodes(service, &slots)).collect()
    }

    /// The paused nodes on which a global service would have a task, but has never had one.
    fn paused_nodes<T>(&self, service: &Service, slots: &SortedMap<Replica, T>) -> Vec<SlotReason> {
        if !is_global(service) {
            return Vec::new();
        }
        let constraints = service.spec.task.constraints();
        let paused = self.store.nodes().filter(|node| {
            node.spec.availability == Availability::Pause
                && !slots.keys().any(|(_, on)| *on == Some(node.id))
                && constraint::node_matches(&constraints, node, self.view.seed())
        });
        let sentence = |node: &Arc<Node>| {
            let name = &service.spec.annotations.name;
            let on = self.objects.node_name(node.id);
            SlotReason::temporary(say!(self.locale, "why-node-paused", name, on))
        };
        paused.map(sentence).collect()
    }

    /// The tasks of each replica, oldest first. Of a job, only those of the current iteration.
    fn tasks_by_replica(&self, service: &Service) -> SortedMap<Replica, Vec<&Arc<Task>>> {
        let is_global = is_global(service);
        let mut replicas = SortedMap::<Replica, Vec<&Arc<Task>>>::new();
        for task in self.store.tasks_of_service(service.id) {
            let is_current = task.job_iteration == service.job_status.map(|status| status.iteration);
            if is_current || !service.spec.mode.is_job() {
                replicas.entry((task.slot, task.node.filter(|_| is_global))).or_default().push(task);
            }
        }
        replicas
    }

    /// Why a service lists many old tasks, if it does: a limit on restart attempts replaces the limit of the swarm.
    pub(super) fn long_history(&self, service: &Service) -> Option<String> {
        let attempts = service.spec.task.restart?.max_attempts;
        let usual = u64::try_from(self.store.cluster()?.spec.task_history_retention_limit).ok()?;
        let longest = self.tasks_by_replica(service).values().map(Vec::len).max()? as u64;
        let is_long = attempts >= usual && longest > usual && !service.spec.mode.is_job();
        is_long.then(|| {
            say!(
                self.locale,
                "why-long-history",
                name = service.spec.annotations.name,
                count = attempts.saturating_add(1),
                usual
            )
        })
    }

    /// Why the running tasks of a slot, oldest first, are fewer or more than one.
    fn slot(&self, service: &Service, tasks: &[&Arc<Task>], described: &[TaskId]) -> Option<SlotReason> {
        if tasks.iter().any(|task| described.contains(&task.id)) {
            return None;
        }
        let running: Vec<&Arc<Task>> =
            tasks.iter().copied().filter(|task| task.status.state == TaskState::Running).collect();
        let wanted: Vec<&Arc<Task>> = tasks.iter().copied().filter(|task| task.is_active()).collect();
        match (&wanted[..], &running[..]) {
            ([], []) => self.not_replaced(tasks.last()?),
            ([task], _) if task.status.state < TaskState::Running => {
                Some(SlotReason::temporary(self.task(task)))
            }
            ([_], [_]) => None,
            ([_, _, ..], _) => Some(SlotReason::temporary(self.several(service, &wanted))),
            (_, running) => {
                let old = running.iter().find(|task| !task.is_active())?;
                Some(SlotReason::temporary(self.leftover(old)))
            }
        }
    }

    /// A sentence about a task that should have ended, but is still listed as running.
    fn leftover(&self, task: &Task) -> String {
        let name = self.name(task.id);
        let node = task.node.and_then(|node| self.store.node(node));
        let Some(node) = node else { return say!(self.locale, "why-old-listed", name) };
        let on = self.objects.node_name(node.id);
        match node.status.state {
            NodeState::Down => say!(self.locale, "why-old-on-down-node", name, on),
            NodeState::Unknown | NodeState::Ready | NodeState::Disconnected => {
                say!(self.locale, "why-old-stopping", name, on)
            }
        }
    }

    /// A sentence about a slot with several tasks that should run, because an update did not get to remove the old
    /// one.
    fn several(&self, service: &Service, tasks: &[&Arc<Task>]) -> String {
        let with_image = |task: &&Arc<Task>| {
            let on = task.node.map(|node| self.objects.node_name(node));
            say!(
                self.locale,
                "why-task-with-image",
                name = self.name(task.id),
                image = task.spec.container.image,
                on
            )
        };
        let images = self.locale.conjoin(&tasks.iter().map(with_image).collect::<Vec<_>>());
        let name = self.objects.task_name(tasks[0].id);
        let state = service.update_status.as_ref().map(|status| status.state);
        let why = match state {
            _ if matches!(service.spec.mode, ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob) => {
                say!(self.locale, "why-job-doubled")
            }
            _ if self.view.update_waits(service.id).is_some() => say!(self.locale, "why-old-not-removed"),
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => {
                say!(self.locale, "why-paused-removes-nothing")
            }
            _ => say!(self.locale, "why-superseded"),
        };
        say!(self.locale, "why-several", name, count = tasks.len(), images, why)
    }

    /// Why a service has no tasks at all, if it should have some.
    fn without_tasks(&self, service: &Service) -> Option<SlotReason> {
        let name = &service.spec.annotations.name;
        match service.spec.mode {
            ServiceMode::Global | ServiceMode::GlobalJob => {
                let constraints = service.spec.task.constraints();
                let sets = ConstraintSets::of(&constraints, self.store, self.view.seed());
                let mismatches: Vec<String> =
                    sets.mismatches().iter().map(|mismatch| sets.clause(mismatch, self.locale)).collect();
                Some(match mismatches.is_empty() {
                    false => {
                        let sentence = say!(self.locale, "why-no-matching-node", name);
                        SlotReason::permanent(format!("{sentence}; {}", mismatches.join("; ")))
                    }
                    true => SlotReason::temporary(say!(self.locale, "why-no-available-node", name)),
                })
            }
            ServiceMode::Replicated { replicas: 0 } => {
                Some(SlotReason::temporary(say!(self.locale, "why-scaled-to-zero", name)))
            }
            ServiceMode::Replicated { .. } | ServiceMode::ReplicatedJob { .. } => None,
        }
    }
}
