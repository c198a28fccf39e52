//! The main figures of a run, and their ranges over other seeds.
use reports::analysis::remedy::HarmMeasure;
use reports::analysis::roles::Roles;
use reports::locale::Locale;
use reports::say;
use reports::wording::obstacles::tenths;
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{Breakdown, Trigger};
use sim_core::model::obstacle::ObstacleKind;
use std::cmp::Reverse;

use crate::runner::RunOutcome;

/// The main figures of one run.
#[derive(Debug, Default)]
pub(super) struct Amounts {
    /// By measure and service. The empty name stands for the whole run.
    amounts: SortedMap<(HarmMeasure, String), u64>,
    /// The services at which requests of users have failed.
    with_failures: SortedSet<String>,
}

/// The values that one figure takes with other seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Range {
    measure: HarmMeasure,
    service: String,
    /// The least and the greatest amount above zero. None if all are zero.
    bounds: Option<[u64; 2]>,
    /// The number of seeds with which the amount is zero.
    zeros: usize,
}

impl Amounts {
    /// Failed requests, the time without a quorum, and the downtime and the longest recovery of each service, or `only` of one.
    pub(super) fn of(run: &RunOutcome, only: Option<&str>) -> Self {
        let recording = &run.recording;
        let roles = Roles::of(recording, run.simulation.view());
        let is_meant = |service: &str| only.is_none_or(|only| only == service);

        let Amounts { mut amounts, mut with_failures } = Amounts::default();
        for impact in recording.impact().into_iter().filter(|impact| is_meant(&impact.name)) {
            *amounts.entry((HarmMeasure::FailedRequests, String::new())).or_default() +=
                impact.requests().failed;
            with_failures.extend((impact.requests().failed > 0).then(|| impact.name.clone()));

            let outages = impact.outages.iter().filter(|outage| roles.is_outage(&impact.name, outage));
            let downtime = outages.map(|outage| outage.end.since(outage.start).as_nanos()).sum();
            amounts.insert((HarmMeasure::Downtime, impact.name.clone()), downtime);
        }
        for recovery in recording.recoveries().into_iter().filter(|recovery| is_meant(&recovery.service)) {
            if recovery.is_healed() && matches!(recovery.trigger, Trigger::Fault(_) | Trigger::Drain(_)) {
                let longest = amounts.entry((HarmMeasure::MissingReplicas, recovery.service)).or_default();
                *longest = recovery.breakdown.total().as_nanos().max(*longest);
            }
        }

        let without_quorum = Breakdown::of(recording.obstacles().managers()).time_of(ObstacleKind::NoQuorum);
        amounts.insert(
            (HarmMeasure::NoQuorum, String::new()),
            without_quorum.as_secs().min(1) * without_quorum.as_nanos(),
        );
        Amounts { amounts, with_failures }
    }

    fn get(&self, key: &(HarmMeasure, String)) -> u64 {
        self.amounts.get(key).copied().unwrap_or(0)
    }
}

impl Range {
    /// The ranges of the failed requests and of the worst kind of lost time, as far as any of these runs has such harm.
    pub(super) fn all(first: &Amounts, others: &[&Amounts]) -> Vec<Range> {
        // The harm of the first run is what the reader sees, so that comes first.
        let mut keys = Vec::new();
        for (number, run) in [first].into_iter().chain(others.iter().copied()).enumerate() {
            let harms = run.amounts.iter().filter(|(_, amount)| **amount > 0);
            for (key, amount) in harms {
                keys.push(((number > 0, key.0, Reverse((run.with_failures.contains(&key.1), *amount))), key));
            }
        }
        keys.sort_indirect_by_key(|(rank, _)| *rank);

        let [of_time, of_requests] =
            [true, false].map(|is_time| keys.iter().find(|(_, key)| key.0.is_time() == is_time));
        let mut ranges = Vec::new();
        for (_, key) in of_requests.into_iter().chain(of_time).filter(|_| !others.is_empty()) {
            let amounts = || others.iter().map(|run| run.get(key)).filter(|amount| *amount > 0);
            let bounds = amounts().min().zip(amounts().max()).map(<[u64; 2]>::from);
            ranges.push(Range {
                measure: key.0,
                service: key.1.clone(),
                bounds,
                zeros: others.len() - amounts().count(),
            });
        }
        ranges
    }

    /// `3 to 9 requests fail (none with 6 of them)`
    pub(super) fn clause(&self, locale: Locale) -> String {
        let key = format!("range-{}", self.measure.name().replace('_', "-"));
        let Some(bounds) = self.bounds else {
            return say!(locale, &format!("{key}.never"), service = self.service);
        };

        let written = |amount: u64| {
            if self.measure.is_time() {
                tenths(SimDuration::from_nanos(amount), locale)
            } else {
                amount.to_string()
            }
        };
        let [least, most] = bounds.map(written);
        let range = if least == most { most } else { say!(locale, "range-between", least, most) };
        let clause = say!(locale, &key, service = self.service, range);
        if self.zeros == 0 {
            clause
        } else {
            say!(locale, &format!("{key}.zeros"), clause, count = self.zeros)
        }
    }

    pub(super) fn json(&self) -> Value {
        json!({
            "measure": self.measure.name(),
            "service": (!self.service.is_empty()).then_some(&self.service),
            "min": self.bounds.map(|[least, _]| least),
            "max": self.bounds.map(|[_, most]| most),
            "zeros": self.zeros,
        })
    }
}
