//! The old side of a plan: the files of `--was`, from the disk or from Git.
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use from_stack::inputs::relative;
use plans::{Inputs, Plan};
use scenarios::limits::{self, Budget};
use stacks::StackFile;

use super::checkout::Checkout;
use super::commit::{Commit, OldFile};
use super::git;
use super::past::{Origin, Past};
use crate::failure::CliError;
use crate::files::{STANDARD, canonical};
use crate::source::{EnvFiles, Variables, client, read_files, render};

/// Reads what `--was` names.
pub(super) struct Older<'a> {
    was: &'a [String],
    reference: Option<&'a str>,
    render: Option<&'a str>,
    /// The commit in each work tree that a stack has needed, and its copy for `--render`.
    commits: BTreeMap<PathBuf, (Arc<Commit>, Option<Checkout>)>,
}

/// A stack as it was.
pub(super) struct OldSide {
    /// Empty for a first deployment.
    pub(super) files: Vec<StackFile>,
    /// The old folder of the stack, if it has moved.
    folder: Option<String>,
    variables: Variables,
    past: Arc<Past>,
    /// The stack files beside it that have been deleted.
    deleted: Vec<String>,
}

impl<'a> Older<'a> {
    pub(super) fn of(was: &'a [String], render: Option<&'a str>, stacks: usize) -> Result<Self, CliError> {
        if render.is_some() {
            render::check_sources(was)?;
        }
        match (was.iter().find_map(|value| value.strip_prefix("git:")), was.len()) {
            (Some(_), 2..) => {
                Err(CliError::refused("`--was git:REF` stands for all old files", "give --was only once"))
            }
            (None, 1..) if stacks > 1 => Err(CliError::refused(
                "`--was FILE` is the old file of one stack, and there are several",
                "write `--was git:REF`, or put `-c` before each file if they make one stack",
            )),
            (reference, _) => Ok(Older { was, reference, render, commits: BTreeMap::new() }),
        }
    }

    /// The old side of the stack with these files.
    pub(super) fn read(
        &mut self,
        names: &[String],
        new: &[StackFile],
        env_files: &EnvFiles,
    ) -> Result<OldSide, CliError> {
        if let Some(reference) = self.reference {
            return self.read_commit(reference, names, new, env_files);
        }
        let variables = env_files.variables()?;
        let mut files = read_files(self.was)?;
        if let Some((command, name)) = self.render.zip(self.was.last()) {
            files = vec![render::run(command, Path::new("."), self.was, &variables, name)?];
        }
        let first = self.was.first().filter(|name| Path::new(name).is_file());
        let origin = first.map_or(Origin::Nowhere, |name| Origin::Folder(client(name).folder));
        let past = Arc::new(Past::new(&client(&names[0]).folder, origin));
        Ok(OldSide { files, folder: None, variables, past, deleted: Vec::new() })
    }

    fn read_commit(
        &mut self,
        reference: &str,
        names: &[String],
        new: &[StackFile],
        env_files: &EnvFiles,
    ) -> Result<OldSide, CliError> {
        if let Some(name) = names.iter().find(|name| *name == STANDARD || !Path::new(name).is_file()) {
            return Err(CliError::refused(
                format!("git has no old version of `{name}`, which is not a regular file"),
                "name the stack file itself, with `--render COMMAND` if it is a template, or give --was the old file",
            ));
        }
        let here = client(STANDARD);
        let folder = client(&names[0]).folder;
        // Earlier files may come from another project.
        let last_file = PathBuf::from(here.path_of(&names[names.len() - 1]));
        let top = git::top(last_file.parent().unwrap_or(&last_file), Path::new(&here.folder))?;
        let (commit, checkout) = match self.commits.entry(top) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(entry) => {
                let commit = Commit::read(entry.key(), reference)?;
                let checkout = self.render.map(|_| Checkout::of(&commit)).transpose()?;
                entry.insert((Arc::new(commit), checkout))
            }
        };
        let past = Arc::new(Past::new(&folder, Origin::Commit(Arc::clone(commit))));
        let find = |name: &str| {
            let path = commit.old_path(Path::new(&here.path_of(name)));
            let help = "give --was the old file";
            let unreadable =
                |why| CliError::refused(format!("git cannot read {reference}:{name}: {why}"), help);
            commit.file(&path).map_err(unreadable).map(|old| (path, old))
        };
        let mut files = Vec::new();
        let mut paths = Vec::new();
        let mut has_committed_file = false;
        let mut total = Budget::new(&limits::REFERENCED_FILES);
        for (name, file) in names.iter().zip(new) {
            let (path, old) = find(name)?;
            if old != OldFile::Absent {
                has_committed_file |= old != OldFile::Private;
                let contents = past.content(&path, old).unwrap_or_else(|| file.contents.clone());
                total.spend(contents.len())?;
                files.push(StackFile { name: format!("{reference}:{}", shown(&path)), contents });
                paths.push(path);
            }
        }
        files.retain(|_| has_committed_file);
        let variables = env_files.old_variables(|name| {
            Ok(match find(name)? {
                (path, OldFile::Absent) if git::is_tracked(&path) => Some(Vec::new()),
                (path, old) => past.content(&path, old),
            })
        })?;
        if let (Some(command), Some(checkout), Some(last)) = (self.render, checkout, files.last()) {
            files = vec![render_in(checkout, command, &paths, &variables, &last.name)?];
            past.uncompared().extend(checkout.private.iter().map(|path| (path.clone(), false)));
        }
        let old_folder =
            paths.first().and_then(|path| path.parent()).filter(|old| *old != Path::new(&folder));
        let folder = old_folder.map(|folder| folder.to_string_lossy().into_owned());
        Ok(OldSide {
            files,
            folder,
            variables,
            past,
            deleted: deleted_beside(commit, &canonical(&last_file)),
        })
    }
}

