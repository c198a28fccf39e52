//! Reads a commit through the user's `git`. No command changes the repository.
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::OnceLock;

use scenarios::limits::{self, Limit};
use stacks::FileError;

use crate::child;
use crate::failure::CliError;
use crate::files::canonical;

/// How much of git's standard error is kept.
const ERROR_BYTES_MAX: u64 = 1_000;

/// A commit, and how the files of its work tree differ from it.
#[derive(Debug)]
pub(super) struct Commit {
    /// The top of the work tree. All other paths are relative to it.
    top: PathBuf,
    id: String,
    files: BTreeSet<String>,
    /// Those of its files that are edited, moved or deleted in the work tree.
    changed: BTreeSet<String>,
    /// The path that each moved file had.
    moved: OnceLock<BTreeMap<String, String>>,
}

impl Commit {
    /// The commit that a reference names in the repository of a folder.
    pub(super) fn find(folder: &Path, reference: &str) -> Result<Self, CliError> {
        if reference.is_empty() || reference.starts_with('-') {
            let problem = format!("`git:{reference}` names no branch, tag or commit");
            return Err(CliError::refused(problem, "write for example `--was git:origin/main`"));
        }
        let top = text(folder, &["rev-parse", "--show-toplevel"])?.map_err(|error| {
            let problem = format!("git finds no repository for {}: {error}", folder.display());
            CliError::refused(problem, "run this in a clone, or give --was the old file")
        })?;
        let top = canonical(Path::new(top.trim_end_matches(['\r', '\n'])));
        let id = text(&top, &["rev-parse", "--verify", "--quiet", &format!("{reference}^{{commit}}")])?;
        let id = id.ok().map(|id| id.trim().to_owned());
        let Some(id) = id.filter(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit())) else {
            return Err(unknown_reference(&top, reference));
        };
        let listing = |arguments: &[&str]| {
            text(&top, arguments)?.map_err(|error| {
                CliError::refused(
                    format!("`git {}` fails: {error}", arguments[0]),
                    "check the repository with `git status`",
                )
            })
        };
        let files = listing(&["ls-tree", "-r", "-z", "--name-only", &id])?;
        let changed = listing(&["diff", "--name-only", "-z", "--no-renames", "--no-ext-diff", &id, "--"])?;
        let paths = |listing: String| listing.split_terminator('\0').map(str::to_owned).collect();
        let (files, changed, moved) = (paths(files), paths(changed), OnceLock::new());
        Ok(Commit { top, id, files, changed, moved })
    }

    /// True if a folder belongs to its work tree, and not to a repository inside that.
    pub(super) fn covers(&self, folder: &Path) -> bool {
        canonical(folder).ancestors().find(|folder| folder.join(".git").exists()) == Some(&self.top)
    }

    /// The names that the repository has for a file: its own, and that of the file to which it is a link.
    fn names(&self, path: &Path) -> Vec<String> {
        let folder = path.ancestors().skip(1).find(|folder| folder.exists()).unwrap_or(path);
        let own = canonical(folder).join(path.strip_prefix(folder).unwrap_or(path));
        let name = |path: PathBuf| {
            let parts = path.strip_prefix(&self.top).ok()?.iter().map(|part| part.to_string_lossy());
            Some(parts.collect::<Vec<_>>().join("/"))
        };
        [own, canonical(path)].into_iter().filter_map(name).collect()
    }

    /// True if a file is inside the work tree.
    pub(super) fn is_inside(&self, path: &Path) -> bool {
        !self.names(path).is_empty()
    }

    /// True if the commit has a file.
    pub(super) fn has(&self, path: &Path) -> bool {
        self.names(path).first().is_some_and(|name| self.files.contains(name))
    }

    /// Where a file was, if it has moved.
    pub(super) fn old_path(&self, path: &Path) -> Option<PathBuf> {
        let name = self.names(path).into_iter().next().filter(|name| !self.files.contains(name))?;
        Some(self.top.join(self.moved.get_or_init(|| self.find_moved()).get(&name)?))
    }

    /// A partial clone may lack the contents by which git finds files that were also edited.
    fn find_moved(&self) -> BTreeMap<String, String> {
        let listing = ["--find-renames", "--find-renames=100%"].into_iter().find_map(|flag| {
            let arguments =
                ["diff", "--name-status", "-z", flag, "--diff-filter=R", "--no-ext-diff", &self.id, "--"];
            text(&self.top, &arguments).ok()?.ok()
        });
        let fields: Vec<&str> = listing.iter().flat_map(|listing| listing.split_terminator('\0')).collect();
        fields.chunks_exact(3).map(|moved| (moved[2].to_owned(), moved[1].to_owned())).collect()
    }

    /// The content of a file in the commit, if it differs from that in the work tree. Only git can tell that, because it
    /// may convert line ends or decrypt files when it checks them out.
    pub(super) fn changed_file(&self, path: &Path) -> Result<Vec<u8>, FileError> {
        let names = self.names(path);
        let is_changed = names.iter().any(|name| self.changed.contains(name));
        let name =
            names.first().filter(|name| is_changed && !name.contains('\n')).ok_or(FileError::NotFound)?;
        let (arguments, input) =
            (["cat-file", "--batch", "--follow-symlinks"], format!("{}:{name}\n", self.id));
        let output = git(&self.top, &arguments, &input, &limits::STACK_FILE)
            .unwrap_or_else(|error| Err(error.to_string()));
        let output = output.map_err(FileError::Other)?;
        let (head, content) =
            output.split_at(output.iter().position(|byte| *byte == b'\n').map_or(0, |end| end + 1));
        match String::from_utf8_lossy(head).split(' ').nth(1) {
            Some("blob") => Ok(content.strip_suffix(b"\n").unwrap_or(content).to_vec()),
            Some("tree") => Err(FileError::IsFolder),
            _ if self.files.contains(name) && head.ends_with(b" missing\n") => {
                Err(FileError::Other("the clone does not have its old content".to_owned()))
            }
            _ => Err(FileError::NotFound),
        }
    }
}

