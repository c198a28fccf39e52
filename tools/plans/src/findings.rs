//! What a deployment does to the users of the services, and what else an operator should know before it.
pub(crate) mod accept;
mod advice;
pub(crate) mod baseline;
pub(crate) mod causes;
mod commands;
mod configured;
pub(crate) mod data;
mod deployed;
mod failing;
pub(crate) mod inherent;
pub(crate) mod kinds;
pub(crate) mod known_versions;
mod origin;
mod places;
pub(crate) mod reach;
pub(crate) mod risks;
mod rollout;
pub(crate) mod settings;
pub(crate) mod unchanged;
pub(crate) mod versions;
pub(crate) mod weight;
mod witness;

use std::cmp::Reverse;

use from_stack::trial::{NodeReason, RequestLoss, Runs, ServiceOutcome, ServicePlan, full_name};
use from_stack::words::{full_list, grouped};
use reports::analysis::profile::Withheld;
pub use reports::document::Level;
use sim_core::kernel::{SimDuration, SortIndirect, SortedSet};
use stacks::{Location, Stack};

use self::accept::Accepted;
pub use self::advice::{Advice, Setting};
pub(crate) use self::advice::{in_words, summarize_settings};
pub(crate) use self::failing::Failing;
use self::kinds::KINDS;
pub(crate) use self::witness::{Proof, Witness};

/// Something that an operator should know.
#[derive(Clone, Debug)]
pub struct Finding {
    /// Its kind, for programs: `outage`. Stack files accept it by this word.
    pub code: &'static str,
    /// Its severity.
    pub level: Level,
    /// The service that it concerns, as the file names it.
    pub service: Option<String>,
    /// True if the stack file accepts it.
    pub is_accepted: bool,
    /// The finding in one sentence.
    pub text: String,
    /// Why, in further sentences.
    pub reasons: Vec<String>,
    /// Why nodes cannot get a task.
    pub nodes: Vec<NodeReason>,
    /// Its start and end, counted from the deployment.
    pub times: Option<(SimDuration, SimDuration)>,
    /// The requests that fail.
    pub requests: Option<RequestLoss>,
    /// What helps, as runs have shown.
    pub advice: Vec<Advice>,
    /// True if the change brings it about. False if any update of the old files has it too.
    pub is_new: bool,
    /// The line of the stack files that it is about.
    pub at: Option<Location>,
    /// Its first piece of advice as a unified diff of the stack files.
    pub diff: Option<String>,
    /// What its text claims, without causes and consequences, and without a full stop.
    pub(crate) claim: String,
    /// True if it is about requests that fail, or a service that is down, only while tasks are replaced.
    pub(crate) is_transient: bool,
    /// What ends a transient outage or loss of requests, in a few words: `until Traefik's next poll`.
    pub(crate) until: Option<String>,
    /// The level that it would have, if it is a note only because the deployment leaves its service alone.
    pub(crate) dormant_level: Option<Level>,
    /// True for an interruption that no setting avoids.
    pub(crate) is_inherent: bool,
    /// The YAML keys that lead to the line of the finding, from the top of the file.
    pub(crate) keys: Vec<String>,
    /// The key that distinguishes it from other findings of its kind and service, such as a port or the name of a volume.
    pub(crate) subject: String,
    /// The requests through a proxy that it makes fail, if its rule knows them.
    pub(crate) failing: Option<Failing>,
    /// A run in which the finding comes true.
    pub(crate) witness: Option<Witness>,
    /// The run of the `witness` as a scenario, if scenarios were asked for.
    pub(crate) scenario: Option<ScenarioFile>,
    /// For how long some requests fail, if that is longer than its `times`.
    pub(crate) partial_loss: Option<SimDuration>,
    /// True if its `times` include the start of the program, although no requests were sent.
    pub(crate) counts_start: bool,
    /// True if it may not hold on the real nodes.
    pub(crate) rests_on_assumed_nodes: bool,
    /// A key for the cause. Findings of several services with the same key are merged by [`rank`].
    pub(crate) cause: Option<String>,
    /// The services whose findings were merged into this one.
    pub(crate) other_services: Vec<String>,
    /// Why `--fix` does not write its advice.
    pub(crate) unwritten: Option<&'static str>,
    /// Why a second task, which is the usual advice, is not advised.
    pub(crate) withheld: Option<Withheld>,
}

/// A scenario that shows a finding, and expects it.
#[derive(Clone, Debug)]
pub struct ScenarioFile {
    /// A file name that no other finding of the plan has.
    pub name: String,
    /// Its text, without values that may be secret.
    pub text: String,
}

impl ScenarioFile {
    /// The comment with which each written scenario begins.
    pub const MARK: &'static str = "# Written by swarm-sim plan.";
}

impl Finding {
    /// The topic of the finding's kind.
    pub(crate) fn topic(&self) -> Option<Topic> {
        KINDS.iter().find(|kind| kind.code == self.code).map(|kind| kind.topic)
    }

