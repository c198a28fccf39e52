//! The series and events of one run, in terms that fit both systems.
mod kubernetes;
mod sentences;
mod swarm;

use std::collections::{BTreeMap, BTreeSet};

use reports::phrases;
use sim_core::kernel::{SimDuration, SimTime};

pub(crate) use self::sentences::Narrator;
use crate::words::{HAS, IS, Sentence, Verb, Weight};

/// Losses that are further apart than this many seconds are told separately.
const LOSS_GAP_SECONDS: u64 = 5;
/// Old containers can still stop for this long after an update has ended.
const LAST_STOP: SimDuration = SimDuration::from_secs(1);
/// A sentence names at most this many nodes.
const NODES_NAMED_MAX: usize = 4;

/// One run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Side {
    pub(crate) services: BTreeMap<String, ServiceRun>,
    pub(crate) sources: BTreeMap<String, SourceRun>,
    /// What the story tells, in order.
    pub(crate) events: Vec<(SimTime, Sentence)>,
    pub(crate) ended: SimTime,
}

/// Every change of a number. It begins at zero.
#[derive(Clone, Debug, Default)]
pub(crate) struct Series(pub(crate) Vec<(SimTime, u64)>);

impl Series {
    /// Of several values at one instant, the last one counts.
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

    /// The lowest value from one time until before another.
    pub(crate) fn lowest(&self, from: SimTime, to: SimTime) -> u64 {
        let later = &self.0[self.0.partition_point(|(since, _)| *since <= from)..];
        later
            .iter()
            .take_while(|(since, _)| *since < to)
            .map(|(_, value)| *value)
            .fold(self.at(from), u64::min)
    }

    /// The spans in which it is constant, each with its value.
    pub(crate) fn steps(&self, end: SimTime) -> impl Iterator<Item = (SimTime, SimTime, u64)> {
        let ends = self.0.iter().skip(1).map(|(time, _)| *time).chain([end]);
        self.0.iter().zip(ends).map(|((from, value), to)| (*from, to, *value))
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
    pub(crate) containers: BTreeMap<usize, u64>,
    /// Its latest update.
    pub(crate) update: Option<Update>,
    /// The host of each container that has started or ended, for sentences about the past.
    changes: Vec<(SimTime, usize, bool)>,
    /// The spans of all updates.
    pub(crate) updates: Vec<(SimTime, SimTime)>,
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
    /// The lost ones, by the second in which they were sent.
    pub(crate) lost: BTreeMap<u64, u64>,
    /// Why they were lost, by the same seconds, unless the story says so anyway.
    pub(crate) reasons: BTreeMap<(u64, &'static str), u64>,
    /// When the source stops sending.
    pub(crate) ends: SimTime,
}

impl SourceRun {
    /// The most frequent reason from one second until before another.
    fn main_reason(&self, from: u64, to: u64) -> &'static str {
        let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
        for ((_, reason), lost) in self.reasons.range((from, "")..(to, "")) {
            *counts.entry(reason).or_default() += lost;
        }
        counts.into_iter().max_by_key(|(_, lost)| *lost).map_or("", |(reason, _)| reason)
    }
}

impl ServiceRun {
    fn count_container(&mut self, time: SimTime, host: usize, runs: bool) {
        let count = self.containers.entry(host).or_default();
        *count = if runs { *count + 1 } else { count.saturating_sub(1) };
        self.changes.push((time, host, runs));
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
        self.updates.last_mut().into_iter().for_each(|(_, ended)| *ended = time.min(*ended));
        self.update = Some(update);
    }

    /// True if more containers have run at once than there were replicas.
    pub(crate) fn had_surplus(&self) -> bool {
        let mut running = 0_u64;
        self.changes.iter().any(|(time, _, runs)| {
            running = if *runs { running + 1 } else { running.saturating_sub(1) };
            *runs && running > self.desired.at(*time)
        })
    }

    /// The most containers that each host has run at once.
    pub(crate) fn peaks(&self) -> BTreeMap<usize, u64> {
        let mut counts = BTreeMap::<usize, (u64, u64)>::new();
        for (_, host, runs) in &self.changes {
            let (count, peak) = counts.entry(*host).or_default();
            *count = if *runs { *count + 1 } else { count.saturating_sub(1) };
            *peak = (*peak).max(*count);
        }
        counts.into_iter().map(|(host, (_, peak))| (host, peak)).collect()
    }

