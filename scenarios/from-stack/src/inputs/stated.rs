//! What stack files and flags say about their cluster. The rest is [assumed](super::assumed).
pub use docker_commands::api::convert::resolve_image;
pub use scenarios::profile::KEY;
use scenarios::profile::{Statements, read_statements, unknown_keys};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, suggest};
use serde_json::{Map, Value, json};
use sim_core::model::command::{ResolveImage, StackDeploy};
use sim_core::model::{Constraint, ServiceSpec, Setup};
use stacks::Stack;

use crate::assumption::Assumption;
use crate::error::PlanError;
use crate::words::{cpus, memory, plain};

/// The sentence that says how to replace the assumed nodes.
pub const HOW_TO_STATE: &str = "State yours with `x-swarm-sim: {managers: 1, workers: 0}` in the file (version 3.4 or later), or with --managers and --workers.";

/// The code of the assumption about an unknown key.
pub const IGNORED_KEY: &str = "ignored-key";

const KEYS: [&str; 12] = [
    "accept",
    "name",
    "managers",
    "workers",
    "cpus",
    "memory",
    "shared_folders",
    "resolve_image",
    "sites",
    "needs",
    "data",
    "load_balancer",
];
/// The keys that are not about the cluster, and that other modules read.
const KEYS_OF_STACK: [&str; 5] = ["accept", "sites", "needs", "data", "load_balancer"];
const NODE_KEYS: [&str; 6] = ["name", "labels", "engine_labels", "cpus", "memory", "platform"];
const MANAGERS: Role = Role { key: "managers", name_prefix: "manager", assumed_count: 3 };
const WORKERS: Role = Role { key: "workers", name_prefix: "worker", assumed_count: 5 };
const ROLES: [Role; 2] = [MANAGERS, WORKERS];

/// The managers or the workers of a cluster.
#[derive(PartialEq, Eq)]
struct Role {
    /// The key that counts or lists these nodes.
    key: &'static str,
    /// How their default names begin.
    name_prefix: &'static str,
    /// Their number if nothing is stated about nodes.
    assumed_count: usize,
}

/// What the command line says about a cluster. It overrides the files.
#[derive(Clone, Copy, Debug, Default)]
pub struct ClusterFlags {
    /// `--managers`
    pub managers: Option<u16>,
    /// `--workers`
    pub workers: Option<u16>,
    /// `--cpus`, in billionths.
    pub nano_cpus: Option<i64>,
    /// `--memory`
    pub memory_bytes: Option<i64>,
    /// `--resolve-image`
    pub resolve_image: Option<ResolveImage>,
}

impl ClusterFlags {
    /// Both numbers of nodes.
    #[must_use]
    pub fn nodes(managers: u16, workers: u16) -> Self {
        ClusterFlags { managers: Some(managers), workers: Some(workers), ..ClusterFlags::default() }
    }
}

/// A cluster as far as it is stated.
#[derive(Clone, Debug, Default)]
pub struct StatedCluster {
    keys: Map<String, Value>,
    /// A line for each key that means nothing. Such a key is not refused, because docker and earlier versions take the file.
    pub ignored: Vec<Assumption>,
    pub flags: ClusterFlags,
}

