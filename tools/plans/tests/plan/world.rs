//! A small cluster, the stacks that run on it, and questions about them.
use std::collections::BTreeMap;

use dumps::{Dump, DumpFile};
use from_stack::error::PlanError;
use from_stack::inputs::{Question, Target};
use plans::{Advice, Finding, Plan, PlanOptions, plan_with};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use stacks::{Client, Stack, StackFile};

/// The nodes: name, role, memory in GiB, and whether it has a fast disk.
const NODES: [(&str, &str, i64, bool); 6] = [
    ("m1", "manager", 4, false),
    ("m2", "manager", 4, false),
    ("m3", "manager", 4, false),
    ("w1", "worker", 8, true),
    ("w2", "worker", 8, false),
    ("w3", "worker", 8, false),
];

/// A question about a stack, built up step by step.
#[derive(Clone, Default)]
pub(crate) struct Case {
    was: Option<String>,
    dump: Option<Dump>,
    images: Option<String>,
    overrides: Vec<String>,
    load: BTreeMap<String, u64>,
    prune: bool,
    is_tolerant: bool,
    omits_details: bool,
}

pub(crate) fn files(texts: &[&str]) -> Vec<StackFile> {
    let file =
        |text: &&str| StackFile { name: "docker-stack.yml".to_owned(), contents: text.as_bytes().to_vec() };
    texts.iter().map(file).collect()
}

impl Case {
    /// The stack as it was deployed before.
    pub(crate) fn was(text: &str) -> Self {
        Case { was: Some(text.to_owned()), ..Case::default() }
    }

    /// A real cluster that runs a stack. Each service has its tasks on the given nodes.
    pub(crate) fn runs(text: &str, places: &[(&str, &[&str])]) -> Self {
        Case { dump: Some(dump(text, text, places)), ..Case::default() }
    }

    /// A real cluster whose stack was changed by hand from `before` to `text`, with its tasks on the given nodes.
    pub(crate) fn changed(before: &str, text: &str, places: &[(&str, &[&str])]) -> Self {
        Case { dump: Some(dump(before, text, places)), ..Case::default() }
    }

    /// How images behave, as in scenario files.
    pub(crate) fn images(mut self, text: &str) -> Self {
        self.images = Some(format!("name: images\ncluster: {{managers: 1}}\nimages:\n{text}"));
        self
    }

    pub(crate) fn load(mut self, service: &str, rate: u64) -> Self {
        self.load.insert(service.to_owned(), rate);
        self
    }

    pub(crate) fn prune(mut self) -> Self {
        self.prune = true;
        self
    }

    /// Takes unset variables for unknown, as the command does.
    pub(crate) fn tolerant(mut self) -> Self {
        self.is_tolerant = true;
        self
    }

    /// Makes only the runs for the text without details.
    pub(crate) fn without_details(mut self) -> Self {
        self.omits_details = true;
        self
    }

    /// What happens if this file is deployed.
    pub(crate) fn plan(&self, text: &str) -> Plan {
        self.try_plan(text).unwrap_or_else(|error| panic!("{error}"))
    }

    pub(crate) fn try_plan(&self, text: &str) -> Result<Plan, PlanError> {
        let texts: Vec<&str> =
            std::iter::once(text).chain(self.overrides.iter().map(String::as_str)).collect();
        let client = Client { files: &|path| Ok(path.as_bytes().to_vec()), ..Client::without_files() };
        let was = files(self.was.as_deref().as_slice());
        let images = self.images.as_ref().map(|text| {
            Scenario::parse(text, "times.yml", &ScenarioOptions::default())
                .expect("the images are right")
                .setup
                .images
        });
        let question = Question {
            files: &files(&texts),
            client: &client,
            stack: Some("shop"),
            cluster: match &self.dump {
                Some(dump) => Target::Dump { dump, name: "cluster.json" },
                None => Target::Nodes { managers: 3, workers: 3 },
            },
            was: &was,
            images,
            load: self.load.clone(),
            prune: self.prune,
            now: None,
        };
        let mut options = PlanOptions::default();
        options.omits_details = self.omits_details;
        if self.is_tolerant {
            options.inputs = plans::Inputs::tolerant();
        }
        plan_with(&question, &options, &|| ())
    }