/// True if a folder is in a repository that ignores a file, given by its absolute path.
pub(super) fn is_ignored(folder: &Path, path: &Path) -> bool {
    let arguments = ["check-ignore", "--quiet", "--no-index", "--", &path.to_string_lossy()];
    matches!(text(folder, &arguments), Ok(Ok(_)))
}

fn unknown_reference(top: &Path, reference: &str) -> CliError {
    let is_shallow = matches!(text(top, &["rev-parse", "--is-shallow-repository"]), Ok(Ok(answer)) if answer.trim() == "true");
    let fetch = match reference.strip_prefix("origin/").filter(|branch| !branch.contains(['~', '^'])) {
        Some(branch) if is_shallow => {
            format!("git fetch --depth=1 origin {branch}:refs/remotes/origin/{branch}")
        }
        Some(branch) => format!("git fetch origin {branch}:refs/remotes/origin/{branch}"),
        None if is_shallow => "git fetch --unshallow".to_owned(),
        None => "git fetch".to_owned(),
    };
    let help = match is_shallow {
        true => format!("the clone is shallow: run `{fetch}` first, or check out with `fetch-depth: 0`"),
        false => format!("`git branch --all` lists the branches; `{fetch}` gets new ones"),
    };
    CliError::refused(format!("the repository has no branch, tag or commit `{reference}`"), help)
}

/// What a command prints, or the first line of its error.
fn text(folder: &Path, arguments: &[&str]) -> Result<Result<String, String>, CliError> {
    let output = git(folder, arguments, "", &limits::REFERENCED_FILES).map_err(|error| {
        CliError::refused(format!("cannot run git: {error}"), "install git, or give --was the old file")
    })?;
    Ok(output.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
}

/// Runs git with a short input.
fn git(
    folder: &Path,
    arguments: &[&str],
    input: &str,
    limit: &'static Limit,
) -> io::Result<Result<Vec<u8>, String>> {
    let mut command = Command::new("git");
    command
        .arg("-C")
        .arg(folder)
        .args(arguments)
        .env("GIT_TERMINAL_PROMPT", "0")
        .env("GIT_OPTIONAL_LOCKS", "0");
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    // If git has ended already, its error says why.
    let _ = child.stdin.take().expect("it is piped").write_all(input.as_bytes());
    let Output { status, stdout, stderr } = child::output(child, limit, ERROR_BYTES_MAX)?;
    let error = String::from_utf8_lossy(&stderr);
    let error = error.lines().next().unwrap_or_default().trim_start_matches("fatal: ");
    Ok(if status.success() { Ok(stdout) } else { Err(error.to_owned()) })
}
