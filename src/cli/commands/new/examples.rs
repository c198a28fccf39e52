//! `swarm-sim new --examples`: writes the example files of the manual.
use std::path::Path;

use scenarios::limits;

use crate::examples::FILES;
use crate::failure::CliError;
use crate::files::{Content, Output, Transaction, check_folder, read_regular};
use crate::output;

/// Writes the examples that the folder lacks, and says what it has done. Existing files stay as they are.
pub(super) fn write(folder: &Path) -> Result<(), CliError> {
    check_folder(folder, "the examples")?;
    let mut transaction = Transaction::default();
    let (mut written, mut differing) = (0, Vec::new());
    for (name, text) in FILES {
        let path = folder.join(name);
        // A symbolic link counts as an existing file, even if its target is missing.
        if path.symlink_metadata().is_err() {
            transaction.create_folder(path.parent().unwrap_or(folder))?;
            transaction.write(Output::work(&path).with(Content::Public), text)?;
            written += 1;
        } else if !read_regular(&path, &limits::SCENARIO_FILE).is_ok_and(|bytes| bytes == text.as_bytes()) {
            differing.push(path);
        }
    }
    transaction.commit()?;
    let folder = output::quoted(folder);
    let mut report = match written {
        0 => format!("Wrote nothing: all example files exist in the folder {folder}.\n"),
        1 => format!("Wrote 1 example file to the folder {folder}.\n"),
        _ => format!("Wrote {written} example files to the folder {folder}.\n"),
    };
    for path in differing {
        report += &format!("Kept {}, which differs from the example.\n", output::quoted(path));
    }
    output::print_plain(&report)
}
