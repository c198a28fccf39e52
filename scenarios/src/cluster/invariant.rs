//! The claims of a test, checked after every event: that something always, eventually or sometimes holds.
//!
//! They only read the cluster, so a run has the same hashes with and without them. A failure panics in the call that
//! lets time pass, unless [`Cluster::try_run`] is waiting for it: there is no way to miss one.
use std::fmt;
use std::ops::Range;
use std::sync::{Arc, OnceLock, Weak};

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};
use sim_core::model::{FactId, FactRecord};

use super::Cluster;
use super::closure::Closure;
use super::controller::SentCommands;
use super::deadline::{Deadline, Violation};
use crate::Periods;

/// A failure shows at most this many chains of causes.
const CHAINS_MAX: usize = 4;

/// An invariant that did not hold. It prints its name, the time, the seed, the message and the chain of causes.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct InvariantFailure {
    /// The name of the invariant.
    pub invariant: String,
    /// The error that it returned.
    pub message: String,
    /// The virtual time of the first event after which it did not hold, or of the deadline that it has missed.
    pub time: SimTime,
    /// The seed of the run.
    pub seed: u64,
    /// The facts of that event and their causes, as lines of text. After a deadline, those of the event that made it false, or the state of the services if it has never held.
    pub causes: String,
    /// The entries of a timeline that stand for what controllers have sent until then, one on each line.
    pub controller_commands: String,
}

impl fmt::Display for InvariantFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InvariantFailure { invariant, message, time, seed, causes, controller_commands } = self;
        let colon = if message.is_empty() { "" } else { ": " };
        write!(f, "invariant `{invariant}` does not hold at {time} (seed {seed}){colon}{message}\n{causes}")?;
        if !controller_commands.is_empty() {
            write!(
                f,
                "With these entries in its timeline, the scenario needs no controller:\n{controller_commands}"
            )?;
        }
        Ok(())
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for InvariantFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for InvariantFailure {}

/// What a claim can return: a `bool`, or a `Result` whose error says what is wrong.
pub trait Claim {
    /// The message, if it does not hold. It can be empty.
    fn into_result(self) -> Result<(), String>;
}

impl Claim for bool {
    fn into_result(self) -> Result<(), String> {
        if self { Ok(()) } else { Err(String::new()) }
    }
}

impl<E: fmt::Display> Claim for Result<(), E> {
    fn into_result(self) -> Result<(), String> {
        self.map_err(|error| error.to_string())
    }
}

/// When a claim must hold, and what is known so far.
#[derive(Clone)]
pub(super) enum ClaimKind {
    Always,
    Within(Deadline),
    Sometimes(Periods),
}

/// A named check.
#[derive(Clone)]
pub(super) struct Invariant {
    name: String,
    kind: ClaimKind,
    has_held: bool,
    check: Closure<Result<(), String>>,
}

impl Invariant {
    pub(super) fn new<C: Claim>(
        name: &str,
        kind: ClaimKind,
        mut check: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
    ) -> Self {
        Invariant {
            name: name.to_owned(),
            kind,
            has_held: false,
            check: Closure::new(move |cluster| check(cluster).into_result()),
        }
    }

    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn is_hint(&self) -> bool {
        matches!(self.kind, ClaimKind::Sometimes(_))
    }

    /// Evaluates the claim after an event, whose facts have the indices `facts`. Returns the violation if it has failed.
    fn evaluate(&mut self, cluster: &Cluster, facts: Range<usize>) -> Option<Violation> {
        let now = cluster.now();
        // If the claim has never held, its cause can lie before the first check, so this event is not blamed.
        let is_from_start =
            cluster.invariants.begin == SimTime::ZERO && matches!(self.kind, ClaimKind::Always);
        let facts = (self.has_held || is_from_start).then_some(facts);
        let mut check = || self.check.call(cluster).map(|()| self.has_held = true).err();
        match &mut self.kind {
            ClaimKind::Always => return check().map(|message| Violation { time: now, message, facts }),
            ClaimKind::Sometimes(held) => held.update(now, check().is_none()),
            ClaimKind::Within(deadline) => {
                // Nothing has changed between the last event and this one.
                if let Some(violation) = deadline.missed(cluster) {
                    return Some(violation);
                }
                deadline.update(check(), facts, cluster);
                return deadline.missed(cluster);
            }
        }
        None
    }

    /// Until when a run whose scenario ends at `end` has to go on to decide this claim.
    fn undecided_until(&self, end: SimTime, cluster: &Cluster) -> Option<SimTime> {
        let ClaimKind::Within(deadline) = &self.kind else { return None };
        deadline.undecided_until(end, cluster)
    }
}

impl fmt::Debug for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Invariant").field(&self.name).finish()
    }
}

/// The invariants of a cluster.
#[derive(Clone, Default)]
pub(super) struct Invariants {
    pub(super) list: Vec<Invariant>,
    /// Where the enclosing call of [`Cluster::try_run`] expects the first failure. It ends with that call, also in forks.
    catcher: Weak<OnceLock<InvariantFailure>>,
    /// Nothing is checked before this time.
    pub(super) begin: SimTime,
}

impl Invariants {
    /// The claims that must hold sometimes, each with the periods in which it has.
    pub(super) fn reached(&self) -> impl Iterator<Item = (String, Periods)> {
        self.list.iter().filter_map(|invariant| {
            let ClaimKind::Sometimes(held) = &invariant.kind else { return None };
            Some((invariant.name.clone(), held.clone()))
        })
    }
}

