//! Follows one expectation during the run until it is decided.
use std::sync::Arc;

use sim_core::kernel::SimTime;

use super::condition::{ConditionContext, changes_silently, observe};
use super::observation::{Observation, Truth};
use super::progress::Unmet;
use super::{belief, coverage, support};
use crate::declared::Reason;
use crate::expect::{UnmetGroup, Verdict};
use crate::words::{Words, words};
use crate::{Expectation, ExpectationSubject, Periods, When};

/// True if the result of an expectation says what was measured, and not since when its conditions hold.
pub(super) fn is_checked_once(expectation: &Expectation) -> bool {
    match expectation.when {
        When::AtEnd | When::Over(..) => true,
        When::At(_) | When::By(_) => expectation.objectives().next().is_some(),
        When::Between(..) | When::Always(..) | When::Never(..) | When::Sometimes(..) => false,
    }
}

/// An expectation and its state so far.
#[derive(Clone)]
pub(super) struct Tracker {
    expectation: Arc<Expectation>,
    last: Option<Sample>,
    /// True once its span has begun, if it has one.
    has_begun: bool,
    decided: Option<(Verdict, Words)>,
    /// True once an instant in the span of `always` or `never` had something to observe.
    has_evidence: bool,
    /// Why it has passed without evidence, if it has.
    missing_evidence: Option<Reason>,
    /// For `sometimes`, when its conditions have held. A search aims its faults at these periods.
    pub(super) held: Periods,
    /// True while the span of `sometimes` lasts.
    records_periods: bool,
}

/// An observation with its time, and how long its parts have been unchanged.
#[derive(Clone)]
struct Sample {
    time: SimTime,
    observation: Observation,
    /// When `observation.holds` last changed.
    since: SimTime,
    /// When anything in the observation last changed.
    seen_since: SimTime,
    /// For each entry of `observation.unmet`, since when it has been unchanged.
    unmet_since: Vec<SimTime>,
}

impl Sample {
    /// A sample at `time`. Whatever is unchanged since the previous sample keeps its starting time.
    fn new(time: SimTime, observation: Observation, previous: Option<&Sample>) -> Self {
        let same_result = previous.filter(|sample| sample.observation.holds() == observation.holds());
        let same_observation = previous.filter(|sample| sample.observation.seen == observation.seen);
        let began = |mismatch| previous.and_then(|sample| sample.start_of(mismatch)).unwrap_or(time);
        Sample {
            time,
            since: same_result.map_or(time, |sample| sample.since),
            seen_since: same_observation.map_or(time, |sample| sample.seen_since),
            unmet_since: observation.unmet.iter().map(began).collect(),
            observation,
        }
    }

    /// Since when this mismatch has been observed. `None` if the sample does not have it.
    fn start_of(&self, mismatch: &Words) -> Option<SimTime> {
        let index = self.observation.unmet.iter().position(|unmet| unmet == mismatch)?;
        Some(self.unmet_since[index])
    }
}

impl Tracker {
    pub(super) fn new(expectation: &Expectation) -> Self {
        Tracker {
            expectation: Arc::new(expectation.clone()),
            last: None,
            has_begun: false,
            decided: None,
            has_evidence: false,
            missing_evidence: None,
            held: Periods::default(),
            records_periods: false,
        }
    }

    pub(super) fn expectation(&self) -> &Expectation {
        &self.expectation
    }

    pub(super) fn subject(&self) -> &ExpectationSubject {
        &self.expectation.subject
    }

    /// True if there has been no observation yet.
    pub(super) fn is_new(&self) -> bool {
        self.last.is_none()
    }

    pub(super) fn is_open(&self) -> bool {
        self.decided.is_none()
    }

    /// True as long as it has to see changes.
    pub(super) fn is_followed(&self) -> bool {
        self.is_open() || self.records_periods
    }

    /// True during the span of an expectation whose result can change without a fact about its subject.
    pub(super) fn needs_every_instant(&self) -> bool {
        self.has_begun && self.is_followed() && changes_silently(self.subject())
    }

    /// Checks the cluster after all events of this instant.
    pub(super) fn check(&mut self, time: SimTime, context: &ConditionContext<'_>) {
        let observation = observe(&self.expectation, context);
        let holds = observation.holds();
        if let When::Sometimes(first, last) = self.expectation.when
            && time >= first
        {
            self.records_periods = time < last;
            self.held.update(time, holds);
            self.held.update(time, holds && self.records_periods);
        }
        if !self.is_open() {
            return;
        }

        if let When::Always(first, last) | When::Never(first, last) = self.expectation.when {
            if (first..=last).contains(&time) && self.missing_evidence.is_none() {
                self.missing_evidence = belief::doubt(&self.expectation, context);
            }
            self.has_evidence |= time >= first && matches!(observation.truth, Truth::True | Truth::False);
        }
        self.last = Some(Sample::new(time, observation, self.last.as_ref()));
        match self.expectation.when {
            When::Between(first, last) if time > first && time <= last && holds => {
                self.pass(words!("seen-since", at = time), context)
            }
            When::Always(first, last) if (first..=last).contains(&time) && !holds => {
                let seen = words!("seen-at", seen = self.mismatch(), at = time);
                self.fail(seen);
            }
            When::Never(first, last) if (first..=last).contains(&time) && holds => {
                let seen = words!("seen-once", seen = self.seen(), at = time);
                self.fail(seen);
            }
            When::Sometimes(first, last) if (first..=last).contains(&time) && holds => {
                self.pass(words!("seen-first", at = time), context);
            }
            When::At(_)
            | When::By(_)
            | When::Between(..)
            | When::Always(..)
            | When::Never(..)
            | When::Sometimes(..)
            | When::Over(..)
            | When::AtEnd => {}
        }
    }