    /// The hosts that run a container just before a time.
    pub(crate) fn hosts_at(&self, time: SimTime) -> BTreeSet<usize> {
        let mut counts = BTreeMap::<usize, i64>::new();
        for (_, host, runs) in self.changes.iter().take_while(|(at, ..)| *at < time) {
            *counts.entry(*host).or_default() += if *runs { 1 } else { -1 };
        }
        counts.into_iter().filter(|(_, count)| *count > 0).map(|(host, _)| host).collect()
    }

    /// The times at which one of these hosts ran a container. They are in order of time.
    pub(crate) fn hits(&self, hits: impl Iterator<Item = (SimTime, usize)>) -> BTreeSet<SimTime> {
        let (mut changes, mut counts) = (self.changes.iter().peekable(), BTreeMap::<usize, i64>::new());
        let is_met = |(time, host): &(SimTime, usize)| {
            while let Some((_, own, runs)) = changes.next_if(|(at, ..)| at < time) {
                *counts.entry(*own).or_default() += if *runs { 1 } else { -1 };
            }
            counts.get(host).is_some_and(|count| *count > 0)
        };
        hits.filter(is_met).map(|(time, _)| time).collect()
    }

    /// When all replicas have first served.
    pub(crate) fn first_complete(&self) -> Option<SimTime> {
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

    pub(crate) fn is_updated_at(&self, time: SimTime) -> bool {
        let begun = &self.updates[..self.updates.partition_point(|(began, _)| *began <= time)];
        begun.last().is_some_and(|(_, ended)| time <= *ended + LAST_STOP)
    }

    fn update_began(&self) -> Option<SimTime> {
        self.updates.last().filter(|(_, ended)| *ended == SimTime::FAR_FUTURE).map(|(began, _)| *began)
    }

    /// The moments outside of updates from which all replicas serve, with where they run.
    fn complete(&self, name: &str, host_name: &dyn Fn(usize) -> String) -> Vec<(SimTime, Sentence)> {
        let (mut changes, mut hosts) = (self.changes.iter().peekable(), BTreeMap::<usize, u64>::new());
        let (mut events, mut before) = (Vec::new(), 0);
        for (time, serving) in self.serving.0.iter().copied() {
            while let Some((_, host, runs)) = changes.next_if(|(at, ..)| *at <= time) {
                let count = hosts.entry(*host).or_default();
                *count = if *runs { *count + 1 } else { count.saturating_sub(1) };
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
                let sentence = Sentence::new(name, HAS, " all replicas serving").weighing(weight);
                events
                    .push((time, sentence.or_alone(format!("{name}: {serving} of {serving} serve{place}"))));
            }
        }
        events
    }
}

impl Side {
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
            self.events.extend(service.complete(name, host_name));
            if service.update_began().is_some() && service.desired.last() > 0 {
                self.events.push((self.ended, Sentence::new(name, IS, " still being updated")));
            }
        }
        for (name, source) in &self.sources {
            let seconds: Vec<(u64, u64)> =
                source.lost.iter().map(|(second, lost)| (*second, *lost)).collect();
            for stretch in seconds.chunk_by(|one, next| next.0 - one.0 <= LOSS_GAP_SECONDS) {
                let (from, to) = (stretch[0].0, stretch[stretch.len() - 1].0 + 1);
                let (lost, seconds) = (stretch.iter().map(|(_, lost)| lost).sum(), to - from);
                let is_over = SimTime::from_secs(to + 1) < source.ends.min(self.ended);
                let (end, lost) =
                    (if is_over { "" } else { ", to its end" }, reports::counted(lost, "request"));
                let reason = source.main_reason(from, to);
                let sentence = Sentence::new(name, Verb("loses", "lose"), format!(" requests{reason}"))
                    .weighing(Weight::Helpful);
                let alone = format!("traffic {name} loses {lost} in {seconds} s{end}{reason}");
                // Requests that were sent just before a fault are lost to it too.
                self.events.push((SimTime::from_secs(from + 1).min(self.ended), sentence.or_alone(alone)));
            }
        }
        self.events.sort_by_key(|(time, _)| *time);
        self
    }
}
