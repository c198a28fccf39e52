//! Docker ignores a key of the file.
use from_stack::words::{list, plain};
use sim_core::model::constraint::label_name;
use sim_core::model::spec::ContainerOptions;
use stacks::Stack;

use crate::findings::configured::ConfiguredService;
use crate::findings::{Evidence, Finding, Kind, Level, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "key-ignored",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "docker ignores a key, such as `devices` or `depends_on`",
        "A problem for `tmpfs` with `read_only`, and a note where little follows",
    ],
    find: |evidence| [settings::in_plan(evidence, rule), of_networks(evidence)].concat(),
};

/// The keys without which a container runs differently, each with what follows or helps.
const SIGNIFICANT_KEYS: [(&str, &str); 13] = [
    ("cgroup_parent", "its containers stay in the default cgroup"),
    ("cgroupns_mode", "its containers get the default of the engine"),
    ("devices", "its containers cannot open these devices"),
    ("domainname", "its containers get no domain name"),
    ("ipc", "its containers keep their own shared memory"),
    ("mac_address", "each task gets a new address"),
    (
        "network_mode",
        "it runs on the networks of the stack. For those of the host, attach the external network `host`",
    ),
    ("pid", "its containers see only their own processes"),
    ("privileged", "its containers run without privileges. `cap_add` does work"),
    ("security_opt", "its containers get the default profiles"),
    ("shm_size", "/dev/shm keeps its 64 MB. Mount a `type: tmpfs` there under `volumes`"),
    ("tmpfs", "it writes these files to disk. Write `type: tmpfs` under `volumes`"),
    ("userns_mode", "its containers get the default of the engine"),
];

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    let Some(context) = services.first().map(|service| service.context) else { return Vec::new() };
    let keys = context.source.map(|source| source.stack.ignored_keys()).unwrap_or_default();
    let old_keys = context.was_stack.map(Stack::ignored_keys);
    let of_service = |service: &ConfiguredService<'_>| {
        let finding = |pair: &(String, String)| {
            let is_added = old_keys.as_ref().map_or(service.before.is_none(), |old| !old.contains(pair));
            let key = &pair.1;
            let (level, effect) = effect(service, &pair.1, is_added)?;
            let text = claim(format!("Swarm ignores `{key}` of {}", service.name), &format!(": {effect}."));
            Some(service.finding(&KIND, text, &[]).at_keys(&[key]).about(key).at_level(level))
        };
        keys.iter().filter(|(name, _)| name == service.key).filter_map(finding).collect::<Vec<_>>()
    };
    services.iter().flat_map(of_service).chain(services.iter().flat_map(of_preferences)).collect()
}

/// Reports the placement preferences that name no label.
fn of_preferences(service: &ConfiguredService<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for preference in service.after.task.placement.iter().flat_map(|placement| &placement.preferences) {
        let is_label =
            ["node.labels.", "engine.labels."].iter().any(|prefix| label_name(preference, prefix).is_some());
        if !is_label {
            let text = claim(
                format!("Swarm ignores `spread: {}` of {}", plain(preference), service.name),
                ": it only spreads over `node.labels.NAME` and `engine.labels.NAME`.",
            );
            findings.push(
                service
                    .finding(&KIND, text, &[])
                    .at_keys(&["deploy", "placement", "preferences"])
                    .about(preference),
            );
        }
    }
    findings
}

/// The level and the consequence of an ignored `key`. `None` if it is not worth a finding. `is_added` says that this
/// change adds the key.
fn effect(service: &ConfiguredService<'_>, key: &str, is_added: bool) -> Option<(Level, &'static str)> {
    if key == "tmpfs" && ContainerOptions::of(service.container()).read_only {
        let effect = "with `read_only`, it cannot write to these paths. Write `type: tmpfs` under `volumes`";
        return Some((Level::Problem, effect));
    }
    if let Some((_, effect)) = SIGNIFICANT_KEYS.into_iter().find(|(known, _)| *known == key) {
        return Some((KIND.level, effect));
    }
    // Despite its warning, the client takes `restart` unless `restart_policy` is set.
    let keeps_policy = service.before.is_some_and(|before| before.task.restart == service.after.task.restart);
    match key {
        // Most files have some of these, so they are only worth a line when they are added.
        _ if !is_added => None,
        "depends_on" => Some((
            if service.before.is_some() { KIND.level } else { Level::Note },
            "it starts at once, and does not wait for its dependencies",
        )),
        "links" | "external_links" => {
            Some((KIND.level, "it finds only the services on its networks, by their names"))
        }
        "container_name" => Some((Level::Note, "other containers cannot reach it by that name")),
        "restart" if keeps_policy => Some((Level::Note, "its restart policy stays as it is")),
        _ => None,
    }
}

/// Reports the existing networks whose options the files change.
fn of_networks(evidence: &Evidence<'_>) -> Vec<Finding> {
    let finding = |(network, options): &(String, Vec<&'static str>)| {
        let name = plain(network);
        let options = list(options);
        let text = claim(
            format!("The network {name} exists and keeps its {options}"),
            ": docker does not change networks.",
        );
        let key = from_stack::words::key(&evidence.runs.prepared.deploy.stack, network);
        KIND.finding(None, text).at_keys(&["networks", key]).about(network)
    };
    evidence.runs.outcomes[0].ignored_network_options.iter().map(finding).collect()
}
