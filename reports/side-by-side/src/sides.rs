//! The series and events of one run, in terms that fit both systems.
mod kubernetes;
mod sentences;
mod swarm;

use reports::phrases;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};

pub(crate) use self::sentences::Narrator;
use crate::words::{HAS, IS, Sentence, Verb, Weight};

/// Losses that are further apart than this many seconds are told separately.
const LOSS_GAP_SECONDS: u64 = 5;
/// Old containers can still stop for this long after an update has ended.
const LAST_STOP: SimDuration = SimDuration::from_secs(1);
/// A sentence names at most this many nodes.
const NODES_NAMED_MAX: usize = 4;

/// The run of one system, with its services and sources of requests by name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Side {
    pub(crate) services: SortedMap<String, ServiceRun>,
    pub(crate) sources: SortedMap<String, SourceRun>,
    /// What the story tells, in order.
    pub(crate) events: Vec<(SimTime, Sentence)>,
    pub(crate) ended: SimTime,
}

/// A step function over time: every change of a number, with its new value. It begins at zero.
#[derive(Clone, Debug, Default)]
pub(crate) struct Series(pub(crate) Vec<(SimTime, u64)>);

/// A span of time in which a [`Series`] is constant.
pub(crate) struct Interval {
    pub(crate) from: SimTime,
    pub(crate) to: SimTime,
    pub(crate) value: u64,
}

impl Series {
    /// Appends a change. Of several values at one instant, the last one counts.
    pub(crate) fn set(&mut self, time: SimTime, value: u64) {
        self.0.pop_if(|(last, _)| *last == time);
        if self.last() != value {
            self.0.push((time, value));
        }
    }

    pub(crate) fn last(&self) -> u64 {
        self.0.last().map_or(0, |(_, value)| *value)
    }

    pub(crate) fn at(&self, time: SimTime) -> u64 {
        self.0[..self.0.partition_point(|(since, _)| *since <= time)].last().map_or(0, |(_, value)| *value)
    }

    /// The lowest value in `from..to`.
    pub(crate) fn lowest(&self, from: SimTime, to: SimTime) -> u64 {
        let later = &self.0[self.0.partition_point(|(since, _)| *since <= from)..];
        later
            .iter()
            .take_while(|(since, _)| *since < to)
            .map(|(_, value)| *value)
            .fold(self.at(from), u64::min)
    }

    /// The intervals between the changes, from the first change until `end`.
    pub(crate) fn intervals(&self, end: SimTime) -> impl Iterator<Item = Interval> {
        let ends = self.0.iter().skip(1).map(|(time, _)| *time).chain([end]);
        self.0.iter().zip(ends).map(|(&(from, value), to)| Interval { from, to, value })
    }
}

/// The replicas of a service.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServiceRun {
    pub(crate) is_job: bool,
    pub(crate) desired: Series,
    pub(crate) serving: Series,
    /// Replicas that have served, are still wanted, and do not serve.
    pub(crate) lost: Series,
    /// The tasks or pods that were created.
    pub(crate) created: u64,
    /// The tasks or pods that have not ended, as far as the control plane knows.
    pub(crate) existing: Series,
    pub(crate) starts: u64,
    pub(crate) completions: u64,
    /// True if its disruption budget has held up a drain.
    pub(crate) was_protected: bool,
    /// When a container last had to wait for its image.
    pub(crate) last_pull: Option<SimTime>,
    /// True if it ends with containers that fail again and again.
    pub(crate) keeps_failing: bool,
    /// True if a container has ended by itself, or for its probe, while an update went on.
    pub(crate) fails_in_update: bool,
    /// The running containers on each host that has had one, by the index of the host.
    pub(crate) containers: SortedMap<usize, u64>,
    /// Its latest update.
    pub(crate) update: Option<Update>,
    /// Every start and end of a container, in order of time.
    changes: Vec<ContainerChange>,
    /// The spans of all updates.
    pub(crate) updates: Vec<(SimTime, SimTime)>,
}

/// The start or the end of a container.
#[derive(Clone, Copy, Debug)]
struct ContainerChange {
    time: SimTime,
    host: usize,
    is_start: bool,
}

impl ContainerChange {
    /// Updates a count of running containers.
    fn apply(self, count: &mut u64) {
        *count = if self.is_start { *count + 1 } else { count.saturating_sub(1) };
    }

    fn delta(self) -> i64 {
        if self.is_start { 1 } else { -1 }
    }
}

/// How an update went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Update {
    Unfinished,
    Paused,
    RolledBack,
    /// From its beginning until the last new replica served.
    Took(SimDuration),
}

