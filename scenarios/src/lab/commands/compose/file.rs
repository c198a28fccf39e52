//! Reads the Compose files of a project, and merges them into one.
use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use sim_core::kernel::SortedSet;

use super::{Arguments, FLAGS, Job, KEYS, PROJECT_LABEL, Project, SERVICE_LABEL, is_external, shapes};
use crate::edit;

/// The names under which Compose looks for its file.
const FILES: [&str; 4] = ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];
/// The keys of a file that have an effect, or need none.
const SECTIONS: [&str; 7] = ["version", "name", "services", "networks", "volumes", "secrets", "configs"];
/// The YAML tags with which a later file replaces a value.
const TAGS: [&str; 2] = ["!reset", "!override"];
/// The other keys of a file in the Compose Specification.
const OTHER_SECTIONS: &str = "include models";
/// The keys of a service in the Compose Specification that are not simulated.
const OTHER_KEYS: &str = "annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent configs cpu_count \
    cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec develop \
    device_cgroup_rules devices dns dns_opt dns_search domainname extends external_links gpus group_add healthcheck ipc \
    isolation label_file links logging mac_address mem_limit mem_reservation mem_swappiness memswap_limit models \
    oom_kill_disable oom_score_adj pid pids_limit platform post_start pre_stop privileged provider pull_policy \
    pull_refresh_after runtime secrets security_opt shm_size stop_grace_period stop_signal storage_opt sysctls ulimits \
    use_api_socket userns_mode uts volumes_from";

impl Job<'_> {
    /// The project of a command line. `None` after an error.
    pub(super) fn project(&mut self, program: &str, flags: &Arguments<'_>) -> Option<Project> {
        let host = self.docker_host()?;
        let variables = self.project_variables(program, flags)?;
        let mut names: Vec<String> = flags.values("f file").map(str::to_owned).collect();
        if names.is_empty() {
            names = variables
                .get("COMPOSE_FILE")
                .map_or_else(|| self.usual_files(), |list| list.split(':').map(str::to_owned).collect());
        }
        let Some(first) = names.first() else {
            self.mistake("no configuration file provided: not found", "shell-no-file", &[]);
            FILES.into_iter().for_each(|name| self.note_file_elsewhere(name));
            return None;
        };
        let mut file = Value::Null;
        for name in &names {
            merge(&mut file, self.compose_file(program, name, &variables)?, "");
        }
        self.check_services(&file)?;
        self.complete_environments(program, &mut file, &variables)?;
        let folder =
            first.rsplit('/').nth(1).filter(|folder| !folder.starts_with('.')).unwrap_or(&self.shell.folder);
        let of_variable = variables.get("COMPOSE_PROJECT_NAME").map(String::as_str);
        let name = flags.value("p project-name").or(of_variable).or(file["name"].as_str()).unwrap_or(folder);
        Some(Project { name: name.to_lowercase(), host, file })
    }

    /// Checks that each service has an image, and uses only declared networks and volumes. `None` after an error.
    fn check_services(&mut self, file: &Value) -> Option<()> {
        let lacks_image = |service: &Value| {
            ["image", "build", "extends", "provider"]
                .iter()
                .all(|key| service[key].is_null() || service[key] == "")
        };
        if let Some((name, _)) =
            file["services"].as_object()?.iter().find(|(_, service)| lacks_image(service))
        {
            let problem = format!(
                "service \"{name}\" has neither an image nor a build context specified: invalid compose project"
            );
            self.mistake(&problem, "shell-compose-image", &[]);
            return None;
        }
        if let Some((service, kind, name)) = undefined(file) {
            let problem =
                format!("service \"{service}\" refers to undefined {kind} {name}: invalid compose project");
            let hint = if name.contains('/') { "shell-compose-path" } else { "shell-compose-undefined" };
            self.mistake(&problem, hint, &[("name", &name), ("kind", kind)]);
            return None;
        }
        Some(())
    }

    /// Puts the variables of each service's `env_file` before those of its `environment`. `None` after an error.
    fn complete_environments(
        &mut self,
        program: &str,
        file: &mut Value,
        variables: &BTreeMap<String, String>,
    ) -> Option<()> {
        for service in file["services"].as_object_mut()?.values_mut().filter(|service| service.is_object()) {
            let listed = self.env_files(program, &entries(&service["env_file"]), variables)?.into_values();
            let mut environment: Vec<String> =
                listed.iter().map(|(name, value)| format!("{name}={value}")).collect();
            // A name alone takes the value that Compose has.
            let with_value = |entry: String| {
                variables.get(&entry).map_or(entry.clone(), |value| format!("{entry}={value}"))
            };
            environment.extend(entries(&service["environment"]).into_iter().map(with_value));
            service["environment"] = environment.into();
        }
        Some(())
    }

    /// The project with the name on a command line, as its containers show it.
    pub(super) fn existing_project(&mut self, flags: &Arguments<'_>) -> Option<Project> {
        let name = flags.value("p project-name")?.to_lowercase();
        let host = self.docker_host()?;
        let mut project = Project { name, host, file: json!({ "services": {} }) };
        let prefix = format!("{}_", project.name);
        for details in project.containers(self) {
            project.file["services"][&details.container.labels[SERVICE_LABEL]] = json!({});
        }
        let networks = self.host_view(host).bridges().map(|bridge| ("networks", bridge.spec.name.clone()));
        let volumes =
            self.view().volumes_of_host(host).map(|volume| ("volumes", volume.spec.name.to_string()));
        for (kind, name) in networks.chain(volumes) {
            if let Some(key) = name.strip_prefix(&prefix) {
                project.file[kind][key] = json!({});
            }
        }
        Some(project)
    }

    /// The first file that exists, and the one that overrides it.
    fn usual_files(&self) -> Vec<String> {
        let exists = |name: &String| self.contents(name).is_some();
        let main = FILES.into_iter().map(str::to_owned).find(exists);
        let other = FILES.into_iter().map(|name| name.replace(".y", ".override.y")).find(exists);
        main.iter().chain(other.iter().filter(|_| main.is_some())).cloned().collect()
    }

    /// Reads one Compose file, substitutes its variables and checks its keys. `None` after an error.
    fn compose_file(
        &mut self,
        program: &str,
        name: &str,
        variables: &BTreeMap<String, String>,
    ) -> Option<Value> {
        let text = self.read_file(program, name)?;
        let mut code = text.lines().filter(|line| !line.trim_start().starts_with('#'));
        let file = edit::value(&text).map(|file| self.interpolated(file, variables)).transpose();
        let (problem, hint) = match file {
            Ok(None) if code.any(|line| line.split_whitespace().any(|word| TAGS.contains(&word))) => (
                format!("{program}: {name}: `!reset` and `!override` are not simulated"),
                "shell-compose-tags",
            ),
            Ok(Some(file)) if let Some((place, key)) = unknown_key(&file) => (
                format!("validating {name}: {place} Additional property {key} is not allowed"),
                "shell-compose-unknown",
            ),
            Ok(Some(file)) if let Some((problem, hint)) = shapes::mistake(&file) => {
                (format!("validating {name}: {problem}"), hint)
            }
            Ok(Some(mut file)) if file["services"].is_object() => {
                file["services"].as_object_mut()?.values_mut().for_each(simplify_volumes);
                return Some(file);
            }
            Ok(Some(_)) => (format!("{program}: {name} is not a Compose file"), "shell-compose-file"),
            Ok(None) => (format!("{program}: {name} is not valid YAML"), "shell-compose-yaml"),
            Err(part) => {
                (format!("{program}: {name}: invalid interpolation: {part}"), "shell-compose-variable")
            }
        };
        self.mistake(&problem, hint, &[("name", name)]);
        None
    }
}

