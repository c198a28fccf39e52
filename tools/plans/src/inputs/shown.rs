//! What a plan says about unknown values: the files' own words instead of the stand-ins, and a line that lists them.
use std::collections::BTreeSet;

use reports::counted;
use stacks::Objects;

use crate::assumption::Assumption;
use crate::fields::{Change, Field};
use crate::findings::Finding;
use crate::plan::ServicePlan;
use crate::report::PlanReport;
use crate::unknown::{Missing, Unknown, UnknownSetting};
use crate::words::{key, list, plain};

/// The code of the assumption that lists all that is unknown.
const CODE: &str = "unknown";
/// How many unknown values the line names. JSON has all.
const NAMES_MAX: usize = 6;

/// The line that lists all that is unknown. `has_before` is false for a first deployment.
pub(crate) fn summary(unknown: &Unknown, has_before: bool) -> Option<Assumption> {
    let all = unknown.all();
    let name = |missing: &&Missing| match missing {
        Missing::Variable(name) | Missing::Placeholder(name) => Some(plain(name)),
        Missing::File(path) => Some(plain(&unknown.show(path))),
        Missing::Unnamed(_) => None,
    };
    let subjects: Vec<String> = all.iter().filter_map(name).collect();
    let has_variables = all.iter().any(|missing| matches!(missing, Missing::Variable(_)));
    let help = if has_variables { " (--env-file sets variables)" } else { "" };
    let text = format!("{}{help}.", listing(&subjects, all.len(), has_before));
    (!all.is_empty()).then_some(Assumption { code: CODE, subjects, text })
}

/// The assumptions of several plans, with one line for all that is unknown in them.
pub(crate) fn merged(reports: &[&PlanReport]) -> Vec<Assumption> {
    let mut all: Vec<Assumption> = reports.iter().flat_map(|report| report.assumptions.clone()).collect();
    let lines = || all.iter().filter(|assumption| assumption.code == CODE);
    let subjects: BTreeSet<String> = lines().flat_map(|line| line.subjects.clone()).collect();
    if lines().count() > 1 && !subjects.is_empty() {
        let subjects: Vec<String> = subjects.into_iter().collect();
        let has_before = reports.iter().any(|report| !report.plan.is_new);
        let text = format!("{}.", listing(&subjects, subjects.len(), has_before));
        all.retain(|assumption| assumption.code != CODE);
        all.insert(0, Assumption { code: CODE, subjects, text });
    }
    all
}

/// `count` includes what has no name.
pub(crate) fn listing(names: &[String], count: usize, has_before: bool) -> String {
    let mut names: Vec<String> = names.iter().take(NAMES_MAX).cloned().collect();
    match count - names.len() {
        0 => {}
        more if names.is_empty() => names.push(counted(more as u64, "variable")),
        more => names.push(format!("and {more} more")),
    }
    format!("Unknown{}: {}", if has_before { ", and taken to stay the same" } else { "" }, names.join(", "))
}

/// The line about images whose tag is unknown, unless they change anyway.
pub(super) fn unknown_tags(
    new: &Objects,
    old: Option<&Objects>,
    stack: &str,
    unknown: &Unknown,
) -> Option<Assumption> {
    let (mut subjects, mut tags) = (Vec::new(), BTreeSet::new());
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
    let is_unknown =
        |name: &&str| settings.iter().any(|own| own.service == *name && own.path == "deploy.replicas");
    let single = objects
        .services
        .iter()
        .filter(|spec| spec.mode.replicated.as_ref().is_some_and(|mode| mode.replicas == Some(1)));
    let subjects: Vec<String> =
        single.map(|spec| key(stack, &spec.name)).filter(is_unknown).map(plain).collect();
    let text = format!("The unknown number of replicas of {} is assumed to be 1.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "unknown-replicas", subjects, text })
}

/// Replaces all stand-ins in a report.
pub(crate) fn restore(report: &mut PlanReport, unknown: &Unknown) {
    if unknown.is_empty() {
        return;
    }
    let show = |text: &mut String| *text = unknown.show(text);
    let plan = &mut report.plan;
    plan.services
        .iter_mut()
        .chain(&mut report.intended)
        .for_each(|service| restore_service(service, unknown));
    let reported = report.findings.iter_mut().map(|reported| &mut reported.finding);
    plan.findings.iter_mut().chain(reported).for_each(|finding| restore_finding(finding, unknown));
    report.findings.iter_mut().filter_map(|finding| finding.at.as_mut()).for_each(|at| show(&mut at.excerpt));
    plan.what_if.iter_mut().for_each(|case| show(&mut case.text));
    plan.memory.iter_mut().for_each(|node| show(&mut node.node));
    show(&mut plan.story);
    report.known_images.iter_mut().for_each(show);
    for assumption in &mut report.assumptions {
        assumption.subjects.iter_mut().chain([&mut assumption.text]).for_each(show);
    }
}

fn restore_service(service: &mut ServicePlan, unknown: &Unknown) {
    service.image = unknown.show(&service.image);
    service.nodes.iter_mut().for_each(|node| *node = unknown.show(node));
    service.ports.retain(|port| !unknown.is_port(*port));
    service.fields.iter_mut().for_each(|field| restore_field(field, &service.name, unknown));
}

fn restore_field(field: &mut Field, service: &str, unknown: &Unknown) {
    if let Some(file) = field.path.strip_prefix("environment.").and_then(|name| unknown.file_of(name)) {
        let (none, file) = ("none".to_owned(), file.to_owned());
        field.values = Some(if field.change == Change::Added { (none, file) } else { (file, none) });
        "env_file".clone_into(&mut field.path);
    }
    let written = |settings: &[UnknownSetting]| {
        let setting =
            settings.iter().rfind(|setting| setting.service == service && setting.path == field.path);
        setting.map(|setting| setting.text.clone())
    };
    let written = [written(&unknown.old_settings), written(&unknown.settings)];
    if let Some((old, new)) = &mut field.values {
        for (value, written) in [old, new].into_iter().zip(written) {
            *value = unknown.show(written.as_ref().unwrap_or(value));
        }
    }
    field.path = unknown.show(&field.path);
}

fn restore_finding(finding: &mut Finding, unknown: &Unknown) {
    let nodes =
        finding.nodes.iter_mut().flat_map(|reason| reason.names.iter_mut().chain([&mut reason.detail]));
    let settings = finding.advice.iter_mut().flat_map(|advice| &mut advice.settings);
    let settings = settings.map(|setting| &mut setting.value);
    for text in std::iter::once(&mut finding.text).chain(&mut finding.reasons).chain(nodes).chain(settings) {
        *text = unknown.show(text);
    }
}
