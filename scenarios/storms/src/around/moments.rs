//! The moments of a run at which a single fault can matter most.
use scenarios::runner::RunObserver;
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactRecord, NodeState, TaskState, UpdateState};

/// The most moments of each kind that a run offers.
const MOMENTS_MAX: usize = 2;
/// The fewest seconds between two moments of one kind.
const GAP_MIN_SECONDS: u64 = 20;

/// What is going on at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Aim {
    /// Nothing: the services run.
    Calm,
    /// The step before has just begun.
    Together,
    /// An update replaces its first tasks.
    Update,
    /// The managers are about to elect a leader.
    Election,
    /// A task is replaced.
    Restart,
    /// A task starts.
    Start,
    /// A node has just come back.
    Return,
    /// The steps before are over, and have left the replicas where they went.
    Afterwards,
    /// A controller is about to run.
    Tick,
}

impl Aim {
    /// What follows a time in a sentence.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Aim::Calm | Aim::Together => "",
            Aim::Update => ", during an update",
            Aim::Election => ", during an election",
            Aim::Restart => ", while a task is replaced",
            Aim::Start => ", while a task starts",
            Aim::Return => ", just after a node has returned",
            Aim::Tick => ", shortly before a controller runs",
            Aim::Afterwards => ", after the repair",
        }
    }
}

/// A whole second, and what goes on then.
pub(super) type AimedSecond = (u64, Aim);

/// Collects the moments after a second from the facts of a run.
#[derive(Clone, Debug)]
pub struct Moments {
    after: u64,
    is_updating: bool,
    pub(super) found: Vec<AimedSecond>,
}

impl Moments {
    pub(super) fn after(second: u64) -> Self {
        Moments { after: second, is_updating: false, found: Vec::new() }
    }

    /// Takes the next fact of a run, and records a moment if it marks an update, an election, a restart or a node's
    /// return.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts begin nothing to aim at")]
    pub fn add(&mut self, record: &FactRecord) {
        let second = record.time.since(SimTime::ZERO).as_secs();
        if let Fact::ServiceUpdateStatus { to, .. } = record.fact {
            self.is_updating = matches!(to, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        }
        let (at, aim) = match record.fact {
            Fact::ServiceUpdateStatus { .. } if self.is_updating => (second + 2, Aim::Update),
            Fact::Leadership { active: true, .. } => (second.saturating_sub(1), Aim::Election),
            Fact::TaskCreated { desired: TaskState::Ready, .. } if !self.is_updating => {
                (second + 2, Aim::Restart)
            }
            Fact::NodeStatus { from: NodeState::Down, to: NodeState::Ready, .. } => (second + 1, Aim::Return),
            _ => return,
        };
        let alike = || self.found.iter().filter(|(_, found_aim)| *found_aim == aim);
        if at > self.after
            && alike().count() < MOMENTS_MAX
            && alike().all(|(earlier, _)| at >= earlier + GAP_MIN_SECONDS)
        {
            self.found.push((at, aim));
        }
    }
}

impl RunObserver for Moments {
    fn fact(&mut self, record: &FactRecord, _objects: &ObjectIndex) {
        self.add(record);
    }
}
