//! What a plan says about unknown values.
use docker_commands::unknown::{Missing, Unknown, UnknownSetting};
use reports::counted;
use sim_core::kernel::SortedSet;
use stacks::Objects;

use crate::assumption::Assumption;
use crate::words::{key, list, plain};

/// The code of the assumption that lists all that is unknown.
pub const UNKNOWN: &str = "unknown";
/// The code of the assumption about unknown numbers of replicas.
pub(crate) const UNKNOWN_REPLICAS: &str = "unknown-replicas";
/// How many unknown values the line names. JSON has all.
const NAMES_MAX: usize = 6;

/// The line that lists all that is unknown. `has_before` is false for a first deployment.
pub fn summary(unknown: &Unknown, has_before: bool) -> Option<Assumption> {
    let all = unknown.all();
    let name = |missing: &&Missing| match missing {
        Missing::Variable(name) | Missing::Placeholder(name) => Some(plain(name)),
        Missing::File(path) => Some(plain(&unknown.show(path))),
        Missing::Unnamed(_) | Missing::Concealed(_) => None,
    };
    let subjects: Vec<String> = all.iter().filter_map(name).collect();
    let has_variables = all.iter().any(|missing| matches!(missing, Missing::Variable(_)));
    let help = if has_variables { " (--env-file sets variables)" } else { "" };
    let text = format!("{}{help}.", listing(&subjects, all.len(), has_before));
    (!all.is_empty()).then_some(Assumption { code: UNKNOWN, subjects, text })
}

/// The start of the line about unknown values: `Unknown: TAG, and 2 more`. `count` includes the values without a name.
pub fn listing(names: &[String], count: usize, has_before: bool) -> String {
    let mut names: Vec<String> = names.iter().take(NAMES_MAX).cloned().collect();
    match count - names.len() {
        0 => {}
        more if names.is_empty() => names.push(counted(more as u64, "variable")),
        more => names.push(format!("and {more} more")),
    }
    format!("Unknown{}: {}", if has_before { ", assumed unchanged" } else { "" }, names.join(", "))
}

/// The line about images whose tag is unknown, unless they change anyway.
pub(super) fn unknown_tags(
    new: &Objects,
    old: Option<&Objects>,
    stack: &str,
    unknown: &Unknown,
) -> Option<Assumption> {
    let mut subjects = Vec::new();
    let mut tags = SortedSet::new();
    for service in &new.services {
        let image = &service.task_template.container_spec.image;
        let last = image.rsplit('/').next().unwrap_or_default();
        let tag = last.split_once(':').map(|(_, tag)| tag).filter(|tag| *tag != "latest").unwrap_or(last);
        let is_same = |old: &Objects| {
            old.services
                .iter()
                .any(|old| old.name == service.name && old.task_template.container_spec.image == *image)
        };
        if unknown.has_word(tag) && old.is_none_or(is_same) {
            subjects.push(plain(key(stack, &service.name)));
            tags.insert(plain(&unknown.show(tag)));
        }
    }
    let tags: Vec<String> = tags.into_iter().collect();
    let changes = if tags.len() == 1 { "changes" } else { "change" };
    let text = format!("If {} {changes}, the tasks of {} are replaced.", list(&tags), list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "unknown-tag", subjects, text })
}

/// The line about services whose number of replicas is unknown, and was taken to be one.
pub(super) fn unknown_replicas(
    settings: &[UnknownSetting],
    objects: &Objects,
    stack: &str,
) -> Option<Assumption> {
    let is_unknown = |name: &&str| {
        settings.iter().any(|setting| setting.service == *name && setting.path == "deploy.replicas")
    };
    let single = objects
        .services
        .iter()
        .filter(|spec| spec.mode.replicated.as_ref().is_some_and(|mode| mode.replicas == Some(1)));
    let subjects: Vec<String> =
        single.map(|spec| key(stack, &spec.name)).filter(is_unknown).map(plain).collect();
    let text = format!("The unknown number of replicas of {} is assumed to be 1.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: UNKNOWN_REPLICAS, subjects, text })
}
