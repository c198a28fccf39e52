//! The key `failures` of a scenario file: faults that happen again and again, at random times.
use super::shapes::tables;
use super::{FaultFile, TextOrTable, YamlText};
use crate::yaml::Spanned;

tables! {
    /// A failure process. Each of its targets fails and is repaired independently of the others.
    struct ProcessFile like "{ fault: { crash: workers }, between: { exponential: 30d }, repair: 1h }" {
        /// A fault as in the timeline, without `for`. Its targets can be hosts, zones, `all`, `managers`, `workers`, `zones` or `leader`.
        fault: Spanned<FaultFile>,
        /// The time from a repair to the next failure of a target. Its mean is the MTBF.
        between: TextOrTable<DistributionFile>,
        /// The time from a failure to its repair. Its mean is the MTTR.
        repair: Option<TextOrTable<DistributionFile>>,
    }

    /// A distribution of times: exactly one kind.
    struct DistributionFile like "{ exponential: 30d }" {
        /// A uniform distribution between two durations, such as `[30m, 2h]`.
        uniform: Option<Spanned<Vec<YamlText>>>,
        /// An exponential distribution with this mean.
        exponential: Option<YamlText>,
        /// A Weibull distribution.
        weibull: Option<Spanned<WeibullFile>>,
        /// A log-normal distribution.
        lognormal: Option<Spanned<LogNormalFile>>,
    }

    /// The parameters of a Weibull distribution.
    struct WeibullFile like "{ mean: 30d, shape: 0.7 }" {
        /// Its mean.
        mean: YamlText,
        /// From 0.2 to 20. Below 1, failures come in bursts; 1 is the exponential distribution; above 1, hosts wear out.
        shape: YamlText,
    }

    /// The parameters of a log-normal distribution.
    struct LogNormalFile like "{ median: 30m, sigma: 1 }" {
        /// Its median.
        median: YamlText,
        /// The standard deviation of the logarithm, from 0 to 4.
        sigma: YamlText,
    }
}
