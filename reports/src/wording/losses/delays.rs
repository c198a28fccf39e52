//! The section on late answers and slow periods, with their causes.
use sim_core::metrics::impact::LatencyRise;

use crate::analysis::blame::{Cause, Delay};
use crate::analysis::losses::Losses;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone, on_one_line};

/// How many delays are listed. The incidents count all.
const LISTED_MAX: usize = 12;

/// Adds a section with the first of these delays, if there are any.
pub(crate) fn append_delays(text: &mut Text, losses: &Losses<'_>, delays: &[Delay], locale: Locale) {
    let recording = losses.run.recording;
    if !delays.is_empty() {
        text.section(&say!(locale, "report-delays"));
    }
    for delay in delays.iter().take(LISTED_MAX) {
        let cause = Cause::of_delay(delay, recording, &losses.faults);
        text.line(Tone::Plain, format!("  {}", on_one_line(&sentence(delay, &cause, locale))));
        if let Some(line) = cause.evidence_line(locale) {
            text.line(Tone::Faint, format!("    {line}"));
        }
    }
}

fn sentence(delay: &Delay, cause: &Cause<'_>, locale: Locale) -> String {
    let recording = cause.recording;
    let name = |source| format!("\"{}\"", recording.census.names().traffic(source));
    let sources = locale.enumerate(delay.requests.spans().into_keys().map(name)).text;
    let period = delay.requests.period();
    let [first, last] = [period.start, period.end.min(recording.ended)].map(|time| locale.time(time));
    let because = cause.because(locale).unwrap_or_else(|| say!(locale, "loss-no-origin"));
    match delay.rise {
        Some(rise) => {
            say!(locale, "delay-slow", rise = rise_text(rise, Some(&sources), locale), first, last, because)
        }
        None => say!(locale, "delay-late", count = delay.requests.count, sources, first, last, because),
    }
}

/// `the p90 latency of web rose from 1.4 ms to 401 ms`
pub(crate) fn rise_text(rise: LatencyRise, subject: Option<&str>, locale: Locale) -> String {
    let [from, to] = [rise.from, rise.to].map(|span| locale.latency(span));
    say!(locale, "delay-rise", percentile = rise.percentile, subject, from, to)
}
