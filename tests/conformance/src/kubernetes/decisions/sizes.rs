//! The sizes that Deployments gave their sets.
//!
//! A pass may have read the sets a moment ago. Its write fails if another pass has resized that set since.
use kubernetes::controllers::deployment::{Bounds, SetCounts, clean_up, recreate, roll, scale};
use kubernetes::setup::{Kind, Workload};

use super::{Decision, Life, Verdict, oldest_unseen};
use crate::kubernetes::history::Event;
use crate::kubernetes::recording::{Do, Recording};

/// What is stored about a set.
#[derive(Clone, Copy, Debug, Default)]
struct Stored {
    size: u64,
    available: u64,
    /// The bounds of the pass that last wrote it.
    sized_for: Option<Bounds>,
}

/// One Deployment, followed through a recording.
struct Follower<'a> {
    recording: &'a Recording,
    lives: &'a [Life],
    workload: &'a Workload,
    /// Its sets, oldest first.
    sets: Vec<usize>,
    /// The stored state of the sets, each with the index of the event from which it holds.
    states: Vec<(usize, Vec<Stored>)>,
    /// The place of the set with the highest revision, and how many revisions there have been.
    revised: (usize, usize),
}

pub(super) fn check(recording: &Recording, lives: &[Life]) -> Vec<Verdict> {
    let (history, mut verdicts) = (&recording.history, Vec::new());
    for (id, workload) in recording.workloads.iter().enumerate() {
        let sets: Vec<usize> =
            (0..history.sets.len()).filter(|set| history.sets[*set].workload == id).collect();
        let states = vec![(0, vec![Stored::default(); sets.len()])];
        let mut follower = Follower { recording, lives, workload, sets, states, revised: (0, 0) };
        for (index, (_, event)) in history.events.iter().enumerate() {
            verdicts.extend(follower.follow(index, event).map(|verdict| (Decision::Size, verdict)));
        }
    }
    verdicts
}

impl Follower<'_> {
    fn follow(&mut self, index: usize, event: &Event) -> Option<Result<(), String>> {
        let (Event::Revision(set, number) | Event::Size(set, number) | Event::Available(set, number)) =
            *event
        else {
            return None;
        };
        let place = self.sets.iter().position(|candidate| *candidate == set)?;
        let (mut state, mut verdict) = (self.states.last()?.1.clone(), None);
        if let Event::Revision(..) = event {
            self.revised = (place, self.revised.1 + 1);
        } else if let Event::Available(..) = event {
            state[place].available = number;
        } else {
            let passes = self.passes(index, place);
            let pass = passes.iter().find(|(_, sizes)| sizes[place] == number);
            verdict = Some(pass.map(|_| ()).ok_or_else(|| {
                let (time, image) =
                    (self.recording.history.events[index].0, &self.recording.history.sets[set].image);
                let model = passes.first().map_or(state[place].size, |(_, sizes)| sizes[place]);
                format!(
                    "at {time} ms, the set of {} with {image} got the size {number}; the model says {model}",
                    self.workload.name
                )
            }));
            state[place].size = number;
            // A pass that scales also writes the sets that keep their size.
            if let Some((bounds, sizes)) = pass.or(passes.first()) {
                for (other, (stored, size)) in state.iter_mut().zip(sizes).enumerate() {
                    if other == place || stored.size == *size {
                        stored.sized_for = Some(*bounds);
                    }
                }
            }
        }
        self.states.push((index, state));
        verdict
    }

    /// The results of all passes that can have written a set at this event, the one with the latest counts first.
    fn passes(&self, index: usize, place: usize) -> Vec<(Bounds, Vec<u64>)> {
        let (oldest, mut passes) = (oldest_unseen(self.recording, index), Vec::new());
        let states =
            &self.states[self.states.partition_point(|(from, _)| *from < oldest).saturating_sub(1)..];
        let size = states.last().map_or(0, |(_, state)| state[place].size);
        for (_, state) in states.iter().rev() {
            for bounds in self.bounds(index) {
                // One pass can write a set twice: for its unavailable pods, and then for available ones.
                if state[place].size == size || clean_up(bounds, &self.counts(state))[place] == size {
                    passes.extend(self.pass(index, bounds, state).into_iter().map(|sizes| (bounds, sizes)));
                }
            }
        }
        passes
    }

    /// The bounds after the latest command, and those before it if it was given a moment ago.
    fn bounds(&self, index: usize) -> Vec<Bounds> {
        let (now, mut all) = (self.recording.history.events[index].0, vec![Bounds::of(self.workload)]);
        for step in self.recording.steps.iter().filter(|step| step.at <= now) {
            if let Do::Scale { name, replicas } = &step.what
                && *name == self.workload.name
            {
                let mut scaled = self.workload.clone();
                scaled.kind = Kind::Deployment((*replicas).into());
                all.retain(|_| step.at + self.recording.slack() >= now);
                all.insert(0, Bounds::of(&scaled));
            }
        }
        all
    }

    fn counts(&self, state: &[Stored]) -> Vec<SetCounts> {
        let counts = |(place, stored): (usize, &Stored)| {
            SetCounts::new(
                stored.size,
                stored.available,
                place == self.revised.0,
                stored.sized_for.map_or(0, Bounds::most),
            )
        };
        state.iter().enumerate().map(counts).collect()
    }

    /// The sizes that one pass can write.
    fn pass(&self, index: usize, bounds: Bounds, state: &[Stored]) -> Vec<Vec<u64>> {
        let mut sets = self.counts(state);
        if state.iter().any(|stored| {
            stored.size > 0 && stored.sized_for.is_some_and(|sized_for| sized_for.replicas != bounds.replicas)
        }) {
            let sizes = scale(bounds, &sets);
            if !sizes.iter().eq(state.iter().map(|stored| &stored.size)) {
                return vec![sizes];
            }
        }
        if self.workload.recreates {
            return self.recreate(index, bounds, sets);
        }
        let mut results = vec![roll(bounds, &sets), clean_up(bounds, &sets)];
        // The real controller also counts available pods that a set is about to delete.
        sets.iter_mut().zip(state).for_each(|(set, stored)| set.available = stored.available);
        results.push(roll(bounds, &sets));
        results
    }

    fn recreate(&self, index: usize, bounds: Bounds, mut sets: Vec<SetCounts>) -> Vec<Vec<u64>> {
        let (Recording { history, steps, .. }, new) = (self.recording, self.sets[self.revised.0]);
        let now = history.events[index].0;
        // A terminating pod can have ended shortly before it is gone.
        let has_ended = |life: &Life| {
            life.left < index
                && history
                    .events
                    .get(life.ended)
                    .is_some_and(|(time, _)| *time <= now + self.recording.slack())
        };
        let is_old = |life: &&Life| life.set != new && self.sets.contains(&life.set) && life.created < index;
        let mut results = vec![recreate(bounds, &sets, !self.lives.iter().filter(is_old).all(has_ended))];
        if steps.iter().filter(|step| step.at <= now && step.what.updates(&self.workload.name)).count()
            >= self.revised.1
        {
            // The set for the latest template is yet to come.
            sets.iter_mut().for_each(|set| set.is_new = false);
            results.push(recreate(bounds, &sets, true));
        }
        results
    }
}
