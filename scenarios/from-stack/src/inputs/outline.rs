//! What a command needs to know about a stack before it is deployed: its stated name, its services and their images.
use docker_commands::unknown::Side;
use sim_core::kernel::SortedSet;
use stacks::{Client, Stack, StackFile};

use super::reader::reader;
use super::{Inputs, stated};

/// The name under `x-swarm-sim`. None if there is no valid one, or docker refuses the files.
#[must_use]
pub fn stated_name(files: &[StackFile], client: &Client<'_>) -> Option<String> {
    if !files.iter().any(|file| searchable_text(file).contains(stated::KEY)) {
        return None;
    }
    stated::name(&read(files, client)?)
}

/// The services as the files name them. Empty if docker refuses the files.
#[must_use]
pub fn service_keys(files: &[StackFile], client: &Client<'_>) -> Vec<String> {
    let keys = read(files, client).map(|stack| stack.service_keys()).unwrap_or_default();
    let services: SortedSet<String> = keys.into_iter().map(|(service, _)| service).collect();
    services.into_iter().collect()
}

/// The images of the services. Empty if docker refuses the files.
#[must_use]
pub fn service_images(files: &[StackFile], client: &Client<'_>) -> Vec<String> {
    read(files, client).map(|stack| stack.images()).unwrap_or_default()
}

/// A text in which the ASCII words of a file can be found, also if it is in UTF-16.
pub(crate) fn searchable_text(file: &StackFile) -> String {
    String::from_utf8_lossy(&file.contents).replace('\0', "")
}

fn read(files: &[StackFile], client: &Client<'_>) -> Option<Stack> {
    let inputs = Inputs::tolerant();
    let (stack, _) = reader(client, &inputs, [files, &[]], true).stack(Side::New, files).ok()?;
    Some(stack)
}
