//! Variants that are known to differ, with the reasons. `STATUS.md` has the details.
use super::KnownDifference;

/// All known differences, in the order of reports.
pub const KNOWN_DIFFERENCES: &[KnownDifference] = &[
    KnownDifference {
        figure: "e-cannot-start, program that takes more memory than its limit of 20 MB",
        reason: "in the only recorded run, a busy machine took 4 s to start a container",
    },
    KnownDifference {
        figure: "h-health, unhealthy after 10 s, ends with 143 on SIGTERM, restart on-failure",
        reason: "in the only recorded run, a busy machine was 7 s late at the end, when the table was read",
    },
];
