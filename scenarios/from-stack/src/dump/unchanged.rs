//! What looks like a change in the cluster of a dump although the file is the one that is deployed.
use std::sync::Arc;

use dumps::Dump;
use sim_core::kernel::SortedSet;
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::ExistingService;
use sim_core::model::spec::{ContainerOptions, DEFAULT_MONITOR};
use sim_core::model::{TaskSpec, UpdateConfig};
use stacks::Objects;

use crate::specs::{restart_policy, stop_grace_period};

/// Only tasks show which IDs the networks `host` and `bridge` have. A service without tasks is on such a network if the
/// stack says so, and the dump has other networks but not this one.
pub(crate) fn name_predefined_networks(dump: &mut Dump, objects: &Objects) {
    let listed: SortedSet<&String> = dump.networks.iter().map(|network| &network.id).collect();
    for spec in objects.services.iter().filter(|_| !listed.is_empty()) {
        let Some(deployed) = dump.services.iter_mut().find(|service| service.spec.name == spec.name) else {
            continue;
        };
        for (dumped, written) in
            deployed.spec.task_template.networks.iter_mut().zip(&spec.task_template.networks)
        {
            if matches!(written.target.as_str(), "host" | "bridge") && !listed.contains(&dumped.target) {
                dumped.target.clone_from(&written.target);
            }
        }
    }
}

/// `docker service inspect` fills in defaults, and only tasks show whether they were written out. Without a task, they are
/// taken to be written as in the deployment.
pub(crate) fn adopt_defaults(service: &mut ExistingService, deploy: &StackDeploy) {
    let name = &service.create.spec.annotations.name;
    let deployed = deploy.services.iter().find(|create| create.spec.annotations.name == *name);
    if let Some(deployed) = deployed {
        // An update in progress only goes on if the whole spec is the same.
        let filled = |config: Option<UpdateConfig>| {
            config
                .map(|config| UpdateConfig {
                    monitor: config.monitor.filter(|time| !time.is_zero()).or(Some(DEFAULT_MONITOR)),
                    ..config
                })
                .unwrap_or_default()
        };
        let spec = &mut service.create.spec;
        for (dumped, written) in
            [(&mut spec.update, deployed.spec.update), (&mut spec.rollback, deployed.spec.rollback)]
        {
            if filled(*dumped) == filled(written) {
                *dumped = written;
            }
        }
    }
    let Some(written) = deployed.filter(|_| service.tasks.is_empty()).map(|create| &*create.spec.task) else {
        return;
    };
    let amounts = |task: &TaskSpec| {
        let resources = task.resources.clone().unwrap_or_default();
        (resources.limits.unwrap_or_default(), resources.reservations.unwrap_or_default())
    };
    let task = Arc::make_mut(&mut service.create.spec.task);
    if stop_grace_period(&task.container) == stop_grace_period(&written.container) {
        task.container.stop_grace_period = written.container.stop_grace_period;
    }
    if restart_policy(task) == restart_policy(written) {
        task.restart = written.restart;
    }
    if amounts(task) == amounts(written) {
        task.resources.clone_from(&written.resources);
    }
    let mut options = ContainerOptions::of(&task.container);
    options.init = options.init.or(ContainerOptions::of(&written.container).init.filter(|init| !init));
    task.container.other = options.to_text();
}