impl OldSide {
    /// Tells a plan where the files are that the old ones refer to, and how their variables differ from the `new` ones.
    pub(super) fn describe(&self, inputs: &mut Inputs, new: &Variables) {
        inputs.history = Some(Arc::<Past>::clone(&self.past));
        inputs.old_folder.clone_from(&self.folder);
        inputs.old_variables.clone_from(&self.variables);
        inputs.added_variables =
            new.keys().filter(|name| !self.variables.contains_key(*name)).cloned().collect();
    }

    /// Adds to the finished plan what it has not compared.
    pub(super) fn qualify(&self, report: &mut Plan) {
        // A file that is missing now is listed as unknown already.
        let uncompared = self.past.uncompared();
        let paths = uncompared.keys().filter(|path| path.exists() || self.folder.is_some());
        report.add_uncompared(&paths.map(|path| shown(path)).collect::<Vec<_>>(), &self.deleted);
    }

    /// True if the change does not concern the stack, so that a pull request needs no comment on it.
    pub(super) fn is_untouched(&self, new: &[StackFile], report: &Plan) -> bool {
        let has_same_text =
            self.files.iter().map(|file| &file.contents).eq(new.iter().map(|file| &file.contents));
        report.is_uneventful(has_same_text)
            && self.deleted.is_empty()
            && !self.past.uncompared().values().any(|may_have_changed| *may_have_changed)
    }
}

/// Runs the command of `--render` in the copy of the current folder.
fn render_in(
    checkout: &Checkout,
    command: &str,
    sources: &[PathBuf],
    variables: &Variables,
    name: &str,
) -> Result<StackFile, CliError> {
    let folder = checkout.path_of(&std::env::current_dir().unwrap_or_default());
    if !checkout.has(&folder) {
        let problem = format!("--render cannot run for {name}: the commit does not have the current folder");
        return Err(CliError::refused(problem, "run this at the top of the repository"));
    }
    let argument =
        |path: &PathBuf| relative(&folder.to_string_lossy(), &checkout.path_of(path).to_string_lossy());
    let file =
        render::run(command, &folder, &sources.iter().map(argument).collect::<Vec<_>>(), variables, name)?;
    Ok(StackFile { contents: checkout.with_original_paths(&file.contents), ..file })
}

/// The deleted stack files that a pattern for this one would have matched, such as `*.yml` or `*/stack.yml`.
fn deleted_beside(commit: &Commit, file: &Path) -> Vec<String> {
    let is_alike = |other: &Path| {
        let is_yaml = other.extension().is_some_and(|extension| {
            extension == "yml" || extension == "yaml" || Some(extension) == file.extension()
        });
        let is_cousin = other.ancestors().nth(2) == file.ancestors().nth(2);
        let has_folder = other.parent().is_some_and(Path::exists);
        is_yaml
            && (other.parent() == file.parent()
                || is_cousin && (other.file_name() == file.file_name() || !has_folder))
    };
    let has_services =
        |text: &[u8]| String::from_utf8_lossy(text).lines().any(|line| line.starts_with("services:"));
    let is_stack =
        |path: &&Path| matches!(commit.file(path), Ok(OldFile::Content(text)) if has_services(&text));
    commit.deleted(&is_alike).into_iter().filter(is_stack).map(shown).collect()
}

/// The way to a file from the current folder.
fn shown(path: &Path) -> String {
    relative(&std::env::current_dir().unwrap_or_default().to_string_lossy(), &path.to_string_lossy())
}
