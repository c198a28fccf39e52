//! What would have prevented lost requests, measured in further runs of the scenario.
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::internal::{AppliedFault, FaultKind, Faults};
use sim_core::kernel::SimTime;
use sim_core::model::setup::Origin;
use sim_core::model::{
    ContainerEvent, Fact, Failure, FailureCause, ObjectId, PublishMode, TaskState, TrafficId,
};

use super::{LossKey, Losses, Reason, WritableMount, is_call};
use crate::Run;
use crate::blame::{Blames, FailedRequests};
use crate::causes::ends_container;
use crate::impact::Impact;
use crate::locale::Locale;
use crate::say;
use crate::text::{Text, Tone};

/// Maximum number of remedies for the same losses. JSON has all.
const SHOWN_MAX: usize = 2;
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
}

/// A remedy that saves requests of one reason.
struct Advice<'r> {
    remedy: &'r Remedy,
    /// The source whose requests it saves; none: all.
    source: Option<TrafficId>,
    /// The changes in words.
    with: &'r str,
    saving: Saving,
}

/// Numbers of lost requests by their source and the second in which they were sent. They can be compared between runs of one scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LossCounts {
    counts: BTreeMap<(TrafficId, u64), u64>,
    /// The part of `counts` that is blamed on each command or fault, by the time of that entry.
    blamed: BTreeMap<SimTime, BTreeMap<(TrafficId, u64), u64>>,
    /// The number of faults that close a port.
    closed_ports: usize,
    /// The number of sources whose load balancer checks the nodes.
    health_checked_sources: usize,
    /// The times of faults of hosts, each with the services that had a container there.
    struck: BTreeSet<(SimTime, String)>,
    /// Runs of the same change with the polls of proxies at other times.
    others: Vec<LossCounts>,
}

fn closes_port(fault: &AppliedFault) -> bool {
    matches!(*fault.kind, FaultKind::Block { .. } | FaultKind::BlockPackets(_))
}

/// The services that faults have hit, each with the time: a host with one of its containers failed, or a task was
/// killed.
fn struck_services(recording: &Recording) -> BTreeSet<(SimTime, String)> {
    let objects = &recording.census;
    let mut containers = BTreeMap::new();
    let mut struck = BTreeSet::new();
    let mut stopping = BTreeSet::new();
    let mut killed_at = None;
    for record in &recording.facts {
        if let Fact::TaskDesired { task, to: TaskState::Shutdown | TaskState::Remove, .. } = record.fact {
            stopping.insert(task);
        } else if let Fact::Container { task, host, event } = record.fact {
            if event == ContainerEvent::Started {
                containers.insert(task, host);
            } else if ends_container(&record.fact) {
                containers.remove(&task);
                // The name of a task can also stand for an old one that is stopping anyway.
                let is_victim = killed_at == Some(record.time) && !stopping.contains(&task);
                let service = objects.task(task).and_then(|task| task.service).filter(|_| is_victim);
                struck.extend(service.map(|service| (record.time, objects.service_name(service))));
            }
        } else if let Some(fault) = objects.fault(record) {
            if matches!(fault, FaultKind::KillTask { .. }) {
                killed_at = Some(record.time);
            }
            let tasks = containers.iter().filter(|(_, host)| fault.hosts().contains(*host));
            let services = tasks.filter_map(|(task, _)| objects.task(*task)?.service);
            struck.extend(services.map(|service| (record.time, objects.service_name(service))));
        }
    }
    struck
}

/// The failures among the requests that were sent in the seconds of one reason, whatever they are blamed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Saving {
    /// The number of failed requests without the change.
    without: u64,
    /// The number of failed requests with the change.
    with: u64,
    /// How many more requests fail with the change in the other seconds.
    added: u64,
    /// The number that is blamed on the reason.
    blamed: u64,
    /// The number that is blamed on its entry with the change. Saving the requests of another reason does not lower it.
    still_blamed: u64,
}

impl Saving {
    /// How many of the blamed requests are still lost with the change, including the losses that it adds elsewhere.
    fn remaining(self) -> u64 {
        (self.blamed + self.with + self.added).saturating_sub(self.without).max(self.still_blamed)
    }

    /// The impact with the change, and without it.
    fn impacts(self) -> (Impact, Impact) {
        (Impact::of_requests(self.remaining()), Impact::of_requests(self.blamed))
    }
}

