//! Importance sampling of the failures that are too rare for one run, such as two hosts that are down at once.
//!
//! Failure plans cost little to draw. So many further plans are drawn, and divided into *episodes* of failures that overlap or nearly
//! do. From each kind of episode that a run rarely has, a few are chosen, long ones more likely, and added to further runs. The
//! expected harm is then that of the seed's own run outside such episodes, plus the weighted harm in the chosen ones.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, Stream};

use crate::fault_plan::{FaultPlan, Outage};
use crate::{Scenario, generated};

/// A cluster is taken to have recovered this long after a repair.
const RECOVERY: SimDuration = SimDuration::from_secs(300);
/// Further plans are drawn until they have had so many targets and failures together.
const DRAWS: usize = 40_000;
/// The most episodes that are chosen from one stratum. One of which a run has as many is left to the run.
const CHOSEN_MAX: u64 = 8;
/// Nor is a stratum sampled that covers more than a twentieth of the time.
const COMMON_SHARE: u64 = 20;
/// A single failure is unusual if it lasts so many times as long as the mean of its process.
const LONG: u64 = 8;
/// More failures at once than this count as this many.
const AT_ONCE_MAX: usize = 4;

/// The further runs with which one seed estimates the harm of rare failures.
#[derive(Debug, Default)]
pub struct RareFailures {
    /// The periods of the seed's own run for which the further runs stand.
    pub replaced: Vec<Range<SimTime>>,
    /// Each scenario, with the episodes that were added to it.
    pub runs: Vec<(Scenario, Vec<WeightedPeriod>)>,
    /// The most time of overlapping failures in a run for which one simulated overlap stands.
    pub resolution: SimDuration,
}

/// A period of a further run.
#[derive(Clone, Debug)]
pub struct WeightedPeriod {
    /// From its first failure until the cluster should have recovered.
    pub period: Range<SimTime>,
    /// The numerator and the denominator of the number of episodes in a run for which it stands.
    pub weight: (u128, u128),
}

/// Failures without a time of recovery between them.
struct Episode {
    /// The seed of its plan.
    seed: u64,
    period: Range<SimTime>,
    /// The indices of the processes of its first and its last failure.
    processes: [usize; 2],
    at_once: usize,
    /// The seconds with more than one failure, or all seconds of a single one.
    exposure: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stratum {
    /// `entry` is the index under `failures`.
    Single {
        entry: usize,
        is_long: bool,
    },
    Overlap {
        at_once: usize,
    },
}

/// The episodes of the further plans.
struct Population<'a> {
    plan: &'a FaultPlan,
    plans: u64,
    episodes: Vec<Episode>,
    /// For each entry under `failures`, the number of its single failures and their exposure.
    singles: SortedMap<usize, (u64, u64)>,
}

impl RareFailures {
    /// None for a scenario without `failures`.
    #[must_use]
    pub fn of(scenario: &Scenario, seed: u64) -> Option<Self> {
        let plan = FaultPlan::of(&scenario.setup).filter(|plan| !plan.processes.is_empty())?;
        let mut random = Stream::named(seed, "rare failures");
        let population = Population::draw(plan, &mut random);
        let mut strata = SortedMap::<Stratum, Vec<&Episode>>::new();
        for episode in &population.episodes {
            strata.entry(population.stratum(episode)).or_default().push(episode);
        }
        let (own, _) = episodes(plan, seed);
        let (mut rare, mut chosen) = (RareFailures::default(), Vec::new());
        for (stratum, members) in strata {
            let Some(count) = population.number_to_choose(stratum, &members) else { continue };
            if matches!(stratum, Stratum::Overlap { .. }) {
                let simulated = if count > 0 { count * population.plans } else { members.len() as u64 };
                let millis =
                    members.iter().map(|episode| episode.exposure * 1_000).sum::<u64>().div_ceil(simulated);
                rare.resolution = rare.resolution.max(SimDuration::from_millis(millis));
            }
            if count > 0 {
                let alike = own.iter().filter(|episode| population.stratum(episode) == stratum);
                rare.replaced.extend(alike.map(|episode| episode.period.clone()));
                chosen.extend(population.choose(members, count, &mut random));
            }
        }
        for added in without_collisions(chosen) {
            let changed = with_episodes(scenario, plan, seed, &own, &added);
            rare.runs.push((changed, added.into_iter().map(|(_, period)| period).collect()));
        }
        Some(rare)
    }
}

impl<'a> Population<'a> {
    fn draw(plan: &'a FaultPlan, random: &mut Stream) -> Self {
        let mut population = Population { plan, plans: 0, episodes: Vec::new(), singles: SortedMap::new() };
        let mut draws = 0;
        while draws < DRAWS {
            let (found, failures) = episodes(plan, random.below(u64::MAX));
            draws += plan.processes.len() + failures;
            population.plans += 1;
            population.episodes.extend(found);
        }
        for episode in population.episodes.iter().filter(|episode| episode.at_once == 1) {
            let (count, exposure) =
                population.singles.entry(plan.processes[episode.processes[0]].entry).or_default();
            (*count, *exposure) = (*count + 1, *exposure + episode.exposure);
        }
        population
    }

    fn stratum(&self, episode: &Episode) -> Stratum {
        if episode.at_once > 1 {
            return Stratum::Overlap { at_once: episode.at_once.min(AT_ONCE_MAX) };
        }
        let entry = self.plan.processes[episode.processes[0]].entry;
        let (count, exposure) = self.singles.get(&entry).copied().unwrap_or_default();
        Stratum::Single { entry, is_long: episode.exposure * count > LONG * exposure }
    }