/// The requests of a source.
#[derive(Clone, Debug, Default)]
pub(crate) struct SourceRun {
    /// The service that its requests are meant for.
    pub(crate) service: String,
    pub(crate) sent: u64,
    /// How many requests were lost, by the second in which they were sent.
    pub(crate) lost: SortedMap<u64, u64>,
    /// How many requests were lost, by second and reason. The reason is empty if other lines of the story give it.
    pub(crate) reasons: SortedMap<(u64, &'static str), u64>,
    /// When the source stops sending.
    pub(crate) ends: SimTime,
}

impl SourceRun {
    /// The most frequent reason for losses in the seconds `from..to`.
    fn main_reason(&self, from: u64, to: u64) -> &'static str {
        let mut counts: SortedMap<&str, u64> = SortedMap::new();
        for ((_, reason), lost) in self.reasons.range((from, "")..(to, "")) {
            *counts.entry(reason).or_default() += lost;
        }
        counts.into_iter().max_by_key(|(_, lost)| *lost).map_or("", |(reason, _)| reason)
    }

    /// A sentence for each stretch of time in which this source lost requests.
    fn loss_events(&self, name: &str, run_end: SimTime) -> Vec<(SimTime, Sentence)> {
        let losses: Vec<(u64, u64)> = self.lost.iter().map(|(second, lost)| (*second, *lost)).collect();
        let mut events = Vec::new();
        for stretch in losses.chunk_by(|(previous, _), (next, _)| next - previous <= LOSS_GAP_SECONDS) {
            let from = stretch[0].0;
            let to = stretch[stretch.len() - 1].0 + 1;
            let lost = reports::counted(stretch.iter().map(|(_, lost)| lost).sum(), "request");
            let is_over = SimTime::from_secs(to + 1) < self.ends.min(run_end);
            let end = if is_over { "" } else { ", to its end" };
            let reason = self.main_reason(from, to);
            let sentence = Sentence::new(name, Verb("loses", "lose"), format!(" requests{reason}"))
                .with_weight(Weight::Helpful)
                .or_alone(format!("traffic {name} loses {lost} in {} s{end}{reason}", to - from));
            // Requests that were sent just before a fault are lost to it too.
            events.push((SimTime::from_secs(from + 1).min(run_end), sentence));
        }
        events
    }
}

impl ServiceRun {
    fn count_container(&mut self, time: SimTime, host: usize, is_start: bool) {
        let change = ContainerChange { time, host, is_start };
        change.apply(self.containers.entry(host).or_default());
        self.changes.push(change);
    }

    fn count_existing(&mut self, time: SimTime, exists: bool) {
        let count = self.existing.last();
        self.existing.set(time, if exists { count + 1 } else { count.saturating_sub(1) });
    }

    fn begin_update(&mut self, time: SimTime) {
        self.end_update(time, Update::Unfinished);
        self.updates.push((time, SimTime::FAR_FUTURE));
    }

    fn end_update(&mut self, time: SimTime, update: Update) {
        if let Some((_, ended)) = self.updates.last_mut() {
            *ended = time.min(*ended);
        }
        self.update = Some(update);
    }

    /// True if more containers have run at once than there were replicas.
    pub(crate) fn had_surplus(&self) -> bool {
        let mut running = 0_u64;
        self.changes.iter().any(|change| {
            change.apply(&mut running);
            change.is_start && running > self.desired.at(change.time)
        })
    }

    /// The most containers that each host has run at once.
    pub(crate) fn peak_containers(&self) -> SortedMap<usize, u64> {
        let mut counts = SortedMap::<usize, (u64, u64)>::new();
        for change in &self.changes {
            let (count, peak) = counts.entry(change.host).or_default();
            change.apply(count);
            *peak = (*peak).max(*count);
        }
        counts.into_iter().map(|(host, (_, peak))| (host, peak)).collect()
    }

    /// The hosts that run a container just before a time.
    pub(crate) fn hosts_at(&self, time: SimTime) -> SortedSet<usize> {
        let mut counts = SortedMap::<usize, i64>::new();
        for change in self.changes.iter().take_while(|change| change.time < time) {
            *counts.entry(change.host).or_default() += change.delta();
        }
        counts.into_iter().filter(|(_, count)| *count > 0).map(|(host, _)| host).collect()
    }

