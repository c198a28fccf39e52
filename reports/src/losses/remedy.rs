//! What would have prevented lost requests, measured in further runs of the scenario.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::internal::{FaultKind, Faults};
use sim_core::kernel::SimTime;
use sim_core::model::setup::Load;
use sim_core::model::{CommandId, ContainerEvent, Fact, FailureCause, ObjectId, TaskState, TrafficId};

use super::{Key, Losses, Reason, WritableMount};
use crate::Run;
use crate::causes::{Shortage, ends_container};
use crate::impact::Impact;
use crate::locale::Locale;
use crate::say;
use crate::text::{Text, Tone};

/// Maximum number of remedies for the same losses. JSON has all.
const SHOWN_MAX: usize = 2;

/// Changes to the scenario, and the requests that were lost with them.
#[derive(Clone, Debug)]
pub struct Remedy {
    /// The changes in words, such as `--update-order start-first`.
    pub with: String,
    /// The same, with the service that they concern.
    pub with_service: String,
    /// The service, or the one whose clients change.
    pub service: String,
    /// The weight of the changes, usually their number. Of two remedies that save the same, the one with fewer changes is shown.
    pub changes: usize,
    /// What was lost with the changes.
    pub losses: LossCounts,
}

/// A remedy that saves requests of one reason.
struct Advice<'r> {
    /// The source whose requests it saves; none: all.
    source: Option<TrafficId>,
    with: &'r str,
    saving: Saving,
}

/// Numbers of lost requests by what led to them. They can be compared between runs of one scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LossCounts {
    counts: Vec<LossCount>,
    /// The number of faults that close a port.
    blocks: usize,
    /// The times of faults of hosts, each with the services that had a container there.
    struck: BTreeSet<(SimTime, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LossCount {
    occasion: Occasion,
    traffic: TrafficId,
    count: u64,
}

/// What led to losses, in terms that are the same in each run of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Occasion {
    /// An update of a service, and the command that started it.
    Update(String, Option<CommandId>),
    Command(CommandId),
    /// A group of faults: their time, and the first of them.
    Fault(SimTime, Arc<FaultKind>),
    Memory(Shortage),
    Start,
}

impl Occasion {
    fn is_closed_port(&self) -> bool {
        matches!(self, Occasion::Fault(_, fault) if matches!(**fault, FaultKind::Block { .. } | FaultKind::BlockPackets(_)))
    }
}

/// The times of faults of hosts, each with the services that had a container there; and those of killed tasks.
fn struck_services(recording: &Recording) -> BTreeSet<(SimTime, String)> {
    let objects = &recording.census;
    let (mut containers, mut struck) = (BTreeMap::new(), BTreeSet::new());
    let (mut stopping, mut killed_at) = (BTreeSet::new(), None);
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

/// The requests that one reason cost without and with a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Saving {
    /// The number without the change.
    without: u64,
    /// The number with the change. It includes requests that are then lost for another reason.
    with: u64,
}

impl Saving {
    /// The impact with the change, and without it.
    fn impacts(self) -> (Impact, Impact) {
        (Impact::of_requests(self.with), Impact::of_requests(self.without))
    }
}

impl LossCounts {
    /// The losses of a run, which must have kept its facts. Requests that programs send to answer others are left out:
    /// only those that failed because of them count.
    #[must_use]
    pub fn of(run: &Run<'_>) -> Self {
        let losses = Losses::collect(run, Locale::ENGLISH);
        let sources = &run.view.setup().traffic;
        let is_call = |key: &Key| sources[key.traffic.index()].load == Load::OnDemand;
        let from_users = losses.by_key.iter().filter(|(key, _)| !is_call(key));
        let counts = from_users.map(|(key, loss)| LossCount {
            occasion: losses.occasion(key.reason),
            traffic: key.traffic,
            count: loss.count,
        });
        let faults = run.recording.census.faults().all().iter();
        let blocks = faults
            .filter(|fault| matches!(*fault.kind, FaultKind::Block { .. } | FaultKind::BlockPackets(_)))
            .count();
        LossCounts { counts: counts.collect(), blocks, struck: struck_services(run.recording) }
    }

