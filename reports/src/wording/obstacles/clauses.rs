//! One obstacle as a clause, with the details that the run has recorded.
use sim_core::RestartRefusal;
use sim_core::metrics::obstacles::TaskFailure;
use sim_core::model::fact::{Absence, NeedFact, NeedReaction, OomScope};
use sim_core::model::obstacle::{Obstacle, PlacementFilter, PlacementRefusal};
use sim_core::model::resources::size_text;
use sim_core::model::{Fact, TaskId, TaskState};
use sim_core::record::restart_loops::own_end;

use super::{ObstacleWords, tenths};
use crate::analysis::constraint_sets::ConstraintSets;
use crate::say;
use crate::wording::words::{absence, needed};

impl ObstacleWords<'_> {
    /// What a task of a service waits for, in the present tense: `the restart condition of web is none, so ...`.
    #[must_use]
    pub fn clause(&self, service: &str, obstacle: Obstacle, task: Option<TaskId>) -> String {
        let (locale, names) = (self.locale, self.recording.census.names());
        let key = &format!("obstacle-{}.clause", obstacle.kind().name());
        match obstacle {
            Obstacle::Undetected { host }
            | Obstacle::NoSession { host }
            | Obstacle::NodeUnavailable { host }
            | Obstacle::StrandedJob { host } => say!(locale, key, service, host = names.host(host)),
            Obstacle::NoQuorum { reachable: 0, members: 2.. } => say!(locale, "obstacle-no-manager"),
            Obstacle::NoQuorum { reachable, members } => {
                say!(locale, key, reachable, members, needed = members / 2 + 1)
            }
            Obstacle::RestartsGivenUp(RestartRefusal::Never) => say!(locale, key, service),
            Obstacle::RestartsGivenUp(RestartRefusal::OnlyFailures | RestartRefusal::JobDone) => {
                say!(locale, "obstacle-restarts-given-up.on-failure", service)
            }
            Obstacle::RestartsGivenUp(RestartRefusal::AttemptsUsed { allowed, .. }) => {
                say!(locale, "obstacle-restarts-given-up.attempts", service, allowed)
            }
            Obstacle::NoSuitableNode(refusal) => {
                say!(
                    locale,
                    key,
                    service,
                    reason = self.refusal(refusal, task, ""),
                    is_final = refusal.is_final
                )
            }
            Obstacle::NeededService { provider, reaction, reason } => {
                let provider = || provider.map(|provider| self.recording.census.service_name(provider));
                let (need, reason) = self.missing_need(task, reason).unzip();
                let need =
                    need.or_else(provider).unwrap_or_else(|| say!(locale, "obstacle-needed-service.unknown"));
                self.with_detail(
                    say!(locale, key, service, need, is_check = reaction == NeedReaction::FailsCheck),
                    reason,
                )
            }
            Obstacle::PullFails | Obstacle::Rejected(_) => {
                self.with_detail(say!(locale, key, service), self.error(task))
            }
            Obstacle::Exits { code } => say!(locale, key, service, code = code.to_string()),
            Obstacle::Unhealthy { was_healthy: true, .. } => {
                say!(locale, "obstacle-unhealthy.later", service)
            }
            Obstacle::Unhealthy { was_listening, .. } => say!(locale, key, service, was_listening),
            Obstacle::OutOfMemory { scope, host, available_bytes } => {
                let size = size_text(i64::try_from(available_bytes).unwrap_or(i64::MAX));
                say!(
                    locale,
                    key,
                    service,
                    size,
                    host = names.host(host),
                    is_limit = scope == OomScope::Container
                )
            }
            Obstacle::UnusableData { is_locked } => say!(locale, key, service, is_locked),
            Obstacle::NoLeader
            | Obstacle::NoTask
            | Obstacle::OldTaskStopping
            | Obstacle::RestartDelay
            | Obstacle::NoAddress
            | Obstacle::Scheduling
            | Obstacle::NetworkJoin
            | Obstacle::Pull
            | Obstacle::Start
            | Obstacle::NotListening
            | Obstacle::HealthCheck
            | Obstacle::Hangs
            | Obstacle::UpdateDelay
            | Obstacle::UpdateMonitor => say!(locale, key, service),
        }
    }

    /// The failure of a task as a clause, with the age of its container and the number of such failures in a row.
    #[must_use]
    pub fn failure(&self, service: &str, failure: &TaskFailure) -> String {
        let locale = self.locale;
        let clause = self.clause(service, failure.obstacle, Some(failure.task));
        let mut details = Vec::new();
        details.extend(failure.age.map(|age| say!(locale, "failure-age", age = tenths(age, locale))));
        details.extend((failure.count > 1).then(|| say!(locale, "failure-count", count = failure.count)));
        if details.is_empty() {
            clause
        } else {
            say!(locale, "failure-details", clause, details = details.join(", "))
        }
    }

    fn with_detail(&self, clause: String, detail: Option<String>) -> String {
        say!(self.locale, "obstacle-detail", clause, detail)
    }

    /// Which nodes were left for a task, and what has ruled them out. `tense` is the attribute of the messages.
    fn refusal(&self, refusal: PlacementRefusal, task: Option<TaskId>, tense: &str) -> String {
        let PlacementRefusal { filter, nodes: count, only_host, is_constrained, .. } = refusal;
        let locale = self.locale;
        if filter == PlacementFilter::Constraints
            && let Some(mismatches) = self.mismatches(task)
        {
            return mismatches;
        }
        let host = only_host.map(|host| self.recording.census.names().host(host));
        let nodes = host.map_or_else(|| say!(locale, "refusal-nodes", count), str::to_owned);
        let reason = say!(locale, &format!("refusal-{}{tense}", filter.name()), nodes, count);
        if refusal.has_unavailable_node && filter != PlacementFilter::Ready {
            say!(locale, &format!("refusal-unavailable{tense}"), reason)
        } else if is_constrained && filter != PlacementFilter::Constraints {
            say!(locale, "refusal-constrained", reason)
        } else {
            reason
        }
    }

    /// Like [`Self::refusal`], for a wait that is over.
    pub(crate) fn past_refusal(&self, refusal: PlacementRefusal) -> String {
        self.refusal(refusal, None, ".past")
    }

    /// Why no node meets the constraints of a task that is still pending. For others, the nodes may have changed since.
    fn mismatches(&self, task: Option<TaskId>) -> Option<String> {
        let task = self.store?.task(task?).filter(|task| task.status.state == TaskState::Pending)?;
        let sets =
            ConstraintSets::of(&task.spec.constraints(), self.store?, self.recording.census.names().seed());
        let clauses: Vec<String> =
            sets.mismatches().iter().map(|mismatch| sets.clause(mismatch, self.locale)).collect();
        (!clauses.is_empty()).then(|| clauses.join("; "))
    }

    /// Docker's error for a task that has ended, in quotation marks.
    fn error(&self, task: Option<TaskId>) -> Option<String> {
        let ended = self.recording.fact(self.recording.census.task(task?)?.ended?)?;
        own_end(&ended.fact).map(|(_, error)| format!("\"{error}\""))
    }

    /// What a task has missed, and why. None for the reasons that change while the other service stops or starts.
    fn missing_need(&self, task: Option<TaskId>, reason: Absence) -> Option<(String, String)> {
        use Absence::{Gone, NotAnnounced, NotListening, NotRunning, Stopping};
        if matches!(reason, Gone | NotAnnounced | NotListening | NotRunning | Stopping) {
            return None;
        }
        self.recording.details().find_map(|record| {
            let Fact::Need(NeedFact::Missing(missing)) = &record.fact else { return None };
            (Some(missing.task) == task && missing.reason == reason).then(|| {
                (needed(missing, self.locale), absence(missing, &self.recording.census, self.locale))
            })
        })
    }
}
