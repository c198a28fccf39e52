//! Says early that a run will take long, and why.
use std::time::{Duration, Instant};

use reports::locale::Locale;
use reports::wording::pace::hindrance_sentences;
use reports::wording::time::rounded_span;
use sim_core::Simulation;
use sim_core::kernel::{SimDuration, SimTime};

/// The pace of a run is measured over this time, and a note is given if the rest takes [`LONG`] at that pace.
const MEASURED: Duration = Duration::from_secs(3);
const LONG: Duration = Duration::from_secs(45);
/// A run that ends earlier has too few steady periods for a forecast, or for fast-forward.
const END_MIN: SimTime = SimTime::from_secs(6 * 3_600);

/// Measures the pace of a run, until it has given its note.
#[derive(Default)]
pub(super) struct Forecast {
    /// When the measurement began, on the clock and in the run. The start of the cluster is left out.
    since: Option<(Instant, SimTime)>,
    is_given: bool,
}

impl Forecast {
    /// The note, if it is due now.
    pub(super) fn note(&mut self, simulation: &Simulation) -> Option<String> {
        let (now, view) = (simulation.now(), simulation.view());
        let (began, from) = *self.since.get_or_insert_with(|| (Instant::now(), now));
        let (elapsed, setup) = (began.elapsed(), view.setup());
        if self.is_given || elapsed < MEASURED || setup.until < END_MIN {
            return None;
        }
        let seconds = elapsed.as_millis() as u64 * setup.until.since(now).as_secs()
            / now.since(from).as_millis().max(1);
        if seconds < LONG.as_secs() {
            return None;
        }
        self.is_given = true;
        let rest = rounded_span(SimDuration::from_secs(60 * seconds.div_ceil(60).min(1 << 24)));
        let mut sentences = vec![format!("note: at its pace so far, this run will take about {rest} more.")];
        sentences.extend(hindrance_sentences(view, now, 1, Locale::ENGLISH));
        if simulation.skipped_time().is_none() && setup.shell.is_none() {
            sentences.push("To skip its steady periods, add `--set settings.fast_forward=true`.".to_owned());
        }
        Some(sentences.join(" "))
    }
}
