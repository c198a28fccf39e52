//! A report as HTML that needs no script and no other file.
mod incidents;
mod tables;

use sim_core::kernel::SortIndirect;
use sim_core::model::obstacle::ObstacleKind;

use super::{Figure, Part, RecoveryEntry, Report, Section, Topic, Verdict};
use crate::analysis::answer::Severity;
use crate::formats::document::Block;
use crate::formats::document::html::{self, escape};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone};

const STYLE: &str = include_str!("report.css");
/// How a page without a player begins.
const HEAD: &str = r#"<!doctype html>
<!-- A report of swarm-sim -->
"#;
const META: &str = r#"<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,">
"#;

/// True if a file that begins with this text was written by [`Report::page`].
#[must_use]
pub fn is_report_page(beginning: &str) -> bool {
    beginning.starts_with(HEAD)
}

impl Report {
    /// The report as a whole page.
    #[must_use]
    pub fn page(&self) -> String {
        let (language, title, body) = (self.locale.code(), self.title_element(), self.html(false));
        format!(
            "{HEAD}<html lang=\"{language}\">\n<head>\n{META}{title}\n</head>\n<body>\n{body}</body>\n</html>\n"
        )
    }

    /// The `title` element of its page.
    #[must_use]
    pub fn title_element(&self) -> String {
        format!("<title>{} · swarm-sim</title>", escape(&self.name))
    }

    /// The element `#report` with its style, for the page that also has the player of the run.
    #[must_use]
    pub fn beside_player(&self) -> String {
        self.html(true)
    }

    fn html(&self, has_player: bool) -> String {
        let mut writer = Writer {
            html: String::new(),
            locale: self.locale,
            shown_recoveries: Vec::new(),
            obstacles: Vec::new(),
        };
        writer.header(self, has_player);
        let mut sections: Vec<&Section> = self.sections.iter().collect();
        sections.retain(|section| section.parts.iter().any(is_visible));
        sections.sort_indirect_by_key(|section| section.topic);
        for of_topic in sections.chunk_by(|first, next| first.topic == next.topic) {
            writer.topic(of_topic);
        }
        let (language, content) = (self.locale.code(), writer.html);
        format!(
            "<style>\n{STYLE}</style>\n<main id=\"report\" lang=\"{language}\"><article>\n{content}</article></main>\n"
        )
    }
}

/// False for a part that adds nothing to a page.
fn is_visible(part: &Part) -> bool {
    match part {
        Part::Gap | Part::TerminalOnly(_) => false,
        Part::Nested(parts) => parts.iter().any(is_visible),
        Part::Prose(text) => !text.is_empty(),
        Part::Checks(checks) => !checks.is_empty(),
        Part::Findings(incidents) | Part::IncidentTable(incidents) => !incidents.is_empty(),
        Part::Recoveries(recoveries) => !recoveries.is_empty(),
        Part::Figures(figures) => !figures.is_empty(),
        Part::Line(..)
        | Part::Labelled { .. }
        | Part::Command(_)
        | Part::Table(_)
        | Part::Statement { .. }
        | Part::Verdict(_)
        | Part::Hashes(_)
        | Part::Warning(_)
        | Part::Block(_)
        | Part::Chart { .. } => true,
    }
}

/// The class of a topic's element, and the message that names it. The topics at the top and the bottom need no name.
fn class_and_title(topic: Topic) -> (&'static str, Option<&'static str>) {
    match topic {
        Topic::Verdict => ("verdict", None),
        Topic::Lead => ("answer", None),
        Topic::Figures => ("figures", None),
        Topic::Caveats => ("caveats", None),
        Topic::Results => ("results", Some("report-results")),
        Topic::Failures => ("failures", Some("report-failures")),
        Topic::Comparison => ("comparison", Some("report-comparison")),
        Topic::Services => ("services", Some("report-services")),
        Topic::Incidents => ("incidents", Some("report-incidents")),
        Topic::Charts => ("charts", Some("report-charts")),
        Topic::Expectations => ("expectations", Some("report-expectations")),
        Topic::WorstRuns => ("worst-runs", Some("report-worst-runs")),
        Topic::Assumptions => ("assumptions", Some("report-assumptions")),
        Topic::Untested => ("untested", Some("untested-section")),
        Topic::Footer => ("footer", None),
    }
}

