//! Reads the files of one stack outside a plan, and compares the refusals of two versions.
use std::sync::Arc;

use docker_commands::unknown::{OldSide, ReadOptions, Reader, Side, Unknown};
use scenarios::{deploy_of_objects, stack_deploy};
use sim_core::model::command::StackDeploy;
use stacks::{Client, ErrorKind, Objects, Stack, StackError, StackFile};

use super::Inputs;

/// A reader of the new and the old files. `is_deployed` says that the files run already.
pub(super) fn reader<'a>(
    client: &'a Client<'a>,
    inputs: &'a Inputs,
    sides: [&[StackFile]; 2],
    is_deployed: bool,
) -> Reader<'a> {
    let old = OldSide {
        history: inputs.history.as_deref(),
        folder: inputs.old_folder.as_deref(),
        variables: &inputs.old_variables,
        added_variables: &inputs.added_variables,
    };
    let options = ReadOptions {
        allows_unknown: inputs.allows_unknown,
        secret_lines: Some(|text| masking::secret_lines(text).collect()),
        old: Some(old),
    };
    Reader::new(client, options, sides, is_deployed)
}

/// True if the client refuses the old and the new files for the same mistake, wherever its line has moved.
pub fn has_same_refusal(
    name: &str,
    [new, old]: [&[StackFile]; 2],
    client: &Client<'_>,
    inputs: &Inputs,
) -> bool {
    let reader = reader(client, inputs, [new, old], false);
    let mistake = |side, files: &[StackFile]| {
        let read = reader.stack(side, files);
        let read =
            read.and_then(|(stack, _)| deploy_of_objects(name, &stack, reader.objects(side, &stack, name)?));
        let StackError { kind, message, at, .. } = read.err()?;
        // A message about YAML has the number of a line, and does not say what is in it.
        Some((kind, at.filter(|_| kind == ErrorKind::Yaml).map_or(message, |at| at.excerpt)))
    };
    !old.is_empty() && mistake(Side::New, new).is_some_and(|new| Some(new) == mistake(Side::Old, old))
}

/// Refuses a name that docker refuses, before any file is read.
pub(super) fn check_name(name: &str) -> Result<(), StackError> {
    let empty = StackFile { name: String::new(), contents: b"services: {}".to_vec() };
    stack_deploy(name, &[empty], &Client::without_files()).map(drop)
}

/// A stack that is read on its own.
pub struct ReadStack {
    pub stack: Arc<Stack>,
    pub objects: Objects,
    pub deploy: StackDeploy,
}

/// Reads files that are taken to be deployable, with placeholders for what is unknown. These are added to `unknown`, which
/// several stacks can share. [`Unknown::show`] turns them back into what the files have.
pub fn read_stack(
    name: &str,
    files: &[StackFile],
    client: &Client<'_>,
    unknown: &mut Unknown,
) -> Result<ReadStack, StackError> {
    check_name(name)?;
    let inputs = Inputs::tolerant();
    let reader = reader(client, &inputs, [files, &[]], true);
    reader.unknown.replace(std::mem::take(unknown));
    let read = reader.stack(Side::New, files).and_then(|(stack, settings)| {
        reader.unknown.borrow_mut().settings.extend(settings);
        let objects = reader.objects(Side::New, &stack, name)?;
        Ok(ReadStack {
            deploy: deploy_of_objects(name, &stack, objects.clone())?,
            objects,
            stack: Arc::new(stack),
        })
    });
    let read = read.map_err(|error| super::refusal::printable(error, files, &reader));
    *unknown = reader.unknown.into_inner();
    read
}
