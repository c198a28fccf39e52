//! Exact names of tasks. All tasks of a slot are called `web.2`; `web.2#3` is the third of them.
use std::sync::OnceLock;

use sim_core::kernel::SortedMap;
use sim_core::metrics::ObjectIndex;
use sim_core::model::TaskId;
use sim_core::record::restart_loops::replica;

use super::enumerate::{Enumeration, enumerate_tasks};
use crate::analysis::task_names::numbers;
use crate::wording::locale::Locale;

/// Names that mean one task each, whatever the time: a task is numbered if another one has had its name.
pub(crate) struct TaskNames<'a> {
    objects: &'a ObjectIndex,
    /// The numbers, from 1. Most reports need none, and there may be a million tasks.
    numbers: OnceLock<SortedMap<TaskId, usize>>,
}

impl<'a> TaskNames<'a> {
    pub(crate) fn new(objects: &'a ObjectIndex) -> Self {
        TaskNames { objects, numbers: OnceLock::new() }
    }

    /// `web.2#3`, or `web.2` if it is the only task of its slot.
    pub(crate) fn name(&self, task: TaskId) -> String {
        match self.parts(task) {
            (name, Some(number)) => format!("{name}#{number}"),
            (name, None) => name,
        }
    }

    /// `web.1#2 to web.4#2`
    pub(crate) fn list(&self, tasks: impl IntoIterator<Item = TaskId>, locale: Locale) -> Enumeration {
        enumerate_tasks(tasks.into_iter().map(|task| self.parts(task)).collect(), locale)
    }

    fn parts(&self, task: TaskId) -> (String, Option<usize>) {
        let name = self.objects.task_name(task);
        let Some(number) = self.numbers.get_or_init(|| numbers(self.objects)).get(&task) else {
            return (name, None);
        };
        // `agent.w1#2` can also mean the second node object of w1. If there is one, the first gets its number too.
        let node = replica(task, self.objects).and_then(|(_, _, node)| self.objects.node(node?));
        let is_ambiguous = node.is_some_and(|node| {
            node.number == 1
                && self.objects.nodes().any(|(_, other)| other.host == node.host && other.number > 1)
        });
        (if is_ambiguous { format!("{name}#1") } else { name }, Some(*number))
    }
}
