//! The headings of plans, and the lines that sum them up.
use from_stack::inputs::stated::HOW_TO_STATE;
use from_stack::trial::{Action, End, Ending, ServicePlan};
use from_stack::words::{full_list, list, plain, shortened, span, spans};
use reports::document::Block;
use reports::{counted, plural};

use super::{Detail, findings, standing};
use crate::findings::{Finding, Level, Topic, kinds};
use crate::plan::further_trials::SINGLE_NODE;
use crate::plan::{Plan, is_calm};

/// What follows a figure that rests on times which no input gives.
pub(super) const ASSUMED_TIMES: &str = "(assumed pull and start times)";
/// What follows a finding that may not hold on the real nodes.
pub(super) const ASSUMED_NODES: &str = "(on the assumed nodes)";

/// The kinds of warnings that new tasks may fail, for a reason that runs do not have.
const NOT_SIMULATED: [&str; 9] = [
    kinds::failed_before::KIND.code,
    kinds::migration_repeats::KIND.code,
    kinds::volume_suspect::KIND.code,
    kinds::check_fails::KIND.code,
    kinds::check_too_strict::KIND.code,
    kinds::command_suspect::KIND.code,
    kinds::memory_too_low::KIND.code,
    kinds::not_mounted::KIND.code,
    kinds::variable_missing::KIND.code,
];

impl Plan {
    /// The heading, which says what changes. A comment leads with the verdict instead: the first problem among `news`,
    /// the new findings as they are printed.
    pub(super) fn heading(&self, news: &[Finding], detail: Detail) -> Block {
        if !detail.is_comment() {
            return Block::Heading(format!("{}.", self.changes_in_words()));
        }
        let verdict = match news.iter().find(|finding| finding.level == Level::Problem) {
            Some(problem) => Some(findings::sentence(self, problem).trim_end_matches('.').to_owned()),
            None => self.all_clear().filter(|_| self.changes() && !self.is_new).map(str::to_owned),
        };
        let title = verdict
            .map_or_else(|| self.changes_in_words(), |verdict| format!("{}: {verdict}", plain(&self.stack)));
        Block::Heading(shortened(&title))
    }

    /// `shop: 1 service changes, 2 stay as they are`
    fn changes_in_words(&self) -> String {
        let stack = plain(&self.stack);
        if self.is_refused() && (!self.changes() || !self.intended.is_empty()) {
            let is_chance = |finding: &Finding| {
                finding.topic() == Some(Topic::Refusal) && finding.subject == kinds::refused::BY_CHANCE
            };
            return format!(
                "{stack} {}",
                if self.findings.iter().any(is_chance) {
                    "may need two deployments"
                } else {
                    "cannot be deployed"
                }
            );
        }
        if self.is_new {
            let tasks: u64 = self.services.iter().map(|service| service.new).sum();
            let mut parts = vec![counted(self.count_of(Action::Create), "service"), counted(tasks, "task")];
            if self.new_networks > 0 {
                parts.push(counted(self.new_networks, "network"));
            }
            return format!("{stack} is new: {}", parts.join(", "));
        }
        if !self.changes() {
            let may_move = self.news().any(|finding| finding.code == kinds::image_may_have_moved::KIND.code);
            return format!(
                "{stack}: {}",
                if may_move {
                    "no setting changes"
                } else if self.has_uncompared() {
                    "nothing changes in what was compared"
                } else {
                    "nothing changes"
                }
            );
        }
        format!("{stack}: {}", self.counted_changes())
    }

    fn count_of(&self, action: Action) -> u64 {
        self.services.iter().filter(|service| service.action == action).count() as u64
    }

    /// `1 service changes, 2 stay as they are`, for a stack that exists and changes.
    fn counted_changes(&self) -> String {
        let ends_with =
            |service: &ServicePlan, ending: Ending| self.endings.get(&service.name) == Some(&ending);
        let rerun_count = self
            .services
            .iter()
            .filter(|service| service.fields.is_empty() && ends_with(service, Ending::RunsAgain))
            .count() as u64;
        let rolled_back_count = self
            .services
            .iter()
            .filter(|service| {
                service.action == Action::Update && ends_with(service, Ending::Run(End::RolledBack))
            })
            .count() as u64;
        let kinds = [
            (self.count_of(Action::Update) - rerun_count - rolled_back_count, "changes", "change"),
            (rolled_back_count, "changes and is rolled back", "change and are rolled back"),
            (rerun_count, "runs again", "run again"),
            (self.count_of(Action::Create), "is new", "are new"),
            (self.count_of(Action::Remove), "is removed", "are removed"),
            (
                self.count_of(Action::None) + self.count_of(Action::Orphan),
                "stays as it is",
                "stay as they are",
            ),
        ];
        let mut parts = Vec::new();
        for (number, singular, several) in kinds.into_iter().filter(|(number, ..)| *number > 0) {
            // The first number says what is counted.
            let subject = if parts.is_empty() { counted(number, "service") } else { number.to_string() };
            parts.push(format!("{subject} {}", plural(number, singular, several)));
        }
        if parts.is_empty() { counted(self.new_networks, "new network") } else { parts.join(", ") }
    }

