//! Your own placement policy and invariants, for any number of clusters.
use std::fmt;
use std::sync::Arc;

use sim_core::Simulation;
use sim_core::model::Setup;
use sim_core::policy::SharedPolicy;
use sim_core::record::Keep;

use super::invariant::Invariant;
use super::{Cluster, InvariantFailure};
use crate::scenario::Judgement;

/// What a test adds to scenarios: a placement policy, invariants and checks. One harness can run any number of them.
///
/// Without a policy, a run has the same trace hash as with `swarm-sim run`.
#[derive(Clone, Debug, Default)]
pub struct Harness {
    policy: Option<SharedPolicy>,
    invariants: Vec<Invariant>,
    is_checked: bool,
    is_explained: bool,
}

/// Why the run of a scenario failed.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum RunFailure {
    /// An invariant did not hold.
    Invariant(InvariantFailure),
    /// These expectations of the scenario failed.
    Expectations(Vec<Judgement>),
}

impl Harness {
    /// SwarmKit's scheduler, and no invariants.
    #[must_use]
    pub fn new() -> Self {
        Harness::default()
    }

    /// Places tasks with this policy, under every leader and in every fork. It takes precedence over the setting
    /// `scheduler`.
    #[must_use]
    pub fn policy(mut self, policy: impl Into<SharedPolicy>) -> Self {
        self.policy = Some(policy.into());
        self
    }

    /// Adds an invariant: see [`Cluster::add_invariant`]. Each run gets a fresh clone of the closure.
    #[must_use]
    pub fn invariant<E: fmt::Display>(
        mut self,
        name: &str,
        check: impl FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, check));
        self
    }

    /// Also checks the built-in invariants of Raft and Swarm, which takes time. A violation panics.
    #[must_use]
    pub fn checked(mut self) -> Self {
        self.is_checked = true;
        self
    }

    /// Records the scheduler's decisions for [`Cluster::explain`], which takes memory for each pair of task and node.
    #[must_use]
    pub fn explained(mut self) -> Self {
        self.is_explained = true;
        self
    }

    pub(crate) fn start_setup(&self, setup: Arc<Setup>, seed: u64, keep: Keep) -> Cluster {
        let mut simulation = Simulation::with_policy(setup, seed, self.policy.clone());
        simulation.expect_traffic();
        if self.is_checked {
            simulation.check_invariants();
        }
        if self.is_explained {
            simulation.explain_all();
        }
        let mut cluster = Cluster::around(simulation, keep);
        cluster.is_checked = self.is_checked;
        cluster.invariants.list.clone_from(&self.invariants);
        cluster
    }
}

impl fmt::Display for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RunFailure::Invariant(failure) => write!(f, "{failure}"),
            RunFailure::Expectations(failed) => failed.iter().try_for_each(|judgement| {
                let Judgement { at, expected, seen, .. } = judgement;
                writeln!(f, "{}:{}: expected {expected}; saw {seen}", at.file, at.line)
            }),
        }
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for RunFailure {}
