//! The blame in words, and what the runs without it show.
use sim_core::kernel::SimDuration;
use sim_core::model::{Fact, FactId, size_text};

use crate::analysis::blame::{Cause, Checked, Evidence, Flaw, Measure, Proof, Unit};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::command_words;

impl Measure {
    /// Compares the requests of another run with the recorded ones: `615 instead of 672 failed`.
    pub(crate) fn comparison(self, other: u64, recorded: u64, locale: Locale) -> String {
        let is_same = other == recorded;
        let [without, with] = [other, recorded].map(|amount| say!(locale, "loss-amount-requests", amount));
        match self {
            Measure::Failed => say!(locale, "loss-result-requests", is_same, without, with),
            Measure::NotInTime => say!(locale, "loss-result-late", without, with),
            Measure::SlowerThan(limit) => {
                say!(locale, "loss-result-slow", without, with, limit = limit.as_millis())
            }
        }
    }
}

impl Cause<'_> {
    /// `because of the crash of w1 at 30 s`. None for the initial state of the run. An entry that the runs have not
    /// confirmed is only said to come before.
    pub(crate) fn because(&self, locale: Locale) -> Option<String> {
        let because = self.blame_in_words(self.checked.is_some() && self.proof() != Proof::Proven, locale);
        if self.is_retry_storm() { Some(say!(locale, "loss-retry-storm", because)) } else { because }
    }

    /// Like [`Self::because`], but it also claims nothing if no run was asked for.
    pub(crate) fn because_if_proven(&self, locale: Locale) -> Option<String> {
        if self.checked.is_some() { self.because(locale) } else { self.blame_in_words(true, locale) }
    }

    fn blame_in_words(&self, is_unproven: bool, locale: Locale) -> Option<String> {
        let entry = self.entry_name(self.blame.entry, locale);
        let Some(because) = self.flaw_in_words(locale) else {
            let key = match self.blame.flaw {
                None | Some(Flaw::Access) if !is_unproven => "loss-because-of",
                Some(Flaw::Overload) if !is_unproven => "loss-overload",
                _ => "loss-after",
            };
            return Some(say!(locale, key, entry = entry?));
        };
        Some(
            entry.map_or_else(
                || because.clone(),
                |entry| say!(locale, "loss-since", because, entry, is_unproven),
            ),
        )
    }

    /// `because the program of web exits`. None if the entry alone says what is to blame.
    fn flaw_in_words(&self, locale: Locale) -> Option<String> {
        let objects = &self.recording.census;
        let name = |service| objects.service_name(service);
        Some(match self.blame.flaw? {
            Flaw::Access | Flaw::Overload | Flaw::Unproven => return None,
            Flaw::Setup => say!(locale, "loss-setup"),
            Flaw::Exit(service) => say!(locale, "loss-exits", service = name(service)),
            Flaw::Errors(service) => say!(locale, "loss-program-errors", service = name(service)),
            Flaw::Hang(service) => say!(locale, "loss-program-hangs", service = name(service)),
            Flaw::Unhealthy(service) => say!(locale, "loss-unhealthy", service = name(service)),
            Flaw::MissingImage(service) => say!(locale, "loss-missing-image", service = name(service)),
            Flaw::Need(service) => say!(locale, "loss-need", service = name(service)),
            Flaw::MemoryLimit(service, bytes) => {
                let limit = size_text(i64::try_from(bytes).unwrap_or(i64::MAX));
                say!(locale, "loss-memory-limit", service = name(service), limit)
            }
            Flaw::HostMemory(host) => say!(locale, "loss-memory-host", host = objects.names().host(host)),
        })
    }

    /// What is to blame, without its time: `crash of w1`. Causes that recur have the same label.
    pub(crate) fn label(&self, locale: Locale) -> String {
        let names = self.recording.census.names();
        let of_entry = || {
            let record = self.recording.fact(self.blame.entry?)?;
            Some(if let Fact::Command { command, line, .. } = &record.fact {
                command_words(line, *command, names)
            } else if let Fact::Traffic { traffic } = record.fact {
                say!(locale, "long-cause-traffic", source = names.traffic(traffic))
            } else {
                self.faults.find(record.id)?.noun(self.recording, locale)
            })
        };
        self.flaw_in_words(locale).or_else(of_entry).unwrap_or_else(|| say!(locale, "long-cause-none"))
    }

    /// `the crash of w1 at 30 s`, or a command with its time.
    fn entry_name(&self, entry: Option<FactId>, locale: Locale) -> Option<String> {
        let record = self.recording.fact(entry?)?;
        let at = locale.time(record.time);
        Some(if let Fact::Command { command, line, .. } = &record.fact {
            let command = command_words(line, *command, self.recording.census.names());
            say!(locale, "loss-command", command, at)
        } else if let Fact::Traffic { traffic } = record.fact {
            say!(locale, "loss-traffic", source = self.recording.census.names().traffic(traffic), at)
        } else {
            say!(locale, "loss-fault", fault = self.faults.find(record.id)?.noun(self.recording, locale), at)
        })
    }

    /// What the experiments show, in words: `without this fault: 615 instead of 672 failed`.
    pub(crate) fn evidence_line(&self, locale: Locale) -> Option<String> {
        let line = self.evidence_for_entry(locale);
        let Some(result) = self.result_without_retries(locale) else { return line };
        Some(say!(locale, "loss-without-retries", line, result))
    }

    /// For a retry storm, what a run without retries shows: `355 instead of 3205 failed`.
    fn result_without_retries(&self, locale: Locale) -> Option<String> {
        let checked = self.checked?;
        Some(self.result(checked.without_retries?, checked.amount, locale))
    }

    /// Adds to the words for this cause that it explains only a part, or that the effect has a second cause.
    pub(crate) fn qualified(&self, because: &str, locale: Locale) -> Option<String> {
        let Checked { evidence, is_partial, .. } = self.checked?;
        if let Evidence::Redundant { other, .. } = evidence {
            return Some(say!(locale, "incident-redundant", because, other = self.entry_name(other, locale)));
        }
        let partly = is_partial.then(|| say!(locale, "incident-partly", because));
        let Evidence::Confirmed { together_with: Some((other, _)), .. } = evidence else { return partly };
        Some(say!(
            locale,
            "incident-together",
            because = partly.as_deref().unwrap_or(because),
            other = self.entry_name(Some(other), locale)?
        ))
    }

    fn evidence_for_entry(&self, locale: Locale) -> Option<String> {
        let Checked { amount: with, evidence, .. } = self.checked?;
        let is_fault =
            self.blame.entry.is_some_and(|entry| self.recording.census.faults().get(entry).is_some());
        let key =
            if self.blame.flaw == Some(Flaw::Overload) { "loss-without-traffic" } else { "loss-without" };
        let figures = |without| say!(locale, key, is_fault, result = self.result(without, with, locale));
        Some(match evidence {
            Evidence::Confirmed { without, together_with: None } => figures(without),
            Evidence::Confirmed { without, together_with: Some((other, only)) } => {
                say!(
                    locale,
                    "loss-together",
                    figures = figures(without),
                    other = self.entry_name(Some(other), locale),
                    only
                )
            }
            Evidence::Redundant { without, other, without_both } => {
                let other = self.entry_name(other, locale);
                let without_both = self.amount(without_both, locale);
                say!(locale, "loss-redundant", figures = figures(without), other, without_both)
            }
            Evidence::Shifts { without, total, total_without, .. } => {
                say!(
                    locale,
                    "loss-shifts",
                    figures = figures(without),
                    result = self.result(total_without, total, locale)
                )
            }
            Evidence::Overloaded { with_less_load } => {
                say!(locale, "loss-less-load", result = self.result(with_less_load, with, locale))
            }
            Evidence::Refuted { without, instead } if without != with || instead.is_some() => {
                self.blame.entry.map(|_| figures(without))?
            }
            Evidence::Replaces { without, removal } => say!(
                locale,
                "loss-without-other",
                other = self.entry_name(Some(removal), locale),
                result = self.result(without, with, locale)
            ),
            Evidence::Refuted { .. } => say!(locale, "loss-refuted"),
            Evidence::Inherent { without_any } => {
                say!(locale, "loss-inherent", result = self.result(without_any, with, locale))
            }
            Evidence::Recurs { total, total_without_any } => {
                say!(locale, "loss-recurs", result = self.result(total_without_any, total, locale))
            }
            Evidence::Unchecked => say!(locale, "loss-unchecked"),
            Evidence::Evident => return None,
        })
    }

    /// The line of evidence to print below an effect of this `size`. If its figures are over a tenth larger, it adds
    /// that they include other incidents.
    pub(crate) fn evidence_below(&self, size: u64, locale: Locale) -> Option<String> {
        let line = self.evidence_line(locale)?;
        let Checked { amount: with, evidence, .. } = self.checked?;
        let has_others = with > size + size / 10
            && !matches!(evidence, Evidence::Unchecked | Evidence::Recurs { .. } | Evidence::Refuted { .. });
        Some(if has_others { say!(locale, "loss-with-others", line) } else { line })
    }

    /// Compares the amounts without and with the blamed entry: `615 instead of 672 failed`.
    fn result(&self, without: u64, with: u64, locale: Locale) -> String {
        let is_same = without == with;
        match self.unit {
            Unit::Requests(measure) => measure.comparison(without, with, locale),
            Unit::MillisecondsDown => say!(
                locale,
                "loss-result-outage",
                is_same,
                without = self.amount(without, locale),
                with = self.amount(with, locale)
            ),
            Unit::DataLost { .. } | Unit::DataLeft => self.amount(without, locale),
        }
    }

    fn amount(&self, amount: u64, locale: Locale) -> String {
        match self.unit {
            Unit::Requests(_) => say!(locale, "loss-amount-requests", amount),
            Unit::MillisecondsDown => locale.short_span(SimDuration::from_millis(amount)),
            Unit::DataLeft => say!(locale, "loss-amount-moves", amount),
            Unit::DataLost { is_permanent: false } => say!(locale, "loss-amount-data", amount),
            Unit::DataLost { is_permanent: true } => say!(locale, "loss-amount-destroyed", amount),
        }
    }
}
