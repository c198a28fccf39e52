//! Fixed-point numbers as text, without floats.

/// A number that counts in units of the last of so many decimal `places`, without trailing zeros: 1 500 with three
/// places is `1.5`.
#[must_use]
pub fn decimal(amount: u64, places: u32) -> String {
    let (unit, width) = (10_u64.pow(places), places as usize);
    let text = format!("{}.{:0width$}", amount / unit, amount % unit);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::decimal;

    #[test]
    fn only_zeros_behind_the_point_are_dropped() {
        assert_eq!([0, 5, 1_500, 100_000].map(|amount| decimal(amount, 3)), ["0", "0.005", "1.5", "100"]);
        assert_eq!(decimal(100, 0), "100");
    }
}
