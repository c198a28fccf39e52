//! The state of a service, a task or a node at the end of the run, in the clause with which an answer begins.

use sim_core::Recording;
use sim_core::client::pretty;
use sim_core::kernel::SortedSet;
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::keys;
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::{
    Availability, Fact, FactRecord, HostId, NodeId, NodeState, ServiceId, ServiceMode, Subject, TaskId,
    TaskState, UpdateState,
};

use super::clauses::clause;
use crate::analysis::absences::{AbsenceReason, absences};
use crate::analysis::blame::{Blame, Cause, Flaw, Serving, Unit};
use crate::analysis::setbacks::stuck_at;
use crate::wording::obstacles::ObstacleWords;
use crate::wording::story::Narrator;
use crate::wording::words::availability;
use crate::{Run, say};

/// The state of a subject at the end of the run, in parts of a sentence.
#[derive(Default)]
pub(super) struct State {
    /// `only 2 of 3 replicas of web serve`
    pub(super) clause: String,
    /// The reason, if the state is not as it should be.
    pub(super) because: Option<String>,
    /// `its update is paused`
    pub(super) further: Vec<String>,
    /// True if tasks that should serve do not.
    pub(super) lacks_tasks: bool,
    /// True if all replicas run, but the managers do not list them.
    pub(super) is_stranded: bool,
    /// If the subject is as it should be, the words that follow "nothing is wrong".
    pub(super) healthy_clause: Option<String>,
}

