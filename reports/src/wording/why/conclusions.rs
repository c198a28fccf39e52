//! What the topics say about a subject, and whether that still holds.
//!
//! Each topic has a file. It says nothing unless the run shows its case.

use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{Fact, NodeId, ProxyFact, ServiceId, Subject, TaskId, UpdateState};

use super::restart_loops::restart_loops;
use super::state::service_of;
use super::{aliases, commands, hangs, overlaps, quorum, roots, starts, traffic, updates, waits};
use crate::analysis::anomalies::{self, Anomaly, AnomalyKind};
use crate::analysis::data;
use crate::analysis::idle_nodes::idle_since;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::losses::{Losses, answered};
use crate::analysis::open_obstacles::{OpenObstacle, tasks_of};
use crate::analysis::roles::{Role, Roles};
use crate::analysis::setbacks::Setback;
use crate::analysis::task_ends::has_ended_recently;
use crate::analysis::updates::last_changed_by;
use crate::wording::anomalies::{cost, exception_clause};
use crate::wording::locale::Locale;
use crate::wording::remarks::Remark;
use crate::wording::story::Narrator;
use crate::wording::{address_shortage, deadlocks};
use crate::{Run, say};

/// Maximum number of services of one command that get conclusions.
const SERVICES_MAX: usize = 3;
/// For how long after the end of a task its trouble is not taken to be over.
const TASK_TROUBLE_WINDOW: SimDuration = SimDuration::from_secs(60);
/// For how long the end of a task counts as a trouble of its node. It is short, as the next task may go elsewhere.
const NODE_TROUBLE_WINDOW: SimDuration = SimDuration::from_secs(15);

/// Sentences about a subject.
#[derive(Default)]
pub(super) struct Conclusions {
    /// What keeps replicas from serving, or an update from going on.
    pub(super) obstacles: Vec<String>,
    /// What else is wrong now, the most important first.
    pub(super) present: Vec<String>,
    /// What has happened.
    pub(super) past: Vec<String>,
}

/// Asks each topic that applies to a subject for its sentences.
pub(super) fn conclusions(subject: Subject, losses: &Losses<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let (run, locale) = (losses.run, narrator.locale);
    let present = match subject {
        Subject::Service(service) => {
            let mut conclusions = of_service(service, run, narrator);
            conclusions.present.extend(commands::last_failure(service, run, locale));
            conclusions.add_harms(service, run, locale);
            conclusions.present.extend(aliases::of_service(service, run.recording, locale));
            return conclusions;
        }
        Subject::Task(task) => return of_task(task, run, narrator),
        Subject::Node(node) => {
            let tasks = || run.recording.census.tasks().filter(|(_, task)| task.node == Some(node));
            let starts = starts::failed_starts(tasks().map(|(task, _)| task), run, narrator);
            let goes_on = tasks().any(|(task, entry)| {
                !entry.has_run && has_ended_recently(task, run.recording, NODE_TROUBLE_WINDOW)
            });
            return Conclusions {
                present: if goes_on { starts.clone() } else { Vec::new() },
                past: starts,
                obstacles: Vec::new(),
            };
        }
        Subject::Command(command) => {
            let services = last_changed_by(command, run.recording).into_iter();
            let by_service = services
                .map(|service| of_service(service, run, narrator))
                .map(|conclusions| [conclusions.obstacles, conclusions.present, conclusions.past].concat());
            let of_services =
                by_service.filter(|sentences| !sentences.is_empty()).take(SERVICES_MAX).flatten();
            commands::failure(command, run, narrator).into_iter().chain(of_services).collect()
        }
        Subject::Traffic(source) => aliases::of_traffic(source, run, locale)
            .into_iter()
            .chain(traffic::causes(source, losses, narrator))
            .collect(),
        Subject::Run => [quorum::now(run, narrator), deadlocks::of_run(run.recording, locale)].concat(),
        Subject::Host(_) | Subject::Network(_) => Vec::new(),
    };
    Conclusions { present, ..Conclusions::default() }
}