impl Project {
    /// The keys of a service, of its networks and volumes, and of the file, that have no effect.
    pub(super) fn left_out(&self, service: &Value) -> Vec<String> {
        let others = |prefix: &str, table: &Value, known: &[&str]| -> Vec<String> {
            keys_except(table, known).map(|key| format!("{prefix}{key}")).collect()
        };
        let mut keys = [
            others("", &self.file, &SECTIONS),
            others("", service, &simulated_keys()),
            others("deploy.", &service["deploy"], &["replicas"]),
        ]
        .concat();
        let tables = |value: &'_ Value| {
            value.as_object().into_iter().flat_map(Map::values).cloned().collect::<Vec<_>>()
        };
        keys.extend(
            tables(&service["depends_on"])
                .iter()
                .flat_map(|dependency| others("depends_on.", dependency, &[])),
        );
        keys.extend(
            tables(&self.file["volumes"])
                .iter()
                .flat_map(|volume| others("volumes.", volume, &["name", "external"])),
        );
        for key in self.networks(service) {
            let settings = &self.file["networks"][key];
            keys.extend(others("networks.", &service["networks"][key], &["aliases", "ipv4_address"]));
            keys.extend(others(
                "networks.",
                settings,
                &["name", "external", "driver", "internal", "attachable", "ipam"],
            ));
            keys.extend(others("ipam.config.", &settings["ipam"]["config"][0], &["subnet", "gateway"]));
        }
        keys
    }

    /// An external volume of these services that the host does not have.
    pub(super) fn missing_volume(&self, job: &Job<'_>, services: &Map<String, Value>) -> Option<String> {
        let sources = self.in_order(services).into_iter().flat_map(|(_, service)| named_volumes(service));
        let external = sources.filter(|source| is_external(&self.file["volumes"][source]));
        external.map(|source| self.name_of("volumes", &source)).find(|name| !self.has_volume(job, name))
    }

    pub(super) fn has_volume(&self, job: &Job<'_>, name: &str) -> bool {
        job.view().volumes_of_host(self.host).any(|volume| *volume.spec.name == *name)
    }

    /// The flags that label a `network` or a `volume` of the project.
    pub(super) fn labels(&self, kind: &str, key: &str) -> [String; 2] {
        [format!("--label={PROJECT_LABEL}={}", self.name), format!("--label=com.docker.compose.{kind}={key}")]
    }

    /// The given services and their dependencies in topological order: each comes after all that it depends on.
    pub(super) fn in_order(&self, services: &Map<String, Value>) -> Vec<(&String, &Value)> {
        let mut ordered = Vec::new();
        let mut seen = SortedSet::new();
        let mut open: Vec<(&str, bool)> = services.keys().rev().map(|name| (name.as_str(), false)).collect();
        while let Some((name, is_ready)) = open.pop() {
            let Some(entry) = self.file["services"].as_object().and_then(|all| all.get_key_value(name))
            else {
                continue;
            };
            if is_ready {
                ordered.push(entry);
            } else if seen.insert(name) {
                open.push((name, true));
                open.extend(names(&entry.1["depends_on"]).into_iter().rev().map(|name| (name, false)));
            }
        }
        ordered
    }

    /// The services whose containers a verb acts on, in that order. `start` includes what the chosen ones depend on, and
    /// `down` what depends on them.
    pub(super) fn affected(&self, verb: &str, chosen: &Map<String, Value>) -> Vec<&String> {
        let mut affected: Vec<&String> = Vec::new();
        let all = self.file["services"].as_object().filter(|_| verb == "down");
        for (name, service) in self.in_order(all.unwrap_or(chosen)) {
            let needs = names(&service["depends_on"]);
            let follows = verb == "down" && affected.iter().any(|other| needs.contains(&other.as_str()));
            if verb == "start" || follows || chosen.contains_key(name) {
                affected.push(name);
            }
        }
        if ["down", "stop"].contains(&verb) {
            affected.reverse();
        }
        affected
    }

    pub(super) fn networks<'a>(&self, service: &'a Value) -> Vec<&'a str> {
        if service["networks"].is_null() && service["network_mode"].is_null() {
            vec!["default"]
        } else {
            names(&service["networks"])
        }
    }
}