impl State {
    /// The state of a service, a task or a node. None for tasks of jobs, for tasks that are no longer wanted, and for
    /// other kinds of subjects.
    pub(super) fn of(subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<State> {
        match subject {
            Subject::Service(service) => of_service(service, run, narrator),
            Subject::Task(task) => of_task(task, narrator),
            Subject::Node(node) => of_node(node, run, narrator),
            Subject::Run
            | Subject::Host(_)
            | Subject::Network(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => None,
        }
    }
}

fn of_service(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<State> {
    let locale = narrator.locale;
    let recording = narrator.recording;
    let entry = recording.census.service(service)?;
    if entry.removed {
        return Some(removed(Subject::Service(service), narrator));
    }
    if entry.mode.is_job() {
        return of_job(service, run, narrator);
    }
    let [alive, lost] = [keys::REPLICAS_SERVING, keys::REPLICAS_LOST]
        .map(|key| recording.measurement(key, service).and_then(|found| found.value).unwrap_or(0));
    let serving = Serving::of(recording)?;
    // The managers stop counting the replica of a global service when its node is Down.
    let is_global = entry.mode == ServiceMode::Global;
    let wanted =
        if is_global { nodes_with_tasks(service, recording).max(alive + lost) } else { entry.desired() };
    let name = &entry.name;
    let count = serving.replicas(service).min(wanted);
    let latest = recording.obstacles().updates(service).last();
    let update = match latest
        .filter(|update| update.outcome == UpdateOutcome::InProgress && stuck_at(update).is_some())
    {
        Some(stuck) => Some(ObstacleWords::of(run, locale).update_outcome(name, stuck)),
        None => entry.update.and_then(|state| unfinished_update(state, narrator)),
    };
    let clause = match count {
        0 if wanted == 0 && is_global => return None,
        0 if wanted == 0 => say!(locale, "why-scaled-to-zero", name),
        0 => say!(locale, "why-state-down", name),
        _ if count < wanted => say!(locale, "why-state-partial", name, count, wanted),
        _ => say!(locale, "why-state-complete", name, count),
    };
    let mut healthy_clause = say!(locale, "why-service-is-well", count);
    if entry.update == Some(UpdateState::RollbackCompleted) {
        healthy_clause = say!(locale, "why-state-rolled-back", state = healthy_clause);
    }
    let running = entry.counts.running;
    let desired = entry.desired();
    let is_listed = running >= desired.min(wanted);
    let is_stranded = count == wanted && !is_listed;
    let stranded = is_stranded.then(|| say!(locale, "why-listed-running", running, desired));
    let coming_end = coming_end(service, None, &serving, narrator);
    let is_healthy = coming_end.is_none() && count > 0 && count == wanted && is_listed && update.is_none();
    let because = (count < wanted).then(|| because(service, None, &serving, narrator)).flatten();
    let further = update
        .into_iter()
        .chain(coming_end)
        .chain(stranded)
        .chain(starting(service, None, &serving, narrator).filter(|_| !is_healthy))
        .collect();
    Some(State {
        clause,
        because,
        further,
        lacks_tasks: count < wanted,
        is_stranded,
        healthy_clause: is_healthy.then_some(healthy_clause),
    })
}

/// How many tasks of a job have completed, and how many run.
fn of_job(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<State> {
    let locale = narrator.locale;
    let entry = narrator.recording.census.service(service)?;
    let completed = run.view.completed_of_job(service)?;
    let running = entry.counts.running;
    let total = if let ServiceMode::ReplicatedJob { total_completions, .. } = entry.mode {
        Some(total_completions)
    } else {
        None
    };
    let clause = match total {
        Some(total) if completed >= total => {
            say!(locale, "why-state-job-done", name = entry.name, completed, total)
        }
        _ => say!(locale, "why-state-job", name = entry.name, completed, total, running),
    };
    Some(State { clause, ..State::default() })
}

/// A clause about an update or a rollback that is under way or paused. None if it has completed.
fn unfinished_update(state: UpdateState, narrator: &Narrator<'_>) -> Option<String> {
    let locale = narrator.locale;
    match state {
        UpdateState::Completed | UpdateState::RollbackCompleted => None,
        UpdateState::Updating => Some(say!(locale, "why-state-updating")),
        UpdateState::RollbackStarted => Some(say!(locale, "why-state-rolling-back")),
        UpdateState::Paused => Some(say!(locale, "why-state-paused")),
        UpdateState::RollbackPaused => Some(say!(locale, "why-state-rollback-paused")),
    }
}

/// The number of nodes on which a service wants a task. During a `start-first` update, it wants two on some.
fn nodes_with_tasks(service: ServiceId, recording: &Recording) -> u64 {
    let tasks = recording.census.tasks().map(|(_, task)| task);
    let wanted = tasks
        .filter(|task| task.service == Some(service) && !task.removed && task.desired <= TaskState::Running);
    wanted.map(|task| task.node).collect::<SortedSet<_>>().len() as u64
}

fn of_task(task: TaskId, narrator: &Narrator<'_>) -> Option<State> {
    let locale = narrator.locale;
    let objects = &narrator.recording.census;
    let name = narrator.tasks.name(task);
    let entry = objects
        .task(task)
        .filter(|entry| entry.ended.is_none() && !entry.removed && entry.desired <= TaskState::Running)?;
    let service =
        entry.service.filter(|id| objects.service(*id).is_some_and(|service| !service.mode.is_job()))?;
    let serving = Serving::of(narrator.recording)?;
    let serves = serving.has(task);
    let coming_end = coming_end(service, Some(task), &serving, narrator);
    let is_healthy = serves && coming_end.is_none();
    Some(State {
        clause: say!(locale, "why-state-task", name, serves),
        because: because(service, Some(task), &serving, narrator),
        further: Vec::from_iter(coming_end.or_else(|| starting(service, Some(task), &serving, narrator))),
        lacks_tasks: !serves,
        is_stranded: false,
        healthy_clause: is_healthy.then(|| say!(locale, "why-task-is-well")),
    })
}

fn removed(subject: Subject, narrator: &Narrator<'_>) -> State {
    let is_removal = |record: &&FactRecord| {
        matches!(record.fact, Fact::ServiceRemoved { .. } | Fact::NodeRemoved { .. })
            && record.fact.subject() == subject
    };
    let at =
        narrator.recording.facts.iter().rfind(is_removal).map(|record| narrator.locale.time(record.time));
    State {
        clause: say!(narrator.locale, "why-state-removed", name = narrator.name(subject), at),
        ..State::default()
    }
}

/// A clause about a task of a service, or about `task`, that runs but does not listen yet.
fn starting(
    service: ServiceId,
    task: Option<TaskId>,
    serving: &Serving<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let (task, at) = serving.starting(service, task)?;
    Some(say!(
        narrator.locale,
        "why-state-starting",
        name = narrator.tasks.name(task),
        at = narrator.locale.time(at)
    ))
}

/// A clause about a task that serves, but fails its health checks or will fail as its predecessor did.
fn coming_end(
    service: ServiceId,
    task: Option<TaskId>,
    serving: &Serving<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let locale = narrator.locale;
    if let Some((task, at)) = serving.failing_health_checks(service, task) {
        let name = narrator.tasks.name(task);
        return Some(say!(locale, "why-state-sickening", name, at = locale.time(at)));
    }
    let (task, (at, blame)) = serving.bound_to_fail(service, task)?;
    let name = narrator.tasks.name(task);
    Some(say!(locale, "why-state-doomed", name, at = locale.time(at), because = in_words(blame, narrator)?))
}

/// Why replicas of a service, or the replica of `task`, do not serve: `because of the crash of w1 at 30 s`.
fn because(
    service: ServiceId,
    task: Option<TaskId>,
    serving: &Serving<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    // The warning about a need says more.
    let blame = serving.blame(service, task).filter(|blame| !matches!(blame.flaw, Some(Flaw::Need(_))))?;
    in_words(blame, narrator)
}

fn in_words(blame: Blame, Narrator { recording, faults, locale, .. }: &Narrator<'_>) -> Option<String> {
    Cause { blame, checked: None, unit: Unit::MillisecondsDown, recording, faults }.because(*locale)
}

fn of_node(node: NodeId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<State> {
    let locale = narrator.locale;
    let recording = run.recording;
    let entry = recording.census.node(node)?;
    if entry.removed {
        return Some(removed(Subject::Node(node), narrator));
    }
    let name = recording.census.node_name(node);
    let state = pretty(entry.state.name());
    let is_engine_down = Conditions::at(recording.ended, &recording.census).of_host(entry.host).is_some();
    let further = match recording.census.node_of_host(entry.host).filter(|latest| *latest != node) {
        Some(latest) => Some(say!(locale, "why-state-rejoined", latest = recording.census.node_name(latest))),
        None if is_engine_down => None,
        None if entry.state == NodeState::Down && is_down_from_start(entry.host, run) => {
            Some(say!(locale, "why-state-down-at-start"))
        }
        None => kept_out(entry.host, recording, narrator)
            .or_else(|| (entry.state != NodeState::Ready).then(|| say!(locale, "why-state-no-session"))),
    };
    let is_ready = entry.state == NodeState::Ready;
    let is_stale = is_ready && (is_engine_down || further.is_some());
    let mut clause = say!(locale, "why-state-node", name, state, is_stale);
    let is_active = entry.availability == Availability::Active;
    if !is_active {
        clause = say!(
            locale,
            "why-state-unavailable",
            clause,
            availability = availability(entry.availability, locale)
        );
    }
    let healthy_clause = (is_ready && is_active && !is_stale).then(|| say!(locale, "why-node-is-well"));
    Some(State { clause, further: Vec::from_iter(further), healthy_clause, ..State::default() })
}

/// True if the scenario starts with a host down, and no fault or repair has touched the host since.
fn is_down_from_start(host: HostId, run: &Run<'_>) -> bool {
    let faults = run.recording.census.faults().all();
    run.view.setup().initial_state.down.contains(&host)
        && faults.iter().all(|fault| !fault.kind.hosts().contains(&host))
}

/// What has kept a host whose engine runs out of the swarm since its last session.
fn kept_out(host: HostId, recording: &Recording, narrator: &Narrator<'_>) -> Option<String> {
    let absence = absences(&[host], recording.ended, recording).pop()?;
    let (locale, at) = (narrator.locale, narrator.locale.time(absence.since));
    Some(match absence.reason {
        AbsenceReason::Down => return None,
        AbsenceReason::Failed(_) => clause(recording.fact(absence.fact)?, narrator),
        AbsenceReason::Left => say!(locale, "why-state-left", at),
        AbsenceReason::LostDisk => say!(locale, "why-state-lost-disk", at),
        AbsenceReason::ManagersMoved => say!(locale, "why-state-managers-moved", at),
        AbsenceReason::NewAddress => say!(locale, "why-state-new-address", at),
    })
}

/// The service that the subject is, or to which it belongs if it is a task.
pub(super) fn service_of(subject: Subject, recording: &Recording) -> Option<ServiceId> {
    if let Subject::Task(task) = subject {
        return recording.census.task(task)?.service;
    }
    if let Subject::Service(service) = subject { Some(service) } else { None }
}
