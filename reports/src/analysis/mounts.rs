//! The mounts through which a service keeps data. Advice must not endanger them.
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::{ServiceSpec, unix_path};

/// Folders of a container for sockets, caches and temporary files.
const SCRATCH_FOLDERS: [&str; 5] = ["/run", "/var/run", "/tmp", "/var/tmp", "/var/cache"];
/// The names of such folders in any place.
const SCRATCH_NAMES: [&str; 3] = [".cache", "cache", "node_modules"];
/// Folders of a container that programs only read. `/etc` is none: it also has certificates and databases.
const CONFIGURATION_FOLDERS: [&str; 24] = [
    "/docker-entrypoint-initdb.d",
    "/etc/alertmanager",
    "/etc/apache2",
    "/etc/caddy",
    "/etc/envoy",
    "/etc/grafana",
    "/etc/haproxy",
    "/etc/loki",
    "/etc/mysql",
    "/etc/nginx",
    "/etc/php",
    "/etc/prometheus",
    "/etc/promtail",
    "/etc/rabbitmq",
    "/etc/redis",
    "/etc/ssl",
    "/etc/traefik/dynamic",
    "/etc/varnish",
    "/usr/local/apache2/conf",
    "/usr/local/apache2/htdocs",
    "/usr/local/etc",
    "/usr/share/logstash/config",
    "/usr/share/logstash/pipeline",
    "/usr/share/nginx/html",
];
/// Endings of files with settings, keys or code, and `d` for folders such as `conf.d`. JSON and XML files can be databases.
const CONFIGURATION_ENDINGS: [&str; 25] = [
    "cfg",
    "cnf",
    "conf",
    "config",
    "crt",
    "d",
    "env",
    "hcl",
    "html",
    "ini",
    "js",
    "key",
    "lua",
    "pem",
    "php",
    "properties",
    "py",
    "rb",
    "sh",
    "sql",
    "template",
    "toml",
    "vcl",
    "yaml",
    "yml",
];
/// Words in the names of JSON and XML files with settings.
const CONFIGURATION_WORDS: [&str; 4] = ["appsettings", "config", "configuration", "settings"];

/// What a mount is for, judged by its options and its path. The most valuable comes last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MountUse {
    /// Nothing that is written to it outlasts the task: it is read-only, `tmpfs`, a socket or the like.
    Nothing,
    /// Log files, which may be lost and which several tasks can share.
    Logs,
    /// A file or folder of the host that the program only reads, although `ro` is missing.
    Configuration,
    /// Sockets, caches and temporary files.
    Scratch,
    /// Anything else.
    Data,
}

impl MountUse {
    /// The use of a mount.
    #[must_use]
    pub fn of(mount: &Mount) -> Self {
        let is_bind = mount.kind == MountKind::Bind;
        let is_within =
            |folders: &[&str]| folders.iter().any(|folder| unix_path::is_within(&mount.target, folder));
        let name =
            mount.target.trim_end_matches('/').rsplit('/').next().unwrap_or_default().to_ascii_lowercase();
        if mount.read_only
            || matches!(mount.kind, MountKind::Tmpfs | MountKind::NamedPipe)
            || is_bind && sim_core::cannot_hold_data(&mount.source)
            || is_bind && matches!(mount.source.trim_end_matches('/'), "/run" | "/var/run")
        {
            MountUse::Nothing
        } else if is_bind && (is_within(&CONFIGURATION_FOLDERS) || is_configuration_file(&name)) {
            MountUse::Configuration
        } else if is_within(&["/var/log"]) || matches!(name.rsplit('.').next(), Some("log" | "logs")) {
            MountUse::Logs
        } else if is_within(&SCRATCH_FOLDERS) || SCRATCH_NAMES.contains(&name.as_str()) {
            MountUse::Scratch
        } else {
            MountUse::Data
        }
    }

    /// True if a task can write to a mount, and nothing of value is lost with it.
    #[must_use]
    pub fn is_expendable(mount: &Mount) -> bool {
        matches!(MountUse::of(mount), MountUse::Logs | MountUse::Configuration | MountUse::Scratch)
    }
}

/// `name` is in lower case. A folder named `config` often has a database, so only files count.
fn is_configuration_file(name: &str) -> bool {
    match name.rsplit_once('.') {
        Some((stem, "json" | "xml")) => {
            stem.split(['.', '-', '_']).any(|word| CONFIGURATION_WORDS.contains(&word))
        }
        Some((_, ending)) => CONFIGURATION_ENDINGS.contains(&ending) || ending == "htpasswd",
        None => matches!(name, "caddyfile" | "corefile" | "htpasswd"),
    }
}

/// A volume or bind mount to which the tasks of a service can write. Displayed as `the volume data`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WritableMount<'a>(&'a Mount);

impl<'a> WritableMount<'a> {
    /// The first writable mount of a service. Read-only mounts, `tmpfs`, named pipes, sockets, the time zone,
    /// configuration and logs do not count.
    #[must_use]
    pub fn of(spec: &'a ServiceSpec) -> Option<Self> {
        Self::all(spec).next()
    }

    /// All writable mounts of a service that can hold data.
    pub fn all(spec: &'a ServiceSpec) -> impl Iterator<Item = Self> {
        let holds_data = |mount: &&Mount| MountUse::of(mount) >= MountUse::Scratch;
        spec.task.container.mounts.iter().filter(holds_data).map(WritableMount)
    }

    /// The mount as the service has it.
    #[must_use]
    pub fn mount(self) -> &'a Mount {
        self.0
    }
}
