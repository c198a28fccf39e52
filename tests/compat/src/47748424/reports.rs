//! The public items that this release adds to `reports`. Written by `pin_api.py`; never change it.
use reports::document as _;
use reports::document::html as _;
use reports::document::html::page as _;
const _: () = { fn f(a0: &reports::document::Document) { let _: String = reports::document::html::page(a0); } };
use reports::document::markdown as _;
use reports::document::markdown::comment as _;
const _: () = { fn f(a0: impl Iterator<Item = reports::document::Document>) { let _: String = reports::document::markdown::comment(a0); } };
use reports::document::terminal as _;
use reports::document::terminal::text as _;
const _: () = { fn f(a0: &[reports::document::Block]) { let _: reports::Text = reports::document::terminal::text(a0); } };
use reports::document::terminal::text_of_width as _;
const _: () = { fn f(a0: &[reports::document::Block], a1: usize) { let _: reports::Text = reports::document::terminal::text_of_width(a0, a1); } };
use reports::document::WIDTH as _;
const _: () = { fn f() { let _: usize = reports::document::WIDTH; } };
use reports::document::Level as _;
const _: () = { fn f(v: &reports::document::Level) { match v {
    reports::document::Level::Note {  } => {  }
    reports::document::Level::Warning {  } => {  }
    reports::document::Level::Problem {  } => {  }
} } };
const _: () = { fn f(a0: reports::document::Level) { let _: &'static str = <reports::document::Level>::name(a0); } };
implements!(reports::document::Level: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord);
use reports::document::Document as _;
const _: () = { fn f(v: &reports::document::Document) { let reports::document::Document { name: f0, blocks: f1 } = v; let _: &String = f0; let _: &Vec<reports::document::Block> = f1; } };
implements!(reports::document::Document: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::Block as _;
const _: () = { fn f(v: &reports::document::Block) { match v {
    reports::document::Block::Heading { 0: f0 } => { let _: &String = f0; }
    reports::document::Block::Paragraph { 0: f0, 1: f1 } => { let _: &reports::Tone = f0; let _: &String = f1; }
    reports::document::Block::Labelled { tone: f0, label: f1, text: f2 } => { let _: &reports::Tone = f0; let _: &String = f1; let _: &String = f2; }
    reports::document::Block::Nested { 0: f0 } => { let _: &Vec<reports::document::Block> = f0; }
    reports::document::Block::Gap {  } => {  }
    reports::document::Block::Footnote { 0: f0 } => { let _: &Vec<String> = f0; }
    reports::document::Block::List { 0: f0 } => { let _: &Vec<Vec<reports::document::Span>> = f0; }
    reports::document::Block::Table { header: f0, rows: f1, more: f2 } => { let _: &Vec<String> = f0; let _: &Vec<Vec<String>> = f1; let _: &Option<String> = f2; }
    reports::document::Block::Changes { header: f0, rows: f1, more: f2 } => { let _: &[&'static str; 3] = f0; let _: &Vec<reports::document::Change> = f1; let _: &Option<String> = f2; }
    reports::document::Block::Code { 0: f0, 1: f1 } => { let _: &reports::document::Language = f0; let _: &String = f1; }
    reports::document::Block::Entries { 0: f0 } => { let _: &Vec<reports::document::Entry> = f0; }
    reports::document::Block::Ranking { header: f0, entries: f1 } => { let _: &&'static [&'static str] = f0; let _: &Vec<reports::document::Entry> = f1; }
    reports::document::Block::Fold { 0: f0, 1: f1 } => { let _: &String = f0; let _: &Vec<reports::document::Block> = f1; }
    reports::document::Block::File { title: f0, name: f1, text: f2 } => { let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; }
    reports::document::Block::Frame { title: f0, page: f1 } => { let _: &String = f0; let _: &String = f1; }
} } };
const _: () = { fn f(a0: impl Into<String>) { let _: reports::document::Block = <reports::document::Block>::plain(a0); } };
const _: () = { fn f(a0: impl Into<String>) { let _: reports::document::Block = <reports::document::Block>::faint(a0); } };
const _: () = { fn f<S: Into<String>>(a0: impl IntoIterator<Item = S>, a1: Vec<Vec<String>>) { let _: reports::document::Block = <reports::document::Block>::table(a0, a1); } };
implements!(reports::document::Block: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::Span as _;
const _: () = { fn f(v: &reports::document::Span) { match v {
    reports::document::Span::Words { 0: f0 } => { let _: &String = f0; }
    reports::document::Span::Strong { 0: f0 } => { let _: &String = f0; }
    reports::document::Span::Code { 0: f0 } => { let _: &String = f0; }
} } };
implements!(reports::document::Span: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::words as _;
const _: () = { fn f(a0: &[reports::document::Span]) { let _: String = reports::document::words(a0); } };
use reports::document::Language as _;
const _: () = { fn f(v: &reports::document::Language) { match v {
    reports::document::Language::Text {  } => {  }
    reports::document::Language::Yaml {  } => {  }
    reports::document::Language::Diff {  } => {  }
    reports::document::Language::Shell {  } => {  }
} } };
implements!(reports::document::Language: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy);
use reports::document::Change as _;
const _: () = { fn f(v: &reports::document::Change) { let reports::document::Change { sign: f0, name: f1, effect: f2, lines: f3 } = v; let _: &(reports::Tone, char) = f0; let _: &String = f1; let _: &String = f2; let _: &Vec<Vec<reports::document::Span>> = f3; } };
implements!(reports::document::Change: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::Entry as _;
const _: () = { fn f(v: &reports::document::Entry) { let reports::document::Entry { level: f0, label: f1, text: f2, place: f3, reasons: f4, body: f5, alert: f6 } = v; let _: &reports::document::Level = f0; let _: &String = f1; let _: &String = f2; let _: &Option<String> = f3; let _: &Vec<String> = f4; let _: &Vec<reports::document::Block> = f5; let _: &Option<reports::document::Alert> = f6; } };
implements!(reports::document::Entry: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::Alert as _;
const _: () = { fn f(v: &reports::document::Alert) { let reports::document::Alert { rule: f0, identity: f1, is_new: f2, is_accepted: f3, at: f4, properties: f5 } = v; let _: &&'static str = f0; let _: &String = f1; let _: &bool = f2; let _: &bool = f3; let _: &Option<reports::document::Region> = f4; let _: &serde_json::Value = f5; } };
implements!(reports::document::Alert: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::document::Region as _;
const _: () = { fn f(v: &reports::document::Region) { let reports::document::Region { file: f0, line: f1, column: f2, width: f3 } = v; let _: &String = f0; let _: &usize = f1; let _: &usize = f2; let _: &usize = f3; } };
implements!(reports::document::Region: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe);
use reports::phrases::shortened as _;
const _: () = { fn f(a0: &str) { let _: String = reports::phrases::shortened(a0); } };
const _: () = { fn f(a0: &reports::LossCounts, a1: &reports::LossCounts) { let _: u64 = <reports::LossCounts>::harm(a0, a1); } };