/// Every class begins with `r-`, so that the player on the same page has none of them.
struct Writer<'a> {
    html: String,
    locale: Locale,
    /// The recoveries that incidents have shown.
    shown_recoveries: Vec<&'a RecoveryEntry>,
    /// The kinds of obstacle in the order in which bars have shown them, which decides their colours.
    obstacles: Vec<ObstacleKind>,
}

impl<'a> Writer<'a> {
    fn header(&mut self, report: &Report, has_player: bool) {
        self.html += &format!("<div class=\"r-head\"><h1>{}</h1>", escape(&report.name));
        self.html += &format!("<p class=\"r-faint\">{}</p>", escape(&report.setup));
        if has_player {
            let words = escape(&say!(self.locale, "report-open-player"));
            self.html += &format!("<a class=\"r-play\" href=\"#player\">{words}</a>");
        }
        self.html += "</div>\n";
        if !report.about.is_empty() {
            self.html += &format!("<p class=\"r-about\">{}</p>\n", sentences(&report.about));
        }
    }

    /// Writes all sections of one topic.
    fn topic(&mut self, sections: &[&'a Section]) {
        let (class, title_key) = class_and_title(sections[0].topic);
        self.html += &format!("<section class=\"r-{class}\">\n");
        for (index, section) in sections.iter().enumerate() {
            let of_topic = title_key.filter(|_| index == 0).map(|key| say!(self.locale, key));
            if let Some(title) = section.title.clone().or(of_topic) {
                self.html += &format!("<h2>{}</h2>\n", escape(&title));
            }
            section.parts.iter().for_each(|part| self.part(part));
        }
        self.html += "</section>\n";
    }

    fn part(&mut self, part: &'a Part) {
        match part {
            Part::Line(tone, line) => self.paragraph(*tone, line),
            Part::Labelled { label, text } => {
                let (label, text) = (escape(label.trim_end()), sentences(text));
                self.html += &format!("<p class=\"r-labelled\"><b>{label}</b> <span>{text}</span></p>\n");
            }
            Part::Prose(text) => self.prose(text),
            Part::Command(command) => self.html += &format!("<pre>{}</pre>\n", escape(command)),
            Part::Nested(parts) => parts.iter().for_each(|part| self.part(part)),
            Part::Gap | Part::TerminalOnly(_) => {}
            Part::Table(table) => self.html += &tables::table(table),
            Part::Statement { claim: (tone, claim), details } => {
                self.html +=
                    &format!("<div class=\"r-statement\"><h3{}>{}</h3>\n", class(*tone), sentences(claim));
                details.iter().for_each(|(tone, detail)| self.paragraph(*tone, detail));
                self.html += "</div>\n";
            }
            Part::Verdict(verdict) => self.verdict(verdict),
            Part::Hashes(hashes) => self.paragraph(Tone::Faint, hashes),
            Part::Checks(checks) => self.html += &tables::checks(checks, self.locale),
            Part::Findings(incidents) | Part::IncidentTable(incidents) => self.incidents(incidents),
            Part::Warning(warning) => {
                let fix =
                    warning.fix.as_ref().map(|fix| format!(" {} {fix}", say!(self.locale, "answer-fix")));
                let paragraph = sentences(&(warning.sentence.clone() + &fix.unwrap_or_default()));
                self.html += &format!("<p>{} {paragraph}</p>\n", self.label(Severity::Warning))
            }
            Part::Recoveries(recoveries) => self.recoveries(recoveries),
            Part::Block(block) => self.block(block),
            Part::Figures(figures) => self.figures(figures),
            Part::Chart { meaning, svg } => {
                let meaning = escape(meaning);
                self.html += &format!(
                    "<figure><figcaption>{meaning}</figcaption>\n\
                     <div role=\"img\" tabindex=\"0\" aria-label=\"{meaning}\">{svg}</div></figure>\n"
                );
            }
        }
    }

    /// The word that begins a finding.
    fn label(&self, severity: Severity) -> String {
        format!("<b{}>{}</b>", class(severity.tone()), escape(&severity.label(self.locale)))
    }

    fn paragraph(&mut self, tone: Tone, text: &str) {
        self.html += &format!("<p{}>{}</p>\n", class(tone), sentences(text));
    }

    fn prose(&mut self, text: &Text) {
        self.html += "<p>";
        for (tone, span) in text.spans() {
            self.html += &format!("<span{}>{}</span>", class(tone), sentences(span));
        }
        self.html += "</p>\n";
    }

    fn verdict(&mut self, verdict: &Verdict) {
        let text = escape(&verdict.text);
        self.html += &match &verdict.word {
            Some(word) => {
                format!("<p class=\"r-lead\"><b{}>{}</b> {text}</p>\n", class(verdict.tone), escape(word))
            }
            None => format!("<p class=\"r-lead\"><strong{}>{text}</strong></p>\n", class(verdict.tone)),
        };
        for (tone, remark) in &verdict.remarks {
            self.paragraph(*tone, remark);
        }
    }

    fn figures(&mut self, figures: &[Figure]) {
        self.html += "<dl>";
        for Figure { label, subject, value: (tone, value) } in figures {
            let subject = subject.as_ref().map(|name| format!(" ({name})")).unwrap_or_default();
            let label = escape(&format!("{label}{subject}"));
            self.html += &format!("<div><dt>{label}</dt><dd{}>{}</dd></div>", class(*tone), escape(value));
        }
        self.html += "</dl>\n";
    }

    fn block(&mut self, block: &Block) {
        if let Block::Table { header, rows, more } = block {
            self.html += &tables::plain_table(header, rows, more.as_deref());
        } else if let Block::Paragraph(tone, text) = block {
            self.paragraph(*tone, text);
        } else {
            self.html += &html::write(std::slice::from_ref(block), 0);
        }
    }
}

/// The attribute for a tone, with the space before it.
fn class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain | Tone::Heading | Tone::Command => "",
        Tone::Faint => " class=\"r-faint\"",
        Tone::Fault => " class=\"r-warning\"",
        Tone::Good => " class=\"r-good\"",
        Tone::Bad => " class=\"r-bad\"",
    }
}

