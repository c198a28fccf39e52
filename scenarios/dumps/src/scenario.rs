//! Writes a dump as a scenario that starts where the cluster was.
mod services;

use std::collections::BTreeMap;

use docker_api as api;
use scenarios::cluster::secs;
use scenarios::edit::yaml;
use scenarios::{Cluster, Scenario, ScenarioOptions, known_images};
use serde_json::{Map, Value, json};
use sim_core::Keep;
use sim_core::kernel::SortedSet;
use sim_core::model::constraint::Constraint;
use sim_core::model::setup::image_name;
use sim_core::model::{Slot, TaskState};

use self::services::{ServiceWriter, platform};
use super::Dump;
use super::adjust::{adjust, needs_node_addresses};
use super::history::{Condition, ServiceHistory, histories, is_away};
use super::ingress::Ingress;
use super::objects::{VXLAN_OPTION, node_names, unused_name};
use super::secrets::proxies::LabelReaders;
use super::secrets::remove::{self, Values};

/// How long a task usually needs from its creation until it runs, if its node has the image.
const USUAL_START_MS: u128 = 700;
/// A task that seems to have taken longer has waited for a node, or was reported again after a reconnect.
const PULL_SECONDS_MAX: u64 = 300;

/// A scenario made from a dump.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Imported {
    /// The scenario.
    pub text: String,
    /// What could not be taken over.
    pub remarks: Vec<String>,
}

/// Whether the entry for a known image says `like`, without which it replaces all that is known.
#[derive(Clone, Copy, PartialEq, Eq)]
enum KnownImages {
    Named,
    LeftOut,
}

impl Dump {
    /// The cluster as a scenario file, without a timeline.
    #[must_use]
    pub fn to_scenario(&self, values: Values) -> Imported {
        if values == Values::Keep {
            return self.clone().write(None, KnownImages::Named);
        }
        let readers = LabelReaders::of(self);
        let mut imported =
            remove::from_all_but_specs(self, &readers).write(Some(&readers), KnownImages::Named);
        let has_free_text = |service: &api::Service| {
            let container = &service.spec.task_template.container_spec;
            let mut labels = service.spec.labels.keys().chain(container.labels.keys());
            container.command.len() + container.args.len() > 0
                || container.healthcheck.is_some()
                || labels.any(|name| !name.starts_with("com.docker."))
        };
        if self.services.iter().any(has_free_text) {
            let remark = "commands, health checks and labels have lost what may be secret; names, paths and the labels \
                          of nodes remain, so read the file before you share it";
            imported.remarks.push(remark.to_owned());
        }
        imported
    }

    /// The scenario with all values, for commands that describe its images by themselves.
    #[must_use]
    pub fn to_bare_scenario(&self) -> String {
        self.clone().write(None, KnownImages::LeftOut).text
    }

    /// Adjusts the dump and writes its scenario. With `readers`, specs lose the values that may be secret.
    fn write(mut self, readers: Option<&LabelReaders>, known: KnownImages) -> Imported {
        let adjustments = adjust(&mut self);
        self.remarks.extend(adjustments);
        let services = histories(&self);
        let first_attempt = self.write_with(&services, readers, known, &SortedSet::new());
        // Replicas that wait in the dump must go on waiting, even if nothing that is simulated is in their way.
        match released_replicas(&first_attempt.text, &services) {
            Some(stuck) => self.write_with(&services, readers, known, &stuck),
            None => first_attempt,
        }
    }

