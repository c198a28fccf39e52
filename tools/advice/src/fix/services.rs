//! What a trial has changed in one definition or update of a service.
use reports::analysis::fix::{Quantity, ServiceFix};
use sim_core::model::command::ServiceCreate;
use sim_core::model::{PortConfig, PublishMode, ServiceSpec};
use sim_core::proxy::traefik::keys::{PORT, Spelling};

use super::definition::Definition;
use super::{Steps, settings};
use crate::change::ServiceOption;

pub(super) fn compare(
    old: &ServiceCreate,
    new: &ServiceCreate,
    definition: &Definition<'_>,
    steps: &mut Steps,
) {
    let service = &new.spec.annotations.name;
    let specs = [&old.spec, &new.spec];
    compare_settings(specs, definition, steps);
    compare_ports(specs, definition, steps);
    compare_labels(specs, definition, steps);

    let [before, after] =
        specs.map(|spec| spec.task.placement.as_ref().map_or(&[][..], |all| &all.constraints));
    for (old, new) in replacements(before, after) {
        let fix = match (old, new.and_then(|new| new.strip_prefix("node.hostname=="))) {
            (None, Some(node)) => ServiceFix::Pin(node.to_owned()),
            _ => ServiceFix::Constraint { old: old.cloned(), new: new.cloned() },
        };
        steps.add_for(service, fix, definition.constraint(old, new, after));
    }
    let [before, after] =
        specs.map(|spec| spec.task.placement.as_ref().map_or(&[][..], |all| &all.preferences));
    for added in after.iter().filter(|preference| !before.contains(preference)) {
        let label = added.strip_prefix("node.labels.").unwrap_or(added).to_owned();
        steps.add_for(service, ServiceFix::Spread(label), [definition.preference(added, after)]);
    }

    let networks = |create: &ServiceCreate| create.networks.iter().map(|to| to.network.clone()).collect();
    let [before, after]: [Vec<String>; 2] = [old, new].map(networks);
    for left in before.iter().filter(|name| !after.contains(name)) {
        steps.add_for(
            service,
            ServiceFix::LeaveNetwork(left.clone()),
            definition.network(Some(left), None, &after),
        );
    }
    for joined in after.iter().filter(|name| !before.contains(name)) {
        let edits = definition.network(None, Some(joined), &after);
        steps.add_for(service, ServiceFix::JoinNetwork(joined.clone()), edits);
    }
    if old.spec.task.container.pull_options != new.spec.task.container.pull_options {
        steps.add_for(service, ServiceFix::RegistryAuth, [definition.flag("--with-registry-auth")]);
    }
}

/// The settings with a single value. Those of a new health check are one step.
fn compare_settings([old, new]: [&ServiceSpec; 2], definition: &Definition<'_>, steps: &mut Steps) {
    let service = &new.annotations.name;
    let has_new_check = health_test(old) != health_test(new);
    if has_new_check {
        let is_disabled = health_test(old).first().is_some_and(|word| word == "NONE");
        let enabled = definition.without_disabled_check().filter(|_| is_disabled);
        // Only the author of a program knows the command that queries it.
        let option = ServiceOption::HealthTest;
        let test = definition
            .setting((option.flag(), "your-check"), (option.stack_key(), "[CMD-SHELL, your-check]"));
        steps.add_for(service, ServiceFix::HealthCheck, enabled.into_iter().chain([test]));
    }
    for changed in settings::changed(old, new) {
        let is_of_check = matches!(
            changed.fix,
            ServiceFix::Amount(
                Quantity::HealthInterval | Quantity::HealthTimeout | Quantity::HealthStartPeriod,
                ..
            )
        );
        let edit = definition.setting((changed.flag, &changed.word), (changed.key, &changed.yaml));
        let fix = if has_new_check && is_of_check { ServiceFix::HealthCheck } else { changed.fix };
        steps.add_for(service, fix, [edit]);
    }
}

fn health_test(spec: &ServiceSpec) -> &[String] {
    spec.task.container.health.as_ref().map_or(&[], |health| &health.test)
}

fn compare_ports(specs: [&ServiceSpec; 2], definition: &Definition<'_>, steps: &mut Steps) {
    let [before, after] =
        specs.map(|spec| spec.endpoint.as_ref().map_or(&[][..], |endpoint| &endpoint.ports));
    for port in after.iter().filter(|port| !before.contains(port)) {
        let fix = match before.contains(&PortConfig { publish_mode: PublishMode::Host, ..port.clone() }) {
            true => ServiceFix::IngressMode,
            false => ServiceFix::Publish { published: port.published_port, target: port.target_port },
        };
        steps.add_for(&specs[1].annotations.name, fix, [definition.port(port, after)]);
    }
}

fn compare_labels([old, new]: [&ServiceSpec; 2], definition: &Definition<'_>, steps: &mut Steps) {
    for (key, value) in &new.annotations.labels {
        if old.annotations.labels.get(key) == Some(value) {
            continue;
        }
        let names_network = |spelling: Spelling| key.eq_ignore_ascii_case(&spelling.key("network"));
        let fix = if names_network(Spelling::Docker) || names_network(Spelling::Swarm) {
            ServiceFix::TraefikNetwork(value.clone())
        } else if key.to_ascii_lowercase().ends_with(PORT) {
            ServiceFix::TraefikPort(value.clone())
        } else {
            ServiceFix::Label(format!("{key}={value}"))
        };
        steps.add_for(&new.annotations.name, fix, [definition.label(key, value)]);
    }
}

/// The elements that only one of two lists has, in pairs as far as both have some.
fn replacements<'a>(old: &'a [String], new: &'a [String]) -> Vec<(Option<&'a String>, Option<&'a String>)> {
    let mut removed = old.iter().filter(|element| !new.contains(element));
    let mut added = new.iter().filter(|element| !old.contains(element));
    let mut pairs = Vec::new();
    loop {
        match (removed.next(), added.next()) {
            (None, None) => return pairs,
            pair => pairs.push(pair),
        }
    }
}
