//! The keys that go with each subject of an expectation, and with each action of a timeline entry.

/// Keys of which a table has exactly one, each with the keys that go with it.
pub(super) type Subjects = &'static [(&'static str, &'static [&'static str])];

/// The keys that say when an entry of the timeline happens.
pub(super) const ENTRY_TIMES: &[&str] = &["at", "every"];

/// The actions of the timeline.
pub(super) const ACTIONS: Subjects = &[
    ("docker", &["at", "every", "id", "on", "ip", "input", "folder", "placeholders", "allow_no_effect"]),
    ("script", &["at", "on", "folder", "allow_mistakes", "allow_no_effect"]),
    ("fault", &["at", "every", "allow_no_effect"]),
    ("traffic", &["at", "folder", "allow_no_effect"]),
    ("maintain", &["at", "allow_no_effect"]),
    ("note", ENTRY_TIMES),
    ("interrupt", &["at", "every", "allow_no_effect"]),
];

/// The keys that say when an expectation is checked.
pub(super) const EXPECTATION_TIMES: &[&str] =
    &["at", "by", "between", "always", "never", "sometimes", "over"];

/// The subjects of expectations with their conditions. `task` and `containers` come before `node`, which is also one of their conditions.
pub(super) const CONDITIONS: Subjects = &[
    (
        "service",
        &[
            "running",
            "alive",
            "replicas",
            "completed",
            "pending",
            "tasks",
            "update",
            "data",
            "availability",
            "downtime",
            "per",
        ],
    ),
    ("site", &["availability", "downtime"]),
    ("task", &["state", "desired", "node", "error"]),
    ("containers", &["alive", "node"]),
    ("node", &["running", "alive", "status", "availability", "manager"]),
    ("cluster", &["leader", "ready"]),
    ("command", &["succeeds", "fails", "prints", "waits"]),
    (
        "traffic",
        &[
            "tasks",
            "availability",
            "sent",
            "ok",
            "late",
            "failed",
            "refused",
            "black_hole",
            "reset",
            "timeout",
            "entry_down",
            "unresolved",
            "retried",
            "p50",
            "p90",
            "p95",
            "p99",
            "p99.9",
            "max",
        ],
    ),
];

/// The conditions that apply to a subject.
pub(crate) fn conditions_of(subject: &str) -> &'static [&'static str] {
    let found = CONDITIONS.iter().find(|(key, _)| *key == subject);
    found.map(|(_, conditions)| *conditions).unwrap_or_default()
}

/// The hint that lists the conditions of a subject.
pub(crate) fn conditions_help(subject: &str) -> String {
    format!("conditions for `{subject}`: {}", conditions_of(subject).join(", "))
}
