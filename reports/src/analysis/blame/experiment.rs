//! What runs without some possible causes show about failed and late requests, outages and lost data.
//!
//! A run is compared with the recorded one in what happened at the same times, whatever it is blamed on.
mod comparison;
mod load;

use std::sync::{Mutex, PoisonError};

use sim_core::Recording;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::counterfactual::{Counterfactual, Omitted};
use sim_core::model::{Fact, FactId, FactRecord, Failure, TrafficId};
use sim_core::record::Existence;

use self::comparison::Comparison;
use super::affected::{AffectedRequests, is_overload_failure};
use super::effect::Effect;
use super::entries::{Entries, TrafficStart, entries, traffic_starts};
use super::{Blame, Blamed, Blames, Flaw, harms};
use crate::analysis::changes::changes_ports_at;
use crate::analysis::updates::updates;

/// An entry makes a difference if leaving it out saves at least its blamed effect divided by this number.
const SIGNIFICANT_SHARE_DIVISOR: u64 = 4;
/// Losses of fewer requests come and go with the timing of their clients. Their blame only moves to an entry that is
/// already blamed for a larger loss.
const REQUESTS_MIN: u64 = 3;
/// How many other entries are tried, the latest first.
const OTHER_ENTRIES_MAX: usize = 8;

/// The smallest amount of an effect that counts as a difference.
fn significant_part(effect: &dyn Effect) -> u64 {
    effect.size().div_ceil(SIGNIFICANT_SHARE_DIVISOR)
}

/// What the runs show about an entry. The numbers are amounts of the effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// The entry makes the difference. `together_with` is a second entry that does too, with true if neither does any
    /// harm alone.
    Confirmed { without: u64, together_with: Option<(FactId, bool)> },
    /// The entry suffices for the effect, but so does `other`, or all other entries together if that is None.
    Redundant { without: u64, other: Option<FactId>, without_both: u64 },
    /// Without the entry, the effect comes at another time. The entry is only a cause if it does harm without all others,
    /// or begins an update.
    Shifts { without: u64, total: u64, total_without: u64, is_cause: bool },
    /// The entry starts traffic, and a tenth of the load is spared.
    Overloaded { with_less_load: u64 },
    /// The entry makes no difference. `instead` is an entry that does.
    Refuted { without: u64, instead: Option<FactId> },
    /// The entry creates a service or a port anew. The earlier `removal`, which made that necessary, makes the
    /// difference.
    Replaces { without: u64, removal: FactId },
    /// The effect comes from the set-up, also without any change or fault.
    Inherent { without_any: u64 },
    /// The effect comes from a flaw of the set-up. Without any change or fault, it comes at another time.
    Recurs { total: u64, total_without_any: u64 },
    /// The entry sets the cluster up, and nothing else happens: no run could tell more.
    Evident,
    /// A run that is needed is missing.
    Unchecked,
}

/// What the runs show about an effect and its blame.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Checked {
    /// The amount of the effect in the recorded run.
    pub(crate) amount: u64,
    pub(crate) evidence: Evidence,
    /// True if the entry makes a difference, but a significant part of the effect remains without it.
    pub(crate) is_partial: bool,
    /// The amount without retries, if they are a cause too.
    pub(crate) without_retries: Option<u64>,
}

impl Checked {
    /// True if the blamed entry is not the whole cause, or not the only one.
    pub(crate) fn is_qualified(self) -> bool {
        self.without_retries.is_some()
            || self.is_partial && matches!(self.evidence, Evidence::Confirmed { .. })
            || matches!(
                self.evidence,
                Evidence::Confirmed { together_with: Some(_), .. }
                    | Evidence::Redundant { .. }
                    | Evidence::Replaces { .. }
            )
    }
}

/// Runs that are missing, the most important first, each as what it lacks.
pub(super) type Wanted = Vec<Vec<Omitted>>;