impl LossCounts {
    /// The losses of a run, which must have kept its facts. Requests that programs send to answer others are left out:
    /// only those that failed because of them count.
    #[must_use]
    pub fn of(run: &Run<'_>) -> Self {
        let mut counts = BTreeMap::new();
        for (index, tally) in run.recording.tallies.iter().enumerate() {
            let source = TrafficId::from_index(index);
            let seconds = tally.seconds().filter(|(_, counts)| counts.failed() > 0 && !is_call(source, run));
            counts
                .extend(seconds.map(|(at, in_second)| {
                    ((source, at.since(SimTime::ZERO).as_secs()), in_second.failed())
                }));
        }
        let closed_ports =
            run.recording.census.faults().all().iter().filter(|fault| closes_port(fault)).count();
        let blames = Blames::of(run.recording);
        let mut blamed = BTreeMap::<_, BTreeMap<_, u64>>::new();
        for record in &run.recording.facts {
            if let Fact::RequestsFailed(failed) = &record.fact
                && let Some(entry) = blames.of_requests(record.id).entry.and_then(|id| run.recording.fact(id))
            {
                let second = (failed.traffic, failed.first_sent.since(SimTime::ZERO).as_secs());
                let by_second = blamed.entry(entry.time).or_default();
                *by_second.entry(second).or_default() += failed.count;
                by_second
                    .entry((failed.traffic, failed.last_sent.since(SimTime::ZERO).as_secs()))
                    .or_default();
            }
        }
        let health_checked_sources = run
            .view
            .setup()
            .traffic
            .iter()
            .filter(|source| matches!(source.origin, Origin::Outside { check: Some(_), .. }))
            .count();
        LossCounts {
            counts,
            blamed,
            closed_ports,
            health_checked_sources,
            struck: struck_services(run.recording),
            others: Vec::new(),
        }
    }

    /// Adds another run of the same change. For each loss, advice promises no more than the worst of them saves.
    #[doc(hidden)]
    #[must_use]
    pub fn or_else(mut self, other: LossCounts) -> Self {
        self.others.push(other);
        self
    }

    /// A copy of these losses in which neighbouring incidents have the counts of the `usual` run. A neighbour is an
    /// incident that lies outside the seconds of `sent` in that run. A poll at another time can move it into those
    /// seconds, with or without the change.
    fn with_neighbours_of(&self, usual: &LossCounts, sent: &FailedRequests) -> LossCounts {
        let mut counts = self.counts.clone();
        let neighbours = usual.blamed.iter().filter(|(_, lost)| !lost.keys().any(|second| sent.has(second)));
        for second in neighbours.filter_map(|(entry, _)| self.blamed.get(entry)).flat_map(BTreeMap::keys) {
            counts.insert(*second, usual.counts.get(second).copied().unwrap_or(0));
        }
        LossCounts { counts, blamed: self.blamed.clone(), ..LossCounts::default() }
    }

