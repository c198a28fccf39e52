//! What differs between two versions of a service, in the words of stack files.
//!
//! [`Secret::setting`] decides which values a plan may contain. All others can hold passwords: of them, only the name is printed, and
//! that they were added, changed or removed.
use dumps::secrets::{DIGEST_START, HIDDEN, Secret, is_wrapped_line, readable_name};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::spec::{DEFAULT_MONITOR, HealthConfig, Labels, MountKind};
use sim_core::model::{
    FileKind, GenericResource, NetworkId, PublishMode, Resources, RestartCondition, RestartPolicy,
    ServiceMode, ServiceSpec, TaskSpec, TransportProtocol, UpdateConfig,
};

use crate::specs::{restart_policy, stop_grace_period};
use crate::words::{cpus, memory, plain, stack_duration};

/// A setting that differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// Its path in the stack file below the service: `deploy.replicas`.
    pub path: String,
    /// Whether it was added, changed or removed.
    pub change: Change,
    /// The values before and after. None if they may be secret.
    pub values: Option<(String, String)>,
    /// True if tasks that run are replaced because of it.
    pub replaces_tasks: bool,
}

/// What happened to a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// It is new.
    Added,
    /// It has another value.
    Changed,
    /// It is gone.
    Removed,
}

impl Change {
    /// In lower case: `added`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Change::Added => "added",
            Change::Changed => "changed",
            Change::Removed => "removed",
        }
    }
}

/// What has happened to the items of a list.
pub struct Items<'a> {
    pub added: Vec<&'a str>,
    pub removed: Vec<&'a str>,
    /// The removed items that are added again with [`RENEWED`].
    pub edited: Vec<&'a str>,
    pub kept: usize,
}

/// The suffix for the name of a config or secret that is taken to get a new name with its new content.
pub const RENEWED: &str = " (new)";

impl Field {
    /// Its printable values before and after, each if it exists.
    pub fn present_values(&self) -> Option<(Option<&str>, Option<&str>)> {
        let (old, new) = self.values.as_ref()?;
        Some((
            (self.change != Change::Added).then_some(old.as_str()),
            (self.change != Change::Removed).then_some(new.as_str()),
        ))
    }

    /// The added, removed and kept items of this setting. None unless it is a list whose values may be printed.
    pub fn items(&self) -> Option<Items<'_>> {
        let (old, new) = self.present_values().filter(|_| LISTS.contains(&self.path.as_str()))?;
        let [old, new] = [old, new]
            .map(|list| list.into_iter().flat_map(|list| list.split(SEPARATOR)).collect::<SortedSet<&str>>());
        let items = Items {
            added: new.difference(&old).copied().collect(),
            removed: old.difference(&new).copied().collect(),
            edited: old
                .difference(&new)
                .copied()
                .filter(|old| new.contains(&*format!("{old}{RENEWED}")))
                .collect(),
            kept: old.intersection(&new).count(),
        };
        // An item may only have been repeated.
        (old != new).then_some(items)
    }
}

/// The printable settings that are lists whose order means nothing, and what stands between their items.
const LISTS: [&str; 6] =
    ["ports", "networks", "aliases", "configs", "secrets", "deploy.placement.constraints"];
const SEPARATOR: &str = ", ";

/// The text for a missing value.
const NONE: &str = "none";

/// The settings of a service by their path in the stack file. Defaults are filled in, so that only real differences show.
struct Settings(SortedMap<String, Secret>);

/// The secrets and configs that a service keeps, but with another path, owner or mode.
fn moved_files(before: &ServiceSpec, after: &ServiceSpec) -> Vec<Field> {
    let mut fields = Vec::new();
    for kind in FileKind::ALL {
        let [old, new] = [before, after].map(|spec| spec.task.container.files(kind));
        for file in new.iter().filter(|file| {
            old.iter().all(|old_file| (&old_file.name, &old_file.target) != (&file.name, &file.target))
        }) {
            let Some(earlier) = old.iter().find(|old_file| old_file.name == file.name) else { continue };
            let [from, to] = [earlier, file]
                .map(|file| file.target.as_ref().map_or(NONE.to_owned(), |target| plain(&target.name)));
            let what = if from == to { "permissions" } else { "target" };
            fields.push(Field {
                path: plain(&format!("{}s.{}.{what}", kind.name(), file.name)),
                change: Change::Changed,
                values: (from != to).then_some((from, to)),
                replaces_tasks: true,
            });
        }
    }
    fields
}

