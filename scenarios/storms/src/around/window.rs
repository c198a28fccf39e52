//! The window of time in which a single step does harm, found by exponential search and bisection on each side.
use std::fmt;

use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};

use super::base::Base;
use super::case::Case;
use super::step::exact_seconds;

/// The most runs that look for the two edges of a window.
const PROBES_MAX: usize = 32;
/// The least distance from the window at which an edge is first looked for.
const STRIDE_MIN: SimDuration = SimDuration::from_millis(250);
/// An edge is known well enough if its uncertainty fits so many times into the window.
const PRECISION: u64 = 20;
/// Harmful moments that are this close belong to one window, even if a harmless one lies between them.
const HOLE_MAX: SimDuration = SimDuration::from_secs(1);

/// A span of time in which a step does harm. Nothing is known about the times between the moments that were tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// The first harmful moment.
    pub from: SimTime,
    /// The last harmful moment.
    pub to: SimTime,
    /// The number of its moments that were tried.
    pub moments: usize,
    /// How many of them were harmful.
    pub harmful: usize,
    /// The nearest earlier moment that was tried.
    pub harmless_before: Option<SimTime>,
    /// The nearest later moment that was tried.
    pub harmless_after: Option<SimTime>,
    /// The number of moments outside the window at which the step did harm, too.
    pub harmful_elsewhere: usize,
}

impl Window {
    /// Moves the only step of a failing case to other times. `known` are cases that were run, each with whether it did the
    /// harm, or None if it ended too early to tell. `does_harm` runs another, at most `runs` times.
    /// None if the case does not have exactly one step.
    pub fn measure<'a>(
        base: &Base,
        case: &Case,
        known: impl Iterator<Item = (&'a Case, Option<bool>)>,
        runs: usize,
        does_harm: &mut dyn FnMut(Case) -> Option<bool>,
    ) -> Option<Window> {
        let [step] = case.steps[..] else { return None };
        let mut tried = SortedMap::new();
        let mut undecided = SortedSet::new();
        for (other, verdict) in known {
            if let [other] = other.steps[..]
                && other.does_the_same_as(&step)
            {
                match verdict {
                    Some(is_harmful) => _ = tried.insert(other.time(), is_harmful),
                    None => _ = undecided.insert(other.time()),
                }
            }
        }
        tried.insert(step.time(), true);
        // The limits of the search. They move to where a probe was impossible or had no result.
        let mut earliest = SimTime::from_secs(base.calm);
        let mut latest = base.end(&Case::default());
        for probe in 0..PROBES_MAX.min(runs) {
            let window = Window::around(step.time(), &tried);
            let lower = window.harmless_before.map_or(earliest, |before| before.max(earliest));
            let upper = window.harmless_after.map_or(latest, |after| after.min(latest));
            let earlier = window.next_probe(window.from, lower.min(window.from));
            let later = window.next_probe(window.to, upper.max(window.to));
            let next = if probe % 2 == 0 { earlier.or(later) } else { later.or(earlier) };
            let Some(time) = next.or(window.farthest_nearby(&undecided)) else { break };
            undecided.remove(&time);
            match base.moved(case, time).and_then(&mut *does_harm) {
                Some(is_harmful) => _ = tried.insert(time, is_harmful),
                None if time < window.from => earliest = time,
                None => latest = time,
            }
        }
        Some(Window::around(step.time(), &tried))
    }

    /// The window that contains a harmful time. `tried` says for each time whether it was harmful.
    fn around(time: SimTime, tried: &SortedMap<SimTime, bool>) -> Window {
        let from = edge(time, tried.range(..time).rev());
        let to = edge(time, tried.range(time..));
        let harmful = tried.range(from..=to).filter(|(_, is_harmful)| **is_harmful).count();
        Window {
            from,
            to,
            moments: tried.range(from..=to).count(),
            harmful,
            harmless_before: tried.range(..from).next_back().map(|(at, _)| *at),
            harmless_after: tried.keys().copied().find(|at| *at > to),
            harmful_elsewhere: tried.values().filter(|is_harmful| **is_harmful).count() - harmful,
        }
    }

    /// The time that would widen the window most on one side, even across a harmless moment.
    fn farthest_nearby(&self, times: &SortedSet<SimTime>) -> Option<SimTime> {
        let later = times.range(..=self.to + HOLE_MAX).next_back().filter(|at| **at > self.to);
        let earlier = times.range(..self.from).find(|at| self.from.since(**at) <= HOLE_MAX);
        later.or(earlier).copied()
    }

    /// A whole millisecond strictly between an edge and a limit beyond it. None if the two are close enough.
    fn next_probe(&self, edge: SimTime, limit: SimTime) -> Option<SimTime> {
        let millis = |time: SimTime| time.since(SimTime::ZERO).as_millis();
        let width = self.to.since(self.from);
        let gap = millis(edge).abs_diff(millis(limit));
        if gap <= (width.as_millis() / PRECISION).max(1) {
            return None;
        }
        let stride = (gap / 2).min(width.max(STRIDE_MIN).as_millis());
        Some(SimTime::from_millis(if limit < edge { millis(edge) - stride } else { millis(edge) + stride }))
    }
}

/// The last harmful moment of a window, among the tried moments that lead away from a harmful `start`.
fn edge<'a>(start: SimTime, outwards: impl Iterator<Item = (&'a SimTime, &'a bool)>) -> SimTime {
    let mut edge = start;
    let mut is_in_hole = false;
    for (&at, &is_harmful) in outwards {
        if is_in_hole && at.max(edge).since(at.min(edge)) > HOLE_MAX {
            break;
        }
        is_in_hole = !is_harmful;
        if is_harmful {
            edge = at;
        }
    }
    edge
}

/// `harmful at all 9 moments tried from 32.1 s to 32.8 s; harmless at 32 s and 32.9 s`
impl fmt::Display for Window {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (from, to) = (exact_seconds(self.from), exact_seconds(self.to));
        match self.moments {
            1 => write!(f, "harmful at {from}")?,
            2 => write!(f, "harmful at {from} and {to}")?,
            moments if self.harmful < moments => {
                write!(f, "harmful at {} of {moments} moments tried from {from} to {to}", self.harmful)?
            }
            moments => write!(f, "harmful at all {moments} moments tried from {from} to {to}")?,
        }
        match (self.harmless_before.map(exact_seconds), self.harmless_after.map(exact_seconds)) {
            (Some(before), Some(after)) => write!(f, "; harmless at {before} and {after}")?,
            (Some(before), None) => write!(f, "; harmless at {before}; not tried later")?,
            (None, Some(after)) => write!(f, "; harmless at {after}; not tried earlier")?,
            (None, None) => write!(f, "; not tried earlier or later")?,
        }
        match self.harmful_elsewhere {
            0 => Ok(()),
            1 => write!(f, "; also harmful at 1 other moment"),
            others => write!(f, "; also harmful at {others} other moments"),
        }
    }
}
