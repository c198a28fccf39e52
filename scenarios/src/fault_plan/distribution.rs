//! Distributions of the time between failures and the time to repair.
//!
//! All functions of floating-point numbers come from `libm`, which gives the same bits on every platform.
use std::f64::consts::TAU;

use sim_core::kernel::{SimDuration, Stream};

use super::Distribution;

/// Longer times are cut to this. It is beyond the end of every run, and two of them fit into a time.
const SECONDS_MAX: f64 = 4e9;

/// A time in whole seconds, and at least one.
pub(super) fn draw(distribution: Distribution, stream: &mut Stream) -> SimDuration {
    let uniform = uniform(stream);
    whole_seconds(match distribution {
        Distribution::Fixed(seconds) => seconds,
        Distribution::Uniform { min, max } => min + (max - min) * uniform,
        Distribution::Exponential { mean } => mean * -libm::log(uniform),
        Distribution::Weibull { mean, shape } => {
            let scale = mean / libm::tgamma(1.0 + 1.0 / shape);
            scale * libm::pow(-libm::log(uniform), 1.0 / shape)
        }
        Distribution::LogNormal { median, sigma } => {
            // The Box-Muller transform.
            let normal = libm::sqrt(-2.0 * libm::log(uniform)) * libm::cos(TAU * self::uniform(stream));
            median * libm::exp(sigma * normal)
        }
    })
}

/// The time from a random instant to the next failure, for a target that has been in use for long.
///
/// If all targets were new at time zero, those with a fixed or narrow distribution would fail together. A random instant
/// lies in an interval with a probability that is proportional to its length, and anywhere in it.
pub(super) fn draw_first(distribution: Distribution, stream: &mut Stream) -> SimDuration {
    let seconds = |time: SimDuration| time.as_secs() as f64;
    let interval = match distribution {
        Distribution::Exponential { .. } => return draw(distribution, stream),
        Distribution::Fixed(seconds) => seconds,
        Distribution::Uniform { min, max } => {
            libm::sqrt(min * min + (max * max - min * min) * uniform(stream))
        }
        Distribution::Weibull { mean, shape } => {
            let scale = mean / libm::tgamma(1.0 + 1.0 / shape);
            scale * libm::pow(gamma(1.0 + 1.0 / shape, stream), 1.0 / shape)
        }
        Distribution::LogNormal { median, sigma } => {
            let median = median * libm::exp(sigma * sigma);
            seconds(draw(Distribution::LogNormal { median, sigma }, stream))
        }
    };
    whole_seconds(interval * uniform(stream))
}

fn whole_seconds(seconds: f64) -> SimDuration {
    SimDuration::from_secs(libm::round(seconds).clamp(1.0, SECONDS_MAX) as u64)
}

/// A number between 0 and 1, and neither of them.
fn uniform(stream: &mut Stream) -> f64 {
    const STEPS: u64 = 1 << 52;
    ((stream.next_u64() % STEPS) as f64 + 0.5) / STEPS as f64
}

/// A draw of the gamma distribution with scale 1 and a shape of at least 1, by rejection from an exponential one.
fn gamma(shape: f64, stream: &mut Stream) -> f64 {
    loop {
        let candidate = -libm::log(uniform(stream));
        if -libm::log(uniform(stream)) >= (shape - 1.0) * (candidate - libm::log(candidate) - 1.0) {
            return shape * candidate;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: f64 = 86_400.0;
    const DRAWS: u32 = 40_000;

    /// Distributions with their mean, and their mean square, in days.
    fn with_moments() -> [(Distribution, f64, f64); 6] {
        [
            (Distribution::Fixed(DAY), 1.0, 1.0),
            (Distribution::Uniform { min: DAY, max: 3.0 * DAY }, 2.0, 13.0 / 3.0),
            (Distribution::Exponential { mean: DAY }, 1.0, 2.0),
            (Distribution::Weibull { mean: DAY, shape: 0.5 }, 1.0, 6.0),
            (Distribution::Weibull { mean: DAY, shape: 2.0 }, 1.0, 4.0 / std::f64::consts::PI),
            (Distribution::LogNormal { median: DAY, sigma: 0.5 }, libm::exp(0.125), libm::exp(0.5)),
        ]
    }

    fn mean_days(mut draw: impl FnMut(&mut Stream) -> SimDuration) -> f64 {
        let mut stream = Stream::named(1, "test");
        (0..DRAWS).map(|_| draw(&mut stream).as_secs() as f64).sum::<f64>() / f64::from(DRAWS) / DAY
    }

    #[test]
    fn draws_have_the_mean_of_their_distribution() {
        for (distribution, expected, _) in with_moments() {
            let mean = mean_days(|stream| draw(distribution, stream));
            assert!((mean / expected - 1.0).abs() < 0.04, "{distribution:?} has the mean {mean}");
        }
    }

    #[test]
    fn the_first_failure_comes_after_the_mean_residual_life() {
        for (distribution, mean, mean_square) in with_moments() {
            let first = mean_days(|stream| draw_first(distribution, stream));
            let expected = mean_square / (2.0 * mean);
            assert!((first / expected - 1.0).abs() < 0.04, "{distribution:?}: {first} instead of {expected}");
        }
    }
}
