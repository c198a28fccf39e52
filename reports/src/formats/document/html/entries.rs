//! Numbered findings as HTML, with what opens below them: details, files to save, and the pages of their runs.
use super::{Writer, escape, label, sentences};
use crate::formats::document::{Block, Entry};
use crate::wording::text::Tone;

impl<'a> Writer<'a> {
    pub(super) fn entries(&mut self, entries: &'a [Entry]) {
        self.html += "<ol class=\"r-ranking\">\n";
        for (number, Entry { finding, body, .. }) in (1..).zip(entries) {
            self.row = number;
            self.html += &format!(
                "<li class=\"r-entry\"><p><span class=\"r-faint\">{number}</span> {}</p><div>\n",
                label(finding)
            );
            self.html += &format!("<h3>{}</h3>\n", sentences(&finding.headline_with_place()));
            if !finding.why.is_empty() {
                self.paragraph(Tone::Plain, &finding.why.join(" "));
            }

            // The folds that follow the sentences stand side by side while they are closed.
            let is_sentence = |block: &&Block| matches!(block, Block::Paragraph(..) | Block::Fix(..));
            let (sentences, folds) = body.split_at(body.iter().take_while(is_sentence).count());
            self.blocks(sentences);
            self.html += "<div class=\"r-more\">\n";
            self.blocks(folds);
            self.html += "</div></div></li>\n";
        }
        self.html += "</ol>\n";
        self.row = 0;
    }

    /// Writes the title of a fold, and leaves its element open.
    pub(super) fn begin_fold(&mut self, title: &str) {
        self.html += &format!("<details name=\"row-{}\"><summary>{}</summary>", self.row, escape(title));
    }

    /// A file in a fold, with a link to save it, which the script of the page completes.
    pub(super) fn file(&mut self, title: &str, name: &str, text: &str) {
        let name = escape(name);
        self.begin_fold(title);
        self.html +=
            &format!("<p><a download=\"{name}\">Save {name}</a></p><pre>{}</pre></details>\n", escape(text));
    }

    /// Another page, which the script of this one loads when its fold is opened.
    pub(super) fn frame(&mut self, title: &str, page: &str) {
        // The page of a run keeps its time in its own address.
        let page = escape(&page.replacen("<head>", "<head><base href=\"about:srcdoc\">", 1));
        let title = escape(title);
        self.html += &format!(
            "<template><iframe title=\"{title}\" sandbox=\"allow-scripts\" srcdoc=\"{page}\"></iframe></template>"
        );
    }
}
