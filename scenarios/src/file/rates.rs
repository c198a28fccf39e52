//! The key `rates` of a traffic source: a list of points, or a load file and how to read it.
use super::shapes::tables;
use super::{FromNode, Mistakes, Shape, TextOrTable, YamlText};
use crate::yaml::{Spanned, YamlNode, YamlPosition, YamlValue};

/// The value of `rates`.
#[derive(Debug)]
pub enum RatesFile {
    Points(Spanned<Vec<Spanned<RatePointFile>>>),
    Csv(Box<TextOrTable<RateTableFile>>),
}

tables! {
    /// The rate of a traffic source at one time.
    struct RatePointFile like "{ at: 9h, rate: 50/s }" {
        /// The time since the source began.
        at: YamlText,
        /// Requests per time, such as `50/s` or `0/s`.
        rate: YamlText,
    }

    /// A CSV file of times and rates, and how to read it.
    struct RateTableFile like "{ file: load.csv, column: requests, per: 5m }" {
        /// The path of the file, relative to the scenario.
        file: YamlText,
        /// The column of times: its name in the header, or its number, counted from 1.
        time: Option<YamlText>,
        /// For plain numbers: `milliseconds`, `seconds`, `minutes`, `hours` or `days`. For dates: `day-first`, `month-first` or `year-first`.
        time_format: Option<YamlText>,
        /// The column of rates: its name in the header, or its number, counted from 1.
        column: Option<YamlText>,
        /// The period in which the numbers count requests, such as `1s` or `5m`. Default: the unit in the header or the cells.
        per: Option<YamlText>,
        /// A factor for all rates, such as `0.1` or `1000`. Default: 1.
        scale: Option<YamlText>,
    }
}

impl RatesFile {
    pub fn at(&self) -> YamlPosition {
        match self {
            RatesFile::Points(points) => points.at,
            RatesFile::Csv(csv) => csv.at(),
        }
    }
}

impl FromNode for RatesFile {
    const SHAPE: Shape =
        Shape::Either(&Shape::List(&RatePointFile::SHAPE), &<TextOrTable<RateTableFile>>::SHAPE);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        if matches!(node.value, YamlValue::List(_)) {
            return Spanned::read(node, mistakes).map(RatesFile::Points);
        }
        Some(RatesFile::Csv(Box::new(TextOrTable::read(node, mistakes)?)))
    }
}