impl Cluster {
    /// Adds an invariant. It is checked now, and after every event of the cluster, such as a message, timer, command or
    /// fault. Single requests are not events: their counts are brought up to date before each check.
    ///
    /// The closure may keep state, for claims about history. A fork gets a clone of it. Hashes do not change.
    ///
    /// # Panics
    /// When it does not hold, now or in any later call, with an [`InvariantFailure`] as the message. Use
    /// [`Cluster::try_run`] to get that as a value.
    pub fn add_invariant<E: fmt::Display>(
        &mut self,
        name: &str,
        check: impl FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    ) {
        self.invariants.list.push(Invariant::new(name, ClaimKind::Always, check));
        self.measure_recent();
        self.run_for(SimDuration::ZERO);
    }

    /// Calls a function during which a broken invariant does not panic. After the first failure, the function runs to its
    /// end without further checks.
    ///
    /// # Errors
    /// The first failure in this cluster, or in a fork that the function has made.
    pub fn try_run<T>(&mut self, act: impl FnOnce(&mut Cluster) -> T) -> Result<T, InvariantFailure> {
        let failure = Arc::new(OnceLock::new());
        let outer = std::mem::replace(&mut self.invariants.catcher, Arc::downgrade(&failure));
        let result = act(self);
        self.invariants.catcher = outer;
        failure.get().cloned().map_or(Ok(result), Err)
    }

    /// Checks all invariants after an event, before which this many facts were kept.
    pub(super) fn check_invariants(&mut self, facts_before: usize) {
        if self.has_failed() || self.now() < self.invariants.begin {
            return;
        }
        let mut list = std::mem::take(&mut self.invariants.list);
        let new_facts = facts_before..self.facts().len();
        let broken = list.iter_mut().find_map(|invariant| {
            let violation = invariant.evaluate(self, new_facts.clone())?;
            Some((violation, invariant.name.clone()))
        });
        self.invariants.list = list;
        if let Some((Violation { time, message, facts }, invariant)) = broken {
            let causes = facts.map_or_else(|| self.never_held_text(time), |facts| self.causes(facts));
            self.fail(invariant, time, message, causes);
        }
    }

    /// True if the enclosing call of [`Cluster::try_run`] has its failure.
    pub(super) fn has_failed(&self) -> bool {
        self.invariants.catcher.upgrade().is_some_and(|failure| failure.get().is_some())
    }

    /// Hands a failure to the enclosing call of [`Cluster::try_run`], or panics if there is none.
    pub(super) fn fail(&self, invariant: String, time: SimTime, message: String, causes: String) {
        let seed = self.simulation.view().seed();
        let sent = &self.controllers.sent;
        let controller_commands = sent.iter().map(SentCommands::line).collect();
        let failure = InvariantFailure { invariant, message, time, seed, causes, controller_commands };
        match self.invariants.catcher.upgrade() {
            Some(first) => _ = first.get_or_init(|| failure),
            None => panic!("{failure}"),
        }
    }

    /// Goes on until each claim with a deadline is decided.
    pub(super) fn await_deadlines(&mut self) {
        let end = self.now();
        loop {
            let mut list = std::mem::take(&mut self.invariants.list);
            list.retain(|invariant| invariant.undecided_until(end, self).is_some());
            let next = list.iter().filter_map(|invariant| invariant.undecided_until(end, self)).min();
            self.invariants.list = list;
            let Some(deadline) = next.filter(|_| !self.has_failed()) else { return };
            self.next_instant(deadline.max(self.now()) + SimDuration::from_nanos(1));
        }
    }

    /// Stands in for the causes of a claim that has never held: says which service has not converged, if any.
    fn never_held_text(&self, time: SimTime) -> String {
        let state = self.unfinished().map_or("all services run".to_owned(), |(service, problem)| {
            format!("{service} {problem}").trim_start().to_owned()
        });
        format!("It has never held since the claims began. At {time}, {state}.\n")
    }

    /// The chains of causes of some facts, or of the one before if there are none.
    fn causes(&self, Range { start: first, end }: Range<usize>) -> String {
        let is_told = |record: &&FactRecord| !record.fact.is_detail();
        let Some(last) = self.facts()[..end].iter().rposition(|record| is_told(&record)) else {
            return "There is no chain of causes, because the cluster keeps no facts.\n".to_owned();
        };
        self.report(|run| {
            let facts: Vec<&FactRecord> =
                run.recording.facts[first.min(last)..end].iter().filter(is_told).collect();
            let causes: SortedSet<FactId> = facts.iter().map(|record| record.cause).collect();
            let effects =
                facts.into_iter().filter(|record| record.id == FactId::START || !causes.contains(&record.id));
            // One chain for each command or fault comes before further chains of the same one.
            let mut roots = SortedSet::new();
            let root_of = |record: &FactRecord| run.recording.causes(record.id).last().map(|root| root.id);
            let mut ranked: Vec<_> = effects.map(|record| (!roots.insert(root_of(record)), record)).collect();
            ranked.sort_indirect_by_key(|(is_repeated, _)| *is_repeated);
            let mut text = match ranked.len() {
                _ if first > last => {
                    "The event recorded no fact. The latest fact and its causes:\n".to_owned()
                }
                count if count > CHAINS_MAX => {
                    format!("{CHAINS_MAX} of the event's {count} effects and their causes:\n")
                }
                _ => "The event and its causes:\n".to_owned(),
            };
            for (_, record) in ranked.iter().take(CHAINS_MAX) {
                text.push_str(&reports::chain_of_causes(run, record).to_string());
            }
            text
        })
    }
}
