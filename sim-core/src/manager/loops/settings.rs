//! The settings of a manager's control loops, and how each loop is created.
use super::control_loop::ControlLoop;
use crate::kernel::random::Stream;
use crate::manager::allocator::Allocator;
use crate::manager::api::ControlApi;
use crate::manager::ca::CertificateAuthority;
use crate::manager::enforcer::ConstraintEnforcer;
use crate::manager::orchestrator::{global, jobs, replicated};
use crate::manager::reaper::Reaper;
use crate::manager::role_manager::RoleManager;
use crate::manager::scheduler::Scheduler;
use crate::manager::tie_breaker::TieBreaker;
use crate::model::setup::{PlacementStrategy, Ties};
use crate::model::{Sabotage, Setup};
use crate::protocol::LoopKind;

/// The settings of the control loops.
#[derive(Clone, Debug, Default)]
pub struct LoopSettings {
    /// Seed of the run. It determines the text of ids and the random streams that break ties.
    pub seed: u64,
    /// Whether ties are broken at random instead of by id (decisions: `ties`).
    pub seeded_ties: bool,
    /// How the scheduler ranks nodes.
    pub strategy: PlacementStrategy,
    /// Part of the names of the manager's random streams: the name of its host, and the `tie_seed` if there is one.
    pub manager: String,
    /// The number of this manager's leadership, from zero. Each leadership has random streams of its own.
    pub leadership: u32,
    /// Whether the allocator leaves ports alone, as in some recordings.
    pub without_ports: bool,
    /// A defect that a test has injected.
    pub sabotage: Sabotage,
    /// Whether routines that watch single objects receive a commit before the loops do. They act on a change
    /// as soon as it is published, the loops only at the end of the commit, so in a cluster the watchers are
    /// first in the queue for the store's lock. Where writes are committed at once, only the order of
    /// subscription counts (spec orchestration 20.2).
    pub watchers_first: bool,
}

impl LoopSettings {
    /// The settings of a run, for the manager on the host with this name.
    pub(crate) fn of(setup: &Setup, seed: u64, manager: &str) -> Self {
        LoopSettings {
            seed,
            seeded_ties: setup.settings.ties == Ties::Seeded,
            strategy: setup.settings.scheduler,
            manager: match setup.tie_seed {
                0 => manager.to_owned(),
                tie_seed => format!("{manager}/tie-seed-{tie_seed}"),
            },
            leadership: 0,
            without_ports: false,
            sabotage: setup.sabotage,
            watchers_first: true,
        }
    }

    pub(crate) fn scheduler(&self) -> Scheduler {
        let (tie_break, rng) = (self.tie_breaker("scheduler"), self.stream("random-strategy"));
        Scheduler::new(self.seed, self.strategy, tie_break, rng)
    }

    /// How a loop breaks ties. If at random, each loop has its own stream.
    pub(crate) fn tie_breaker(&self, control_loop: &str) -> TieBreaker {
        match self.seeded_ties {
            false => TieBreaker::ById,
            true => TieBreaker::Seeded(Box::new(self.stream(&format!("ties/{control_loop}")))),
        }
    }

    fn stream(&self, purpose: &str) -> Stream {
        let Self { seed, manager, leadership, .. } = self;
        let name = match leadership {
            0 => format!("{purpose}/{manager}"),
            later => format!("{purpose}/{manager}/{later}"),
        };
        Stream::named(*seed, &name)
    }
}

/// Creates a loop of this kind for a new leadership.
///
/// # Panics
/// If the kind cannot run without a manager.
pub(super) fn make(kind: LoopKind, settings: &LoopSettings) -> Box<dyn ControlLoop> {
    let seed = settings.seed;
    match kind {
        LoopKind::Allocator => Box::new(Allocator::new(settings.without_ports, settings.sabotage)),
        LoopKind::Scheduler => Box::new(settings.scheduler()),
        LoopKind::Api => Box::new(ControlApi::new(seed, settings.tie_breaker("api"))),
        LoopKind::ConstraintEnforcer => Box::new(ConstraintEnforcer::new(seed)),
        LoopKind::Reaper => Box::new(Reaper::default()),
        LoopKind::Replicated => {
            Box::new(replicated::Orchestrator::new(seed, settings.tie_breaker("replicated")))
        }
        LoopKind::Jobs => Box::new(jobs::Orchestrator::new(seed)),
        LoopKind::Global => Box::new(global::Orchestrator::new(seed, settings.tie_breaker("global"))),
        LoopKind::CertificateAuthority => Box::new(CertificateAuthority::new(seed)),
        LoopKind::RoleManager => Box::new(RoleManager::default()),
        LoopKind::Dispatcher => panic!("{kind:?} cannot run without a manager"),
    }
}
