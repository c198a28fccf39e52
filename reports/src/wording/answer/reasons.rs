//! The reasons of a finding as sentences.
use sim_core::metrics::obstacles::ObstacleTime;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{NodeId, Platform, ServiceId};

use super::AnswerWords;
use crate::analysis::anomalies::AnomalyKind;
use crate::analysis::answer::Finding;
use crate::analysis::incidents::{Reason, Unavailable};
use crate::analysis::request_reasons::RequestReasonKind;
use crate::say;
use crate::wording::absences::absence_clause;
use crate::wording::anomalies::exception_sentence;
use crate::wording::data::located;
use crate::wording::obstacles::{breakdown_text, tenths};
use crate::wording::remarks::data_sentence_in;
use crate::wording::{address_shortage, anomalies, proxy_words, request_reasons};

impl AnswerWords<'_> {
    /// The sentences of a reason. There are none if the run has not kept what it refers to.
    pub(super) fn reason(&self, reason: &Reason, finding: &Finding) -> Vec<String> {
        let (run, locale) = (self.answer.run, self.locale);
        if let Reason::Requests(share) = reason {
            let mut sentences = request_reasons::explain(share, run, locale);
            // The anomaly has said where the name leads.
            if share.kind() == RequestReasonKind::AmbiguousName && finding.has_shared_name() {
                sentences.remove(0);
            }
            let harmed = finding.cost.requests.harmed();
            // A reason says how many requests it explains, unless those are all failed ones, or 95 % or more.
            let is_partial = share.count != finding.cost.requests.failed && share.count * 100 < harmed * 95;
            if let Some(last) = sentences.last_mut().filter(|_| is_partial) {
                *last = say!(locale, "answer-for-some", sentence = *last, count = share.count);
            }
            return sentences.iter().map(|sentence| self.capitalized(sentence)).collect();
        }
        if let Reason::Anomaly(anomaly) = reason {
            let mut sentences = anomalies::explain(anomaly, run, locale);
            // Who has answered in the whole run says nothing about the requests that have failed.
            if matches!(anomaly.kind, AnomalyKind::SharedName(_)) && finding.loss.is_some() {
                sentences.truncate(1);
            }
            return sentences.iter().map(|sentence| self.capitalized(sentence)).collect();
        }
        if let Reason::Exposure(exposure) = reason {
            // Of more than two triggers, the headline names only the first, which may be another one.
            return self.exposure(exposure, finding.triggers.len() > 2);
        }
        if let Reason::Decision { decision, expected } = reason {
            return self.decision(decision, *expected);
        }
        if let Reason::Exception { service, exception } = reason {
            return vec![self.capitalized(&exception_sentence(*exception, service, locale))];
        }
        Vec::from_iter(self.clause(reason).map(|clause| self.sentence(&clause)))
    }

    /// A reason about replicas, updates, nodes or data as a clause. None for the others.
    pub(crate) fn clause(&self, reason: &Reason) -> Option<String> {
        let (recording, locale, objects) = (self.recording, self.locale, &self.recording.census);
        let nodes =
            |nodes: &mut dyn Iterator<Item = &NodeId>| self.list(nodes.map(|node| objects.node_name(*node)));
        let services =
            |ids: &mut dyn Iterator<Item = &ServiceId>| self.list(ids.map(|id| objects.service_name(*id)));
        Some(match reason {
            Reason::Failure { service, failure } => self.obstacles().failure(service, failure),
            Reason::Obstacle { service, part, is_lasting, is_sum } => {
                self.waiting(service, *part, *is_lasting, *is_sum)
            }
            Reason::UpdateReaction { update, .. } => self.obstacles().update_reaction(update)?,
            Reason::MissedHeartbeats => say!(locale, "incident-missed-heartbeats"),
            Reason::Duration { service, breakdown, is_after_stop } => {
                let key = if *is_after_stop { "exposure-duration-after-stop" } else { "exposure-duration" };
                say!(locale, key, service, parts = breakdown_text(breakdown, locale))
            }
            Reason::ScaledDown { service, removed, has_preference } => {
                self.scaled_down(service, removed, *has_preference)
            }
            Reason::UnusableBranch { label, value, nodes } => {
                self.unusable_branch(label, value.as_deref(), nodes)
            }
            Reason::StillCounted => say!(locale, "placed-cannot-report"),
            Reason::Absent { hosts, is_lasting } => {
                say!(
                    locale,
                    "answer-at-that-time",
                    clause = absence_clause(hosts, recording, locale)?,
                    is_lasting = *is_lasting
                )
            }
            Reason::FirstCheck { interval } => {
                say!(
                    locale,
                    "origin-first-check",
                    interval = interval.map(|interval| locale.short_span(interval))
                )
            }
            Reason::AddressShortage { task } => {
                address_shortage::of_task(*task, self.answer.run, locale).into_iter().next()?
            }
            Reason::StartFirst => say!(locale, "origin-start-first"),
            Reason::UnavailableNodes(by_state) => {
                let mut clauses = Vec::new();
                for (state, unavailable) in by_state {
                    let key = match state {
                        Unavailable::Drained => "origin-drained",
                        Unavailable::NotReady => "origin-not-ready",
                        Unavailable::Paused => "origin-paused",
                    };
                    let (names, count) = nodes(&mut unavailable.iter());
                    clauses.push(say!(locale, key, names, count));
                }
                clauses.join("; ")
            }
            Reason::Reservations { host, services: holders } => {
                say!(
                    locale,
                    "origin-reservations",
                    names = services(&mut holders.iter()).0,
                    host = objects.names().host(*host)
                )
            }
            Reason::Deadlock(members) => {
                let (names, count) = services(&mut members.iter());
                say!(locale, "origin-deadlock", names, count)
            }
            Reason::RegistryBack(time) => say!(locale, "origin-registry-back", at = self.moment(*time)),
            Reason::TokenExpired(time) => say!(locale, "origin-token", at = self.moment(*time)),
            Reason::CheckNeverPasses { closed_port: Some(port) } => {
                say!(locale, "origin-check-port", port = port.to_string())
            }
            Reason::CheckNeverPasses { closed_port: None } => say!(locale, "origin-check-never"),
            Reason::CheckTimesOut => say!(locale, "origin-check-timeout"),
            Reason::FailedOn { failing, running } => {
                let [hosts, others] = [failing, running].map(|side| nodes(&mut side.iter()).0);
                say!(locale, "origin-failed-on", hosts, others)
            }
            Reason::OnlyBuilt { hosts } => {
                let (hosts, _) = self.list(hosts.iter().map(|host| objects.names().host(*host).to_owned()));
                say!(locale, "origin-only-built", hosts)
            }
            Reason::Blackout(time) => say!(locale, "origin-blackout", time = tenths(*time, locale)),
            Reason::NoPath { lacks_name, fault } => {
                let event = fault.and_then(|fault| self.dated_entry(fault));
                say!(locale, "origin-no-path", lacks_name, event)
            }
            Reason::Platforms { image, nodes } => {
                let name = |platform: &Platform| format!("{}/{}", platform.os, platform.architecture);
                let [image, nodes] = [image, nodes].map(|platforms| self.list(platforms.iter().map(name)).0);
                say!(locale, "origin-platforms", image, nodes)
            }
            Reason::RestartsFinished { is_in_stack } => say!(locale, "origin-restarts-finished", is_in_stack),
            Reason::NoCommand { image } => say!(locale, "origin-no-command", image),
            Reason::CheckLacksProgram(program) => say!(locale, "origin-check-program", program),
            Reason::ProxyRejectsFlag { service, problem, flag } => {
                proxy_words::sentence(*problem, service, None, flag, locale)
            }
            Reason::DeadManagers { hosts, since } => {
                let (names, count) =
                    self.list(hosts.iter().map(|host| objects.names().host(*host).to_owned()));
                say!(locale, "origin-dead-managers", names, count, since = self.moment(*since))
            }
            Reason::Likewise(others) => {
                say!(locale, "origin-likewise", services = self.list(others.iter().cloned()).0)
            }
            Reason::DataNote(index) => {
                data_sentence_in(&recording.volumes().notes()[*index], recording, locale)
            }
            Reason::ScatteredData { service, hosts } => {
                let (hosts, _) = self.list(hosts.iter().map(|host| objects.names().host(*host).to_owned()));
                say!(locale, "origin-scattered-data", service, hosts)
            }
            Reason::DataDeleted { task, copy } => {
                say!(
                    locale,
                    "data-deleted-with-task",
                    task = objects.task_name(*task),
                    copy = located(copy, objects, locale)
                )
            }
            Reason::ImageVolume { path, targets } => {
                let targets = (!targets.is_empty()).then(|| self.list(targets.iter().cloned()).0);
                say!(locale, "origin-image-volume", path, targets)
            }
            Reason::Exposure(_)
            | Reason::Decision { .. }
            | Reason::Exception { .. }
            | Reason::Requests(_)
            | Reason::Anomaly(_) => return None,
        })
    }

    /// What a service waits for or, if that is over, what it waited for and how long.
    fn waiting(&self, service: &str, part: ObstacleTime, is_lasting: bool, is_sum: bool) -> String {
        let (words, locale) = (self.obstacles(), self.locale);
        let time = say!(locale, "answer-total-time", time = tenths(part.time, locale), is_sum);
        let key = &format!("obstacle-{}.past", part.kind.name());
        match part.obstacle {
            _ if is_lasting => words.clause(service, part.obstacle, part.task),
            Obstacle::Undetected { host }
            | Obstacle::NoSession { host }
            | Obstacle::NodeUnavailable { host } => {
                say!(locale, key, service, time, host = self.recording.census.names().host(host))
            }
            Obstacle::NoSuitableNode(refusal) => {
                let reason = words.past_refusal(refusal);
                let reason = say!(locale, "obstacle-at-times", reason, is_part = part.has_other_refusals);
                say!(locale, key, service, time, reason)
            }
            Obstacle::NoLeader
            | Obstacle::NoQuorum { .. }
            | Obstacle::NoTask
            | Obstacle::OldTaskStopping
            | Obstacle::RestartDelay
            | Obstacle::NoAddress
            | Obstacle::Scheduling
            | Obstacle::NetworkJoin
            | Obstacle::Pull
            | Obstacle::Start
            | Obstacle::NotListening
            | Obstacle::HealthCheck
            | Obstacle::Hangs => say!(locale, key, service, time),
            // These state a rule, which holds at any time.
            Obstacle::StrandedJob { .. }
            | Obstacle::RestartsGivenUp(_)
            | Obstacle::NeededService { .. }
            | Obstacle::PullFails
            | Obstacle::Rejected(_)
            | Obstacle::Exits { .. }
            | Obstacle::Unhealthy { .. }
            | Obstacle::OutOfMemory { .. }
            | Obstacle::UnusableData { .. }
            | Obstacle::UpdateDelay
            | Obstacle::UpdateMonitor => words.clause(service, part.obstacle, part.task),
        }
    }
}
