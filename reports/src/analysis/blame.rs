//! What is to blame for an event, as opposed to what has triggered it.
//!
//! The cause of a fact is what scheduled it, so the chain of causes of a program that exits leads to whatever last
//! started it. The blame follows that chain, except where one of four rules says otherwise:
//!
//! 1. A program's own end or hang belongs to the command that brought its image or limit (`tasks`).
//! 2. A request keeps its first trouble, and takes that of a call for which it waits (`requests`).
//! 3. A missing backend belongs to the reason why no replica serves or can be reached (`replicas`).
//! 4. Of several faults that suffice the oldest wins, and a repair is never blamed (`Conditions::blamed`).
//!
//! No rule is right by construction. Runs without the blamed command or fault have the last word (`experiment`).
//! Only such runs blame load and retries, or anything for late and slow answers (`delays`).
mod access;
mod affected;
mod cause;
mod checks;
mod delays;
mod effect;
mod entries;
mod experiment;
mod harms;
mod ingress;
mod life;
mod replicas;
mod requests;
mod seconds;
mod target;
mod tasks;

use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::model::{FactId, FactRecord, HostId, ServiceId, TaskState};

pub(crate) use self::access::{has_route, is_client, is_misconfigured, without_common_network};
pub(crate) use self::affected::{AffectedRequests, Measure, second_of};
pub(crate) use self::cause::{Attribution, Cause, Proof, Unit, listed_harms};
pub(crate) use self::checks::checked_harms;
pub use self::checks::wanted_experiments;
pub use self::delays::series_for_further_runs;
pub(crate) use self::delays::{Delay, checked_delays};
pub(crate) use self::effect::Effect;
pub(crate) use self::experiment::{Checked, Evidence, Experiments};
pub use self::harms::counterfactual;
pub(crate) use self::harms::{Harm, HarmKind, Selection};
pub(crate) use self::ingress::NewIngress;
pub(crate) use self::life::has_health_check;
pub(crate) use self::replicas::Serving;
pub(crate) use self::target::target;
use self::tasks::Tasks;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::updates::origin_of;

/// What is to blame. The default is the initial state of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Blame {
    /// The timeline entry, which is a command, a fault or the start of traffic. With a flaw, the command that introduced the flaw.
    pub(crate) entry: Option<FactId>,
    pub(crate) flaw: Option<Flaw>,
}

/// What goes wrong with the tasks of a service without any fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Flaw {
    Exit(ServiceId),
    Hang(ServiceId),
    /// The program answers with errors.
    Errors(ServiceId),
    Unhealthy(ServiceId),
    MissingImage(ServiceId),
    /// Another service that this service needs is missing.
    Need(ServiceId),
    /// The service reaches its memory limit of this many bytes.
    MemoryLimit(ServiceId, u64),
    HostMemory(HostId),
    /// The service, or its port, was created anew in a way that its clients cannot use.
    Access,
    /// Experiments show that the tasks cannot keep up with the load. The entry is the start of a traffic source.
    Overload,
    /// Experiments show that the set-up has a flaw, but not which one.
    Setup,
    /// No flaw is known: experiments show that neither the blamed entry nor any other makes a difference alone.
    Unproven,
}

impl Blame {
    pub(crate) fn on(entry: FactId) -> Self {
        Blame { entry: Some(entry), flaw: None }
    }

    /// Replaces a blamed fault by the first of the faults that happened together with it, which stands for all.
    fn grouped(self, faults: &FaultIndex) -> Self {
        Blame { entry: self.entry.map(|entry| faults.first_of_group(entry)), ..self }
    }
}

/// The blame for the failed requests and the rejected tasks of a run.
#[derive(Default)]
pub(crate) struct Blames {
    by_fact: SortedMap<FactId, Blamed>,
}

#[derive(Clone, Copy)]
struct Blamed {
    blame: Blame,
    /// False if the chain of causes tells another story.
    follows_chain: bool,
}

impl Blames {
    /// Assigns the blame by the rules, and corrects it by the experiments that the recording has.
    pub(crate) fn of(recording: &Recording) -> Self {
        let mut blames = Blames::by_rules(recording);
        if let Some(experiments) = blames.experiments(recording) {
            experiments.correct(&mut blames);
        }
        blames
    }

    /// The runs that test these blames. None unless the causes of this run are checked.
    pub(crate) fn experiments<'a>(&self, recording: &'a Recording) -> Option<Experiments<'a>> {
        let blames: Vec<Blame> = self.by_fact.values().map(|blamed| blamed.blame).collect();
        Experiments::of(recording, &blames)
    }

    fn by_rules(recording: &Recording) -> Self {
        let has_losses = recording.tallies.iter().any(|tally| tally.total().failed() > 0);
        let has_rejections = || recording.census.tasks().any(|(_, task)| task.state == TaskState::Rejected);
        let is_needed = has_losses || !recording.census.faults().all().is_empty() && has_rejections();
        if !is_needed {
            return Blames::default();
        }
        let setup = &*recording.setup;
        let tasks = Tasks::of(recording, setup);
        let faults = FaultIndex::of(recording);
        let blamed = |(record, blame): (&FactRecord, Blame)| {
            // The chain of causes names an end that a program brings about itself, but no hang.
            let names_flaw =
                blame == tasks.inherited_blame(record) && !matches!(blame.flaw, Some(Flaw::Hang(_)));
            let follows_chain =
                blame.entry == origin_of(recording, record.id) || names_flaw && blame.flaw.is_some();
            // The chain of an error response only tells how its task came to start.
            let follows_chain = follows_chain && !matches!(blame.flaw, Some(Flaw::Errors(_)));
            (record.id, Blamed { blame: blame.grouped(&faults), follows_chain })
        };
        let all = requests::blames(&tasks).into_iter().chain(tasks.failed_pulls.iter().copied());
        Blames { by_fact: all.map(blamed).collect() }
    }

    fn reassign(&mut self, facts: &[FactId], blame: Blame) {
        self.by_fact.extend(facts.iter().map(|fact| (*fact, Blamed { blame, follows_chain: false })));
    }

    /// The blame for a fact about failed requests. Of faults that happened together, it names the first.
    pub(crate) fn of_requests(&self, fact: FactId) -> Blame {
        self.by_fact.get(&fact).map(|blamed| blamed.blame).unwrap_or_default()
    }

    /// The blame for failed requests or a rejected task, if their chain of causes leads somewhere else.
    pub(crate) fn apart_from_chain(&self, fact: FactId) -> Option<Blame> {
        self.by_fact.get(&fact).filter(|blamed| !blamed.follows_chain).map(|blamed| blamed.blame)
    }
}