    /// What follows the new findings: the summary, what is standing, what a bad release does, and what is accepted.
    pub(super) fn closing_lines(&self) -> Vec<String> {
        let accepted: Vec<&Finding> = self.findings.iter().filter(|finding| finding.is_accepted).collect();
        let accepted = (!accepted.is_empty()).then(|| format!("Accepted: {}.", standing::by_kind(&accepted)));
        let is_calm = is_calm(&self.findings);
        let summary = (is_calm && self.changes()).then(|| self.summary()).filter(|line| !line.is_empty());
        let bad_release = standing::bad_release(self).filter(|_| is_calm);
        let is_marked = |finding: &Finding| {
            finding.rests_on_assumed_nodes
                && (finding.is_new || finding.level != Level::Note)
                && !finding.is_accepted
        };
        let single_node = self.assumptions.iter().find(|assumption| assumption.code == SINGLE_NODE);
        let single_node = single_node.map(|assumption| format!("{} ", assumption.text));
        let is_hinted = single_node.is_some() || self.findings.iter().any(is_marked);
        let node_hint = is_hinted.then(|| match self.knows_nodes {
            true => {
                "The sizes or labels of the nodes are assumed. State yours under `x-swarm-sim` in the file."
                    .to_owned()
            }
            false => format!("{}The nodes are assumed. {HOW_TO_STATE}", single_node.unwrap_or_default()),
        });
        [summary, standing::broken(self), standing::line(self), bad_release, accepted, node_hint]
            .into_iter()
            .flatten()
            .collect()
    }

