//! Files: reads them within their limits, writes them atomically, and loses none without being told to.
mod checks;
mod paths;
mod read;
mod write;

pub(crate) use self::checks::{check_distinct, check_folder, check_report, check_trace, is_report};
pub(crate) use self::paths::{
    STANDARD, STANDARD_LABEL, canonical, folder_of_standard_output, is_in_same_folder, is_same_file,
    is_standard_output, label,
};
pub(crate) use self::read::{client_in, entries, head, is_input, open_input, read_input, read_regular};
pub(crate) use self::write::{NewFile, is_temporary, remove, remove_chart, write, write_with};