    /// True for a warning or problem about requests that fail, or about a service without a task.
    pub(crate) fn is_about_requests(&self) -> bool {
        self.topic() == Some(Topic::Requests) && self.level != Level::Note
    }

    /// True for a warning, a problem or an inherent interruption. A plan with one of them does not say that all is well.
    pub(crate) fn matters(&self) -> bool {
        self.level != Level::Note || self.is_inherent
    }

    /// True if it keeps a service from working that the deployment leaves alone.
    pub(crate) fn is_broken_already(&self) -> bool {
        self.dormant_level == Some(Level::Problem) && self.topic() != Some(Topic::Data)
    }

    /// Records `run` as the witness of this finding.
    pub(crate) fn shown_by(mut self, run: &ServiceOutcome, proof: Proof) -> Self {
        self.witness = Some(Witness::of(run, proof));
        self
    }

    /// The seed of a run in which the finding comes true.
    pub(crate) fn seed(&self) -> Option<u64> {
        self.witness.map(|witness| witness.seed)
    }

    /// Sets the key by which [`rank`] merges the findings of several services.
    pub(crate) fn caused_by(mut self, cause: String) -> Self {
        self.cause = Some(cause);
        self
    }

    /// If `is_assumed`, marks the finding as resting on assumed nodes, and caps its level at a warning.
    pub(crate) fn assumed_if(mut self, is_assumed: bool) -> Self {
        if is_assumed {
            self.level = self.level.min(Level::Warning);
            self.rests_on_assumed_nodes = true;
        }
        self
    }

    /// Points at keys below the service, or from the top of the file if the finding has no service.
    pub(crate) fn at_keys(mut self, keys: &[&str]) -> Self {
        self.keys.extend(keys.iter().map(|key| (*key).to_owned()));
        self
    }

    /// Sets `at` to the line of the finding's keys in `stack`, or else to the line with `services`.
    pub(crate) fn locate(&mut self, stack: &Stack) {
        self.at = stack.location(&self.keys).or_else(|| {
            self.keys = vec!["services".to_owned()];
            stack.location(&self.keys)
        });
    }

    /// Adds sentences that say why, or what helps.
    pub(crate) fn because(mut self, reasons: impl IntoIterator<Item: Into<String>>) -> Self {
        self.reasons.extend(reasons.into_iter().map(Into::into));
        self
    }

    /// Replaces the usual level of its kind.
    pub(crate) fn at_level(mut self, level: Level) -> Self {
        self.level = level;
        self
    }

    /// Raises the level to a problem if the harm is certain.
    pub(crate) fn problem_if(self, is_certain: bool) -> Self {
        if is_certain { self.at_level(Level::Problem) } else { self }
    }

    /// Records which requests through a proxy fail because of this finding.
    pub(crate) fn fails(mut self, requests: Failing) -> Self {
        self.failing = Some(requests);
        self
    }

    /// Sets the subject, which distinguishes the finding from others of its kind and service.
    pub(crate) fn about(mut self, subject: &str) -> Self {
        subject.clone_into(&mut self.subject);
        self
    }
}

/// The text of a finding, with a short form (`claim`) for summaries. A single clause is its own claim.
#[derive(Clone)]
pub(crate) struct Statement {
    pub(crate) claim: String,
    pub(crate) text: String,
}

/// A statement whose text is `claim` followed by `rest`, such as `: nothing pins it.`
pub(crate) fn claim(claim: String, rest: &str) -> Statement {
    Statement { text: format!("{claim}{rest}"), claim }
}

impl From<String> for Statement {
    fn from(text: String) -> Self {
        Statement { claim: text.trim_end_matches('.').to_owned(), text }
    }
}

/// A kind of finding.
pub(crate) struct Kind {
    /// Its name for programs, by which stack files accept it.
    pub(crate) code: &'static str,
    /// Its usual level.
    pub(crate) level: Level,
    pub(crate) topic: Topic,
    /// Its explanation as Markdown for a cell of a table: sentences without their full stops. The first can stand alone.
    pub(crate) meaning: &'static [&'static str],
    /// Its findings in a deployment.
    pub(crate) find: fn(&Evidence<'_>) -> Vec<Finding>,
}

impl Kind {
    /// A finding of this kind at its usual level, about `service` or else the whole stack.
    pub(crate) fn finding(&self, service: Option<&str>, text: impl Into<Statement>) -> Finding {
        let Statement { claim, text } = text.into();
        let keys = service.iter().flat_map(|name| ["services".to_owned(), (*name).to_owned()]).collect();
        Finding {
            code: self.code,
            level: self.level,
            service: service.map(str::to_owned),
            is_accepted: false,
            text,
            reasons: Vec::new(),
            nodes: Vec::new(),
            times: None,
            requests: None,
            advice: Vec::new(),
            claim,
            is_new: true,
            at: None,
            diff: None,
            is_transient: false,
            until: None,
            dormant_level: None,
            is_inherent: false,
            keys,
            subject: String::new(),
            failing: None,
            witness: None,
            scenario: None,
            partial_loss: None,
            counts_start: false,
            rests_on_assumed_nodes: false,
            cause: None,
            other_services: Vec::new(),
            unwritten: None,
            withheld: None,
        }
    }
}

