//! Keeps values that may be secret out of what a plan quotes from docker. Plans end up in pull requests and CI logs.
use std::collections::BTreeSet;

use sim_core::model::command::ServiceCreate;
use sim_core::model::spec::MountKind;
use sim_core::model::template::{self, TemplateError, TemplateValues};
use sim_core::model::{ContainerSpec, ExtendedFact, Labels, ProxyFact, ProxyProblem, Setup};
use sim_core::record::Recording;
use stacks::{ErrorKind, Location, StackError, StackFile};

use crate::findings::Finding;
use crate::inputs::Prepared;
use crate::readable::proxies::readable_setting;
use crate::readable::{HIDDEN, is_secret_key, readable_place};
use crate::words::plain;

/// The passages in which docker would quote a value of the services of a plan, and what stands for each.
pub(crate) struct Masks(BTreeSet<(String, String)>);

impl Masks {
    pub(crate) fn of(prepared: &Prepared) -> Self {
        let deploys = std::iter::once(&prepared.deploy).chain(&prepared.was);
        let existing = prepared.setup.initial.existing.services.iter();
        let existing = existing.flat_map(|service| std::iter::once(&service.create).chain(&service.previous));
        let services = deploys.flat_map(|deploy| &deploy.services).chain(existing);
        let mut masks = Masks::of_services(services.clone());
        services.for_each(|create| masks.add_places(&create.spec.task.container, &prepared.setup));
        masks
    }

    /// The values that the proxies of a run have complained about. Other complaints quote only names.
    pub(crate) fn of_proxies(recording: &Recording) -> Self {
        let mut masks = Masks(BTreeSet::new());
        for record in recording.extended_facts() {
            if let ExtendedFact::Proxy(ProxyFact::Notices { problem, name, .. }) = &record.fact
                && [ProxyProblem::InvalidValue, ProxyProblem::NotSimulated].contains(problem)
            {
                let shown = plain(&readable_setting(name));
                masks.0.insert((format!("\"{name}\""), format!("\"{shown}\"")));
            }
        }
        masks
    }

    /// The paths and addresses that come from the options of volume drivers.
    fn add_places(&mut self, container: &ContainerSpec, setup: &Setup) {
        for mount in container.mounts.iter().filter(|mount| mount.kind == MountKind::Volume) {
            let (_, place) = mount.place(setup);
            let readable = readable_place(&place);
            if place != mount.source && readable != place {
                self.0.insert((place.clone(), format!("{readable}{HIDDEN}")));
            }
        }
    }

    pub(crate) fn of_services<'a>(services: impl Iterator<Item = &'a ServiceCreate>) -> Self {
        let mut masks = Masks(BTreeSet::new());
        for create in services {
            masks.add(&create.spec.task.container);
        }
        masks
    }

    fn add(&mut self, container: &ContainerSpec) {
        for variable in &container.env {
            let Some((name, value)) = variable.split_once('=') else { continue };
            if self.add_template(value) {
                self.0.insert((format!("{variable:?}"), format!("\"{name}={HIDDEN}\"")));
            }
        }
        self.add_template(&container.hostname);
        if let Some(program) = container.command.first().or(container.args.first()) {
            self.0.insert((format!("exec: \"{program}\""), format!("exec: {HIDDEN}")));
            self.0.insert((format!("stat {program}:"), format!("stat {HIDDEN}:")));
        }
    }

    /// False if the template is valid, so that docker has no reason to quote it.
    fn add_template(&mut self, text: &str) -> bool {
        let Err(error) = template::expand(text, &TemplateValues::same("name", &Labels::new())) else {
            return false;
        };
        let reason = match error {
            TemplateError::Refused(_) => {
                "what follows `{{` in the value is not a valid template, or has an unknown field"
            }
            TemplateError::NotSimulated(_) => "only values, `index` and `join` are simulated in a template",
        };
        self.0.insert((error.to_string(), reason.to_owned()));
        true
    }

    pub(crate) fn apply(&self, text: &mut String) {
        // Longer passages come first, because they may contain shorter ones.
        let mut masks: Vec<&(String, String)> = self.0.iter().collect();
        masks.sort_by_key(|(passage, _)| std::cmp::Reverse(passage.len()));
        for (passage, mask) in masks {
            // Findings have spaces for control characters.
            for form in [passage, &plain(passage)] {
                if text.contains(form) {
                    *text = text.replace(form, mask);
                }
            }
        }
    }

    pub(crate) fn apply_to_finding(&self, finding: &mut Finding) {
        std::iter::once(&mut finding.text).chain(&mut finding.reasons).for_each(|text| self.apply(text));
    }
}

/// An error of a stack file without its line and the values that it quotes, if they may be secret.
pub(crate) fn in_error<'a>(
    error: &mut StackError,
    quotation: Option<&str>,
    files: impl Iterator<Item = &'a StackFile>,
) {
    let redacted = quotation.map(|quotation| error.message.replace(quotation, HIDDEN));
    // Any line of an env file may be secret.
    if let Some(message) = redacted.as_ref().filter(|_| error.kind == ErrorKind::File) {
        error.message.clone_from(message);
    }
    let Some(at) = &mut error.at else { return };
    let mut files = files.filter(|file| file.name == at.file);
    if !files.any(|file| may_be_secret(&String::from_utf8_lossy(&file.contents).replace('\0', ""), at.line)) {
        if error.kind == ErrorKind::Schema {
            hide_value_of_marked_key(at);
        }
        return;
    }
    let line = std::mem::replace(&mut at.excerpt, format!("{HIDDEN}: this line may contain a secret"));
    (at.mark, at.width) = (0, HIDDEN.len());
    if let Some(message) = redacted {
        error.message = message;
    }
    if error.kind == ErrorKind::Yaml {
        error.message = without_quotations(&error.message, &line);
        error.help = without_quotations(&error.help, &line);
    }
}

/// Hides the words that a text quotes from a line. Of a long line, only the start of such a word may be known.
fn without_quotations(text: &str, line: &str) -> String {
    let mut hidden = text.to_owned();
    for quote in ['\'', '`'] {
        for quotation in text.split(quote).skip(1).step_by(2) {
            let start: String = quotation.trim_start_matches('&').chars().take(8).collect();
            if quotation.contains(char::is_alphanumeric) && line.contains(&start) {
                hidden = hidden.replace(&format!("{quote}{quotation}{quote}"), HIDDEN);
            }
        }
    }
    hidden
}

/// A key that docker does not know may be a misspelt one whose values are secret.
fn hide_value_of_marked_key(at: &mut Location) {
    let Some((end, ':')) = at.excerpt.char_indices().nth(at.mark + at.width) else { return };
    if at.excerpt[end + 1..].trim().chars().any(|c| !c.is_ascii_digit()) {
        at.excerpt.replace_range(end + 1.., &format!(" {HIDDEN}"));
    }
}

/// True if a line, counted from 1, or a line that encloses it has a secret key. The file may not be valid YAML,
/// so this goes by indentation.
fn may_be_secret(text: &str, line: usize) -> bool {
    let lines: Vec<&str> = text.lines().take(line).collect();
    let mut depth = usize::MAX;
    for line in lines.into_iter().rev().filter(|line| !line.trim().is_empty()) {
        // The items of a list may be indented like its key.
        let indent = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
        if indent >= depth || depth != usize::MAX && line.trim_start().starts_with('#') {
            continue;
        }
        depth = indent;
        let mut words = line.split([' ', '\t', '{', ',', '"', '\'', ':', '\u{feff}']);
        if words.any(is_secret_key) {
            return true;
        }
    }
    false
}