/// Escaped sentences, in which what stands between backticks is code.
fn sentences(mut text: &str) -> String {
    let mut html = String::new();
    while let Some((before, rest)) = text.split_once('`')
        && let Some((code, after)) = rest.split_once('`')
    {
        html += &format!("{}<code>{}</code>", escape(before), escape(code));
        text = after;
    }
    html + &escape(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::document::report::sections_text;

    fn report(sections: Vec<Section>) -> Report {
        let text = "<i>".to_owned();
        Report { name: text.clone(), about: text.clone(), setup: text, locale: Locale::ENGLISH, sections }
    }

    #[test]
    fn a_page_begins_with_the_verdict_with_which_a_terminal_ends() {
        let report = report(vec![
            Section::new(Topic::Assumptions, vec![Part::plain("one seed")]),
            Section::new(Topic::Incidents, vec![Part::Gap, Part::Findings(Vec::new())]),
            Section::new(Topic::Verdict, vec![Part::plain("all is well")]),
        ]);
        assert_eq!(sections_text(&report.sections, report.locale).to_string(), "one seed\n\nall is well\n");
        let page = report.page();
        let (before, after) = page.split_once("<h2>Assumptions</h2>").expect("the topic is named");
        assert!(before.contains("all is well") && after.contains("one seed"), "{page}");
        assert!(!page.contains("<h2>Incidents"), "an empty topic has no title");
        assert!(is_report_page(&page));
    }

    #[test]
    fn what_users_write_stays_text() {
        assert_eq!(sentences("<i> `<i>` `<i>"), "&lt;i&gt; <code>&lt;i&gt;</code> `&lt;i&gt;");
        let section =
            Section::titled(Topic::Services, "<i>".to_owned(), vec![Part::Command("<i>".to_owned())]);
        assert!(!report(vec![section]).page().contains("<i>"));
    }
}
