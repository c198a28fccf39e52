//! Writes a dump as a scenario that starts where the cluster was.
use std::collections::{BTreeMap, BTreeSet};

use scenarios_core::edit::yaml;
use serde_json::{Map, Value, json};
use sim_core::model::setup::image_name;
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use stacks::api;

use super::Dump;
use super::objects::{DumpedNode, DumpedService, DumpedTask};
use super::read::time;
use super::secrets::proxies::Readers;
use super::secrets::remove::{self, Values};

/// How long a task usually needs from its creation until it runs, if its node has the image.
const USUAL_START_MS: u128 = 700;

/// A scenario made from a dump.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Imported {
    /// The scenario.
    pub text: String,
    /// What could not be taken over.
    pub remarks: Vec<String>,
}

/// Looks up what the objects of a dump refer to by ID.
struct Names<'a> {
    /// The names of nodes in the scenario.
    nodes: BTreeMap<&'a str, String>,
    networks: BTreeMap<&'a str, &'a str>,
}

impl Dump {
    /// The cluster as a scenario file, without a timeline.
    #[must_use]
    pub fn to_scenario(&self, values: Values) -> Imported {
        if values == Values::Keep {
            return self.write(None);
        }
        let readers = Readers::of(self);
        let mut imported = remove::from_all_but_specs(self, &readers).write(Some(&readers));
        let has_free_text = |service: &DumpedService| {
            let container = &service.spec.task_template.container_spec;
            let mut labels = service.spec.labels.keys().chain(container.labels.keys());
            container.command.len() + container.args.len() > 0
                || container.healthcheck.is_some()
                || labels.any(|name| !name.starts_with("com.docker."))
        };
        if self.services.iter().any(has_free_text) {
            let remark = "credentials were removed where their name or form shows them; read the commands, \
                          health checks and labels before you share the file";
            imported.remarks.push(remark.to_owned());
        }
        imported
    }

