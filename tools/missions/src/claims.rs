//! The key `kubernetes` of steps and checks: what must come out when the same run is given to Kubernetes.
use std::ops::RangeInclusive;

use reports::locale::Locale;
use reports::say;
use scenarios::file::shapes::{TextOrTable, YamlText};
use scenarios::file::{BoundsFile, NumberOrBounds};
use scenarios::yaml::Spanned;
use scenarios::{Problem, Scenario};
use side_by_side::{Comparison, Measure, Value};
use sim_core::kernel::SimTime;

use super::read::Reader;
use super::seen;
use crate::file::ClaimFile;

/// One figure of the run under Kubernetes, and its bounds.
#[derive(Clone, Debug)]
pub(super) struct Claim {
    /// The service, the traffic source or the host.
    pub(super) subject: YamlText,
    figure: Figure,
    /// The values that the figure may have. Times are in nanoseconds.
    bounds: RangeInclusive<u64>,
}

#[derive(Clone, Copy, Debug)]
enum Figure {
    Time(Measure),
    Count(Measure),
    /// The containers on a host at the end.
    Containers,
}

impl Reader<'_> {
    /// A claim for each figure in the entries of a `kubernetes` key.
    pub(super) fn claims(&mut self, files: Vec<Spanned<ClaimFile>>) -> Vec<Claim> {
        let mut claims = Vec::new();
        for Spanned { value: file, at } in files {
            let ClaimFile { service, traffic, node, .. } = &file;
            let figures = [
                ("service", service, &file.time_to_heal, Figure::Time(Measure::TimeToHeal)),
                ("service", service, &file.time_to_update, Figure::Time(Measure::TimeToUpdate)),
                ("service", service, &file.downtime, Figure::Time(Measure::Downtime)),
                ("service", service, &file.fewest_serving, Figure::Count(Measure::FewestServing)),
                ("service", service, &file.serving_at_end, Figure::Count(Measure::ServingAtEnd)),
                ("service", service, &file.created, Figure::Count(Measure::Created)),
                ("traffic", traffic, &file.requests_lost, Figure::Count(Measure::RequestsLost)),
                ("node", node, &file.containers, Figure::Containers),
            ];
            if figures.iter().all(|(_, _, written, _)| written.is_none()) {
                let help = "add a figure, such as `time_to_heal: { max: 100s }`";
                self.fail(at, Problem::Contradiction("nothing is checked here"), help);
            }
            for (key, subject, written, figure) in figures {
                let Some(written) = written else { continue };
                let bounds = self.bounds(written, figure);
                match subject {
                    Some(subject) => claims.push(Claim { subject: subject.clone(), figure, bounds }),
                    None => self.fail(at, Problem::MissingKey(key), "say what the figure is about"),
                }
            }
        }
        claims
    }

    /// The range that a single value, or a table with `min` and `max`, allows.
    fn bounds(&mut self, written: &NumberOrBounds, figure: Figure) -> RangeInclusive<u64> {
        let mut read = |text: &YamlText| match figure {
            Figure::Time(_) => self.duration(text).as_nanos(),
            Figure::Count(_) | Figure::Containers => text.value.parse().unwrap_or_else(|_| {
                self.invalid(text, "number", "write a whole number");
                0
            }),
        };
        match written {
            TextOrTable::Text(text) => {
                let value = read(text);
                value..=value
            }
            TextOrTable::Table(Spanned { value: BoundsFile { min, max }, at }) => {
                let bounds = min.as_ref().map_or(0, &mut read)..=max.as_ref().map_or(u64::MAX, &mut read);
                if bounds.is_empty() || min.is_none() && max.is_none() {
                    let help = "set `min`, `max` or both, and `min` no larger than `max`";
                    self.fail(*at, Problem::Contradiction("these bounds are empty"), help);
                }
                bounds
            }
        }
    }
}

impl Claim {
    /// What was seen, if the claim does not hold. `name` is its subject with the values of this run.
    pub(super) fn unmet(
        &self,
        name: &str,
        scenario: &Scenario,
        comparison: &Comparison,
        locale: Locale,
    ) -> Option<String> {
        let (key, value) = match self.figure {
            Figure::Time(measure) | Figure::Count(measure) => {
                (measure.names().0, comparison.metric(measure, name).map(|metric| metric.kubernetes.clone()))
            }
            Figure::Containers => (
                "containers",
                scenario.setup.host(name).map(|host| Value::Count(comparison.containers_on(host))),
            ),
        };
        let (number, value) = match value {
            Some(Value::Count(count)) => (count, count.to_string()),
            Some(Value::Time(time)) => (time.as_nanos(), seen::seconds(SimTime::ZERO + time)),
            Some(Value::Unfinished) => {
                return Some(say!(locale, &format!("mission-seen-unfinished.{key}"), name));
            }
            _ => return Some(say!(locale, "mission-seen-kubernetes", name, key)),
        };
        (!self.bounds.contains(&number))
            .then(|| say!(locale, &format!("mission-seen-kubernetes.{key}"), name, value))
    }
}
