//! The old side of a plan: the files of `--was`, from the disk or from Git.
use std::path::{Path, PathBuf};
use std::sync::Arc;

use plans::{History, Inputs, relative};
use scenarios::limits::{self, Budget};
use stacks::{Client, FileError, StackFile};

use super::git::{self, Commit};
use super::read_files;
use super::variables::EnvFiles;
use crate::failure::CliError;
use crate::files::{STANDARD, client_in};
use crate::source::client;

/// What `--was` names.
pub(super) enum Older<'a> {
    Files(&'a [String]),
    Git {
        reference: &'a str,
        /// The commit in each repository that a stack has needed.
        commits: Vec<Arc<Commit>>,
    },
}

impl<'a> Older<'a> {
    pub(super) fn of(was: &'a [String], stacks: usize) -> Result<Self, CliError> {
        match (was.iter().find_map(|value| value.strip_prefix("git:")), was.len()) {
            (Some(reference), 1) => Ok(Older::Git { reference, commits: Vec::new() }),
            (Some(_), _) => {
                Err(CliError::refused("`--was git:REF` stands for all old files", "give --was only once"))
            }
            (None, 1..) if stacks > 1 => Err(CliError::refused(
                "`--was FILE` is the old file of one stack, and there are several",
                "write `--was git:REF`, or put `-c` before each file if they make one stack",
            )),
            (None, _) => Ok(Older::Files(was)),
        }
    }

    /// The old files of a stack. `inputs` learns where the files are that they refer to.
    pub(super) fn read(
        &mut self,
        new: (&[String], &[StackFile]),
        folder: &str,
        env_files: &EnvFiles,
        inputs: &mut Inputs,
    ) -> Result<Vec<StackFile>, CliError> {
        let (reference, commits) = match self {
            Older::Git { reference, commits } => (*reference, commits),
            Older::Files(names) => {
                let beside =
                    names.first().filter(|name| Path::new(name).is_file()).map(|name| client(name).folder);
                inputs.history = Some(Arc::new(Past { folder: folder.to_owned(), beside, commit: None }));
                return read_files(names);
            }
        };
        if let Some(name) = new.0.iter().find(|name| *name == STANDARD || !Path::new(name).is_file()) {
            let problem = format!("git has no old version of `{name}`, which is not a regular file");
            return Err(CliError::refused(problem, "name the stack file itself, or give --was the old file"));
        }
        let here = client(STANDARD);
        let paths: Vec<PathBuf> = new.0.iter().map(|name| here.path_of(name).into()).collect();
        // Earlier files may come from another project.
        let own = paths.last().and_then(|path| path.parent()).unwrap_or(Path::new(folder));
        let commit = match commits.iter().find(|commit| commit.covers(own)) {
            Some(commit) => Arc::clone(commit),
            None => {
                commits.push(Arc::new(Commit::find(own, reference)?));
                Arc::clone(&commits[commits.len() - 1])
            }
        };
        let (mut files, mut has_own, mut total) = (Vec::new(), false, Budget::new(&limits::REFERENCED_FILES));
        for (path, file) in paths.iter().zip(new.1) {
            let old_path = commit.old_path(path).unwrap_or_else(|| path.clone());
            let is_tracked = commit.has(&old_path);
            if !is_tracked && commit.is_inside(path) && !git::is_ignored(own, path) {
                continue;
            }
            has_own |= is_tracked;
            if files.is_empty() && old_path.parent() != Some(Path::new(folder)) {
                inputs.old_folder = old_path.parent().map(|folder| folder.to_string_lossy().into_owned());
            }
            let name = format!("{reference}:{}", relative(&here.folder, &old_path.to_string_lossy()));
            let contents = old_content(&commit, &old_path, &name)?.unwrap_or_else(|| file.contents.clone());
            total.spend(contents.len())?;
            files.push(StackFile { name, contents });
        }
        inputs.old_variables =
            env_files.old_variables(|name| old_content(&commit, Path::new(&here.path_of(name)), name))?;
        inputs.history =
            Some(Arc::new(Past { folder: folder.to_owned(), beside: None, commit: Some(commit) }));
        Ok(if has_own { files } else { Vec::new() })
    }
}

/// None if it is the same as now.
fn old_content(commit: &Commit, path: &Path, name: &str) -> Result<Option<Vec<u8>>, CliError> {
    match commit.changed_file(path) {
        Ok(contents) => Ok(Some(contents)),
        Err(FileError::NotFound | FileError::IsFolder) => Ok(None),
        Err(FileError::Other(problem)) => {
            Err(CliError::refused(format!("git cannot read {name}: {problem}"), "give --was the old file"))
        }
    }
}

/// The files that a stack referred to.
#[derive(Debug)]
struct Past {
    /// The folder of the new files.
    folder: String,
    /// The folder of the file of `--was`.
    beside: Option<String>,
    commit: Option<Arc<Commit>>,
}

impl History for Past {
    fn old_file(&self, path: &str) -> Result<Vec<u8>, FileError> {
        match (&self.commit, &self.beside) {
            (Some(commit), _) => commit.changed_file(Path::new(path)),
            (None, Some(beside)) => {
                let client: Client<'_> = client_in(Path::new(beside));
                let found = (client.files)(&client.path_of(&relative(&self.folder, path)));
                found.map_err(|error| if error == FileError::IsFolder { FileError::NotFound } else { error })
            }
            (None, None) => Err(FileError::NotFound),
        }
    }

    fn was_tracked(&self, path: &str) -> bool {
        // A sparse checkout lacks files that have not changed.
        self.commit.as_ref().is_some_and(|commit| commit.changed_file(Path::new(path)).is_ok())
    }

    fn is_ignored(&self, path: &str) -> bool {
        git::is_ignored(Path::new(&self.folder), Path::new(path))
    }
}