/// The runs that were made for a recording.
pub(crate) struct Experiments<'a> {
    recording: &'a Recording,
    /// The harm in the recorded run, which lacks nothing.
    baseline: Counterfactual,
    /// The harm in the runs that lack some entries.
    runs: &'a [Counterfactual],
    entries: Entries,
    traffic: Vec<TrafficStart>,
    /// The runs that were looked for and are missing.
    wanted: Mutex<Wanted>,
}

/// The runs that are still needed to check the blame for failed requests.
pub(super) fn wanted_for_requests(recording: &Recording) -> Wanted {
    let mut blames = Blames::by_rules(recording);
    let Some(experiments) = blames.experiments(recording) else { return Vec::new() };
    experiments.correct(&mut blames);
    // Reports ask about the requests of one source, and about those of all.
    let mut headings = SortedMap::<(Blame, Option<TrafficId>), AffectedRequests>::new();
    for (Row { blame, source, .. }, (sent, _)) in experiments.rows(&blames) {
        for key in [(blame, None), (blame, Some(source))] {
            let joined = headings.remove(&key).unwrap_or_default().join(&sent);
            headings.insert(key, joined);
        }
    }
    for ((blame, _), sent) in &headings {
        // Judging notes the missing runs as wanted.
        experiments.checked(*blame, sent);
    }
    experiments.into_wanted()
}

/// Requests of one source with the same blame and the same failure.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Row {
    blame: Blame,
    source: TrafficId,
    failure: Failure,
    /// The call in which the requests have failed, if any.
    via: Option<TrafficId>,
    /// For an overload, the number of sources that had begun, since each of them can be a new cause.
    sources_begun: Option<usize>,
}

impl Row {
    /// The row of the same failures at the call in which they have happened.
    fn origin(self, call: TrafficId) -> Row {
        Row { source: call, via: None, ..self }
    }
}

impl<'a> Experiments<'a> {
    /// The runs that test `blames`. None if nothing is blamed, or the causes of this run are not checked.
    pub(super) fn of(recording: &'a Recording, blames: &[Blame]) -> Option<Self> {
        let runs = Counterfactual::all(recording).filter(|_| !blames.is_empty())?;
        let entries = entries(recording, blames);
        let baseline = harms::counterfactual(Vec::new(), recording);
        Some(Experiments {
            recording,
            baseline,
            runs,
            entries,
            traffic: traffic_starts(recording),
            wanted: Mutex::default(),
        })
    }

