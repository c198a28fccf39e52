//! Shrinks a failing case for proptest, until no single simplification makes it fail.
//!
//! proptest's own combinators shrink each field once, in order, and cannot remove a host together with its steps.

#[derive(Clone, Debug)]
pub(super) struct Greedy<T> {
    /// The simplest case that is known to fail.
    failing: T,
    /// The simplification that is being tried.
    trial: Option<T>,
    /// The other simplifications of `failing`, with the next one last.
    untried: Vec<T>,
}

impl<T: Clone> Greedy<T> {
    pub(super) fn new(case: T) -> Self {
        Greedy { failing: case, trial: None, untried: Vec::new() }
    }

    pub(super) fn current(&self) -> T {
        self.trial.as_ref().unwrap_or(&self.failing).clone()
    }

    /// The current case has failed.
    pub(super) fn simplify(&mut self, simpler: impl FnOnce(&T) -> Vec<T>) -> bool {
        if let Some(trial) = self.trial.take() {
            self.failing = trial;
        }
        self.untried = simpler(&self.failing);
        self.untried.reverse();
        self.complicate()
    }

    /// The current case has passed.
    pub(super) fn complicate(&mut self) -> bool {
        self.trial = self.untried.pop();
        self.trial.is_some()
    }
}
