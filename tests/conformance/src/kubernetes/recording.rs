//! One recorded run, as it stands in its line. Times are milliseconds from the first step.
use std::collections::BTreeMap;

use kubernetes::setup::{Amount, Workload};
use serde::Deserialize;
use serde_json::Value;

use super::history::History;
use super::replay;
use crate::recordings::distinct;

/// One day.
pub(super) const TIME_MAX_MS: u64 = 86_400_000;
const PODS_MAX: u32 = 100_000;

/// A run with all that was done and seen. Every name in it stands for something.
#[derive(Debug)]
pub(super) struct Recording {
    pub(super) id: String,
    /// Its slowest reaction.
    pub(super) lag: u64,
    pub(super) until: u64,
    /// All nodes of the run. Nodes that join later come last.
    pub(super) nodes: Vec<Node>,
    pub(super) images: BTreeMap<String, Image>,
    pub(super) steps: Vec<Step>,
    /// The workloads as they were created.
    pub(super) workloads: Vec<Workload>,
    pub(super) history: History,
}

#[derive(Deserialize)]
pub(super) struct Line {
    id: String,
    lag: u32,
    until: u64,
    nodes: Vec<Node>,
    images: BTreeMap<String, Image>,
    steps: Vec<Step>,
    events: Vec<Vec<Value>>,
}

/// True for a line that is meant as a recording, even if it is broken.
pub(super) fn is_recording(line: &Value) -> bool {
    ["steps", "events"].iter().any(|key| line.get(key).is_some())
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) cpu: u32,
    pub(super) memory: u32,
    pub(super) zone: Option<String>,
    #[serde(default)]
    pub(super) labels: BTreeMap<String, String>,
    #[serde(default)]
    pub(super) control_plane: bool,
    #[serde(skip)]
    pub(super) joins_later: bool,
}

