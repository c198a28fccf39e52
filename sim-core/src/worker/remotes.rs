//! How a worker chooses its manager: at random, weighted by past experience (spec control-plane 7.2).
use crate::kernel::{StateDigest, Stream};
use crate::model::HostId;

/// The observation recorded when a dispatcher lists a manager and, negated, when a connection to the manager ends
/// (spec control-plane 7.2).
const OBSERVATION: i32 = 10;
/// Upper limit for the absolute value of a weight (spec control-plane 7.2).
const WEIGHT_LIMIT: i32 = 256;

/// The managers that a worker knows, with a moving average of its observations.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Remotes {
    /// True once a dispatcher has listed the managers. Before that, only the address is known that a user has given.
    is_listed: bool,
    /// In host order. The list is short, so a vector will do.
    #[digest(items)]
    weights: Vec<(HostId, i32)>,
}

impl Remotes {
    /// The state after a process start: one positive observation per manager.
    pub(super) fn new(managers: &[HostId]) -> Self {
        let mut remotes = Remotes { weights: Vec::new(), is_listed: false };
        managers.iter().for_each(|manager| remotes.observe(*manager, OBSERVATION));
        remotes
    }

    /// The process restarts. Only the list of managers was on disk, not their weights.
    pub(super) fn restart(&mut self) {
        *self = Remotes { is_listed: self.is_listed, ..Remotes::new(&self.known()) };
    }

    /// Sets all weights to the value that they converge to when managers are listed again and again.
    pub(super) fn set_up(&mut self) {
        self.weights.iter_mut().for_each(|(_, weight)| *weight = OBSERVATION);
        self.is_listed = true;
    }

    /// Applies a manager list from a dispatcher. Managers that are not on it are dropped, but an empty list changes
    /// nothing.
    pub(super) fn list(&mut self, managers: &[HostId]) {
        if managers.is_empty() {
            return;
        }
        self.is_listed = true;
        self.weights.retain(|(manager, _)| managers.contains(manager));
        managers.iter().for_each(|manager| self.observe(*manager, OBSERVATION));
    }

    /// Records that a connection to a manager has ended, for whatever reason.
    pub(super) fn disconnected(&mut self, manager: HostId) {
        if self.place(manager).is_ok() {
            self.observe(manager, -OBSERVATION);
        }
    }

    /// Chooses a manager at random, in proportion to its weight. A weight of zero or less keeps a small chance.
    pub(super) fn choose(&self, except: Option<HostId>, stream: &mut Stream) -> Option<HostId> {
        // In thousandths, so that the smallest possible chance is one of them.
        let share = |weight: i32| u64::from(weight.max(0).unsigned_abs()) * 1_000 + 1;
        let candidates = || self.weights.iter().filter(|(manager, _)| Some(*manager) != except);
        let total: u64 = candidates().map(|(_, weight)| share(*weight)).sum();
        if total == 0 {
            return None;
        }
        let mut pick = stream.below(total);
        for (manager, weight) in candidates() {
            if pick < share(*weight) {
                return Some(*manager);
            }
            pick -= share(*weight);
        }
        unreachable!("the shares add up to the total")
    }

    /// True if no dispatcher has listed the managers yet.
    pub(super) fn is_given(&self) -> bool {
        !self.is_listed
    }

    /// All known managers, in host order.
    pub(super) fn known(&self) -> Vec<HostId> {
        self.weights.iter().map(|(manager, _)| *manager).collect()
    }

    fn observe(&mut self, manager: HostId, observation: i32) {
        let place = match self.place(manager) {
            Ok(place) => place,
            Err(place) => {
                self.weights.insert(place, (manager, 0));
                place
            }
        };
        let weight = &mut self.weights[place].1;
        // The average, rounded up.
        *weight = (*weight + observation + 1).div_euclid(2).clamp(-WEIGHT_LIMIT, WEIGHT_LIMIT);
    }

    fn place(&self, manager: HostId) -> Result<usize, usize> {
        self.weights.binary_search_by_key(&manager, |(manager, _)| *manager)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: HostId = HostId(1);
    const B: HostId = HostId(2);

    fn weight(remotes: &Remotes, manager: HostId) -> Option<i32> {
        remotes.place(manager).ok().map(|place| remotes.weights[place].1)
    }

    #[test]
    fn listing_a_manager_raises_its_weight_up_to_ten() {
        let mut remotes = Remotes::new(&[A]);
        let seen: Vec<i32> = (0..5)
            .map(|_| {
                let weight = weight(&remotes, A).unwrap();
                remotes.list(&[A]);
                weight
            })
            .collect();
        assert_eq!(seen, [5, 8, 9, 10, 10]);
    }

    #[test]
    fn every_closed_connection_lowers_the_weight() {
        let mut remotes = Remotes::new(&[A]);
        remotes.set_up();
        let seen: Vec<i32> = (0..5)
            .map(|_| {
                remotes.disconnected(A);
                weight(&remotes, A).unwrap()
            })
            .collect();
        assert_eq!(seen, [0, -5, -7, -8, -9]);
        remotes.disconnected(B);
        assert_eq!(weight(&remotes, B), None, "an unknown manager stays unknown");
    }

    #[test]
    fn unlisted_managers_are_dropped_unless_the_list_is_empty() {
        let mut remotes = Remotes::new(&[A, B]);
        remotes.list(&[]);
        assert_eq!((weight(&remotes, A), weight(&remotes, B)), (Some(5), Some(5)));
        remotes.list(&[B]);
        assert_eq!((weight(&remotes, A), weight(&remotes, B)), (None, Some(8)));
    }

    #[test]
    fn managers_are_chosen_in_proportion_to_their_weight() {
        let mut remotes = Remotes::new(&[A, B]);
        remotes.set_up();
        remotes.list(&[A, B]);
        remotes.disconnected(A);
        let mut stream = Stream::named(1, "manager-choice/test");
        let chosen = (0..20_000).filter(|_| remotes.choose(None, &mut stream) == Some(A)).count();
        // A has weight 0 and keeps one thousandth, against a weight of 10 for B.
        assert!((1..=8).contains(&chosen), "{chosen}");
        assert_eq!(Remotes::new(&[]).choose(None, &mut stream), None);
    }
}
