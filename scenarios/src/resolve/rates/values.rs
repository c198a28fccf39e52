//! The column of rates in a load file, and its unit. What could be meant in two ways is an error.
use reports::analysis::load_files::LoadUnit;
use sim_core::kernel::SimDuration;
use sim_core::model::setup::rate_curve::RATE_UNIT;

use super::column::{Column, RATE_NAMES, SECOND, TableError, is_plain, nanos_in, unit_in, words};
use super::numbers;
use crate::units::{self, UnitError, UnitFault};

/// How dashboards abbreviate large numbers.
const MULTIPLIERS: [(&str, f64); 4] = [("k", 1e3), ("K", 1e3), ("M", 1e6), ("Mil", 1e6)];

/// The parts of a cell such as `1.10K req/s`. All but the number are optional.
struct RateCell<'a> {
    number: &'a str,
    multiplier: f64,
    /// What is counted, such as `req`.
    noun: &'a str,
    period_nanos: Option<u64>,
}

/// A rate with its unit, such as `50/s` or `0/s`, in [`RATE_UNIT`]s.
pub(super) fn rate(text: &str) -> Result<u64, UnitError> {
    match units::rate(text) {
        Ok(interval) => Ok((RATE_UNIT * SECOND).div_ceil(interval.as_nanos())),
        Err(UnitError { fault: UnitFault::Zero, .. }) => Ok(0),
        Err(_) if text == "0" => Ok(0),
        Err(error) => Err(error),
    }
}

/// The rates of a column in [`RATE_UNIT`]s, and where their unit comes from. `per` and `scale` are the keys of the scenario.
pub(super) fn read(
    column: &Column<'_>,
    per: Option<SimDuration>,
    scale: f64,
) -> Result<(Vec<u64>, LoadUnit), TableError> {
    let rounded = |rate: f64| (libm::round(rate * scale) as u64).min(RATE_UNIT * SECOND);
    let mut amounts = Vec::new();
    let mut bare = Column { cells: Vec::new(), ..*column };
    for &(line, cell) in &column.cells {
        let amount = RateCell::of(cell);
        bare.cells.push((line, amount.number));
        amounts.push(amount);
    }
    let unit = unit(column, &amounts, per)?;
    // Cells that are written like the rates in a list are also rounded like them.
    if let Some(rates) = column.all(&|cell| rate(&cell.replace("req/", "/")).ok()) {
        return Ok((rates.into_iter().map(|rate| rounded(rate as f64)).collect(), unit));
    }
    let usual_period = match unit {
        LoadUnit::Stated(period) | LoadUnit::Header(period) => period.as_nanos(),
        LoadUnit::Cells | LoadUnit::Assumed => SECOND,
    };
    let mut rates = Vec::new();
    for (number, amount) in numbers::read(&bare)?.into_iter().zip(&amounts) {
        let factor = RATE_UNIT as f64 * SECOND as f64 / amount.period_nanos.unwrap_or(usual_period) as f64;
        rates.push(rounded(number * amount.multiplier * factor));
    }
    Ok((rates, unit))
}

/// True for a number, with or without the unit of a rate.
pub(super) fn is_rate(cell: &str) -> bool {
    numbers::with_any_mark(RateCell::of(cell).number).is_some()
}

/// Finds the unit in the cells, the scenario or the header, in this order.
fn unit(
    column: &Column<'_>,
    amounts: &[RateCell<'_>],
    per: Option<SimDuration>,
) -> Result<LoadUnit, TableError> {
    let name = column.name;
    if let Some(first) = amounts.iter().find(|amount| amount.period_nanos.is_some()) {
        for (amount, (line, cell)) in amounts.iter().zip(&column.cells) {
            amount.check_unit(*line, cell, first.noun, per)?;
        }
        Ok(LoadUnit::Cells)
    } else if let Some(period) = per {
        Ok(LoadUnit::Stated(period))
    } else if let Some(nanos) = unit_in(name).or(is_prometheus_rate(name).then_some(SECOND)) {
        Ok(LoadUnit::Header(SimDuration::from_nanos(nanos)))
    } else if name.is_empty() || is_plain(name) && words(name).any(|word| word == "rate") {
        Ok(LoadUnit::Assumed)
    } else {
        let problem = format!("the unit of the column `{name:.60}` is not clear");
        let help = "add `per: 1s` if it has requests per second, `per: 5m` if it counts those of five minutes, and so on; `scale` multiplies them; of a cumulative counter, export the `rate()` instead";
        Err(TableError::new(None, &problem, help).solved_by("per: 1s"))
    }
}

/// True for a query with `rate` or `irate` of Prometheus, or their sum. They give values per second whatever their window is.
fn is_prometheus_rate(name: &str) -> bool {
    let without_labels: String = name.to_lowercase().split(['{', '}']).step_by(2).collect();
    let Some((before, after)) = without_labels.split_once("rate(") else { return false };
    let is_sum = before.starts_with("sum(") || before.starts_with("sum ");
    (is_sum || matches!(before, "" | "i"))
        && after.contains(']')
        && after.ends_with(')')
        && !without_labels.contains(['*', '/'])
}

impl<'a> RateCell<'a> {
    /// Splits a cell. If its ending is unknown, all of it is taken as the number, and is refused as such.
    fn of(cell: &'a str) -> Self {
        let whole = RateCell { number: cell, multiplier: 1.0, noun: "", period_nanos: None };
        let number = cell.trim_end_matches(|c: char| !c.is_ascii_digit() && c != '.');
        let mut ending = cell[number.len()..].trim_start();
        if number.is_empty() || ending.is_empty() {
            return whole;
        }
        let mut amount = RateCell { number, ..whole };
        let first_word = ending.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
        if let Some((_, multiplier)) = MULTIPLIERS.iter().find(|(word, _)| *word == first_word) {
            amount.multiplier = *multiplier;
            ending = ending[first_word.len()..].trim_start();
        }
        if let Some((noun, unit)) = ending.split_once('/') {
            amount.noun = noun.trim_end();
            amount.period_nanos = nanos_in(unit.trim_start());
        } else if RATE_NAMES.contains(&ending) {
            amount.period_nanos = nanos_in(ending);
        }
        if ending.is_empty() || amount.period_nanos.is_some() { amount } else { whole }
    }

    /// Checks a cell of a column that has units in its cells. Other things than requests, as in `5 ops/s`, count only with `per`.
    fn check_unit(
        &self,
        line: u64,
        cell: &str,
        first_noun: &str,
        per: Option<SimDuration>,
    ) -> Result<(), TableError> {
        let error =
            |problem: &str, help: &str| TableError::new(Some(line), &format!("`{cell:.40}` {problem}"), help);
        let Some(period) = self.period_nanos.map(SimDuration::from_nanos) else {
            // Zero needs no unit, and an empty cell is reported as a missing number.
            if matches!(cell, "0" | "") {
                return Ok(());
            }
            return Err(error("is not a rate", "write all rates like `50/s`, or all as plain numbers"));
        };
        if per.is_some_and(|per| per != period) {
            Err(error("has another unit than `per`", "remove `per`; to multiply the rates, use `scale`"))
        } else if is_plain(self.noun) && is_plain(first_noun) {
            Ok(())
        } else if self.noun != first_noun {
            Err(error("has another unit than the rows before it", "export plain numbers"))
        } else if per.is_none() {
            let help = "if it does, confirm its period, and state any factor as `scale`";
            Err(error("may not count requests", help).solved_by(&format!("per: {period}")))
        } else {
            Ok(())
        }
    }
}