    /// Writes the scenario. The replicas in `stuck`, given by service and slot, are flagged so that they stay where they
    /// are. With `readers`, which says what proxies read of labels, specs lose the values that may be secret.
    fn write_with(
        &self,
        services: &[ServiceHistory<'_>],
        readers: Option<&LabelReaders>,
        known: KnownImages,
        stuck: &SortedSet<(String, Slot)>,
    ) -> Imported {
        let mut remarks = self.remarks.clone();
        let networks = self.networks.iter().map(|network| (network.id.as_str(), network.name.as_str()));
        let platforms = self.nodes.iter().map(|node| platform(&node.description.platform)).collect();
        let writer = ServiceWriter {
            nodes: node_names(&self.nodes),
            networks: networks.collect(),
            platforms,
            readers,
            stuck,
            running: services.iter().flat_map(ServiceHistory::tasks).filter(|record| record.runs()).collect(),
        };
        let mut cluster = self.host_tables(&writer.nodes, &mut remarks);
        let settings = self.settings_table();
        if !settings.is_empty() {
            cluster.insert("settings".to_owned(), settings.into());
        }
        let with_ipv6 = self.networks.iter().filter(|network| network.ipam.config.iter().any(is_ipv6));
        for network in with_ipv6.filter(|network| network.scope == "swarm") {
            remarks.push(format!("{}: IPv6 subnets are not simulated and were left out", network.name));
        }
        let ordinary = self.networks.iter().filter(|network| network.scope == "swarm" && !network.ingress);
        cluster.insert("networks".to_owned(), ordinary.map(network_table).collect());
        if let Some(ingress) = self.ingress_table() {
            cluster.insert("ingress".to_owned(), ingress);
        }
        let [secrets, configs] = self.known_files();
        cluster.insert("secrets".to_owned(), secrets.into());
        cluster.insert("configs".to_owned(), configs.into());
        let tables = services.iter().map(|service| writer.service(service, &mut remarks));
        cluster.insert("services".to_owned(), tables.collect());
        cluster.retain(|_, value| value.as_array().is_none_or(|list| !list.is_empty()));
        let mut text = self.heading();
        text.push_str(&yaml::entry("cluster", &Value::Object(cluster)));
        let mut images = pull_times(services);
        for (name, entry) in images.iter_mut().filter(|_| known == KnownImages::Named) {
            if let Some(image) = known_images::of_reference(name) {
                entry["like"] = image.name().into();
            }
        }
        if !images.is_empty() {
            text.push_str("# Nodes without a task of these images have to pull them first.\n");
            text.push_str(&yaml::entry("images", &Value::Object(images)));
        }
        text.push_str("timeline: []\n");
        Imported { text, remarks }
    }

    fn heading(&self) -> String {
        let running = self.tasks.iter().filter(|task| task.is_running()).count();
        format!(
            "# A cluster as it was when its dump was made. Write under `timeline` what is to happen to it.\n\
             name: imported\nabout: \"{} nodes, {} services, {running} running tasks\"\n",
            self.nodes.len(),
            self.services.len()
        )
    }

    /// The keys `managers` and `workers`. `names` are the names of the nodes by their IDs.
    fn host_tables(&self, names: &BTreeMap<&str, String>, remarks: &mut Vec<String>) -> Map<String, Value> {
        let has_addresses = needs_node_addresses(self);
        let of_role = |is_manager: bool| -> Value {
            let nodes = self.nodes.iter().filter(|node| node.is_manager() == is_manager);
            nodes.map(|node| node_table(node, &names[node.id.as_str()], has_addresses)).collect()
        };
        let managers = if self.nodes.is_empty() {
            remarks.push("the dump has no nodes: one manager was added, which runs all tasks".to_owned());
            1.into()
        } else if self.nodes.iter().any(api::Node::is_manager) {
            of_role(true)
        } else {
            remarks.push("the dump has no manager: one was added, which runs no tasks".to_owned());
            let name = unused_name("manager-1", |name| names.values().any(|taken| taken == name));
            json!([{ "name": name, "availability": "drain" }])
        };
        Map::from_iter([("managers".to_owned(), managers), ("workers".to_owned(), of_role(false))])
    }

    fn settings_table(&self) -> Map<String, Value> {
        let mut table = Map::new();
        for (name, value) in &self.settings {
            table.insert(
                name.clone(),
                if name == "heartbeat" { format!("{value}ns").into() } else { (*value).into() },
            );
        }
        table
    }

    /// The value of the key `ingress`. None if the default fits.
    fn ingress_table(&self) -> Option<Value> {
        match Ingress::of(self) {
            Ingress::Standard => None,
            Ingress::Custom(network) => Some(network_table(network)),
            Ingress::Unlisted => {
                let is_taken =
                    |name: &str| self.networks.iter().any(|network| network.name.eq_ignore_ascii_case(name));
                Some(json!({ "Name": unused_name("ingress", is_taken) }))
            }
            Ingress::Absent => Some("none".into()),
        }
    }

    /// The secrets and the configs of the dump, and those that services refer to. A bare one is only its name.
    fn known_files(&self) -> [Vec<Value>; 2] {
        let mut secrets = BTreeMap::new();
        let mut configs = BTreeMap::new();
        for container in self.services.iter().map(|service| &service.spec.task_template.container_spec) {
            secrets.extend(container.secrets.iter().map(|secret| (&secret.secret_name, None)));
            configs.extend(container.configs.iter().map(|config| (&config.config_name, None)));
        }
        secrets.extend(
            self.secrets
                .iter()
                .map(|secret| (&secret.name, (!secret.labels.is_empty()).then(|| json!(secret)))),
        );
        let is_bare = |config: &api::ConfigSpec| config.labels.is_empty() && config.data.is_empty();
        configs.extend(
            self.configs.iter().map(|config| (&config.name, (!is_bare(config)).then(|| json!(config)))),
        );
        [secrets, configs]
            .map(|files| files.into_iter().map(|(name, spec)| spec.unwrap_or(json!(name))).collect())
    }
}

/// The shortest time in which containers of each image have started, which is mostly that of the pull. Restarts alone say nothing:
/// they have sat out the restart delay, and maybe the absence of their node.
fn pull_times(services: &[ServiceHistory<'_>]) -> Map<String, Value> {
    let (mut times, mut pulled) = (BTreeMap::<&str, u128>::new(), SortedSet::new());
    for replica in services.iter().flat_map(|service| &service.replicas) {
        for (index, record) in replica.tasks.iter().enumerate() {
            let image = &record.task.spec.container_spec.image;
            if record.task.is_running() && record.took.as_secs() <= PULL_SECONDS_MAX {
                let shortest = times.entry(image_name(image)).or_insert(u128::MAX);
                *shortest = (*shortest).min(record.took.as_millis());
                let before = replica.tasks.get(index + 1);
                let is_first = before.is_none_or(|before| before.task.spec.container_spec.image != *image);
                pulled.extend(is_first.then(|| image_name(image)));
            }
        }
    }
    let slow =
        times.into_iter().filter(|(image, took)| pulled.contains(image) && *took >= 2 * USUAL_START_MS);
    let time = |took: u128| format!("{}.{}s", took / 1000, took % 1000 / 100);
    slow.map(|(image, took)| (image.to_owned(), json!({ "pull": time(took - USUAL_START_MS) }))).collect()
}

/// A network as a scenario has it: without its IPv6 subnets, its VXLAN IDs and values that are the default.
fn network_table(network: &api::Network) -> Value {
    let mut options = network.options.clone();
    options.remove(VXLAN_OPTION);
    let driver = Some(network.driver.clone()).filter(|driver| driver != "overlay");
    let mut ipam = network.ipam.clone();
    ipam.config.retain(|pool| !is_ipv6(pool));
    let has_ranges = !ipam.config.is_empty() || !matches!(ipam.driver.as_str(), "" | "default");
    json!(api::NetworkSpec {
        name: network.name.clone(),
        driver: driver.unwrap_or_default(),
        options,
        labels: network.labels.clone(),
        ipam: has_ranges.then_some(ipam),
        internal: network.internal,
        attachable: network.attachable,
        ..api::NetworkSpec::default()
    })
}

fn is_ipv6(pool: &api::IpamPool) -> bool {
    pool.subnet.contains(':')
}

/// A node as a host of the scenario, without the values that are the default. With `has_address`, it keeps its IP
/// address.
fn node_table(node: &api::Node, name: &str, has_address: bool) -> Value {
    let description = &node.description;
    let resources = &description.resources;
    let mut table = Map::new();
    let mut set = |key: &str, value: Value| table.insert(key.to_owned(), value);
    set("name", name.into());
    if description.hostname != name && !description.hostname.is_empty() {
        set("hostname", description.hostname.clone().into());
    }
    if is_away(node) {
        set("down", true.into());
    } else if has_address
        && node.status.addr.parse().is_ok_and(|address: std::net::Ipv4Addr| !address.is_unspecified())
    {
        set("ip", node.status.addr.clone().into());
    }
    if !node.spec.labels.is_empty() {
        set("labels", json!(node.spec.labels));
    }
    if resources.nano_cpus > 0 {
        set("cpus", Value::from(cpus(resources.nano_cpus)));
    }
    if resources.memory_bytes > 0 {
        set("memory", format!("{}m", resources.memory_bytes >> 20).into());
    }
    let mut generic: BTreeMap<&str, Value> = BTreeMap::new();
    for resource in &resources.generic_resources {
        if let Some(amount) = &resource.discrete_resource_spec {
            generic.insert(&amount.kind, amount.value.into());
        } else if let Some(item) = &resource.named_resource_spec {
            let items = generic.entry(&item.kind).or_insert_with(|| json!([]));
            items.as_array_mut().into_iter().for_each(|items| items.push(item.value.clone().into()));
        }
    }
    if !generic.is_empty() {
        set("generic", json!(generic));
    }
    if !matches!(node.spec.availability.as_str(), "" | "active") {
        set("availability", node.spec.availability.clone().into());
    }
    let api::Platform { architecture, os } = &description.platform;
    if !architecture.is_empty() && (architecture, os.as_str()) != (&"x86_64".to_owned(), "linux") {
        set("platform", format!("{os}/{architecture}").into());
    }
    if !description.engine.labels.is_empty() {
        set("engine_labels", json!(description.engine.labels));
    }
    let plugins = |kind: &str| {
        let installed = description.engine.plugins.iter().filter(|plugin| plugin.r#type == kind);
        let names: SortedSet<&str> = installed.map(|plugin| plugin.name.as_str()).collect();
        names
            .into_iter()
            .filter(|name| !BUILT_IN_PLUGINS.contains(name))
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    let volume = plugins("Volume");
    let log = plugins("Log");
    if !volume.is_empty() || !log.is_empty() {
        set("plugins", json!({ "volume": volume, "log": log }));
    }
    Value::Object(table)
}

/// The plugins that every engine has.
const BUILT_IN_PLUGINS: [&str; 13] = [
    "local",
    "awslogs",
    "fluentd",
    "gcplogs",
    "gelf",
    "journald",
    "json-file",
    "logentries",
    "splunk",
    "syslog",
    "etwlogs",
    "none",
    "local-persist",
];

/// A number of CPUs with as many decimals as it needs.
#[must_use]
pub fn cpus(nano: i64) -> String {
    let whole = nano / 1_000_000_000;
    let rest = (nano % 1_000_000_000).abs();
    if rest == 0 { whole.to_string() } else { format!("{whole}.{rest:09}").trim_end_matches('0').to_owned() }
}

/// A constraint with the name that scenarios have for a node in place of its ID. `nodes` are the names by ID.
#[must_use]
pub fn with_node_reference(constraint: &str, nodes: &BTreeMap<&str, String>) -> String {
    let parsed =
        Constraint::parse(constraint).ok().filter(|parsed| parsed.key().eq_ignore_ascii_case("node.id"));
    let replaced = parsed.and_then(|parsed| {
        let start = constraint.trim_end().strip_suffix(parsed.value())?;
        match nodes.get(parsed.value()) {
            Some(name) => Some(format!("{start}{name}#1")),
            // If the dump is of a served cluster, a simulated node can have the ID of a removed one.
            None => {
                crate::pasted::is_id(parsed.value()).then(|| format!("{start}{}-unknown", parsed.value()))
            }
        }
    });
    replaced.unwrap_or_else(|| constraint.to_owned())
}

/// Runs the scenario for a second, and returns the waiting replicas of each service in which a waiting task has
/// advanced. None if there are none, or if the scenario is invalid.
fn released_replicas(scenario: &str, services: &[ServiceHistory<'_>]) -> Option<SortedSet<(String, Slot)>> {
    let mut waiting = SortedSet::new();
    for service in services {
        let blocked = service
            .replicas
            .iter()
            .filter(|replica| matches!(replica.condition, Condition::Unschedulable | Condition::Stuck));
        waiting.extend(blocked.map(|replica| (service.name().to_owned(), Slot(replica.witness().task.slot))));
    }
    waiting.first()?;
    let mut setup = Scenario::parse(scenario, "", &ScenarioOptions::default()).ok()?.setup;
    setup.without_gossip = true;
    let mut cluster = Cluster::new(std::sync::Arc::new(setup), 0, Keep::Nothing);
    let before = cluster.store()?.clone();
    cluster.run_for(secs(1));
    let after = cluster.store()?;
    let moved = before.tasks().filter(|task| {
        task.status.state <= TaskState::Pending
            && after.task(task.id).is_some_and(|now| now.status.state > task.status.state)
    });
    // Another replica would take the place of one that is held back.
    let services: SortedSet<_> = moved.map(|task| &task.service_annotations.name).collect();
    waiting.retain(|(name, _)| services.contains(name));
    Some(waiting).filter(|replicas| !replicas.is_empty())
}