    /// True if nothing was lost.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.counts.is_empty()
    }

    /// The number of all lost requests.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.counts.values().sum()
    }

    /// True if a change avoids the losses of a fault only because its tasks happen to be elsewhere: it leaves closed ports
    /// closed, or the hosts that fail no longer have a task of the service.
    fn is_accidental(&self, remedy: &Remedy, fault: &AppliedFault) -> bool {
        let struck = (fault.time, remedy.service.clone());
        match closes_port(fault) {
            true => remedy.losses.closed_ports == self.closed_ports,
            false => self.struck.contains(&struck) && !remedy.losses.struck.contains(&struck),
        }
    }

    /// The smallest saving among the runs of a remedy, which differ in the times at which proxies poll.
    fn worst_saving(
        &self,
        remedy: &Remedy,
        entry: Option<SimTime>,
        sent: &FailedRequests,
        only_source: Option<TrafficId>,
    ) -> Saving {
        let mut worst = self.saving(&remedy.losses, entry, sent, only_source);
        for other_run in &remedy.losses.others {
            let losses = other_run.with_neighbours_of(&remedy.losses, sent);
            let saving = self.saving(&losses, entry, sent, only_source);
            if (saving.with, saving.remaining()) > (worst.with, worst.remaining()) {
                worst = saving;
            }
        }
        worst
    }

    /// Compares these losses with those of the `changed` run: what it saves of the requests `sent`, which are blamed
    /// on the command or fault at the time `entry`, and what it costs `only_source`, or all sources, at other times.
    fn saving(
        &self,
        changed: &LossCounts,
        entry: Option<SimTime>,
        sent: &FailedRequests,
        only_source: Option<TrafficId>,
    ) -> Saving {
        let (without, elsewhere_without) = self.during_and_outside(sent, only_source);
        let (with, elsewhere_with) = changed.during_and_outside(sent, only_source);
        // What the change saves of other incidents does not make up for this one, if that has merely moved.
        let mut moved = 0;
        for (second, count) in &changed.counts {
            if !sent.has(second) && sent.is_near(*second) {
                moved += count.saturating_sub(self.counts.get(second).copied().unwrap_or(0));
            }
        }
        Saving {
            without,
            with,
            added: elsewhere_with.saturating_sub(elsewhere_without).max(moved),
            blamed: sent.count.min(without),
            still_blamed: entry.map_or(0, |entry| self.still_blamed(changed, entry, sent)),
        }
    }

    /// How many requests of `only_source`, or of all sources, were lost in the seconds of `sent`, and in all others.
    fn during_and_outside(&self, sent: &FailedRequests, only_source: Option<TrafficId>) -> (u64, u64) {
        let mut during = 0;
        let mut outside = 0;
        for (second @ (source, _), count) in &self.counts {
            if only_source.is_none_or(|selected| selected == *source) {
                let total = if sent.has(second) { &mut during } else { &mut outside };
                *total += count;
            }
        }
        (during, outside)
    }

    /// How many requests in or near the seconds of `sent` the `changed` run still blames on the entry at a time.
    fn still_blamed(&self, changed: &LossCounts, entry: SimTime, sent: &FailedRequests) -> u64 {
        let mut total = 0;
        for (second, count) in changed.blamed.get(&entry).into_iter().flatten() {
            let was_blamed = self.blamed.get(&entry).is_some_and(|seconds| seconds.contains_key(second));
            // They can also move into the seconds of another incident, in which all requests fail anyway.
            if sent.has(second) || sent.is_near(*second) && !was_blamed {
                total += count;
            }
        }
        total
    }
}

