//! The tables of `--report` as files. Their names are common ones, so a file that is not ours stays, even with `--force`.
use std::io::{self, Write};
use std::path::Path;

use reports::formats::data_tables::{DataTable, TABLES_JSON_HEADER, data_tables, write_tables_json};
use sim_core::Recording;

use super::folder::ReportFolder;
use crate::failure::CliError;
use crate::files::{self, Transaction};
use crate::output;

/// A file with one table, or with all.
enum TableFile {
    Csv(Box<dyn DataTable>),
    Json,
}

/// The files that a report may write in this folder.
pub(super) fn names(folder: &Path) -> impl Iterator<Item = String> {
    TableFile::all().filter(|file| !file.is_taken(folder)).map(|file| file.name())
}

/// Writes all tables, also the empty ones, so that a script can read the report of any run.
pub(super) fn write_files(
    transaction: &mut Transaction,
    folder: &ReportFolder<'_>,
    recording: &Recording,
) -> Result<(), CliError> {
    for file in TableFile::all() {
        let output = folder.output(&file.name());
        if file.is_taken(folder.path) {
            output::print_remark(&format!(
                "{} was not replaced, because it is not from a report: move it, or choose another folder",
                output.path().display()
            ));
        } else {
            transaction.write_with(output, |out| file.write(recording, out))?;
        }
    }
    Ok(())
}

impl TableFile {
    fn all() -> impl Iterator<Item = TableFile> {
        data_tables().into_iter().map(TableFile::Csv).chain([TableFile::Json])
    }

    fn name(&self) -> String {
        match self {
            TableFile::Csv(table) => format!("{}.csv", table.name()),
            TableFile::Json => "series.json".to_owned(),
        }
    }

    /// True if something has its name, but not its first line.
    fn is_taken(&self, folder: &Path) -> bool {
        let header = match self {
            TableFile::Csv(table) => table.csv_header(),
            TableFile::Json => TABLES_JSON_HEADER.to_owned(),
        };
        let path = folder.join(self.name());
        path.symlink_metadata().is_ok() && files::head(&path).lines().next() != Some(&header)
    }

    fn write(&self, recording: &Recording, out: &mut dyn Write) -> io::Result<()> {
        match self {
            TableFile::Csv(table) => table.write_csv(recording, out),
            TableFile::Json => write_tables_json(recording, out),
        }
    }
}