    /// Decides the expectation, if its time form requires that at this time.
    pub(super) fn decide(&mut self, time: SimTime, context: &ConditionContext<'_>) {
        self.has_begun = true;
        let Some(Sample { ref observation, since, seen_since, .. }) = self.last else { return };
        let holds = observation.holds();
        if !self.is_open() {
            return;
        }
        if is_checked_once(&self.expectation) {
            return if holds { self.pass(self.seen(), context) } else { self.fail(self.mismatch()) };
        }
        match self.expectation.when {
            When::At(_) | When::By(_) if holds => self.pass(words!("seen-since", at = since), context),
            // A count of requests covers the whole run, and its last change is the end of what it counts.
            When::At(_) | When::By(_) if matches!(self.subject(), ExpectationSubject::Traffic { .. }) => {
                self.fail(self.mismatch())
            }
            When::At(_) | When::By(_) => {
                let unmet = self.last.iter().flat_map(|sample| sample.unmet_since.iter().copied()).max();
                self.fail(words!("seen-ever-since", seen = self.mismatch(), at = unmet.unwrap_or(seen_since)))
            }
            When::Between(first, _) if time == first && holds => {
                self.fail(words!("seen-too-early", at = since))
            }
            When::Between(_, last) | When::Sometimes(_, last) if time == last => {
                self.fail(words!("seen-at", seen = self.mismatch(), at = time))
            }
            When::Always(_, last) if time == last => self.pass(words!("seen-always"), context),
            When::Never(_, last) if time == last => self.pass(words!("seen-never"), context),
            When::Between(..)
            | When::Always(..)
            | When::Never(..)
            | When::Sometimes(..)
            | When::Over(..)
            | When::AtEnd => {}
        }
    }

    /// Decides the expectation at the end of the run. If it is still open and not about the end, it is "not reached". So is
    /// an expectation about an unfinished command or about the whole run, if the run was cut short. An objective is a share of
    /// whatever time has passed, so it is judged wherever the run ends.
    pub(super) fn run_over(&mut self, until: SimTime, is_cut_short: bool, context: &ConditionContext<'_>) {
        if !self.is_open() {
            return;
        }
        let observation = observe(&self.expectation, context);
        let (holds, is_undecided) = (observation.holds(), observation.undecided);
        self.last = Some(Sample::new(until, observation, None));
        let is_command = matches!(self.subject(), ExpectationSubject::Command { .. });
        let is_due = match self.expectation.when {
            When::AtEnd => !is_cut_short || is_command || self.expectation.has_only_objectives(),
            When::Over(_, last) => last <= until,
            When::At(_)
            | When::By(_)
            | When::Between(..)
            | When::Always(..)
            | When::Never(..)
            | When::Sometimes(..) => false,
        };
        if !is_due {
            self.decided = Some((Verdict::NotReached, words!("seen-ended", at = until)));
        } else if is_cut_short && is_undecided {
            self.decided = Some((Verdict::NotReached, self.seen()));
        } else if holds {
            self.pass(self.seen(), context);
        } else {
            self.fail(self.mismatch());
        }
    }

    /// Why it has passed without evidence, if it has.
    pub(super) fn missing_evidence(&self) -> Option<&Reason> {
        self.missing_evidence.as_ref().filter(|_| matches!(self.decided, Some((Verdict::Passed, _))))
    }

    /// The result, and the observed state.
    ///
    /// # Panics
    /// If the run is not over.
    pub(super) fn verdict(self) -> (Verdict, Words) {
        self.decided.expect("the run is over")
    }

    /// The time and the first unmet condition of the last sample, if the expectation has failed before the end of the run.
    pub(super) fn unmet(&self) -> Option<Unmet> {
        let sample = self.last.as_ref().filter(|_| matches!(self.decided, Some((Verdict::Failed, _))))?;
        Some(Unmet { at: sample.time, condition: sample.observation.first_unmet.clone() })
    }

    /// The first group of nodes for which it has failed, if it has.
    pub(super) fn unmet_group(&self) -> Option<UnmetGroup> {
        self.last
            .as_ref()
            .filter(|_| matches!(self.decided, Some((Verdict::Failed, _))))?
            .observation
            .unmet_group
            .clone()
    }

    fn seen(&self) -> Words {
        self.last.as_ref().map_or_else(|| "".into(), |sample| sample.observation.seen.clone())
    }

    fn mismatch(&self) -> Words {
        self.last.as_ref().map_or_else(|| "".into(), |sample| sample.observation.mismatch())
    }

    fn pass(&mut self, seen: Words, context: &ConditionContext<'_>) {
        self.missing_evidence = match self.last.as_ref().map(|sample| &sample.observation.truth) {
            Some(Truth::WithoutEvidence { reason, .. }) if !self.has_evidence => Some(Reason::clone(reason)),
            Some(_) | None => {
                let doubt =
                    self.missing_evidence.take().or_else(|| belief::doubt(&self.expectation, context));
                doubt
                    .or_else(|| coverage::missing(&self.expectation, context))
                    .or_else(|| support::missing(&self.expectation, context))
            }
        };
        self.decided = Some((Verdict::Passed, seen));
    }

    fn fail(&mut self, seen: Words) {
        self.decided = Some((Verdict::Failed, seen));
    }
}
