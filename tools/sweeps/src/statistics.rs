//! Summary statistics with 95 % confidence intervals.

/// The two-sided 95 % quantile of the standard normal distribution.
const Z_95: f64 = 1.959_964;
/// The smallest sample that gets a confidence interval. Five values lie on one side of the median with a probability
/// of 1/16, which is above 5 %.
pub const MIN_SAMPLES: usize = 6;

/// A proportion and its Wilson interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Share {
    /// The proportion of the runs, from 0 to 1.
    pub part: f64,
    /// The lower bound of its 95 % confidence interval.
    pub low: f64,
    /// The upper bound.
    pub high: f64,
}

impl Share {
    /// The proportion of `count` runs out of `all`.
    #[must_use]
    pub fn new(count: usize, all: usize) -> Self {
        let count = float(count);
        let all = float(all).max(1.0);
        let part = count / all;
        let square = Z_95 * Z_95;
        let centre = part + square / (2.0 * all);
        let half_width = Z_95 * (part * (1.0 - part) / all + square / (4.0 * all * all)).sqrt();
        let end = |value: f64| (value / (1.0 + square / all)).clamp(0.0, 1.0);
        // Exactly 0 and 1 at the ends, in spite of rounding errors.
        let low = if part <= 0.0 { 0.0 } else { end(centre - half_width) };
        let high = if part >= 1.0 { 1.0 } else { end(centre + half_width) };
        Share { part, low, high }
    }
}

/// The distribution of a metric over the runs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spread {
    /// The number of runs that have the metric.
    pub count: usize,
    /// The median.
    pub median: f64,
    /// The 95 % confidence interval of the median, from order statistics. None below [`MIN_SAMPLES`] values.
    pub interval: Option<(f64, f64)>,
    /// The 5th percentile.
    pub p5: f64,
    /// The 95th percentile.
    pub p95: f64,
    /// The minimum.
    pub min: f64,
    /// The maximum.
    pub max: f64,
}

impl Spread {
    /// The distribution of some values. None if there are none.
    #[must_use]
    pub fn new(mut values: Vec<f64>) -> Option<Self> {
        values.sort_by(f64::total_cmp);
        let last = values.len().checked_sub(1)?;
        let count = float(values.len());
        let half_width = Z_95 * count.sqrt() / 2.0;
        let at = |rank: f64| values[index(rank, last)];
        let interval = (at((count / 2.0 - half_width).floor()), at((count / 2.0 + half_width).ceil()));
        // With linear interpolation.
        let quantile = |probability: f64| {
            let rank = probability * float(last);
            let below = at(rank.floor());
            let above = at(rank.ceil());
            below + (above - below) * rank.fract()
        };
        Some(Spread {
            count: values.len(),
            median: quantile(0.5),
            interval: (values.len() >= MIN_SAMPLES).then_some(interval),
            p5: quantile(0.05),
            p95: quantile(0.95),
            min: values[0],
            max: values[last],
        })
    }
}

/// The mean of a metric over the runs that have it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mean {
    pub(crate) value: f64,
    /// The confidence interval of the mean, from Student's t distribution. None below [`MIN_SAMPLES`] values.
    pub(crate) interval: Option<(f64, f64)>,
}

impl Mean {
    /// The mean of at least one value.
    pub(crate) fn new(values: &[f64]) -> Self {
        Mean::among(values, 1)
    }

    /// The mean of some values as one of `means` means with simultaneous confidence intervals (Bonferroni correction).
    fn among(values: &[f64], means: usize) -> Self {
        let count = float(values.len());
        let value = values.iter().sum::<f64>() / count;
        let interval = (values.len() >= MIN_SAMPLES).then(|| {
            let squares = values.iter().map(|sample| (sample - value).powi(2)).sum::<f64>();
            let half_width =
                student_t(bonferroni_z(means), count - 1.0) * (squares / (count - 1.0) / count).sqrt();
            (value - half_width, value + half_width)
        });
        Mean { value, interval }
    }
}

/// The mean of each side of some pairs.
pub(crate) fn paired_means(pairs: &[(f64, f64)]) -> [f64; 2] {
    let sums = [pairs.iter().map(|pair| pair.0).sum::<f64>(), pairs.iter().map(|pair| pair.1).sum()];
    sums.map(|sum| sum / float(pairs.len().max(1)))
}

/// The mean of the paired differences (second minus first), and the bounds of its 95 % confidence interval. None below
/// [`MIN_SAMPLES`] pairs.
#[must_use]
pub fn difference(pairs: &[(f64, f64)]) -> Option<(f64, f64, f64)> {
    difference_among(pairs, 1)
}

/// The mean paired difference and the bounds of its confidence interval, Bonferroni-corrected for `differences` tests.
pub(crate) fn difference_among(pairs: &[(f64, f64)], differences: usize) -> Option<(f64, f64, f64)> {
    let changes: Vec<f64> = pairs.iter().map(|(before, after)| after - before).collect();
    let Mean { value, interval } = Mean::among(&changes, differences);
    interval.map(|(low, high)| (value, low, high))
}

