//! The lasting problems of a service as data, from which the key `diagnoses` of the JSON is filled.
use sim_core::kernel::SimDuration;
use sim_core::metrics::ObjectIndex;
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::obstacle::{Obstacle, PlacementFilter};
use sim_core::model::{DataState, NodeState, ServiceMode, Subject};
use sim_core::record::restart_loops::own_end;

use super::{Answer, waits};
use crate::analysis::data;
use crate::analysis::open_obstacles::{OpenObstacle, tasks_of};
use crate::analysis::setbacks::stuck_at;
use crate::wording::locale::Locale;
use crate::wording::obstacles::ObstacleWords;
use crate::wording::remarks::{Remark, latest_warnings};
use crate::wording::story::Narrator;

/// A routine step that takes this long is a problem.
const ROUTINE_MAX: SimDuration = SimDuration::from_secs(300);

/// What is wrong with a service at the end of a run, in English.
#[derive(Clone, Debug)]
pub struct Problem {
    /// What the run has recorded.
    pub kind: ProblemKind,
    /// The name of the service.
    pub service: String,
    /// The problem as a clause.
    pub clause: String,
    /// Further clauses about it.
    pub evidence: Vec<String>,
    /// Docker's error for the task, if that has ended.
    pub error: Option<String>,
}

/// The kinds of [`Problem`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemKind {
    /// Replicas or the update wait for this.
    Obstacle(Obstacle),
    /// The only node that could take a task is Down.
    NodeDown,
    /// A global service has no replicas, because no node meets its constraints.
    NoMatchingNode,
    /// A proxy still complains about the service.
    NoRoute,
    /// The update or its rollback is paused.
    UpdatePaused,
    /// The update makes no progress.
    UpdateStuck,
    /// The service lacks some of its data.
    Data(DataState),
}

impl Answer<'_> {
    /// The problems of the subject, the most important first. Empty unless it is a service.
    #[must_use]
    pub fn problems(&self) -> Vec<Problem> {
        let Subject::Service(id) = self.subject else { return Vec::new() };
        let (run, recording, locale) = (self.run, self.recording(), Locale::ENGLISH);
        let narrator = Narrator::numbering_tasks(recording, locale);
        let service = recording.census.service_name(id);
        let problem = |kind, clause| Problem {
            kind,
            service: service.clone(),
            clause,
            evidence: Vec::new(),
            error: None,
        };
        let mut problems = Vec::new();
        if let Some(trouble) = data::troubles(recording).iter().find(|trouble| trouble.service == service) {
            let evidence = trouble.whereabouts(recording, locale);
            problems.push(Problem {
                evidence,
                ..problem(ProblemKind::Data(trouble.state), trouble.verdict(false, locale))
            });
        }
        for open in OpenObstacle::all(id, None, recording) {
            if open.obstacle.kind().is_routine() && open.time < ROUTINE_MAX {
                continue;
            }
            let end = open.task.and_then(|task| recording.fact(recording.census.task(task)?.ended?));
            problems.push(Problem {
                evidence: open.evidence(run, &narrator),
                error: end.and_then(|end| own_end(&end.fact)).map(|(_, error)| error.to_string()),
                ..problem(kind_of(open.obstacle, &recording.census), open.clause(run, locale))
            });
        }
        if let Some(update) = recording.obstacles().updates(id).last() {
            let kind = match update.outcome {
                UpdateOutcome::Paused | UpdateOutcome::RollbackPaused => Some(ProblemKind::UpdatePaused),
                UpdateOutcome::InProgress => stuck_at(update).map(|_| ProblemKind::UpdateStuck),
                UpdateOutcome::Completed | UpdateOutcome::RolledBack | UpdateOutcome::Superseded => None,
            };
            problems.extend(
                kind.map(|kind| {
                    problem(kind, ObstacleWords::of(run, locale).update_outcome(&service, update))
                }),
            );
        }
        if recording.census.service(id).is_some_and(|entry| entry.mode == ServiceMode::Global)
            && tasks_of(id, recording).is_empty()
        {
            let clauses = waits::given_up(self.subject, run, locale).unwrap_or_default();
            problems.extend(clauses.into_iter().map(|clause| problem(ProblemKind::NoMatchingNode, clause)));
        }
        let is_complaint = |remark: &Remark| {
            remark.about.contains(&self.subject) && remark.is_still_noticed(run) == Some(true)
        };
        let complaint = latest_warnings(1, is_complaint, recording, locale).pop();
        problems.extend(complaint.map(|clause| problem(ProblemKind::NoRoute, clause)));
        problems
    }
}

fn kind_of(obstacle: Obstacle, objects: &ObjectIndex) -> ProblemKind {
    if let Obstacle::NoSuitableNode(refusal) = obstacle
        && refusal.filter == PlacementFilter::Ready
        && let Some(node) = refusal.only_host.and_then(|host| objects.node(objects.node_of_host(host)?))
        && node.state == NodeState::Down
    {
        return ProblemKind::NodeDown;
    }
    ProblemKind::Obstacle(obstacle)
}
