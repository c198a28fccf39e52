//! Keeps all expectations of a run, and updates each when something that it concerns changes.
use std::sync::Arc;

use reports::analysis::controllers::ControllerLog;
use reports::analysis::untested::{Untested, UntestedKind};
use reports::locale::Locale;
use reports::wording::time::time_as_written;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::details::ErrorKind;
use sim_core::model::{CommandId, ContainerEvent, Fact, FactRecord, TaskId, TrafficId};
use sim_core::record::Recorder;
use sim_core::{Simulation, View};

use super::condition::objectives::Impacts;
use super::condition::{Changes, ConditionContext};
use super::progress::Unmet;
use super::text;
use super::tracker::{Tracker, is_checked_once};
use crate::declared::{Gap, Reason};
use crate::expect::{Judgement, Verdict, named_times};
use crate::untested::{self, Usage};
use crate::words::{Words, words};
use crate::{ExpectationSubject, Scenario};

/// The answer of a command.
#[derive(Clone, Debug)]
pub(super) struct Answered {
    pub(super) exit: u8,
    /// The output, with errors last.
    pub(super) output: String,
}

/// What has begun so far.
#[derive(Clone, Default)]
pub(super) struct Begun {
    pub(super) commands: SortedSet<CommandId>,
    /// Each traffic source, with its start.
    pub(super) sources: SortedMap<TrafficId, SimTime>,
    /// The tasks whose containers were told to stop or have ended since the first source began, in order.
    pub(super) stops: Vec<(SimTime, TaskId)>,
}

/// All expectations of a run.
#[derive(Clone)]
pub(super) struct Judge {
    trackers: Vec<Tracker>,
    /// Indices of the followed trackers that depend on when something changed. The others are checked once:
    /// checking each expectation about a command after every answer would take quadratic time.
    watching: Vec<usize>,
    /// For each time that expectations name, the indices of their trackers.
    by_time: Arc<SortedMap<SimTime, Vec<usize>>>,
    /// Indices of the trackers that must also be checked at instants without facts. Decided ones stay until the next pause.
    polled: Vec<usize>,
    answers: SortedMap<CommandId, Answered>,
    begun: Begun,
    changes: Changes,
    /// None in a further run, whose list of what was not tested nobody reads.
    pub(super) usage: Option<Usage>,
}

