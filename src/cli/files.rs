//! Files: reads them within their limits, and writes them atomically.
//!
//! Every file that a command leaves behind is an [`Output`], and goes through a [`Transaction`]. That is where secrets are masked, and
//! where it is decided what may be replaced. `tests/tidy` checks that no command writes a file in another way.
mod checks;
mod edit;
mod journal;
mod ledger;
mod lock;
mod output;
mod paths;
mod read;
mod receipt;
mod temporary;
mod transaction;
mod user;
mod write;

pub(crate) use self::checks::{check_distinct, check_folder, check_output_file, check_parent, is_stream};
pub(crate) use self::edit::{Edit, edit_in_place};
pub(crate) use self::journal::Journal;
pub(crate) use self::ledger::is_ledger;
pub(crate) use self::lock::lock_for_work;
pub(crate) use self::output::{Content, Output, begin_command};
pub(crate) use self::paths::{
    STANDARD, STANDARD_LABEL, canonical, folder_of_standard_output, is_in_same_folder, is_same_file,
    is_standard_output, label,
};
pub(crate) use self::read::{
    client_in, entries, head, is_chart, open_input, read_input, read_referenced, read_regular,
};
pub(crate) use self::receipt::InputPaths;
#[cfg(unix)]
pub(crate) use self::temporary::{Access, random_temporary_path};
pub(crate) use self::temporary::{Temporary, is_temporary};
pub(crate) use self::transaction::{Transaction, write};
pub(crate) use self::user::{configuration_folder, create_once, data_folder, store};
pub(crate) use self::write::NewFile;
