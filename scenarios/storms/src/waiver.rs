//! Checks that a storm is spared, because the real system gives no such guarantee.
use std::fmt;

/// Why a storm is not checked in full.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Waiver {
    /// A manager that is demoted deletes its log. If it is promoted before the others have removed it, it returns as the
    /// same member, and votes as if it had never stored anything (spec control-plane 3.3).
    LostLog,
    /// Operators force new clusters and start new swarms. The old swarm can go on beside a new one, and nothing joins
    /// them again.
    Split,
}

impl Waiver {
    /// All waivers, in order.
    pub const ALL: &[Waiver] = &[Waiver::LostLog, Waiver::Split];

    /// Its name in tables: `lost-log`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Waiver::LostLog => "lost-log",
            Waiver::Split => "split",
        }
    }
}

/// What is not checked and why, as a sentence without its full stop.
impl fmt::Display for Waiver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Waiver::LostLog => {
                "Raft's invariants, because a manager lost its log with its role and came back as the same member"
            }
            Waiver::Split => "recovery, because operators could force a new swarm, and the old one goes on beside it",
        })
    }
}