    /// With `readers`, specs lose the values that may be secret.
    fn write(&self, readers: Option<&Readers>) -> Imported {
        let mut remarks = self.remarks.clone();
        let networks = self.networks.iter().map(|network| (network.id.as_str(), network.name.as_str()));
        let names = Names { nodes: node_names(&self.nodes), networks: networks.collect() };
        let mut cluster = Map::new();
        let of_role = |is_manager: bool| -> Vec<Value> {
            let nodes = self.nodes.iter().filter(|node| node.is_manager() == is_manager);
            nodes.map(|node| node_table(node, &names.nodes[node.id.as_str()])).collect()
        };
        let (managers, workers) = (of_role(true), of_role(false));
        if managers.is_empty() {
            remarks.push("the dump has no manager: one was added, which runs no tasks".to_owned());
            let manager = json!({ "name": "manager-1", "availability": "drain" });
            cluster.insert("managers".to_owned(), json!([manager]));
        } else {
            cluster.insert("managers".to_owned(), managers.into());
        }
        cluster.insert("workers".to_owned(), workers.into());
        if !self.settings.is_empty() {
            let setting = |(name, value): (&String, &i64)| match name.as_str() {
                "heartbeat" => (name.clone(), format!("{value}ns").into()),
                _ => (name.clone(), (*value).into()),
            };
            cluster.insert("settings".to_owned(), Value::Object(self.settings.iter().map(setting).collect()));
        }
        let with_ipv6 = self.networks.iter().filter(|network| network.ipam.config.iter().any(is_ipv6));
        for network in with_ipv6.filter(|network| network.scope == "swarm") {
            remarks.push(format!("{}: IPv6 subnets are not simulated and were left out", network.name));
        }
        cluster.insert("networks".to_owned(), self.network_tables().into());
        let [secrets, configs] = self.known_files();
        cluster.insert("secrets".to_owned(), secrets.into());
        cluster.insert("configs".to_owned(), configs.into());
        let mut tasks: BTreeMap<&str, Vec<&DumpedTask>> = BTreeMap::new();
        for task in &self.tasks {
            tasks.entry(&task.service_id).or_default().push(task);
        }
        let mut services: Vec<&DumpedService> = self.services.iter().collect();
        services.sort_by_key(|service| &service.spec.name);
        let tables = services.iter().map(|service| {
            let tasks = tasks.remove(service.id.as_str()).unwrap_or_default();
            service_table(service, &tasks, &names, readers, &mut remarks)
        });
        cluster.insert("services".to_owned(), tables.collect());
        cluster.retain(|_, value| value.as_array().is_none_or(|list| !list.is_empty()));
        let mut text = self.heading();
        text.push_str(&yaml::entry("cluster", &Value::Object(cluster)));
        let images = self.pull_times();
        if !images.is_empty() {
            text.push_str("# Nodes without a task of these images have to pull them first.\n");
            text.push_str(&yaml::entry("images", &Value::Object(images)));
        }
        text.push_str(&self.timeline(&names));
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

    /// Nodes that are down stay so.
    fn timeline(&self, names: &Names<'_>) -> String {
        let down = self.nodes.iter().filter(|node| node.status.state == "down");
        let down: Vec<Value> = down.map(|node| names.nodes[node.id.as_str()].clone().into()).collect();
        if down.is_empty() {
            return "timeline: []\n".to_owned();
        }
        let entry = json!({ "at": "0s", "fault": { "crash": down } });
        format!("timeline:\n  - {}\n", yaml::inline(&entry))
    }

    fn network_tables(&self) -> Vec<Value> {
        let own = self.networks.iter().filter(|network| network.scope == "swarm" && !network.ingress);
        let own = own.map(|network| {
            let mut options = network.options.clone();
            options.remove("com.docker.network.driver.overlay.vxlanid_list");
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
            })
        });
        own.collect()
    }

    /// The secrets and the configs of the dump, and those that services refer to. A bare one is only its name.
    fn known_files(&self) -> [Vec<Value>; 2] {
        let (mut secrets, mut configs) = (BTreeMap::new(), BTreeMap::new());
        for container in self.services.iter().map(|service| &service.spec.task_template.container_spec) {
            secrets.extend(container.secrets.iter().map(|own| (&own.secret_name, None)));
            configs.extend(container.configs.iter().map(|own| (&own.config_name, None)));
        }
        secrets
            .extend(self.secrets.iter().map(|own| (&own.name, (!own.labels.is_empty()).then(|| json!(own)))));
        let is_bare = |config: &api::ConfigSpec| config.labels.is_empty() && config.data.is_empty();
        configs.extend(self.configs.iter().map(|own| (&own.name, (!is_bare(own)).then(|| json!(own)))));
        [secrets, configs]
            .map(|all| all.into_iter().map(|(name, spec)| spec.unwrap_or(json!(name))).collect())
    }

    /// The shortest time in which containers of each image have started for the first time, which is mostly that of the
    /// pull.
    fn pull_times(&self) -> Map<String, Value> {
        let mut times: BTreeMap<&str, u128> = BTreeMap::new();
        for task in self.tasks.iter().filter(|task| task.is_running()) {
            let (Some(created), Some(running)) = (time(&task.created_at), time(&task.status.timestamp))
            else {
                continue;
            };
            let Ok(took) = running.duration_since(created) else { continue };
            let shortest = times.entry(image_name(&task.spec.container_spec.image)).or_insert(u128::MAX);
            *shortest = (*shortest).min(took.as_millis());
        }
        let slow = times.into_iter().filter(|(_, took)| *took >= 2 * USUAL_START_MS);
        let time = |took: u128| format!("{}.{}s", took / 1000, took % 1000 / 100);
        slow.map(|(image, took)| (image.to_owned(), json!({ "pull": time(took - USUAL_START_MS) }))).collect()
    }
}

fn is_ipv6(pool: &api::IpamPool) -> bool {
    pool.subnet.contains(':')
}

/// The names of nodes in the scenario: their hostnames, with a number if several have the same one.
fn node_names(nodes: &[DumpedNode]) -> BTreeMap<&str, String> {
    let mut taken = BTreeSet::new();
    let mut names = BTreeMap::new();
    for node in nodes {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
        let hostname = node.description.hostname.chars().filter(|c| is_allowed(*c)).take(50);
        let hostname = Some(hostname.collect::<String>()).filter(|name| !name.is_empty());
        let hostname = hostname.unwrap_or_else(|| "node".to_owned());
        let numbered = (2..).map(|number| format!("{hostname}-{number}"));
        let is_free = |name: &String| !taken.contains(name) && name != "all" && name != "self";
        let name =
            std::iter::once(hostname.clone()).chain(numbered).find(is_free).expect("numbers never end");
        taken.insert(name.clone());
        names.insert(node.id.as_str(), name);
    }
    names
}

