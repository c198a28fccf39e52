//! Splits a pasted text by who has printed each piece. A phrase counts only for a source that can mean it.
use serde_json::Value;

use crate::errors::ErrorClass;

/// Who has printed a piece of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// Docker's client: its errors, its progress lines, and the JSON of `inspect`.
    Client,
    /// The log of the engine.
    Engine,
    /// The log of any other program.
    Application,
    /// Nothing shows it. It may be a row of a table.
    Unknown,
}

/// How the lines of the client begin.
const CLIENT_STARTS: [&str; 7] = [
    "error response from daemon",
    "error: ",
    "docker: ",
    "failed to ",
    RPC_ERROR,
    "error during connect",
    "error from daemon",
];
/// How gRPC begins an error. Of the programs on a node, only docker is taken to print it.
const RPC_ERROR: &str = "rpc error";
/// What the client says of an error that it passes on from the engine.
const FROM_DAEMON: &str = "from daemon";
/// What only the lines of an engine's log have.
const ENGINE_MARKS: [&str; 6] = ["dockerd[", "dockerd:", "docker[", " module=", "node.id=", "task.id="];
/// What shows that such a line is about a task.
const TASK_MARKS: [&str; 4] = ["task.id=", "fatal task error", "pulling image failed", "task allocation"];
/// The keys of docker's JSON whose values are errors.
const ERROR_KEYS: [&str; 4] = ["Err", "Error", "Message", "Output"];
/// The errors that mean the same in any log: a program passes them on, or the line is an engine's without its usual prefix.
const OF_SWARM_ONLY: [ErrorClass; 9] = [
    ErrorClass::OldClient,
    ErrorClass::NewClient,
    ErrorClass::NoLeader,
    ErrorClass::NotManager,
    ErrorClass::Locked,
    ErrorClass::SwarmCertificate,
    ErrorClass::MissedHeartbeat,
    ErrorClass::KernelModule,
    ErrorClass::LiveRestore,
];

impl Source {
    /// The class of an error, if this source can mean it.
    pub(super) fn class_of(self, error: &str) -> Option<ErrorClass> {
        let is_of_docker = error.contains(RPC_ERROR) || ErrorClass::has_phrase_of_docker(error);
        // Node.js begins its errors as the client does.
        let is_of_program = !is_of_docker
            && !error.contains(FROM_DAEMON)
            && ErrorClass::all_of(error).any(ErrorClass::is_of_program);
        let counts = |class: &ErrorClass| match self {
            Source::Client | Source::Unknown if is_of_program => class.is_of_program(),
            Source::Application => class.is_of_program() || is_of_docker && OF_SWARM_ONLY.contains(class),
            _ if class.is_of_program() => false,
            Source::Client => true,
            Source::Engine => {
                !class.is_about_container() || TASK_MARKS.iter().any(|mark| error.contains(mark))
            }
            Source::Unknown => is_of_docker,
        };
        ErrorClass::all_of(error).find(counts)
    }

    fn of_line(line: &str) -> Source {
        let line = line.trim_start_matches([' ', '\t', '>', '"', '“', '`']);
        let words: Vec<&str> = line.split_whitespace().collect();
        let is_of_client =
            |text: &str| CLIENT_STARTS.iter().any(|start| text.to_lowercase().starts_with(start));
        let is_progress = |word: &str| {
            word.strip_suffix(':')
                .and_then(|slot| slot.split_once('/'))
                .is_some_and(|(slot, _)| slot.parse::<u32>().is_ok())
        };
        match words[..] {
            // The prefix of `service logs` or of Compose. A table in Markdown has more bars.
            [name, "|", ref rest @ ..] if name.contains('@') || !rest.contains(&"|") => Source::Application,
            _ if ENGINE_MARKS.iter().any(|mark| line.contains(mark)) => Source::Engine,
            [first, ..] if is_of_client(line) || is_progress(first) => Source::Client,
            // The logs of CI put a time before what the client prints.
            [first, ref rest @ ..] if is_date(first) => {
                if is_of_client(&rest.join(" ")) {
                    Source::Client
                } else {
                    Source::Application
                }
            }
            // A line of the journal: `Mar 10 14:57:43 w1 program[812]:`.
            [_, _, time, _, program, ..]
                if time.contains(':')
                    && program.ends_with(':')
                    && time.starts_with(|c: char| c.is_ascii_digit()) =>
            {
                Source::Application
            }
            _ if line.contains(" level=") => Source::Application,
            _ => Source::Unknown,
        }
    }
}

/// True for a word that begins like `2026-03-02` or `[2026/03/02`.
fn is_date(word: &str) -> bool {
    matches!(word.trim_start_matches('[').as_bytes(), [b'2', b'0', tens, ones, b'-' | b'/', ..] if tens.is_ascii_digit() && ones.is_ascii_digit())
}

/// The lines of a text, and the errors in its JSON, in their order. Lines end with LF, CRLF or a lone CR.
pub(super) fn pieces(text: &str) -> Vec<(Source, String)> {
    let mut pieces = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        // Files that were joined have a byte order mark each.
        let start = rest.trim_start_matches([' ', '\t', '\u{feff}']);
        let mut documents = serde_json::Deserializer::from_str(start).into_iter::<Value>();
        if start.starts_with(['{', '['])
            && let Some(Ok(document)) = documents.next()
        {
            add_errors(&document, &mut pieces);
            rest = &start[documents.byte_offset()..];
        } else {
            let (line, later) = start.split_once(['\n', '\r']).unwrap_or((start, ""));
            pieces.push((Source::of_line(line), line.to_owned()));
            rest = later;
        }
    }
    pieces
}

fn add_errors(document: &Value, pieces: &mut Vec<(Source, String)>) {
    match document {
        Value::Object(entry) if entry.contains_key("level") => {
            let source = if entry.contains_key("module") || entry.contains_key("node.id") {
                Source::Engine
            } else {
                Source::Application
            };
            let texts: Vec<&str> =
                ["msg", "message", "error"].iter().filter_map(|key| entry.get(*key)?.as_str()).collect();
            pieces.push((source, texts.join(": ")));
        }
        Value::Object(fields) => {
            for (key, value) in fields {
                match value.as_str().filter(|_| ERROR_KEYS.contains(&key.as_str())) {
                    Some(error) => pieces.push((Source::Client, error.to_owned())),
                    None => add_errors(value, pieces),
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| add_errors(item, pieces)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
