//! Tasks that stay in a state before Running although no filter of the scheduler is in their way.
use docker_api::Network;
use sim_core::model::TaskState;
use sim_core::model::obstacle::{Obstacle, ObstacleKind};

use crate::doctor::Topic;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;

pub(super) const NEW: Kind = Kind {
    code: "stuck-new",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "Tasks of {services} stay in the state New: they get no addresses or ports.",
    causes: &[
        (
            "A network has no free address, or no subnet. The log of the leader names it.",
            "journalctl -u docker --grep allocat -n 20",
        ),
        ("The ingress network is missing.", "docker network ls --filter driver=overlay"),
    ],
    advice: Advice::Table(Obstacle::NoAddress),
};

pub(super) const PENDING: Kind = Kind {
    code: "stuck-pending",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "Tasks of {services} stay Pending.",
    causes: &[(
        "The scheduler no longer looks at a pending task once its service has been updated or deployed again.",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text("Replace the tasks with `docker service update --force`."),
};

pub(super) const START: Kind = Kind {
    code: "stuck-starting",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "Tasks of {services} do not get started on {nodes}.",
    causes: &[
        ("While it is Preparing, the pull is slow or hangs.", "ssh {node} docker pull {image}"),
        (
            "While it is Starting, its health check has not passed yet.",
            "docker service logs --tail 30 {service}",
        ),
        ("The engine hangs, for example on a mount or a network.", "ssh {node} journalctl -u docker -n 50"),
    ],
    advice: Advice::Text("End what the task waits for."),
};

pub(super) fn kind(state: TaskState) -> &'static Kind {
    [(TaskState::New, &NEW), (TaskState::Pending, &PENDING)]
        .into_iter()
        .find(|(known, _)| *known == state)
        .map_or(&START, |(_, kind)| kind)
}

/// Narrows the causes down to the state in which the tasks are stuck, and adds repairs. `free` is the ID of a node that
/// passes all filters.
pub(super) fn explain(group: &Group<'_, '_>, free: Option<&str>, draft: &mut Draft) {
    let state = group.task().state;
    if let Some(node) = free {
        draft.row.text +=
            &format!(" {} could take one now, as far as the dump shows.", group.case.hostname(node));
    }
    let networks = &group.case.dump.networks;
    let mut attached =
        networks.iter().filter(|network| super::subnets::is_attached(group.case, group.service(), network));
    let is_unallocated = |network: &&Network| {
        network.driver.is_empty() || network.driver == "overlay" && network.ipam.config.is_empty()
    };
    if let Some(network) = attached.find(is_unallocated).filter(|_| state == TaskState::New) {
        draft.set_cause(format!("The network {} has not got a subnet: the address pool is used up, or its subnet overlaps another one.", network.name));
        if network.ingress {
            "Create the ingress network again, with a subnet that overlaps no other. No service may publish a port meanwhile.".clone_into(&mut draft.advice);
        } else {
            draft.candidates.extend(super::subnets::relocation(group, network));
        }
    } else if state == TaskState::Pending {
        draft.candidates.push(group.updates("Replace the tasks.", &["--force"]));
    } else {
        keep_causes_of(group.task().obstacle(), draft);
    }
}

/// Drops the causes of a slow start that belong to another obstacle.
pub(super) fn keep_causes_of(obstacle: Option<ObstacleKind>, draft: &mut Draft) {
    if draft.row.code == START.code {
        let mut applies =
            [obstacle == Some(ObstacleKind::Pull), obstacle == Some(ObstacleKind::HealthCheck), true]
                .into_iter();
        draft.row.causes.retain(|_| applies.next() == Some(true));
    }
}