/// True if a warning is about something that is still there, or about tasks that keep ending.
pub(super) fn still_holds(remark: &Remark, subject: Subject, run: &Run<'_>) -> bool {
    let recording = run.recording;
    !is_resolved(remark, run)
        && remark.about.iter().any(|about| match (*about, subject) {
            (Subject::Task(task), Subject::Host(_) | Subject::Node(_)) => {
                has_ended_recently(task, recording, NODE_TROUBLE_WINDOW)
            }
            (Subject::Task(task), _) => {
                recording.census.task(task).is_some_and(|task| task.ended.is_none() && !task.removed)
                    || has_ended_recently(task, recording, TASK_TROUBLE_WINDOW)
            }
            (Subject::Host(_) | Subject::Node(_) | Subject::Run, _) => false,
            (Subject::Service(_) | Subject::Network(_) | Subject::Command(_) | Subject::Traffic(_), _) => {
                true
            }
        })
}

/// True if the run shows that a warning is over: its proxy no longer finds the problem or polls again, or its service has
/// got other labels or networks and answers its requests.
fn is_resolved(remark: &Remark, run: &Run<'_>) -> bool {
    if let Some(is_noticed) = remark.is_still_noticed(run) {
        return !is_noticed;
    }
    let recording = run.recording;
    let has_changed = |about: &Subject| {
        let Subject::Service(service) = about else { return false };
        let name = recording.census.service_name(*service);
        let [then, now] = [remark.at, recording.ended].map(|time| {
            recording
                .specs
                .until(&name, time)
                .next_back()
                .map(|spec| (&spec.annotations.labels, &spec.task.networks))
        });
        then != now && answered(*service, run).is_some()
    };
    let is_poll_of_proxy = |event: &Fact| {
        let Fact::Proxy(ProxyFact::PollFails { proxy, .. } | ProxyFact::PollSucceeds { proxy }) = event
        else {
            return false;
        };
        remark.about.contains(&Subject::Task(*proxy))
    };
    let polls = recording.details().filter(|record| is_poll_of_proxy(&record.fact));
    let mut polls = polls.skip_while(|record| record.time != remark.at).skip(1);
    remark.about.iter().any(has_changed) || polls.next().is_some()
}

/// A sentence about the restart loops of a service, or of the replica of a task, if there are any.
fn restart_loop(subject: Subject, run: &Run<'_>, locale: Locale) -> Option<String> {
    let service = run.view.store()?.service(service_of(subject, run.recording)?)?;
    if matches!(Roles::of(run.recording, run.view).get(service.name()), Role::Periodic(_)) {
        return None;
    }
    let only_task = if let Subject::Task(task) = subject { Some(task) } else { None };
    restart_loops(service, only_task, run.recording, locale)
}

/// Where the data of a service or of a task's service is now, if it does not have all of it.
pub(super) fn whereabouts(subject: Subject, recording: &Recording, locale: Locale) -> Vec<String> {
    let objects = &recording.census;
    let Some(service) = service_of(subject, recording).and_then(|service| objects.service(service)) else {
        return Vec::new();
    };
    let trouble = data::troubles(recording).into_iter().find(|trouble| trouble.service == service.name);
    let Some(trouble) = trouble else { return Vec::new() };
    let mut lines = trouble.whereabouts(recording, locale);
    if let Some(line) = lines.first_mut() {
        *line = format!("{}: {line}", trouble.verdict(false, locale));
    }
    lines
}

fn of_service(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let tasks = tasks_of(service, run.recording);
    let open = OpenObstacle::all(service, None, run.recording);
    let mut conclusions = Conclusions::of_obstacles(&open, Subject::Service(service), run, narrator);
    let state = run.recording.census.service(service).and_then(|entry| entry.update);
    let is_over = matches!(state, None | Some(UpdateState::Completed | UpdateState::RollbackCompleted));
    let sentences = if is_over { &mut conclusions.past } else { &mut conclusions.present };
    sentences.extend(updates::failure(service, None, run, narrator));
    if let Some(newest) = tasks.last() {
        sentences.extend(starts::rejection(*newest, &tasks, run, narrator));
    }
    conclusions.with_containers(&tasks, &tasks, run, narrator)
}

