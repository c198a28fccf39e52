//! Where replicas were, in words: those that a trigger took, and those that a failed expectation is about.
use sim_core::kernel::SortedMap;
use sim_core::model::explanation::{NodeExplanation, PlacementOutcome, WonBy};
use sim_core::model::{Explanation, NodeId};

use super::AnswerWords;
use crate::analysis::answer::{Finding, Spread};
use crate::analysis::incidents::{CommonPlace, Exposure, Taker};
use crate::say;
use crate::wording::obstacles::tenths;

/// The most values of a label, or nodes, that get a count of their own.
const COUNTS_MAX: usize = 8;

impl AnswerWords<'_> {
    /// `The fault took all 2 replicas of web, in zone a.`, and what the other replicas were doing.
    pub(super) fn exposure(&self, exposure: &Exposure, is_one_of_many: bool) -> Vec<String> {
        let (locale, Exposure { service, taken, wanted, .. }) = (self.locale, exposure);
        let replicas = match (*taken, *wanted) {
            (1, 1) => say!(locale, "exposure-only", service),
            _ if taken == wanted => say!(locale, "exposure-all", service, wanted),
            _ => say!(locale, "exposure-some", service, taken, wanted),
        };
        let place = exposure.place.as_ref().map(|place| match place {
            CommonPlace::Hosts(hosts) => {
                let names = hosts.iter().map(|host| self.recording.census.names().host(*host).to_owned());
                say!(locale, "exposure-hosts", hosts = self.list(names).0)
            }
            CommonPlace::Zone(zone) => say!(locale, "exposure-zone", zone),
            CommonPlace::Label(label) => say!(locale, "exposure-label", label),
        });
        let replicas = say!(locale, "exposure-placed", replicas, place);

        let key = match exposure.taker {
            Taker::Fault if is_one_of_many => "exposure-fault.one",
            Taker::Drain if is_one_of_many => "exposure-drain.one",
            Taker::Fault => "exposure-fault",
            Taker::Drain => "exposure-drain",
            Taker::Update => "exposure-update",
            Taker::Rollback => "exposure-rollback",
            Taker::NodeLoss => "exposure-node-loss",
        };
        let mut clauses = vec![say!(locale, key, replicas)];

        if let Some(earlier) = &exposure.earlier {
            let event = earlier.entry.and_then(|entry| self.dated_entry(entry));
            let clause = say!(locale, "exposure-earlier", count = earlier.replicas, event);
            let time = earlier.took.map(|took| tenths(took, locale));
            clauses.push(say!(locale, "exposure-earlier-took", clause, time));
        }
        clauses.iter().map(|clause| self.sentence(clause)).collect()
    }

    /// What the record has instead of what an expectation wants, as clauses.
    pub(super) fn unexpected_states(&self, finding: &Finding) -> Vec<String> {
        let mut clauses: Vec<String> = finding.spreads.iter().map(|spread| self.spread(spread)).collect();
        if !finding.still_counted.is_empty() {
            let objects = &self.recording.census;
            let (tasks, _) =
                self.list(finding.still_counted.iter().map(|(task, _)| objects.task_name(*task)));
            let (nodes, _) =
                self.list(finding.still_counted.iter().map(|(_, node)| objects.node_name(*node)));
            clauses.push(say!(self.locale, "placed-still-counted", tasks, nodes));
        }
        clauses
    }

    /// `at 60 s, the tasks of web by site are a: 3, b: 1`
    fn spread(&self, Spread { service, at, label, counts }: &Spread) -> String {
        let locale = self.locale;
        let named =
            |value: &String| if value.is_empty() { say!(locale, "placed-no-label") } else { value.clone() };
        let counts = self.counts(counts.iter().map(|(value, count)| (named(value), *count)));
        say!(locale, "placed-spread", service, at = self.moment(*at), label, counts)
    }

    /// `3 in a, 1 in b`
    fn counts(&self, counts: impl Iterator<Item = (String, u64)>) -> String {
        let mut items: Vec<String> = counts.map(|(name, count)| format!("{name}: {count}")).collect();
        match items.len().saturating_sub(COUNTS_MAX) {
            0 => items.join(", "),
            more => {
                items.truncate(COUNTS_MAX);
                self.locale.conjoin_with_more(&items, more as u64)
            }
        }
    }

    /// Which tasks a scaling down has removed.
    pub(super) fn scaled_down(
        &self,
        service: &str,
        removed: &SortedMap<NodeId, u64>,
        has_preference: bool,
    ) -> String {
        let counts =
            self.counts(removed.iter().map(|(node, count)| (self.recording.census.node_name(*node), *count)));
        say!(self.locale, "placed-scaled-down", service, counts, has_preference)
    }

    /// What the scheduler has recorded about a task, and about the node on which a task was expected.
    pub(super) fn decision(&self, decision: &Explanation, expected: Option<NodeId>) -> Vec<String> {
        let PlacementOutcome::Placed { node, won_by } = decision.outcome else { return Vec::new() };
        let (locale, objects) = (self.locale, &self.recording.census);
        let find = |wanted: NodeId| decision.nodes.iter().find(|explained| explained.node == wanted);

        let task = objects.task_name(decision.task);
        let chosen = objects.node_name(node);
        let mut clauses =
            vec![say!(locale, "placed-on", task, node = chosen, at = self.moment(decision.time))];

        let passed_over = expected.filter(|expected| *expected != node);
        match (find(node), passed_over, passed_over.and_then(find)) {
            (_, Some(expected), None) => {
                clauses.push(say!(locale, "placed-unknown-node", node = objects.node_name(expected)))
            }
            (_, _, Some(other)) if !other.passes() => {
                let detail = other
                    .verdicts
                    .iter()
                    .find(|verdict| !verdict.passes)
                    .map(|verdict| verdict.detail.as_str());
                clauses.push(say!(locale, "placed-ruled-out", node = objects.node_name(other.node), detail));
            }
            (Some(winner), _, Some(other)) => {
                let [first, second] = [winner, other].map(|explained| self.counted(decision, explained));
                clauses.push(say!(locale, "placed-counted", first, second));
                let is_equal = winner.branch == other.branch
                    && (winner.tasks_of_service, winner.tasks) == (other.tasks_of_service, other.tasks);
                clauses.extend(is_equal.then(|| say!(locale, "placed-tie")));
            }
            (Some(winner), _, None) => {
                clauses.push(say!(locale, "placed-counted-one", first = self.counted(decision, winner)));
                clauses.extend(matches!(won_by, WonBy::Tie(_)).then(|| say!(locale, "placed-tie")));
            }
            (None, ..) => {}
        }

        let levels = decision.levels.iter().zip(find(node).into_iter().flat_map(|winner| &winner.branch));
        for (level, _) in levels.filter(|(_, (value, _))| value.is_empty()).take(1) {
            clauses.push(say!(locale, "placed-unlabelled", node = chosen, label = label_name(level)));
        }
        clauses.iter().map(|clause| self.sentence(clause)).collect()
    }

    /// `a3 (room a: 1, rack a2: 0; 0 on the node, 0 of all services)`
    fn counted(&self, decision: &Explanation, explained: &NodeExplanation) -> String {
        let mut branches = Vec::new();
        for (level, (value, tasks)) in decision.levels.iter().zip(&explained.branch) {
            let value = if value.is_empty() { say!(self.locale, "placed-no-label") } else { value.clone() };
            branches.push(format!("{}={value}: {tasks}", label_name(level)));
        }
        let branches = (!branches.is_empty()).then(|| branches.join(", "));
        let node = self.recording.census.node_name(explained.node);
        let (own, all) = (u64::from(explained.tasks_of_service), u64::from(explained.tasks));
        say!(self.locale, "placed-counts", node, branches, own, all)
    }

    /// That the share of a branch without a usable node is dealt out again.
    pub(super) fn unusable_branch(&self, label: &str, value: Option<&str>, nodes: &[NodeId]) -> String {
        let (nodes, _) = self.list(nodes.iter().map(|node| self.recording.census.node_name(*node)));
        say!(self.locale, "placed-unusable-branch", label = label_name(label), value, nodes)
    }
}

fn label_name(preference: &str) -> &str {
    preference.strip_prefix("node.labels.").unwrap_or(preference)
}
