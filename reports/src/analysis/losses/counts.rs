//! The harm in a run, in a form that can be compared with a run that tries a remedy.
use std::borrow::Cow;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::counterfactual::StepLatencies;
use sim_core::model::setup::{Load, Origin};
use sim_core::model::{AppliedFault, ContainerEvent, Fact, Fault, ObjectId, TaskState, TrafficId};

use super::{Remedy, is_call};
use crate::Run;
use crate::analysis::blame::{
    AffectedRequests, Blames, BySecond, Measure, count_slower, late_requests, second_of, slow_answers,
    step_latencies,
};
use crate::analysis::causes::ends_container;
use crate::analysis::impact::Impact;

/// Heartbeats move the end of an outage by up to this much between runs.
const DOWNTIME_NOISE: SimDuration = SimDuration::from_secs(5);

/// Numbers of lost requests by their source and the second in which they were sent. They can be compared between runs of one scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LossCounts {
    counts: BySecond,
    /// The failed, the late and the overdue requests.
    not_in_time: BySecond,
    /// All requests. Empty unless some users wait for each answer, and so send more if answers come sooner.
    sent: BySecond,
    latencies: StepLatencies,
    /// The slow answers of each slow period.
    slow: Vec<AffectedRequests>,
    /// How long each service was unavailable.
    unavailable: SortedMap<String, SimDuration>,
    /// For each service with tasks that have no node at the end, its running and its desired replicas.
    incomplete: SortedMap<String, (u64, u64)>,
    /// The retries that the clients of all sources may make for a request, added up.
    pub(super) retries: u64,
    /// The part of `counts` that is blamed on each command or fault, by the time of that entry.
    blamed: SortedMap<SimTime, BySecond>,
    /// The number of faults that close a port.
    closed_ports: usize,
    /// The number of sources whose load balancer checks the nodes.
    pub(super) health_checked_sources: usize,
    /// The times of faults of hosts, each with the services that had a container there.
    struck: SortedSet<(SimTime, String)>,
    /// Runs of the same change with the polls of proxies at other times.
    others: Vec<LossCounts>,
    /// The periods in which the change only hides an obstacle, so that what it saves there does not count.
    hidden: Vec<Range<SimTime>>,
}

/// What gets worse with a remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Drawback {
    /// More requests of another source fail.
    OthersFail { source: TrafficId, before: u64, after: u64 },
    /// Another service is down for longer.
    DownLonger { service: String, by: SimDuration },
    /// Replicas of a service find no node.
    EndsIncomplete { service: String, running: u64, desired: u64 },
}

pub(super) fn closes_port(fault: &AppliedFault) -> bool {
    matches!(*fault.kind, Fault::Block { .. } | Fault::BlockPackets(_))
}

/// All requests of a run, if their number depends on the answers.
fn sent_in_closed_loop(run: &Run<'_>) -> BySecond {
    let mut sent = BySecond::new();
    if run.view.setup().traffic.iter().any(|source| matches!(source.load, Load::Users { .. })) {
        for (source, tally) in run.view.tallies() {
            sent.extend(tally.seconds().map(|(start, counts)| ((source, second_of(start)), counts.sent)));
        }
    }
    sent
}

