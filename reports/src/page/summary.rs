//! What a run cost the users of its services, in a few sentences.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::keys;
use sim_core::model::ServiceId;

use crate::locale::Locale;
use crate::{data, say};

/// The services that are named. The others are counted.
pub(super) const SERVICES_MAX: usize = 3;

/// How long a service had lost replicas, and how long it had none that served. First starts do not count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Shortage {
    pub(super) short: SimDuration,
    pub(super) down: SimDuration,
}

/// The shortage of a service, from its metrics.
pub(super) fn shortage(service: ServiceId, recording: &Recording) -> Shortage {
    let lost = recording.measurement(keys::REPLICAS_LOST, service).map_or(&[][..], |lost| &lost.history);
    let ends = lost.iter().skip(1).map(|(time, _)| *time).chain([recording.ended]);
    let outages = lost.iter().zip(ends).filter(|((_, count), _)| *count > 0);
    let short = outages.map(|((start, _), end)| end.since(*start).as_nanos()).sum();
    let down = recording.measurement(keys::DOWNTIME, service).and_then(|downtime| downtime.value);
    Shortage { short: SimDuration::from_nanos(short), down: SimDuration::from_nanos(down.unwrap_or(0)) }
}

/// A sentence for each service that lacks data at the end, and since when it does.
pub(super) fn data_troubles(recording: &Recording, locale: Locale) -> Vec<(SimTime, String)> {
    let troubles = data::troubles(recording);
    troubles.iter().map(|trouble| (trouble.since(recording), trouble.verdict(true, locale))).collect()
}

/// Sentences like `web was short of replicas for 15.9 s.`, the worst first. `requests` are the numbers sent and lost.
pub(super) fn summary(
    mut services: Vec<(&str, Shortage)>,
    requests: (u64, u64),
    locale: Locale,
) -> Vec<String> {
    services.retain(|(_, shortage)| shortage.short >= SimDuration::from_millis(100));
    services.sort_by_key(|(_, shortage)| std::cmp::Reverse((shortage.down, shortage.short)));
    let seconds = |span: SimDuration| {
        let tenths = span.as_millis() / 100;
        locale.time(SimTime::from_millis(tenths * 100))
    };
    let hidden = services.len().saturating_sub(SERVICES_MAX);
    let mut sentences: Vec<String> = services
        .iter()
        .take(SERVICES_MAX)
        .map(|(name, Shortage { short, down })| match *down {
            _ if down == short => say!(locale, "summary-down", name, down = seconds(*down)),
            SimDuration::ZERO => say!(locale, "summary-short", name, short = seconds(*short)),
            _ => {
                say!(locale, "summary-short-and-down", name, short = seconds(*short), down = seconds(*down))
            }
        })
        .collect();
    if hidden > 0 {
        sentences.push(say!(locale, "summary-more", count = hidden));
    }
    let (sent, lost) = requests;
    if lost > 0 {
        sentences.push(say!(locale, "summary-requests", lost, sent));
    }
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn services_that_were_down_come_first() {
        let short = Shortage { short: SimDuration::from_secs(10), down: SimDuration::from_secs(5) };
        let down = Shortage { short: SimDuration::from_secs(7), down: SimDuration::from_secs(7) };
        let sentences = summary(
            vec![("web", short), ("db", down), ("ok", Shortage::default())],
            (100, 7),
            Locale::ENGLISH,
        );
        let expected = [
            "db was down for 7 s.",
            "web was short of replicas for 10 s, and down for 5 s.",
            "7 of 100 requests failed.",
        ];
        assert_eq!(sentences, expected);
    }
}
