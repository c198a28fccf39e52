//! A small drawing of a run for the terminal: the hosts that were hit, the leader, replicas, and failed requests.
//!
//! It uses only ASCII, and tones only repeat what the characters say. Each column shows the worst state of its time.
mod tracks;

use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime};

use self::tracks::{Health, State, Track};
use crate::analysis::answer::RunAnswer;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone, char_width, on_one_line, width};

/// Longer names of tracks are cut.
const NAME_COLUMNS_MAX: usize = 30;
/// The fewest columns between two times on the axis.
const TICK_COLUMNS_MIN: u64 = 12;
/// The times between the ticks of the axis, in seconds.
const STEPS: [u64; 17] =
    [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400];

/// What happened to hosts, services and requests over time.
pub struct Timeline {
    tracks: Vec<Track>,
    /// From the first trouble to the last, with a margin.
    period: Range<SimTime>,
    locale: Locale,
}

impl Timeline {
    /// The timeline of a run. It shows the services that were harmed, and those that are `also` named.
    #[must_use]
    pub fn of(answer: &RunAnswer<'_>, also: &[String], locale: Locale) -> Self {
        let tracks = tracks::all(answer, also, locale);
        let ended = answer.run.recording.ended;

        let troubles =
            || tracks.iter().filter(|track| track.sets_period).flat_map(|track| track.troubles(ended));
        let first = troubles().map(|trouble| trouble.start).min().unwrap_or(ended);
        let last = troubles().map(|trouble| trouble.end).max().unwrap_or(SimTime::ZERO);
        let margin = SimDuration::from_nanos(last.since(first).as_nanos() / 8).max(SimDuration::from_secs(5));
        let start = SimTime::ZERO + first.since(SimTime::ZERO).saturating_sub(margin);

        let period = if first < last { start..(last + margin).min(ended) } else { ended..SimTime::ZERO };
        Timeline { tracks, period, locale: locale.in_units(answer.input.time_unit) }
    }

    /// The services that it shows.
    #[must_use]
    pub fn services(&self) -> Vec<String> {
        self.tracks.iter().filter(|track| track.is_service).map(|track| track.name.clone()).collect()
    }

    /// The drawing in so many columns. Empty if nothing has gone wrong.
    #[must_use]
    pub fn text(&self, columns: usize) -> Text {
        Timeline::together(&[("", self)], columns)
    }

    /// Several runs, each below its title, on one axis of time.
    #[must_use]
    pub fn together(timelines: &[(&str, &Timeline)], columns: usize) -> Text {
        let mut text = Text::new();
        let start = timelines.iter().map(|(_, timeline)| timeline.period.start).min().unwrap_or_default();
        let end = timelines.iter().map(|(_, timeline)| timeline.period.end).max().unwrap_or_default();
        if start >= end {
            return text;
        }

        let locale = timelines[0].1.locale;
        let names =
            timelines.iter().flat_map(|(_, timeline)| &timeline.tracks).map(|track| width(&track.name));
        let margin = 2 + names.max().unwrap_or(0).min(NAME_COLUMNS_MAX).min(columns / 3) + 2;
        let scale = Scale::new(start..end, columns - margin);

        text.keep_line();
        text.line(Tone::Faint, format!("{}{}", " ".repeat(margin), scale.axis(locale)));
        for (title, timeline) in timelines {
            if !title.is_empty() {
                text.line(Tone::Heading, on_one_line(title));
            }
            for track in &timeline.tracks {
                draw(track, &scale, margin, &mut text);
            }
        }
        text.plain("  ");
        text.begin_paragraph();
        text.line(Tone::Faint, say!(locale, "timeline-legend"));
        text
    }
}

/// Which time each column stands for.
struct Scale {
    period: Range<SimTime>,
    columns: u64,
    /// The time between two ticks.
    step: SimDuration,
}

impl Scale {
    /// The period is widened to begin at a tick.
    fn new(period: Range<SimTime>, columns: usize) -> Self {
        let (columns, length) = (columns as u64, period.end.since(period.start));
        let is_wide_enough = |seconds: &u64| {
            seconds * 1_000 * columns >= (length.as_millis() + seconds * 1_000) * TICK_COLUMNS_MIN
        };
        let step =
            SimDuration::from_secs(STEPS.into_iter().find(is_wide_enough).unwrap_or(length.as_secs().max(1)));
        Scale { period: period.start.rounded_down(step)..period.end, columns, step }
    }

    fn start_of(&self, column: u64) -> SimTime {
        let length = u128::from(self.period.end.since(self.period.start).as_nanos());
        self.period.start
            + SimDuration::from_nanos((length * u128::from(column) / u128::from(self.columns)) as u64)
    }

    /// `|30 s       |40 s`
    fn axis(&self, locale: Locale) -> String {
        let (mut axis, mut tick) = (String::new(), self.period.start);
        for column in 0..self.columns {
            if tick < self.start_of(column + 1) {
                let label = format!("|{}", locale.moment(tick));
                let (column, used) = (column as usize, width(&axis));
                if used <= column && column + width(&label) <= self.columns as usize {
                    axis += &format!("{}{label} ", " ".repeat(column - used));
                }
                tick += self.step;
            }
        }
        axis.trim_end().to_owned()
    }
}

/// Draws a track. Each stretch of one state begins with its label, if that fits.
fn draw(track: &Track, scale: &Scale, margin: usize, text: &mut Text) {
    let mut name = String::new();
    for character in on_one_line(&track.name).chars() {
        if width(&name) + char_width(character) > margin - 4 {
            break;
        }
        name.push(character);
    }
    text.keep_line();
    text.plain(format!("  {name}{}", " ".repeat(margin - 2 - width(&name))));

    let mut states: Vec<Option<&State>> = (0..scale.columns)
        .map(|column| track.worst(scale.start_of(column)..scale.start_of(column + 1)))
        .collect();
    while states.pop_if(|state| state.is_none()).is_some() {}

    for stretch in states.chunk_by(|first, next| first == next) {
        let Some(state) = stretch[0] else {
            text.plain(" ".repeat(stretch.len()));
            continue;
        };
        let (tone, fill) = match state.health {
            Health::Well => (Tone::Faint, "-"),
            Health::Impaired => (Tone::Fault, "~"),
            Health::Out => (Tone::Bad, "#"),
        };
        let label = if width(&state.label) < stretch.len() { state.label.as_str() } else { "" };
        text.push(tone, format!("{label}{}", fill.repeat(stretch.len() - width(label))));
    }
    text.end_line();
}