impl StatedCluster {
    /// What the files of a stack say.
    pub fn of(stack: &Stack) -> Result<Self, PlanError> {
        let mut stated = StatedCluster { keys: stack.extension(KEY), ..StatedCluster::default() };
        stated.keys.retain(|key, _| !KEYS_OF_STACK.contains(&key.as_str()));
        let error =
            |key: &str, problem: String, help: &str| PlanError::refused(located(stack, key, &problem), help);
        if stated.keys.remove("name").is_some() && name(stack).is_none() {
            let help =
                "write a name such as `shop`, with letters, digits, `-` and `_`; it cannot have variables";
            return Err(error("name", "invalid `name`".to_owned(), help));
        }
        for key in stated.keys.keys().filter(|key| !KEYS.contains(&key.as_str())) {
            let end = suggest::closest(key, &KEYS)
                .map_or(".".to_owned(), |similar| format!("; did you mean `{similar}`?"));
            let text = located(stack, key, &format!("the unknown key `{key}` is ignored{end}"));
            stated.ignored.push(Assumption { code: IGNORED_KEY, subjects: vec![plain(key)], text });
        }
        for (key, text) in unknown_keys(stack) {
            stated.ignored.push(Assumption { code: IGNORED_KEY, subjects: vec![key], text });
        }
        stated.keys.retain(|key, _| KEYS.contains(&key.as_str()));
        for (key, value) in &stated.keys {
            let nodes = value.as_array().into_iter().flatten().filter_map(Value::as_object);
            if let Some(node_key) =
                nodes.flat_map(Map::keys).find(|node_key| !NODE_KEYS.contains(&node_key.as_str()))
            {
                return Err(error(
                    key,
                    format!("unknown key `{node_key}`"),
                    &suggest::help(node_key, NODE_KEYS, "keys"),
                ));
            }
            let alone = match key.as_str() {
                "resolve_image" => {
                    resolve_image(value.as_str().unwrap_or_default())
                        .map_err(|help| error(key, format!("invalid `{key}`"), help))?;
                    continue;
                }
                "cpus" | "memory" => json!({ "managers": [{ "name": "node", key: value }] }),
                _ => json!({ "managers": stated.keys.get("managers").unwrap_or(&json!(1)), key: value }),
            };
            if let Some(first) = parse(&alone).err().as_ref().and_then(|errors| errors.iter().next()) {
                return Err(error(
                    key,
                    first.problem.to_string(),
                    if key == "managers" && value == "0" { "a swarm needs a manager" } else { &first.help },
                ));
            }
        }
        if let Err(PlanError::Cluster(errors)) = stated.setup()
            && let Some(first) = errors.iter().next()
        {
            return Err(error("workers", first.problem.to_string(), "give each node a name of its own"));
        }
        Ok(stated)
    }

    /// Adds what another stack of the same cluster says. Each stack is deployed with its own `resolve_image`, if it has one.
    pub fn add(&mut self, other: &StatedCluster, stack: &str) -> Result<(), PlanError> {
        for (key, value) in &other.keys {
            if self.keys.entry(key).or_insert_with(|| value.clone()) != value && key != "resolve_image" {
                let problem = format!("{} and another stack differ in {KEY}.{key}", plain(stack));
                return Err(PlanError::refused(
                    problem,
                    "stacks that are given together share a cluster: state it in one file, or give them one by one",
                ));
            }
        }
        Ok(())
    }

    /// The set-up of the stated cluster, without services.
    pub fn setup(&self) -> Result<Setup, PlanError> {
        let [managers, workers] = ROLES.map(|role| self.nodes(&role));
        parse(&json!({ "managers": managers, "workers": workers, "shared_folders": self.shared_folders() }))
            .map_err(PlanError::Cluster)
    }

    /// The nodes of a role, as a scenario lists them. Flags override the files.
    fn nodes(&self, role: &Role) -> Vec<Value> {
        let Role { key, name_prefix, assumed_count } = *role;
        let count_flag = if *role == MANAGERS { self.flags.managers } else { self.flags.workers };
        let listed = self.listed(key);
        let count = match (count_flag, self.keys.get(key)) {
            (Some(flag), _) => usize::from(flag),
            (None, Some(written)) => {
                written.as_str().and_then(|number| number.parse().ok()).unwrap_or(listed.len())
            }
            (None, None) if self.has_nodes() => usize::from(*role == MANAGERS),
            (None, None) => assumed_count,
        };
        let node = |index: usize| {
            let mut node = match listed.get(index) {
                Some(node @ Value::Object(_)) => node.clone(),
                Some(name) => json!({ "name": name }),
                None => json!({ "name": format!("{name_prefix}-{}", index + 1) }),
            };
            let flags =
                [("cpus", self.flags.nano_cpus.map(cpus)), ("memory", self.flags.memory_bytes.map(memory))];
            for (key, flag) in flags {
                if let Some(size) = flag {
                    node[key] = size.into();
                } else if let Some(size) = self.keys.get(key).filter(|_| node[key].is_null()) {
                    node[key] = size.clone();
                }
            }
            node
        };
        (0..count).map(node).collect()
    }

    fn listed(&self, key: &str) -> &[Value] {
        self.keys.get(key).and_then(Value::as_array).map_or(&[], Vec::as_slice)
    }

    fn has_nodes(&self) -> bool {
        ROLES.iter().any(|role| self.keys.contains_key(role.key))
    }

    pub fn shared_folders(&self) -> Vec<String> {
        let all = self.listed("shared_folders").iter().chain(self.keys.get("shared_folders"));
        all.filter_map(Value::as_str).map(str::to_owned).collect()
    }

