//! The few copies of the cluster from which earlier moments are replayed.
//!
//! Each copy has the facts that are remembered at its time. So their number is fixed, and a cluster that is too large gets
//! none.
use reports::PageView;
use scenarios::cluster::{Cluster, SimDuration, SimTime};

/// The number of checkpoints that are kept.
const COUNT_MAX: usize = 3;
/// The number of facts in a checkpoint, at most.
const FACTS_MAX: usize = 100_000;
/// The number of events between two checkpoints, at least. Replaying so many takes little time.
const EVENTS_MIN: u64 = 10_000;
/// A copy takes longer as the session grows, so two checkpoints are also this part of all events apart.
const PARTS: u64 = 100;
/// The number of recent facts that are never forgotten.
const RECENT_FACTS: usize = 10_000;
/// A long run goes in such steps, between which the past can be forgotten.
const STEP_MAX: SimDuration = SimDuration::from_secs(600);

/// The simulation at one moment.
#[derive(Clone)]
pub(super) struct Moment {
    pub(super) cluster: Cluster,
    pub(super) page: PageView,
    /// How many entries of the script the cluster has received.
    pub(super) entries: usize,
    /// The number of recent facts that stay when the removed tasks and services before them are forgotten.
    pub(super) recent_facts: usize,
    /// The number of facts that remained when that happened last.
    remained: usize,
}

impl Moment {
    pub(super) fn of(cluster: Cluster) -> Self {
        Moment { cluster, page: PageView::default(), entries: 0, recent_facts: RECENT_FACTS, remained: 0 }
    }

    /// Runs up to a time, unless it has passed.
    pub(super) fn advance_to(&mut self, time: SimTime) {
        while time > self.cluster.now() {
            // Before the step, so that streams can still read what the last one has added.
            self.forget();
            self.cluster.run_for(time.since(self.cluster.now()).min(STEP_MAX));
            self.page.look(self.cluster.now(), self.cluster.simulation().view());
        }
    }

    /// Forgets the distant past whenever the number of facts has doubled.
    fn forget(&mut self) {
        let facts = self.cluster.facts();
        if facts.len() >= 2 * self.recent_facts.max(self.remained) {
            self.cluster.forget_before(facts[facts.len() - self.recent_facts].time);
            self.remained = self.cluster.facts().len();
        }
    }

    fn events(&self) -> u64 {
        self.cluster.simulation().events()
    }
}

/// Moments that lead to the present, oldest first. The first one is the start.
#[derive(Clone)]
pub(super) struct Checkpoints(Vec<Moment>);

impl Checkpoints {
    pub(super) fn new(start: Moment) -> Self {
        Checkpoints(vec![start])
    }

    /// Keeps the present if enough has happened since the last checkpoint. Older ones are thinned out.
    pub(super) fn offer(&mut self, present: &Moment) {
        let now = present.events();
        let last = self.0.last().map_or(0, Moment::events);
        if now < last + EVENTS_MIN.max(now / PARTS) || present.cluster.facts().len() > FACTS_MAX {
            return;
        }
        self.0.push(present.clone());
        if self.0.len() > COUNT_MAX {
            // The gap that a checkpoint would leave, in percent of its age.
            let gap = |index: &usize| {
                let [before, at_checkpoint, after] =
                    [index - 1, *index, index + 1].map(|index| self.0[index].events());
                (after - before).saturating_mul(100) / (now - at_checkpoint)
            };
            let least_missed = (1..self.0.len() - 1).min_by_key(gap).expect("there are more than two");
            self.0.remove(least_missed);
        }
    }

    /// The last checkpoint up to a time, or else the start.
    pub(super) fn last_until(&self, time: SimTime) -> &Moment {
        &self.0[self.count_until(time) - 1]
    }

    pub(super) fn forget_after(&mut self, time: SimTime) {
        self.0.truncate(self.count_until(time));
    }

    fn count_until(&self, time: SimTime) -> usize {
        self.0.partition_point(|moment| moment.cluster.now() <= time).max(1)
    }
}

#[cfg(test)]
mod tests {
    use scenarios::cluster::secs;

    use super::*;

    #[test]
    fn few_checkpoints_are_kept_and_most_are_recent() {
        let cluster = Cluster::builder().managers(3).workers(5).start();
        let mut present = Moment::of(cluster);
        let mut checkpoints = Checkpoints::new(present.clone());
        while present.events() < 50 * EVENTS_MIN {
            present.advance_to(present.cluster.now() + secs(60));
            checkpoints.offer(&present);
        }
        let events: Vec<u64> = checkpoints.0.iter().map(Moment::events).collect();
        assert_eq!(events.len(), COUNT_MAX);
        assert!(events[0] < EVENTS_MIN && events[COUNT_MAX / 2] > present.events() / 2, "{events:?}");
    }
}
