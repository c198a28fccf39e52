//! The key `extends`: reads the bases of a scenario, and merges their trees beneath its own.
//!
//! The texts of the bases are joined to that of the scenario, and positions count in the joined text. So every value has a line of
//! its own, and the module `bases` turns that back into a file and its line.
mod merge;

use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use stacks::{Client, FileError};

use crate::bases::{BaseFile, Bases, Joined};
use crate::embedded_files::EmbeddedFiles;
use crate::error::{FileText, Problem, ScenarioError, ScenarioErrors};
use crate::source::SourceText;
use crate::yaml::{YamlNode, YamlValue};
use crate::{edit, limits, parse};

const KEY: &str = "extends";

/// One file of a chain of bases.
struct Link {
    /// Its name in messages.
    name: String,
    /// Its folder, as seen from that of the scenario. Empty if that is the same.
    folder: String,
    text: String,
    root: YamlNode,
}

/// The path that a file gives as its base. None if it has none, or is not YAML.
#[must_use]
pub fn base_of(bytes: &[u8]) -> Option<String> {
    let root = parse::root_of(bytes)?;
    Some(root.get(KEY)?.value.text().to_owned())
}

/// One text for a file and its bases, which are read with the files of `client`. None if it has no base.
///
/// # Errors
/// If one of the files cannot be read, or is not YAML.
pub fn flat_text(text: &str, name: &str, client: &Client<'_>) -> Result<Option<String>, ScenarioErrors> {
    Ok(join(text, name, client)?.map(|joined| edit::yaml::of_tree(&joined.bases.root)))
}

/// Reads the bases of a scenario with the files of `client`. None if it has none.
pub(crate) fn join(text: &str, name: &str, client: &Client<'_>) -> Result<Option<Joined>, ScenarioErrors> {
    // Most files have no base, and need not be parsed for it.
    if !text.contains(KEY) {
        return Ok(None);
    }
    let root = parse::document(text, &SourceText::new(name, text))?;
    if root.get(KEY).is_none() {
        return Ok(None);
    }

    let mut chain = vec![Link { name: name.to_owned(), folder: String::new(), text: text.to_owned(), root }];
    read_bases(&mut chain, client)?;

    let mut joined = String::new();
    let mut files = Vec::new();
    let mut layers = Vec::new();
    for Link { name, folder, text, mut root } in chain {
        let lines_before = joined.matches('\n').count();
        shift(&mut root, lines_before, joined.len());
        if !layers.is_empty() {
            files.push(BaseFile { name, lines_before, text: FileText(Some(text.as_str().into())) });
        }
        layers.push(merge::Layer { root, folder });
        joined.push_str(&text);
        joined.push('\n');
    }
    let (root, written_indices) = merge::merged(layers, &name_of_file(name));
    Ok(Some(Joined { text: joined, bases: Arc::new(Bases { files, root, written_indices }) }))
}

/// Adds the base of the last file, then the base of that, and so on.
fn read_bases(chain: &mut Vec<Link>, client: &Client<'_>) -> Result<(), ScenarioErrors> {
    let last = &chain[chain.len() - 1];
    let Some(named) = last.root.get(KEY) else { return Ok(()) };
    let at = SourceText::new(&last.name, &last.text).location(named.at, "/extends");
    let refuse =
        |problem, help: &str| ScenarioErrors::from(ScenarioError::new(at.clone(), problem, help.to_owned()));

    let path = named.value.text();
    if path.is_empty() {
        let problem = Problem::WrongShape { expected: "the path of one scenario".to_owned() };
        return Err(refuse(problem, "write `extends: base.yaml`; that file can extend another one"));
    }
    let name = beside(&last.name, path);
    if let Some(first) = chain.iter().position(|link| beside("", &link.name) == name) {
        let others: String =
            chain[first + 1..].iter().map(|link| format!("{}, which extends ", link.name)).collect();
        let problem = format!("the bases form a cycle: {name} extends {others}{name}");
        return Err(refuse(Problem::Refused(problem), "remove `extends` from one of these files"));
    }
    let exceeded =
        |exceeded: limits::Exceeded| refuse(Problem::Refused(exceeded.to_string()), exceeded.help());
    limits::BASES.check(chain.len() as u64).map_err(exceeded)?;

    let from_scenario = normalized(&Path::new(&last.folder).join(path));
    let own_client = client.in_folder(&last.folder);
    let embedded = EmbeddedFiles::of_tree(&last.root);
    embedded.before(&own_client, |with_embedded| {
        let bytes = (with_embedded.files)(&client.path_of(&from_scenario)).map_err(|error| {
            let reason = match error {
                FileError::NotFound => "there is no such file".to_owned(),
                FileError::IsFolder => "it is a folder".to_owned(),
                FileError::Other(reason) => reason,
            };
            refuse(
                Problem::Refused(format!("cannot read {name}: {reason}")),
                "the path begins at the folder of this file",
            )
        })?;
        let size = chain.iter().map(|link| link.text.len()).sum::<usize>() + bytes.len();
        limits::SCENARIO_FILE.check(size as u64).map_err(exceeded)?;

        let text = parse::text_of(&bytes, &name)?;
        let root = parse::document(&text, &SourceText::new(&name, &text))?;
        if !matches!(root.value, YamlValue::Table(_)) {
            let problem = Problem::Refused(format!("{name} is not a scenario"));
            return Err(refuse(problem, "a base has keys such as `cluster` and `timeline`"));
        }
        let folder = normalized(Path::new(&from_scenario).parent().unwrap_or(Path::new("")));
        chain.push(Link { name, folder, text, root });
        read_bases(chain, &Client { folder: client.folder.clone(), ..with_embedded.clone() })
    })
}

/// Moves the positions of a tree behind a text with so many lines and bytes.
fn shift(node: &mut YamlNode, lines: usize, bytes: usize) {
    node.at.shift(lines, bytes);
    match &mut node.value {
        YamlValue::Empty | YamlValue::Text(_) => {}
        YamlValue::List(items) => {
            for item in items {
                shift(item, lines, bytes);
            }
        }
        YamlValue::Table(entries) => {
            for (key, value) in entries {
                key.at.shift(lines, bytes);
                shift(value, lines, bytes);
            }
        }
    }
}

/// The name of a scenario that states none: that of its file, with only the characters that a name may have.
fn name_of_file(path: &str) -> String {
    const NAME_MAX: usize = 63;
    let stem = Path::new(path).file_stem().unwrap_or_default().to_string_lossy();
    let allowed = |c: char| if c.is_alphanumeric() || matches!(c, '_' | '.') { c } else { '-' };
    let name: String = stem.chars().take(NAME_MAX).map(allowed).collect();
    Some(name.trim_matches('-')).filter(|name| !name.is_empty()).unwrap_or("scenario").to_owned()
}

/// The path of a file that another file names, from where the path of that file begins.
pub(crate) fn beside(file: &str, path: &str) -> String {
    normalized(&Path::new(file).parent().unwrap_or(Path::new("")).join(path))
}

/// A path without `.`, and with `..` only at its beginning.
fn normalized(path: &Path) -> String {
    let mut clean = PathBuf::new();
    for part in path.components() {
        let ends_with_name = matches!(clean.components().next_back(), Some(Component::Normal(_)));
        if part == Component::ParentDir && ends_with_name {
            clean.pop();
        } else if part != Component::CurDir {
            clean.push(part);
        }
    }
    clean.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}