/// What a kind of finding is about. Harm to data lasts and is often the cause of other findings, so it comes early.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    Refusal,
    Data,
    /// Whether users and other services can reach a service at all.
    Reachability,
    Rollout,
    /// Requests that fail during the deployment.
    Requests,
    Settings,
}

/// The input of all kinds of findings.
pub(crate) struct Evidence<'a> {
    pub(crate) runs: &'a Runs<'a>,
    pub(crate) services: &'a [ServicePlan],
    /// True if the cluster does not have the stack yet.
    pub(crate) is_new: bool,
    pub(crate) accepted: &'a Accepted,
}

impl Evidence<'_> {
    /// Calls `find` for each service with its outcome in every run, and collects the findings.
    pub(crate) fn each_service<F: IntoIterator<Item = Finding>>(
        &self,
        find: impl Fn(&Runs<'_>, &ServicePlan, &[&ServiceOutcome]) -> F,
    ) -> Vec<Finding> {
        let of_service = |service: &ServicePlan| {
            let outcomes: Vec<&ServiceOutcome> = self.runs.of(&full_name(self.runs, &service.name)).collect();
            find(self.runs, service, &outcomes)
        };
        self.services.iter().flat_map(of_service).collect()
    }

    /// True if a service, by its name in the files, has data that its image declares, and that may not be lost.
    pub(crate) fn has_declared_data(&self, name: &str) -> bool {
        deployed::all(self).iter().any(|service| service.name == name && service.has_declared_data())
    }

    /// The findings of all kinds.
    pub(crate) fn findings(&self) -> Vec<Finding> {
        let mut findings: Vec<Finding> = KINDS.iter().flat_map(|kind| (kind.find)(self)).collect();
        findings.iter_mut().for_each(|finding| witness::attach_if_missing(finding, self.runs));
        findings
    }
}

/// Marks what is accepted, puts the worst first, and makes one finding of those with one cause.
pub(crate) fn rank(findings: &mut Vec<Finding>, accepted: &Accepted) {
    for finding in findings.iter_mut() {
        finding.is_accepted = accepted.has(finding.service.as_deref(), finding.code);
    }
    sort_worst_first(findings);
    merge_by_cause(findings);
    remove_repeated_reasons(findings);
}

/// Puts accepted findings last, new ones before standing ones, and then sorts by falling level.
fn sort_worst_first(findings: &mut [Finding]) {
    // Data in danger matters more than an outage of its service, also if the harm is not certain.
    let is_data_warning =
        |finding: &&Finding| finding.topic() == Some(Topic::Data) && finding.level == Level::Warning;
    let endangered: SortedSet<_> =
        findings.iter().filter(is_data_warning).map(|finding| finding.service.clone()).collect();
    findings.sort_indirect_by_key(|finding| {
        let ranks_as_warning = finding.is_about_requests() && endangered.contains(&finding.service);
        (
            finding.is_accepted,
            !finding.is_new,
            Reverse(if ranks_as_warning { Level::Warning } else { finding.level }),
        )
    });
}

/// Merges findings with the same cause, kind, level and status into the first of them, which then names the other
/// services.
fn merge_by_cause(findings: &mut Vec<Finding>) {
    let keyed = std::mem::take(findings).into_iter().enumerate().map(|(index, finding)| {
        // The index gives a finding without a cause a group of its own.
        let cause = finding.cause.clone().ok_or(index);
        ((cause, finding.code, finding.level, finding.is_new, finding.is_accepted), finding)
    });
    for (_, mut group) in grouped(keyed) {
        let mut first = group.remove(0);
        first.other_services = group.into_iter().filter_map(|finding| finding.service).collect();
        if !first.other_services.is_empty() {
            first.text = format!("{} The same holds for {}.", first.text, full_list(&first.other_services));
        }
        findings.push(first);
    }
}

/// Keeps a reason that several findings of a service share only in the first of them.
fn remove_repeated_reasons(findings: &mut [Finding]) {
    let mut given = SortedSet::new();
    for finding in findings {
        let service = finding.service.clone();
        finding.reasons.retain(|reason| given.insert((service.clone(), reason.clone())));
    }
}

/// ` in 3 of 20 runs`, or nothing if it was so in all of them.
pub(crate) fn how_often(times: usize, runs: usize) -> String {
    if times == runs { String::new() } else { format!(" in {times} of {runs} runs") }
}
