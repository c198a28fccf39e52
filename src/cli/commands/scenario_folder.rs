//! The folder of `--scenarios`, and that of `storm`.
use std::path::Path;

use scenarios::Scenario;

use crate::failure::CliError;
use crate::files::{Content, InputPaths, Output, Transaction};
use crate::source::ScenarioSource;
use crate::{files, output};

/// Where a command writes the scenarios that it has made from its inputs.
pub(super) struct ScenarioFolder<'a> {
    pub(super) path: &'a Path,
    pub(super) inputs: InputPaths,
    /// How these scenarios begin, also those of earlier versions.
    pub(super) mark: &'a str,
    pub(super) content: Content,
}

impl ScenarioFolder<'_> {
    /// Prepares to write scenarios, given by name and text, and to remove the earlier ones of the same inputs.
    pub(super) fn stage(&self, scenarios: &[(&str, &str)]) -> Result<Transaction, CliError> {
        let mut transaction = Transaction::default();
        transaction.create_folder(self.path)?;
        for earlier in files::entries(self.path)?.iter().filter(|path| self.has_mark(path)) {
            transaction.remove_if_own(Output::scenario(earlier, &self.inputs));
        }
        for (name, text) in scenarios {
            let path = self.path.join(name);
            let output = Output::scenario(&path, &self.inputs).with(self.content);
            transaction.write(output.recognized(self.has_mark(&path)), text)?;
        }
        Ok(transaction)
    }

    fn has_mark(&self, path: &Path) -> bool {
        let is_scenario = path.extension().is_some_and(|extension| extension == "yaml");
        is_scenario && !path.is_symlink() && files::head(path).starts_with(self.mark)
    }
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
