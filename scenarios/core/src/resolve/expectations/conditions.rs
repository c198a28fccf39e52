//! Checks which conditions apply to which subject.

use super::ExpectationReader;
use crate::error::Problem;
use crate::file::{ExpectationFile, NumberOrBounds, TextOrList, TextOrTable, YamlText};
use crate::yaml::YamlPosition;

/// A key, its place if it is present, and the subjects that it applies to.
type Key = (&'static str, Option<YamlPosition>, &'static [&'static str]);

impl ExpectationReader<'_, '_> {
    /// Checks that there is a condition, and that all conditions apply to the subject.
    pub(super) fn check_conditions(&mut self, subject: &str) -> Option<()> {
        let keys = keys(self.file);
        let allowed =
            keys.iter().filter(|(_, _, subjects)| subjects.contains(&subject)).map(|(key, ..)| *key);
        let help = format!("conditions for `{subject}`: {}", allowed.collect::<Vec<_>>().join(", "));
        let mut count = 0;
        for (key, position, subjects) in keys {
            count += usize::from(position.is_some());
            if position.is_some() && !subjects.contains(&subject) {
                self.reader.forbid(key, position, "it does not apply to this subject", &help);
                return None;
            }
            if self.file.over.is_some()
                && self.has_service_objective()
                && !["availability", "downtime"].contains(&key)
            {
                let help = "give it an expectation of its own, with `at` or `always`";
                self.reader.forbid(key, position, "it describes an instant, and `over` a period", help);
            }
        }
        if count == 0 {
            return self.fail(Problem::Contradiction("this expectation has no condition"), &help);
        }
        Some(())
    }
}

/// All conditions.
fn keys(file: &ExpectationFile) -> [Key; 39] {
    let number = |number: &Option<NumberOrBounds>| number.as_ref().map(TextOrTable::at);
    let text = |text: &Option<YamlText>| text.as_ref().map(|text| text.at);
    let state = file.cluster.as_ref().map(|cluster| &cluster.value);
    [
        ("running", number(&file.running), &["service", "node"]),
        ("alive", number(&file.alive), &["service", "node"]),
        ("replicas", text(&file.replicas), &["service"]),
        ("completed", number(&file.completed), &["service"]),
        ("pending", number(&file.pending), &["service"]),
        ("tasks", number(&file.tasks), &["service", "traffic"]),
        ("update", text(&file.update), &["service"]),
        ("data", text(&file.data), &["service"]),
        ("status", text(&file.status), &["node"]),
        ("availability", number(&file.availability), &["service", "node", "traffic"]),
        ("downtime", number(&file.downtime), &["service"]),
        ("manager", text(&file.manager), &["node"]),
        ("state", text(&file.state), &["task"]),
        ("desired", text(&file.desired), &["task"]),
        ("node", file.node.as_ref().filter(|_| file.task.is_some()).map(TextOrList::at), &["task"]),
        ("error", text(&file.error), &["task"]),
        ("leader", state.and_then(|state| state.leader.as_ref()).map(TextOrList::at), &["cluster"]),
        ("ready", state.and_then(|state| number(&state.ready)), &["cluster"]),
        ("succeeds", text(&file.succeeds), &["command"]),
        ("fails", text(&file.fails), &["command"]),
        ("prints", file.prints.as_ref().map(TextOrList::at), &["command"]),
        ("waits", text(&file.waits), &["command"]),
        ("sent", number(&file.sent), &["traffic"]),
        ("ok", number(&file.ok), &["traffic"]),
        ("late", number(&file.late), &["traffic"]),
        ("failed", number(&file.failed), &["traffic"]),
        ("refused", number(&file.refused), &["traffic"]),
        ("black_hole", number(&file.black_hole), &["traffic"]),
        ("reset", number(&file.reset), &["traffic"]),
        ("timeout", number(&file.timeout), &["traffic"]),
        ("entry_down", number(&file.entry_down), &["traffic"]),
        ("unresolved", number(&file.unresolved), &["traffic"]),
        ("retried", number(&file.retried), &["traffic"]),
        ("p50", number(&file.p50), &["traffic"]),
        ("p90", number(&file.p90), &["traffic"]),
        ("p95", number(&file.p95), &["traffic"]),
        ("p99", number(&file.p99), &["traffic"]),
        ("p99.9", number(&file.p99_9), &["traffic"]),
        ("max", number(&file.max), &["traffic"]),
    ]
}
