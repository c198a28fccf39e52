//! What would have prevented lost and late requests, measured in further runs of the scenario.

use sim_core::Recording;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::{AppliedFault, Failure, FailureCause, ObjectId, PublishMode, TrafficId};

use super::counts::{Drawback, LossCounts, Saving, closes_port};
use super::{LossKey, Losses, Reason};
use crate::Run;
use crate::analysis::blame::{AffectedRequests, Blame, Measure, checked_delays};
use crate::analysis::fix::FixStep;
use crate::analysis::impact::Impact;
use crate::analysis::profile::Withheld;
use crate::analysis::repairs::RepairNote;

/// How many requests a change can save from a fault by chance.
const CHANCE_MAX: u64 = 1;

/// Changes to the scenario, and the requests that were lost with them.
#[derive(Clone, Debug)]
pub struct Remedy {
    /// The changes in words, such as `--update-order start-first`.
    pub with: String,
    /// The changes in words, together with the name of the service that they concern.
    pub with_service: String,
    /// The name of the service that changes, or whose clients do.
    pub service: String,
    /// The weight of the changes, usually their number. Of two remedies that save the same, the one with fewer changes is shown.
    pub changes: usize,
    /// What was lost with the changes.
    pub losses: LossCounts,
    /// What its trial has changed. Empty for a repair that was not tried.
    pub steps: Vec<FixStep>,
    /// What it repairs, if it is the repair of a setback or an anomaly.
    pub repair: Option<RepairNote>,
    /// If set, it is no change, and only says why the service gets no further task.
    pub withheld: Option<Withheld>,
}

impl Remedy {
    /// A remedy that changes nothing and was not tried.
    #[must_use]
    pub fn untried(service: &str) -> Self {
        Remedy {
            with: String::new(),
            with_service: String::new(),
            service: service.to_owned(),
            changes: 0,
            losses: LossCounts::default(),
            steps: Vec::new(),
            repair: None,
            withheld: None,
        }
    }

    /// Stands for the advice that a service does not get.
    #[must_use]
    pub fn withheld(service: &str, why: Withheld) -> Self {
        Remedy { withheld: Some(why), ..Remedy::untried(service) }
    }

    /// True if it may be advised against the loss of these requests.
    pub(super) fn competes_for(&self, requests: &AffectedRequests) -> bool {
        let has_counted = self.withheld.is_none() && self.repair.is_none_or(|note| note.counts_requests);
        has_counted && self.losses.competes_for(requests)
    }
}

/// A remedy that saves requests of one reason.
pub(crate) struct Advice<'r> {
    pub(crate) remedy: &'r Remedy,
    /// The source whose requests it saves; none: all.
    pub(crate) source: Option<TrafficId>,
    /// The name of the remedy, with its service unless that is obvious.
    pub(crate) with: &'r str,
    pub(crate) saving: Saving,
}

/// A remedy for some requests, and what a run with it has shown.
#[derive(Clone, Debug)]
pub(crate) struct TestedAdvice<'r> {
    pub(crate) remedy: &'r Remedy,
    /// True if all the requests were meant for the service of the remedy, so that it need not be named.
    pub(crate) is_service_obvious: bool,
    /// Which requests the two numbers count.
    pub(crate) measure: Measure,
    /// The harmed requests in the seconds of the incident without the changes.
    pub(crate) before: u64,
    /// The harmed requests in the seconds of the incident with the changes, plus any that the changes add at other times.
    pub(crate) after: u64,
    /// All requests of those seconds without and with the changes, if many more are sent with them.
    pub(crate) sent: Option<[u64; 2]>,
    /// What gets worse with the changes.
    pub(crate) drawbacks: Vec<Drawback>,
}

/// A service that gets no further task, and why.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WithheldAdvice<'a> {
    pub(crate) service: &'a str,
    pub(crate) why: &'a Withheld,
}

impl<'a> WithheldAdvice<'a> {
    /// What the remedies of a run withhold from a service.
    pub(crate) fn of(service: &str, remedies: &'a [Remedy]) -> Option<Self> {
        let mut of_service = remedies.iter().filter(|remedy| remedy.service == service);
        of_service.find_map(|remedy| {
            Some(WithheldAdvice { service: &remedy.service, why: remedy.withheld.as_ref()? })
        })
    }
}

