//! The few copies of the cluster from which earlier moments are replayed.
//!
//! Each copy has all facts up to its time. So their number is fixed, and none is added once there are many facts.
use reports::PageView;
use scenarios::cluster::{Cluster, SimTime};

/// The number of checkpoints that are kept.
const COUNT_MAX: usize = 6;
/// The number of facts in a checkpoint, at most.
const FACTS_MAX: usize = 100_000;
/// The number of events between two checkpoints, at least. Replaying so many takes little time.
const EVENTS_MIN: u64 = 10_000;

/// The simulation at one moment.
#[derive(Clone)]
pub(super) struct Moment {
    pub(super) cluster: Cluster,
    pub(super) page: PageView,
    /// How many entries of the script the cluster has received.
    pub(super) entries: usize,
}

impl Moment {
    /// Runs up to a time, unless it has passed.
    pub(super) fn advance_to(&mut self, time: SimTime) {
        if time > self.cluster.now() {
            self.cluster.run_for(time.since(self.cluster.now()));
            self.page.look(time, self.cluster.simulation().view());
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
        let (now, last) = (present.events(), self.0.last().map_or(0, Moment::events));
        if now < last + EVENTS_MIN || present.cluster.facts().len() > FACTS_MAX {
            return;
        }
        self.0.push(present.clone());
        if self.0.len() > COUNT_MAX {
            // The gap that a checkpoint would leave, in percent of its age.
            let gap = |index: &usize| {
                let [before, own, after] = [index - 1, *index, index + 1].map(|index| self.0[index].events());
                (after - before).saturating_mul(100) / (now - own)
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
        let mut present = Moment { cluster, page: PageView::default(), entries: 0 };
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
