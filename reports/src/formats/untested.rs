//! The list of what a run has not tested, as text and as JSON.
use std::fmt;

use serde_json::{Value, json};

use crate::analysis::untested::{Untested, UntestedKind};
use crate::formats::document::terminal::sections_text;
use crate::formats::document::{Block, Section, Topic};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone, on_one_line};

/// The most entries that a text shows, unless details are asked for.
pub const UNTESTED_MAX: usize = 20;

/// The section `Not tested` of a report, with at most `limit` entries. None if there are none.
#[must_use]
pub fn untested_topic(entries: &[Untested], limit: usize, locale: Locale) -> Option<Section> {
    let section = || {
        Section::titled(
            Topic::Untested,
            say!(locale, "untested-section"),
            untested_parts(entries, limit, locale),
        )
    };
    (!entries.is_empty()).then(section)
}

/// What a page has instead of that section if the list is empty.
#[must_use]
pub fn nothing_untested(locale: Locale) -> Section {
    Section::new(Topic::Untested, vec![Block::line(say!(locale, "untested-none"))])
}

/// The section `Not tested` as text. Empty if there are no entries.
#[must_use]
pub fn untested_section(entries: &[Untested], limit: usize, locale: Locale) -> Text {
    sections_text(untested_topic(entries, limit, locale).as_slice(), locale)
}

/// Two indented lines for each of the first `limit` entries: the problem, and its likely fix.
#[must_use]
pub fn untested_lines(entries: &[Untested], limit: usize, locale: Locale) -> Text {
    sections_text(&[Section::continued(Topic::Untested, untested_parts(entries, limit, locale))], locale)
}

pub(crate) fn untested_parts(entries: &[Untested], limit: usize, locale: Locale) -> Vec<Block> {
    let mut parts = Vec::new();
    for Untested { file, line, problem, fix, .. } in entries.iter().take(limit) {
        let claim = (Tone::Fault, format!("{file}:{line}: {problem}"));
        parts.push(Block::Statement { claim, details: vec![(Tone::Plain, fix.clone())] });
    }
    if entries.len() > limit {
        parts.push(Block::faint_line(say!(locale, "untested-more", count = entries.len() - limit)));
    }
    parts
}

impl fmt::Display for Untested {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Untested { file, line, problem, fix, .. } = self;
        let place = if *line == 0 { String::new() } else { format!("{file}:{line}: ") };
        f.write_str(&on_one_line(&format!("{place}{problem}. {fix}")))
    }
}

impl Untested {
    /// Its object in JSON. It lacks the file of the scenario, which may have moved when the object is read again, but names a base.
    #[must_use]
    pub fn json(&self) -> Value {
        let Untested { kind, subject, line, problem, fix, file, is_inherited } = self;
        let mut object =
            json!({ "kind": kind.name(), "subject": subject, "line": line, "problem": problem, "fix": fix });
        if *is_inherited {
            object["base"] = file.as_str().into();
        }
        object
    }

    /// Reads what [`Self::json`] has written. The file is empty, unless it is a base.
    #[must_use]
    pub fn from_json(object: &Value) -> Option<Self> {
        let text = |key: &str| object[key].as_str().map(str::to_owned);
        let kind = UntestedKind::ALL.into_iter().find(|kind| object["kind"] == kind.name())?;
        let line = usize::try_from(object["line"].as_u64()?).ok()?;
        let entry = Untested::new(
            kind,
            text("subject")?,
            text("base").unwrap_or_default(),
            line,
            text("problem")?,
            text("fix")?,
        );
        Some(Untested { is_inherited: !entry.file.is_empty(), ..entry })
    }
}
