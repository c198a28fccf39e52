//! Triggers: the first time that a condition holds, an entry is added to the timeline.
use std::fmt;

use serde_json::Value;
use sim_core::kernel::{SimDuration, SimTime};

use super::added::AddedEntry;
use super::closure::Closure;
use super::{Claim, Cluster, Watcher};

/// An entry comes within this time after its condition has become true.
const DELAY: SimDuration = SimDuration::from_micros(1);

#[derive(Clone)]
pub(super) struct Trigger {
    name: String,
    condition: Closure<bool>,
    action: Closure<String>,
}

impl Trigger {
    pub(super) fn new<C: Claim, A: Into<String>>(
        name: &str,
        mut condition: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
        mut action: impl FnMut(&Cluster) -> A + Clone + Send + Sync + 'static,
    ) -> Self {
        Trigger {
            name: name.to_owned(),
            condition: Closure::new(move |cluster| condition(cluster).into_result().is_ok()),
            action: Closure::new(move |cluster| action(cluster).into()),
        }
    }
}

impl fmt::Debug for Trigger {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Trigger").field(&self.name).finish()
    }
}

/// The triggers of a cluster.
#[derive(Clone, Default)]
pub(super) struct Triggers {
    /// The triggers whose condition has not held yet.
    pub(super) waiting: Vec<Trigger>,
    /// The actions that are about to be applied, in order.
    due: Vec<DueAction>,
    /// What they have added, as entries of a scenario file with their times.
    pub(super) entries: Vec<(SimTime, Value)>,
}

#[derive(Clone)]
struct DueAction {
    at: SimTime,
    trigger: String,
    text: String,
}

impl Cluster {
    /// Lets time pass instant by instant, short of `end`, as long as a trigger has yet to act. A longer step would not do: the engine
    /// then handles heartbeats in advance, which a fault could have prevented.
    pub(super) fn follow_triggers(&mut self, end: SimTime, watcher: &mut dyn Watcher) {
        while !(self.triggers.waiting.is_empty() && self.triggers.due.is_empty() || self.has_failed()) {
            self.check_triggers();
            let action_due = self.triggers.due.first().map(|action| action.at);
            let next = self.simulation.after_next_instant(action_due.unwrap_or(end));
            if next >= end {
                return;
            }
            self.advance(next, watcher);
            if action_due == Some(next) {
                self.apply_due_action(watcher);
            }
        }
    }

    fn check_triggers(&mut self) {
        let now = self.now();
        if now < self.invariants.begin {
            return;
        }
        for mut trigger in std::mem::take(&mut self.triggers.waiting) {
            if trigger.condition.call(self) {
                let (at, text) = (now.rounded_down(DELAY) + DELAY, trigger.action.call(self));
                self.triggers.due.push(DueAction { at, trigger: trigger.name, text });
            } else {
                self.triggers.waiting.push(trigger);
            }
        }
    }

    fn apply_due_action(&mut self, watcher: &mut dyn Watcher) {
        let now = self.now();
        let DueAction { trigger, text, .. } = self.triggers.due.remove(0);
        let Some(entry) = AddedEntry::parse(&text) else {
            return self.blame_trigger(&trigger, &text, "write `fault: { ... }` or `docker: ...`");
        };

        // A counterexample already has what the trigger did in the run that found it.
        if self.is_in_timeline(&entry) {
            return;
        }
        // In a file, the entry would come after the others of its instant.
        if self.simulation.next_stimulus_time() == Some(now) {
            self.triggers.due.insert(0, DueAction { at: now + DELAY, trigger, text });
            self.triggers.due.iter_mut().for_each(|action| action.at = action.at.max(now + DELAY));
            return;
        }

        match self.enter_added(&entry, watcher) {
            Ok(repairs) => {
                self.triggers.entries.push((now, entry.at(now)));
                repairs.into_iter().for_each(|(delay, repair)| _ = self.schedule(delay, repair));
            }
            Err(problem) => self.blame_trigger(&trigger, &text, &problem),
        }
    }

    fn blame_trigger(&self, trigger: &str, text: &str, problem: &str) {
        let claim = format!("the action of `{trigger}` is valid");
        self.fail(claim, self.now(), format!("`{text}`: {}", problem.trim_end()), String::new());
    }
}