fn simulated_keys() -> Vec<&'static str> {
    KEYS.into_iter().chain(FLAGS.map(|(key, _)| key)).collect()
}

/// The keys of a table that are neither known nor extensions.
fn keys_except<'a>(table: &'a Value, known: &[&str]) -> impl Iterator<Item = &'a String> {
    let keys = table.as_object().into_iter().flat_map(Map::keys);
    keys.filter(|key| !known.contains(&key.as_str()) && !key.starts_with("x-"))
}

/// The first key of a file or of a service that Compose refuses, after the name of its table.
fn unknown_key(file: &Value) -> Option<(String, String)> {
    let unknown = |table, known: &[&str], others: &str| {
        keys_except(table, known).find(|key| others.split(' ').all(|other| other != *key)).cloned()
    };
    let mut services = file["services"].as_object()?.iter();
    unknown(file, &SECTIONS, OTHER_SECTIONS).map(|key| ("(root)".to_owned(), key)).or_else(|| {
        services.find_map(|(name, service)| {
            Some((format!("services.{name}"), unknown(service, &simulated_keys(), OTHER_KEYS)?))
        })
    })
}

/// Gives the volumes of a service the forms that `docker run` takes. Like Compose, it ignores unknown options.
fn simplify_volumes(service: &mut Value) {
    let Some(volumes) = service.get_mut("volumes").and_then(Value::as_array_mut) else { return };
    let tmpfs: Vec<Value> = volumes
        .extract_if(.., |volume| volume["type"] == "tmpfs")
        .map(|volume| volume["target"].clone())
        .collect();
    for volume in volumes {
        if let Some([source, target, options]) =
            volume.as_str().map(|text| text.split(':').collect::<Vec<_>>()).as_deref()
        {
            let mode = if options.split(',').any(|option| option == "ro") { ":ro" } else { "" };
            *volume = format!("{source}:{target}{mode}").into();
        } else if volume["type"] == "bind"
            && let Some(source) = volume["source"].as_str().filter(|source| !is_path(source))
        {
            volume["source"] = format!("./{source}").into();
        }
    }
    // Of several volumes for one target, the last counts.
    let mut all = entries(&service["volumes"]);
    let mut targets = SortedSet::new();
    all.reverse();
    all.retain(|volume| targets.insert(target_of(volume).to_owned()));
    service["volumes"] = all.into_iter().rev().collect();
    if !tmpfs.is_empty() {
        service["tmpfs"] = entries(&service["tmpfs"]).into_iter().map(Value::from).chain(tmpfs).collect();
    }
}

