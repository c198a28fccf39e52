//! The stacks that a command line names, each with its files.
use std::path::Path;

use plans::stack_name;

use crate::failure::CliError;
use crate::files::canonical;

/// Names of files that say nothing about the stack.
const GENERIC: [&str; 6] = ["docker-compose", "compose", "docker-stack", "stack", "docker-swarm", "swarm"];

/// A stack on the command line.
pub(crate) struct NamedStack {
    /// None: the plan finds it out.
    pub(crate) name: Option<String>,
    /// True if the name comes from the path of its file.
    pub(crate) is_guessed: bool,
    pub(crate) files: Vec<String>,
}

/// The stack of `merged` files, if there are any, and one for each `FILE` or `NAME=FILE[,FILE]` of `separate`. `name` is
/// that of the first one.
pub(crate) fn stacks(
    merged: &[String],
    separate: &[String],
    name: Option<&str>,
) -> Result<Vec<NamedStack>, CliError> {
    let mut stacks = Vec::new();
    if !merged.is_empty() {
        stacks.push(NamedStack { name: None, is_guessed: false, files: merged.to_vec() });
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
    let mut taken: Vec<String> = Vec::new();
    for name in stacks.iter().filter_map(|stack| stack.name.as_ref()) {
        if taken.contains(name) {
            let help = format!("for one stack with several files, write {name}=FILE,FILE");
            return Err(CliError::refused(format!("two stacks have the name `{name}`"), help));
        }
        taken.push(name.clone());
    }
    if !separate.is_empty() {
        guess_names(&mut stacks, taken);
    }
    Ok(stacks)
}

fn parse(argument: &str) -> Result<NamedStack, CliError> {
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

/// Gives each stack without a name the shortest one that no other has.
fn guess_names(stacks: &mut [NamedStack], mut taken: Vec<String>) {
    let unnamed: Vec<&mut NamedStack> = stacks.iter_mut().filter(|stack| stack.name.is_none()).collect();
    let all_candidates: Vec<Vec<String>> = unnamed.iter().map(|stack| candidates(&stack.files[0])).collect();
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
        (stack.name, stack.is_guessed) = (name, true);
    }
}

/// Names for the stack of a file, each longer than the last: for `eu/shop/compose.prod.yml`, `shop`, `shop-prod` and
/// `eu-shop-prod`.
fn candidates(file: &str) -> Vec<String> {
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