    /// Zero if a run has enough episodes of a stratum, and none if they even fill much of its time.
    fn number_to_choose(&self, stratum: Stratum, members: &[&Episode]) -> Option<u64> {
        let (found, run) = (members.len() as u64, self.plan.end.since(SimTime::ZERO).as_secs());
        let seconds: u64 =
            members.iter().map(|episode| episode.period.end.since(episode.period.start).as_secs()).sum();
        if seconds * COMMON_SHARE > run * self.plans {
            return None;
        }
        // They should fit into one run with room to spare.
        let count = (run * found / (8 * seconds.max(1))).clamp(1, CHOSEN_MAX);
        let enough = match stratum {
            Stratum::Single { entry, .. } => count
                .min(2 * self.plan.processes.iter().filter(|process| process.entry == entry).count() as u64),
            Stratum::Overlap { .. } => count,
        };
        Some(if found >= enough * self.plans { 0 } else { count.min(found) })
    }

    /// Systematic sampling, with probability proportional to exposure. Returns the seed and the period of each chosen episode.
    fn choose(
        &self,
        mut members: Vec<&Episode>,
        count: u64,
        random: &mut Stream,
    ) -> Vec<(u64, WeightedPeriod)> {
        // In this order, the sample is spread over the combinations of targets.
        members.sort_indirect_by_key(|episode| episode.processes);
        let total: u64 = members.iter().map(|episode| episode.exposure).sum();
        let (mut position, mut chosen) = (random.below(total), Vec::new());
        for episode in members {
            position += episode.exposure * count;
            let hits = position / total;
            position %= total;
            if hits > 0 {
                let weight =
                    (u128::from(hits * total), u128::from(episode.exposure * count) * u128::from(self.plans));
                chosen.push((episode.seed, WeightedPeriod { period: episode.period.clone(), weight }));
            }
        }
        chosen
    }
}

/// The episodes of the plan for a seed in order, and the number of its failures.
fn episodes(plan: &FaultPlan, seed: u64) -> (Vec<Episode>, usize) {
    // Each failure begins with its process, and ends without one.
    let mut changes = Vec::new();
    for (index, process) in plan.processes.iter().enumerate() {
        for outage in crate::fault_plan::draw_process(process, seed, plan.end) {
            let end = plan.end.min(outage.at + outage.lasts.unwrap_or_default() + RECOVERY);
            changes.extend([(outage.at, Some(index)), (end, None)]);
        }
    }
    changes.sort_indirect();
    let (mut episodes, mut at_once) = (Vec::<Episode>::new(), 0);
    for (time, beginning) in changes.iter().copied() {
        if let (0, Some(process)) = (at_once, beginning) {
            episodes.push(Episode {
                seed,
                period: time..time,
                processes: [process; 2],
                at_once: 1,
                exposure: 1,
            });
        }
        let episode = episodes.last_mut().expect("a failure begins before it ends");
        if at_once > 1 || episode.at_once == 1 && beginning.is_none() {
            episode.exposure += time.since(episode.period.end).as_secs();
        }
        at_once = if beginning.is_some() { at_once + 1 } else { at_once - 1 };
        (episode.period.end, episode.at_once) = (time, episode.at_once.max(at_once));
        episode.processes[1] = beginning.unwrap_or(episode.processes[1]);
    }
    (episodes, changes.len() / 2)
}

fn collides(period: &Range<SimTime>, others: &[(u64, WeightedPeriod)]) -> bool {
    others.iter().any(|(_, other)| period.start < other.period.end && other.period.start < period.end)
}

/// Gives each episode to the first run that has none at its time.
fn without_collisions(chosen: Vec<(u64, WeightedPeriod)>) -> Vec<Vec<(u64, WeightedPeriod)>> {
    let mut runs: Vec<Vec<(u64, WeightedPeriod)>> = Vec::new();
    for episode in chosen {
        match runs.iter_mut().find(|run| !collides(&episode.1.period, run)) {
            Some(run) => run.push(episode),
            None => runs.push(vec![episode]),
        }
    }
    runs
}

/// The scenario with the `added` episodes. It keeps its `own` ones where they leave room, since they decide where tasks run.
fn with_episodes(
    scenario: &Scenario,
    plan: &FaultPlan,
    seed: u64,
    own: &[Episode],
    added: &[(u64, WeightedPeriod)],
) -> Scenario {
    let outages_of =
        |seed| crate::fault_plan::draw_failures(plan, seed).into_iter().map(|(_, outage)| outage);
    let dropped: Vec<_> = own.iter().filter(|episode| collides(&episode.period, added)).collect();
    let is_kept = |outage: &Outage| dropped.iter().all(|episode| !episode.period.contains(&outage.at));
    let mut outages: Vec<Outage> = outages_of(seed).filter(is_kept).collect();
    for (other_seed, WeightedPeriod { period, .. }) in added {
        outages.extend(outages_of(*other_seed).filter(|outage| period.contains(&outage.at)));
    }
    let mut changed = Scenario { seed, expectations: Vec::new(), ..scenario.clone() };
    generated::generate_from(
        &mut changed.setup,
        seed,
        &crate::fault_plan::with_faults_of_leader(plan, outages),
    );
    changed
}
