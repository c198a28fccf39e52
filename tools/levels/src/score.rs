//! The figures by which a function that has passed is compared with Swarm. Both are sampled at each whole second.

/// The true state at one moment.
pub(crate) struct Sample {
    pub(crate) replicas: usize,
    /// All containers that run, also on nodes that are cut off.
    pub(crate) containers: usize,
    pub(crate) is_reconciled: bool,
}

/// The figures of one run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tally {
    unreconciled_seconds: usize,
    /// The most replicas that were desired so far. The containers that a scaling leaves to be stopped are no surplus.
    most_replicas: usize,
    surplus: usize,
    pub(crate) orders: usize,
}

impl Tally {
    pub(crate) fn new(replicas: usize) -> Self {
        Tally { unreconciled_seconds: 0, most_replicas: replicas, surplus: 0, orders: 0 }
    }

    pub(crate) fn add(&mut self, Sample { replicas, containers, is_reconciled }: Sample) {
        self.unreconciled_seconds += usize::from(!is_reconciled);
        self.most_replicas = self.most_replicas.max(replicas);
        self.surplus = self.surplus.max(containers.saturating_sub(self.most_replicas));
    }
}

/// The figures of one reconciler over several cases.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Score {
    /// The mean of the seconds for which the actual state differed from the desired one.
    pub time_to_heal: f64,
    /// The most containers that ran beyond the desired number at once, in any case.
    pub surplus: usize,
    /// The mean number of orders to start or stop a container.
    pub orders: f64,
}

impl Score {
    pub(crate) fn of(tallies: &[Tally]) -> Self {
        let mean = |figure: fn(&Tally) -> usize| {
            tallies.iter().map(figure).sum::<usize>() as f64 / tallies.len() as f64
        };
        Score {
            time_to_heal: mean(|tally| tally.unreconciled_seconds),
            surplus: tallies.iter().map(|tally| tally.surplus).max().unwrap_or(0),
            orders: mean(|tally| tally.orders),
        }
    }
}

/// The learner's function and Swarm under the same faults.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Comparison {
    /// The number of cases.
    pub cases: usize,
    /// The function.
    pub learner: Score,
    /// The simulated Swarm, with its default delays.
    pub swarm: Score,
}
