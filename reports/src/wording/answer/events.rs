//! The events of the short form, and the sentences about the run as a whole.
use sim_core::kernel::SortedMap;
use sim_core::model::NodeId;

use super::AnswerWords;
use crate::analysis::answer::{EventKind, KeyEvent, Lead};
use crate::say;
use crate::wording::anomalies::outcome_sentence;
use crate::wording::obstacles::tenths;
use crate::wording::text::on_one_line;

/// With more hosts, only their number and the range of their containers are told.
const NAMED_HOSTS_MAX: usize = 6;
/// The most lines of docker's warnings that are repeated.
const WARNING_LINES_MAX: usize = 2;

impl AnswerWords<'_> {
    /// An event as a clause. None if the run has not kept it.
    pub(crate) fn event(&self, event: &KeyEvent) -> Option<String> {
        let (locale, objects) = (self.locale, &self.recording.census);
        let nodes = |nodes: &[NodeId]| self.list(nodes.iter().map(|node| objects.node_name(*node)));
        Some(on_one_line(&match &event.kind {
            EventKind::Entry(entry) => say!(locale, "answer-event", event = self.entry(*entry)?),
            EventKind::WithoutEffect(entry) => {
                say!(locale, "answer-event-without-effect", event = self.entry(*entry)?)
            }
            EventKind::NodesDown(down) => say!(locale, "answer-nodes-down", names = nodes(down).0),
            EventKind::NodesBack(back) => {
                let (names, count) = nodes(back);
                say!(locale, "answer-nodes-back", names, count)
            }
            EventKind::StayEmpty { nodes: empty, can_move } => {
                let (names, count) = nodes(empty);
                say!(locale, "answer-stay-empty", names, count, can_move)
            }
            EventKind::QuorumLost => say!(locale, "answer-quorum-lost"),
            EventKind::NewLeader { host, after } => {
                say!(
                    locale,
                    "answer-new-leader",
                    host = objects.names().host(*host),
                    time = tenths(*after, locale)
                )
            }
            EventKind::Recovered(index) => self.obstacles().recovery(&self.answer.recoveries[*index], false),
            EventKind::Updated { service, is_rollback, took } => {
                let key = if *is_rollback { "answer-rollback-completed" } else { "answer-update-completed" };
                say!(locale, key, service = objects.service_name(*service), time = tenths(*took, locale))
            }
            EventKind::Placed { service, hosts } => {
                let count: u64 = hosts.values().sum();
                let mut by_count = SortedMap::<u64, Vec<String>>::new();
                for (host, count) in hosts {
                    by_count.entry(*count).or_default().push(objects.names().host(*host).to_owned());
                }
                let (fewest, most) = (*hosts.values().min()?, *hosts.values().max()?);
                let places = if hosts.len() > NAMED_HOSTS_MAX {
                    say!(
                        locale,
                        "answer-on-many",
                        hosts = hosts.len(),
                        fewest,
                        most,
                        is_even = fewest == most
                    )
                } else {
                    let mut places = Vec::new();
                    for (each, names) in by_count.into_iter().rev() {
                        let (names, hosts) = self.list(names);
                        places.push(say!(locale, "answer-on-each", each, names, hosts));
                    }
                    places.join("; ")
                };
                say!(locale, "answer-placed", service = objects.service_name(*service), count, places)
            }
        }))
    }

    /// What the services that are meant to end have done, as far as neither the first sentence nor a finding tells that.
    pub(crate) fn work(&self) -> Vec<String> {
        let told = if let Lead::Work(outcome) = self.answer.lead() { Some(&outcome.service) } else { None };
        let mut sentences = Vec::new();
        for outcome in self.answer.work.iter().filter(|outcome| Some(&outcome.service) != told) {
            let mut lasting = self.answer.findings.iter().filter(|finding| finding.is_lasting);
            let adds_to_finding = outcome.is_as_intended() && outcome.stays_stopped_by.is_none();
            if adds_to_finding || !lasting.any(|finding| finding.services.contains(&outcome.service)) {
                sentences.push(on_one_line(&outcome_sentence(outcome, self.locale)));
            }
        }
        sentences
    }

    /// What docker has said about the files of a stack that has come to harm.
    pub(crate) fn stack_warning(&self) -> Option<String> {
        let (stack, warnings) = self.answer.stack_warnings()?;
        let lines: Vec<&str> =
            warnings.lines().filter(|line| !line.trim().is_empty()).take(WARNING_LINES_MAX).collect();
        Some(on_one_line(&say!(self.locale, "answer-stack-warning", stack, text = lines.join(" "))))
    }

    /// That all requests were answered in time, or that none was sent although something has happened. None otherwise.
    pub(crate) fn requests(&self) -> Option<String> {
        let (answer, locale) = (self.answer, self.locale);
        let (mut total, mut harmed) = (0, 0);
        for row in &answer.services {
            total += row.impact.requests().total();
            harmed += row.impact.requests().harmed();
        }
        if total > 0 {
            return (harmed == 0).then(|| say!(locale, "answer-all-answered", count = total));
        }
        let has_harm = !answer.recoveries.is_empty() || !self.recording.census.faults().all().is_empty();
        (has_harm && answer.services.iter().any(|row| row.is_worth_a_row()))
            .then(|| say!(locale, "answer-no-requests"))
    }
}
