//! A finding and a fix as the reader sees them. Each command has its own way to find them, and all show them as these.
use super::locale::Locale;
use super::text::{Text, Tone, on_one_line, width};
use crate::analysis::level::Level;
use crate::analysis::places::Place;
use crate::say;

/// Where the place of an edit begins, counted from its label, if the edit leaves room for that.
const PLACE_COLUMN: usize = 68;

/// Something that the reader should know, in whole sentences.
#[derive(Clone, Debug)]
pub struct Finding {
    /// Its severity.
    pub level: Level,
    /// The word before its headline: `problem`.
    pub label: String,
    /// Its first sentence.
    pub headline: String,
    /// Where it is in a file: `stack.yml:31`.
    pub place: Option<String>,
    /// The costs for which the headline has no room.
    pub further_costs: Option<String>,
    /// Its reasons, the most important first.
    pub why: Vec<String>,
    /// The best first.
    pub fixes: Vec<Fix>,
}

/// What helps against a finding.
#[derive(Clone, Debug)]
pub struct Fix {
    /// What to do, and what a trial has shown.
    pub sentence: String,
    /// True if it was simulated.
    pub is_tried: bool,
    /// What to write, and where.
    pub edits: Vec<(String, Option<Place>)>,
}

impl Fix {
    /// A fix that was simulated, without edits.
    #[must_use]
    pub fn tried(sentence: String) -> Self {
        Fix { sentence, is_tried: true, edits: Vec::new() }
    }

    /// A fix that was not simulated, without edits. Its sentence or its label must say so.
    #[must_use]
    pub fn untried(sentence: String) -> Self {
        Fix { sentence, is_tried: false, edits: Vec::new() }
    }
}

impl Finding {
    /// A finding that has only its headline so far.
    #[must_use]
    pub fn new(level: Level, label: String, headline: String) -> Self {
        Finding {
            level,
            label,
            headline,
            place: None,
            further_costs: None,
            why: Vec::new(),
            fixes: Vec::new(),
        }
    }

    /// Like [`Finding::new`], with the name of its level as its label.
    pub(crate) fn in_locale(level: Level, headline: String, locale: Locale) -> Self {
        let label = match level {
            Level::Problem => say!(locale, "answer-problem"),
            // The answer of a run has no notes.
            Level::Warning | Level::Note => say!(locale, "answer-warning"),
        };
        Finding::new(level, label, headline)
    }

    /// The tone of its label.
    pub(crate) fn tone(&self) -> Tone {
        match self.level {
            Level::Problem => Tone::Bad,
            Level::Warning => Tone::Fault,
            Level::Note => Tone::Faint,
        }
    }

    /// `The rule never matches. [stack.yml:9]`
    pub(crate) fn headline_with_place(&self) -> String {
        match &self.place {
            Some(place) => format!("{} [{place}]", self.headline),
            None => self.headline.clone(),
        }
    }

    /// All its sentences as one paragraph.
    #[must_use]
    pub fn paragraph(&self) -> String {
        let mut sentences = vec![self.headline.as_str()];
        sentences.extend(self.further_costs.as_deref());
        sentences.extend(self.why.iter().map(String::as_str));
        sentences.extend(self.fixes.iter().map(|fix| fix.sentence.as_str()));
        sentences.join(" ")
    }

    /// Adds it to a text for a terminal, with `why:` before its reasons and `fix:` before each fix.
    pub(crate) fn write(&self, indent: &str, locale: Locale, text: &mut Text) {
        text.plain(indent);
        text.push(self.tone(), &self.label);
        text.plain("  ");
        text.begin_paragraph();
        text.line(Tone::Plain, self.headline_with_place());
        if let Some(costs) = &self.further_costs {
            text.plain(format!("{indent}{}  ", " ".repeat(width(&self.label))));
            text.begin_paragraph();
            text.line(Tone::Plain, costs);
        }

        // Only the first reason has the label. The others are aligned with it.
        let mut label = say!(locale, "answer-why");
        for sentence in &self.why {
            text.plain(format!("{indent}  {label} "));
            text.begin_sentence();
            text.line(Tone::Plain, sentence);
            label = " ".repeat(width(&label));
        }

        for fix in &self.fixes {
            fix.write(indent, locale, text);
        }
    }
}

impl Fix {
    /// Its sentence after a label, which may be empty.
    pub(crate) fn after(&self, label: &str) -> String {
        format!("{label} {}", self.sentence).trim_start().to_owned()
    }

    fn write(&self, indent: &str, locale: Locale, text: &mut Text) {
        let label = say!(locale, "answer-fix");
        text.plain(format!("{indent}  {label} "));
        text.begin_paragraph();
        text.line(Tone::Plain, &self.sentence);

        let margin = format!("{indent}{}", " ".repeat(width(&label) + 5));
        for (edit, place) in &self.edits {
            text.plain(&margin);
            text.begin_sentence();
            text.push(Tone::Command, on_one_line(edit));
            if let Some(Place { file, line }) = place {
                let gap = " ".repeat(PLACE_COLUMN.saturating_sub(width(&margin) + width(edit)).max(3));
                text.push(Tone::Faint, on_one_line(&format!("{gap}{file}:{line}")));
            }
            text.end_line();
        }
    }
}
