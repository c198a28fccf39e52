//! Shares and averages as exact fractions, because the engine does not compute with floats.
use std::cmp::Ordering;

use super::decimal::decimal;

/// A fraction that is not negative, such as an availability or a mean queue length. Fractions compare by value.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Ratio {
    numerator: u64,
    denominator: u64,
}

impl Ratio {
    /// Nothing: 0 %.
    pub const ZERO: Ratio = Ratio { numerator: 0, denominator: 1 };
    /// All: 100 %.
    pub const ONE: Ratio = Ratio { numerator: 1, denominator: 1 };

    /// `None` if the denominator is zero.
    #[must_use]
    pub fn of(numerator: u64, denominator: u64) -> Option<Ratio> {
        (denominator > 0).then_some(Ratio { numerator, denominator })
    }

    /// Like [`Self::of`]. Both numbers lose their lowest bits if one has more than 64.
    pub(crate) fn of_wide(numerator: u128, denominator: u128) -> Option<Ratio> {
        let excess = 64_u32.saturating_sub(numerator.max(denominator).leading_zeros());
        Ratio::of((numerator >> excess) as u64, (denominator >> excess) as u64)
    }

    /// The value times `factor`, rounded down: `scaled(100)` is whole percent.
    #[must_use]
    pub fn scaled(self, factor: u64) -> u64 {
        let product = u128::from(self.numerator) * u128::from(factor);
        u64::try_from(product / u128::from(self.denominator)).unwrap_or(u64::MAX)
    }

    /// The value as a float: 0.5 for a half.
    #[must_use]
    #[expect(clippy::float_arithmetic, reason = "only readers of results call it")]
    pub fn to_f64(self) -> f64 {
        self.numerator as f64 / self.denominator as f64
    }

    /// `99.95 %`. It is rounded down, and has enough decimals for two digits of its distance from 0 % and from 100 %.
    #[must_use]
    pub fn percent_text(self) -> String {
        const PLACES_MAX: u32 = 12;
        let numerator = self.numerator.min(self.numerator.abs_diff(self.denominator));
        let distance = Ratio { numerator, ..self };
        let scale = |places: u32| 100 * 10_u64.pow(places);
        let places =
            (1..PLACES_MAX).find(|places| distance.scaled(scale(*places)) >= 10).unwrap_or(PLACES_MAX);
        format!("{} %", decimal(self.scaled(scale(places)), places))
    }
}

impl Default for Ratio {
    fn default() -> Self {
        Ratio::ZERO
    }
}

impl Ord for Ratio {
    fn cmp(&self, other: &Self) -> Ordering {
        let cross =
            |first: &Ratio, second: &Ratio| u128::from(first.numerator) * u128::from(second.denominator);
        cross(self, other).cmp(&cross(other, self))
    }
}

impl PartialOrd for Ratio {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Ratio {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Ratio {}

#[cfg(test)]
mod tests {
    use super::Ratio;

    #[test]
    fn a_percentage_is_never_rounded_to_all_or_nothing() {
        let text = |part| Ratio::of(part, 3_000_000).expect("there is a whole").percent_text();
        assert_eq!(
            [0, 1, 2_000_000, 2_997_000, 2_999_999, 3_000_000].map(text),
            ["0 %", "0.000033 %", "66.6 %", "99.9 %", "99.999966 %", "100 %"]
        );
    }

    #[test]
    fn fractions_compare_by_value() {
        assert_eq!(Ratio::of(1, 2), Ratio::of_wide(1 << 99, 1 << 100));
        assert!(Ratio::of(2, 3) < Ratio::of(3, 4));
    }
}
