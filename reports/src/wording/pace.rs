//! How much of a run fast-forward has skipped, and what has kept it from skipping more.
use sim_core::View;
use sim_core::kernel::{Ratio, SimTime};
use sim_core::metrics::impact::is_from_users;
use sim_core::model::ObjectId;
use sim_core::model::hindrance::Hindrance;

use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;
use crate::{Run, say};

/// A report names a hindrance that has taken so many thousandths of the time.
const NOTABLE: u64 = 100;

/// The sentences that say how much of a run was not simulated, and why not more. Empty for an exact run.
pub(crate) fn fast_forward_sentences(run: &Run<'_>, locale: Locale) -> Vec<String> {
    let ended = run.recording.ended;
    let Some(skipped) = run.view.skipped_time(ended) else { return Vec::new() };
    let share = Ratio::of(skipped.as_nanos(), ended.as_nanos()).unwrap_or_default();
    let mut sentences = vec![say!(locale, "long-fast-forward", share = share.percent_text())];
    sentences.extend(simulated_sentence(run, locale));
    sentences.extend(hindrance_sentences(run.view, ended, NOTABLE, locale));
    sentences
}

/// The number of users' requests that were really simulated, and the number of all.
pub(crate) fn simulated_requests(run: &Run<'_>) -> (u64, u64) {
    let (mut copies, mut total) = (0, 0);
    for (source, tally) in run.view.setup().traffic.iter().zip(&run.recording.tallies) {
        if is_from_users(source) {
            copies += tally.counted_in_bulk();
            total += tally.total().sent;
        }
    }
    (total - copies, total)
}

/// Says how many requests were really simulated. None for an exact run, or one without requests.
pub(crate) fn simulated_sentence(run: &Run<'_>, locale: Locale) -> Option<String> {
    run.view.skipped_time(run.recording.ended)?;
    match simulated_requests(run) {
        (_, 0) => None,
        (simulated, total) if simulated == total => Some(say!(locale, "long-simulated.all", total)),
        (simulated, total) => Some(say!(locale, "long-simulated", simulated, total)),
    }
}

/// What has made fast-forward simulate the cluster, and what the requests, for more than so many `thousandths` of the time up to `now`.
#[must_use]
pub fn hindrance_sentences(view: View<'_>, now: SimTime, thousandths: u64, locale: Locale) -> Vec<String> {
    let mut sentences = Vec::new();
    let hindrances = view.hindrances();
    let longest = hindrances.iter().map(|(_, time)| *time).max();
    for (hindrance, time) in hindrances.into_iter().filter(|(_, time)| Some(time.times(10)) >= longest) {
        let (key, name) = match &hindrance {
            _ if time.as_nanos() <= now.as_nanos() / 1_000 * thousandths => continue,
            Hindrance::Nodes => ("long-hindrance-nodes", None),
            Hindrance::PacketLoss => ("long-hindrance-loss", None),
            Hindrance::Tasks(id) => {
                let service = view.store().and_then(|store| store.service(*id));
                ("long-hindrance-tasks", service.map(|service| service.spec.annotations.name.clone()))
            }
            Hindrance::Saturated(service) => ("long-hindrance-saturated", Some(service.to_string())),
            Hindrance::UncertainLoss(source) => {
                ("long-hindrance-uncertain", Some(view.setup().traffic[source.index()].name.clone()))
            }
        };
        let share = Ratio::of(time.as_nanos(), now.as_nanos()).unwrap_or_default().percent_text();
        sentences.push(on_one_line(&say!(locale, key, share, name)));
    }
    sentences
}
