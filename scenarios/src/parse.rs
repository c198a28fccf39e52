//! Parses a file into a [`ScenarioFile`]: size limits, YAML, and the errors of the YAML parser.
use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8};

use crate::error::{self, Problem, ScenarioError, ScenarioErrors};
use crate::file::{FromNode, Mistakes, ScenarioFile};
use crate::limits;
use crate::source::SourceText;
use crate::yaml::{self, Spanned, YamlError, YamlErrorKind, YamlNode, YamlPosition, YamlValue};

/// Maximum size of a file.
pub const BYTES_MAX: usize = limits::SCENARIO_FILE.max as usize;
/// The hint for a file that is not text.
const NOT_TEXT: &str = "a scenario is a YAML or JSON file in UTF-8 or UTF-16";

/// The text of a file: UTF-8, or UTF-16 with a byte order mark, as some editors and shells of Windows write it.
pub(crate) fn decoded<'a>(bytes: &'a [u8], file_name: &str) -> Result<Cow<'a, str>, ScenarioErrors> {
    if bytes.len() > BYTES_MAX {
        // Only a part of the file may have been read, which need not end with a whole character.
        return Err(too_large(bytes.len(), file_name));
    }
    any_size(bytes).ok_or_else(|| not_text(bytes, file_name))
}

/// The text of a file as it is read: without a byte order mark, and with line feeds instead of bare carriage returns.
///
/// # Errors
/// If the bytes are neither UTF-8 nor UTF-16 with a byte order mark, or more than [`BYTES_MAX`].
pub fn text_of(bytes: &[u8], file_name: &str) -> Result<String, ScenarioErrors> {
    let text = decoded(bytes, file_name)?;
    Ok(with_line_feeds(text.strip_prefix('\u{feff}').unwrap_or(&text)).into_owned())
}

/// Decodes UTF-8 or UTF-16 without a size limit. None if it is neither. A byte order mark stays, so that an edited file
/// keeps it.
pub fn any_size(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let encoding = Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding);
    encoding.decode_without_bom_handling_and_without_replacement(bytes)
}

/// The text with line feeds instead of bare carriage returns, the line endings of classic Mac OS.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    match text.contains('\r') && !text.contains('\n') {
        true => Cow::Owned(text.replace('\r', "\n")),
        false => Cow::Borrowed(text),
    }
}

fn too_large(bytes: usize, file_name: &str) -> ScenarioErrors {
    let at = SourceText::new(file_name, "").whole();
    let help = format!("the maximum size is {}", limits::SCENARIO_FILE.max_text());
    ScenarioError::new(at, Problem::TooLarge { bytes }, help).into()
}

/// The error for a file that is neither UTF-8 nor UTF-16. In a text of another encoding, it marks the first wrong byte.
fn not_text(bytes: &[u8], file_name: &str) -> ScenarioErrors {
    let is_binary = bytes.iter().any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace());
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let wrong =
        bytes.utf8_chunks().next().and_then(|chunk| Some((chunk.valid().len(), *chunk.invalid().first()?)));
    let Some((start, byte)) = wrong.filter(|_| !is_binary) else {
        let at = SourceText::new(file_name, "").whole();
        return ScenarioError::new(at, Problem::NotText, NOT_TEXT.to_owned()).into();
    };
    let text = String::from_utf8_lossy(bytes);
    let text = with_line_feeds(&text);
    let line = text[..start].matches('\n').count() + 1;
    let column = text[..start].chars().rev().take_while(|c| *c != '\n').count() + 1;
    let at = SourceText::new(file_name, &text)
        .location(YamlPosition { line, column, ..YamlPosition::default() }, "");
    let help = format!(
        "the byte 0x{byte:02X} is from another encoding, such as Windows-1252: save the file as UTF-8"
    );
    ScenarioError::new(at, Problem::NotText, help).into()
}

/// Reads a scenario file. `complete` may add to its tree first, and returns the errors that it has found.
pub(crate) fn parse(
    text: &str,
    source: &SourceText<'_>,
    complete: impl FnOnce(&mut YamlNode) -> Vec<ScenarioError>,
) -> Result<ScenarioFile, ScenarioErrors> {
    let mut root = match source.bases() {
        Some(bases) => bases.root.clone(),
        None => document(text, source)?,
    };
    let mut mistakes = Mistakes::new(source);
    mistakes.errors = complete(&mut root);
    let file = ScenarioFile::read(root, &mut mistakes);
    let mut file = mistakes.finish(file)?;
    file.cluster.value.name_platforms();
    Ok(file)
}

/// The tree of one file, which is neither empty nor a stack file.
pub(crate) fn document(text: &str, source: &SourceText<'_>) -> Result<YamlNode, ScenarioErrors> {
    let whole = |problem, help: &str| {
        let at = source.whole();
        Err(ScenarioErrors::from(ScenarioError::new(at, problem, help.to_owned())))
    };
    if text.len() > BYTES_MAX {
        return Err(too_large(text.len(), &source.whole().file));
    }
    if text.contains('\0') {
        return whole(Problem::NotText, NOT_TEXT);
    }
    let is_blank = |line: &str| line.trim().is_empty() || line.trim_start().starts_with('#');
    if text.lines().all(is_blank) {
        return whole(Problem::Empty, "a scenario needs at least a name and a cluster");
    }
    let root = tree(text, source)?;
    check_compose(&root, source)?;
    Ok(root)
}