    /// The times of the `disruptions` whose host ran a container of this service. They must come in order of time.
    pub(crate) fn hit_times(
        &self,
        disruptions: impl Iterator<Item = (SimTime, usize)>,
    ) -> SortedSet<SimTime> {
        let mut changes = self.changes.iter().peekable();
        let mut counts = SortedMap::<usize, i64>::new();
        let mut times = SortedSet::new();
        for (time, host) in disruptions {
            while let Some(change) = changes.next_if(|change| change.time < time) {
                *counts.entry(change.host).or_default() += change.delta();
            }
            if counts.get(&host).is_some_and(|count| *count > 0) {
                times.insert(time);
            }
        }
        times
    }

    /// When all replicas have first served.
    pub(crate) fn first_fully_serving(&self) -> Option<SimTime> {
        self.serving
            .0
            .iter()
            .find(|(time, serving)| *serving >= self.desired.at(*time).max(1))
            .map(|(time, _)| *time)
    }

    /// True if it has never served, or has later been without any replica.
    pub(crate) fn was_down(&self) -> bool {
        !self.is_job && (self.serving.0.is_empty() || self.serving.0.iter().any(|(_, serving)| *serving == 0))
    }

    /// True if an update was under way at `time`, or had ended at most [`LAST_STOP`] before.
    pub(crate) fn is_updating_at(&self, time: SimTime) -> bool {
        let begun = &self.updates[..self.updates.partition_point(|(began, _)| *began <= time)];
        begun.last().is_some_and(|(_, ended)| time <= *ended + LAST_STOP)
    }

    /// When the update that is under way began. `None` if there is none.
    fn update_began(&self) -> Option<SimTime> {
        self.updates.last().filter(|(_, ended)| *ended == SimTime::FAR_FUTURE).map(|(began, _)| *began)
    }

    /// A sentence for each moment outside of updates from which all replicas serve, with where they run.
    fn all_serving_events(
        &self,
        name: &str,
        host_name: &dyn Fn(usize) -> String,
    ) -> Vec<(SimTime, Sentence)> {
        let mut changes = self.changes.iter().peekable();
        let mut hosts = SortedMap::<usize, u64>::new();
        let mut events = Vec::new();
        let mut before = 0;
        for (time, serving) in self.serving.0.iter().copied() {
            while let Some(change) = changes.next_if(|change| change.time <= time) {
                change.apply(hosts.entry(change.host).or_default());
            }
            let update = self.updates[..self.updates.partition_point(|(began, _)| *began <= time)].last();
            let is_complete = serving > 0 && serving == self.desired.at(time) && serving != before;
            before = serving;
            if is_complete && update.is_none_or(|(_, ended)| *ended < time) {
                let used: Vec<usize> =
                    hosts.iter().filter(|(_, count)| **count > 0).map(|(host, _)| *host).collect();
                let place = match used.len() {
                    // Some containers are stopping, or do not serve yet.
                    _ if hosts.values().sum::<u64>() > serving => String::new(),
                    count if count > NODES_NAMED_MAX => format!(", on {count} nodes"),
                    _ => format!(", on {}", phrases::list(used.into_iter().map(host_name))),
                };
                let weight = if events.is_empty() { Weight::Minor } else { Weight::Main };
                let sentence = Sentence::new(name, HAS, " all replicas serving").with_weight(weight);
                events
                    .push((time, sentence.or_alone(format!("{name}: {serving} of {serving} serve{place}"))));
            }
        }
        events
    }
}

impl Side {
    /// The run of the service with this name, which is added if it is new.
    fn service(&mut self, name: &str) -> &mut ServiceRun {
        if !self.services.contains_key(name) {
            self.services.insert(name.to_owned(), ServiceRun::default());
        }
        self.services.get_mut(name).expect("it was just added")
    }

    /// The service that a subject such as `web`, `web.2` or `web-2` belongs to.
    pub(crate) fn service_of<'a>(&self, subject: &'a str) -> Option<&'a str> {
        let prefixes = subject.rmatch_indices('.').chain(subject.rmatch_indices('-').take(1));
        let mut names = [subject].into_iter().chain(prefixes.map(|(end, _)| &subject[..end]));
        names.find(|name| self.services.contains_key(*name))
    }

    /// Adds the events that follow from the numbers, and puts all in order.
    fn finish(mut self, host_name: &dyn Fn(usize) -> String) -> Self {
        for (name, service) in self.services.iter().filter(|(_, service)| !service.is_job) {
            self.events.extend(service.all_serving_events(name, host_name));
            if service.update_began().is_some() && service.desired.last() > 0 {
                self.events.push((self.ended, Sentence::new(name, IS, " still being updated")));
            }
        }
        for (name, source) in &self.sources {
            self.events.extend(source.loss_events(name, self.ended));
        }
        self.events.sort_indirect_by_key(|(time, _)| *time);
        self
    }
}
