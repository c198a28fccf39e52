//! The stacks that a command line names, each with its files.
use std::path::Path;

use from_stack::inputs::stack_name;
use from_stack::inputs::stated::is_stack_name;

use super::LoadedStack;
use crate::failure::CliError;
use crate::files::canonical;

/// Names of files that say nothing about the stack.
const GENERIC: [&str; 6] = ["docker-compose", "compose", "docker-stack", "stack", "docker-swarm", "swarm"];

/// The name that `compare` gives to two stacks, so that their services have the same names.
pub(crate) const COMPARED_STACK: &str = "stack";

/// A stack on the command line.
#[derive(Clone)]
pub(crate) struct NamedStack {
    /// None if the command line does not name it.
    pub(crate) name: Option<String>,
    /// True if it is named after the path of its file, unless its files state a name.
    pub(crate) is_guessed: bool,
    /// At least one.
    pub(crate) files: Vec<String>,
}

impl NamedStack {
    /// The stack of some files, without a name.
    pub(crate) fn of(files: &[String]) -> Self {
        NamedStack { name: None, is_guessed: false, files: files.to_vec() }
    }
}

/// The only stack or scenario of a command. With the `merged` files of `-c`, an argument is the name of the stack.
/// Without them, it is `FILE` or `NAME=FILE[,FILE]`.
pub(crate) fn only(merged: &[String], arguments: &[&str]) -> Result<NamedStack, CliError> {
    match arguments {
        [] | [_] if merged.is_empty() => parse(arguments.first().unwrap_or(&"")),
        [] => Ok(NamedStack::of(merged)),
        [name] if is_name_argument(name) => {
            Ok(NamedStack { name: Some((*name).to_owned()), ..NamedStack::of(merged) })
        }
        [.., last] => Err(CliError::refused(
            format!(
                "only the name of the stack can follow `-c FILE`, and `{}` is not that",
                last.escape_debug()
            ),
            "put `-c` before each file of the stack, and give it one name such as `shop`",
        )),
    }
}

/// What [`only`] reads, without `-c`: `shop=base.yml,prod.yml`.
pub(crate) fn as_one_argument(merged: &[String], argument: Option<&str>) -> String {
    match (merged, argument) {
        ([], _) => argument.unwrap_or_default().to_owned(),
        (_, Some(name)) => format!("{name}={}", merged.join(",")),
        (_, None) => merged.join(","),
    }
}

/// True for `shop` in docker's `-c FILE shop`. A folder of that name does not matter.
fn is_name_argument(argument: &str) -> bool {
    is_stack_name(argument) && !Path::new(argument).metadata().is_ok_and(|data| !data.is_dir())
}

/// The stack of `merged` files, if there are any, and one for each `FILE` or `NAME=FILE[,FILE]` of `separate`. `name` is
/// that of the first one, and so is a single name in place of these.
pub(crate) fn stacks(
    merged: &[String],
    separate: &[String],
    name: Option<&str>,
) -> Result<Vec<NamedStack>, CliError> {
    let mut stacks = Vec::new();
    if !merged.is_empty() {
        if let [argument] = separate
            && is_name_argument(argument)
        {
            if let Some(name) = name.filter(|name| name != argument) {
                let problem = format!("the stack has two names: `{argument}` and `--stack {name}`");
                return Err(CliError::refused(problem, "leave one of them out"));
            }
            return Ok(vec![only(merged, &[argument])?]);
        }
        stacks.push(NamedStack::of(merged));
    }
    for argument in separate {
        let stack = parse(argument)?;
        // Patterns may overlap.
        let is_same = |other: &NamedStack| {
            other.files == stack.files && (stack.name.is_none() || other.name == stack.name)
        };
        if !stacks.iter().any(is_same) {
            stacks.push(stack);
        }
    }
    if let Some(name) = name {
        if merged.is_empty() && (stacks.len() > 1 || stacks.iter().any(|stack| stack.name.is_some())) {
            return Err(CliError::refused(
                "--stack names one stack",
                "write NAME=FILE for each stack instead",
            ));
        }
        stacks.iter_mut().take(1).for_each(|stack| stack.name = Some(name.to_owned()));
    }
    for stack in &mut stacks {
        stack.is_guessed = stack.name.is_none() && !separate.is_empty();
    }
    Ok(stacks)
}