    pub fn resolve_image(&self) -> ResolveImage {
        let written = || resolve_image(self.keys.get("resolve_image")?.as_str()?).ok();
        self.flags.resolve_image.or_else(written).unwrap_or_default()
    }

    /// True if the numbers of nodes are known.
    pub fn has_count(&self) -> bool {
        self.has_nodes() || self.flags.managers.and(self.flags.workers).is_some()
    }

    /// True if neither the files nor the flags say anything about the number of nodes.
    pub fn is_silent(&self) -> bool {
        !self.has_nodes() && self.flags.managers.or(self.flags.workers).is_none()
    }

    /// For each node, whether its `cpus` or its `memory` is known.
    pub fn sizes(&self, key: &str) -> Vec<bool> {
        ROLES.iter().flat_map(|role| self.nodes(role)).map(|node| !node[key].is_null()).collect()
    }

    /// True if the size `key`, which is `cpus` or `memory`, is stated for all nodes.
    pub fn has_size(&self, key: &str) -> bool {
        !self.sizes(key).contains(&false)
    }

    /// True if the nodes at these places are known to be too small, or large enough, for what a service reserves.
    pub fn has_sizes_for(&self, spec: &ServiceSpec, places: &[usize]) -> bool {
        let reserved = spec
            .task
            .resources
            .as_ref()
            .and_then(|resources| resources.reservations.clone())
            .unwrap_or_default();
        let is_known = |key| {
            let sizes = self.sizes(key);
            places.iter().all(|place| sizes.get(*place) == Some(&true))
        };
        let amounts = [("cpus", reserved.nano_cpus), ("memory", reserved.memory_bytes)];
        reserved.generic.is_empty() && amounts.iter().all(|(key, amount)| *amount == 0 || is_known(key))
    }

    /// True if it is known which nodes meet a constraint on their names, labels or platforms.
    pub fn decides(&self, constraint: &Constraint) -> bool {
        let listed = || ROLES.iter().flat_map(|role| self.listed(role.key));
        let key = constraint.key().to_ascii_lowercase();
        if key == "node.hostname" {
            let is_named = |node: &Value| {
                node.as_str()
                    .or(node["name"].as_str())
                    .is_some_and(|name| name.eq_ignore_ascii_case(constraint.value()))
            };
            // A flag may have cut the list of nodes short, or added nodes without stated names.
            let is_listed = listed().any(is_named)
                && ROLES.iter().flat_map(|role| self.nodes(role)).any(|node| is_named(&node));
            let are_all_listed = listed().next().is_some()
                && ROLES.iter().all(|role| self.nodes(role).len() <= self.listed(role.key).len());
            return is_listed || are_all_listed;
        }
        [("node.labels.", "labels"), ("engine.labels.", "engine_labels"), ("node.platform.", "platform")]
            .into_iter()
            .any(|(prefix, node_key)| {
                key.starts_with(prefix) && listed().any(|node| node.get(node_key).is_some())
            })
    }
}

/// A message about a key under `x-swarm-sim`, after its file and line.
pub(super) fn located(stack: &Stack, key: &str, text: &str) -> String {
    let at = stack.location(&[KEY.to_owned(), key.to_owned()]);
    let at = at.map(|at| format!("{}:{}: ", at.file, at.line)).unwrap_or_default();
    plain(&format!("{at}{KEY}: {text}"))
}

/// What the files of a stack say about its services.
pub fn statements(stack: &Stack, deploy: &StackDeploy) -> Result<Statements, PlanError> {
    read_statements(stack, deploy).map_err(|error| {
        let at = error.at.map(|at| format!("{}:{}: ", at.file, at.line)).unwrap_or_default();
        PlanError::refused(plain(&format!("{at}{}", error.message)), error.help)
    })
}

/// The name that the files of a stack state for it. None if they have no valid one.
pub fn name(stack: &Stack) -> Option<String> {
    stack.extension(KEY).get("name")?.as_str().filter(|name| is_stack_name(name)).map(str::to_owned)
}

/// True if a word can begin the names of services, which managers allow only letters, digits, `-` and `_`.
#[must_use]
pub fn is_stack_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphanumeric())
        && word.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'))
}

fn parse(cluster: &Value) -> Result<Setup, ScenarioErrors> {
    let text = format!("{:#}", json!({ "name": "cluster", "cluster": cluster }));
    Ok(Scenario::parse(&text, "the cluster", &ScenarioOptions::default())?.setup)
}
