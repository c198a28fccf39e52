//! The container options that have no effect in the simulation, as typed values.
//!
//! [`ContainerSpec::other`] stores them as text, which is hashed. This module is the only one that knows that format, in
//! both directions.
use super::{ContainerSpec, Labels, MountOptions, form};
use crate::model::command::STACK_LABEL;

/// The options in [`ContainerSpec::other`]. Texts that mean the same, such as an absent `tty` and `false`, give equal
/// values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ContainerOptions {
    /// `--init`; none for the default of the engine.
    pub init: Option<bool>,
    /// `--tty`.
    pub tty: bool,
    /// True if standard input stays open.
    pub open_stdin: bool,
    /// `--read-only`.
    pub read_only: bool,
    /// `--isolation`; empty for the default.
    pub isolation: String,
    /// `--oom-score-adj`.
    pub oom_score_adj: i64,
    /// `--memory-swap`, in bytes.
    pub swap_bytes: Option<i64>,
    /// `--memory-swappiness`.
    pub swappiness: Option<i64>,
    /// `--group`.
    pub groups: Vec<String>,
    /// `--cap-add`.
    pub capabilities_added: Vec<String>,
    /// `--cap-drop`.
    pub capabilities_dropped: Vec<String>,
    /// `--sysctl`.
    pub sysctls: Labels,
    /// `--ulimit`.
    pub ulimits: Vec<Ulimit>,
    /// `--credential-spec`: the kind of source (`config`, `file` or `registry`), and its name.
    pub credential_spec: Option<(String, String)>,
    /// True if SELinux labelling is off.
    pub selinux_disabled: bool,
    /// The SELinux user, role, type and level; empty for the default.
    pub selinux_labels: [String; 4],
    /// True if processes cannot gain privileges.
    pub no_new_privileges: bool,
    /// The security profiles, and options that a program has stored under other names.
    unknown: Labels,
}

/// A limit of `--ulimit`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ulimit {
    /// The resource, such as `nofile`.
    pub name: String,
    /// The soft limit; -1 for none.
    pub soft: i64,
    /// The hard limit; -1 for none.
    pub hard: i64,
}

/// The seccomp and AppArmor profiles of a container. Empty texts stand for absent values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SecurityProfiles {
    /// `default`, `unconfined` or `custom`.
    pub seccomp_mode: String,
    /// The custom seccomp profile, in Base64.
    pub seccomp_profile: String,
    /// `default` or `disabled`.
    pub apparmor_mode: String,
}

const SECURITY_PROFILES: [&str; 3] = ["seccomp", "seccomp-profile", "apparmor"];
const TMPFS_OPTIONS: &str = "tmpfs-options";
const SELINUX_LABELS: [&str; 4] = ["label=user:", "label=role:", "label=type:", "label=level:"];
const SELINUX_DISABLED: &str = "label=disable";
const NO_NEW_PRIVILEGES: &str = "no-new-privileges";
/// The value of `init` for a request of the Engine API that does not have it.
const NOT_SENT: &str = "not-sent";

impl ContainerSpec {
    /// Keeps `Init` absent if it is not set, as for a request of the Engine API. Otherwise a container outside a stack has
    /// `Init: false`, which `docker service create` always sends.
    pub fn keep_init_absent(&mut self) {
        if !self.labels.contains_key(STACK_LABEL) {
            self.other.entry("init".to_owned()).or_insert_with(|| NOT_SENT.to_owned());
        }
    }
}

