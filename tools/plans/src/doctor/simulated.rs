//! Gives the recorded problems of a simulated service the codes of `doctor`, for the key `diagnoses` in the JSON of `why`.
use dumps::errors::ErrorClass;
use reports::wording::why::{Problem, ProblemKind};
use sim_core::model::obstacle::{Obstacle, PlacementFilter, Rejection};
use sim_core::model::{DataState, NeedReaction};

use super::{Cause, Diagnosis, Topic};
use crate::findings::Level;

/// The codes that tell failed pulls and starts apart by docker's error.
const ERROR_CODES: [(ErrorClass, &str); 11] = [
    (ErrorClass::NotFound, "image-not-found"),
    (ErrorClass::Denied, "image-denied"),
    (ErrorClass::Unauthorized, "registry-credentials"),
    (ErrorClass::RegistryUnreachable, "registry-unreachable"),
    (ErrorClass::RegistryTls, "registry-tls"),
    (ErrorClass::RateLimit, "registry-rate-limit"),
    (ErrorClass::ImagePlatform, "image-platform"),
    (ErrorClass::NoUser, "no-user"),
    (ErrorClass::Logging, "logging-failed"),
    (ErrorClass::Mount, "mount-failed"),
    (ErrorClass::Overlap, "subnet-overlap"),
];

impl Diagnosis {
    /// A problem of a run as a diagnosis without repairs. None for what `doctor` does not report, such as a loss that is not noticed yet.
    #[must_use]
    pub fn of_problem(problem: &Problem) -> Option<Self> {
        let code = match problem.kind {
            ProblemKind::Obstacle(obstacle) => code_of(obstacle, problem.error.as_deref())?,
            ProblemKind::UpdatePaused => "update-paused",
            ProblemKind::UpdateStuck => "update-stuck",
            ProblemKind::NodeDown => "node-down",
            ProblemKind::NoMatchingNode => code_of_filter(PlacementFilter::Constraints),
            ProblemKind::NoRoute => "no-route",
            ProblemKind::Data(DataState::Damaged) => "two-writers",
            ProblemKind::Data(DataState::Destroyed) => "data-not-kept",
            ProblemKind::Data(_) => "data-left-behind",
        };
        let cause = Cause { text: problem.evidence.join("; "), check: None };
        Some(Diagnosis {
            code,
            level: Level::Problem,
            text: problem.clause.clone(),
            evidence: Vec::new(),
            causes: if problem.evidence.is_empty() { Vec::new() } else { vec![cause] },
            repairs: Vec::new(),
            notes: Vec::new(),
            services: vec![problem.service.clone()],
            nodes: Vec::new(),
            topic: Topic::FailingTasks,
            callers: Vec::new(),
            hides_failure: false,
            obstacle: if let ProblemKind::Obstacle(obstacle) = problem.kind {
                Some(obstacle.kind())
            } else {
                None
            },
            whole_error: None,
        })
    }
}

/// The code of an obstacle. `error` is that of its task, if the task has ended.
fn code_of(obstacle: Obstacle, error: Option<&str>) -> Option<&'static str> {
    Some(match obstacle {
        Obstacle::NodeUnavailable { .. } => "node-down",
        Obstacle::RestartsGivenUp(_) => "not-restarted",
        Obstacle::StrandedJob { .. } => "job-stranded",
        Obstacle::NoAddress => "subnet-full",
        Obstacle::NoSuitableNode(refusal) if refusal.is_final => "stuck-pending",
        Obstacle::NoSuitableNode(refusal) => code_of_filter(refusal.filter),
        Obstacle::PullFails => code_of_error(error).unwrap_or("pull-failed"),
        Obstacle::Rejected(rejection) => code_of_error(error).unwrap_or(code_of_rejection(rejection)),
        Obstacle::RestartDelay => "restart-delayed",
        Obstacle::NetworkJoin | Obstacle::Pull | Obstacle::Start | Obstacle::HealthCheck => "stuck-starting",
        Obstacle::Exits { code: 0 } => "program-completes",
        Obstacle::Exits { .. }
        | Obstacle::UnusableData { .. }
        | Obstacle::NeededService { reaction: NeedReaction::Exits, .. } => "program-exits",
        Obstacle::NeededService { .. } => error.map(|_| "unhealthy")?,
        Obstacle::Unhealthy { .. } => "unhealthy",
        Obstacle::OutOfMemory { .. } => "killed",
        Obstacle::Undetected { .. }
        | Obstacle::NoLeader
        | Obstacle::NoQuorum { .. }
        | Obstacle::NoSession { .. }
        | Obstacle::NoTask
        | Obstacle::OldTaskStopping
        | Obstacle::Scheduling
        | Obstacle::NotListening
        | Obstacle::Hangs
        | Obstacle::UpdateDelay
        | Obstacle::UpdateMonitor => return None,
    })
}

fn code_of_error(error: Option<&str>) -> Option<&'static str> {
    let class = ErrorClass::of(error?)?;
    ERROR_CODES.iter().find(|(known, _)| *known == class).map(|(_, code)| *code)
}

fn code_of_filter(filter: PlacementFilter) -> &'static str {
    match filter {
        PlacementFilter::Constraints => "no-node-constraints",
        PlacementFilter::Platform => "no-node-platform",
        PlacementFilter::Plugins => "no-node-plugin",
        PlacementFilter::Ready => "no-node-available",
        PlacementFilter::Volumes => "no-node-volume",
        PlacementFilter::Resources => "no-node-resources",
        PlacementFilter::HostPorts => "no-node-port",
        PlacementFilter::MaxReplicas => "no-node-max-replicas",
        PlacementFilter::Policy => "no-node",
    }
}

fn code_of_rejection(rejection: Rejection) -> &'static str {
    match rejection {
        Rejection::DiskFull => "disk-full",
        Rejection::Limits => "invalid-limit",
        Rejection::Mount => "bind-source-missing",
        Rejection::MissingFile => "secret-missing",
        Rejection::Networks => "network-failed",
        Rejection::PortTaken => "port-in-use",
        Rejection::Command => "no-program",
        Rejection::Imported => "not-started",
    }
}
