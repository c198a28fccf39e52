//! Files beside a stack that docker does not read, but that show which hosts its services connect to.
use std::path::Path;

use docker_commands::unknown::{Missing, Unknown};
use dumps::secrets::Secret;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::spec::MountKind;
use stacks::Client;
use stacks::paths::local_path_of_mount;

use super::relative;

/// The endings of mounted files that are read.
const CONFIG_ENDINGS: [&str; 9] =
    [".conf", ".cfg", ".ini", ".json", ".template", ".toml", ".yaml", ".yml", "Caddyfile"];
/// What the example of a private file has after the name of that file.
const EXAMPLE_ENDINGS: [&str; 4] = [".example", ".sample", ".template", ".dist"];

/// A mounted configuration file, or the example of a missing file.
#[derive(Clone, Debug)]
pub struct NearbyFile {
    /// Its path from the folder of the stack.
    pub name: String,
    pub text: Secret,
}

/// The readable files beside a stack. The deployment needs none of them on this machine, so an unreadable one is no error.
#[derive(Clone, Debug, Default)]
pub struct NearbyFiles {
    /// Configuration files below the folder of the stack, by the source of their bind mount.
    pub mounted: SortedMap<String, NearbyFile>,
    /// Example files such as `app.env.example`, by the name of the missing file.
    pub examples: SortedMap<String, NearbyFile>,
}

impl NearbyFiles {
    pub fn read(deploy: &StackDeploy, unknown: &Unknown, client: &Client<'_>) -> Self {
        let mounts = deploy.services.iter().flat_map(|create| &create.spec.task.container.mounts);
        let mut sources: SortedSet<&String> =
            mounts.filter(|mount| mount.kind == MountKind::Bind).map(|mount| &mount.source).collect();
        let local_path = |source: &str| local_path_of_mount(&client.folder, source);
        sources.retain(|source| {
            Path::new(&local_path(source)).starts_with(&client.folder)
                && CONFIG_ENDINGS.iter().any(|ending| source.ends_with(ending))
        });
        client.with_file_budget(|client| {
            let read = |path: &str| {
                let text = String::from_utf8((client.files)(path).ok()?).ok()?;
                Some(NearbyFile { name: relative(&client.folder, path), text: Secret::new(text) })
            };
            let example = |missing: &Missing| {
                let Missing::File(name) = missing else { return None };
                let file =
                    EXAMPLE_ENDINGS.iter().find_map(|ending| read(&(client.path_of(name) + ending)))?;
                Some((name.clone(), file))
            };
            NearbyFiles {
                mounted: sources
                    .iter()
                    .filter_map(|source| Some(((*source).clone(), read(&local_path(source))?)))
                    .collect(),
                examples: unknown.all().into_iter().filter_map(example).collect(),
            }
        })
    }
}