/// The settings that differ, in the order in which people look for them: the image first.
pub fn differences(
    before: &ServiceSpec,
    after: &ServiceSpec,
    network: &dyn Fn(NetworkId) -> String,
) -> Vec<Field> {
    let moved = moved_files(before, after);
    let before = Settings::of(before, network);
    let after = Settings::of(after, network);
    let paths: SortedSet<&String> = before.0.keys().chain(after.0.keys()).collect();
    let field = |path: &String| {
        let old = before.0.get(path);
        let new = after.0.get(path);
        let change = match (old, new) {
            _ if old == new => return None,
            (None, _) => Change::Added,
            (_, None) => Change::Removed,
            _ => Change::Changed,
        };
        let shown = |value: Option<&Secret>| value.map_or(Some(NONE), |value| value.setting(path)).map(plain);
        Some(Field {
            path: plain(&readable_path(path, [old, new])),
            change,
            values: shown(old).zip(shown(new)),
            replaces_tasks: !KEEPS_TASKS.iter().any(|start| path.starts_with(start)),
        })
    };
    let mut fields: Vec<Field> = paths.into_iter().filter_map(field).collect();
    fields.dedup();
    fields.extend(moved);
    fields.sort_indirect_by_key(|field| (field.path != "image", field.path != "deploy.replicas"));
    fields
}

/// The path of a setting, without any part of a value that has slipped into its name. `values` are the old and the new one.
fn readable_path(path: &str, values: [Option<&Secret>; 2]) -> String {
    // The target of a mount has no value in it.
    if path.starts_with("volumes.") {
        return path.to_owned();
    }
    for section in ["environment.", "labels.", "deploy.labels."] {
        let Some(name) = path.strip_prefix(section) else { continue };
        let is_wrapped = values.iter().flatten().all(|value| {
            // Older dumps keep such a name, and have a digest in place of its padding.
            let value = value.expose();
            is_wrapped_line(name, if value.starts_with(DIGEST_START) { "" } else { value })
        });
        return if is_wrapped {
            format!("{section}{HIDDEN}")
        } else {
            format!("{section}{}", readable_name(name))
        };
    }
    readable_name(path)
}

/// Changes of these do not replace tasks that still fit their nodes.
const KEEPS_TASKS: [&str; 5] = [
    "deploy.replicas",
    "deploy.labels",
    "deploy.update_config",
    "deploy.rollback_config",
    "deploy.placement",
];

impl Settings {
    fn of(spec: &ServiceSpec, network: &dyn Fn(NetworkId) -> String) -> Self {
        let mut settings = Settings(SortedMap::new());
        settings.pairs("deploy.labels", &spec.annotations.labels);
        settings.mode(spec.mode);
        settings.update("deploy.update_config", spec.update.unwrap_or_default());
        settings.update("deploy.rollback_config", spec.rollback.unwrap_or_default());
        if let Some(endpoint) = &spec.endpoint {
            settings.set("deploy.endpoint_mode", endpoint.mode.name());
            let port = |port: &sim_core::model::PortConfig| {
                let protocol = match port.protocol == TransportProtocol::Tcp {
                    true => String::new(),
                    false => format!("/{}", port.protocol.name()),
                };
                let mode = match port.publish_mode == PublishMode::Ingress {
                    true => String::new(),
                    false => format!(" ({})", port.publish_mode.name()),
                };
                match port.published_port {
                    0 => format!("{}{protocol}{mode}", port.target_port),
                    published => format!("{published}:{}{protocol}{mode}", port.target_port),
                }
            };
            settings.list("ports", endpoint.ports.iter().map(port));
        }
        settings.task(&spec.task, network);
        settings
    }

    fn set(&mut self, path: &str, value: impl Into<String>) {
        self.0.insert(path.to_owned(), Secret::new(value));
    }

    fn set_some(&mut self, path: &str, value: impl Into<String>) {
        let value = value.into();
        if !value.is_empty() {
            self.set(path, value);
        }
    }

    /// Values whose order means nothing.
    fn list(&mut self, path: &str, values: impl Iterator<Item = String>) {
        let mut values: Vec<String> = values.collect();
        values.sort_indirect();
        self.set_some(path, values.join(SEPARATOR));
    }

    fn pairs(&mut self, path: &str, pairs: &Labels) {
        let user_pairs = pairs.iter().filter(|(name, _)| !name.starts_with("com.docker.stack."));
        for (name, value) in user_pairs {
            self.set(&format!("{path}.{name}"), value);
        }
    }