impl Judge {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let trackers = scenario.expectations.iter().map(Tracker::new).collect();
        let mut watching = Vec::new();
        let mut by_time: SortedMap<SimTime, Vec<usize>> = SortedMap::new();
        for (index, expectation) in scenario.expectations.iter().enumerate() {
            if !is_checked_once(expectation) {
                watching.push(index);
            }
            let mut times = named_times(expectation.when);
            times.dedup();
            for time in times {
                by_time.entry(time).or_default().push(index);
            }
        }
        Judge {
            trackers,
            watching,
            by_time: Arc::new(by_time),
            polled: Vec::new(),
            answers: SortedMap::new(),
            begun: Begun::default(),
            changes: Changes::default(),
            usage: Some(Usage::default()),
        }
    }

    /// A fact was recorded.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the index knows what other facts change")]
    pub(super) fn fact(&mut self, record: &FactRecord) {
        if let Some(usage) = &mut self.usage {
            usage.fact(record);
        }
        match &record.fact {
            Fact::Answer { command, exit, stdout, stderr, .. } => {
                let output = format!("{stdout}{stderr}");
                self.answers.insert(*command, Answered { exit: *exit, output });
                self.changes.answers = true;
            }
            Fact::Command { command, .. } => {
                self.begun.commands.insert(*command);
                self.changes.answers = true;
            }
            Fact::RaftRole { .. } | Fact::Leadership { .. } | Fact::Manager { .. } => {
                self.changes.leaders = true;
            }
            // Clients can die with their hosts.
            Fact::Fault { .. } | Fact::Note { .. } => {
                self.changes.leaders = true;
                self.changes.answers = true;
            }
            Fact::Traffic { traffic, .. } => {
                self.begun.sources.entry(*traffic).or_insert(record.time);
                self.changes.traffic = true;
            }
            Fact::Container {
                task,
                event: ContainerEvent::StopSignal | ContainerEvent::Exited { .. },
                ..
            } if !self.begun.sources.is_empty() && !self.trackers.is_empty() => {
                self.begun.stops.push((record.time, *task));
            }
            Fact::NodeCreated { .. }
            | Fact::NodeUpdated { .. }
            | Fact::NodeRole { .. }
            | Fact::NodeStatus { .. }
            | Fact::NodeAvailability { .. }
            | Fact::NodeRemoved { .. } => {
                self.changes.groups = true;
            }
            Fact::RequestsFailed(_) => self.changes.traffic = true,
            _ => {}
        }
    }

    /// Nothing more happens at this instant: checks the expectations that it may concern.
    pub(super) fn instant_over(&mut self, time: SimTime, recorder: &Recorder, view: View<'_>) {
        if let Some(usage) = &mut self.usage {
            usage.instant_over(time, view);
        }
        let changes = std::mem::take(&mut self.changes);
        let objects = recorder.objects();
        let context = condition_context(&self.answers, &self.begun, time, recorder, view);
        self.watching.retain(|index| self.trackers[*index].is_followed());
        for index in &self.watching {
            let tracker = &mut self.trackers[*index];
            if tracker.is_new()
                || tracker.needs_every_instant()
                || tracker.expectation().counted_containers().is_some()
                || changes.concern(tracker.subject(), objects)
                || changes.groups && tracker.expectation().group_conditions().next().is_some()
                // Faults and commands can destroy data without changing a task.
                || changes.answers && tracker.expectation().looks_beyond_store()
            {
                tracker.check(time, &context);
            }
        }
    }

    /// True while an expectation has to see instants without facts too.
    pub(super) fn needs_every_instant(&self) -> bool {
        self.polled.iter().any(|index| self.trackers[*index].needs_every_instant())
    }

    /// Checks the open expectations that name `time`, and decides those that are due.
    pub(super) fn pause(&mut self, time: SimTime, recorder: &Recorder, view: View<'_>) {
        let context = condition_context(&self.answers, &self.begun, time, recorder, view);
        for index in self.by_time.get(&time).into_iter().flatten() {
            let tracker = &mut self.trackers[*index];
            if tracker.is_followed() {
                tracker.check(time, &context);
                tracker.decide(time, &context);
                self.polled.push(*index);
            }
        }
        self.polled.retain(|index| self.trackers[*index].needs_every_instant());
    }

    /// The errors of each command that failed because an object does not exist, if it has no `id` in the scenario.
    pub(super) fn command_errors(&self, scenario: &Scenario, view: View<'_>) -> Vec<String> {
        let named: SortedSet<CommandId> = scenario.command_names.values().flatten().copied().collect();
        let unnamed = self.answers.keys().filter(|id| !named.contains(id));
        unnamed
            .map(|id| &view.command_details(*id).errors)
            .filter(|errors| errors.iter().any(|error| error.kind == ErrorKind::NotFound))
            .map(|errors| errors.iter().map(|error| error.printed.trim()).collect::<Vec<_>>().join("; "))
            .collect()
    }

    /// For each expectation, what it saw if it has failed so far.
    pub(super) fn unmet(&self) -> Vec<Option<Unmet>> {
        self.trackers.iter().map(Tracker::unmet).collect()
    }

    /// The run is over. Returns the result of each expectation, and what was not tested.
    pub(super) fn finish(
        self,
        scenario: &Scenario,
        (recorder, simulation): (&Recorder, &Simulation),
        controllers: &[ControllerLog],
        locale: Locale,
    ) -> (Vec<Judgement>, Vec<Untested>) {
        let (objects, until) = (recorder.objects(), scenario.setup.until);
        let context = condition_context(&self.answers, &self.begun, until, recorder, simulation.view());
        let mut judgements = Vec::new();
        let mut gaps = Vec::new();
        for mut tracker in self.trackers {
            tracker.run_over(until, scenario.is_cut_short, &context);
            let expectation = tracker.expectation();
            let expected = text::expectation(expectation, objects.names()).say(locale);
            let (at, because) = (expectation.at.clone(), expectation.because.clone());
            if let Some(Reason { problem, fix }) = tracker.missing_evidence().cloned() {
                let reason = Reason::new(words!("untested-expectation", reason = problem), fix);
                gaps.push(reason.about(UntestedKind::Expectation, "", at.joined_line()));
            }
            let failed_at = tracker.unmet().map(|unmet| unmet.at);
            let unmet_group = tracker.unmet_group();
            let held = std::mem::take(&mut tracker.held);
            let (verdict, seen) = tracker.verdict();
            judgements.push(Judgement {
                at,
                expected,
                seen: seen.say(locale),
                because,
                verdict,
                failed_at,
                held,
                unmet_group,
            });
        }
        gaps.extend(not_reached(&judgements, until));
        gaps.extend(untested::controllers::gaps(&scenario.controllers, controllers));
        let untested = self.usage.map(|usage| usage.list(gaps, scenario, simulation, objects, locale));
        (judgements, untested.unwrap_or_default())
    }

    /// The client of a command stopped waiting.
    pub(super) fn client_ended(&mut self) {
        self.changes.answers = true;
    }

    /// True if there is an expectation about a command, whose client may have to wait.
    pub(super) fn asks_for_clients(&self) -> bool {
        self.trackers.iter().any(|tracker| matches!(tracker.subject(), ExpectationSubject::Command { .. }))
    }
}

/// One gap for all expectations that the run has not reached, at the first of them.
fn not_reached(judgements: &[Judgement], until: SimTime) -> Option<Gap> {
    let mut skipped = judgements.iter().filter(|judgement| judgement.verdict == Verdict::NotReached);
    let line = skipped.next()?.at.joined_line();
    let problem = words!("untested-not-reached", at = time_as_written(until), count = skipped.count() as u64);
    Some(Reason::new(problem, words!("untested-not-reached.fix")).about(UntestedKind::Expectation, "", line))
}

fn condition_context<'a>(
    answers: &'a SortedMap<CommandId, Answered>,
    begun: &'a Begun,
    now: SimTime,
    recorder: &'a Recorder,
    view: View<'a>,
) -> ConditionContext<'a> {
    ConditionContext {
        objects: recorder.objects(),
        view,
        answers,
        begun,
        clients: recorder.clients(),
        now,
        recorder,
        impacts: Impacts::default(),
    }
}
