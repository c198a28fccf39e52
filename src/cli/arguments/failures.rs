//! The options that turn a stack or a dump into a year of random host failures.
use clap::Args;
use plans::audit::year::FailureRates;
use scenarios::units;
use sim_core::kernel::{Ppm, SimDuration};

use crate::failure::CliError;

const HEADING: &str = "Availability";
const HOUR: SimDuration = SimDuration::from_secs(3_600);
const TIME_MAX: SimDuration = SimDuration::from_secs(3_650 * 86_400);

#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct FailureArguments {
    /// Let each host of a stack or a dump fail at random for a year, with this mean time between failures, such as 30d
    #[arg(long, value_name = "TIME", allow_hyphen_values = true, value_parser = mtbf, help_heading = HEADING)]
    pub(crate) mtbf: Option<SimDuration>,
    /// Time to repair a host [default: 1h]
    #[arg(long, value_name = "TIME", allow_hyphen_values = true, value_parser = mttr, requires = "mtbf", help_heading = HEADING)]
    mttr: Option<SimDuration>,
    /// Expect each site to be available for this share of the year, such as 99.9%
    #[arg(long, value_name = "PERCENT", allow_hyphen_values = true, value_parser = target, requires = "mtbf", help_heading = HEADING)]
    keep: Option<Ppm>,
}

impl FailureArguments {
    /// None without `--mtbf`.
    pub(crate) fn rates(self) -> Result<Option<FailureRates>, CliError> {
        let Some(mtbf) = self.mtbf else { return Ok(None) };
        let mttr = self.mttr.unwrap_or(HOUR);
        if mttr >= mtbf {
            let problem =
                "--mttr is not shorter than --mtbf, so hosts would be down for half of the time or more";
            return Err(CliError::refused(
                problem,
                "write how long a host works and then its repair time, such as --mtbf 30d --mttr 1h",
            ));
        }
        Ok(Some(FailureRates { mtbf, mttr, target: self.keep }))
    }

    /// The flags with which another command gets the same failures.
    pub(crate) fn flags(self) -> Result<Vec<String>, CliError> {
        let values = self.rates()?.into_iter().flat_map(FailureRates::values);
        Ok(values.flat_map(|(name, value)| [format!("--{name}"), value]).collect())
    }
}

fn mtbf(text: &str) -> Result<SimDuration, &'static str> {
    whole_seconds(text, HOUR)
        .ok_or("expected a time from 1h to 3650d, such as 30d; the units are s, m (minutes), h and d")
}

fn mttr(text: &str) -> Result<SimDuration, &'static str> {
    whole_seconds(text, SimDuration::from_secs(1))
        .ok_or("expected a time from 1s to 3650d in whole seconds, such as 90s, 15m or 1h")
}

fn target(text: &str) -> Result<Ppm, &'static str> {
    let share = units::percentage(text).ok().filter(|share| share.0 > 0);
    share.ok_or(
        "expected a percentage above 0% and up to 100%, with at most four decimal places, such as 99.9%",
    )
}

fn whole_seconds(text: &str, least: SimDuration) -> Option<SimDuration> {
    units::duration(text)
        .ok()
        .filter(|span| (least..=TIME_MAX).contains(span) && *span == SimDuration::from_secs(span.as_secs()))
}