    fn mode(&mut self, mode: ServiceMode) {
        self.set("deploy.mode", mode.name());
        match mode {
            ServiceMode::Replicated { replicas } => self.set("deploy.replicas", replicas.to_string()),
            ServiceMode::ReplicatedJob { total_completions, .. } => {
                self.set("deploy.replicas", total_completions.to_string());
            }
            ServiceMode::Global | ServiceMode::GlobalJob => {}
        }
    }

    fn update(&mut self, path: &str, config: UpdateConfig) {
        let UpdateConfig { parallelism, delay, failure_action, monitor, max_failure_ratio_ppb, order } =
            config;
        self.set(&format!("{path}.parallelism"), parallelism.to_string());
        self.set(&format!("{path}.delay"), stack_duration(delay));
        self.set(&format!("{path}.failure_action"), failure_action.name());
        self.set(&format!("{path}.monitor"), stack_duration(monitor.unwrap_or(DEFAULT_MONITOR)));
        self.set(&format!("{path}.max_failure_ratio"), cpus(i64::from(max_failure_ratio_ppb)));
        self.set(&format!("{path}.order"), order.name());
    }

    fn task(&mut self, task: &TaskSpec, network: &dyn Fn(NetworkId) -> String) {
        let container = &task.container;
        self.set("image", container.image.as_str());
        self.set_some("entrypoint", container.command.join("\0"));
        self.set_some("command", container.args.join("\0"));
        self.set_some("hostname", container.hostname.as_str());
        self.set_some("user", container.user.as_str());
        self.set_some("working_dir", container.directory.as_str());
        self.set_some("stop_signal", container.stop_signal.as_str());
        self.set("stop_grace_period", stack_duration(stop_grace_period(container)));
        for variable in &container.env {
            let (name, value) = variable.split_once('=').unwrap_or((variable, ""));
            self.set(&format!("environment.{name}"), value);
        }
        self.pairs("labels", &container.labels);
        if let Some(check) = &container.health {
            self.health(check);
        }
        self.list("extra_hosts", container.hosts.iter().cloned());
        self.list("dns", container.dns.nameservers.iter().cloned());
        self.list("dns_search", container.dns.search.iter().cloned());
        self.list("configs", container.configs.iter().map(|file| file.name.clone()));
        self.list("secrets", container.secrets.iter().map(|file| file.name.clone()));
        for mount in &container.mounts {
            let access = if mount.read_only { " (read only)" } else { "" };
            // Options of a volume driver can be secret, paths are not.
            let source = if mount.source.is_empty() { mount.kind.name() } else { &mount.source };
            let folder = mount.options.other.get("volume-subpath").filter(|folder| !folder.is_empty());
            let folder = folder.map(|folder| format!(" (subpath {folder})")).unwrap_or_default();
            self.set(&format!("volumes.{}", mount.target), format!("{source}{folder}{access}"));
            if mount.kind == MountKind::Volume {
                self.pairs("volume_options", &mount.options.driver);
            }
        }
        for (name, value) in &container.other {
            let key = match name.as_str() {
                "cap-add" => "cap_add",
                "cap-drop" => "cap_drop",
                "open-stdin" => "stdin_open",
                "read-only" => "read_only",
                "sysctl" => "sysctls",
                "ulimit" => "ulimits",
                "credential-spec" => "credential_spec",
                other => other,
            };
            self.set(key, value);
        }
        self.list("networks", task.networks.iter().map(|attachment| network(attachment.network)));
        let aliases: SortedSet<&String> =
            task.networks.iter().flat_map(|attachment| &attachment.aliases).collect();
        self.list("aliases", aliases.into_iter().cloned());
        self.resources(task);
        self.restart(restart_policy(task));
        if let Some(placement) = &task.placement {
            self.list("deploy.placement.constraints", placement.constraints.iter().cloned());
            self.set_some("deploy.placement.preferences", placement.preferences.join(", "));
            if placement.max_replicas > 0 {
                self.set("deploy.placement.max_replicas_per_node", placement.max_replicas.to_string());
            }
        }
        if let Some(log) = &task.log_driver {
            self.set_some("logging.driver", log.name.as_str());
            self.pairs("logging.options", &log.options);
        }
    }

    fn health(&mut self, check: &HealthConfig) {
        self.set_some("healthcheck.test", check.test.join("\0"));
        let spans = [
            ("interval", check.interval),
            ("timeout", check.timeout),
            ("start_period", check.start_period),
            ("start_interval", check.start_interval),
        ];
        for (name, span) in spans {
            self.set_some(&format!("healthcheck.{name}"), span.map(stack_duration).unwrap_or_default());
        }
        if check.retries > 0 {
            self.set("healthcheck.retries", check.retries.to_string());
        }
    }