impl ContainerOptions {
    /// The options of a container as `inspect` shows them. Lists keep their order and spelling: only docker's client
    /// normalizes them, and to SwarmKit another order is a change.
    #[must_use]
    pub fn of(container: &ContainerSpec) -> Self {
        let mut rest = container.other.clone();
        rest.retain(|name, _| !form::NAMES.contains(&name.as_str()));
        let mut take = |option: &str| rest.remove(option).unwrap_or_default();
        let security = split_list(&take("security-opt"));
        let label = |prefix: &str| security.iter().find_map(|option| option.strip_prefix(prefix));
        let pair = |text: &str, separator: &str| {
            let (name, value) = text.split_once(separator).unwrap_or((text, ""));
            (name.to_owned(), value.to_owned())
        };
        let ulimits: Vec<Ulimit> =
            split_list(&take("ulimit")).iter().filter_map(|text| Ulimit::parse(text)).collect();
        // `docker service create` always sends `Init`, `docker stack deploy` only if the file has it.
        let init = take("init");
        let absent_init = (!container.labels.contains_key(STACK_LABEL) && init != NOT_SENT).then_some(false);
        let credential_spec = Some(take("credential-spec")).filter(|text| !text.is_empty());
        ContainerOptions {
            init: init.parse().ok().or(absent_init),
            tty: take("tty") == "true",
            open_stdin: take("open-stdin") == "true",
            read_only: take("read-only") == "true",
            isolation: Some(take("isolation")).filter(|name| name != "default").unwrap_or_default(),
            oom_score_adj: take("oom-score-adj").parse().unwrap_or(0),
            swap_bytes: take("memory-swap").parse().ok(),
            swappiness: take("memory-swappiness").parse().ok(),
            groups: split_list(&take("group")),
            capabilities_added: split_list(&take("cap-add")),
            capabilities_dropped: split_list(&take("cap-drop")),
            sysctls: split_list(&take("sysctl")).iter().map(|text| pair(text, "=")).collect(),
            ulimits,
            credential_spec: credential_spec.map(|text| pair(&text, "://")),
            selinux_disabled: security.iter().any(|option| option == SELINUX_DISABLED),
            selinux_labels: SELINUX_LABELS.map(|prefix| label(prefix).unwrap_or_default().to_owned()),
            no_new_privileges: security.iter().any(|option| option == NO_NEW_PRIVILEGES),
            unknown: rest,
        }
    }

    /// The options in the format of [`ContainerSpec::other`], without those that have their default.
    #[must_use]
    pub fn to_text(&self) -> Labels {
        let switch = |is_on: bool| if is_on { "true".to_owned() } else { String::new() };
        let number = |number: Option<i64>| number.map_or(String::new(), |number| number.to_string());
        let sysctls: Vec<String> =
            self.sysctls.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let ulimit = |Ulimit { name, soft, hard }: &Ulimit| format!("{name}={soft}:{hard}");
        let ulimits: Vec<String> = self.ulimits.iter().map(ulimit).collect();
        let credential_spec = self.credential_spec.as_ref().map(|(kind, name)| format!("{kind}://{name}"));
        let options = [
            ("init", self.init.map_or(String::new(), |init| init.to_string())),
            ("tty", switch(self.tty)),
            ("open-stdin", switch(self.open_stdin)),
            ("read-only", switch(self.read_only)),
            ("isolation", if self.isolation == "default" { String::new() } else { self.isolation.clone() }),
            ("oom-score-adj", number(Some(self.oom_score_adj).filter(|score| *score != 0))),
            ("memory-swap", number(self.swap_bytes)),
            ("memory-swappiness", number(self.swappiness)),
            ("group", join_list(&self.groups)),
            ("cap-add", join_list(&self.capabilities_added)),
            ("cap-drop", join_list(&self.capabilities_dropped)),
            ("sysctl", join_list(&sysctls)),
            ("ulimit", join_list(&ulimits)),
            ("credential-spec", credential_spec.unwrap_or_default()),
            ("security-opt", join_list(&self.security_options())),
        ];
        let mut text = self.unknown.clone();
        for (name, value) in options.into_iter().filter(|(_, value)| !value.is_empty()) {
            text.insert(name.to_owned(), value);
        }
        text
    }

    /// The seccomp and AppArmor profiles.
    #[must_use]
    pub fn security_profiles(&self) -> SecurityProfiles {
        let [seccomp_mode, seccomp_profile, apparmor_mode] =
            SECURITY_PROFILES.map(|name| self.unknown.get(name).cloned().unwrap_or_default());
        SecurityProfiles { seccomp_mode, seccomp_profile, apparmor_mode }
    }

