//! The orders in which hosts or zones are lost.

/// A permutation by its index, in the factorial number system.
pub(super) fn nth_permutation(mut left: Vec<&String>, mut number: u64) -> Vec<String> {
    let mut order = Vec::new();
    while !left.is_empty() {
        let count = left.len() as u64;
        let index = usize::try_from(number % count).unwrap_or(0);
        order.push(left.remove(index).clone());
        number /= count;
    }
    order
}

/// A random permutation. Each position is drawn anew: 64 bits are too few for the permutations of more than 20 hosts.
pub(super) fn shuffle(mut left: Vec<&String>, mut number: u64) -> Vec<String> {
    let mut order = Vec::new();
    while !left.is_empty() {
        let count = left.len() as u64;
        number = splitmix64(number, count);
        order.push(left.remove(usize::try_from(number % count).unwrap_or(0)).clone());
    }
    order
}

/// The percentage of all orders that can be worse than the worst of a random sample: an upper bound with 95 % confidence.
pub(super) fn worse_at_most(samples: usize) -> f64 {
    let samples = f64::from(u32::try_from(samples.max(1)).unwrap_or(u32::MAX));
    100.0 * (1.0 - 0.05_f64.powf(1.0 / samples))
}

/// A pseudo-random number.
pub(super) fn splitmix64(seed: u64, number: u64) -> u64 {
    // Without the 1, zeros would give zero.
    let mut value = seed
        .wrapping_add(1)
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .wrapping_add(number.wrapping_mul(0xbf58_476d_1ce4_e5b9));
    value = (value ^ (value >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    value = (value ^ (value >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    value ^ (value >> 31)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn random_orders_are_random_to_the_end() {
        let hosts: Vec<String> = (10..60).map(|host| format!("host-{host}")).collect();
        let orders: Vec<Vec<String>> =
            (0..200).map(|number| shuffle(hosts.iter().collect(), splitmix64(0, number))).collect();
        for index in [0, 25, 48] {
            let is_sorted = |order: &&Vec<String>| order[index] < order[index + 1];
            let sorted = orders.iter().filter(is_sorted).count();
            assert!((60..140).contains(&sorted), "{sorted} of 200 at {index}");
        }
        let different: BTreeSet<&Vec<String>> = orders.iter().collect();
        assert_eq!(different.len(), 200);
    }

    #[test]
    fn one_order_says_little() {
        assert_eq!(
            [1, 100, 1_000].map(|samples| format!("{:.2}", worse_at_most(samples))),
            ["95.00", "2.95", "0.30"]
        );
    }
}
