//! What Traefik finds in its container at its start: its version, its configuration file, and the Docker socket.
use std::path::Path;

use crate::model::ProxyProblem;
use crate::model::image::ImageReference;
use crate::model::setup::DataVersion;
use crate::model::spec::ContainerSpec;

/// The folder in which Traefik looks for its file first.
const FOLDER: &str = "/etc/traefik";
/// The other ones: below the home folder, and the working directory of the image.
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

/// The first number of the version, if the image is Traefik's own and its tag shows a release.
pub(super) fn major(container: &ContainerSpec) -> Option<u32> {
    let image = ImageReference::parse(&container.image)?;
    let repository = format!("/{}", image.repository());
    let is_own = repository.ends_with("/library/traefik") || repository == "/traefik/traefik";
    let version = DataVersion::parse(image.version()).filter(|_| is_own && !image.version().contains("beta"));
    version.map(|version| version.major)
}

/// Whether the version has the labels `traefik.swarm.*`, which came with 3.2.2. A tag such as `v3.2` stands for the newest
/// release that begins so.
pub(super) fn has_swarm_labels(container: &ContainerSpec) -> Option<bool> {
    major(container)?;
    let image = ImageReference::parse(&container.image)?;
    let mut numbers = image.version().trim_start_matches('v').split(['.', '-']);
    let mut next = || numbers.next().and_then(|number| number.parse().ok()).unwrap_or(u32::MAX);
    Some([next(), next(), next()] >= [3, 2, 2])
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
    match major? {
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

/// True if a mount provides the socket at a path. In the image, `/var/run` is a link to `/run`.
pub(super) fn has_socket(container: &ContainerSpec, path: &str) -> bool {
    fn real(path: &str) -> &Path {
        Path::new(path.strip_prefix("/var").filter(|rest| rest.starts_with("/run")).unwrap_or(path))
    }
    container.mounts.iter().any(|mount| real(path).starts_with(real(&mount.target)))
}