    fn resources(&mut self, task: &TaskSpec) {
        let Some(resources) = &task.resources else { return };
        let mut amounts = |path: &str, nano_cpus: i64, memory_bytes: i64| {
            if nano_cpus != 0 {
                self.set(&format!("deploy.resources.{path}.cpus"), cpus(nano_cpus));
            }
            if memory_bytes != 0 {
                self.set(&format!("deploy.resources.{path}.memory"), memory(memory_bytes));
            }
        };
        if let Some(limits) = resources.limits {
            amounts("limits", limits.nano_cpus, limits.memory_bytes);
        }
        if let Some(Resources { nano_cpus, memory_bytes, generic }) = &resources.reservations {
            amounts("reservations", *nano_cpus, *memory_bytes);
            let generic = generic.iter().map(|resource| match resource {
                GenericResource::Discrete { kind, value } => format!("{kind}={value}"),
                GenericResource::Named { kind, value } => format!("{kind}={value}"),
            });
            self.list("deploy.resources.reservations.generic_resources", generic);
        }
        if let Some(limits) = resources.limits.filter(|limits| limits.pids != 0) {
            self.set("deploy.resources.limits.pids", limits.pids.to_string());
        }
    }

    fn restart(&mut self, policy: RestartPolicy) {
        let condition = match policy.condition {
            RestartCondition::None => "none",
            RestartCondition::OnFailure => "on-failure",
            RestartCondition::Any => "any",
        };
        self.set("deploy.restart_policy.condition", condition);
        self.set("deploy.restart_policy.delay", stack_duration(policy.delay.unwrap_or_default()));
        self.set("deploy.restart_policy.max_attempts", policy.max_attempts.to_string());
        self.set("deploy.restart_policy.window", stack_duration(policy.window.unwrap_or_default()));
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    fn changes(before: &ServiceSpec, after: &ServiceSpec) -> Vec<String> {
        let text = |field: &Field| match &field.values {
            Some((old, new)) => format!("{} {old} -> {new}", field.path),
            None => format!("{} {}", field.path, field.change.name()),
        };
        differences(before, after, &|id| format!("{id:?}")).iter().map(text).collect()
    }

    #[test]
    fn defaults_are_no_difference_and_the_image_comes_first() {
        let before = ServiceSpec::replicated("web", "web:1.4", 3);
        let mut after = before.clone();
        after.update = Some(UpdateConfig { monitor: Some(DEFAULT_MONITOR), ..UpdateConfig::default() });
        assert_eq!(changes(&before, &after), [""; 0]);
        after.mode = ServiceMode::Replicated { replicas: 8 };
        Arc::make_mut(&mut after.task).container.image = "web:1.5".to_owned();
        assert_eq!(changes(&before, &after), ["image web:1.4 -> web:1.5", "deploy.replicas 3 -> 8"]);
    }

    #[test]
    fn a_wrapped_line_in_an_older_dump_is_hidden() {
        let digest = Secret::new(format!("{DIGEST_START}00-00)"));
        let readable = |path| readable_path(path, [Some(&digest), None]);
        assert_eq!(readable("environment.c2Vjb25kIGxpbmUsIGtleQ"), "environment.(hidden)");
        assert_eq!(readable("environment.DATABASE_PASSWORD"), "environment.DATABASE_PASSWORD");
    }

    #[test]
    fn values_that_may_be_secret_are_never_printed() {
        const SECRET: &str = "hunter2";
        let before = ServiceSpec::replicated("web", "web", 1);
        let mut after = before.clone();
        after.annotations.labels.insert("users".to_owned(), SECRET.to_owned());
        let task = Arc::make_mut(&mut after.task);
        task.log_driver = Some(sim_core::model::spec::Driver {
            name: SECRET.to_owned(),
            options: Labels::from([("token".to_owned(), SECRET.to_owned())]),
        });
        let container = &mut task.container;
        container.env = vec![format!("DB_PASSWORD={SECRET}")];
        container.args = vec![SECRET.to_owned()];
        container.command = vec![SECRET.to_owned()];
        container.hostname = SECRET.to_owned();
        container.labels.insert("key".to_owned(), SECRET.to_owned());
        container.health = Some(HealthConfig { test: vec![SECRET.to_owned()], ..HealthConfig::default() });
        container.other.insert("sysctl".to_owned(), SECRET.to_owned());
        for (from, to) in [(&before, &after), (&after, &before)] {
            let changes = changes(from, to);
            assert_eq!(changes.len(), 10, "{changes:?}");
            assert!(changes.iter().all(|change| !change.contains(SECRET)), "{changes:?}");
        }
    }
}
