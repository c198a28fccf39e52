//! Runs the user's `git`. No command changes the repository.
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::{env, io};

use scenarios::limits::{self, Limit};
use scenarios::shell::quote_for_terminal;

use crate::children;
use crate::failure::CliError;
use crate::files::canonical;

/// How much of git's standard error is kept.
const ERROR_BYTES_MAX: u64 = 1_000;

/// The top of the work tree with a folder. A submodule counts as a part of the project that contains `here`.
pub(super) fn top(folder: &Path, here: &Path) -> Result<PathBuf, CliError> {
    let path = |line: String| canonical(Path::new(line.trim_end_matches(['\r', '\n'])));
    let innermost = text(folder, &["rev-parse", "--show-toplevel"])?.map(path).map_err(|error| {
        let problem = format!("git finds no repository for {}: {error}", folder.display());
        CliError::refused(problem, "run this in a clone, or give --was the old file")
    })?;
    let mut top = innermost.clone();
    while !canonical(here).starts_with(&top) {
        match listing(&top, &["rev-parse", "--show-superproject-working-tree"])?.pop() {
            Some(outer) => top = path(outer),
            None => return Ok(innermost),
        }
    }
    Ok(top)
}

/// The ID of the commit that a reference names.
pub(super) fn commit_id(top: &Path, reference: &str) -> Result<String, CliError> {
    if reference.is_empty() || reference.starts_with('-') {
        let problem = format!("`git:{reference}` names no branch, tag or commit");
        return Err(CliError::refused(problem, "write for example `--was git:origin/main`"));
    }
    let id = text(top, &["rev-parse", "--verify", "--quiet", &format!("{reference}^{{commit}}")])?;
    let id = id.ok().map(|id| id.trim().to_owned());
    id.filter(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit()))
        .ok_or_else(|| unknown_reference(top, reference))
}

/// True if the repository around a file ignores it.
pub(super) fn is_ignored(path: &Path) -> bool {
    ask_about(path, &["check-ignore", "--quiet", "--no-index"]).is_some()
}

/// True if the index of the repository around a file has it.
pub(super) fn is_tracked(path: &Path) -> bool {
    ask_about(path, &["--literal-pathspecs", "ls-files", "--error-unmatch"]).is_some()
}

/// True for a file that a sparse checkout leaves out.
pub(super) fn is_skipped(path: &Path) -> bool {
    ask_about(path, &["--literal-pathspecs", "ls-files", "-t"]).is_some_and(|line| line.starts_with('S'))
}

/// Runs a command in the folder nearest to a file, because git looks neither behind links nor into submodules.
fn ask_about(path: &Path, arguments: &[&str]) -> Option<String> {
    let folder = path.ancestors().skip(1).find(|folder| folder.is_dir())?;
    let name = path.strip_prefix(folder).ok()?.to_string_lossy();
    text(folder, &[arguments, &["--", &name]].concat()).ok()?.ok()
}

fn unknown_reference(top: &Path, reference: &str) -> CliError {
    let is_shallow = matches!(text(top, &["rev-parse", "--is-shallow-repository"]), Ok(Ok(answer)) if answer.trim() == "true");
    let is_branch = |name: &&str| !name.contains(['~', '^']) && !name.starts_with('-');
    let branch = reference.strip_prefix("origin/").filter(is_branch);
    let refspec = branch.map(|branch| quote_for_terminal(&format!("{branch}:refs/remotes/origin/{branch}")));
    let fetch = match refspec {
        Some(refspec) if is_shallow => format!("git fetch --depth=1 origin {refspec}"),
        Some(refspec) => format!("git fetch origin {refspec}"),
        None if is_shallow => "git fetch --unshallow".to_owned(),
        None => "git fetch".to_owned(),
    };
    let help = match is_shallow {
        true => format!("the clone is shallow: run `{fetch}` first, or check out with `fetch-depth: 0`"),
        false => format!("`git branch --all` lists the branches; `{fetch}` gets new ones"),
    };
    CliError::refused(format!("the repository has no branch, tag or commit `{reference}`"), help)
}

/// The fields that a command with `-z` prints.
pub(super) fn listing(folder: &Path, arguments: &[&str]) -> Result<Vec<String>, CliError> {
    let listing = text(folder, arguments)?.map_err(|error| failure(arguments[0], &error))?;
    Ok(listing.split_terminator('\0').map(str::to_owned).collect())
}

/// Writes the files of a commit into a folder, by way of a temporary index.
pub(super) fn export(top: &Path, id: &str, folder: &Path, index: &Path) -> Result<(), CliError> {
    let prefix = format!("--prefix={}/", folder.display());
    for arguments in [&["read-tree", id][..], &["checkout-index", "--all", &prefix]] {
        let mut git = command(top);
        git.args(["-c", "core.sparseCheckout=false", "-c", "core.splitIndex=false"]);
        let ran = run(git.args(arguments).env("GIT_INDEX_FILE", index), &limits::REFERENCED_FILES);
        ran.unwrap_or_else(|error| Err(error.to_string())).map_err(|error| failure(arguments[0], &error))?;
    }
    Ok(())
}

fn failure(command: &str, error: &str) -> CliError {
    CliError::refused(format!("`git {command}` fails: {error}"), "check the repository with `git status`")
}

/// The file that a command prints, or the first line of its error.
pub(super) fn content(folder: &Path, arguments: &[&str]) -> Result<Vec<u8>, String> {
    run(command(folder).args(arguments), &limits::STACK_FILE).unwrap_or_else(|error| Err(error.to_string()))
}

/// What a command prints, or the first line of its error.
fn text(folder: &Path, arguments: &[&str]) -> Result<Result<String, String>, CliError> {
    let output = run(command(folder).args(arguments), &limits::REFERENCED_FILES).map_err(|error| {
        CliError::refused(format!("cannot run git: {error}"), "install git, or give --was the old file")
    })?;
    Ok(output.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
}

fn command(folder: &Path) -> Command {
    let mut command = Command::new("git");
    command.arg("-C").arg(folder).env("GIT_TERMINAL_PROMPT", "0").env("GIT_OPTIONAL_LOCKS", "0");
    for name in children::HOOK_VARIABLES {
        command.env_remove(name);
    }
    // Only these variables lead from the work tree of a bare repository to it.
    let path = |name| env::var_os(name).map(|path| canonical(Path::new(&path)));
    if let Some((repository, top)) = path("GIT_DIR").zip(path("GIT_WORK_TREE"))
        && canonical(folder).ancestors().find(|ancestor| *ancestor == top || ancestor.join(".git").exists())
            == Some(&top)
    {
        command.env("GIT_DIR", repository).env("GIT_WORK_TREE", top);
    }
    command
}

fn run(command: &mut Command, limit: &'static Limit) -> io::Result<Result<Vec<u8>, String>> {
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let Output { status, stdout, stderr } = children::output(child, limit, ERROR_BYTES_MAX)?;
    let error = String::from_utf8_lossy(&stderr);
    let error = error.lines().next().unwrap_or_default().trim_start_matches("fatal: ");
    Ok(if status.success() { Ok(stdout) } else { Err(error.to_owned()) })
}
