//! Conceals command lines. What stays readable tells which program runs and how a proxy is set up: the names of long
//! flags, the programs of known images, and the outline of a shell script.
use masking::credential_ends;
use scenarios::known_images;

use super::{HIDDEN, proxies};

const SHELLS: [&str; 4] = ["sh", "bash", "ash", "dash"];
/// Commands whose ends are simulated.
const SMALL_PROGRAMS: [&str; 4] = ["true", "false", "echo", "date"];
const FOLDERS: [&str; 3] = ["/bin/", "/usr/bin/", "/usr/local/bin/"];
const OPERATORS: [&str; 5] = ["&&", "||", "|", ";", "&"];

/// What the words so far say about the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NextWord {
    Program,
    ShellFlag,
    Script,
    Number,
    ValueOf(String),
    Anything,
}

/// The readable text around the hidden part of a word. None if all of it is readable.
type Around<'a> = Option<(&'a str, &'static str)>;

/// A word of a command line with its digest in place of what may be secret.
pub(super) fn conceal(word: &str, digest: String, next: &mut NextWord) -> String {
    if *next == NextWord::Script {
        *next = NextWord::Anything;
        return outline(word, digest);
    }
    judge(word, next).map_or_else(|| word.to_owned(), |(before, after)| format!("{before}{digest}{after}"))
}

/// A script with its digest in place of the first hidden word.
fn outline(script: &str, digest: String) -> String {
    let mut outline = String::new();
    let mut digest = Some(digest);
    let mut next = NextWord::Program;
    for piece in script.split_inclusive(char::is_whitespace) {
        let word = piece.trim_end().trim_end_matches(';');
        let end = &piece[word.len()..];
        let around = match word {
            "" | "\\" => None,
            _ if OPERATORS.contains(&word) => {
                next = NextWord::Program;
                None
            }
            _ => judge(word, &mut next),
        };
        match around {
            Some((before, after)) => {
                outline.extend([before, digest.take().as_deref().unwrap_or(HIDDEN), after])
            }
            None => outline.push_str(word),
        }
        outline.push_str(end);
        if word != "\\" && end.contains([';', '\n']) {
            next = NextWord::Program;
        }
    }
    outline
}

/// Decides what of a word is hidden, and what it says about the next one.
fn judge<'a>(word: &'a str, next: &mut NextWord) -> Around<'a> {
    let place = std::mem::replace(next, NextWord::Anything);
    if let Some(flag) = word.strip_prefix("--") {
        let (name, value) = flag.split_once('=').map_or((flag, None), |(name, value)| (name, Some(value)));
        let is_name = name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-[]".contains(c));
        // In `--tokenVALUE`, the separator is missing. After a dot, proxies have names that users choose.
        let mut ends = credential_ends(name.split('.').next().unwrap_or(name)).into_iter();
        if is_name && let Some(end) = ends.find(|end| name[*end..].starts_with(char::is_alphanumeric)) {
            return Some((&word[.."--".len() + end], ""));
        }
        match value {
            None if is_name => {
                *next = NextWord::ValueOf(name.to_owned());
                return None;
            }
            Some(value) if is_name => {
                let is_readable = value.is_empty() || proxies::is_readable_flag(name, value);
                let kept = word.len() - value.len() + usize::from(value.starts_with('/'));
                return (!is_readable).then(|| (&word[..kept], ""));
            }
            None | Some(_) => {}
        }
    }
    let is_switch = |letters: &str| letters.chars().all(|letter| "celuvx".contains(letter));
    match place {
        _ if word.is_empty() => None,
        NextWord::ShellFlag if word.strip_prefix('-').is_some_and(is_switch) => {
            *next = if word.contains('c') { NextWord::Script } else { NextWord::ShellFlag };
            None
        }
        _ if word.starts_with('-') => Some(("-", "")),
        NextWord::Program => judge_program(word, next),
        NextWord::Number if word.trim_end_matches('s').parse::<u16>().is_ok() => None,
        NextWord::ValueOf(flag) if proxies::is_readable_flag(&flag, word) => None,
        NextWord::ShellFlag
        | NextWord::Script
        | NextWord::Number
        | NextWord::ValueOf(_)
        | NextWord::Anything => hidden(word),
    }
}

fn judge_program<'a>(word: &'a str, next: &mut NextWord) -> Around<'a> {
    let name = FOLDERS.iter().find_map(|folder| word.strip_prefix(folder)).unwrap_or(word);
    let mut known = known_images::all().iter().flat_map(|image| image.data_values("commands"));
    *next = match name {
        "sleep" | "exit" => NextWord::Number,
        _ if SHELLS.contains(&name) => NextWord::ShellFlag,
        _ if SMALL_PROGRAMS.contains(&name) => NextWord::Anything,
        _ if name == "exec" || known.any(|program| program == name) => NextWord::Program,
        // A variable for the program that follows.
        _ if word.contains('=') => {
            *next = NextWord::Program;
            return Some(("", "="));
        }
        _ => return hidden(word),
    };
    None
}

/// A hidden word still shows if it is a path or a configuration file.
fn hidden(word: &str) -> Around<'static> {
    Some((if word.starts_with('/') { "/" } else { "" }, if word.ends_with(".conf") { ".conf" } else { "" }))
}
