//! Service level objectives: percentages, downtime and availability, and the times that they can have.
use std::ops::RangeInclusive;

use sim_core::kernel::{Ppm, SimDuration};

use super::super::reader::{Reader, unit};
use super::ExpectationReader;
use crate::error::{Location, Problem};
use crate::expect::When;
use crate::expect::objective::{ANY_DURATION, ANY_SHARE, Objective};
use crate::file::{AvailabilityFile, BoundsFile, NumberOrBounds, TextOrTable};
use crate::units;

impl ExpectationReader<'_, '_> {
    /// True if the entry is about the downtime or availability of a service or a site.
    pub(super) fn has_service_objective(&self) -> bool {
        (self.file.service.is_some() || self.file.site.is_some())
            && (self.file.downtime.is_some() || self.file.availability.is_some())
    }

    /// Reads `downtime` and `availability` of a service or a traffic source.
    pub(super) fn impact_objectives(&mut self) {
        let downtime = self.duration_bounds("downtime", &self.file.downtime);
        self.objectives.extend(downtime.map(Objective::Downtime));
        let availability = match &self.file.availability {
            None => None,
            Some(AvailabilityFile::Single(share)) => {
                self.range("availability", Some(share), &availability, ANY_SHARE, at_least)
            }
            Some(AvailabilityFile::List(list)) => {
                let problem = Problem::WrongShape { expected: "a share, such as `99.9%`".to_owned() };
                let help =
                    "only a node has a list of availabilities; for a range, write `{ min: 90%, max: 99% }`";
                self.reader.reject(&self.reader.place(list.at(), "availability"), problem, help)
            }
        };
        self.objectives.extend(availability.map(Objective::Availability));
    }

    /// Reads the longest allowed duration, or a table with `min` and `max`.
    pub(super) fn duration_bounds(
        &mut self,
        key: &str,
        value: &Option<NumberOrBounds>,
    ) -> Option<RangeInclusive<SimDuration>> {
        self.range(key, value.as_ref(), &duration, ANY_DURATION, |max| SimDuration::ZERO..=max)
    }

    /// Reads `min` and `max` as durations, without checking that they make sense together.
    pub(super) fn unchecked_duration_bounds(
        &mut self,
        key: &str,
        bounds: &BoundsFile,
    ) -> RangeInclusive<SimDuration> {
        let min = self.reader.given(&bounds.min, key, duration).unwrap_or(*ANY_DURATION.start());
        let max = self.reader.given(&bounds.max, key, duration).unwrap_or(*ANY_DURATION.end());
        min..=max
    }

    /// Reads a percentage, or a table with `min` and `max`. `single` says what a percentage alone allows.
    pub(super) fn share_bounds(
        &mut self,
        key: &str,
        value: &Option<NumberOrBounds>,
        single: fn(Ppm) -> RangeInclusive<Ppm>,
    ) -> Option<RangeInclusive<Ppm>> {
        self.range(key, value.as_ref(), &unit(units::percentage), ANY_SHARE, single)
    }

    /// True if a value or one of its bounds is written in percent, or is a fraction that lacks the sign.
    pub(super) fn is_share(&mut self, key: &str, value: &Option<NumberOrBounds>) -> bool {
        let texts = match value {
            None => return false,
            Some(TextOrTable::Text(text)) => [Some(text), None],
            Some(TextOrTable::Table(table)) => [table.value.min.as_ref(), table.value.max.as_ref()],
        };
        texts
            .into_iter()
            .flatten()
            .any(|text| self.reader.with_known_parameters(text, key).contains(['%', '.']))
    }

    /// Takes the objectives that were read. Only latencies can be followed from instant to instant.
    pub(super) fn take_objectives(&mut self, when: Option<When>) -> Vec<Objective> {
        let objectives = std::mem::take(&mut self.objectives);
        let is_of_instants = matches!(
            when,
            Some(When::Between(..) | When::Always(..) | When::Never(..) | When::Sometimes(..))
        );
        if is_of_instants && objectives.iter().any(|objective| !matches!(objective, Objective::Latency(..))) {
            let problem = Problem::Contradiction(
                "percentages, downtime and availability describe a period, not an instant",
            );
            self.reader.fail(
                self.at.clone(),
                problem,
                "use `over` for a window, or leave the time out for the whole run",
            );
        }
        objectives
    }
}

/// What a single percentage of good outcomes allows. `0%` is exact, because nothing could fail it otherwise.
pub(super) fn at_least(share: Ppm) -> RangeInclusive<Ppm> {
    if share == *ANY_SHARE.start() { share..=share } else { share..=*ANY_SHARE.end() }
}

/// What a single percentage of bad outcomes allows. `100%` is exact, because nothing could fail it otherwise.
pub(super) fn at_most(share: Ppm) -> RangeInclusive<Ppm> {
    if share == *ANY_SHARE.end() { share..=share } else { *ANY_SHARE.start()..=share }
}

fn availability(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<Ppm> {
    match units::percentage(text) {
        Ok(share) => Some(share),
        Err(error) => {
            let help = "write a percentage from 0% to 100% with at most four decimal places, such as `99.9%`";
            reader.reject(at, Problem::Unit(error), help)
        }
    }
}

fn duration(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<SimDuration> {
    if text.ends_with('%') {
        let help = "write a time, such as `300ms`; for a share, use `availability: 99.9%`";
        return reader.invalid(text, at, "duration", help);
    }
    reader.duration(text, at)
}
