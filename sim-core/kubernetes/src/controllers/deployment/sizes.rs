//! The arithmetic of one pass over a Deployment. Sets are given oldest first, and their new sizes are returned in that order.
use crate::setup::{Amount, Kind, Workload};

/// The default of `maxSurge` and `maxUnavailable`.
const QUARTER: Amount = Amount::Percent(25);

/// The limits of a rollout, in pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The replicas.
    pub replicas: u64,
    /// `maxSurge`.
    pub surge: u64,
    /// `maxUnavailable`.
    pub unavailable: u64,
    recreates: bool,
}

impl Bounds {
    /// The bounds for the rollout of a Deployment. All are zero for other kinds of workload.
    #[must_use]
    pub fn of(workload: &Workload) -> Self {
        let replicas = if let Kind::Deployment(replicas) = workload.kind { replicas } else { 0 };
        if workload.recreates || replicas == 0 {
            return Bounds { replicas, surge: 0, unavailable: 0, recreates: workload.recreates };
        }
        let surge = workload.max_surge.unwrap_or(QUARTER).rounded_up(replicas);
        let unavailable = workload.max_unavailable.unwrap_or(QUARTER).rounded_down(replicas);
        let unavailable = if surge == 0 { unavailable.max(1) } else { unavailable };
        Bounds { replicas, surge, unavailable: unavailable.min(replicas), recreates: false }
    }

    /// The highest sum of sizes.
    #[must_use]
    pub fn most(self) -> u64 {
        self.replicas.saturating_add(self.surge)
    }

    /// The lowest number of available pods that a rollout may leave.
    #[must_use]
    pub fn fewest(self) -> u64 {
        self.replicas - self.unavailable
    }
}

/// What a pass knows about a set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetCounts {
    /// Its size.
    pub size: u64,
    /// Its available pods, at most its size.
    pub available: u64,
    /// True if it has the current template.
    pub is_new: bool,
    /// [`Bounds::most`] when its size was last set.
    pub sized_for: u64,
}

impl SetCounts {
    /// Counts in the order of the fields. Available pods beyond the size are about to be deleted, and are left out.
    #[must_use]
    pub fn new(size: u64, available: u64, is_new: bool, sized_for: u64) -> Self {
        SetCounts { size, available: available.min(size), is_new, sized_for }
    }
}

/// The sizes after one pass of a rolling update. They stay as they are if no set is new.
#[must_use]
pub fn roll(bounds: Bounds, sets: &[SetCounts]) -> Vec<u64> {
    roll_with(bounds, sets, sets.iter().map(|set| set.available).sum::<u64>().saturating_sub(bounds.fewest()))
}

/// The sizes in the middle of that pass: old sets have lost unavailable pods, and no available ones yet.
#[must_use]
pub fn clean_up(bounds: Bounds, sets: &[SetCounts]) -> Vec<u64> {
    roll_with(bounds, sets, 0)
}

/// A pass that may take this many available pods.
fn roll_with(bounds: Bounds, sets: &[SetCounts], mut spare: u64) -> Vec<u64> {
    let mut sizes: Vec<u64> = sets.iter().map(|set| set.size).collect();
    let Some(place) = sets.iter().position(|set| set.is_new) else { return sizes };
    let (new, total) = (sets[place], sizes.iter().sum::<u64>());
    sizes[place] = (new.size + bounds.most().saturating_sub(total)).min(bounds.replicas);
    let mut room = (total + new.available).saturating_sub(bounds.fewest() + new.size);
    if sizes[place] != new.size || room == 0 {
        return sizes;
    }
    let old = || sets.iter().enumerate().filter(|(_, set)| !set.is_new);
    for (place, set) in old() {
        let unavailable = set.size.saturating_sub(set.available).min(room);
        sizes[place] -= unavailable;
        room -= unavailable;
    }
    for (place, _) in old() {
        let fewer = sizes[place].min(spare);
        sizes[place] -= fewer;
        spare -= fewer;
    }
    sizes
}

/// The sizes after one pass of the strategy `Recreate`. The new set waits as long as old pods remain.
#[must_use]
pub fn recreate(bounds: Bounds, sets: &[SetCounts], old_pods_remain: bool) -> Vec<u64> {
    let size = |set: &SetCounts| match (set.is_new, old_pods_remain) {
        (false, _) => 0,
        (true, true) => set.size,
        (true, false) => bounds.replicas,
    };
    sets.iter().map(size).collect()
}

/// The sizes after the replicas have changed. During a rollout, all sets grow or shrink in proportion.
#[must_use]
pub fn scale(bounds: Bounds, sets: &[SetCounts]) -> Vec<u64> {
    let mut sizes: Vec<u64> = sets.iter().map(|set| set.size).collect();
    let mut filled: Vec<usize> = (0..sets.len()).filter(|place| sizes[*place] > 0).collect();
    if let [only] = filled[..] {
        sizes[only] = bounds.replicas;
        return sizes;
    }
    let is_saturated = |set: &SetCounts| {
        set.is_new && [set.size, set.available] == [bounds.replicas; 2] && set.sized_for == bounds.most()
    };
    if sets.iter().any(is_saturated) {
        return sets.iter().map(|set| if set.is_new { set.size } else { 0 }).collect();
    }
    if bounds.recreates {
        return sizes;
    }
    let (most, total) = (i128::from(bounds.most()), i128::from(sizes.iter().sum::<u64>()));
    let amount = most - total;
    if amount > 0 {
        filled.reverse();
    }
    filled.sort_by_key(|place| std::cmp::Reverse(sizes[*place]));
    let mut wanted: Vec<i128> = sizes.iter().map(|size| i128::from(*size)).collect();
    let mut left = amount;
    for place in filled.iter().copied() {
        let (size, before) = (wanted[place], i128::from(sets[place].sized_for.max(1)));
        let change = (2 * size * most + before) / (2 * before) - size;
        let change = match amount.signum() {
            _ if left == 0 => 0,
            1 => change.min(left),
            _ => change.max(left),
        };
        wanted[place] += change;
        left -= change;
    }
    if let Some(first) = filled.first() {
        wanted[*first] += left;
    }
    wanted.into_iter().map(|size| u64::try_from(size).unwrap_or(0)).collect()
}
