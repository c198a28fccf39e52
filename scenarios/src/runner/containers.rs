//! The condition on the standalone containers that have a label.
use sim_core::View;
use sim_core::cluster::view::standalone_containers;

use super::observation::Check;
use crate::ContainerCount;
use crate::declared::Reason;
use crate::words::{Words, words};

pub(super) fn check(count: &ContainerCount, view: View<'_>) -> Check {
    let ContainerCount { label, hosts, alive } = count;
    let (name, wanted_value) =
        label.split_once('=').map_or((&**label, None), |(name, value)| (name, Some(value)));
    let (mut running, mut has_existed) = (0, false);
    for container in standalone_containers(view) {
        let actual_value = container.spec.task.container.labels.get(name);
        if actual_value.is_some_and(|actual_value| wanted_value.is_none_or(|wanted| actual_value == wanted)) {
            has_existed = true;
            running += u64::from(container.runs() && (hosts.is_empty() || hosts.contains(&container.host)));
        }
    }
    let reason = (!has_existed && alive.contain(0)).then(|| {
        Reason::new(words!("untested-no-container", label = &**label), words!("untested-no-container.fix"))
    });
    Check::count(*alive, "count-containers", running).without_evidence(reason)
}
