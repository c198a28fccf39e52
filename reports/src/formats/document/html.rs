//! Documents as pages that need no other file.
mod entries;
mod incidents;
mod tables;

use sim_core::kernel::SortIndirect;
use sim_core::model::obstacle::ObstacleKind;

use super::{Block, Document, Figure, Finding, Fix, RecoveryEntry, Section, Topic, Verdict, terminal, words};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone};

const STYLE: &str = include_str!("html/page.css");
/// What files to save and embedded pages need. Other pages have no script.
const SCRIPT: &str = include_str!("html/script.html");
/// How a page without a player begins.
const HEAD: &str = r#"<!doctype html>
<!-- A report of swarm-sim -->
"#;
const META: &str = r#"<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
"#;

/// True if a file that begins with this text was written by [`Document::page`].
#[must_use]
pub fn is_report_page(beginning: &str) -> bool {
    beginning.starts_with(HEAD)
}

impl Document {
    /// The document as a whole page.
    #[must_use]
    pub fn page(&self) -> String {
        let (language, title, body) = (self.locale.code(), self.title_element(), self.html(false));
        let (script, allows_script) = if self.blocks.iter().any(needs_script) {
            (SCRIPT, " script-src 'unsafe-inline';")
        } else {
            ("", "")
        };
        let policy = format!(
            "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none';{allows_script} \
             style-src 'unsafe-inline'; img-src data:\">\n"
        );
        format!(
            "{HEAD}<html lang=\"{language}\">\n<head>\n{META}{policy}{title}\n</head>\n<body>\n{body}{script}</body>\n</html>\n"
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
            row: 0,
        };
        writer.header(self, has_player);

        // Sections follow all other blocks, in the order of their topics.
        let mut sections: Vec<&Section> = Vec::new();
        for block in self.blocks.iter().filter(|block| is_visible(block)) {
            if let Block::Section(section) = block {
                sections.push(section);
            } else {
                writer.block(block);
            }
        }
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

/// False for a block that adds nothing to a page.
#[expect(clippy::wildcard_enum_match_arm, reason = "other blocks always have content")]
fn is_visible(block: &Block) -> bool {
    match block {
        Block::Gap | Block::TerminalOnly(_) => false,
        Block::Nested(blocks) | Block::Section(Section { blocks, .. }) => blocks.iter().any(is_visible),
        Block::Prose(text) => !text.is_empty(),
        Block::Checks(checks) => !checks.is_empty(),
        Block::Incidents(incidents) | Block::IncidentTable(incidents) => !incidents.is_empty(),
        Block::Recoveries(recoveries) => !recoveries.is_empty(),
        Block::Figures(figures) => !figures.is_empty(),
        _ => true,
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "other blocks hold no blocks")]
fn needs_script(block: &Block) -> bool {
    match block {
        Block::File { .. } | Block::Frame { .. } => true,
        Block::Nested(blocks) | Block::Fold(_, blocks) | Block::Section(Section { blocks, .. }) => {
            blocks.iter().any(needs_script)
        }
        Block::Entries(entries) | Block::Ranking { entries, .. } => {
            entries.iter().flat_map(|entry| &entry.body).any(needs_script)
        }
        _ => false,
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
    /// The number of the present entry of a ranking, of whose folds only one is open at a time.
    row: usize,
}

impl<'a> Writer<'a> {
    fn header(&mut self, report: &Document, has_player: bool) {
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
            self.blocks(&section.blocks);
        }
        self.html += "</section>\n";
    }

    fn blocks(&mut self, blocks: &'a [Block]) {
        for block in blocks {
            self.block(block);
        }
    }

    fn block(&mut self, block: &'a Block) {
        match block {
            Block::Section(section) => self.topic(&[section]),
            Block::Nested(blocks) => self.blocks(blocks),
            Block::Gap | Block::TerminalOnly(_) => {}

            // Sentences
            Block::Heading(text) => {
                self.html += &format!("<p class=\"r-lead r-heading\">{}</p>\n", sentences(text))
            }
            Block::Paragraph(tone, text) | Block::Line(tone, text) => self.paragraph(*tone, text),
            Block::Labelled { label, text, .. } => self.labelled(label, text),
            Block::Definition(term, text) => self.labelled(term, text),
            Block::Footnote(notes) => {
                self.html += &format!("<p class=\"r-faint r-footer\">{}</p>\n", sentences(&notes.join(" ")))
            }
            Block::Hashes(hashes) => self.paragraph(Tone::Faint, hashes),
            Block::Prose(text) => self.prose(text),
            Block::Statement { claim: (tone, claim), details } => {
                self.html +=
                    &format!("<div class=\"r-statement\"><h3{}>{}</h3>\n", class(*tone), sentences(claim));
                details.iter().for_each(|(tone, detail)| self.paragraph(*tone, detail));
                self.html += "</div>\n";
            }
            Block::List(items) => {
                let items: String =
                    items.iter().map(|item| format!("<li>{}</li>", escape(&words(item)))).collect();
                self.html += &format!("<ul>{items}</ul>\n");
            }

            // Tables and code
            Block::Grid(table) => self.html += &tables::table(table),
            Block::Table { header, rows, more } => {
                self.html += &tables::plain_table(header, rows, more.as_deref())
            }
            Block::Checks(checks) => self.html += &tables::checks(checks, self.locale),
            Block::Command(text) | Block::Code(_, text) => self.preformatted(text),
            Block::Changes { .. } => {
                self.preformatted(&terminal::text(std::slice::from_ref(block)).to_string())
            }

            // Findings
            Block::Verdict(verdict) => self.verdict(verdict),
            Block::Entries(entries) | Block::Ranking { entries, .. } => self.entries(entries),
            Block::Incidents(incidents) | Block::IncidentTable(incidents) => self.incidents(incidents),
            Block::Warning(warning) => self.warning(warning),
            Block::Fix(label, fix) => self.fix(label, fix),
            Block::Recoveries(recoveries) => self.recoveries(recoveries),

            // What only a page can show
            Block::Fold(title, blocks) => {
                self.begin_fold(title);
                self.blocks(blocks);
                self.html += "</details>\n";
            }
            Block::File { title, name, text } => self.file(title, name, text),
            Block::Frame { title, page } => self.frame(title, page),
            Block::Figures(figures) => self.figures(figures),
            Block::Chart { meaning, svg } => {
                let meaning = escape(meaning);
                let image = |class: &str, svg: &str| {
                    format!(
                        "<div class=\"{class}\" role=\"img\" tabindex=\"0\" aria-label=\"{meaning}\">{svg}</div>"
                    )
                };
                let images = match &svg.narrow {
                    Some(narrow) => image("r-wide", &svg.wide) + &image("r-narrow", narrow),
                    None => image("r-scrolls", &svg.wide),
                };
                self.html += &format!("<figure><figcaption>{meaning}</figcaption>\n{images}</figure>\n");
            }
        }
    }

    fn labelled(&mut self, label: &str, text: &str) {
        let (label, text) = (escape(label.trim()), sentences(text));
        self.html += &format!("<p class=\"r-labelled\"><b>{label}</b> <span>{text}</span></p>\n");
    }

    fn preformatted(&mut self, text: &str) {
        self.html += &format!("<pre>{}</pre>\n", escape(text));
    }

    /// A finding in one paragraph.
    fn warning(&mut self, warning: &Finding) {
        let mut paragraph = warning.headline.clone();
        for fix in &warning.fixes {
            paragraph += &format!(" {} {}", say!(self.locale, "answer-fix"), fix.sentence);
        }
        self.html += &format!("<p>{} {}</p>\n", label(warning), sentences(&paragraph));
    }

    fn fix(&mut self, label: &str, fix: &Fix) {
        self.html += &format!("<p class=\"r-repair\"><b>{}</b> {}", escape(label), sentences(&fix.sentence));
        for (edit, place) in &fix.edits {
            let place =
                place.as_ref().map(|place| format!(" {}:{}", place.file, place.line)).unwrap_or_default();
            self.html += &format!(
                "<br><code>{}</code><span class=\"r-faint\">{}</span>",
                escape(edit),
                escape(&place)
            );
        }
        self.html += "</p>\n";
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
}

/// The word that begins a finding.
fn label(finding: &Finding) -> String {
    format!("<b{}>{}</b>", class(finding.tone()), escape(&finding.label))
}

/// Text that stays text, in an element and in an attribute with double quotes.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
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

    fn report(sections: Vec<Section>) -> Document {
        let text = "<i>".to_owned();
        let blocks = sections.into_iter().map(Block::Section).collect();
        Document { name: text.clone(), about: text.clone(), setup: text, locale: Locale::ENGLISH, blocks }
    }

    #[test]
    fn a_page_begins_with_the_verdict_with_which_a_terminal_ends() {
        let report = report(vec![
            Section::new(Topic::Assumptions, vec![Block::line("one seed")]),
            Section::new(Topic::Incidents, vec![Block::Gap, Block::Incidents(Vec::new())]),
            Section::new(Topic::Verdict, vec![Block::line("all is well")]),
        ]);
        assert_eq!(terminal::text(&report.blocks).to_string(), "one seed\n\nall is well\n");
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
            Section::titled(Topic::Services, "<i>".to_owned(), vec![Block::Command("<i>".to_owned())]);
        assert!(!report(vec![section]).page().contains("<i>"));
    }
}