impl Losses<'_> {
    /// What prevents the losses of one reason: for all sources together, or else for each of them.
    fn advice<'r>(
        &self,
        reason: Reason,
        only_source: Option<TrafficId>,
        remedies: &'r [Remedy],
    ) -> Vec<Advice<'r>> {
        if remedies.is_empty() {
            return Vec::new();
        }
        let counts = LossCounts::of(self.run);
        let for_all = self.advice_for(reason, only_source, remedies, &counts);
        let sources = self.sources_of(reason);
        if only_source.is_some()
            || sources.len() < 2
            || for_all.first().is_some_and(|best| best.saving.remaining() == 0)
        {
            return for_all;
        }
        let for_each =
            sources.into_iter().flat_map(|source| self.advice_for(reason, Some(source), remedies, &counts));
        for_each.collect()
    }

    /// The sources whose own requests have failed for a reason.
    fn sources_of(&self, reason: Reason) -> BTreeSet<TrafficId> {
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
        counts: &LossCounts,
    ) -> Vec<Advice<'r>> {
        let fault = reason.blame.entry.and_then(|entry| self.run.recording.census.faults().get(entry));
        let sent = self.failed_requests(reason, source);
        let entry =
            reason.blame.entry.and_then(|entry| self.run.recording.fact(entry)).map(|entry| entry.time);
        let tried: Vec<(&Remedy, Saving)> = remedies
            .iter()
            .filter(|remedy| !fault.is_some_and(|fault| counts.is_accidental(remedy, fault)))
            .filter(|remedy| {
                remedy.losses.health_checked_sources == counts.health_checked_sources
                    || self.depends_on_entry_node(reason)
            })
            .map(|remedy| (remedy, counts.worst_saving(remedy, entry, &sent, source)))
            .collect();
        let mut advice = Vec::new();
        let mut listed = BTreeSet::new();
        for (remedy, saving) in worthwhile_remedies(&tried, fault) {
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

    /// A line for each of the best remedies.
    pub(super) fn advice_lines(
        &self,
        reason: Reason,
        only_source: Option<TrafficId>,
        remedies: &[Remedy],
        text: &mut Text,
    ) {
        let advice = self.advice(reason, only_source, remedies);
        for of_source in advice.chunk_by(|left, right| left.source == right.source) {
            for Advice { source, with, saving: Saving { without, with: left, added, .. }, .. } in
                of_source.iter().take(SHOWN_MAX)
            {
                let name = source
                    .filter(|_| only_source.is_none())
                    .map(|id| self.run.recording.census.names().traffic(id));
                let name = name.map_or_else(String::new, |name| format!("\"{name}\": "));
                let mut line = say!(self.locale, "loss-avoidable", with, left, without, added);
                if left + added > 0 && depends_on_polls(self.run.recording) {
                    line = say!(self.locale, "loss-at-worst", line);
                }
                let line = format!("    {name}{line}");
                text.line(Tone::Good, line);
            }
        }
        if !remedies.is_empty() && advice.iter().all(|advice| advice.saving.remaining() > 0) {
            for note in self.withheld_advice(reason) {
                text.line(Tone::Faint, format!("    {note}"));
            }
        }
    }

    /// A note for each service with data whose requests failed in an update or a fault, where another task might have
    /// answered them.
    fn withheld_advice(&self, reason: Reason) -> BTreeSet<String> {
        let applies =
            reason.update.is_some() || reason.blame.entry.is_some_and(|id| self.faults.find(id).is_some());
        let mut notes = BTreeSet::new();
        for (key, loss) in self.by_key.iter().filter(|(key, _)| applies && key.reason == reason) {
            let service = self.service(key);
            if key.failure.cause() == FailureCause::EntryDown {
                continue;
            }
            let recording = self.run.recording;
            if let Some(mount) = recording.specs.until(service, loss.last_sent).find_map(WritableMount::of) {
                notes.insert(mount.withheld_advice(service, self.locale));
            } else if recording.volumes().state_of(service).is_some() {
                notes.insert(say!(self.locale, "loss-keeps-data", service));
            }
        }
        notes
    }

    /// The best remedy for the losses of one reason and source.
    pub(super) fn best_remedy(&self, key: &LossKey, remedies: &[Remedy]) -> Option<String> {
        let advice = self.advice(key.reason, None, remedies);
        let mut fitting =
            advice.iter().filter(|advice| advice.source.is_none_or(|source| source == key.traffic));
        fitting.next().map(|advice| advice.with.to_owned())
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
    worthwhile.sort_by_key(|(_, saving)| saving.with + saving.added);
    if let Some(&(best, _)) = worthwhile.first().filter(|(_, saving)| saving.remaining() == 0) {
        // What saves only a part is still worth a line if it is simpler.
        worthwhile.retain(|(remedy, saving)| saving.remaining() == 0 || remedy.changes < best.changes);
    }
    if fault.is_some_and(closes_port) {
        // Opening the ports comes before whatever else is then worth doing.
        worthwhile.sort_by_key(|(remedy, _)| remedy.changes);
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
    let losses = Losses::collect(run, Locale::ENGLISH);
    let counts = LossCounts::of(run);
    let keys = losses.by_key.iter().map(|(key, _)| key);
    let cases: BTreeSet<_> =
        keys.flat_map(|key| [(key.reason, None), (key.reason, Some(key.traffic))]).collect();
    let advice =
        cases.into_iter().flat_map(|(reason, source)| losses.advice_for(reason, source, remedies, &counts));
    let advice: Vec<Advice<'_>> = advice.collect();
    remedies.iter().map(|remedy| advice.iter().any(|advice| std::ptr::eq(advice.remedy, remedy))).collect()
}

/// JSON: one object for each reason and each remedy that is worthwhile.
pub(crate) fn remedies_json(run: &Run<'_>, remedies: &[Remedy]) -> Vec<Value> {
    let losses = Losses::collect(run, Locale::ENGLISH);
    let names = run.recording.census.names();
    let object = |reason: Reason, advice: &Advice<'_>| {
        json!({
            "because": losses.heading(reason),
            "source": advice.source.map(|source| names.traffic(source)),
            "with": advice.with,
            "lost": advice.saving.with,
            "instead_of": advice.saving.without,
            "added": advice.saving.added,
        })
    };
    let mut found = Vec::new();
    for reason in losses.reasons() {
        found.extend(losses.advice(reason, None, remedies).iter().map(|advice| object(reason, advice)));
    }
    found
}