/// The unknown keys and the values of the wrong type in the tree of a scenario file.
pub fn shape_errors(root: YamlNode, source: &SourceText<'_>) -> Vec<ScenarioError> {
    let mut mistakes = Mistakes::new(source);
    ScenarioFile::read(root, &mut mistakes);
    mistakes.errors
}

/// Parses any YAML document.
pub fn tree(text: &str, source: &SourceText<'_>) -> Result<YamlNode, ScenarioErrors> {
    yaml::load(text).map_err(|error| yaml_error(error, source).into())
}

/// A single fault or traffic source of a timeline.
pub(crate) fn table<T: FromNode>(text: &str, source: &SourceText<'_>) -> Result<Spanned<T>, ScenarioErrors> {
    let mut mistakes = Mistakes::new(source);
    let table = Spanned::read(tree(text, source)?, &mut mistakes);
    mistakes.finish(table)
}

/// The top-level keys of a file. None if it is not YAML.
#[must_use]
pub fn keys(bytes: &[u8]) -> Option<Vec<String>> {
    let YamlValue::Table(entries) = root_of(bytes)?.value else { return Some(Vec::new()) };
    Some(entries.into_iter().map(|(key, _)| key.value).collect())
}

/// True for a stack file, also called a Compose file: it has `services` at its top level, and no `cluster`, `timeline`,
/// `expect` or `extends`. False if it is not YAML.
#[must_use]
pub fn is_stack_file(bytes: &[u8]) -> bool {
    root_of(bytes).is_some_and(|root| services_of_stack(&root).is_some())
}

pub(crate) fn root_of(bytes: &[u8]) -> Option<YamlNode> {
    yaml::load(&text_of(bytes, "").ok()?).ok()
}

/// The position of the key `services`, if the document is a stack file.
fn services_of_stack(root: &YamlNode) -> Option<YamlPosition> {
    let YamlValue::Table(entries) = &root.value else { return None };
    let key = |name: &str| entries.iter().map(|(key, _)| key).find(|key| key.value == name);
    let is_scenario =
        ["cluster", "timeline", "expect", "extends"].into_iter().any(|name| key(name).is_some());
    key("services").filter(|_| !is_scenario).map(|services| services.at)
}

/// Rejects a stack file, which many people have and try.
fn check_compose(root: &YamlNode, source: &SourceText<'_>) -> Result<(), ScenarioErrors> {
    let Some(services) = services_of_stack(root) else { return Ok(()) };
    let problem = Problem::Contradiction("this is a Compose file, not a scenario");
    let help = "`swarm-sim run FILE` simulates its first deployment, and `swarm-sim new FILE` prints that as a scenario";
    Err(ScenarioError::new(source.location(services, ""), problem, help.to_owned()).into())
}

/// The tab that indents the line below: the parser reports the end of the line above.
fn tab_below(mistake: &YamlError, source: &SourceText<'_>) -> Option<YamlPosition> {
    let YamlErrorKind::Syntax(message) = &mistake.kind else { return None };
    let line = mistake.at.line + 1;
    let indentation = source.line(line).chars().take_while(|c| c.is_whitespace());
    let tab = indentation.into_iter().position(|c| c == '\t').filter(|_| message.contains("found a tab"))?;
    Some(YamlPosition { line, column: tab + 1, ..YamlPosition::default() })
}

/// An error of the YAML parser as an error in a scenario, with a hint.
fn yaml_error(mistake: YamlError, source: &SourceText<'_>) -> ScenarioError {
    let at = source.location(tab_below(&mistake, source).unwrap_or(mistake.at), "");
    let (problem, help) = match mistake.kind {
        YamlErrorKind::Syntax(message) => {
            // The parser often notices a mistake only on the next line.
            let above = source.line(at.line.saturating_sub(1));
            let help = match error::invisible_character(above) {
                Some(found) => format!("the line above contains {found}: type it again"),
                None => yaml::hints::of_syntax(&message, &at.excerpt, above),
            };
            return ScenarioError::new(at, Problem::Syntax(message), help);
        }
        YamlErrorKind::SecondDocument => {
            (Problem::Syntax("a second document starts here".to_owned()), "write one scenario per file")
        }
        YamlErrorKind::DuplicateKey(key) if key == "at" => {
            (Problem::DuplicateKey(key), "begin each entry of the list with a dash: `- at:`")
        }
        YamlErrorKind::DuplicateKey(key) => (Problem::DuplicateKey(key), "remove one of them"),
        YamlErrorKind::TooComplex(what) => (Problem::TooComplex(what), "use fewer aliases or less nesting"),
    };
    ScenarioError::new(at, problem, help.to_owned())
}