impl Losses<'_> {
    fn counts(&self) -> &LossCounts {
        self.counts.get_or_init(|| LossCounts::of(self.run))
    }

    /// What gets worse with a remedy for other services, and for other sources than `only_source`.
    pub(crate) fn drawbacks(&self, remedy: &Remedy, only_source: Option<TrafficId>) -> Vec<Drawback> {
        self.counts().drawbacks(remedy, only_source)
    }

    /// The remedies that are advised against the losses of one reason.
    pub(crate) fn advised<'r>(&self, reason: Reason, remedies: &'r [Remedy]) -> Vec<&'r Remedy> {
        self.advice(reason, None, remedies).iter().map(|advice| advice.remedy).collect()
    }

    /// The worthwhile remedies for some requests by their own measure, the best first.
    pub(crate) fn tested_advice<'r>(
        &self,
        blame: Blame,
        requests: &AffectedRequests,
        remedies: impl IntoIterator<Item = &'r Remedy>,
    ) -> Vec<TestedAdvice<'r>> {
        let objects = &self.run.recording.census;
        let fault = blame.entry.and_then(|entry| objects.faults().get(entry));
        let saving_of = |remedy: &Remedy| self.counts().worst_saving(remedy, None, requests, None);
        let sent_with = |remedy: &Remedy| self.counts().rise_in_throughput(remedy, requests);
        let tried: Vec<(&Remedy, Saving)> = remedies
            .into_iter()
            .filter(|remedy| remedy.competes_for(requests))
            .filter(|remedy| !fault.is_some_and(|fault| self.counts().is_accidental(remedy, fault)))
            .filter(|remedy| remedy.losses.can_count(requests.measure))
            .filter(|remedy| !self.counts().gets_more_failures(remedy, requests))
            .map(|remedy| {
                (remedy, saving_of(remedy).at_equal_throughput(sent_with(remedy).unwrap_or([1, 1])))
            })
            .collect();
        let spans = requests.spans();
        let mut advice = Vec::new();
        for (remedy, _) in worthwhile_remedies(&tried, fault) {
            let saving = saving_of(remedy);
            let is_service_obvious =
                spans.keys().all(|source| objects.names().traffic_service(*source) == remedy.service);
            advice.push(TestedAdvice {
                remedy,
                is_service_obvious,
                measure: requests.measure,
                before: saving.without,
                sent: sent_with(remedy),
                after: saving.with + saving.added,
                drawbacks: self.drawbacks(remedy, None),
            });
        }
        advice
    }

    /// What prevents the losses of one reason: for all sources together, or else for each of them.
    pub(crate) fn advice<'r>(
        &self,
        reason: Reason,
        only_source: Option<TrafficId>,
        remedies: &'r [Remedy],
    ) -> Vec<Advice<'r>> {
        if remedies.is_empty() {
            return Vec::new();
        }
        let for_all = self.advice_for(reason, only_source, remedies);
        let sources = self.sources_of(reason);
        if only_source.is_some()
            || sources.len() < 2
            || for_all.first().is_some_and(|best| best.saving.remaining() == 0)
        {
            return for_all;
        }
        let for_each = sources.into_iter().flat_map(|source| self.advice_for(reason, Some(source), remedies));
        for_each.collect()
    }

    /// The sources whose own requests have failed for a reason.
    fn sources_of(&self, reason: Reason) -> SortedSet<TrafficId> {
        let lost =
            self.by_key.iter().map(|(key, _)| key).filter(|key| key.reason == reason && key.via.is_none());
        lost.map(|key| key.traffic).collect()
    }

    /// The worthwhile remedies for the losses of one reason, the best first.
    fn advice_for<'r>(
        &self,
        reason: Reason,
        source: Option<TrafficId>,
        remedies: &'r [Remedy],
    ) -> Vec<Advice<'r>> {
        let counts = self.counts();
        let fault = reason.blame.entry.and_then(|entry| self.run.recording.census.faults().get(entry));
        let sent = self.failed_requests(reason, source);
        let entry =
            reason.blame.entry.and_then(|entry| self.run.recording.fact(entry)).map(|entry| entry.time);
        let tried: Vec<(&Remedy, Saving)> = remedies
            .iter()
            .filter(|remedy| remedy.competes_for(&sent))
            .filter(|remedy| !fault.is_some_and(|fault| counts.is_accidental(remedy, fault)))
            .filter(|remedy| {
                remedy.losses.health_checked_sources == counts.health_checked_sources
                    || self.depends_on_entry_node(reason)
            })
            .map(|remedy| (remedy, counts.worst_saving(remedy, entry, &sent, source)))
            .collect();
        let mut advice = Vec::new();
        let mut listed = SortedSet::new();
        let mut worthwhile = worthwhile_remedies(&tried, fault);
        // More capacity only raises the load at which a retry storm begins, so fewer retries are named beside it.
        let fewer_retries: Vec<_> =
            tried.iter().copied().filter(|(remedy, _)| remedy.losses.retries < counts.retries).collect();
        if let Some(best) = worthwhile_remedies(&fewer_retries, fault).first() {
            worthwhile.insert(worthwhile.len().min(1), *best);
        }
        for (remedy, saving) in worthwhile {
            let is_service_obvious = self.are_all_sent_to(&remedy.service, reason, source);
            let with = if is_service_obvious { &remedy.with } else { &remedy.with_service };
            // The same change to the nodes may have been tried for several services.
            if listed.insert(with) {
                advice.push(Advice { remedy, source, with, saving });
            }
        }
        advice
    }

    /// True if all requests that a reason has cost `source`, or any source, were meant for `service`.
    fn are_all_sent_to(&self, service: &str, reason: Reason, source: Option<TrafficId>) -> bool {
        let keys = self.by_key.iter().map(|(key, _)| key);
        let mut keys =
            keys.filter(|key| key.reason == reason && source.is_none_or(|source| source == key.traffic));
        keys.all(|key| match key.at_proxy {
            Some(_) => self.service(key) == service,
            None => self.run.view.setup().traffic[key.traffic.index()].service == service,
        })
    }

    /// True if the node at which requests enter can matter for the losses of a reason. It does not if all have failed
    /// at a program to which the routing mesh leads from every node: other nodes then only save some by chance.
    fn depends_on_entry_node(&self, reason: Reason) -> bool {
        self.by_key.iter().filter(|(key, _)| key.reason == reason).any(|(key, loss)| {
            let specs = self
                .run
                .recording
                .specs
                .until(&self.run.view.setup().traffic[key.traffic.index()].service, loss.last_sent);
            let mut ports = specs.flat_map(|spec| &spec.endpoint).flat_map(|endpoint| &endpoint.ports);
            let is_at_program = !loss.tasks.is_empty()
                && matches!(key.failure, Failure::NotListening | Failure::PortClosed | Failure::Ended);
            !is_at_program || ports.any(|port| port.publish_mode == PublishMode::Host)
        })
    }

    /// The services whose requests failed in an update or a fault, where another task might have answered them and is not advised.
    pub(crate) fn withheld_advice<'r>(
        &self,
        reason: Reason,
        remedies: &'r [Remedy],
    ) -> Vec<WithheldAdvice<'r>> {
        let applies =
            reason.update.is_some() || reason.blame.entry.is_some_and(|id| self.faults.find(id).is_some());
        let mut withheld = SortedMap::new();
        for (key, _) in self.of_reason(reason) {
            if applies && key.failure.cause() != FailureCause::EntryDown {
                withheld.extend(
                    WithheldAdvice::of(self.service(key), remedies).map(|advice| (advice.service, advice)),
                );
            }
        }
        withheld.into_values().collect()
    }

    /// The best remedy for the losses of one reason and source.
    pub(crate) fn best_remedy<'r>(&self, key: &LossKey, remedies: &'r [Remedy]) -> Option<Advice<'r>> {
        let advice = self.advice(key.reason, None, remedies);
        advice.into_iter().find(|advice| advice.source.is_none_or(|source| source == key.traffic))
    }
}

