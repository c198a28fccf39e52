//! Settings that protect a service are gone, or environment variables have become empty.
use from_stack::fields::Change;
use from_stack::words::{list, variable_name};
use reports::plural;
use sim_core::model::ServiceSpec;

use crate::findings::commands::disables_check;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "setting-removed",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a limit, reservation, constraint or health check is gone, or an environment variable is empty",
        "A note if the change itself removes the setting",
    ],
    find: |evidence| deployed::each(evidence, removed_settings),
};

/// Reports removed resource settings, constraints and health checks, and variables that have become empty.
fn removed_settings(service: &DeployedService<'_>) -> Option<Finding> {
    const PROTECTION: [&str; 3] = ["deploy.resources", "deploy.placement.constraints", "healthcheck.test"];
    let name = service.name;
    let is_protection = |path: &str| PROTECTION.iter().any(|start| path.starts_with(start));
    let gone = service
        .plan
        .fields
        .iter()
        .filter(|field| field.change == Change::Removed && is_protection(&field.path));
    let mut gone: Vec<String> = gone.map(|field| field.path.clone()).collect();
    let variables = |spec: &ServiceSpec, is_empty: bool| -> Vec<String> {
        let entries = spec.task.container.env.iter().filter_map(|variable| variable.split_once('='));
        let wanted = entries.filter(|(_, value)| value.is_empty() == is_empty);
        wanted.map(|(name, _)| variable_name(name)).collect()
    };
    let before = service.before?;
    let after = service.outcomes[0].after.as_ref()?;
    // What a failed update has added never protected it.
    let since_working = from_stack::fields::differences(before, after, &|id| format!("{id:?}"));
    gone.retain(|path| since_working.iter().any(|field| field.path == *path));
    if disables_check(&before.task.container) {
        gone.retain(|path| path != "healthcheck.test");
    }
    let formerly_set = variables(before, false);
    let empty: Vec<String> =
        variables(after, true).into_iter().filter(|name| formerly_set.contains(name)).collect();
    let mut texts = Vec::new();
    if !gone.is_empty() {
        let them = plural(gone.len() as u64, "it", "them");
        texts.push(format!("{name} loses {}: the file does not have {them}.", list(&gone)));
    }
    if !empty.is_empty() {
        let (verb, pronoun) = if empty.len() == 1 { ("is", "it") } else { ("are", "they") };
        let variable = plural(empty.len() as u64, "variable", "variables");
        texts.push(format!(
            "The environment {variable} {} of {name} {verb} empty now: {verb} {pronoun} set where docker runs?",
            list(&empty)
        ));
    }
    let text = texts.join(" ");
    // Only a dump can have a setting that the author of the files does not know of.
    let level = if empty.is_empty() && service.prepared.was.is_some() { Level::Note } else { KIND.level };
    (!text.is_empty())
        .then(|| KIND.finding(Some(name), text).at_level(level).caused_by([gone, empty].concat().join(" ")))
}