    /// What happens if one also follows an advice for a service.
    pub(crate) fn plan_with(&self, text: &str, service: &str, advice: &Advice) -> Plan {
        let mut more = json!({});
        for setting in &advice.settings {
            let path = format!("/services/{service}/{}", setting.path.replace('.', "/"));
            set(&mut more, &path, &setting.value);
        }
        let mut case = self.clone();
        case.overrides.push(more.to_string());
        case.plan(text)
    }
}

/// Sets a value at a path such as `/services/web/deploy/replicas`.
fn set(object: &mut Value, path: &str, value: &str) {
    let mut place = object;
    for key in path.split('/').skip(1) {
        place = &mut place[key];
    }
    *place = match (value.parse::<u64>(), value.strip_prefix('[')) {
        (Ok(number), _) => number.into(),
        (_, Some(list)) => list.trim_end_matches(']').split(", ").collect(),
        _ => value.into(),
    };
}

/// What `docker inspect` shows of the cluster with a stack.
fn dump(before: &str, text: &str, places: &[(&str, &[&str])]) -> Dump {
    let client = Client::without_files();
    let read = |text: &str| {
        let stack = Stack::read(&files(&[text]), &client).expect("docker reads the file");
        stack.objects("shop", &client).expect("docker accepts the file")
    };
    let (previous, objects) = (read(before), read(text));
    let node = |(name, role, memory, is_fast): &(&str, &str, i64, bool)| {
        let labels = if *is_fast { json!({ "disk": "ssd" }) } else { json!({}) };
        json!({
            "ID": name,
            "Spec": { "Role": role, "Availability": "active", "Labels": labels },
            "Description": {
                "Hostname": name,
                "Resources": { "NanoCPUs": 4_000_000_000_i64, "MemoryBytes": memory << 30 },
            },
            "Status": { "State": "ready" },
        })
    };
    let mut all: Vec<Value> = NODES.iter().map(node).collect();
    let mut networks: Vec<Value> = objects.networks.iter().map(|network| json!(network)).collect();
    for network in &mut networks {
        network["Id"] = network["Name"].clone();
        network["Scope"] = "swarm".into();
    }
    all.extend(networks);
    for service in &objects.services {
        let id = &service.name;
        let mut entry = json!({ "ID": id, "Version": { "Index": 20 }, "Spec": service });
        let old = previous.services.iter().find(|old| old.name == service.name && *old != service);
        if let Some(old) = old {
            entry["PreviousSpec"] = json!(old);
        }
        all.push(entry);
        let name = id.strip_prefix("shop_").expect("it belongs to the stack");
        let nodes = places.iter().find(|(service, _)| *service == name).map_or(&[][..], |(_, nodes)| nodes);
        let is_global = service.mode.global.is_some();
        for (index, node) in nodes.iter().enumerate() {
            all.push(json!({
                "ID": format!("{id}-{index}"),
                "ServiceID": id,
                "NodeID": node,
                "Slot": if is_global { 0 } else { index + 1 },
                "Spec": service.task_template,
                "Status": { "State": "running" },
                "DesiredState": "running",
            }));
        }
    }
    let file =
        DumpFile { name: "cluster.json".to_owned(), contents: Value::from(all).to_string().into_bytes() };
    Dump::read(&[file]).expect("the dump is right")
}

/// The finding of this kind.
pub(crate) fn found<'a>(plan: &'a Plan, code: &str) -> &'a Finding {
    let finding = plan.findings.iter().find(|finding| finding.code == code);
    finding.unwrap_or_else(|| panic!("no finding `{code}`:\n{}", plan.to_text(true)))
}
