//! Figures of timelines that are known to differ, with the reasons. `STATUS.md` has the details.
use super::KnownDifference;

/// All known differences, in the order of reports.
pub const KNOWN_DIFFERENCES: &[KnownDifference] = &[
    KnownDifference {
        figure: "04_leader_stop, demote: first_node_ready_ms",
        reason: "nine processes made new TLS connections at once on two cores",
    },
    KnownDifference {
        figure: "04_leader_stop, demote: max_session_backoff_ms",
        reason: "the recorded leader accepted sessions later, so agents that had connected too early had to retry",
    },
    KnownDifference {
        figure: "04_leader_stop, demote: nodes_unknown_ms",
        reason: "nine processes made new TLS connections at once on two cores",
    },
    KnownDifference {
        figure: "04_leader_stop, demote: read_max_latency_ms",
        reason: "in the simulation, a leader answers reads from its own host without delay",
    },
    KnownDifference {
        figure: "07_rolling_update, continue_crash: updating_ms",
        reason: "the API call itself took 17 ms in two of the four recorded runs",
    },
];
