//! The one budget of all commands that simulate more than once, and how they report their progress.
//!
//! It counts simulated work, not seconds, so all machines give the same answers. `docs/reference/limits.md` says what each command
//! leaves out when its share is spent.
use sim_core::Simulation;

/// The work of one command: about ten seconds of one core.
const WORK_MAX: u64 = 10_000_000;
/// So many steps of gossip count as part of the fixed cost of a run. Only large clusters have more.
const GOSSIP_BESIDES: u64 = 20_000;

/// The work that a run has simulated so far: its events, its requests and its gossip. Each unit takes about a microsecond.
pub fn work(simulation: &Simulation) -> u64 {
    let requests = simulation.view().tallies().map(|(_, tally)| tally.total().sent - tally.counted_in_bulk());
    simulation.events() + requests.sum::<u64>() + simulation.gossip_steps().saturating_sub(GOSSIP_BESIDES)
}

/// What a command spends its budget on.
#[derive(Clone, Copy, Debug)]
pub enum Share {
    /// Runs with other ties. The share is small, because they follow every run, and not only a loss.
    Ties,
    /// Runs that check causes and advice.
    CausesAndAdvice,
    /// The part of these that checks the repetitions of one command or fault.
    AlikeCauses,
    /// The part that `run` spends on fixes, unless that leaves too few runs for each finding.
    QuickFixes,
    /// The further seeds of a plan, which leave most of the budget to its advice.
    PlanSeeds,
    /// The cases of a storm around a file. Its crash points can take as much again.
    StormCases,
    /// The requests that an audit sends while single hosts are lost or drained.
    AuditedHosts,
    /// The losses of `survive`.
    Losses,
    /// For one size of a cluster, the deployments with random ties that show whether all tasks fit.
    SizeDeployments,
    /// For one size of a cluster, the loss of each host after further deployments.
    SizePlacements,
    /// The repetitions of a year with a fix.
    YearFixes,
}

impl Share {
    /// The most work that it may take.
    #[must_use]
    pub const fn work_max(self) -> u64 {
        match self {
            Share::Ties | Share::AlikeCauses => 150_000,
            Share::CausesAndAdvice => WORK_MAX - Share::Ties.work_max(),
            Share::QuickFixes => 350_000,
            Share::PlanSeeds => 250_000,
            Share::StormCases => 5_500_000,
            Share::AuditedHosts => 2_000_000,
            Share::SizeDeployments => 100_000,
            Share::SizePlacements => 5_000_000,
            Share::Losses | Share::YearFixes => WORK_MAX,
        }
    }

    /// How many runs it affords if each takes so much work.
    #[must_use]
    pub fn runs(self, work: u64) -> u64 {
        self.work_max() / work.max(1)
    }
}

/// Reports the progress of some runs. Their total grows, as results make further ones necessary.
#[derive(Clone, Copy)]
pub struct Meter<'a> {
    /// Adds to the total.
    pub expect: &'a (dyn Fn(u64) + Sync),
    /// Counts one as done.
    pub tick: &'a (dyn Fn() + Sync),
}

impl<'a> Meter<'a> {
    /// Reports nothing.
    pub const SILENT: Meter<'static> = Meter::of_ticks(&|| ());

    /// Reports no total.
    #[must_use]
    pub const fn of_ticks(tick: &'a (dyn Fn() + Sync)) -> Self {
        Meter { expect: &|_| (), tick }
    }
}