/// The services that faults have hit, each with the time: a host with one of its containers failed, or a task was
/// killed.
fn struck_services(recording: &Recording) -> SortedSet<(SimTime, String)> {
    let objects = &recording.census;
    let mut containers = SortedMap::new();
    let mut struck = SortedSet::new();
    let mut stopping = SortedSet::new();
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
        } else if let Some(fault) = record.fact.fault() {
            if matches!(fault, Fault::KillTask { .. }) {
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
pub(crate) struct Saving {
    /// The number of failed requests without the change.
    pub(crate) without: u64,
    /// The number of failed requests with the change.
    pub(crate) with: u64,
    /// How many more requests fail with the change in the other seconds.
    pub(crate) added: u64,
    /// How many more requests are late with the change, if the other numbers count only failures.
    pub(crate) delayed: u64,
    /// The number that is blamed on the reason.
    blamed: u64,
    /// The number that is blamed on its entry with the change. Saving the requests of another reason does not lower it.
    still_blamed: u64,
}

impl Saving {
    /// Compares the counts of `only_source`, or of all sources, before and after a change.
    fn between(
        before: &BySecond,
        after: &BySecond,
        sent: &AffectedRequests,
        only_source: Option<TrafficId>,
    ) -> Self {
        let (without, elsewhere_without) = during_and_outside(before, sent, only_source);
        let (with, elsewhere_with) = during_and_outside(after, sent, only_source);
        // What the change saves of other incidents does not make up for this one, if that has merely moved.
        let mut moved = 0;
        for (second, count) in after {
            if !sent.has(second) && sent.is_near(*second) {
                moved += count.saturating_sub(before.get(second).copied().unwrap_or(0));
            }
        }
        let added = elsewhere_with.saturating_sub(elsewhere_without).max(moved);
        Saving { without, with, added, delayed: 0, blamed: sent.count.min(without), still_blamed: 0 }
    }

    /// How many of the blamed requests are still lost or now late with the change, including the losses that it adds elsewhere.
    pub(crate) fn remaining(self) -> u64 {
        (self.blamed + self.with + self.added).saturating_sub(self.without).max(self.still_blamed)
            + self.delayed
    }

    /// The saving if as many requests had been sent after the change as before.
    pub(super) fn at_equal_throughput(self, [before, after]: [u64; 2]) -> Self {
        Saving { with: (self.with * before).div_ceil(after), ..self }
    }

    /// The impact with the change, and without it.
    pub(super) fn impacts(self) -> (Impact, Impact) {
        (Impact::of_requests(self.remaining()), Impact::of_requests(self.blamed))
    }
}

impl LossCounts {
    /// The losses of a run, which must have kept its facts. Requests that programs send to answer others are left out:
    /// only those that failed because of them count.
    #[must_use]
    pub fn of(run: &Run<'_>) -> Self {
        let mut counts = BySecond::new();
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
        let mut blamed = SortedMap::<_, SortedMap<_, u64>>::new();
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
        let mut not_in_time = counts.clone();
        for (second, late) in late_requests(run.recording) {
            *not_in_time.entry(second).or_default() += late.harmed();
        }
        let services = run.recording.census.services().map(|(_, service)| service);
        let incomplete = services.filter(|service| {
            !service.removed && service.counts.pending > 0 && service.counts.running < service.desired()
        });
        LossCounts {
            counts,
            not_in_time,
            sent: sent_in_closed_loop(run),
            latencies: step_latencies(run.recording),
            slow: slow_answers(run.recording).into_iter().map(|(requests, _)| requests).collect(),
            unavailable: run
                .recording
                .impact()
                .iter()
                .map(|service| (service.name.clone(), service.unavailable_time()))
                .collect(),
            incomplete: incomplete
                .map(|service| (service.name.clone(), (service.counts.running, service.desired())))
                .collect(),
            retries: run.view.setup().traffic.iter().map(|source| u64::from(source.client.retries)).sum(),
            blamed,
            closed_ports,
            health_checked_sources,
            struck: struck_services(run.recording),
            others: Vec::new(),
            hidden: Vec::new(),
        }
    }

    /// Marks the periods in which the change only hides an obstacle.
    #[must_use]
    pub fn hiding(self, hidden: Vec<Range<SimTime>>) -> Self {
        LossCounts { hidden, ..self }
    }

    /// True if the change may be advised against the loss of these requests.
    pub(super) fn competes_for(&self, requests: &AffectedRequests) -> bool {
        let is_mostly_within = |hidden: &Range<SimTime>| {
            let Range { start, end } = requests.period();
            end.min(hidden.end).since(start.max(hidden.start)).times(2) > end.since(start)
        };
        !self.hidden.iter().any(is_mostly_within)
    }

    /// Adds another run of the same change. For each loss, advice promises no more than the worst of them saves.
    #[must_use]
    pub fn or_else(mut self, other: LossCounts) -> Self {
        self.others.push(other);
        self
    }

    /// A copy of these losses in which neighbouring incidents have the counts of the `usual` run. A neighbour is an
    /// incident that lies outside the seconds of `sent` in that run. A poll at another time can move it into those
    /// seconds, with or without the change.
    fn with_neighbours_of(&self, usual: &LossCounts, sent: &AffectedRequests) -> LossCounts {
        let mut copy = self.clone();
        let neighbours = usual.blamed.iter().filter(|(_, lost)| !lost.keys().any(|second| sent.has(second)));
        for second in neighbours.filter_map(|(entry, _)| self.blamed.get(entry)).flat_map(SortedMap::keys) {
            copy.counts.insert(*second, usual.counts.get(second).copied().unwrap_or(0));
            copy.not_in_time.insert(*second, usual.not_in_time.get(second).copied().unwrap_or(0));
        }
        copy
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

    /// What a search for advice minimizes: the requests that were not answered in time or, in a slow period of the `first`
    /// run, slowly.
    #[must_use]
    pub fn harm(&self, first: &LossCounts) -> u64 {
        let mut harm = self.not_in_time.values().sum();
        for period in &first.slow {
            let [slow, counted] = [period.measure, Measure::NotInTime]
                .map(|measure| during_and_outside(&self.by_second(measure), period, None).0);
            harm += slow.saturating_sub(counted);
        }
        harm
    }

    /// How many requests were sent in the seconds of `requests` without and with a remedy, if that lets users send over a
    /// quarter more.
    pub(super) fn rise_in_throughput(
        &self,
        remedy: &Remedy,
        requests: &AffectedRequests,
    ) -> Option<[u64; 2]> {
        let [before, after] =
            [self, &remedy.losses].map(|run| during_and_outside(&run.sent, requests, None).0);
        (before > 0 && after > before + before / 4).then_some([before, after])
    }

    /// True if a remedy makes over a hundredth of some requests fail that were at least answered.
    pub(super) fn gets_more_failures(&self, remedy: &Remedy, requests: &AffectedRequests) -> bool {
        let nearby = |run: &LossCounts| -> u64 {
            run.counts.iter().filter(|(second, _)| requests.is_near(**second)).map(|(_, count)| count).sum()
        };
        let before = nearby(self);
        let tolerance = requests.count / 100 + random_variation(before);
        nearby(&remedy.losses) > before + tolerance || remedy.losses.total() > self.total() + tolerance
    }

    /// False if a measure needs latencies that this run has not recorded.
    pub(super) fn can_count(&self, measure: Measure) -> bool {
        !matches!(measure, Measure::SlowerThan(_)) || !self.latencies.is_empty()
    }

    fn by_second(&self, measure: Measure) -> Cow<'_, BySecond> {
        match measure {
            Measure::Failed => Cow::Borrowed(&self.counts),
            Measure::NotInTime => Cow::Borrowed(&self.not_in_time),
            Measure::SlowerThan(limit) => {
                let mut counts = self.counts.clone();
                for (second, latencies) in &self.latencies {
                    *counts.entry(*second).or_default() += count_slower(latencies, limit);
                }
                Cow::Owned(counts)
            }
        }
    }

    fn failed_by_source(&self) -> SortedMap<TrafficId, u64> {
        let mut failed = SortedMap::new();
        for ((source, _), count) in &self.counts {
            *failed.entry(*source).or_default() += count;
        }
        failed
    }

    /// The price of a remedy: another service is down for longer, or replicas find no node. If the advice counts
    /// only the requests of `only_source`, further failures of the other sources are part of the price.
    pub(super) fn drawbacks(&self, remedy: &Remedy, only_source: Option<TrafficId>) -> Vec<Drawback> {
        let mut drawbacks = Vec::new();
        if let Some(advised) = only_source {
            let failed_before = self.failed_by_source();
            for (source, after) in remedy.losses.failed_by_source() {
                let before = failed_before.get(&source).copied().unwrap_or(0);
                if source != advised && after > before + random_variation(before) {
                    drawbacks.push(Drawback::OthersFail { source, before, after });
                }
            }
        }
        for (service, time) in &remedy.losses.unavailable {
            let longer = time.saturating_sub(self.unavailable.get(service).copied().unwrap_or_default());
            if *service != remedy.service && longer > DOWNTIME_NOISE {
                drawbacks.push(Drawback::DownLonger { service: service.clone(), by: longer });
            }
        }
        for (service, &(running, desired)) in &remedy.losses.incomplete {
            if !self.incomplete.contains_key(service) {
                drawbacks.push(Drawback::EndsIncomplete { service: service.clone(), running, desired });
            }
        }
        drawbacks
    }

    /// True if a change avoids the losses of a fault only because its tasks happen to be elsewhere: it leaves closed ports
    /// closed, or the hosts that fail no longer have a task of the service.
    pub(super) fn is_accidental(&self, remedy: &Remedy, fault: &AppliedFault) -> bool {
        let struck = (fault.time, remedy.service.clone());
        match closes_port(fault) {
            true => remedy.losses.closed_ports == self.closed_ports,
            false => self.struck.contains(&struck) && !remedy.losses.struck.contains(&struck),
        }
    }

    /// The smallest saving among the runs of a remedy, which differ in the times at which proxies poll.
    pub(super) fn worst_saving(
        &self,
        remedy: &Remedy,
        entry: Option<SimTime>,
        sent: &AffectedRequests,
        only_source: Option<TrafficId>,
    ) -> Saving {
        let mut worst = self.saving(&remedy.losses, entry, sent, only_source);
        for other_run in &remedy.losses.others {
            let losses = other_run.with_neighbours_of(&remedy.losses, sent);
            let saving = self.saving(&losses, entry, sent, only_source);
            if (saving.with + saving.delayed, saving.remaining())
                > (worst.with + worst.delayed, worst.remaining())
            {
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
        sent: &AffectedRequests,
        only_source: Option<TrafficId>,
    ) -> Saving {
        let by = |measure| {
            Saving::between(&self.by_second(measure), &changed.by_second(measure), sent, only_source)
        };
        let mut saving = by(sent.measure);
        saving.still_blamed = entry.map_or(0, |entry| self.still_blamed(changed, entry, sent));
        if sent.measure == Measure::Failed {
            let all = by(Measure::NotInTime);
            let late_before = all.without - saving.without;
            saving.delayed = (all.with + all.added).saturating_sub(saving.with + saving.added + late_before);
        }
        saving
    }

    /// How many requests in or near the seconds of `sent` the `changed` run still blames on the entry at a time.
    fn still_blamed(&self, changed: &LossCounts, entry: SimTime, sent: &AffectedRequests) -> u64 {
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

/// How much a number of failed requests can rise by chance, because each change moves which requests meet a fault: two
/// standard deviations of the difference between two runs.
fn random_variation(failed: u64) -> u64 {
    2 * (2 * failed).isqrt()
}

/// How many requests of `only_source`, or of all sources, were lost in the seconds of `sent`, and in all others.
fn during_and_outside(
    counts: &BySecond,
    sent: &AffectedRequests,
    only_source: Option<TrafficId>,
) -> (u64, u64) {
    let mut during = 0;
    let mut outside = 0;
    for (second @ (source, _), count) in counts {
        if only_source.is_none_or(|selected| selected == *source) {
            let total = if sent.has(second) { &mut during } else { &mut outside };
            *total += count;
        }
    }
    (during, outside)
}