fn target_of(volume: &str) -> &str {
    volume.split(':').nth(1).unwrap_or(volume)
}

/// True if the source of a mount is on the host, and not the name of a volume.
pub(super) fn is_path(source: &str) -> bool {
    source.starts_with(['/', '.', '~'])
}

/// The names of the volumes that a service mounts.
pub(super) fn named_volumes(service: &Value) -> impl Iterator<Item = String> {
    let sources = entries(&service["volumes"])
        .into_iter()
        .filter_map(|volume| Some(volume.split_once(':')?.0.to_owned()));
    sources.filter(|source| !is_path(source) && !source.is_empty())
}

/// The first network or volume of a service that the file does not declare: the service, the kind, and the name.
fn undefined(file: &Value) -> Option<(&str, &'static str, String)> {
    file["services"].as_object()?.iter().find_map(|(service, keys)| {
        let networks = names(&keys["networks"]).into_iter().filter(|name| *name != "default");
        let networks = networks.map(|name| ("network", name.to_owned()));
        let volumes = named_volumes(keys).map(|name| ("volume", name));
        let is_missing = |(kind, name): &(&str, String)| file[format!("{kind}s")].get(name).is_none();
        // An included file may declare it.
        let (kind, name) = networks.chain(volumes).find(is_missing).filter(|_| file["include"].is_null())?;
        Some((service.as_str(), kind, name))
    })
}

/// Merges a later file into an earlier one: tables by key, and lists by appending. `key` is that of the two values.
fn merge(earlier: &mut Value, later: Value, key: &str) {
    let as_table = |value: &Value| match key {
        "networks" | "depends_on" if value.is_array() => {
            names(value).into_iter().map(|name| (name, Value::Null)).collect()
        }
        "environment" | "labels" if value.is_object() => entries(value).into(),
        _ => value.clone(),
    };
    *earlier = match (as_table(earlier), as_table(&later)) {
        (earlier, Value::Null) => earlier,
        (Value::Object(mut earlier), Value::Object(later)) => {
            for (key, value) in later {
                merge(earlier.entry(&key).or_insert(Value::Null), value, &key);
            }
            earlier.into()
        }
        (earlier @ Value::Array(_), later @ Value::Array(_))
            if !["command", "entrypoint", "config"].contains(&key) =>
        {
            let mut earlier = entries(&earlier);
            let later = entries(&later);
            earlier.retain(|entry| {
                !later
                    .iter()
                    .any(|other| other == entry || key == "volumes" && target_of(other) == target_of(entry))
            });
            [earlier, later].concat().into()
        }
        (_, later) => later,
    };
}

/// The entries of a list or a table as the command line has them, or a single value.
pub(super) fn entries(value: &Value) -> Vec<String> {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let long_form = |item: &Value| {
        let parts = [item.get("host_ip"), item.get("published").or(item.get("source")), item.get("target")];
        let protocol = item["protocol"].as_str().map_or(String::new(), |protocol| format!("/{protocol}"));
        let mode = if item.is_object() && is_set(&item["read_only"]) { ":ro" } else { "" };
        if item.is_object() {
            parts.into_iter().flatten().map(text).collect::<Vec<_>>().join(":") + &protocol + mode
        } else {
            text(item)
        }
    };
    match value {
        Value::Null => Vec::new(),
        Value::Array(items) => items.iter().map(long_form).collect(),
        Value::Object(table) => table
            .iter()
            .map(
                |(name, value)| {
                    if value.is_null() { name.clone() } else { format!("{name}={}", text(value)) }
                },
            )
            .collect(),
        Value::Bool(_) | Value::Number(_) | Value::String(_) => vec![text(value)],
    }
}

/// The names in a list, or the keys of a table.
pub(super) fn names(value: &Value) -> Vec<&str> {
    let listed = value.as_array().into_iter().flatten().filter_map(Value::as_str);
    listed.chain(value.as_object().into_iter().flat_map(Map::keys).map(String::as_str)).collect()
}

/// True for `true`, whether the file is read as text or not.
pub(super) fn is_set(value: &Value) -> bool {
    entries(value) == ["true"]
}
