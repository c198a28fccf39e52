//! Puts the files' own words into a report, in place of the placeholders for unknown values.
use docker_commands::unknown::{Unknown, UnknownSetting};
use from_stack::fields::{Change, Field};
use from_stack::trial::ServicePlan;

use super::Plan;
use crate::findings::Finding;

/// Replaces all placeholders in a report.
pub(super) fn restore(report: &mut Plan, unknown: &Unknown) {
    if unknown.is_empty() {
        return;
    }
    let show = |text: &mut String| *text = unknown.show(text);
    for service in report.services.iter_mut().chain(&mut report.intended) {
        restore_service(service, unknown);
    }
    report.findings.iter_mut().for_each(|finding| restore_finding(finding, unknown));
    report.findings.iter_mut().for_each(|finding| show(&mut finding.claim));
    report.findings.iter_mut().filter_map(|finding| finding.at.as_mut()).for_each(|at| show(&mut at.excerpt));
    report.what_if.iter_mut().for_each(|case| show(&mut case.text));
    report.memory.iter_mut().for_each(|node| show(&mut node.node));
    show(&mut report.story);
    report.sites.iter_mut().flat_map(|list| &mut list.sites).for_each(|site| show(&mut site.name));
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

/// Restores the path and the values of a field. A variable that stands for a missing env file becomes `env_file`.
fn restore_field(field: &mut Field, service: &str, unknown: &Unknown) {
    if let Some(file) = field.path.strip_prefix("environment.").and_then(|name| unknown.file_of(name)) {
        let none = "none".to_owned();
        let file = file.to_owned();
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
