//! What Traefik finds in its container at its start: its configuration file, flags of other versions, and the Docker socket.
use shell::is_shell;

use super::flags;
use super::version::Version;
use crate::model::spec::ContainerSpec;
use crate::model::{ProxyProblem, unix_path};

/// The folder in which Traefik looks for its file first.
const FOLDER: &str = "/etc/traefik";
/// The folders in which Traefik looks for its file next: below the home folder, and the working directory of the image.
const OTHER_FOLDERS: [&str; 2] = ["/root/.config", ""];
const FILES: [&str; 3] = ["traefik.yml", "traefik.yaml", "traefik.toml"];
/// Options because of which Traefik 3 exits: as flags, even if it has a file.
const REMOVED_IN_3: [&str; 9] = [
    "providers.docker.swarmmode",
    "providers.docker.tls.caoptional",
    "providers.marathon",
    "providers.rancher",
    "pilot",
    "experimental.http3",
    "tracing.jaeger",
    "tracing.zipkin",
    "tracing.datadog",
];

/// Flags or variables: names in lower case, with their values.
pub(super) type Settings = [(String, String)];

/// Where the static configuration comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// The flags, or else the variables.
    Settings,
    /// A file, which replaces both.
    File(String),
    /// The folder for that file is mounted, and may have one.
    Folder(String),
}

impl Source {
    pub(super) fn of(container: &ContainerSpec, flags: &Settings) -> Self {
        if let Some((_, file)) = flags.iter().find(|(name, _)| name == "configfile") {
            return Source::File(file.clone());
        }
        let configs = container.configs.iter().filter_map(|config| Some(&config.target.as_ref()?.name));
        let secrets = container.secrets.iter().filter_map(|secret| Some(&secret.target.as_ref()?.name));
        let mounts = || container.mounts.iter().map(|mount| &mount.target);
        let is_read = |target: &&String| {
            let (folder, file) = target.rsplit_once('/').unwrap_or(("", target));
            FILES.contains(&file) && (folder == FOLDER || OTHER_FOLDERS.contains(&folder))
        };
        let file = configs.chain(secrets.filter(|name| name.starts_with('/'))).chain(mounts()).find(is_read);
        match (file, mounts().find(|target| target.trim_end_matches('/') == FOLDER)) {
            (Some(file), _) => Source::File(file.clone()),
            (None, Some(folder)) => Source::Folder(folder.clone()),
            (None, None) => Source::Settings,
        }
    }
}

/// The option of another version because of which Traefik exits. `used` are the flags, or else the variables.
pub(super) fn rejection(
    major: Option<u32>,
    source: &Source,
    flags: &Settings,
    used: &Settings,
) -> Option<(ProxyProblem, String)> {
    let find = |settings: &Settings, option: &str| {
        let is_part = |name: &str| {
            name.strip_prefix(option).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        settings.iter().any(|(name, _)| is_part(name)).then(|| format!("--{option}"))
    };
    let if_read = |option| find(used, option).filter(|_| *source == Source::Settings);
    // No version takes the providers of both.
    let of_both = if_read("providers.swarm").and(if_read("providers.docker.swarmmode")).map(|_| 3);
    match major.or(of_both)? {
        2 => if_read("providers.swarm").map(|flag| (ProxyProblem::FlagTooNew, flag)),
        3 => {
            let removed =
                REMOVED_IN_3.iter().find_map(|option| find(flags, option).or_else(|| if_read(option)));
            let flag = removed.or_else(|| if_read("providers.docker.swarmmoderefreshseconds"))?;
            Some((ProxyProblem::FlagRemoved, flag))
        }
        _ => None,
    }
}

/// The first flag because of which a version exits, because it does not have it. Flags are not read beside a file.
pub(super) fn unknown_flag(
    version: Option<Version>,
    source: &Source,
    container: &ContainerSpec,
    flags: &Settings,
) -> Option<(ProxyProblem, String)> {
    // Flags in a script may be those of other programs.
    let words = container.command.iter().chain(&container.args);
    let runs_script = words
        .into_iter()
        .next()
        .is_some_and(|first| is_shell(first) || first.contains(' ') && !first.starts_with('-'));
    let version = version.filter(|_| *source == Source::Settings && !runs_script)?;
    // The flags of Traefik 1 have their own explanation.
    let (name, _) =
        flags.iter().find(|(name, _)| !name.starts_with("docker") && flags::is_unknown(name, version))?;
    Some((ProxyProblem::UnknownFlag, format!("--{name}")))
}

/// True if a mount provides the socket at a path. In the image, `/var/run` is a link to `/run`.
pub(super) fn has_socket(container: &ContainerSpec, path: &str) -> bool {
    fn real(path: &str) -> &str {
        path.strip_prefix("/var").filter(|rest| rest.starts_with("/run")).unwrap_or(path)
    }
    container.mounts.iter().any(|mount| unix_path::is_within(real(path), real(&mount.target)))
}