/// The difference of paired proportions (0 or 1 in each run), and its Bonferroni-corrected bounds (Agresti and Min 2005).
pub(crate) fn share_difference_among(pairs: &[(f64, f64)], differences: usize) -> Option<(f64, f64, f64)> {
    let (mean, ..) = difference_among(pairs, differences)?;
    let changes = |by: f64| float(pairs.iter().filter(|(before, after)| after - before == by).count()) + 0.5;
    let more = changes(1.0);
    let less = changes(-1.0);
    let count = float(pairs.len()) + 2.0;
    let centre = (more - less) / count;
    let half_width = bonferroni_z(differences) * (more + less - (more - less) * centre).sqrt() / count;
    Some((mean, (centre - half_width).clamp(-1.0, mean), (centre + half_width).clamp(mean, 1.0)))
}

/// The normal quantile for one of several intervals with a simultaneous confidence of 95 % (Bonferroni correction;
/// Abramowitz and Stegun 26.2.23, whose error is below 0.0005).
fn bonferroni_z(intervals: usize) -> f64 {
    if intervals <= 1 {
        return Z_95;
    }
    let tail = 0.025 / float(intervals);
    let t = (-2.0 * tail.ln()).sqrt();
    t - ((0.010_328 * t + 0.802_853) * t + 2.515_517)
        / (((0.001_308 * t + 0.189_269) * t + 1.432_788) * t + 1.0)
}

/// The quantile of Student's t distribution for a quantile of the normal one (Abramowitz and Stegun 26.7.5). At 95 %, the error is
/// below 0.2 % from five degrees of freedom on.
fn student_t(normal: f64, freedom: f64) -> f64 {
    let square = normal * normal;
    let first = normal * (square + 1.0) / 4.0;
    let second = normal * ((5.0 * square + 16.0) * square + 3.0) / 96.0;
    let third = normal * (((3.0 * square + 19.0) * square + 17.0) * square - 15.0) / 384.0;
    normal + (first + (second + third / freedom) / freedom) / freedom
}

#[expect(clippy::cast_precision_loss, reason = "there are far fewer than 2^53 runs")]
pub(crate) fn float(count: usize) -> f64 {
    count as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "ranks are clamped before")]
fn index(rank: f64, last: usize) -> usize {
    (rank.max(0.0) as usize).min(last)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_of_nothing_still_has_an_interval() {
        let share = Share::new(0, 100);
        assert!(share.part == 0.0 && share.low == 0.0 && (0.03..0.04).contains(&share.high), "{share:?}");
        let share = Share::new(50, 100);
        assert!((0.40..0.41).contains(&share.low) && (0.59..0.60).contains(&share.high), "{share:?}");
    }

    #[test]
    fn the_spread_comes_from_the_order() {
        let spread = Spread::new((0..101).map(f64::from).rev().collect()).expect("there are values");
        assert_eq!(
            (spread.min, spread.p5, spread.median, spread.p95, spread.max),
            (0.0, 5.0, 50.0, 95.0, 100.0)
        );
        assert_eq!((spread.count, spread.interval), (101, Some((40.0, 61.0))));
        assert_eq!(Spread::new(vec![1.0; 5]).expect("there are values").interval, None);
        assert_eq!(Spread::new(Vec::new()), None);
    }

    #[test]
    fn pairs_show_small_differences() {
        let pairs: Vec<(f64, f64)> = (0..50).map(|run| (f64::from(run), f64::from(run) + 1.0)).collect();
        assert_eq!(difference(&pairs), Some((1.0, 1.0, 1.0)));
        assert_eq!(difference(&pairs[..5]), None);
    }

    #[test]
    fn few_pairs_have_a_wide_interval() {
        let (mean, low, high) =
            difference(&[1.0, 2.0, 3.0, 4.0, 5.0, 6.0].map(|after| (0.0, after))).expect("enough");
        // The mean plus and minus 2.571 standard errors of 0.764.
        assert!(
            mean == 3.5 && (1.53..1.55).contains(&low) && (5.45..5.47).contains(&high),
            "{low} to {high}"
        );
        for (freedom, point) in [(5.0, 2.5706), (9.0, 2.2622), (99.0, 1.9842)] {
            let found = student_t(Z_95, freedom);
            assert!((found / point - 1.0).abs() < 0.002, "{freedom}: {found}");
        }
    }

    #[test]
    fn an_even_number_of_values_has_its_median_in_the_middle() {
        let spread = Spread::new(vec![163.0, 146.0]).expect("there are values");
        assert_eq!((spread.median, spread.min, spread.max), (154.5, 146.0, 163.0));
    }

    #[test]
    fn intervals_that_must_all_hold_are_wider() {
        for (intervals, point) in [(1, 1.96), (5, 2.5758), (50, 3.2905)] {
            assert!((bonferroni_z(intervals) - point).abs() < 0.001, "{intervals}");
        }
    }

    #[test]
    fn ten_runs_do_not_prove_a_share() {
        let all = [(0.0, 1.0); 10];
        let (mean, low, high) = share_difference_among(&all, 1).expect("enough");
        assert!(mean == 1.0 && (0.5..0.6).contains(&low) && high == 1.0, "{low} to {high}");
    }
}
