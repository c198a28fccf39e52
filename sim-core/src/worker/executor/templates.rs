//! Expands the templates of a task for its node (spec networking 9.1).
use std::borrow::Cow;

use super::ExecutorHost;
use crate::model::setup::Setup;
use crate::model::template::{self, TemplateValues};
use crate::model::{HostId, Slot, Task};

impl ExecutorHost {
    /// The text of a template, such as a host name, for the container of a task. A manager has checked that it can be
    /// expanded.
    pub(super) fn expand<'a>(&self, task: &Task, text: &'a str) -> Cow<'a, str> {
        expanded(task, text, (&self.setup, self.host, self.seed))
    }

    /// The name of a task's container.
    pub(super) fn container_name(&self, task: &Task) -> String {
        container_name(task, self.seed)
    }
}

/// The name of a task's container: service, slot (or node, for a global service) and task.
fn container_name(task: &Task, seed: u64) -> String {
    let service = &task.service_annotations.name;
    let place = match (task.slot, task.node) {
        (Slot(0), Some(node)) => node.text(seed),
        (Slot(number), _) => number.to_string(),
    };
    format!("{service}.{place}.{}", task.id.text(seed))
}

/// The text of a template for the container of a task on a host of the run with this seed.
pub(crate) fn expanded<'a>(
    task: &Task,
    text: &'a str,
    (setup, host, seed): (&Setup, HostId, u64),
) -> Cow<'a, str> {
    if !template::is_template(text) {
        return Cow::Borrowed(text);
    }
    let host = &setup.hosts[host];
    let node = task.node.map_or_else(String::new, |node| node.text(seed));
    let slot = if task.slot == Slot(0) { node.clone() } else { task.slot.0.to_string() };
    let values = TemplateValues {
        service_id: &task.service.map_or_else(String::new, |service| service.text(seed)),
        service_name: &task.service_annotations.name,
        service_labels: &task.service_annotations.labels,
        node_id: &node,
        node_hostname: host.hostname(),
        architecture: &host.platform.architecture,
        os: &host.platform.os,
        task_id: &task.id.text(seed),
        task_name: &container_name(task, seed),
        task_slot: &slot,
    };
    template::expand(text, &values).map_or(Cow::Borrowed(text), Cow::Owned)
}
