//! Keeps the files that `stack deploy` commands read, so that advice can name their lines.
use std::path::{Path, PathBuf};
use std::sync::Arc;

use sim_core::kernel::SortedMap;
use sim_core::model::CommandId;
use stacks::StackFile;

use crate::declared::Declared;
use crate::source_file::{SourceFile, TextPosition};

/// The name of a file that is the `input` of its command.
const STANDARD_INPUT: &str = "-";

/// The files that were read so far, by their names and positions. Commands that read the same one share it.
#[derive(Default)]
pub(super) struct StackFiles(SortedMap<(String, TextPosition), Arc<SourceFile>>);

impl StackFiles {
    /// Declares the files of a command. `input` is where its standard input is in the scenario.
    pub(super) fn declare(
        &mut self,
        command: CommandId,
        files: &[StackFile],
        input: TextPosition,
        declared: &mut Declared,
    ) {
        for StackFile { name, contents } in files {
            let (name, position) = match name == STANDARD_INPUT {
                true => (declared.file.clone(), input),
                false => (beside(&declared.file, name), TextPosition::Whole),
            };
            let read =
                || Arc::new(SourceFile::new(name.clone(), &String::from_utf8_lossy(contents), position));
            let file = self.0.entry((name.clone(), position)).or_insert_with(read);
            declared.stack_files.entry(command.0).or_default().push(Arc::clone(file));
        }
    }
}

/// The path of a file that a scenario names, from where the path of the scenario begins.
fn beside(scenario: &str, name: &str) -> String {
    let folder = Path::new(scenario).parent().unwrap_or(Path::new(""));
    folder.join(name).components().collect::<PathBuf>().to_string_lossy().into_owned()
}