/// Reads `FILE` or `NAME=FILE[,FILE]`. The name of an existing file is never split.
pub(crate) fn parse(argument: &str) -> Result<NamedStack, CliError> {
    let is_name =
        |name: &str| !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c));
    let (name, files) = match argument.split_once('=') {
        _ if Path::new(argument).exists() => (None, vec![argument]),
        Some((name, files)) if is_name(name) => (Some(name.to_owned()), files.split(',').collect()),
        Some(_) | None => (None, argument.split(',').collect()),
    };
    if files.contains(&"") {
        return Err(CliError::refused(format!("`{argument}` lacks a file"), "write FILE or NAME=FILE,FILE"));
    }
    Ok(NamedStack { name, is_guessed: false, files: files.into_iter().map(str::to_owned).collect() })
}

/// Gives each stack whose name is a guess the shortest one that no other has. Fails if two have the same name already.
pub(super) fn guess_names(stacks: &mut [LoadedStack]) -> Result<(), CliError> {
    let mut taken: Vec<String> = Vec::new();
    for name in stacks.iter().filter_map(|stack| stack.name.as_ref()) {
        if taken.contains(name) {
            let help = format!("for one stack with several files, write {name}=FILE,FILE");
            return Err(CliError::refused(format!("two stacks have the name `{name}`"), help));
        }
        taken.push(name.clone());
    }
    let unnamed: Vec<&mut LoadedStack> = stacks.iter_mut().filter(|stack| stack.is_guessed).collect();
    let all_candidates: Vec<Vec<String>> = unnamed.iter().map(|stack| candidates(&stack.paths[0])).collect();
    for (stack, stack_candidates) in unnamed.into_iter().zip(&all_candidates) {
        let is_unique = |(index, name): &(usize, &String)| {
            all_candidates.iter().filter(|other| other.get(*index) == Some(*name)).count() == 1
        };
        let unique = stack_candidates.iter().enumerate().filter(is_unique).map(|(_, name)| name.clone());
        let numbered = (1..=usize::MAX).map(|number| {
            if number == 1 {
                stack_candidates[0].clone()
            } else {
                format!("{}-{number}", stack_candidates[0])
            }
        });
        let name = unique.chain(numbered).find(|name| !taken.contains(name));
        taken.extend(name.clone());
        stack.name = name;
    }
    Ok(())
}

/// Names for the stack of a file, each longer than the last: for `eu/shop/compose.prod.yml`, `shop`, `shop-prod` and
/// `eu-shop-prod`.
pub(super) fn candidates(file: &str) -> Vec<String> {
    let path = Path::new(file);
    let folder = canonical(path.parent().filter(|folder| folder.is_dir()).unwrap_or(Path::new(".")));
    let folders = folder.iter().skip(1).map(|name| name.to_string_lossy().into_owned());
    let mut folders = folders.collect::<Vec<_>>().into_iter().rev();
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let mut parts: Vec<String> =
        stem.split('.').filter(|part| !GENERIC.contains(part)).map(str::to_owned).collect();
    if stem == "-" || stem.split('.').next().is_some_and(|first| GENERIC.contains(&first)) {
        parts.retain(|part| part != "-");
        parts.insert(0, folders.next().unwrap_or_default());
    }
    let mut names = vec![stack_name(&parts[0]), stack_name(&parts.join("-"))];
    for folder in folders {
        parts.insert(0, folder);
        names.push(stack_name(&parts.join("-")));
    }
    names
}
