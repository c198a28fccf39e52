//! How sure a figure is after some runs. All intervals contain the true value in 19 of 20 cases.

/// The normal distribution's two-sided 95 % point.
const SURE: f64 = 1.959_964;
/// Fewer values have no interval: all five of them lie on one side of the median in one of 16 cases.
pub const FEWEST: usize = 6;

/// How often something is so.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Share {
    /// The part of the runs, from 0 to 1.
    pub part: f64,
    /// The interval of the true part (Wilson).
    pub low: f64,
    /// Its upper end.
    pub high: f64,
}

impl Share {
    /// The share of `count` runs out of `all`.
    #[must_use]
    pub fn new(count: usize, all: usize) -> Self {
        let (count, all) = (float(count), float(all).max(1.0));
        let (part, square) = (count / all, SURE * SURE);
        let centre = part + square / (2.0 * all);
        let half = SURE * (part * (1.0 - part) / all + square / (4.0 * all * all)).sqrt();
        let end = |value: f64| (value / (1.0 + square / all)).clamp(0.0, 1.0);
        // Rounding must not take the last digit away from all and nothing.
        let low = if part <= 0.0 { 0.0 } else { end(centre - half) };
        let high = if part >= 1.0 { 1.0 } else { end(centre + half) };
        Share { part, low, high }
    }
}

/// How a figure is spread over the runs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spread {
    /// The number of runs that have the figure.
    pub count: usize,
    /// Half of the runs have less.
    pub median: f64,
    /// The interval of the true median, from the order of the values. None if there are too few.
    pub interval: Option<(f64, f64)>,
    /// Five runs out of a hundred have less.
    pub p5: f64,
    /// Five runs out of a hundred have more.
    pub p95: f64,
    /// The smallest value.
    pub min: f64,
    /// The largest value.
    pub max: f64,
}

impl Spread {
    /// The spread of some values. None if there are none.
    #[must_use]
    pub fn new(mut values: Vec<f64>) -> Option<Self> {
        values.sort_by(f64::total_cmp);
        let last = values.len().checked_sub(1)?;
        let count = float(values.len());
        let half = SURE * count.sqrt() / 2.0;
        let at = |place: f64| values[index(place, last)];
        let interval = (at((count / 2.0 - half).floor()), at((count / 2.0 + half).ceil()));
        // Between two values, if the part lies there.
        let quantile = |part: f64| {
            let place = part * float(last);
            let (below, above) = (at(place.floor()), at(place.ceil()));
            below + (above - below) * place.fract()
        };
        Some(Spread {
            count: values.len(),
            median: quantile(0.5),
            interval: (values.len() >= FEWEST).then_some(interval),
            p5: quantile(0.05),
            p95: quantile(0.95),
            min: values[0],
            max: values[last],
        })
    }
}

/// The mean of a figure over the runs that have it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mean {
    pub(crate) value: f64,
    /// The interval of the true mean. None if there are too few runs.
    pub(crate) interval: Option<(f64, f64)>,
}

impl Mean {
    /// The mean of at least one value.
    pub(crate) fn new(values: &[f64]) -> Self {
        Mean::among(values, 1)
    }

    /// The same for one of several means, whose intervals contain all true values together in 19 of 20 cases.
    fn among(values: &[f64], means: usize) -> Self {
        let count = float(values.len());
        let value = values.iter().sum::<f64>() / count;
        let interval = (values.len() >= FEWEST).then(|| {
            let squares = values.iter().map(|one| (one - value).powi(2)).sum::<f64>();
            let half = student(sure_of_all(means), count - 1.0) * (squares / (count - 1.0) / count).sqrt();
            (value - half, value + half)
        });
        Mean { value, interval }
    }
}

/// The mean difference of pairs, and the ends of its interval. None if there are too few.
#[must_use]
pub fn difference(pairs: &[(f64, f64)]) -> Option<(f64, f64, f64)> {
    difference_among(pairs, 1)
}

/// The same for one of several differences, whose intervals contain all true values together in 19 of 20 cases.
pub(crate) fn difference_among(pairs: &[(f64, f64)], differences: usize) -> Option<(f64, f64, f64)> {
    let changes: Vec<f64> = pairs.iter().map(|(before, after)| after - before).collect();
    let Mean { value, interval } = Mean::among(&changes, differences);
    interval.map(|(low, high)| (value, low, high))
}

/// The same for pairs of shares, which are 0 or 1 in each run (Agresti and Min 2005).
pub(crate) fn share_difference_among(pairs: &[(f64, f64)], differences: usize) -> Option<(f64, f64, f64)> {
    let (mean, ..) = difference_among(pairs, differences)?;
    let changes = |by: f64| float(pairs.iter().filter(|(before, after)| after - before == by).count()) + 0.5;
    let (more, less, count) = (changes(1.0), changes(-1.0), float(pairs.len()) + 2.0);
    let centre = (more - less) / count;
    let half = sure_of_all(differences) * (more + less - (more - less) * centre).sqrt() / count;
    Some((mean, (centre - half).clamp(-1.0, mean), (centre + half).clamp(mean, 1.0)))
}

/// The normal distribution's two-sided point for one of several intervals that all hold in 95 % of the cases (Bonferroni;
/// Abramowitz and Stegun 26.2.23, whose error is below 0.0005).
fn sure_of_all(intervals: usize) -> f64 {
    if intervals <= 1 {
        return SURE;
    }
    let tail = 0.025 / float(intervals);
    let t = (-2.0 * tail.ln()).sqrt();
    t - ((0.010_328 * t + 0.802_853) * t + 2.515_517)
        / (((0.001_308 * t + 0.189_269) * t + 1.432_788) * t + 1.0)
}

/// The point of Student's t distribution for a point of the normal one (Abramowitz and Stegun 26.7.5). At 95 %, the error is
/// below 0.2 % from five degrees of freedom on.
fn student(normal: f64, freedom: f64) -> f64 {
    let square = normal * normal;
    let first = normal * (square + 1.0) / 4.0;
    let second = normal * ((5.0 * square + 16.0) * square + 3.0) / 96.0;
    let third = normal * (((3.0 * square + 19.0) * square + 17.0) * square - 15.0) / 384.0;
    normal + (first + (second + third / freedom) / freedom) / freedom
}

#[expect(clippy::cast_precision_loss, reason = "there are far fewer than 2^53 runs")]
fn float(count: usize) -> f64 {
    count as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "places are clamped before")]
fn index(place: f64, last: usize) -> usize {
    (place.max(0.0) as usize).min(last)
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
            let found = student(SURE, freedom);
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
            assert!((sure_of_all(intervals) - point).abs() < 0.001, "{intervals}");
        }
    }

    #[test]
    fn ten_runs_do_not_prove_a_share() {
        let all = [(0.0, 1.0); 10];
        let (mean, low, high) = share_difference_among(&all, 1).expect("enough");
        assert!(mean == 1.0 && (0.5..0.6).contains(&low) && high == 1.0, "{low} to {high}");
    }
}