fn node_table(node: &DumpedNode, name: &str) -> Value {
    let description = &node.description;
    let resources = &description.resources;
    let mut table = Map::new();
    let mut set = |key: &str, value: Value| table.insert(key.to_owned(), value);
    set("name", name.into());
    if description.hostname != name && !description.hostname.is_empty() {
        set("hostname", description.hostname.clone().into());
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
        let own = description.engine.plugins.iter().filter(|plugin| plugin.r#type == kind);
        let own: BTreeSet<&str> = own.map(|plugin| plugin.name.as_str()).collect();
        own.into_iter().filter(|name| !BUILT_IN.contains(name)).map(str::to_owned).collect::<Vec<_>>()
    };
    let (volume, log) = (plugins("Volume"), plugins("Log"));
    if !volume.is_empty() || !log.is_empty() {
        set("plugins", json!({ "volume": volume, "log": log }));
    }
    Value::Object(table)
}

/// The plugins that every engine has.
const BUILT_IN: [&str; 13] = [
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
    let (whole, rest) = (nano / 1_000_000_000, (nano % 1_000_000_000).abs());
    if rest == 0 { whole.to_string() } else { format!("{whole}.{rest:09}").trim_end_matches('0').to_owned() }
}

fn service_table(
    service: &DumpedService,
    tasks: &[&DumpedTask],
    names: &Names<'_>,
    readers: Option<&Readers>,
    remarks: &mut Vec<String>,
) -> Value {
    let name = &service.spec.name;
    let mut spec = service.spec.clone();
    without_defaults(&mut spec);
    if let Some(stored) = stored_template(&spec.task_template, tasks) {
        spec.task_template = stored;
    }
    let present = task_without_defaults(&spec.task_template);
    let spec_table = |spec: &api::ServiceSpec| {
        let mut spec = spec.clone();
        for network in &mut spec.task_template.networks {
            if let Some(name) = names.networks.get(network.target.as_str()) {
                (*name).clone_into(&mut network.target);
            }
        }
        if let Some(readers) = readers {
            remove::from_service(&mut spec, readers);
        }
        without_ids(&mut spec);
        json!(spec)
    };
    let mut table = Map::new();
    table.insert("spec".to_owned(), spec_table(&spec));
    if let Some(previous) = &service.previous_spec {
        table.insert("previous".to_owned(), spec_table(previous));
    }
    if let Some(update) = &service.update_status
        && !update.state.is_empty()
    {
        table.insert("update".to_owned(), update.state.clone().into());
    }
    let is_numbered = spec.mode.global.is_none() && spec.mode.global_job.is_none();
    let mut sorted: Vec<&&DumpedTask> = tasks.iter().collect();
    sorted.sort_by_key(|task| (!task.is_running(), task.slot, task.created_at.clone()));
    let mut written_tasks = Vec::new();
    let mut unsettled = 0;
    for task in sorted {
        let node = names.nodes.get(task.node_id.as_str());
        let (Some(node), true) = (node, task.is_running() || task.has_ended()) else {
            unsettled += usize::from(!task.has_ended());
            continue;
        };
        let next = if is_numbered { written_tasks.len() as u32 + 1 } else { 0 };
        let is_older = task.is_running() && task_without_defaults(&task.spec) != present;
        if task.is_running() && task.slot == next && !is_older {
            written_tasks.push(Value::from(node.clone()));
            continue;
        }
        let mut entry = Map::from_iter([("node".to_owned(), node.clone().into())]);
        entry.insert("slot".to_owned(), task.slot.into());
        if !task.is_running() {
            entry.insert("state".to_owned(), task.status.state.clone().into());
        }
        if !task.status.err.is_empty() && !task.is_running() {
            entry.insert("error".to_owned(), task.status.err.clone().into());
        }
        if is_older {
            let older = api::ServiceSpec { task_template: task.spec.clone(), ..spec.clone() };
            entry.insert("older".to_owned(), spec_table(&older));
        }
        written_tasks.push(Value::Object(entry));
    }
    if unsettled > 0 {
        let (tasks, were, them) =
            if unsettled == 1 { ("task", "was", "it") } else { ("tasks", "were", "them") };
        remarks.push(format!(
            "{name}: {unsettled} {tasks} {were} starting, stopping or without a node; the simulated swarm decides about {them} anew"
        ));
    }
    table.insert("tasks".to_owned(), written_tasks.into());
    Value::Object(table)
}

/// The template as the manager has stored it, which decides if a deployment replaces tasks. Only tasks show it without
/// defaults. They keep their placement when that of the service changes.
fn stored_template(shown: &api::TaskSpec, tasks: &[&DumpedTask]) -> Option<api::TaskSpec> {
    let wanted = task_without_defaults(shown);
    let running_first = tasks.iter().filter(|task| task.is_running()).chain(tasks);
    running_first
        .map(|task| api::TaskSpec { placement: shown.placement.clone(), ..task.spec.clone() })
        .find(|task| task_without_defaults(task) == wanted)
}

/// Removes what only the real cluster can use: IDs, and the platforms that its registry has given for images.
fn without_ids(spec: &mut api::ServiceSpec) {
    let task = &mut spec.task_template;
    task.placement.platforms.clear();
    let container = &mut task.container_spec;
    if let Some(source) = &mut container.privileges.credential_spec
        && let Some(config) = container.configs.iter().find(|config| config.config_id == source.config)
        && !source.config.is_empty()
    {
        source.config.clone_from(&config.config_name);
    }
    task.container_spec.secrets.iter_mut().for_each(|reference| reference.secret_id.clear());
    task.container_spec.configs.iter_mut().for_each(|reference| reference.config_id.clear());
    if task.container_spec.isolation == "default" {
        task.container_spec.isolation.clear();
    }
}

/// What a task runs, without what a manager fills in when it shows a service.
fn task_without_defaults(task: &api::TaskSpec) -> api::TaskSpec {
    let mut spec = api::ServiceSpec { task_template: task.clone(), ..api::ServiceSpec::default() };
    without_defaults(&mut spec);
    if let Some(policy) = &mut spec.task_template.restart_policy {
        policy.delay = policy.delay.filter(|delay| delay.0 != DEFAULT_RESTART_DELAY.as_nanos().cast_signed());
    }
    spec.task_template
}

/// Removes values that are the defaults of the manager.
fn without_defaults(spec: &mut api::ServiceSpec) {
    const SECOND: i64 = 1_000_000_000;
    let task = &mut spec.task_template;
    let container = &mut task.container_spec;
    container.stop_grace_period = container.stop_grace_period.filter(|period| period.0 != 10 * SECOND);
    container.init = container.init.filter(|init| *init);
    if container.isolation == "default" {
        container.isolation.clear();
    }
    let is_default = |policy: &api::RestartPolicy| {
        matches!(policy.condition.as_str(), "" | "any")
            && policy.delay.is_none_or(|delay| delay.0 == 5 * SECOND)
            && policy.max_attempts.unwrap_or(0) == 0
            && policy.window.is_none_or(|window| window.0 == 0)
    };
    task.restart_policy = task.restart_policy.take().filter(|policy| !is_default(policy));
    let resources = &mut task.resources;
    resources.limits = resources.limits.take().filter(|limits| *limits != api::Resources::default());
    resources.reservations =
        resources.reservations.take().filter(|reserved| *reserved != api::Resources::default());
    for config in [&mut spec.update_config, &mut spec.rollback_config] {
        let usual = |config: &api::UpdateConfig| {
            config.parallelism == 1
                && config.delay.0 == 0
                && matches!(config.failure_action.as_str(), "" | "pause")
                && matches!(config.monitor.0, 0 | 5_000_000_000)
                && config.max_failure_ratio == 0.0
                && matches!(config.order.as_str(), "" | "stop-first")
        };
        *config = config.take().filter(|config| !usual(config));
    }
}
