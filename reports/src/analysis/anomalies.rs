//! Harm that is neither a missing replica nor a failed request. Each kind has a file, which reads it from the facts.
pub(crate) mod exits;
mod idle;
pub mod kills;
pub(crate) mod names;
pub(crate) mod overlaps;
pub(crate) mod scalings;
pub(crate) mod work;

use std::cmp::Reverse;
use std::ops::Range;

use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::model::{CommandId, FactId, ServiceSpec, Setup};
use sim_core::{Recording, RestartRefusal};

pub use self::idle::IdleReplicas;
pub use self::kills::GraceKill;
pub use self::names::SharedName;
pub use self::overlaps::{Overlap, OverlapReason};
pub use self::scalings::UndoneScaling;
pub use self::work::{CutOffWork, FailedWork};
use crate::Run;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::mounts::WritableMount;
use crate::analysis::profile::Statement;
use crate::analysis::roles::Roles;

/// All equal cases of one kind of harm to one service.
#[derive(Clone, Debug)]
pub struct Anomaly {
    /// What has happened, with the details of the worst case: one that lasts, or else the longest.
    pub kind: AnomalyKind,
    /// The name of the service.
    pub service: String,
    /// From the beginning of the first case to the end of the last.
    pub period: Range<SimTime>,
    /// The command or fault at which its recorded chain of causes begins. None if it has none, or its cases have several.
    pub entry: Option<FactId>,
    /// True if it goes on at the end of the run.
    pub is_lasting: bool,
    /// The number of cases.
    pub count: u64,
    /// The period of the worst case.
    pub worst: Range<SimTime>,
}

/// The kinds of [`Anomaly`].
#[derive(Clone, Debug)]
pub enum AnomalyKind {
    /// Two containers of one replica ran at the same time.
    RanTwice(Overlap),
    /// A container was killed at the end of its stop grace period.
    Killed(GraceKill),
    /// A program that is meant to end was stopped before it had.
    CutOff(CutOffWork),
    /// A program that runs once has failed, and is not started again.
    Failed(FailedWork),
    /// A server has exited with code 0, and this rule keeps it from being started again.
    Exited(RestartRefusal),
    /// A docker client waits for a program to run that has finished.
    WaitingClient {
        /// Its command.
        command: CommandId,
        /// True if the program is started again, and finishes each time.
        is_periodic: bool,
    },
    /// A deployment has set the replicas back to those of the stack file.
    UndoneScaling(UndoneScaling),
    /// Replicas got no request, because clients kept their connections.
    Idle(IdleReplicas),
    /// The service uses a name that leads to several services.
    SharedName(SharedName),
}

impl Anomaly {
    /// The anomalies of a run whose facts were kept: the problems first, and among those what lasts.
    #[must_use]
    pub fn all(run: &Run<'_>, roles: &Roles) -> Vec<Anomaly> {
        let lifetimes = Lifetimes::of(run.recording);
        let replicas = lifetimes.started_by_replica();
        let mut cases = overlaps::cases(&replicas, &lifetimes, run);
        cases.extend(kills::cases(&lifetimes, roles, run));
        cases.extend(work::cut_off(&replicas, &lifetimes, roles, run));
        cases.extend(work::failed(roles, run.recording));
        cases.extend(exits::cases(&replicas, &lifetimes, roles, run));
        cases.extend(work::waiting_clients(roles, run));
        cases.extend(scalings::cases(run.recording));
        cases.extend(names::cases(run));
        cases.extend(idle::cases(&lifetimes, run));

        let mut by_service = SortedMap::<String, Vec<Anomaly>>::new();
        for case in cases {
            let known = by_service.entry(case.service.clone()).or_default();
            match known.iter_mut().find(|known| known.kind.is_like(&case.kind)) {
                Some(known) => known.add(case, run.recording),
                None => known.push(case),
            }
        }
        let mut anomalies: Vec<Anomaly> = by_service.into_values().flatten().collect();
        anomalies.sort_indirect_by_key(|anomaly| {
            (Reverse((anomaly.is_problem(), anomaly.is_lasting)), anomaly.period.start)
        });
        anomalies
    }

