//! Splits the file of a dump into JSON documents, and explains what else got into it.
use scenarios::parse::any_size;
use serde_json::Value;

use super::{DumpError, DumpFile};

/// How a dump is made.
pub(super) const HOW_TO: &str =
    "a dump is the output of `docker node inspect`, `docker service inspect` and the like";

/// The documents of a file; at least one.
pub(super) fn documents(file: &DumpFile) -> Result<Vec<Value>, DumpError> {
    let text = any_size(&file.contents).ok_or_else(|| not_unicode(file))?;
    let mut documents = Vec::new();
    let mut rest: &str = &text;
    loop {
        // Files that were joined have a byte order mark each.
        rest = rest.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']);
        let mut stream = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
        match stream.next() {
            Some(Ok(document)) => documents.push(document),
            Some(Err(error)) => {
                let lines_before = text[..text.len() - rest.len()].matches('\n').count();
                let (problem, help) =
                    match documents.is_empty() && crate::pasted::is_docker_output(&file.contents) {
                        true => (
                            "this is a table or a message of docker, not JSON".to_owned(),
                            "`swarm-sim doctor` reads such text, and `swarm-sim dump` makes a dump",
                        ),
                        false => explain(rest, &error),
                    };
                let at = format!("{}:{}", file.name, lines_before + error.line());
                return Err(DumpError { at, problem, help: help.to_owned() });
            }
            None if documents.is_empty() => {
                let problem = "the file is empty".to_owned();
                return Err(DumpError { at: file.name.clone(), problem, help: HOW_TO.to_owned() });
            }
            None => return Ok(documents),
        }
        rest = &rest[stream.byte_offset()..];
    }
}

/// Splits text from a terminal into its JSON documents and its other lines, such as prompts. None if a document is damaged,
/// because its remains would pass for a smaller cluster.
#[must_use]
pub fn separate_json(file: &DumpFile) -> Option<(DumpFile, String)> {
    let text = any_size(&file.contents)?;
    let (mut json, mut others) = (String::new(), String::new());
    let mut rest: &str = &text;
    loop {
        rest = rest.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']);
        if rest.is_empty() {
            return Some((DumpFile { name: file.name.clone(), contents: json.into_bytes() }, others));
        }
        // A prompt may begin with a bracket too.
        if rest.strip_prefix('[').unwrap_or(rest).trim_start().starts_with(['{', '}', ']', '"', ',']) {
            let mut stream = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
            stream.next()?.ok().filter(|document| !document.is_string())?;
            json += &rest[..stream.byte_offset()];
            rest = &rest[stream.byte_offset()..];
        } else {
            let (line, later) = rest.split_once(['\n', '\r']).unwrap_or((rest, ""));
            if line.contains("\":") {
                return None;
            }
            others.extend([line, "\n"]);
            rest = later;
        }
    }
}

fn not_unicode(file: &DumpFile) -> DumpError {
    if file.contents.contains(&0) {
        let problem = "the file is not text".to_owned();
        return DumpError { at: file.name.clone(), problem, help: HOW_TO.to_owned() };
    }
    let valid = file.contents.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    DumpError {
        at: format!("{}:{}", file.name, valid.matches('\n').count() + 1),
        problem: "this line is not UTF-8; it may be in Windows-1252".to_owned(),
        help: "save the file as UTF-8".to_owned(),
    }
}

/// The problem of a document, and how to fix it.
fn explain(document: &str, error: &serde_json::Error) -> (String, &'static str) {
    if error.is_eof() {
        return (
            "the file ends in the middle of an object".to_owned(),
            "was the dump cut off? Make it again",
        );
    }
    let mut lines = document.lines().skip(error.line().saturating_sub(2));
    let previous = if error.line() > 1 { lines.next().unwrap_or_default() } else { "" };
    if previous.replace("\\\\", "").replace("\\\"", "").matches('"').count() % 2 == 1 {
        let help = "a terminal or an editor has wrapped it; write the output of docker straight into a file";
        return ("a string goes on from the line before".to_owned(), help);
    }
    let line = lines.next().unwrap_or_default().trim();
    if ["HOSTNAME", "REPLICAS", "NETWORK ID"].iter().any(|column| line.contains(column))
        && !line.contains('"')
    {
        let help = "use `inspect` instead of `ls`, such as `docker node inspect $(docker node ls -q)`; `swarm-sim doctor` reads tables too";
        return ("this is a table, not JSON".to_owned(), help);
    }
    // What precedes the first string or object of the line.
    let foreign = line.split(['"', '\'', '{']).next().unwrap_or_default().trim_end_matches(['[', ' ']);
    if foreign.starts_with("```") {
        ("this is a Markdown code fence, not JSON".to_owned(), "remove the lines that begin with ```")
    } else if foreign.contains(char::is_alphabetic) {
        let help = "remove this text. Login banners, `sudo` prompts and warnings get into a dump with `ssh -t` or `2>&1`";
        // It is not quoted, because the file may be one with passwords.
        ("this line is not JSON".to_owned(), help)
    } else {
        (format!("this is not JSON, at column {}", error.column()), HOW_TO)
    }
}
