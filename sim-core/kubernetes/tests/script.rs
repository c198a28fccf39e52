//! Short ways to write a run down, and to read what happened in it.
use std::sync::Arc;

use kubernetes::setup::{Action, Command, Kind, NodeSpec, Port, Program, Resources, Template, Workload};
use kubernetes::{Fact, FactRecord, NodeId, Outcome, Setup};
use sim_core::kernel::{SimDuration, SimTime};

pub const N1: NodeId = NodeId(0);
pub const N2: NodeId = NodeId(1);
pub const N3: NodeId = NodeId(2);

pub fn seconds(seconds: u64) -> SimDuration {
    SimDuration::from_secs(seconds)
}

/// A program that starts in 0.5 s and stops in 0.2 s.
pub fn template(image: &str, change: impl FnOnce(&mut Template)) -> Arc<Template> {
    let mut template =
        Template::new(image, Program::new(SimDuration::from_millis(500), SimDuration::from_millis(200)));
    change(&mut template);
    Arc::new(template)
}

/// The Deployment `web`, with a Service on port 8080.
pub fn web(replicas: u64, change: impl FnOnce(&mut Template)) -> Workload {
    let mut workload = Workload::new("web", Kind::Deployment(replicas), template("web:1", change));
    (workload.has_service, workload.node_ports) = (true, vec![Port::new(8080, 80)]);
    workload
}

pub struct Script(pub Setup);

impl Script {
    /// The nodes n1 and so on, of which the first ones are the control plane. Without any, that is external.
    pub fn new(nodes: usize, members: usize) -> Self {
        let mut setup = Setup::default();
        for number in 1..=nodes {
            let mut node = NodeSpec::new(&format!("n{number}"), Resources::new(4_000, 8 << 30));
            node.is_control_plane = number <= members;
            setup.nodes.push(node);
        }
        setup.has_external_control_plane = members == 0;
        Script(setup)
    }

    pub fn at(mut self, second: u64, action: Action) -> Self {
        self.0.steps.push((SimTime::from_secs(second), action));
        self
    }

    pub fn kubectl(self, second: u64, command: Command) -> Self {
        self.at(second, Action::Kubectl(command))
    }

    pub fn apply(self, second: u64, workload: Workload) -> Self {
        self.kubectl(second, Command::Apply(Arc::new(workload)))
    }

    pub fn run(&self, until: u64) -> Outcome {
        kubernetes::run(&self.0, 1, SimTime::from_secs(until))
    }
}

/// `12.30 web-1 Ready(true)`.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other facts name no object")]
pub fn line(outcome: &Outcome, record: &FactRecord) -> String {
    let store = &outcome.store;
    let text = match &record.fact {
        Fact::Pod(pod, event) => format!("{} {event:?}", store.pod_name(*pod)),
        Fact::Container(pod, event) => format!("{} container {event:?}", store.pod_name(*pod)),
        Fact::Node(node, event) => format!("{} {event:?}", store[*node].spec.name),
        Fact::Workload(id, event) => format!("{} {event:?}", store[*id].spec.name),
        Fact::Set(set, event) => format!("{} {event:?}", store[*set].template.image),
        other => format!("{other:?}"),
    };
    let hundredths = record.time.as_nanos() / 10_000_000;
    format!("{}.{:02} {text}\n", hundredths / 100, hundredths % 100)
}

/// The lines from a second on that have one of these words.
pub fn story(outcome: &Outcome, from: u64, words: &[&str]) -> String {
    let records = outcome.facts.iter().filter(|record| record.time >= SimTime::from_secs(from));
    records
        .map(|record| line(outcome, record))
        .filter(|line| words.iter().any(|word| line.contains(word)))
        .collect()
}
