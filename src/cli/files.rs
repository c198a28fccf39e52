//! Files: reads them within their limits, writes them atomically, and loses none without being told to.
mod checks;
mod paths;
mod read;
mod temporary;
mod transaction;
mod write;

pub(crate) use self::checks::{
    check_distinct, check_folder, check_output_file, check_report, is_report, is_stream,
};
pub(crate) use self::paths::{
    STANDARD, STANDARD_LABEL, canonical, folder_of_standard_output, is_in_same_folder, is_same_file,
    is_standard_output, label,
};
pub(crate) use self::read::{
    client_in, entries, head, is_input, open_input, read_input, read_referenced, read_regular,
};
#[cfg(unix)]
pub(crate) use self::temporary::{Access, random_temporary_path};
pub(crate) use self::temporary::{Temporary, is_abandoned, is_temporary};
pub(crate) use self::transaction::Transaction;
pub(crate) use self::write::{NewFile, write};
