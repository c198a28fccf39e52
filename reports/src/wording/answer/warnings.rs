//! What is wrong in a run besides its findings: the warnings of the story, pitfalls, and replicas that end on a single node.
//!
//! A warning claims no cause. It is shown whether or not the run has a finding.
use sim_core::model::{ServiceId, Subject};

use super::AnswerWords;
use crate::analysis::answer::{Finding, WarningTopic};
use crate::analysis::gathered::{Gathered, Standing};
use crate::analysis::level::Level;
use crate::analysis::pitfalls::Pitfall;
use crate::analysis::repairs::ManualRepair;
use crate::say;
use crate::wording::display;
use crate::wording::obstacles::ruled_out;
use crate::wording::remarks::{Remark, warnings_beside_obstacles};

/// A warning that claims no cause.
pub(crate) struct Warning {
    pub(crate) finding: display::Finding,
    /// Its headline without a capital and a full stop.
    pub(crate) clause: String,
}

/// A warning and what to do about it, as clauses.
type Clauses = (String, Option<String>);

impl AnswerWords<'_> {
    /// A clause for each warning, in order of time.
    pub(crate) fn all_warnings(&self) -> Vec<String> {
        self.warning_clauses(|_, _| true).into_iter().map(|(clause, _)| clause).collect()
    }

    /// The warnings that belong to no finding.
    pub(crate) fn warnings(&self) -> Vec<Warning> {
        let is_on_its_own = |topic, remark: &Remark| {
            !self.answer.findings.iter().any(|finding| self.belongs_to(finding, topic, remark))
        };
        self.warning_clauses(is_on_its_own).into_iter().map(|clauses| self.warning_text(clauses)).collect()
    }

    /// The warnings about a service that the story does not have.
    pub(crate) fn warnings_of(&self, service: ServiceId) -> Vec<Warning> {
        let name = self.recording.census.service_name(service);
        let pitfalls = self.answer.pitfalls.iter().filter(|pitfall| pitfall.service() == name);
        let gathered = self.answer.gathered.iter().filter(|gathered| gathered.service == service);
        let mut clauses: Vec<Clauses> = pitfalls.map(|pitfall| self.pitfall(pitfall)).collect();
        clauses.extend(gathered.map(|gathered| self.gathered(gathered)));
        clauses.into_iter().map(|clauses| self.warning_text(clauses)).collect()
    }

    fn warning_text(&self, (clause, fix): Clauses) -> Warning {
        let mut finding = display::Finding::in_locale(Level::Warning, self.sentence(&clause), self.locale);
        finding.fixes.extend(fix.map(|fix| self.untried(&self.sentence(&fix))));
        Warning { finding, clause }
    }

    /// The first warning that has more details on the cause of a finding, as a sentence. The reasons of requests have all that
    /// a proxy complains about.
    pub(super) fn detail(&self, finding: &Finding) -> Option<String> {
        let mut remarks = self.remarks().iter().filter(|(topic, _)| *topic != WarningTopic::Proxies);
        let (_, remark) = remarks.find(|(topic, remark)| self.belongs_to(finding, *topic, remark))?;
        Some(self.sentence(&self.dated(remark)))
    }

    fn warning_clauses(&self, is_wanted: impl Fn(WarningTopic, &Remark) -> bool) -> Vec<Clauses> {
        let wanted = self.remarks().iter().filter(|(topic, remark)| is_wanted(*topic, remark));
        let mut clauses: Vec<Clauses> =
            wanted.map(|(_, remark)| (self.dated(remark), remark.fix.clone())).collect();
        clauses.extend(self.answer.pitfalls.iter().map(|pitfall| self.pitfall(pitfall)));
        clauses.extend(self.answer.gathered.iter().map(|gathered| self.gathered(gathered)));
        clauses
    }

    /// The warnings of the story, without the notes about data that findings tell.
    fn remarks(&self) -> &[(WarningTopic, Remark)] {
        self.remarks.get_or_init(|| {
            let mut remarks = warnings_beside_obstacles(self.recording, self.locale);
            let is_told =
                |time| self.answer.findings.iter().any(|finding| finding.has_data_note(time, self.recording));
            remarks.retain(|(topic, remark)| *topic != WarningTopic::Data || !is_told(remark.at));
            remarks
        })
    }

    fn belongs_to(&self, finding: &Finding, topic: WarningTopic, remark: &Remark) -> bool {
        let mut services =
            self.recording.census.services().filter(|(_, service)| finding.services.contains(&service.name));
        finding.has_topic(topic)
            && services.any(|(id, _)| remark.concerns(Subject::Service(id), self.recording))
    }

    fn dated(&self, remark: &Remark) -> String {
        say!(self.locale, "why-warning", at = self.moment(remark.at), sentence = remark.sentence)
    }

    fn pitfall(&self, pitfall: &Pitfall) -> Clauses {
        let locale = self.locale;
        match pitfall {
            Pitfall::OldDigest { service, tag, pushed } => (
                say!(locale, "pitfall-old-digest", service, tag, at = self.moment(*pushed)),
                Some(say!(locale, "pitfall-old-digest.repair", service, tag)),
            ),
            Pitfall::NotRunAgain { service, command, has_data } => (
                say!(
                    locale,
                    "pitfall-not-run-again",
                    service,
                    event = self.dated_entry(*command).unwrap_or_default()
                ),
                Some(say!(locale, "repair-unfinished-work", service, data = *has_data)),
            ),
            Pitfall::JobRunAgain { service, command } => (
                say!(
                    locale,
                    "pitfall-job-run-again",
                    service,
                    event = self.dated_entry(*command).unwrap_or_default()
                ),
                Some(say!(locale, "pitfall-job-run-again.repair", service)),
            ),
            Pitfall::NodesSkipped { service, nodes, has_waiting_client } => {
                let (nodes, count) =
                    self.list(nodes.iter().map(|node| self.recording.census.node_name(*node)));
                (
                    say!(
                        locale,
                        "pitfall-nodes-skipped",
                        service,
                        nodes,
                        count,
                        has_waiting_client = *has_waiting_client
                    ),
                    Some(say!(locale, "pitfall-nodes-skipped.repair")),
                )
            }
            Pitfall::MixedRelease { service, others, command } => {
                let (others, event) =
                    (self.list(others.iter().cloned()).0, self.dated_entry(*command).unwrap_or_default());
                (say!(locale, "pitfall-mixed-release", service, others, event), None)
            }
            Pitfall::JobNotRepeated { service } => (
                say!(locale, "pitfall-job-not-repeated", service),
                Some(say!(locale, "pitfall-job-not-repeated.repair")),
            ),
        }
    }

    fn gathered(&self, gathered: &Gathered) -> Clauses {
        let (locale, objects) = (self.locale, &self.recording.census);
        let service = objects.service_name(gathered.service);
        let (node, _) = self.list(gathered.nodes.iter().map(|node| objects.node_name(*node)));
        let mut clauses = vec![say!(locale, "gathered-replicas", count = gathered.replicas, service, node)];
        for (standing, nodes) in &gathered.others {
            let (names, _) = self.list(nodes.iter().map(|node| objects.node_name(*node)));
            clauses.push(match standing {
                Standing::Eligible => say!(locale, "gathered-eligible", names),
                Standing::Failed => say!(locale, "gathered-failed", names),
                Standing::Refused(filter) => {
                    say!(locale, "gathered-refused", names, filter = ruled_out(filter, locale))
                }
            });
        }
        let install = ManualRepair { message: "repair-plugins", frees_tasks: true };
        // Tasks that run on several nodes already can leave their data as it is.
        let has_one_place = gathered.nodes.len() == 1;
        (clauses.join("; "), gathered.lacks_plugin().then(|| install.text(&service, has_one_place, locale)))
    }
}