    /// Replaces the seccomp and AppArmor profiles.
    pub fn set_security_profiles(&mut self, profiles: SecurityProfiles) {
        let SecurityProfiles { seccomp_mode, seccomp_profile, apparmor_mode } = profiles;
        for (name, value) in SECURITY_PROFILES.into_iter().zip([seccomp_mode, seccomp_profile, apparmor_mode])
        {
            set_unless_empty(&mut self.unknown, name, value);
        }
    }

    /// The privileges in the words of `docker run --security-opt`.
    fn security_options(&self) -> Vec<String> {
        let mut options = Vec::new();
        options.extend(self.selinux_disabled.then(|| SELINUX_DISABLED.to_owned()));
        for (prefix, label) in SELINUX_LABELS.iter().zip(&self.selinux_labels) {
            options.extend((!label.is_empty()).then(|| format!("{prefix}{label}")));
        }
        options.extend(self.no_new_privileges.then(|| NO_NEW_PRIVILEGES.to_owned()));
        options
    }
}

impl MountOptions {
    /// The options of a tmpfs file system: each is a name, or a name and a value.
    #[must_use]
    pub fn tmpfs_options(&self) -> Vec<Vec<String>> {
        let options = split_list(self.other.get(TMPFS_OPTIONS).map_or("", String::as_str));
        options.iter().map(|option| option.splitn(2, '=').map(str::to_owned).collect()).collect()
    }

    /// Replaces the options of a tmpfs file system.
    pub fn set_tmpfs_options(&mut self, options: &[Vec<String>]) {
        let options: Vec<String> = options.iter().map(|option| option.join("=")).collect();
        set_unless_empty(&mut self.other, TMPFS_OPTIONS, join_list(&options));
    }
}

/// True if a container has other privileges than the default.
pub(super) fn has_privileges(container: &ContainerSpec) -> bool {
    let mut options = SECURITY_PROFILES.into_iter().chain(["security-opt", "credential-spec"]);
    options.any(|name| container.other.get(name).is_some_and(|value| !value.is_empty()))
}

/// True if a container has SELinux labels, or labelling is off.
pub(super) fn has_selinux_context(container: &ContainerSpec) -> bool {
    let options = split_list(container.other.get("security-opt").map_or("", String::as_str));
    options.iter().any(|option| option.starts_with("label="))
}

fn set_unless_empty(options: &mut Labels, name: &str, value: String) {
    if value.is_empty() {
        options.remove(name);
    } else {
        options.insert(name.to_owned(), value);
    }
}

impl Ulimit {
    /// A limit for a resource, such as `nofile`.
    #[must_use]
    pub fn new(name: &str, soft: i64, hard: i64) -> Self {
        Ulimit { name: name.to_owned(), soft, hard }
    }

    /// Parses `name=soft:hard`. A single number is both limits.
    fn parse(text: &str) -> Option<Self> {
        let (name, numbers) = text.rsplit_once('=')?;
        let (soft, hard) = numbers.split_once(':').unwrap_or((numbers, numbers));
        Some(Ulimit::new(name, soft.parse().ok()?, hard.parse().ok()?))
    }
}

/// Writes a list as a CSV record. Only entries that would be misread are quoted.
pub(crate) fn join_list(entries: &[String]) -> String {
    let field = |entry: &String| match entry.contains(',') || entry.starts_with('"') {
        true => format!("\"{}\"", entry.replace('"', "\"\"")),
        false => entry.clone(),
    };
    entries.iter().map(field).collect::<Vec<_>>().join(",")
}

/// The inverse of [`join_list`]. Empty entries are dropped.
pub(crate) fn split_list(record: &str) -> Vec<String> {
    let mut entries = Vec::new();
    let mut characters = record.chars().peekable();
    while characters.peek().is_some() {
        let mut is_quoted = characters.next_if_eq(&'"').is_some();
        let mut entry = String::new();
        while let Some(character) = characters.next() {
            match character {
                ',' if !is_quoted => break,
                '"' if is_quoted && characters.next_if_eq(&'"').is_none() => is_quoted = false,
                _ => entry.push(character),
            }
        }
        entries.extend((!entry.is_empty()).then_some(entry));
    }
    entries
}