    /// `no problem found`, or `no new problem` if there are standing ones. None if there is a new problem or warning.
    fn all_clear(&self) -> Option<&'static str> {
        let matters = Finding::matters;
        match (
            self.news().any(matters),
            self.standing().any(matters)
                || self.broken.iter().any(|problem| problem.is_repaired != Some(true)),
        ) {
            (true, _) => None,
            _ if self
                .broken
                .iter()
                .any(|problem| problem.is_assumed && problem.is_repaired == Some(true)) =>
            {
                Some("no new problem, if the new tasks work")
            }
            _ if self.news().any(|finding| finding.is_transient) => Some("no problem besides the pause"),
            (false, true) => Some("no new problem"),
            _ if self.findings.iter().any(|finding| finding.is_accepted && matters(finding)) => {
                Some("no problem besides those accepted")
            }
            _ if self.standing().any(|finding| finding.dormant_level.is_some()) => Some("no new problem"),
            (false, false) => Some("no problem found"),
        }
    }

    /// The verdict, how long the deployment takes, and what happens to requests. It may be empty.
    fn summary(&self) -> String {
        let deployed = self.services.iter();
        let deployed: Vec<&ServicePlan> =
            deployed.filter(|service| matches!(service.action, Action::Create | Action::Update)).collect();
        let least = deployed.iter().map(|service| service.took.0).max().unwrap_or_default();
        let most = deployed.iter().map(|service| service.took.1).max().unwrap_or_default();
        let is_assumed = deployed.iter().any(|service| self.assumed_times.contains(&service.name));
        let may_be_instant = least.as_secs() == 0 && most.as_secs() > 0;
        let range = if may_be_instant { format!("up to {}", span(most)) } else { spans(least, most) };
        let time = format!("{range} {}", if is_assumed { ASSUMED_TIMES } else { "" });
        let time = time.trim_end();
        let converges = deployed.iter().all(|service| service.converges);
        if self.news().any(|finding| finding.level == Level::Warning && NOT_SIMULATED.contains(&finding.code))
        {
            return match converges && !most.is_zero() {
                true => format!("If the new tasks work all the same, as the runs assume, it takes {time}."),
                false => String::new(),
            };
        }
        if self.is_new && converges {
            return format!("Everything runs after {time}.");
        }
        let mut sentences: Vec<String> =
            self.all_clear().map(|words| format!("N{}.", &words[1..])).into_iter().collect();
        let replaced: Vec<&ServicePlan> =
            deployed.iter().copied().filter(|service| service.replaced > 0).collect();
        if converges && replaced.is_empty() && most.is_zero() {
            let stops = self.services.iter().any(|service| service.stopped > 0)
                || self.endings.values().any(|ending| *ending == Ending::RunsAgain);
            sentences.extend((!stops).then(|| "No task is replaced.".to_owned()));
        } else if converges {
            let tasks = match replaced.as_slice() {
                [] => String::new(),
                _ if replaced.iter().all(|service| service.fewest >= service.before()) => {
                    ", and all tasks run all the time".to_owned()
                }
                [only] if only.fewest > 0 => {
                    let all = counted(only.before(), "task");
                    let run = plural(only.fewest, "runs", "run");
                    format!(", and at least {} of {all} {run} all the time", only.fewest)
                }
                _ => String::new(),
            };
            sentences.push(format!("It takes {time}{tasks}."));
        }
        sentences.extend(self.requests(&deployed));
        sentences.join(" ")
    }

    /// What happened to the requests to services whose tasks change, where no finding says it.
    fn requests(&self, deployed: &[&ServicePlan]) -> Vec<String> {
        let has_finding = |service: &ServicePlan| self.has_finding_about_requests(&service.name);
        let touched = deployed.iter().copied().filter(|service| service.action == Action::Update);
        let touched = touched.filter(|service| service.replaced + service.stopped + service.new > 0);
        let (sent, unsent): (Vec<&ServicePlan>, Vec<&ServicePlan>) = touched
            .filter(|service| !has_finding(service))
            .partition(|service| service.lost > 0 || self.was_sent_requests(Some(&service.name)));
        let names = |services: &[&ServicePlan]| {
            list(&services.iter().map(|service| &service.name).collect::<Vec<_>>())
        };
        let is_all = unsent.is_empty()
            && self.services.iter().all(|service| service.lost == 0 && !has_finding(service));
        let failed = sent.iter().map(|service| service.lost).max().map(|lost| match lost {
            0 if is_all => "No request fails.".to_owned(),
            0 => format!("No request to {} fails.", names(&sent)),
            _ => {
                let each = if sent.len() == 1 { "" } else { "each of " };
                let requests = counted(lost, "request");
                let fail = plural(lost, "fails", "fail");
                format!("At most {requests} to {each}{} {fail}.", names(&sent))
            }
        });
        let is_known = self.requested.is_some() && !unsent.is_empty();
        failed
            .into_iter()
            .chain(is_known.then(|| format!("No requests were sent to {}.", names(&unsent))))
            .collect()
    }

    /// True if a finding already says what happens to the requests to a service.
    fn has_finding_about_requests(&self, service: &str) -> bool {
        let mut of_service =
            self.findings.iter().filter(|finding| finding.service.as_deref() == Some(service));
        of_service.any(|finding| {
            let switches_port =
                finding.code == kinds::wrong_port::KIND.code && finding.subject == kinds::wrong_port::SWITCH;
            let changes_address =
                [kinds::port_changes::KIND.code, kinds::stale_address::KIND.code].contains(&finding.code);
            // Requests that had no way to the service were sent, but say nothing about its update.
            let is_unreachable =
                finding.topic() == Some(Topic::Reachability) && !self.was_sent_requests(Some(service));
            finding.is_about_requests()
                || finding.is_inherent
                || switches_port
                || changes_address
                || is_unreachable
        })
    }
}

/// `2 of 14 stacks change, 1 has a new problem`
pub(super) fn heading_of_all(reports: &[&Plan], detail: Detail) -> Block {
    let count = |has: fn(&Plan) -> bool| reports.iter().filter(|report| has(report)).count() as u64;
    let all = counted(reports.len() as u64, "stack");
    let changes = match count(|report| report.changes() || report.is_refused() && report.has_new_problem()) {
        0 if count(Plan::has_uncompared) > 0 => format!("None of {all} changes in what was compared"),
        0 => format!("None of {all} changes"),
        changed => format!("{changed} of {all} {}", plural(changed, "changes", "change")),
    };
    let end = if detail.is_comment() { "" } else { "." };
    Block::Heading(match count(Plan::has_new_problem) {
        0 => format!("{changes}{end}"),
        harmed => format!("{changes}, {harmed} {} a new problem{end}", plural(harmed, "has", "have")),
    })
}

/// The line for stacks that do not change. None if there are none.
pub(super) fn unchanged(reports: &[&Plan]) -> Option<String> {
    let names: Vec<String> = reports.iter().map(|report| plain(&report.stack)).collect();
    let standing = match reports.iter().map(|report| report.standing().count() as u64).sum() {
        0 => String::new(),
        count => format!(", with {} (--details)", counted(count, "pre-existing finding")),
    };
    (!names.is_empty()).then(|| format!("Unchanged: {}{standing}.", full_list(&names)))
}
