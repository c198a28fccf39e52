//! Failures that a storm tolerates, because the real system has them too.
use std::fmt;

/// Why a cluster has not recovered in time although nothing is wrong with the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Excuse {
    /// An election can take any number of rounds: if only one manager can win, because its log is the longest, each
    /// attempt of another manager delays it (spec control-plane 2.5). And after a long cut, a manager may reach its leader
    /// only minutes later, so that a join through it fails (3.5). The storm passed with more time.
    LateLeader,
    /// Reports from agents are lost silently while a leader tries to hand over: nodes and tasks keep their old states
    /// until their agents register again, and updates wait a minute for tasks that stopped long ago (spec control-plane
    /// 2.6, 6.6). The storm passed with more time.
    LostReports,
    /// A node can stay Down although it has a session: if the heartbeat of its old session expires in the tenth of a
    /// second in which it registers again, Down overwrites Ready (spec control-plane 6.4, 6.7). Nothing corrects that
    /// until the node needs another session.
    StaysDown,
    /// A node can keep the state Down or Unknown after it has returned, because the leader dropped the report of its
    /// return.
    KeepsOldState,
    /// The report that a node is lost can get lost as well. The node then stays Ready, and tasks that are assigned
    /// to it never run, until the next leader finds out (spec control-plane 2.6, 6.6).
    StaysReady,
    /// A restarted engine can mistake its previous process for a newer one. It then considers itself gone and cannot
    /// withdraw what the others know of its tasks, so they go on sending requests there (spec networking 8.4).
    ConsidersItselfGone,
}

impl Excuse {
    /// All excuses, in order.
    pub const ALL: &[Excuse] = &[
        Excuse::LateLeader,
        Excuse::LostReports,
        Excuse::StaysDown,
        Excuse::KeepsOldState,
        Excuse::StaysReady,
        Excuse::ConsidersItselfGone,
    ];

    /// Its name in tables: `late-leader`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Excuse::LateLeader => "late-leader",
            Excuse::LostReports => "lost-reports",
            Excuse::StaysDown => "stays-down",
            Excuse::KeepsOldState => "keeps-old-state",
            Excuse::StaysReady => "stays-ready",
            Excuse::ConsidersItselfGone => "considers-itself-gone",
        }
    }
}

/// The reason, as a sentence without its full stop.
impl fmt::Display for Excuse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Excuse::LateLeader => "a leader was elected late, or a joining node reached it late",
            Excuse::LostReports => {
                "reports from agents were lost while a leader tried to hand over the leadership"
            }
            Excuse::StaysDown => {
                "a node stayed Down, because its old session expired just when it registered again"
            }
            Excuse::KeepsOldState => {
                "a node stayed Down or Unknown, because the leader dropped the report of its return"
            }
            Excuse::StaysReady => {
                "a lost node stayed Ready, because the leader dropped the report of its loss"
            }
            Excuse::ConsidersItselfGone => {
                "a restarted engine considered itself gone, so requests still went to its old tasks"
            }
        })
    }
}