/// The remedies that help and that no simpler one can replace, the best first. `fault` is the blamed fault, if any.
fn worthwhile_remedies<'r>(
    tried: &[(&'r Remedy, Saving)],
    fault: Option<&AppliedFault>,
) -> Vec<(&'r Remedy, Saving)> {
    // Where a fault strikes, and so which single requests it meets, differs with every change.
    let slack = if fault.is_some() { CHANCE_MAX } else { 0 };
    let mut worthwhile = Vec::new();
    for &(remedy, saving) in tried {
        let (after, before) = saving.impacts();
        let after_chance = Impact::of_requests(saving.remaining().max(slack));
        let mut simpler = tried.iter().filter(|(other, _)| other.changes < remedy.changes);
        if after.helps(before)
            && !simpler.any(|(_, other)| other.impacts().0.can_replace(after_chance, before))
        {
            worthwhile.push((remedy, saving));
        }
    }
    worthwhile.sort_indirect_by_key(|(_, saving)| saving.with + saving.added + saving.delayed);
    if let Some(&(best, _)) = worthwhile.first().filter(|(_, saving)| saving.remaining() == 0) {
        // What saves only a part is still worth a line if it is simpler.
        worthwhile.retain(|(remedy, saving)| saving.remaining() == 0 || remedy.changes < best.changes);
    }
    if fault.is_some_and(closes_port) {
        // Opening the ports comes before whatever else is then worth doing.
        worthwhile.sort_indirect_by_key(|(remedy, _)| remedy.changes);
    }
    worthwhile
}

/// True if a proxy has lost requests. A change is then also tried with its polls at other times, and the worst run counts.
#[must_use]
pub fn depends_on_polls(recording: &Recording) -> bool {
    recording.facts.iter().any(|record| recording.proxy_failure(record.id).is_some())
}

/// For each remedy, whether any report of the run advises it: for all sources, or for a single one.
#[must_use]
pub fn is_advised(run: &Run<'_>, remedies: &[Remedy]) -> Vec<bool> {
    let losses = Losses::collect(run);
    let keys = losses.by_key.iter().map(|(key, _)| key);
    let cases: SortedSet<_> =
        keys.flat_map(|key| [(key.reason, None), (key.reason, Some(key.traffic))]).collect();
    let advice = cases.into_iter().flat_map(|(reason, source)| losses.advice_for(reason, source, remedies));
    let mut advised: Vec<&Remedy> = advice.map(|advice| advice.remedy).collect();
    for delay in checked_delays(run.recording).0 {
        advised.extend(
            losses.tested_advice(delay.blame, &delay.requests, remedies).iter().map(|advice| advice.remedy),
        );
    }
    remedies
        .iter()
        .map(|remedy| remedy.repair.is_some() || advised.iter().any(|other| std::ptr::eq(*other, remedy)))
        .collect()
}
