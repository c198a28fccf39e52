//! Several tasks of a database, a cache or a broker answer to one name, and each has data of its own.
use from_stack::words::key;
use scenarios::profile::names::{has_store_image, has_word};
use scenarios::profile::{Clue, Statement, data_of};
use scenarios::sites::calls;
use sim_core::model::ServiceMode;
use sim_core::model::command::ServiceCreate;

use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "separate-stores",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "a database or a broker has several tasks with data of their own behind one name, and nothing shows that they form a cluster",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// Words in the image, the variables or the command of a store whose tasks find each other.
const CLUSTER_WORDS: [&str; 22] = [
    "cluster",
    "discovery",
    "ensemble",
    "galera",
    "join",
    "master",
    "patroni",
    "peer",
    "peers",
    "primary",
    "quorum",
    "replica",
    "replicaof",
    "replication",
    "replset",
    "routes",
    "seed",
    "seeds",
    "sentinel",
    "slave",
    "slaveof",
    "tasks",
];

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    let stores: Vec<(&ConfiguredService<'_>, u64)> =
        services.iter().filter_map(|service| Some((service, separate_tasks(service)?))).collect();
    let Some(source) = stores.first().and_then(|(service, _)| service.context.source) else {
        return Vec::new();
    };
    let calls = calls::with_commands(&source.deploy.services.iter().collect::<Vec<&ServiceCreate>>());
    let finding = |(service, tasks): (&ConfiguredService<'_>, u64)| {
        let name = &service.after.annotations.name;
        // A caller of `tasks.NAME` gets all addresses, and may well choose among them.
        let mut by_name = calls
            .iter()
            .filter(|call| call.service == *name && call.caller != *name && !call.host.starts_with("tasks."));
        let dependent = || Statement::of(service.after, service.context.setup)?.dependent.as_ref();
        let caller = by_name.next().map(|call| &call.caller).or_else(dependent)?;
        Some(describe(service, tasks, key(&source.deploy.stack, caller)))
    };
    stores.into_iter().filter_map(finding).collect()
}

/// The number of tasks of a store, if there are several and nothing joins them.
fn separate_tasks(service: &ConfiguredService<'_>) -> Option<u64> {
    let (spec, container) = (service.after, service.container());
    let tasks = match spec.mode {
        ServiceMode::Replicated { replicas } => replicas,
        ServiceMode::Global => service.eligible_nodes() as u64,
        ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob => return None,
    };
    let data = data_of(spec, service.context.setup);
    // A cache may well be split on purpose, and `two-on-one-volume` is about tasks that share their files.
    let has_own_data = (data.value.matters() || data.clue == Clue::NoVolume)
        && service.data_mounts(spec).iter().all(|data_mount| data_mount.place.is_local());
    let mut settings =
        [&container.image].into_iter().chain(&container.env).chain(&container.command).chain(&container.args);
    let is_stated =
        Statement::of(spec, service.context.setup).is_some_and(|stated| stated.concurrent == Some(true));
    let may_form_cluster = is_stated || settings.any(|text| has_word(text, &CLUSTER_WORDS));
    (tasks > 1 && has_store_image(spec) && has_own_data && !may_form_cluster).then_some(tasks)
}

fn describe(service: &ConfiguredService<'_>, tasks: u64, caller: &str) -> Finding {
    let is_global = service.after.mode == ServiceMode::Global;
    let text = claim(
        format!("{} is {tasks} separate stores behind one name", service.name),
        &format!(": each connection from {caller} can reach other data."),
    );
    let remedy = "Find the task with the data that you need, and keep one pinned replica there. If \
                  they do form a cluster, write `x-swarm-sim: {concurrent: true}` in the service.";
    service
        .finding(&KIND, text, &["No variable or option joins its tasks.", remedy])
        .at_keys(&["deploy", if is_global { "mode" } else { "replicas" }])
}