    /// True if nothing was lost.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.counts.is_empty()
    }

    /// The number of all lost requests.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.counts.iter().map(|entry| entry.count).sum()
    }

    /// True if a change avoids the losses of a fault only because its tasks happen to be elsewhere: it leaves closed ports
    /// closed, or the hosts that fail no longer have a task of the service.
    fn is_accidental(&self, remedy: &Remedy, occasion: &Occasion) -> bool {
        let Occasion::Fault(time, _) = occasion else { return false };
        let struck = (*time, remedy.service.clone());
        occasion.is_closed_port() && remedy.losses.blocks == self.blocks
            || !occasion.is_closed_port()
                && self.struck.contains(&struck)
                && !remedy.losses.struck.contains(&struck)
    }

    /// What a change saves of the losses on one occasion, of all sources or one.
    fn saving(&self, changed: &LossCounts, occasion: &Occasion, of: Option<TrafficId>) -> Saving {
        let (without, others_without) = self.count(occasion, of);
        let (with, others_with) = changed.count(occasion, of);
        Saving { without, with: with + others_with.saturating_sub(others_without) }
    }

    /// The losses on one occasion, and on all others.
    fn count(&self, wanted: &Occasion, of: Option<TrafficId>) -> (u64, u64) {
        let (mut here, mut elsewhere) = (0, 0);
        for LossCount { occasion, traffic, count } in &self.counts {
            if of.is_none_or(|of| of == *traffic) {
                *if occasion == wanted { &mut here } else { &mut elsewhere } += count;
            }
        }
        (here, elsewhere)
    }
}