fn of_task(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Conclusions {
    let Some(entry) = run.recording.census.task(task) else { return Conclusions::default() };
    let Some(service) = entry.service else { return Conclusions::default() };
    let mut open = OpenObstacle::all(service, Some(task), run.recording);
    // What its successors wait for says nothing about a task.
    open.retain(|open| open.task <= Some(task));
    let mut conclusions = Conclusions::of_obstacles(&open, Subject::Task(task), run, narrator);
    if open.is_empty() {
        // Of several new tasks beside serving ones, the record follows only the one that has waited longest.
        conclusions.obstacles.extend(starts::without_node(task, run, narrator));
        conclusions.obstacles.extend(address_shortage::of_task(task, run, narrator.locale));
    }
    if open.iter().all(|open| open.failure.is_none()) {
        conclusions.past = starts::of_task(task, run, narrator);
    }
    conclusions.past.extend(updates::failure(service, Some(task), run, narrator));
    let successor =
        run.recording.census.tasks().find(|(other, _)| narrator.predecessor(*other) == Some(task));
    let both: Vec<TaskId> = [task].into_iter().chain(successor.map(|(successor, _)| successor)).collect();
    conclusions.with_containers(&[task], &both, run, narrator)
}

impl Conclusions {
    /// Begins with the open obstacles of a service or a task. A program that has finished its work leaves no replica missing, so
    /// what the restart policy makes of it is added.
    fn of_obstacles(open: &[OpenObstacle], subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Self {
        let mut conclusions =
            Conclusions { obstacles: roots::of_obstacles(open, run, narrator), ..Self::default() };
        if !open.iter().any(|open| matches!(open.obstacle, Obstacle::RestartsGivenUp(_))) {
            conclusions.obstacles.extend(waits::given_up(subject, run, narrator.locale).unwrap_or_default());
        }
        if let (Subject::Service(service), []) = (subject, open)
            && run
                .recording
                .census
                .service(service)
                .is_some_and(|entry| entry.update == Some(UpdateState::Paused))
        {
            // After a paused `start-first` update, new tasks can fail beside the old ones that serve.
            conclusions.present = roots::of_target(service, run, narrator);
        }
        if open.iter().all(|open| open.failure.is_none()) {
            conclusions.present.extend(restart_loop(subject, run, narrator.locale));
        }
        conclusions
    }

    /// Adds the known behaviours of Swarm that explain the setbacks of a service, and its anomalies.
    fn add_harms(&mut self, service: ServiceId, run: &Run<'_>, locale: Locale) {
        let (recording, name) = (run.recording, run.recording.census.service_name(service));
        let roles = Roles::of(recording, run.view);
        for setback in
            Setback::all(recording, &roles).iter().filter(|setback| setback.service == Some(service))
        {
            let sentences = if setback.is_lasting { &mut self.present } else { &mut self.past };
            sentences.extend(
                setback.exception(recording).map(|exception| exception_clause(exception, &name, locale)),
            );
        }
        for anomaly in Anomaly::all(run, &roles).iter().filter(|anomaly| anomaly.service == name) {
            // An overlap has a sentence that names both tasks.
            if !matches!(anomaly.kind, AnomalyKind::RanTwice(_)) {
                let sentences = if anomaly.is_lasting { &mut self.present } else { &mut self.past };
                sentences.push(cost(anomaly, run, locale));
            }
        }
    }

    /// Adds the hangs of some tasks, and that one of `successors`, which are sorted, has started beside its predecessor.
    fn with_containers(
        mut self,
        tasks: &[TaskId],
        successors: &[TaskId],
        run: &Run<'_>,
        narrator: &Narrator<'_>,
    ) -> Self {
        let lifetimes = Lifetimes::of(run.recording);
        let is_over = |task: TaskId| lifetimes.get(task).end.is_some();
        let mut found = anomalies::overlaps::overlaps(&lifetimes.started_by_replica(), &lifetimes, run);
        found.retain(|overlap| successors.binary_search(&overlap.new).is_ok());
        // What concerns a container that has ended belongs to the past.
        for (sentences, over) in [(&mut self.present, false), (&mut self.past, true)] {
            let selected_tasks: Vec<TaskId> =
                tasks.iter().copied().filter(|task| is_over(*task) == over).collect();
            sentences.extend(hangs::hangs(&selected_tasks, run, narrator));
            let latest =
                found.iter().filter(|overlap| overlap.is_lasting != over).max_by_key(|overlap| overlap.new);
            sentences.extend(latest.and_then(|overlap| overlaps::sentence(overlap, run, narrator)));
        }
        self
    }
}

/// Why a node that has become available runs no replica, if no task has been placed since.
pub(super) fn without_tasks(node: NodeId, run: &Run<'_>, locale: Locale) -> Option<String> {
    let at = locale.time(idle_since(node, run)?);
    Some(say!(locale, "why-no-replicas", node = run.recording.census.node_name(node), at))
}