impl Node {
    pub(super) fn is_like(&self, other: &Node) -> bool {
        let key = |node: &Node| (node.cpu, node.memory, node.control_plane, node.joins_later);
        key(self) == key(other) && self.zone == other.zone && self.labels == other.labels
    }
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Image {
    pub(super) start: u32,
    pub(super) ready_after: Option<u32>,
    pub(super) stop: u32,
    pub(super) exit: Option<Exit>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Exit {
    pub(super) code: u8,
    pub(super) after: u32,
    pub(super) first: Option<u32>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Step {
    pub(super) at: u64,
    #[serde(flatten)]
    pub(super) what: Do,
}

#[derive(Debug, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum Do {
    Create(Box<Create>),
    Scale { name: String, replicas: u32 },
    Update { name: String, image: String },
    Undo { name: String },
    DeletePod { pod: String },
    AddNode { node: Node },
    Cordon { node: String },
    Uncordon { node: String },
    Drain { node: String },
    Budget { name: String, min_available: Option<Number>, max_unavailable: Option<Number> },
    Crash { nodes: Vec<String>, last_beat: BTreeMap<String, i32> },
    Cut { nodes: Vec<String>, last_beat: BTreeMap<String, i32> },
    Return { nodes: Vec<String> },
    KillLeader { last_renewal: i32 },
}

impl Do {
    /// The nodes that it takes away, and their last renewals.
    pub(super) fn loses(&self) -> Option<(&[String], &BTreeMap<String, i32>)> {
        let (Do::Crash { nodes, last_beat } | Do::Cut { nodes, last_beat }) = self else { return None };
        Some((nodes, last_beat))
    }

    /// True if it gives this workload another template.
    pub(super) fn updates(&self, workload: &str) -> bool {
        matches!(self, Do::Update { name, .. } | Do::Undo { name } if name == workload)
    }
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Kind {
    Deployment,
    DaemonSet,
    Job,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub(super) enum Restart {
    Never,
    OnFailure,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Create {
    pub(super) kind: Kind,
    pub(super) name: String,
    pub(super) image: String,
    pub(super) replicas: Option<u32>,
    pub(super) cpu: Option<u32>,
    pub(super) memory: Option<u32>,
    #[serde(default)]
    pub(super) node_selector: BTreeMap<String, String>,
    pub(super) host_port: Option<u16>,
    #[serde(default)]
    pub(super) one_per_node: bool,
    #[serde(default)]
    pub(super) spread_zones: bool,
    pub(super) max_surge: Option<Number>,
    pub(super) max_unavailable: Option<Number>,
    #[serde(default)]
    pub(super) recreate: bool,
    pub(super) min_ready: Option<u32>,
    pub(super) deadline: Option<u32>,
    pub(super) tolerate: Option<u32>,
    pub(super) completions: Option<u32>,
    pub(super) parallelism: Option<u32>,
    pub(super) backoff_limit: Option<u32>,
    pub(super) restart: Option<Restart>,
    #[serde(default)]
    pub(super) service: bool,
}

/// A number of pods, or a percentage.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(try_from = "Value")]
pub(super) struct Number(pub(super) Amount);

impl TryFrom<Value> for Number {
    type Error = String;

    fn try_from(value: Value) -> Result<Self, String> {
        let percent = value.as_str().and_then(|text| text.strip_suffix('%')?.parse::<u16>().ok());
        let amount =
            value.as_u64().map(Amount::Pods).or(percent.map(|percent| Amount::Percent(percent.into())));
        amount.map(Number).ok_or_else(|| format!("{value} is neither a number of pods nor a percentage"))
    }
}

impl Recording {
    pub(super) fn new(line: Line) -> Result<Self, String> {
        let Line { id, lag, until, mut nodes, images, steps, events } = line;
        if until > TIME_MAX_MS {
            return Err(format!("until: {until} is more than can be replayed"));
        }
        if !steps.iter().map(|step| step.at).chain([until]).is_sorted() {
            return Err("the steps must be in order of time, and before `until`".to_owned());
        }
        let mut workloads = Vec::new();
        for step in &steps {
            let mut pods = None;
            if let Do::AddNode { node } = &step.what {
                nodes.push(Node { joins_later: true, ..node.clone() });
            } else if let Do::Scale { replicas, .. } = step.what {
                pods = Some(replicas);
            } else if let Do::Create(create) = &step.what {
                workloads.push(replay::workload(create, &images)?);
                pods = create.replicas.max(create.completions);
            }
            if let Some(pods) = pods.filter(|pods| *pods > PODS_MAX) {
                return Err(format!("{pods} pods are more than can be replayed"));
            }
        }
        if workloads.is_empty() {
            return Err("no step creates a workload".to_owned());
        }
        distinct("node", nodes.iter().map(|node| node.name.as_str()))?;
        distinct("workload", workloads.iter().map(|workload| workload.name.as_str()))?;
        let history = History::default();
        let mut recording =
            Recording { id, lag: lag.into(), until, nodes, images, steps, workloads, history };
        replay::setup(&recording, 0)?;
        recording.history = History::read(&recording, &events)?;
        Ok(recording)
    }

    pub(super) fn node(&self, name: &str) -> Result<usize, String> {
        self.nodes.iter().position(|node| node.name == name).ok_or_else(|| format!("unknown node: {name}"))
    }

    pub(super) fn workload(&self, name: &str) -> Result<usize, String> {
        let place = self.workloads.iter().position(|workload| workload.name == name);
        place.ok_or_else(|| format!("unknown workload: {name}"))
    }

    /// True if a step does this.
    pub(super) fn has_step(&self, is_it: impl Fn(&Do) -> bool) -> bool {
        self.steps.iter().any(|step| is_it(&step.what))
    }

    /// How much later than its cause something can have been noted on the overloaded machine: a chain of reactions.
    pub(super) fn slack(&self) -> u64 {
        LAST_WRITES + 2 * self.lag
    }
}

/// What happens in the last 2 s of a run may be missing.
pub(super) const LAST_WRITES: u64 = 2_000;