    pub(super) fn into_wanted(self) -> Wanted {
        self.wanted.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Moves the blame for each row of requests whose entry makes no difference.
    pub(super) fn correct(&self, blames: &mut Blames) {
        let mut rows: Vec<_> = self.rows(blames).into_iter().collect();
        rows.sort_indirect_by_key(|(_, (sent, _))| std::cmp::Reverse(sent.count));
        // The blamed entries are tried before any other.
        self.request_runs_without(rows.iter().filter_map(|(row, _)| row.blame.entry));
        let mut entries_with_large_loss = SortedSet::new();
        let mut overloaded_calls = SortedMap::new();
        for (row, (sent, facts)) in &rows {
            let Row { blame: old, failure, .. } = *row;
            let is_large = sent.count >= REQUESTS_MIN;
            let blame = self
                .corrected(old, sent)
                .filter(|new| is_large || entries_with_large_loss.contains(&new.entry));
            entries_with_large_loss.extend(is_large.then_some(blame.unwrap_or(old).entry));
            let Some(mut blame) = blame else { continue };
            // A wrong port is the mistake of the command that publishes it, also if there would be none without that.
            let is_earlier_command = blame.entry < old.entry
                && blame.entry.is_some_and(|entry| self.recording.census.faults().get(entry).is_none());
            let publishes = || {
                updates(self.recording).iter().any(|update| {
                    update.command == old.entry
                        && changes_ports_at(update.service, update.began, self.recording)
                })
            };
            if failure == Failure::WrongPort && is_earlier_command && publishes() {
                blame = Blame { flaw: Some(Flaw::Access), ..old };
            }
            if let Some(call) = row.via.filter(|_| blame.flaw == Some(Flaw::Overload)) {
                overloaded_calls.entry(row.origin(call)).or_insert(blame);
            }
            blames.reassign(facts, blame);
        }
        // Calls have no load of their own. They share the blame of the requests that have failed in them.
        for (row, (_, facts)) in &rows {
            let is_call = self.traffic.iter().all(|start| start.source != row.source);
            if is_call && let Some(blame) = overloaded_calls.get(&row.origin(row.via.unwrap_or(row.source))) {
                blames.reassign(facts, *blame);
            }
        }
    }

    /// The blame that replaces `old`, if the runs show that its entry makes no difference to the effect.
    pub(super) fn corrected(&self, old: Blame, effect: &dyn Effect) -> Option<Blame> {
        let evidence = self.evidence(old, effect);
        let is_unexplained = matches!(
            evidence,
            Evidence::Evident
                | Evidence::Inherent { .. }
                | Evidence::Refuted { instead: None, .. }
                | Evidence::Shifts { is_cause: false, .. }
        );
        if is_unexplained
            && matches!(old.flaw, None | Some(Flaw::Setup | Flaw::Unproven))
            && let Some(load) = effect.possible_overload().and_then(|requests| self.blame_for_load(requests))
        {
            return Some(load);
        }
        match evidence {
            Evidence::Refuted { instead: entry @ Some(_), .. } => {
                Some(Blame { entry, flaw: old.flaw.filter(|flaw| matches!(flaw, Flaw::HostMemory(_))) })
            }
            Evidence::Refuted { .. } if old.flaw.is_none() && effect.size() >= REQUESTS_MIN => {
                Some(Blame { flaw: Some(Flaw::Unproven), ..old })
            }
            Evidence::Inherent { .. }
                if old.entry.is_some_and(|entry| {
                    self.entries.contains_key(&entry) || self.follows_removal(entry)
                }) =>
            {
                Some(Blame {
                    entry: None,
                    flaw: old.flaw.filter(|flaw| *flaw != Flaw::Access).or(Some(Flaw::Setup)),
                })
            }
            Evidence::Confirmed { .. }
            | Evidence::Replaces { .. }
            | Evidence::Recurs { .. }
            | Evidence::Shifts { .. }
            | Evidence::Overloaded { .. }
            | Evidence::Redundant { .. }
            | Evidence::Refuted { .. }
            | Evidence::Inherent { .. }
            | Evidence::Evident
            | Evidence::Unchecked => None,
        }
    }

    /// True if a command creates a service that had been removed.
    fn follows_removal(&self, entry: FactId) -> bool {
        let Some(FactRecord { time, fact: Fact::Command { command, .. }, .. }) = self.recording.fact(entry)
        else {
            return false;
        };
        let mut services = self.recording.census.names().services_of(*command).iter();
        services.any(|name| matches!(self.recording.specs.at(name, *time), Existence::Removed))
    }

    /// Groups the failed requests, and lists the facts of each group.
    fn rows(&self, blames: &Blames) -> SortedMap<Row, (AffectedRequests, Vec<FactId>)> {
        let mut rows = SortedMap::<Row, (AffectedRequests, Vec<FactId>)>::new();
        for (id, Blamed { blame, .. }) in &blames.by_fact {
            if let Some(Fact::RequestsFailed(failed)) = self.recording.fact(*id).map(|record| &record.fact) {
                let sources_begun = is_overload_failure(failed.failure)
                    .then(|| self.traffic.partition_point(|start| start.time <= failed.last_sent));
                let row = Row {
                    blame: *blame,
                    source: failed.traffic,
                    failure: failed.failure,
                    via: failed.via,
                    sources_begun,
                };
                let (sent, facts) = rows.entry(row).or_default();
                sent.add(failed);
                facts.push(*id);
            }
        }
        rows
    }

    /// The amount of an effect in the recorded run, and what the other runs show about the entry that is blamed for it.
    pub(crate) fn checked(&self, blame: Blame, effect: &dyn Effect) -> Checked {
        let mut evidence = self.evidence(blame, effect);
        let overload = effect.possible_overload().filter(|_| effect.is_large());
        if let Evidence::Confirmed { together_with: other @ None, .. } = &mut evidence
            && blame.flaw.is_none()
        {
            *other = overload.and_then(|requests| self.joint_load(requests)).map(|start| (start, false));
        }
        let without_retries = overload.and_then(|requests| self.amount_without_retries(requests));
        let amount = effect.amount_in(&self.baseline).in_span;
        let is_partial = matches!(evidence, Evidence::Confirmed { without, .. } | Evidence::Shifts { without, .. }
            if without.saturating_sub(amount.saturating_sub(effect.size())) >= significant_part(effect));
        Checked { amount, evidence, is_partial, without_retries }
    }

    fn evidence(&self, blame: Blame, effect: &dyn Effect) -> Evidence {
        self.judge(blame, effect).unwrap_or(Evidence::Unchecked)
    }

    /// Compares the runs with and without the blamed entry. None if a run is missing.
    fn judge(&self, blame: Blame, effect: &dyn Effect) -> Option<Evidence> {
        if blame.flaw == Some(Flaw::Overload) {
            return self.judge_load(blame.entry?, effect.possible_overload()?);
        }
        let entry = blame.entry.filter(|entry| self.entries.contains_key(entry));
        let others: Vec<FactId> =
            self.entries.keys().copied().filter(|other| Some(*other) != entry).collect();
        let comparison = Comparison {
            experiments: self,
            effect,
            blame,
            baseline: effect.amount_in(&self.baseline),
            significant: significant_part(effect),
            candidates: self.candidates(&others, effect)?,
            others,
        };
        match entry {
            Some(entry) => comparison.judge_entry(entry),
            None => comparison.judge_setup(),
        }
    }

    /// Selects the entries that are tried as other causes of an effect, in order. None if the effect is empty.
    fn candidates(&self, others: &[FactId], effect: &dyn Effect) -> Option<Vec<FactId>> {
        // A request can fail long after it was sent, so later entries count too, after the earlier ones.
        let end = effect.end()?;
        let (earlier, later) =
            others.split_at(others.partition_point(|other| self.entries[other].time < end));
        let later_max = if effect.is_final_state() { OTHER_ENTRIES_MAX } else { 1 };
        Some(
            earlier
                .iter()
                .rev()
                .chain(later.iter().take(later_max))
                .copied()
                .take(OTHER_ENTRIES_MAX)
                .collect(),
        )
    }

    /// For each entry, notes the run without it as wanted, if that is missing.
    pub(super) fn request_runs_without(&self, entries: impl Iterator<Item = FactId>) {
        for entry in entries {
            self.run(&[entry]);
        }
    }

    /// The run without some commands and faults.
    fn run(&self, without: &[FactId]) -> Option<&Counterfactual> {
        let entries = without.iter().filter_map(|entry| self.entries.get(entry));
        let mut facts: Vec<FactId> = entries.flat_map(|entry| entry.facts.iter().copied()).collect();
        facts.sort_indirect();
        if facts.is_empty() {
            return Some(&self.baseline);
        }
        self.run_without(facts.into_iter().map(Omitted::Entry).collect())
    }

    /// The run that lacks exactly these parts. If it is missing, it is added to `wanted`.
    fn run_without(&self, parts: Vec<Omitted>) -> Option<&Counterfactual> {
        let found = self.runs.iter().find(|run| run.without == parts);
        let mut wanted = self.wanted.lock().unwrap_or_else(PoisonError::into_inner);
        if found.is_none() && !wanted.contains(&parts) {
            wanted.push(parts);
        }
        found
    }
}
