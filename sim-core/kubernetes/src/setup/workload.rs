//! Deployments, DaemonSets and Jobs as a user writes them, and how their programs behave.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::kernel::SimDuration;
use sim_core::model::setup::Spread;
use sim_core::model::setup::kubernetes::{Amount, Budget};

use super::{Labels, Resources};
use crate::ids::NodeId;

/// A Deployment, DaemonSet or Job, with its Service and its disruption budget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// Its name.
    pub name: String,
    /// Its kind.
    pub kind: Kind,
    /// What its pods are made from.
    pub template: Arc<Template>,
    /// `maxSurge`. Default: 25 % for a Deployment, 0 for a DaemonSet.
    pub max_surge: Option<Amount>,
    /// `maxUnavailable`. Default: 25 % for a Deployment, 1 for a DaemonSet.
    pub max_unavailable: Option<Amount>,
    /// True for the strategy `Recreate`.
    pub recreates: bool,
    /// `minReadySeconds`. Default 0.
    pub min_ready: SimDuration,
    /// `progressDeadlineSeconds`. Default 600 s.
    pub deadline: SimDuration,
    /// True if a Service selects its pods.
    pub has_service: bool,
    /// The ports that its Service opens on every node.
    pub node_ports: Vec<Port>,
    /// Its PodDisruptionBudget.
    pub budget: Option<Budget>,
}

impl Workload {
    /// A workload with all defaults, and without a Service.
    #[must_use]
    pub fn new(name: &str, kind: Kind, template: Arc<Template>) -> Self {
        Workload {
            name: name.to_owned(),
            kind,
            template,
            max_surge: None,
            max_unavailable: None,
            recreates: false,
            min_ready: SimDuration::ZERO,
            deadline: SimDuration::from_secs(600),
            has_service: false,
            node_ports: Vec::new(),
            budget: None,
        }
    }
}

/// The kind of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A Deployment with this many replicas.
    Deployment(u64),
    /// A DaemonSet.
    DaemonSet,
    /// A Job.
    Job(JobSpec),
}

impl Kind {
    /// Its name in Kubernetes.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Kind::Deployment(_) => "Deployment",
            Kind::DaemonSet => "DaemonSet",
            Kind::Job(_) => "Job",
        }
    }
}

/// The settings of a Job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobSpec {
    /// `completions`.
    pub completions: u64,
    /// `parallelism`.
    pub parallelism: u64,
    /// `backoffLimit`. Default 6.
    pub backoff_limit: u64,
    /// True for `restartPolicy: OnFailure`, false for `Never`.
    pub restarts_in_place: bool,
}

impl JobSpec {
    /// A Job whose containers are never restarted.
    #[must_use]
    pub fn new(completions: u64, parallelism: u64) -> Self {
        JobSpec { completions, parallelism, backoff_limit: 6, restarts_in_place: false }
    }
}

/// A port of a node that leads to one of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Port {
    /// On the node.
    pub outside: u16,
    /// In the container.
    pub inside: u16,
}

impl Port {
    /// The port on the node, and that in the container.
    #[must_use]
    pub fn new(outside: u16, inside: u16) -> Self {
        Port { outside, inside }
    }
}

/// A term of a required node affinity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    label: String,
    values: Vec<String>,
    is_in: bool,
}

impl Requirement {
    /// The operator `In`, or `NotIn`, which a node without the label meets.
    #[must_use]
    pub fn new(label: &str, is_in: bool, values: Vec<String>) -> Self {
        Requirement { label: label.to_owned(), values, is_in }
    }

    /// True if a node with these labels meets it.
    #[must_use]
    pub fn is_met(&self, labels: &Labels) -> bool {
        labels.get(&self.label).is_some_and(|value| self.values.contains(value)) == self.is_in
    }
}

/// A pod template. Equal templates share a ReplicaSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Template {
    /// The image.
    pub image: String,
    /// Stands for all that a template has besides these fields, such as its environment.
    pub rest: u64,
    /// What each pod requests.
    pub requests: Resources,
    /// The required node affinity.
    pub affinity: Vec<Requirement>,
    /// True if it tolerates the taint of control-plane nodes.
    pub tolerates_control_plane: bool,
    /// `tolerationSeconds` for a lost node. Default 300 s.
    pub toleration: SimDuration,
    /// Its `hostPort`s.
    pub host_ports: Vec<Port>,
    /// True for a required anti-affinity to the pods of its own workload, by host.
    pub is_one_per_node: bool,
    /// The labels of its own spread constraints, each with `maxSkew` 1 and `ScheduleAnyway`.
    pub spreads_over: Vec<String>,
    /// Its startup, readiness and liveness probe.
    pub probes: Option<Probes>,
    /// How long its `preStop` hook sleeps. Default 0.
    pub pre_stop: SimDuration,
    /// `terminationGracePeriodSeconds`. Default 30 s.
    pub grace_period: SimDuration,
    /// How its program behaves.
    pub program: Program,
    /// How it behaves on single nodes instead.
    pub program_on: BTreeMap<NodeId, Program>,
}

