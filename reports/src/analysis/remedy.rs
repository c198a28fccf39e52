//! What may help against a finding: changes that further runs have tried, and advice that only an operator can follow.
use std::ops::Range;

use sim_core::kernel::SimTime;

use crate::analysis::anomalies::{Anomaly, AnomalyKind};
use crate::analysis::fix::FixStep;
use crate::analysis::profile::Withheld;
use crate::analysis::repairs::{ManualRepair, RepairSubject};

/// One result of the search for fixes.
#[derive(Clone, Debug)]
pub enum Remedy {
    /// A change that has helped in further runs.
    Tried(TriedFix),
    /// Advice that cannot be simulated.
    Manual(ManualFix),
    /// Why a service is advised no further task.
    Withheld {
        /// Its name.
        service: String,
        /// What its profile says against a further task.
        why: Withheld,
    },
}

/// A change, and what the whole run looks like with it.
#[derive(Clone, Debug)]
pub struct TriedFix {
    /// The index of the finding that it is for.
    pub finding: usize,
    /// The service that changes, or whose clients do. Empty for a change of the cluster.
    pub service: String,
    /// The change in a few words, such as `--update-order start-first for web`.
    pub with: String,
    /// What the user does and writes.
    pub steps: Vec<FixStep>,
    /// Each kind of harm of the finding, without and with the change.
    pub figures: Vec<Figure>,
    /// What gets worse.
    pub drawbacks: Vec<Figure>,
    /// The key of the message that says what no run shows, such as the price of the change.
    pub caveat: Option<&'static str>,
    /// The number of further runs in which it was tried, each with another seed and with its faults a little later.
    pub other_seeds: usize,
    /// True if it changes the clients, which an operator often cannot.
    pub is_for_clients: bool,
    /// True if it helps against the worst kind of harm of the finding, and not only against a lesser kind.
    pub resolves: bool,
    /// True if it takes effect before the harm begins, so that its runs do not show whether it also ends the harm.
    pub is_prevention: bool,
    /// The sentences of the table of repairs that it takes the place of.
    pub replaces: Vec<ManualRepair>,
}

/// A sentence of the table of repairs.
#[derive(Clone, Debug)]
pub struct ManualFix {
    /// The service. Empty for the managers, and for nodes.
    pub service: String,
    /// The setback, anomaly or data that it is for.
    pub subject: RepairSubject,
    /// The sentence.
    pub repair: ManualRepair,
    /// True if the sentence has to protect the data of the service.
    pub has_data: bool,
    /// True if it is due even beside a tried fix, because prevention neither restores a quorum nor ends a failed update.
    pub is_urgent: bool,
}

/// A kind of harm that can be counted in any run. The worst kind comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmMeasure {
    /// How often a task has started without its data, or has damaged it.
    Data,
    /// 1 if a service lacks replicas, has an unfinished update or runs a replica twice at the end, or if nodes stay out.
    Unrecovered,
    /// The nanoseconds without a quorum.
    NoQuorum,
    /// The nanoseconds of the longest time in which a replica ran twice.
    RanTwice,
    /// The cases of the anomaly with this name, which is a problem.
    Anomaly(&'static str),
    /// The nanoseconds in which no replica served.
    Downtime,
    /// The requests of users that failed or were late.
    Requests,
    /// The requests of users that failed.
    FailedRequests,
    /// The 99th percentile of the latency of users, in nanoseconds.
    Latency,
    /// The docker commands that failed.
    FailedCommands,
    /// The updates in which a task failed, or which are stuck.
    FailedUpdates,
    /// 1 if tasks have failed by themselves.
    TaskFailures,
    /// The cases of the anomaly with this name, which is only a warning.
    MinorAnomaly(&'static str),
    /// How often running tasks were replaced because the managers did not hear their node.
    NeedlessRestarts,
    /// The nanoseconds in which replicas were missing.
    MissingReplicas,
    /// 1 if the expectation on this line fails.
    Expectation(usize),
}

/// The amount of one kind of harm in the whole run, without and with a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// What is counted.
    pub measure: HarmMeasure,
    /// The services for which it is counted. The empty name stands for the cluster.
    pub services: Vec<String>,
    /// The amount without the change.
    pub before: u64,
    /// The amount with the change, and the seed of the run.
    pub after: u64,
    /// The greatest amount with the change in any of its runs.
    pub worst: u64,
    /// True if `before` includes harm of other findings.
    pub has_other_harm: bool,
}

/// What a fix has to achieve for one service of a finding, or for the cluster.
#[derive(Clone, Debug)]
pub struct Goal {
    /// The index of the finding.
    pub finding: usize,
    /// The service. Empty for the cluster.
    pub service: String,
    /// When the harm happened.
    pub period: Range<SimTime>,
    /// True if the harm goes on at the end of the run.
    pub is_lasting: bool,
    /// The kinds of harm to reduce, the worst first.
    pub aims: Vec<Aim>,
}

/// One kind of harm of a finding.
#[derive(Clone, Debug)]
pub struct Aim {
    /// What is counted.
    pub measure: HarmMeasure,
    /// The services for which it is counted. Requests count for the service to which users send them.
    pub services: Vec<String>,
    /// The amount that belongs to the finding, if others may have harm of this kind at the same time.
    pub own: Option<u64>,
}

impl HarmMeasure {
    /// The measures that count an anomaly in any run.
    #[must_use]
    pub fn of_anomaly(anomaly: &Anomaly) -> Vec<HarmMeasure> {
        let has_run_twice = matches!(anomaly.kind, AnomalyKind::RanTwice(_));
        match (has_run_twice, anomaly.is_lasting, anomaly.is_problem()) {
            (true, true, _) => vec![HarmMeasure::Unrecovered, HarmMeasure::RanTwice],
            (true, false, _) => vec![HarmMeasure::RanTwice],
            (false, _, true) => vec![HarmMeasure::Anomaly(anomaly.kind.name())],
            (false, _, false) => vec![HarmMeasure::MinorAnomaly(anomaly.kind.name())],
        }
    }

    /// Its name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            HarmMeasure::Data => "data",
            HarmMeasure::Unrecovered => "unrecovered",
            HarmMeasure::NoQuorum => "no_quorum_ns",
            HarmMeasure::RanTwice => "ran_twice_ns",
            HarmMeasure::Anomaly(name) | HarmMeasure::MinorAnomaly(name) => name,
            HarmMeasure::Downtime => "downtime_ns",
            HarmMeasure::Requests => "failed_or_late",
            HarmMeasure::FailedRequests => "failed",
            HarmMeasure::Latency => "latency_p99_ns",
            HarmMeasure::FailedCommands => "failed_commands",
            HarmMeasure::FailedUpdates => "failed_updates",
            HarmMeasure::TaskFailures => "task_failures",
            HarmMeasure::NeedlessRestarts => "needless_restarts",
            HarmMeasure::MissingReplicas => "missing_replicas_ns",
            HarmMeasure::Expectation(_) => "failed_expectation",
        }
    }

    /// True if its amounts are nanoseconds.
    #[must_use]
    pub fn is_time(self) -> bool {
        use HarmMeasure::{Downtime, Latency, MissingReplicas, NoQuorum, RanTwice};
        matches!(self, NoQuorum | RanTwice | Downtime | Latency | MissingReplicas)
    }
}

impl TriedFix {
    /// Its figure of one kind.
    pub(crate) fn figure(&self, measure: HarmMeasure) -> Option<&Figure> {
        self.figures.iter().find(|figure| figure.measure == measure)
    }
}
