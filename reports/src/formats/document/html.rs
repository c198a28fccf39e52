//! Documents as pages that need no other file.
use super::{Block, Document, Entry, terminal, words};
use crate::wording::text::Tone;

/// The page, with places for its name and its content.
const PAGE: &str = include_str!("page.html");

/// A document as a whole page.
#[must_use]
pub fn page(document: &Document) -> String {
    let page = PAGE.replace("<!-- name -->", &escape(&document.name));
    page.replacen("<!-- content -->", &write(&document.blocks, 0), 1)
}

/// Blocks as HTML. `row` is the number of their entry in a ranking, of whose folds only one is open at a time.
pub(super) fn write(blocks: &[Block], row: usize) -> String {
    let fold = |title: &str, content: &str| {
        format!("<details name=\"row-{row}\"><summary>{}</summary>{content}</details>\n", escape(title))
    };
    let write_block = |block: &Block| match block {
        Block::Heading(text) => format!("<h1>{}</h1>\n", escape(text)),
        Block::Paragraph(Tone::Good, text) => format!("<p class=\"good\">{}</p>\n", escape(text)),
        Block::Paragraph(_, text) => format!("<p class=\"soft\">{}</p>\n", escape(text)),
        Block::Labelled { label, text, .. } => format!("<p>{} {}</p>\n", escape(label.trim()), escape(text)),
        Block::Nested(blocks) => write(blocks, row),
        Block::Gap => String::new(),
        Block::Footnote(sentences) => {
            format!("<p class=\"soft basis\">{}</p>\n", escape(&sentences.join(" ")))
        }
        Block::List(items) => {
            let items: String =
                items.iter().map(|item| format!("<li>{}</li>", escape(&words(item)))).collect();
            format!("<ul>{items}</ul>")
        }
        Block::Code(_, text) => format!("<pre>{}</pre>", escape(text)),
        Block::Table { .. } | Block::Changes { .. } | Block::Entries(_) => {
            format!("<pre>{}</pre>", escape(&terminal::text(std::slice::from_ref(block)).to_string()))
        }
        Block::Ranking { entries, .. } => {
            format!("<ol>\n{}</ol>\n", (1..).zip(entries).map(numbered).collect::<String>())
        }
        Block::Fold(title, blocks) => fold(title, &write(blocks, row)),
        Block::File { title, name, text } => {
            let name = escape(name);
            let text = escape(text);
            fold(title, &format!("<p><a download=\"{name}\">Save {name}</a></p><pre>{text}</pre>"))
        }
        Block::Frame { title, page } => {
            // The page of a run keeps its time in its own address.
            let title = escape(title);
            let page = escape(&page.replacen("<head>", "<head><base href=\"about:srcdoc\">", 1));
            format!(
                "<template><iframe title=\"{title}\" sandbox=\"allow-scripts\" srcdoc=\"{page}\"></iframe></template>"
            )
        }
    };
    blocks.iter().map(write_block).collect()
}

fn numbered((number, entry): (usize, &Entry)) -> String {
    let count = entry.body.iter().take_while(|block| matches!(block, Block::Paragraph(..))).count();
    let paragraphs = write(&entry.body[..count], number);
    let folds = write(&entry.body[count..], number);
    format!(
        "<li class=\"{}\"><span class=\"number\">{number}</span><span class=\"level\">{}</span><div>\n<h2>{}</h2>\n\
         {paragraphs}<div class=\"more\">\n{folds}</div></div></li>\n",
        entry.level.name(),
        escape(&entry.label),
        escape(&entry.text_with_place()),
    )
}

/// Text that stays text, in an element and in an attribute with double quotes.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