    /// True for a problem, false for a warning.
    #[must_use]
    pub fn is_problem(&self) -> bool {
        match &self.kind {
            AnomalyKind::RanTwice(overlap) => overlap.is_single || overlap.has_data,
            AnomalyKind::Killed(kill) => kill.needs.is_some(),
            AnomalyKind::CutOff(_) => self.is_lasting,
            AnomalyKind::Failed(_) | AnomalyKind::Exited(_) | AnomalyKind::WaitingClient { .. } => true,
            AnomalyKind::SharedName(shared) => shared.hidden.is_some(),
            AnomalyKind::UndoneScaling(_) | AnomalyKind::Idle(_) => false,
        }
    }

    /// The named exception of Swarm's guarantees that has brought it about.
    #[must_use]
    pub fn exception(&self) -> Option<Exception> {
        let AnomalyKind::RanTwice(overlap) = &self.kind else { return None };
        overlap.reason.exception()
    }

    /// A single case that is over.
    fn new(kind: AnomalyKind, service: String, period: Range<SimTime>, entry: Option<FactId>) -> Self {
        Anomaly { kind, service, worst: period.clone(), period, entry, is_lasting: false, count: 1 }
    }

    fn add(&mut self, case: Anomaly, recording: &Recording) {
        // A fault of several links or hosts has a fact for each.
        let time = |entry: Option<FactId>| Some(recording.fact(entry?)?.time);
        if time(self.entry) != time(case.entry) {
            self.entry = None;
        }
        self.count += case.count;
        self.period = self.period.start.min(case.period.start)..self.period.end.max(case.period.end);
        if case.severity() > self.severity() {
            (self.kind, self.worst, self.is_lasting) = (case.kind, case.worst, case.is_lasting);
        }
    }

    fn severity(&self) -> (bool, bool, SimDuration) {
        (self.is_lasting, self.is_problem(), self.worst.end.since(self.worst.start))
    }
}

impl AnomalyKind {
    /// Its name in JSON.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            AnomalyKind::RanTwice(_) => "ran-twice",
            AnomalyKind::Killed(_) => "killed-after-grace-period",
            AnomalyKind::CutOff(work) if work.repeated_at.is_some() => "work-repeated",
            AnomalyKind::CutOff(_) => "work-cut-off",
            AnomalyKind::Failed(_) => "work-failed",
            AnomalyKind::Exited(_) => "server-exited",
            AnomalyKind::WaitingClient { .. } => "client-waits",
            AnomalyKind::UndoneScaling(_) => "scaling-undone",
            AnomalyKind::Idle(_) => "idle-replicas",
            AnomalyKind::SharedName(_) => "shared-name",
        }
    }

    /// True if two cases have the same mechanism, so that one explanation and one repair fit both.
    fn is_like(&self, other: &AnomalyKind) -> bool {
        use AnomalyKind::{
            CutOff, Exited, Failed, Killed, RanTwice, SharedName, UndoneScaling, WaitingClient,
        };
        match (self, other) {
            (RanTwice(first), RanTwice(second)) => first.reason.exception() == second.reason.exception(),
            (Killed(first), Killed(second)) => (first.grace, first.needs) == (second.grace, second.needs),
            (CutOff(first), CutOff(second)) => first.repeated_at.is_some() == second.repeated_at.is_some(),
            (Failed(first), Failed(second)) => first.code == second.code,
            (UndoneScaling(_), UndoneScaling(_))
            | (Exited(_), Exited(_))
            | (WaitingClient { .. }, WaitingClient { .. }) => true,
            (SharedName(first), SharedName(second)) => first.name == second.name,
            _ => false,
        }
    }
}

/// True if the tasks of a service can write to a mount, or have kept data in the run. What a stack file states comes first.
pub(crate) fn has_data(spec: &ServiceSpec, recording: &Recording, setup: &Setup) -> bool {
    if let Some(data) = Statement::of(spec, setup).and_then(|stated| stated.data) {
        return data.is_protected();
    }
    WritableMount::of(spec).is_some() || recording.volumes().state_of(&spec.annotations.name).is_some()
}