impl Template {
    /// The default of [`Template::toleration`].
    pub const TOLERATION: SimDuration = SimDuration::from_secs(300);

    /// A template with all defaults.
    #[must_use]
    pub fn new(image: &str, program: Program) -> Self {
        Template {
            image: image.to_owned(),
            rest: 0,
            requests: Resources::default(),
            affinity: Vec::new(),
            tolerates_control_plane: false,
            toleration: Template::TOLERATION,
            host_ports: Vec::new(),
            is_one_per_node: false,
            spreads_over: Vec::new(),
            probes: None,
            pre_stop: SimDuration::ZERO,
            grace_period: SimDuration::from_secs(30),
            program,
            program_on: BTreeMap::new(),
        }
    }

    /// True if a node with these labels meets the node affinity.
    #[must_use]
    pub fn selects(&self, labels: &Labels) -> bool {
        self.affinity.iter().all(|requirement| requirement.is_met(labels))
    }

    pub(crate) fn program(&self, node: NodeId) -> &Program {
        self.program_on.get(&node).unwrap_or(&self.program)
    }
}

/// Three probes that ask the same question. Periods and thresholds are at least 1 ns and 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Probes {
    /// The period of the startup probe. Default 10 s.
    pub startup_period: SimDuration,
    /// Its `failureThreshold`. Default 3.
    pub startup_failures: u64,
    /// The period of the readiness and the liveness probe. Default 10 s.
    pub period: SimDuration,
    /// The `failureThreshold` of the readiness and the liveness probe. Default 3.
    pub failures: u64,
}

impl Default for Probes {
    fn default() -> Self {
        let period = SimDuration::from_secs(10);
        Probes { startup_period: period, startup_failures: 3, period, failures: 3 }
    }
}

/// How the program of a container behaves. Its ages count from the start of its process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    /// How long a pull takes, if the node lacks the image.
    pub pull: Option<SimDuration>,
    /// True if the image has to be pulled, and every pull fails.
    pub cannot_be_pulled: bool,
    /// From an existing image to a running process.
    pub start: SimDuration,
    /// The age from which probes pass. `None` if they never do.
    pub healthy_from: Option<SimDuration>,
    /// The age from which they fail again.
    pub unhealthy_from: Option<SimDuration>,
    /// The age from which it accepts connections.
    pub listens_from: SimDuration,
    /// The age from which it no longer answers.
    pub hangs_from: Option<SimDuration>,
    /// The ports that it listens on. `None` for all.
    pub ports: Option<Vec<u16>>,
    /// How long a request takes.
    pub takes: Spread,
    /// How it ends by itself.
    pub exit: Option<Exit>,
    /// From SIGTERM to its end. `None` if it has to be killed.
    pub stop: Option<SimDuration>,
    /// What it does with connections meanwhile.
    pub on_signal: OnSignal,
}

impl Program {
    /// A program that starts and stops in these times, and is healthy at once and for ever.
    #[must_use]
    pub fn new(start: SimDuration, stop: SimDuration) -> Self {
        Program {
            pull: None,
            cannot_be_pulled: false,
            start,
            healthy_from: Some(SimDuration::ZERO),
            unhealthy_from: None,
            listens_from: SimDuration::ZERO,
            hangs_from: None,
            ports: None,
            takes: Spread::Constant(SimDuration::from_millis(1)),
            exit: None,
            stop: Some(stop),
            on_signal: OnSignal::KeepsServing,
        }
    }
}

/// The end of a process that was not asked to stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exit {
    /// The exit code.
    pub code: u8,
    /// Its age then.
    pub after: SimDuration,
    /// If set, only this many first pods of a workload end with the code, and later ones with 0.
    pub only_first: Option<u32>,
}

impl Exit {
    /// Every process ends with this code at this age.
    #[must_use]
    pub fn new(code: u8, after: SimDuration) -> Self {
        Exit { code, after, only_first: None }
    }
}

/// What a program does between SIGTERM and its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnSignal {
    /// It serves as before.
    KeepsServing,
    /// It closes its port, and answers the requests that it has.
    Finishes,
    /// It closes its port and all connections.
    Dies,
}
