//! User-defined invariants, checked after every event.
//!
//! They only read the cluster, so a run has the same hashes with and without them. A failure panics in the call that
//! lets time pass, unless [`Cluster::try_run`] is waiting for it: there is no way to miss one.
use std::collections::BTreeSet;
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::{Arc, OnceLock, Weak};

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{FactId, FactRecord};

use super::Cluster;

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
    /// The virtual time of the first event after which it did not hold.
    pub time: SimTime,
    /// The seed of the run.
    pub seed: u64,
    /// The facts of that event and their causes, as lines of text.
    pub causes: String,
}

impl fmt::Display for InvariantFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InvariantFailure { invariant, message, time, seed, causes } = self;
        write!(f, "invariant `{invariant}` does not hold at {time} (seed {seed}): {message}\n{causes}")
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for InvariantFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for InvariantFailure {}

/// A closure that can be cloned with its state.
trait Check: Send + Sync {
    fn check(&mut self, cluster: &Cluster) -> Result<(), String>;

    fn clone_boxed(&self) -> Box<dyn Check>;
}

impl<F, E> Check for F
where
    F: FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    E: fmt::Display,
{
    fn check(&mut self, cluster: &Cluster) -> Result<(), String> {
        self(cluster).map_err(|error| error.to_string())
    }

    fn clone_boxed(&self) -> Box<dyn Check> {
        Box::new(self.clone())
    }
}

/// A named check.
pub(super) struct Invariant {
    name: String,
    check: Box<dyn Check>,
}

impl Invariant {
    pub(super) fn new<E: fmt::Display>(
        name: &str,
        check: impl FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    ) -> Self {
        Invariant { name: name.to_owned(), check: Box::new(check) }
    }
}

impl Clone for Invariant {
    fn clone(&self) -> Self {
        Invariant { name: self.name.clone(), check: self.check.clone_boxed() }
    }
}

impl fmt::Debug for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Invariant").field(&self.name).finish()
    }
}

// A builder only holds its invariants, and a cluster drops them if one of them panics.
impl UnwindSafe for Invariant {}
impl RefUnwindSafe for Invariant {}

/// The invariants of a cluster.
#[derive(Clone, Default)]
pub(super) struct Invariants {
    pub(super) list: Vec<Invariant>,
    /// Where the enclosing call of [`Cluster::try_run`] expects the first failure. It ends with that call, also in forks.
    catcher: Weak<OnceLock<InvariantFailure>>,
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
        self.invariants.list.push(Invariant::new(name, check));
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
        let catcher = self.invariants.catcher.upgrade();
        if catcher.as_ref().is_some_and(|failure| failure.get().is_some()) {
            return;
        }
        let mut list = std::mem::take(&mut self.invariants.list);
        let broken = list.iter_mut().find_map(|Invariant { name, check }| {
            check.check(self).err().map(|message| (name.clone(), message))
        });
        self.invariants.list = list;
        let Some((invariant, message)) = broken else { return };
        let (time, seed) = (self.now(), self.simulation.view().seed());
        let failure = InvariantFailure { invariant, message, time, seed, causes: self.causes(facts_before) };
        match catcher {
            Some(first) => _ = first.get_or_init(|| failure),
            None => panic!("{failure}"),
        }
    }

    /// The chains of causes of the facts from this index on, or of the latest fact if there are none.
    fn causes(&self, first: usize) -> String {
        let Some(last) = self.facts().len().checked_sub(1) else {
            return "There is no chain of causes, because the cluster keeps no facts.\n".to_owned();
        };
        self.report(|run| {
            let facts = &run.recording.facts[first.min(last)..];
            let causes: BTreeSet<FactId> = facts.iter().map(|record| record.cause).collect();
            let effects =
                facts.iter().filter(|record| record.id == FactId::START || !causes.contains(&record.id));
            // One chain for each command or fault comes before further chains of the same one.
            let mut roots = BTreeSet::new();
            let root_of = |record: &FactRecord| run.recording.causes(record.id).last().map(|root| root.id);
            let mut ranked: Vec<_> = effects.map(|record| (!roots.insert(root_of(record)), record)).collect();
            ranked.sort_by_key(|(is_repeated, _)| *is_repeated);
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
