//! The sentences about a run as a whole: its leader, its jobs, its reservations and its kept connections.
use sim_core::Recording;
use sim_core::kernel::decimal::decimal;
use sim_core::model::size_text;

use crate::analysis::connections::Connections;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::jobs::{Jobs, Progress};
use crate::analysis::leaderless::Leaderless;
use crate::analysis::reservations::Reservations;
use crate::wording::locale::Locale;
use crate::wording::text::{ReportStyle, on_one_line};
use crate::{Run, say};

/// All that apply to a run.
pub(crate) fn figures(run: &Run<'_>, style: ReportStyle) -> Vec<String> {
    let mut sentences = Vec::new();
    sentences.extend(Leaderless::of(run).map(|leaderless| leaderless.sentence(run.recording, style.locale)));
    sentences.extend(Jobs::of(run.recording).into_iter().flat_map(|jobs| jobs.sentences(style)));
    sentences.extend(Reservations::of(run).map(|reservations| reservations.sentence(style.locale)));
    sentences.extend(connection_sentences(&Connections::all(run), style));
    sentences.iter().map(|sentence| on_one_line(sentence)).collect()
}

/// The sentence about the source whose kept connections load its tasks most unevenly, if any does.
pub(crate) fn uneven_connections(run: &Run<'_>, locale: Locale) -> Option<String> {
    let all = Connections::all(run);
    let uneven = all.first().filter(|source| {
        source.open.last().zip(source.open.first()).is_some_and(|(most, fewest)| most - fewest > 1)
    })?;
    Some(on_one_line(&uneven.sentence(locale)))
}

impl Connections {
    fn sentence(&self, locale: Locale) -> String {
        let mut parts = vec![say!(locale, "overview-closed", count = self.closed)];
        if let (Some(skew), [fewest, .., most]) = (self.skew(), &self.open[..]) {
            let key = if fewest == most { "overview-even" } else { "overview-skew" };
            let (count, skew) = (self.open.len(), decimal(skew.scaled(100), 2));
            parts.push(say!(locale, key, count, service = self.service, fewest, most, skew));
        }
        say!(locale, "overview-connections", source = self.source, parts = parts.join("; "))
    }
}

/// A sentence for the first source or, with details, for each.
fn connection_sentences(all: &[Connections], style: ReportStyle) -> Vec<String> {
    let mut sentences: Vec<String> =
        all.iter().take(style.limit(1)).map(|source| source.sentence(style.locale)).collect();
    let count = all.len() - sentences.len();
    if count > 0 {
        sentences[0] += &format!(" {}", say!(style.locale, "overview-more-sources", count));
    }
    sentences
}

impl Jobs {
    /// One sentence for all jobs and, with details, one for each.
    pub(crate) fn sentences(&self, style: ReportStyle) -> Vec<String> {
        let (locale, count) = (style.locale, self.each.len());
        let mut sentences = Vec::new();
        if count > 1 {
            let complete = self.each.iter().filter(|(_, job)| job.makespan.is_some()).count();
            sentences.push(say!(
                locale,
                "overview-jobs",
                count,
                complete,
                parts = self.together.words(locale)
            ));
        }
        if count == 1 || style.details {
            for (name, job) in &self.each {
                sentences.push(say!(locale, "overview-job", name, parts = job.words(locale)));
            }
        }
        sentences
    }
}

impl Progress {
    fn words(&self, locale: Locale) -> String {
        let count = self.completions;
        let mut parts = vec![match self.makespan {
            Some(time) => say!(locale, "overview-makespan", count, time = locale.short_span(time)),
            None => say!(locale, "overview-incomplete", count, wanted = self.completions_wanted),
        }];
        if let Some(waiting) = self.waiting {
            let [median, longest] = waiting.map(|time| locale.short_span(time));
            parts.push(say!(locale, "overview-waiting", median, longest));
        }
        if self.not_started > 0 {
            parts.push(say!(locale, "overview-not-started", count = self.not_started));
        }
        parts.join("; ")
    }
}

impl Reservations {
    fn sentence(&self, locale: Locale) -> String {
        say!(
            locale,
            "overview-reservations",
            cpu = self.nano_cpus.share().percent_text(),
            memory = self.memory_bytes.share().percent_text(),
            used = self.nodes_in_use,
            count = self.nodes,
            cores = decimal(self.nano_cpus.largest_free / 1_000_000, 3),
            bytes = size_text(i64::try_from(self.memory_bytes.largest_free).unwrap_or(i64::MAX)),
            pending = self.pending_tasks,
        )
    }
}

impl Leaderless {
    fn sentence(&self, recording: &Recording, locale: Locale) -> String {
        let mut parts = Vec::new();
        if self.count > 0 {
            let [total, longest] = [self.total, self.longest].map(|time| locale.short_span(time));
            parts.push(say!(locale, "overview-leaderless", count = self.count, total, longest));
        }
        if let Some(fact) = self.last_fault {
            let faults = FaultIndex::of(recording);
            let fault = faults.group(fact);
            parts.push(say!(
                locale,
                "overview-no-leader-after",
                fault = fault.noun(recording, locale),
                at = locale.time(fault.time)
            ));
        } else if self.is_ongoing {
            parts.push(say!(locale, "overview-no-leader"));
        }
        say!(locale, "overview-leader", parts = parts.join("; "))
    }
}
