//! Turns a stack or a dump into the scenario of a year of random host failures.
use std::sync::Arc;

use dumps::Dump;
use plans::audit::year::{FailureRates, Year};
use plans::audit::{AuditOptions, AuditTarget, AuditedStack};

use super::{LoadedStack, ScenarioSource, StackOptions, refusal};
use crate::failure::{CliError, catch_bug};
use crate::files::label;
use crate::progress;

pub(super) fn of_stack(
    stack: &LoadedStack,
    options: &StackOptions<'_>,
    rates: FailureRates,
) -> Result<ScenarioSource, CliError> {
    let name = options.name.or(stack.name.as_deref()).map_or_else(|| stack.folder_name(), str::to_owned);
    let client = stack.client();
    let mut audited = AuditedStack::new(&name, &stack.files, &client);
    audited.is_name_guessed = stack.is_guessed || stack.name.is_none();
    let cluster = Some(options.nodes.unwrap_or(stack.nodes).flags());
    let settings = AuditOptions { cluster, images: stack.images.clone(), ..AuditOptions::default() };
    let label = stack.paths.iter().map(|path| label(path)).collect::<Vec<_>>().join(",");
    let source = source(label, AuditTarget::Stacks(&[audited]), settings, rates)?;
    Ok(ScenarioSource { is_stack: true, stack_files: stack.written_files(), ..source })
}

pub(crate) fn of_dump(dump: &Dump, label: &str, rates: FailureRates) -> Result<ScenarioSource, CliError> {
    source(label.to_owned(), AuditTarget::Dump(dump), AuditOptions::default(), rates)
}

fn source(
    label: String,
    target: AuditTarget<'_>,
    settings: AuditOptions,
    rates: FailureRates,
) -> Result<ScenarioSource, CliError> {
    let work = || catch_bug(&label, || Year::new(target, settings, rates));
    let year = progress::counting("trying the deployment", progress::Unit::Steps, work)?.map_err(refusal)?;
    let text = year.text();
    Ok(ScenarioSource { year: Some(Arc::new(year)), ..ScenarioSource::new(label, None, text.into_bytes()) })
}