impl Losses<'_> {
    fn occasion(&self, reason: Reason) -> Occasion {
        let recording = self.run.recording;
        let command_of = |id| {
            let Fact::Command { command, .. } = recording.fact(id)?.fact else { return None };
            Some(command)
        };
        match reason {
            Reason::Start => Occasion::Start,
            Reason::Update(index) => {
                let update = &self.updates[index];
                let name = recording.census.service_name(update.service);
                Occasion::Update(name, update.first_command().and_then(command_of))
            }
            Reason::Origin(id) | Reason::Need(id, _) => match recording.census.faults().get(id) {
                Some(fault) => Occasion::Fault(fault.time, Arc::clone(&fault.kind)),
                None => command_of(id).map_or(Occasion::Start, Occasion::Command),
            },
            Reason::Memory(shortage) => Occasion::Memory(shortage),
        }
    }

    /// What prevents the losses of one reason: for all sources together, or else for each of them.
    fn advice<'r>(&self, reason: Reason, of: Option<TrafficId>, remedies: &'r [Remedy]) -> Vec<Advice<'r>> {
        if remedies.is_empty() {
            return Vec::new();
        }
        let counts = LossCounts::of(self.run);
        let for_all = self.advice_for(reason, of, remedies, &counts);
        let lost = self.by_key.iter().filter(|(key, _)| key.reason == reason && key.via.is_none());
        let sources: BTreeSet<TrafficId> = lost.map(|(key, _)| key.traffic).collect();
        if of.is_some() || sources.len() < 2 || for_all.first().is_some_and(|best| best.saving.with == 0) {
            return for_all;
        }
        let for_each =
            sources.into_iter().flat_map(|source| self.advice_for(reason, Some(source), remedies, &counts));
        for_each.collect()
    }

    /// The worthwhile remedies for the losses of one reason, the best first.
    fn advice_for<'r>(
        &self,
        reason: Reason,
        source: Option<TrafficId>,
        remedies: &'r [Remedy],
        counts: &LossCounts,
    ) -> Vec<Advice<'r>> {
        let occasion = self.occasion(reason);
        let saving = |remedy: &'r Remedy| (remedy, counts.saving(&remedy.losses, &occasion, source));
        let all: Vec<(&Remedy, Saving)> =
            remedies.iter().filter(|remedy| !counts.is_accidental(remedy, &occasion)).map(saving).collect();
        let is_needed = |(remedy, saving): &&(&Remedy, Saving)| {
            let mut smaller = all.iter().filter(|(other, _)| other.changes < remedy.changes);
            let (after, before) = saving.impacts();
            after.helps(before) && !smaller.any(|(_, other)| other.impacts().0.can_replace(after, before))
        };
        let mut found: Vec<&(&Remedy, Saving)> = all.iter().filter(is_needed).collect();
        found.sort_by_key(|(_, saving)| saving.with);
        if let Some((best, Saving { with: 0, .. })) = found.first() {
            // What saves only a part is still worth a line if it is simpler.
            let most = best.changes;
            found.retain(|(remedy, saving)| saving.with == 0 || remedy.changes < most);
        }
        if occasion.is_closed_port() {
            // Opening the ports comes before whatever else is then worth doing.
            found.sort_by_key(|(remedy, _)| remedy.changes);
        }
        let setup = self.run.view.setup();
        let is_of_service = |remedy: &Remedy| {
            let lost = self.by_key.iter().filter(|(key, _)| key.reason == reason);
            let mut lost = lost.filter(|(key, _)| source.is_none_or(|source| source == key.traffic));
            lost.all(|(key, _)| match key.at_proxy {
                Some(_) => self.service(key) == remedy.service,
                None => setup.traffic[key.traffic.index()].service == remedy.service,
            })
        };
        let advice = |(remedy, saving): &(&'r Remedy, Saving)| {
            let with = if is_of_service(remedy) { &remedy.with } else { &remedy.with_service };
            Advice { source, with, saving: *saving }
        };
        let mut advice: Vec<Advice<'r>> = found.into_iter().map(advice).collect();
        // The same change to the nodes may have been tried for several services.
        let mut listed = BTreeSet::new();
        advice.retain(|advice| listed.insert(advice.with));
        advice
    }

    /// A line for each of the best remedies.
    pub(super) fn advice_lines(
        &self,
        reason: Reason,
        of: Option<TrafficId>,
        remedies: &[Remedy],
        text: &mut Text,
    ) {
        let advice = self.advice(reason, of, remedies);
        for one_source in advice.chunk_by(|left, right| left.source == right.source) {
            for Advice { source, with, saving: Saving { without, with: left } } in
                one_source.iter().take(SHOWN_MAX)
            {
                let name =
                    source.filter(|_| of.is_none()).map(|id| self.run.recording.census.names().traffic(id));
                let name = name.map_or_else(String::new, |name| format!("\"{name}\": "));
                let line = format!("    {name}{}", say!(self.locale, "loss-avoidable", with, left, without));
                text.line(Tone::Good, line);
            }
        }
        if !remedies.is_empty() && advice.iter().all(|advice| advice.saving.with > 0) {
            for note in self.withheld_advice(reason) {
                text.line(Tone::Faint, format!("    {note}"));
            }
        }
    }

    /// A note for each service with data whose requests failed in an update or a fault, where another task might have
    /// answered them.
    fn withheld_advice(&self, reason: Reason) -> BTreeSet<String> {
        let applies = match reason {
            Reason::Update(_) => true,
            Reason::Origin(id) => self.faults.find(id).is_some(),
            Reason::Need(..) | Reason::Memory(_) | Reason::Start => false,
        };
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
    pub(super) fn best_remedy(&self, key: &Key, remedies: &[Remedy]) -> Option<String> {
        let advice = self.advice(key.reason, None, remedies);
        let mut fitting =
            advice.iter().filter(|advice| advice.source.is_none_or(|source| source == key.traffic));
        fitting.next().map(|advice| advice.with.to_owned())
    }
}

/// JSON: one object for each reason and each remedy that is worthwhile.
pub(crate) fn remedies_json(run: &Run<'_>, remedies: &[Remedy]) -> Vec<Value> {
    let losses = Losses::collect(run, Locale::ENGLISH);
    let names = run.recording.census.names();
    let object = |reason: Reason, advice: &Advice<'_>| {
        json!({
            "because": losses.reason(reason),
            "source": advice.source.map(|source| names.traffic(source)),
            "with": advice.with,
            "lost": advice.saving.with,
            "instead_of": advice.saving.without,
        })
    };
    let mut found = Vec::new();
    for reason in losses.reasons() {
        found.extend(losses.advice(reason, None, remedies).iter().map(|advice| object(reason, advice)));
    }
    found
}
