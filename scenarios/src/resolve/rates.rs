//! `rates` of a traffic source: a rate that varies, from a list of points or from a CSV file.
mod calendar;
mod column;
mod load_file;
mod numbers;
mod selection;
mod table;
mod times;
mod values;

use sim_core::kernel::SimDuration;
use sim_core::model::setup::rate_curve::{RATE_UNIT, RateCurve};
use stacks::Client;

use super::reader::Reader;
use crate::error::Problem;
use crate::file::{RatePointFile, RatesFile, TrafficFile};
use crate::limits;
use crate::yaml::Spanned;

/// A ramp is made of steps, each of which changes the rate by at most this fraction of its peak.
const STEPS_TO_PEAK: u64 = 50;

/// The rate at an age of the source, in [`RATE_UNIT`]s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct RatePoint {
    at: SimDuration,
    rate: u64,
}

/// The curve of a source that has `rates`, and sends for the time `lasts`.
pub(super) fn curve(
    reader: &mut Reader<'_>,
    name: &str,
    file: &TrafficFile,
    client: &Client<'_>,
    lasts: Option<SimDuration>,
) -> Option<RateCurve> {
    let rates = file.rates.as_ref()?;
    let at = reader.place(rates.at(), "rates");
    let period = reader.given(&file.repeat, "repeat", Reader::positive_duration);
    let points = reader.within("rates", |reader| match rates {
        RatesFile::Csv(csv) => load_file::points(reader, csv, client, period.or(lasts)),
        RatesFile::Points(list) => from_list(reader, &list.value),
    })?;
    if let Err(exceeded) = limits::RATE_POINTS.check(points.len() as u64) {
        reader.exceed(at, exceeded);
        return None;
    }
    if points.iter().all(|point| point.rate == 0) {
        let help = "write a rate above zero, such as `[{ at: 0s, rate: 0/s }, { at: 1m, rate: 50/s }]`";
        return reader.reject(&at, Problem::Contradiction("this source never sends a request"), help);
    }
    let last = points[points.len() - 1].at;
    if let Some((period, text)) = period.zip(file.repeat.as_ref()).filter(|(period, _)| *period < last) {
        let problem = Problem::Contradiction("the rates begin again before their last time");
        let help = format!("`repeat` is {period}, and the last time is {last}: write at least that");
        return reader.reject(&reader.place(text.at, "repeat"), problem, help);
    }
    reader.declared.curves.insert(name.to_owned(), points.iter().map(|point| point.at).collect());
    Some(RateCurve::new(&steps(&closed(points, period)), period))
}

/// The time between two requests at the peak of a curve.
pub(super) fn shortest_interval(curve: &RateCurve) -> SimDuration {
    SimDuration::from_nanos((RATE_UNIT * 1_000_000_000 / curve.peak().max(1)).max(1))
}

fn from_list(reader: &mut Reader<'_>, list: &[Spanned<RatePointFile>]) -> Option<Vec<RatePoint>> {
    let errors = reader.errors.len();
    let mut points: Vec<RatePoint> = Vec::new();
    for (index, Spanned { value: file, .. }) in list.iter().enumerate() {
        reader.within(index, |reader| {
            let at = reader.given(&file.at, "at", Reader::duration);
            let rate =
                reader.given(&file.rate, "rate", |reader, text, at| reader.unit(text, at, values::rate));
            if let Some(before) = points.last().filter(|before| at.is_some_and(|at| at < before.at)) {
                let problem = Problem::OutOfOrder { after: before.at.to_string() };
                reader.fail(reader.place(file.at.at, "at"), problem, "rates must be in order of time");
            }
            points.extend(at.zip(rate).map(|(at, rate)| RatePoint { at, rate }));
        });
    }
    (reader.errors.len() == errors).then_some(points)
}

/// The points with one at time zero and, for a curve that repeats, one at its end. It leads from the last point to the first one.
fn closed(mut points: Vec<RatePoint>, period: Option<SimDuration>) -> Vec<RatePoint> {
    let (first, last) = (points[0], points[points.len() - 1]);
    let mut rate_at_zero = first.rate;
    if let Some(period) = period {
        let before_end = period.saturating_sub(last.at).as_nanos();
        rate_at_zero = interpolated(last.rate, first.rate, before_end, before_end + first.at.as_nanos());
        points.push(RatePoint { at: period, rate: rate_at_zero });
    }
    points.insert(0, RatePoint { at: SimDuration::ZERO, rate: rate_at_zero });
    points
}

/// The steps that follow the straight lines between the points. Each has the rate of its middle, so the number of requests is exact.
fn steps(points: &[RatePoint]) -> Vec<(SimDuration, u64)> {
    let peak = points.iter().map(|point| point.rate).max().unwrap_or(0);
    let steps_max = (limits::RATE_POINTS.max / points.len() as u64).max(1);
    let mut steps = Vec::new();
    for pair in points.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let count = from.rate.abs_diff(to.rate).div_ceil(peak.div_ceil(STEPS_TO_PEAK)).clamp(1, steps_max);
        for step in 0..count {
            let begins = interpolated(from.at.as_nanos(), to.at.as_nanos(), step, count);
            let rate = interpolated(from.rate, to.rate, 2 * step + 1, 2 * count);
            steps.push((SimDuration::from_nanos(begins), rate));
        }
    }
    steps.extend(points.last().map(|last| (last.at, last.rate)));
    steps
}

/// The value that is `part` of `whole` of the way from one to another.
fn interpolated(from: u64, to: u64, part: u64, whole: u64) -> u64 {
    let weighted = u128::from(from) * u128::from(whole - part) + u128::from(to) * u128::from(part);
    weighted.checked_div(whole.into()).map_or(to, |value| value as u64)
}
