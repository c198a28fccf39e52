//! The folder of `--scenarios`, and that of `storm`.
use std::path::{Path, PathBuf};

use scenarios::Scenario;

use crate::failure::CliError;
use crate::files::Transaction;
use crate::source::ScenarioSource;
use crate::{files, output};

/// Replaces the scenarios that a command has written earlier, which begin with its mark. Inputs and other files stay as they are.
/// `scenarios` are names and texts.
pub(super) fn write(
    folder: &Path,
    (command, mark): (&str, &str),
    scenarios: &[(&str, &str)],
) -> Result<(), CliError> {
    stage(folder, (command, mark), scenarios)?.commit()
}

/// Prepares the changes of [`write()`], for a command that commits them together with other outputs.
pub(super) fn stage(
    folder: &Path,
    (command, mark): (&str, &str),
    scenarios: &[(&str, &str)],
) -> Result<Transaction, CliError> {
    let has_mark = |path: &Path| !path.is_symlink() && files::head(path).starts_with(mark);
    let paths: Vec<PathBuf> = scenarios.iter().map(|(name, _)| folder.join(name)).collect();
    if let Some(foreign) = paths.iter().find(|path| path.symlink_metadata().is_ok() && !has_mark(path)) {
        let problem = format!("{} exists, and no {command} has written it", foreign.display());
        return Err(CliError::refused(problem, "move it, or choose another folder"));
    }
    if let Some(input) = paths.iter().find(|path| files::is_input(path)) {
        let problem = format!("{} is an input of this command", input.display());
        return Err(CliError::refused(problem, "choose another folder for the scenarios"));
    }
    let mut transaction = Transaction::default();
    transaction.create_folder(folder)?;
    for (path, (_, text)) in paths.iter().zip(scenarios) {
        transaction.write(path, text)?;
    }
    // A copy under another name is the user's. The name of a scenario is what follows its number.
    let has_generated_name = |path: &Path| {
        let name = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".yaml")?.split_once('-'));
        name.is_some_and(|(number, name)| {
            number.parse::<u16>().is_ok() && files::head(path).contains(&format!("\nname: {name}\n"))
        })
    };
    for path in files::entries(folder)? {
        if !paths.contains(&path) && has_mark(&path) && has_generated_name(&path) && !files::is_input(&path) {
            transaction.remove(&path)?;
        }
    }
    Ok(transaction)
}

/// Says which variables a scenario that was made from a source lacks, and what to do if it cannot be read in its folder.
pub(super) fn remark_on_what_it_lacks(folder: &Path, text: &str, source: &ScenarioSource) {
    source.remark_on_withheld_variables();
    let here = files::client_in(&std::path::absolute(folder).unwrap_or_default());
    if Scenario::parse_beside(text, "", &Default::default(), &here).is_err() {
        output::print_remark(&format!(
            "the scenarios refer to other files: first move them to {}",
            source.client().folder
        ));
    }
}
