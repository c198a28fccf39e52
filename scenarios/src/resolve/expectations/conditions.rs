//! Checks which conditions apply to which subject.

use super::ExpectationReader;
use crate::error::Problem;
use crate::file::{
    AvailabilityFile, ExpectationFile, NameList, NumberOrBounds, TextOrList, TextOrTable, YamlText,
    conditions_help, conditions_of,
};
use crate::yaml::YamlPosition;

/// A key, and its place if it is present.
type Key = (&'static str, Option<YamlPosition>);

impl ExpectationReader<'_, '_> {
    /// Checks that there is a condition, and that all conditions apply to the subject.
    pub(super) fn check_conditions(&mut self, subject: &str) -> Option<()> {
        let allowed = conditions_of(subject);
        let help = conditions_help(subject);
        let mut count = 0;
        for (key, position) in keys(self.file) {
            count += usize::from(position.is_some() && key != "per");
            if position.is_some() && !allowed.contains(&key) {
                self.reader.forbid(key, position, "it does not apply to this subject", &help);
                return None;
            }
            if self.file.per.is_some() && subject == "service" && !["per", "running", "alive"].contains(&key)
            {
                let reason = "`per` only applies to `running` and `alive`";
                self.reader.forbid(key, position, reason, "give it an expectation of its own");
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
fn keys(file: &ExpectationFile) -> [Key; 40] {
    let number = |number: &Option<NumberOrBounds>| number.as_ref().map(TextOrTable::at);
    let text = |text: &Option<YamlText>| text.as_ref().map(|text| text.at);
    let state = file.cluster.as_ref().map(|cluster| &cluster.value);
    [
        ("running", number(&file.running)),
        ("alive", number(&file.alive)),
        ("per", text(&file.per)),
        ("replicas", text(&file.replicas)),
        ("completed", number(&file.completed)),
        ("pending", number(&file.pending)),
        ("tasks", number(&file.tasks)),
        ("update", file.update.as_ref().map(NameList::at)),
        ("data", file.data.as_ref().map(NameList::at)),
        ("status", file.status.as_ref().map(NameList::at)),
        ("availability", file.availability.as_ref().map(AvailabilityFile::at)),
        ("downtime", number(&file.downtime)),
        ("manager", file.manager.as_ref().map(NameList::at)),
        ("state", file.state.as_ref().map(NameList::at)),
        ("desired", file.desired.as_ref().map(NameList::at)),
        (
            "node",
            file.node
                .as_ref()
                .filter(|_| file.task.is_some() || file.containers.is_some())
                .map(TextOrList::at),
        ),
        ("error", text(&file.error)),
        ("leader", state.and_then(|state| state.leader.as_ref()).map(TextOrList::at)),
        ("ready", state.and_then(|state| number(&state.ready))),
        ("succeeds", text(&file.succeeds)),
        ("fails", text(&file.fails)),
        ("prints", file.prints.as_ref().map(TextOrList::at)),
        ("waits", text(&file.waits)),
        ("sent", number(&file.sent)),
        ("ok", number(&file.ok)),
        ("late", number(&file.late)),
        ("failed", number(&file.failed)),
        ("refused", number(&file.refused)),
        ("black_hole", number(&file.black_hole)),
        ("reset", number(&file.reset)),
        ("timeout", number(&file.timeout)),
        ("entry_down", number(&file.entry_down)),
        ("unresolved", number(&file.unresolved)),
        ("retried", number(&file.retried)),
        ("p50", number(&file.p50)),
        ("p90", number(&file.p90)),
        ("p95", number(&file.p95)),
        ("p99", number(&file.p99)),
        ("p99.9", number(&file.p99_9)),
        ("max", number(&file.max)),
    ]
}
