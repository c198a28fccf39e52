//! Finds scenarios: in files, on standard input, and in the library of the program.
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use scenarios::{BYTES_MAX, Scenario, ScenarioOptions, keys, library};
use stacks::Client;

use crate::failure::CliError;

/// The name of standard input as a scenario, and of standard output as a file.
pub(crate) const STANDARD: &str = "-";

const STANDARD_LABEL: &str = "standard input";

/// An unparsed scenario.
#[derive(Clone, Debug)]
pub(crate) struct ScenarioSource {
    /// Its name in the output.
    pub(crate) label: String,
    /// The file; none for standard input and scenarios of the library.
    pub(crate) file: Option<PathBuf>,
    bytes: Vec<u8>,
    /// True if its docker client has the variables of this process. Those of scenario files write them down.
    has_variables: bool,
}

/// The scenarios of a folder.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) sources: Vec<ScenarioSource>,
    /// Files that are not scenarios.
    pub(crate) skipped: Vec<PathBuf>,
}

impl ScenarioSource {
    /// The scenario in a file or, if there is no such file, in the library.
    pub(crate) fn find(name: &str) -> Result<Self, CliError> {
        let path = Path::new(name);
        if name == STANDARD {
            let label = STANDARD_LABEL;
            let bytes = read(std::io::stdin().lock());
            let bytes = bytes.map_err(|error| CliError::file(Path::new(label), "read", error))?;
            return Ok(ScenarioSource { label: label.to_owned(), file: None, bytes, has_variables: false });
        }
        if let (false, Some(text)) = (path.exists(), library::text(name)) {
            let (label, bytes) = (format!("{name}.yaml"), text.into());
            return Ok(ScenarioSource { label, file: None, bytes, has_variables: false });
        }
        if !path.exists() {
            let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
            if library::text(stem).is_some() {
                let help = format!("the library has a scenario of this name: write `{stem}`");
                return Err(CliError::refused(format!("no such file: {name}"), help));
            }
            if !name.contains(['/', '.']) {
                return Err(CliError::refused(format!("unknown scenario `{name}`"), library_help(name)));
            }
        }
        let failure = |error| CliError::file(path, "read", error);
        let bytes = File::open(path).and_then(read).map_err(failure)?;
        Ok(ScenarioSource {
            label: name.to_owned(),
            file: Some(path.to_owned()),
            bytes,
            has_variables: false,
        })
    }

    /// A scenario that was made from a stack file, and lies beside it.
    pub(crate) fn made_from(file: &str, text: String) -> Self {
        let bytes = text.into_bytes();
        ScenarioSource { label: file.to_owned(), file: Some(file.into()), bytes, has_variables: true }
    }

    /// All scenarios of a folder and its subfolders, or a single one.
    pub(crate) fn find_all(name: &str) -> Result<Found, CliError> {
        let folder = Path::new(name);
        if !folder.is_dir() {
            return Ok(Found { sources: vec![Self::find(name)?], skipped: Vec::new() });
        }
        let mut files = Vec::new();
        collect_files(folder, &mut files)?;
        let mut found = Found::default();
        for path in files {
            let source =
                may_be_scenario(&path).then(|| Self::find(&path.display().to_string())).transpose()?;
            let is_deeper = path.parent() != Some(folder);
            match source.filter(|source| is_scenario(&source.bytes, is_deeper)) {
                Some(source) => found.sources.push(source),
                None => found.skipped.push(path),
            }
        }
        if found.sources.is_empty() {
            let problem = format!("there are no scenarios in {name}");
            return Err(CliError::refused(problem, "scenario files end in .yaml, .yml or .json"));
        }
        Ok(found)
    }

    pub(crate) fn parse(&self, options: &ScenarioOptions) -> Result<Scenario, scenarios::ScenarioErrors> {
        Scenario::parse_bytes_beside(&self.bytes, &self.label, options, &self.client())
    }

    /// The text of the file.
    pub(crate) fn text(&self) -> Result<String, scenarios::ScenarioErrors> {
        scenarios::text_of(&self.bytes, &self.label)
    }

    /// A docker client beside the scenario: in the folder of its file, or in the working directory for standard input.
    pub(crate) fn client(&self) -> Client<'static> {
        let folder = self.file.as_deref().and_then(Path::parent).unwrap_or(Path::new(""));
        match std::path::absolute(folder.join(".")) {
            Ok(folder) if self.file.is_some() || self.label == STANDARD_LABEL => {
                let mut client = Client::on_disk(&folder.to_string_lossy());
                if self.has_variables {
                    client.variables = variables();
                }
                client
            }
            Ok(_) | Err(_) => Client::without_files(),
        }
    }
}

/// The variables of this process that are text.
pub(crate) fn variables() -> BTreeMap<String, String> {
    let text = |text: std::ffi::OsString| text.into_string().ok();
    std::env::vars_os().filter_map(|(name, value)| Some((text(name)?, text(value)?))).collect()
}

/// All files of a folder, in order. Hidden ones, pinned hashes and links to folders are left out.
fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), CliError> {
    let failure = |error| CliError::file(folder, "read", error);
    let entries = std::fs::read_dir(folder).map_err(failure)?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>, _>>().map_err(failure)?;
    paths.sort();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with('.') || name == "hashes.txt" {
            continue;
        }
        if !path.is_dir() {
            files.push(path);
        } else if !path.is_symlink() {
            collect_files(&path, files)?;
        }
    }
    Ok(())
}

/// True if a file has services and no cluster. Pipes are not looked into, because they can be read only once.
pub(crate) fn is_stack(file: &str) -> bool {
    let bytes = Path::new(file).is_file().then(|| File::open(file).and_then(read).ok()).flatten();
    bytes.is_some_and(|bytes| !is_scenario(&bytes, false))
}

/// False for a Compose file, and for anything without a cluster in a subfolder: reports and settings are often there.
fn is_scenario(bytes: &[u8], is_deeper: bool) -> bool {
    keys(bytes).is_none_or(|keys| {
        let has = |name: &str| keys.iter().any(|key| key == name);
        has("cluster") || !has("services") && !is_deeper
    })
}

/// True for the endings of YAML and JSON, in any case of letters, unless the name is that of a Compose file.
fn may_be_scenario(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_compose = name.starts_with("docker-compose") || name.starts_with("compose.");
    !is_compose && [".yaml", ".yml", ".json"].iter().any(|ending| name.ends_with(ending))
}

/// The hint for an unknown name: a similar one, or the whole library.
fn library_help(wrong: &str) -> String {
    let help = library::help(wrong);
    match help.split_once("? ").filter(|(similar, _)| similar.starts_with("did you mean")) {
        Some((similar, _)) => format!("{similar}? `swarm-sim run` lists the library"),
        None => library_list(),
    }
}

/// All scenarios of the library with the sentence that describes them.
pub(crate) fn library_list() -> String {
    let width = library::names().map(str::len).max().unwrap_or_default();
    let mut list = "give a file, `-` for standard input, or one of the library:".to_owned();
    for name in library::names() {
        let scenario = library::text(name)
            .and_then(|text| Scenario::parse(text, name, &ScenarioOptions::default()).ok());
        let about = scenario.map(|scenario| scenario.about).unwrap_or_default();
        list.push_str(&format!("\n  {name:width$}  {about}"));
    }
    list
}

/// The bytes of a file. Of a file that is too large, only enough for the parser to notice.
fn read(file: impl Read) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}
