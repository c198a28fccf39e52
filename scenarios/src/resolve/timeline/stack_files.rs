//! Keeps the files that `stack deploy` commands read, so that advice can name their lines.
use std::path::Path;
use std::sync::Arc;

use sim_core::kernel::SortedMap;
use sim_core::model::CommandId;
use stacks::StackFile;

use crate::declared::Declared;
use crate::extends::beside;
use crate::source_file::{SourceFile, TextPosition};

/// The name of a file that is the `input` of its command.
const STANDARD_INPUT: &str = "-";

/// The files that were read so far, by their names and positions. Commands that read the same one share it.
#[derive(Default)]
pub(super) struct StackFiles(SortedMap<(String, TextPosition), Arc<SourceFile>>);

impl StackFiles {
    /// Declares the files of a command. `input` is where its standard input is written, and `folder` where its paths begin.
    pub(super) fn declare(
        &mut self,
        command: CommandId,
        files: &[StackFile],
        input: &(String, TextPosition),
        folder: &str,
        declared: &mut Declared,
    ) {
        for StackFile { name, contents } in files {
            let (name, position) = match name == STANDARD_INPUT {
                true => input.clone(),
                false => (
                    beside(&declared.file, &Path::new(folder).join(name).to_string_lossy()),
                    TextPosition::Whole,
                ),
            };
            let read =
                || Arc::new(SourceFile::new(name.clone(), &String::from_utf8_lossy(contents), position));
            let file = self.0.entry((name.clone(), position)).or_insert_with(read);
            declared.stack_files.entry(command.0).or_default().push(Arc::clone(file));
        }
    }
}
