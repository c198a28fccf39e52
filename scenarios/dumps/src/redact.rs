//! Removes from the objects of a dump what may be secret: the values of environment variables, and credentials in
//! commands, labels and options.
use std::collections::BTreeMap;

use sim_core::model::command::STACK_IMAGE_LABEL;
use stacks::api;

use super::credentials::{self, REMOVED};

/// If values that may be secret are copied from a dump.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Values {
    /// Variables, labels and arguments lose values that may be secret, and configs their content.
    #[default]
    Remove,
    /// Everything is copied.
    Keep,
}

impl super::Dump {
    /// A copy without values that may be secret. Specs are left to [`service`], since tasks are told apart by them.
    pub(super) fn redacted_except_specs(&self) -> Self {
        let mut dump = self.clone();
        let placements = self.services.iter().map(|service| &service.spec.task_template.placement);
        let constraints: Vec<&String> = placements.flat_map(|placement| &placement.constraints).collect();
        for node in &mut dump.nodes {
            for labels in [&mut node.spec.labels, &mut node.description.engine.labels] {
                // A value that a constraint asks for decides where tasks run, and stands in the file anyway.
                let is_asked_for = |name: &str, value: &str| {
                    constraints
                        .iter()
                        .any(|constraint| constraint.contains(name) && constraint.contains(value))
                };
                pairs_except(labels, &is_asked_for);
            }
        }
        for network in &mut dump.networks {
            pairs(&mut network.labels);
            pairs(&mut network.options);
        }
        for secret in &mut dump.secrets {
            pairs(&mut secret.labels);
            secret.data.clear();
            secret.driver.iter_mut().for_each(|driver| pairs(&mut driver.options));
        }
        for config in &mut dump.configs {
            pairs(&mut config.labels);
            config.data.clear();
        }
        for task in &mut dump.tasks {
            task.status.err = credentials::in_text(&task.status.err);
        }
        dump
    }
}

/// Redacts a service spec.
pub(super) fn service(spec: &mut api::ServiceSpec) {
    pairs(&mut spec.labels);
    let task = &mut spec.task_template;
    let container = &mut task.container_spec;
    pairs(&mut container.labels);
    for variable in &mut container.env {
        if let Some((name, _)) = variable.split_once('=') {
            *variable = format!("{name}={REMOVED}");
        }
    }
    // The entry point can end with a flag whose value is the first argument.
    let mut line = [container.command.as_slice(), &container.args].concat();
    credentials::in_arguments(&mut line);
    container.args = line.split_off(container.command.len());
    container.command = line;
    if let Some(check) = &mut container.healthcheck {
        credentials::in_arguments(&mut check.test);
    }
    for volume in container.mounts.iter_mut().filter_map(|mount| mount.volume_options.as_mut()) {
        pairs(&mut volume.labels);
        volume.driver_config.iter_mut().for_each(|driver| pairs(&mut driver.options));
    }
    task.log_driver.iter_mut().for_each(|driver| pairs(&mut driver.options));
    task.networks.iter_mut().for_each(|network| pairs(&mut network.driver_opts));
}

fn pairs(pairs: &mut BTreeMap<String, String>) {
    // A deployment compares this label with its image, whose digest looks like a key.
    pairs_except(pairs, &|name, _| name == STACK_IMAGE_LABEL);
}

fn pairs_except(pairs: &mut BTreeMap<String, String>, is_kept: &dyn Fn(&str, &str) -> bool) {
    for (name, value) in pairs {
        if !is_kept(name, value) {
            *value = credentials::in_pair(name, value);
        }
    }
}
